"""The shipped experiment goes through the stages of figure 8 of the Raft paper."""

from capgame.playground.experiments import FOLDER
from tests.support.experiments import Experiment, raft_logs

TEXT = (FOLDER / "figure-8.yaml").read_text(encoding="utf-8")


def play_to(experiment, stage):
    while not experiment.view.headline.sentence.startswith(stage):
        assert experiment.pacer.activity.next_step is not None
        experiment.do("next")
    return raft_logs(experiment.session)


def commit_index(experiment, node):
    return experiment.session.cluster.machines[node].node.server.log.commit


def test_an_entry_of_an_earlier_term_is_overwritten_although_a_majority_has_it():
    experiment = Experiment(TEXT)
    assert play_to(experiment, "(a)") == ["12", "12", "1", "1", "1"]
    assert play_to(experiment, "(b)") == ["down", "12", "1", "1", "13"]
    assert play_to(experiment, "(c)") == ["124", "12", "124", "1", "down"]
    assert commit_index(experiment, "n1") < 2
    assert play_to(experiment, "(d)") == ["down", "135", "135", "135", "135"]
    assert raft_logs(experiment.do("next").session) == ["135"] * 5


def test_it_is_safe_once_a_majority_has_an_entry_of_the_leaders_term():
    experiment = Experiment(TEXT.replace("  - {at: 4.5s, lose: takeover n1 -> n2}\n", ""))
    assert play_to(experiment, "(c)") == ["124", "124", "124", "1", "down"]
    assert commit_index(experiment, "n1") == 3
    assert play_to(experiment, "(d)") == ["down", "124", "124", "1", "13"]

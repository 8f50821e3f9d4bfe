"""At 80 columns, an experiment says why a vote, an entry or a request was refused."""

import re
from itertools import product

import pytest

from capgame.game.session import Session
from capgame.i18n import using_language
from capgame.playground.pacing import Pacer
from capgame.strategies.raft.strategy import RaftInspector
from capgame.tui.engine.rewind_history import CatchUpRun, current_moment
from capgame.views.experiment.messages import describe_message
from capgame.views.experiment.rejections import is_split
from tests.support.experiments import Experiment

RAFT = """
capgame: 1
id: reasons
cluster: {regions: {us: {nodes: n1 n2 n3 n4 n5, clients: 0/s}}}
strategies: {raft: {leader: n1, election-timeout: 10s, pre-vote: off, check-quorum: off}}
workload: {kind: register}
duration: 60s
score: {uptime: 50%}
"""
WRITE = "requests: [{at: 1s, to: n1, op: write, key: x, value: 7}]\n"
HEIR = WRITE + "faults: [{at: 1s, lose: copy n1 -> n5}, {at: 1004ms, crash: n1}, {at: 1300ms, time-out: n5}]"
RIVALS = """
faults:
  - {at: 2s, time-out: n2}
  - {at: 2s, time-out: n5}
  - {at: 2s, lose: vote-request n2 -> n4}
  - {at: 2s, lose: vote-request n5 -> n3}
"""
FIGURE_8 = """
requests: [{at: 3s, to: n1, op: write, key: x, value: 1}]
faults:
  - {at: 2.95s, for: 3.05s, cut: n1 n2 | n3 n4 n5}
  - {at: 4.5s, for: 1.5s, crash: n1}
  - {at: 4.5s, time-out: n5}
  - {at: 4.5s, lose: takeover n5 -> n3}
  - {at: 4.5s, lose: takeover n5 -> n4}
  - {at: 5s, for: 4s, crash: n5}
  - {at: 7s, time-out: n1}
  - {at: 7.5s, time-out: n1}
  - {at: 7.5s, lose: takeover n1 -> n2}
  - {at: 7.5s, lose: takeover n1 -> n4}
  - {at: 8s, for: 6s, crash: n1}
  - {at: 10s, time-out: n5}
  - {at: 11s, time-out: n5}
"""
ESCROW = """
capgame: 1
id: shares
cluster: {regions: {us: {nodes: n1 n2, clients: 0/s}, eu: {nodes: n3, clients: 0/s}}}
strategies: {escrow: {}}
workload: {kind: tickets, seats: 3, reserve: 70%, list: 30%}
score: {uptime: 50%}
requests: [{at: 1s, to: n3, op: reserve, key: e0, value: 1}, {at: 3s, to: n3, op: reserve, key: e0, value: 2}]
"""


def play(text):
    experiment = Experiment(text)
    while experiment.pacer.activity.next_step:
        experiment.do("next")
    return experiment


def words(experiment):
    return " ".join(experiment.screen().split())


def test_voters_say_that_the_candidates_log_is_behind():
    experiment = play(RAFT + HEIR)
    assert "n2, n3 and n4 refused n5: n5's log was behind (ended at entry 1, not 2)." in words(experiment)
    assert experiment.screen().count("no: n5 behind") == 3


def test_a_refusal_keeps_its_reason_after_the_candidate_has_caught_up():
    experiment = play(RAFT.replace("10s", "1s") + HEIR)
    machines = experiment.session.cluster.machines
    assert machines["n5"].disk.log("log") == machines["n4"].disk.log("log")
    messages = map(describe_message, experiment.pacer.activity.since_last_step)
    assert "n4 refused n5: n5's log was behind (ended at entry 1, not 2)." in messages


def test_a_reason_is_translated():
    with using_language("zh_CN"):
        assert "n5 的日志落后" in play(RAFT + HEIR).view.headline.sentence


@pytest.mark.parametrize("knob", ["pre-vote", "check-quorum"])
def test_followers_that_hear_their_leader_say_so(knob):
    experiment = Experiment(RAFT.replace(f"{knob}: off", f"{knob}: on")).do("time-out n5")
    assert "n2, n3 and n4 refused n5: heard from a leader" in words(experiment)


def test_a_split_vote_is_named_and_each_voter_shows_its_vote():
    experiment = play(RAFT + RIVALS + "  - {at: 1s, crash: n1}")
    assert "Split vote in term 2: n2 got 2, n5 got 2, and it takes 3." in words(experiment)
    for name in ("n3", "n4"):
        vote = f"voted {experiment.session.cluster.machines[name].disk['voted']}"
        assert experiment.view.requests.nodes[name].vote == vote
        assert vote in experiment.screen()


@pytest.mark.slow
def test_a_vote_that_one_rival_will_win_is_never_called_split():
    experiment = Experiment(RAFT + RIVALS).begin()
    assert not any("Split" in view.headline.sentence for view in experiment.frames())
    assert "took over" in words(experiment)
    assert "voted" not in experiment.do("write n3").screen()


@pytest.mark.parametrize("size", [3, 4, 5, 6])
def test_a_vote_is_split_if_a_majority_has_voted_and_no_remaining_votes_elect_anyone(size):
    for votes in product("abc-", repeat=size):
        endings = product(*("abc" if vote == "-" else vote for vote in votes))
        can_elect = any(2 * ending.count(name) > size for ending in endings for name in "abc")
        counts = [votes.count(name) for name in "abc"]
        assert is_split(counts, votes.count("-"), size // 2 + 1) == (2 * sum(counts) > size and not can_elect)


def test_each_turn_of_figure_8_is_explained():
    experiment = Experiment(RAFT + FIGURE_8)
    screens = {}
    while experiment.pacer.activity.next_step:
        experiment.do("next")
        screens[experiment.pacer.activity.steps_taken] = words(experiment)
    assert re.search(r"n1 down 1 \( 1 \) \( 1 x=1 \) on its disk.*n5 down 2 \( 1 \) \( 2 \) on its disk", screens[7])
    assert "n3 and n4 refused n1: already voted for n5 in term 2." in screens[10]
    assert "Entry 2 (term 1) is on a majority, but commits only with an entry of term 3." in screens[13]
    assert [step for step, screen in screens.items() if "on a majority" in screen] == [13]
    assert "n2 said yes: n5's log ended in a later term (2, not 1), so it replaces n2's." in screens[17]
    assert [step for step, screen in screens.items() if "said yes" in screen] == [17]
    assert screens[17].count("no: n5 behind") == 1


def test_a_voter_whose_log_is_only_shorter_is_not_said_to_lose_it():
    faults = """
faults:
  - {at: 2s, time-out: n2}
  - {at: 2s, lose: takeover n2 -> n3}
  - {at: 2.3s, time-out: n5}
"""
    experiment = play(RAFT + faults)
    last_terms = {vote.voter: vote.last_term for vote in experiment.session.cluster.evidence.votes}
    assert (last_terms["n3"], last_terms["n5"]) == (1, 2)
    assert "n5 took over" in words(experiment)
    assert "said yes" not in words(experiment)


def test_a_refusal_compares_last_terms_before_lengths():
    experiment = Experiment(RAFT + FIGURE_8)
    while experiment.pacer.activity.steps_taken < 17:
        experiment.do("next")
    messages = map(describe_message, experiment.pacer.activity.since_last_step)
    assert "n3 refused n5: n5's log was behind (ended in term 2, not 3)." in messages


@pytest.mark.parametrize("fault", ["lose: copy n1 -> {}", "crash: {}"])
def test_a_tally_that_fell_short_stays_only_while_it_is_true(fault):
    faults = "".join(f"\n  - {{at: 1s, {fault.format(name)}}}" for name in ("n3", "n4", "n5"))
    experiment = play(f"{RAFT}{WRITE}faults:{faults}")
    is_committed = experiment.session.cluster.machines["n1"].node.log.commit == 2
    assert is_committed == fault.startswith("lose")
    assert ("●●○○○" in experiment.screen()) != is_committed


def test_a_share_that_came_after_the_refusal_is_called_late():
    experiment = play(ESCROW + "faults: [{at: 3s, lose: share n1 -> n3}, {at: 3s, lose: share n2 -> n3}]")
    assert "n3:2" in words(experiment)
    assert "n3's share grew to 2 only after it had refused." in words(experiment)


def test_a_share_that_never_came_is_not_called_late():
    screen = words(play(ESCROW + "faults: [{at: 2s, cut: us | eu}]"))
    assert "refused" in screen
    assert "grew" not in screen


@pytest.mark.parametrize("rejection", [lambda *_: 1 / 0, lambda *_: "no"])
def test_a_broken_inspector_costs_only_the_reason(monkeypatch, rejection):
    monkeypatch.setattr(RaftInspector, "rejection", rejection)
    monkeypatch.setattr("capgame.game.inspection.print_notice", lambda _: None)
    assert "refused" not in play(RAFT + HEIR).screen()


def test_a_reason_is_still_shown_after_a_rewind():
    experiment = play(RAFT + HEIR)
    before = experiment.view.headline.sentence
    replay = CatchUpRun(Session(experiment.session.config))
    replay.advance_to(current_moment(experiment.session), ())
    experiment.session = replay.session
    experiment.pacer = Pacer(replay.session)
    assert experiment.view.headline.sentence == before


def test_an_election_and_the_heal_after_it_are_told_as_they_stand():
    experiment = Experiment().do("write n1", "cut n1 | n2 n3")
    screen = experiment.screen()
    assert [node.epoch for node in experiment.view.nodes] == [1, 2, 2]  # n1 has begun no term
    assert ("pre-vote " in screen, "candidate" in screen, "the last entry is a no-op" in screen) == (True, False, True)
    sentence = experiment.do("write n2", "heal").view.headline.sentence
    assert ("n1 got the missing entries from n2" in sentence, "refused" in sentence) == (True, False)

"""An experiment plays each step, shows its mechanism, and is the same run as its level's text."""

from dataclasses import replace
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

import capgame
from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from capgame.levels.sections.requests import ManualRequest
from capgame.playground.cluster_form import supported_workloads
from capgame.playground.experiments import shipped_experiments
from capgame.playground.extension import extended_level
from capgame.playground.step_edits import with_step
from capgame.render.glyphs import RenderMode
from capgame.sim.stepped import run_stepped
from capgame.strategies.crdt import Crdt
from capgame.strategies.inspector import ReplicaInspector
from capgame.views.experiment.steps import list_steps
from capgame.views.experiment.strip import StepStrip
from tests.support.experiments import Experiment
from tests.support.same_steps import step_table_text

STRATEGIES = ("raft", "majority", "primary-backup", "quorum", "crdt", "causal", "chain")
CUT = "cut eu | us"
ACTIONS = ("write n1", "write n3", "read n2", "read n3", CUT, "crash n1", "pause n2", "heal")
TRY = {level.id: level for level in shipped_experiments()}
READ = ManualRequest(0, "n2", "read", "x")


def routes(views):
    return list(dict.fromkeys((own.source, own.target, own.label) for view in views for own in view.requests.messages))


def answer(experiment, node):
    """The node's last answer, which only the strip has once it is old and not wrong."""
    cells = [cell for cell in StepStrip(experiment.pacer.activity).view(0).cells if f"@{node} " in cell.label]
    earlier = [cell.answer.marked for cell in cells if cell.is_taken]
    return experiment.view.requests.nodes[node].answer.marked or "".join(earlier[-1:])


@settings(max_examples=30)
@given(
    st.sampled_from(STRATEGIES), st.lists(st.tuples(st.sampled_from(ACTIONS), st.booleans()), min_size=1, max_size=8)
)
@pytest.mark.soak
def test_steps_added_to_a_running_session_equal_a_headless_run_of_the_text(strategy, actions):
    experiment = Experiment(strategy=strategy, length="10s")
    for action, races in actions:
        if action == "heal" and not experiment.session.nemesis.active:
            continue
        experiment.begin(action)
        run_stepped(experiment.pacer.advance(300_000) if races else experiment.pacer.finish())
        experiment.screen()
    level, session = load_text(experiment.level.source, "playground"), experiment.session
    assert experiment.level == level
    run_stepped(session.advance(session.now + 1_000_000))
    fresh = run_level(level, until_us=session.now).session
    assert session.timeline.trace.digests == fresh.timeline.trace.digests


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", STRATEGIES)
def test_unhurried_steps_have_the_same_times_under_every_strategy(strategy):
    experiment = Experiment(strategy=strategy).do("write n3", CUT, "write n1", "read n3", "heal", "read n1")
    assert [step.at / 1e6 for step in list_steps(experiment.level)] == [1, 3, 9, 11, 13, 25]


def test_a_write_at_a_follower_shows_each_hop_and_no_heartbeat():
    experiment = Experiment().begin("write n3")
    views = list(experiment.frames())
    assert routes(views) == [
        ("c:eu", "n3", "request"), ("n3", "n1", "forward"), ("n1", "n2", "copy"), ("n1", "n3", "copy"),
        ("n2", "n1", "ack"), ("n1", "n3", "answer"), ("n3", "n1", "ack"), ("n3", "c:eu", "answer"),
    ]  # fmt: skip
    assert 46 < len(views) < 66
    assert "acks ●●○ needs 2" in experiment.screen()


def test_a_read_at_the_leader_shows_the_round_that_confirms_it():
    assert ("n2", "n1", "ack") in routes(Experiment().begin("read n1").frames())


def test_a_step_taken_while_messages_fly_races_with_them():
    experiment = Experiment().begin("write n3")
    next(experiment.frames())
    first, second = experiment.do("write n1").session.judge.history.operations
    assert first.at < second.at < second.ended < first.ended
    assert {copy.values[0] for copy in experiment.view.copies} == {"x = 1"}


@pytest.mark.slow
def test_an_election_takes_seven_steps_with_its_timer_and_votes():
    views = list(Experiment().begin("crash n1").steps())
    assert len(views) <= 7
    assert any(node.timer and node.timer.is_overdue for node in views[0].requests.nodes.values())
    asking = next(view for view in views if view.requests.caption == "n2 asks n1 and n3 for votes")
    assert [view.requests.nodes["n2"].tally.replied for view in (asking, views[-1])] == [("n2",), ("n2", "n3")]
    assert "n2 took over" in views[-1].headline.sentence


@pytest.mark.slow
def test_a_node_that_keeps_campaigning_does_not_slow_later_steps():
    experiment = Experiment().begin(CUT)
    assert {source for source, _, _ in routes(experiment.frames())} == {"n3"}
    assert "n3" not in {source for source, _, _ in routes(experiment.begin("write n1").frames())}


@pytest.mark.parametrize("strategy", STRATEGIES)
@pytest.mark.slow
def test_no_action_plays_for_more_than_fifteen_seconds(strategy):
    experiment = Experiment(strategy=strategy)
    assert max(len(list(experiment.begin(action).frames())) for action in (CUT, "write n1", "heal", "crash n1")) < 150


def test_a_strategy_that_describes_nothing_still_shows_its_messages(monkeypatch):
    monkeypatch.setattr(Crdt, "inspector_class", ReplicaInspector)
    shown = routes(Experiment(strategy="crdt").begin("write n3").frames())
    assert [(source, target, label) for source, target, label in shown] == [
        ("c:eu", "n3", "request"),
        ("n3", "c:eu", "answer"),
        ("n3", "n1", "DeltaBatch"),
        ("n3", "n2", "DeltaBatch"),
    ]


@pytest.mark.parametrize(("r", "marks", "read"), [(1, ["W", "W", "R"], "0 ✕ stale"), (2, ["W", "WR", "R"], "1")])
def test_a_read_is_stale_where_its_quorum_misses_the_writes(r, marks, read):
    experiment = Experiment(TRY["quorum-overlap"].source.replace("r: 1", f"r: {r}")).do(*["next"] * 4)
    assert [node.quorums for node in experiment.view.requests.nodes.values()] == marks
    assert answer(experiment, "n3") == read


@pytest.mark.parametrize(
    ("name", "node", "last", "counts"),
    [
        ("stale-read", "n3", "0 ✕ stale", {"stale-read"}),
        ("two-writes", "n1", "2", set()),
        ("quorum-overlap", "n3", "0 ✕ stale", {"stale-read"}),
        ("election", "n3", "ok", set()),
        ("lost-write", "n1", "ok ✕ lost", {"stale-read", "lost-write"}),
        ("cost-of-consistency", "n3", "2", set()),
        ("log-overwritten", "n1", "unknown → discarded", set()),
        ("counted-twice", "n1", "2", set()),
        ("wrong-clock", "n1", "1 ✕ stale", {"stale-read", "lost-write"}),
        ("own-write", "n3", "0 ✕ missed own write", {"lost-own-write"}),
        ("hint-and-repair", "n4", "1", set()),
        ("broken-chain", "n1", "unknown → took effect", set()),
        ("figure-8", "n1", "", set()),
    ],
)
@pytest.mark.slow
def test_each_shipped_experiment_answers_its_question(name, node, last, counts):
    level, experiment = TRY[name], Experiment(TRY[name].source)
    assert level.story in experiment.screen()
    while steps := experiment.pacer.activity.next_steps:
        text = experiment.do("next").screen()
        caption = next((step.caption for step in reversed(steps) if step.caption), "")
        assert (caption or (level.story if experiment.pacer.activity.next_step else level.teaches)) in text
    assert level.teaches in experiment.screen()
    assert (answer(experiment, node), {*capgame.run(level).counts}) == (last, counts)


@pytest.mark.sampled
@pytest.mark.parametrize("name", TRY)
def test_the_title_has_every_knob_that_an_experiment_sets(name):
    title = Experiment(TRY[name].source).screen().splitlines()[0]
    (offer,) = TRY[name].offers
    presets = [(knob, value) for knob, value in offer.presets if knob not in ("leader", "primary")]  # on the map
    assert all(f"{knob}={value}" in title for knob, value in presets if (knob, value) != ("w", "2"))


def test_captions_stay_with_their_steps_and_out_of_the_hash():
    level = TRY["wrong-clock"]
    edited = load_text(with_step(level.source, READ, 12_950_000))
    assert [step.caption for step in list_steps(edited) if step.caption] == [step.caption for step in list_steps(level)]
    assert load_text(level.source.replace("stamp", "time")).hash == level.hash


def test_a_step_in_the_middle_moves_the_later_ones_back():
    level = load_text(with_step(TRY["two-writes"].source, READ, 8_950_000))
    assert [step.at / 1e6 for step in list_steps(level)] == [1, 7, 8.95, 11, 13, 25]


def test_a_late_step_makes_the_shift_longer():
    assert extended_level(TRY["election"], READ, 89_000_000).duration_us == 120_000_000
    assert load_text(with_step(TRY["election"].source, READ, 89_000_000)).duration_us == 120_000_000


@pytest.mark.parametrize(
    "written", ["{at: 9s, to: n3, op: read, key: x}  # {late}", "at: 9s\n    to: n3\n    op: read\n    key: x"]
)
def test_a_list_that_is_written_another_way_gets_the_same_step(written):
    level = load_text(TRY["stale-read"].source.replace("{at: 9s, to: n3, op: read, key: x}", written))
    assert extended_level(level, READ, 11_000_000).source == with_step(level.source, READ, 11_000_000)
    assert written in with_step(level.source, READ, 11_000_000)
    assert load_text(with_step(level.source, READ, 11_000_000)).requests == (
        *level.requests,
        replace(READ, at=11_000_000),
    )


@pytest.mark.sampled
@pytest.mark.parametrize("workload", supported_workloads("raft"))
def test_every_workload_has_buttons_that_work_and_fit(workload):
    experiment = Experiment(workload=workload)
    for button in experiment.view.requests.buttons:
        assert experiment.screen().count(button.label) >= 3
        experiment.do(f"{button.operation} n3")
    assert load_text(experiment.level.source, "playground") == experiment.level
    assert all(op.completion == "ok" and not op.no for op in experiment.session.judge.history.operations)


def test_a_ticket_can_be_cancelled_only_once():
    with pytest.raises(BadInput, match="cancel"):
        Experiment(workload="tickets").do("reserve n1", "cancel n1").begin("cancel n1")


def test_two_withdrawals_overdraw_a_parted_account():
    experiment = Experiment(strategy="crdt", workload="bank").do(CUT, "withdraw n1", "withdraw n3")
    assert (answer(experiment, "n1"), answer(experiment, "n3")) == ("ok", "ok ✕ overdraft")


@pytest.mark.sampled
@pytest.mark.parametrize("mode", RenderMode)
@pytest.mark.parametrize("machines", ["2+1", "3+2", "1+1+1", "3", "5", "2+2+1"])
def test_a_stale_answer_and_the_marks_fit_a_small_screen(machines, mode):
    text = Experiment(strategy="crdt", machines=machines).do("cut n3 | *", "write n1", "read n3").screen(mode=mode)
    chips = "\n".join(text.splitlines()[3:-3])
    # Two cards side by side in a stacked region have no room for marks, and leave the difference to the table.
    marks = () if machines == "2+2+1" else ("behind", "ahead")
    assert all(word in chips for word in ("stale", "x = ", *marks))
    assert ("x ≠" if mode is not RenderMode.ASCII else "x !") in chips


def test_copies_that_differ_by_an_unanswered_write_are_marked():
    experiment = Experiment(strategy="quorum").do(CUT, "write n3")
    assert (answer(experiment, "n3"), experiment.view.differing_pairs) == ("unknown", [("n1", "n3"), ("n2", "n3")])


def test_the_players_key_is_named_beside_the_customers_keys():
    experiment = Experiment(customers="5/s")
    experiment.session.send("n1", "write", "mine", 7777, at=1_000_000)
    run_stepped(experiment.session.advance(3_000_000))
    assert [copy.values[0] for copy in experiment.view.copies] == 3 * ["mine = 7777"]


@pytest.mark.parametrize("member", ["message_kind", "timer", "votes", "acknowledgements"])
def test_an_inspector_that_raises_does_not_stop_the_run(monkeypatch, member):
    monkeypatch.setattr(Crdt.inspector_class, member, lambda *_: 1 / 0)
    experiment = Experiment(strategy="crdt").do("write n3", "read n1")
    assert answer(experiment, "n1") == "1"
    assert {hop.target for hop in experiment.session.request_report(0).path} == {None, "n1", "n2", "n3"}


@pytest.mark.slow
def test_the_readme_has_the_table_of_the_manuals_five_steps():
    level = Experiment().do("write n3", CUT, "write n1", "read n3", "write n3", "heal", "read n1").level
    assert step_table_text(level.source) in (Path(__file__).parents[2] / "README.md").read_text(encoding="utf-8")


@pytest.mark.parametrize("fault", ["{at: 9s..10s, crash: n2}", "{at: fault 1 + 8s, crash: n2}"])
def test_a_step_leaves_variable_times_as_they_are_written(fault):
    assert fault in with_step(TRY["stale-read"].source.replace("requests:", f"  - {fault}\nrequests:"), READ, 8_500_000)


def test_a_request_that_is_in_flight_at_the_start_plays_to_its_answer():
    experiment = Experiment(TRY["cost-of-consistency"].source.replace("at: 1s", "at: 0s"))
    run_stepped(experiment.pacer.finish())
    assert (answer(experiment, "n1"), experiment.session.now) == ("ok", 2_899_999)


def test_the_overlap_names_the_last_acknowledged_write_however_old():
    experiment = Experiment(strategy="quorum").do("write n1", CUT, "write n3", *["read n2"] * 17)
    assert "“write 1” used n1 n2" in experiment.view.headline.sentence
    assert answer(experiment, "n1") == "ok"


@pytest.mark.slow
def test_a_cut_stops_the_messages_that_are_on_their_way():
    experiment = Experiment(strategy="crdt").begin("write n3")
    gossip = next(view for view in experiment.frames() if "copies" in view.requests.caption)
    assert [message.lost for message in gossip.requests.messages] == [False, False]
    assert [message.lost for message in experiment.begin(CUT).view.requests.messages] == [True, True]
    run_stepped(experiment.pacer.finish())
    assert experiment.view.copy_at("n1").values[0] == "x = 0"


def test_a_move_that_fails_says_why():
    experiment = Experiment().do(CUT)
    assert experiment.session.submit("transfer n3").accepted
    experiment.pacer.begin_move()
    run_stepped(experiment.pacer.finish())
    assert "aborted the handoff" in experiment.view.headline.sentence


def test_three_buttons_keep_their_keys_in_sight_at_80_columns():
    assert "k  deposit" in Experiment(workload="bank").do("withdraw n1").screen()
    assert "k  deposit" in Experiment(workload="bank").do(CUT, "withdraw n3").screen()


@pytest.mark.parametrize(("at", "label"), [("1100ms", "n1: write 1 + n3: write 2"), ("1101ms", "n1: write 1")])
def test_the_button_names_every_step_that_it_takes(at, label):
    experiment = Experiment(TRY["cost-of-consistency"].source.replace("at: 3s", f"at: {at}"))
    assert experiment.view.requests.next_step == label
    assert len(experiment.do("next").session.judge.history.operations) == label.count("write")


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("knobs", "rule"),
    [
        ("n: 5, r: 2, w: 4", "R + W > N: any 2 and any 4 of 5 nodes overlap."),
        ("n: 5, r: 2, w: 3", "R + W = N: a read from 2 of 5 nodes can miss a write to 3 of them."),
        ("n: 4, r: 1, w: 2", "R + W < N: a read from 1 of 4 nodes can miss a write to 2 of them."),
    ],
)
def test_a_fresh_quorum_read_says_whether_it_had_to_be(knobs, rule):
    text = Experiment(strategy="quorum", machines="3+2").level.source.replace("sloppy:", f"{knobs}, sloppy:")
    experiment = Experiment(text).do("write n1")
    assert "R + W" not in experiment.screen()
    assert rule in experiment.do("read n5").screen()
    assert answer(experiment, "n5") == "1"
    assert "R + W" not in experiment.do(CUT).screen()


@pytest.mark.parametrize("workload", ["register", "bank"])
def test_the_first_screen_points_to_the_examples(workload):
    assert "e  follow a guided example" in Experiment(workload=workload).screen()

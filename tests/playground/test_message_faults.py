"""Faults on single messages, and `time-out`."""

import random

import pytest

import capgame
from capgame.cli.app import run
from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.real.support import check_supported
from capgame.levels.loader import load_text
from capgame.levels.sections.requests import ManualRequest
from capgame.playground.codes import decode_playground, encode_playground
from capgame.playground.fault_list import remove_fault
from capgame.playground.message_edits import follow_causes
from capgame.playground.request_list import without_requests
from capgame.playground.state import PlaygroundState
from capgame.playground.step_edits import with_step
from capgame.render.canvas import Canvas, Span
from capgame.render.map.cluster_map import map_layout
from capgame.render.map.message_labels import click_margins, labelled_messages
from capgame.render.state import RenderState
from capgame.sim.stepped import run_stepped
from capgame.tools.soak.trial import run_case
from capgame.tui.playground.fault_script import move_fault
from capgame.views.requests import LabelledMessage
from tests.support.experiments import Experiment
from tests.support.sampling import sample_cases

REGISTERS = ("raft", "majority", "primary-backup", "quorum", "crdt", "causal", "chain")
LOST_ANSWER = "at: 4s, lose: answer n1 -> client"


def text(*faults, strategy="raft"):
    return f"""\
capgame: 1
id: one-message
duration: 20s
deadline: 400ms
cluster:
  regions: {{us: {{nodes: n1 n2, clients: 0/s}}, eu: {{nodes: n3, clients: 0/s}}}}
  rtt: {{inside: 2ms, us~eu: 80ms}}
strategies: {{{strategy}: {{{"leader: n1" if strategy == "raft" else ""}}}}}
workload: {{kind: register}}
score: {{uptime: 10%}}
requests:
  - {{at: 2s, to: n1, op: write, key: x, value: 1}}
  - {{at: 4s, to: n1, op: write, key: x, value: 2}}
  - {{at: 8s, to: n1, op: read, key: x}}
  - {{at: 12s, to: n1, op: read, key: x}}
faults: [{", ".join(f"{{{fault}}}" for fault in faults)}]
"""


def operations(source):
    return run_level(load_text(source)).session.judge.history.operations


@pytest.mark.parametrize("strategy", REGISTERS)
def test_a_lost_answer_leaves_a_write_unknown_although_it_took_effect(strategy):
    first, second, read, *_ = operations(text(LOST_ANSWER, strategy=strategy))
    assert (first.completion, second.completion, read.value) == ("ok", "info", 2)


def test_a_held_request_takes_effect_when_it_is_let_go():
    assert [op.value for op in operations(text("at: 4s, for: 6s, hold: request client -> n1"))[2:4]] == [1, 2]


def test_of_two_faults_on_one_message_the_first_takes_it_and_the_second_is_reported():
    hold, lose = "at: 3s, for: 7s, hold: request client -> n1", "at: 4s, lose: request client -> n1"
    session = run_level(load_text(text(hold, lose))).session
    assert [op.value for op in session.judge.history.operations[2:4]] == [1, 2]
    assert [fault.word for fault in session.message_faults.unmet] == ["lose"]


def test_a_repeated_copy_is_acknowledged_twice():
    def replies(*faults):
        trace = run_level(load_text(text(*faults, strategy="majority")), keep_trace=True).trace
        return sum(" n2>n1 " in line for line in trace)

    assert replies("at: 4s, repeat: copy n1 -> n2") == replies() + 1


@pytest.mark.parametrize("at", ["3s", "4s"])
def test_a_lost_ack_is_never_that_of_a_heartbeat(at):
    first, second, *_ = operations(text(f"at: {at}, lose: ack n2 -> n1"))
    assert first.ended - first.at < 8_000 < second.ended - second.at


def test_a_fault_that_meets_nothing_is_reported_and_leaves_later_requests_alone(tmp_path, capsys):
    file = tmp_path / "level.yaml"
    file.write_text(text(), encoding="utf-8")
    assert run(["run", str(file), "--fault", "4s lose confirm n1 -> n2", "--fault", "8s lose confirm n1 -> n3"]) == 0
    assert capsys.readouterr().err.strip() == "No such message: lose check n1→n2 (4.0 s)."
    experiment = Experiment(text("at: 2s, lose: hint n1 -> n2")).do("next")
    assert "No such message" in experiment.view.requests.caption


@pytest.mark.slow
def test_an_injected_fault_meets_the_next_request():
    game = capgame.start(text())
    game.advance_to("14s")
    game.inject("crash: n3")
    game.inject("hold: request client -> n1")
    assert game.write("n1", "x", 3).completion == "info"
    assert game.read("n1", "x").value == 2
    game.heal()
    game.advance_to("19s")
    assert game.read("n1", "x").value == 3


@pytest.mark.parametrize(
    "target",
    [
        "n1", "cpy n1 -> n2", "copy n1 -> n9", "copy n1 -> n1", "copy n1 <-> n2", "copy n1 -> client",
        "request n1 -> n2", "heartbeat n1 -> n2", "0th ack n2 -> n1", "answer n2 -> client", "answer n1->client",
        "2nd request client -> n1",
    ],
)  # fmt: skip
def test_an_impossible_message_is_an_error_with_its_line(target):
    with pytest.raises(BadInput, match=r":16:.*faults\[1\].hold"):
        load_text(text(LOST_ANSWER, f"at: 4s, hold: {target}"))


@pytest.mark.parametrize("fault", [LOST_ANSWER, "at: 3s, time-out: n2"])
def test_real_servers_refuse_the_fault(fault):
    with pytest.raises(BadInput, match=r"fault: '(lose|time-out)'.*etcd"):
        check_supported(configure_run(load_text(text(fault))), "etcd")


@pytest.mark.slow
def test_the_fault_stays_with_its_request_through_edits_and_sharing():
    source = text(LOST_ANSWER)
    for edited in (
        with_step(source, ManualRequest(0, "n1", "write", "x", 9), 3_900_000),
        without_requests(source, [0]),
        source.replace("2s, to: n1, op: write", "6s, to: n1, op: write"),
        source.replace("4s, to", "1s, to"),
        decode_playground(encode_playground(PlaygroundState(source))).text,
    ):
        assert [op.value for op in operations(follow_causes(source, edited)) if op.completion == "info"] == [2]
    assert not load_text(follow_causes(source, without_requests(source, [1]))).faults


@pytest.mark.slow
@pytest.mark.parametrize("direction", [-1, 1])
def test_the_fault_stays_with_a_heal_that_is_nudged_past_a_request(direction):
    source = text("at: 4.5s, for: 1.5s, cut: us | eu", "at: 6s, lose: copy n1 -> n3")
    for _ in range(4):
        source = follow_causes(source, move_fault(source, load_text(source), 0, direction * 1_000_000)[0])
        cut, loss = load_text(source).faults
        assert loss.at == cut.at + cut.for_us
    assert not 4_000_000 <= loss.at <= 8_000_000


def test_a_step_just_after_a_crash_leaves_its_election_to_the_fault():
    source = text("at: 5s, crash: n1", "at: 5s, lose: pre-vote-request n3 -> n2")
    assert not run_level(load_text(source.replace("8s, to: n1", "5.001s, to: n1"))).session.message_faults.unmet


def test_a_hold_that_is_healed_before_its_message_holds_nothing():
    game = capgame.start(text())
    game.advance_to("14s")
    hold = game.inject("hold: request client -> n1")
    game.advance(1)
    assert (game.heal(hold), game.heal(hold)) == (1, 0)
    assert game.write("n1", "x", 3).completion == "ok"


def test_the_node_that_times_out_first_starts_the_election():
    trace = run_level(load_text(text("at: 5s, crash: n1", "at: 5.1s, time-out: n3")), keep_trace=True).trace
    assert next(line for line in trace if line.startswith("5") and " Vote " in line).startswith("5100000 n3>")


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", REGISTERS)
@pytest.mark.parametrize("action", ["write n1", "write n3", "read n2"])
def test_stepping_stops_at_every_message(strategy, action):
    experiment = Experiment(strategy=strategy).begin(action)
    seen = {own.name for view in (experiment.view, *experiment.steps()) for own in view.requests.messages}
    sent = experiment.pacer.activity.since_last_step
    assert seen == {own.name for own in sent}
    assert {"request", "answer"} <= {own.kind for own in sent}


def digest(source, at):
    return run_level(load_text(source, "playground"), until_us=at).session.timeline.trace.digest


@pytest.mark.slow
@pytest.mark.parametrize("seed", sample_cases(range(10), 1))
@pytest.mark.parametrize("strategy", [*REGISTERS, "escrow"])
def test_random_message_steps_equal_a_headless_run_and_break_no_claim(strategy, seed):
    rng = random.Random(f"{strategy} {seed}")
    workload, *verbs = ("bank", "withdraw", "balance") if strategy == "escrow" else ("register", "write", "read")
    experiment = Experiment(strategy=strategy, workload=workload, length="10s")
    session, undone = experiment.session, None
    for _ in range(8):
        verb = rng.choice([*verbs * 3, "time-out", "time-out", "crash", *["heal"] * 3 * bool(session.nemesis.active)])
        for _ in experiment.begin(f"{verb} n{rng.randint(1, 3)}").steps():
            activity, taken = experiment.pacer.activity, session.message_faults.taken
            free = [own for own in activity.in_flight if own in activity.since_last_step and own.sent not in taken]
            if free and (undone is None or rng.random() < 0.4):
                message, before = rng.choice(free), (session.now, session.timeline.trace.digest)
                experiment.take(rng.choice(["lose", "hold", "repeat"]), message)
                assert message.sent in taken
                undone = experiment.level, *before
    run_stepped(session.advance(session.now + 1_000_000))
    assert session.timeline.trace.digest == digest(experiment.level.source, session.now)
    level, at, expected = undone
    assert digest(remove_fault(level.source, len(level.faults) - 1), at) == expected
    assert run_case(load_text(experiment.level.source, "playground")).violation is None


def test_a_message_moves_in_proportion_to_its_time_in_flight():
    experiment = Experiment(strategy="raft").begin("write n3")
    next(view for view in experiment.steps() if any(own.label == "forward" for own in view.requests.messages))
    sent = experiment.pacer.activity.in_flight[-1].sent
    for share in (0.6, 0.9):
        run_stepped(experiment.session.advance(sent.sent_us + round(share * (sent.arrives_us - sent.sent_us))))
        assert experiment.view.requests.messages[-1].progress == pytest.approx(share, abs=0.001)
    for early_us, is_in_flight in ((1, True), (0, False)):
        run_stepped(experiment.session.advance(sent.arrives_us - early_us))
        assert (sent in experiment.session.services[0].requests.in_flight) == is_in_flight


@pytest.mark.parametrize(("progress", "offset"), [(0, 0), (1, 7)])
def test_a_request_travels_eight_cells_along_the_chip_of_its_node(progress, offset):
    layout, canvas = map_layout(80, 18, Experiment().view), Canvas(80, 18, RenderState().palette)
    request = LabelledMessage("c:eu", "n3", "write", progress, lost=False)
    x, _, _ = next(labelled_messages(canvas, [request], layout, still=False))
    assert x == layout.chips["n3"].x + offset


def test_a_click_may_miss_a_message_by_three_columns_and_one_row():
    arrowhead = 40, 9, Span("▸", meta=("message", "copy"))
    cells = {(cell.x, cell.y) for cell, _ in click_margins([arrowhead], map_layout(80, 18, Experiment().view))}
    assert cells == {(x, y) for x in range(37, 44) for y in (8, 9, 10)}

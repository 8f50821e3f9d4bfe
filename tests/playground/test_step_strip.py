"""The strip's fates against the nodes, named clients, and the messages of a step."""

import random

import pytest

from capgame.errors import BadInput
from capgame.game.requests import Fate
from capgame.playground.cluster_form import NEW_PLAYGROUND, level_text_from_form
from capgame.playground.state import PlaygroundState
from capgame.playground.step_messages import trace_step
from capgame.render.charts.request import explain_answer
from capgame.sim.stepped import run_stepped
from capgame.strategies.progress import MessageKind
from capgame.views.experiment.strip import StepStrip
from tests.support.experiments import Experiment

SEEDS_WITH_BOTH_FATES = {"quorum": (3, 9), "crdt": (3, 9), "causal": (3, 9), "escrow": (3, 5)}
REGISTERS = "raft", "primary-backup", "chain", "majority", "quorum", "crdt", "causal"
FAULTS = "cut: n1 | n2 n3", "cut: n3 | n1 n2", "cut: n2 | n1 n3", "crash: n1", "crash: n3", "pause: n1", "pause: n3"


def scripted(faults, requests, **form):
    text = level_text_from_form({**NEW_PLAYGROUND, **form})
    for name, items in (("faults", faults), ("requests", requests)):
        text += f"{name}:\n" + "".join(f"  - {{{item}}}\n" for item in items) if items else ""
    return Experiment(text)


def answers_at(strip, seconds):
    run_stepped(strip.activity.session.advance(seconds * 1_000_000))
    return [cell.answer.marked for cell in strip.view().cells if cell.answer]


def check_random_fates(strategy, workload, seed):
    """Return the fates that were claimed. Each update has a number of its own, which the nodes' copies show."""
    rng, faults, requests = random.Random(seed), [], []
    call = {"register": "write, key: x", "tickets": "reserve, key: e0"}[workload]
    for number in (1, 2, 3):
        at_ms = number * 9000 + rng.randrange(-6000, 0)
        faults.append(f"at: {at_ms + rng.choice((-1, 2, 3, 45))}ms, for: {rng.choice((3, 6))}s, {rng.choice(FAULTS)}")
        requests.append(f"at: {at_ms}ms, to: n{rng.choice('1123')}, op: {call}, value: {number}")
    experiment = scripted(faults, requests, strategy=strategy, workload=workload)
    session, strip = experiment.session, StepStrip(experiment.pacer.activity)
    gone, claimed = set(), set()
    for at in range(0, 55_000_000, 250_000):
        run_stepped(session.advance(at))
        answers = [cell.answer for cell in strip.view().cells if cell.answer]
        for index, (request, _, _) in session.service.requests.sent.items():
            copies = [copy.value for copy in session.service.requests.replicas(request.key)]
            count = sum(request.value in (copy if isinstance(copy, tuple) else [copy]) for copy in copies)
            fate = strip.fate_of(index)
            if fate in (Fate.DISCARDED, Fate.SUPERSEDED) or answers[index].verdict == "lost":
                gone.add(index)
            assert not (index in gone and (count or fate is Fate.TOOK_EFFECT)), (at, index, faults, requests)
            if fate is Fate.TOOK_EFFECT and (index, fate) not in claimed:
                may_be_overwritten = workload == "register" and len(session.service.requests.sent) > 1
                assert count >= 2 or may_be_overwritten, (at, index, faults, requests)
            if count == 3 and session.service.requests.sent[index].operation.completion == "info":
                assert fate is Fate.TOOK_EFFECT, (at, index, faults, requests)
            claimed.add((index, fate))
    return {fate for _, fate in claimed}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("strategy", "workload"), [*((name, "register") for name in REGISTERS), ("escrow", "tickets"), ("raft", "tickets")]
)
@pytest.mark.parametrize("is_sample", [True, pytest.param(False, marks=pytest.mark.soak)], ids=["sample", "12 seeds"])
def test_fates_agree_with_the_nodes_then_and_later(strategy, workload, is_sample):
    seeds = SEEDS_WITH_BOTH_FATES.get(strategy, (1, 3)) if is_sample else range(12)
    fates = {fate for seed in seeds for fate in check_random_fates(strategy, workload, seed)}
    assert {Fate.TOOK_EFFECT, Fate.DISCARDED} <= fates


@pytest.mark.parametrize(("fault", "fate"), [("cut: n1 | n2 n3", "discarded"), ("pause: n3", "took effect")])
def test_an_unknown_write_stays_so_until_the_fault_ends_and_keeps_its_fate_after_a_crash(fault, fate):
    write = f"at: 1001ms, to: {fault.split()[1]}, op: write, key: x, value: 1"
    strip = StepStrip(scripted([f"at: 1s, for: 8s, {fault}", "at: 21s, crash: n1 n2"], [write]).pacer.activity)
    assert answers_at(strip, 8) == ["unknown"]
    assert answers_at(strip, 20) == answers_at(strip, 25) == [f"unknown → {fate}"]


def test_an_acknowledged_write_is_marked_once_it_is_lost():
    faults = ["at: 1s, for: 8s, cut: n1 | n2 n3", "at: 5s, for: 1s, crash: n1, disk: wipe", "at: 21s, crash: n3"]
    experiment = scripted(faults, ["at: 2s, to: n1, op: write, key: x, value: 1"], strategy="crdt")
    strip = StepStrip(experiment.pacer.activity)
    assert (answers_at(strip, 4), answers_at(strip, 20)) == (["ok"], ["ok ✕ lost"])
    assert answers_at(strip, 25) == ["ok ✕ lost"]


@pytest.mark.parametrize(("client", "name"), [("", "Bob"), (", client: ann", "Ann"), (", client: zoe", "Zoe")])
def test_only_the_writer_must_read_its_write_in_another_region(client, name):
    requests = ["at: 2s, to: n1, op: write, key: x, value: 1", f"at: 4s, to: n3, op: read, key: x{client}"]
    experiment = scripted(["at: 1s, cut: eu | us"], requests, strategy="crdt", model="sessions").do(*["next"] * 3)
    report = experiment.session.request_report(1)
    assert (report.sender, report.operation.value, report.anomaly is not None) == (name, 0, name == "Ann")


def test_a_waiting_client_opens_a_second_session_and_then_returns_to_its_first():
    requests = [f"at: {at}, to: n3, op: read, key: x, client: zoe" for at in ("1s", "1001ms", "4s")]
    senders = scripted([], requests).do("next", "next").session.service.requests.senders
    assert list(senders.values()) == ["Zoe", "Zoe2", "Zoe"]


def test_a_locks_job_cannot_name_a_client():
    with pytest.raises(BadInput, match="remove `client`"):
        scripted([], ["at: 1s, to: n1, op: work, key: x, client: ann"], workload="lock")


@pytest.mark.parametrize("node", ["n1", "n2"])
def test_a_reads_path_ends_with_the_repair_that_it_caused(node):
    requests = ["at: 1100ms, to: n1, op: write, key: x, value: 1", f"at: 1501ms, to: {node}, op: read, key: x"]
    experiment = scripted(["at: 1s, for: 500ms, cut: eu | us"], requests, strategy="quorum").do("next", "next")
    hops = [(hop.source, hop.target, hop.kind) for hop in experiment.session.request_report(1).path]
    assert hops[-2:] == [("n3", node, MessageKind.VALUE), (node, "n3", MessageKind.READ_REPAIR)]


@pytest.mark.slow
def test_a_heal_is_followed_by_anti_entropy_and_not_by_a_read_repair():
    experiment = Experiment(strategy="quorum").do("cut eu | us", "write n1", "heal")
    state = PlaygroundState(experiment.level.source, at=experiment.session.now)
    kinds = {hop.kind for hop in trace_step(state, experiment.pacer.last_action_us, 0)}
    assert kinds & {MessageKind.ANTI_ENTROPY, MessageKind.READ_REPAIR} == {MessageKind.ANTI_ENTROPY}


@pytest.mark.parametrize(("next_fault", "answer"), [("10999ms", "unknown"), ("11s", "unknown → discarded")])
def test_a_write_that_no_node_has_is_discarded_only_after_two_seconds_without_a_fault(next_fault, answer):
    faults = ["at: 1s, for: 8s, cut: n3 | n1 n2", f"at: {next_fault}, cut: n2 | n1 n3"]
    strip = StepStrip(scripted(faults, ["at: 1001ms, to: n3, op: write, key: x, value: 1"]).pacer.activity)
    assert answers_at(strip, 8) == answers_at(strip, 10) == ["unknown"]
    assert answers_at(strip, 12) == [answer]


@pytest.mark.parametrize(
    ("fault", "op", "may_apply"),
    [
        ("pause: n3", "write, value: 1", True),
        ("pause: n3", "read", False),
        ("cut: n3 | n1 n2", "write, value: 1", False),
    ],
    ids=["unanswered write", "unanswered read", "refused write"],
)
def test_only_an_unanswered_write_may_still_take_effect(fault, op, may_apply):
    session = scripted([f"at: 1s, {fault}"], [f"at: 6s, to: n3, key: x, op: {op}"]).session
    run_stepped(session.advance(12_000_000))
    report = session.request_report(0)
    assert report.operation.completion in ("fail", "info")
    assert ("may still take effect" in explain_answer(report, "").text) == may_apply

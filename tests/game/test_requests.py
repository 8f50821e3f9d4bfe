"""Manual requests: sent to a chosen node, recorded in the history, and judged like any other operation."""

import pytest

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.history.operation import FAIL, INFO, OK
from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.session import Session
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.loader import load_text
from capgame.playground.cluster_form import level_text_from_form, supported_workloads
from capgame.sim.stepped import run_stepped
from capgame.strategies import STRATEGIES
from capgame.values.units import SECOND_US

CUT = {"at": "2s", "for": "3s", "cut": "us | eu"}
# For each workload: its key, updates with their values, its read, and what that must return afterwards.
SCRIPTS = {
    "register": ("price", [("write", 12)], "read", 12),
    "config": ("k0", [("write", 12)], "read", 12),
    "feed": ("u0", [("post", 12), ("set-acl", 13)], "read", (12, 13)),
    "counter": ("k0", [("add", 5), ("add", 5)], "read", 10),
    "cart": ("k0", [("add", 12), ("add", 13), ("remove", 12)], "view", (13,)),
    "bank": ("k0", [("deposit", 7), ("withdraw", 2), ("transfer", ("k1", 3))], "balance", 102),
    "tickets": ("e0", [("reserve", 12), ("reserve", 13), ("cancel", 12)], "list", (13,)),
}
PRODUCTS = """\
capgame: 1
id: two
title: Two
act: 1
cluster: {regions: {us: {nodes: n1 n2 n3, clients: 0/s}}, rtt: {inside: 2ms}}
deadline: 400ms
duration: 5s
seed: KIWI
score: {uptime: 90%}
products:
  cart: {share: 50%, workload: {kind: cart, carts: 2, view: 100%}, strategies: {crdt: {}}}
  bank: {share: 50%, workload: {kind: bank, accounts: 2, balance: 100%}, strategies: {raft: {leader: n1}}}
"""


def text_of(strategy="raft", workload="register", rate="0/s", **keys):
    text = level_text_from_form({"strategy": strategy, "workload": workload, "customers": "1/s", "length": "8s"})
    return replace_keys(text.replace("1/s", rate), keys)  # keeps the workload with several accounts


def session_of(text):
    return Session(configure_run(load_text(text)))


def advance(session, seconds):
    run_stepped(session.advance(round(seconds * SECOND_US)))


def ask(session, *request, wait_us=1_100_000, **more):
    index = session.send(*request, **more)
    run_stepped(session.advance(session.now + wait_us))
    return session.request_report(index)


def finish(session):
    run_stepped(session.advance(session.duration))
    run_stepped(session.settle())
    return session


def route(report):
    return [(hop.source, hop.target, hop.lost) for hop in report.path]


@pytest.mark.parametrize(
    ("strategy", "workload"),
    [(name, kind) for name in STRATEGIES for kind in supported_workloads(name) if kind in SCRIPTS],
)
@pytest.mark.slow
def test_every_strategy_serves_the_operations_of_every_workload_it_supports(strategy, workload):
    key, updates, read, expected = SCRIPTS[workload]
    session = session_of(text_of(strategy, workload))
    advance(session, 1)
    for operation, value in updates:
        assert ask(session, "n3", operation, key, value).operation.completion is OK
    report = ask(session, "n1", read, key)
    assert (report.operation.value, report.anomaly) == (expected, None)
    assert route(report)[0] == (None, "n1", False)
    assert ("n1", None, False) in route(report)
    assert finish(session).judge.charges == []


def test_a_job_asks_the_chosen_node_for_its_lock():
    session = session_of(text_of(workload="lock"))
    advance(session, 1)
    report = ask(session, "n2", "work", "l0")
    assert report.operation.completion is OK
    assert [hop.target for hop in report.path if hop.source is None][:2] == ["n2", "shop"]


def test_the_checker_finds_a_stale_read_and_the_replicas_show_why():
    session = session_of(text_of("crdt", faults=[CUT], score={"uptime": "90%"}))
    ask(session, "n1", "write", "price", 10)
    advance(session, 2.1)
    write, read = ask(session, "n1", "write", "price", 12), ask(session, "n3", "read", "price")
    assert ("n1", "n3", True) in route(write)
    assert (read.operation.value, read.anomaly.kind) == (10, AnomalyKind.STALE_READ)
    assert [(replica.node, replica.value) for replica in read.replicas] == [("n1", 12), ("n2", 12), ("n3", 10)]
    advance(session, 7)
    assert [replica.value for replica in session.request_report(1).replicas] == [12, 12, 12]
    assert any(hop.target == "n3" and not hop.lost for hop in session.request_report(1).path)


@pytest.mark.sampled
@pytest.mark.parametrize("at_ms", range(1000, 1100, 10))
def test_the_path_of_a_raft_read_shows_the_round_that_confirmed_the_leader(at_ms):
    session = session_of(text_of(rate="40/s"))
    advance(session, at_ms / 1000)
    path = ask(session, "n1", "read", "price", wait_us=300_000).path
    assert [(hop.source, hop.target) for hop in (path[0], path[-1])] == [(None, "n1"), ("n1", None)]
    assert any(hop.target == "n1" and hop.source and hop.arrives_us <= path[-1].sent_us for hop in path)


def test_the_path_of_a_forwarded_write_has_no_messages_of_other_clients():
    session = session_of(text_of(rate="40/s"))
    advance(session, 1)
    report = ask(session, "n3", "write", "price", 5000)
    carried = [(hop.source, hop.target, hop.message) for hop in report.path if hop.carries_request]
    assert carried == [(None, "n3", "Write"), ("n3", "n1", "Write"), ("n1", "n2", "Append"), ("n1", "n3", "Append")]
    assert [hop.source for hop in report.path if hop.message == "Ok"] == ["n1", "n3"]


@pytest.mark.parametrize(("operation", "value", "completion"), [("read", None, FAIL), ("write", 3, INFO)])
def test_a_request_to_a_crashed_node_times_out_and_is_not_retried_elsewhere(operation, value, completion):
    workload = {"kind": "register", "keys": "1", "reads": "50%", "retry": "3"}
    session = session_of(replace_keys(text_of(faults=[{"at": "1s", "crash": "n2"}]), {"workload": workload}))
    advance(session, 2)
    report = ask(session, "n2", operation, "k0", value)
    assert (report.operation.completion, report.operation.attempts) == (completion, 1)
    assert route(report) == [(None, "n2", True)]
    assert [replica.up for replica in report.replicas] == [True, False, True]


@pytest.mark.parametrize("strategy", ["raft", "crdt"])
def test_a_request_added_while_running_gives_the_same_run_as_one_in_the_level(strategy):
    running = session_of(text_of(strategy, rate="10/s", faults=[CUT]))
    advance(running, 2.5)
    running.send("n3", "write", "k0", 40)
    running.send("n1", "read", "k0", at=3 * SECOND_US, group="eu")
    finish(running)
    level = load_text(running.level.source)
    fresh = finish(Session(configure_run(level)))
    assert level.hash == running.level.hash
    assert fresh.timeline.trace.digest == running.timeline.trace.digest
    assert fresh.judge.meters.tally == running.judge.meters.tally


def test_the_background_traffic_skips_the_numbers_of_requests():
    request = {"at": "6s", "to": "n1", "op": "write", "key": "k0", "value": "2"}
    session = finish(session_of(text_of(rate="10/s", requests=[request])))
    written = [op.value for op in session.judge.history.operations if op.f == "write"]
    assert written[:2] == [1, 3]
    assert written.count(2) == 1
    assert session.judge.charges == []


@pytest.mark.parametrize(
    ("request_", "more", "complaint"),
    [
        (("n1", "write", "k0", 1), {}, "background traffic has written it"),
        (("n1", "cas", "k0", (0, 900)), {}, "began without it"),
        (("n1", "read", "k0"), {"at": SECOND_US}, "between now"),
        (("n9", "read", "k0"), {}, "n9"),
    ],
)
def test_a_request_that_cannot_be_added_leaves_the_session_as_it_was(request_, more, complaint):
    session = session_of(text_of(rate="10/s"))
    advance(session, 2)
    with pytest.raises(BadInput, match=complaint):
        session.send(*request_, **more)
    assert session.level.requests == ()


def test_a_cas_in_the_level_is_judged():
    requests = [
        {"at": "1s", "to": "n1", "op": "cas", "key": "k0", "value": "0 5"},
        {"at": "2s", "to": "n3", "op": "cas", "key": "k0", "value": "0 6"},
        {"at": "3s", "to": "n2", "op": "read", "key": "k0"},
    ]
    session = finish(session_of(text_of(requests=requests)))
    operations = [session.request_report(index).operation for index in range(3)]
    assert [(op.value, op.no) for op in operations] == [((0, 5), ""), ((0, 6), "differs"), (5, "")]
    assert session.judge.charges == []


def test_requests_alone_make_up_the_budgets_of_a_level_without_traffic():
    reads = [{"at": at, "to": "n3", "op": "read", "key": "k0"} for at in ("1s", "3s")]
    result = run_level(load_text(text_of(faults=[CUT], requests=reads))).result
    assert (result.uptime.value, result.won) == (0.5, False)


def test_a_request_goes_to_its_own_product():
    session = session_of(PRODUCTS)
    advance(session, 1)
    report = ask(session, "n2", "withdraw", "k0", 30, product="bank")
    assert [replica.value for replica in report.replicas] == [70, 70, 70]
    assert [len(service.judge.history.operations) for service in session.services] == [0, 1]
    with pytest.raises(BadInput, match="product"):
        session.send("n2", "view", "k0")


def test_a_request_after_an_early_end_is_not_sent():
    session = session_of(text_of(requests=[{"at": "1.5s", "to": "n1", "op": "read", "key": "k0"}]))
    advance(session, 1)
    run_stepped(session.settle())
    assert session.request_report(0) is None


@pytest.mark.parametrize(
    ("workload", "requests", "word", "complaint"),
    [
        ("register", ["at: 9s, to: n1, op: read, key: k0"], "9s", "within"),
        ("register", ["at: 1s, to: n7, op: read, key: k0"], "n7", "a node"),
        ("register", ["at: 1s, to: n1, op: raed, key: k0"], "raed", "did you mean read"),
        ("register", ["at: 1s, to: n1, op: read, key: K.0"], "K.0", "lowercase"),
        ("register", ["at: 1s, to: n1, op: read, key: k0, from: mars"], "mars", "mars"),
        ("register", ["at: 1s, to: n1, op: read, key: k0, product: cart"], "cart", "a product"),
        ("register", ["at: 1s, to: n1, op: read, key: k0, value: 44"], "44", "takes no value"),
        ("register", ["at: 1s, to: n1, op: write, key: k0"], "{", "value: 12"),
        ("register", ["at: 1s, to: n1, op: write, key: k0, value: 00"], "00", "above 0"),
        ("register", ["at: 1s, to: n1, op: write, key: k0, value: ten"], "ten", "whole number"),
        ("register", ["at: 1s, to: n1, op: cas, key: k0, value: 44"], "44", "expected number"),
        ("register", ["at: 1s, to: n1, op: write, key: k0, value: 44"] * 2, "44", "at 1s has it too"),
        ("cart", ["at: 1s, to: n1, op: remove, key: k0, value: 44"], "44", "earlier request"),
        ("bank", ["at: 1s, to: n1, op: balance, key: price"], "price", "k0..k7"),
        ("bank", ["at: 1s, to: n1, op: transfer, key: k0, value: k9 5"], "k9", "k0..k7"),
        ("lock", ["at: 1s, to: shop, op: work, key: l0"], "shop", "a node"),
    ],
)
def test_a_bad_request_is_refused_at_its_position(workload, requests, word, complaint):
    text = text_of(workload=workload) + "requests:\n" + "".join(f"  - {{{keys}}}\n" for keys in requests)
    with pytest.raises(BadInput) as caught:
        load_text(text, "mine.yaml")
    (problem,) = caught.value.problems
    lines = text.splitlines()
    assert problem.where == f"mine.yaml:{len(lines)}:{lines[-1].index(word) + 1}"
    assert complaint in str(problem)

"""What inspectors say about messages, timers, votes and acknowledgements.

Every link has its own length, so the order of replies follows from `RTT_MS` alone.
"""

from __future__ import annotations

import json
from functools import partial

import pytest

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.loader import load_text
from capgame.sim.stepped import run_headless
from capgame.strategies.progress import MessageKind, Tally

NODES = ("n1", "n2", "n3", "n4", "n5")
RTT_MS = {
    "a~b": 160,
    "a~c": 20,
    "a~d": 120,
    "a~e": 60,
    "b~c": 140,
    "b~d": 40,
    "b~e": 100,
    "c~d": 100,
    "c~e": 40,
    "d~e": 60,
}
KNOBS = {
    "raft": {"leader": "n1"},
    "primary-backup": {"failover": "auto", "replication": "semi-sync", "fencing": "must", "reads": "confirmed"},
    **{name: {} for name in ("majority", "quorum", "chain", "causal", "crdt", "escrow")},
}
TICKETS = {"kind": "tickets", "seats": 8, "reserve": "100%"}
WRITE = {"at": "2s", "to": "n1", "op": "write", "key": "x", "value": 1}
READ = {"at": "2s", "to": "n1", "op": "read", "key": "x"}


def start(strategy, knobs=None, *, clients="0/s", **keys):
    regions = {region: {"nodes": node, "clients": clients} for region, node in zip("abcde", NODES, strict=True)}
    level = {
        "capgame": 1, "id": "progress", "duration": "40s", "deadline": "2s", "score": {"uptime": "50%"},
        "cluster": {"regions": regions, "rtt": {link: f"{ms}ms" for link, ms in RTT_MS.items()}},
        "strategies": {strategy: KNOBS[strategy] | (knobs or {})},
        "workload": TICKETS if strategy == "escrow" else {"kind": "register"},
        "requests": [READ | {"at": "39s"}],
    }  # fmt: skip
    return Session(configure_run(load_text(json.dumps(level | keys), "progress.yaml")))


def sample(session, until_ms, read, step_ms=5):
    """Return the successive values of `read(inspector)`."""
    values = []

    async def main():
        for ms in range(step_ms, until_ms, step_ms):
            await session.advance(ms * 1_000)
            if [value := read(session.service.inspector)] != values[-1:]:
                values.append(value)

    run_headless(session.timeline, main)
    return values


def sent_kinds(session):
    flights = []
    for ends, link in session.cluster.network.links.items():
        if set(ends) <= set(NODES):
            link.watcher = flights.append
    run_headless(session.timeline, partial(session.advance, 35_000_000))
    return [(sent_us, session.service.inspector.message_kind(body), body) for _, _, sent_us, *_, body in flights]


def tallies(session):
    def read(inspector):
        if sent := session.service.requests.sent.get(0):
            return inspector.acknowledgements(sent[1], list(sent[2].messages))
        return None

    return sample(session, 15_000, read)[1:]


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", KNOBS)
def test_an_idle_cluster_sends_only_heartbeats_and_acks(strategy):
    update = {"at": "2s", "to": "n1", "op": "reserve", "key": "e0", "value": 1} if strategy == "escrow" else WRITE
    sent = sent_kinds(start(strategy, requests=[update]))
    assert MessageKind.COPY in {kind for _, kind, _ in sent}
    assert {kind for at, kind, _ in sent if at > 6_000_000} <= {MessageKind.HEARTBEAT, MessageKind.ACK}


@pytest.mark.parametrize("strategy", KNOBS)
@pytest.mark.slow
def test_every_message_has_a_kind_under_faults(strategy):
    faults = [{"at": "2s", "for": "12s", "cut": "n1 n3 | n2 n4 n5"}, {"at": "20s", "for": "2s", "crash": "n4"}]
    sent = sent_kinds(start(strategy, clients="3/s", faults=faults, requests=[]))
    assert not {type(body) for _, kind, body in sent if kind is MessageKind.OTHER}


@pytest.mark.parametrize("strategy", KNOBS)
def test_every_type_with_a_handler_has_a_kind(strategy):
    session = start(strategy, clients="1/s", requests=[])
    sample(session, 100, type)
    handled = {kind for node in session.cluster.nodes for kind in node._dispatch}
    own = {kind for kind in handled if kind.__module__.startswith("capgame.strategies")}
    assert own
    assert own <= set(session.service.inspector.message_kinds)


@pytest.mark.parametrize("strategy", ["raft", "primary-backup", "chain"])
@pytest.mark.slow
def test_timers_are_overdue_only_between_a_crash_and_the_takeover(strategy):
    session = start(strategy, faults=[{"at": "5s", "for": "30s", "crash": "n1"}])

    def read(inspector):
        timers = list(filter(None, map(inspector.timer, NODES)))
        assert all(0 <= timer.left_us <= timer.total_us for timer in timers)
        return session.now > 5_000_000, any(timer.is_overdue for timer in timers)

    assert sample(session, 25_000, read, 10) == [(False, False), (True, False), (True, True), (True, False)]


@pytest.mark.parametrize(
    ("strategy", "knobs"), [("primary-backup", {"failover": "manual"}), ("chain", {"detect": "off"})]
)
def test_there_is_no_timer_without_automatic_failover(strategy, knobs):
    assert sample(start(strategy, knobs), 2_000, lambda inspector: inspector.timer("n2")) == [None]


def test_a_leader_keeps_the_votes_that_are_on_its_voters_disks():
    session = start("raft", faults=[{"at": "1s", "for": "30s", "crash": "n1"}])
    seen = sample(session, 8_000, lambda inspector: {name: inspector.votes(name) for name in NODES})
    assert not any(seen[0].values())
    leader = session.cluster.leaderships[-1].node
    counts = dict.fromkeys((votes[leader].name, len(votes[leader].replied)) for votes in seen if votes[leader])
    assert list(counts) == [("pre-votes", 1), ("pre-votes", 2), ("votes", 1), ("votes", 2), ("votes", 3)]
    assert [session.cluster.machines[name].disk["voted"] for name in seen[-1][leader].replied] == [leader] * 3


@pytest.mark.parametrize(
    ("strategy", "knobs", "step", "name", "order"),
    [
        ("raft", {}, WRITE, "acks", "n1 n3 n5"),
        ("raft", {}, WRITE | {"to": "n2"}, "acks", "n1 n3 n5"),
        ("raft", {"reads": "index"}, READ, "acks", "n1 n3 n5"),
        ("raft", {"reads": "log"}, READ, "acks", "n1 n3 n5"),
        ("majority", {}, WRITE | {"to": "n2"}, "acks", "n2 n4 n5"),
        ("majority", {"write-back": "off"}, READ, "replies", "n1 n3 n5"),
        ("quorum", {"n": 5, "w": 4}, WRITE, "acks", "n1 n3 n5 n4"),
        ("quorum", {"n": 5, "w": 1}, WRITE, "acks", "n1"),
        ("quorum", {"n": 5, "w": 1, "conflict": "siblings"}, WRITE, "acks", "n1"),
        ("quorum", {"n": 5}, READ | {"to": "n2"}, "replies", "n2 n4"),
        ("primary-backup", {}, WRITE, "acks", "n1 n3"),
        ("primary-backup", {}, READ, "acks", "n1 n3"),
        ("primary-backup", {"replication": "sync"}, WRITE, "acks", "n1 n3 n5 n4 n2"),
        ("chain", {}, WRITE | {"to": "n3"}, "copies", "n1 n2 n3 n4 n5"),
    ],
)
@pytest.mark.slow
def test_a_tally_grows_nearest_first_and_stops_at_the_answer(strategy, knobs, step, name, order):
    order = tuple(order.split())
    expected = [(order[0], Tally(name, NODES, order[: count + 1], len(order))) for count in range(len(order))]
    assert tallies(start(strategy, knobs, requests=[step]))[-len(order) :] == expected


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("strategy", "knobs", "step"),
    [("raft", {"reads": "lease"}, READ), ("primary-backup", {"replication": "async"}, WRITE), ("chain", {}, READ)],
)
def test_a_request_that_waits_for_no_replica_has_no_tally(strategy, knobs, step):
    assert tallies(start(strategy, knobs, requests=[step])) == []


@pytest.mark.sampled
@pytest.mark.parametrize(("strategy", "knobs"), [("raft", {}), ("majority", {}), ("quorum", {"n": 5, "w": 3})])
def test_a_failed_write_keeps_its_short_tally_after_the_heal(strategy, knobs):
    cut = {"at": "1900ms", "for": "5s", "cut": "n1 n4 | n2 n3 n5"}
    _, tally = tallies(start(strategy, knobs, requests=[WRITE], faults=[cut]))[-1]
    assert (tally.replied, tally.needed) == (("n1", "n4"), 3)


@pytest.mark.parametrize("node", NODES)
@pytest.mark.parametrize("faults", [[], [{"at": "100ms", "for": "30s", "cut": "n1 n4 | n2 n3 n5"}]])
@pytest.mark.slow
def test_a_sloppy_quorum_lists_the_nodes_that_hold_the_write_or_its_hint(node, faults):
    session = start("quorum", requests=[WRITE | {"to": node}], faults=faults)
    _, tally = tallies(session)[-1]
    holders = {replica.name for replica in session.cluster.nodes if replica.replica.shown("x").versions}
    assert set(tally.replied) <= holders <= set(tally.nodes)
    assert (len(tally.replied), tally.needed, len(tally.nodes)) == (2, 2, 3)


def test_a_hop_keeps_its_kind_after_every_node_has_crashed():
    faults = [{"at": "3s", "for": "30s", "crash": name} for name in NODES]
    session = start("raft", requests=[WRITE], faults=faults)
    sample(session, 4_000, type, 500)
    assert {hop.kind for hop in session.request_report(0).path} == {"forward", "copy", "ack", "answer"}

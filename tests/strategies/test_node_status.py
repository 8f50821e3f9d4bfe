"""The status from which the screens draw each kind of node."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.i18n import tr
from capgame.sim.requests import Vitals, Write
from capgame.strategies.resource import ProtectedResource
from capgame.strategies.strategy import NodeStatus
from capgame.values.sequential import Counter, Tickets
from tests.support.harness import MS, Lab, S

NODES = ("n1", "n2", "n3")


def after_two_writes(strategy: str, **options) -> Lab:
    lab = Lab(strategy, jitter_ppm=0, **options)
    lab.advance(1 * S)
    for value in (7, 8):
        lab.write("n1", value)
        lab.advance(1 * S)
    return lab


def status(lab: Lab, name: str) -> NodeStatus:
    return lab.node(name).view()


def test_a_minimal_status_claims_nothing_else() -> None:
    minimal = NodeStatus("replica", leads=False, epoch=0, newest=0)
    assert (minimal.catching_up, minimal.own_count, minimal.members) == (False, False, ())
    assert (minimal.log_from, minimal.committed, minimal.enough) == (0, 0, 0)


def test_raft_status_at_rest_and_with_an_uncommitted_entry() -> None:
    lab = after_two_writes("raft", leader="n1")
    leader = NodeStatus("leader", True, 1, 3, log_tail=(1, 1, 1), committed=3, leader="n1", voters=NODES)
    assert status(lab, "n1") == leader
    assert status(lab, "n3") == replace(leader, role="follower", leads=False)
    assert lab.node("n1").vitals() == Vitals("leader", True, epoch=1, newest=3, last_term=1, last=3)
    lab.cut("n1", "n2 n3")
    lab.write("n1", 9)
    lab.advance(100 * MS)
    notes = (tr("strategies.raft-uncommitted", count=1),)
    assert status(lab, "n1") == replace(leader, newest=4, log_tail=(1, 1, 1, 1), notes=notes)
    assert (lab.node("n1").copy_of("k0"), lab.node("n1").salvage("k0")) == (8, 9)


def test_a_raft_snapshot_keeps_half_an_interval_of_entries() -> None:
    lab = after_two_writes("raft", leader="n1", snapshot_every="3")
    leader = status(lab, "n1")
    assert (leader.log_from, leader.log_tail) == (2, (1,))
    assert leader.notes == (tr("strategies.raft-in-snapshot", start=3),)
    assert lab.node("n1").vitals().last == 3


def test_primary_backup_status_at_rest_waiting_and_fenced() -> None:
    lab = after_two_writes("primary-backup", replication="sync")
    primary = NodeStatus("primary", True, 1, 3, log_tail=(1, 1, 1), leader="n1")
    assert status(lab, "n1") == primary
    assert status(lab, "n2") == replace(primary, role="backup", leads=False)
    lab.cut("n1", "n3")
    lab.write("n1", 9)
    lab.advance(100 * MS)
    waiting = status(lab, "n1")
    assert (waiting.waits_for, waiting.enough) == (("n3",), 1)
    assert waiting.notes == (tr("strategies.pb-unacknowledged", count=1),)
    lab.fence("n1")
    assert not status(lab, "n1").leads
    assert tr("strategies.pb-revoked", epoch=1) in status(lab, "n1").notes


def test_chain_status_shows_a_backlog_from_five_entries() -> None:
    lab = after_two_writes("chain")
    notes = (tr("strategies.chain-is", chain="n1 > n2 > n3"),)
    head = NodeStatus("head", True, 1, 2, log_tail=(1, 1), committed=2, leader="n1", notes=notes, line=NODES)
    assert [status(lab, name) for name in NODES] == [
        head,
        replace(head, role="middle", leads=False),
        replace(head, role="tail", leads=False),
    ]
    lab.cut("n2", "n3")
    meters = []
    for value in range(10, 16):
        lab.write("n1", value)
        lab.advance(10 * MS)
        meters.append(status(lab, "n1").meter)
    assert meters == [""] * 4 + [tr("strategies.chain-open", waiting=count) for count in (5, 6)]
    assert status(lab, "n1").notes == (*notes, tr("strategies.chain-on-the-way", count=6))


def test_a_node_that_the_operator_removed_from_the_chain_is_not_catching_up() -> None:
    lab = after_two_writes("chain")
    lab.operate("reconfigure", "n1", "n2")
    lab.advance(2 * S)
    removed = status(lab, "n3")
    assert (removed.role, removed.catching_up) == ("outside", False)
    assert removed.notes[1:] == (tr("strategies.chain-not-wanted"),)


@pytest.mark.parametrize("strategy", ["majority", "quorum"])
def test_a_leaderless_replica_shows_its_version_count_and_latest_value(strategy: str) -> None:
    lab = Lab(strategy)
    assert status(lab, "n2") == NodeStatus("replica", False, 0, 0, notes=(tr("strategies.keys", count=0),))
    expected = NodeStatus("replica", False, 2, 8, log_from=2, notes=(tr("strategies.keys", count=1),))
    assert status(after_two_writes(strategy), "n2") == expected


def test_a_quorum_node_with_some_of_the_keys_shows_its_hints_instead_of_its_key_count() -> None:
    lab = Lab("quorum", n="2", prefer=NODES)
    lab.crash("n2")
    lab.advance(1 * S)
    lab.write("n1", 7)
    lab.advance(1 * S)
    home, stand_in = status(lab, "n1"), status(lab, "n3")
    assert (home.own_count, home.meter, home.hinted) == (True, tr("strategies.keys", count=1), ())
    assert (stand_in.meter, stand_in.hinted) == (tr("strategies.quorum-hints", count=1), ("k0",))
    assert stand_in.notes[1:] == (tr("strategies.quorum-hints-for", hints=stand_in.meter, homes="n2"),)
    assert not lab.node("n1").keeps_every_key


@pytest.mark.parametrize(("kind", "joins"), [("delta", True), ("op", False)])
def test_a_crdt_replica_counts_its_own_and_received_updates(kind: str, joins: bool) -> None:
    lab = Lab("crdt", sequential=Counter(), type=kind)
    for name in ("n1", "n2", "n2"):
        lab.update(name, "add", 1)
        lab.advance(2 * S)
    meter = tr("strategies.keys", count=1) if joins else ""
    assert status(lab, "n1") == NodeStatus("replica", False, 3 if joins else 1, 3, own_count=joins, meter=meter)


def test_a_causal_owner_counts_the_versions_that_it_has_shown() -> None:
    lab = after_two_writes("causal")
    notes = (tr("strategies.causal-owns", region="eu"),)
    assert status(lab, "n3") == NodeStatus("owner", False, 0, 2, own_count=True, notes=notes)
    lab.crash("n3")
    lab.boot("n3")
    assert status(lab, "n3").newest == 2


def test_an_escrow_replica_shows_its_share_of_what_is_left() -> None:
    lab = Lab("escrow", sequential=Tickets(9))
    assert status(lab, "n1") == NodeStatus("holder", False, 0, 0, own_count=True)
    lab.update("n1", "reserve", 1)
    lab.advance(2 * S)
    meter, notes = tr("strategies.escrow-held", held=2), (tr("strategies.escrow-holds", held=2, left=8),)
    assert status(lab, "n1") == NodeStatus("holder", False, 1, 1, own_count=True, meter=meter, notes=notes)


def test_a_witness_and_a_resource_never_lead() -> None:
    witness = Lab("primary-backup", witnesses=("n3",)).cluster.machines["n3"].node
    assert witness.view() == NodeStatus("witness", False, 1, 0)
    resource = Lab(ProtectedResource).node("n1")
    for identity in (1, 1, 2):
        resource.work("c:us", Write("lock", 5, identity))
    notes = (tr("strategies.jobs-done", count=2), tr("strategies.takes-any-token"))
    assert resource.view() == NodeStatus("resource", False, 0, 2, notes=notes)
    assert (resource.token_seen("lock"), resource.token_seen("other")) == (5, 0)

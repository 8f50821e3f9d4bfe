"""Primary-backup: manual promotion, fencing, and what happens to the old primary."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.sim.requests import Ok, Refused, Unsure
from capgame.strategies.strategy import NodeStatus
from tests.support.harness import MS, Lab, S


def lab(**knobs: str) -> Lab:
    """n1 and n2 in us, 2 ms apart; n3 in eu, 80 ms away. n1 is primary."""
    made = Lab("primary-backup", **knobs)
    made.advance(1 * S)
    return made


def test_promoting_without_a_fence_causes_split_brain() -> None:
    """Both sides accept writes until the heal, and then the newer epoch wins."""
    cluster = lab()
    cluster.cut("n1", "n2 n3")
    cluster.operate("promote", "n2")
    cluster.advance(1 * S)
    old, new = cluster.write("n1", 7), cluster.write("n3", 8)
    cluster.advance(1 * S)
    assert (old.reply, new.reply) == (Ok(7, "n1"), Ok(8, "n2"))
    assert cluster.roles() == {"n1": "primary 1", "n2": "primary 2", "n3": "backup 2"}
    cluster.heal("n1", "n2 n3")
    cluster.advance(1 * S)
    assert cluster.roles() == {"n1": "backup 2", "n2": "primary 2", "n3": "backup 2"}
    assert cluster.settled() == {"n1": 8, "n2": 8, "n3": 8}


def test_promoting_after_a_fence_avoids_split_brain() -> None:
    """The old primary refuses reads and writes, and its view says why."""
    cluster = lab()
    cluster.cut("n1", "n2 n3")
    cluster.fence("n1")
    cluster.operate("promote", "n2")
    cluster.advance(1 * S)
    old, seen, new = cluster.write("n1", 7), cluster.read("n1"), cluster.write("n3", 8)
    cluster.advance(1 * S)
    assert old.reply == seen.reply == Refused("n1 is fenced")
    assert new.reply == Ok(8, "n2")
    shown: NodeStatus = cluster.node("n1").view()
    assert not shown.leads
    assert tr("strategies.pb-revoked", epoch=1) in shown.notes


def test_a_fence_makes_pending_writes_indeterminate() -> None:
    cluster = lab(replication="sync")
    cluster.cut("n3", "n1 n2")
    asked = cluster.write("n1", 7)
    cluster.advance(50 * MS)
    cluster.fence("n1")
    cluster.heal("n3", "n1 n2")
    cluster.advance(1 * S)
    assert isinstance(asked.reply, Unsure)


def test_a_fenced_primary_ships_nothing() -> None:
    """It resumes shipping when the fence is lifted."""
    cluster = lab()
    cluster.cut("n3", "n1 n2")
    cluster.write("n1", 7)
    cluster.advance(1 * S)
    cluster.fence("n1")
    cluster.heal("n3", "n1 n2")
    cluster.advance(2 * S)
    assert cluster.settled() == {"n1": 7, "n2": 7, "n3": 0}
    cluster.fence("n1", on=False)
    cluster.advance(1 * S)
    assert cluster.settled() == {"n1": 7, "n2": 7, "n3": 7}


def test_a_fenced_old_primary_learns_of_the_new_one() -> None:
    """It discards its tail and follows, but still refuses clients."""
    cluster = lab()
    cluster.cut("n1", "n2 n3")
    cluster.write("n1", 7)
    cluster.advance(1 * S)
    cluster.fence("n1")
    cluster.operate("promote", "n2")
    cluster.advance(1 * S)
    cluster.heal("n1", "n2 n3")
    cluster.advance(1 * S)
    assert cluster.roles()["n1"] == "backup 2"
    assert cluster.settled() == {"n1": 0, "n2": 0, "n3": 0}
    seen = cluster.read("n1")
    cluster.advance(1 * S)
    assert seen.reply == Refused("n1 is fenced")


def test_a_write_that_waits_when_its_primary_is_deposed_is_never_acknowledged() -> None:
    """Not even if a backup's acknowledgement is in flight."""
    cluster = lab(replication="sync")
    cluster.cut("n3", "n1 n2")
    asked = cluster.write("n1", 7)
    cluster.advance(1 * S)
    cluster.operate("promote", "n3")
    cluster.heal("n3", "n1 n2")
    cluster.advance(5 * S)
    assert not isinstance(asked.reply, Ok)
    assert cluster.settled() == {"n1": 0, "n2": 0, "n3": 0}


def test_a_backup_acknowledgement_from_an_older_epoch_is_ignored() -> None:
    """n3's acknowledgement of four entries arrives after n1 was deposed, promoted again and given four others."""
    cluster = lab(replication="semi-sync")
    network = cluster.cluster.network
    network.impair([("n3", "n1")], {"delay_us": 5 * S})
    cluster.cut("n2", "n1 n3")
    for value in (1, 2, 3):
        cluster.write("n1", value)
        cluster.advance(100 * MS)
    cluster.operate("promote", "n2")
    cluster.heal("n2", "n1 n3")
    cluster.advance(1 * S)
    cluster.operate("promote", "n1")
    network.cut([("n1", "n2"), ("n1", "n3")])
    asked = cluster.write("n1", 7)
    cluster.advance(5 * S)
    assert cluster.node("n1").view().log_tail == (1, 2, 3, 3)
    assert asked.reply is None


def test_an_old_primary_learns_of_a_newer_epoch_from_a_backup() -> None:
    cluster = lab()
    cluster.cut("n1", "n2")
    cluster.operate("promote", "n2")
    cluster.advance(1 * S)
    assert cluster.roles() == {"n1": "backup 2", "n2": "primary 2", "n3": "backup 2"}


def test_promote_refuses_a_down_fenced_paused_or_current_primary() -> None:
    """The primary of an older epoch may be promoted again."""
    cluster = lab()
    cluster.crash("n2")
    assert cluster.operate("promote", "n2") == "n2 is down"
    cluster.boot("n2")
    cluster.advance(1 * S)
    cluster.fence("n2")
    assert cluster.operate("promote", "n2") == "n2 is fenced"
    cluster.fence("n2", on=False)
    cluster.pause("n2")
    assert cluster.operate("promote", "n2") == "n2 is paused"
    cluster.resume("n2")
    assert cluster.operate("promote", "n1") == tr("reasons.already-primary", target="n1")
    cluster.cut("n1", "n2 n3")
    assert cluster.operate("promote", "n2") is None
    assert cluster.operate("promote", "n1") is None
    cluster.advance(1 * S)
    cluster.heal("n1", "n2 n3")
    cluster.advance(1 * S)
    assert {role.split()[0] for role in cluster.roles().values()} == {"primary", "backup"}
    assert cluster.roles()["n1"].startswith("primary")


def test_a_level_may_name_the_first_primary() -> None:
    """The default is the first node."""
    assert lab(primary="n3").roles() == {"n1": "backup 1", "n2": "backup 1", "n3": "primary 1"}
    assert lab().roles()["n1"] == "primary 1"

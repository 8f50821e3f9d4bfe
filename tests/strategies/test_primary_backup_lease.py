"""Primary-backup with leases from a directory, including when the directory is unreachable."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.sim.geography import MonitorConfig
from capgame.sim.requests import Ok, Refused
from capgame.strategies.primary_backup import PrimaryBackup
from tests.strategies.lone_directory import LoneDirectory
from tests.support.harness import MS, Lab, S

DC = {"n1": "dc", "n2": "dc", "n3": "dc"}


def leased(**knobs: str) -> tuple[Lab, LoneDirectory]:
    """Return three replicas and a directory that answers in 2 ms."""
    lab = Lab("primary-backup", nodes=DC, lease="directory", lease_length="3s", **knobs)
    directory = lab.cluster.directory = LoneDirectory()
    lab.advance(1 * S)
    return lab, directory


def answer(lab: Lab, node: str, value: int) -> object:
    asked = lab.write(node, value)
    lab.advance(100 * MS)
    return asked.reply


def test_a_primary_serves_while_its_lease_is_renewed() -> None:
    lab, _ = leased()
    lab.advance(20 * S)
    assert answer(lab, "n1", 7) == Ok(7, "n1")


def test_without_the_directory_the_primary_stops_when_its_lease_expires() -> None:
    """It resumes once the directory is back."""
    lab, directory = leased()
    directory.up = False
    lab.advance(1 * S)
    assert answer(lab, "n1", 7) == Ok(7, "n1")
    lab.advance(3 * S)
    assert answer(lab, "n1", 8) == Refused("the lease of n1 is over")
    assert tr("strategies.pb-lease-over") in lab.node("n1").view().notes
    directory.up = True
    lab.advance(1_500 * MS)
    assert answer(lab, "n1", 9) == Ok(9, "n1")


def test_failsafe_keeps_serving_only_while_every_backup_is_reachable() -> None:
    """An unreachable backup may have been promoted."""
    lab, directory = leased(failsafe="on")
    directory.up = False
    lab.advance(20 * S)
    assert answer(lab, "n1", 7) == Ok(7, "n1")
    lab.cut("n1", "n3")
    lab.advance(5 * S)
    assert answer(lab, "n1", 8) == Refused("the lease of n1 is over")


def test_an_isolated_primary_stops_before_its_successor_begins() -> None:
    """The monitor waits for the lease to expire, so there is no split brain although n1 cannot be fenced."""
    lab = Lab(
        "primary-backup",
        nodes=DC,
        monitor=MonitorConfig(("cloud",)),
        failover="auto",
        detect="1s",
        lease="directory",
        lease_length="5s",
    )
    directory = lab.cluster.directory = LoneDirectory()
    lab.advance(1 * S)
    lab.cut("n1", "n2 n3 m:cloud")
    directory.cut_off.add("n1")
    lab.advance(3 * S)
    assert answer(lab, "n1", 7) == Ok(7, "n1")
    assert lab.roles()["n2"] == "backup 1"
    lab.advance(6 * S)
    assert answer(lab, "n1", 8) == Refused("the lease of n1 is over")
    assert answer(lab, "n2", 9) == Ok(9, "n2")
    assert lab.cluster.reached["duel"] == 0


def test_failover_waits_for_a_failsafe_lease_granted_by_the_backups() -> None:
    """The directory is back and knows of no lease, while n1 is cut off and still holds its backups' lease."""
    lab = Lab(
        "primary-backup",
        nodes=DC,
        monitor=MonitorConfig(("cloud",)),
        failover="auto",
        detect="1s",
        lease="directory",
        lease_length="9s",
        failsafe="on",
    )
    directory = lab.cluster.directory = LoneDirectory()
    lab.advance(1 * S)
    directory.up = False
    lab.advance(20 * S)
    lab.cut("n1", "n2 n3 m:cloud")
    directory.cut_off.add("n1")
    directory.up = True
    lab.advance(4 * S)
    assert answer(lab, "n1", 7) == Ok(7, "n1")
    assert lab.roles()["n2"] == "backup 1"
    lab.advance(8 * S)
    assert answer(lab, "n1", 8) == Refused("the lease of n1 is over")
    assert answer(lab, "n2", 9) == Ok(9, "n2")
    assert lab.cluster.reached["duel"] == 0


def test_nobody_is_promoted_while_the_directory_is_silent() -> None:
    lab = Lab(
        "primary-backup",
        nodes=DC,
        monitor=MonitorConfig(("cloud",)),
        failover="auto",
        lease="directory",
        lease_length="3s",
    )
    directory = lab.cluster.directory = LoneDirectory()
    lab.advance(1 * S)
    directory.up = False
    lab.crash("n1")
    lab.advance(20 * S)
    assert all(role.startswith("backup") for role in lab.roles().values())
    directory.up = True
    lab.advance(3 * S)
    assert lab.roles()["n2"].startswith("primary")


def test_a_stale_failover_plan_is_applied_unless_plan_fencing_is_on() -> None:
    """The plan names n1 as primary, and runs after n2 was promoted."""
    for fence, primary in (("off", "n1"), ("on", "n2")):
        lab = Lab("primary-backup", nodes=DC, plan_fence=fence)
        lab.advance(1 * S)
        lab.operate("promote", "n2")
        lab.advance(1 * S)
        why = PrimaryBackup.stale_plan(lab.cluster, 500 * MS)
        assert why == (None if fence == "off" else "plan 1 is refused: 2 is in force")
        lab.advance(1 * S)
        leading = [name for name, role in lab.roles().items() if role.startswith("primary")]
        assert leading == [primary]

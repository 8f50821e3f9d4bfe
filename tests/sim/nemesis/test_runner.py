"""The nemesis runs a script: faults last as long as specified, may overlap, and end before others begin."""

from __future__ import annotations

from typing import Any

import pytest

import capgame
from capgame.i18n import tr, tr_capitalized, using_language
from capgame.runtime.user_errors import print_notice
from capgame.sim.nemesis.descriptions import describe_cut, describe_past_fault
from capgame.sim.nemesis.faults import Fault, Flap
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.sim.nemesis.runner import Nemesis
from tests.support.chinese import last_translated  # noqa: F401 - a fixture
from tests.support.harness import MS, THREE, Lab, S
from tests.support.level_files import case
from tests.support.quotes import quote

TOPOLOGY = Topology({"us": ("n1", "n2"), "eu": ("n3",)}, ("us", "eu"))
SLOW = (("factor", 100),)


def staged(*faults: Fault, leader: str = "n1", **more: Any) -> tuple[Lab, Nemesis]:
    lab = Lab("raft", nodes=THREE, leader="n1")
    nemesis = Nemesis(lab.cluster, TOPOLOGY, faults, lambda _: leader, **more)
    nemesis.start()
    return lab, nemesis


def down(lab: Lab) -> set[str]:
    return {f"{a}>{b}" for (a, b), link in lab.cluster.network.links.items() if link.down}


def test_cut_lasts_for_its_duration() -> None:
    lab, _ = staged(Fault(1 * S, "cut", "n3 | n1 n2", for_us=2 * S))
    lab.advance(1 * S - 1)
    assert not down(lab)
    lab.advance(1)
    assert down(lab) == {"n1>n3", "n3>n1", "n2>n3", "n3>n2"}
    lab.advance(2 * S)
    assert not down(lab)


def test_link_stays_down_until_all_overlapping_cuts_end() -> None:
    lab, _ = staged(Fault(1 * S, "cut", "n3 | n1 n2", for_us=4 * S), Fault(2 * S, "cut", "n1 -/> n3", for_us=1 * S))
    lab.advance(3500 * MS)
    assert "n1>n3" in down(lab)
    lab.advance(2 * S)
    assert not down(lab)


def test_cut_without_a_duration_lasts_until_settle() -> None:
    lab, nemesis = staged(Fault(1 * S, "cut", "us | eu"))
    lab.advance(60 * S)
    assert "c:us>n3" in down(lab)
    nemesis.end_all()
    assert not down(lab)


def test_machine_stays_down_until_all_overlapping_crashes_end() -> None:
    lab, _ = staged(Fault(1 * S, "crash", "n2", for_us=4 * S), Fault(2 * S, "crash", "n2", for_us=1 * S))
    lab.advance(3500 * MS)
    assert lab.cluster.machines["n2"].node is None
    lab.advance(2 * S)
    assert lab.cluster.machines["n2"].node is not None


def test_crashed_machines_boot_at_settle() -> None:
    lab, nemesis = staged(Fault(1 * S, "crash", "n2"))
    lab.advance(5 * S)
    nemesis.end_all()
    assert lab.cluster.machines["n2"].node is not None


def test_wiped_disk_is_recorded_for_the_availability_bounds() -> None:
    lab, nemesis = staged(Fault(1 * S, "crash", "n2", options=(("disk", "wipe"),)))
    lab.advance(2 * S)
    assert nemesis.changes[-1].wiped == ("n2",)
    assert nemesis.changes[-1].stopped == ("n2",)


def test_leader_target_is_resolved_once_when_the_fault_begins() -> None:
    lab, nemesis = staged(Fault(1 * S, "pause", "leader", for_us=1 * S), leader="n2")
    lab.advance(1500 * MS)
    assert nemesis.active[0].machines == ("n2",)
    assert lab.cluster.machines["n2"].paused
    lab.advance(1 * S)
    assert not lab.cluster.machines["n2"].paused


@pytest.mark.usefixtures("last_translated")
def test_past_link_fault_names_the_resolved_leader() -> None:
    fault = Fault(1 * S, "link", "leader <-> n3", options=(("loss", 300_000),))
    lab, nemesis = staged(fault, leader="n2")
    lab.advance(1 * S)
    assert describe_past_fault(nemesis.begun[0]) == quote(
        "faults.messages-loss", road=tr("faults.between", sides="n2 and n3")
    )
    assert describe_past_fault(nemesis.begun[0], tell=tr_capitalized)[0].isupper()
    with using_language("zh_CN"):
        assert describe_past_fault(nemesis.begun[0], tell=tr_capitalized).startswith(
            "n2 "
        )  # here the name comes first, and takes no capital


def test_a_flapping_cut_comes_and_goes_until_its_end() -> None:
    lab, _ = staged(Fault(1 * S, "cut", "n3 | n1 n2", for_us=10 * S, flap=Flap(1 * S, 3 * S)))
    seen = []
    for _ in range(13):
        lab.advance(1 * S)
        seen.append(bool(down(lab)))
    assert seen == [True, False, False, True, False, False, True, False, False, True, False, False, False]


def test_link_loss_rates_compound_and_delays_add() -> None:
    half = (("loss", 500_000), ("delay", 10 * MS))
    lab, _ = staged(Fault(1 * S, "link", "n1 <-> n3", options=half), Fault(1 * S, "link", "n1 -> n3", options=half))
    lab.advance(2 * S)
    links = lab.cluster.network.links
    assert (links["n1", "n3"].trouble.loss_ppm, links["n1", "n3"].trouble.delay_us) == (750_000, 20 * MS)
    assert (links["n3", "n1"].trouble.loss_ppm, links["n3", "n1"].trouble.delay_us) == (500_000, 10 * MS)


def test_halves_are_drawn_when_the_fault_begins_and_the_draw_is_recorded() -> None:
    lab, nemesis = staged(Fault(1 * S, "cut", "halves", for_us=1 * S))
    lab.advance(1500 * MS)
    assert nemesis.active[0].target.count("|") == 1
    assert any("nemesis begins cut" in line and nemesis.active[0].target in line for line in _trace(lab))


def test_a_restart_is_a_crash_and_a_boot() -> None:
    lab, _ = staged(Fault(1 * S, "restart", "n2"))
    lab.advance(1500 * MS)
    assert lab.cluster.machines["n2"].boots == 2


def test_restart_ends_the_crash_of_that_machine_only() -> None:
    """Even if the crash had no end, or a later one."""
    lab, nemesis = staged(Fault(1 * S, "crash", "n1 n2"), Fault(2 * S, "restart", "n2"), Fault(4 * S, "restart", "n1"))
    lab.advance(3 * S)
    assert [name for name, machine in lab.cluster.machines.items() if machine.up] == ["n2", "n3"]
    assert [active.fault.word for active in nemesis.active] == ["crash"]
    lab.advance(2 * S)
    assert all(machine.up for machine in lab.cluster.machines.values())
    assert nemesis.active == []


def test_machine_that_boots_during_a_pause_stays_paused_until_it_ends() -> None:
    lab, _ = staged(Fault(1 * S, "crash", "n2", for_us=2 * S), Fault(2 * S, "pause", "n2", for_us=3 * S))
    machine = lab.cluster.machines["n2"]
    lab.advance(4 * S)
    assert (machine.boots, machine.up) == (2, False)
    lab.advance(2 * S)
    assert machine.up
    assert machine.node is not None
    assert machine.node.ready


def test_overlapping_clock_drifts_add() -> None:
    fast = (("drift", 100_000),)
    lab, _ = staged(Fault(0, "clock", "n2", options=fast), Fault(1 * S, "clock", "n2", for_us=1 * S, options=fast))
    lab.advance(3 * S)
    assert lab.cluster.machines["n2"].clock.now == 3_400 * MS


def test_clock_drift_is_clamped_so_that_time_advances() -> None:
    lab, _ = staged(Fault(0, "clock", "n2", options=(("drift", -1_000_000),)))
    lab.advance(3 * S)
    assert lab.cluster.machines["n2"].clock.now == 600 * MS


def test_clock_jump_is_undone_when_its_fault_ends() -> None:
    wrong = (("drift", 100_000), ("jump", 45 * S))
    lab, _ = staged(Fault(1 * S, "clock", "n2", for_us=10 * S, options=wrong))
    lab.advance(6 * S)
    clock = lab.cluster.machines["n2"].clock
    assert (clock.now, clock.wall) == (6_500 * MS, 51_500 * MS)
    lab.advance(6 * S)
    assert clock.wall - clock.now == 0


def test_slowness_multiplies_and_ends_with_its_fault() -> None:
    slow = [Fault(at * S, "slow", "n2", 2 * S, (("factor", factor),)) for at, factor in ((1, 20), (2, 3))]
    lab, _ = staged(*slow)
    seen = []
    for _ in range(4):
        lab.advance(S)
        seen.append(lab.cluster.machines["n2"].slowness)
    assert seen == [20, 60, 3, 1]


def test_disk_faults_last_until_all_overlapping_ones_end() -> None:
    lab, _ = staged(
        Fault(1 * S, "disk-full", "n2 n3", for_us=2 * S),
        Fault(2 * S, "disk-full", "n2", for_us=2 * S),
        Fault(1 * S, "lose-sync", "us", for_us=1 * S),
    )
    full, lying = [], []
    for _ in range(4):
        lab.advance(S)
        full.append([name for name, machine in lab.cluster.machines.items() if machine.disk.full])
        lying.append([name for name, machine in lab.cluster.machines.items() if machine.disk.lies])
    assert full == [["n2", "n3"], ["n2", "n3"], ["n2"], []]
    assert lying == [["n1", "n2"], [], [], []]


def test_skews_add_and_survive_a_clock_correction() -> None:
    skew = [Fault(at * S, "clock", "n2", 2 * S, (("skew", us),)) for at, us in ((1, 300_000), (2, -100_000))]
    lab, _ = staged(*skew)
    clock, seen = lab.cluster.machines["n2"].clock, []
    for _ in range(4):
        lab.advance(S)
        clock.reset_wall_clock()
        seen.append(clock.wall - clock.now)
    assert seen == [300_000, 200_000, -100_000, 0]


def test_corrected_jump_is_not_undone_again_when_its_fault_ends() -> None:
    """That would make the clock wrong in the other direction."""
    lab, _ = staged(Fault(1 * S, "clock", "n2", 2 * S, (("jump", 45 * S),)))
    lab.advance(2 * S)
    clock = lab.cluster.machines["n2"].clock
    assert clock.wall - clock.now == 45 * S
    clock.reset_wall_clock()
    lab.advance(2 * S)
    assert clock.wall - clock.now == 0


def test_lowest_of_two_bandwidth_limits_applies() -> None:
    lab, _ = staged(
        Fault(1 * S, "link", "n1 <-> n3", 4 * S, (("bandwidth", 50_000),)),
        Fault(2 * S, "link", "n1 -> n3", 1 * S, (("bandwidth", 10_000),)),
    )
    link, seen = lab.cluster.network.links["n1", "n3"], []
    for _ in range(5):
        lab.advance(S)
        seen.append(link.trouble.bandwidth_milli)
    assert seen == [50_000, 10_000, 50_000, 50_000, 0]


def test_background_load_stops_when_its_fault_ends() -> None:
    """Work takes time on this machine only while it is slow."""
    lab, _ = staged(Fault(1 * S, "load", "n2", 2 * S, (("rate", 50_000),)), Fault(0, "slow", "n2", 9 * S, SLOW))
    lab.advance(1 * S - 1)
    queue = lab.cluster.machines["n2"].queue
    assert queue is not None
    assert queue.length == 0
    lab.advance(2 * S)
    assert queue.length > 3
    lab.advance(3 * S)
    assert queue.length == 0


class Worker:
    """A lock worker that records the faults applied to it."""

    def __init__(self) -> None:
        self.befell: list[str] = []

    def crash(self, fate: str = "keep") -> None:
        self.befell.append(f"crash {fate}")

    def boot(self) -> None:
        self.befell.append("boot")

    def pause(self) -> None:
        self.befell.append("pause")

    def resume(self) -> None:
        self.befell.append("resume")


def test_holder_target_can_be_a_worker() -> None:
    worker = Worker()
    lab, nemesis = staged(
        Fault(1 * S, "pause", "holder", for_us=3 * S),
        Fault(2 * S, "crash", "holder n3", for_us=1 * S),
        leader="w1",
        workers={"w1": worker},
    )
    lab.advance(2500 * MS)
    assert [active.target for active in nemesis.active] == ["w1", "n3 w1"]
    lab.advance(3 * S)
    assert worker.befell == ["pause", "crash keep", "boot", "pause", "resume"]
    assert lab.cluster.machines["n3"].up


def test_holder_fault_has_no_effect_if_no_lock_is_held() -> None:
    lab, nemesis = staged(Fault(1 * S, "crash", "holder", for_us=3 * S), leader="")
    lab.advance(2 * S)
    assert nemesis.active == []
    assert any(line.endswith("nemesis begins crash nobody") for line in _trace(lab))


@pytest.mark.parametrize(
    ("why", "expected"), [(None, "begins transfer n2"), ("n2 is old", "refused transfer n2: n2 is old")]
)
def test_transfer_is_attempted_and_its_outcome_announced(why: str | None, expected: str) -> None:
    asked: list[tuple[str, str]] = []
    messages: list[str] = []

    def attempt(word: str, target: str) -> str | None:
        asked.append((word, target))
        return why

    lab, nemesis = staged(
        Fault(1 * S, "transfer", "n2"),
        announce=lambda turn, _, text: messages.append(f"{turn} {text}"),
        attempt=attempt,
    )
    lab.advance(2 * S)
    assert asked == [("transfer", "n2")]
    assert messages == [expected]
    assert nemesis.active == []


def test_stale_plan_fires_once() -> None:
    asked: list[tuple[str, str]] = []
    lab, _ = staged(Fault(3 * S, "stale-plan", "1s"), attempt=lambda *what: asked.append(what))
    lab.advance(5 * S)
    assert asked == [("stale-plan", "1s")]


def test_one_way_cut_can_include_clients() -> None:
    lab, _ = staged(Fault(1 * S, "cut", "* c:us -/> primary", for_us=2 * S))
    lab.advance(2 * S)
    assert down(lab) == {"n2>n1", "n3>n1", "c:us>n1"}
    assert describe_cut("* c:us -/> primary") == tr(
        "faults.hears-nobody-nor", target="primary", source=tr("faults.customers", group="us"), count=1
    )


def test_settle_ends_all_machine_faults() -> None:
    lab, nemesis = staged(
        Fault(1 * S, "slow", "n1", options=SLOW),
        Fault(1 * S, "disk-full", "n2"),
        Fault(1 * S, "lose-sync", "n2"),
        Fault(1 * S, "clock", "n3", options=(("skew", 5 * S),)),
        Fault(1 * S, "load", "n1", options=(("rate", 500_000),)),
    )
    lab.advance(2 * S)
    nemesis.end_all()
    machines = lab.cluster.machines.values()
    assert nemesis.active == []
    assert [machine.slowness for machine in machines] == [1, 1, 1]
    assert not any(machine.disk.full or machine.disk.lies or machine.clock.skew_us for machine in machines)
    lab.advance(2 * S)
    queue = lab.cluster.machines["n1"].queue
    assert queue is not None
    assert queue.length == 0


def _trace(lab: Lab) -> list[str]:
    return [*lab.timeline.trace.kept, *lab.timeline.trace.lines]


def test_fault_that_hits_nothing_says_so(capsys):
    print_notice.cache_clear()
    capgame.run(case("gc-pause"))
    assert "`pause: holder` hit nothing" in capsys.readouterr().err

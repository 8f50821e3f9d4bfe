"""Which writes the shift shows as at risk, and that a hinted write is lost only with its holder."""

from __future__ import annotations

import pytest

from capgame.game.headless import run_level
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import run_until
from tests.support.small_shifts import ONE, TEXT, foreseen, small

S = 1_000_000


def sloppy(faults: str, knobs: str = "handoff-every: 10m") -> Level:
    """Return a sloppy quorum level in which n2, across the cut, is every key's only home and n1 stands in."""
    offer = f"quorum: {{n: 1, r: 1, w: 1, sloppy: on, {knobs}}}"
    rest = ONE % (offer, "kind: register, keys: fresh, reads: 0%", "no-lost-writes")
    return small(faults, rest, cluster="prefer: [n2]")


@pytest.mark.slow
def test_no_write_is_at_risk_because_a_forced_leader_is_yet_to_be_elected() -> None:
    raft = ONE % ("raft: {leader: n1}", "kind: register, keys: fresh, reads: 0%", "no-lost-writes")
    shift = small("{at: 1s, crash: n1, disk: wipe}, {at: 1s, crash: n3, disk: wipe}", raft)
    moves = ["1s reads n1 stale", "1s reads n2 stale", "1s reads n3 stale", "2s force n2"]
    instants = range(5 * S, 7 * S, S // 4)
    assert not any("lost-write" in run_level(shift, moves=moves, until_us=at).result.counts for at in instants)
    assert not any(foreseen(shift, at, moves).products[0].losses for at in instants)


@pytest.mark.parametrize(("cut", "at", "at_risk"), [("", 5 * S, False), (", {at: 3s, cut: a | b}", 6 * S, True)])
def test_replacing_a_slow_primary_risks_only_what_it_really_loses(cut: str, at: int, at_risk: bool) -> None:
    shift = small("{at: 1s, slow: n1, factor: 3}" + cut, cluster="capacity: 60/s\n  queue: 300ms")
    moves = ["3s promote n2"]
    live, ahead = run_until(shift, at, moves=moves), foreseen(shift, at, moves)
    assert ahead.products[0].broken
    assert build_shift_view(live, lambda when: ahead if when >= at else None).savable is at_risk


@pytest.mark.parametrize("knobs", ["handoff-every: 10m", "handoff-every: 10s, read-repair: off"])
@pytest.mark.parametrize("lasts", ["3s", "9s"])
@pytest.mark.slow
def test_hinted_write_is_not_lost_whenever_the_shift_ends(lasts, knobs) -> None:
    shift = sloppy(f"{{at: 1s, for: {lasts}, cut: a | b}}", knobs)
    assert [run_level(shift, until_us=at * S).result.counts for at in (3, 6, 12)] == [{}] * 3


@pytest.mark.slow
def test_hints_delivered_during_the_final_reads_are_not_lost() -> None:
    shift = sloppy("{at: 1s, for: 3s, cut: a | b}", "handoff-every: 10s")
    assert not any(run_level(shift, until_us=at).result.counts for at in (9_400_000, 9_700_000, 10_200_000))


def test_hints_of_several_products_are_delivered_at_settle() -> None:
    product = "{share: 50%, strategies: {quorum: {n: 1, r: 1, w: 1}}, deadline: 400ms, score: {uptime: 50%}"
    product += ", workload: {kind: register, keys: fresh, reads: 0%}}"
    text = TEXT % ("prefer: [n2]", "{at: 1s, for: 3s, cut: a | b}") + f"products:\n  x: {product}\n  y: {product}\n"
    assert [one.counts for one in run_level(load_text(text), until_us=7 * S).result.products] == [{}, {}]


def test_settling_continues_until_all_hints_are_delivered(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("capgame.game.settling.HAND_OFF_US", S // 10)
    monkeypatch.setattr("capgame.strategies.quorum.handoff.HINTS_PER_HEARTBEAT", 5)
    assert not run_level(sloppy("{at: 1s, for: 3s, cut: a | b}"), until_us=6 * S).result.counts


def test_a_hint_that_loses_to_a_timestamp_is_counted_once() -> None:
    faults = "{at: 0s, for: 1s, clock: n1, skew: 60s}, {at: 2s, cut: a | b}"
    shift = load_text(sloppy(faults).source.replace("keys: fresh", "keys: 2"))
    at_risk = sum(loss.count for loss in foreseen(shift, 5 * S, []).products[0].losses)
    assert at_risk == run_level(shift, until_us=5 * S).result.counts["lost-write"]


@pytest.mark.slow
def test_hinted_write_is_lost_if_the_disk_of_its_holder_is_wiped() -> None:
    shift = sloppy("{at: 1s, for: 3s, cut: a | b}, {at: 5s, for: 1s, crash: n1, disk: wipe}")
    risked = foreseen(shift, 4500_000, []).products[0].losses[0].count
    assert run_level(shift).result.counts == {"lost-write": risked}


@pytest.mark.slow
@pytest.mark.parametrize("more", ["", ", {at: 5s, crash: n1}", ", {at: 5900ms, pause: n2}"])
@pytest.mark.parametrize("lasts", ["3s", "9s"])
def test_write_held_only_as_a_hint_is_at_risk_but_not_charged(lasts, more) -> None:
    shift = sloppy(f"{{at: 1s, for: {lasts}, cut: a | b}}{more}")
    ahead = foreseen(shift, 6 * S, [])
    seen = build_shift_view(run_until(shift, 6 * S), lambda _: ahead)
    assert seen.at_risk
    assert not ahead.products[0].charged
    assert not ahead.products[0].broken


def test_nothing_is_at_risk_once_hints_are_delivered() -> None:
    shift = sloppy("{at: 1s, for: 3s, cut: a | b}", "handoff-every: 1s")
    assert not foreseen(shift, 7 * S, []).products[0].losses

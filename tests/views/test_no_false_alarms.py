"""During a shift, the screen is right about what is at risk, what is over and what is hidden."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest

from capgame.game.config import configure_run
from capgame.game.headless import build_move_script, run_level
from capgame.game.results.projection import RunProjection, project_run
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.nights import draw_night, force_cause, seeds_with_cause
from capgame.levels.paging import may_hide_fault, page_times
from capgame.sim.stepped import run_stepped
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.preferences.options import default_options
from capgame.tui.shift.headlines import _paused_headline
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.wording.anomalies import describe_anomaly
from tests.support.every_verb import run_until
from tests.support.quotes import QuotableText, quote

S = 1_000_000
ASYNC = "pb: {is: primary-backup, primary: n1, replication: async}"
ONE = """
strategies: {%s}
workload: {%s}
deadline: 500ms
score: {uptime: 10%%, contracts: [%s]}
"""
TEXT = """
capgame: 1
id: small
title: Small
act: 2
cluster:
  regions: {a: {nodes: n1, clients: 30/s}, b: {nodes: n2 n3}}
  rtt: {inside: 2ms, a~b: 4ms}
  %s
duration: 20s
seed: OWL
faults: [%s]
moves: {budget: 6, allow: [probe, promote, force, reads, repair, route]}
"""
WRITES = ONE % (ASYNC, "kind: register, keys: fresh, reads: 20%", "no-lost-writes")


def small(faults: str, rest: str = WRITES, cluster: str = "") -> Level:
    return load_text(TEXT % (cluster, faults) + rest)


def pager(faults: str, seconds: int) -> list[str]:
    return [line.text for line in run_until(small(faults), seconds * S).log.lines if line.kind == "info"]


# ── what is at risk


def foreseen(shift: Level, at: int, moves: list[str]) -> RunProjection:
    session = Session(configure_run(shift))
    for given, move in build_move_script(session.config, moves):
        run_stepped(session.advance(given))
        assert session.operator.submit(move).accepted
    run_stepped(session.advance(at))
    return run_stepped(project_run(session))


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


def sloppy(faults: str, knobs: str = "handoff-every: 10m") -> Level:
    """Return a sloppy quorum level in which n2, across the cut, is every key's only home and n1 stands in."""
    offer = f"quorum: {{n: 1, r: 1, w: 1, sloppy: on, {knobs}}}"
    rest = ONE % (offer, "kind: register, keys: fresh, reads: 0%", "no-lost-writes")
    return small(faults, rest, cluster="prefer: [n2]")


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


@pytest.mark.parametrize(("price", "hurt"), [("0.001", False), ("1", True)])
def test_other_product_is_flagged_for_stale_reads_only_if_they_are_costly(price: str, hurt: bool) -> None:
    cart = "workload: {kind: cart, carts: 2, add: 40%, remove: 20%, view: 40%}, deadline: 400ms, share: 50%"
    score = f"score: {{uptime: 50%, truth: 95%, prices: {{stale-read: {price}}}}}"
    offers = {"bank": "raft: {leader: n1}", "cart": "crdt: {gossip: 4s}"}
    rest = "".join(f"  {name}: {{strategies: {{{offer}}}, {cart}, {score}}}\n" for name, offer in offers.items())
    text = (TEXT % ("", "")).replace("n2 n3}", "n2 n3, clients: 30/s}")
    session = run_until(load_text(f"{text}products:\n{rest}"), 7 * S)
    seen = build_shift_view(session)
    assert session.services[1].charged("a")
    assert seen.products[1].hurt is hurt
    assert (seen.headline.tag == tr("headline.tag-trouble-in", product="CART")) is hurt


# ── what is over


@pytest.mark.parametrize(
    ("first", "then"),
    [
        ("link: n3 <-> *, delay: 20ms", "link: n3 <-> *, delay: 40ms"),
        ("link: n3 <-> *, delay: 20ms", "cut: n3 | *"),
        ("cut: n3 | *", "cut: n3 | n1"),
        ("slow: n3, factor: 2", "slow: n3, factor: 3"),
    ],
)
def test_recovery_is_not_announced_if_an_unseen_fault_takes_over(first: str, then: str) -> None:
    ends = f"{{at: 1s, for: 3s, {first}}}"
    assert len(pager(ends, 5)) == 1
    assert not pager(f"{ends}, {{at: 4s, unseen: 9s, {then}}}", 5)


@pytest.mark.parametrize(("page", "expected"), [("1s", 1), ("10m", 0)])
def test_link_recovery_is_announced_once_and_only_after_a_page(page: str, expected: int) -> None:
    link = f"link: n3 <-> *, delay: 20ms, page: {page}"
    assert len(pager(f"{{at: 1s, for: 3s, {link}}}, {{at: 2s, for: 2s, {link}}}", 5)) == expected


# ── what cannot be seen


@pytest.mark.parametrize("cause", ["hidden", "harmless"])
def test_unseen_fault_warning_does_not_depend_on_the_cause(cause: str) -> None:
    more = """
causes: {hidden: {was: A cable., third-star: 900}, harmless: {was: Nothing.}}
pages: [{at: 1s, say: Long before.}, {at: 5s, say: Just before.}, {at: 7s, say: Meanwhile.}, {at: 10s, say: After.}]
"""
    shift = force_cause(small("{at: 5100ms, cut: n2 | n3, unseen: 4s, if: hidden}", WRITES + more), cause)
    for second, hides in ((1, False), (5, True), (7, True), (10, False)):
        session = run_until(shift, second * S)
        run: Any = SimpleNamespace(pause_reason=AutoPause(default_options()).check_page(session), session=session)
        headline = _paused_headline(build_shift_view(session), run, brief=True)
        assert (tr("game.not-on-the-map") in headline.sentence) is hides


@pytest.mark.parametrize("cause", ["dear", "cheap"])
@pytest.mark.parametrize(("at", "stars"), [(S, 3), (3 * S, 2), (12 * S, 2)])
def test_undecided_third_star_does_not_depend_on_the_cause(cause: str, at: int, stars: int) -> None:
    rest = WRITES.replace("uptime: 10%", "uptime: 10%, stars: [600, 850]")
    causes = "causes: {dear: {was: A cable.}, cheap: {was: Nothing., third-star: 990}}"
    shift = small("{at: 1s, crash: n1}", rest + causes)
    seen = build_shift_view(run_until(shift, at, seed=next(seeds_with_cause(shift, cause))))
    assert (seen.stars, seen.third_star) == (stars, (850, 990))


THREE_BARS = WRITES.replace("uptime: 10%", "uptime: 10%, stars: [600, 850]") + (
    "causes: {a: {was: A.}, b: {was: B., third-star: 900}, c: {was: C., third-star: 990}}\n"
)
HIDDEN = "{at: 1s, cut: n2 | n3, unseen: 5s, if: b}"
FOG = "monitor: {sites: [a], at: a}\n  fog: on"


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("faults", "more", "cluster", "moves", "third"),
    [
        (HIDDEN, "", "", (), (850, 990)),
        (HIDDEN, "", "", ("1500ms probe n2",), (900, 900)),
        (HIDDEN, "", "", ("1500ms probe n1",), (850, 990)),
        (HIDDEN.replace("5s", "1s"), "", "", (), (900, 900)),
        (HIDDEN.replace("cut:", "for: 1s, cut:"), "", "", (), (850, 990)),  # over, and still not found
        ("{at: 1s, cut: n2 | n3, if: b}, {at: 2s, for: 9s, cut: n2 | n3, if: c}", "", "", (), (900, 990)),
        ("{at: 1s, cut: n2 | n3, if: b}, {at: 9s, cut: n2 | n3, if: c}", "", "", (), (900, 900)),
        ("{at: 1s, cut: n2 | n3, if: b}, {at: 1s..11s, cut: n2 | n3, if: c}", "", "", (), (900, 990)),
        ("{at: 1s, crash: n3, if: b}, {at: 1s, crash: primary, if: c}", "", "", (), (900, 990)),
        ("{at: 1s, crash: n3, if: b}, {at: 1s, crash: n2, if: c}", "", "", (), (900, 900)),
        (HIDDEN, "pages: [{at: 2s, if: b or c, say: Smoke.}]", "", (), (900, 990)),
        (HIDDEN, "pages: [{at: 2s, if: b, say: Smoke.}, {at: 2s, if: c, say: Smoke.}]", "", (), (900, 990)),
        (HIDDEN, "pages: [{at: 4s, if: b, say: Smoke.}]", "", (), (850, 990)),
        ("{at: 1s, cut: n2 | n3, page: 1m, if: b}", "", FOG, (), (850, 990)),
    ],
)
def test_third_star_range_narrows_only_by_what_the_player_has_seen(faults, more, cluster, moves, third):
    shift = small(faults, THREE_BARS + more, cluster)
    session = run_until(shift, 3 * S, seed=next(seeds_with_cause(shift, "b")), moves=moves)
    tally = SimpleNamespace(stars=3, score=950)
    assert VisibilityFilter(session).certain_stars([tally])[1] == third


def test_a_repair_onto_a_full_disk_is_not_called_done() -> None:
    session = run_until(small("{at: 1s, disk-full: n2}"), 12 * S, moves=["2s repair n2", "7s repair n3"])
    lines = [line.text for line in session.log.lines if line.kind == "you"]
    begun, ended = (
        tr("console.repair-begun", text="repair n3"),
        tr("console.repair-caught-up", text="repair n3", node="n3") + ".",
    )
    assert lines == [tr("strategies.pb-repair-full", node="n2"), begun, ended]


@pytest.mark.parametrize(
    ("fault", "expected"),
    [
        ("cut: n1 | *", "console.repair-alone"),
        ("crash: n3", "console.repair-partly"),
        ("cut: n1 | *, unseen: 9s", "console.repair-begun"),
    ],
)
def test_repair_reports_the_peers_that_it_is_known_not_to_reach(fault: str, expected: str) -> None:
    shift = small(
        f"{{at: 2500ms, {fault}}}", ONE % ("crdt: {}", "kind: counter, add: 70%, read: 30%, keys: 2", "no-lost-writes")
    )
    line = next(line for line in run_until(shift, 4 * S, moves=["2s repair n1"]).log.lines if line.kind == "you")
    assert quote(expected) in QuotableText(line.text)


@pytest.mark.parametrize("way", [[], ["1s route a n2"]])
@pytest.mark.parametrize(("probed", "known"), [("n1", True), ("n3", False)])
def test_probed_full_disk_stays_the_stated_cause_in_fog(probed: str, known: bool, way: list[str]) -> None:
    shift = small("{at: 1s, disk-full: n1}", cluster="monitor: {sites: [b], at: b}\n  fog: on")
    seen = build_shift_view(run_until(shift, 12 * S, moves=[*way, f"2s probe {probed}"]))
    assert (seen.nodes[0].disk == "full") is known
    assert ("disk" in seen.headline.sentence) is known


def test_probe_is_not_suggested_before_moves_are_allowed() -> None:
    session = run_until(find_level("odd-one-out"), page_times(draw_night(find_level("odd-one-out")))[0] - 1)
    assert may_hide_fault(session.level, session.now)
    run: Any = SimpleNamespace(pause_reason=None, session=session)
    assert "probe" not in [
        cap.label for cap in _paused_headline(build_shift_view(session), run, brief=True).suggestions
    ]


@pytest.mark.slow
def test_leader_is_not_called_stale_when_a_follower_read_a_concurrent_write() -> None:
    moves = ["8.1s reads n2 stale", "8.1s reads n3 stale"]
    service = run_level(find_level("speed-of-light"), moves=moves, until_us=16 * S).service
    (anomaly,) = (one.anomaly for one in service.judge.charges if one.anomaly.nodes[0] == "n1")
    assert describe_anomaly(service, anomaly) == quote("trouble.disagreed", nodes="n1 and n2")

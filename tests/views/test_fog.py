"""Fog: nodes appear as the monitor last saw them, budgets are five seconds late, and a probe shows the truth."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from capgame.game.config import configure_run
from capgame.game.fog import PROBE_VISIBILITY_US, TALLY_DELAY_US
from capgame.game.session import Session
from capgame.i18n import tr, tr_reason
from capgame.levels.loader import load_text
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.sim.stepped import run_stepped
from capgame.values.units import SECOND_US
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import NodeView, ShiftView
from tests.support.every_verb import level, run_until
from tests.support.quotes import refusal
from tests.support.small_shifts import small

CLEAR = (Path(__file__).parent.parent / "levels" / "robot-awake.yaml").read_text(encoding="utf-8")
FOGGED = CLEAR.replace("allow: [tune", "allow: [probe, tune").replace("  monitor:", "  fog: on\n  monitor:")
S = 1_000_000


def session_of(text: str, until_s: float) -> Session:
    session = Session(configure_run(load_text(text)), watched=True)
    go(session, until_s)
    return session


def go(session: Session, until_s: float) -> None:
    """Advance in small steps, as the screen does."""
    while session.now < until_s * SECOND_US:
        run_stepped(session.advance(session.now + SECOND_US // 10))


def node(seen: ShiftView, name: str) -> NodeView:
    return next(one for one in seen.nodes if one.name == name)


@pytest.mark.slow
def test_node_out_of_sight_is_shown_as_last_seen() -> None:
    """The monitor in the east hasn't seen n4 since the cut, so it doesn't know that n4 leads. No cut is drawn."""
    clear, seen = build_shift_view(session_of(CLEAR, 25)), build_shift_view(session_of(FOGGED, 25))
    assert node(clear, "n4").leads
    assert not node(seen, "n4").leads
    assert 4 * SECOND_US < node(seen, "n4").seen_us_ago < 6 * SECOND_US
    assert node(seen, "n1").seen_us_ago == 0
    assert (seen.cuts, seen.flights, seen.faults) == ((), (), ())
    assert not any("leads" in line.text for line in seen.log)
    assert "? n4" in draw_shift((120, 40), seen, RenderState()).text()


@pytest.mark.slow
def test_probe_shows_the_true_state_of_a_node_for_a_while() -> None:
    """Without fog, this level offers no probe."""
    session = session_of(FOGGED, 25)
    assert session.submit("probe n4").accepted
    go(session, 26.5)
    assert node(build_shift_view(session), "n4").leads
    go(session, 26.5 + PROBE_VISIBILITY_US / SECOND_US)
    assert node(build_shift_view(session), "n4").seen_us_ago == 0  # the cut is over, and the monitor sees it again
    assert node(build_shift_view(session), "n4").tail == ()
    assert "probe" not in session_of(CLEAR.replace("allow: [tune", "allow: [probe, tune"), 1).legal_moves.allow


@pytest.mark.slow
def test_budgets_are_five_seconds_late() -> None:
    """Accurate to a fifth of a second. Wrong answers aren't shown at once either."""
    session = session_of(FOGGED, 22)
    then = build_shift_view(session_of(CLEAR, 22))
    go(session, 27)
    seen = build_shift_view(session)
    assert seen.uptime.as_of is not None
    assert abs(27 * SECOND_US - TALLY_DELAY_US - seen.uptime.as_of) <= SECOND_US // 5
    assert abs(seen.uptime.left_ppm - then.uptime.left_ppm) < 30_000
    assert seen.uptime.left_ppm != build_shift_view(session_of(CLEAR, 27)).uptime.left_ppm
    assert not any(group.wrong for group in seen.groups)


@pytest.mark.slow
def test_fog_does_not_change_the_trace() -> None:
    clear, fogged = (run_until(load_text(text), 30 * SECOND_US).timeline.trace for text in (CLEAR, FOGGED))
    assert clear.digest == fogged.digest


def test_fog_requires_a_monitor() -> None:
    blind = "\n".join(line for line in FOGGED.splitlines() if not line.startswith("  monitor:"))
    with refusal("loader.no-monitor"):
        load_text(blind)


@pytest.mark.parametrize(("verb", "state"), [("freeze", "frozen"), ("fence", "fenced")])
def test_freeze_and_fence_are_visible_through_fog(verb: str, state: str) -> None:
    fogged = load_text(FOGGED.replace("allow: [probe,", f"allow: [{verb}, probe,"))
    seen = build_shift_view(run_until(fogged, 5 * SECOND_US, moves=[f"1s {verb} n1"]))
    assert node(seen, "n1").state == state
    assert tr_reason(f"n1 is {state}") in seen.headline.sentence


@pytest.mark.parametrize("kind", ["crash", "pause"])
def test_promoting_a_stopped_primary_does_not_reveal_how_it_stopped(kind: str) -> None:
    clear = level("primary-backup", faults=(f"at: 1s, {kind}: n1",))
    foggy = replace(clear, cluster=replace(clear.cluster, fog=True))
    (record,) = run_until(foggy, 15 * SECOND_US, moves=["2s promote n1"]).operator.records
    assert record.why == tr("console.silent", node="n1")


@pytest.mark.parametrize("way", [[], ["1s route a n2"]])
@pytest.mark.parametrize(("probed", "known"), [("n1", True), ("n3", False)])
def test_probed_full_disk_stays_the_stated_cause_in_fog(probed: str, known: bool, way: list[str]) -> None:
    shift = small("{at: 1s, disk-full: n1}", cluster="monitor: {sites: [b], at: b}\n  fog: on")
    seen = build_shift_view(run_until(shift, 12 * S, moves=[*way, f"2s probe {probed}"]))
    assert (seen.nodes[0].disk == "full") is known
    assert ("disk" in seen.headline.sentence) is known

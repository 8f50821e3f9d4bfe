"""The sequence diagram that explains a cause: a golden, and properties for any diagram."""

from __future__ import annotations

import asyncio
from decimal import Decimal
from pathlib import Path
from types import SimpleNamespace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from capgame.analyses.account.items import Account, Basis, Item, Meter
from capgame.checkers.anomaly import AnomalyKind
from capgame.game.runs import ScoredRun
from capgame.render.canvas import Canvas, Rect
from capgame.render.charts.sequence import _STEP_GLYPHS, draw_sequence, sequence_height
from capgame.render.glyphs import RenderMode
from capgame.render.palette import DARK_PALETTE
from capgame.tui.debrief.examples import Examples
from capgame.tui.debrief.sequence_screen import SequenceScreen
from capgame.views.debrief.view import DebriefView, debrief_view
from capgame.views.sequence.view import Lifeline, SequenceHop, SequenceStep, SequenceView
from tests.render.report_views import LEVEL, lost_by_truth
from tests.support.debriefs import screen_text, words
from tests.support.golden import check_golden_with_messages
from tests.support.quotes import quote

GOLDEN = Path(__file__).parent.parent / "golden" / "draw"
S = 1_000_000

VIEW = SequenceView(
    key="k7",
    steps=(
        SequenceStep(12 * S, "fault", "n3 was cut off from n1 and n2."),
        SequenceStep(13 * S, "move", "Your “promote n3” takes effect: n3 takes over.", ("n3",)),
        SequenceStep(
            14 * S, "ok", "us3 wrote k7=v57, acknowledged by n1. Its message to n3 was lost.", ("us3", "n1"), "w v57"
        ),
        SequenceStep(15 * S, "wrong", "eu5 read k7=v41 from n3, although v57 had been there.", ("eu5", "n3"), "r v41"),
        SequenceStep(42 * S, "lost", "n1 discards it, and no replica has it any more.", ("n1",)),
    ),
    lifelines=(
        Lifeline("us3", False), Lifeline("n1", True, (False, False, True, True, False)),
        Lifeline("n3", True, (False,) * 5),
        Lifeline("eu5", False),
    ),
    hops=(SequenceHop(2, "n1", "n3", lost=True), SequenceHop(2, "n1", "n2", lost=False)),
    fault_range=(0, 4),
    conclusion="That answer was out of date.",
)  # fmt: skip
STALE_READS = Item(
    "",
    Meter.CORRECTNESS,
    AnomalyKind.STALE_READ,
    (1, 2, 3),
    Decimal(3),
    0.2,
    ("eu",),
    14 * S,
    15 * S,
    30 * S,
    Basis.UNKNOWN,
)
ACCOUNT = Account((STALE_READS,))


def report() -> DebriefView:
    return debrief_view(ScoredRun(LEVEL, lost_by_truth()), None, account=ACCOUNT)


def page(size: tuple[int, int], fetch=lambda *_: asyncio.sleep(0, VIEW)):
    analysis = SimpleNamespace(
        report=report(), account=ACCOUNT, wait_for_account=lambda: asyncio.sleep(0), diagram=fetch
    )
    return screen_text(lambda: SequenceScreen(Examples(analysis)), size)


@pytest.mark.slow
def test_sequence_page_matches_its_golden() -> None:
    check_golden_with_messages(GOLDEN / "sequence.txt", lambda: page((120, 40)) + "\n")


@pytest.mark.slow
def test_no_sentence_is_cut_on_a_small_screen() -> None:
    shown = words(page((80, 24)))
    assert all(step.sentence in shown for step in VIEW.steps)


@pytest.mark.slow
def test_the_item_is_shown_while_the_replay_is_pending() -> None:
    text = page((120, 40), lambda *_: asyncio.Event().wait())
    assert quote("report.sequence-waiting") in text
    assert report().items[0].text in words(text)


NAMES = st.sampled_from(["n1", "n2", "n3", "us1", "eu2", "\x1b[31m漢"])


@st.composite
def stories(draw: st.DrawFn) -> SequenceView:
    """Up to eight steps among up to six participants, some without a lifeline."""
    kinds, touched = st.sampled_from(list(_STEP_GLYPHS)), st.lists(NAMES, max_size=2)
    steps = tuple(
        SequenceStep(at * S, draw(kinds), "It was so.", tuple(draw(touched)), draw(st.text(max_size=30)))
        for at in range(draw(st.integers(1, 8)))
    )
    names = draw(st.lists(NAMES, min_size=1, max_size=6, unique=True))
    has = st.lists(st.booleans(), min_size=len(steps), max_size=len(steps)).map(tuple)
    lines = tuple(Lifeline(name, name.startswith("n"), draw(has)) for name in names)
    hops = st.builds(SequenceHop, st.integers(0, len(steps) - 1), NAMES, NAMES, st.booleans())
    return SequenceView("k", steps, lines, tuple(draw(st.lists(hops, max_size=4))), (0, None))


@pytest.mark.slow
@settings(deadline=None, max_examples=50)
@given(stories(), st.integers(8, 140), st.integers(1, 20), st.integers(1, 2), st.sampled_from(RenderMode))
def test_any_sequence_draws_safely_at_any_size(
    view: SequenceView, width: int, height: int, spacing: int, ink: RenderMode
) -> None:
    canvas = Canvas(width, height, DARK_PALETTE, ink)
    draw_sequence(canvas, Rect(0, 0, width, height), view, spacing)
    assert sequence_height(view, spacing) >= 3
    assert ink is not RenderMode.ASCII or canvas.text().isascii()
    assert "\x1b" not in canvas.text()

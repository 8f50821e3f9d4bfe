"""The puzzle screen: a claim, faults on a timeline, and each machine's state."""

from __future__ import annotations

import asyncio
import re
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest import mock

import pytest

from capgame.i18n import tr, tr_lazy
from capgame.render.flow import Flow
from capgame.render.glyphs import RenderMode
from capgame.render.state import RenderState
from capgame.render.timeline.puzzle import draw_puzzle_timeline, puzzle_axis
from capgame.tui.playground.survivors import describe_trials
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.puzzles import screens
from capgame.views.playback.attacks import StrategyTrial
from capgame.views.puzzles.timeline import AttackTimeline, LaneState, MachineLane
from capgame.views.puzzles.view import FaultChoiceView, PlacedFaultView, PuzzleView, StatusMessage, StatusMood
from tests.random_input.scenes import PUZZLE
from tests.support.golden import check_golden_with_messages
from tests.support.players import playing

GOLDEN = Path(__file__).parent.parent / "golden" / "draw"
SIZES = ((80, 24), (120, 40))
S = 1_000_000
LANES = (
    MachineLane("n1", (LaneState.LEADS,) * 12 + (LaneState.PAUSED,) * 8, (1,) * 12 + (0,) * 8),
    MachineLane("n2", (LaneState.RUNS,) * 16 + (LaneState.LEADS,) * 4, (0, 1) * 10),
    MachineLane("n3", (LaneState.RUNS,) * 10 + (LaneState.DOWN,) * 10, (1, 0) * 10),
)
VIEW = PuzzleView(
    title="Confirmed",
    claim="No confirmed write is lost.",
    story="The primary confirms a write and sends it on.",
    cluster_lines=("It runs Primary-backup, with primary=n1.",),
    fault_choices=(
        FaultChoiceView("pause", 1, True),
        FaultChoiceView("cut", 2, False),
        FaultChoiceView("wipe", 7, False),
    ),
    tracks=(
        PlacedFaultView("cut n1 | all others", 2, 3 * S, 14 * S, False),
        PlacedFaultView("pause n1", 1, 4 * S, 5 * S, True, "It freezes."),
    ),
    spent=3,
    fault_budget=5,
    stars=2,
    duration=14 * S,
    outcome=StatusMessage(tr_lazy("puzzles.tag-broken"), StatusMood.BROKEN, ("a3 read v1 from n1.", "3 ◆ is par.")),
    timeline=AttackTimeline(LANES, "n1"),
    wrong_at=4_900_000,
    cursor=4_900_000,
)


def screen_text(size, view, ink=RenderMode.FULL):
    async def look(folder):
        async with playing(folder, size=size, home=True, options=PlayerOptions(ink=ink)) as player:
            await player.app.push_screen(screens.PuzzleScreen(PUZZLE))
            await player.until(lambda: player.app.screen.map.view)
            await player.look()
            return player.text

    with (
        TemporaryDirectory() as folder,
        mock.patch.object(screens, "puzzle_view", return_value=view),
        mock.patch.object(screens.ScriptEvaluator, "run"),
    ):
        return asyncio.run(look(Path(folder)))


@pytest.mark.slow
@pytest.mark.parametrize(("name", "size"), [("puzzle_small", SIZES[0]), ("puzzle_wide", SIZES[1])])
def test_puzzle_screen_matches_its_golden(name: str, size: tuple[int, int]) -> None:
    check_golden_with_messages(GOLDEN / f"{name}.txt", lambda: screen_text(size, VIEW) + "\n")


@pytest.mark.slow
@pytest.mark.parametrize(("size", "ink"), [(SIZES[0], RenderMode.ASCII), (SIZES[1], RenderMode.FULL)])
def test_claim_selected_fault_and_violation_are_visible_with_many_faults(
    size: tuple[int, int], ink: RenderMode
) -> None:
    tracks = (*[VIEW.tracks[0]] * 12, VIEW.tracks[1])
    text = screen_text(size, VIEW._replace(tracks=tracks), ink)
    assert all(
        part in text for part in ("No confirmed write", "pause n1", tr("puzzles.tag-broken"), "is par", "0:04.9")
    )
    assert ink is not RenderMode.ASCII or text.isascii()


@pytest.mark.parametrize("size", SIZES)
def test_click_targets_match_where_a_fault_is_drawn(size: tuple[int, int]) -> None:
    """The last cell is the handle for its end."""
    canvas = RenderState().canvas(*size)
    draw_puzzle_timeline(canvas, VIEW, tall=False)
    y = next(y for y, line in enumerate(canvas.text().splitlines()) if "pause n1" in line)
    first, after = (puzzle_axis(VIEW.duration, size[0]).column(at * S) for at in (4, 5))
    assert (canvas.click_target_at(first, y), canvas.click_target_at(after - 1, y)) == (("fault", "1"), ("end", "1"))


@pytest.mark.parametrize("width", [80, 120, 200])
def test_column_and_time_conversions_agree_within_one_column(width: int) -> None:
    axis = puzzle_axis(14 * S, width)
    column = 14 * S // (width - 12) + 1
    for at in range(0, 14 * S, 100_000):
        assert at - column <= axis.time_at(axis.column(at)) <= at


def test_survivors_page_separates_surviving_and_broken_strategies() -> None:
    rows = [
        StrategyTrial("Raft", "reads=log"),
        StrategyTrial("CRDT", "", "a1 read v1, although " + "v2 was acknowledged " * 9),
    ]
    lines = Flow(describe_trials(rows, more=False)).lines(80)
    text = "\n".join("".join(piece.span.text for piece in line.pieces) for line in lines)
    assert re.search(f"Raft reads=log +{tr('puzzles.survives')}", text)
    assert re.search(f"CRDT +{tr('puzzles.broke')}  a1 read v1", text)
    assert all(len(line) <= 80 for line in text.splitlines())

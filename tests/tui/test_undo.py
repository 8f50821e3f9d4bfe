"""Undoing moves leaves no trace in the run."""

from __future__ import annotations

import random
from dataclasses import replace
from typing import Any

import pytest

from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.results.builder import build_result
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.sim.moves import parse_move
from capgame.tui.engine.attempt import ShiftAttempt
from capgame.tui.engine.run_host import RunHost
from capgame.tui.preferences.options import PlayerOptions
from tests.tui.hosts import in_textual

S = 1_000_000
MOVES = {
    "first-cut": ("route eu n1", "route eu home", "route us n2", "route eu n3", "route us home", "route eu n9"),
    "two-rooms": ("promote n2", "fence n1", "freeze n1", "route south n1", "thaw n1", "route north n2"),
}


def given(attempt: ShiftAttempt) -> list[str]:
    """Return the current run's moves with their times."""
    return [replace(record.move, at=record.at).line for record in attempt.live.session.operator.records]


async def play_to(attempt: ShiftAttempt, at: int) -> None:
    """Play until that time, resuming after every pause."""
    attempt.live.speed = 4.0
    while attempt.live.session.now < at:
        attempt.set_running(True)
        left = max(1, (at - attempt.live.session.now) // 4)
        await attempt.frame(min(66_667, left))


@pytest.mark.parametrize("number", range(2))
@pytest.mark.slow
def test_run_with_undos_equals_the_headless_run_of_the_kept_moves(number: int) -> None:
    dice = random.Random(number)
    level = replace(find_level(("first-cut", "two-rooms")[number % 2]), duration_us=30 * S)
    found: dict[str, Any] = {}
    back = 0

    async def main(bridge: RunHost) -> None:
        nonlocal back
        attempt = ShiftAttempt(bridge, configure_run(level), PlayerOptions())
        await attempt.live.wait_idle()
        while attempt.live.session.now < level.duration_us:
            attempt.live.speed = dice.choice((1.0, 4.0, 16.0))
            attempt.set_running(dice.random() < 0.9)
            for _ in range(dice.randrange(1, 30)):
                await attempt.frame(dice.randrange(1, 250_000))
            if dice.random() < 0.3:
                attempt.prepare_rewind(float("inf"))  # some moments are ready when they are wanted, and some are not
            if dice.random() < 0.4:
                await attempt.submit(parse_move(dice.choice(MOVES[level.id])))
            if dice.random() < 0.3 and back < 12:
                back += 1
                before, moves = attempt.live.session.now, given(attempt)
                await attempt.undo()
                assert attempt.live.session.now <= before
                assert moves[: len(given(attempt))] == given(attempt)
                assert not attempt.live.running
        await attempt.live.settle()
        found["result"], found["moves"] = build_result(attempt.live.session), given(attempt)

    in_textual(main)
    assert back
    assert found["result"] == run_level(level, moves=found["moves"]).result


@pytest.mark.slow
def test_each_undo_goes_back_one_move_or_one_pause() -> None:
    """First this pause's moves one by one, then the previous pause with its moves undone, and finally 0:00."""
    messages, stood = [], []

    async def main(bridge: RunHost) -> None:
        attempt = ShiftAttempt(bridge, configure_run(find_level("two-rooms")), PlayerOptions(stop_at_falls=False))
        await attempt.live.wait_idle()
        await play_to(attempt, 17 * S)  # the first page
        assert attempt.live.pause_reason is not None
        await attempt.submit(parse_move("freeze n1"))
        await attempt.submit(parse_move("route south n1"))
        await play_to(attempt, 43 * S)  # the second
        await attempt.submit(parse_move("promote n2"))
        await attempt.submit(parse_move("fence n9"))  # refused: nothing to come back from
        for _ in range(5):
            messages.append(await attempt.undo())
            stood.append((attempt.live.session.now // S, given(attempt), attempt.live.pause_reason is not None))

    in_textual(main)
    early = ["17s freeze n1", "17s route south n1"]
    assert stood == [(43, early, True), (17, [], True), (0, [], False), (0, [], False), (0, [], False)]
    assert messages == [
        tr("game.back-before", at="0:43", undone="promote n2", others=""),
        tr("game.back-before", at="0:17", undone="freeze n1", others=" " + tr("game.and-more", count=1)),
        tr("game.back-to", at="0:00"),
        tr("game.nothing-to-take-back"),
        tr("game.nothing-to-take-back"),
    ]


@pytest.mark.slow
def test_rewind_prepared_before_an_undo_is_not_reused_after_it() -> None:
    found: dict[str, Any] = {}

    async def main(bridge: RunHost) -> None:
        attempt = ShiftAttempt(bridge, configure_run(find_level("two-rooms")), PlayerOptions(stop_at_falls=False))
        await attempt.live.wait_idle()
        await play_to(attempt, 17 * S)
        await attempt.submit(parse_move("freeze n1"))
        for _ in range(3):
            attempt.prepare_rewind(float("inf"))
        await attempt.undo()
        await attempt.submit(parse_move("promote n2"))
        await play_to(attempt, 25 * S)
        found["result"], found["moves"] = await attempt.settle(), given(attempt)

    in_textual(main)
    assert found["moves"] == ["17s promote n2"]
    assert found["result"] == run_level(find_level("two-rooms"), moves=found["moves"], until_us=25 * S).result


@pytest.mark.slow
def test_final_result_includes_refused_and_later_accepted_moves() -> None:
    found: dict[str, Any] = {}

    async def main(bridge: RunHost) -> None:
        attempt = ShiftAttempt(bridge, configure_run(find_level("two-rooms")), PlayerOptions(stop_at_falls=False))
        await attempt.live.wait_idle()
        await play_to(attempt, 17 * S)
        assert not (await attempt.submit(parse_move("thaw n1"))).accepted
        await play_to(attempt, 18 * S)
        for _ in range(4):
            attempt.prepare_rewind(float("inf"))
        await attempt.submit(parse_move("freeze n1"))
        await play_to(attempt, 20 * S)
        found["result"], found["moves"] = await attempt.settle(), given(attempt)

    in_textual(main)
    assert found["moves"] == ["17s thaw n1", "18s freeze n1"]
    assert found["result"] == run_level(find_level("two-rooms"), moves=found["moves"], until_us=20 * S).result

"""Each attempt gets a new seed, unless the player asks for the same one."""

from __future__ import annotations

from dataclasses import replace
from itertools import pairwise
from pathlib import Path
from types import SimpleNamespace

import pytest

from capgame.levels.catalogue import find_level
from capgame.levels.nights import cause_for_seed
from capgame.records.progress import Progress
from capgame.tui.messages import GoHome, StartShift
from capgame.tui.progress.nights import NightPicker
from tests.support.players import Player, idle_result, playing
from tests.support.quotes import quote


def night(player: Player) -> str:
    return player.shift.config.seed


async def ask(player: Player, message: StartShift | GoHome) -> None:
    player.app.post_message(message)
    await player.look()


@pytest.mark.slow
async def test_every_attempt_gets_a_new_seed_unless_one_is_requested(tmp_path: Path) -> None:
    """The very first shift uses the level's own seed."""
    seen = []
    for _ in range(2):
        async with playing(tmp_path) as player:
            for _ in range(3):
                seen.append(night(player))
                await ask(player, StartShift(seed=seen[-1]))
                assert night(player) == seen[-1]
                await ask(player, StartShift())
    assert seen[0] == find_level("first-cut").seed
    assert len(set(seen)) == len(seen) == 6


def test_players_get_different_seeds_after_the_first(tmp_path: Path) -> None:
    level, others = find_level("first-cut"), set()
    for folder in "abc":
        nights = NightPicker(Progress(tmp_path / folder), {})
        assert nights.next(level) == level.seed
        others.add(nights.next(level))
    assert len(others) > 1
    kept_by_an_older_game = SimpleNamespace(
        chosen=lambda _: None, played=3, count=lambda *_: 7, table=lambda _: {}, choose=lambda **_: None
    )
    assert NightPicker(kept_by_an_older_game, {}).next(level) != level.seed


@pytest.mark.slow
def test_new_seed_has_a_different_cause_from_the_last_two(tmp_path: Path) -> None:
    level, nights = find_level("stampede"), NightPicker(Progress(tmp_path), {})
    causes = [cause_for_seed(level, nights.next(level)).name for _ in range(60)]
    assert len(level.causes) == 4
    assert all(len({*causes[at : at + 3]}) == 3 for at in range(58))
    assert causes[4:] != causes[:-4], "in a fixed order, the next cause would be known"


@pytest.mark.slow
def test_with_two_causes_the_same_one_may_repeat(tmp_path: Path) -> None:
    level, nights = (
        replace(find_level("stampede"), causes=find_level("stampede").causes[:2]),
        NightPicker(Progress(tmp_path), {}),
    )
    causes = [cause_for_seed(level, nights.next(level)).name for _ in range(60)]
    assert any(one == other for one, other in pairwise(causes))


@pytest.mark.slow
async def test_requested_seed_is_used_for_the_first_attempt(tmp_path: Path) -> None:
    """Watching doesn't use it up. Afterwards the briefing offers it again."""
    async with playing(tmp_path, won=True, skip_home=True, seed="MANGO", analysed=False) as player:
        assert quote("screens.night", night="MANGO") in player.text
        await player.do("watch")
        assert night(player) == "MANGO"
        await player.press("escape", "enter")
        assert (night(player), player.shift.live.running) == ("MANGO", True)
        await player.end_with(idle_result(seed="MANGO"))
        await player.do("choose_again")
        assert quote("screens.night", night="MANGO") in player.text
        assert "ctrl+r retry" in player.text
        await player.do("same_night")
        assert (night(player), player.shift.live.running) == ("MANGO", True)
        await ask(player, StartShift())
        assert night(player) != "MANGO"
    run = Progress(tmp_path).best_run("first-cut")
    assert run is not None
    assert run.night


@pytest.mark.slow
async def test_theme_and_plan_persist_across_games(tmp_path: Path) -> None:
    """An unknown theme or offer falls back to the default."""
    async with playing(tmp_path, won=True, skip_home=True) as player:
        assert player.app.progress.chosen("theme") is None
        player.app.theme = "gruvbox"
        await player.choose_strategy("pb-async")
        await player.press("enter")
    async with playing(tmp_path, skip_home=True) as player:
        assert player.app.theme == "gruvbox"
        assert "[pb-async]" in player.text
    Progress(tmp_path).choose(theme="sold-out", plans={"first-cut": {"offer": "paxos", "knobs": 3}})
    async with playing(tmp_path, skip_home=True) as player:
        assert player.app.theme == "cap-night"
        assert "[raft]" in player.text


def test_watching_uses_up_a_reserved_night_but_not_a_requested_one(tmp_path):
    level, nights = find_level("stampede"), NightPicker(Progress(tmp_path), {})
    for _ in range(2):
        shown = nights.reserve(level)
        assert shown == nights.next(level, watch=True) != nights.next(level)
    nights.request(level, "OTTER")
    assert nights.reserve(level) == nights.next(level, watch=True) == nights.next(level) == "OTTER"


def test_looking_at_choices_leaves_the_first_shift_its_own_seed(tmp_path):
    level, other = find_level("sold-out"), find_level("stampede")
    NightPicker(Progress(tmp_path), {}).reserve(level)
    nights = NightPicker(Progress(tmp_path), {})
    nights.reserve(other)
    assert nights.reserve(level) == nights.next(level) == level.seed
    assert nights.reserve(other) != other.seed

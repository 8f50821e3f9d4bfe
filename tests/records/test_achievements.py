"""Each achievement is earned by a qualifying run, and not by a near miss."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from capgame.game.headless import run_level
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_edition, find_level
from capgame.levels.sections.plays import Play
from capgame.records.achievements import ACHIEVEMENTS, RunEvidence, new_achievements
from capgame.records.save_entries import RecentRun
from capgame.views.home import achievement_views
from tests.support.results import make_result
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

pytestmark = pytest.mark.usefixtures("replayed_once")

ROOMS = find_level("two-rooms")  # its pager rings at 0:17 and 0:43 on its own night, and its own way takes two moves
BRAVE = replace(ROOMS, moves=replace(ROOMS.moves, allow=("force", "fence", "promote")))
HIDDEN = replace(ROOMS, offers=(replace(ROOMS.offers[0], unlock="first-win"), *ROOMS.offers[1:]))
EITHER = replace(ROOMS, plays=(*ROOMS.plays, Play("in step", strategy="pb-sync", expect=("outcome is won",))))
CALM = replace(ROOMS, faults=())
DISK = find_edition("somebody-elses-disk", "68fd51fe988c208d")  # its third page comes at 0:37.5
S = 1_000_000


def ended(*moves: str, won: bool = True, stars: int = 2, served: int = 950, wrong: int = 3, **more: Any) -> RunResult:
    """Return a result of 1,000 requests; moves are given like `16s route eu n1`."""
    move_rows = [{"at_us": int(m.split("s ", 1)[0]) * S, "text": m.split("s ", 1)[1]} for m in moves]
    run = {
        "offer": "pb-async", "strategy": "primary-backup", "moves": move_rows, "outcome": "won" if won else "lost",
        "stars": stars if won else 0, "truth": {"spent": wrong, "budget": 10, "charged": wrong},
        "uptime": {"in_time": served, "spent": 1000 - served, "ceilings": {"majority": 0.97}},
        "anomalies": [{}] * wrong,
    }  # fmt: skip
    return make_result(**run | more)


def run(level: Any = ROOMS, /, *moves: str, **more: Any) -> RunEvidence:
    about = {name: more.pop(name) for name in ("tries", "played", "won_before", "won_with", "acts") if name in more}
    about["won"] = about.pop("won_before", 1)
    return RunEvidence(ScoredRun(level, ended(*moves, **more)), **about)


def nights(*stars: int, names: str = "ABCDEFGH") -> tuple[RecentRun, ...]:
    return tuple(RecentRun(night, "raft", won) for night, won in zip(names, stars, strict=False))


ALL, SOME, NONE = (3, 3, 3), (3, 1, 0), (0, 0, 0)
CASES = {  # by deed: a run that did it, and one that did not quite
    "no-move": (run(DISK, "38s repair n5", seed=DISK.seed), run(DISK, "37s repair n5", seed=DISK.seed)),
    "one-move": (run(ROOMS, "20s promote n2", stars=3), run(ROOMS, "20s promote n2", "21s route north n2", stars=3)),
    "under-par": (run(ROOMS, "20s promote n2", stars=3), run(ROOMS, "20s promote n2", "21s freeze n1", stars=3)),
    "minority": (run(served=980), run(served=960)),
    "three-nights": (run(tries=nights(0, 3, 3, 3)), run(tries=nights(3, 3, 3, names="ABA"))),
    "hidden-offer": (run(HIDDEN), run(HIDDEN, offer="pb-sync")),
    "two-ways": (run(won_with=frozenset({"a", "b"})), run(won_with=frozenset({"a"}))),
    "by-a-hair": (run(served=901), run(served=910)),
    "everybody": (run(served=1000), run(CALM, served=1000)),
    "honest": (run(EITHER, stars=3, wrong=0), run(EITHER, stars=3, wrong=0, strategy="raft")),
    "same-night": (run(tries=nights(0, 2, names=["KIWI", "KIWI"])), run(tries=nights(0, 2, names=["MOSS", "KIWI"]))),
    "stubborn": (run(played=6), run(played=6, won_before=2)),
    "triage": (run(ROOMS, "20s shed north 40"), run(ROOMS, "20s shed north 0")),
    "fence-first": (run(BRAVE, "20s fence n1", "22s promote n2"), run(BRAVE, "20s promote n2", "22s fence n1")),
    "brave-button": (run(BRAVE, strategy="raft"), run(BRAVE, "20s force n1", strategy="raft")),
    "coffee": (run(ROOMS, "35s promote n2"), run(ROOMS, "48s promote n2")),
    "both-products": (run(products=[{"stars": 3}] * 2), run(products=[{"stars": 3}, {"stars": 2}])),
    "at-your-service": (run(won=False, served=995), run(won=False, served=980)),
    "no-comment": (run(won=False, served=400, wrong=0), run(won=False, served=400, wrong=1)),
    "five-acts": (run(acts={1: SOME, 2: SOME}), run(acts={1: ALL, 2: NONE})),
    "whole-act": (run(acts={1: NONE, 2: ALL}), run(acts={1: SOME, 2: SOME})),
    "every-level": (run(acts={1: ALL, 2: (1, 1)}), run(acts={1: ALL, 2: SOME})),
}


@pytest.mark.parametrize("deed", ACHIEVEMENTS, ids=lambda deed: deed.id)
def test_achievement_is_earned_once_and_not_by_a_near_miss(deed: Any) -> None:
    did, missed = CASES[deed.id]
    assert deed in new_achievements(did)
    assert deed not in new_achievements(missed)
    assert deed not in new_achievements(did, [deed.id])  # it is told once


def test_honest_is_not_earned_with_the_only_winning_strategy() -> None:
    assert "honest" not in [deed.id for deed in new_achievements(run(ROOMS, stars=3, wrong=0))]


def test_lost_run_earns_no_achievement_that_needs_a_win() -> None:
    lost = run(BRAVE, "20s fence n1", "40s promote n2", won=False, tries=nights(0, 0), played=9, won_before=0)
    assert [deed.id for deed in new_achievements(lost)] == []


def test_under_par_needs_fewer_moves_than_the_reference() -> None:
    play = next(play for play in ROOMS.plays if play.name == "reference")
    result = run_level(ROOMS, strategy=play.strategy, moves=play.moves).result
    assert new_achievements(RunEvidence(ScoredRun(ROOMS, result), won=1)) == ()
    harder = replace(ROOMS, plays=(Play("reference", moves=("1s a", "2s b", "3s c")),))
    assert [deed.id for deed in new_achievements(RunEvidence(ScoredRun(harder, result), won=1))] == ["under-par"]


def test_unearned_achievements_are_hinted_or_hidden() -> None:
    """Earned ones come first, with their level."""
    views = achievement_views({"by-a-hair": "Two Rooms"})
    assert (views[0].name, views[0].description, views[0].level_title) == (
        tr("deeds.by-a-hair.name"), tr("home.deed-done", description=tr("deeds.by-a-hair.description")), "Two Rooms",
    )  # fmt: skip
    hidden = [deed for deed in ACHIEVEMENTS if not deed.hint]
    assert [view.name for view in views[-len(hidden) :]] == [""] * len(hidden)
    text = repr(views)
    assert not any(deed.name in text or deed.description in text for deed in hidden)


def test_minority_is_not_earned_without_a_partition() -> None:
    minority = next(deed for deed in ACHIEVEMENTS if deed.id == "minority")
    assert not minority.done(run(CALM, served=980))


def test_not_forcing_earns_nothing_under_a_strategy_without_force():
    assert "brave-button" not in [achievement.id for achievement in new_achievements(run(BRAVE, strategy="quorum"))]

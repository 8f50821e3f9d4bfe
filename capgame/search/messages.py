"""What the command line and the editor both say about a search."""

from __future__ import annotations

from capgame.i18n import join_names, tr
from capgame.levels.level import Level
from capgame.lint.promises import Promises
from capgame.search.frontier import FoundPlay, SearchedPlay, SearchResult
from capgame.search.targets import Obstacle
from capgame.search.writing import written_promises
from capgame.values.units import format_fraction


def describe_play(play: FoundPlay | SearchedPlay) -> str:
    return ", ".join([play.offer, *(f"{name}={value}" for name, value in play.knobs), *play.moves])


def describe_best(play: SearchedPlay) -> str:
    return tr("search.best-so-far", score=play.result.score, play=describe_play(play))


def describe_obstacle(level: Level, result: SearchResult) -> str:
    if result.targets is Obstacle.PROMISE_UNMET:
        return _describe_unmet_promise(level, result)
    idle = (play for play in result.plays if not play.moves and not play.knobs)
    strongest = max(idle, key=lambda play: play.median_score, default=None)
    return tr(f"search.obstacle-{result.targets}", offer=strongest.offer if strongest else "")


def _describe_unmet_promise(level: Level, result: SearchResult) -> str:
    """Name a promise that no play keeps, or else both, with the worst figures of the play that comes closest."""
    promises, written = Promises.of_level(level), written_promises(level)
    plays = [play for play in result.plays if all(night.keeps_contracts for night in play.nights)]
    if not plays:  # every run crashed
        return ""

    def worst(play: FoundPlay, name: str) -> float:
        return float(min(getattr(night, name) for night in play.nights))

    names = [name for name in written if all(worst(play, name) < getattr(promises, name) for play in plays)] or written
    closest = min(
        plays, key=lambda play: max((1 - worst(play, name)) / (1 - getattr(promises, name)) for name in names)
    )
    return tr(
        "search.obstacle-promise-unmet",
        promises=join_names([f"`{name}: {promises.texts[name]}`" for name in names]),
        figures=join_names([format_fraction(worst(closest, name)) for name in names]),
        play=describe_play(closest),
    )

"""What the command line and the editor both say about a search."""

from __future__ import annotations

from capgame.i18n import join_names, join_sentences, tr
from capgame.levels.level import Level
from capgame.lint.promises import Promises, advise_raising, weak_promises
from capgame.search.by_cause import describe_by_cause
from capgame.search.frontier import FoundPlay, SearchedPlay, SearchResult
from capgame.search.standings import best_standings
from capgame.search.targets import Obstacle
from capgame.search.writing import written_promises
from capgame.values.units import WHOLE_PPM, format_fraction, format_share


def describe_play(play: FoundPlay | SearchedPlay) -> str:
    return ", ".join([play.offer, *describe_steps(play)])


def describe_steps(play: FoundPlay | SearchedPlay) -> list[str]:
    """Return a play's knobs, what differs under some causes, and its moves."""
    knobs = [f"{name}={value}" for name, value in play.knobs]
    by_cause = describe_by_cause(play.choices) if isinstance(play, FoundPlay) else ()
    return [*knobs, *by_cause, *play.moves]


def describe_best(play: SearchedPlay) -> str:
    return tr("search.best-so-far", score=play.result.score, play=describe_play(play))


def describe_verdict(level: Level, result: SearchResult) -> str:
    """Say whether the level can be won, and whether it then passes the lint."""
    if isinstance(result.targets, Obstacle):
        return _describe_obstacle(level, result)
    reference = best_standings(level, result)[0]
    seeds = len(reference.play.nights)
    if reference.wins < seeds:
        verdict = tr("search.targets-on-most", wins=reference.wins, count=seeds)
    else:
        verdict = tr("search.targets", offers=join_names(result.targets.winning_offers))
    lint = tr("search.lint-fails", count=len(result.unmet)) if result.unmet else tr("search.lint-passes")
    return join_sentences(verdict, lint)


def describe_weak_promises(promises: Promises) -> str:
    warnings = []
    for name in weak_promises(promises):
        allowed = format_share(round((1 - getattr(promises, name)) * WHOLE_PPM))
        warnings.append(tr(f"search.weak-{name}", promise=promises.texts[name], allowed=allowed))
    return join_sentences(*warnings)


def describe_idle_win(level: Level, result: SearchResult) -> str:
    """Advise raising a weak promise of the level's own, if an offer wins under it without a move."""
    targets = result.targets
    if isinstance(targets, Obstacle) or targets.promises != Promises.of_level(level):
        return ""
    idle_winners = [play for play in result.plays if play.is_idle and targets.stars_for(play.nights[0])]
    for play in idle_winners:
        if advice := advise_raising(targets.promises, play.nights[0]):
            return tr("search.idle-wins", offer=play.offer, advice=advice)
    return ""


def describe_other_promises(result: SearchResult) -> str:
    if result.other_promises is None:
        return ""
    keys = [f"`{name}: {text}`" for name, text in result.other_promises.texts.items()]
    advice = tr("search.other-promises", promises=join_names(keys))
    return join_sentences(advice, describe_weak_promises(result.other_promises))


def _describe_obstacle(level: Level, result: SearchResult) -> str:
    if result.targets is Obstacle.PROMISE_UNMET:
        return _describe_unmet_promise(level, result)
    idle = (play for play in result.plays if play.is_idle)
    strongest = max(idle, key=lambda play: play.median_score, default=None)
    reason = tr(f"search.obstacle-{result.targets}", offer=strongest.offer if strongest else "")
    return join_sentences(tr("search.no-targets"), reason)


def _describe_unmet_promise(level: Level, result: SearchResult) -> str:
    """Name a promise that no play keeps, or else both, with the worst figures of the play that comes closest."""
    promises, written = Promises.of_level(level), written_promises(level)
    plays = [play for play in result.plays if all(night.keeps_contracts for night in play.nights)]
    if not plays:  # every run crashed
        return tr("search.no-targets")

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

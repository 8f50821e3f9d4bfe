"""What the command line and the editor both say about a search."""

from __future__ import annotations

from dataclasses import replace
from itertools import product

from capgame.authoring.lint.placement_notes import only_region, spreading_advice
from capgame.authoring.lint.promises import (
    LOWEST_PROMISE,
    PROMISE_NAMES,
    SHARES,
    THIRD_STAR_MIN,
    Promises,
    weak_promises,
)
from capgame.authoring.search.by_cause import describe_by_cause, keys_by_cause
from capgame.authoring.search.designs import design_counts
from capgame.authoring.search.edits import edit_of_targets
from capgame.authoring.search.frontier import FoundPlay, SearchedPlay, SearchResult
from capgame.authoring.search.ownership import TargetOwners
from capgame.authoring.search.standings import best_standings, has_sure_win, lacks_useful_move, objects_to_idling
from capgame.authoring.search.targets import SearchObstacle
from capgame.errors import with_advice
from capgame.i18n import join_names, join_sentences, tr
from capgame.levels.editing.found_targets import STARS, written_target_keys
from capgame.levels.level import Level
from capgame.levels.yaml.layout import read_layout
from capgame.values.units import WHOLE_PPM, format_fraction, format_share

SEARCHED_RULES = ("winnable", "plays")  # the lint's advice on these is to search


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
    if isinstance(result.targets, SearchObstacle):
        return _describe_obstacle(level, result)
    reference = best_standings(level, result)[0]
    seeds = len(reference.play.nights)
    if reference.wins < seeds:
        verdict = tr("search.targets-on-most", wins=reference.wins, count=seeds)
    else:
        verdict = tr("search.targets", offers=join_names(result.targets.winning_offers))
    lint = tr("search.lint-fails", count=len(result.unmet)) if result.unmet else tr("search.lint-passes")
    return join_sentences(verdict, lint)


def describe_effort(level: Level, result: SearchResult) -> str:
    """Say what the search tried, and what it left out that may matter."""
    sentences = []
    seed = result.seeds[0]
    if result.scenarios:
        tried = "search.made-all-runs" if result.exhausted else "search.made-runs"
        sentences.append(tr("search.by-worst", scenarios=join_names(result.scenarios)))
        sentences.append(tr(tried, count=result.runs, seed=seed))
    else:
        sentences.append(tr("search.tried-all" if result.exhausted else "search.tried", count=result.runs, seed=seed))
    designs = sum(design_counts(level).values())
    if designs and (result.scenarios or not has_sure_win(result)):
        sentences.append(tr("search.designs-tried", tried=result.designs_tried, count=designs))
    if result.scenarios and level.moves.allow and not level.drill:
        sentences.append(tr("search.same-moves"))
    return join_sentences(*sentences, tr("search.not-a-proof"))


def describe_weak_promises(promises: Promises) -> str:
    warnings = []
    for name in weak_promises(promises):
        allowed = format_share(round((1 - getattr(promises, name)) * WHOLE_PPM))
        warnings.append(tr(f"search.weak-{name}", promise=promises.texts[name], allowed=allowed))
    return join_sentences(*warnings)


def describe_idle_win(level: Level, result: SearchResult) -> str:
    """Advise raising a weak promise of the author's, so that an offer loses when left alone and another play wins."""
    targets = result.targets
    if isinstance(targets, SearchObstacle) or result.other_promises:
        return ""
    names = [name for name in weak_promises(targets.promises) if name in result.kept]
    winners = [play for play in result.plays if all(map(targets.stars_for, play.nights))]
    for name, idle in product(names, (play for play in winners if play.is_idle)):
        reached = max(getattr(night, name) for night in idle.nights)
        within_reach = max(_worst(play, name) for play in winners)
        if shares := [share for share in SHARES if reached < share < within_reach]:
            raised = replace(targets.promises, **{name: shares[0]})
            edit = edit_of_targets(level, {name: raised.texts[name]})
            return tr("search.idle-wins", offer=idle.offer, edit=edit.describe(level))
    return ""


def describe_single_region(level: Level, result: SearchResult) -> str:
    if isinstance(result.targets, SearchObstacle) or level.placement is None or level.shipped:
        return ""
    reference = result.targets.reference
    region = only_region(level.placement, dict(reference.knobs))
    if not region or keys_by_cause(reference):
        return ""
    return with_advice(tr("search.single-region", region=region), spreading_advice(level.placement, region))


def describe_other_promises(level: Level, result: SearchResult) -> str:
    if result.other_promises is None:
        return ""
    given = TargetOwners.of_level(level).given_promises
    edit = edit_of_targets(level, result.other_promises.texts_that_differ(Promises.of_level(level), given))
    return tr("search.other-promises", edit=edit.describe(level))


def describe_kept_targets(level: Level, result: SearchResult) -> str:
    """Say which of the author's targets the search would choose if they were deleted. `uptime` can't be left out."""
    values = Promises.of_level(level).texts | {STARS: str([*level.score.stars])}
    keys = written_target_keys(read_layout(level.source))
    kept = [f"`{keys[name]}: {values[name]}`" for name in result.kept if name != "uptime"]
    if not kept or isinstance(result.targets, SearchObstacle):
        return ""
    fitted = tr("search.other-stars", stars=[*result.other_stars]) if result.other_stars else ""
    return join_sentences(tr("search.kept-yours", targets=join_names(kept)), fitted)


def describe_cheap_stars(result: SearchResult) -> str:
    """Warn of a low third star. The lint's advice to raise it would put it out of the reference's reach."""
    if isinstance(result.targets, SearchObstacle) or result.targets.stars[1] >= THIRD_STAR_MIN:
        return ""
    return tr("search.cheap-stars", third=result.targets.stars[1])


def describe_findings(level: Level, result: SearchResult) -> list[str]:
    """Word the lint's findings, without its advice to search, or its rules of thumb where remedies are measured."""
    has_remedies = lacks_useful_move(level, result)
    lines = []
    for finding in result.unmet:
        is_remedied = has_remedies and (finding.rule == "lesson" or objects_to_idling(level, finding))
        happened = finding.measured if is_remedied or finding.rule in SEARCHED_RULES else finding.happened
        lines.append(f"{finding.rule}: {finding.tried}: {happened}")
    return lines


def _worst(play: FoundPlay, name: str) -> float:
    """Return a play's lowest uptime or correctness."""
    return float(min(getattr(night, name) for night in play.nights))


def _describe_obstacle(level: Level, result: SearchResult) -> str:
    if result.targets is SearchObstacle.PROMISE_UNMET:
        return _describe_unmet_promise(level, result)
    idle = (play for play in result.plays if play.is_idle)
    strongest = max(idle, key=lambda play: play.median_score, default=None)
    reason = tr(f"search.obstacle-{result.targets}", offer=strongest.offer if strongest else "")
    return join_sentences(tr("search.no-targets"), reason)


def _describe_unmet_promise(level: Level, result: SearchResult) -> str:
    """Name a promise that no play keeps, or else both, with the worst figures of the play that comes closest."""
    given = TargetOwners.of_level(level).given_promises
    promises = Promises.of_level(level)
    plays = [play for play in result.plays if all(night.keeps_contracts for night in play.nights)]
    if not plays:  # every run crashed
        return tr("search.no-targets")

    out_of_reach = [name for name in PROMISE_NAMES if all(_worst(play, name) < LOWEST_PROMISE for play in plays)]
    unmet = [name for name in PROMISE_NAMES if all(_worst(play, name) < getattr(promises, name) for play in plays)]
    names = [name for name in unmet if name in (*given, *out_of_reach)]
    if not names:  # each can be kept, but not together
        names = list(PROMISE_NAMES)
    closest = min(
        plays, key=lambda play: max((1 - _worst(play, name)) / (1 - getattr(promises, name)) for name in names)
    )
    return tr(
        "search.obstacle-promise-unmet",
        promises=join_names([f"`{name}: {promises.texts[name]}`" for name in names]),
        figures=join_names([format_fraction(_worst(closest, name)) for name in names]),
        play=describe_play(closest),
    )

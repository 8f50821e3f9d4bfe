"""Finds the decision of a run that had most to gain, by playing the night again with one decision changed."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.analyses.changes import Change, Mistake, clean_ups, find_mistake, list_changes, plays_to_try
from capgame.analyses.hindsight import needs_hindsight
from capgame.analyses.measuring import PlayTable
from capgame.analyses.plays import PlayPoint
from capgame.analyses.reruns.jobs import job
from capgame.game.runs import PlannedRun

MAX_HINDSIGHT_CHECKS = 3


async def search_for_mistake(
    table: PlayTable,
    own: PlayPoint,
    others: Sequence[PlayPoint],
    offers: tuple[str, ...],
    events_per_run: int,
    *,
    has_omission: bool,
) -> Mistake | None:
    """Return the foreseeable change with most to gain. `others` are the known plays, which `table` already has.

    If the account `has_omission`, clean-up moves are tried first, and one that gains a star ends the search.
    """
    known = (own, *others)
    run = PlannedRun(table.level, own.choices)
    changes = await table.runner.run(job(list_changes, run, offers, table.product, known)) or ()
    likely = clean_ups(changes, own) if has_omission else []
    mistake = None
    for tried in (likely, changes):
        for plays in plays_to_try(tried, own, table.points, events_per_run):
            await table.measure(plays)
        mistake = await _foreseeable_mistake(table, own, tried, known)
        if mistake and mistake.better and mistake.better.stars > own.stars:
            break
    return mistake


async def _foreseeable_mistake(
    table: PlayTable, own: PlayPoint, changes: Sequence[Change], known: Sequence[PlayPoint]
) -> Mistake | None:
    """Pass over the changes that gain only in hindsight, and after a few of those over all doubtful ones."""

    def worst_of(changes: Sequence[Change]) -> Mistake | None:
        points = {change.choices: table.points.get(change.choices) for change in changes}
        return find_mistake(changes, own, points | {point.choices: point for point in known})

    for _ in range(MAX_HINDSIGHT_CHECKS):
        mistake = worst_of(changes)
        if mistake is None or mistake.better is None or mistake.change.is_foreseeable:
            return mistake
        play = mistake.change.choices
        if await table.runner.run(job(needs_hindsight, PlannedRun(table.level, own.choices), play)) is False:
            return mistake
        changes = [change for change in changes if change.choices != play]
    return worst_of([change for change in changes if change.is_foreseeable])

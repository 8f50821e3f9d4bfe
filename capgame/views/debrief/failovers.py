"""The changes of leader that had a part in a harm, and those that the monitor declined to make."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from capgame.game.results.schema import RunResult, Takeover, WrongAnswer
from capgame.i18n import region_name, tr, tr_reason
from capgame.levels.level import Level
from capgame.moves import MoveKind
from capgame.values.declined_failover import DeclinedFailover, Obstacle
from capgame.values.units import SECOND_US, format_clock
from capgame.views.analysis.claims import (
    FailedOver,
    PromotedNobody,
    Statement,
    join_statements,
)
from capgame.views.debrief.ending import weakest_product
from capgame.views.debrief.incidents import heal_after

MIN_DECLINED_SECONDS = 2  # the sites miss a primary at slightly different times, and a lease ends soon after


def takeovers_behind(result: RunResult, answers: Sequence[WrongAnswer]) -> list[Takeover]:
    """Return the changes of leader that replaced a node which had acknowledged some of these updates."""
    nodes = {node for wrong in answers for node in wrong.nodes}
    earlier = (change for change in result.takeovers if change.at_us <= answers[-1].at_us)
    return [
        change for change in earlier if change.previous in nodes or (change.previous_stayed and change.node in nodes)
    ]


def heal_after_takeovers(night: Level, result: RunResult) -> int | None:
    """Return when the last primary could hear its predecessor again."""
    for change in result.takeovers[-1:]:
        return heal_after(night, change.at_us, (change.node, change.previous))
    return heal_after(night, 0)


def describe_failovers(night: Level, result: RunResult, changes: Sequence[Takeover]) -> str:
    """Name the latest of these changes that was automatic, or one whose old leader never stepped down."""
    if fork := next(filter(None, (_describe_fork(result, change) for change in changes)), ""):
        return fork
    automatic = [change for change in changes if change.automatic]
    change = max(
        [*automatic, *(each for each in changes if each.previous_stayed)],
        key=lambda each: (each.previous_stayed, each.at_us),
        default=None,
    )
    if change is None:
        return ""
    homes = {node: region.name for region in night.cluster.regions for node in region.nodes}
    node = change.node
    if (home := homes.get(change.node)) and home != homes.get(change.previous):
        node = tr("diagnosis.node-in", node=node, region=region_name(home))
    at = format_clock(change.at_us, tenths=False)
    return join_statements(
        Statement(
            tr(
                "diagnosis.failover" if change.automatic else "diagnosis.takeover",
                at=at,
                node=node,
                previous=change.previous,
            ),
            FailedOver(weakest_product(result), change),
        ),
        tr("diagnosis.stayed", node=change.previous) if change.previous_stayed else "",
        tr("diagnosis.failovers", count=len(automatic)) if automatic[1:] else "",
    )


def describe_declined_failover(result: RunResult, seconds: range) -> str:
    """Name what kept the monitor longest from failing over in these seconds; empty if nothing did for long."""
    groups = defaultdict[tuple[int, Obstacle, str], list[DeclinedFailover]](list)
    for decline in result.declined_failovers:
        if decline.at_us // SECOND_US in seconds:
            reign = sum(change.at_us <= decline.at_us for change in result.takeovers)
            groups[reign, decline.obstacle, decline.detail].append(decline)
    lasting = [group for group in groups.values() if _count_seconds(group) >= MIN_DECLINED_SECONDS]
    if not lasting:
        return ""
    # A site that hears too few others doesn't know what stopped those.
    longest = max(lasting, key=lambda group: (group[0].obstacle is not Obstacle.FEW_SITES, _count_seconds(group)))
    first, last = longest[0], longest[-1]
    detail = tr_reason(first.detail) if first.obstacle is Obstacle.OTHER else first.detail
    why = tr(f"diagnosis.declined-{first.obstacle}", primary=first.primary, detail=detail)
    since, until = (format_clock(decline.at_us, tenths=False) for decline in (first, last))
    claim = PromotedNobody(weakest_product(result), first.primary, first.obstacle, first.at_us, last.at_us)
    return Statement(tr("diagnosis.declined", since=since, until=until, why=why), claim)


def _count_seconds(declines: Sequence[DeclinedFailover]) -> int:
    return len({decline.at_us // SECOND_US for decline in declines})


def _describe_fork(result: RunResult, change: Takeover) -> str:
    """Name the `force` after which its members and the other nodes each had a leader; empty if there was none."""
    moves = [played for played in result.moves_done if played.move.row.sets_members and played.at_us <= change.at_us]
    if not moves or (move := moves[-1].move).verb != MoveKind.FORCE:
        return ""
    if (change.node in move.args) == (change.previous in move.args) or (
        change.node in move.args and not change.previous_stayed
    ):
        return ""
    text = tr("diagnosis.forced", move=move.text, at=format_clock(moves[-1].at_us, tenths=False))
    return Statement(text, FailedOver(weakest_product(result), change))

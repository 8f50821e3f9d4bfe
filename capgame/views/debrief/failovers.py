"""The changes of leader that had a part in a harm."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.game.results.schema import RunResult, Takeover, WrongAnswer
from capgame.i18n import region_name, tr
from capgame.levels.level import Level
from capgame.moves import MoveKind
from capgame.values.units import format_clock
from capgame.views.analysis.claims import (
    FailedOver,
    Statement,
    join_statements,
)
from capgame.views.debrief.ending import weakest_product
from capgame.views.debrief.incidents import heal_after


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

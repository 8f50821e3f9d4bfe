"""Gives a playground's cluster another shape, and says what that does to its steps, moves and knobs."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from capgame.errors import BadInput, Problem
from capgame.i18n import join_names, punctuate, region_name, tr
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.playground.cleanup import UNNAMED_LEVEL_ID, drop_invalid_plays_and_requests
from capgame.playground.fault_list import remove_fault
from capgame.playground.message_edits import follow_causes
from capgame.playground.shape import Shape
from capgame.playground.shape_keys import ShapeKeys, keys_for_shape, missing_names
from capgame.playground.state import PlaygroundState
from capgame.sim.nemesis.faults import Fault
from capgame.views.experiment.steps import Step, list_steps

LISTED_MAX = 12  # a longer list would push the map off a small screen
_FAULT_INDEX = re.compile(r"faults\[([0-9]+)\]")


class Reshaping(NamedTuple):
    text: str
    notes: tuple[str, ...]  # sentences on what was removed or has changed its meaning, the gravest first


def reshape(state: PlaygroundState, shape: Shape) -> Reshaping:
    """Return the level with this shape, and without the steps that no longer fit. Raises BadInput."""
    _check_shape(shape)
    edit = keys_for_shape(state.config, shape)
    if not edit.keys:
        return Reshaping(state.text, ())
    text = _without_unfit_faults(state.text, edit.keys)
    text = drop_invalid_plays_and_requests(replace_keys(text, edit.keys))
    after = state._replace(text=follow_causes(state.text, text))
    losses = [*_describe_lost_steps(state, after), *_describe_settings(edit), *_describe_lost_plays(state, after)]
    gone = missing_names(state.level.cluster, shape.cluster)
    if losses and gone:
        labels = [region_name(name) if name in state.config.topology.regions else name for name in gone]
        losses.insert(0, tr("shape.gone", count=len(gone), names=join_names(labels)))
    return Reshaping(after.text, (*losses, *_describe_moved_machines(state, shape)))


def _check_shape(shape: Shape) -> None:
    """The loader would refuse these too, but with advice for somebody who edits the file."""
    if not shape.replicas:
        raise BadInput(Problem("cluster", "", tr("shape.needs-replica"), tr("shape.put-down"), missing=True))
    for node in shape.cluster.resource:
        if node not in shape.cluster.nodes:
            raise BadInput(Problem(node, "", tr("shape.needs-resource"), tr("shape.put-down"), missing=True))


def _without_unfit_faults(text: str, keys: Mapping[str, Any]) -> str:
    """Remove the faults that would be invalid with `keys`. The text must stay valid meanwhile, so it lacks those."""
    while unfit := _invalid_faults(replace_keys(text, keys)):
        for index in sorted(unfit, reverse=True):
            times_us = [fault.at for fault in PlaygroundState(text).config.level.faults]
            text = remove_fault(text, index, times_us)
    return text


def _invalid_faults(text: str) -> set[int]:
    try:
        load_text(text, UNNAMED_LEVEL_ID)
    except BadInput as error:
        return {int(match[1]) for problem in error.problems if (match := _FAULT_INDEX.match(problem.thing))}
    return set()


def _describe_lost_steps(before: PlaygroundState, after: PlaygroundState) -> Iterator[str]:
    if steps := [step.label for step in _lost_steps(before.config.level, after.config.level)]:
        yield tr("shape.steps-removed", count=len(steps), steps=_list(steps))
    kept = after.past.moves
    if moves := [move.text for at, move in before.past.moves if (at, move) not in kept]:
        yield tr("shape.moves-removed", count=len(moves), moves=_list(moves))


def _lost_steps(before: Level, after: Level) -> Iterator[Step]:
    """Yield the requests and faults that only `before` has. A fault's time may have been fixed, so it is ignored."""
    remaining: Counter[object] = Counter(after.requests)
    remaining.update((fault.word, fault.target) for fault in after.faults)
    for step in list_steps(before):
        if step.ends:
            continue
        event = step.event
        key = (event.word, event.target) if isinstance(event, Fault) else event
        remaining[key] -= 1
        if remaining[key] < 0:
            yield step


def _describe_settings(edit: ShapeKeys) -> Iterator[str]:
    for change in dict.fromkeys(edit.knobs):
        yield tr("shape.knob-changed", offer=change.offer, knob=change.knob, before=change.before, after=change.after)
    if edit.adjusted:
        yield tr("shape.keys-adjusted", keys=join_names([f"cluster.{key}" for key in edit.adjusted]))


def _describe_lost_plays(before: PlaygroundState, after: PlaygroundState) -> Iterator[str]:
    kept = [play.name for play in after.level.plays]
    if plays := [play.name for play in before.level.plays if play.name not in kept]:
        yield tr("shape.plays-removed", count=len(plays), plays=_list(plays))
    if endings := len(before.level.debrief.endings) - len(after.level.debrief.endings):
        yield punctuate("{}.", tr("lesson.endings-gone", count=endings))


def _describe_moved_machines(state: PlaygroundState, shape: Shape) -> Iterator[str]:
    """Say where the steps now act. Without steps or moves, the map says it all."""
    cluster = state.level.cluster
    kept = [node for node in cluster.nodes if node in shape.cluster.nodes]
    moved = [node for node in kept if cluster.region_of(node) != shape.cluster.region_of(node)]
    if not moved or not (list_steps(state.level) or state.moves):
        return
    for node in moved:
        old = region_name(cluster.region_of(node))
        yield tr("placement.relocated", node=node, old=old, new=region_name(shape.cluster.region_of(node)))
    yield tr("shape.steps-follow")


def _list(labels: list[str]) -> str:
    """Join labels with semicolons, because they may have commas of their own."""
    if len(labels) > LISTED_MAX:
        labels = [*labels[:LISTED_MAX], tr("shape.more", count=len(labels) - LISTED_MAX)]
    return punctuate("; ".join(["{}"] * len(labels)), *labels)

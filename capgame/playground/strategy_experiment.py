"""A short experiment that shows one of a level's offers at work: an update, a cut, both sides, and the heal."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import count

from capgame.game.config import RunConfig, build_geography, build_workload
from capgame.i18n import join_sentences, tr
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.level import Level
from capgame.playground.cluster_form import NEW_PLAYGROUND, level_text_from_form, node_names
from capgame.playground.pacing import AFTER_FAULT_US, AFTER_REPAIR_US, AFTER_REQUEST_US, FIRST_STEP_US
from capgame.playground.state import PlaygroundState
from capgame.sim.workloads.base import ArgumentKind, Workload
from capgame.strategies.knob import NodeName, Shares
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import format_duration
from capgame.views.briefing.cards import strategy_card
from capgame.views.experiment.builder import list_buttons
from capgame.views.wording.values import DEFAULT_KEY

_STAND_INS = 2  # nodes beyond a key's replicas, so that a sloppy quorum has somewhere to go


def strategy_experiment(offered: RunConfig) -> str:
    """Return its text. It has the offer's knobs and the level's kind of data, unit and model. Raises BadInput."""
    strategy, machines = offered.strategy, _machines(offered)
    knobs = {
        name: knob.show(offered.knobs[name])
        for name, knob in strategy.knobs.items()
        if knob.needs in ("", "monitor", "locks") and not isinstance(knob, NodeName | Shares)  # those name machines
    }
    data = {"workload": offered.level.workload.kind, "model": offered.level.score.model}
    text = level_text_from_form({**knobs, **NEW_PLAYGROUND, **data, "strategy": strategy.id, "machines": machines})
    level, nodes = PlaygroundState(text).level, node_names(machines)
    workload = build_workload(level)
    updates, read = _updates(workload), _read(workload)
    first = next(updates)

    near, far = level.cluster.regions[0].nodes, nodes[-1]
    apart = [(near[1], next(updates), "near"), (far, read, "far-read"), (far, next(updates), "far")]
    if workload.reader.limit:
        apart.append((far, next(updates), "far-again"))
    cut_at = FIRST_STEP_US + AFTER_REQUEST_US
    *times, heal_at = (cut_at + AFTER_FAULT_US + index * AFTER_REQUEST_US for index in range(len(apart) + 1))
    steps = [(near[0], first, "first"), *apart, (far, read, "last")]
    requests = [
        {"at": format_duration(at), "to": node, **request, "say": tr(f"experiment.tour-{caption}")}
        for at, (node, request, caption) in zip((FIRST_STEP_US, *times, heal_at + AFTER_REPAIR_US), steps, strict=True)
        if request
    ]
    cut = {"at": format_duration(cut_at), "for": format_duration(heal_at - cut_at), "cut": "us | eu"}
    cut |= {"say": tr("experiment.tour-cut"), "say-end": tr("experiment.tour-heal")}
    texts = {"title": tr("experiment.tour-title"), "story": _story(offered)}
    return replace_keys(text, {**texts, "unit": _unit(offered.level), "faults": [cut], "requests": requests})


def _unit(level: Level) -> dict[str, str] | None:
    """Return the keys of the unit that this product's workload counts, or None if it has none."""
    for unit in level.units:
        if unit.applies_to(level.workload.kind):
            keys = {"one": unit.one, "many": unit.many, "article": unit.article, "measure": unit.measure}
            return {key: word for key, word in keys.items() if word}
    return None


def _story(offered: RunConfig) -> str:
    """Say how the offer works, and then cite its papers. The steps show what it does in a partition."""
    description, paper = strategy_card(offered).description, offered.strategy.paper
    sentences = dict.fromkeys((description.summary, description.healthy))  # equal for a user's strategy
    explanation = join_sentences(*sentences) or tr("experiment.tour-story")
    return join_sentences(explanation, tr("experiment.tour-paper", paper=paper) if paper else "")


def _machines(offered: RunConfig) -> str:
    """Return the fewest that show the mechanism, with a majority in the first region."""
    replicas, total = offered.knobs.get("n"), 3
    if isinstance(replicas, int):
        total = max(total, replicas, min(len(build_geography(offered.level).copies), replicas + _STAND_INS))
    return f"{total - (total - 1) // 2}+{(total - 1) // 2}"


def _key(workload: Workload) -> str:
    return (*workload.stocks, DEFAULT_KEY)[0]


def _read(workload: Workload) -> dict[str, str]:
    """Empty if the workload has none."""
    reads = (button.operation for button in list_buttons(workload) if button.operation in READ_OPERATIONS)
    return next(({"op": name, "key": _key(workload)} for name in reads), {})


def _updates(workload: Workload) -> Iterator[dict[str, str]]:
    """A stock covers three of them, but not the fourth."""
    operation = list_buttons(workload)[0].operation
    kind, amount = workload.arguments.get(operation), max(1, (workload.reader.capacity or 0) * 3 // 10)
    for number in count(1):
        value = {} if kind is None else {"value": str(amount if kind is ArgumentKind.AMOUNT else number)}
        yield {"op": operation, "key": _key(workload), **value}

"""Checks a named mechanism without the strategies' sightings: from the level, the history, and replays that cure it.

A mechanism must be possible in the run. If it has a cure, a replay with the cure must lose a quarter of the harm,
either on the night as it was, or once the rival explanations have been removed, since they can hide the effect. If it
has none, a quarter of the harm must survive the removal of its rivals.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import NamedTuple

from capgame.checkers.history.operation import OK
from capgame.levels.nights import draw_night, freeze_night
from capgame.values.sequential import READ_OPERATIONS, Register
from tests.oracle.truth import Truth


class Scene:
    """The service that an item is about, and its wrong answers."""

    def __init__(self, item, night):
        self.node, self.moves = item.reason.nodes[0], [move.text for move in night.result.moves_done]
        self.service = Truth(night.run.judged).service(item.product)
        self.faults = night.run.judged.nemesis.begun
        self.operations = self.service.judge.history.operations
        self.kinds = {anomaly.kind for anomaly in item.anomalies}
        self.anomalies = [each.anomaly for each in self.service.judge.charges if each.anomaly.kind in self.kinds]
        self.wrong = [self.operations[anomaly.operations[0] - 1] for anomaly in self.anomalies if anomaly.operations]
        self.strategy = self.service.config.strategy.id

    def values(self, name):
        """Return every value that a knob had; none if the strategy lacks it."""
        setting = self.service.config
        tuned = [move.split()[2] for move in self.moves if move.startswith(f"tune {setting.begins}{name} ")]
        knob = setting.strategy.knobs.get(name)
        return [] if knob is None else [setting.knobs[name], *map(knob.parse, tuned)]

    @property
    def replicas(self):
        return min(*self.values("n"), len(self.service.cluster.copies))

    def acted_when_replaced(self, operations):
        """Return whether the node answered one of these after another node had taken over, or in a later epoch."""
        later = [each for each in self.service.cluster.takeovers[1:] if each.node != self.node]
        return any(op.node == self.node and op.ended >= each.at for op in operations for each in later)

    @property
    def updates(self):
        return [op for op in self.operations if op.f not in READ_OPERATIONS and op.completion is OK]


def with_knobs(**knobs):
    def cure(level, choices):
        def preset(offer):
            return replace(offer, presets=tuple((dict(offer.presets) | knobs).items()))

        def is_kept(line):
            return not any(f"tune {name} " in line for name in knobs)

        offers = tuple(preset(offer) if offer.name == choices.offer else offer for offer in level.offers)
        planned = tuple(pair for pair in choices.knobs if pair[0] not in knobs)
        return replace(level, offers=offers), replace(
            choices, knobs=planned, moves=tuple(filter(is_kept, choices.moves))
        )

    return cure


def true_clocks(level, choices):
    """Keep the faults, without their effect, so that the same pages ring."""
    faults = (replace(f, options=(("jump", 0),)) if f.word == "clock" else f for f in level.faults)
    return replace(level, faults=tuple(faults)), choices


def honest_disks(level, choices):
    faults = (replace(f, options=tuple(pair for pair in f.options if pair[0] != "disk")) for f in level.faults)
    moves = (line.replace(" replace ", " restart ") for line in choices.moves)
    allowed = replace(level.moves, allow=(*level.moves.allow, "restart"))
    return replace(level, faults=tuple(faults), moves=allowed), replace(choices, moves=tuple(moves))


def no_retries(level, choices):
    return replace(level, workload=replace(level.workload, retry=0)), choices


def no_stale_mode(level, choices):
    return level, replace(choices, moves=tuple(line for line in choices.moves if not line.endswith(" stale")))


def overlapping_quorums(level, choices):
    offer = next(offer for offer in level.offers if offer.name == choices.offer)
    return with_knobs(r=dict(offer.presets).get("n", "3"), sloppy="off")(level, choices)


def _missed_unfinished_write(scene):
    """Some read returned older data than an earlier read, whose write was not acknowledged by then."""
    writes_back = scene.strategy == "majority" and all(scene.values("write-back"))
    for anomaly in () if writes_back else scene.anomalies:
        late, *earlier = (scene.operations[number - 1] for number in anomaly.operations)
        seen = [op.value for op in earlier if op.f in READ_OPERATIONS]
        writes = [op for op in scene.operations if op.f not in READ_OPERATIONS and op.key == late.key]
        if any(op.value in seen and (op.completion is not OK or op.ended > late.at) for op in writes):
            return True
    return False


def _read_failed_write(scene):
    """A read in some proof returned a value that only an unconfirmed write had."""
    written = {(op.key, op.value) for op in scene.operations if op.f not in READ_OPERATIONS}
    unconfirmed = written - {(op.key, op.value) for op in scene.updates}
    involved = [scene.operations[number - 1] for anomaly in scene.anomalies for number in anomaly.operations]
    return any(op.f in READ_OPERATIONS and (op.key, op.value) in unconfirmed for op in involved)


def _left_the_chain(scene):
    """A chain has a new epoch without a new head."""
    epochs = [status.epoch for status in scene.service.statuses().values()]
    return scene.strategy == "chain" and max(epochs) > 1 and any(op.node == scene.node for op in scene.wrong)


def _lost_disk(scene):
    crashes = [f for f in scene.faults if scene.node in f.crashed_nodes]
    lied = any(f.fault.word == "lose-sync" and scene.node in f.machines for f in scene.faults)
    lost = any(f.fault.disk_fate == "wipe" or (lied and f.fault.disk_fate == "lose") for f in crashes)
    return lost or f"replace {scene.node}" in scene.moves


class Case(NamedTuple):
    is_possible: Callable
    cure: Callable | None = None
    rivals: tuple = (true_clocks, honest_disks, no_retries)


CASES = {
    "no-overlap": Case(lambda s: min(s.values("r")) + min(s.values("w")) <= s.replicas, overlapping_quorums),
    "stand-ins": Case(
        lambda s: any(s.values("sloppy")) and max(s.values("r")) + max(s.values("w")) > s.replicas,
        with_knobs(sloppy="off"),
    ),
    "no-write-back": Case(_missed_unfinished_write, rivals=()),
    "failed-writes": Case(_read_failed_write, rivals=()),
    "skewed-timestamps": Case(lambda s: any(f.wrong_clock_nodes for f in s.faults), true_clocks),
    "outlived-lease": Case(
        lambda s: s.strategy == "chain" or "lease" in s.values("reads") or "directory" in s.values("lease"), true_clocks
    ),
    "deposed-reader": Case(lambda s: s.acted_when_replaced(s.wrong) or _left_the_chain(s), rivals=()),
    "lossy-failover": Case(
        lambda s: any(each.node == s.node for each in s.service.cluster.takeovers[1:]), with_knobs(replication="sync")
    ),
    "async-fallback": Case(
        lambda s: "semi-sync" in s.values("replication") and s.values("fallback") != ["off"], with_knobs(fallback="off")
    ),
    "not-persisted": Case(lambda s: "snapshot" in s.values("persistence"), with_knobs(persistence="fsync")),
    "two-leaders": Case(lambda s: s.acted_when_replaced(s.updates), rivals=()),
    "lost-disk": Case(_lost_disk, honest_disks),
    "repeated-retry": Case(lambda s: any(op.attempts > 1 for op in s.operations), no_retries),
    "overwritten": Case(lambda s: not isinstance(s.service.cluster.sequential, Register)),
    "merged-siblings": Case(lambda s: "siblings" in s.values("conflict")),
    "overdrawn-share": Case(lambda s: any(s.values("stand-in-limit")), with_knobs(**{"stand-in-limit": "0"})),
    "uncoordinated": Case(lambda s: len({op.node for op in s.updates}) > 1),
    "own-copy": Case(
        lambda s: s.strategy in ("crdt", "escrow", "causal") or "nearest" in s.values("reads"),
        rivals=(true_clocks, no_retries),
    ),
    "stale-mode": Case(lambda s: f"reads {s.node} stale" in s.moves, no_stale_mode),
}


def mechanism_at_work(item, night):
    case, scene = CASES[item.reason.name], Scene(item, night)
    if not case.is_possible(scene):
        yield "that was not possible in this run"
        return
    if night.level.products:
        return  # the cures change a level's own offers and workload

    def harm(*cures):
        level, choices = freeze_night(draw_night(night.level, night.result.seed)), night.choices
        for cure in cures:
            level, choices = cure(level, choices)
        return sum(answer.kind in scene.kinds for answer in choices.run(level, traced=False).result.anomalies)

    total = len(scene.anomalies)
    rivals = [cure for cure in case.rivals if cure is not case.cure]
    if case.cure is None:
        if rivals and 4 * (left := harm(*rivals)) < total:
            yield f"only {left} of {total} wrong answers remain without bad clocks, disks and retries"
    elif 4 * (cured := harm(case.cure)) > 3 * total:
        alone = harm(*rivals)
        if not alone or 4 * harm(*rivals, case.cure) > 3 * alone:
            yield f"{cured} of {total} wrong answers remain with the cure, and {alone} without the rival explanations"

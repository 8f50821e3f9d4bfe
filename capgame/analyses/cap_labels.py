"""The CAP label of a finished run: its offer's label, if that held from start to end, and otherwise neither."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from capgame.game.config import RunConfig, build_geography, build_workload
from capgame.game.results.schema import ProductResult, RunResult
from capgame.sim.moves import Move, MoveKind
from capgame.sim.moves.verbs import MoveTrait
from capgame.sim.nemesis.kinds import WIPE
from capgame.strategies.cap import CapLabel, cap_label

STRICT_MODELS = ("linearizable", "invariant")  # under these a stale read is a wrong answer


def run_label(config: RunConfig, result: RunResult) -> CapLabel:
    """Return the label of one product's run. A run can lose its offer's label, but never gain another."""
    label = offer_label(config)
    judged = next((entry for entry in result.products if entry.name == config.product), result)
    moves = [played.move for played in result.moves_done]
    if any(offer_label(tuned) is not label for tuned in _tuned_settings(config, moves)):
        return CapLabel.NEITHER
    if label is CapLabel.CP and not _stayed_linearizable(config, judged, moves):
        return CapLabel.NEITHER
    if label is CapLabel.AP and not _stayed_available(judged, moves):
        return CapLabel.NEITHER
    return label


def _tuned_settings(config: RunConfig, moves: Sequence[Move]) -> Iterator[RunConfig]:
    """Yield the configuration after each `tune` of this product."""
    for name, text in filter(None, (move.knob_change for move in moves)):
        if name.startswith(config.begins):
            knob = config.strategy.knobs[name.removeprefix(config.begins)]
            config = replace(config, knobs={**config.knobs, knob.name: knob.parse(text)})
            yield config


def _stayed_linearizable(config: RunConfig, judged: RunResult | ProductResult, moves: Sequence[Move]) -> bool:
    """Under a weak model the checker does not report stale reads, so only the strategy's own guarantee counts."""
    reads_stale = any(move.verb == MoveKind.READS and move.args[1] == "stale" for move in moves)
    if judged.anomalies or (reads_stale and MoveKind.READS in config.strategy.verbs):
        return False
    level = config.level
    workload = build_workload(level)
    if workload.checked_as(level.score.model) in STRICT_MODELS:
        return True
    events = [
        *(move.verb for move in moves),
        *(fault.word for fault in level.effective_faults),
        *(WIPE for fault in level.effective_faults if fault.wipes_disk),
        *(["retry"] if level.workload.retry else []),
    ]
    settings = (config, *_tuned_settings(config, moves))
    return not any(word in events for each in settings for word in each.strategy.voids(each.knobs, workload.sequential))


def _stayed_available(judged: RunResult | ProductResult, moves: Sequence[Move]) -> bool:
    """A timeout does not count against availability, which has no deadline. An error does."""
    got_errors = any(cause.cause != cause.fate.value for cause in judged.refusals)
    return not got_errors and not any(move.row.has_trait(MoveTrait.REFUSES_REQUESTS) for move in moves)


def offer_label(config: RunConfig) -> CapLabel:
    """Return the label of one product's configuration, at its knob values."""
    level = config.level
    return cap_label(config.strategy, build_geography(level), config.knobs, build_workload(level).sequential)

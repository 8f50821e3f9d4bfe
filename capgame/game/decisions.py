"""Words a run's decisions as the choice page does: the strategy, each setting and each move."""

from __future__ import annotations

from collections.abc import Mapping

from capgame.game.config import configure_run
from capgame.game.runs import ScoredRun
from capgame.game.settings import knob_settings
from capgame.i18n import tr, tr_prose
from capgame.levels.level import Level
from capgame.levels.sections.display import VALUE_PLACEHOLDER
from capgame.values.units import format_clock


def describe_decisions(run: ScoredRun) -> list[str]:
    """Return the offer, each setting of the plan, and each move that took effect, or a drill's whole runbook."""
    if run.result.scenarios:
        return [run.result.offer, *describe_settings(run).values(), *run.result.runbook]
    moves = (describe_timed_move(move.text, move.at_us) for move in run.result.moves_done)
    return [run.result.offer, *describe_settings(run).values(), *moves]


def describe_settings(run: ScoredRun) -> dict[str, str]:
    """Return each setting of the plan, by its knob. A value that the choice page doesn't offer is marked."""
    knobs = run.plan_knobs
    unoffered = unoffered_knobs(run.level, run.result.offer, knobs)
    settings = {name: describe_knob(run.level, name, value) for name, value in knobs.items() if value}
    return {
        name: tr("whatif.not-offered", setting=text) if name in unoffered else text for name, text in settings.items()
    }


def unoffered_knobs(level: Level, offer: str, knobs: Mapping[str, str]) -> list[str]:
    """Return the names of the knobs whose values can't be chosen on the choice page."""
    config = configure_run(level, offer=offer)
    return [name for name, value in knobs.items() if value and value not in knob_settings(config, name)]


def describe_setting(level: Level, knob: str, value: str) -> str:
    """Return the level's own sentence for a knob at this value, or "" if it has none."""
    setting = level.show.setting(knob) if level.show else None
    return tr_prose(setting.say).replace(VALUE_PLACEHOLDER, value) if setting else ""


def describe_knob(level: Level, knob: str, value: str) -> str:
    return describe_setting(level, knob, value) or f"{knob} {value}"


def describe_timed_move(text: str, at_us: int) -> str:
    return tr("balance.move-at", move=text, at=format_clock(at_us, tenths=False))

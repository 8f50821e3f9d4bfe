"""Ends a sweep's report: what it left untried, which design is best, and how to run or keep that design."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from textwrap import indent
from typing import Any

from capgame.cli.output import print_message
from capgame.cli.sweep_table import short_value, unswept_roles
from capgame.errors import BadInput
from capgame.game.runs import PlannedRun
from capgame.game.shell_commands import command_for_planned_run
from capgame.game.sweep.knob_values import ALL
from capgame.game.sweep.plan import SweepPlan, SweepPoint
from capgame.game.sweep.ranking import DesignRuns
from capgame.i18n import join_names, tr
from capgame.levels.loader import load_text
from capgame.levels.scenarios import scenario_names
from capgame.runtime import shell

PLAY_NAME = "our design"
PLAY_CLAIM = "outcome is won"
CODE_MARGIN = "    "


def print_advice(plan: SweepPlan, ranked: Sequence[DesignRuns], shared: Sequence[str], *, can_be_play: bool) -> None:
    """Print what follows the table. `shared` has the arguments that name the level in a command.

    `can_be_play` is false if the runs depend on options that a play in the level's file can't state.
    """
    if suggestions := list(_suggest_options(plan, ranked)):
        print_message("\n".join(["", *suggestions]))
    best = ranked[0]
    if not plan.seeks_best or best.rank is None:
        return
    lines = ["", _describe_best(plan, ranked), *_show_command(plan, best, shared)]
    if can_be_play and (text := _format_play(plan, best)):
        command = shell.join(["pytest", shell.as_operand(plan.level.path)])
        lines += [tr("sweep.keep-it", command=command), indent(text, CODE_MARGIN)]
    print_message("\n".join(lines))


def suggest_roles(plan: SweepPlan) -> str:
    """Return how to try every leader too, or "" if a search of placements leaves out none."""
    roles = unswept_roles(plan)
    if not roles:
        return ""
    return tr("sweep.try-roles", options=" ".join(f"--knob {role}={ALL}" for role in roles))


def describe_knobs(point: SweepPoint) -> list[str]:
    return [f"{name}={short_value(point.level, name, value)}" for name, value in point.chosen.items()]


def repeat_command(plan: SweepPlan, point: SweepPoint, shared: Sequence[str]) -> str:
    """Return the `run` command for a point, or a `sweep` that ends with it if `run` may not set its knobs."""
    level = plan.level
    if point.chosen.keys() <= set(load_text(level.source, level.path).plan_knobs):
        return command_for_planned_run(PlannedRun(level, point.choices), shared)
    words = ["capgame", "sweep", *shared, "--strategies", point.offer, "--seeds", str(plan.seeds.index(point.seed) + 1)]
    if point.cause:
        words += ["--cause", point.cause]
    for name, value in point.choices.knobs:
        words += ["--knob", f"{name}={value}"]
    for move in point.moves:
        words += ["--move", move]
    return shell.join(words)


def _describe_best(plan: SweepPlan, ranked: Sequence[DesignRuns]) -> str:
    best = ranked[0]
    is_finished = sum(len(design.results) for design in ranked) == len(plan.points)
    description = ", ".join([" / ".join(best.offers), *describe_knobs(best.worst_point)])
    if plan.scenarios and not plan.has_every_scenario:
        description = tr("sweep.design-under", design=description, causes=join_names(plan.scenarios))
    return tr(
        "sweep.best" if is_finished else "sweep.best-so-far",
        design=description,
        won=best.wins,
        runs=len(best.results),
        score=best.worst.score,
    )


def _suggest_options(plan: SweepPlan, ranked: Sequence[DesignRuns]) -> Iterator[str]:
    """Name the options without which another design may be better."""
    if advice := suggest_roles(plan):
        yield advice
    if len(ranked) == 1:
        return
    if not plan.scenarios and scenario_names(plan.level):
        yield tr("sweep.try-causes")
    if plan.scenarios and not plan.has_every_scenario:
        yield tr("sweep.try-other-causes")
    if plan.scenarios and plan.request.seeds is None:
        yield tr("sweep.try-seeds")


def _show_command(plan: SweepPlan, best: DesignRuns, shared: Sequence[str]) -> Iterator[str]:
    point = best.worst_point
    if plan.level.drill and plan.has_every_scenario:
        point = replace(point, cause="", moves=plan.request.written_moves)
        yield tr("sweep.run-it")
    else:
        yield tr("sweep.run-worst")
    yield CODE_MARGIN + repeat_command(plan, point, shared)


def _format_play(plan: SweepPlan, best: DesignRuns) -> str:
    """Return the keys that make a winning design a test of every scenario, or "" if the level can't take them."""
    from capgame.levels.editing.draft import LevelDraft  # imported late: most sweeps write no YAML
    from capgame.levels.yaml.editor import edit_yaml

    level = plan.level
    is_own_file = not level.shipped and level.path != "stdin"
    if not (is_own_file and plan.has_every_scenario and best.worst.won):
        return ""
    moves = plan.request.written_moves
    keys: dict[str, Any] = {}
    if scenario_names(level) and not level.drill:
        if moves or plan.request.play:  # a drill has other rules for moves, and one design for all causes
            return ""
        keys["drill"] = "on"
    point = best.worst_point
    knobs = {name: short_value(level, name, value) for name, value in point.choices.knobs}
    play = {"name": PLAY_NAME, "strategy": point.offer, "knobs": knobs, "moves": list(moves), "expect": [PLAY_CLAIM]}
    play = {key: value for key, value in play.items() if value}
    try:
        draft = LevelDraft.of(level)
        others = [other for other in draft.items("plays") if other.get("name") != PLAY_NAME]
        draft.reloaded(**keys, plays=[*others, play])
    except BadInput:  # the plan may not open a swept knob, for example
        return ""
    return edit_yaml("plays: []\n", {**keys, "plays": [play]}).rstrip()

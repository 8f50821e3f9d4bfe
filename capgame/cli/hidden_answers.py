"""The flags that say whether a shared run of somebody's own level includes its solutions and comments."""

from __future__ import annotations

import argparse

from capgame.cli.arguments import CliArgument
from capgame.cli.output import print_error
from capgame.errors import BadInput, Problem
from capgame.i18n import tr, tr_lazy
from capgame.levels.level import Level

INCLUDE_ANSWERS = CliArgument("--include-answers", tr_lazy("answers.usage-include"))
HIDE_ANSWERS = CliArgument("--hide-answers", tr_lazy("answers.usage"), listed=False)
ANSWER_FLAGS = (INCLUDE_ANSWERS, HIDE_ANSWERS)


def check_answer_flags(options: argparse.Namespace, *, shares_level: bool, advice: str) -> None:
    """Raise BadInput if both flags are given, or if one is although the command writes nothing that holds a level."""
    if options.include_answers and options.hide_answers:
        expected = tr("cli.with", other=INCLUDE_ANSWERS.name)
        raise BadInput(Problem(HIDE_ANSWERS.name, "", expected, tr("cli.leave-one-out")))
    for flag in ANSWER_FLAGS:
        if getattr(options, flag.dest) and not shares_level:
            raise BadInput(Problem(flag.name, "", tr("answers.needs-output"), advice, missing=True))


def level_to_share(level: Level, options: argparse.Namespace) -> Level:
    """Return the level as a replay, a code or a report is to hold it. For a shipped level a flag gets a note."""
    if level.shipped:
        if options.include_answers or options.hide_answers:
            print_error(tr("answers.shipped", level=level.id))
        return level
    from capgame.levels.answers import without_answers  # `run` doesn't need the YAML writer otherwise

    return level if options.include_answers else without_answers(level)

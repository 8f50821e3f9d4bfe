"""The flag `--hide-answers`, with which a command shares a run of somebody's own level without its solutions."""

from __future__ import annotations

import argparse

from capgame.cli.arguments import CliArgument
from capgame.cli.output import print_error
from capgame.errors import BadInput, Problem
from capgame.i18n import tr, tr_lazy
from capgame.levels.level import Level

HIDE_ANSWERS = CliArgument("--hide-answers", tr_lazy("answers.usage"))


def refuse_unused_flag(options: argparse.Namespace, advice: str) -> None:
    """Raise BadInput if the flag is given. Call this when the command will write nothing that holds a level."""
    if options.hide_answers:
        raise BadInput(Problem("--hide-answers", "", tr("answers.needs-output"), advice, missing=True))


def level_to_share(level: Level, options: argparse.Namespace) -> Level:
    """Return the level as a replay, a code or a report is to hold it. Say so if the flag has nothing to hide."""
    if not options.hide_answers:
        return level
    from capgame.levels.answers import without_answers  # `run` doesn't need the YAML writer otherwise

    if level.shipped:
        print_error(tr("answers.shipped", level=level.id))
    return without_answers(level)

"""`capgame tutorial`: show the first launch's tutorial again."""

from __future__ import annotations

import argparse

from capgame.cli import arguments
from capgame.cli.arguments import CliCommand
from capgame.cli.terminal import open_game

TUTORIAL_ARGUMENTS = (arguments.SAVES, arguments.LEVELS, arguments.LOAD, arguments.INK)
TUTORIAL_EXAMPLES = ("capgame tutorial",)


def run_tutorial(options: argparse.Namespace) -> int:
    return open_game(options, tutorial=True)


TUTORIAL_COMMAND = CliCommand(TUTORIAL_ARGUMENTS, TUTORIAL_EXAMPLES, run_tutorial)

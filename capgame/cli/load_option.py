"""`--load FILE.py`. A command only declares `arguments.LOAD`; the files are loaded before it runs."""

from __future__ import annotations

import argparse

from capgame.cli.output import print_error
from capgame.i18n import tr


def apply_load_option(options: argparse.Namespace) -> argparse.Namespace:
    """Execute the `--load` files, and return the options with their strategies' names as `user_strategies`."""
    names: list[str] = []
    for path in getattr(options, "load", ()):
        from capgame.strategies.user_strategies import load_strategies  # most commands need no strategy

        print_error(tr("cli.load-runs", path=path))
        names += load_strategies(path)
    return argparse.Namespace(**vars(options), user_strategies=tuple(dict.fromkeys(names)))

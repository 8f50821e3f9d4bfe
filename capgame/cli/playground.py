"""`capgame playground`: a cluster of your own, to break and mend; what was built is saved as a level."""

from __future__ import annotations

import argparse
from collections.abc import Callable, Sequence
from functools import partial

from capgame.cli import arguments
from capgame.cli.arguments import Argument, Command
from capgame.cli.play import ink_named, on_terminal
from capgame.cli.run_options import LOAD, loaded, offering
from capgame.errors import BadInput, Problem, nearest
from capgame.levels.catalogue import find
from capgame.playground.cluster_form import begin
from capgame.strategies import STRATEGIES
from capgame.words import later, say

PLAYGROUND_ARGUMENTS = (
    Argument("LEVEL", later("usage.playground-level"), optional=True),
    Argument("--strategy", later("usage.playground-strategy"), "S"),
    LOAD,
    arguments.SAVES,
    arguments.INK,
)
PLAYGROUND_EXAMPLES = ("capgame playground", "capgame playground --strategy quorum")


def playground_act(options: argparse.Namespace) -> int:
    ink, text = ink_named(options.ink), _text(options.level, options.strategy, loaded(options))

    def load() -> Callable[[], int]:
        from capgame.tui.workbench import build

        return partial(build, text, saves=options.saves, ink=ink)

    return on_terminal(load)


def _text(level: str | None, strategy: str | None, own: Sequence[str]) -> str:
    """What it begins with; nothing: with the form. `own` are strategies that were loaded."""
    if level is None and own:
        strategy = strategy or own[0]
    if strategy is None:
        return offering(find(level), own).source if level else ""
    if level is not None:
        raise BadInput(Problem("--strategy", strategy, say("cli.with-level"), say("cli.playground-advice")))
    if strategy not in STRATEGIES:
        raise BadInput(Problem("--strategy", strategy, say("cli.a-strategy"), nearest(strategy, STRATEGIES)))
    return begin({"strategy": strategy})


PLAYGROUND_COMMAND = Command(PLAYGROUND_ARGUMENTS, PLAYGROUND_EXAMPLES, playground_act)

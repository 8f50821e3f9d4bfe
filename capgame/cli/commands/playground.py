"""`capgame playground`: build a cluster, break it and repair it. The result can be saved as a level."""

from __future__ import annotations

import argparse
import os
from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial

from capgame.api.levels import with_user_strategies
from capgame.cli import arguments
from capgame.cli.arguments import CliArgument, CliCommand
from capgame.cli.run_options import real_backend
from capgame.cli.terminal import parse_ink, run_on_terminal
from capgame.errors import BadInput, Problem, suggest_name
from capgame.game.config import find_offer
from capgame.game.real import check_supported, choose_offer, find_backend, find_program
from capgame.i18n import tr, tr_lazy
from capgame.levels.catalogue import find_level
from capgame.playground import cluster_form
from capgame.records.share_code import contains_code
from capgame.strategies import STRATEGIES

PLAYGROUND_ARGUMENTS = (
    CliArgument("LEVEL", tr_lazy("usage.playground-level"), optional=True),
    CliArgument("--strategy", tr_lazy("usage.playground-strategy"), "S"),
    arguments.LOAD,
    arguments.BACKEND,
    arguments.SAVES,
    arguments.INK,
)
PLAYGROUND_EXAMPLES = ("capgame playground", "capgame playground --strategy quorum")
REAL_SHIFT_LENGTH = "5m"  # real servers cannot be paused, so exploring takes more of the clock


def run_playground(options: argparse.Namespace) -> int:
    if options.level and contains_code(options.level) and not os.path.lexists(options.level):
        for flag, value in (("--strategy", options.strategy), ("--backend", real_backend(options))):
            if value:
                raise BadInput(Problem(flag, value, tr("cli.with-code"), tr("cli.with-code-advice")))
        return open_shared_playground(options, options.level)
    ink = parse_ink(options.ink)
    text = _initial_level_text(options.level, options.strategy, options.user_strategies)
    if backend := real_backend(options):
        return _run_on_servers(options, backend, text, ink)

    def load() -> Callable[[], int]:
        from capgame.tui.app.launch import launch_playground

        return partial(launch_playground, text, saves=options.saves, ink=ink)

    return run_on_terminal(load)


def open_shared_playground(options: argparse.Namespace, code: str, name: str = "code") -> int:
    """`name` stands for the code in messages."""
    from capgame.playground.codes import decode_playground

    state, ink = decode_playground(code, name), parse_ink(options.ink)

    def load() -> Callable[[], int]:
        from capgame.tui.app.launch import launch_shared_playground

        return partial(launch_shared_playground, state, saves=options.saves, ink=ink)

    return run_on_terminal(load, tr("cli.no-terminal-for-playground"))


def _run_on_servers(options: argparse.Namespace, backend: str, text: str, ink: str) -> int:
    """Open the playground on real servers. Anything unsupported or missing is reported first."""
    from capgame.playground.opening import playground_text
    from capgame.playground.state import PlaygroundState

    if options.level:
        text = _with_supported_offer_first(playground_text(text), backend)
    else:
        strategy = PlaygroundState(text).level.offers[0].strategy if text else find_backend(backend).strategy
        text = cluster_form.level_text_from_form({"strategy": strategy, "length": REAL_SHIFT_LENGTH})
    check_supported(PlaygroundState(text).config, backend)
    find_program(backend)

    def load() -> Callable[[], int]:
        from capgame.tui.app.launch import launch_real_playground

        return partial(launch_real_playground, text, backend, saves=options.saves, ink=ink)

    return run_on_terminal(load)


def _with_supported_offer_first(text: str, backend: str) -> str:
    """Return the level's text with an offer for the backend in first place, which is the one the playground plays."""
    from capgame.playground.state import PlaygroundState

    level = PlaygroundState(text).level
    chosen = replace(level, offers=(find_offer(level, choose_offer(level, backend)),))
    return cluster_form.apply_form(text, cluster_form.form_from_level(level), cluster_form.form_from_level(chosen))


def _initial_level_text(level: str | None, strategy: str | None, user_strategies: Sequence[str]) -> str:
    """Return the text of the level to start with, or "" for a new playground."""
    if level is None and user_strategies:
        strategy = strategy or user_strategies[0]
    if strategy is None:
        return with_user_strategies(find_level(level), user_strategies).source if level else ""
    if level is not None:
        raise BadInput(Problem("--strategy", strategy, tr("cli.with-level"), tr("cli.playground-advice")))
    if strategy not in STRATEGIES:
        raise BadInput(Problem("--strategy", strategy, tr("cli.a-strategy"), suggest_name(strategy, STRATEGIES)))
    return cluster_form.level_text_from_form({**cluster_form.NEW_PLAYGROUND, "strategy": strategy})


PLAYGROUND_COMMAND = CliCommand(PLAYGROUND_ARGUMENTS, PLAYGROUND_EXAMPLES, run_playground)

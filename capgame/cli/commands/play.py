"""`capgame play LEVEL`: open the game on a level or a shared link."""

from __future__ import annotations

import argparse
from dataclasses import replace

from capgame.api.levels import with_user_strategies
from capgame.cli import arguments
from capgame.cli.arguments import CliCommand, level_folders
from capgame.cli.run_options import load_level, parse_seed, real_backend, with_cause_option
from capgame.cli.terminal import open_game
from capgame.errors import BadInput, Problem
from capgame.game.config import configure_run
from capgame.game.real import check_supported, choose_offer, find_program
from capgame.i18n import tr, tr_lazy
from capgame.levels.catalogue import find_level, name_for_number
from capgame.levels.level import Level

SEED = replace(arguments.SEED, help=tr_lazy("usage.play-seed"))
PLAY_ARGUMENTS = (
    replace(arguments.LEVEL, help=tr_lazy("usage.play-level")),
    arguments.STRATEGY,
    SEED,
    arguments.SEED_PER,
    arguments.CAUSE,
    arguments.LOAD,
    arguments.BACKEND,
    arguments.SAVES,
    arguments.LEVELS,
    arguments.INK,
)
PLAY_EXAMPLES = ("capgame play first-cut", "capgame play first-cut --strategy pb-async --seed MANGO")


def run_play(options: argparse.Namespace) -> int:
    user_strategies = options.user_strategies
    if options.level.startswith(("http://", "https://", "#")):
        return _open_link(options)
    options.level = name_for_number(options.level, level_folders(options))
    level = options.level
    backend = real_backend(options)
    if user_strategies or backend or options.cause is not None:
        level = with_cause_option(with_user_strategies(load_level(options), user_strategies), options)
    if backend:
        return _play_on_servers(options, backend, level, options.strategy or "", parse_seed(options))
    return open_game(options, level=level, offer=options.strategy or "", seed=parse_seed(options))


def _open_link(options: argparse.Namespace) -> int:
    """Open the run or level in a site link's fragment. Nothing is fetched, and options override the link."""
    from capgame.records.links import parse_link_fragment

    fragment = options.level.partition("#")[2]
    link = parse_link_fragment(fragment)
    if options.cause is not None:
        raise BadInput(Problem("--cause", "", tr("drill.cause-with-link"), tr("cli.leave-out"), missing=True))
    offer, seed = options.strategy or link.strategy, parse_seed(options) or link.seed
    if backend := real_backend(options):
        if link.code or not link.level:
            raise BadInput(Problem("--backend", backend, tr("servers.needs-level"), missing=True))
        return _play_on_servers(options, backend, find_level(link.level, level_folders(options)), offer, seed)
    if link.code:
        return open_game(options, link=fragment)
    return open_game(options, level=link.level or link.puzzle or None, offer=offer, seed=seed)


def _play_on_servers(options: argparse.Namespace, backend: str, level: Level, offer: str, seed: str) -> int:
    """Open the level's briefing for real servers. Anything unsupported or missing is reported first."""
    if level.is_puzzle:
        raise BadInput(Problem("--backend", backend, tr("servers.needs-level"), missing=True))
    config = configure_run(level, offer=offer or choose_offer(level, backend, seed), seed=seed)
    check_supported(config, backend)
    find_program(backend)
    return open_game(options, level=level, offer=config.offer.name, seed=seed, backend=backend)


PLAY_COMMAND = CliCommand(PLAY_ARGUMENTS, PLAY_EXAMPLES, run_play, (tr_lazy("usage.play-about"),))

"""`capgame moves`: list the moves with their costs, or show one in detail."""

from __future__ import annotations

import argparse

from capgame.cli.arguments import JSON, CliArgument, CliCommand, select_one_or_all
from capgame.cli.output import column_headings, print_entry, print_json, print_message, print_table
from capgame.i18n import punctuate, tr, tr_lazy
from capgame.render.text import pad
from capgame.sim.moves import VERBS, Verb
from capgame.strategies import STRATEGIES
from capgame.values.units import format_duration

MOVES_ARGUMENTS = (CliArgument("MOVE", tr_lazy("usage.moves-one"), optional=True), JSON)
MOVES_EXAMPLES = ("capgame moves route", 'capgame run first-cut --move "16s route eu n1"')
USAGE_WIDTH = 21  # the few longer usages get a line of their own


def run_moves(options: argparse.Namespace) -> int:
    chosen = select_one_or_all("move", options.move, VERBS).values()
    if options.json:
        print_json({"moves": [_move_json(verb) for verb in chosen]})
    elif options.move:
        for verb in chosen:
            _print_move(verb)
    else:
        rows = [(verb.usage, str(verb.cost), _help_text(verb)) for verb in chosen]
        for usage, cost, text in (column_headings("move", "cost", "does"), *rows):
            print_entry(usage, USAGE_WIDTH, f"{pad(cost, 4)}  ", text)
        print()
        print_message(tr("cli.moves-next"))
    return 0


def _move_json(verb: Verb) -> dict[str, object]:
    return {
        "name": verb.name,
        "usage": verb.usage,
        "arguments": [argument.name.lower() for argument in verb.arguments],
        "cost": verb.cost,
        "takes_us": verb.takes_us,
        "key": verb.key,
        "undoes": verb.undoes or None,
        "strategies": _supporting_strategies(verb),
        "help": verb.help,
    }


def _supporting_strategies(verb: Verb) -> list[str]:
    """Return the strategies that support the move. Moves that act on machines work with all of them."""
    return [name for name, strategy in STRATEGIES.items() if not verb.protocol or verb.name in strategy.verbs]


def _print_move(verb: Verb) -> None:
    rows = [
        (tr("cli.head-does"), verb.help),
        (tr("cli.head-costs"), tr("cli.move-costs", cost=verb.cost) if verb.cost else tr("cli.move-free")),
        (tr("cli.head-takes"), tr("cli.move-takes", time=format_duration(verb.takes_us))),
        (tr("cli.head-key"), verb.key),
        (tr("cli.head-known"), ", ".join(_supporting_strategies(verb)) if verb.protocol else tr("cli.every-strategy")),
    ]
    rows += [(tr("cli.head-undoes"), verb.undoes)] if verb.undoes else []
    rows += [(tr("cli.head-undone"), other.usage) for other in VERBS.values() if other.undoes == verb.name]
    print_table((verb.name, verb.usage), rows)


def _help_text(verb: Verb) -> str:
    if verb.protocol:
        return punctuate("{} ({})", verb.help, ", ".join(_supporting_strategies(verb)))
    return tr("cli.move-undoes", help=verb.help, undoes=verb.undoes) if verb.undoes else verb.help


MOVES_COMMAND = CliCommand(MOVES_ARGUMENTS, MOVES_EXAMPLES, run_moves)

"""`capgame strategies`: list the strategies, or show one with its knobs."""

from __future__ import annotations

import argparse
from dataclasses import replace

from capgame.cli.arguments import JSON, LOAD, CliArgument, CliCommand, select_one_or_all
from capgame.cli.output import column_headings, print_json, print_message, print_table
from capgame.game.config import configure_run
from capgame.i18n import punctuate, tr, tr_lazy
from capgame.levels.loader import load_text
from capgame.levels.sections.offers import Offer
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import SWITCH_VALUES, Choice, Count, Duration, Knob, Switch
from capgame.strategies.strategy import Strategy
from capgame.views.briefing.cards import DESCRIBERS, strategy_card

STRATEGIES_ARGUMENTS = (CliArgument("STRATEGY", tr_lazy("usage.strategies-one"), optional=True), LOAD, JSON)
STRATEGIES_EXAMPLES = ("capgame strategies raft", "capgame strategies --json")
# The game describes a strategy as a level offers it, so the listing needs a level too.
SAMPLE_LEVEL = """
capgame: 1
id: sample
cluster: {regions: {us: {nodes: n1 n2 n3}}}
strategies: [raft]
workload: {kind: register}
score: {uptime: 90%}
"""


def run_strategies(options: argparse.Namespace) -> int:
    chosen = select_one_or_all("strategy", options.strategy, STRATEGIES)
    if options.json:
        print_json({"strategies": [_strategy_json(name, strategy) for name, strategy in chosen.items()]})
    elif options.strategy:
        for name, strategy in chosen.items():
            _print_strategy(name, strategy)
    else:
        print_table(
            column_headings("strategy", "does"),
            [(name, _summary_line(strategy)) for name, strategy in chosen.items()],
        )
        print()
        print_message(tr("cli.strategies-next"))
    return 0


def _summary_line(strategy: type[Strategy]) -> str:
    """Return the line that the game shows for the strategy at its default knobs, or what a user's own promises."""
    if strategy.id not in DESCRIBERS:
        return str(strategy.promises or strategy.title)
    level = replace(load_text(SAMPLE_LEVEL), offers=(Offer(strategy.id, strategy.id),))
    return strategy_card(configure_run(level)).description.summary


def _strategy_json(name: str, strategy: type[Strategy]) -> dict[str, object]:
    return {
        "name": name,
        "title": strategy.title,
        "paper": strategy.paper,
        "promises": strategy.promises,
        "fails": strategy.fails,
        "verbs": list(strategy.verbs),
        "probes": dict(strategy.probes),
        "knobs": [_knob_json(knob) for knob in strategy.knobs.values()],
    }


def _knob_json(knob: Knob) -> dict[str, object]:
    return {
        "name": knob.name,
        "type": type(knob).__name__.lower(),
        "takes": knob.takes,
        **_knob_range_json(knob),
        "default": knob.default,
        "live": knob.live,
        "needs": knob.needs or None,
        "help": knob.help,
        "risks": {value: {"text": risk.text, "sin": risk.failure_mode.value} for value, risk in knob.risks.items()},
    }


def _knob_range_json(knob: Knob) -> dict[str, object]:
    """Return the knob's allowed values, or the bounds of its range."""
    match knob:
        case Choice():
            return {"values": list(knob.words)}
        case Switch():
            return {"values": list(SWITCH_VALUES)}
        case Count():
            return {"low": knob.low, "high": knob.high}
        case Duration():
            return {"low_us": knob.low_us, "high_us": knob.high_us}
        case _:
            return {}


def _print_strategy(name: str, strategy: type[Strategy]) -> None:
    about = (strategy.paper, strategy.promises, strategy.fails)
    rows = [row for row in zip(column_headings("paper", "promise", "fails"), about, strict=True) if row[1]]
    rows += [(tr("cli.head-moves"), ", ".join(strategy.verbs))] if strategy.verbs else []
    print_table((name, strategy.title), rows)
    print()
    knobs = strategy.knobs.values()
    table = [
        (knob.name, knob.default or "-", punctuate("{}; {}", knob.help, knob.takes) + _timing_note(knob))
        for knob in knobs
    ]
    print_table(column_headings("knob", "default", "does"), table)
    if strategy.probes:
        print()
        print_table(column_headings("probe", "rare"), list(strategy.probes.items()))
    print_message(tr("cli.small-cluster", name=name))


def _timing_note(knob: Knob) -> str:
    return "" if knob.live else tr("cli.only-before")


STRATEGIES_COMMAND = CliCommand(STRATEGIES_ARGUMENTS, STRATEGIES_EXAMPLES, run_strategies)

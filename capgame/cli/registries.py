"""`capgame levels`: what can be played, act by act."""

from __future__ import annotations

import argparse
from itertools import groupby

from capgame.cli import arguments
from capgame.cli.arguments import JSON, Argument, Command, one_or_all
from capgame.cli.output import heads, print_json, print_table
from capgame.cli.run_options import folders
from capgame.levels.acts import act_of
from capgame.levels.catalogue import every, puzzles
from capgame.levels.level import Level
from capgame.moves.verbs import VERBS, Verb
from capgame.nemesis.words import COMMON_KEYS, FAULTS, FLAP_KEYS, FaultWord, Option
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import SWITCH, Choice, Count, Duration, Knob, Switch
from capgame.strategies.strategy import Strategy
from capgame.values.units import show_duration
from capgame.words import later, phrase, say

ARGUMENTS = (arguments.JSON, arguments.LEVELS)
EXAMPLES = ("capgame levels", "capgame levels --levels my-levels --json")


def act(options: argparse.Namespace) -> int:
    """List them all, in the order of the acts. What a level teaches is for whoever has played it."""
    found = every(folders(options))
    if options.json:
        chair = [_puzzle_document(level) for level in puzzles(folders(options))]
        print_json({"levels": [_document(level) for level in found], "chair": chair})
        return 0
    width = max(len(level.id) for level in found)
    for number, levels in groupby(found, key=lambda level: level.act):
        numeral, name, trouble = act_of(number)
        print("" if number == found[0].act else "\n", end="")
        rows = [(_place(level), f"{level.id:<{width}}", ", ".join(o.name for o in level.offers)) for level in levels]
        print_table((numeral, name, trouble), rows)
    return 0


def _place(level: Level) -> str:
    return f"{level.act}·{level.number}"


def _document(level: Level) -> dict[str, object]:
    return {
        "id": level.id,
        "title": level.title,
        "act": level.act,
        "act_name": act_of(level.act).name,
        "number": level.number,
        "teaches": level.teaches,
        "strategies": [offer.name for offer in level.offers],
        "moves": list(level.moves.allow),
        "duration_us": level.duration_us,
        "seed": level.seed,
        "hash": level.hash,
        "shipped": level.shipped,
    }


def _puzzle_document(level: Level) -> dict[str, object]:
    """A level that is there to be broken: `capgame break` knows how."""
    if (chair := level.chair) is None:
        return _document(level)
    return {**_document(level), "claim": chair.claim, "par": chair.par or None, "holds": chair.holds or None}


LEVELS_COMMAND = Command(ARGUMENTS, EXAMPLES, act)


# ── `capgame strategies`: the registry, in words; one strategy with all its knobs.

STRATEGIES_ARGUMENTS = (Argument("STRATEGY", later("usage.strategies-one"), optional=True), JSON)
STRATEGIES_EXAMPLES = ("capgame strategies raft", "capgame strategies --json")


def strategies_act(options: argparse.Namespace) -> int:
    chosen = one_or_all("strategy", options.strategy, STRATEGIES)
    if options.json:
        print_json({"strategies": [_strategies_document(name, strategy) for name, strategy in chosen.items()]})
    elif options.strategy:
        for name, strategy in chosen.items():
            _show(name, strategy)
    else:
        print_table(heads("strategy", "promises"), [(name, _line(s)) for name, s in chosen.items()])
    return 0


def _line(strategy: type[Strategy]) -> str:
    return phrase("{}; {} ({})", strategy.promises, strategy.fails, strategy.paper)


def _strategies_document(name: str, strategy: type[Strategy]) -> dict[str, object]:
    return {
        "name": name,
        "title": strategy.title,
        "paper": strategy.paper,
        "promises": strategy.promises,
        "fails": strategy.fails,
        "verbs": list(strategy.verbs),
        "probes": dict(strategy.probes),
        "knobs": [_knob(knob) for knob in strategy.knobs.values()],
    }


def _knob(knob: Knob) -> dict[str, object]:
    return {
        "name": knob.name,
        "type": type(knob).__name__.lower(),
        "takes": knob.takes,
        **_range(knob),
        "default": knob.default,
        "live": knob.live,
        "needs": knob.needs or None,
        "help": knob.help,
        "risks": {value: {"text": risk.text, "sin": risk.sin.value} for value, risk in knob.risks.items()},
    }


def _range(knob: Knob) -> dict[str, object]:
    """What it takes, for programs: the values that can be listed, or the ends of a range."""
    match knob:
        case Choice():
            return {"values": list(knob.words)}
        case Switch():
            return {"values": list(SWITCH)}
        case Count():
            return {"low": knob.low, "high": knob.high}
        case Duration():
            return {"low_us": knob.low_us, "high_us": knob.high_us}
        case _:
            return {}


def _show(name: str, strategy: type[Strategy]) -> None:
    about = (strategy.paper, strategy.promises, strategy.fails)
    rows = list(zip(heads("paper", "promise", "fails"), about, strict=True))
    rows += [(say("cli.head-moves"), ", ".join(strategy.verbs))] if strategy.verbs else []
    print_table((name, strategy.title), rows)
    print()
    knobs = strategy.knobs.values()
    table = [(knob.name, knob.default or "-", phrase("{}; {}", knob.help, knob.takes) + _when(knob)) for knob in knobs]
    print_table(heads("knob", "default", "does"), table)
    if strategy.probes:
        print()
        print_table(heads("probe", "rare"), list(strategy.probes.items()))
    print(say("cli.small-cluster", name=name))


def _when(knob: Knob) -> str:
    return "" if knob.live else say("cli.only-before")


STRATEGIES_COMMAND = Command(STRATEGIES_ARGUMENTS, STRATEGIES_EXAMPLES, strategies_act)


# ── `capgame faults`: the words of a level's script, with their options.

FAULTS_ARGUMENTS = (Argument("FAULT", later("usage.faults-one"), optional=True), JSON)
FAULTS_EXAMPLES = ("capgame faults cut", "capgame faults --json")


def faults_act(options: argparse.Namespace) -> int:
    chosen = one_or_all("fault", options.fault, FAULTS).values()
    if options.json:
        print_json({"common_keys": list(COMMON_KEYS), "faults": [_faults_document(row) for row in chosen]})
    elif options.fault:
        for row in chosen:
            _faults_show(row)
    else:
        print_table(heads("fault", "example", "happens"), [(row.word, _example(row), row.help) for row in chosen])
    return 0


def _example(row: FaultWord) -> str:
    return f"{row.word}: {row.example}"


def _faults_document(row: FaultWord) -> dict[str, object]:
    return {
        "word": row.word,
        "target": row.target.value,
        "help": row.help,
        "example": _example(row),
        "say": row.say,
        "options": [_option(option) for option in row.options],
        "needs_one": row.needs_one,
        "may_flap": row.may_flap,
        "lasts": row.lasts,
        "workers": row.workers,
        "defies": row.defies or None,
    }


def _option(option: Option) -> dict[str, object]:
    return {
        "name": option.name,
        "takes": option.kind.value,
        "choices": list(option.choices),
        "default": option.default or None,
        "help": option.help,
    }


def _faults_show(row: FaultWord) -> None:
    rows = [
        (say("cli.head-example"), _example(row)),
        (say("cli.head-target"), say(f"cli.target-{row.target.name.lower()}")),
        (say("cli.head-happens"), row.help),
    ]
    rows += [(say("cli.head-pager"), row.say), (say("cli.head-beside"), ", ".join(_beside(row)))]
    rows += [(say("cli.head-defies"), row.defies)] if row.defies else []
    print_table((row.word, ""), rows)
    if row.options:
        print()
        print_table(heads("option", "values", "does"), [(o.name, _takes(o), o.help) for o in row.options])


def _beside(row: FaultWord) -> list[str]:
    flap = [f"flap: {{{', '.join(FLAP_KEYS)}}}"] if row.may_flap else []
    return [key for key in COMMON_KEYS if row.lasts or key != "for"] + flap


def _takes(option: Option) -> str:
    return " | ".join(option.choices) or say(f"cli.option-{option.kind.name.lower()}")


FAULTS_COMMAND = Command(FAULTS_ARGUMENTS, FAULTS_EXAMPLES, faults_act)


# ── `capgame moves`: the verbs, what they cost and how long they take; one verb with who knows it and what undoes it.

MOVES_ARGUMENTS = (Argument("MOVE", later("usage.moves-one"), optional=True), JSON)
MOVES_EXAMPLES = ("capgame moves route", 'capgame run first-cut --move "16s route eu n1"')


def moves_act(options: argparse.Namespace) -> int:
    chosen = one_or_all("move", options.move, VERBS).values()
    if options.json:
        print_json({"moves": [_moves_document(verb) for verb in chosen]})
    elif options.move:
        for verb in chosen:
            _moves_show(verb)
    else:
        rows = [(v.usage, str(v.cost), show_duration(v.takes_us), v.key, _help(v)) for v in chosen]
        print_table(heads("move", "cost", "takes", "key", "does"), rows)
    return 0


def _moves_document(verb: Verb) -> dict[str, object]:
    return {
        "name": verb.name,
        "usage": verb.usage,
        "arguments": [argument.name.lower() for argument in verb.arguments],
        "cost": verb.cost,
        "takes_us": verb.takes_us,
        "key": verb.key,
        "undoes": verb.undoes or None,
        "strategies": _strategies(verb),
        "help": verb.help,
    }


def _strategies(verb: Verb) -> list[str]:
    """Those that know it; what is done to a machine all of them suffer."""
    return [name for name, strategy in STRATEGIES.items() if not verb.protocol or verb.name in strategy.verbs]


def _moves_show(verb: Verb) -> None:
    rows = [
        (say("cli.head-does"), verb.help),
        (say("cli.head-costs"), say("cli.move-costs", cost=verb.cost) if verb.cost else say("cli.move-free")),
        (say("cli.head-takes"), say("cli.move-takes", time=show_duration(verb.takes_us))),
        (say("cli.head-key"), verb.key),
        (say("cli.head-known"), ", ".join(_strategies(verb)) if verb.protocol else say("cli.every-strategy")),
    ]
    rows += [(say("cli.head-undoes"), verb.undoes)] if verb.undoes else []
    rows += [(say("cli.head-undone"), other.usage) for other in VERBS.values() if other.undoes == verb.name]
    print_table((verb.name, verb.usage), rows)


def _help(verb: Verb) -> str:
    if verb.protocol:
        return f"{verb.help} ({', '.join(_strategies(verb))})"
    return say("cli.move-undoes", help=verb.help, undoes=verb.undoes) if verb.undoes else verb.help


MOVES_COMMAND = Command(MOVES_ARGUMENTS, MOVES_EXAMPLES, moves_act)

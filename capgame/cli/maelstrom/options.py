"""The arguments of `capgame test`, which follow Maelstrom's, and their conversion to a `MaelstromPlan`."""

from __future__ import annotations

import argparse
import math
import os
import shlex
from collections.abc import Callable, Collection, Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

from capgame.cli import arguments
from capgame.cli.arguments import CliArgument, parse_count
from capgame.cli.maelstrom.ignored_flags import JEPSEN_SWITCHES, JEPSEN_VALUE_FLAGS, PROGRAM_ARGUMENTS
from capgame.cli.output import print_error
from capgame.errors import BadInput, CapgameError, Problem, suggest_name
from capgame.i18n import tr, tr_lazy
from capgame.runtime import file_kinds
from capgame.runtime.named_files import read_text
from capgame.tools import maelstrom
from capgame.tools.maelstrom import MaelstromPlan, MaelstromRecording, ReplayScript
from capgame.values.units import parse_whole_number

DAY_S = 86_400


_unlisted_argument = partial(CliArgument, listed=False)
UNUSED_HELP = tr_lazy("usage.test-unused")

# The settings that define a test. `--again` and `--challenge` supply these themselves.
TEST_SETTINGS = (
    CliArgument("--workload", tr_lazy("usage.test-workload"), "W"),
    CliArgument("--node-count", tr_lazy("usage.test-node-count"), "N"),
    CliArgument("--time-limit", tr_lazy("usage.test-time-limit"), "S"),
    CliArgument("--rate", tr_lazy("usage.test-rate"), "R"),
    CliArgument("--latency", tr_lazy("usage.test-latency"), "MS"),
    CliArgument("--nemesis", tr_lazy("usage.test-nemesis"), "FAULTS"),
    _unlisted_argument("--nemesis-interval", tr_lazy("usage.test-nemesis-interval"), "S"),
    _unlisted_argument("--latency-dist", tr_lazy("usage.test-latency-dist"), "D"),
    _unlisted_argument("--concurrency", tr_lazy("usage.test-concurrency"), "N"),
    _unlisted_argument("--nodes", tr_lazy("usage.test-nodes"), "NAMES"),
    _unlisted_argument("--node", tr_lazy("usage.test-node"), "NAME", repeatable=True),
    _unlisted_argument("--nodes-file", tr_lazy("usage.test-nodes-file"), "FILE"),
    _unlisted_argument("--topology", tr_lazy("usage.test-topology"), "T"),
    _unlisted_argument("--availability", tr_lazy("usage.test-availability"), "A"),
    _unlisted_argument("--consistency-models", tr_lazy("usage.test-models"), "M"),
    _unlisted_argument("--key-count", tr_lazy("usage.test-key-count"), "N"),
    _unlisted_argument("--max-txn-length", tr_lazy("usage.test-txn-length"), "N"),
    _unlisted_argument("--max-writes-per-key", tr_lazy("usage.test-writes-per-key"), "N"),
    _unlisted_argument("--recovery", tr_lazy("usage.test-recovery"), "S"),
)
BIN = CliArgument("--bin", tr_lazy("usage.test-bin"), "FILE")
AGAIN = CliArgument("--again", tr_lazy("usage.test-again"), "FILE")
CHALLENGE = _unlisted_argument("--challenge", tr_lazy("usage.test-challenge"), "NAME")
SEED = _unlisted_argument("--seed", tr_lazy("usage.test-seed"), "WORD")
OUT = CliArgument("--out", tr_lazy("usage.test-out"), "FILE", listed=False, writes=file_kinds.NODE_RECORDING)
TEST_ARGUMENTS = (
    BIN,
    *TEST_SETTINGS,
    CliArgument("--explain", tr_lazy("usage.test-explain"), "W"),
    CliArgument("--challenges", tr_lazy("usage.test-challenges")),
    CHALLENGE,
    CliArgument("--look", tr_lazy("usage.test-look"), "FILE"),
    AGAIN,
    CliArgument("--plain", tr_lazy("usage.test-plain")),
    arguments.JSON,
    SEED,
    OUT,
    CliArgument("--history", tr_lazy("usage.test-history"), "FILE", listed=False, writes=file_kinds.NODE_HISTORY),
    CliArgument("--logs", tr_lazy("usage.test-logs"), "DIR", listed=False, writes=file_kinds.FOLDER),
    _unlisted_argument("--test-count", tr_lazy("usage.test-count"), "N"),
    _unlisted_argument("--log-stderr", tr_lazy("usage.test-log-stderr")),
    _unlisted_argument("--log-net-send", tr_lazy("usage.test-log-send")),
    _unlisted_argument("--log-net-recv", tr_lazy("usage.test-log-recv")),
    replace(arguments.SAVES, listed=False),
    replace(arguments.INK, listed=False),
    *(_unlisted_argument(name, UNUSED_HELP) for name in JEPSEN_SWITCHES),
    *(_unlisted_argument(name, UNUSED_HELP, "TEXT") for name in JEPSEN_VALUE_FLAGS),
)
SHORT_FLAGS = {"-w": "--workload", "-n": "--node"}


def split_program_arguments(argv: Sequence[str]) -> tuple[list[str], list[str]]:
    """Split the command line into capgame's arguments and the tested program's.

    The program gets everything after `--` and, as in Maelstrom, any word that is neither a flag nor a flag's value.
    """
    flags_with_value = {argument.name for argument in TEST_ARGUMENTS if argument.metavar}
    capgame_args: list[str] = []
    program_args: list[str] = []
    end = argv.index("--") if "--" in argv else len(argv)
    for word in argv[:end]:
        if word.startswith(("–", "—")):  # typographic dashes, as pasted from web pages such as Gossip Glomers
            flag = "--" + word.lstrip("–—-")
            print_error(tr("nodes.dash", word=word, flag=flag))
            word = flag
        is_capgame_arg = word.startswith("-") or (capgame_args and capgame_args[-1] in flags_with_value)
        (capgame_args if is_capgame_arg else program_args).append(SHORT_FLAGS.get(word, word))
    if program_args:
        print_error(tr("nodes.stray", words=shlex.join(program_args)))
    return capgame_args, [*program_args, *argv[end + 1 :]]


def given_flags(options: argparse.Namespace) -> list[str]:
    flags = [argument.name for argument in TEST_ARGUMENTS if getattr(options, argument.dest)]
    return [*flags, PROGRAM_ARGUMENTS] if options.args else flags


def build_test_plan(options: argparse.Namespace) -> tuple[MaelstromPlan, ReplayScript | None]:
    """Return the plan that the options describe and, with `--again`, the script to replay. Raises CapgameError."""
    script = None
    if options.again is not None:
        reject_together(options, "--again", [*TEST_SETTINGS, CHALLENGE, SEED])
        recording = MaelstromRecording(Path(options.again))
        if "load" not in recording.phases:
            raise BadInput(Problem("--again", options.again, tr("nodes.again-expected"), tr("nodes.again-no-load")))
        duration_s = (recording.phases.get("rest", recording.now) - recording.phases["load"]) / 1e6
        plan = replace(recording.plan, time_limit=min(recording.plan.time_limit, duration_s + 0.01))
        script = recording.script()
    elif options.challenge is not None:
        reject_together(options, "--challenge", [setting for setting in TEST_SETTINGS if setting.name != "--topology"])
        plan = maelstrom.CHALLENGES[parse_choice("--challenge", options.challenge, maelstrom.CHALLENGES)].plan
        plan = replace(plan, challenge=options.challenge, **_parse_settings(options))
    else:
        names = _parse_node_names(options)
        plan = MaelstromPlan(
            nodes=names, workers=_parse_concurrency(options.concurrency or "1n", len(names)), **_parse_settings(options)
        )
    if options.bin is None:  # never run the program that a recording names, because recordings are untrusted
        raise BadInput(Problem("--bin", "", tr("cli.given"), tr("nodes.bin-wanted"), missing=True))
    if os.name != "posix":
        raise CapgameError(tr("nodes.posix"))
    command = maelstrom.resolve_command(options.bin, options.args)
    return replace(plan, command=command, seed=options.seed or plan.seed), script


def _parse_settings(options: argparse.Namespace) -> dict[str, Any]:
    readers: dict[str, tuple[str, Callable[[str, str], Any]]] = {
        "--workload": ("workload", partial(parse_choice, known=maelstrom.WORKLOADS)),
        "--rate": ("rate", partial(_parse_decimal, maximum=maelstrom.MAX_RATE)),
        "--time-limit": ("time_limit", partial(_parse_decimal, minimum=0.01)),
        "--recovery": ("recovery", _parse_decimal),
        "--latency": ("latency_ms", _parse_decimal),
        "--latency-dist": ("latency_dist", partial(parse_choice, known=maelstrom.LATENCY_DISTRIBUTIONS)),
        "--nemesis": ("nemesis", _parse_nemeses),
        "--nemesis-interval": ("nemesis_interval", partial(_parse_decimal, minimum=0.01)),
        "--topology": ("topology", partial(parse_choice, known=maelstrom.TOPOLOGIES)),
        "--availability": ("availability", _parse_availability),
        "--consistency-models": ("consistency_models", _parse_consistency_models),
        "--key-count": ("key_count", partial(parse_integer, maximum=maelstrom.MAX_WORKERS)),
        "--max-txn-length": ("max_txn_length", partial(parse_integer, maximum=1_000)),
        "--max-writes-per-key": ("max_writes_per_key", partial(parse_integer, maximum=10**9)),
    }
    values = {argument.name: getattr(options, argument.dest) for argument in TEST_SETTINGS}
    return {field: read(flag, values[flag]) for flag, (field, read) in readers.items() if values[flag] is not None}


def _parse_node_names(options: argparse.Namespace) -> tuple[str, ...]:
    if options.node_count is not None:
        return maelstrom.node_names(parse_integer("--node-count", options.node_count, maelstrom.MAX_NODES))
    from_file = read_text(options.nodes_file, "--nodes-file").split() if options.nodes_file else []
    names = tuple(dict.fromkeys([*from_file, *_split_commas(options.nodes or ""), *options.node]))
    if not names and (options.nodes or options.nodes_file):
        flag, value = ("--nodes", options.nodes) if options.nodes else ("--nodes-file", options.nodes_file)
        raise BadInput(Problem(flag, value, tr("nodes.names-expected")))
    for name in names:
        reserved = name in maelstrom.SERVICE_NAMES or maelstrom.CLIENT_PATTERN.fullmatch(name)
        if reserved or not name.isprintable() or "/" in name or len(names) > maelstrom.MAX_NODES:
            raise BadInput(Problem("--nodes", name, tr("nodes.name-expected", most=maelstrom.MAX_NODES)))
    return names or MaelstromPlan().nodes


def _parse_concurrency(text: str, count: int) -> int:
    multiplier = count if text.endswith("n") else 1
    number = parse_whole_number(text.removesuffix("n"), 1, maelstrom.MAX_WORKERS // multiplier)
    if number is None:
        raise BadInput(Problem("--concurrency", text, tr("nodes.concurrency-expected", most=maelstrom.MAX_WORKERS)))
    return number * multiplier


def _split_commas(text: str) -> list[str]:
    return [word.strip() for word in text.split(",") if word.strip()]


def parse_choice(flag: str, word: str, known: Collection[str]) -> str:
    if word not in known:
        raise BadInput(Problem(flag, word, tr("cli.known"), suggest_name(word, known)))
    return word


def _parse_nemeses(flag: str, text: str) -> tuple[str, ...]:
    requested = [parse_choice(flag, word, maelstrom.NEMESES) for word in _split_commas(text)]
    return tuple(name for name in maelstrom.NEMESES if name in requested)


def _parse_consistency_models(flag: str, text: str) -> tuple[str, ...]:
    from capgame.checkers.transactions import require_isolation_level

    names = _split_commas(text) or [text]
    for name in names:
        require_isolation_level(flag, name)
    return tuple(names)


def _parse_availability(flag: str, text: str) -> float:
    with suppress(BadInput):
        return 1 if text == "total" else _parse_decimal(flag, text, maximum=1)
    raise BadInput(Problem(flag, text, tr("nodes.availability-expected")))


def _parse_decimal(flag: str, text: str, minimum: float = 0, maximum: float = DAY_S) -> float:
    number = math.nan
    with suppress(ValueError):
        number = float(text)
    if not minimum <= number <= maximum:
        raise BadInput(Problem(flag, text, tr("cli.a-decimal", least=minimum, most=maximum), tr("nodes.no-unit")))
    return number


def parse_integer(flag: str, text: str, maximum: int) -> int:
    return parse_count(flag, text, 1, maximum)


def reject_together(options: argparse.Namespace, flag: str, others: Iterable[CliArgument]) -> None:
    for other in others:
        if getattr(options, other.dest):
            raise BadInput(Problem(other.name, "", tr("cli.with", other=flag), tr("cli.leave-one-out")))

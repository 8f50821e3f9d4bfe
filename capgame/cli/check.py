"""`capgame check`: judge a history that some other system recorded, or that `run --history` wrote."""

from __future__ import annotations

import argparse
import io
import re
import sys
import traceback
import zlib
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any, BinaryIO

from capgame import garbage
from capgame.checkers.beginning import Beginnings, judged_from
from capgame.checkers.explain import Explanation, explain, happenings
from capgame.checkers.model import Begins, able, expect_operations
from capgame.checkers.models import MODELS, OF_WORKLOAD, OPERATIONS_MAX, Model, otherwise
from capgame.checkers.sentence import listed
from capgame.checkers.stats import stats, warnings
from capgame.checkers.sums import is_number
from capgame.checkers.verdict import STEPS, Budget, Kind, Result, Verdict
from capgame.checkers.witness import fewest_charges, with_one_culprit
from capgame.cli import arguments
from capgame.cli.arguments import Argument, Command
from capgame.cli.check_report import Checked, document, junit, lines, page, worst
from capgame.cli.check_report import document_of_many as all_of
from capgame.cli.output import complain, print_json, print_table, write_text
from capgame.cli.play import on_terminal
from capgame.cli.progress_bar import Waiting
from capgame.errors import BadInput, Problem, nearest, plain
from capgame.history.formats.edn import Reader
from capgame.history.formats.source import Source, unpacked
from capgame.history.operation import FALSE, TRUE, Literal, Recorded
from capgame.history.read import DEFAULT, format_named, read
from capgame.values.units import whole_number

STDIN = "-"
STEPS_MAX = 10**12
MORE_STEPS = 10  # times what was not enough
OPERATIONS_SHOWN = 8  # names of them
VALUES = Argument("--values", "keyed, [key value], or plain, where that is not clear", "V")
INITIAL = Argument("--initial", "what keys begin with: 0, nil, x=5 (repeatable), unknown", "V", many=True)
FAILED_CAS = Argument("--failed-cas", "differs, where it found another value, or nothing", "WHAT")
READINGS = (VALUES, INITIAL, FAILED_CAS)  # what settles how the verdict would be otherwise
ARGUMENTS = (
    Argument("HISTORY", "Jepsen's EDN or log, or such JSON lines; - for stdin", many=True),
    Argument("--model", "what it must keep (what our own histories say)", "M"),
    Argument("--workload", "the model of a workload, in place of --model", "W"),
    Argument("--format", "the format, where it is not recognized", "F"),
    *READINGS,
    Argument("--order", "lines: they are in order, whatever times they tell", "O"),
    Argument("--operation", "what 0 means as an Op in Go's JSON: 0=read; repeatable", "OP=NAME", many=True),
    Argument("--parameter", "of the model: opening=100, seats=40; repeatable", "KEY=VALUE", many=True),
    Argument("--steps", f"the budget of the search ({STEPS:,}, more for many)", "N"),
    Argument("--models", "print all models, and what each demands"),
    Argument("--look", "go through it on this terminal, from anomaly to anomaly"),
    Argument("--junit", "write the verdicts as JUnit's XML as well", "FILE"),
    arguments.JSON,
)
EXAMPLES = ("capgame check history.edn --model cas-register", "capgame check run.jsonl --workload bank --json")
UNKNOWN = Literal("unknown")  # as what keys begin with
OF_KEY = re.compile(r'([^="\[{(]+)=(.+)', re.DOTALL)
NOT_EMPTY = "if the store was not empty at first, it is valid: --initial unknown"
KEYED = {None: None, "keyed": True, "plain": False}
DIFFERS = {None: None, "differs": True, "nothing": False}
ORDERS = {None: False, "lines": True}


def act(options: argparse.Namespace) -> int:
    """0 if it is valid, 1 if it is not, 3 if the budget did not last; of several the worst."""
    if options.models:
        print_table(("MODEL", "A VALID HISTORY"), [(it.id, f"{it.title}: {it.definition}") for it in MODELS.values()])
        return 0
    if options.look:
        _one_to_look_at(options)
    checked = judge(options)
    if options.junit is not None:
        write_text(options.junit, "--junit", [junit(checked)])
    if len(checked) > 1:
        if options.json:
            print_json(all_of(checked))
        else:
            print("\n".join(lines(checked)))
        return worst(checked)
    (alone,) = checked
    if alone.refused is not None:
        raise alone.refused
    if options.look and alone.recorded is not None:
        return _look_at(alone) or worst(checked)
    if options.json:
        print_json(alone.document)
    else:
        print("\n".join(alone.page))
        if alone.verdict == Verdict.INVALID.value and alone.name in options.history and sys.stdout.isatty():
            print("\nTo see it among all others: the same with --look")
    return worst(checked)


def _one_to_look_at(options: argparse.Namespace) -> None:
    if options.json:
        raise BadInput(Problem("--look", "--json", "for use with it", "leave one of the two out"))
    if STDIN in options.history:
        raise BadInput(Problem("--look", STDIN, "a file", "the keys that you press come from standard input"))
    if len(options.history) > 1:
        raise BadInput(Problem("--look", options.history[1], "for use with another one", "look at one after the other"))


def _look_at(checked: Checked) -> int:
    """2 where there is no terminal for it."""

    def load() -> Callable[[], int]:
        from capgame.tui.recorded import history

        assert checked.model is not None, "it was judged"
        assert checked.judged is not None, "it was judged"
        assert checked.recorded is not None, "it was judged"
        return partial(history, Path(checked.name).name, checked.model, checked.judged, checked.recorded)

    return on_terminal(load, "--look needs a terminal; without it the verdict is printed")


def judge(options: argparse.Namespace) -> list[Checked]:
    """Every history that is named, by what `ARGUMENTS` say."""
    if not options.history:
        raise BadInput(Problem("HISTORY", "", "given", "see capgame check --help"))
    asked = _asked(options)
    given = dict(_parameter(pair) for pair in options.parameter)
    if asked is not None:
        _expect(asked, given)
    _steps(options.steps)
    ways = _ways(options, asked)
    return [_checked(path, options, asked, given, ways) for path in options.history]


def _checked(
    path: str, options: argparse.Namespace, asked: Model | None, given: dict[str, Any], ways: dict[str, Any]
) -> Checked:
    """What came of one history. One that is too large for this process is undecided, and the next has its turn."""
    name = "standard input" if path == STDIN else path
    try:
        with garbage.ignored(), Waiting(name, lambda: None):
            return _judged(path, name, options, asked, given, ways)
    except BadInput as refused:
        return Checked(name, asked, refused=refused)
    except MemoryError:
        pass  # it holds on to all that was read, so there is room for an answer only after this clause
    except Exception as error:
        complain(traceback.format_exc())
        return _unjudged(name, asked, f"capgame failed on it, which is a bug of ours: {type(error).__name__}: {error}")
    return _unjudged(name, asked, _too_large(path))


def _judged(
    path: str, name: str, options: argparse.Namespace, asked: Model | None, given: dict[str, Any], ways: dict[str, Any]
) -> Checked:
    recorded = _read(path, name, ways)
    model = asked or _model_of(recorded)
    _expect(model, given)
    _expect_beginning(model, options.initial)
    recorded = replace(recorded, parameters={**recorded.parameters, **given})
    budget = Budget.of(len(recorded.operations), _steps(options.steps))
    more = f"--steps {MORE_STEPS * budget.steps}"
    recorded, judged = _from_the_beginning(model, recorded, budget, _initial(options.initial)[1])
    judged = model.if_tested(recorded, judged)
    more = more if judged.verdict is Verdict.UNKNOWN and budget.spent and not model.untested(recorded) else ""
    rates = stats(recorded)
    warned = warnings(rates) if judged.verdict is not Verdict.UNKNOWN else ()
    begun = () if options.initial else _was_not_empty(model, recorded, judged)
    recorded = replace(recorded, notes=(*recorded.notes, *warned, *begun))
    told = _told(model, recorded, judged, options, more)
    kept = recorded if len(options.history) == 1 else None  # of many, nobody looks at the operations again
    whole = document(*told, rates) if options.json else None
    return Checked(name, model, told[2], page(*told, rates), whole, recorded=kept, stats=rates)


Told = tuple[Model, Recorded, Result, Explanation | None, int | None, str]


def _told(model: Model, recorded: Recorded, judged: Result, options: argparse.Namespace, more: str) -> Told:
    """All that is said of a judgement; `more` is the option that may decide what it did not."""
    try:
        return _explained(model, recorded, judged, options, more)
    except (MemoryError, RecursionError):
        pass  # the verdict stands without
    recorded = replace(recorded, notes=(*recorded.notes, UNEXPLAINED))
    return model, recorded, judged, None, None, more


def _explained(model: Model, recorded: Recorded, judged: Result, options: argparse.Namespace, more: str) -> Told:
    explanation = None if model.explains else explain(model, recorded, judged, happenings(recorded))
    fewest = None if model.explains else fewest_charges(recorded, model.judge, judged)
    said = frozenset(it.name for it in READINGS if getattr(options, it.key))
    recorded = replace(recorded, notes=(*recorded.notes, *otherwise(model, recorded, judged, said)))
    if explanation is not None:
        judged = with_one_culprit(model, recorded, judged, explanation.witness)
    return model, recorded, judged, explanation, fewest, more


# ── what could not be judged here, or not be explained

UNEXPLAINED = "there was not enough memory to say more about it: allow more (ulimit -v), or judge fewer operations"
PIECE = MEGABYTE = 1 << 20
ITSELF = 45 * MEGABYTE  # without any history
OF_TEXT, OF_LINE = 4, 350  # bytes of memory for a byte of text, or for a short line: measured with registers


def _unjudged(name: str, model: Model | None, why: str) -> Checked:
    judged = Result(Verdict.UNKNOWN, why=why)
    nothing_known = {"operations": None, "timed": None}
    told = document(model, Recorded((), source=name), judged, None, None) | nothing_known
    return Checked(name, model, judged, [plain(f"unknown: {name} was not judged"), f"  {plain(why)}"], told)


def _too_large(path: str) -> str:
    needed = _needed(path)
    amount = "" if needed is None else f"; it takes about {needed // MEGABYTE:,} MB or more"
    return f"there was not enough memory{amount}: allow more (ulimit -v), or judge fewer operations, say one key"


def _needed(path: str) -> int | None:
    """Bytes of memory for a history, by its size; None where it cannot be read once more."""
    if not Path(path).is_file():
        return None
    size = lines = 0
    with suppress(OSError, EOFError, zlib.error), Path(path).open("rb") as file:
        text, _ = unpacked(file)
        while piece := text.read(PIECE):
            size, lines = size + len(piece), lines + piece.count(b"\n")
    return ITSELF + max(OF_TEXT * size, OF_LINE * lines)


# ── what is asked


def _asked(options: argparse.Namespace) -> Model | None:
    """The model that the words name; None leaves it to the history, which may say of what workload it is."""
    if options.model is not None and options.workload is not None:
        raise BadInput(Problem("--workload", options.workload, "for use with --model", "leave one of the two out"))
    if options.workload is not None:
        return _of_workload(options.workload, "--workload")
    if options.model is not None and options.model not in MODELS:
        raise BadInput(Problem("--model", options.model, "a model", nearest(options.model, MODELS)))
    return None if options.model is None else MODELS[options.model]


def _model_of(recorded: Recorded) -> Model:
    """The model of a history that says of what workload it is; of others those are proposed that can judge it."""
    if recorded.workload:
        return _of_workload(recorded.workload, "--model")
    expect_operations(recorded)
    fitting = list(able(recorded))
    if not fitting:
        done = listed(list(dict.fromkeys(op.f for op in recorded.operations))[:OPERATIONS_SHOWN])
        advice = "capgame check --models says what each judges"
        raise BadInput(Problem("history", done, "what any model judges", advice, recorded.source))
    advice = f"a history is judged by a model, and this one fits --model {listed(fitting, 'or')}"
    raise BadInput(Problem("--model", "", "given, and this history does not say what was asked", advice))


def _of_workload(workload: str, option: str) -> Model:
    if workload not in OF_WORKLOAD:
        raise BadInput(Problem(option, workload, "a workload that has a model", nearest(workload, OF_WORKLOAD)))
    return MODELS[OF_WORKLOAD[workload]]


def _steps(text: str | None) -> int | None:
    if text is None:
        return None
    steps = whole_number(text, 1, STEPS_MAX)
    if steps is None:
        raise BadInput(Problem("--steps", text, f"a whole number from 1 to {STEPS_MAX:,}"))
    return steps


def _operation(pair: str) -> tuple[str, str]:
    op, equals, name = pair.partition("=")
    if not equals or not op or not name:
        raise BadInput(Problem("--operation", pair, "OP=NAME", "write for example --operation 0=read"))
    return op.lower(), name


def _parameter(pair: str) -> tuple[str, Any]:
    name, equals, text = pair.partition("=")
    if not equals or not name:
        raise BadInput(Problem("--parameter", pair, "KEY=VALUE", "write for example --parameter opening=100"))
    value = _value("--parameter", text)
    return name, {TRUE: True, FALSE: False}.get(value, value)


def _expect(model: Model, given: Iterable[str]) -> None:
    """Refuse parameters that the model's judge would not look at."""
    for name in given:
        if name not in model.parameters:
            advice = nearest(name, model.parameters) if model.parameters else "it takes none"
            raise BadInput(Problem("--parameter", name, f"a parameter of {model.id}", advice))


def _expect_beginning(model: Model, said: Sequence[str]) -> None:
    """Refuse what a model's judge would not look at."""
    if said and model.begins is Begins.EMPTY:
        raise BadInput(Problem("--initial", said[-1], f"for use with {model.id}: it begins empty", "leave it out"))
    if said and model.begins is Begins.NUMBER and not is_number(_initial(said)[0]):
        raise BadInput(Problem("--initial", said[-1], "the number that a counter begins with", "write for example 10"))


def _value(thing: str, text: str) -> Any:
    """A value as EDN spells it; a text needs its quotes."""
    reader = Reader(Source(io.BytesIO(text.encode("utf-8", "surrogateescape")), thing))
    value = reader.form()
    if reader.peek():
        raise BadInput(Problem(thing, text, "one value", 'a text has quotes, "so"'))
    return value


# ── the file


def _ways(options: argparse.Namespace, model: Model | None) -> dict[str, Any]:
    """How files are read, as far as somebody says so."""
    initial, _ = _initial(options.initial)
    return {
        "format_": None if options.format is None else format_named(options.format),
        "keyed": _one_of(KEYED, "--values", options.values),
        "differs": _one_of(DIFFERS, "--failed-cas", options.failed_cas),
        "operations": dict(map(_operation, options.operation)),
        "by_lines": bool(_one_of(ORDERS, "--order", options.order)),
        "initial": "" if model and model.begins is Begins.TEXT and initial is DEFAULT else initial,
    }


def _initial(said: Sequence[str]) -> tuple[Any, Beginnings]:
    """What all keys begin with, if somebody says so, and what is said of single ones."""
    every: list[Any] = []
    of_keys: dict[str, Any] = {}
    for text in said:
        pair = OF_KEY.fullmatch(text)
        if pair is None:
            every.append(_value("--initial", text))
        elif pair[1] in of_keys:
            raise BadInput(Problem("--initial", text, f"the only one of {pair[1]}", "leave one of the two out"))
        else:
            of_keys[pair[1]] = _value("--initial", pair[2])
    if len(every) > 1:
        raise BadInput(
            Problem("--initial", said[-1], "for use with another one", "one for all keys, and KEY=V for each")
        )
    unknown = every == [UNKNOWN]
    return DEFAULT if unknown or not every else every[0], Beginnings(of_keys, unknown)


def _from_the_beginning(
    model: Model, recorded: Recorded, budget: Budget, beginnings: Beginnings
) -> tuple[Recorded, Result]:
    """The history as it was judged, and what came of it."""
    if beginnings:
        return judged_from(beginnings, model, recorded, budget)
    return recorded, model.check(recorded, budget)


def _was_not_empty(model: Model, recorded: Recorded, judged: Result) -> tuple[str, ...]:
    """What to say where all that is wrong may have been there from the beginning."""
    charged = {it.operations[0] for it in judged.anomalies if it.kind is Kind.PHANTOM_READ}
    if not charged or model.begins is not Begins.KEY_BY_KEY or len(recorded.operations) > OPERATIONS_MAX:
        return ()
    found = {(op.key, str(op.value)) for op in recorded.operations if op.id in charged}
    if len(found) > len({key for key, _ in found}):  # a key began with one value
        return ()
    budget = Budget.of(len(recorded.operations), None)
    again = judged_from(Beginnings(unknown=True), model, recorded, budget)[1]
    return (NOT_EMPTY,) if again.verdict is Verdict.VALID else ()


def _read(path: str, name: str, ways: dict[str, Any]) -> Recorded:
    try:
        with _opened(path) as file:
            return read(file, name, **ways)
    except OSError as error:
        raise BadInput(Problem("history", name, "a file that can be read", error.strerror or "")) from None


def _one_of(known: Mapping[str | None, bool | None], option: str, word: str | None) -> bool | None:
    if word not in known:
        raise BadInput(Problem(option, word or "", listed([each for each in known if each], "or")))
    return known[word]


@contextmanager
def _opened(path: str) -> Iterator[BinaryIO]:
    if path == STDIN:
        yield io.BytesIO() if sys.stdin is None else sys.stdin.buffer
        return
    with Path(path).open("rb") as file:
        yield file


CHECK_COMMAND = Command(ARGUMENTS, EXAMPLES, act)

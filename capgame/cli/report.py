"""`capgame report`: a run as something to show: a page that plays it back, and what else a reader may open."""

from __future__ import annotations

import argparse
from collections.abc import Callable, Collection, Mapping
from pathlib import Path

from capgame.cli import check
from capgame.cli.arguments import Argument, Command, parse
from capgame.cli.check_report import worst
from capgame.cli.output import Waiting, complain, write_text
from capgame.cli.replay import STDIN, is_file, one, verified
from capgame.errors import BadInput, Problem, Undecided, nearest, plain
from capgame.files import decoded
from capgame.records.capreplay import BYTES_MAX, is_replay
from capgame.records.code import is_code
from capgame.records.verification import Unverified, level_of
from capgame.report.exports import card, cast, history_page, markdown, size_of
from capgame.report.film import Camera, Shot, shift_page
from capgame.words import later, listed, say

FORMS: Mapping[str, Callable[[Shot], str]] = {"html": shift_page, "svg": card, "md": markdown, "cast": cast}
ARGUMENTS = (
    Argument("RUN", later("usage.report-run"), many=True),
    Argument("--out", later("usage.report-out"), "FILE", many=True),
    Argument("--format", later("usage.report-format", forms=", ".join(FORMS)), "F", many=True),
    Argument("--size", later("usage.report-size"), "WxH"),
    Argument("--replace", later("usage.report-replace")),
    Argument("--model", later("usage.report-model"), "M"),
    Argument("--workload", later("usage.report-workload"), "W"),
)
EXAMPLES = ("capgame report mine.capreplay --out mine.html", "capgame report history.edn --model cas-register")


def act(options: argparse.Namespace) -> int:
    """Nothing that a recording claims is believed: it is played again, and what is written is of that run.

    One that older rules had judged otherwise is written as today's judge it, and exits with 3, as in `replay`.
    """
    if _is_history(options):
        return _of_history(options)
    recording = one(options.run, "report")
    replay = recording.replay
    wanted = _wanted(options, f"{replay.level}-{replay.seed.strip()}", FORMS)
    size = size_of(options.size)
    camera = Camera(level_of(replay))
    code = 0
    try:
        result = verified(recording, camera.begun, camera.hooks).result
    except Unverified as unverified:
        if unverified.today is None:
            raise
        complain(str(unverified))
        result, code = unverified.today, unverified.exit_code
    with Waiting(say("cli.tracing"), lambda: None):
        shot = camera.shot(result)
        _write({path: cast(shot, size) if form == "cast" else FORMS[form](shot) for path, form in wanted.items()})
    return code


def _write(texts: Mapping[Path, str]) -> None:
    for path, text in texts.items():
        write_text(str(path), "--out", [text])
        print(plain(f"{path}: {len(text.encode()) / 1000:,.0f} kB"))


# ── histories


def _is_history(options: argparse.Namespace) -> bool:
    """By what is asked of it, or a file that is neither a replay nor a text with codes."""
    if options.model or options.workload:
        return True
    name, *more = options.run or [STDIN]
    if more or name == STDIN or not is_file(name) or not Path(name).is_file():  # a pipe can be read only once
        return False
    try:
        with Path(name).open("rb") as file:
            text = decoded(file.read(BYTES_MAX))
    except UnicodeDecodeError:  # packed, or cut in the middle of a letter
        return True
    except OSError:  # who reads it next says why
        return False
    return not is_replay(text) and not is_code(text)


def _of_history(options: argparse.Namespace) -> int:
    """Exits as `capgame check` does."""
    if len(options.run) != 1:
        raise BadInput(Problem("report", " ".join(options.run), say("cli.one-history"), say("cli.one-history-advice")))
    name = "history" if options.run[0] == STDIN else Path(options.run[0]).name
    wanted = _wanted(options, Path(name).stem, ("html",))
    asked = [f"--{name}={value}" for name in ("model", "workload") if (value := getattr(options, name))]
    (checked,) = check.judge(parse("capgame check", check.ARGUMENTS, [*options.run, *asked]))
    if checked.model is None or checked.judged is None or checked.recorded is None:
        raise checked.refused or Undecided(f"{checked.name}: {checked.why}")
    words = [line.replace(checked.name, name) for line in checked.page]  # whose folder it is in, is nobody's business
    text = history_page(name, checked.model, checked.judged, checked.recorded, words)
    _write(dict.fromkeys(wanted, text))
    return worst([checked])


# ── files


def _wanted(options: argparse.Namespace, name: str, forms: Collection[str]) -> dict[Path, str]:
    """The format of each file. What is there already is refused before the run, not after it."""
    found = {Path(out): _form("--out", Path(out).suffix.lower().removeprefix("."), out, forms) for out in options.out}
    named = [_form("--format", form, form, forms) for form in options.format]
    for form in named or ([] if found else ["html"]):
        found[Path(f"{name}.{form}")] = form
    for path in found:
        if not path.parent.is_dir():
            raise BadInput(Problem("--out", str(path), say("cli.a-file-in-folder"), f"mkdir {path.parent}"))
        if path.is_file() and not options.replace:
            raise BadInput(Problem("--out", str(path), say("cli.a-new-file"), say("cli.file-there")))
    return found


def _form(option: str, form: str, given: str, forms: Collection[str]) -> str:
    if form not in forms:
        expected = (
            listed(list(forms), "or")
            if option == "--format"
            else say("cli.a-file-ending", endings=", ".join(f".{it}" for it in forms))
        )
        raise BadInput(Problem(option, given, expected, nearest(form, forms)))
    return form


REPORT_COMMAND = Command(ARGUMENTS, EXAMPLES, act)

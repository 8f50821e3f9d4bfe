"""`capgame docs`: the manual that is shipped with the game, set for the terminal, or as Markdown for a pipe."""

from __future__ import annotations

import argparse
import re
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path

from capgame import __version__
from capgame.cli.app import COMMANDS, GAME, command_of
from capgame.cli.app import EXAMPLES as APP_EXAMPLES
from capgame.cli.arguments import EVERYWHERE, Argument, Command, one_or_all
from capgame.cli.output import heads, print_table, remark
from capgame.levels.catalogue import shipped_folder
from capgame.words import ENGLISH, joined, later, phrase, say, spoken

ARGUMENTS = (Argument("TOPIC", later("usage.docs-topic"), optional=True),)
EXAMPLES = ("capgame docs levels", "capgame docs check | less")
OF_COMMANDS = "commands"  # the topic that is no file
WIDEST = 120  # longer lines are hard to read
COLUMNS = 3  # that a table may have on a terminal
CELLS = re.compile(r"(?<!\\)\|")


def act(options: argparse.Namespace) -> int:
    if options.topic is None:
        titles = {name: _title(path) for name, path in topics().items()}
        print_table(heads("topic", "about"), [(OF_COMMANDS, say("usage.commands")), *titles.items()])
        return 0
    (path,) = one_or_all("topic", options.topic, {OF_COMMANDS: None, **topics()}).values()
    text = path.read_text(encoding="utf-8") if path else "\n".join(_commands_page())
    if path and spoken() != ENGLISH:
        remark(say("usage.english-only"))
    if sys.stdout.isatty():
        _set(text)
    else:
        print(text, end="")
    return 0


def topics() -> dict[str, Path]:
    """Every page of `docs/`, and how levels are written: that one stands where the levels are."""
    levels = shipped_folder()
    return {"levels": levels / "README.md"} | {
        path.stem: path for path in sorted((levels.parent / "docs").glob("*.md"))
    }


def _title(path: Path) -> str:
    with path.open(encoding="utf-8") as file:
        return file.readline().strip("# \n")


def _set(text: str) -> None:
    from rich.console import Console
    from rich.markdown import Markdown

    console = Console(highlight=False)
    console.print(Markdown(narrow(text), hyperlinks=False), width=min(console.width, WIDEST))


def narrow(text: str) -> str:
    """Markdown whose wide tables are lists: a terminal would cut their columns. The last cell says what a row is."""
    lines: list[str] = []
    heads: list[str] = []
    for line in text.splitlines():
        cells = [cell.strip().replace(r"\|", "|") for cell in CELLS.split(line)[1:-1]]
        if len(cells) <= COLUMNS:
            heads = []
            lines.append(line)
        elif not heads:
            heads = cells
        elif set(line) - set("|-: "):
            between = "; ".join(f"{head} {cell}" for head, cell in zip(heads[1:-1], cells[1:-1], strict=True))
            lines += [f"- {cells[0]}: {cells[-1]}  ", f"  {between}"]
    return "\n".join(lines)


# ── The man page, from what the commands say of themselves. `docs/capgame.1` and `docs/zh_CN/capgame.1` are this,
# kept in files to be installed.

ABOUT = later("usage.about")
EXIT = {
    "0": later("usage.exit-done"),
    "1": later("usage.exit-no"),
    "2": later("usage.exit-bad"),
    "3": later("usage.exit-undecided"),
    "130": later("usage.exit-interrupted"),
}
VARIABLES = {
    "CAPGAME_SAVES": later("usage.variable-saves"),
    "CAPGAME_LANG": later("usage.variable-lang"),
    "CAPGAME_SITE": later("usage.variable-site"),
    "NO_COLOR": later("usage.variable-colour"),
}


def manual_page() -> str:
    return "\n".join(_lines()) + "\n"


def _lines() -> Iterator[str]:
    yield f'.TH CAPGAME 1 "" "capgame {__version__}"'
    yield ".ad l"
    yield from (_head("manual.name"), rf"capgame \- {_text(say('manual.what'))}")
    options = _text(say("manual.any-options"))
    yield from (_head("manual.synopsis"), ".B capgame", options, ".br", ".B capgame", f"COMMAND {options}")
    yield from (_head("manual.description"), _text(ABOUT))
    yield from (_head("manual.options"), *_arguments((*GAME, *EVERYWHERE)))
    yield _head("manual.commands")
    for name, summary in COMMANDS.items():
        command = command_of(name)
        yield from (f'.SS "{name}"', _text(summary))
        yield from map(_text, command.about)
        yield from _arguments(command.arguments)
        yield from _examples(command.examples)
    yield from (_head("manual.exit-status"), *_terms(EXIT.items()))
    yield from (_head("manual.environment"), *_terms(VARIABLES.items()))
    yield from (_head("manual.examples"), *_examples(APP_EXAMPLES))
    yield from (_head("manual.see-also"), _text(say("usage.see-also")))


def _head(id_: str) -> str:
    return f".SH {say(id_)}"


def _arguments(declared: Iterable[Argument]) -> Iterator[str]:
    return _terms((argument.shown, argument.help) for argument in declared)


def _terms(rows: Iterable[tuple[str, str]]) -> Iterator[str]:
    for term, what in rows:
        yield from (".TP", f".B {_text(term)}", _text(what))


def _examples(lines: Iterable[str]) -> Iterator[str]:
    yield from (".PP", ".nf", ".RS", *map(_text, lines), ".RE", ".fi")


def _text(text: str) -> str:
    """Nothing in it is a request to troff, a dash is the one that can be pasted, and Chinese has places to break at."""
    plain = str(text).replace("\\", r"\e").replace("-", r"\-").replace("'", r"\(aq").replace("^", r"\(ha")
    plain = re.sub("(?<=[，。；：、])(?=.)", r"\\:", plain.replace("~", r"\(ti").replace("`", r"\(ga"))
    return r"\&" * plain.startswith(".") + plain


# ── The same as Markdown, in the language that is spoken: `capgame docs commands`.


def _commands_page() -> Iterator[str]:
    yield from (f"# {say('usage.commands')}", "", str(ABOUT), "")
    yield from _items((argument.shown, argument.help) for argument in (*GAME, *EVERYWHERE))
    for name, summary in COMMANDS.items():
        command = command_of(name)
        yield from (f"## capgame {name}", "", joined(summary, *command.about), "")
        yield from _items((argument.shown, argument.help) for argument in command.arguments)
        yield from ("```sh", *command.examples, "```", "")
    yield from (f"## {say('usage.exit-codes')}", "", *_items(EXIT.items()))
    yield from (f"## {say('usage.environment')}", "", *_items(VARIABLES.items()))


def _items(rows: Iterable[tuple[str, str]]) -> list[str]:
    return [*(phrase("{}: {}", f"- `{typed}`", what) for typed, what in rows), ""]


DOCS_COMMAND = Command(ARGUMENTS, EXAMPLES, act)

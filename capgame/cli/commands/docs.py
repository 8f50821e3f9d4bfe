"""`capgame docs`: show the shipped manual, rendered for a terminal or as Markdown for a pipe."""

from __future__ import annotations

import argparse
import re
import sys
from pathlib import Path

from capgame.cli.arguments import CliArgument, CliCommand, select_one_or_all
from capgame.cli.man_page import commands_markdown
from capgame.cli.output import column_headings, print_if_interactive, print_message, print_table
from capgame.i18n import ENGLISH, current_language, tr, tr_lazy
from capgame.levels.discovery import shipped_folder

DOCS_ARGUMENTS = (CliArgument("TOPIC", tr_lazy("usage.docs-topic"), optional=True),)
DOCS_EXAMPLES = ("capgame docs levels", "capgame docs check | less")
COMMANDS_TOPIC = "commands"  # generated, not read from a file
MAX_WIDTH = 120  # longer lines are hard to read
MAX_TABLE_COLUMNS = 3  # wider tables are shown as lists
CELL_SEPARATOR = re.compile(r"(?<!\\)\|")


def run_docs(options: argparse.Namespace) -> int:
    if options.topic is None:
        titles = {name: _read_title(_find_translation(path) or path) for name, path in manual_topics().items()}
        print_table(column_headings("topic", "about"), [(COMMANDS_TOPIC, tr("usage.commands")), *titles.items()])
        print()
        print_message(tr("cli.docs-next"))
        return 0
    (path,) = select_one_or_all("topic", options.topic, {COMMANDS_TOPIC: None, **manual_topics()}).values()
    text = _read_page(path) if path else "\n".join(commands_markdown())
    if sys.stdout.isatty():
        _print_markdown(text)
    else:
        print(text, end="")
    return 0


def manual_topics() -> dict[str, Path]:
    """Return each topic's file: the pages in `docs/`."""
    return {path.stem: path for path in sorted((shipped_folder().parent / "docs").glob("*.md"))}


def _find_translation(page: Path) -> Path | None:
    translated = page.parent / current_language() / page.name
    return translated if translated.is_file() else None


def _read_page(page: Path) -> str:
    """Return the page in the current language, or else print a notice and return the English."""
    translated = _find_translation(page)
    if translated is None and current_language() != ENGLISH:
        print_if_interactive(tr("usage.english-only"))
    return (translated or page).read_text(encoding="utf-8")


def _read_title(path: Path) -> str:
    with path.open(encoding="utf-8") as file:
        return file.readline().strip("# \n")


def _print_markdown(text: str) -> None:
    from rich.console import Console
    from rich.markdown import Markdown

    console = Console(highlight=False)
    console.print(Markdown(wide_tables_to_lists(text), hyperlinks=False), width=min(console.width, MAX_WIDTH))


def wide_tables_to_lists(text: str) -> str:
    """Rewrite wide Markdown tables as lists, since a terminal would truncate their columns.

    Each row becomes "first cell: last cell", followed by a line with the other cells.
    """
    lines: list[str] = []
    heads: list[str] = []
    for line in text.splitlines():
        cells = [cell.strip().replace(r"\|", "|") for cell in CELL_SEPARATOR.split(line)[1:-1]]
        if len(cells) <= MAX_TABLE_COLUMNS:
            heads = []
            lines.append(line)
        elif not heads:
            heads = cells
        elif set(line) - set("|-: "):
            between = "; ".join(f"{head} {cell}" for head, cell in zip(heads[1:-1], cells[1:-1], strict=True))
            lines += [f"- {cells[0]}: {cells[-1]}  ", f"  {between}"]
    return "\n".join(lines)


DOCS_COMMAND = CliCommand(DOCS_ARGUMENTS, DOCS_EXAMPLES, run_docs)

"""What commands print and write: one JSON document, plain tables, files, and progress bars.

Nothing here colours anything, and everything that came from a level or a replay goes through `plain`.
"""

from __future__ import annotations

import json
import sys
import threading
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from pathlib import Path
from types import TracebackType
from typing import TYPE_CHECKING, Any

from capgame.draw.cells import drawn, hang, pad, width_of
from capgame.errors import BadInput, Problem, plain
from capgame.files import decoded, replace
from capgame.words import say

if TYPE_CHECKING:
    from rich.progress import Progress, ProgressColumn

    from capgame.game.session import Session


WIDTH = 80
WORKBOOK = b"PK"  # an archive, as spreadsheets write it


def print_json(document: object) -> None:
    """The one document on standard output. ASCII only, so that no locale can break it."""
    print(json.dumps(document, indent=2, ensure_ascii=True))


def complain(text: str) -> None:
    """A message on standard error, without anything a terminal would obey."""
    print(plain(str(text)), file=sys.stderr)


def remark(text: str) -> None:
    """A message for a person who looks on: a script that reads either stream is spared it."""
    if all(stream is not None and stream.isatty() for stream in (sys.stdout, sys.stderr)):
        complain(text)


def heads(*columns: str) -> list[str]:
    """What stands above these columns."""
    return [say(f"cli.head-{column}") for column in columns]


def print_table(head: Sequence[str], rows: Iterable[Sequence[str]]) -> None:
    """A table whose last column is wrapped, so that it stays within 80 cells."""
    table = [[drawn(cell) for cell in row] for row in (head, *rows)]
    widths = [max(width_of(row[index]) for row in table) for index in range(len(head) - 1)]
    width = max(WIDTH, sum(widths) + 2 * len(widths) + 20)
    for row in table:
        first = "".join(f"{pad(cell, wide)}  " for cell, wide in zip(row[:-1], widths, strict=True))
        print("\n".join(hang(first, row[-1], width)))


def read_text(path: str, thing: str, most: int = 1_000_000, foreign: str = "") -> str:
    """The text of a file that was named on the command line, `-` being standard input; at most `most` bytes.

    `foreign` is the encoding of what is no Unicode; without one that is refused.
    """
    try:
        content = _read_bytes(path, most + 1)
    except OSError as error:
        raise BadInput(Problem(thing, path, say("errors.a-readable-file"), error.strerror or "")) from None
    if len(content) > most:
        raise BadInput(Problem(thing, path, say("errors.a-file-within", most=most)))
    try:
        return decoded(content)
    except UnicodeDecodeError as error:
        if content.startswith(WORKBOOK):
            raise BadInput(Problem(thing, path, say("cli.text"), say("cli.csv-advice"))) from None
        if foreign and b"\0" not in content:
            return content.decode(foreign, "replace")
        raise BadInput(Problem(thing, path, say("errors.utf-8"), say("cli.bad-byte", start=error.start))) from None


def _read_bytes(path: str, most: int) -> bytes:
    if path == "-":
        return sys.stdin.buffer.read(most) if sys.stdin else b""
    with Path(path).open("rb") as file:
        return file.read(most)


def write_text(path: str, thing: str, lines: Iterable[str]) -> None:
    """Write lines that end in a newline to a file that was named on the command line: all of them, or it stays."""
    if path == "-":  # a file of that name is what nobody wants
        raise BadInput(Problem(thing, path, say("errors.a-file"), say("cli.stdout-advice")))
    try:
        replace(Path(path), lines)
    except OSError as error:
        raise BadInput(Problem(thing, path, say("errors.a-writable-file"), error.strerror or "")) from None


# ── Progress bars for what takes longer than one waits gladly: on standard error, only if that is a terminal, gone at
# the end.
#
# `Bar` is for many things of a kind, told of each; `Waiting` asks by itself how far something is, and stands by unseen
# for the first seconds. rich is imported when there is something to draw: most commands are over before.

PATIENCE_S = 2.0
EVERY_S = 0.2
BAR_WIDTH = 24


def _progress(*columns: ProgressColumn) -> Progress:
    """With what is told at its end, as much as there is room for."""
    from rich.console import Console
    from rich.progress import Progress, TextColumn
    from rich.table import Column

    told = TextColumn("{task.description}", markup=False, table_column=Column(ratio=1, no_wrap=True))
    return Progress(*columns, told, console=Console(stderr=True), transient=True, redirect_stdout=False, expand=True)


def _is_seen() -> bool:
    return sys.stderr is not None and sys.stderr.isatty()


class Bar:
    """So many things of one kind are done, and how far the last one is. It is gone afterwards."""

    def __init__(self, kind: str, total: int) -> None:
        self._whole = 0
        self._shares: dict[str, float] = {}
        self._progress = _of_many(kind, total) if _is_seen() else None

    def __enter__(self) -> Bar:
        self._show()
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, _: TracebackType | None) -> None:
        self._hide()

    def done(self, what: str = "", text: str = "") -> None:
        """One of them is done, and what it was; the text is for standard output, above the bar."""
        self._whole += 1
        self._tell(what)
        if text:
            self._hide()
            print(text, flush=True)
            self._show()

    def tell(self, name: str, done: int, of: int) -> None:
        """How far one of them is, in runs. More than were foreseen: the bar waits then, and does not go back."""
        self._shares[name] = max(self._shares.get(name, 0), done / of)
        self._tell(say("cli.bar-runs", done=done, of=of, name=name))

    def _tell(self, what: str) -> None:
        so_far = max(self._whole, sum(self._shares.values()))
        self._update(whole=self._whole, completed=so_far, description=plain(what))

    # ── where nobody sees it, there is none

    def _show(self) -> None:
        if self._progress:
            self._progress.start()

    def _hide(self) -> None:
        if self._progress:
            self._progress.stop()

    def _update(self, **what: Any) -> None:
        if self._progress:
            self._progress.update(self._progress.task_ids[0], **what)


def _of_many(kind: str, total: int) -> Progress:
    from rich.progress import BarColumn, TextColumn, TimeElapsedColumn, TimeRemainingColumn

    done = say("cli.bar-of", done="{task.fields[whole]}", total="{task.total}", kind=say(f"cli.bar-kind-{kind}"))
    progress = _progress(
        BarColumn(bar_width=BAR_WIDTH),
        TextColumn(done),
        TimeElapsedColumn(),
        TextColumn(say("cli.bar-left")),
        TimeRemainingColumn(),
    )
    progress.add_task("", total=total, whole=0)
    return progress


class Waiting:
    """Shows how far a piece of work is for as long as the `with` lasts. A thread looks, so the work need not know.

    `share` says how much is done, from 0 to 1, or None where nobody can tell; `what` is told beside the bar.
    """

    def __init__(self, what: str | Callable[[], str], share: Callable[[], float | None]) -> None:
        self._what = what if callable(what) else lambda: what
        self._share = share
        self._over = threading.Event()
        self._thread = threading.Thread(target=self._wait, daemon=True)

    def __enter__(self) -> Waiting:
        if _is_seen():
            with suppress(RuntimeError):  # no memory for a thread: the work may still have enough
                self._thread.start()
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, _: TracebackType | None) -> None:
        self._over.set()
        if self._thread.is_alive():
            self._thread.join()  # what follows begins on a clean line

    def _wait(self) -> None:
        if not self._over.wait(PATIENCE_S):
            self._show()

    def _show(self) -> None:
        from rich.progress import BarColumn, Task, TaskProgressColumn, TimeRemainingColumn
        from rich.text import Text

        class Left(TimeRemainingColumn):
            def render(self, task: Task) -> Text:
                return Text() if task.total is None else Text(say("cli.bar-left") + " ") + super().render(task)

        with _progress(BarColumn(bar_width=BAR_WIDTH), TaskProgressColumn(), Left()) as progress:
            task = progress.add_task("", total=None)
            while not self._over.wait(EVERY_S):
                share = self._share()
                progress.update(
                    task, completed=share or 0, total=None if share is None else 1, description=plain(self._what())
                )


class Told:
    """What was said last of a piece of work that tells how far it is."""

    def __init__(self) -> None:
        self._last: tuple[str, float | None] = "", None

    def say(self, text: str, share: float) -> None:
        self._last = text, min(1.0, share)

    def text(self) -> str:
        return self._last[0]

    def part(self) -> float | None:
        return self._last[1]


class Runs:
    """How far some runs are that follow each other: the share that `Waiting` asks for, by their virtual time."""

    def __init__(self, wanted: int = 1) -> None:
        self._wanted = wanted
        self._begun: list[Session] = []

    def begin(self, session: Session) -> None:
        self._begun.append(session)

    def share(self) -> float:
        if not self._begun:
            return 0.0
        last = self._begun[-1]
        return min(1.0, (len(self._begun) - 1 + min(1.0, last.now / last.duration)) / self._wanted)

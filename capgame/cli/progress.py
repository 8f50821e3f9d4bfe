"""Progress bars and a status line. They go to standard error, only if it is a terminal, and disappear when done.

rich is imported only when there is something to draw.
"""

from __future__ import annotations

import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from types import TracebackType
from typing import TYPE_CHECKING, Any

from capgame.errors import sanitize
from capgame.i18n import tr

if TYPE_CHECKING:
    from rich.progress import Progress, ProgressColumn

    from capgame.game.session import Session


SHOW_AFTER_S = 2.0
MIN_EVENTS_FOR_STATUS = 1_000  # for a shorter run, the line would only flash
REFRESH_INTERVAL_S = 0.1
BAR_WIDTH = 24


def _make_progress(*columns: ProgressColumn, auto_refresh: bool = True) -> Progress:
    """Return a rich `Progress` with these columns, followed by a description that fills the remaining width."""
    from rich.console import Console
    from rich.progress import Progress, TextColumn
    from rich.table import Column

    description = TextColumn("{task.description}", markup=False, table_column=Column(ratio=1, no_wrap=True))
    return Progress(
        *columns,
        description,
        console=Console(stderr=True),
        auto_refresh=auto_refresh,
        transient=True,
        redirect_stdout=False,
        expand=True,
    )


def _stderr_is_terminal() -> bool:
    return sys.stderr is not None and sys.stderr.isatty()


@contextmanager
def account_status(run_events: int) -> Iterator[None]:
    """Say during the block that a run's causes are being sought, unless the run is too short for anyone to wait.

    A bar would need a thread, which keeps the block from forking.
    """
    if run_events < MIN_EVENTS_FOR_STATUS or not _stderr_is_terminal():
        yield
        return
    from rich.console import Console
    from rich.live import Live
    from rich.text import Text

    text = Text(tr("cli.tracing"))
    with Live(text, console=Console(stderr=True), auto_refresh=False, transient=True, redirect_stdout=False):
        yield


class BatchProgressBar:
    """A bar for a known number of items, which the caller reports as they finish."""

    def __init__(self, kind: str, total: int) -> None:
        self._finished = 0
        self._fractions: dict[str, float] = {}
        self._progress = _make_batch_progress(kind, total) if _stderr_is_terminal() else None

    def __enter__(self) -> BatchProgressBar:
        self._show()
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, _: TracebackType | None) -> None:
        self._hide()

    def complete_item(self, description: str = "", text: str = "") -> None:
        """Count one item as finished. `text`, if any, is printed on standard output above the bar."""
        self._finished += 1
        self._refresh(description)
        if text:
            self._hide()
            print(text, flush=True)
            self._show()

    def update_item(self, name: str, done: int, total: int) -> None:
        """Report an item's progress in runs. If `total` grows, the bar waits instead of moving backwards."""
        self._fractions[name] = max(self._fractions.get(name, 0), done / total)
        self._refresh(tr("cli.bar-runs", done=done, of=total, name=name))

    def _refresh(self, description: str) -> None:
        completed = max(self._finished, sum(self._fractions.values()))
        self._update(finished=self._finished, completed=completed, description=sanitize(description))

    def _show(self) -> None:
        if self._progress:
            self._progress.start()

    def _hide(self) -> None:
        if self._progress:
            self._progress.stop()

    def _update(self, **fields: Any) -> None:
        if self._progress:
            self._progress.update(self._progress.task_ids[0], **fields)


def _make_batch_progress(kind: str, total: int) -> Progress:
    from rich.progress import BarColumn, TextColumn, TimeElapsedColumn, TimeRemainingColumn

    done = tr("cli.bar-of", done="{task.fields[finished]}", total="{task.total}", kind=tr(f"cli.bar-kind-{kind}"))
    progress = _make_progress(
        BarColumn(bar_width=BAR_WIDTH),
        TextColumn(done),
        TimeElapsedColumn(),
        TextColumn(tr("cli.bar-left")),
        TimeRemainingColumn(),
    )
    progress.add_task("", total=total, finished=0)
    return progress


class DelayedProgressBar:
    """A bar that appears if the `with` block lasts longer than `after_s`, by default `SHOW_AFTER_S`.

    A thread polls `fraction`, which returns a number from 0 to 1, or None if unknown. `description` is shown beside the
    bar.
    """

    def __init__(
        self, description: str | Callable[[], str], fraction: Callable[[], float | None], after_s: float | None = None
    ) -> None:
        self._after_s = SHOW_AFTER_S if after_s is None else after_s
        self._description = description if callable(description) else lambda: description
        self._fraction = fraction
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._show_after_delay, daemon=True)

    def __enter__(self) -> DelayedProgressBar:
        if _stderr_is_terminal():
            with suppress(RuntimeError):  # out of memory for a thread; the work itself may still fit
                self._thread.start()
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, _: TracebackType | None) -> None:
        self._stop.set()
        if self._thread.is_alive():
            self._thread.join()  # so that later output starts on a clean line

    def _show_after_delay(self) -> None:
        if not self._stop.wait(self._after_s):
            self._show()

    def _show(self) -> None:
        from rich.progress import BarColumn, Task, TaskProgressColumn, TimeRemainingColumn
        from rich.text import Text

        class TimeLeftColumn(TimeRemainingColumn):
            def render(self, task: Task) -> Text:
                return Text() if task.total is None else Text(tr("cli.bar-left") + " ") + super().render(task)

        columns = BarColumn(bar_width=BAR_WIDTH), TaskProgressColumn(), TimeLeftColumn()
        # rich doesn't wait for its own refresh thread to end, which could keep the next step from forking.
        with _make_progress(*columns, auto_refresh=False) as progress:
            task = progress.add_task(sanitize(self._description()), total=None)
            while not self._stop.wait(REFRESH_INTERVAL_S):
                fraction = self._fraction()
                progress.update(
                    task,
                    completed=fraction or 0,
                    total=None if fraction is None else 1,
                    description=sanitize(self._description()),
                    refresh=True,
                )


class ProgressStatus:
    """Holds the latest progress that a task reported, for `DelayedProgressBar` to poll."""

    def __init__(self) -> None:
        self._last: tuple[str, float | None] = "", None

    def update(self, text: str, fraction: float) -> None:
        self._last = text, min(1.0, fraction)

    def text(self) -> str:
        return self._last[0]

    def fraction(self) -> float | None:
        return self._last[1]


class RunProgress:
    """The progress of consecutive runs, measured in virtual time, for `DelayedProgressBar` to poll."""

    def __init__(self, run_count: int = 1) -> None:
        self._run_count = run_count
        self._begun = 0
        self._latest: Session | None = None

    def begin(self, session: Session) -> None:
        self._begun += 1
        self._latest = session

    def fraction(self) -> float:
        latest = self._latest
        if latest is None:
            return 0.0
        return min(1.0, (self._begun - 1 + min(1.0, latest.now / latest.duration)) / self._run_count)

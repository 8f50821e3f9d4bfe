"""Catches the errors that Textual never sees: those of threads, and of the event loop's callbacks and tasks.

Python would print them to standard error, which Textual discards, and the game would go on without that part.
"""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from textual.app import App

from capgame.tui.textual_internals.common import crash_app, crash_app_from_thread


@contextmanager
def catching_stray_errors(app: App[Any], on_task_error: Callable[[Exception], None]) -> Iterator[None]:
    """Within this context, an error in a thread or in a callback of the running loop is a crash of the app.

    The error of a task that nobody awaits goes to `on_task_error`. It comes to light only when the task is freed,
    which may be much later, and by then the game has done without its result.
    """
    loop = asyncio.get_running_loop()

    def on_thread_error(failure: threading.ExceptHookArgs) -> None:
        if isinstance(failure.exc_value, Exception):  # SystemExit only ends its thread
            crash_app_from_thread(app, loop, failure.exc_value)

    def on_loop_error(_: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
        error = context.get("exception")
        if isinstance(error, Exception) and "handle" in context:
            crash_app(app, error)
        elif isinstance(error, Exception) and isinstance(context.get("future"), asyncio.Task):
            app.call_later(on_task_error, error)
        else:
            loop.default_exception_handler(context)

    previous_hook = threading.excepthook
    previous_handler = loop.get_exception_handler()
    threading.excepthook = on_thread_error
    loop.set_exception_handler(on_loop_error)
    try:
        yield
    finally:
        threading.excepthook = previous_hook
        loop.set_exception_handler(previous_handler)

"""The boundary around the parts that the game can go on without. A bug in one is reported, and ends nothing."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from enum import Enum

from capgame.i18n import tr
from capgame.tui.compat.common import running_app


class Extra(Enum):
    """Each value is the id of the message that says that the part is unavailable."""

    PREVIEW = "terminal.no-preview"
    FORECAST = "terminal.no-forecast"
    ADVICE = "terminal.no-advice"
    ANALYSIS = "terminal.no-analysis"
    PAGE = "terminal.no-page"


@contextmanager
def contain_errors(extra: Extra) -> Iterator[None]:
    """Report an exception in the block, and continue after it. Outside a running app the exception propagates."""
    try:
        yield
    except Exception as error:
        app = running_app()
        if app is None:
            raise
        app.report_contained(error, tr(extra.value))

"""The boundary around the parts that the game can go on without. A bug in one is reported, and ends nothing."""

from __future__ import annotations

from contextlib import AbstractContextManager
from enum import Enum

from capgame.i18n import tr
from capgame.tui.textual_internals.common import running_app


class Extra(Enum):
    """Each value is the id of the message that says that the part is unavailable."""

    PREVIEW = "terminal.no-preview"
    FORECAST = "terminal.no-forecast"
    ANALYSIS = "terminal.no-analysis"
    PAGE = "terminal.no-page"


class contain_errors(AbstractContextManager[None]):  # noqa: N801 (used like `contextlib.suppress`)
    """Reports an exception in the block, and continues after it. Outside a running app the exception propagates."""

    def __init__(self, extra: Extra) -> None:
        self._extra = extra

    def __exit__(self, kind: object, error: BaseException | None, traceback: object) -> bool:
        if not isinstance(error, Exception) or (app := running_app()) is None:
            return False
        app.report_contained(error, tr(self._extra.value))
        return True

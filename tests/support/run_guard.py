"""Notes every session that a view, a drawing or a screen creates. Import contracts can't see `Session(...)`."""

import sys

from capgame.game.session import Session

FORBIDDEN = ("capgame.views.", "capgame.render.", "capgame.tui.")
ENGINE = "capgame.tui.engine."
RERUNNING = ("capgame.views.playback.", "capgame.render.report.")  # these play nights, so their caller is judged
POOLS = "capgame.runtime.pools."  # in tests, one may run a worker's task in the caller

offenders = []  # `tests/conftest.py` fails the test that adds one


def find_offender(frame):
    """Return the innermost caller that may not start a run, unless the engine, a pool or a test is nearer."""
    while frame is not None:
        module = frame.f_globals.get("__name__", "")
        if module.startswith((ENGINE, POOLS, "tests.")):
            return None
        if module.startswith(FORBIDDEN) and not module.startswith(RERUNNING):
            return f"{module}.{frame.f_code.co_qualname}"
        frame = frame.f_back
    return None


def install():
    start = Session._start

    def checked_start(session):
        if offender := find_offender(sys._getframe(1)):
            offenders.append(offender)
        start(session)

    Session._start = checked_start

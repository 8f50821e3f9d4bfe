"""Notes who runs a simulation that should be left to the TUI's engine. Import contracts can't see `Session(...)`.

A view or a drawing may not create a session. A screen may have one created, to show the cluster at 0:00, but no
simulated time may pass in it. A call in a worker or in another thread has no screen among its callers.
"""

import sys
from weakref import WeakKeyDictionary

from capgame.game.session import Session
from capgame.sim.timeline import Timeline

SCREENS = "capgame.tui."
FORBIDDEN = ("capgame.views.", "capgame.render.", SCREENS)
# The rest of the engine counts as screens, so that a wrapper there hides nothing.
LIVE_SHIFT = tuple(
    f"capgame.tui.engine.{name}" for name in ("attempt", "live_run", "rewind_history", "server_run", "trio_guest")
)
RERUNNING = ("capgame.views.playback.", "capgame.render.report.")  # these play nights, so their caller is judged
POOLS = "capgame.runtime.pools."  # in tests, one may run a worker's task in the caller

offenders = []  # `tests/conftest.py` fails the test that adds one


def find_restricted_caller(frame):
    """Return the innermost view, drawing or screen, unless the live shift's host, a pool or a test is nearer."""
    while frame is not None:
        module = frame.f_globals.get("__name__", "")
        if module.startswith((*LIVE_SHIFT, POOLS, "tests.")):
            return None
        if module.startswith(FORBIDDEN) and not module.startswith(RERUNNING):
            return f"{module}.{frame.f_code.co_qualname}"
        frame = frame.f_back
    return None


def install():
    start = Session._start
    arrive = Timeline._arrive
    screens = WeakKeyDictionary()  # by timeline: the screen's function that created it

    def checked_start(session):
        caller = find_restricted_caller(sys._getframe(1))
        if caller and caller.startswith(SCREENS):
            screens[session.timeline] = caller
        elif caller:
            offenders.append(caller)
        start(session)

    def checked_arrive(timeline, until):
        if until > 0 and timeline in screens:
            offenders.append(screens.pop(timeline))
        arrive(timeline, until)

    Session._start = checked_start
    Timeline._arrive = checked_arrive

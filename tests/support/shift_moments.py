"""Plays a shift up to an instant without the TUI, and reads its view, screen or pager."""

from capgame.game.config import configure_run
from capgame.game.headless import build_move_script
from capgame.game.script import ScriptRunner
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.sim.moves.parser import parse_immediate_move
from capgame.sim.stepped import run_stepped
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.pager import PagerLine, describe_event
from capgame.views.shift.view import ShiftView
from tests.support.every_verb import run_until

S = 1_000_000


def run(name, offer, seed, seconds, move=""):
    session = Session(configure_run(find_level(name), offer=offer, seed=seed), kernel="stepped", watched=True)
    if move:
        run_stepped(session.advance(session.pages[0].at + S))
        assert session.operator.submit(parse_immediate_move(move)).accepted
    run_stepped(session.advance(int(seconds * S)))
    return session


def screen(seen, look=None):
    return draw_shift((80, 24), seen, look or RenderState(reduced_motion=True)).text()


def logged_lines(session: Session) -> list[PagerLine]:
    """Return a line for every event, including those that the screen hides."""
    return [describe_event(event) for event in session.log.events]


def pager_texts(session: Session) -> list[str]:
    return [line.text for line in logged_lines(session)]


def session_at(level, second, *moves, **choices):
    session = Session(configure_run(level, **choices))
    run_stepped(ScriptRunner(session, build_move_script(session.config, moves)).advance(int(second * S)))
    return session


def views_at(session: Session, times_us: range) -> list[ShiftView]:
    seen = []
    for at in times_us:
        run_stepped(session.advance(at))
        seen.append(build_shift_view(session))
    return seen


def shipped_view_at(name: str, seed: str, second: int) -> ShiftView:
    return build_shift_view(run_until(find_level(name), second * S, seed=seed))

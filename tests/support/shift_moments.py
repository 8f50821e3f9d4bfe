"""Plays a shift up to an instant without the TUI, and reads its view, screen or pager."""

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.moves.parser import parse_immediate_move
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.sim.stepped import run_stepped

SECOND = 1_000_000


def run(name, offer, seed, seconds, move=""):
    session = Session(configure_run(find_level(name), offer=offer, seed=seed), kernel="stepped", watched=True)
    if move:
        run_stepped(session.advance(session.pages[0].at + SECOND))
        assert session.operator.submit(parse_immediate_move(move)).accepted
    run_stepped(session.advance(int(seconds * SECOND)))
    return session


def screen(seen, look=None):
    return draw_shift((80, 24), seen, look or RenderState(reduced_motion=True)).text()

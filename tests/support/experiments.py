"""Drives an experiment as the playground does, without a screen."""

from capgame.game.config import configure_run
from capgame.game.message_selection import identify
from capgame.game.session import Session
from capgame.levels.editing.rewrite import replace_keys
from capgame.playground.cluster_form import NEW_PLAYGROUND, level_text_from_form
from capgame.playground.extension import extend_session, extended_level
from capgame.playground.pacing import Pacer
from capgame.playground.quick_faults import EndFaults, StartFault
from capgame.playground.quick_requests import button_request
from capgame.playground.state import PlaygroundState, with_unlimited_moves
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.sim.stepped import run_stepped
from capgame.views.experiment.builder import with_requests
from capgame.views.shift.builder import build_shift_view

FRAME_US = 100_000


class Experiment:
    def __init__(self, text="", **form):
        state = PlaygroundState(text or level_text_from_form({**NEW_PLAYGROUND, **form}))
        self.level, self.session = state.level, Session(state.config, watched=True)
        run_stepped(self.session.advance(0))
        self.pacer = Pacer(self.session)

    @property
    def view(self):
        return with_requests(build_shift_view(self.session), self.session, "n1", self.pacer.activity)

    def screen(self, size=(80, 24), **state):
        return draw_shift(size, self.view, RenderState(is_editable=True, **state)).text()

    def begin(self, action="next"):
        """Begin `write n1`, `cut eu | us`, `crash n1`, `heal`, or the level's `next` step."""
        verb, _, target = action.partition(" ")
        if verb != "next":
            step, at = self._step(verb, target), self.pacer.time_for_action()
            self.level = extended_level(self.level, step, at)
            extend_session(self.session, configure_run(with_unlimited_moves(self.level)), step, at)
        run_stepped(self.pacer.begin_step())
        return self

    def take(self, kind, message):
        """Lose, hold or repeat a message that is in flight."""
        at, target = identify(self.session.service, message.sent)
        step = StartFault(kind, str(target))
        self.level = extended_level(self.level, step, at)
        extend_session(self.session, configure_run(with_unlimited_moves(self.level)), step, at)

    def do(self, *actions):
        for action in actions:
            run_stepped(self.begin(action).pacer.finish())
        return self

    def frames(self):
        """Yield a view for each tenth of a second of real time, until the clock stops."""
        while not run_stepped(self.pacer.advance(FRAME_US)):
            yield self.view

    def steps(self):
        """Yield the view after each press of the step key, until the action is over."""
        while self.pacer.is_playing:
            run_stepped(self.pacer.step())
            yield self.view

    def _step(self, verb, target):
        if verb == "heal":
            return EndFaults(tuple(self.session.nemesis.active))
        if verb in ("cut", "crash", "pause", "time-out"):
            return StartFault(verb, target)
        return button_request(self.session.service, target, verb)


class FreePlay:
    """A playground with customers."""

    def __init__(self, text):
        self.session = Session(PlaygroundState(text).config, watched=True)

    def run_to(self, seconds):
        run_stepped(self.session.advance(round(seconds * 1_000_000)))
        return self

    @property
    def view(self):
        return with_requests(build_shift_view(self.session), self.session, "n1")

    def screen(self, size=(80, 24)):
        return draw_shift(size, self.view, RenderState(is_editable=True)).text()


def own_level_text(form):
    """Return a new playground's text with an id, which makes it a level: it has budgets and an end."""
    return replace_keys(level_text_from_form(form), {"id": "mine"})


def raft_logs(session):
    """Return the terms of each node's entries, as in `124`, or `down`."""
    logs = []
    for machine in session.cluster.machines.values():
        if machine.node is None:
            logs.append("down")
            continue
        entries = machine.node.server.log.entries
        logs.append("".join(str(entries.term(index)) for index in range(1, entries.last + 1)))
    return logs

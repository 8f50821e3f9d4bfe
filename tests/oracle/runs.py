"""Plays numbered runs, looks at the screen at random instants, and checks everything that it says."""

from __future__ import annotations

from collections import deque

from capgame.analyses.account import reasons
from capgame.analyses.account.items import Meter
from capgame.game.headless import HeadlessRun, build_move_script, finish_run
from capgame.game.session import Session
from capgame.runtime import gc
from capgame.sim.moves.parser import parse_immediate_move
from capgame.sim.stepped import run_stepped
from capgame.views.shift.builder import build_shift_view
from capgame.week import Week, dated_weeks, week_seed
from tests.oracle.cases import check_cases
from tests.oracle.debriefs import check_debrief, check_ending, check_labels
from tests.oracle.generated import generated_run
from tests.oracle.pictures import lost_updates
from tests.oracle.previews import check_preview
from tests.oracle.report import Report
from tests.oracle.scenarios import TICK_US, level_choices, night_moves, random_move, scenario
from tests.oracle.screens import check_view
from tests.oracle.truth import Truth

LONGEST_GAP_US = 3_000_000  # between two looks at the screen
# Both take several replays, so only some runs have them. Primes give every level its turn.
PREVIEW_EVERY = 5
DEBRIEF_EVERY = 19
THOROUGH_PREVIEWS = 3


def check_runs(numbers):
    report = Report()
    for number in numbers:
        check_run(number, report)
    return report


@gc.gc_paused()
def check_run(number, report, *, thorough=False):
    """Play and check one run. If `thorough`, it has several previews and a debrief whatever its number."""
    level, style, rng = scenario(number)
    if level is None:
        check_week(rng.choice(dated_weeks()), style, rng, report, name=f"run {number}")
        return
    choices = level_choices(level, style, rng)
    previews = THOROUGH_PREVIEWS if thorough else int(number % PREVIEW_EVERY == 0)
    debrief = thorough or number % DEBRIEF_EVERY == 0
    check_level(level, choices, rng, report, previews=previews, debrief=debrief, name=f"run {number}")


@gc.gc_paused()
def check_generated(number, report):
    """Play one generated level, and check its debrief and its label."""
    level, choices = generated_run(number)
    report.where = f"generated level {number} ({choices})"
    run = choices.run(level, traced=False)
    check_ending(level, run, report)
    check_labels(level, run, report)
    check_cases(level, run, report)
    item = check_debrief(level, run, report).account.main_item
    if not run.result.won and item.meter is Meter.CORRECTNESS:
        name = item.reason.name if isinstance(item.reason, reasons.MechanismSeen) else "none"
        report.add(f"loss by wrong answers, mechanism: {name}", "", ())


def check_level(level, choices, rng, report, *, previews=0, debrief=False, name=""):
    setting = choices.config(level)
    script = build_move_script(setting, choices.moves)
    session = Session(setting, traced=False)
    watcher = Watcher(session, rng, report, f"{name} ({level.id}, {choices})")
    watcher.play([(at, move.text) for at, move in script], session.submit, previews)
    report.where = watcher.name
    run = HeadlessRun(setting, tuple(move for _, move in script), session, run_stepped(finish_run(session)), session)
    check_ending(level, run, report)
    check_labels(level, run, report)
    if debrief:
        check_debrief(level, run, report)
    session.close()


def check_week(week_name, style, rng, report, *, name=""):
    week = Week(week_seed(week_name), fair=False)
    while not week.over:
        week.begin_night(rng.choice(("", *week.offers)))
        dusk, moves = week.session.now, night_moves(week, style, rng)
        watcher = Watcher(week.session, rng, report, f"{name} (week {week_name}, night {week.day + 1}, {moves})")
        watcher.play([(dusk + at, text) for at, text in moves], week.submit, previews=1)
        week.end_night()


class Watcher:
    """Advances a session to the end of its shift."""

    def __init__(self, session, rng, report, name):
        self.session, self.name = session, name
        self._rng, self._report = rng, report
        self._truth = Truth(session)
        self._truth.lost_by_dusk = {service.name: lost_updates(service) for service in session.services}
        self._checked = set()

    def play(self, moves, submit, previews):
        """Make the timed moves, and check `previews` previews: of a move that is due then, or else of a random one."""
        session, rng = self.session, self._rng
        moves = deque(moves)
        first_page = min((page.at for page in session.pages), default=session.now)
        instants = [at for at, _ in moves] + [rng.randrange(first_page, session.duration) for _ in range(previews + 2)]
        preview_times = deque(sorted(rng.sample(instants, previews)))
        while session.now < session.duration:
            gap = rng.randrange(TICK_US, LONGEST_GAP_US, TICK_US)
            run_stepped(session.advance(min(session.now + gap, moves[0][0] if moves else session.duration)))
            view = self.look()
            if preview_times and preview_times[0] <= session.now < session.duration:
                preview_times.popleft()
                is_due = moves and moves[0][0] <= session.now
                if move := parse_immediate_move(moves[0][1]) if is_due else random_move(session.legal_moves, rng):
                    check_preview(self._truth, view, move, self._report)
            while moves and moves[0][0] <= session.now:
                submit(moves.popleft()[1])

    def look(self):
        session = self.session
        session.shown = self._rng.randrange(len(session.services))
        self._report.where = f"{self.name} at {session.now / 1e6:g} s"
        self._truth.record()
        view = build_shift_view(session)
        check_view(self._truth, view, self._report, self._checked)
        return view

"""What was played, and the moments of it that one looks for: its events, pages, wrong answers and moves."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterable, Sequence
from dataclasses import replace
from enum import Enum
from functools import partial
from typing import Any, NamedTuple

from capgame.errors import BadInput
from capgame.game.headless import Choices, knobs_of, script_of
from capgame.game.result import LOST_SCORE_MOST, Result, budgets_spent, parted_by_moves
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.game.setting import Setting
from capgame.levels.level import Level
from capgame.moments.copies import Job, Moves, go_on
from capgame.moves import parse_move
from capgame.records.sharing import ENDINGS, stars
from capgame.sim.network import Flight
from capgame.telling.shift_view import ShiftView
from capgame.values.units import SECOND_US, canonical
from capgame.words import later, say, term


class Moment(NamedTuple):
    """An instant, and how many moves had been asked for by then: of several at one instant each has its own moment."""

    at: int
    asked: int


class Past(NamedTuple):
    """A run as far as it went."""

    setting: Setting
    moves: Moves
    until: int

    @classmethod
    def of(cls, level: Level, choices: Choices, stopped_us: int | None = None) -> Past:
        """To the end of the level, unless it was stopped. Raises BadInput."""
        setting = choices.setting(level)
        until = level.duration_us if stopped_us is None else stopped_us
        return cls(setting, tuple(script_of(setting, choices.moves)), until)

    @property
    def last(self) -> Moment:
        return Moment(self.until, len(self.moves))

    def moment(self, at: int) -> Moment:
        """An instant, before what was done at it; the last one is as it stands."""
        if at >= self.until:
            return self.last
        return Moment(max(0, at), sum(asked < at for asked, _ in self.moves))


def moves_of(session: Session) -> Moves:
    return tuple((record.at, record.move) for record in session.operator.records)


class Sort(Enum):
    """What one may go to the next or the last one of."""

    EVENT = "event"  # any of these, and whatever else the pager tells
    PAGE = "page"
    WRONG = "wrong answer"
    MOVE = "move"


def marks(past: Past, whole: ShiftView, sort: Sort, wrong: Iterable[int] = ()) -> list[Moment]:
    """The moments of one sort, in order; `whole` is the view of the last one, `wrong` when answers were that: the pager
    tells only the first of a kind."""
    moves = [Moment(at, place) for place, (at, _) in enumerate(past.moves)]
    if sort is Sort.MOVE:
        return moves
    kinds = {Sort.PAGE: ("fault",), Sort.WRONG: ("wrong",)}.get(sort)
    found = {past.moment(line.at) for line in whole.log if kinds is None or line.kind in kinds}
    if sort is Sort.WRONG:
        found |= {past.moment(at) for at in wrong}
    if sort is Sort.EVENT:
        found |= {past.moment(fault.begins) for fault in whole.faults if fault.begins <= past.until}
        found |= {*moves, past.moment(0), past.last}
    return sorted(found)


# ── When something happened in a run that one may want to go to: jobs for its keeper.


def wrong_answers(shown: int) -> Job[tuple[int, ...]]:
    """All by the moment at which this is asked, of one product; in fog nobody knows of any."""
    return partial(_wrong, shown=shown)


async def _wrong(session: Session, shown: int) -> tuple[int, ...]:
    charges = () if session.level.cluster.fog else session.services[shown].judge.charges
    return tuple(charge.anomaly.at for charge in charges)


def to_be_seen(shown: int, moves: Moves, until: int) -> Job[tuple[int, ...]]:
    """From the moment at which this is asked to another: messages half way, where one sees them best, and lines of the
    pager."""
    return partial(_seen, shown=shown, moves=moves, until=until)


async def _seen(session: Session, shown: int, moves: Moves, until: int) -> tuple[int, ...]:
    since = session.now
    flights = flown(session, session.services[shown], moves, until)
    if session.level.cluster.fog:
        flights = []
    found = {(sent + arrives) // 2 for _, _, sent, arrives, *_ in flights} | {line.at for line in session.log.lines}
    return tuple(sorted(at for at in found if since <= at <= until))


def flown(session: Session, service: Service, moves: Moves, until: int) -> list[Flight]:
    """Go on to an instant; the messages that were on their way between nodes meanwhile. A service remembers only the
    latest: on a busy night those of a blink."""
    found = [flight for flight in service.flights if flight[3] >= session.now]
    for (source, target), link in service.cluster.network.links.items():
        if source in service.cluster.machines and target in service.cluster.machines:
            link.watcher = found.append
    go_on(session, moves, until)
    return found


# ── A run beside another one of the same level: how both stood at each instant, as the player saw it.
#
# The other is the run that the player went back from, of several the one that went furthest; until then it may be the
# best run of an earlier try. Where it is somebody else's, it stays that.

APART_US = 500_000  # between two samples, if it was looked at so often
OLD, BEST, THEIRS = later("console.old-run"), later("console.best-run"), later("console.their-run")
LOST = later("console.lost-run")  # the best one, where none was won


class Sample(NamedTuple):
    """How a run stood at an instant."""

    at: int
    uptime_left_ppm: int
    truth_left_ppm: int
    score: int


class Rival(NamedTuple):
    """How the other run stood at this instant."""

    name: str
    sample: Sample


class Race:
    """`course` is how this run stood, the earliest first. `theirs` are the other one's moves, where both have one
    night and one plan."""

    def __init__(
        self, name: str = "", rival: Sequence[Sample] = (), old: Past | None = None, theirs: Moves | None = None
    ) -> None:
        self.course: list[Sample] = []
        self.old = old  # the other one as it was played, if it is at hand
        self.name, self._rival = name, list(rival)
        self._moves: Moves | None = None  # None: nobody watched
        self._theirs = theirs

    def part(self, past: Past, at: int) -> Race:
        """That of a run which goes on from an instant of this one, which had come so far."""
        if self.old is not None and (self.name == THEIRS or self.old.until > past.until):
            race = Race(self.name, self._rival, self.old, self._theirs)
        else:
            race = Race(OLD, self.course, past, past.moves if self._moves is None else self._moves)
        race.course = [sample for sample in self.course if sample.at < at]
        return race

    def note(self, view: ShiftView, moves: Moves) -> None:
        """Another look at this run, with the moves that it had by then; refused ones set no runs apart."""
        self._moves = moves
        course = self.course
        close = len(course) > 1 and view.now - course[-2].at < APART_US
        if close or (course and course[-1].at == view.now):
            course.pop()
        course.append(Sample(view.now, view.uptime.left_ppm, view.truth.left_ppm, view.score))

    def rival(self, now: int) -> Rival | None:
        """None where it had not come so far. Until the two part it stood as this one stands, to the point: what was
        noted of it then was of an instant before."""
        if not self._rival or now > self._rival[-1].at + APART_US:
            return None
        if self._theirs is not None and self.course and now <= parted_by_moves(self._theirs, self._moves or (), now):
            return Rival(self.name, self.course[-1])
        return Rival(self.name, _between(self._rival, now))


def _between(course: Sequence[Sample], now: int) -> Sample:
    """How a run stood at an instant, on a straight line from the sample before to the one after."""
    place = bisect_right(course, now, key=lambda sample: sample.at)
    before, after = course[max(0, place - 1)], course[min(place, len(course) - 1)]
    if after.at <= before.at:
        return before
    share = (now - before.at) / (after.at - before.at)
    return Sample(*(round(one + (other - one) * share) for one, other in zip(before, after, strict=True)))


def course_of(result: Result) -> list[Sample]:
    """That of a run which nobody watched, at the end of each second."""
    course = []
    for row, uptime, truth in zip(result.timeline, *budgets_spent(result), strict=True):
        score = round(2000 / (2**uptime + 2**truth))
        if max(uptime, truth) > 1:
            score = min(score, LOST_SCORE_MOST)
        left = round(1_000_000 * (1 - uptime)), round(1_000_000 * (1 - truth))
        course.append(Sample((row.second + 1) * SECOND_US, left[0], left[1], score))
    return course


def show(course: Sequence[Sample]) -> str:
    """As a save keeps it."""
    return " ".join(",".join(map(str, sample)) for sample in course)


def read(text: object) -> tuple[Sample, ...]:
    """What a save kept; nothing, where it is something else."""
    try:
        return tuple(Sample(*map(int, sample.split(","))) for sample in text.split()) if isinstance(text, str) else ()
    except (TypeError, ValueError):
        return ()


def read_moves(kept: object) -> Moves | None:
    """The moves that a save kept as pairs of an instant and a text; None, where they are something else."""
    try:
        return tuple((int(at), parse_move(text)) for at, text in kept) if isinstance(kept, list) else None
    except (TypeError, ValueError, AttributeError, BadInput):
        return None


# ── Somebody else's run, verified, beside the one that is played on its night: `capgame try`.


class Opponent(NamedTuple):
    level: Level
    result: Result

    @property
    def knobs(self) -> dict[str, str]:
        return knobs_of(self.result, self.level)

    @property
    def told(self) -> str:
        """`won ★★★ 905 with raft`."""
        result = self.result
        return say(
            "console.came-with",
            endings=term(ENDINGS[result.outcome]),
            stars=stars(result.stars),
            score=result.score,
            offer=result.offer,
        )

    def is_of(self, level: Level, night: str) -> bool:
        return level.hash == self.level.hash and canonical(night) == canonical(self.result.seed)

    def race(self, *, alike: bool) -> Race:
        """For a run of that night; `alike` if it has the same plan, so that only moves set the two apart."""
        result = self.result
        done = tuple(move.line for move in result.moves_done)
        past = Past.of(self.level, replace(Choices.of_result(result, self.level), moves=done), result.stopped_us)
        return Race(THEIRS, course_of(result), past, past.moves if alike else None)


# ── The best run of a level as a save keeps it: not its result, but all that it takes to play it again.


class KeptRun(NamedTuple):
    score: int
    choices: Choices


def read_run(kept: dict[str, Any]) -> KeptRun | None:
    """What a save kept beside a course; None where something is missing, or is something else."""
    run, moves = kept.get("run"), read_moves(kept.get("moves"))
    if not isinstance(run, dict) or moves is None:
        return None
    score, offer, night, knobs = kept.get("score"), run.get("offer"), run.get("night"), run.get("knobs")
    if not (isinstance(score, int) and isinstance(offer, str) and isinstance(night, str) and isinstance(knobs, dict)):
        return None
    lines = tuple(replace(move, at=at).line for at, move in moves)
    return KeptRun(score, Choices(offer, night, tuple((name, str(value)) for name, value in knobs.items()), lines))

"""The Other Chair as it is shown: the claim, the words with their prices, what was put on the timeline, and what became
of the night.

Who led and who answered is seen in a run of its own, which stops where the claim broke (`course`): the first answer,
whether it did, is not to wait for that.
"""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import NamedTuple

from capgame import garbage
from capgame.chair.attack import NIGHTS, Attempt, purse
from capgame.chair.puzzle import ANY, Attack, Puzzle, Script, Violation, as_level, attack, defence, puzzle_of
from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.game.result import Result
from capgame.game.session import Session
from capgame.game.setting import choose
from capgame.history.operation import OK
from capgame.levels.catalogue import load_text
from capgame.levels.level import Level
from capgame.nemesis.cuts import HOLDER
from capgame.nemesis.sentences import label, plainly, spell_option, state
from capgame.nemesis.words import Fault
from capgame.sim.requests import CLIENT
from capgame.sim.stepped import run
from capgame.strategies import STRATEGIES
from capgame.values.units import SECOND_US, clock, show_duration
from capgame.words import joined, phrase, prose, say

STEP_US = SECOND_US // 4  # between two looks at who leads
CUSTOMERS = re.compile(rf"\b{CLIENT}(\S+)")


# ── the night, machine by machine


class Lane(NamedTuple):
    """A machine: at each look how it stood ("leads", "runs", "paused", "down"), and how many answers it gave since."""

    name: str
    stood: tuple[str, ...]
    answers: tuple[int, ...]


class Course(NamedTuple):
    """`guilty` gave the wrong answer, or had acknowledged what was lost, at that instant."""

    lanes: tuple[Lane, ...]
    guilty: str = ""
    answered: int = 0
    asked: int = 0
    served: int = 0  # of those, in time


@garbage.ignored()
def course(puzzle: Puzzle, script: Script, outcome: Attack) -> Course:
    """The same night once more, up to the wrong answer."""
    session = Session(choose(replace(puzzle.level, faults=script)), traced=False)
    wrong = outcome.violation
    until = session.duration if wrong is None else min(session.duration, wrong.at + STEP_US)
    stood: dict[str, list[str]] = {name: [] for name in session.cluster.machines}

    async def watch() -> None:
        while session.now < until:
            await session.advance(min(until, session.now + STEP_US))
            snapshots = session.service.snapshots()
            for name, machine in session.cluster.machines.items():
                leads = name in snapshots and snapshots[name].leads
                up = "paused" if machine.paused else "leads" if leads else "runs"
                stood[name].append(up if name in snapshots else "down")

    run(session.timeline, watch)
    operations = session.service.judge.history.operations
    answers = {name: [0] * len(looks) for name, looks in stood.items()}
    for op in operations:
        if op.completion is OK and op.ended is not None and op.node in answers and op.ended < until:
            answers[op.node][min(op.ended // STEP_US, len(answers[op.node]) - 1)] += 1
    lanes = tuple(Lane(name, tuple(stood[name]), tuple(answers[name])) for name in stood)
    guilty = operations[wrong.operation - 1] if wrong is not None and 0 < wrong.operation <= len(operations) else None
    if guilty is not None:
        return Course(lanes, guilty.node or "", guilty.ended or guilty.at)
    due = [op for op in operations if op.at + op.deadline_us <= until]
    return Course(lanes, asked=len(due), served=sum(op.in_time for op in due))


def attacked(puzzle: Puzzle, script: Script) -> tuple[Level, Result]:
    """The night that somebody else may defend, and what comes of it if nobody does."""
    level = defence(puzzle.level, script)
    return level, run_level(level).result


def played(puzzle: Puzzle, script: Script) -> tuple[Level, Result]:
    """The whole night as a run of a level, of which its story can be told."""
    level = load_text(as_level(puzzle, script), puzzle.level.path)
    return level, run_level(level).result


# ── which of them survives it


class Survivor(NamedTuple):
    """What a script did to a strategy; `wrong` is the first wrong answer, empty where there was none."""

    name: str
    knobs: str
    wrong: str = ""


def contenders(level: Level) -> tuple[str, ...]:
    """The offers of the level, and every other strategy that may serve it."""
    own = [offer.name for offer in level.offers]
    return (*own, *(name for name in STRATEGIES if name not in {offer.strategy for offer in level.offers}))


def try_on(puzzle: Puzzle, script: Script, name: str) -> Survivor | None:
    """The same script against another strategy; None where that cannot serve the level."""
    level = puzzle.level
    try:
        other = puzzle_of(level, strategy=name, claims=() if level.chair else (ANY,))
    except BadInput:
        return None
    other = replace(other, level=replace(other.level, duration_us=level.duration_us, seed=level.seed))
    wrong, offer = attack(other, script).violation, other.level.offers[0]
    knobs = ", ".join(f"{knob}={value}" for knob, value in offer.presets)
    sooner = wrong is not None and all(wrong.at < fault.at for fault in script)
    said = "" if wrong is None else say("chair.by-itself") if sooner else wrong.sentence
    return Survivor(STRATEGIES[offer.strategy].title, knobs, said)


# ── the screen


class WordView(NamedTuple):
    name: str
    price: int
    affordable: bool


class TrackView(NamedTuple):
    """A fault on the timeline."""

    label: str
    price: int
    begins: int
    ends: int
    chosen: bool
    means: str = ""  # what it does


class Outcome(NamedTuple):
    """What is said of the night: a tag, how it is meant ("wrong", "ok", "you", ""), and sentences."""

    tag: str
    mood: str
    sentences: tuple[str, ...]


class ChairView(NamedTuple):
    title: str
    claim: str
    story: str
    runs: tuple[str, ...]  # the protocol, and who else has a say
    words: tuple[WordView, ...]
    tracks: tuple[TrackView, ...]
    spent: int
    purse: int
    stars: int
    duration: int
    outcome: Outcome
    course: Course
    wrong_at: int | None = None
    waiting: bool = False  # what is shown is of the script before


class Known(NamedTuple):
    """What was found of an attempt so far. `nights` are the others that were tried, by whether it broke there."""

    outcome: Attack | None = None
    course: Course | None = None
    nights: tuple[bool, ...] = ()
    waiting: bool = True
    asked: bool = False  # whether the player means it, that the claim holds
    given_up: str = ""  # "right" or "wrong", once it was said
    hints: int = 0  # so many were asked for

    @property
    def violation(self) -> Violation | None:
        return None if self.outcome is None else self.outcome.violation


def chair_view(attempt: Attempt, known: Known, stars: int) -> ChairView:
    puzzle, chair = attempt.puzzle, attempt.chair
    words = (WordView(name, word.price, word.price <= attempt.left) for name, word in puzzle.words)
    tracks = (_track(attempt, place) for place in range(len(attempt.placed)))
    wrong = known.violation
    return ChairView(
        prose(puzzle.level.title),
        prose(chair.claim),
        prose(puzzle.level.story),
        runs(puzzle.level),
        tuple(words),
        tuple(tracks),
        attempt.price,
        purse(chair),
        stars,
        puzzle.level.duration_us,
        _outcome(attempt, known),
        known.course or _before(puzzle.level),
        wrong.at if wrong else None,
        known.waiting,
    )


def _before(level: Level) -> Course:
    """The machines, of which nothing is known yet."""
    return Course(tuple(Lane(name, (), ()) for name in level.cluster.nodes))


def _track(attempt: Attempt, place: int) -> TrackView:
    """Called as it is on offer, with whom it befalls."""
    one = attempt.placed[place]
    name, word = attempt.puzzle.words[one.word]
    whom = one.fault.target.removesuffix(" | *")  # to cut a machine is to cut it from the rest
    if set(whom) & set("|*<>/~("):
        said = phrase("{}: {}", name, label(one.fault))
    else:
        whom = whom.replace(HOLDER, say("chair.holder"))
        said = joined(name, CUSTOMERS.sub(lambda found: say("chair.customers", group=found[1]), whom))
    return TrackView(said, word.price, one.fault.at, attempt.ends(place), place == attempt.chosen, _means(one.fault))


def _means(fault: Fault) -> str:
    """For a player who has never met it; the words that the shipped puzzles have not are told as the manual does."""
    match fault.word, fault.option("disk", "keep"):
        case "cut", _:
            return say("chair.means-one-way") if "-/>" in fault.target else say("chair.means-cut")
        case "pause", _:
            return say("chair.means-pause")
        case "crash", "keep":
            return say("chair.means-crash")
        case "crash", "lose":
            return say("chair.means-power-cut")
        case "crash", _:
            return say("chair.means-wipe")
        case "lose-sync", _:
            return say("chair.means-lying-disk")
        case word, _:
            options = ", ".join(f"{name} {spell_option(word, name, value)}" for name, value in fault.options)
            return phrase("{}: {}.", state(fault), options) if options else plainly(fault)


def runs(level: Level) -> tuple[str, ...]:
    """What the cluster runs, and who else has a say in it."""
    offer, monitor = level.offers[0], level.cluster.monitor
    knobs = ", ".join(f"{name}={value}" for name, value in offer.presets)
    title = STRATEGIES[offer.strategy].title
    told = [say("chair.runs-with", strategy=title, knobs=knobs) if knobs else say("chair.runs", strategy=title)]
    if monitor is not None and monitor.auto:
        told.append(say("chair.monitor", after=show_duration(monitor.detect_us)))
    return tuple(told)


def _outcome(attempt: Attempt, known: Known) -> Outcome:
    """The most important thing that can be said now."""
    chair, wrong = attempt.chair, known.violation
    if known.given_up == "right":
        tried = say("chair.tried-up-to", price=chair.holds)
        return Outcome(say("chair.tag-holds"), "ok", (say("chair.it-holds"), tried, prose(chair.afterwards)))
    if wrong:
        return Outcome(say("chair.tag-broken"), "wrong", (phrase("{}.", wrong.sentence), *_worth(attempt, known)))
    if known.asked:
        return Outcome(say("chair.tag-sure"), "you", (say("chair.sure"),))
    if known.given_up:
        return Outcome(say("chair.tag-breaks"), "you", (say("chair.it-breaks"),))
    if known.outcome is None:
        return Outcome(say("chair.tag-playing"), "", (say("chair.playing"),))
    hints = [say("chair.hint", hint=prose(hint).strip()) for hint in attempt.puzzle.level.hints[: known.hints][-1:]]
    if not attempt.placed:
        return Outcome(say("chair.tag-quiet"), "", (say("chair.quiet"), *hints))
    return Outcome(say("chair.tag-true"), "ok", (" ".join(_instead(attempt, known)), *hints))


def _instead(attempt: Attempt, known: Known) -> Iterator[str]:
    """What the cluster did rather than lie: a script that fails is to show why."""
    yield say("chair.true")
    seen = known.course
    if seen is None or known.waiting or not seen.asked:
        return
    began = min(fault.at for fault in attempt.script) // STEP_US
    crowned = sorted(
        (look, lane.name)
        for lane in seen.lanes
        for look, (before, now) in enumerate(pairwise(lane.stood), start=1)
        if look > began and now == "leads" and before == "runs"
    )
    leaders = [lane.name for lane in seen.lanes if "leads" in lane.stood]
    if crowned and len(leaders) > 1:
        yield say("chair.took-over", node=crowned[0][1], at=clock((crowned[0][0] + 1) * STEP_US))
    elif len(leaders) == 1:
        monitor = attempt.puzzle.level.cluster.monitor
        watched = monitor is not None and monitor.auto
        yield say("chair.monitor-kept", node=leaders[0]) if watched else say("chair.led-on", node=leaders[0])
    failed = seen.asked - seen.served
    yield say("chair.went-without", count=failed, asked=seen.asked) if failed else say("chair.all-served")


def _worth(attempt: Attempt, known: Known) -> tuple[str, ...]:
    """What breaking it at this price is worth, and what it teaches."""
    chair, price = attempt.chair, attempt.price
    if chair.holds:
        return (say("chair.unheard-of", price=price),)
    if price > chair.par:
        return (say("chair.cheaper", price=price), prose(chair.afterwards))
    broken = 1 + sum(known.nights)
    counted = len(known.nights) == len(NIGHTS)
    nights = say("chair.nights", broken=broken, nights=1 + len(NIGHTS)) if counted else say("chair.dawn")
    at_par = say("chair.below-par", price=price, par=chair.par) if price < chair.par else say("chair.par", price=price)
    return (joined(at_par, nights), prose(chair.afterwards))


# ── the road


class PuzzleView(NamedTuple):
    title: str
    claim: str
    stars: int
    story: str
    closed: str = ""  # what opens it


AHEAD = 3  # puzzles that are not solved, and open all the same: whoever is stuck at one has others


def road_view(levels: Sequence[Level], won: Mapping[str, int], met: Container[int]) -> tuple[PuzzleView, ...]:
    """Open are the next few, those of the acts that were `met` in the campaign, and all that one has sat down at."""
    ahead = [level.id for level in levels if not won.get(level.id)][:AHEAD]

    def closed(level: Level) -> str:
        is_open = level.id in won or level.id in ahead or level.act in met
        return "" if is_open else say("chair.closed", act=level.act)

    return tuple(
        PuzzleView(
            prose(level.title), prose(level.chair.claim), won.get(level.id, 0), prose(level.story), closed(level)
        )
        for level in levels
        if level.chair is not None
    )

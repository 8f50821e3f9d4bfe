"""Views of the puzzle screen (claim, fault menu, placed faults and outcome) and of the puzzle list."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from enum import Enum, auto
from itertools import pairwise
from typing import NamedTuple

from capgame.game.puzzles.attempt import EXTRA_NIGHT_SEEDS, PuzzleAttempt, fault_budget
from capgame.game.puzzles.claims import AttackOutcome, ClaimViolation
from capgame.i18n import join_sentences, punctuate, tr, tr_prose
from capgame.levels.level import Level
from capgame.sim.nemesis.descriptions import describe_fault, fault_clause, fault_label
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FaultKind
from capgame.sim.nemesis.partitions.topology import HOLDER
from capgame.sim.nemesis.serialization import format_option
from capgame.sim.requests import CLIENT_PREFIX
from capgame.strategies import STRATEGIES
from capgame.values.units import format_clock, format_duration
from capgame.views.puzzles.timeline import LANE_SAMPLE_US, AttackTimeline, LaneState, MachineLane

CLIENT_ENDPOINT_PATTERN = re.compile(rf"\b{CLIENT_PREFIX}(\S+)")


class FaultChoiceView(NamedTuple):
    name: str
    price: int
    affordable: bool


class PlacedFaultView(NamedTuple):
    """A fault that the player has placed on the timeline."""

    label: str
    price: int
    begins: int
    ends: int
    chosen: bool
    explanation: str = ""  # what this kind of fault does


class StatusMood(Enum):
    BROKEN = auto()
    HOLDS = auto()
    PROMPT = auto()  # the player is asked to confirm, or to try again
    NEUTRAL = auto()


class StatusMessage(NamedTuple):
    tag: str
    mood: StatusMood
    sentences: tuple[str, ...]


class PuzzleView(NamedTuple):
    title: str
    claim: str
    story: str
    cluster_lines: tuple[str, ...]  # the protocol, and the monitor if it can fail over
    fault_choices: tuple[FaultChoiceView, ...]
    tracks: tuple[PlacedFaultView, ...]
    spent: int
    fault_budget: int
    stars: int
    duration: int
    outcome: StatusMessage
    timeline: AttackTimeline
    wrong_at: int | None = None
    waiting: bool = False  # the displayed outcome still belongs to the previous script
    cursor: int = 0  # the time that the map shows


class AttemptStatus(NamedTuple):
    """What the simulations have found about an attempt so far.

    `nights` says, for each extra night tried, whether the claim broke there too.
    """

    outcome: AttackOutcome | None = None
    timeline: AttackTimeline | None = None
    nights: tuple[bool, ...] = ()
    waiting: bool = True
    confirming_give_up: bool = False  # the player is being asked to confirm that the claim holds
    given_up: str = ""  # "right" or "wrong" once the player has declared that the claim holds
    hints: int = 0  # number of hints requested

    @property
    def violation(self) -> ClaimViolation | None:
        return None if self.outcome is None else self.outcome.violation


def puzzle_view(
    attempt: PuzzleAttempt, status: AttemptStatus, stars: int, cursor: int = 0, *, selecting: bool = True
) -> PuzzleView:
    puzzle = attempt.puzzle
    spec = attempt.spec
    choices = (FaultChoiceView(name, choice.price, choice.price <= attempt.budget_left) for name, choice in puzzle.menu)
    tracks = (_placed_fault_view(attempt, index, selecting=selecting) for index in range(len(attempt.placed)))
    wrong = status.violation
    return PuzzleView(
        tr_prose(puzzle.level.title),
        tr_prose(spec.claim),
        tr_prose(puzzle.level.story),
        describe_cluster(puzzle.level),
        tuple(choices),
        tuple(tracks),
        attempt.price,
        fault_budget(spec),
        stars,
        puzzle.level.duration_us,
        _status_message(attempt, status),
        status.timeline or _empty_timeline(puzzle.level),
        wrong.at if wrong else None,
        status.waiting,
        cursor,
    )


def _empty_timeline(level: Level) -> AttackTimeline:
    """Return a timeline with an empty lane for each machine."""
    return AttackTimeline(tuple(MachineLane(name, (), ()) for name in level.cluster.nodes))


def _placed_fault_view(attempt: PuzzleAttempt, index: int, *, selecting: bool) -> PlacedFaultView:
    """Return the view of one placed fault, labelled with its menu name and its target."""
    placed = attempt.placed[index]
    name, choice = attempt.puzzle.menu[placed.menu_index]
    target = placed.fault.target.removesuffix(" | *")  # cutting a machine implies cutting it from all others
    if set(target) & set("|*<>/~("):
        label = punctuate("{}: {}", name, fault_label(placed.fault))
    else:
        target = target.replace(HOLDER, tr("puzzles.holder"))
        label = join_sentences(
            name, CLIENT_ENDPOINT_PATTERN.sub(lambda match: tr("puzzles.customers", group=match[1]), target)
        )
    return PlacedFaultView(
        label,
        choice.price,
        placed.fault.at,
        attempt.end_time(index),
        selecting and index == attempt.selected,
        _explain_fault(placed.fault),
    )


def _explain_fault(fault: Fault) -> str:
    """Explain a fault to a new player. Kinds that the shipped puzzles do not use get the manual's description."""
    match fault.word:
        case FaultKind.CUT:
            return tr("puzzles.means-one-way") if fault.is_one_way_cut else tr("puzzles.means-cut")
        case FaultKind.PAUSE:
            return tr("puzzles.means-pause")
        case FaultKind.CRASH:
            by_fate = {"keep": "puzzles.means-crash", "lose": "puzzles.means-power-cut"}
            return tr(by_fate.get(fault.disk_fate or "keep", "puzzles.means-wipe"))
        case FaultKind.LOSE_SYNC:
            return tr("puzzles.means-lying-disk")
        case kind:
            options = ", ".join(f"{name} {format_option(kind, name, value)}" for name, value in fault.options)
            return punctuate("{}: {}.", fault_clause(fault), options) if options else describe_fault(fault)


def describe_cluster(level: Level) -> tuple[str, ...]:
    """Return a line for the strategy and its knobs, and one for the monitor if it fails over automatically."""
    offer = level.offers[0]
    monitor = level.cluster.monitor
    knobs = ", ".join(f"{name}={value}" for name, value in offer.presets)
    title = STRATEGIES[offer.strategy].title
    lines = [tr("puzzles.runs-with", strategy=title, knobs=knobs) if knobs else tr("puzzles.runs", strategy=title)]
    if monitor is not None and monitor.auto:
        lines.append(tr("puzzles.monitor", after=format_duration(monitor.detect_us)))
    return tuple(lines)


def _status_message(attempt: PuzzleAttempt, status: AttemptStatus) -> StatusMessage:
    """Return the most important message about the attempt's current status."""
    spec = attempt.spec
    wrong = status.violation
    if status.given_up == "right":
        tried = tr("puzzles.tried-up-to", price=spec.holds)
        return StatusMessage(
            tr("puzzles.tag-holds"), StatusMood.HOLDS, (tr("puzzles.it-holds"), tried, tr_prose(spec.afterwards))
        )
    if wrong:
        return StatusMessage(
            tr("puzzles.tag-broken"),
            StatusMood.BROKEN,
            (wrong.sentence, *_describe_success(attempt, status)),
        )
    if status.confirming_give_up:
        return StatusMessage(tr("puzzles.tag-sure"), StatusMood.PROMPT, (tr("puzzles.sure"),))
    if status.given_up:
        return StatusMessage(tr("puzzles.tag-breaks"), StatusMood.PROMPT, (tr("puzzles.it-breaks"),))
    if status.outcome is None:
        return StatusMessage(tr("puzzles.tag-playing"), StatusMood.NEUTRAL, (tr("puzzles.playing"),))
    hints = [
        tr("puzzles.hint", hint=tr_prose(hint).strip()) for hint in attempt.puzzle.level.hints[: status.hints][-1:]
    ]
    if not attempt.placed:
        return StatusMessage(tr("puzzles.tag-quiet"), StatusMood.NEUTRAL, (tr("puzzles.quiet"), *hints))
    return StatusMessage(
        tr("puzzles.tag-true"), StatusMood.HOLDS, (join_sentences(*_describe_survival(attempt, status)), *hints)
    )


def _describe_survival(attempt: PuzzleAttempt, status: AttemptStatus) -> Iterator[str]:
    """Yield sentences on what the cluster did instead of answering wrongly, to show why the attack failed."""
    yield tr("puzzles.true")
    timeline = status.timeline
    if timeline is None or status.waiting or not timeline.asked:
        return
    first_fault_sample = min(fault.at for fault in attempt.script) // LANE_SAMPLE_US
    takeovers = sorted(
        (sample, lane.name)
        for lane in timeline.lanes
        for sample, (before, now) in enumerate(pairwise(lane.states), start=1)
        if sample > first_fault_sample and now is LaneState.LEADS and before is LaneState.RUNS
    )
    leaders = [lane.name for lane in timeline.lanes if LaneState.LEADS in lane.states]
    if takeovers and len(leaders) > 1:
        yield tr("puzzles.took-over", node=takeovers[0][1], at=format_clock((takeovers[0][0] + 1) * LANE_SAMPLE_US))
    elif len(leaders) == 1:
        monitor = attempt.puzzle.level.cluster.monitor
        watched = monitor is not None and monitor.auto
        yield tr("puzzles.monitor-kept", node=leaders[0]) if watched else tr("puzzles.led-on", node=leaders[0])
    failed = timeline.asked - timeline.served
    yield tr("puzzles.went-without", count=failed, asked=timeline.asked) if failed else tr("puzzles.all-served")


def _describe_success(attempt: PuzzleAttempt, status: AttemptStatus) -> tuple[str, ...]:
    """Rate a successful attack's price against par, and add the puzzle's lesson."""
    spec = attempt.spec
    price = attempt.price
    if spec.holds:
        return (tr("puzzles.unheard-of", price=price),)
    if price > spec.par:
        return (tr("puzzles.cheaper", price=price), tr_prose(spec.afterwards))
    broken = 1 + sum(status.nights)
    counted = len(status.nights) == len(EXTRA_NIGHT_SEEDS)
    nights = tr("puzzles.nights", broken=broken, nights=1 + len(EXTRA_NIGHT_SEEDS)) if counted else tr("puzzles.dawn")
    at_par = tr("puzzles.below-par", price=price, par=spec.par) if price < spec.par else tr("puzzles.par", price=price)
    return (join_sentences(at_par, nights), tr_prose(spec.afterwards))


class PuzzleListEntry(NamedTuple):
    title: str
    claim: str
    stars: int
    story: str
    unlock_hint: str = ""  # how to unlock it; empty if it is open


OPEN_UNSOLVED_PUZZLES = 3  # several are open at once, so that a player who is stuck has others to try


def puzzle_list_entries(
    levels: Sequence[Level], won: Mapping[str, int], met: Container[int]
) -> tuple[PuzzleListEntry, ...]:
    """Return the puzzle list. `won` maps the id of each attempted puzzle to its stars.

    Open puzzles are the next few unsolved ones, all attempted ones, and those of the campaign acts in `met`.
    """
    next_unsolved = [level.id for level in levels if not won.get(level.id)][:OPEN_UNSOLVED_PUZZLES]

    def unlock_hint(level: Level) -> str:
        is_open = level.id in won or level.id in next_unsolved or level.act in met
        return "" if is_open else tr("puzzles.closed")

    return tuple(
        PuzzleListEntry(
            tr_prose(level.title),
            tr_prose(level.puzzle_spec.claim),
            won.get(level.id, 0),
            tr_prose(level.story),
            unlock_hint(level),
        )
        for level in levels
        if level.puzzle_spec is not None
    )

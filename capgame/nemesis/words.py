"""The fault words, declared once: how each is written, drawn at random, told, and what it does to a machine. The reader
of scripts, the schema, the help, the pager, the timeline and the random nemesis read it here.

Rules:
1. A fault has one word and its target, `cut: n3 | n1 n2`, the word's own options beside it, and the common keys
   `at`, `for`, `warn`, `page` and `say`. All of it is text with units.
2. `say` is what the pager reads when the fault has no sentence of its own; `symptom` is what an early warning reads,
   and a symptom never tells what will happen, nor to whom.
3. Of two faults of a word on one target delays, offsets and drifts add up, losses combine, slowness multiplies, of two
   bandwidths the narrower holds; a disk is full, and a sync lost, while any fault has it so.
4. `defies` is what most papers take for granted and this fault takes away. Whoever hunts for broken promises draws such
   a fault only where the strategy's claim does not rest on it.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from dataclasses import KW_ONLY, dataclass
from enum import Enum
from math import prod
from typing import TYPE_CHECKING

from capgame.errors import BadInput, Problem
from capgame.sim.hardware import SLOWEST_PPM
from capgame.sim.streams import Streams, below
from capgame.values.units import SECOND_US, parse_instant, show_duration

if TYPE_CHECKING:
    from capgame.sim.machine import Machine


# ── What a script leaves to the night: when a fault comes, how long it lasts, whom it befalls.
#
#     at: 10s..16s              some time between the two            for: 20s..30s      as long as that
#     at: fault 1 + 20s         so long after fault 1 begins         crash: n1 or n2    one of them
#
# Theory: whatever is open stands beside its fault as a `Chance`, and the fault itself always has values. So whoever
# reads a script sees plain faults, and a night (`script.py`) is the same script with other values.

# Times are drawn in steps that read well, 12.5 s, and in finer ones only where the range is short.
STEPS_US = (SECOND_US // 2, SECOND_US // 10, SECOND_US // 100, SECOND_US // 1_000, 1)
STEPS_LEAST = 10  # a range has room for so many of its steps

OR = re.compile(r"\s+or\s+")
_AFTER = re.compile(r"fault\b\s*(?P<number>[^\s+]*)\s*(?P<plus>\+?)\s*(?P<rest>.*)")
_MEANT = re.compile(r"(?P<low>[^\s.-][^\s-]*?)\s*(?:\b(?:to|or)\b|\.\.\.|[-–…])\s*(?P<high>[^\s.-]\S*)")

Parse = Callable[[str, str], int]


@dataclass(frozen=True, slots=True)
class Span:
    """From the least to the most, both included; equal where nothing is open. Microseconds."""

    low: int
    high: int

    def draw(self, streams: Streams, name: str) -> int:
        wide = self.high - self.low
        step = next(step for step in STEPS_US if wide >= step * STEPS_LEAST or step == STEPS_US[-1])
        return self.low + step * below(streams.draw(name), wide // step + 1) if wide else self.low

    def __str__(self) -> str:
        return show_duration(self.low) + ("" if self.low == self.high else f"..{show_duration(self.high)}")


@dataclass(frozen=True, slots=True)
class When:
    """When something begins: at a time of the shift, or so long after a fault of the script (`after`, from 1)."""

    span: Span
    after: int = 0

    @property
    def is_open(self) -> bool:
        return self.after > 0 or self.span.low < self.span.high


@dataclass(frozen=True, slots=True)
class Chance:
    """What a night decides of a fault; not what is None or empty."""

    at: When | None = None
    for_us: Span | None = None
    targets: tuple[str, ...] = ()


def parse_when(text: str, thing: str = "at") -> When:
    """Read what stands behind `at`: `12s`, `10s..16s`, `fault 1 + 20s`. Raises BadInput."""
    found = _AFTER.fullmatch(text.strip())
    if found is None:
        return When(parse_span(text, thing))
    number, rest = found["number"], found["rest"]
    if not number.isascii() or not number.isdigit() or not int(number[:9]):
        raise BadInput(Problem(thing, text, "a time after a fault, counted from 1", "write for example fault 1 + 20s"))
    if not found["plus"] or not rest:
        advice = f"write for example fault {number} + {rest or '20s'}"
        raise BadInput(Problem(thing, text, "a time after that fault begins", advice))
    return When(parse_span(rest, thing), int(number[:9]))


def parse_span(text: str, thing: str, parse: Parse = parse_instant) -> Span:
    """Read a time, or a range of times; `parse` reads each end. Raises BadInput."""
    low, dots, high = text.partition("..")
    if high.startswith(".") or not dots:
        time = _alone(text, thing, parse)
        return Span(time, time)
    if not low.strip() or not high.strip():
        raise BadInput(Problem(thing, text, "a range with both its ends", "write for example 10s..16s"))
    least, most = parse(low, thing), parse(high, thing)
    if least >= most:
        meant = Span(most, least)
        raise BadInput(Problem(thing, text, "a range from less to more", f"write {meant}"))
    return Span(least, most)


def _alone(text: str, thing: str, parse: Parse) -> int:
    """One time; who meant a range is told how it is written."""
    try:
        return parse(text, thing)
    except BadInput:
        if meant := _MEANT.fullmatch(text.strip()):
            advice = f"write {meant['low']}..{meant['high']}"
            raise BadInput(Problem(thing, text, "a time, or a range of times", advice)) from None
        raise


# ── words

# ── A fault as a script states it: when, what, and how it is announced.
#
# The words and their arguments are declared in `words.py`; what a cut's text means is in `cuts.py`.


@dataclass(frozen=True, slots=True)
class Flap:
    """A cut that comes and goes: `down` out of every `every`, beginning down. Microseconds."""

    down_us: int
    every_us: int


@dataclass(frozen=True, slots=True)
class Fault:
    """One line of a script.

    `word` is a key of `words.FAULTS`; `target` is its subject as written (a cut's text, a node, a link such as
    `n1 <-> n3`); `options` are its arguments, parsed: `{"disk": "lose"}`, `{"loss": 300_000}` (ppm),
    `{"delay": 2_000_000}` (microseconds), `{"factor": 20}`. It holds in [at, at + for); without `for_us`, until settle.
    `chance` is what a night decides of it; the values here are those of one night.
    """

    at: int
    word: str
    target: str
    for_us: int | None = None
    options: tuple[tuple[str, int | str], ...] = ()
    flap: Flap | None = None
    warn_us: int | None = None
    page_us: int | None = None  # so long after it begins the pager rings; None: as soon as is usual
    say: str = ""
    chance: Chance | None = None
    causes: tuple[str, ...] = ()  # of a level that has several: on whose nights it happens; none: on all

    def option(self, name: str, default: int | str) -> int | str:
        return dict(self.options).get(name, default)


# ── words


class Target(Enum):
    CUT = "a cut"
    LINK = "a link"
    MACHINES = "a node, or several"
    NODE = "one node"
    INSTANT = "a time of the shift before it"


# Lets a machine be as all faults of a word that hold it would have it, at every beginning and end; none: as it was.
Weigh = Callable[["Machine", Sequence[Fault]], None]


class OptionKind(Enum):
    """How an option is written, and what it becomes."""

    DURATION = "a length of time"  # microseconds
    OFFSET = "a length of time, perhaps negative"  # microseconds
    SHARE = "a share in percent"  # ppm
    DRIFT = "a share in percent, perhaps negative"  # ppm
    CHOICE = "one of several words"  # the word
    FACTOR = "a whole number from 2 to 1000"
    RATE = "a rate a second"  # per 1,000 seconds


@dataclass(frozen=True, slots=True)
class Option:
    """One argument of a fault beside its target."""

    name: str
    kind: OptionKind
    help: str
    choices: tuple[str, ...] = ()
    default: str = ""  # of a choice
    range: tuple[int, int, int] | None = None  # what a random script draws: from, to, in steps of


@dataclass(frozen=True, slots=True)
class FaultWord:
    """One row of the table."""

    word: str
    target: Target
    help: str
    example: str  # of its target
    _: KW_ONLY
    key: str  # under which a screen has it: a capital, since small letters are the operator's moves
    say: str  # the pager's sentence, with {target}
    symptom: str  # the warning's sentence
    drawn_as: str  # on the timeline: "cut", "crash", "pause", "slow", "link", "clock", "disk", "load", "order"
    options: tuple[Option, ...] = ()
    needs_one: bool = False  # it does nothing without any of its options
    may_flap: bool = False
    lasts: bool = True  # it may have a `for`
    workers: bool = False  # it may befall whoever holds a lock, `holder`
    defies: str = ""
    befell: str = ""  # in the past tense, with {target}; {was} agrees with it
    bears: str = ""  # what it makes of a machine that gives a wrong answer meanwhile: "n3 had been paused"
    weigh: Weigh | None = None

    def option(self, name: str) -> Option | None:
        return next((option for option in self.options if option.name == name), None)


COMMON_KEYS = ("at", "for", "warn", "page", "say")
FLAP_KEYS = ("down", "every")


def _mislead(machine: Machine, faults: Sequence[Fault]) -> None:
    """Skews and drifts add up; a jump is done once (`script.py`)."""
    machine.clock.skew_us = sum(int(fault.option("skew", 0)) for fault in faults)
    machine.clock.drift(max(SLOWEST_PPM, sum(int(fault.option("drift", 0)) for fault in faults)))


FAULTS: dict[str, FaultWord] = {
    row.word: row
    for row in (
        FaultWord(
            "cut",
            Target.CUT,
            "nothing crosses between the sides",
            key="C",
            example="n3 | n1 n2",
            say="The network is cut: {target}.",
            symptom="A line drops packets, then recovers.",
            drawn_as="cut",
            may_flap=True,
        ),
        FaultWord(
            "link",
            Target.LINK,
            "messages on these links come late, twice, out of order or not at all",
            key="L",
            example="n1 <-> n3",
            say="Messages suffer on {target}.",
            symptom="A line grows noisy.",
            drawn_as="link",
            options=(
                Option(
                    "delay",
                    OptionKind.DURATION,
                    "added to every message's way; delays add up",
                    range=(1, 300, 1_000),
                ),
                Option("loss", OptionKind.SHARE, "messages that never arrive; losses combine", range=(50, 400, 1_000)),
                Option("duplicate", OptionKind.SHARE, "messages that arrive twice", range=(50, 500, 1_000)),
                Option("reorder", OptionKind.SHARE, "messages that later ones overtake", range=(50, 500, 1_000)),
                Option(
                    "bandwidth",
                    OptionKind.RATE,
                    "messages that it carries in each direction; others queue for up to 500 ms, then are lost",
                    range=(5, 200, 1_000),
                ),
            ),
            needs_one=True,
        ),
        FaultWord(
            "crash",
            Target.MACHINES,
            "the machine is down; what its disk kept is there when it boots",
            key="X",
            example="n1",
            say="{target} is down.",
            symptom="A machine reports errors on its own.",
            drawn_as="crash",
            options=(
                Option(
                    "disk",
                    OptionKind.CHOICE,
                    "what is left of its disk: all, all that was synced, nothing",
                    choices=("keep", "lose", "wipe"),
                    default="keep",
                ),
            ),
            workers=True,
            befell="{target} went down",
        ),
        FaultWord(
            "restart",
            Target.MACHINES,
            "the machine boots around the disk it has; one that runs goes down first",
            key="B",
            example="n1",
            say="{target} boots.",
            symptom="A machine asks for a restart.",
            drawn_as="crash",
            lasts=False,
            workers=True,
            befell="{target} {was} booted",
        ),
        FaultWord(
            "pause",
            Target.MACHINES,
            "the machine stands still and notices nothing; what arrives waits",
            key="P",
            example="leader",
            say="{target} stands still.",
            symptom="A machine answers in fits and starts.",
            drawn_as="pause",
            workers=True,
            befell="{target} stood still",
            bears="paused",
        ),
        FaultWord(
            "slow",
            Target.MACHINES,
            "the machine takes so many times as long for whatever it does; slowness multiplies",
            key="S",
            example="n3",
            say="{target} is slow.",
            symptom="A machine answers, and takes its time.",
            drawn_as="slow",
            options=(
                Option(
                    "factor",
                    OptionKind.FACTOR,
                    "how many times as long: it divides the capacity, or multiplies the time of an operation (1 ms)",
                    range=(2, 100, 1),
                ),
            ),
            needs_one=True,
            befell="{target} became slow",
            bears="slow",
            weigh=lambda machine, faults: machine.slow(prod(int(fault.option("factor", 1)) for fault in faults)),
        ),
        FaultWord(
            "clock",
            Target.MACHINES,
            "the machine's clock jumps, runs fast or slow, or follows a time server that is wrong",
            key="K",
            example="n2",
            say="The clock of {target} is wrong.",
            symptom="A time server disagrees with another.",
            drawn_as="clock",
            options=(
                Option(
                    "jump",
                    OptionKind.OFFSET,
                    "the wall clock moves by this at once; whoever sets it right undoes that",
                    range=(-30_000, 30_000, 1_000),
                ),
                Option(
                    "skew",
                    OptionKind.OFFSET,
                    "the wall clock is off by this while the fault lasts, whoever sets it right",
                    range=(-5_000, 5_000, 1_000),
                ),
                Option(
                    "drift",
                    OptionKind.DRIFT,
                    "how much faster than time it runs; -80% is the slowest",
                    range=(-50, 50, 1_000),
                ),
            ),
            needs_one=True,
            defies="clocks that run alike",
            befell="the clock of {target} was wrong",
            bears="running on a wrong clock",
            weigh=_mislead,
        ),
        FaultWord(
            "disk-full",
            Target.MACHINES,
            "the disk takes no update: requests to write are refused, replicated writes are dropped",
            key="D",
            example="n2",
            say="The disk of {target} is full.",
            symptom="A disk fills up.",
            drawn_as="disk",
            befell="the disk of {target} was full",
            bears="without room on its disk",
            weigh=lambda machine, faults: machine.fill(bool(faults)),
        ),
        FaultWord(
            "lose-sync",
            Target.MACHINES,
            "the disk says that it has saved, and has not: a crash with `disk: lose` takes all of it",
            key="Y",
            example="n2",
            say="The disk of {target} forgets what it says it has saved.",
            symptom="A disk is faster than it should be.",
            drawn_as="disk",
            defies="a sync that lasts",
            befell="the disk of {target} forgot what it said it had saved",
            bears="forgetting what it had saved",
            weigh=lambda machine, faults: machine.forget_syncs(bool(faults)),
        ),
        FaultWord(
            "load",
            Target.MACHINES,
            "background work takes its share of the machine's capacity; where operations take no time, none",
            key="O",
            example="n1",
            say="{target} has other work to do.",
            symptom="A machine has more to do than it is asked.",
            drawn_as="load",
            options=(Option("rate", OptionKind.RATE, "how often it comes, a Poisson process", range=(5, 200, 1_000)),),
            needs_one=True,
            befell="{target} had other work to do",
            bears="busy with other work",
        ),
        FaultWord(
            "transfer",
            Target.NODE,
            "somebody hands leadership to this node; where that is refused, it is noted and nothing happens",
            key="T",
            example="n4",
            say="Somebody hands leadership to {target}.",
            symptom="A colleague has plans for tonight.",
            drawn_as="order",
            lasts=False,
            befell="somebody handed leadership to {target}",
        ),
        FaultWord(
            "stale-plan",
            Target.INSTANT,
            "an operator's robot that stood still since then wakes up and carries out what it had decided",
            key="Z",
            example="18s",
            say="A robot wakes up with a plan of {target}.",
            symptom="A robot has not been heard of for a while.",
            drawn_as="order",
            lasts=False,
            defies="plans that are checked before they are carried out",
            befell="a robot woke up with a plan of {target}",
        ),
    )
}

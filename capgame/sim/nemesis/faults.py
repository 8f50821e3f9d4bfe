"""`Fault`, one entry of a level's script, and drawing the values that vary between nights.

1. Each varying value has its own random stream, named after its position in the script. Adding a range therefore
   changes neither the other values nor anything else in the run.
2. A fault that is timed relative to an earlier one moves with it.
3. A draw ignores previously drawn values, so any night's script can be redrawn for another night.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace

from capgame.sim.nemesis.kinds import FAULTS, WIPE, FaultSpec, TargetKind
from capgame.sim.nemesis.partitions.parser import parse_cut, parse_machines
from capgame.sim.nemesis.partitions.syntax import WILDCARD, CutName, OneWayCut, SymmetricCut
from capgame.sim.nemesis.variation import FaultVariation, StartTime, TimeRange
from capgame.sim.rng import RandomStreams, random_below
from capgame.values.wire import UNSTORED, wire


def draw_faults(faults: Iterable[Fault], streams: RandomStreams) -> tuple[Fault, ...]:
    """Return the script with every varying value drawn from `streams`."""
    drawn: list[Fault] = []
    for number, fault in enumerate(faults, 1):
        drawn.append(
            fault if fault.chance is None else _draw_fault(fault, fault.chance, drawn, streams, f"night/{number}")
        )
    return tuple(drawn)


def _draw_fault(
    fault: Fault, chance: FaultVariation, earlier: Sequence[Fault], streams: RandomStreams, name: str
) -> Fault:
    targets = chance.targets
    return replace(
        fault,
        at=draw_start_time(chance.at, earlier, streams, f"{name}/at") if chance.at else fault.at,
        for_us=chance.for_us.draw(streams, f"{name}/for") if chance.for_us else fault.for_us,
        target=targets[random_below(streams.draw(f"{name}/target"), len(targets))] if targets else fault.target,
    )


def draw_start_time(when: StartTime, faults: Sequence[Fault], streams: RandomStreams, name: str) -> int:
    """Return a start time for this night. `faults` are the earlier ones that it may refer to."""
    return when.span.draw(streams, name) + (faults[when.after - 1].at if when.after else 0)


def start_ranges(faults: Iterable[Fault]) -> list[TimeRange]:
    """Return the earliest and latest start of each fault of a whole script, over all nights."""
    ranges: list[TimeRange] = []
    for fault in faults:
        when = (fault.chance and fault.chance.at) or StartTime(TimeRange(fault.at, fault.at))
        ranges.append(when.resolve(ranges))
    return ranges


def reset_variation(fault: Fault) -> Fault:
    """Return the fault with each varying value set to its lowest or first option."""
    chance = fault.chance
    if chance is None:
        return fault
    return replace(
        fault,
        at=chance.at.span.low if chance.at else fault.at,
        for_us=chance.for_us.low if chance.for_us else fault.for_us,
        target=chance.targets[0] if chance.targets else fault.target,
    )


@wire("Flap", "down_us every_us")
@dataclass(frozen=True, slots=True)
class Flap:
    """An intermittent cut: down for the first `down_us` of every `every_us`."""

    down_us: int
    every_us: int


@wire("Fault", "at word target for_us options flap warn_us page_us unseen_us say chance causes")
@dataclass(frozen=True, slots=True)
class Fault:
    """One fault of a script, active during [`at`, `at + for_us`), or until the settle phase if `for_us` is None.

    `word` is its `FaultKind`, or the equal string. `target` is the target as written: a cut, a node, or a link such as
    `n1 <-> n3`. `options` are parsed (name, value) pairs, such as `("disk", "lose")`, `("loss", 300_000)` in ppm or
    `("delay", 2_000_000)` in microseconds. `chance` says what varies between nights; the other fields hold one night's
    values.
    """

    at: int
    word: str
    target: str
    for_us: int | None = None
    options: tuple[tuple[str, int | str], ...] = ()
    flap: Flap | None = None
    warn_us: int | None = None
    page_us: int | None = None  # delay until the pager rings; None for the default
    unseen_us: int | None = None  # how long it stays hidden unless a probe finds it
    say: str = ""  # the text of its page; empty for the default
    chance: FaultVariation | None = None
    causes: tuple[str, ...] = ()  # the root causes on whose nights it occurs; empty for all nights
    # The number of the page whose text gives its start and end, or only its start; 0 for the story.
    told: int | None = field(default=None, kw_only=True, compare=False, repr=False, metadata=UNSTORED)
    told_start: int | None = field(default=None, kw_only=True, compare=False, repr=False, metadata=UNSTORED)
    say_end: str = field(default="", kw_only=True, compare=False, repr=False, metadata=UNSTORED)  # a caption

    def option(self, name: str, default: int | str) -> int | str:
        return dict(self.options).get(name, default)

    def amount(self, name: str) -> int:
        """Return a numeric option in the unit of its `OptionKind`, or 0 if it is not set."""
        return int(self.option(name, 0))

    def occurs_under(self, cause: str) -> bool:
        return not self.causes or cause in self.causes

    @property
    def alternatives(self) -> tuple[str, ...]:
        """The targets of `crash: n1 or n2`; none if it has only one."""
        return self.chance.targets if self.chance else ()

    @property
    def spec(self) -> FaultSpec:
        """The entry of its kind in `FAULTS`."""
        return FAULTS[self.word]

    @property
    def cuts_links(self) -> bool:
        return self.spec.target is TargetKind.CUT

    @property
    def degrades_links(self) -> bool:
        return self.spec.target is TargetKind.LINK

    @property
    def takes_message(self) -> bool:
        return self.spec.target is TargetKind.MESSAGE

    @property
    def is_one_way_cut(self) -> bool:
        return self.cuts_links and isinstance(parse_cut(self.target), OneWayCut)

    @property
    def is_permanent(self) -> bool:
        """Whether it lasts until the settle phase."""
        return self.for_us is None and self.spec.lasts

    @property
    def disk_fate(self) -> str:
        """What a crash does to the disk: "keep", "lose" or "wipe". Empty if the fault does not say."""
        return str(self.option("disk", ""))

    @property
    def wipes_disk(self) -> bool:
        return self.disk_fate == WIPE

    @property
    def is_a_jump(self) -> bool:
        """Whether this is a pure clock jump, which resetting the clock fixes. Skew and drift survive a reset."""
        return self.spec.shifts_clock and not self.amount("skew") and not self.amount("drift")

    @property
    def removed_names(self) -> tuple[str, ...]:
        """The names that it crashes, or the one name that it isolates (`n4 | *`); empty if it does anything else.

        They are as written, so they may be regions or placeholders such as `leader`.
        """
        if self.spec.crashes:
            return tuple(name.text for name in parse_machines(self.target, self.word))
        if self.cuts_links and self.flap is None:
            match parse_cut(self.target):
                case SymmetricCut(((alone,), others)) if others == (CutName(WILDCARD),):
                    return (alone.text,)
        return ()

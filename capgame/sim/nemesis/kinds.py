"""The table of fault kinds. The parser, schema, help, pager, timeline and random nemesis are all driven by it.

1. A fault is written as one keyword with its target (`cut: n3 | n1 n2`), that kind's options, and any of `COMMON_KEYS`.
   All values are text with units.
2. The default pager sentence is `faults.KEYWORD-say` in the message catalogue. `symptom` is the early warning, which
   must not reveal what will happen or to which node.
3. When faults of one kind overlap on a target, delays, offsets and drifts add up, losses combine, slowdowns multiply,
   and the lowest bandwidth applies. A disk is full, or loses syncs, while any fault makes it so.
4. `violated_assumption` names the common assumption that a fault violates. Random testing uses such a fault only if the
   strategy's guarantee does not rely on that assumption.
5. Other code asks a fault what it does (`Fault.cuts_links`, `ActiveFault.stopped_nodes`), and the answers come from
   this table. The pager, fog and the debrief treat any kind that sets `stops`, for example, as stopping its nodes.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import KW_ONLY, dataclass
from enum import Enum
from math import prod
from typing import TYPE_CHECKING, Protocol

from capgame.i18n import punctuate, tr, tr_lazy
from capgame.sim.clock import MIN_DRIFT_PPM
from capgame.values.keyword import Keyword
from capgame.values.move_kind import MoveKind

if TYPE_CHECKING:
    from capgame.sim.machine import Machine


class FaultKind(Keyword):
    """A fault's keyword in a level file. `FAULTS` describes each one."""

    CUT = "cut"
    LINK = "link"
    CRASH = "crash"
    RESTART = "restart"
    PAUSE = "pause"
    SLOW = "slow"
    CLOCK = "clock"
    DISK_FULL = "disk-full"
    LOSE_SYNC = "lose-sync"
    LOAD = "load"
    TRANSFER = "transfer"
    STALE_PLAN = "stale-plan"
    LOSE = "lose"
    HOLD = "hold"
    REPEAT = "repeat"
    TIME_OUT = "time-out"


class FaultStyle(Keyword):
    """How a fault is drawn on the timeline."""

    CUT = "cut"
    CRASH = "crash"
    PAUSE = "pause"
    SLOW = "slow"
    LINK = "link"
    CLOCK = "clock"
    DISK = "disk"
    LOAD = "load"
    ORDER = "order"
    WARNING = "warning"  # any fault that is announced but has not begun


class TargetKind(Enum):
    """What a fault's keyword takes as its value."""

    CUT = "a cut"
    LINK = "a link"
    MACHINES = "a node, or several"
    NODE = "one node"
    INSTANT = "a time of the shift before it"
    MESSAGE = "one message"


class HasOptions(Protocol):
    """The part of a `Fault` that the table's functions read."""

    def amount(self, name: str) -> int:
        """Return a numeric option, or 0 if it is not set."""


# Sets a machine's state from all active faults of one kind. Called at every start and end; no faults means normal.
ApplyFaults = Callable[["Machine", Sequence[HasOptions]], None]


class OptionKind(Enum):
    """The type of a fault option. The comments give the parsed value's unit."""

    DURATION = "a length of time"  # microseconds
    OFFSET = "a length of time, perhaps negative"  # microseconds
    SHARE = "a share in percent"  # ppm
    DRIFT = "a share in percent, perhaps negative"  # ppm
    CHOICE = "one of several words"  # the word
    FACTOR = "a whole number from 2 to 1000"
    RATE = "a rate a second"  # per 1,000 seconds


@dataclass(frozen=True, slots=True)
class FaultOption:
    """An option of a fault kind, such as `delay` or `disk`."""

    name: str
    kind: OptionKind
    help: str
    choices: tuple[str, ...] = ()
    default: str = ""  # choices only
    range: tuple[int, int, int] | None = None  # (low, high, step): random scripts draw low..high and multiply by step


@dataclass(frozen=True, slots=True)
class FaultSpec:
    """One row of `FAULTS`: how a kind of fault is written, displayed and applied."""

    word: str  # a `FaultKind`
    target: TargetKind
    help: str
    example: str  # an example target
    _: KW_ONLY
    key: str  # its keyboard shortcut, if any: upper case, because lower case is for moves
    symptom: str  # the text of its early warning
    drawn_as: FaultStyle
    options: tuple[FaultOption, ...] = ()
    needs_one: bool = False  # at least one option is required
    may_flap: bool = False
    lasts: bool = True  # it has a duration, so `for` is allowed
    workers: bool = False  # `holder` is a valid target
    violated_assumption: str = ""  # the assumption that it violates, as text; see rule 4
    explains_anomalies: bool = False  # those of its machine: "n3 had been paused"
    apply_to_machine: ApplyFaults | None = None  # sets its state from all active faults of this kind
    stops: bool = False  # its machines do not run while it lasts; a restart ends it
    crashes: bool = False  # its machines also lose their memory
    slows: bool = False  # its machines take longer for each piece of work
    loads: bool = False  # it gives its machines other work, at the option `rate`
    shifts_clock: bool = False
    harms_disk: bool = False  # it changes how its machines' disks behave
    delays: bool = True  # it can keep clients from being served in time
    random: bool = True  # random scripts may have it
    revealed_by: MoveKind | None = None  # a move, other than a probe, that discovers it while it is hidden

    @property
    def say(self) -> str:
        """The default pager sentence, with a `{target}` placeholder."""
        return punctuate("{}.", tr(f"faults.{self.word}-say", target="{target}", count=1))

    def option(self, name: str) -> FaultOption | None:
        return next((option for option in self.options if option.name == name), None)


WIPE = "wipe"  # the value of the option `disk` that erases the disk
COMMON_KEYS = ("at", "for", "warn", "page", "unseen", "say")
FLAP_KEYS = ("down", "every")


def _apply_clock_faults(machine: Machine, faults: Sequence[HasOptions]) -> None:
    """Apply the summed skews and drifts. Jumps happen once, in `machine_faults.py`."""
    machine.clock.skew_us = sum(fault.amount("skew") for fault in faults)
    machine.clock.drift(max(MIN_DRIFT_PPM, sum(fault.amount("drift") for fault in faults)))


FAULTS: dict[str, FaultSpec] = {
    row.word: row
    for row in (
        FaultSpec(
            FaultKind.CUT,
            TargetKind.CUT,
            tr_lazy("faults.cut-help"),
            key="C",
            example="n3 | n1 n2",
            symptom=tr_lazy("faults.cut-symptom"),
            drawn_as=FaultStyle.CUT,
            may_flap=True,
        ),
        FaultSpec(
            FaultKind.LINK,
            TargetKind.LINK,
            tr_lazy("faults.link-help"),
            key="L",
            example="n1 <-> n3",
            symptom=tr_lazy("faults.link-symptom"),
            drawn_as=FaultStyle.LINK,
            options=(
                FaultOption(
                    "delay",
                    OptionKind.DURATION,
                    tr_lazy("faults.link-delay"),
                    range=(1, 300, 1_000),
                ),
                FaultOption("loss", OptionKind.SHARE, tr_lazy("faults.link-loss"), range=(50, 400, 1_000)),
                FaultOption("duplicate", OptionKind.SHARE, tr_lazy("faults.link-duplicate"), range=(50, 500, 1_000)),
                FaultOption("reorder", OptionKind.SHARE, tr_lazy("faults.link-reorder"), range=(50, 500, 1_000)),
                FaultOption(
                    "bandwidth",
                    OptionKind.RATE,
                    tr_lazy("faults.link-bandwidth"),
                    range=(5, 200, 1_000),
                ),
            ),
            needs_one=True,
        ),
        FaultSpec(
            FaultKind.CRASH,
            TargetKind.MACHINES,
            tr_lazy("faults.crash-help"),
            key="X",
            example="n1",
            symptom=tr_lazy("faults.crash-symptom"),
            drawn_as=FaultStyle.CRASH,
            options=(
                FaultOption(
                    "disk",
                    OptionKind.CHOICE,
                    tr_lazy("faults.crash-disk"),
                    choices=("keep", "lose", WIPE),
                    default="keep",
                ),
            ),
            workers=True,
            stops=True,
            crashes=True,
        ),
        FaultSpec(
            FaultKind.RESTART,
            TargetKind.MACHINES,
            tr_lazy("faults.restart-help"),
            key="B",
            example="n1",
            symptom=tr_lazy("faults.restart-symptom"),
            drawn_as=FaultStyle.CRASH,
            lasts=False,
            workers=True,
            revealed_by=MoveKind.RESTART,
        ),
        FaultSpec(
            FaultKind.PAUSE,
            TargetKind.MACHINES,
            tr_lazy("faults.pause-help"),
            key="P",
            example="leader",
            symptom=tr_lazy("faults.pause-symptom"),
            drawn_as=FaultStyle.PAUSE,
            stops=True,
            workers=True,
            explains_anomalies=True,
        ),
        FaultSpec(
            FaultKind.SLOW,
            TargetKind.MACHINES,
            tr_lazy("faults.slow-help"),
            key="S",
            example="n3",
            symptom=tr_lazy("faults.slow-symptom"),
            drawn_as=FaultStyle.SLOW,
            slows=True,
            options=(
                FaultOption(
                    "factor",
                    OptionKind.FACTOR,
                    tr_lazy("faults.slow-factor"),
                    range=(2, 100, 1),
                ),
            ),
            needs_one=True,
            explains_anomalies=True,
            apply_to_machine=lambda machine, faults: machine.slow(
                prod(fault.amount("factor") or 1 for fault in faults)
            ),
        ),
        FaultSpec(
            FaultKind.CLOCK,
            TargetKind.MACHINES,
            tr_lazy("faults.clock-help"),
            key="K",
            example="n2",
            symptom=tr_lazy("faults.clock-symptom"),
            drawn_as=FaultStyle.CLOCK,
            shifts_clock=True,
            revealed_by=MoveKind.CLOCK,
            options=(
                FaultOption(
                    "jump",
                    OptionKind.OFFSET,
                    tr_lazy("faults.clock-jump"),
                    range=(-30_000, 30_000, 1_000),
                ),
                FaultOption(
                    "skew",
                    OptionKind.OFFSET,
                    tr_lazy("faults.clock-skew"),
                    range=(-5_000, 5_000, 1_000),
                ),
                FaultOption(
                    "drift",
                    OptionKind.DRIFT,
                    tr_lazy("faults.clock-drift"),
                    range=(-50, 50, 1_000),
                ),
            ),
            needs_one=True,
            violated_assumption=tr_lazy("faults.clock-defies"),
            explains_anomalies=True,
            apply_to_machine=_apply_clock_faults,
        ),
        FaultSpec(
            FaultKind.DISK_FULL,
            TargetKind.MACHINES,
            tr_lazy("faults.disk-full-help"),
            key="D",
            example="n2",
            symptom=tr_lazy("faults.disk-full-symptom"),
            drawn_as=FaultStyle.DISK,
            harms_disk=True,
            explains_anomalies=True,
            apply_to_machine=lambda machine, faults: machine.set_disk_full(bool(faults)),
        ),
        FaultSpec(
            FaultKind.LOSE_SYNC,
            TargetKind.MACHINES,
            tr_lazy("faults.lose-sync-help"),
            key="Y",
            example="n2",
            symptom=tr_lazy("faults.lose-sync-symptom"),
            drawn_as=FaultStyle.DISK,
            harms_disk=True,
            delays=False,
            violated_assumption=tr_lazy("faults.lose-sync-defies"),
            apply_to_machine=lambda machine, faults: machine.set_disk_lies(bool(faults)),
        ),
        FaultSpec(
            FaultKind.LOAD,
            TargetKind.MACHINES,
            tr_lazy("faults.load-help"),
            key="O",
            example="n1",
            symptom=tr_lazy("faults.load-symptom"),
            drawn_as=FaultStyle.LOAD,
            loads=True,
            options=(FaultOption("rate", OptionKind.RATE, tr_lazy("faults.load-rate"), range=(5, 200, 1_000)),),
            needs_one=True,
            explains_anomalies=True,
        ),
        FaultSpec(
            FaultKind.TRANSFER,
            TargetKind.NODE,
            tr_lazy("faults.transfer-help"),
            key="T",
            example="n4",
            symptom=tr_lazy("faults.transfer-symptom"),
            revealed_by=MoveKind.TRANSFER,
            drawn_as=FaultStyle.ORDER,
            lasts=False,
        ),
        FaultSpec(
            FaultKind.STALE_PLAN,
            TargetKind.INSTANT,
            tr_lazy("faults.stale-plan-help"),
            key="Z",
            example="18s",
            symptom=tr_lazy("faults.stale-plan-symptom"),
            drawn_as=FaultStyle.ORDER,
            lasts=False,
            violated_assumption=tr_lazy("faults.stale-plan-defies"),
        ),
        FaultSpec(
            FaultKind.LOSE,
            TargetKind.MESSAGE,
            tr_lazy("faults.lose-help"),
            key="",
            example="answer n1 -> client",
            symptom=tr_lazy("faults.link-symptom"),
            drawn_as=FaultStyle.LINK,
            lasts=False,
            random=False,
        ),
        FaultSpec(
            FaultKind.HOLD,
            TargetKind.MESSAGE,
            tr_lazy("faults.hold-help"),
            key="",
            example="copy n1 -> n2",
            symptom=tr_lazy("faults.link-symptom"),
            drawn_as=FaultStyle.LINK,
            random=False,
        ),
        FaultSpec(
            FaultKind.REPEAT,
            TargetKind.MESSAGE,
            tr_lazy("faults.repeat-help"),
            key="",
            example="ack n2 -> n1",
            symptom=tr_lazy("faults.link-symptom"),
            drawn_as=FaultStyle.LINK,
            lasts=False,
            delays=False,
            random=False,
        ),
        FaultSpec(
            FaultKind.TIME_OUT,
            TargetKind.NODE,
            tr_lazy("faults.time-out-help"),
            key="",
            example="n2",
            symptom=tr_lazy("faults.clock-symptom"),
            drawn_as=FaultStyle.ORDER,
            lasts=False,
            random=False,
        ),
    )
}

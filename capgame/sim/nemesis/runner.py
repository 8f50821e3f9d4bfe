"""Runs a script of faults against a cluster, and records what it did.

1. A fault is active during [at, at + for), or until `end_all` if it has no duration. Within an instant, faults end
   before others start.
2. Faults may overlap. A link is down while any fault cuts it; see `machine_faults.py` for machines.
3. `leader`, `primary`, `holder`, `halves` and `majority` are resolved once, when the fault starts. A fault whose target
   resolves to nobody ends immediately.
4. Faults that need the strategy (`transfer`, `stale-plan`) are attempted, and a rejection is recorded with its reason.
5. Every change of reachability is kept in `changes`, for the availability bounds.
6. A fault on one message is handed to `await_message`, and starts only when that message arrives.
7. A fault that hits nothing, such as the outage of a region without nodes, never starts.
"""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Literal

from capgame.i18n import Reason, ReasonCode
from capgame.sim.cluster import Cluster
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import WIPE, TargetKind
from capgame.sim.nemesis.machine_faults import FaultTarget, MachineFaults
from capgame.sim.nemesis.partitions.parser import parse_cut, parse_link, parse_machines
from capgame.sim.nemesis.partitions.resolution import (
    DirectedLink,
    ResolveRole,
    bind_placeholders,
    has_placeholders,
    name_machines,
    resolve_links,
    resolve_machines,
)
from capgame.sim.nemesis.partitions.shapes import CutShape, classify_cut
from capgame.sim.nemesis.partitions.syntax import Cut, OneWayCut, SymmetricCut, format_cut, format_link
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.sim.nemesis.targets import hits_nothing
from capgame.sim.timeline import RANK_FAULT, RANK_FAULT_END

NOBODY = "nobody"  # the target of a fault that matched no machine
LINK_EFFECT_FIELDS = {
    "delay": "delay_us",
    "loss": "loss_ppm",
    "duplicate": "duplicate_ppm",
    "reorder": "reorder_ppm",
    "bandwidth": "bandwidth_milli",
}
AttemptStrategyFault = Callable[[str, str], str | None]  # (kind, target) -> the reason for a rejection, or None
FaultTransition = Literal["begins", "ends", "refused"]  # stored in histories


@dataclass(slots=True)
class ActiveFault:
    """A fault that has started, and may have ended. `target` has its placeholders resolved.

    The properties say what it does to which nodes and links. They keep their values after it has ended.
    """

    fault: Fault
    began: int
    target: str = ""
    shape: CutShape | None = None
    pairs: tuple[DirectedLink, ...] = ()
    machines: tuple[str, ...] = ()
    machine_names: tuple[str, ...] = ()  # for the player, with regions in place of their machines
    closed: bool = True  # False while a flapping cut lets traffic through
    ended: int | None = None
    in_vain: bool = False  # the strategy rejected it
    why: str = ""  # the reason for that rejection
    release: Callable[[], None] | None = field(default=None, compare=False, repr=False)  # lets a held message go

    @property
    def named_target(self) -> str:
        """The target in a text for the player: `city` if it hit the machines of that region."""
        return " ".join(self.machine_names) or self.target or self.fault.target

    @property
    def stopped_nodes(self) -> tuple[str, ...]:
        """The machines that it crashes or pauses."""
        return self.machines if self.fault.spec.stops else ()

    @property
    def crashed_nodes(self) -> tuple[str, ...]:
        return self.machines if self.fault.spec.crashes else ()

    @property
    def wiped_nodes(self) -> tuple[str, ...]:
        return self.machines if self.fault.wipes_disk else ()

    @property
    def loaded_nodes(self) -> tuple[str, ...]:
        return self.machines if self.fault.spec.loads else ()

    @property
    def wrong_clock_nodes(self) -> tuple[str, ...]:
        return self.machines if self.fault.spec.shifts_clock else ()

    @property
    def cut_links(self) -> tuple[DirectedLink, ...]:
        """The links of a cut, even while it flaps and lets traffic through."""
        return self.pairs if self.fault.cuts_links else ()

    @property
    def blocked_links(self) -> tuple[DirectedLink, ...]:
        """The links that it blocks at the moment."""
        return self.pairs if self.fault.cuts_links and self.closed else ()

    @property
    def degraded_links(self) -> tuple[DirectedLink, ...]:
        return self.pairs if self.fault.degrades_links else ()


@dataclass(frozen=True, slots=True)
class ReachabilityChange:
    """The links that are down and machines that are stopped from `at` on, and the disks wiped at `at`."""

    at: int
    down: frozenset[DirectedLink]
    stopped: tuple[str, ...]
    wiped: tuple[str, ...] = ()


@dataclass(slots=True)
class Nemesis:
    """Runs one script. `announce(transition, active, text)` is called for every start, end and rejection."""

    cluster: Cluster
    topology: Topology
    faults: Sequence[Fault]
    resolve_role: ResolveRole  # resolves a role, such as `leader`, when a fault starts
    announce: Callable[[FaultTransition, ActiveFault, str], None] = lambda *_: None
    attempt: AttemptStrategyFault = lambda word, target: Reason(ReasonCode.UNKNOWN_FAULT, kind=word, target=target)
    workers: Mapping[str, FaultTarget] = field(default_factory=dict)  # the lock workers, by name
    begun: list[ActiveFault] = field(default_factory=list)  # every fault that has started, oldest first
    changes: list[ReachabilityChange] = field(default_factory=lambda: [ReachabilityChange(0, frozenset(), ())])
    await_message: Callable[[Fault], None] = field(init=False, repr=False, compare=False)  # set by the session
    left_out: Sequence[Fault] = field(default=(), init=False)  # these never start; a rerun asks what they did
    _skipped: int = field(default=0, init=False)
    _machine_faults: MachineFaults = field(init=False)
    _stopped: bool = False
    _frozen: bool = False
    _pending_starts: Counter[int] = field(
        default_factory=Counter
    )  # by time: the number of faults that have yet to start
    _all_ended_by: list[int] = field(default_factory=list)  # entry i: when faults 0..i had all ended

    def __post_init__(self) -> None:
        self._machine_faults = MachineFaults(self.cluster, self.workers, self.lift)

    def start(self) -> None:
        for fault in self.faults:
            self._schedule_start(fault)

    def add(self, fault: Fault) -> None:
        """Append a fault that starts in the future, or at this instant with the next advance."""
        assert fault.takes_message or fault.at >= self.cluster.timeline.now, (
            "a fault can only be added before its start"
        )
        self.faults = (*self.faults, fault)
        self._schedule_start(fault)

    def end_early(self, active: ActiveFault, at: int) -> None:
        """End a running fault at a future time, as if its script had said so."""
        self._schedule(at, RANK_FAULT_END, self._expire, active)

    def shorten(self, shortened: Mapping[int, Fault]) -> None:
        """Replace active faults that had no end, by their index in the script, with ones that end now or later."""
        faults = list(self.faults)
        for active in self.active:  # in the order in which their starts would have scheduled their ends
            for index, fault in shortened.items():
                if active.fault is faults[index]:
                    assert fault.for_us is not None, "a shortened fault has an end"
                    self._machine_faults.replace_fault(active.fault, fault)
                    active.fault = fault
                    faults[index] = fault
                    self.end_early(active, fault.at + fault.for_us)
        self.faults = tuple(faults)

    def begin_on_message(self, fault: Fault, release: Callable[[], None]) -> ActiveFault:
        """Start a fault whose message has arrived. If it lasts, its end calls `release`."""
        active = ActiveFault(fault, self.cluster.timeline.now, fault.target)
        self.begun.append(active)
        self._record_transition("begins", active, f"{fault.word} {fault.target}")
        if fault.spec.lasts:
            active.release = release
        else:
            active.ended = active.began
        if fault.for_us is not None:
            self._schedule(fault.at + fault.for_us, RANK_FAULT_END, self._expire, active)
        self._record_reachability()
        return active

    def skip_if_left_out(self, fault: Fault) -> bool:
        """Return whether a fault that is due must not start. It is counted, so that later ones draw the same sides."""
        is_left_out = fault in self.left_out or hits_nothing(fault, self.topology)
        self._skipped += is_left_out
        return is_left_out

    @property
    def has_stopped(self) -> bool:
        """Whether no more of the script's faults start."""
        return self._stopped

    def _schedule_start(self, fault: Fault) -> None:
        if fault.takes_message:
            self.await_message(fault)
            return
        self._pending_starts[fault.at] += 1
        self._schedule(fault.at, RANK_FAULT, self._begin, fault)

    @property
    def has_more_to_begin(self) -> bool:
        """Whether another fault is due to start at the current instant."""
        return not self._stopped and self._pending_starts[self.cluster.timeline.now] > 0

    @property
    def active(self) -> list[ActiveFault]:
        return [active for active in self.begun if active.ended is None]

    def holding(self, at: int) -> list[ActiveFault]:
        """Return the faults that were active at time `at`. A binary search skips those that ended earlier."""
        started = self.begun
        ended_by = self._all_ended_by
        while len(ended_by) < len(started) and (ended := started[len(ended_by)].ended) is not None:
            ended_by.append(max(ended, ended_by[-1] if ended_by else 0))
        matches = []
        for index in range(bisect_right(ended_by, at), len(started)):
            active = started[index]
            if active.began > at:
                break
            if active.ended is None or at < active.ended:
                matches.append(active)
        return matches

    def freeze(self) -> None:
        """Ignore the rest of the script: no fault starts, and none expires. A flapping cut keeps flapping."""
        self._stopped = self._frozen = True

    def end_all(self) -> None:
        """End every fault and start no more. Crashed machines boot from what their disks kept."""
        for active in self.active:
            self._end(active)
        self._stopped = True
        self._record_reachability()

    def _begin(self, fault: Fault) -> None:
        """Start a fault that is due and schedule its end, unless the script has stopped or the fault is left out."""
        if self._stopped:
            return
        self._pending_starts[fault.at] -= 1
        if self.skip_if_left_out(fault):
            return
        active = ActiveFault(fault, self.cluster.timeline.now)
        self.begun.append(active)
        match fault.spec.target:
            case TargetKind.CUT:
                self._start_cut(active, parse_cut(fault.target))
            case TargetKind.LINK:
                self._degrade_links(active)
            case TargetKind.MACHINES:
                self._start_machine_fault(active)
            case TargetKind.NODE | TargetKind.INSTANT:
                self._attempt_strategy_fault(active)
        if active.ended is None and fault.for_us is not None:
            self._schedule(fault.at + fault.for_us, RANK_FAULT_END, self._expire, active)
        self._record_reachability(active.wiped_nodes)

    def _start_machine_fault(self, active: ActiveFault) -> None:
        fault = active.fault
        scripted = parse_machines(fault.target, fault.word)
        active.machines = resolve_machines(scripted, self.topology, self.resolve_role)
        active.machine_names = name_machines(active.machines, scripted, self.topology)
        active.target = " ".join(active.machines) or NOBODY
        for name in active.machines:
            self._machine_faults.begin(fault, name)
        self._record_transition("begins", active, f"{fault.word} {active.target}")
        if not (active.machines and fault.spec.lasts):
            active.ended = active.began

    def _attempt_strategy_fault(self, active: ActiveFault) -> None:
        """Ask the strategy to apply the fault. It has no duration."""
        word, target = active.fault.word, active.fault.target
        active.target = target
        active.ended = active.began
        why = self.attempt(word, target)
        if why is None:
            self._record_transition("begins", active, f"{word} {target}")
        else:
            active.in_vain = True
            active.why = why
            self._record_transition("refused", active, f"{word} {target}: {why}")

    def lift(self, fault: Fault) -> None:
        """End a fault early, because it affects no machine any more or its cause is gone."""
        for active in self.active:
            if active.fault is fault:
                self._end(active)

    def _expire(self, active: ActiveFault) -> None:
        if not self._frozen:
            self._end(active)

    def _end(self, active: ActiveFault) -> None:
        if active.ended is not None:
            return
        active.ended = self.cluster.timeline.now
        fault = active.fault
        self._undo_link_effects(active, list(active.pairs))
        if active.release is not None:
            active.release()
            active.release = None
        for name in active.machines:
            self._machine_faults.end(fault, name)
        target = fault.target if fault.degrades_links else active.target  # the same text as at its start
        self._record_transition("ends", active, f"{fault.word} {target}")
        self._record_reachability()

    def _degrade_links(self, active: ActiveFault) -> None:
        fault, link = active.fault, parse_link(active.fault.target)
        chosen = self._bind_placeholders(active, link)
        assert isinstance(chosen, SymmetricCut | OneWayCut), "binding placeholders keeps the type of a link"
        active.shape, active.pairs = classify_cut(chosen, self.topology), resolve_links(chosen, self.topology)
        active.target = format_link(chosen) if has_placeholders(link) else fault.target
        self.cluster.network.impair(list(active.pairs), _link_effects(fault))
        self._record_transition("begins", active, f"{fault.word} {fault.target}")

    def _start_cut(self, active: ActiveFault, cut: Cut) -> None:
        chosen = self._bind_placeholders(active, cut)
        active.shape = classify_cut(chosen, self.topology)
        active.pairs = resolve_links(chosen, self.topology)
        self.cluster.network.cut(list(active.pairs))
        self._record_transition("begins", active, f"{active.fault.word} {active.target}")
        if active.fault.flap is not None:
            self._schedule(active.began + active.fault.flap.down_us, RANK_FAULT_END, self._toggle_flap, active)

    def _toggle_flap(self, active: ActiveFault) -> None:
        """Switch a flapping cut between blocking and passing traffic, and schedule the next switch."""
        flap, now = active.fault.flap, self.cluster.timeline.now
        if active.ended is not None or flap is None:
            return
        active.closed = not active.closed
        apply = self.cluster.network.cut if active.closed else self.cluster.network.heal
        apply(list(active.pairs))
        wait, rank = (flap.down_us, RANK_FAULT_END) if active.closed else (flap.every_us - flap.down_us, RANK_FAULT)
        self._schedule(now + wait, rank, self._toggle_flap, active)
        self._record_reachability()

    def _bind_placeholders(self, active: ActiveFault, cut: Cut) -> Cut:
        """Return the cut with machines chosen for its placeholders, and record it as the fault's target."""
        draw = self.cluster.timeline.streams.draw(f"nemesis/{len(self.begun) + self._skipped}")
        chosen = bind_placeholders(cut, self.topology, self.resolve_role, draw)
        active.target = format_cut(chosen)
        return chosen

    def restart(self, name: str, fate: str = "keep") -> None:
        """Crash and boot a machine, which ends its crash and pause faults. `fate` is what happens to its disk."""
        self._machine_faults.restart(name, fate)
        self._record_reachability((name,) if fate == WIPE else ())

    def mend(self, one: str, other: str) -> bool:
        """Remove all faults from the links between two nodes or regions. Return whether there were any."""
        first_ends, second_ends = self.topology.endpoints(one), self.topology.endpoints(other)
        links = {(a, b) for a in first_ends for b in second_ends} | {(b, a) for a in first_ends for b in second_ends}
        restored = [
            self._restore_links(active, [pair for pair in active.pairs if pair in links]) for active in self.active
        ]
        if any(restored):
            self._record_reachability()
        return any(restored)

    def _restore_links(self, active: ActiveFault, pairs: list[DirectedLink]) -> bool:
        """Remove these links from a fault, and end it if none remains. Return whether `pairs` had any."""
        if not pairs:
            return False
        self._undo_link_effects(active, pairs)
        active.pairs = tuple(pair for pair in active.pairs if pair not in pairs)
        if not active.pairs:
            self._end(active)
        return True

    def _undo_link_effects(self, active: ActiveFault, pairs: list[DirectedLink]) -> None:
        if active.fault.cuts_links and active.closed:
            self.cluster.network.heal(pairs)
        elif active.fault.degrades_links:
            self.cluster.network.calm(pairs, _link_effects(active.fault))

    def _record_transition(self, transition: FaultTransition, active: ActiveFault, text: str) -> None:
        self.cluster.timeline.record(f"nemesis {transition} {text}")
        self.announce(transition, active, text)

    def _record_reachability(self, wiped: tuple[str, ...] = ()) -> None:
        links, machines = self.cluster.network.links, self.cluster.machines
        down = frozenset(pair for pair, link in links.items() if link.down)
        stopped = tuple(name for name, machine in machines.items() if not machine.up)
        lost = tuple(name for name in wiped if name in machines)  # lock workers have no disk
        self.changes.append(ReachabilityChange(self.cluster.timeline.now, down, stopped, lost))

    def _schedule(
        self, when: int, rank: int, action: Callable[[object], None] | Callable[..., None], argument: object
    ) -> None:
        self.cluster.timeline.at(when, rank, self.cluster.timeline.world, action, argument)


def _link_effects(fault: Fault) -> dict[str, int]:
    return {LINK_EFFECT_FIELDS[name]: int(value) for name, value in fault.options if name in LINK_EFFECT_FIELDS}

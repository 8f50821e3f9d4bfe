"""Applies faults to machines, and tracks which faults currently affect each one.

1. A machine stays crashed or paused while any such fault is active on it. Only a restart ends that early, because it
   replaces the process.
2. Speed, disk and clock are recomputed from all active faults at every start and end (`FaultSpec.apply_to_machine`).
3. A clock jump is reverted when its fault ends, unless the clock has been reset since.
4. Lock workers can only crash or pause. They have no disk, capacity or clock.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Protocol

from capgame.sim.cluster import Cluster
from capgame.sim.load import BackgroundLoad
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FAULTS, FaultKind


class FaultTarget(Protocol):
    """Something that can crash or pause: a machine or a lock worker."""

    def crash(self, fate: str = "keep") -> None:
        """Stop abruptly. `fate` is what happens to the disk: "keep", "lose" or "wipe"."""

    def boot(self) -> None:
        """Start again after a crash."""

    def pause(self) -> None:
        """Stop running without losing any state."""

    def resume(self) -> None:
        """Continue after a pause."""


@dataclass(slots=True, eq=False)  # compared by identity: two faults may be equal
class MachineFault:
    """One fault on one machine, with the state needed to undo it."""

    fault: Fault
    name: str
    corrections: int = 0  # the clock's reset count at the time of the jump
    load: BackgroundLoad | None = None


@dataclass(slots=True)
class MachineFaults:
    """The active machine faults. `over(fault)` is called when a restart frees a fault's last machine."""

    cluster: Cluster
    workers: Mapping[str, FaultTarget]
    over: Callable[[Fault], None]
    _active: list[MachineFault] = field(default_factory=list)  # oldest first
    _load_count: int = 0

    def begin(self, fault: Fault, name: str) -> None:
        entry = MachineFault(fault, name)
        self._active.append(entry)
        match fault.word:
            case FaultKind.CRASH:
                self._target(name).crash(fault.disk_fate or "keep")
            case FaultKind.RESTART:
                self._active.remove(entry)
                self.restart(name)
            case FaultKind.PAUSE:
                self._target(name).pause()
            case FaultKind.LOAD:
                entry.load = self._start_load(fault, name)
            case FaultKind.CLOCK:
                clock = self.cluster.machines[name].clock
                entry.corrections = clock.corrections
                clock.jump(fault.amount("jump"))
        self._recompute_state(fault.word, name)

    def end(self, fault: Fault, name: str) -> None:
        entry = next((other for other in self._active if other.fault is fault and other.name == name), None)
        if entry is None:
            return  # a restart has already ended it
        self._active.remove(entry)
        match fault.word:
            case FaultKind.CRASH:
                if not self._faults_on(FaultKind.CRASH, name):
                    self._boot(name)
            case FaultKind.PAUSE:
                if not self._faults_on(FaultKind.PAUSE, name):
                    self._target(name).resume()
            case FaultKind.LOAD:
                assert entry.load is not None, "a load must begin before it ends"
                entry.load.stop()
            case FaultKind.CLOCK:
                clock = self.cluster.machines[name].clock
                if clock.corrections == entry.corrections:
                    clock.jump(-fault.amount("jump"))
        self._recompute_state(fault.word, name)

    def replace_fault(self, old: Fault, new: Fault) -> None:
        """Let a fault that differs only in its duration take the place of an active one."""
        for entry in self._active:
            if entry.fault is old:
                entry.fault = new

    def _target(self, name: str) -> FaultTarget:
        return self.workers[name] if name in self.workers else self.cluster.machines[name]

    def _faults_on(self, kind: str, name: str) -> list[Fault]:
        return [other.fault for other in self._active if other.fault.word == kind and other.name == name]

    def _boot(self, name: str) -> None:
        self._target(name).boot()
        if self._faults_on(FaultKind.PAUSE, name):
            self._target(name).pause()

    def restart(self, name: str, fate: str = "keep") -> None:
        """Crash and boot a machine, which lifts its crash and pause faults. `fate` is what happens to its disk."""
        self._target(name).crash(fate)
        lifted = [other for other in self._active if other.name == name and other.fault.spec.stops]
        self._active = [other for other in self._active if other not in lifted]
        self._boot(name)
        for lifted_entry in lifted:
            if not any(other.fault is lifted_entry.fault for other in self._active):
                self.over(lifted_entry.fault)

    def _recompute_state(self, kind: str, name: str) -> None:
        apply = FAULTS[kind].apply_to_machine
        if apply is not None:
            apply(self.cluster.machines[name], self._faults_on(kind, name))

    def _start_load(self, fault: Fault, name: str) -> BackgroundLoad:
        self._load_count += 1
        draw = self.cluster.timeline.streams.draw(f"load/{self._load_count}")
        return BackgroundLoad(self.cluster.machines[name], fault.amount("rate"), draw)

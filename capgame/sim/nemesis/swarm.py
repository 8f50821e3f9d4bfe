"""Generates random fault scripts by swarm testing (Groce, Zhang, Eide, Chen and Regehr, 2012).

A script that may use every kind of fault does use them all, and the faults mask each other's effects. So each script
first draws a few kinds, and then uses only those, many times. The same random stream gives the same script.

A swarm kind is either a row of `kinds.FAULTS`, drawn from the ranges that its options declare, or a special case with
its own generator, such as an isolated node or a one-way cut. A new row becomes a swarm kind automatically.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from capgame.sim.nemesis.faults import Fault, Flap
from capgame.sim.nemesis.kinds import FAULTS, FaultKind, FaultOption, FaultSpec, OptionKind, TargetKind
from capgame.sim.nemesis.partitions.syntax import MIN_RING_NODES
from capgame.sim.nemesis.partitions.topology import CLIENT_PREFIX, HOLDER, Topology
from capgame.values.units import format_duration

Draw = Callable[[], float]  # returns a random number in [0, 1)
FaultMaker = Callable[["FaultSampler"], Fault]

LEADER_TARGET_PPM = 400_000  # how often a single-node fault targets the leader


@dataclass(frozen=True, slots=True)
class FaultMix:
    """The limits of a random script, which has `least` to `most` faults that start in [`from_us`, `until_us`).

    The default `kinds` are those that every protocol must tolerate; `FAULT_MAKERS` lists them all.
    """

    from_us: int
    until_us: int
    kinds: tuple[str, ...] = ("crash", "cut", "isolate", "link", "one-way", "pause")
    together: int = 4  # the maximum number of kinds in one script
    least: int = 5
    most: int = 16
    shortest_us: int = 100_000
    longest_us: int = 6_000_000
    disks: tuple[str, ...] = ("keep", "lose")


def generate_faults(topology: Topology, mix: FaultMix, draw: Draw) -> list[Fault]:
    """Return a random script, sorted by start time."""
    sampler = FaultSampler(topology, mix, draw)
    kinds = sampler.some(mix.kinds, sampler.between(1, min(mix.together, len(mix.kinds))))
    count = sampler.between(mix.least, mix.most)
    return sorted((FAULT_MAKERS[sampler.one(kinds)](sampler) for _ in range(count)), key=lambda fault: fault.at)


class FaultSampler:
    """Draws the parts of random faults from one stream."""

    def __init__(self, topology: Topology, mix: FaultMix, draw: Draw) -> None:
        self.topology, self.mix = topology, mix
        self._draw = draw

    def between(self, low: int, high: int) -> int:
        """Return an integer in [low, high]."""
        return low + int(self._draw() * (high - low + 1))

    def one[T](self, of: Sequence[T]) -> T:
        """Return one random item."""
        return of[self.between(0, len(of) - 1)]

    def some[T](self, of: Sequence[T], count: int) -> list[T]:
        """Return `count` distinct items, in the order drawn."""
        rest = list(of)
        return [rest.pop(self.between(0, len(rest) - 1)) for _ in range(count)]

    def begins(self) -> int:
        """Return a start time in whole milliseconds, so that it can be written in a level file."""
        mix = self.mix
        return self.between(mix.from_us // 1_000, (mix.until_us - 1) // 1_000) * 1_000

    def lasts(self) -> int:
        """Return a duration, biased towards short ones, because most bugs need faults in quick succession."""
        mix = self.mix
        longest = mix.longest_us >> self.between(0, 3)
        return max(mix.shortest_us, self.between(0, longest // 1_000) * 1_000)

    def machine(self) -> str:
        targets_leader = self.between(1, 1_000_000) <= LEADER_TARGET_PPM
        node = self.one(self.topology.nodes)
        return "leader" if targets_leader else node

    def target(self, row: FaultSpec, begins: int) -> str:
        match row.target:
            case TargetKind.INSTANT:
                return format_duration(self.between(0, max(0, begins // 1_000 - 1)) * 1_000)
            case TargetKind.NODE:
                return self.one(self.topology.nodes)
            case TargetKind.MACHINES:
                return self.machine()
            case _:
                raise AssertionError(f"{row.word}: cuts and links have their own generators")

    def options(self, declared: Sequence[FaultOption]) -> tuple[tuple[str, int | str], ...]:
        if not declared:
            return ()
        drawn = self.some(declared, self.between(1, len(declared)))
        return tuple((option.name, self.value(option)) for option in declared if option in drawn)

    def value(self, option: FaultOption) -> int | str:
        if option.kind is OptionKind.CHOICE:
            return self.one(option.choices)
        assert option.range is not None, f"{option.name} has no range to draw from"
        low, high, step = option.range
        return self.between(low, high) * step

    def sides(self) -> tuple[list[str], list[str]]:
        """Split all nodes into two sides. Each client group joins one side or stays connected to both."""
        nodes = self.topology.nodes
        first = self.some(nodes, self.between(1, len(nodes) - 1))
        second = [node for node in nodes if node not in first]
        for group in self.topology.groups:
            side = self.one((first, second, []))
            side.append(CLIENT_PREFIX + group)
        return first, second


def _make_cut(sampler: FaultSampler) -> Fault:
    first, second = sampler.sides()
    flap = sampler.one((None, None, Flap(300_000, 800_000)))
    return Fault(sampler.begins(), FaultKind.CUT, f"{' '.join(first)} | {' '.join(second)}", sampler.lasts(), flap=flap)


def _make_isolation(sampler: FaultSampler) -> Fault:
    return Fault(sampler.begins(), FaultKind.CUT, f"{sampler.machine()} | *", sampler.lasts())


def _make_one_way_cut(sampler: FaultSampler) -> Fault:
    target = sampler.one((f"* -/> {sampler.machine()}", f"{sampler.machine()} -/> *"))
    return Fault(sampler.begins(), FaultKind.CUT, target, sampler.lasts())


def _make_crash(sampler: FaultSampler) -> Fault:
    disk = sampler.one(sampler.mix.disks)
    return Fault(sampler.begins(), FaultKind.CRASH, sampler.machine(), sampler.lasts(), (("disk", disk),))


def _make_pause(sampler: FaultSampler) -> Fault:
    return Fault(sampler.begins(), FaultKind.PAUSE, sampler.machine(), sampler.lasts())


def _make_lossy_link(sampler: FaultSampler) -> Fault:
    first, second = sampler.some(sampler.topology.nodes, 2)
    target = sampler.one((f"{first} <-> {second}", f"{first} <-> *"))
    impairments = (
        ("loss", sampler.between(50, 400) * 1_000),
        ("duplicate", sampler.between(50, 500) * 1_000),
        ("reorder", sampler.between(50, 500) * 1_000),
    )
    return Fault(sampler.begins(), FaultKind.LINK, target, sampler.lasts(), impairments)


def _make_jepsen_partition(sampler: FaultSampler) -> Fault:
    """Return one of Jepsen's partitions: halves, majority, bridge or ring."""
    nodes = sampler.some(sampler.topology.nodes, len(sampler.topology.nodes))
    shapes = ["halves"]
    if len(nodes) >= 3:
        shapes += ["majority", f"[{nodes[0]}] ~{nodes[1]}~ [{' '.join(nodes[2:])}]"]
    if len(nodes) >= MIN_RING_NODES:
        shapes.append(f"ring({' '.join(nodes)})")
    return Fault(sampler.begins(), FaultKind.CUT, sampler.one(shapes), sampler.lasts())


def _make_holder_fault(sampler: FaultSampler) -> Fault:
    word = sampler.one((FaultKind.CRASH, FaultKind.PAUSE))
    return Fault(
        sampler.begins(), word, HOLDER, sampler.lasts(), (("disk", "keep"),) if word == FaultKind.CRASH else ()
    )


def _make_slow_link(sampler: FaultSampler) -> Fault:
    """Return a link fault with delay or limited bandwidth, but no loss."""
    first, second = sampler.some(sampler.topology.nodes, 2)
    target = sampler.one((f"{first} <-> {second}", f"{first} -> {second}", f"{first} <-> *"))
    options = [option for option in FAULTS[FaultKind.LINK].options if option.name in ("delay", "bandwidth")]
    return Fault(sampler.begins(), FaultKind.LINK, target, sampler.lasts(), sampler.options(options))


def _maker_from_spec(spec: FaultSpec) -> FaultMaker:
    def make(sampler: FaultSampler) -> Fault:
        begins = sampler.begins()
        target = sampler.target(spec, begins)
        return Fault(begins, spec.word, target, sampler.lasts() if spec.lasts else None, sampler.options(spec.options))

    return make


_CUSTOM_MAKERS: dict[str, tuple[str, FaultMaker]] = {
    "bad-road": (FaultKind.LINK, _make_slow_link),
    "crash": (FaultKind.CRASH, _make_crash),
    "cut": (FaultKind.CUT, _make_cut),
    "holder": (FaultKind.CRASH, _make_holder_fault),
    "isolate": (FaultKind.CUT, _make_isolation),
    "link": (FaultKind.LINK, _make_lossy_link),
    "one-way": (FaultKind.CUT, _make_one_way_cut),
    "pause": (FaultKind.PAUSE, _make_pause),
    "split": (FaultKind.CUT, _make_jepsen_partition),
}
FAULT_MAKERS: dict[str, FaultMaker] = {
    **{kind: make for kind, (_, make) in _CUSTOM_MAKERS.items()},
    **{word: _maker_from_spec(row) for word, row in FAULTS.items() if row.random and word not in _CUSTOM_MAKERS},
}


def fault_keyword(kind: str) -> str:
    """Return the key in `FAULTS` that a swarm kind belongs to."""
    return _CUSTOM_MAKERS[kind][0] if kind in _CUSTOM_MAKERS else kind

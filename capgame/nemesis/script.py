"""The nemesis: carries out a script's faults on a cluster, and remembers what it did.

Rules:
1. A fault holds in [at, at + for); without `for`, until `end_all` (settle). Ends come before beginnings in an instant.
2. Faults overlap: a link is down while any of them downs it; what they do to machines together is told further down.
3. `leader`, `primary`, `holder`, `halves` and `majority` are answered once, when the fault begins, and the answer is
   recorded. Where nobody is the answer, the fault befalls nobody and is over.
4. What only the strategy can do, a transfer or an old plan, is tried, and a refusal is recorded with its reason.
5. What the ceilings need, the reachability of every instant, is kept as it changes (`changes`).
"""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Literal, Protocol

from capgame.nemesis.cuts import (
    Cut,
    OneWay,
    Pair,
    Sides,
    Topology,
    Whois,
    asks,
    choose,
    choose_machines,
    expand,
    parse_cut,
    parse_link,
    parse_machines,
    resolve,
    show_cut,
    show_link,
)
from capgame.nemesis.words import FAULTS, Chance, Fault, Target, When
from capgame.sim.cluster import Cluster
from capgame.sim.machine import Load
from capgame.sim.timeline import FAULT, FAULT_END, Streams, below

# ── What faults do to machines: who is down, still, slow or wrong about the time, and because of which faults.
#
# Rules:
# 1. A machine is down, or stands still, while any fault holds it. Only a restart ends that before: what boots anew is
#    not what stood still.
# 2. What faults do to a machine's speed, disk and clock is worked out anew from all that hold it, at every beginning
#    and end: slowness multiplies, offsets and drifts add, a disk is full or forgetful while any fault has it so.
# 3. A jump is taken back when its fault ends, unless somebody has set the clock right since.
# 4. Workers are machines too, but only their power can be taken: they have no disk, no capacity, no clock of their own.


class Body(Protocol):
    """Whatever may lose its power or stand still: a machine, a worker."""

    def crash(self, fate: str = "keep") -> None:
        """Lose power."""

    def boot(self) -> None:
        """Have it back."""

    def pause(self) -> None:
        """Stand still."""

    def resume(self) -> None:
        """Go on."""


@dataclass(slots=True, eq=False)  # two faults may say the same
class Affliction:
    """What one fault does to one machine, as far as its end has to know."""

    fault: Fault
    name: str
    corrections: int = 0  # of the clock, when it jumped
    load: Load | None = None


@dataclass(slots=True)
class Afflictions:
    """All that holds machines now. `over(fault)` hears of one that holds nobody any more, because of a restart."""

    cluster: Cluster
    workers: Mapping[str, Body]
    over: Callable[[Fault], None]
    _held: list[Affliction] = field(default_factory=list)  # in the order of their beginnings
    _loads: int = 0

    def begin(self, fault: Fault, name: str) -> None:
        affliction = Affliction(fault, name)
        self._held.append(affliction)
        match fault.word:
            case "crash":
                self._body(name).crash(str(fault.option("disk", "keep")))
            case "restart":
                self._held.remove(affliction)
                self.restart(name)
            case "pause":
                self._body(name).pause()
            case "load":
                affliction.load = self._load(fault, name)
            case "clock":
                clock = self.cluster.machines[name].clock
                affliction.corrections = clock.corrections
                clock.jump(int(fault.option("jump", 0)))
        self._weigh(fault.word, name)

    def end(self, fault: Fault, name: str) -> None:
        affliction = next((held for held in self._held if held.fault is fault and held.name == name), None)
        if affliction is None:
            return  # a restart was quicker
        self._held.remove(affliction)
        match fault.word:
            case "crash":
                if not self._holding("crash", name):
                    self._boot(name)
            case "pause":
                if not self._holding("pause", name):
                    self._body(name).resume()
            case "load":
                assert affliction.load is not None, "a load has begun"
                affliction.load.stop()
            case "clock":
                clock = self.cluster.machines[name].clock
                if clock.corrections == affliction.corrections:
                    clock.jump(-int(fault.option("jump", 0)))
        self._weigh(fault.word, name)

    def _body(self, name: str) -> Body:
        return self.workers[name] if name in self.workers else self.cluster.machines[name]

    def _holding(self, word: str, name: str) -> list[Fault]:
        return [held.fault for held in self._held if held.fault.word == word and held.name == name]

    # ── power

    def _boot(self, name: str) -> None:
        self._body(name).boot()
        if self._holding("pause", name):
            self._body(name).pause()

    def restart(self, name: str, fate: str = "keep") -> None:
        """Down and up: no crash and no pause holds it any more, and a fault that holds nobody is over."""
        self._body(name).crash(fate)
        lifted = [held for held in self._held if held.name == name and held.fault.word in ("crash", "pause")]
        self._held = [held for held in self._held if held not in lifted]
        self._boot(name)
        for each in lifted:
            if not any(held.fault is each.fault for held in self._held):
                self.over(each.fault)

    # ── speed, disk, clock

    def _weigh(self, word: str, name: str) -> None:
        weigh = FAULTS[word].weigh
        if weigh is not None:
            weigh(self.cluster.machines[name], self._holding(word, name))

    def _load(self, fault: Fault, name: str) -> Load:
        self._loads += 1
        draw = self.cluster.timeline.streams.draw(f"load/{self._loads}")
        return Load(self.cluster.machines[name], int(fault.option("rate", 0)), draw)


# ── What a cut looks like on the map: a wall between regions, a ring around one node, gaps in links, or arrows.
#
# The map draws by nodes: `n3 | n1 n2` with n3 alone in `eu` is a wall between eu and us, although the customers' roads
# still cross it, and the picture of them crossing is the lesson.

Kind = Literal["regions", "ring", "links", "one-way"]
Names = tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Shape:
    """`sides` are region names for `regions`, else endpoint names; empty where links say all (`resolve` has them).

    `regions`: every two sides have a wall between them. `ring`: the first side is the one node, the second the rest.
    `one-way`: nothing gets from the first side to the second.
    """

    kind: Kind
    sides: tuple[Names, ...] = ()


def shape(cut: Cut, topology: Topology) -> Shape:
    match cut:
        case OneWay():
            return Shape("one-way", expand(cut, topology))
        case Sides():
            return _of_sides(expand(cut, topology), topology)
        case _:
            return Shape("links")


def _of_sides(sides: tuple[Names, ...], topology: Topology) -> Shape:
    of_nodes = [tuple(end for end in side if end in topology.nodes) for side in sides]
    regions = [_whole_regions(nodes, topology) for nodes in of_nodes]
    if all(regions):
        return Shape("regions", tuple(regions))
    return _alone(of_nodes, topology) or Shape("links", sides)


def _whole_regions(nodes: Names, topology: Topology) -> Names:
    """The regions that these nodes are, exactly; none if some region is only part of them, or they part of it."""
    touched = [name for name, inside in topology.regions.items() if set(inside) & set(nodes)]
    whole = all(set(topology.regions[name]) <= set(nodes) for name in touched)
    return tuple(touched) if whole else ()


def _alone(sides: list[Names], topology: Topology) -> Shape | None:
    """One node from all others, of at least two."""
    if len(sides) != 2 or not 3 <= len(topology.nodes) == len(sides[0]) + len(sides[1]):
        return None
    one, rest = sorted(sides, key=len)
    return Shape("ring", (one, rest)) if len(one) == 1 else None


# ── script

NOBODY = "nobody"
EFFECTS = {
    "delay": "delay_us",
    "loss": "loss_ppm",
    "duplicate": "duplicate_ppm",
    "reorder": "reorder_ppm",
    "bandwidth": "bandwidth_milli",
}
Attempt = Callable[[str, str], str | None]  # a word that only a strategy can carry out, its target: why not, or None
Turn = Literal["begins", "ends", "refused"]  # as histories have it


@dataclass(slots=True)
class Active:
    """A fault that has begun. `target` is what it befell, once its questions were answered."""

    fault: Fault
    began: int
    target: str = ""
    shape: Shape | None = None
    pairs: tuple[Pair, ...] = ()
    machines: tuple[str, ...] = ()
    closed: bool = True  # a flapping cut is open now and then
    ended: int | None = None
    in_vain: bool = False  # the strategy refused it


@dataclass(frozen=True, slots=True)
class Change:
    """What is reachable from this instant on: links that are down, machines that are not up, disks just wiped."""

    at: int
    down: frozenset[Pair]
    stopped: tuple[str, ...]
    wiped: tuple[str, ...] = ()


@dataclass(slots=True)
class Nemesis:
    """Runs the faults of one script. `announce(turn, active, text)` hears of every beginning and end."""

    cluster: Cluster
    topology: Topology
    faults: Sequence[Fault]
    whois: Whois
    announce: Callable[[Turn, Active, str], None] = lambda *_: None
    attempt: Attempt = lambda word, target: f"nobody here knows how to {word} {target}"
    workers: Mapping[str, Body] = field(default_factory=dict)  # by name: whom `holder` may turn out to be
    begun: list[Active] = field(default_factory=list)  # in the order of their beginnings, ended ones too
    changes: list[Change] = field(default_factory=lambda: [Change(0, frozenset(), ())])
    _machines: Afflictions = field(init=False)
    _over: bool = False
    _due: Counter[int] = field(default_factory=Counter)  # by instant: how many faults are yet to begin
    _over_by: list[int] = field(default_factory=list)  # when the first 1, 2, ... faults were all over

    def __post_init__(self) -> None:
        self._machines = Afflictions(self.cluster, self.workers, self.lift)

    def start(self) -> None:
        for fault in self.faults:
            self._plan(fault)

    def add(self, fault: Fault) -> None:
        """One more, which is still to come."""
        assert fault.at > self.cluster.timeline.now, "what has begun cannot be put in afterwards"
        self.faults = (*self.faults, fault)
        self._plan(fault)

    def _plan(self, fault: Fault) -> None:
        self._due[fault.at] += 1
        self._at(fault.at, FAULT, self._begin, fault)

    @property
    def has_more_to_begin(self) -> bool:
        """Whether a fault is yet to begin in this instant."""
        return not self._over and self._due[self.cluster.timeline.now] > 0

    @property
    def active(self) -> list[Active]:
        return [active for active in self.begun if active.ended is None]

    def holding(self, at: int) -> list[Active]:
        """Those that held at an instant. Most of a long script is over by then, and is not looked at."""
        begun, over_by = self.begun, self._over_by
        while len(over_by) < len(begun) and (ended := begun[len(over_by)].ended) is not None:
            over_by.append(max(ended, over_by[-1] if over_by else 0))
        held = []
        for place in range(bisect_right(over_by, at), len(begun)):
            active = begun[place]
            if active.began > at:
                break
            if active.ended is None or at < active.ended:
                held.append(active)
        return held

    def end_all(self) -> None:
        """Settle: every fault ends, so all heals, and crashed machines boot with what their disks kept."""
        for active in self.active:
            self._end(active)
        self._over = True
        self._remember()

    # ── one fault

    def _begin(self, fault: Fault) -> None:
        if self._over:
            return
        self._due[fault.at] -= 1
        active = Active(fault, self.cluster.timeline.now)
        self.begun.append(active)
        match FAULTS[fault.word].target:
            case Target.CUT:
                self._cut(active, parse_cut(fault.target))
            case Target.LINK:
                self._spoil(active)
            case Target.MACHINES:
                self._befall(active)
            case Target.NODE | Target.INSTANT:
                self._try(active)
        if active.ended is None and fault.for_us is not None:
            self._at(fault.at + fault.for_us, FAULT_END, self._end, active)
        self._remember(active.machines if fault.option("disk", "") == "wipe" else ())

    def _befall(self, active: Active) -> None:
        fault = active.fault
        active.machines = choose_machines(parse_machines(fault.target, fault.word), self.topology, self.whois)
        active.target = " ".join(active.machines) or NOBODY
        for name in active.machines:
            self._machines.begin(fault, name)
        self._say("begins", active, f"{fault.word} {active.target}")
        if not (active.machines and FAULTS[fault.word].lasts):
            active.ended = active.began

    def _try(self, active: Active) -> None:
        """Ask the strategy for it, now and once."""
        word, target = active.fault.word, active.fault.target
        active.target, active.ended = target, active.began
        why = self.attempt(word, target)
        if why is None:
            self._say("begins", active, f"{word} {target}")
        else:
            active.in_vain = True
            self._say("refused", active, f"{word} {target}: {why}")

    def lift(self, fault: Fault) -> None:
        """A fault that holds nobody any more, or whose cause is gone: no need to wait for its end."""
        for active in self.active:
            if active.fault is fault:
                self._end(active)

    def _end(self, active: Active) -> None:
        if active.ended is not None:
            return
        active.ended = self.cluster.timeline.now
        fault, network = active.fault, self.cluster.network
        if fault.word == "cut" and active.closed:
            network.heal(list(active.pairs))
        elif fault.word == "link":
            network.calm(list(active.pairs), _effects(fault))
        for name in active.machines:
            self._machines.end(fault, name)
        target = fault.target if fault.word == "link" else active.target  # as it began
        self._say("ends", active, f"{fault.word} {target}")
        self._remember()

    # ── links

    def _spoil(self, active: Active) -> None:
        fault, link = active.fault, parse_link(active.fault.target)
        chosen = self._chosen(active, link)
        assert isinstance(chosen, Sides | OneWay), "an answer leaves a link what it is"
        active.shape, active.pairs = shape(chosen, self.topology), resolve(chosen, self.topology)
        active.target = show_link(chosen) if asks(link) else fault.target
        self.cluster.network.disturb(list(active.pairs), _effects(fault))
        self._say("begins", active, f"link {fault.target}")

    def _cut(self, active: Active, cut: Cut) -> None:
        chosen = self._chosen(active, cut)
        active.shape = shape(chosen, self.topology)
        active.pairs = resolve(chosen, self.topology)
        self.cluster.network.cut(list(active.pairs))
        self._say("begins", active, f"cut {active.target}")
        if active.fault.flap is not None:
            self._at(active.began + active.fault.flap.down_us, FAULT_END, self._flap, active)

    def _flap(self, active: Active) -> None:
        """Open a closed cut, or close an open one."""
        flap, now = active.fault.flap, self.cluster.timeline.now
        if active.ended is not None or flap is None:
            return
        active.closed = not active.closed
        turn = self.cluster.network.cut if active.closed else self.cluster.network.heal
        turn(list(active.pairs))
        wait, rank = (flap.down_us, FAULT_END) if active.closed else (flap.every_us - flap.down_us, FAULT)
        self._at(now + wait, rank, self._flap, active)
        self._remember()

    def _chosen(self, active: Active, cut: Cut) -> Cut:
        draw = self.cluster.timeline.streams.draw(f"nemesis/{len(self.begun)}")
        chosen = choose(cut, self.topology, self.whois, draw)
        active.target = show_cut(chosen)
        return chosen

    # ── what an operator does about it

    def restart(self, name: str, fate: str = "keep") -> None:
        """Crash a machine and boot it, with what its disk keeps; whatever held it down holds it no more."""
        self._machines.restart(name, fate)
        self._remember((name,) if fate == "wipe" else ())

    def mend(self, one: str, other: str) -> bool:
        """Repair the links between two places, whatever is wrong with them; whether anything was."""
        here, there = self.topology.endpoints(one), self.topology.endpoints(other)
        ways = {(a, b) for a in here for b in there} | {(b, a) for a in here for b in there}
        mended = [self._repair(active, [pair for pair in active.pairs if pair in ways]) for active in self.active]
        if any(mended):
            self._remember()
        return any(mended)

    def _repair(self, active: Active, pairs: list[Pair]) -> bool:
        """Take these links out of a fault; one that has none left is over."""
        if not pairs:
            return False
        if active.fault.word == "cut" and active.closed:
            self.cluster.network.heal(pairs)
        elif active.fault.word == "link":
            self.cluster.network.calm(pairs, _effects(active.fault))
        active.pairs = tuple(pair for pair in active.pairs if pair not in pairs)
        if not active.pairs:
            self._end(active)
        return True

    # ── the record

    def _say(self, turn: Turn, active: Active, text: str) -> None:
        self.cluster.timeline.record(f"nemesis {turn} {text}")
        self.announce(turn, active, text)

    def _remember(self, wiped: tuple[str, ...] = ()) -> None:
        links, machines = self.cluster.network.links, self.cluster.machines
        down = frozenset(pair for pair, link in links.items() if link.down)
        stopped = tuple(name for name, machine in machines.items() if not machine.up)
        lost = tuple(name for name in wiped if name in machines)  # a worker has nothing to lose
        self.changes.append(Change(self.cluster.timeline.now, down, stopped, lost))

    def _at(
        self, when: int, rank: int, action: Callable[[object], None] | Callable[..., None], argument: object
    ) -> None:
        self.cluster.timeline.at(when, rank, self.cluster.timeline.world, action, argument)


def _effects(fault: Fault) -> dict[str, int]:
    return {EFFECTS[name]: int(value) for name, value in fault.options if name in EFFECTS}


# ── A night: the script with everything decided that it leaves open.
#
# Rules:
# 1. A night draws by streams that nothing else uses, one for each value, named after its place in the script. So
#    nothing else of a run changes with it, and a range more does not change what the others come to.
# 2. A fault that counts its time from an earlier one moves along with it.
# 3. Drawing again forgets what was drawn before: any night's script leads to any other's.


def draw_faults(faults: Iterable[Fault], streams: Streams) -> tuple[Fault, ...]:
    drawn: list[Fault] = []
    for number, fault in enumerate(faults, 1):
        drawn.append(fault if fault.chance is None else _drawn(fault, fault.chance, drawn, streams, f"night/{number}"))
    return tuple(drawn)


def _drawn(fault: Fault, chance: Chance, earlier: Sequence[Fault], streams: Streams, name: str) -> Fault:
    targets = chance.targets
    return replace(
        fault,
        at=draw_time(chance.at, earlier, streams, f"{name}/at") if chance.at else fault.at,
        for_us=chance.for_us.draw(streams, f"{name}/for") if chance.for_us else fault.for_us,
        target=targets[below(streams.draw(f"{name}/target"), len(targets))] if targets else fault.target,
    )


def draw_time(when: When, faults: Sequence[Fault], streams: Streams, name: str) -> int:
    """When it begins that night; `faults` are those it may count from."""
    return when.span.draw(streams, name) + (faults[when.after - 1].at if when.after else 0)


def undrawn(fault: Fault) -> Fault:
    """The fault as no night has touched it: what it leaves open is at its first value."""
    chance = fault.chance
    if chance is None:
        return fault
    return replace(
        fault,
        at=chance.at.span.low if chance.at else fault.at,
        for_us=chance.for_us.low if chance.for_us else fault.for_us,
        target=chance.targets[0] if chance.targets else fault.target,
    )

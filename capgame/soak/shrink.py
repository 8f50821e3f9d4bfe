"""A violation, made smaller until nothing can be taken away: what is left is what it takes.

After Zeller & Hildebrandt 2002 (Simplifying and Isolating Failure-Inducing Input): lists are cut in halves, then in
quarters, down to single elements; all else is replaced by something simpler. A smaller case counts
if its run has a violation of the same kind.

Rules:
1. What costs a reader most goes first: time, faults, moves; then the setup; then the length of what is left.
2. Other operations arrive in another setup, and by bad luck the violation may be gone. So where the setup
   changes, a few other seeds are tried too.
3. It takes as many runs as it is given, and then keeps what it has.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import TypeVar

from capgame.chair.puzzle import Violation
from capgame.errors import BadInput
from capgame.levels.level import Level, RateStep, Region
from capgame.nemesis.cuts import parse_cut, parse_link, parse_machines
from capgame.nemesis.words import FAULTS, Fault, Target
from capgame.soak.trial import STUCK, carry_out, moves_of, with_moves
from capgame.values.sequential import READS
from capgame.values.units import SECOND_US, TENTH_US, WHOLE_PPM
from capgame.values.units import spell as spell_seed
from capgame.workloads import WORKLOADS

T = TypeVar("T")
RUNS = 400
LUCK = 3  # seeds that are tried where the setup changes

Progress = Callable[[int, int], None]  # runs made, runs allowed
Judge = Callable[[Level], Violation | None]  # what is wrong with a case


def nobody_listens(done: int, of: int) -> None:
    """No progress is shown."""


def broken_claim(case: Level) -> Violation | None:
    """What a run does that its strategy claims not to do; a case that is none does nothing."""
    try:
        return carry_out(case).violation
    except BadInput:
        return None


@dataclass(slots=True)
class Shrinker:
    """One violation being shrunk: the smallest case so far, and what is wrong with it."""

    case: Level
    violation: Violation
    runs: int = RUNS
    tell: Progress = nobody_listens
    judge: Judge = broken_claim
    spent: int = field(init=False, default=0)

    def run(self) -> None:
        """Take away whatever can be, until a whole round takes nothing."""
        before = None
        while before != self.case and self.spent < self.runs:
            before = self.case
            self._shorten()
            self._cut_down(lambda case: case.faults, _with_faults)
            self._cut_down(moves_of, with_moves)
            self._simplify_setup()
            self._simplify_faults()

    def attempt(self, case: Level, luck: int = 1) -> bool:
        """Whether the case, with its own seed or another, still has it; then it is the one to go on with."""
        if case == self.case:
            return False
        for seed in dict.fromkeys((case.seed, *map(spell_seed, range(luck - 1)))):
            if self.spent >= self.runs:
                return False
            self.spent += 1
            self.tell(self.spent, self.runs)
            again = replace(case, seed=seed)
            found = self.judge(again)
            if found is not None and _same(found, self.violation):
                self.case, self.violation = again, found
                return True
        return False

    # ── passes

    def _shorten(self) -> None:
        """Stop soon after it has become plain, and forget what would have come later."""
        if self.violation.kind == STUCK:
            return  # it takes its time
        quarters = (self.case.duration_us * part // 4 for part in (1, 2, 3))
        for ends in (self.violation.at + SECOND_US // 2, *quarters):
            rounded = max(SECOND_US, -(-ends // TENTH_US) * TENTH_US)
            if rounded < self.case.duration_us and self.attempt(until(self.case, rounded)):
                return

    def _cut_down(self, of: Callable[[Level], Sequence[T]], put: Callable[[Level, Sequence[T]], Level]) -> None:
        """Take out parts of a list, large ones first; before that, all of it."""
        if not of(self.case) or self.attempt(put(self.case, ()), LUCK):
            return
        size = len(of(self.case)) // 2
        while size:
            start = 0
            while start < len(of(self.case)):
                there = of(self.case)
                if not self.attempt(put(self.case, [*there[:start], *there[start + size :]])):
                    start += size
            size //= 2

    def _simplify_setup(self) -> None:
        """Fewer nodes, customers and keys, and whatever else is simpler, one thing after the other."""
        for options in SETUP:
            for simplify in options(self.case):
                self.attempt(simplify(self.case), LUCK)

    def _simplify_faults(self) -> None:
        """Each fault shorter, steadier, with fewer options."""
        for place in range(len(self.case.faults)):
            for make in simpler(self.case.faults[place]):
                faults = [*self.case.faults]
                faults[place] = make(faults[place])
                self.attempt(_with_faults(self.case, faults))


def _with_faults(case: Level, faults: Sequence[Fault]) -> Level:
    return replace(case, faults=tuple(faults))


def _same(one: Violation, other: Violation) -> bool:
    """Of one kind; two crashes also raise the same, wherever they do."""
    return one.kind == other.kind and one.raised == other.raised


# ── What the shrinker tries: each a function from a case to a simpler one.
#
# A change that does not apply gives the case back as it is. One that makes no sense (a cut with nobody on one side) may
# give a case that is none; whoever tries it finds out.

Change = Callable[[Level], Level]
Simpler = Callable[[Fault], Fault]
LEAST_MILLI = 2_000  # a rate below that shows nothing
SHORTEST_US = 100_000  # of a fault
READERS = {Target.CUT: parse_cut, Target.LINK: parse_link}


def until(case: Level, ends: int) -> Level:
    """The case up to an instant: what begins later, or takes effect later, is gone."""
    faults = tuple(fault for fault in case.faults if fault.at < ends)
    moves = [move for move in moves_of(case) if (move.at or 0) + move.row.takes_us <= ends]
    return with_moves(replace(case, duration_us=ends, faults=faults), moves)


# ── the setup, each part with what may be tried of it


def _nodes(case: Level) -> Iterator[Change]:
    """Without one of the nodes, the last ones first."""
    for node in reversed(case.cluster.nodes):
        if node not in case.cluster.resource:
            yield partial(_without_node, node)


def _customers(case: Level) -> Iterator[Change]:
    """Without those of a region; then half as many everywhere."""
    for region in case.cluster.regions:
        if region.clients:
            yield partial(_without_customers, region.name)
    yield partial(_fewer, 4)
    yield partial(_fewer, 2)


def _knobs(case: Level) -> Iterator[Change]:
    """Each knob at its default."""
    for name, _ in case.offers[0].presets:
        yield partial(_by_default, name)


def _asked(case: Level) -> Iterator[Change]:
    """One key, no retries, nobody who roams, fewer kinds of operations."""
    yield partial(_asking, retry=0)
    yield partial(_asking, identity=True)
    yield partial(_asking, parameters={**case.workload.parameters, "roaming": None})
    for count in (1, 2):
        yield partial(_with_keys, count)
    for f, share in case.workload.shares:
        if share:
            yield partial(_without_operation, f)


def _world(case: Level) -> Iterator[Change]:
    """No jitter, no lag, no service time, nobody who watches."""
    none: dict[str, object] = {"jitter_ppm": 0, "lag_us": {}, "service_us": None, "monitor": None, "witnesses": ()}
    for name, value in none.items():
        if getattr(case.cluster, name) != value:
            yield partial(_set, name, value)


SETUP: tuple[Callable[[Level], Iterator[Change]], ...] = (_nodes, _knobs, _customers, _asked, _world)


def _cluster(case: Level, **other: object) -> Level:
    return replace(case, cluster=replace(case.cluster, **other))  # type: ignore[arg-type]  # fields by name


def _set(name: str, value: object, case: Level) -> Level:
    return _cluster(case, **{name: value})


def _asking(case: Level, **other: object) -> Level:
    return replace(case, workload=replace(case.workload, **other))  # type: ignore[arg-type]  # fields by name


def _without_node(node: str, case: Level) -> Level:
    """Nobody speaks of it any more. A region without nodes is gone too; where customers live, one node stays."""
    cluster = case.cluster
    left = [replace(region, nodes=_less(region.nodes, node)) for region in cluster.regions]
    if len(cluster.nodes) < 3 or any(region.clients and not _manned(case, region) for region in left):
        return case
    regions = tuple(region for region in left if region.nodes)
    names = {region.name for region in regions}  # only asked for membership
    distances = {pair: us for pair, us in cluster.rtt_us.items() if {*pair} <= names}
    smaller = replace(
        cluster,
        regions=regions,
        rtt_us=distances,
        client_rtt_us=distances,
        lag_us={name: us for name, us in cluster.lag_us.items() if name != node},
        witnesses=_less(cluster.witnesses, node),
    )
    moves = [move for move in moves_of(case) if node not in move.args]
    faults = tuple(fault for fault in (_spoken(fault, node) for fault in case.faults) if fault is not None)
    return with_moves(replace(case, cluster=smaller, faults=faults), moves)


def _manned(case: Level, region: Region) -> bool:
    """Whether customers of a region have somebody to ask there."""
    return any(node not in case.cluster.resource for node in region.nodes)


def _less(nodes: tuple[str, ...], node: str) -> tuple[str, ...]:
    return tuple(name for name in nodes if name != node)


def _spoken(fault: Fault, node: str) -> Fault | None:
    """The fault without that name; nothing, where it was about nobody else."""
    target = " ".join(re.sub(rf"(?<![\w:-]){re.escape(node)}(?![\w-])", "", fault.target).split())
    if target == fault.target:
        return fault
    spoken = replace(fault, target=target.replace("[ ", "[").replace(" ]", "]"))
    try:
        reader = READERS.get(FAULTS[fault.word].target)
        reader(spoken.target) if reader else parse_machines(spoken.target, fault.word)
    except BadInput:
        return None
    return spoken


def _without_customers(name: str, case: Level) -> Level:
    regions = tuple(replace(region, clients=()) if region.name == name else region for region in case.cluster.regions)
    if not any(region.clients for region in regions):
        return case
    spoken = re.compile(rf"(?<![\w-])c:{re.escape(name)}(?![\w-])")
    faults = tuple(replace(fault, target=" ".join(spoken.sub("", fault.target).split())) for fault in case.faults)
    moves = [move for move in moves_of(case) if move.args[:1] != (name,)]
    return with_moves(replace(_cluster(case, regions=regions), faults=faults), moves)


def _fewer(part: int, case: Level) -> Level:
    """So many times fewer operations."""
    regions = tuple(
        replace(region, clients=tuple(RateStep(step.at, _less_often(step.milli, part)) for step in region.clients))
        for region in case.cluster.regions
    )
    return _cluster(case, regions=regions)


def _less_often(milli: int, part: int) -> int:
    return max(min(LEAST_MILLI, milli), milli // part)


def _by_default(name: str, case: Level) -> Level:
    offer = case.offers[0]
    presets = tuple(preset for preset in offer.presets if preset[0] != name)
    return replace(case, offers=(replace(offer, presets=presets),))


def _with_keys(count: int, case: Level) -> Level:
    """So many keys, whatever the workload calls them."""
    name, parameters = WORKLOADS[case.workload.kind].words.keys, {**case.workload.parameters}
    known = parameters.get(name)
    if known is None or known > count:
        parameters[name] = count
    return _asking(case, parameters=parameters, keys=parameters.get("keys"))


def _without_operation(f: str, case: Level) -> Level:
    """Its share goes to another of its sort, a question or an update; the last of a sort stays."""
    shares = dict(case.workload.shares)
    heir = next((name for name, ppm in shares.items() if name != f and ppm and (name in READS) == (f in READS)), None)
    if heir is None:
        return case
    shares[heir], shares[f] = shares[heir] + shares[f], 0
    assert sum(shares.values()) == WHOLE_PPM, shares
    return _asking(case, shares=tuple(shares.items()))


# ── faults


def simpler(fault: Fault) -> Iterator[Simpler]:
    """What may be tried of a fault."""
    if fault.flap is not None:
        yield lambda fault: replace(fault, flap=None)
    for name, _ in fault.options if len(fault.options) > 1 else ():
        yield partial(_without_option, name)
    if dict(fault.options).get("disk", "keep") != "keep":
        yield lambda fault: replace(fault, options=(("disk", "keep"),))
    for part in (4, 2):
        yield partial(_shorter, part)
    yield _in_seconds


def _without_option(name: str, fault: Fault) -> Fault:
    rest = tuple(option for option in fault.options if option[0] != name)
    return replace(fault, options=rest or fault.options)


def _shorter(part: int, fault: Fault) -> Fault:
    if fault.for_us is None:
        return fault
    return replace(fault, for_us=max(SHORTEST_US, fault.for_us // part // 1_000 * 1_000))


def _in_seconds(fault: Fault) -> Fault:
    """At a full second, for full seconds."""
    lasts = None if fault.for_us is None else max(1, round(fault.for_us / SECOND_US)) * SECOND_US
    return replace(fault, at=max(1, round(fault.at / SECOND_US)) * SECOND_US, for_us=lasts)

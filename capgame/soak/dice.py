"""The dice of one case."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from itertools import combinations
from typing import TypeVar

from capgame.chair.puzzle import judged_by
from capgame.game.setting import choose, topology, workload_of
from capgame.levels.level import Cluster, Level, MoveRules, Offer, RateStep, Region, ScoreRules, WorkloadSpec
from capgame.levels.workload_key import TAKES
from capgame.moves import HOME, MANNERS, MERGES, VERBS, Argument, Move
from capgame.nemesis.swarm import MAKERS, FaultMix, swarm, word_of
from capgame.nemesis.words import Fault
from capgame.sim.cluster import Monitor
from capgame.sim.timeline import Streams
from capgame.soak.trial import RETRY, WIPE, members, voids_of, wipes_left, with_moves
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import Choice, Count, Duration, Interval, Knob, NodeName, Switch
from capgame.strategies.strategy import Scenario, Strategy, token_switch
from capgame.values.sequential import READS, Sequential
from capgame.values.units import PER_SECOND_MILLI, SECOND_US, WHOLE_PPM, parse_duration
from capgame.workloads import WORKLOADS
from capgame.workloads.workload import Demand, Parameter, Workload

T = TypeVar("T")


class Dice:
    """Draws from one stream, in the order in which it is asked."""

    def __init__(self, draw: Callable[[], float]) -> None:
        self.draw = draw

    def between(self, low: int, high: int) -> int:
        """A whole number in [low, high]."""
        return low + int(self.draw() * (high - low + 1))

    def one(self, of: Sequence[T]) -> T:
        return of[self.between(0, len(of) - 1)]

    def some(self, of: Sequence[T], count: int) -> list[T]:
        """`count` of several, in the order of the whole."""
        rest = list(range(len(of)))
        taken = sorted(rest.pop(self.between(0, len(rest) - 1)) for _ in range(min(count, len(rest))))
        return [of[index] for index in taken]

    def chance(self, percent: int) -> bool:
        return self.between(1, 100) <= percent


# ── A case drawn from a seed: first faults and moves, then time to recover from them.
#
# Swarm testing (Groce et al. 2012), for everything that a run is made of: each case first draws which faults and moves
# exist at all, and only those happen, often. Of a few draws of its knobs a case has those that claim most. Some cases
# are bold: they take the first, draw what the claim does not survive as well, and then only have to come to their end.

BOLD_PERCENT = 12
SCENARIO_PERCENT = 25  # of the cases of a strategy that knows where its rare states are
WEAK = ("", "convergent")  # claims, the weakest first
TRIES = 3  # settings that are drawn for a case
RECOVERY_US = 12 * SECOND_US  # on top of what a strategy takes to recover


def draw_case(strategy_id: str, seed: str) -> Level:
    strategy = STRATEGIES[strategy_id]
    dice = Dice(Streams(seed).draw(f"soak/{strategy_id}"))
    bold = dice.chance(BOLD_PERCENT)
    workload = WORKLOADS[dice.one(_workloads(strategy))]
    scenario = dice.one(strategy.scenarios) if strategy.scenarios and dice.chance(SCENARIO_PERCENT) else Scenario()
    setup = _draw_setup(dice, strategy, workload, seed, scenario, bold=bold)
    void = () if bold else voids_of(setup)
    until_us = dice.between(8, 30) * SECOND_US
    moves = draw_moves(dice, setup, void, until_us, scenario)
    wipes = [move for move in moves if move.row.wipes]
    faults = draw_faults(dice, setup, void, until_us, len(wipes), scenario)
    recovers_us = strategy.recovers_us(choose(setup).knobs)
    # Whoever goes for good does so when the faults are over; from a strategy that regroups, when it is whole again.
    over_us = until_us + (2 * SECOND_US + recovers_us if strategy.regroups else 0)
    faults += draw_leavers(dice, setup, over_us, faults, len(wipes))
    assert len(wipes) <= wipes_left(setup), "moves take their share of the disks that may be wiped"
    ends = over_us + 2 * SECOND_US + recovers_us + RECOVERY_US
    case = replace(setup, faults=tuple(faults), duration_us=ends)
    return with_moves(case, moves)


def _workloads(strategy: type[Strategy]) -> list[str]:
    """What the strategy can keep; three times, where it claims more of it than that copies agree."""
    specs = {name: draw_workload(Dice(lambda: 0.0), workload, (0,)) for name, workload in WORKLOADS.items()}
    objects = {name: WORKLOADS[name](Demand(spec.parameters)).sequential for name, spec in specs.items()}
    kept = {name: thing for name, thing in objects.items() if not strategy.refuses(thing)}
    usual = {name: knob.parse(knob.default) for name, knob in strategy.knobs.items()}
    weights = {name: 1 if strategy.claim(usual, thing) in WEAK else 3 for name, thing in kept.items()}
    return [name for name, weight in weights.items() for _ in range(weight)]


def _draw_setup(
    dice: Dice, strategy: type[Strategy], workload: type[Workload], seed: str, scenario: Scenario, *, bold: bool
) -> Level:  # fmt: skip
    cluster = draw_customers(dice, draw_cluster(dice, strategy, resource=workload.id == LOCK), workload)
    deadline_us = dice.one((200_000, 400_000, 1_000_000))
    spec = draw_workload(dice, workload, (0, 0, 1, 3))
    thing = workload(Demand(spec.parameters)).sequential
    offer = _offer(dice, strategy, cluster, scenario, thing, tries=1 if bold else TRIES)
    level = Level(
        id=f"soak-{strategy.id}-{seed.lower()}",
        title=f"{strategy.title} under fire",
        act=9,
        number=1,
        cluster=cluster,
        offers=(offer,),
        workload=spec,
        deadline_us={"read": deadline_us, "write": deadline_us},
        duration_us=SECOND_US,
        seed=seed,
        faults=(),
        moves=MoveRules(20, SECOND_US, ()),
        score=ScoreRules(workload.models[0], 500_000, 500_000),
    )
    if not bold and RETRY in voids_of(level):
        level = replace(level, workload=replace(spec, retry=0))
    setting = choose(level)
    claim = strategy.claim(setting.knobs, workload_of(level).sequential)
    return replace(level, score=replace(level.score, model=judged_by(claim, workload)))


def _offer(
    dice: Dice, strategy: type[Strategy], cluster: Cluster, scenario: Scenario, thing: Sequential, *, tries: int
) -> Offer:  # fmt: skip
    """Of so many settings the first of those that claim most."""

    def strength(offer: Offer) -> int:
        given = dict(offer.presets)
        knobs = {name: knob.parse(given.get(name, knob.default)) for name, knob in strategy.knobs.items()}
        claim = strategy.claim(knobs, thing)
        return WEAK.index(claim) if claim in WEAK else len(WEAK)

    return max([draw_knobs(dice, strategy, cluster, scenario.knobs) for _ in range(tries)], key=strength)


# ── The cluster of a random case, and the knobs of its strategy.
#
# Everything is drawn from what strategies declare, so a new one needs nothing here. Lengths are such that what
# strategies wait for comes: a wait is at least a fifth of its default, and longer than any way drawn here and back.

NAMES = ("us", "eu", "ap")
NEAR_US, FAR_US = (1_000, 10_000), (10_000, 120_000)  # round trips inside a region, and between two
RESOURCE = "shop"
BACK_US = FAR_US[1] * 5 // 4  # more than the longest round trip
LONG_US = 10_000_000  # a wait that a case lives to see the end of


def draw_cluster(dice: Dice, strategy: type[Strategy], *, resource: bool) -> Cluster:
    count = dice.one((3, 3, 4, 5, 5, 6, 7))  # on few nodes one fault weighs more
    names = NAMES[: dice.between(1, 3)]
    homes = [*names, *(dice.one(names) for _ in range(count - len(names)))]
    homes.sort(key=names.index)
    nodes = {name: [f"n{n}" for n, home in enumerate(homes, start=1) if home == name] for name in names}
    if resource:
        nodes[dice.one(names)].append(RESOURCE)
    return Cluster(
        regions=tuple(Region(name, tuple(nodes[name]), ()) for name in names),
        rtt_us=(table := _distances(dice, names)),
        client_rtt_us=table,
        jitter_ppm=dice.one((0, 100_000, 300_000)),
        service_us=dice.one((None, None, 1_000)),
        lag_us=_lags(dice, nodes[names[-1]]),
        witnesses=_witnesses(dice, strategy, max(nodes.values(), key=len)),
        monitor=_monitor(dice, names) if strategy.has_use_for("monitor") and dice.chance(75) else None,
        resource=(RESOURCE,) if resource else (),
    )


def _distances(dice: Dice, names: tuple[str, ...]) -> dict[tuple[str, str], int]:
    near_us = _round(dice.between(*NEAR_US))
    table = {(name, name): near_us for name in names}
    for one, other in combinations(names, 2):
        table[one, other] = table[other, one] = _round(dice.between(*FAR_US))
    return table


def _round(us: int) -> int:
    return us // 1_000 * 1_000


def _lags(dice: Dice, nodes: list[str]) -> dict[str, int]:
    return {nodes[-1]: dice.one((200_000, 1_000_000))} if dice.chance(20) and nodes[-1] != RESOURCE else {}


def _witnesses(dice: Dice, strategy: type[Strategy], nodes: list[str]) -> tuple[str, ...]:
    """A node that votes and holds nothing, where the strategy has use for one."""
    drawn = strategy.witnesses and dice.chance(40)
    return (nodes[0],) if drawn and len(nodes) > 1 else ()


def _monitor(dice: Dice, names: tuple[str, ...]) -> Monitor:
    """The copies watch each other, or a seat in every region and one in a cloud do."""
    return Monitor(dice.one(((), (*names, "cloud"))))


# ── knobs


def draw_knobs(dice: Dice, strategy: type[Strategy], cluster: Cluster, given: Mapping[str, str]) -> Offer:
    """Some knobs away from their defaults, beside those that are given; each takes its draws, changed or not.

    What is there to be used is used every other time: a witness that nobody asks is as good as none.
    """
    nobody = (*cluster.resource, *cluster.witnesses)  # to be in charge
    nodes = tuple(node for node in cluster.nodes if node not in nobody)
    presets, percent, useful = {}, dice.one((20, 50, 90)), _useful(strategy, cluster)
    for name, knob in strategy.knobs.items():
        text, turned, used = knob.default, False, False
        if knob.needs != "capacity":  # no case has one, and a draw more would make another case of every seed
            text = dice.one(sensible(knob, nodes) or (knob.default,))
            turned, used = dice.chance(percent), dice.chance(50)
        text = given.get(name) or (useful[name] if used and name in useful else text if turned else knob.default)
        if text != knob.default:
            presets[name] = text
    return Offer(strategy.id, strategy.id, tuple(sorted(presets.items())))


def _useful(strategy: type[Strategy], cluster: Cluster) -> dict[str, str]:
    """Settings that need what only some clusters have."""
    watched = {"failover": "auto"} if cluster.monitor is not None else {}
    asked = {"witness-vote": "on", "fallback": "witness"} if cluster.witnesses else {}
    return watched | asked | ({token_switch(strategy.knobs): "on"} if cluster.resource else {})


def sensible(knob: Knob, nodes: tuple[str, ...]) -> tuple[str, ...]:
    """Values worth trying, as text. A case has one product: where a knob needs another one, as a directory, none is."""
    if knob.needs == "directory":
        return ()
    match knob:
        case Interval() | Duration():
            default_us = 0 if knob.default == "off" else parse_duration(knob.default)
            return tuple(
                text
                for text in knob.steps(nodes)
                if text in ("off", knob.default) or _near(parse_duration(text), default_us)
            )
        case Count():
            near = {knob.low, int(knob.default) - 1, int(knob.default), int(knob.default) + 1, 5}
            return tuple(str(number) for number in sorted(near) if knob.low <= number <= knob.high)
        case Choice() | Switch() | NodeName():
            return knob.steps(nodes)
        case _:
            return (knob.default,)


def _near(us: int, default_us: int) -> bool:
    """Not so short that nothing comes in time, not so long that nothing happens in a case."""
    least_us = max(min(default_us // 5, LONG_US // 10), min(default_us, BACK_US))
    return least_us <= us <= min(max(5 * default_us, LONG_US // 10), LONG_US)


# ── What the operator does in a random case: some moves of a few verbs, all taken back in the end.


def draw_moves(dice: Dice, level: Level, void: Sequence[str], until_us: int, scenario: Scenario) -> list[Move]:
    """Moves up to an instant, at which everything is set back."""
    strategy = STRATEGIES[level.offers[0].strategy]
    verbs = [verb for verb in VERBS.values() if not (verb.undoes or verb.in_fog or verb.name in void)]
    fitting = [verb for verb in verbs if not verb.protocol or verb.name in strategy.verbs]
    chosen = dice.some(fitting, dice.one((0, 0, 1, 2, 4)))
    chosen = [verb for verb in fitting if verb.name in scenario.moves] or chosen
    drawn = [
        _draw_move(dice, level, dice.one(chosen).name, until_us) for _ in range(dice.between(0, 6) if chosen else 0)
    ]
    moves = [move for move in drawn if move is not None]
    blank = [move for move in moves if move.row.wipes][wipes_left(level) :]
    moves = [move for move in moves if move not in blank]
    return moves + _undone(moves, until_us)


def _draw_move(dice: Dice, level: Level, verb: str, until_us: int) -> Move | None:
    """A move with its instant and words; None where it has nothing to be done to."""
    at = dice.between(500, max(501, (until_us - VERBS[verb].takes_us) // 1_000)) * 1_000
    if verb == "tune":
        return _draw_turn(dice, level, at)
    words: list[str] = []
    row = VERBS[verb]
    for argument in row.arguments:
        if argument is Argument.NODES:
            nodes = members(level)
            words += dice.some(nodes, dice.between(max(1, len(nodes) // 2), len(nodes)))
        else:
            words.append(_word(dice, level, argument, words))
    return Move(verb, tuple(words), at)


def _word(dice: Dice, level: Level, argument: Argument, before: Sequence[str]) -> str:
    nodes = [node for node in members(level) if node not in before]
    groups = [region.name for region in level.cluster.regions if region.clients]
    match argument:
        case Argument.GROUP:
            return dice.one(groups)
        case Argument.WAY:
            return dice.one((*nodes, HOME))
        case Argument.NODE | Argument.PLACE:
            return dice.one(nodes)
        case Argument.MANNER:
            return dice.one(MANNERS[1:])
        case Argument.PERCENT | Argument.COUNT:
            return dice.one(("5", "25", "60"))
        case Argument.MERGE:
            return dice.one(MERGES)
        case _:
            return "all"


def _draw_turn(dice: Dice, level: Level, at: int) -> Move | None:
    """Turn a knob to something that claims the same."""
    setting = choose(level)
    strategy, thing = setting.strategy, workload_of(level).sequential
    live = [knob for knob in strategy.knobs.values() if knob.live]
    if not live:
        return None
    knob = dice.one(live)
    text = dice.one(sensible(knob, members(level)) or (knob.default,))
    turned = {**setting.knobs, knob.name: knob.parse(text)}
    same = strategy.claim(turned, thing) == strategy.claim(setting.knobs, thing)
    tamed = {*strategy.voids(turned, thing)} <= {*strategy.voids(setting.knobs, thing)}
    weak = strategy.needs(turned, len(members(level))) > strategy.needs(setting.knobs, len(members(level)))
    return Move("tune", (knob.name, text), at) if same and tamed and not weak and " " not in text else None


def _undone(moves: Sequence[Move], until_us: int) -> list[Move]:
    """What sets everything back."""
    undone: dict[tuple[str, ...], Move] = {}
    for move in moves:
        verb, first = move.row, move.args[:1]
        if verb.undone_by is not None:
            undone[verb.name, *first] = Move(verb.undone_by.name, first, until_us)
        elif verb.resets:
            undone[verb.name, *first] = Move(verb.name, (*first, verb.resets), until_us)
    return list(undone.values())


# ── The workload of a random case: what customers ask, and how often. Drawn from what workloads declare.

COUNTS = ("1", "2", "3", "5", "8")
SEATS = ("1", "4", "12", "40", "200")
HOLDS = ("20ms", "150ms", "150ms", "1s")  # in a long job a sleeper may wake before its successor is done
TEXTS = {"money": ("0", "20", "100", "1000"), "span": ("1..1", "1..10", "5..60"), "duration": HOLDS}


def draw_workload(dice: Dice, workload: type[Workload], retries: tuple[int, ...]) -> WorkloadSpec:
    """Operations and their shares, keys, retries."""
    values = {row.name: TAKES[row.takes].read(row, dice.one(_texts(row))) for row in workload.parameters}
    if values.get("own") is False:
        del values["own"]  # as a level that does not say it
    values["roaming"] = dice.one((None, None, 300_000))
    identity = not dice.chance(3)
    shares, retry = _shares(dice, workload), dice.one(retries)
    if not workload.habits:  # its customers have their own way
        retry, identity = 0, True
        del values["roaming"]
    return WorkloadSpec(workload.id, values.get("keys"), shares, retry, identity, values)


def _texts(row: Parameter) -> tuple[str, ...]:
    if row.name == "seats":
        return SEATS
    if row.takes in ("count", "fresh"):
        return (*COUNTS, "fresh") if row.takes == "fresh" else COUNTS
    return TEXTS.get(row.takes) or (row.default or "1",)


def _shares(dice: Dice, workload: type[Workload]) -> tuple[tuple[str, int], ...]:
    """Each operation has a weight, perhaps none; at least one asks and one updates, where there are both."""
    names = list(workload.operations)
    weights = {name: dice.between(0, 4) for name in names}
    for sort in (True, False):
        own = [name for name in names if (name in READS) == sort]
        if own and not any(weights[name] for name in own):
            weights[dice.one(own)] = 2
    total = sum(weights.values())
    shares = {name: weight * 100 // total * 10_000 for name, weight in weights.items()}
    largest = max(names, key=lambda name: shares[name])
    shares[largest] += WHOLE_PPM - sum(shares.values())
    return tuple(shares.items())


def draw_customers(dice: Dice, cluster: Cluster, workload: type[Workload]) -> Cluster:
    """Who asks how often; somebody does. Whoever waits for a lock asks ten times a second: a few are many."""
    many = (0, 4, 4, 8, 8, 15, 15, 50) if workload.habits else (0, 1, 2, 4, 4, 8)
    rates = [dice.one(many) for _ in cluster.regions]
    rates[0] = rates[0] or 8
    regions = [
        replace(region, clients=(RateStep(0, rate * PER_SECOND_MILLI),) if rate else ())
        for region, rate in zip(cluster.regions, rates, strict=True)
    ]
    return replace(cluster, regions=tuple(regions))


# ── Fault injection: a random script of faults for a case, and nodes that do not come back after it.

LOCK = "lock"


def draw_faults(
    dice: Dice, level: Level, void: Sequence[str], until_us: int, wiped: int, scenario: Scenario
) -> list[Fault]:  # fmt: skip
    """A swarm of faults that are over by an instant."""
    kinds = tuple(kind for kind in sorted(MAKERS) if _fits(kind, level, void))
    if not void:  # bold: those first that nothing else draws
        kinds = tuple(kind for kind in kinds if word_of(kind) in (*voids_of(level), "crash", "cut"))
    kinds = tuple(kind for kind in kinds if word_of(kind) in scenario.faults) or kinds
    together = dice.between(1, 5)
    disks = ("keep", "lose") if WIPE in void else ("keep", "lose", WIPE, WIPE)
    mix = FaultMix(SECOND_US, until_us, kinds, together=together, least=0, most=dice.one((6, 16, 30)), disks=disks)
    drawn = swarm(topology(level), mix, dice.draw)
    left = wipes_left(level) - wiped
    faults = []
    for fault in drawn:
        if fault.option("disk", "") == WIPE:
            left -= 1
            fault = fault if left >= 0 else replace(fault, options=(("disk", "lose"),))  # tamed
        ends = min(fault.for_us, until_us - fault.at) if fault.for_us is not None else None
        faults.append(replace(fault, for_us=ends))
    return faults


def _fits(kind: str, level: Level, void: Sequence[str]) -> bool:
    """Whether a kind of fault leaves the claim as it is, and means something here."""
    if kind == "holder":
        return level.workload.kind == LOCK
    return word_of(kind) not in void


def draw_leavers(dice: Dice, level: Level, at: int, before: Sequence[Fault], wiped: int) -> list[Fault]:
    """Nodes that do not come back, as few as the strategy can do without."""
    setting = choose(level)
    nodes = members(level)
    blank = sum(fault.option("disk", "") == WIPE for fault in before) if setting.strategy.rejoins else 0
    spare = len(nodes) - setting.strategy.needs(setting.knobs, len(nodes)) - blank - wiped
    count = dice.between(0, max(0, spare))
    gone = [(node, dice.one(("crash", "cut"))) for node in dice.some(nodes, count)]
    return [_leaver(node, word, at) for node, word in gone]


def _leaver(node: str, word: str, at: int) -> Fault:
    disk = (("disk", "keep"),) if word == "crash" else ()
    return Fault(at, word, node if word == "crash" else f"{node} | *", options=disk)

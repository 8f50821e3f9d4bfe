"""One case played to its end and judged."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from capgame.chair.puzzle import Claim, Violation, claim_of_model, crashed
from capgame.game.headless import script_of
from capgame.game.session import Session, Settling
from capgame.game.setting import Setting, choose, workload_of
from capgame.history.operation import Completion, Operation
from capgame.levels.level import Level, Play
from capgame.moves import Move, parse_timed
from capgame.nemesis.words import FAULTS, Fault, Target
from capgame.sim.stepped import run
from capgame.sim.workers import HELD
from capgame.strategies import STRATEGIES
from capgame.values.sequential import CAS, READS
from capgame.values.units import SECOND_US, show_seconds
from capgame.words import say
from capgame.workloads.workload import Workload

STUCK = "stuck"  # a kind of violation beside those of wrong answers, and a crash


@dataclass(frozen=True, slots=True)
class CaseOutcome:
    """What came of a case. `digest` is the whole run's; empty after a crash."""

    claim: str
    demanded: bool  # whether it was held to liveness
    violation: Violation | None
    virtual_us: int
    answered: int = 0
    offered: int = 0
    digest: str = ""
    reached: Mapping[str, int] = field(default_factory=dict)


def carry_out(case: Level) -> CaseOutcome:
    """Play it, settle it, and hold it to what its strategy claims."""
    setting = choose(case)
    claim = claim_of(setting)
    session = Session(setting)
    try:
        live = _play(session, setting)
    except Exception as error:  # whatever it is, a strategy or we have a bug, and that is what is hunted
        return CaseOutcome(
            claim.model, False, crashed(error, session.now), session.now, reached=dict(session.cluster.reached)
        )
    recovery = recovery_of(setting) if claim.model else None
    violation = claim.broken(session.judge.charges, live)
    if violation is None and recovery is not None:
        why = stuck(setting, recovery, session.judge.history.operations)
        violation = Violation(STUCK, why, case.duration_us) if why else None
    return CaseOutcome(
        claim=claim.model,
        demanded=recovery is not None,
        violation=violation,
        virtual_us=session.now,
        answered=session.judge.answered,
        offered=sum(map(len, session.service.arrivals.values())),
        digest=session.timeline.trace.digest,
        reached=dict(session.cluster.reached),
    )


def _play(session: Session, setting: Setting) -> int:
    """The shift and the quiet after it; how many answers had been charged before the end was judged."""
    script = script_of(setting, [move.line for move in moves_of(setting.level)])
    charged = 0

    async def main() -> None:
        nonlocal charged
        for at, move in script:
            await session.advance(at)
            session.operator.submit(move)
        await session.advance(session.duration)
        await Settling(session.timeline, session.nemesis, session.services).run()
        charged = len(session.judge.charges)
        for service in session.services:
            service.settle()

    async def hosted() -> None:
        try:
            await main()
        finally:
            session.close()

    run(session.timeline, hosted)
    return charged


# ── Liveness: once the faults are over a core is well, and from then on answers are demanded of it.
#
# After TigerBeetle's simulator: first safety under faults, then liveness, where some nodes are let go for good and the
# rest must make progress. What is demanded follows from the level alone, so any level can be looked at:
#
# 1. Recovery begins when the last fault that ends has ended, and the last move has taken effect.
# 2. A fault that does not end takes its nodes out of the core: a crash, or a node cut off (`n4 | *`). Where another one
#    does not end, or where an operator's hand is still on something (a fence, a freeze, a route), nothing is demanded.
# 3. Nor is it where the core is too small for the strategy (`needs`): a disk that was wiped may count for nothing yet,
#    and where members were changed all must be well, and were never so few that half of them were wiped.
# 4. A strategy that `regroups` leaves out whom it misses, and those who are left may have what nobody else has. So who
#    goes for good must have left it the time to be whole again.
# 5. After as long as the strategy says (`recovers_us`), each group that lives beside the core gets nine in ten
#    questions answered that it put to the core, and nine in ten updates; half of them, from a strategy that `divides`
#    what there is: when nearly all is gone, who has none left may refuse. A truthful no is an answer. Who is refused
#    asks the same node again, so all customers of a region may happen to sit at a node that is cut off: that is no
#    fault of the core's.

FEW = 8  # operations of a sort; fewer may all be unlucky
MOST_PERCENT, HALF_PERCENT = 90, 50  # so many of them must be answered
LEAST_US = 5 * SECOND_US  # a shorter time proves nothing


@dataclass(frozen=True, slots=True)
class Recovery:
    """From `at` on the core is well. `since` is from when on answers are demanded."""

    at: int
    since: int
    core: tuple[str, ...]


def recovery_of(setting: Setting) -> Recovery | None:
    """When answers are demanded, and of whom; None if they are not."""
    level, moves = setting.level, moves_of(setting.level)
    core = _core(level)
    if core is None or _held(moves):
        return None
    everybody = members(level)
    blank = len(wiped(level, moves)) if setting.strategy.rejoins else 0
    if blank and 2 * blank >= _fewest(len(everybody), moves):
        return None
    needs = setting.strategy.needs(setting.knobs, len(everybody)) + blank
    if any(move.row.appoints for move in moves):
        needs = max(needs, len(everybody))
    leaving = [fault.at for fault in level.faults if fault.for_us is None and FAULTS[fault.word].lasts]
    whole = max([0, *(_over(fault) for fault in level.faults if fault.for_us is not None), *map(_done, moves)])
    recovers_us = setting.strategy.recovers_us(setting.knobs)
    if setting.strategy.regroups and leaving and min(leaving) < whole + recovers_us:
        return None
    at = max([whole, *map(_over, level.faults)])
    since = at + recovers_us
    if len(core) < needs or since + LEAST_US > level.duration_us - max(level.timeout_us.values()):
        return None
    return Recovery(at, since, core)


def stuck(setting: Setting, recovery: Recovery, operations: Sequence[Operation]) -> str:
    """Who was hardly answered although the core was well, in one sentence; nothing if everybody was."""
    level = setting.level
    last = level.duration_us - max(level.timeout_us.values())
    least_percent = HALF_PERCENT if setting.strategy.divides else MOST_PERCENT
    asked = [op for op in operations if recovery.since <= op.at <= last and op.f != CAS and op.asked in recovery.core]
    for region in level.cluster.regions:
        if not {*region.nodes} & {*recovery.core}:
            continue
        own = [op for op in asked if op.group == region.name]
        for sort in (True, False):
            some = [op for op in own if (op.f in READS) == sort]
            answered = sum(_answered(op, level.duration_us) for op in some)
            if len(some) >= FEW and 100 * answered < least_percent * len(some):
                return _sentence(recovery, region.name, len(some), "questions" if sort else "updates", answered)
    return ""


def _fewest(count: int, moves: Sequence[Move]) -> int:
    """How few the members have been, of so many at first."""
    return min([count, *(len(move.args) for move in moves if move.row.repeats)])


def _sentence(recovery: Recovery, group: str, count: int, sort: str, answered: int) -> str:
    since, core = show_seconds(recovery.since), ", ".join(recovery.core)
    healed = show_seconds(recovery.at)
    return say(
        f"soak.starved-{sort}", group=group, count=count, core=core, since=since, answered=answered, healed=healed
    )


def _answered(op: Operation, until: int) -> bool:
    had_a_no = op.why == HELD  # every worker wants the same lock: that is no fault of those who keep it
    return (op.completion is Completion.OK or had_a_no) and op.ended is not None and op.ended <= until


def _core(level: Level) -> tuple[str, ...] | None:
    """Who is well at the end; None where that cannot be said."""
    gone: set[str] = set()  # only asked for membership
    for fault in level.faults:
        if fault.for_us is not None or not FAULTS[fault.word].lasts:
            continue
        nodes = _taken_out(fault)
        if not nodes or not {*nodes} <= {*members(level)}:
            return None
        gone |= {*nodes}
    return tuple(node for node in members(level) if node not in gone)


def _taken_out(fault: Fault) -> tuple[str, ...]:
    """The nodes that a fault without an end takes away whole; none, where it does something else."""
    if fault.word == "crash" and FAULTS[fault.word].target is Target.MACHINES:
        return tuple(fault.target.split())
    if fault.word == "cut" and fault.flap is None:
        here, bar, there = fault.target.partition(" | ")
        return (here,) if bar and there == "*" else ()
    return ()


def _over(fault: Fault) -> int:
    return fault.at + (fault.for_us or 0)


def _done(move: Move) -> int:
    assert move.at is not None, "moves of a case have their instants"
    return move.at + move.row.takes_us


def _held(moves: Sequence[Move]) -> bool:
    """Whether some move still keeps customers away at the end."""
    last = {(move.row.origin.name, move.args[0]): move for move in moves}
    return any((row := move.row).sets or (row.resets and not row.is_reset(move.args)) for move in last.values())


# ── What a run is judged by: the claim of its strategy at these knobs, on this object, under these faults and moves.
#
# Rules:
# 1. What a claim does not survive is the strategy's to say (`Strategy.voids`); a run that has some of it is only
#    required not to crash. A strategy that `rejoins` survives that less than half of its disks are wiped, each counted
#    once, and no majority of the voters that it is reconfigured to.
# 2. A retry without identity is another update to whoever gets it; nobody claims anything then.
# 3. What breaks a claim is in `chair/puzzle.py`.

WIPE, RETRY = "wipe", "retry"


def claim_of(setting: Setting) -> Claim:
    workload = workload_of(setting.level)
    why = _void(setting, workload)
    model = "" if why else setting.strategy.claim(setting.knobs, workload.sequential)
    return replace(claim_of_model(model, workload), why=why)


def _void(setting: Setting, workload: Workload) -> str:
    level, strategy = setting.level, setting.strategy
    if level.workload.retry and not level.workload.identity:
        return say("soak.no-identity")
    moves = moves_of(level)
    void = strategy.voids(setting.knobs, workload.sequential)
    spoiled = next((word for word in words_of(level, moves) if word in void), "")
    if spoiled:
        return say("soak.voided", title=strategy.title, spoiled=spoiled)
    blank = len(wiped(level, moves))
    shrunk = any(2 * blank > len(move.args) for move in moves if move.verb == "reconfigure")
    if strategy.rejoins and (2 * blank >= len(members(level)) or shrunk):
        return say("soak.wiped")
    models = {strategy.claim(knobs, workload.sequential) for knobs in _turned(setting, moves)}
    return say("soak.turned") if len(models) > 1 else ""


def words_of(level: Level, moves: tuple[Move, ...]) -> Iterator[str]:
    """Everything in a run that could void a claim, in the words of `Strategy.voids`."""
    if level.workload.retry:
        yield RETRY
    for fault in level.faults:
        yield fault.word
        if fault.option("disk", "") == WIPE:
            yield WIPE
    for move in moves:
        yield move.verb


def wiped(level: Level, moves: tuple[Move, ...]) -> list[str]:
    """Every disk that is wiped, as often as it is; `leader` is whoever it is then."""
    by_fault = [fault.target for fault in level.faults if fault.option("disk", "") == WIPE]
    return by_fault + [move.args[0] for move in moves if move.row.wipes]


def members(level: Level) -> tuple[str, ...]:
    """The nodes that run the strategy."""
    return tuple(node for node in level.cluster.nodes if node not in level.cluster.resource)


def _turned(setting: Setting, moves: tuple[Move, ...]) -> Iterator[dict[str, object]]:
    knobs: dict[str, object] = dict(setting.knobs)
    yield knobs
    for move in moves:
        if move.verb == "tune":
            name, text = move.args
            knobs = {**knobs, name: setting.strategy.knobs[name].parse(text)}
            yield knobs


def voids_of(level: Level) -> tuple[str, ...]:
    """What the claim of this level's strategy does not survive."""
    setting = choose(level)
    return setting.strategy.voids(setting.knobs, workload_of(level).sequential)


def wipes_left(level: Level) -> int:
    """How many disks may be wiped: less than half, where the strategy knows how to come back."""
    strategy = STRATEGIES[level.offers[0].strategy]
    count = len(members(level))
    return (count - 1) // 2 if strategy.rejoins else count


# ── A case: everything that decides a run of the soak. It is a level with one play, so it can be read, played and kept.
#
# The moves of a case are those of its first play; its strategy is its only offer.

PLAY = "soak"


def moves_of(level: Level) -> tuple[Move, ...]:
    return tuple(parse_timed(text) for play in level.plays[:1] for text in play.moves)


def with_moves(level: Level, moves: Sequence[Move]) -> Level:
    """The case with other moves, which its rules then allow."""
    timed = sorted(moves, key=lambda move: move.at or 0)
    play = Play(PLAY, moves=tuple(move.line for move in timed))
    verbs = tuple(dict.fromkeys(move.verb for move in timed))
    knobs = tuple(dict.fromkeys(move.args[0] for move in timed if move.verb == "tune"))
    return replace(level, plays=(play,), moves=replace(level.moves, allow=verbs, knobs=knobs))

"""Plays an outlook: the moves so far, perhaps one more, and the assumed clean-up, on the known night.

It is an ordinary run from 0:00, and needs no copy of the live one. Its level has no unannounced future, so the result
can't give a coming surprise away.

`outlook_steps` takes an `OutlookQuery` and is a generator: each `next` plays a little more, and the `Outlook` is its
return value. The caller can abandon it at any step, as it does when the player selects another move.
"""

from __future__ import annotations

from collections.abc import Generator
from contextlib import closing
from dataclasses import dataclass, replace
from decimal import Decimal

from capgame.analyses.outlook.clean_up import clean_up_steps
from capgame.game.config import RunConfig
from capgame.game.operator.console import MoveRecord
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.levels.known_night import KnownNight, known_night
from capgame.levels.level import Level
from capgame.moves import Move
from capgame.moves.attention import UNLIMITED_ATTENTION
from capgame.moves.plan import TimedMove
from capgame.sim.stepped import run_stepped
from capgame.values.units import SECOND_US

STEP_US = SECOND_US  # between two chances to interrupt the run
# After a move: when a replaced leader has heard of its successor, and when an election is over.
LEADER_COUNT_DELAYS_US = (SECOND_US // 2, 3 * SECOND_US)


@dataclass(frozen=True, slots=True)
class OutlookQuery:
    """A moment of a run, and the move that the player is considering there."""

    config: RunConfig
    moves: tuple[TimedMove, ...]  # those that were accepted
    now: int
    seen_us: int = 0  # how far an earlier attempt has shown the night
    move: Move | None = None

    @classmethod
    def of(cls, session: Session, move: Move | None = None, seen_us: int = 0) -> OutlookQuery:
        """Return the query for the present moment of a session."""
        moves = tuple((record.at, record.move) for record in session.operator.records if record.accepted)
        return cls(session.config, moves, session.now, seen_us, move)


@dataclass(frozen=True, slots=True)
class ProductOutlook:
    """What one product has spent by the end."""

    failed: Decimal  # of the uptime budget
    charged: Decimal  # of the correctness budget
    charges: tuple[tuple[str, Decimal], ...]  # each pair of a kind and a price that occurs
    broken: tuple[str, ...]  # the names of the broken contracts


@dataclass(frozen=True, slots=True)
class Outlook:
    """How the night would end, and what had to be assumed to say so."""

    products: tuple[ProductOutlook, ...]  # in the level's order
    clean_up: tuple[TimedMove, ...] = ()  # the moves that it assumes
    is_estimate: bool = False  # the player's knowledge of the faults or the crowds has gaps
    has_open_end: bool = False  # a fault has no announced end, so it is assumed to last
    assumes_steady_crowds: bool = False  # no crowd is forecast, so all are assumed to stay as they are
    failure: str = ""  # why the considered move is refused or fails
    splits: bool = False  # just after that move, several nodes act as leaders; see `_has_several_leaders`


def outlook_steps(query: OutlookQuery) -> Generator[None, None, Outlook]:
    """Play the run and return its outlook. Yield often, so that the caller can do something else or give up."""
    tonight = query.config.level
    # In the playground the player wrote the script, and owes nobody a clean-up.
    is_playground = tonight.moves.budget == UNLIMITED_ATTENTION
    night = KnownNight(tonight) if is_playground else known_night(tonight, query.now, query.seen_us)
    with closing(Session(_on_night(query.config, night.level), traced=False)) as session:
        session.operator.extend(_console_config(query.config))
        records = session.operator.records
        for at, move in query.moves:
            yield from _advance(session, at)
            session.operator.submit(move)
        yield from _advance(session, query.now)
        considered = _ConsideredMove(session, query.move)
        first_clean_up = len(records)  # the records before this index are the player's

        if not is_playground:
            for at in clean_up_steps(session, query.now):
                yield from considered.advance(at)
        yield from considered.advance(session.duration)
        for until in session.settle_steps():
            run_stepped(session.timeline.advance(until))
            yield

        return Outlook(
            products=tuple(map(_product_outlook, session.services)),
            clean_up=tuple((record.at, record.move) for record in records[first_clean_up:] if record.done),
            is_estimate=night.is_estimate,
            has_open_end=night.has_open_end,
            assumes_steady_crowds=night.assumes_steady_crowds,
            failure=considered.failure,
            splits=considered.splits,
        )


class _ConsideredMove:
    """Submits the considered move, if there is one, and notes whether it fails or leaves several leaders."""

    def __init__(self, session: Session, move: Move | None) -> None:
        self._session = session
        self._refusal = ""
        self._record: MoveRecord | None = None
        self._count_times: list[int] = []
        self.splits = False
        if move is None:
            return
        response = session.operator.submit(move)
        if response.accepted:
            self._record = session.operator.records[-1]
            self._count_times = [min(self._record.due + delay, session.duration) for delay in LEADER_COUNT_DELAYS_US]
        else:
            self._refusal = response.why

    @property
    def failure(self) -> str:
        """Why the move was refused or has failed; empty if neither."""
        return self._record.why if self._record else self._refusal

    def advance(self, until: int) -> Generator[None, None, None]:
        """Advance the session to `until`. Stop on the way, shortly after the move, to look for several leaders."""
        session = self._session
        for at in self._count_times:
            if session.now < at <= until:
                yield from _advance(session, at)
                self.splits |= any(map(_has_several_leaders, session.services))
        yield from _advance(session, until)


def _advance(session: Session, until: int) -> Generator[None, None, None]:
    """Advance the session to `until`, and yield after each `STEP_US` and at the end."""
    for at in (*range(session.now + STEP_US, until, STEP_US), until):
        run_stepped(session.advance(at))
        yield


def _console_config(config: RunConfig) -> RunConfig:
    """Return tonight's configuration with a console that is open from 0:00, instead of from the first page.

    The outlook's console needs tonight's level to accept the same moves: the known night may hide nothing, and would
    then refuse a probe. But tonight's first page may still be to come, and the outlook must not depend on its time.
    """
    rules = replace(config.level.moves, from_page=False)
    return replace(config, level=replace(config.level, moves=rules))


def _on_night(config: RunConfig, night: Level) -> RunConfig:
    """Return the configuration with `night` as its level, and with that night's faults and crowds in each product."""
    products = []
    for product in config.products:
        cluster = replace(product.level.cluster, regions=night.cluster.regions)
        level = replace(product.level, faults=night.faults, cluster=cluster)
        products.append(replace(product, level=level))
    return replace(config, level=night, products=tuple(products))


def _has_several_leaders(service: Service) -> bool:
    """Return whether more than one node believes that it leads, and is up and neither fenced nor frozen."""
    if service.config.strategy.leaderless:
        return False
    leaders = [service.cluster.machines[name] for name, status in service.statuses().items() if status.leads]
    return sum(machine.up and not (machine.fenced or machine.frozen) for machine in leaders) > 1


def _product_outlook(service: Service) -> ProductOutlook:
    tally = service.judge.meters.tally
    return ProductOutlook(
        failed=tally.uptime.spent,
        charged=tally.truth.spent,
        charges=tuple(sorted({(charge.anomaly.kind, charge.price) for charge in service.judge.charges})),
        broken=tuple(name for name, kept in tally.contracts.items() if not kept),
    )

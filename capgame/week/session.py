"""The session and operator that a week uses for all its nights."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from capgame.game.config import configure_run
from capgame.game.events import Event, NodeBooted, Notice
from capgame.game.operator.console import TOO_SOON, MoveRecord, Operator
from capgame.game.scoring.budgets import Tally
from capgame.game.session import Session
from capgame.levels.paging import PageCall
from capgame.sim.clients import RequestClients
from capgame.sim.moves import Move, MoveKind
from capgame.sim.moves.parser import parse_immediate_move
from capgame.sim.moves.verbs import Verb
from capgame.sim.nemesis.kinds import FaultKind
from capgame.sim.nemesis.runner import ActiveFault
from capgame.sim.workloads.register import RegisterWorkload
from capgame.values.units import SECOND_US
from capgame.week.editions import Edition, edition_of, strip_edition
from capgame.week.troubles import NIGHT_US, ORDERS, PROFILES, base_level, week_level

RECENT_ORDERS = 50  # customers read only the latest orders


class NightOperator(Operator):
    """An operator that accepts moves only from each night's first page, and reports completed moves to the night."""

    opens_at = 0
    boot_us = 0  # how long a restarted machine replays its log tonight
    on_done: Callable[[Move], None]

    def duration_us(self, verb: Verb) -> int:
        """Return how long a move takes. A restart includes the log replay, and is rounded to the nearest second."""
        if verb.name != MoveKind.RESTART:
            return verb.takes_us
        return round((verb.takes_us + self.boot_us) / SECOND_US) * SECOND_US

    def too_soon(self, now: int) -> str:  # noqa: ARG002 (a screen counts from dusk)
        return "" if self._timeline.now >= self.opens_at else TOO_SOON

    def _take_effect(self, record: MoveRecord) -> None:
        super()._take_effect(record)
        if record.done:
            self.on_done(record.move)


class WeekSession(Session):
    """A session that spans the week. `duration` and `level` are the current night's; both products share `tally`."""

    is_replayable = False  # a night also depends on the nights before it
    operator: NightOperator

    def __init__(self, seed: str, *, watched: bool) -> None:
        self.edition: Edition = edition_of(seed)
        self.boots: dict[int, str] = {}  # the node that began replaying its log at each time
        # Times of scheduled automatic events, each of which may add a page.
        self.automatic_event_times: list[int] = []
        self._is_lossy = False
        level = week_level(strip_edition(seed), self.edition.budgets)
        super().__init__(configure_run(level, seed=strip_edition(seed)), traced=False, watched=watched)
        self.orders = self.services[ORDERS]
        self.profiles = self.services[PROFILES]
        assert isinstance(self.orders.judge.workload, RegisterWorkload)
        self.orders.judge.workload.recent = RECENT_ORDERS
        self.lag_us = self.level.cluster.lag_us  # the same dict that the primary reads, so updates take effect
        meters = [service.judge.meters for service in self.services]
        self.tally = Tally.begin(
            self.orders.level.score, meters[0].tally.uptime.offered + meters[1].tally.uptime.offered
        )
        for meter in meters:
            meter.tally = self.tally
        # Supplies the lines that are appended to a page.
        self.extra_page_lines: Callable[[PageCall], tuple[str, ...]] = lambda _: ()

    def _create_operator(self) -> NightOperator:
        return NightOperator(self.config, self.services, self.nemesis, self._on_move_finished)

    @property
    def primary(self) -> str:
        """The primary of the newest epoch. A deposed one that reboots briefly believes that it still leads."""
        leaderships = self.orders.cluster.leaderships
        return (
            max(leaderships, key=lambda leadership: leadership.epoch).node
            if leaderships
            else self.orders.config.first_leader
        )

    def apply_free_move(self, move: str) -> bool:
        """Apply a move immediately and at no cost, for automation or the day shift. Return whether it worked."""
        return self.operator.effects.carry_out(parse_immediate_move(move)) is None

    def open_night(self, *, more: int, fog: bool) -> None:
        """Reset the session for a new night, with `more` attention than usual."""
        base = base_level(self.edition.budgets)
        moves = replace(base.moves, budget=base.moves.budget + more)
        cluster = replace(base.cluster, fog=fog, lag_us=self.lag_us)
        self._begin_shift(replace(base, cluster=cluster, moves=moves, duration_us=self.now + NIGHT_US))
        self.automatic_event_times.clear()
        for service in self.services:
            for clients in service.clients.values():
                assert isinstance(clients, RequestClients), "a week has no lock workers"
                clients.spread()  # clients that left a dead machine would otherwise never return

    def set_internet(self, *, lossy: bool) -> None:
        """Turn packet loss between customers and the other region on or off. This is permanent, not a fault."""
        network = self.orders.cluster.network
        loss = {"loss_ppm": self.edition.internet_loss_ppm}
        if self.edition.internet_loss_ppm and lossy != self._is_lossy:
            us, eu = self.level.cluster.regions
            links = [(f"c:{region.name}", name) for region, other in ((us, eu), (eu, us)) for name in other.nodes]
            (network.impair if lossy else network.calm)([*links, *(link[::-1] for link in links)], loss)
            self._is_lossy = lossy

    def _fault_end_event(self, active: ActiveFault, *, still_cut: bool) -> Event:
        """Report the end of a log replay as a finished restart, although it is implemented as a pause."""
        booted = active.fault.word == FaultKind.PAUSE and self.boots.get(active.began) == active.target
        if booted:
            return NodeBooted(self.now, active.target)
        return super()._fault_end_event(active, still_cut=still_cut)

    def close_night(self) -> None:
        """Lift the fog and remove the replication lag."""
        self._lift_fog()
        self.lag_us.clear()

    def page_events(self, page: PageCall) -> tuple[Event, ...]:
        return tuple(Notice(page.at, "fault", text) for text in (*page.says, *self.extra_page_lines(page)))

    def close(self) -> None:
        """Do nothing. A screen calls this after each night, but the week continues."""

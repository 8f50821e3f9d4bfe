"""The account of a week's last night, for both products. Every rerun starts from that night's dusk.

1. The faults of one origin are one cause. The pause after a `restart` is none: it comes and goes with the move.
2. A rerun without the loan has right clocks but keeps the attention, so that the other moves are still accepted.
3. A kit only ends troubles, so it is no suspect and every rerun uses it.
4. A debt that was not called in is not called in a rerun either.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import partial

from capgame.analyses.account.budget import PlannedReruns
from capgame.analyses.account.causes import Cause, Causes, FaultCause, MoveCause
from capgame.analyses.account.comparison import RerunHarms
from capgame.analyses.account.harms import read_harms
from capgame.analyses.account.investigation import Investigation
from capgame.analyses.account.items import Account, Basis, Item
from capgame.analyses.account.nights import clean_up_hooks
from capgame.analyses.account.obstacles import Trouble
from capgame.analyses.account.reasons import Blocked
from capgame.analyses.account.recording import Recording
from capgame.analyses.reruns.forking import run_on_copy
from capgame.analyses.reruns.rerun import Rerun
from capgame.analyses.reruns.steps import Steps
from capgame.checkers.contracts import NO_LOST_WRITES
from capgame.game.script import SessionHook
from capgame.game.session import Session
from capgame.i18n import join_names, join_sentences, tr
from capgame.sim.moves import Move
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.runner import ActiveFault, Nemesis
from capgame.views.account.items import ItemView, item_views
from capgame.week.counterfactuals import replay_to_last_dusk
from capgame.week.fault_origins import Origin, SideEffect
from capgame.week.lifecycle import USE_KIT_PREFIX, NightResult, Week
from capgame.week.narration import describe_called_debt
from capgame.week.night import BORROW, NightMoves
from capgame.week.troubles import NIGHT_US, base_level, dusk_us

Origins = Mapping[Fault, Origin]


@dataclass(frozen=True, slots=True)
class NightAccount:
    account: Account
    night: NightResult
    origins: Origins


class _WeekNight:
    """A week's night as the account's `Night`. `origins` is known once it has been recorded."""

    def __init__(self, at_dusk: Week, night: NightResult) -> None:
        self._at_dusk = at_dusk
        self._night = night
        self.origins: Origins = {}

    def record(self) -> Steps[Recording]:
        played = self._at_dusk.copy()
        yield None
        recording = Recording(played.session, _shift(self._night))
        samples = [(at, recording.sample) for at in recording.sample_times]
        _play(played, self._night.moves, samples, recording.shift.stop)
        played.end_night()
        if self._night.cost.split:  # even one such order ends the week, so it must rank first and never be pooled
            played.session.tally.contracts[NO_LOST_WRITES] = False
        self.origins = played.tonight.faults.origins
        recording.faults = _one_fault_per_origin(played.session.nemesis, self.origins)
        return recording

    def start_reruns(self, reruns: PlannedReruns, events: int) -> None:
        """Do nothing; a week's reruns are played one at a time."""

    def rerun(self, without: Causes, until_us: int) -> RerunHarms:
        return run_on_copy(self._at_dusk, partial(_rerun, self._night, self.origins, without, until_us))


def measure_night(seed: str, results: tuple[NightResult, ...]) -> Steps[NightAccount]:
    """Return the account of the last of these nights."""
    night = _WeekNight(replay_to_last_dusk(seed, results), results[-1])
    recording = yield from night.record()
    account = yield from Investigation(night, recording).steps()
    return NightAccount(account, results[-1], night.origins)


def night_item_views(measured: NightAccount) -> tuple[ItemView, ...]:
    """Word the items. Times count from dusk."""
    items = tuple(_with_loan_as_move(item, measured.origins) for item in measured.account.items)
    views = item_views(replace(measured.account, items=items), base_level())
    return tuple(_in_terms_of_week(view, measured) for view in views)


def _shift(night: NightResult) -> range:
    """Return the night's span on the session's clock."""
    dusk = dusk_us(night.day)
    return range(dusk, dusk + NIGHT_US)


def _play(week: Week, moves: NightMoves, hooks: Iterable[tuple[int, SessionHook]], until_us: int) -> None:
    """Play from dusk. The moves' times count from there, and the others are on the session's clock."""

    def submit(text: str, _session: Session) -> None:
        week.submit(text)

    submissions = [(dusk_us(week.day) + at, partial(submit, text)) for at, text in moves]
    Rerun(week.session, hooks=[*submissions, *hooks]).advance(until_us)


def _rerun(night: NightResult, origins: Origins, without: Causes, until_us: int, week: Week) -> RerunHarms:
    """Play the night again on a `week` at dusk, `without` some causes, and return its harms up to `until_us`."""
    left_out = [origins[cause.fault] for cause in without if isinstance(cause, FaultCause)]
    if night.called_debt is None:
        left_out.append(SideEffect.DEBT)
    week.tonight.faults.leave_out(left_out)
    shift = _shift(night)
    moves = tuple(_remaining_moves(night.moves, without))
    _play(week, moves, clean_up_hooks(without), min(until_us, shift.stop))
    if until_us > shift.stop:
        week.end_night()
    return RerunHarms.of(read_harms(week.session, shift), until_us, week.session.timeline.events)


def _remaining_moves(moves: NightMoves, without: Causes) -> Iterator[tuple[int, str]]:
    """Yield the night's moves except those among the causes in `without`. The loan and kits always stay."""
    dropped = [cause.index for cause in without if isinstance(cause, MoveCause)]
    index = 0  # among the operator's records, which have neither the loan nor kits
    for at, text in moves:
        if text == BORROW or text.startswith(USE_KIT_PREFIX):
            yield at, text
            continue
        if index not in dropped:
            yield at, text
        index += 1


def _one_fault_per_origin(nemesis: Nemesis, origins: Origins) -> list[ActiveFault]:
    """Return each origin's first fault of tonight, lasting until its last one ended."""
    merged: dict[Origin, ActiveFault] = {}
    for active in nemesis.begun:
        origin = origins.get(active.fault)
        if origin is None or origin is SideEffect.BOOT:
            continue
        first = merged.setdefault(origin, replace(active))
        if first.ended is None or active.ended is None:
            first.ended = None
        else:
            first.ended = max(first.ended, active.ended)
    return list(merged.values())


def _comes_from(cause: Cause, origin: Origin, origins: Origins) -> bool:
    return isinstance(cause, FaultCause) and origins[cause.fault] == origin


def _with_loan_as_move(item: Item, origins: Origins) -> Item:
    """Return the item with the `borrow` move as its cause in place of each fault that the loan brought."""

    def rename(cause: Cause) -> Cause:
        if _comes_from(cause, SideEffect.LOAN, origins):
            return MoveCause(cause.at_us, cause.until_us, Move(BORROW, ()), index=-1)  # it has no record
        return cause

    return replace(item, alternatives=tuple(tuple(map(rename, causes)) for causes in item.alternatives))


def _in_terms_of_week(view: ItemView, measured: NightAccount) -> ItemView:
    """Reword an item for a week: mention earlier nights, booting nodes and a called debt."""
    item = view.item
    if item.basis is Basis.STRATEGY:  # it may as well come from what earlier nights left behind
        view = replace(view, cause=tr("week.account.without-tonight"))
    if nodes := _booting_nodes(item, measured.origins):
        view = replace(view, why=tr("week.account.booting", nodes=join_names(nodes), count=len(nodes)))
    if any(_comes_from(cause, SideEffect.DEBT, measured.origins) for cause in item.causes):
        view = replace(view, why=join_sentences(describe_called_debt(measured.night), view.why))
    return view


def _booting_nodes(item: Item, origins: Origins) -> list[str]:
    """Return the nodes that the item's reason would call paused, although they were replaying their logs."""
    reason = item.reason
    if not isinstance(reason, Blocked):
        return []
    boots = [fault for fault, origin in origins.items() if origin is SideEffect.BOOT]
    restarted = [boot.target for boot in boots if boot.at <= item.median_us]
    return [node for node, trouble in reason.obstacle.troubles if trouble is Trouble.PAUSED and node in restarted]

"""Collects every replica's final copy for the judge: its answers to the final reads, or else what it stores."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, NamedTuple

from capgame.checkers.final_state import FinalValues
from capgame.checkers.history.operation import Operation
from capgame.errors import SimulationError
from capgame.game.ledger.discards import find_unreplaced
from capgame.game.ledger.earlier import EarlierHarms
from capgame.game.ledger.records import Copies, build_records
from capgame.game.replica_reports import ReplicaProbe
from capgame.game.stored_answers import StoredAnswers
from capgame.i18n import tr
from capgame.runtime.user_errors import print_notice
from capgame.values.sequential import State

if TYPE_CHECKING:
    from capgame.game.forks import HeldUpdates
    from capgame.game.service_state import ServiceState


class KeyCopies(NamedTuple):
    """One key's part of `Copies`."""

    values: Mapping[str, State]
    may_lag: tuple[str, ...] = ()
    unreadable: tuple[str, ...] = ()


def check_final_state(service: ServiceState, forked: HeldUpdates, earlier: EarlierHarms) -> None:
    """Collect the replicas' final values, and have the judge close the ledger on them.

    Call this after the settle phase, while the fences are still lifted. Print a notice if a key is unreadable or the
    strategy's report is contradicted. Raise SimulationError if a value has the wrong type.
    """
    promotions = [(takeover.at, takeover.node) for takeover in service.cluster.takeovers]
    offer, probe = service.config.offer.name, ReplicaProbe(service)
    try:
        copies = FinalCopies(service, probe).collect(forked, earlier)
        records = build_records(service.workload.reader, service.judge.history.operations, copies, promotions)
        service.judge.close(records, promotions, probe.recovery())
    except (TypeError, ValueError) as error:  # a user's strategy may answer with values of another data type
        message = tr("api.unreadable-final-state", offer=offer, kind=service.workload.id, why=error)
        raise SimulationError(message) from error
    if not all(copies.values.values()):
        print_notice(tr("judge.unreadable", offer=offer))
    if records.contradicted:
        print_notice(tr("ledger.report-contradicted", offer=offer, key=records.contradicted))


class FinalCopies:
    def __init__(self, service: ServiceState, probe: ReplicaProbe) -> None:
        self._service, self._probe, self._names = service, probe, service.cluster.copies
        is_valid = service.workload.sequential.is_read_result
        self._answers = service.workload.reader.split(
            {
                key: {node: values[node] for node in sorted(values) if is_valid(values[node])}
                for key, values in service.final_values.items()
            }
        )
        self._has_leaders, self._lacks_leader = bool(service.cluster.leaderships), service.lacks_leader
        self._is_down = self._has_leaders and self._lacks_leader
        answering = set() if self._is_down else set[str]().union(*self._answers.values())
        self._responders = {name: service.responders.get(name, name) for name in self._names if name in answering}
        self._answers = StoredAnswers(service, probe, self._responders).complete(self._answers)
        # A node that forwards reads to a leader speaks for that leader's side.
        followers = service.followers()
        self._followers = {name for name in followers if self._responders.get(name, name) in followers}
        partial = (name for name, node in probe.nodes.items() if not node.keeps_every_key)
        self._may_lag = {*followers, *service.removed_nodes(), *partial}
        dispensable = set(self._names) if self._has_leaders else self._may_lag
        self._outside = dispensable - answering if answering else set()

    def collect(self, forked: HeldUpdates, earlier: EarlierHarms) -> Copies:
        """Return the replicas' final values, with the strategy's reports if the values alone leave any doubt."""
        reader = self._service.workload.reader
        completed = {
            key: self._complete(key, answers)
            for key, answers in self._answers.items()
            if self._is_down or len(answers) < len(self._names)
        }
        values = {**self._answers, **{key: copies.values for key, copies in completed.items()}}
        differ = any(len({*by_node.values()}) > 1 for by_node in values.values())
        may_have_discarded = self._probe.may_have_discarded
        unreplaced = self._unreplaced_writes(values)
        in_doubt = differ or may_have_discarded or unreplaced or forked or self._outside or not reader.overwrites
        return Copies(
            values,
            self._probe.reports(values, self._responders) if in_doubt else {},
            may_have_discarded=may_have_discarded,
            unreplaced=unreplaced,
            followers=self._followers,
            fenced=set(self._service.lifted_fences),
            outside=self._outside,
            may_lag={key: copies.may_lag for key, copies in completed.items() if copies.may_lag},
            unreadable={key: copies.unreadable for key, copies in completed.items() if copies.unreadable},
            forked=forked,
            earlier=earlier,
        )

    def _unreplaced_writes(self, values: FinalValues) -> list[Operation]:
        """Return the acknowledged writes that no final value has replaced, if a lost disk may have taken them."""
        workload = self._service.workload
        if workload.write_order is None or self._has_leaders or not self._probe.has_restarted:
            return []
        unreplaced = []
        for key, writes in workload.reader.updates_by_key(self._service.judge.history.operations).items():
            if finals := values.get(key):
                unreplaced += find_unreplaced(workload.write_order, writes, finals.values())
        return unreplaced

    def _complete(self, key: str, answers: Mapping[str, State]) -> KeyCopies:
        """Return the key's copies: the `answers` to the final reads, and what the nodes that gave none store."""
        silent = [name for name in self._probe.nodes if name not in answers]
        stored = {name: value for name in silent if (value := self._probe.value(name, key)) is not None}
        known = {**answers, **stored}
        if self._lacks_leader or not answers:  # without a leader, an answer speaks only for one copy
            salvaged = self._salvage(key, known)
            if salvaged is not None:
                return salvaged
        if not answers and len(stored) < len(self._names):
            return KeyCopies({}, unreadable=self._names)
        values = dict(sorted(known.items()))
        if self._is_down or (self._has_leaders and not answers):
            return KeyCopies(values, may_lag=self._names)
        must_agree = [name for name in silent if name not in self._may_lag and self._probe.nodes[name].leaderless]
        may_lag = tuple(name for name in stored if name in self._may_lag)
        unreadable = tuple(name for name in must_agree if name not in stored)
        return KeyCopies(values, may_lag, unreadable)

    def _salvage(self, key: str, shown: Mapping[str, State]) -> KeyCopies | None:
        """Return the key's copies as the disks have them, or None if a disk is unreadable.

        Also return None if `shown` copies that must agree differ. Disks can't stand in for those, because disks are
        allowed to differ in uncommitted updates.
        """
        disks = self._probe.values(key, salvage=True)
        binding = [value for name, value in shown.items() if name not in self._may_lag and not self._has_leaders]
        if len(disks) < len(self._names) or self._service.workload.reader.differ(binding):
            return None
        is_unchecked = self._service.config.strategy.leaderless and not shown
        return KeyCopies(disks, tuple(name for name in disks if name in self._may_lag or not is_unchecked))

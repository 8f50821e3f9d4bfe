"""Fills two gaps of the final reads from the replicas' stored copies, since further reads would change the digest.

- The final reads ask only for the keys that requests name, and so miss an account that only receives transfers.
- If a quorum strategy never repairs its replicas, each read shows only the replicas that happened to reply first. The
  answers may then agree although another read would differ.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from capgame.checkers.final_state import FinalValues
from capgame.game.replica_reports import ReplicaProbe
from capgame.values.sequential import State

if TYPE_CHECKING:
    from capgame.game.service_state import ServiceState


class StoredAnswers:
    """Works out what the nodes would answer. `responders` maps each node that answers to the one that it asks."""

    def __init__(self, service: ServiceState, probe: ReplicaProbe, responders: Mapping[str, str]) -> None:
        self._reader = service.workload.reader
        self._operations = service.judge.history.operations
        self._probe = probe
        self._responders = responders

    def complete(self, answers: FinalValues) -> FinalValues:
        """Return the answers to the final reads, with the gaps filled as far as the stored copies allow."""
        return {**answers, **self._hidden_differences(answers), **self._unread_keys(answers)}

    def _hidden_differences(self, answers: FinalValues) -> FinalValues:
        if not self._probe.inspector.never_repairs:
            return {}
        differing = {}
        for key in answers:
            values = self._values(key)
            if None not in values.values() and self._reader.differ(values.values()):
                differing[key] = values
        return differing

    def _unread_keys(self, answers: FinalValues) -> FinalValues:
        """Leave out a key whose copies prove nothing. The ledger then calls its counts estimates."""
        keys = [key for key in self._reader.updates_by_key(self._operations) if key not in answers]
        inspector = self._probe.inspector
        if not keys or inspector.polls_copies or not self._copies_explain(answers):
            return {}
        unread = {}
        for key in keys:
            values = self._values(key)
            if None in values.values():
                continue
            # A read might repair the copies of a user's strategy, or choose among them.
            if inspector.shows_all_data or not self._reader.differ(values.values()):
                unread[key] = values
        return unread

    def _copies_explain(self, answers: FinalValues) -> bool:
        """Return whether the keys that were read have copies like their answers. A subclass may keep data elsewhere."""
        for key, by_node in answers.items():
            copies = self._values(key).values()
            if by_node and copies and not any(answer in copies for answer in by_node.values()):
                return False
        return True

    def _values(self, key: str) -> dict[str, State]:
        return {name: self._probe.settled_value(responder, key) for name, responder in self._responders.items()}

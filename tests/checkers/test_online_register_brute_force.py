"""The live referee and the plain search agree on random histories, charge for charge."""

from __future__ import annotations

from collections import Counter

import pytest
from sampling import seeds

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import NEVER
from capgame.checkers.registers.linearizable import RegisterChecker, check_register
from capgame.checkers.registers.zones import KeyZones
from capgame.checkers.verdict import Verdict
from capgame.history.operation import Completion
from capgame.history.recorded import RecordedHistory
from tests.checkers import plain_search as search
from tests.checkers.random_store import run

RUNS = pytest.mark.parametrize("numbers", seeds(600, 5_000))


def differences(referee, numbers):
    """Seeds on which this referee and the search charge differently."""
    stores = ((seed, run(seed, referee)) for seed in numbers)
    return (seed for seed, store in stores if _charged(store) != search.blame(store.history.operations))


def _charged(store):
    return [anomaly.operations[0] for anomaly in store.charged]


@RUNS
def test_live_and_search_charge_the_same_operations(numbers):
    assert not list(differences(RegisterChecker, numbers))


@RUNS
def test_the_same_judgement_is_reached_afterwards(numbers):
    for seed in numbers:
        store = run(seed)
        assert (
            list(check_register(RecordedHistory(store.history.operations), CheckBudget()).anomalies) == store.charged
        ), seed


def test_the_random_histories_are_worth_judging():
    stores = [run(seed) for seed in range(1_000)]
    verdicts = Counter(search.check(store.history.operations) for store in stores)
    kinds = Counter(anomaly.kind for store in stores for anomaly in store.charged)
    assert min(verdicts[Verdict.VALID], verdicts[Verdict.INVALID]) >= 100, verdicts
    assert all(
        kinds[kind] >= 10 for kind in (AnomalyKind.PHANTOM_READ, AnomalyKind.STALE_READ, AnomalyKind.NEW_OLD_INVERSION)
    ), kinds


class Twin(RegisterChecker):
    """A referee that lacks one part of the argument, in its stories or in itself."""

    KeyZones = KeyZones

    def _zones(self, key):
        return self._keys.setdefault(key, self.KeyZones(self._initial))


class BlindToBackwardZones(Twin):
    class KeyZones(KeyZones):
        def newer(self, zone, called):
            return (rival for rival in super().newer(zone, called) if rival.first_return < rival.last_call)


class BlindToForwardZones(Twin):
    class KeyZones(KeyZones):
        def newer(self, zone, called):
            return (rival for rival in super().newer(zone, called) if rival.first_return > rival.last_call)


class ForgetsReads(Twin):
    """No accepted read moves its value's zone."""

    class KeyZones(KeyZones):
        def fits(self, zone, read):
            before = zone.last_call, zone.last
            fits = super().fits(zone, read)
            zone.last_call, zone.last = before
            return fits


class BindsIndeterminateWrites(Twin):
    """Takes a write for done when its client gives up on it."""

    def complete(self, op):
        zone = self._zones(op.key).values.get(op.value)
        if op.f == "write" and op.completion is Completion.INFO and zone.first_return == NEVER:
            self._zones(op.key).appear(zone, op)
        return super().complete(op)


class BelievesFailedWrites(Twin):
    """A failed write may be read for all it knows."""

    def complete(self, op):
        return None if op.f == "write" and op.completion is Completion.FAIL else super().complete(op)


@pytest.mark.parametrize("twin", Twin.__subclasses__())
def test_a_referee_that_lacks_a_part_of_the_argument_is_caught(twin):
    assert any(differences(twin, range(1_000)))
    assert not any(differences(Twin, range(50)))

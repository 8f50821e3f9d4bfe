"""The online register checker and the brute-force search charge the same operations on random histories."""

from __future__ import annotations

from collections import Counter

import pytest

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import NEVER
from capgame.checkers.history.operation import Completion
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.registers.linearizable import RegisterChecker, check_register
from capgame.checkers.registers.zones import KeyZones
from capgame.checkers.verdict import Verdict
from tests.checkers import plain_search as search
from tests.checkers.random_store import run
from tests.support.sampling import seeds

RUNS = pytest.mark.parametrize("numbers", seeds(600, 5_000))


def differences(referee, numbers):
    """Yield the seeds on which this checker and the search disagree."""
    stores = ((seed, run(seed, referee)) for seed in numbers)
    return (seed for seed, store in stores if _charged(store) != search.blame(store.history.operations))


def _charged(store):
    return [anomaly.operations[0] for anomaly in store.charged]


@RUNS
@pytest.mark.slow
def test_online_check_and_brute_force_charge_the_same_operations(numbers):
    assert not list(differences(RegisterChecker, numbers))


@pytest.mark.slow
@RUNS
def test_online_and_offline_checks_charge_the_same_operations(numbers):
    for seed in numbers:
        store = run(seed)
        assert (
            list(check_register(RecordedHistory(store.history.operations), CheckBudget()).anomalies) == store.charged
        ), seed


@pytest.mark.slow
def test_random_histories_include_both_verdicts_and_every_register_anomaly():
    stores = [run(seed) for seed in range(1_000)]
    verdicts = Counter(search.check(store.history.operations) for store in stores)
    kinds = Counter(anomaly.kind for store in stores for anomaly in store.charged)
    assert min(verdicts[Verdict.VALID], verdicts[Verdict.INVALID]) >= 100, verdicts
    assert all(
        kinds[kind] >= 10 for kind in (AnomalyKind.PHANTOM_READ, AnomalyKind.STALE_READ, AnomalyKind.NEW_OLD_INVERSION)
    ), kinds


class BrokenChecker(RegisterChecker):
    """A checker whose subclasses each remove one rule."""

    KeyZones = KeyZones

    def _zones(self, key):
        return self._keys.setdefault(key, self.KeyZones(self._initial))


class BlindToBackwardZones(BrokenChecker):
    class KeyZones(KeyZones):
        def newer(self, zone, called):
            return (rival for rival in super().newer(zone, called) if rival.first_return < rival.last_call)


class BlindToForwardZones(BrokenChecker):
    class KeyZones(KeyZones):
        def newer(self, zone, called):
            return (rival for rival in super().newer(zone, called) if rival.first_return > rival.last_call)


class ForgetsReads(BrokenChecker):
    """No accepted read moves its value's zone."""

    class KeyZones(KeyZones):
        def fits(self, zone, read):
            before = zone.last_call, zone.last
            fits = super().fits(zone, read)
            zone.last_call, zone.last = before
            return fits


class BindsIndeterminateWrites(BrokenChecker):
    """Treats an indeterminate write as acknowledged."""

    def complete(self, op):
        zone = self._zones(op.key).values.get(op.value)
        if op.f == "write" and op.completion is Completion.INFO and zone.first_return == NEVER:
            self._zones(op.key).appear(zone, op)
        return super().complete(op)


class BelievesFailedWrites(BrokenChecker):
    """Allows reads of failed writes."""

    def complete(self, op):
        return None if op.f == "write" and op.completion is Completion.FAIL else super().complete(op)


@pytest.mark.sampled
@pytest.mark.parametrize("variant", BrokenChecker.__subclasses__())
def test_brute_force_catches_a_checker_with_one_rule_removed(variant):
    assert any(differences(variant, range(1_000)))
    assert not any(differences(BrokenChecker, range(50)))

"""Each safety rule is needed: without it, the checker finds the expected kind of anomaly."""

from __future__ import annotations

import pytest

from capgame.checkers.anomaly import AnomalyKind
from capgame.strategies.quorum import Quorum
from tests.broken_variants.all_variants import MOST, SEEDS, TWINS
from tests.broken_variants.quorum_variants import CalledLinearizable
from tests.broken_variants.variant import Twin
from tests.support.fault_runs import run_case
from tests.support.sampling import sample_cases, seeds

each_twin = pytest.mark.parametrize("twin", TWINS.values(), ids=TWINS)


@pytest.mark.slow
@each_twin
def test_broken_variant_is_caught_with_a_short_script(twin: Twin) -> None:
    assert len(twin.script) <= MOST
    caught = next((number for number in range(SEEDS) if twin.missed(twin.night(f"TW{number}"))), None)
    print(f"{twin.kind} at seed {caught}, {len(twin.script)} faults")
    assert caught is not None


@pytest.mark.sampled
@pytest.mark.parametrize("numbers", seeds(1, 10))
@pytest.mark.parametrize("name", sample_cases(TWINS, 10))
def test_unbroken_original_passes_the_same_random_faults(name: str, numbers: range) -> None:
    """A variant counts as caught only if its original passes the same script."""
    twin = TWINS[name]
    for number in numbers:
        wrongs = twin.wrongs_of_original(twin.night(f"TW{number}", twin.storm(f"TW{number}")))
        assert wrongs <= ({AnomalyKind.STALE_READ} if twin.late else set())


@pytest.mark.slow
def test_reads_without_write_back_cause_inversions_but_no_lost_writes() -> None:
    twin = TWINS["reads without write-back"]
    outcomes = [run_case(twin.strategy, twin.night(f"TW{number}")) for number in range(8)]
    kinds = {charge.anomaly.kind for outcome in outcomes for charge in outcome.charges}
    assert AnomalyKind.NEW_OLD_INVERSION in kinds
    assert kinds <= {AnomalyKind.NEW_OLD_INVERSION, AnomalyKind.STALE_READ}


def test_broken_quorum_variant_claims_more_than_the_original() -> None:
    knobs = {name: knob.parse(knob.default) for name, knob in Quorum.knobs.items()}
    assert (CalledLinearizable.model(knobs), Quorum.model(knobs)) == ("linearizable", "eventual")

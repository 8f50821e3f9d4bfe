"""Generated cases are deterministic, are valid levels, and have a claim to check."""

from __future__ import annotations

from itertools import pairwise

import pytest

from capgame.game.config import build_workload, configure_run
from capgame.game.puzzles.claims import FORBIDDEN_BY_MODEL
from capgame.levels.hashing import compute_level_hash
from capgame.levels.loader import load_text
from capgame.sim.moves import VERBS
from capgame.sim.nemesis.kinds import FAULTS
from capgame.strategies import STRATEGIES
from capgame.strategies.strategy import Strategy
from capgame.tools.soak.case import case_moves
from capgame.tools.soak.claims import RETRY, WIPE, claim_for, voiding_candidates
from capgame.tools.soak.generation.case import generate_case
from capgame.tools.soak.generation.sparse import generate_sparse_case
from capgame.tools.soak.level_file import to_level_file
from capgame.tools.soak.runner import case_seed

NUMBERS = range(6)


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", STRATEGIES)
def test_generated_case_round_trips_through_a_level_file(strategy: str) -> None:
    for number in NUMBERS:
        case = generate_case(strategy, case_seed("CASE", number))
        again = load_text(to_level_file(case, ("with a head",)))
        assert compute_level_hash(again) == compute_level_hash(case), to_level_file(case)
        assert case_moves(again) == case_moves(case)


@pytest.mark.parametrize("strategy", STRATEGIES.values(), ids=STRATEGIES)
def test_strategy_scenarios_name_valid_knobs_faults_and_verbs(strategy: type[Strategy]) -> None:
    for scenario in strategy.scenarios:
        for name, text in scenario.knobs.items():
            strategy.knobs[name].parse(text)
        assert set(scenario.faults) <= set(FAULTS)
        assert all(verb in strategy.verbs or not VERBS[verb].protocol for verb in scenario.moves)


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", STRATEGIES)
def test_each_seed_generates_one_distinct_case(strategy: str) -> None:
    assert all(generate_case(strategy, "7K3Q") == generate_case(strategy, "7K3Q") for _ in range(3))
    assert len({to_level_file(generate_case(strategy, case_seed("CASE", number))) for number in NUMBERS}) == len(
        NUMBERS
    )


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", STRATEGIES)
def test_most_cases_stay_within_the_assumptions_of_their_claim(strategy: str) -> None:
    """The others say why the claim is void."""
    whys = [claim_for(configure_run(generate_case(strategy, case_seed("CASE", number)))).why for number in range(50)]
    assert sum(map(bool, whys)) < 13
    assert any(whys)


def test_generated_cases_never_use_a_directory_lease() -> None:
    """A case has one product, and a primary without its lease answers nothing."""
    settings = [configure_run(generate_case("primary-backup", case_seed("CASE", number))) for number in range(40)]
    assert {setting.knobs["lease"] for setting in settings} == {"off"}


def test_generated_cases_stay_within_size_limits() -> None:
    for number in NUMBERS:
        case = generate_case("raft", case_seed("CASE", number))
        nodes = [node for node in case.cluster.nodes if node not in case.cluster.resource]
        assert 3 <= len(nodes) <= 7
        assert 1 <= len(case.cluster.regions) <= 3
        assert all(fault.at + (fault.for_us or 0) < case.duration_us for fault in case.faults)


@pytest.mark.parametrize("strategy", STRATEGIES.values(), ids=STRATEGIES)
def test_everything_that_voids_a_claim_is_a_known_keyword(strategy: type) -> None:
    """A misspelled one would void nothing."""
    for number in NUMBERS:
        setting = configure_run(generate_case(strategy.id, case_seed("CASE", number)))
        thing = build_workload(setting.level).sequential
        assert {*strategy.voids(setting.knobs, thing)} <= {*FAULTS, *VERBS, RETRY, WIPE}
        assert strategy.claim(setting.knobs, thing) in FORBIDDEN_BY_MODEL
        assert {*voiding_candidates(setting.level, case_moves(setting.level))} <= {*FAULTS, *VERBS, RETRY, WIPE}


def test_weaker_model_forbids_a_subset_of_anomalies() -> None:
    models = ("linearizable", "invariant", "eventual", "no-lost-adds", "convergent")
    for stronger, weaker in (("linearizable", "regular"), *pairwise(models)):
        for place in (0, 1):
            assert FORBIDDEN_BY_MODEL[weaker][place] <= FORBIDDEN_BY_MODEL[stronger][place], (stronger, weaker)
    assert not any(FORBIDDEN_BY_MODEL[""])


def test_unusable_new_knob_does_not_change_the_case_of_a_seed() -> None:
    """A recorded seed must keep finding the same bug."""
    (offer,) = generate_case("causal", "A").offers
    assert dict(offer.presets) == {"clock-bound": "300ms", "dependency-wait": "200ms", "replication": "200ms"}


@pytest.mark.slow
def test_a_sparse_case_removes_only_what_it_has_added() -> None:
    removals = 0
    for number in range(12):
        requests = generate_sparse_case("crdt", case_seed("CASE", number)).requests
        added = {(request.key, request.value) for request in requests if request.operation in ("add", "reserve")}
        removed = [(request.key, request.value) for request in requests if request.operation in ("remove", "cancel")]
        assert added.issuperset(removed)
        removals += len(removed)
    assert removals

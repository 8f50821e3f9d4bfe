"""What the CRDT, escrow and causal strategies guarantee under random faults, and what they don't.

Each case lists the anomaly kinds that it allows. Stale answers are usually allowed, since replicas answer locally. Most
clients don't retry, because a retry through another replica is a separate update.
"""

from __future__ import annotations

from dataclasses import dataclass, field, replace

import pytest

from capgame.checkers.anomaly import AnomalyKind
from capgame.sim.nemesis.faults import Fault
from capgame.strategies.causal import Causal
from capgame.strategies.crdt import Crdt
from capgame.strategies.escrow.strategy import Escrow
from capgame.strategies.strategy import Strategy
from tests.support.fault_runs import FIVE, Outcome, Scenario, default_fault_mix, run_with_faults
from tests.support.sampling import sample_cases, soak_size

LIKES = Scenario(
    regions=FIVE,
    retry=0,
    kind="counter",
    shares=(("add", 700_000), ("read", 300_000)),
    parameters={"keys": 3},
    model="invariant",
)
CARTS = Scenario(
    regions=FIVE,
    retry=0,
    kind="cart",
    keys=None,
    milli=6_000,
    shares=(("add", 450_000), ("remove", 250_000), ("view", 300_000)),
    parameters={"carts": 4},
    model="invariant",
)
MONEY = Scenario(
    regions=FIVE,
    retry=0,
    kind="bank",
    keys=None,
    shares=(("deposit", 200_000), ("withdraw", 400_000), ("transfer", 200_000), ("balance", 200_000)),
    parameters={"accounts": 4, "opening": 60, "sums": (1, 20)},
    model="invariant",
)
SEATS = Scenario(
    regions=FIVE,
    retry=0,
    kind="tickets",
    keys=None,
    milli=4_000,
    shares=(("reserve", 700_000), ("cancel", 150_000), ("list", 150_000)),
    parameters={"seats": 100, "events": 2},
    model="invariant",
)
PRICES = Scenario(regions=FIVE, retry=0, keys=3, model="eventual")
FEEDS = Scenario(
    regions=FIVE,
    retry=0,
    kind="feed",
    keys=None,
    shares=(("read", 600_000), ("post", 250_000), ("set-acl", 150_000)),
    parameters={"users": 4},
    model="causal",
)
OLD = frozenset({AnomalyKind.STALE_READ, AnomalyKind.PHANTOM_READ, AnomalyKind.NEW_OLD_INVERSION})
BEYOND = OLD | {AnomalyKind.OVERSOLD, AnomalyKind.OVERDRAFT}
PLAIN = ("crash", "cut", "isolate", "link", "one-way", "pause")
CLOCKS = (*PLAIN, "clock")


@dataclass(frozen=True)
class Case:
    """A strategy, a scenario, and the anomaly kinds that it may produce."""

    strategy: type[Strategy]
    ground: Scenario
    may: frozenset[AnomalyKind] = OLD
    knobs: dict[str, str] = field(default_factory=dict)
    kinds: tuple[str, ...] = CLOCKS

    def run(self, number: int, kernel: str = "", disks: tuple[str, ...] = ("keep", "lose")) -> Outcome:
        weather = default_fault_mix(self.ground, kinds=self.kinds, disks=disks)
        return run_with_faults(
            self.strategy, f"F{number}", self.ground, weather=weather, knobs=self.knobs, kernel=kernel
        )


CASES = {
    "crdt likes": Case(Crdt, LIKES),
    "crdt likes, by operations": Case(Crdt, LIKES, knobs={"type": "op"}),
    "crdt carts": Case(Crdt, CARTS),
    "crdt money": Case(Crdt, MONEY, BEYOND),
    "crdt seats": Case(Crdt, SEATS, BEYOND),
    "crdt prices": Case(Crdt, PRICES, kinds=PLAIN),
    "crdt prices, all values": Case(Crdt, PRICES, knobs={"register": "mv"}),
    "escrow seats": Case(Escrow, SEATS),
    "escrow seats, all in one place": Case(Escrow, SEATS, knobs={"shares": "us:1"}),
    "escrow money": Case(Escrow, MONEY),
    "escrow money, beyond its share": Case(Escrow, MONEY, BEYOND, knobs={"stand-in-limit": "20"}),
    "escrow likes": Case(Escrow, LIKES),
    "causal prices": Case(Causal, replace(PRICES, model="causal"), frozenset()),
    "causal feeds": Case(Causal, FEEDS, frozenset()),
    "causal feeds, with transactions": Case(
        Causal, replace(FEEDS, retry=2, model="transactional-causal"), frozenset(), {"get-transactions": "on"}
    ),
}
each = pytest.mark.parametrize("case", CASES.values(), ids=CASES)


def brief(case: Case) -> Case:
    """Return the case shortened to ten seconds."""
    return replace(case, ground=replace(case.ground, duration_us=10_000_000))


def kinds(outcome: Outcome) -> set[AnomalyKind]:
    """Return the kinds of the run's anomalies."""
    return {charge.anomaly.kind for charge in outcome.charges}


def at_the_end(case: Case, outcome: Outcome) -> set[AnomalyKind]:
    """Return the kinds of the anomalies found after settling, when nothing may be stale."""
    # Settling takes a second at least: what a customer learned in its first moments is not the end.
    quiet = case.ground.duration_us + 1_000_000
    return {charge.anomaly.kind for charge in outcome.charges if charge.anomaly.at >= quiet}


def check_seeds(case: Case, numbers: range) -> None:
    answered = 0
    for number in numbers:
        outcome = case.run(number)
        assert kinds(outcome) <= case.may, outcome
        assert at_the_end(case, outcome) <= case.may - OLD, outcome
        answered += outcome.answered
    print(f"{len(numbers)} runs: {answered} answers")
    assert answered > 50 * len(numbers)


def check_convergence(case: Case, numbers: range) -> None:
    """Assert that the replicas converge although disks are wiped."""
    for number in numbers:
        outcome = case.run(number, disks=("wipe",))
        assert AnomalyKind.DIVERGED_WRITE not in kinds(outcome), outcome


@pytest.mark.slow
@pytest.mark.parametrize("name", sample_cases(CASES, 7))
def test_only_allowed_anomalies_occur_under_random_faults(name: str) -> None:
    check_seeds(brief(CASES[name]), range(1))


# Sums of operations, and what depends on a write that was only on that disk, are gone with it.
JOINED = {name: it for name, it in CASES.items() if it.knobs.get("type") != "op" and it.strategy is not Causal}


@pytest.mark.slow
@pytest.mark.parametrize("name", sample_cases(JOINED, 3))
def test_replicas_converge_despite_wiped_disks(name: str) -> None:
    check_convergence(replace(brief(JOINED[name]), kinds=("crash", "cut", "isolate")), range(1))


@pytest.mark.slow
@pytest.mark.parametrize("name", ["crdt likes, by operations", "crdt carts", "causal feeds"])
def test_replicas_converge_after_a_lying_disk_is_repaired(name: str) -> None:
    """Updates that it never sent are lost. Everything else comes back."""
    ground = replace(CASES[name].ground, duration_us=16_000_000)
    for number, node in enumerate(("n4",)):
        lies = Fault(4_000_000, "lose-sync", node, 4_000_000)
        power = Fault(7_000_000, "crash", node, 1_000_000, (("disk", "lose"),))
        moves = [(12_000_000, f"repair {node}")]
        knobs = CASES[name].knobs
        outcome = run_with_faults(
            CASES[name].strategy, f"L{number}", ground, faults=(lies, power), knobs=knobs, moves=moves
        )
        assert AnomalyKind.DIVERGED_WRITE not in kinds(outcome), outcome


@pytest.mark.soak
@each
def test_only_allowed_anomalies_occur_on_many_seeds(case: Case) -> None:
    check_seeds(case, range(soak_size(500, 5)))


@pytest.mark.soak
@pytest.mark.parametrize("case", JOINED.values(), ids=JOINED)
def test_replicas_converge_despite_wiped_disks_on_many_seeds(case: Case) -> None:
    check_convergence(replace(case, kinds=("crash", "cut", "isolate")), range(soak_size(100, 5)))


@pytest.mark.slow
@pytest.mark.parametrize("name", ["crdt carts", "escrow money", "causal feeds, with transactions"])
def test_kernels_give_equal_traces_under_random_faults(name: str) -> None:
    runs = [brief(CASES[name]).run(1, kernel=kernel) for kernel in ("stepped", "live")]
    assert runs[0].digest == runs[1].digest


# ── what they come to where nothing holds them


@pytest.mark.slow
def test_unchecked_operations_are_counted_twice_when_duplicated() -> None:
    case = Case(Crdt, LIKES, knobs={"type": "op-unchecked"}, kinds=("link",))
    assert any(AnomalyKind.DOUBLE_ADD in kinds(case.run(number)) for number in range(4))


@pytest.mark.parametrize("wait", ["300ms", "off"])
@pytest.mark.slow
def test_rerouted_session_is_refused_or_else_loses_session_guarantees(wait: str) -> None:
    """Clients are routed to a region whose replicas have been cut off for seconds."""
    cut = Fault(2_000_000, "cut", "n1 n2 | n3 n4 n5", 10_000_000)
    ground = replace(PRICES, model="causal", milli=20_000, keys=200, duration_us=12_000_000)
    knobs = {"dependency-wait": wait}
    outcome = run_with_faults(Causal, "F1", ground, faults=(cut,), knobs=knobs, moves=[(8_000_000, "route us n5")])
    assert ("session-refused" in outcome.reached) is (wait != "off")
    assert bool(kinds(outcome) & {AnomalyKind.LOST_OWN_WRITE, AnomalyKind.WENT_BACK}) is (wait == "off"), outcome


RARE_STATE_SEARCHES: dict[str, tuple[Case, set[str]]] = {
    "links": (Case(Crdt, LIKES, kinds=("link",)), {"heard-twice"}),
    "wipes": (Case(Crdt, LIKES, kinds=("crash",)), {"whole-state-sent"}),
    "values": (Case(Crdt, PRICES, knobs={"register": "mv"}), {"concurrent-values-kept"}),
    "shares": (Case(Escrow, MONEY), {"share-ran-out", "rights-moved", "refused-with-stock-left", "heard-twice"}),
    "stand-ins": (Case(Escrow, MONEY, knobs={"stand-in-limit": "20"}), {"stood-in"}),
    "sellers": (Case(Escrow, SEATS, kinds=("crash",)), {"whole-state-sent"}),
    "causes": (Case(Causal, FEEDS), {"held-back", "concurrent-write-dropped", "heard-twice"}),
    "clocks": (Case(Causal, FEEDS, kinds=("clock",)), {"clock-refused"}),
    "owners": (Case(Causal, FEEDS, kinds=("crash",)), {"whole-state-sent"}),
}


@pytest.mark.slow
@pytest.mark.parametrize("hunt", sample_cases(RARE_STATE_SEARCHES, 4))
def test_random_faults_reach_the_rare_states(hunt: str) -> None:
    case, wanted = RARE_STATE_SEARCHES[hunt]
    for number in range(1, 20):
        wanted = wanted - set(case.run(number, disks=("keep", "wipe")).reached)
        if not wanted:
            return
    raise AssertionError(sorted(wanted))


def test_searches_cover_the_declared_rare_states() -> None:
    """`test_causal.py` covers the other two: a refused session, and a read's second round."""
    for strategy in (Crdt, Escrow, Causal):
        reached = set().union(*(wanted for case, wanted in RARE_STATE_SEARCHES.values() if case.strategy is strategy))
        assert set(strategy.probes) - reached <= {"session-refused", "second-round"}

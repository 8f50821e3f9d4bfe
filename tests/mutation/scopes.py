"""The parts of the source that can be sampled, each with its related tests.

No scope includes `campaign` or `released`: they compare digests, which change with nearly any mutant.
"""

from __future__ import annotations

from dataclasses import dataclass

# The checkers that levels use. The others only check histories from other tools.
CHECKERS = """
    anomaly budget contracts events final_state online split_brain weak_models
    numeric/bank* numeric/counter numeric/ledger numeric/reconciliation numeric/repeats numeric/subset_sum
    registers/diagnosis registers/durability registers/feeds registers/interleaving registers/linearizable
    registers/phantoms registers/pruning registers/saturation registers/search_spec registers/sequential
    registers/steps registers/zones reservations/lock reservations/resales reservations/seats reservations/tickets*
    search/blame search/calls search/linearizability search/order_search search/scheduler
    sets/final_state sets/flags sets/linearizable sets/repeated_adds
"""


@dataclass(frozen=True, slots=True)
class Scope:
    sources: list[str]  # patterns under capgame/
    tests: list[str]  # folders or files under tests/
    quick_tests: list[str]  # more of them, without their slow tests
    counts_goldens: bool  # a golden screen shows what broke; a golden trace changes with nearly any mutant


SCOPES = {
    "core": Scope(
        sources=[f"{name}/**/*.py" for name in ("sim", "strategies", "game/scoring", "levels/validation")]
        + [f"checkers/{pattern}.py" for pattern in CHECKERS.split()],
        tests=["sim", "strategies", "broken_variants", "random_faults", "checkers", "game", "levels", "workloads"],
        quick_tests=["nemesis", "moves", "views", "cli/test_loaded_strategies.py"],
        counts_goldens=False,
    ),
    "interface": Scope(
        sources=[f"{name}/**/*.py" for name in ("tui", "views", "records", "search", "playground", "cli")],
        tests=["screens", "views", "cli", "tui", "records", "search", "playground", "render", "rewind", "week"],
        quick_tests=["i18n", "report", "oracle", "lint", "attack", "levels", "maelstrom", "real", "site", "web"],
        counts_goldens=True,
    ),
}

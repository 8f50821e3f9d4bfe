"""The parts of the source that can be sampled, each with its related tests.

No scope includes `campaign` or `released`: they compare digests, which change with nearly any mutant.
"""

from __future__ import annotations

import re
from collections.abc import Collection
from dataclasses import dataclass
from pathlib import Path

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
SIMULATED_PACKAGES = ("sim", "strategies", "game", "checkers", "values")
# The folders that test a package, besides the one with its name.
MORE_TESTS = {
    "tui": ["screens"],
    "views": ["screens"],
    "render": ["screens"],
    "strategies": ["broken_variants", "random_faults"],
    "game": ["recount"],
    "tools": ["cli"],
    "analyses": ["known_plays", "authoring", "views", "tui"],
    "pytest_plugin": ["api"],
}
UNUSED_FOLDERS = ("campaign", "released", "project")


@dataclass(frozen=True, slots=True)
class Scope:
    sources: list[str]  # patterns under capgame/
    tests: list[str]  # folders or files under tests/
    quick_tests: list[str]  # more of them, without their slow tests
    counts_goldens: bool  # a golden screen shows what broke; a golden trace changes with nearly any mutant

    def counts_goldens_for(self, path: str) -> bool:
        return self.counts_goldens and _package(path) not in SIMULATED_PACKAGES


SCOPES = {
    "core": Scope(
        sources=[f"{name}/**/*.py" for name in ("sim", "strategies", "game/scoring", "levels/validation")]
        + [f"checkers/{pattern}.py" for pattern in CHECKERS.split()],
        tests=["sim", "strategies", "broken_variants", "random_faults", "checkers", "game", "levels"],
        quick_tests=["views", "cli/test_loaded_strategies.py"],
        counts_goldens=False,
    ),
    "ledger": Scope(
        sources=["game/ledger/*.py", "game/scoring/judge.py", "sim/workloads/copies/*.py", "strategies/inspector.py"]
        + [f"game/{name}.py" for name in ("final_check", "replica_reports", "settling", "forks")],
        tests=[
            f"game/ledger/test_{name}.py" for name in ("rules", "records", "charges", "cheats", "ending", "reports")
        ],
        quick_tests=["recount", "game", "sim/workloads", "views/test_ledger.py"],
        counts_goldens=False,
    ),
    "interface": Scope(
        sources=[
            f"{name}/**/*.py"
            for name in ("tui", "views", "records", "authoring/search", "analyses", "playground", "cli")
        ],
        tests=[
            "screens",
            "views",
            "cli",
            "tui",
            "records",
            "authoring/search",
            "playground",
            "render",
            "analyses",
            "week",
        ],
        quick_tests=[
            "i18n",
            "oracle",
            "authoring/lint",
            "game/puzzles",
            "levels",
            "tools/maelstrom",
            "game/real",
            "site",
            "web",
        ],
        counts_goldens=True,
    ),
}


def scope_around(root: Path, paths: Collection[str]) -> Scope:
    """Return the scope of some source files: their packages' tests, and the other tests that import one of them."""
    tests = root / "tests"
    names = {name for package in map(_package, paths) for name in (package, *MORE_TESTS.get(package, ()))}
    folders = sorted(name for name in names if any((tests / name).rglob("test_*.py")))
    modules = (path.removesuffix(".py").removesuffix("/__init__").replace("/", ".") for path in paths)
    imports = re.compile(f"from ({'|'.join(map(re.escape, modules))}) import")
    files = [
        file.relative_to(tests).as_posix()
        for file in sorted(tests.rglob("test_*.py"))
        if file.relative_to(tests).parts[0] not in (*folders, *UNUSED_FOLDERS)
        and imports.search(file.read_text(encoding="utf-8"))
    ]
    return Scope([path.removeprefix("capgame/") for path in paths], folders + files, [], counts_goldens=True)


def _package(path: str) -> str:
    return path.split("/")[1].removesuffix(".py")

"""The settings of a test, with the meanings and defaults of Maelstrom's flags. A recording's header stores them."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.values.wire import wire

TOPOLOGIES = ("grid", "line", "tree", "tree2", "tree3", "tree4", "total")
LATENCY_DISTRIBUTIONS = ("constant", "uniform", "exponential")
NEMESES = ("partition", "kill", "pause")
MAX_NODES, MAX_WORKERS, MAX_RATE = 200, 10_000, 1_000_000


@wire(
    "Plan",
    "workload command nodes workers rate time_limit recovery latency_ms latency_dist nemesis nemesis_interval "
    "topology availability consistency_models key_count max_txn_length max_writes_per_key seed challenge",
)
@dataclass(frozen=True, slots=True)
class MaelstromPlan:
    """Times are in seconds, as on the command line, except for `latency_ms`."""

    workload: str = "lin-kv"
    command: tuple[str, ...] = ()  # the program and its arguments
    nodes: tuple[str, ...] = ("n1", "n2", "n3", "n4", "n5")
    workers: int = 5
    rate: float = 5
    time_limit: float = 60
    recovery: float = 10  # between the load and the final reads
    latency_ms: float = 0
    latency_dist: str = "constant"
    nemesis: tuple[str, ...] = ()
    nemesis_interval: float = 10
    topology: str = "grid"
    availability: float = 0  # the share of operations that must succeed
    consistency_models: tuple[str, ...] = ("strict-serializable",)
    key_count: int = 10
    max_txn_length: int = 4
    max_writes_per_key: int = 16
    seed: str = ""
    challenge: str = ""  # if set, missing one of its targets makes the run invalid

    def node_of(self, worker: int) -> str:
        return self.nodes[worker % len(self.nodes)]


def node_names(count: int) -> tuple[str, ...]:
    """Return the names for `--node-count`. They start at n0, as in Maelstrom's code; its documentation says n1."""
    return tuple(f"n{number}" for number in range(count))

"""Causal convergence (causal+) of registers: causal consistency, plus agreement on which concurrent write wins.

Definition (CCv in Bouajjani, Enea, Guerraoui and Hamza, POPL 2017; causal+ in Lloyd et al., COPS, SOSP 2011): there is
a causal order and a total order that contains it, and every read returns the result of applying its causally preceding
writes in the total order.

With unique written values, a causal history is convergent unless it shows CyclicCF (theorem 8 there). A read of v
orders every other write of the key that its session knew before v. If these edges form a cycle with the causal order,
no total order exists, and the anomaly is `went-back`. Only each session's last known write needs an edge, since its
earlier writes precede that one.

Complexity: O(operations x sessions). Each cycle is blamed on its last read, which is then excluded.
"""

from __future__ import annotations

from collections.abc import Iterator

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.budget import BudgetExhausted, CheckBudget
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages import phrases, register_anomalies
from capgame.checkers.registers.causal import BUDGET_EXHAUSTED_MESSAGE, build_causal_result, collect_causal_anomalies
from capgame.checkers.registers.causal_order import AcceptedRead, CausalOrder, CausalWrite
from capgame.checkers.registers.causal_replay import CausalReplay
from capgame.checkers.verdict import CheckResult

# a later write, and the read that implies the edge (None for a causal edge)
WriteEdge = tuple[CausalWrite, AcceptedRead | None]
WriteGraph = dict[CausalWrite, list[WriteEdge]]


def check_causal_convergence(
    recorded: RecordedHistory, budget: CheckBudget, context: phrases.NodeContext = phrases.no_context
) -> CheckResult:
    """Check causal consistency, then check that the accepted reads agree on the order of writes."""
    replay = CausalReplay(recorded.operations, recorded.initial)
    anomalies, why = collect_causal_anomalies(replay, budget, context)
    try:
        anomalies.extend(_cycle_anomalies(replay.causality, budget, context))
    except BudgetExhausted:
        why = str(BUDGET_EXHAUSTED_MESSAGE)
    return build_causal_result(sorted(anomalies, key=lambda anomaly: anomaly.at), why)


def _cycle_anomalies(causality: CausalOrder, budget: CheckBudget, context: phrases.NodeContext) -> Iterator[Anomaly]:
    """Yield an anomaly for each cycle, until none is left. Raises BudgetExhausted."""
    edges = _build_write_graph(causality, budget)
    while reads := _find_cycle(edges, budget):
        blamed = max(reads, key=lambda seen: seen.read.returned or 0)
        rivals = [seen.read for seen in reads if seen is not blamed]
        message = register_anomalies.conflicting_order_message(blamed.read, rivals, context)
        yield make_anomaly(AnomalyKind.WENT_BACK, message, blamed.read, *rivals)
        for after in edges.values():
            after[:] = [edge for edge in after if edge[1] is not blamed]


def _build_write_graph(causality: CausalOrder, budget: CheckBudget) -> WriteGraph:
    """Build the graph of writes from direct causes and from the order that each read implies."""
    edges: WriteGraph = {}
    for written in causality.visible_writes():
        for cause in written.causes:
            edges.setdefault(cause, []).append((written, None))
    for session in causality.sessions.values():
        previous: AcceptedRead | None = None
        for seen in session.seen:
            if previous is None or previous.written is not seen.written or previous.clock is not seen.clock:
                previous = seen  # otherwise the previous read has added the same edges
                for superseded in _superseded_writes(causality, seen):
                    budget.step()
                    edges.setdefault(superseded, []).append((seen.written, seen))
    return edges


def _superseded_writes(causality: CausalOrder, seen: AcceptedRead) -> Iterator[CausalWrite]:
    return (other for other in causality.latest_known_writes(seen.read.key, seen.clock) if other is not seen.written)


def _find_cycle(edges: WriteGraph, budget: CheckBudget) -> list[AcceptedRead]:
    """Return the reads on some cycle, or [] if the graph is acyclic. An iterative depth-first search."""
    done: set[CausalWrite] = set()
    for root in edges:
        path: dict[CausalWrite, tuple[Iterator[WriteEdge], AcceptedRead | None]] = {}
        entered: WriteEdge | None = (root, None)
        while entered is not None:
            write, via_read = entered
            if write in path:
                return _reads_on_cycle(path, write, via_read)
            if write not in done:
                budget.step()
                path[write] = iter(edges.get(write, ())), via_read
            entered = _next_edge(path, done)
    return []


def _next_edge(
    path: dict[CausalWrite, tuple[Iterator[WriteEdge], AcceptedRead | None]], done: set[CausalWrite]
) -> WriteEdge | None:
    """Return the next edge from the end of the path, backtracking as needed. None if the path is exhausted."""
    while path:
        write = next(reversed(path))
        edge = next(path[write][0], None)
        if edge is not None:
            return edge
        done.add(write)
        del path[write]
    return None


def _reads_on_cycle(
    path: dict[CausalWrite, tuple[Iterator[WriteEdge], AcceptedRead | None]],
    start: CausalWrite,
    via_read: AcceptedRead | None,
) -> list[AcceptedRead]:
    """Return the reads on the cycle that an edge to `start` has just closed."""
    steps = list(path)
    labels = [path[write][1] for write in steps[steps.index(start) + 1 :]]
    return [seen for seen in (*labels, via_read) if seen is not None]

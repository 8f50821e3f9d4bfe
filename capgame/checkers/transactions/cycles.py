"""Finding the shortest dependency cycle of each kind, from the most severe down.

Kinds differ in their anti-dependency (rw) edges: none (G0 with only ww edges, otherwise G1c), one (G-single), several
that are not adjacent (G-nonadjacent, which snapshot isolation also forbids), or two adjacent ones (G2). Each kind has
variants that need process order or real-time order. A kind's *rank* is its index in `BASE_KINDS`.

Strongly connected components decide in linear time whether a cycle exists. The shortest one is then searched from every
transaction of the component; if the budget runs out, the shortest found so far is used.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import NamedTuple

from capgame.checkers.anomaly import IsolationAnomalyKind
from capgame.checkers.budget import BudgetExhausted, CheckBudget
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.transactions.graph import (
    EDGE_STRIDE,
    FORCED,
    FORCED_PROCESS,
    FORCED_REALTIME,
    PROCESS,
    REALTIME,
    RW,
    RW_PROCESS,
    RW_REALTIME,
    WR,
    WW,
    AdjacencyLists,
    DependencyGraph,
    strong_components,
)

CyclePath = tuple[tuple[int, ...], tuple[int, ...]]  # the transactions, and the relation from each to the next
SEARCH_BUDGET_DIVISOR = 20  # one search gets this fraction of the budget
MIN_CYCLE_LENGTH = 2  # the graph has no self-loops


class Subgraph:
    """A part of the graph, with its nodes renumbered. Junctions come last, as in the full graph."""

    def __init__(self, out: AdjacencyLists, members: Sequence[int], size: int, names: Sequence[int]) -> None:
        """Restrict a graph with `size` transactions to the sorted `members`. `names` maps nodes to the full graph."""
        indexes = {member: index for index, member in enumerate(members)}
        self.original_nodes = [names[member] for member in members]
        self.size = bisect_left(members, size)  # the number of transactions
        self.out = [
            [
                indexes[edge // EDGE_STRIDE] * EDGE_STRIDE + edge % EDGE_STRIDE
                for edge in out[member]
                if edge // EDGE_STRIDE in indexes
            ]
            for member in members
        ]

    @property
    def relations(self) -> set[int]:
        """The relations that occur in this subgraph."""
        return {edge % EDGE_STRIDE for edges in self.out[: self.size] for edge in edges}

    def link_processes(self, operations: Sequence[Operation]) -> None:
        """Add an edge from each committed transaction to the next one of its process."""
        last: dict[int, int] = {}
        for index, name in enumerate(self.original_nodes[: self.size]):
            op = operations[name]
            before = last.get(op.process)
            if before is not None:
                self.out[before].append(index * EDGE_STRIDE + PROCESS)
            if op.completion is Completion.OK:
                last[op.process] = index

    def components(self, relations: Collection[int]) -> Iterator[Subgraph]:
        """Yield the strongly connected components over only these relations."""
        kept: list[list[int]] = [
            [edge for edge in edges if edge % EDGE_STRIDE in relations] for edges in self.out[: self.size]
        ]
        out = kept + self.out[self.size :]  # edges out of a junction have no relation of their own
        for members in strong_components(out, self.size):
            yield Subgraph(out, members, self.size, self.original_nodes)

    def shortest_cycle(
        self, relations: Collection[int], budget: CheckBudget, first: Collection[int] = (), *, nonadjacent: bool = False
    ) -> CyclePath | None:
        """Return the shortest cycle over these relations, or None.

        Its first edge must be in `first`, if that is given. With `nonadjacent`, no two rw edges may be consecutive.
        """
        starts = (
            self._nonadjacent_starts()
            if nonadjacent
            else [start for start in range(self.size) if not first or self._has_rw_edge(start)]
        )
        best: CyclePath | None = None
        search_budget = CheckBudget(
            max(budget.steps // SEARCH_BUDGET_DIVISOR, 2 * len(self.out) + 2 * sum(map(len, self.out)))
        )
        try:
            for start in starts:
                max_length = self.size if best is None else len(best[0]) - 1
                if max_length < MIN_CYCLE_LENGTH:
                    break
                best = (
                    self._cycle_through(
                        start, relations, max_length, search_budget, first=first, nonadjacent=nonadjacent
                    )
                    or best
                )
        except BudgetExhausted:
            pass  # use the shortest cycle found so far
        if best is None:
            return None
        nodes, steps = best
        begin = nodes.index(min(nodes))  # start with the transaction that was invoked first
        return tuple(self.original_nodes[node] for node in nodes[begin:] + nodes[:begin]), steps[begin:] + steps[:begin]

    def _has_rw_edge(self, node: int) -> bool:
        """Return whether the transaction has an outgoing rw edge."""
        return any(edge % EDGE_STRIDE >= RW for edge in self.out[node])

    def _nonadjacent_starts(self) -> list[int]:
        """Return the transactions whose rw edge lies on a cycle without consecutive rw edges.

        Each node is duplicated: once as reached by an rw edge, and once otherwise.
        """
        out: list[list[int]] = []
        for node, edges in enumerate(self.out):
            if node < self.size:
                out.append([(edge // EDGE_STRIDE * 2 + (edge % EDGE_STRIDE >= RW)) * EDGE_STRIDE for edge in edges])
                out.append([edge // EDGE_STRIDE * 2 * EDGE_STRIDE for edge in edges if edge % EDGE_STRIDE < RW])
            else:
                out += [[(edge // EDGE_STRIDE * 2 + by_rw) * EDGE_STRIDE for edge in edges] for by_rw in (0, 1)]
        component_of = {
            state: index for index, members in enumerate(strong_components(out, 2 * self.size)) for state in members
        }
        return [
            node
            for node in range(self.size)
            if node * 2 in component_of
            and any(
                edge // EDGE_STRIDE % 2 and component_of.get(edge // EDGE_STRIDE) == component_of[node * 2]
                for edge in out[node * 2]
            )
        ]

    def _cycle_through(
        self,
        start: int,
        relations: Collection[int],
        max_length: int,
        budget: CheckBudget,
        *,
        first: Collection[int],
        nonadjacent: bool,
    ) -> CyclePath | None:
        """Return the shortest cycle through `start` with at most `max_length` edges, by breadth-first search.

        A state is twice a node, plus 1 if an rw edge led there and the next edge must not be rw.
        """
        parents: dict[int, tuple[int, int]] = {}  # state -> (previous state, relation)
        level, allowed = [start * 2], first or relations
        for _ in range(max_length):
            following: list[int] = []
            while level:
                state = level.pop()
                node = state // 2
                junction, edges = node >= self.size, self.out[node]
                budget.step(1 + len(edges))
                for edge in edges:
                    target, relation = edge // EDGE_STRIDE, parents[state][1] if junction else edge % EDGE_STRIDE
                    if not junction and (relation not in allowed or (state % 2 and relation >= RW)):
                        continue
                    reached = target * 2 + (nonadjacent and relation >= RW)
                    if reached == start * 2:
                        return self._reconstruct_cycle(parents, state, relation)
                    if reached not in parents and target != start:
                        parents[reached] = state, relation
                        (level if target >= self.size else following).append(reached)
            level, allowed = following, relations
        return None

    def _reconstruct_cycle(self, parents: Mapping[int, tuple[int, int]], state: int, relation: int) -> CyclePath | None:
        """Reconstruct the cycle that ends with `state` and `relation`. Return None if it repeats a node."""
        nodes, relations = [], [relation]
        while state in parents:
            if state // 2 < self.size:
                nodes.append(state // 2)
                relations.append(parents[state][1])
            state = parents[state][0]
        nodes.append(state // 2)
        return (tuple(nodes[::-1]), tuple(relations[::-1])) if len(set(nodes)) == len(nodes) else None


BASE_KINDS = (
    IsolationAnomalyKind.G0,
    IsolationAnomalyKind.G1C,
    IsolationAnomalyKind.G_SINGLE,
    IsolationAnomalyKind.G_NONADJACENT,
    IsolationAnomalyKind.G2,
)
# Extra order that a cycle needs -> (suffix of its kind, the relations that count as rw, the forced relation).
ORDER_VARIANTS: dict[tuple[int, ...], tuple[str, tuple[int, ...], int]] = {
    (): ("", (RW,), FORCED),
    (PROCESS,): ("-process", (RW, RW_PROCESS), FORCED_PROCESS),
    (REALTIME,): ("-realtime", (RW, RW_REALTIME), FORCED_REALTIME),
}
DEPENDENCY_RELATIONS = (WW,), (WW, WR), (WW, WR), (WW, WR), (WW, WR)  # by rank: the relations allowed besides rw
G_SINGLE_RANK, G_NONADJACENT_RANK, G2_RANK = 2, 3, 4  # indexes into BASE_KINDS
IMPLIED_RANKS = ((0, 1), (1,), (2, 3, 4), (3, 4), (4,))  # by rank: the ranks that need no search once it is found


class DependencyCycle(NamedTuple):
    """A cycle in which `relations[i]` leads from `transactions[i]` to the next transaction."""

    kind: IsolationAnomalyKind
    transactions: tuple[int, ...]
    relations: tuple[int, ...]

    def rotated_to_reader(self) -> DependencyCycle:
        """Return the cycle starting at its earliest transaction with an outgoing rw edge, if it has one."""
        missed = [pair[0] for pair in zip(self.transactions, self.relations, strict=True) if pair[1] >= RW]
        begin = self.transactions.index(min(missed or self.transactions))
        nodes, steps = self.transactions, self.relations
        return DependencyCycle(self.kind, nodes[begin:] + nodes[:begin], steps[begin:] + steps[:begin])


def find_cycles(
    graph: DependencyGraph, operations: Sequence[Operation], budget: CheckBudget
) -> Iterator[DependencyCycle]:
    """Yield, for each strongly connected component, the shortest cycle of each kind that no worse kind implies."""
    if graph.acyclic:
        return
    cyclic_nodes = sorted(node for component in strong_components(graph.out, graph.size) for node in component)
    if not cyclic_nodes:
        return
    subgraph = Subgraph(graph.out, cyclic_nodes, graph.size, range(len(graph.out)))
    subgraph.link_processes(operations)
    # A kind that has no cycle even with real-time and process edges has none at all.
    absent = [
        rank
        for rank in range(G_SINGLE_RANK)
        if next(subgraph.components((*DEPENDENCY_RELATIONS[rank], REALTIME, PROCESS)), None) is None
    ]
    implied: dict[int, set[int]] = {}  # transaction -> the ranks that its component need not search for
    for extra_order, (suffix, rw_relations, forced) in ORDER_VARIANTS.items():
        data = (WW, WR, *extra_order, *rw_relations)
        for part in subgraph.components(data):
            skipped_ranks = set(absent).union(*(implied[name] for name in part.original_nodes if name in implied))
            for rank, base in enumerate(BASE_KINDS):
                path = None if rank in skipped_ranks else _shortest_cycle_of_kind(part, rank, extra_order, budget)
                if path is not None:
                    skipped_ranks.update(IMPLIED_RANKS[rank])
                    implied.setdefault(path[0][0], set()).update(IMPLIED_RANKS[rank])
                    yield DependencyCycle(IsolationAnomalyKind(base.value + suffix), *path)
        for part in subgraph.components((*data, forced)) if forced in subgraph.relations else ():
            if not any(G2_RANK in implied.get(name, ()) for name in part.original_nodes):
                path = part.shortest_cycle((*data, forced), budget)
                if path is not None:
                    implied.setdefault(path[0][0], set()).add(G2_RANK)
                    yield DependencyCycle(IsolationAnomalyKind(BASE_KINDS[G2_RANK].value + suffix), *path)


def _shortest_cycle_of_kind(
    part: Subgraph, rank: int, extra_order: tuple[int, ...], budget: CheckBudget
) -> CyclePath | None:
    """Return the shortest cycle of the given rank, assuming that none of a worse kind exists."""
    dependencies, rw_relations = (*DEPENDENCY_RELATIONS[rank], *extra_order), ORDER_VARIANTS[extra_order][1]
    if rank < G_SINGLE_RANK:
        cycles = [
            path
            for component in part.components(dependencies)
            if (path := component.shortest_cycle(dependencies, budget))
        ]
        return min(cycles, key=lambda path: len(path[0]), default=None)
    return part.shortest_cycle(
        dependencies if rank == G_SINGLE_RANK else (*dependencies, *rw_relations),
        budget,
        rw_relations,
        nonadjacent=rank == G_NONADJACENT_RANK,
    )

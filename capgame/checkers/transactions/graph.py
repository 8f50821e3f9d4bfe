"""Adya's direct serialization graph, and its strongly connected components.

1. A transaction is its index in the history. An edge is encoded as `target * EDGE_STRIDE + relation`.
2. Nodes after the last transaction are *junctions*. A junction does not count as a step of a path, and passes on the
   relation that led to it. Junctions keep the number of edges linear when all of one group precede all of another, as
   with real time, or the readers of a key's last known version and its unobserved writers.

Components use an iterative form of Tarjan, Depth-first search and linear graph algorithms, SIAM J. Computing 1(2),
1972.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from capgame.checkers.history.operation import Completion, Operation

# RW_PROCESS and RW_REALTIME are rw edges whose version order comes from process order or real time. The FORCED edges
# hold if the transactions have a serial order (one that respects process order or real time, for those variants). Every
# relation from RW upwards counts as rw.
WW, WR, PROCESS, REALTIME, RW, RW_PROCESS, RW_REALTIME, FORCED, FORCED_PROCESS, FORCED_REALTIME = range(10)
RELATION_NAMES = ("ww", "wr", "process", "realtime", "rw", "rw", "rw", "order", "order", "order")
EDGE_STRIDE = 16
MAX_DIRECT_EDGES = 32  # up to this many edges are not worth a junction

AdjacencyLists = Sequence[Sequence[int]]


class DependencyGraph:
    """The graph as adjacency lists: `out[a]` holds the edges from node a."""

    __slots__ = ("acyclic", "out", "size")

    def __init__(self, size: int) -> None:
        self.size = size
        self.acyclic = False  # True if it is already known to have no cycle
        self.out: list[list[int]] = [[] for _ in range(size)]

    def link(self, before: int, after: int, relation: int) -> None:
        if before != after:
            self.out[before].append(after * EDGE_STRIDE + relation)

    def link_all(self, before: Iterable[int], after: Iterable[int], relation: int) -> None:
        """Link every node in `before` to every node in `after`, except itself."""
        sources, targets = dict.fromkeys(before), list(dict.fromkeys(after))
        if len(sources) * len(targets) <= MAX_DIRECT_EDGES + len(sources) + len(targets):
            for source in sources:
                for target in targets:
                    self.link(source, target, relation)
            return
        up, down = self.add_junction_chain(targets), self.add_junction_chain(targets[::-1])
        last = len(targets) - 1
        indexes = {target: index for index, target in enumerate(targets)}
        for source in sources:
            index = indexes.get(source)
            if index is None:
                self.link(source, up[0], relation)
                continue
            if index < last:
                self.link(source, up[index + 1], relation)
            if index > 0:
                self.link(source, down[last - index + 1], relation)

    def add_junction_chain(self, targets: Sequence[int]) -> range:
        """Add one junction per target, which leads to that target and all later ones. Return the junctions."""
        first = len(self.out)
        self.out += [[target * EDGE_STRIDE, (first + index + 1) * EDGE_STRIDE] for index, target in enumerate(targets)]
        self.out[-1].pop()
        return range(first, len(self.out))

    def link_real_time(self, operations: Sequence[Operation]) -> None:
        """Link each committed transaction to all those invoked after it returned, through a chain of junctions."""
        events: list[tuple[int, int]] = []
        for number, op in enumerate(operations):
            if op.completion is not Completion.FAIL:
                events.append((op.called, number))
                if op.completion is Completion.OK and op.returned is not None:
                    events.append((op.returned, ~number))
        events.sort()
        out, junction, answered = self.out, -1, False
        for _, number in events:
            if number < 0:
                if not answered:
                    out.append([])
                    if junction >= 0:
                        out[junction].append((len(out) - 1) * EDGE_STRIDE)
                    junction, answered = len(out) - 1, True
                out[~number].append(junction * EDGE_STRIDE + REALTIME)
            else:
                if junction >= 0:
                    out[junction].append(number * EDGE_STRIDE)
                answered = False

    def link_overlapping(self, operations: Sequence[Operation]) -> None:
        """Link each committed transaction to its process's next one, where the recorded times do not order them."""
        last: dict[int, int] = {}
        for number, op in enumerate(operations):
            before = last.get(op.process) if op.completion is not Completion.FAIL else None
            if before is not None and (operations[before].returned or 0) > op.called:
                self.out[before].append(number * EDGE_STRIDE + PROCESS)
            if op.completion is Completion.OK:
                last[op.process] = number


def strong_components(out: AdjacencyLists, size: int) -> list[list[int]]:
    """Return the components with more than one node that are reachable from a node below `size`, each sorted."""
    components: list[list[int]] = []
    low = [0] * len(out)  # 0 means not visited yet
    stack: list[int] = []
    count = 0
    for root in range(size):
        if not low[root]:
            count = _tarjan_search(root, out, low, count, stack, components)
    return components


def _tarjan_search(
    root: int, out: AdjacencyLists, low: list[int], count: int, stack: list[int], components: list[list[int]]
) -> int:
    """Run Tarjan's search from `root`. Return how many nodes have been numbered so far."""
    done = len(out) + 1  # larger than any number; marks a node whose component is complete
    low[root] = count = count + 1
    stack.append(root)
    path = [(root, count, iter(out[root]))]
    while path:
        node, index, edges = path[-1]
        lowest = low[node]
        for edge in edges:
            target = edge // EDGE_STRIDE
            seen = low[target]
            if not seen:
                low[node], low[target] = lowest, count + 1
                count += 1
                stack.append(target)
                path.append((target, count, iter(out[target])))
                break
            if seen < lowest:
                lowest = seen
        else:
            path.pop()
            if lowest < index:
                low[node] = lowest
                parent = path[-1][0]
                low[parent] = min(low[parent], lowest)
            else:
                _pop_component(node, low, done, stack, components)
    return count


def _pop_component(node: int, low: list[int], done: int, stack: list[int], components: list[list[int]]) -> None:
    """Pop the component rooted at `node`, and record it if it has more than one member."""
    members = []
    member = -1
    while member != node:
        member = stack.pop()
        low[member] = done
        members.append(member)
    if len(members) > 1:
        components.append(sorted(members))

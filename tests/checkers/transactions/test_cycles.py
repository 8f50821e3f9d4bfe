"""Cycle detection against brute force on small random graphs."""

import random
from itertools import product

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import TXN, Operation
from capgame.checkers.transactions.cycles import find_cycles
from capgame.checkers.transactions.graph import EDGE_STRIDE, RW, WR, WW, DependencyGraph, strong_components

TOGETHER = [Operation(number + 1, number, "", TXN, "", (), 0, number) for number in range(6)]


def every_cycle(graph):
    """Yield each cycle as its smallest transaction and the relations of its edges."""
    for start in range(graph.size):
        ways = [((start,), ())]
        while ways:
            nodes, relations = ways.pop()
            for edge in graph.out[nodes[-1]]:
                target, relation = divmod(edge, EDGE_STRIDE)
                if target == start:
                    yield start, (*relations, relation)
                elif target > start and target not in nodes:
                    ways.append(((*nodes, target), (*relations, relation)))


def kind(relations):
    unseen = [relation == RW for relation in relations]
    if any(unseen):
        apart = not any(one and two for one, two in zip(unseen, unseen[1:] + unseen[:1], strict=True))
        return "G-single-item" if sum(unseen) == 1 else "G-nonadjacent-item" if apart else "G2-item"
    return "G1c" if WR in relations else "G0"


def worst(found):
    """Yield the most severe kind without rw edges and the most severe with them, each with its shortest length."""
    for kinds in (("G0", "G1c"), ("G-single-item", "G-nonadjacent-item", "G2-item")):
        there = next((name for name in kinds if name in found), None)
        if there:
            yield there, found[there]


def test_each_component_yields_the_shortest_cycles_of_its_most_severe_kinds() -> None:
    rng = random.Random(5)
    for _ in range(400):
        graph = DependencyGraph(rng.randint(2, 6))
        for one, two in product(range(graph.size), repeat=2):
            if rng.random() < 0.3:
                graph.link(one, two, rng.choice([WW, WR, RW, RW]))
        expected = []
        for members in strong_components(graph.out, graph.size):
            found = {}
            for start, relations in every_cycle(graph):
                if start in members:
                    found[kind(relations)] = min(len(relations), found.get(kind(relations), 9))
            expected += worst(found)
        summaries = [
            (cycle.kind.value, len(cycle.transactions)) for cycle in find_cycles(graph, TOGETHER, CheckBudget())
        ]
        assert sorted(summaries) == sorted(expected)


def test_link_all_uses_few_edges_and_adds_no_self_loops() -> None:
    graph = DependencyGraph(40)
    graph.link_all(range(20), range(10, 40), RW)
    assert sum(map(len, graph.out)) < 20 * 30 / 2
    for source in range(20):
        reached, ways = set(), [edge // EDGE_STRIDE for edge in graph.out[source]]
        while ways:
            node = ways.pop()
            if node < graph.size:
                reached.add(node)
            else:
                ways += [edge // EDGE_STRIDE for edge in graph.out[node]]
        assert reached == set(range(10, 40)) - {source}

"""`cluster.prefer` names the nodes that hold every key."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.game.config import build_geography
from capgame.levels.loader import load_text
from capgame.values.ring import HashRing
from tests.support.quotes import quote

HARBOUR = (Path(__file__).parent / "harbour.yaml").read_text(encoding="utf-8")


def with_prefer(value: str) -> str:
    """Return the level with this `cluster.prefer`."""
    text = HARBOUR.replace("cluster:\n", f"cluster:\n  prefer: {value}\n", 1)
    assert text != HARBOUR
    return text


def test_preferred_nodes_come_first_in_the_ring() -> None:
    """The others follow in the level's order."""
    level = load_text(HARBOUR)
    nodes = level.cluster.nodes
    assert build_geography(level).prefer == ()
    chosen = load_text(with_prefer(f"[{nodes[2]}, {nodes[0]}]"))
    where = build_geography(chosen)
    assert where.prefer == (nodes[2], nodes[0])
    rest = [node for node in nodes if node not in where.prefer]
    assert HashRing(nodes, where.prefer).preference("k7") == (nodes[2], nodes[0], *rest)
    assert chosen.hash != level.hash


@pytest.mark.parametrize(
    ("value", "complaint"),
    [("[n1, n1]", quote("loader.named-once").pattern), ("[n1, n99]", quote("loader.a-node-here").pattern)],
    ids=("twice", "unknown"),
)
def test_duplicate_or_unknown_preferred_node_is_rejected(value: str, complaint: str) -> None:
    with pytest.raises(BadInput, match=complaint):
        load_text(with_prefer(value))

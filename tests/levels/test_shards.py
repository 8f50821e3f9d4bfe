"""`cluster.shards` names the nodes that hold the keys with a prefix."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.levels.loader import load_text
from tests.support.quotes import is_not, quote

HARBOUR = (Path(__file__).parent / "harbour.yaml").read_text(encoding="utf-8")


def sharded(nodes: str, offer: str) -> str:
    """Return the level with one shard and an extra offer."""
    text = HARBOUR.replace("cluster:\n", f"cluster:\n  shards: {{k1: {nodes}}}\n", 1)
    return text.replace("  plain:", f"  {offer}: {{}}\n  plain:")


def test_causal_strategy_rejects_a_shard_missing_from_a_region() -> None:
    """As in COPS, every region must hold every key."""
    with pytest.raises(BadInput) as bad:
        load_text(sharded("[n1, n2]", "causal"), "harbour.yaml")
    assert str(bad.value) == (
        "harbour.yaml:6:16: cluster.shards.k1: "
        + is_not("n1 n2", "loader.in-every-region", whole="causal", region="eu")
        + " — "
        + quote("loader.add-nodes", holders="n3")
    )


@pytest.mark.parametrize(("nodes", "offer"), [("[n1, n3]", "causal"), ("[n1, n2]", "quorum")])
def test_valid_shards_are_accepted(nodes: str, offer: str) -> None:
    assert load_text(sharded(nodes, offer)).cluster.shards == (("k1", tuple(nodes.strip("[]").split(", "))),)

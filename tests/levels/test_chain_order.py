"""`cluster.chain` sets the order of a chain's nodes."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.game.config import build_geography, configure_run
from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from tests.support.quotes import quote

HARBOUR = (Path(__file__).parent / "harbour.yaml").read_text(encoding="utf-8")


def with_chain(value: str) -> str:
    """Return the level with a chain on offer and this `cluster.chain`."""
    text = HARBOUR.replace("cluster:\n", f"cluster:\n  chain: {value}\n", 1)
    return text.replace("strategies:\n", "strategies:\n  chain: {}\n", 1)


def test_chain_order_decides_the_node_roles() -> None:
    """The head comes first. A node that isn't listed starts outside the chain."""
    level = load_text(with_chain("[n3, n1]"))
    assert build_geography(level).chain == ("n3", "n1")
    assert configure_run(level, offer="chain").first_leader == "n3"
    run = run_level(level, strategy="chain", until_us=2_000_000)
    roles = {name: view.role for name, view in run.session.service.statuses().items()}
    assert roles == {"n1": "tail", "n2": "outside", "n3": "head"}


def test_chain_order_defaults_to_node_order() -> None:
    level = load_text(with_chain("[]"))
    assert configure_run(level, offer="chain").first_leader == "n1"
    run = run_level(level, strategy="chain", until_us=2_000_000)
    assert run.session.service.statuses()["n2"].role == "middle"


def test_chain_order_changes_the_level_hash() -> None:
    assert load_text(with_chain("[n3, n1]")).hash != load_text(with_chain("[n1, n3]")).hash


@pytest.mark.parametrize(
    ("value", "complaint"),
    [("[n1, n1]", quote("loader.named-once").pattern), ("[n1, n99]", quote("loader.a-node-here").pattern)],
    ids=("twice", "unknown"),
)
def test_duplicate_or_unknown_chain_node_is_rejected(value: str, complaint: str) -> None:
    with pytest.raises(BadInput, match=complaint):
        load_text(with_chain(value))

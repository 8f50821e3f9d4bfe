"""`cluster.chain`: a level may say in which order its copies make a chain."""

from __future__ import annotations

from pathlib import Path

import pytest
from quotes import quote

from capgame.errors import BadInput
from capgame.game.config import build_geography, configure_run
from capgame.game.headless import run_level
from capgame.levels.loader import load_text

HARBOUR = (Path(__file__).parent / "harbour.yaml").read_text(encoding="utf-8")


def with_chain(said: str) -> str:
    """The level with a chain on offer, and a line more in its cluster."""
    text = HARBOUR.replace("cluster:\n", f"cluster:\n  chain: {said}\n", 1)
    return text.replace("strategies:\n", "strategies:\n  chain: {}\n", 1)


def test_the_order_reaches_the_nodes() -> None:
    """Head first; who is not named is outside, and may be called in."""
    level = load_text(with_chain("[n3, n1]"))
    assert build_geography(level).chain == ("n3", "n1")
    assert configure_run(level, offer="chain").first_leader == "n3"
    run = run_level(level, strategy="chain", until_us=2_000_000)
    roles = {name: view.role for name, view in run.session.service.statuses().items()}
    assert roles == {"n1": "tail", "n2": "outside", "n3": "head"}


def test_without_an_order_it_is_that_of_the_nodes() -> None:
    level = load_text(with_chain("[]"))
    assert configure_run(level, offer="chain").first_leader == "n1"
    run = run_level(level, strategy="chain", until_us=2_000_000)
    assert run.session.service.statuses()["n2"].role == "middle"


def test_the_order_is_part_of_what_a_replay_checks() -> None:
    assert load_text(with_chain("[n3, n1]")).hash != load_text(with_chain("[n1, n3]")).hash


@pytest.mark.parametrize(
    ("said", "complaint"),
    [("[n1, n1]", quote("loader.named-once").pattern), ("[n1, n99]", quote("loader.a-node-here").pattern)],
    ids=("twice", "unknown"),
)
def test_who_cannot_stand_in_it_is_refused(said: str, complaint: str) -> None:
    with pytest.raises(BadInput, match=complaint):
        load_text(with_chain(said))

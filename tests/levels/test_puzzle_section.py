"""A level's puzzle section, `chair`."""

from __future__ import annotations

import pytest

from capgame.errors import BadInput
from capgame.game.config import build_topology
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.sections.puzzle import expand_placeholders, script_price
from tests.support.quotes import QuotableText, is_not, quote, refusal

TEXT = """\
capgame: 1
id: chair
title: Chair
act: 1
cluster:
  regions: {a: {nodes: n1, clients: 4/s}, b: {nodes: n2 n3, clients: 4/s}}
  rtt: {inside: 4ms, a~b: 20ms}
strategies:
  raft: {}
workload: {kind: register, keys: 1, reads: 60%}
deadline: 500ms
duration: 14s
seed: OWL
score: {uptime: 50%}
"""
CHAIR = """\
chair:
  claim: Every answer is up to date.
  words:
    pause: {price: 1, is: {pause: X, for: 6s}}
    nap: {price: 2, is: {pause: X, for: 9s}}
    split: {price: 2, is: {cut: X Y | *}}
    way: {price: 1, is: {link: X -> Y, delay: 1s}}
  par: 3
  script: [{at: 3s, pause: n1, for: 6s}, {at: 4s, cut: n2 n1 | *}]
  obvious:
    asleep: [{at: 4s, pause: n1, for: 2s}]
"""


def complaint(was: str, now: str) -> str:
    assert was in CHAIR
    with pytest.raises(BadInput) as refused:
        load_text(TEXT + CHAIR.replace(was, now), "c.yaml")
    return QuotableText(refused.value)


def filled(level: Level, word: str) -> list[str]:
    assert level.puzzle_spec is not None
    return [
        fault.target for fault in expand_placeholders(dict(level.puzzle_spec.words)[word].fault, build_topology(level))
    ]


@pytest.mark.slow
def test_placeholders_expand_to_each_distinct_fault_once() -> None:
    """`n1 n2 | *` and `n2 n1 | *` are the same fault."""
    level = load_text(TEXT + CHAIR)
    assert filled(level, "pause") == ["n1", "n2", "n3"]
    assert filled(level, "split") == ["n1 n2 | *", "n1 n3 | *", "n2 n3 | *"]
    assert len(filled(level, "way")) == 6


def test_script_price_is_the_sum_of_its_fault_prices() -> None:
    """A shorter fault costs the same. A fault that the puzzle doesn't allow has no price."""
    chair = (level := load_text(TEXT + CHAIR)).puzzle_spec
    assert chair is not None
    asleep = dict(chair.obvious)["asleep"]
    assert script_price(asleep, chair.words, build_topology(level)) == 1
    assert script_price((*chair.script, *asleep), chair.words, build_topology(level)) == 4
    longer = load_text(TEXT + "faults: [{at: 4s, pause: n1, for: 7s}, {at: 4s, pause: n1}]").faults
    assert script_price(longer[:1], chair.words, build_topology(level)) == 2
    with refusal(is_not("pause n1", "loader.an-allowed-fault")):
        script_price(longer, chair.words, build_topology(level))


@pytest.mark.parametrize(
    ("was", "now", "says"),
    [
        (
            "par: 3",
            "par: 2",
            "chair.par: " + is_not("2", "loader.script-cost") + " — " + quote("loader.write", example=3),
        ),
        (
            "par: 3",
            "par: 3\n  holds: 2",
            "chair: " + quote("errors.is-not-at-all", expected=quote("loader.par-and-holds")),
        ),
        ("cut: n2 n1 | *", "cut: n2 | n1", "chair.script: " + is_not("cut n2 | n1", "loader.an-allowed-fault")),
        (
            "{pause: X, for: 6s}",
            "{pause: W}",
            "c.yaml:18:35: chair.words.pause.is.pause: " + is_not("W", "faults.node-or-region"),
        ),
        ("{pause: X, for: 6s}", "{pause: X, at: 6s}", "chair.words.pause.is: " + is_not("at", "loader.a-word-key")),
        (
            "{cut: X Y | *}",
            "{cut: X Y Z | *}",
            "chair.words.split.is: " + is_not("X Y Z | *", "loader.possible-on-cluster"),
        ),
        (
            "price: 1, is: {pause",
            "price: 0, is: {pause",
            "chair.words.pause.price: " + is_not("0", "errors.a-number-between", least=1),
        ),
        ("par: 3", "par: 3\n  breaks: [no-bugs]", "chair.breaks[0]: " + is_not("no-bugs", "loader.a-contract-or-kind")),
        (
            "par: 3",
            "par: 3\n  remedy: rafd",
            "chair.remedy: "
            + is_not("rafd", "loader.an-offer-here")
            + " — "
            + quote("errors.did-you-mean", names="raft"),
        ),
    ],
)
def test_puzzle_error_is_reported_at_its_key(was: str, now: str, says: str) -> None:
    assert says in complaint(was, now)


def test_hash_covers_puzzle_prices_but_not_puzzle_prose() -> None:
    reworded = (
        CHAIR.replace("up to date", "new").replace("par: 3", "par: 3\n  afterwards: Ah.").replace("asleep", "nap")
    )
    assert load_text(TEXT + reworded).hash == load_text(TEXT + CHAIR).hash
    dearer = CHAIR.replace("price: 1, is: {pause", "price: 2, is: {pause").replace("par: 3", "par: 4")
    assert load_text(TEXT + dearer).hash != load_text(TEXT + CHAIR).hash != load_text(TEXT).hash


def test_puzzle_with_causes_is_rejected():
    assert quote("errors.is-not-at-all", expected=quote("puzzles.no-causes")) in complaint(
        "chair:\n", "causes: {x: {was: One.}, y: {was: Two.}}\nchair:\n"
    )

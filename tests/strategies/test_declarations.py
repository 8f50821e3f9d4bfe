"""What screens need to know about a strategy is derived from its declarations."""

from __future__ import annotations

import pytest

from capgame.strategies import STRATEGIES
from capgame.strategies.strategy import Strategy


@pytest.mark.parametrize(
    ("declared", "word"),
    [
        ({}, "leader"),
        ({"verbs": ("repair", "promote")}, "primary"),
        ({"in_line": True}, "head"),
        ({"leaderless": True}, ""),
    ],
)
def test_the_leader_word_follows_from_the_declarations(declared: dict[str, object], word: str) -> None:
    strategy = type("Loaded", (Strategy,), declared)
    assert strategy.leader_word() == word
    assert strategy.has_primary() is (word == "primary")


def test_failover_scope_is_empty_unless_automatic_failover_is_on() -> None:
    strategy = STRATEGIES["primary-backup"]
    assert strategy.has_use_for("monitor")
    assert strategy.failover_scope({"failover": "auto", "failover-scope": "region"}) == "region"
    assert strategy.failover_scope({"failover": "auto", "failover-scope": "off"}) == ""
    assert strategy.failover_scope({"failover": "manual", "failover-scope": "anywhere"}) == ""

"""What screens need to know about a strategy is derived from its declarations."""

from __future__ import annotations

import pytest

from capgame.sim.geography import MonitorConfig
from capgame.sim.monitor import Seat, console_monitor
from capgame.strategies import STRATEGIES
from capgame.strategies.strategy import FuzzScenario, Haunt, Strategy
from tests.support.harness import Lab, S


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


def test_the_old_name_haunts_still_declares_fuzz_scenarios() -> None:
    known = (Haunt({"reads": "lease"}, ("pause",)),)
    assert type("Loaded", (Strategy,), {"haunts": known}).scenarios == known
    assert STRATEGIES["raft"].scenarios[0] == FuzzScenario({"reads": "lease"}, ("pause",))


class Watched(STRATEGIES["raft"], Seat):  # type: ignore[misc]
    """A strategy written against the old API, which inherits its monitor from `Seat`."""

    def watch(self) -> None:
        if self.missing("n3") and self.acts:
            self.note("misses n3")


def test_a_user_strategy_may_still_inherit_from_seat() -> None:
    lab = Lab(Watched, monitor=MonitorConfig(detect_us=S))
    for node in lab.cluster.nodes:
        node.begin(node.patrol)
    lab.advance(S)
    assert lab.node("n1").in_sight("n3")
    lab.crash("n3")
    lab.advance(3 * S)
    assert console_monitor(lab.cluster) is lab.node("n1")
    assert "n1 misses n3" in lab.transcript()

"""A planned move that is marked as failing does fail when the night is run."""

import pytest

from capgame.game.config import build_topology
from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from capgame.levels.told import player_knowledge
from capgame.sim.moves.parser import parse_move
from capgame.views.forecast.obstacles import find_obstacle

TEXT = """
capgame: 1
id: obstacles
cluster: {regions: {a: {nodes: n1 n2, clients: 1/s}, b: {nodes: n3, clients: 1/s}}%s}
strategies: {raft: {leader: n1}, escrow: {}, primary-backup: {}}
workload: {kind: tickets, seats: 90, reserve: 100%%}
score: {uptime: 20%%}
duration: 12s
faults: [{at: 4s, for: 5s, %s}]
forecast: [{faults: exact}]
moves: {budget: 6, allow: [transfer, rebalance, promote, repair, freeze, reads, route, restart]}
"""


def obstacle_of(level, *lines):
    moves = [(move.at, move) for move in map(parse_move, lines)]
    return find_obstacle(moves[-1], moves, player_knowledge(level, 0).faults.at(0), build_topology(level), "n1")


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("console", "fault", "strategy", "move", "fails"),
    [
        ("", "cut: a | b", "escrow", "rebalance n1 n3 5", True),
        ("", "cut: n3 -/> n1", "escrow", "rebalance n1 n3 5", True),
        ("", "cut: a | b", "escrow", "rebalance n1 n2 5", False),
        ("", "cut: a | b", "primary-backup", "repair n3", True),
        ("", "cut: a | b", "primary-backup", "promote n3", False),
        ("", "crash: b", "primary-backup", "promote n3", True),
        ("", "pause: n3", "raft", "transfer n3", True),
        ("", "crash: n3", "raft", "reads n3 stale", False),
        ("", "cut: a | b", "raft", "freeze n3", False),
        (", ops: a", "cut: a | b", "raft", "freeze n3", True),
        (", ops: a", "cut: a | b", "raft", "route a n3", False),
    ],
)
def test_the_mark_agrees_with_the_console_at_both_ends_of_a_fault(console, fault, strategy, move, fails):
    level = load_text(TEXT % (console, fault))
    for due_ms, is_inside in ((3_999, False), (4_000, True), (8_999, True), (9_900, False)):
        line = f"{due_ms - parse_move(move).row.takes_us // 1000}ms {move}"
        (made,) = run_level(level, strategy=strategy, moves=[line]).result.moves
        assert bool(obstacle_of(level, line)) == made.refused == (fails and is_inside), line


def test_a_restart_clears_the_way():
    level, lines = load_text(TEXT % ("", "crash: n3")), ("2s restart n3", "6s promote n3")
    assert obstacle_of(level, *lines) is None
    assert run_level(level, strategy="primary-backup", moves=lines).result.moves[-1].done


@pytest.mark.parametrize("fault", ["crash: n3, unseen: 1m", "crash: leader", "cut: leader | *"])
def test_what_the_player_cannot_know_marks_nothing(fault):
    assert obstacle_of(load_text(TEXT % ("", fault)), "6s transfer n3") is None


def test_a_transfer_from_a_leader_that_is_cut_off_is_only_doubtful():
    level = load_text(TEXT % ("", "cut: n1 | n2 n3"))
    assert not obstacle_of(level, "6s transfer n3").is_certain
    assert obstacle_of(level, "6s transfer n1").is_certain


def test_a_fault_whose_end_is_unknown_makes_a_move_doubtful():
    level = load_text((TEXT % ("", "cut: a | b")).replace("exact", "start"))
    assert obstacle_of(level, "3s rebalance n1 n3 5") is None
    assert not obstacle_of(level, "10s rebalance n1 n3 5").is_certain

"""The gain or loss that a preview's outlook measures for a move."""

import re

import pytest

from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from tests.support.announced_cut import ANNOUNCED
from tests.support.every_verb import level, run_until
from tests.support.previews import change, outlook_of
from tests.support.shift_moments import session_at

S = 1_000_000
LIKES = """
capgame: 1
id: likes
cluster:
  regions: {a: {nodes: n1 n2, clients: 20/s}, b: {nodes: n3, clients: 20/s}}
  rtt: {inside: 2ms, a~b: 100ms}
strategies: {quorum: {r: 2, w: 2}}
workload: {kind: counter, keys: 6, add: 100%}
deadline: 1s
duration: 16s
moves: {allow: [route]}
score: {uptime: 50%}
"""


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("old", "new"),
    [("7/s", "{0s: 7/s, 1001ms: 40/s}"), ("7/s", "{0s: 7/s, 12s: 1/s}"), ("n2}]", "n2}, {at: 12s, crash: n1}]")],
)
def test_a_preview_uses_no_hidden_crowd_or_fault(old, new):
    plain, other = (session_at(load_text(text), 1) for text in (ANNOUNCED, ANNOUNCED.replace(old, new)))
    assert outlook_of(plain, "route b n1") == outlook_of(other, "route b n1")


@pytest.mark.slow
def test_an_early_transfer_is_credited_with_the_election_that_it_spares():
    session = session_at(find_level("rain-or-shine"), 1, offer="raft", seed="SODA8")
    assert change(session, "transfer n3")[0] < -20


@pytest.mark.slow
@pytest.mark.parametrize("second", [52, 53, 54])
def test_a_promotion_gains_nothing_while_an_old_route_strands_the_crowd(second):
    session = session_at(find_level("skeleton-crew"), second, "3s route coast n1", seed="REMI5")
    assert change(session, "promote n2")[0] >= 0


@pytest.mark.slow
def test_a_move_just_before_a_heal_is_measured_beyond_it():
    session = session_at(load_text(ANNOUNCED.replace("[route]", "[fence]")), 17.9)
    assert change(session, "fence n1")[0] > 0


@pytest.mark.slow
def test_the_outlook_of_a_promotion_includes_a_repair_that_is_under_way():
    text = level("primary-backup", duration="14s").source.replace("cluster:\n", "cluster:\n  lag: {n4: 3s}\n")
    text, losses = re.sub(r"keys: \d+", "keys: fresh", text), []
    for moves in ((), ("5s repair n4",)):
        outlook = outlook_of(run_until(load_text(text), 5 * S + 100_000, moves=moves), "promote n4")
        losses.append(outlook.products[0].charged)
    unrepaired, repaired = losses
    assert repaired < unrepaired


@pytest.mark.slow
def test_a_route_that_makes_last_write_wins_lose_more_shows_that():
    session = run_until(load_text(LIKES), 2 * S)
    assert change(session, "route a n3")[1] > 0 >= change(session, "route b n1")[1]

"""Two hidden causes with equal symptoms read the same, or the screen would give the cause away."""

from __future__ import annotations

from itertools import combinations

import pytest

from capgame.game.config import configure_run
from capgame.game.replica_reports import ReplicaProbe
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.levels.scenarios import force_cause
from capgame.sim.moves.validation import enumerate_moves
from capgame.sim.stepped import run_stepped
from capgame.views.preview.dispatch import preview_move
from capgame.views.preview.known import KnownState
from capgame.views.shift.builder import build_shift_view
from tests.oracle.scenarios import levels

S = 1_000_000
LEVEL = """
capgame: 1
id: hidden
title: Hidden
act: 2
cluster:
  regions:
    a: {nodes: n1, clients: 10/s}
    b: {nodes: n2 n3, clients: 10/s}
  rtt: {inside: 2ms, a~b: 10ms}
  %s
strategies: {it: %s}
workload: {kind: register, keys: 4, reads: 50%%}
deadline: 200ms
duration: 8s
seed: OWL
faults: [{at: 2s, say: Something is wrong., %s}]
moves: {budget: 3, allow: [probe, route, restart, %s]}
score: {uptime: 50%%}
"""
HIDDEN_BY = {"unseen": ("", "unseen: 20s, "), "fog": ("fog: on\n  monitor: {at: b}", "")}
STRATEGIES = {
    "follower": ("{is: raft, leader: n2}", "transfer"),
    "leader": ("{is: raft, leader: n1}", "transfer"),
    "primary": ("{is: primary-backup, primary: n1}", "promote, fence"),
}
LOOKALIKES = [
    ("crash: n1", "pause: n1"),
    ("crash: n1", "crash: n1, disk: wipe"),
    ("clock: n3, jump: 30s", "lose-sync: n3"),
]


def start(level):
    return Session(configure_run(level), traced=False)


def symptoms(session):
    """Return how often the customers ask, and all that they have experienced."""
    steps = (step for region in session.level.cluster.regions for step in region.clients)
    operations = (op for service in session.services for op in service.judge.history.operations)
    requests = [(op.at, op.asked, op.ended, op.completion, op.why, op.value) for op in operations]
    return [step for step in steps if step.at <= session.now], requests


def banner_map_and_pager(session):
    view = build_shift_view(session)
    return {
        "tag": view.headline.tag,
        "headline": (view.headline.sentence, view.headline.mood, view.headline.suggestions),
        "pager": [line.text for line in view.log],
        "timeline": [fault.label for fault in view.faults],
        "map": (view.cuts, view.noise, [region.cut_off for region in view.regions], view.groups),
    }


def whole_screen(session):
    nodes = build_shift_view(session).nodes
    known = KnownState(session, nodes)
    previews = {move.text: preview_move(known, move, confirming=True) for move in enumerate_moves(session.legal_moves)}
    return banner_map_and_pager(session) | {"nodes": nodes} | previews


def assert_read_the_same(hidden_by, role, faults):
    cluster, prefix = HIDDEN_BY[hidden_by]
    strategy, verbs = STRATEGIES[role]
    first, second = (start(load_text(LEVEL % (cluster, strategy, prefix + fault, verbs))) for fault in faults)
    for at in (2_300_000, 4 * S, 7 * S):
        for session in (first, second):
            run_stepped(session.advance(at))
        assert symptoms(first) == symptoms(second)
        one, other = whole_screen(first), whole_screen(second)
        assert one == other, f"these differ: {', '.join(name for name in one if one[name] != other.get(name))}"


@pytest.mark.slow
@pytest.mark.parametrize("faults", LOOKALIKES, ids=" or ".join)
@pytest.mark.parametrize("role", STRATEGIES)
@pytest.mark.parametrize("hidden_by", HIDDEN_BY)
def test_faults_with_equal_symptoms_read_the_same(hidden_by, role, faults):
    assert_read_the_same(hidden_by, role, faults)


@pytest.mark.slow
def test_a_hidden_fault_without_symptoms_does_not_change_how_a_visible_one_reads():
    level = find_level("somebody-elses-disk")
    sound, lying = (start(force_cause(level, cause)) for cause in ("alone", "n4-wiped"))
    for session in (sound, lying):
        run_stepped(session.advance(4 * S))
    assert symptoms(sound) == symptoms(lying)
    assert banner_map_and_pager(sound) == banner_map_and_pager(lying)


def test_a_fault_that_shows_through_is_caught(monkeypatch):
    monkeypatch.setattr("capgame.game.fog.FaultDiscovery.unseen", lambda *_: [])
    with pytest.raises(AssertionError, match=r"headline|nodes"):
        assert_read_the_same("unseen", "follower", LOOKALIKES[0])


def announced(session):
    """Return the pages and the faults that the player has been told of."""
    faults = (fault for fault in session.nemesis.begun if session.now >= fault.began + (fault.fault.unseen_us or 0))
    pages = [page for page in session.pages if page.at <= session.now]
    return pages, [] if session.level.cluster.fog else [
        (fault.fault.word, fault.target, fault.began) for fault in faults
    ]


def stored(session):
    probe = ReplicaProbe(session.service)
    keys = dict.fromkeys(op.key for op in session.service.judge.history.operations)
    return [probe.value(node, key) for node in probe.nodes for key in keys]


@pytest.mark.soak
def test_the_causes_of_a_shipped_level_read_the_same_until_their_symptoms_differ():
    compared = 0
    for level in (level for level in levels() if level.causes and not level.drill):  # a drill hides nothing
        sessions = {cause.name: start(force_cause(level, cause.name)) for cause in level.causes}
        pairs = list(combinations(sessions, 2))
        for at in range(S, level.duration_us, S // 2):
            names = sorted({name for pair in pairs for name in pair})
            for name in names:
                run_stepped(sessions[name].advance(at))
            observed = {name: (symptoms(sessions[name]), announced(sessions[name])) for name in names}
            pairs = [pair for pair in pairs if observed[pair[0]] == observed[pair[1]]]
            for pair in pairs:
                first, second = (sessions[name] for name in pair)
                if first.nemesis.begun or second.nemesis.begun:
                    compared += 1
                    one, other = banner_map_and_pager(first), banner_map_and_pager(second)
                    if "calm" in one["headline"] and not level.cluster.fog and stored(first) != stored(second):
                        del one["tag"], other["tag"]  # it follows the copies on the map, and lag is a symptom
                    assert one == other, (level.id, pair, at)
    assert compared

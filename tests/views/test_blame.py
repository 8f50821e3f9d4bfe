"""A screen blames a node or fault only if clients suffer from it, and reveals nothing that the console can't know."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.game.headless import run_level
from capgame.i18n import tr, tr_reason
from capgame.levels.catalogue import find_level
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import Headline
from capgame.views.wording.anomalies import describe_anomaly
from tests.support.every_verb import level, run_until
from tests.support.previews import instant_preview
from tests.support.quotes import quote
from tests.support.shift_moments import logged_lines

S = 1_000_000
BUSY = """
capgame: 1
id: busy
title: Busy
act: 2
cluster:
  regions:
    a: {nodes: n1, clients: 10/s}
    b: {nodes: n2 n3, clients: %s}
  rtt: {inside: 2ms, a~b: 3ms}
  capacity: 60/s
  queue: 1s
strategies: {it: {is: %s}}
workload: {kind: register, keys: 40, reads: 50%%}
deadline: 200ms
duration: 30s
seed: OWL
faults: [{%s}]
moves: {budget: 6, allow: [probe, drain, shed, route, reconfigure]}
score: {uptime: 1%%}
"""


def busy(strategy: str, fault: str, rate: str = "5/s") -> Level:
    return load_text(BUSY % (rate, strategy, fault), "busy.yaml")


def head(shift: Level, second: float, *moves: str) -> Headline:
    return build_shift_view(run_until(shift, round(second * S), moves=moves)).headline


@pytest.mark.parametrize(("kind", "is_blamed"), [(AnomalyKind.STALE_READ, True), (AnomalyKind.LEAK, False)])
def test_bad_link_explains_a_stale_read_but_not_a_leak(kind, is_blamed):
    link = tr("faults.link-cause", node="n1", at="1.0 s")
    wrong = Anomaly(kind, S, "k1", (1,), ("n1",), "", because=link)
    assert (link in describe_anomaly(run_until(level("causal"), 2 * S).service, wrong)) is is_blamed


def test_peers_of_a_node_with_bad_links_are_not_blamed():
    session = run_until(level("raft", faults=("at: 1s, link: n5 <-> *, delay: 400ms",)), 3 * S)
    leader = session.service.leader_name()
    blamed = [node for node in session.cluster.members if session.explain(session.service, node, 2 * S)]
    assert leader != "n5"
    assert blamed == ["n5"]


@pytest.mark.slow
def test_one_bad_link_explains_a_follower_if_it_is_the_one_to_its_leader():
    calm = run_until(level("raft"), 2 * S).service.leader_name()
    session = run_until(level("raft", faults=(f"at: 2s, link: n5 <-> {calm}, delay: 400ms",)), 3 * S)
    assert session.explain(session.service, "n5", 3 * S) == tr(
        "mechanisms.circumstances", clauses=tr("faults.link-cause", node="n5", at="2.0 s")
    )


def test_one_bad_link_explains_nothing_in_a_leaderless_cluster():
    session = run_until(level("quorum", faults=("at: 1s, link: n1 <-> n2, delay: 35ms",)), 2 * S)
    assert not session.explain(session.service, "n2", 2 * S)


def test_exhausted_share_does_not_blame_one_unreachable_peer():
    assert "n1" not in tr_reason("n3 has no share left, and cannot reach n1")


def test_one_letter_zone_name_is_not_mistaken_for_an_article():
    headline = head(busy("raft", "at: 1s, cut: n1 | *"), 6)
    assert tr("headline.tag-zone", group="A") in headline.tag


def test_leader_transfer_that_the_player_did_not_order_is_labelled():
    shift = level("raft", faults=("at: 3s, transfer: n4, unseen: 1m",))
    mine, theirs = (
        line.text for line in logged_lines(run_until(shift, 4 * S, moves=["1s transfer n5"])) if line.kind == "info"
    )
    assert tr("console.handed-over") not in mine
    assert tr("console.handed-over") in theirs


GONE = "at: 1s, crash: [n4, n5], unseen: 20s"


def test_a_force_warns_of_silent_nodes_without_calling_them_alive():
    preview = instant_preview(run_until(level("raft", faults=("at: 1s, cut: n1 | *", GONE)), 4 * S), "force n1")
    assert preview.harmful
    assert tr("preview.risk-two-clusters", others="n2, n3, n4 or n5") in preview.sentence


def test_probe_is_suggested_only_if_the_level_allows_it():
    seen = build_shift_view(run_until(level("raft", faults=(GONE,)), 2 * S))
    without = replace(seen, verbs=tuple(verb for verb in seen.verbs if verb.verb != "probe"))
    assert (seen.unknown, without.unknown) == (tr("screens.probe-to-see"), tr("screens.not-known"))


@pytest.mark.parametrize(
    ("strategy", "fault", "second"),
    [
        ("chain", "at: 1s, cut: n2 | *", 2),
        ("raft", "at: 1s, pause: n1", 2.2),
        ("raft", "at: 1s, cut: c:b | n1", 3),
    ],
)
def test_a_headline_begins_with_a_capital_a_number_or_a_name(strategy, fault, second):
    first = head(busy(strategy, fault), second).sentence.split()[0]
    assert first[0].isupper() or first.isdigit() or first.rstrip(",") in ("n1", "n2", "n3")


def test_a_freeze_is_not_blamed_for_requests_that_fail_without_it():
    level = find_level("just-looking")
    session = run_level(level, strategy="raft", seed="NEBO4", moves=["page 1 + 1s freeze n3"], until_us=14 * S).session
    assert session.cluster.machines["n3"].frozen
    assert tr("trouble.is-frozen", who="n3") not in build_shift_view(session).headline.sentence
    assert tr("preview.reads-as-usual", node="n3") in instant_preview(session, "reads n3").sentence


@pytest.mark.slow
def test_leader_is_not_called_stale_when_a_follower_read_a_concurrent_write() -> None:
    moves = ["8.1s reads n2 stale", "8.1s reads n3 stale"]
    service = run_level(find_level("speed-of-light"), moves=moves, until_us=16 * S).service
    anomalies = [charge.anomaly for charge in service.judge.charges]
    assert "n1" not in {anomaly.nodes[0] for anomaly in anomalies}
    anomaly = next(
        anomaly for anomaly in anomalies if (anomaly.kind, *anomaly.nodes[:2]) == ("new-old-inversion", "n2", "n1")
    )
    assert describe_anomaly(service, anomaly) == quote("trouble.disagreed", nodes="n1 and n2")

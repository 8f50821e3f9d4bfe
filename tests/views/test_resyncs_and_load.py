"""Resync progress is shown on the map, and a probe breaks down a node's load."""

from __future__ import annotations

import re
from dataclasses import replace

import pytest

from capgame.game.probes import describe_probe
from capgame.i18n import tr
from capgame.levels.catalogue import find_edition
from capgame.levels.loader import load_text
from capgame.levels.nights import draw_night, seeds_with_cause
from capgame.levels.paging import page_times
from capgame.render.canvas import Rect
from capgame.render.shift.inspector import draw_inspector
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.preferences.options import PlayerOptions
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import level, run_until
from tests.support.previews import instant_preview
from tests.support.quotes import QuotableText, quote

S = 1_000_000
COPIES = find_edition("stampede", "f208480ccf27f25e")  # an edition keeps its times; its own night has that cause
PAGE = page_times(draw_night(COPIES))[0]
RECOVERY = ["page 1 + 0s shed dc 100", "page 1 + 1s tune resync-slots 1", "page 1 + 3s shed dc 0"]


def inspected(seen, name):
    canvas = RenderState().canvas(36, 16)
    draw_inspector(canvas, Rect(0, 0, 36, 16), seen, name)
    return QuotableText(canvas.text())


@pytest.mark.slow
def test_replica_shows_its_resync_progress_or_that_it_waits_for_a_slot():
    seen = build_shift_view(run_until(COPIES, PAGE + 4 * S, moves=RECOVERY))
    (going,) = (node for node in seen.nodes if node.resync and not node.resync.waits)
    waiting = [node.name for node in seen.nodes if node.resync and node.resync.waits]
    assert going.resync.percent == 100 * going.newest // seen.nodes[0].newest
    for size in ((120, 40), (80, 24)):
        screen = draw_shift(size, seen, RenderState()).text()
        assert tr("screens.resync-chip", percent=going.resync.percent) in screen
        assert screen.count(tr("screens.resync-chip-waits")) == len(waiting) == 3
    assert quote("screens.resync-going", percent=going.resync.percent) in inspected(seen, going.name)
    assert quote("screens.resync-waits") in inspected(seen, waiting[0])


def test_repair_jumps_the_resync_queue_as_its_preview_says():
    session = run_until(COPIES, PAGE + 4 * S, moves=RECOVERY)
    nodes = build_shift_view(session).nodes
    last = [node.name for node in nodes if node.resync and node.resync.waits][-1]
    assert instant_preview(session, f"repair {last}").sentence == tr("preview.jumps-queue", node=last)
    assert session.service.config.strategy.operate(session.cluster, "repair", (last,), 0) is None
    after = build_shift_view(session).nodes
    assert [node.name for node in after if node.resync and not node.resync.waits] == [last]


@pytest.mark.slow
def test_headline_names_resyncing_and_waiting_replicas():
    text = QuotableText(build_shift_view(run_until(COPIES, PAGE + 7 * S, moves=RECOVERY)).headline.sentence)
    assert quote("trouble.resyncing", count=1) in text
    assert quote("trouble.resync-waiting", count=3) in text


@pytest.mark.slow
def test_replicas_that_came_back_with_their_data_are_not_resyncing():
    hot = next(seeds_with_cause(COPIES, "hot"))
    assert not any(node.resync for node in build_shift_view(run_until(COPIES, 22 * S, seed=hot)).nodes)


def found(at, moves):
    return QuotableText(AutoPause(PlayerOptions()).check_page(run_until(COPIES, at, moves=moves)).message)


def test_probe_of_an_overloaded_primary_separates_requests_retries_and_resyncs():
    report = found(PAGE + 3 * S, ["page 1 + 2s probe n1"])
    for part in ("new", "retries", "resyncs"):
        assert quote(f"trouble.load-{part}") in report
    assert quote("trouble.load-other") not in report


@pytest.mark.slow
def test_a_probe_of_a_calm_primary_finds_the_background_job_and_no_retries():
    report = found(39 * S, [*RECOVERY[:2], "38s probe n1"])
    assert quote("trouble.load-other", count=22) in report
    assert quote("trouble.load-retries") not in report


@pytest.mark.slow
def test_inspector_shows_only_the_load_that_a_probe_has_seen():
    assert not build_shift_view(run_until(COPIES, PAGE + 3 * S)).nodes[0].load_parts
    early = build_shift_view(run_until(COPIES, 38 * S, moves=["35s probe n1"]))  # the job begins at 0:37
    assert quote("trouble.load-retries") in inspected(early, "n1")
    assert quote("trouble.load-other") not in QuotableText(early.nodes[0].load_parts)


def test_probe_of_a_replica_reports_its_resync():
    assert quote("trouble.resyncing", nodes=quote("trouble.so-far", node="n2")) in found(
        PAGE + S, ["page 1 + 0s probe n2"]
    )


@pytest.mark.slow
def test_probe_does_not_call_a_backup_healthy_that_is_saturated_by_replication():
    """Its queue is full one moment and nearly full the next, so the map's mark comes and goes."""
    reports = {}

    def look(session):
        node = next(node for node in build_shift_view(session).nodes if node.name == "n4")
        reports[node.state] = QuotableText(describe_probe(session.service, "n4", session.nemesis.active))

    hooks = [(34 * S + step * S // 4, look) for step in range(12)]
    session = run_until(
        COPIES,
        37 * S,
        seed=next(seeds_with_cause(COPIES, "hung")),
        moves=["page 1 + 1s restart n1", "36s probe n4"],
        hooks=hooks,
    )
    assert tr("console.is-busy") in reports["slow"]
    assert quote("console.is-behind-with-work") in reports["ok"]
    assert quote("trouble.load-peers") in QuotableText(build_shift_view(session).nodes[3].load_parts)


def test_move_and_its_undo_share_one_key_on_the_bar():
    seen = build_shift_view(run_until(level("raft"), 3 * S, moves=["1s drain n3"]))
    verbs = tuple(verb for verb in seen.verbs if verb.key == "d")
    bar = draw_shift((80, 24), replace(seen, verbs=verbs), RenderState()).text()
    assert re.search(r" d  drain/undrain ◆", bar)
    assert " d  undrain" not in bar


@pytest.mark.slow
def test_resync_outrun_by_new_writes_is_shown_in_headline_probe_and_inspector():
    session = run_until(COPIES, PAGE + 10 * S, moves=RECOVERY)
    seen = build_shift_view(session)
    (going,) = (node for node in seen.nodes if node.resync and not node.resync.waits)
    copied, added = going.resync.pace
    assert 0 < copied < added
    outrun = quote("trouble.resync-outrun", node=going.name, copied=copied, added=added)
    assert outrun in QuotableText(seen.headline.sentence)
    assert outrun in found(PAGE + 10 * S, [*RECOVERY, f"page 1 + 9s probe {going.name}"])
    assert quote("screens.resync-pace", copied=copied, added=added) in inspected(seen, going.name)


SNAPSHOTS = """
capgame: 1
id: snapshots
title: Snapshots
act: 9
cluster:
  regions: {a: {nodes: n1, clients: 32/s}, b: {nodes: n2, clients: 1/s}}
  rtt: {inside: 2ms, a~b: 20ms}
  capacity: 40/s
strategies: {causal: {get-transactions: %s, transaction-cost: %d}}
workload: {kind: feed, users: 2, read: 80%%, post: 10%%, set-acl: 10%%}
deadline: 1s
duration: 10s
seed: OWL
faults: [{at: 1s, link: n1 <-> n2, delay: 5ms, unseen: 1m, page: 1s}]
moves: {budget: 3, allow: [probe]}
score: {uptime: 10%%}
"""


def busy(transactions, cost):
    return build_shift_view(run_until(load_text(SNAPSHOTS % (transactions, cost)), 5_200_000, moves=["4s probe n1"]))


@pytest.mark.slow
def test_get_transactions_cost_capacity_and_a_probe_shows_it_separately():
    assert [busy(*how).groups[0].refused > 0 for how in (("off", 2), ("on", 1), ("on", 2))] == [False, False, True]
    parts = busy("on", 2).nodes[0].load_parts
    requests = int(re.match(r"\d+", parts)[0])
    assert 25 < requests < 40
    assert tr("trouble.load-dependencies", count=requests) in parts


def test_an_overload_is_named_while_a_fault_is_unseen():
    seen = build_shift_view(run_until(load_text(SNAPSHOTS % ("on", 2)), 5_200_000))  # a probe would find the fault
    assert seen.unseen
    assert "overloaded" in seen.groups[0].why


@pytest.mark.slow
def test_resync_that_just_started_has_no_rate_yet():
    waiting = build_shift_view(run_until(COPIES, PAGE + 10 * S, moves=RECOVERY)).nodes
    name = next(node.name for node in waiting if node.resync and node.resync.waits)
    paces = []

    def look(session):
        (node,) = (node for node in build_shift_view(session).nodes if node.name == name)
        assert not node.resync.waits
        paces.append(node.resync.pace)

    hooks = [(PAGE + 11 * S + 200_000, look), (PAGE + 14 * S, look)]
    shift = replace(COPIES, moves=replace(COPIES.moves, allow=(*COPIES.moves.allow, "repair")))
    run_until(shift, PAGE + 14 * S, moves=[*RECOVERY, f"page 1 + 10s repair {name}"], hooks=hooks)
    assert [pace is not None for pace in paces] == [False, True]

"""The briefing shows the possible traffic and moves without revealing the hidden cause."""

from __future__ import annotations

from capgame.levels.features import introduced_features
from capgame.levels.loader import load_text
from capgame.levels.nights import draw_night, seeds_with_cause
from capgame.render.glyphs import RenderMode
from capgame.tui.preferences.options import PlayerOptions
from capgame.views.briefing.details import LoadStep, briefing_view
from tests.support.players import briefing_text
from tests.support.quotes import QuotableText, quote

S = 1_000_000
TEXT = """
capgame: 1
id: rush
title: Rush
act: 2
cluster:
  regions:
    us: {nodes: n1, clients: 4/s}
    eu: {nodes: n2, clients: {0s: 2/s, 10s: 50/s}}
    ap: {nodes: n3, clients: 2/s}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 80ms, eu~ap: 80ms}
strategies: {raft: {leader: n1}, crdt: {}}
workload: {kind: register, keys: 4, reads: 50%}
deadline: 400ms
duration: 20s
seed: OWL
causes:
  europe: {was: Europe came., clients: {eu: {0s: 2/s, 10s: 16/s}}}
  asia: {was: Asia came., clients: {eu: 2/s, ap: {0s: 2/s, 10s: 12/s}}}
faults: [{at: 5s, crash: n1}]
moves: {budget: 3, allow: [route, transfer, tune], knobs: [pre-vote]}
score: {uptime: 50%}
"""
RUSH = load_text(TEXT, "rush.yaml")


def test_load_range_spans_all_causes():
    us, eu, ap = (region.load for region in briefing_view(RUSH).regions)
    assert us == (LoadStep(0, 4_000, 4_000),)
    assert eu == (LoadStep(0, 2_000, 2_000), LoadStep(10 * S, 2_000, 16_000))
    assert ap == (LoadStep(0, 2_000, 2_000), LoadStep(10 * S, 2_000, 12_000))


def test_traffic_and_request_counts_do_not_depend_on_the_cause():
    seeds = [next(seeds_with_cause(RUSH, cause)) for cause in ("europe", "asia")]
    one, other = (briefing_view(draw_night(RUSH, seed), night=seed) for seed in seeds)
    assert (one.regions, one.contract) == (other.regions, other.contract)
    assert (one.contract.requests, one.contract.max_requests) == (260, 300)


def test_variable_load_is_marked_without_colour():
    text = briefing_text(RUSH, "d", options=PlayerOptions(ink=RenderMode.LINE))
    assert quote("screens.the-shift-varies") in QuotableText(text)
    rows = {row.split()[0].lower(): row[:60] for row in text.splitlines() if "▁" in row or "▂" in row}
    assert ["░" in rows[group] for group in ("us", "eu", "ap")] == [False, True, True]
    assert "2–16/s" in rows["eu"]


def test_only_the_moves_that_the_chosen_strategy_has_are_listed():
    for offer, verbs in (("raft", ["route", "transfer", "tune"]), ("crdt", ["route"])):
        brief = briefing_view(RUSH, offer=offer, new=introduced_features(RUSH, ()))
        assert [verb for verb, _ in brief.attention.verbs] == [name for name, _ in brief.novelties] == verbs

"""The debrief's first page: which runs are on the chart, and that its sentences are true of the run."""

from __future__ import annotations

import re
from dataclasses import replace

import pytest
from quotes import QuotableText, quote

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.render.charts.promise_chart import PromiseAxis
from capgame.render.debrief.trade_off import draw_trade_off
from capgame.render.glyphs import RenderMode
from capgame.render.state import RenderState
from capgame.strategies.cap import CapLabel
from capgame.strategies.knob import FailureMode
from capgame.views.debrief.advice import advice_from_result
from capgame.views.debrief.summary import summarize_result
from capgame.views.debrief.trade_off import PlaySource, RivalOffer, explain_trade_off, run_rival, trade_off_view
from capgame.views.debrief.view import debrief_view

LEVEL = """
capgame: 1
id: small
title: Small
act: 1
cluster:
  regions:
    us: {{nodes: n1 n2, clients: 8/s}}
    eu: {{nodes: n3, clients: 8/s}}
  rtt: {{inside: 2ms, us~eu: 80ms}}
strategies:
  raft: {{leader: n1}}
  crdt: {{gossip: 100ms}}
  pb: {{is: primary-backup, reads: nearest}}
workload: {{kind: register, keys: 3, reads: 70%}}
deadline: {deadline}
duration: 12s
seed: KIWI
faults: [{fault}]
moves: {{budget: 3, allow: [route, reads]}}
score: {{uptime: 90%, correctness: 90%, model: {model}}}
plays: [{plays}]
"""
CUT, NODES_ONLY = "{at: 2s, for: 8s, cut: us | eu}", "{at: 2s, for: 8s, cut: n3 | n1 n2}"
CRASH = "{at: 2s, for: 8s, crash: n3}"


def small(fault=CUT, deadline="400ms", model="linearizable", plays=""):
    return load_text(LEVEL.format(fault=fault, deadline=deadline, model=model, plays=plays))


def explained(level, offer, *moves, **how):
    result = run_level(level, strategy=offer, moves=moves, traced=False, **how).result
    return result, explain_trade_off(level, result)


@pytest.mark.parametrize(
    ("level", "offer", "moves", "sentence"),
    [
        ({}, "raft", (), "gave-up-availability"),
        ({}, "crdt", (), "gave-up-consistency"),
        ({}, "pb", (), "gave-up-both"),
        ({"model": "eventual"}, "crdt", (), "weak-and-available"),
        ({"model": "eventual"}, "raft", (), "weak-and-unanswered"),
        ({"model": "eventual"}, "raft", ("3s reads n3 stale",), "weak-and-stale"),
        ({"fault": NODES_ONLY}, "raft", ("3s route eu n1",), "routed-around"),
        ({}, "raft", ("3s route eu n1",), "gave-up-availability"),  # this cut stops the customers too
        ({"fault": f"{CUT}, {{at: 1s, for: 10s, crash: n2}}"}, "crdt", (), "gave-up-consistency"),
        ({"fault": "{at: 2s, for: 8s, cut: n2 | n3}"}, "raft", (), "unharmed"),
        ({}, "raft", ("0s route eu n1",), "unreached"),
        ({"fault": f"{CUT}, {{at: 4s, for: 4s, slow: n3, factor: 1000}}"}, "crdt", (), "gave-up-consistency"),
        ({}, "crdt", ("6s route eu n1",), "gave-up-consistency"),  # no node refused those who were sent across the cut
        ({"fault": CRASH}, "raft", (), "stopped-and-cost"),
        ({"fault": CRASH}, "raft", ("0s route eu n1",), "stopped"),
        ({"fault": "{at: 2s, for: 8s, link: n1 <-> n3, loss: 50%}"}, "raft", (), "bad-link-and-cost"),
        ({"fault": ""}, "raft", (), "no-partition"),
        ({"fault": "", "deadline": "50ms"}, "raft", (), "paid-in-latency"),
        ({"fault": "", "deadline": "1ms"}, "raft", (), "no-partition-and-cost"),  # no strategy is that fast
        ({"fault": ""}, "crdt", (), "paid-in-consistency"),
    ],
)
def test_theorem_sentence_matches_the_run(level, offer, moves, sentence):
    _, explanation = explained(small(**level), offer, *moves)
    assert quote(f"tradeoff.{sentence}") in QuotableText(explanation.theorem)


def test_theorem_sentence_counts_the_requests_that_the_partition_cost():
    result, explanation = explained(small(), "raft")
    unanswered = result.uptime.refused + result.uptime.unanswered
    counted = next(int(word) for word in explanation.theorem.split() if word.isdigit())
    assert 0.9 * unanswered <= counted <= unanswered


@pytest.mark.slow
def test_failures_outside_the_partition_are_not_blamed_on_the_theorem():
    level = find_level("keep-the-receipt")
    won, lost = (explained(level, offer, "page 1 + 1s promote n2")[1].theorem for offer in ("semi-sync", "sync"))
    assert quote("tradeoff.and-outside") in QuotableText(lost)
    assert lost != won
    assert quote("tradeoff.and-outside") not in QuotableText(explained(small(), "raft")[1].theorem)


@pytest.mark.slow
def test_read_that_misses_a_write_from_the_partition_is_attributed_to_it():
    result, explanation = explained(find_level("scan-now-ask-later"), "strict", "page 1 + 1s tune w 1")
    assert result.anomalies
    assert quote("tradeoff.gave-up-both") in QuotableText(explanation.theorem)


@pytest.mark.parametrize(
    ("level", "offer", "before", "after"),
    [
        ("just-looking", "raft", CapLabel.CP, CapLabel.NEITHER),
        ("just-looking", "crdt", CapLabel.AP, CapLabel.NEITHER),
        ("scan-now-ask-later", "loose", CapLabel.AP, CapLabel.NEITHER),
        ("two-out-of-three", "majority", CapLabel.CP, None),
    ],
)
def test_the_chart_says_when_a_move_changed_the_label(level, offer, before, after):
    level = find_level(level)
    point = run_rival(level, "", offer, level.seed)
    assert (point.label, point.changed_label) == (before, after)


def test_a_run_that_was_left_before_the_cut_had_no_partition():
    _, explanation = explained(small(), "raft", until_us=1_500_000)
    assert explanation.theorem == tr("tradeoff.no-partition")


@pytest.mark.parametrize(
    ("level", "offer", "sentence", "harm"),
    [
        ({}, "raft", "refused", FailureMode.UNANSWERED),
        ({}, "crdt", "stale", FailureMode.WRONG),
        ({"fault": CRASH}, "raft", "unanswered", FailureMode.UNANSWERED),
        ({"fault": "", "deadline": "50ms"}, "raft", "late", FailureMode.UNANSWERED),
        ({"fault": ""}, "raft", "none", FailureMode.NONE),
        ({"model": "eventual"}, "crdt", "none-weak", FailureMode.NONE),
    ],
)
def test_example_customer_is_one_whom_the_run_failed(level, offer, sentence, harm):
    customer = explained(small(**level), offer)[1].customer
    assert quote(f"tradeoff.customer-{sentence}") in QuotableText(customer.sentence)
    assert customer.harm is harm


def test_example_customer_comes_from_the_broken_contract():
    result, explanation = explained(replace(find_level("sold-out"), show=None), "crdt")
    assert quote("tradeoff.customer-oversold") in QuotableText(explanation.customer.sentence)
    assert result.by_kind["oversold"][0].sentence in explanation.customer.evidence


def test_level_that_hides_sessions_and_keys_does_not_quote_the_checker():
    assert explained(find_level("sold-out"), "crdt")[1].customer.evidence == ""


ROUTE = "strategy: raft, moves: [3s route eu n1]"
LATE_WIN = "{name: late, strategy: raft, moves: [4s route eu n1], expect: [outcome is won]}"


@pytest.mark.parametrize(
    ("plays", "played", "moves"),
    [
        (f"{LATE_WIN}, {{name: reference, {ROUTE}}}", PlaySource.BEST, ["3s route eu n1"]),
        (f"{LATE_WIN}, {{name: best raft, {ROUTE}, expect: [outcome is lost]}}", PlaySource.BEST, ["3s route eu n1"]),
        (f"{{name: reference, strategy: crdt}}, {LATE_WIN}", PlaySource.WINNING, ["4s route eu n1"]),
        (f"{{name: a mistake, {ROUTE}, expect: [outcome is lost]}}", PlaySource.ALONE, []),
    ],
)
def test_rival_uses_the_same_seed_and_the_best_known_play(plays, played, moves):
    level = small(NODES_ONLY, plays=plays)
    point = run_rival(level, "", "raft", "MANGO")
    expected = run_level(level, strategy="raft", seed="MANGO", moves=moves).result
    assert (point.played, point.uptime_ppm) == (played, round(expected.uptime.value * 1e6))


def view_of(level, result, unlocked=None):
    report = debrief_view(result, level, None, None, unlocked)
    return report, trade_off_view(level, result, report.offers)


def test_the_players_own_offer_is_a_rival_only_after_a_loss_that_other_moves_avoid():
    level = small(NODES_ONLY, plays=f"{{name: reference, {ROUTE}}}")
    for moves, own in (((), True), (("2s route eu n1",), False)):
        _, view = view_of(level, run_level(level, moves=moves).result, ["raft", "crdt"])
        assert {rival.offer.name for rival in view.rivals} == {"crdt", *["raft"] * own}


@pytest.mark.slow
def test_with_several_products_the_chart_is_about_the_weakest():
    level = find_level("opening-night")
    result = run_level(
        level, strategy="cart=raft,seats=escrow,wallet=raft", moves=["page 1 + 1s reads n3 stale"]
    ).result
    report, view = view_of(level, result)
    (other,) = (rival.offer for rival in view.rivals if not rival.offer.chosen)
    assert (view.product, other.name, other.offer) == ("cart", "crdt", "cart=crdt,seats=escrow,wallet=raft")
    assert tr("tradeoff.stale-allowed") in draw_trade_off((80, 24), report, view, RenderState()).text()
    point = run_rival(level, "cart", other.offer, result.seed)
    assert (point.name, point.uptime_ppm) == ("crdt", 1_000_000)


@pytest.mark.parametrize("promised", [0, 500_000, 999_000, 1_000_000])
def test_a_value_is_inside_the_region_exactly_if_it_keeps_the_promise(promised):
    values = sorted({0, 333_333, max(0, promised - 1), promised, 999_999, 1_000_000})
    axis = PromiseAxis.covering(values, promised, 7)
    cells = [axis.cell(value) for value in values]
    assert cells == sorted(cells)
    assert all(0 <= cell < 7 for cell in cells)
    assert [cell >= axis.boundary for cell in cells] == [value >= promised for value in values]


@pytest.mark.parametrize("size", [(80, 24), (120, 40), (100, 32), (200, 24), (80, 60)])
def test_the_page_has_every_run_and_both_sentences_but_no_targets_of_moves(size):
    level = small(NODES_ONLY, plays=f"{{name: reference, {ROUTE}}}")
    result, explanation = explained(level, "crdt")
    report, view = view_of(level, result)
    waiting = QuotableText(draw_trade_off(size, report, view, RenderState()).text())
    assert quote("tradeoff.running") in waiting
    rivals = tuple(RivalOffer(it.offer, run_rival(level, "", it.offer.offer, "KIWI"), False) for it in view.rivals)
    view = replace(view, rivals=rivals, explanation=explanation, explaining=False)
    text = draw_trade_off(size, report, view, RenderState(mode=RenderMode.LINE)).text()
    for words in (explanation.theorem, explanation.customer.sentence, tr("tradeoff.promised")):
        assert words in " ".join(text.split())
    assert all(tr(f"tradeoff.played.{how}") in text for how in ("you", "best", "alone"))
    assert text.count("◉") == 2
    assert tr("tradeoff.moves-of-kinds", moves=tr("screens.moves", count=1), kinds="route") in text
    assert "route eu" not in text


def debrief(name, offer, *moves, seed=None):
    """Return the finished view, and its page at 80x24."""
    level = find_level(name)
    result, explanation = explained(level, offer, *moves, seed=seed)
    report, view = view_of(level, result)
    rivals = (
        RivalOffer(it.offer, run_rival(level, view.product, it.offer.offer, result.seed), False) for it in view.rivals
    )
    view = replace(view, rivals=tuple(rivals), explanation=explanation, explaining=False)
    return view, draw_trade_off((80, 24), report, view, RenderState()).text()


@pytest.mark.parametrize(
    ("name", "offer", "moves", "seed", "sentence"),
    [
        ("home-crowd", "escrow", ["page 1 + 1s rebalance n1 n3 180"], "TEVO4", "sold-out"),
        ("home-crowd", "escrow", [], "TEVO4", "out-of-share"),
        ("one-cart-two-phones", "siblings", [], "RAMO6", "weak-and-wrong"),
        ("not-for-the-boss", "eventual", [], "DEDE5", "weak-and-wrong"),
    ],
)
def test_the_theorem_is_not_blamed_for_an_empty_stock_or_a_bad_merge(name, offer, moves, seed, sentence):
    assert explained(find_level(name), offer, *moves, seed=seed)[1].theorem == quote(f"tradeoff.{sentence}")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("offer", "moves", "sentence"),
    [("loose", [], "missing"), ("strict", ["page 1 + 1s tune r 1"], "wrong"), ("majority", [], None)],
)
def test_loss_is_blamed_on_the_moves_only_if_the_strategy_can_win_that_seed(offer, moves, sentence):
    view, text = debrief("scan-now-ask-later", offer, *moves)
    assert view.lost_by_response == bool(sentence)
    assert not sentence or quote(f"tradeoff.response-{sentence}", offer=offer) in QuotableText(text)


@pytest.mark.slow
def test_offer_row_explains_the_same_night_if_there_is_room():
    assert tr("tradeoff.same-night-explained") in debrief("sold-out", "raft")[1]
    offer_row = debrief("one-cart-two-phones", "crdt")[1].splitlines()[-3]
    assert tr("tradeoff.same-night-with") in offer_row
    assert "last-write" in offer_row


def test_runs_with_the_same_result_stand_apart_on_the_chart():
    _, text = debrief("scan-now-ask-later", "loose", "page 1 + 1s tune r 2")
    assert not re.search(r"◉\d|\d◉", text)


def test_with_several_products_each_has_its_result_and_the_theorem_names_one():
    view, text = debrief("opening-night", "cart=crdt,seats=escrow,wallet=raft")
    for product, offer, outcome in (("cart", "crdt", "won"), ("seats", "escrow", "won"), ("wallet", "raft", "lost")):
        assert tr("tradeoff.product-status", product=product, offer=offer, outcome=outcome) in text
    assert tr("tradeoff.this-product", product="wallet") in view.explanation.theorem


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "offer"), [("sold-out", "raft"), ("the-like-button", "crdt"), ("nothing-is-broken", "crdt")]
)
def test_a_win_in_the_first_levels_shows_the_rule_and_the_example(name, offer):
    level, text = find_level(name), " ".join(debrief(name, offer)[1].replace("▌", "").split())
    assert level.teaches.strip() in text
    assert level.debrief.aha.strip() in text


@pytest.mark.parametrize(
    ("name", "offer", "reason"),
    [
        ("sold-out", "crdt", quote("advice.broke-contract", contract=tr("chooser.contract.no-oversell"))),
        ("nothing-is-broken", "raft", quote("advice.low-uptime", promised="95%", fate="late")),
        ("one-cart-two-phones", "siblings", quote("advice.low-correctness", promised="99%")),
    ],
)
def test_the_advice_after_a_wrong_strategy_names_the_promise_that_it_broke(name, offer, reason):
    level = find_level(name)
    assert QuotableText(advice_from_result(level, run_level(level, strategy=offer, traced=False).result)).startswith(
        reason
    )


def test_regions_are_written_as_on_the_map():
    level = find_level("the-like-button")
    result, explanation = explained(level, "raft")
    lines = summarize_result(level, result)
    text = f"{explanation.customer.sentence} {lines.happened} {lines.cost} {lines.advice}"
    assert set(re.findall(r"\b(?:us|eu)\b", text, re.IGNORECASE)) == {"US", "EU"}


@pytest.mark.slow
def test_narrow_table_says_why_each_run_lost():
    page = debrief("keep-the-receipt", "async", "8s promote n2")[1]
    assert "your run: lost (✕ lost writes)" in page
    assert "lost (low uptime)" in page

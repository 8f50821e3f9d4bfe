"""What a result says of other strategies, and of three stars, comes from plays that were tried."""

import pytest

from capgame.analyses.known_plays import best_known_play
from capgame.game.headless import RunChoices, run_level
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.views.debrief.verdict import describe_third_star
from tests.support.result_screen import result_on_screen
from tests.support.workers import INLINE

TEXT = """
capgame: 1
id: detour
cluster: {regions: {us: {nodes: n1 n2, clients: 3/s}, eu: {nodes: n3, clients: 9/s}}}
strategies: {raft: {leader: n1}, majority: {}, near: {is: primary-backup, primary: n3}}
workload: {kind: register, keys: 2, reads: 70%}
duration: 10s
faults: [{at: 1s, for: 8s, cut: n1 n2 | n3, page: 1s}]
moves: {allow: [route, transfer], from: page}
score: {uptime: 50%, stars: [600, 700]}
plays:
  - {name: reference, moves: [2s route eu n1, 9.5s transfer n2], expect: [stars is 3]}
"""
OTHER_OFFERS = ", majority: {}, near: {is: primary-backup, primary: n3}"
UNKNOWN = "★★★ needs 999, which no known play reaches on this night."


async def analyse(level, offer, *, unlocked=None, **how):
    result = run_level(level, strategy=offer, **how).result
    unlocked = unlocked or [offer.name for offer in level.offers]
    analysis = DebriefAnalysis(ScoredRun(level, result), best=None, unlocked=unlocked)
    await analysis.load_rows(INLINE)
    return analysis


def third_star(analysis):
    return describe_third_star(analysis.trade_off, analysis.report.stars_at[-1])


@pytest.mark.parametrize("unlocked", [None, ["majority"]], ids=["all offers", "the reference's is locked"])
async def test_the_best_moves_are_tried_under_the_players_strategy_whatever_the_level_claims(unlocked):
    level = load_text(TEXT + "  - {name: best majority, strategy: majority, expect: [outcome is lost]}\n")
    analysis = await analyse(level, "majority", unlocked=unlocked)
    routed = run_level(level, strategy="majority", moves=["2s route eu n1"]).result
    assert analysis.trade_off.best_with("majority").score == routed.score
    assert third_star(analysis) == "★★★ needs 700: your strategy, with the right moves."


@pytest.mark.slow
async def test_an_offer_without_a_best_play_gets_the_best_moves_and_a_row_without_moves_says_so(tmp_path):
    level = load_text(TEXT)
    async with result_on_screen(tmp_path, level, RunChoices("raft", level.seed)) as (player, _):
        await player.until(lambda: "best known" in player.text)
        lines = player.text.splitlines()
        (majority,) = (line for line in lines if "majority (CP)" in line)
        (near,) = (line for line in lines if " near (" in line)
        assert "★★★" in majority
        assert "no moves" not in majority
        assert "no moves" in near


@pytest.mark.slow
async def test_a_level_that_allows_no_moves_does_not_mention_them():
    analysis = await analyse(find_level("sold-out"), "crdt")
    assert [row.remark for row in analysis.table.others] == [""]


@pytest.mark.slow
@pytest.mark.parametrize(("moves", "can_show"), [((), True), (("2s route eu n1",), False)], ids=["idle", "as good"])
async def test_a_night_without_three_stars_says_so_and_offers_to_show_only_a_better_play(tmp_path, moves, can_show):
    level = load_text(TEXT.replace("[600, 700]", "[600, 999]").replace(OTHER_OFFERS, ""))
    async with result_on_screen(tmp_path, level, RunChoices("raft", level.seed, moves=moves)) as (player, _):
        await player.until(lambda: UNKNOWN in player.text)
        assert ("show me how" in player.text) == can_show


async def test_a_level_without_plays_says_nothing_of_known_ones():
    level = load_text(TEXT.partition("plays:")[0].replace("[600, 700]", "[600, 999]"))
    assert third_star(await analyse(level, "raft")) == "★★★ needs 999."


@pytest.mark.slow
async def test_semi_sync_can_win_43_seconds():
    analysis = await analyse(find_level("43-seconds"), "pb-semi", seed="MANGO")
    assert third_star(analysis) == "★★★ needs 800: your strategy, with the right moves."


def test_an_offers_best_play_keeps_its_offer_where_the_reference_changes_with_the_cause():
    level = find_level("rain-or-shine")
    offers = [offer.name for offer in level.offers]
    assert [best_known_play(level, "TAMA5", "", offer).offer for offer in offers] == offers


@pytest.mark.soak
async def test_the_best_play_refunds_just_tonights_tickets_without_a_seat():
    level = find_level("rain-or-shine")
    repairs = ["28s repair n1", "55s repair n1"]
    analysis = await analyse(level, "crdt", seed="TAMA5", moves=repairs)
    best = analysis.trade_off.best_with("crdt")
    assert best.result.counts == {"refund": analysis.result.counts["no-seat"]}
    assert best.score > 874
    assert third_star(analysis) == UNKNOWN.replace("999", "885")


@pytest.mark.soak
async def test_a_strategy_that_is_not_tonights_best_gets_the_exact_refund_too():
    analysis = await analyse(find_level("rain-or-shine"), "crdt", seed="NOBO8")
    row = analysis.trade_off.best_with("crdt")
    assert row.stars == 2
    assert list(row.result.counts) == ["refund"]


async def test_the_best_settings_are_tried_under_each_strategy_that_accepts_them():
    level = load_text("""
capgame: 1
id: dials
cluster: {regions: {us: {nodes: n1 n2, clients: 3/s}, eu: {nodes: n3, clients: 9/s}}}
strategies: {two: {is: quorum, r: 2, w: 2}, three: {is: quorum, r: 3, w: 3}, raft: {}}
workload: {kind: register, keys: 2, reads: 70%}
duration: 10s
faults: [{at: 1s, for: 5s, cut: n1 n2 | n3, page: 1s}]
plan: {knobs: [r, w]}
score: {uptime: 90%, correctness: 10%, stars: [600, 700]}
plays: [{name: reference, strategy: two, knobs: {r: 1, w: 1}, expect: [stars is 3]}]
""")
    analysis = await analyse(level, "three")
    tuned = run_level(level, strategy="three", knobs={"r": "1", "w": "1"}).result
    assert analysis.trade_off.best_with("three").score == tuned.score
    assert "another strategy" not in third_star(analysis)


@pytest.mark.soak
async def test_a_losing_strategy_is_never_shown_with_less_than_it_scores_without_moves():
    level = find_level("keep-the-receipt")
    idle = run_level(level, strategy="async", seed="TONO7").result
    written = best_known_play(level, "TONO7", "", "async").run(level).result
    assert written.score < idle.score
    other_offer = next(offer.name for offer in level.offers if offer.name != "async")
    analysis = await analyse(level, other_offer, seed="TONO7")
    assert analysis.trade_off.best_with("async").score == idle.score

"""Matching or beating the best known play: celebrated, saved, shown at home and shared."""

import pytest

from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.levels.index import level_key
from capgame.levels.loader import load_text
from capgame.records.best_known import Distinction, read_distinctions
from capgame.records.progress import Progress
from capgame.records.save_merge import merge_saves
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.widgets.clipboard import Clipboard
from capgame.views.playback.pasted_code import verify_pasted_code
from capgame.views.share_code import CodeState
from tests.support.players import playing
from tests.support.quotes import quote
from tests.support.workers import INLINE

LEVEL = load_text("""
capgame: 1
id: detour
cluster: {regions: {us: {nodes: n1 n2, clients: 3/s}, eu: {nodes: n3, clients: 9/s}}}
strategies: {raft: {leader: n1}}
workload: {kind: register, keys: 2, reads: 70%}
duration: 10s
faults: [{at: 1s, for: 8s, cut: n1 n2 | n3, page: 1s}]
moves: {allow: [route], from: page}
score: {uptime: 50%, stars: [510, 520]}
plays:
  - {name: reference, moves: [5s route eu n1], expect: [stars is 3]}
  - {name: quicker, moves: [3s route eu n1], expect: [stars is 3]}
""")


def routed_at(second):
    return run_level(LEVEL, moves=[f"{second}s route eu n1"]).result


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("second", "how", "is_earned"),
    [(3, {}, True), (4, {}, False), (2, {"went_back": True}, False), (2, {"watched": True}, False)],
)
async def test_the_distinction_takes_an_unaided_run_that_no_known_play_beats(second, how, is_earned):
    result = routed_at(second)
    analysis = DebriefAnalysis(ScoredRun(LEVEL, result), best=None, unlocked=["raft"], **how)
    await analysis.load_rows(INLINE)
    assert analysis.trade_off.distinction == (
        Distinction(LEVEL.seed, result.score, result.score) if is_earned else None
    )


@pytest.mark.slow
async def test_a_better_run_is_celebrated_saved_and_shared(tmp_path, monkeypatch):
    sent = []

    monkeypatch.setattr(Clipboard, "copy", lambda _, text: sent.append(text))
    result, known = routed_at(2), routed_at(3).score
    async with playing(tmp_path, size=(80, 24), level=LEVEL) as player:
        await player.end_with(result)
        await player.until(lambda: quote("tradeoff.beaten", score=result.score, known=known) in player.text)
        await player.do("what_if")
        await player.press("tab")
        own, other = (line.index("▲route eu n1") for line in player.text.splitlines() if "▲" in line)
        assert other - own == 7  # a second, on 71 columns
        await player.press("escape")
        await player.do("share")
        await player.until(lambda: sent)
        await player.press("escape", "escape")
        await player.until(lambda: "★★★♛" in player.page_text)
        assert Progress(tmp_path).distinctions(level_key(LEVEL)) == [Distinction(LEVEL.seed, result.score, known)]
    assert f"#♛ beat the best known play on this night: {known}" in sent[0].splitlines()
    assert verify_pasted_code(sent[0]).state is CodeState.VERIFIED


def test_merged_saves_keep_the_higher_score_of_each_night_and_skip_malformed_ones():
    def save(**nights):
        return {
            "levels": {"a": {"best_known": {night: {"score": score, "known": 800} for night, score in nights.items()}}}
        }

    merged = merge_saves(save(A=803, B=820), save(A=807, B=810, C=800, D="900", E=799))
    assert [(run.night, run.lead) for run in read_distinctions(merged["levels"]["a"])] == [
        ("B", 20),
        ("A", 7),
        ("C", 0),
    ]

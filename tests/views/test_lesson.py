"""The closing text never describes a run that did not happen."""

from __future__ import annotations

import pytest

from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.playground.cleanup import describe_dropped, drop_invalid_plays_and_requests
from capgame.render.report.summary import summarize_run
from capgame.render.report.text import text_report
from capgame.views.analysis.claims import LostOnOtherNights
from capgame.views.debrief.lesson import lesson_view
from capgame.views.debrief.view import debrief_view

LEVEL = """
capgame: 1
id: endings
cluster: {regions: {a: {nodes: n1 n2, clients: 5/s}, b: {nodes: n3, clients: 5/s}}}
strategies: {raft: {leader: n1}, quorum: {r: 1, w: 1}}
workload: {kind: register}
duration: 4s
faults: [{at: 1s, cut: a | b}]
moves: {allow: [tune], knobs: [r]}
plan: {knobs: [r]}
score: {uptime: 90%, model: eventual}
debrief:
  aha: Somebody waits.
  endings:
    - {when: [offer is raft, outcome is lost], say: B waited.}
    - {knobs: {r: 2}, say: R was 2.}
"""


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("choices", "expected"),
    [
        ({"strategy": "raft"}, "B waited."),
        ({"strategy": "raft", "until_us": 3_000_000}, None),
        ({"strategy": "quorum"}, None),
        ({"strategy": "quorum", "knobs": {"r": "2"}}, "R was 2."),
        ({"strategy": "quorum", "moves": ["1s tune r 2"]}, "R was 2."),
        ({"strategy": "quorum", "knobs": {"r": "2"}, "moves": ["1s tune r 3"]}, None),
    ],
)
def test_a_run_gets_the_ending_that_fits_it_or_else_the_general_lesson(choices, expected):
    level = load_text(LEVEL)
    lesson = lesson_view(ScoredRun(level, run_level(level, **choices).result))
    assert lesson.aha == (expected or tr("lesson.general", text="Somebody waits."))


@pytest.mark.slow
def test_the_report_of_a_loss_has_its_lesson():
    run = run_level(load_text(LEVEL), strategy="raft")
    assert not run.result.won
    assert "B waited." in text_report(run)


@pytest.mark.parametrize(
    ("old", "new", "named"),
    [
        ("offer is raft", "offer is rafts", "rafts"),
        ("outcome is lost", "outcome is lose", "lose"),
        ("outcome is lost", "2s leader is n1", "2s leader is n1"),
        ("{r: 2}, say", "{w: 2}, say", "w"),
        ("{r: 2}, say", "{r: many}, say", "many"),
        ("knobs: {r: 2}, say", "say", "endings[1]"),
    ],
)
def test_an_ending_that_could_never_apply_is_refused(old, new, named):
    with pytest.raises(BadInput) as caught:
        load_text(LEVEL.replace(old, new))
    assert named in str(caught.value)
    assert "debrief.endings" in str(caught.value)


def test_endings_do_not_change_the_hash():
    assert load_text(LEVEL).hash == load_text(LEVEL.partition("  endings:")[0]).hash


@pytest.mark.soak
def test_lucky_win_ending_says_how_other_seeds_go():
    level = find_level("not-for-the-boss")
    run = run_level(level, strategy="eventual", seed="DERI6")
    summary = summarize_run(run)
    (claim,) = (claim for claim in summary.luck.claims if isinstance(claim, LostOnOtherNights))
    assert run.result.won
    assert claim.lost == sum(not night.run(level, traced=False).result.won for night in claim.nights)
    aha = debrief_view(ScoredRun(level, run.result), None, luck=summary.luck).lesson.aha
    assert aha == f"{summary.luck} {level.debrief.endings[0].say.strip()}"
    assert not summarize_run(run_level(level, strategy="causal", seed="DERI6")).luck


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "offer", "moves", "is_general"),
    [
        ("scan-now-ask-later", "loose", ["page 1 + 1s tune r 2"], False),
        ("scan-now-ask-later", "loose", ["page 1 + 1s tune r 3"], True),
        ("ten-million-likes", "write-the-total", ["page 1 + 2s route eu n3", "page 4 + 0s route us n3"], True),
    ],
)
def test_another_way_to_play_gets_the_general_lesson(name, offer, moves, is_general):
    level = find_level(name)
    lesson = lesson_view(ScoredRun(level, run_level(level, strategy=offer, moves=moves, traced=False).result))
    assert (lesson.aha == tr("lesson.general", text=level.debrief.aha.strip())) is is_general


def test_the_playground_drops_an_ending_whose_offer_is_gone_and_says_so():
    edited = drop_invalid_plays_and_requests(LEVEL.replace("raft: {leader: n1}, ", ""))
    assert [ending.say for ending in load_text(edited).debrief.endings] == ["R was 2."]
    assert describe_dropped(LEVEL, edited) == tr("lesson.endings-gone", count=1)

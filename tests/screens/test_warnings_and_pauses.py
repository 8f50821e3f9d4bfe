"""What the player is told around a risky decision: previews, confirmations, pauses, hidden causes, and stars won with
rewind.
"""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_edition, find_level
from capgame.levels.loader import load_text
from capgame.levels.nights import seeds_with_cause
from capgame.moves import VERBS
from capgame.playback.pasted_code import verify_pasted_code
from capgame.records.progress import Progress
from capgame.records.save_merge import merge_saves
from capgame.records.share_text import format_share_text as in_a_chat
from capgame.records.verification import verify
from capgame.submissions.extraction import extract_recordings
from capgame.tui.engine.live_run import MIN_READING_US
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.shift.screen import ShiftScreen
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import level, run_until
from tests.support.players import playing
from tests.support.previews import instant_preview, tried_preview
from tests.support.quotes import QuotableText, quote
from tests.support.results import make_result

S = 1_000_000
TEXT = (Path(__file__).parent.parent / "levels" / "two-causes.yaml").read_text(encoding="utf-8")
LEVEL = load_text(TEXT)
LAGGING = load_text(TEXT.replace("  rtt:", "  lag: {n2: 3s}\n  rtt:"))
CUT = next(seeds_with_cause(LEVEL, "cut"))


def preview_at(level, move, *, seed="", second=14, preview=tried_preview):
    return preview(run_until(level, second * S, seed=seed), move)


@pytest.mark.parametrize("act", [1, 3])
def test_preview_predicts_the_outcome_in_every_act_if_nothing_is_hidden(act):
    assert preview_at(replace(LEVEL, act=act), "promote n2", seed=CUT).text == tr("preview.tag-two-primaries")


@pytest.mark.slow
@pytest.mark.parametrize(("second", "loses"), [(10, False), (19, True)], ids=["up to date", "refilling"])
def test_promoting_a_lagging_replica_warns_even_if_the_primary_is_up(second, loses):
    level = find_edition("stampede", "73a29dda71ecf846")
    level = replace(level, moves=replace(level.moves, from_page=False))
    assert preview_at(level, "promote n2", second=second, preview=instant_preview).harmful
    result = run_level(level, moves=[f"{second}s promote n2"], until_us=(second + 3) * S).result
    assert (result.counts.get("money-lost", 0) > 10) is loses


def test_preview_shows_observed_answers_while_a_fault_is_unseen():
    preview = preview_at(level("raft", faults=("at: 1s, crash: n5, unseen: 9s",)), "route eu n1", second=3)
    assert quote("evidence.answers", node="n1") in QuotableText(preview.sentence)


@pytest.mark.slow
def test_clients_avoid_a_drained_node_while_another_is_available():
    used = []
    moves = ["30s drain n1", *(f"50s drain n{number}" for number in (2, 3))]
    hooks = [(at * S, lambda session: used.append(build_shift_view(session).groups[0].asks)) for at in (29, 31, 51)]
    run_level(find_edition("r-plus-w", "a304b38461375976"), moves=moves, until_us=52 * S, hooks=hooks)
    assert used == ["n1 n2 n3", "n2 n3", "n1 n2 n3"]


@pytest.mark.slow
async def test_typed_move_that_loses_data_needs_confirmation(tmp_path):
    async with playing(tmp_path, level=LAGGING, won=True, skip_home=True, seed="OWL") as player:
        await player.press("enter")
        while not player.shift.live.pause_reason or player.shift.live.pause_reason.kind != "page":
            await player.frames(1, S)
        records = player.shift.live.session.operator.records
        await player.burst(":promote n2\r\r")
        assert quote("preview.risk-missing") in player.text
        assert not records
        await player.frames(3)  # the fewest frames between two of four keys a second
        await player.press("enter")
        assert [record.move.text for record in records] == ["promote n2"]
        assert quote("evidence.accepted-standing") in player.text


@pytest.mark.slow
async def test_confirmation_resists_key_repeat_and_moves_that_would_make_it_unaffordable(tmp_path):
    poor = replace(LAGGING, moves=replace(LAGGING.moves, budget=VERBS["promote"].cost))
    async with playing(tmp_path, level=poor, won=True, skip_home=True, seed="OWL", size=(80, 24)) as player:
        await player.press("enter")
        while not player.shift.live.pause_reason or player.shift.live.pause_reason.kind != "page":
            await player.frames(1, S)
        records = player.shift.live.session.operator.records
        await player.burst(":promote n2\r")
        for _ in range(5):
            await player.frames(1, MIN_READING_US // 4)
            await player.press("enter")
        assert quote("game.too-fast") in player.text
        await player.burst(":route north n2\r")
        assert quote("game.answer-first", move="route north n2") in player.text
        assert quote("preview.risk-missing") in player.text
        assert not records
        await player.frames(3)  # the fewest frames between two of four keys a second
        await player.press("enter")
        assert [record.move.text for record in records] == ["promote n2"]


@pytest.mark.slow
async def test_debrief_reveals_the_cause_and_the_next_shift_recalls_it(tmp_path):
    tempted = run_level(LEVEL, seed=CUT, moves=["page 1 + 2s promote n2", "page 1 + 2s route north n2"]).result
    lost = run_level(LEVEL).result

    async with playing(tmp_path, level=LEVEL, won=True, skip_home=True, size=(80, 24)) as player:
        await player.end_with(tempted)
        await player.press("e")
        await player.until(lambda: "Only the cable was cut." in player.text)
        await player.until(lambda: "n1 was dead." in player.page_text)
        lines = player.page_text.partition(tr("verdict.causes-title"))[2].splitlines()
        rows = {words: next(row for row in lines if words in row) for words in ("cable", "dead")}
        assert (rows["cable"].split()[0], rows["dead"].split()[0]) == (tr("verdict.lost"), tr("verdict.won"))
        await player.press("escape")
        await player.end_with(lost)
        await player.until(lambda: not player.app.screen.report.is_account_pending)
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        await player.frames(3)
        assert tr("evidence.last-night") + "  n1 was dead." in player.text


@pytest.mark.slow
async def test_win_with_rewind_earns_hollow_stars(tmp_path):
    async with playing(tmp_path, level=LEVEL, won=True, skip_home=True, seed="OWL") as player:
        await player.press("enter")
        await player.until_it_stops()
        await player.burst(":route north n2\r")
        await player.press("space")
        await player.frames(3, S)
        await player.press("backspace")
        await player.burst(":promote n2\r")
        await player.frames(1, MIN_READING_US)
        await player.burst("\r:route north n2\r")
        await player.until_it_is_over()
        await player.until(lambda: "✧✧✧" in player.text)
        await player.until(lambda: tr("result.before-rewind") in player.text)
        assert player.app.progress.hollow(LEVEL.id) == 3


def test_hollow_stars_are_filled_by_a_win_without_rewind_or_an_older_save(tmp_path):
    progress = Progress(tmp_path)
    progress.record(make_result(stars=1, score=600))
    name = make_result().level.id
    progress.record(make_result(stars=3, score=900), went_back=True)
    assert (progress.hollow(name), progress.best_in_one_go(name), progress.best_went_back(name)) == (2, 600, True)
    elsewhere = {"levels": {name: {"stars": 2, "score": 750}}}
    assert merge_saves(progress._document, elsewhere)["levels"][name]["one_go"] == {"stars": 2, "score": 750}
    progress.record(make_result(stars=3, score=910))
    assert (progress.hollow(name), progress.best_in_one_go(name), progress.best_went_back(name)) == (0, None, False)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("went_back", "expected"), [(True, quote("records.assisted")), (False, quote("verdict.in-one-go")), (None, None)]
)
def test_share_text_says_whether_rewind_was_used(went_back, expected):
    result = run_level(LEVEL, moves=LEVEL.plays[-1].moves).result
    text = in_a_chat(result, LEVEL, went_back=went_back)
    (recording,) = extract_recordings(text, "chat")
    assert ("✧" in text) == bool(went_back)
    assert verify(recording.replay).result.stars == 3
    how = dict(verify_pasted_code(text).facts).get(tr("verdict.fact-how"))
    assert how is None if expected is None else QuotableText(how).startswith(expected)


@pytest.mark.slow
async def test_briefing_shows_par_and_home_previews_the_next_level(tmp_path):
    async with playing(tmp_path, won=True) as player:
        assert tr("verdict.next-elsewhere", level="The Last Two Seconds") in player.text
        await player.press("enter", "d")
        await player.until(lambda: quote("verdict.par", count=1) in player.text)
        await player.press("escape", "escape", "down")
        await player.until(lambda: quote("verdict.next-plain") in player.text)


@pytest.mark.slow
def test_a_headline_names_a_wrong_clock_only_once_the_timeline_shows_it():
    """n3's clock jumps at about 0:03 and is discovered ten seconds later. n2's goes wrong at 0:22 and stays hidden."""
    views = []
    hooks = [(at * S, lambda session: views.append(build_shift_view(session))) for at in range(25)]
    run_level(find_level("tomorrows-writes"), until_us=25 * S, hooks=hooks)
    undiscovered = [view.headline for view in views if not view.faults]
    assert any(headline.mood == "trouble" for headline in undiscovered)
    assert not [headline for headline in undiscovered if "clock" in headline.sentence]
    assert {name for view in views for name in re.findall(r"(\w+)'s clock", view.headline.sentence)} == {"n3"}


@pytest.mark.slow
async def test_failed_move_pauses_the_clock(tmp_path):
    async with playing(tmp_path, won=True, level=find_level("tomorrows-writes"), skip_home=True, seed="OWL") as player:
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        paged = await player.until_it_stops()
        await player.burst(":clock n1\r")  # it is n2's that is wrong
        await player.press("space")
        assert await player.until_it_stops() <= paged + S
        assert quote("game.came-to-nothing", move="clock n1") in player.text


@pytest.mark.slow
async def test_every_knob_fits_80_columns(tmp_path):
    level = find_level("one-bad-port")

    async with playing(tmp_path, size=(80, 24), won=True, level=level, skip_home=True, seed="PORT") as player:
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        await player.until_it_stops()
        await player.press("t")
        knobs = {knob.name: knob.value for knob in player.shift.view.knobs}
        for _ in level.moves.knobs:
            await player.press("tab")
            marked = player.shift.move_input.state.draft.marked_candidate
            assert f"{marked}: {knobs[marked]}" in player.text


@pytest.mark.slow
async def test_space_resumes_once_the_pause_has_been_visible_long_enough(tmp_path):
    async with playing(tmp_path, level=find_level("first-cut"), won=True, skip_home=True, size=(80, 24)) as player:
        await player.press("enter")
        while not player.shift.live.pause_reason or player.shift.live.pause_reason.kind != "page":
            await player.frames(1, S)
        await player.frames(2, S)
        await player.press("space")
        assert not player.shift.live.paused


@pytest.mark.slow
async def test_ignored_pause_key_and_fast_forward_are_indicated(tmp_path):
    async with playing(tmp_path, level=find_level("first-cut"), won=True, skip_home=True, size=(80, 24)) as player:
        await player.press("enter")
        while not player.shift.live.pause_reason or player.shift.live.pause_reason.kind != "page":
            await player.frames(1, S)
        await player.press("space")
        assert player.shift.live.paused
        assert tr("game.already-paused") in player.text
        assert player.shift.live.session.submit("route eu n1").accepted
        await player.frames(1, MIN_READING_US)
        await player.press("space")
        await player.frames(1)
        assert tr("game.already-paused") not in player.text
        for _ in range(60):
            if player.shift.live.speed == 1:
                await player.frames(1, S)
        await player.frames(3)
        speed = player.shift.live.speed
        assert tr("game.quiet", times=speed) in player.text
        assert f"▸▸ {speed:g}×" in player.text


@pytest.mark.slow
def test_force_that_discards_committed_entries_is_previewed_as_a_loss():
    source = level("raft", faults=("at: 1s, cut: n5 | *",)).source
    preview = preview_at(load_text(re.sub(r"keys: \d+", "keys: fresh", source)), "force n5", second=5)
    assert preview.harmful
    assert "lost for good" in preview.sentence


@pytest.mark.slow
async def test_opening_headline_is_replaced_when_traffic_starts(tmp_path):
    async with playing(tmp_path, level=find_level("first-cut"), won=True, skip_home=True, size=(80, 24)) as player:
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        await player.frames(10, S // 10)
        assert player.shift.view.headline.tag == tr("headline.tag-well")


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "zh_CN"])
async def test_the_whole_warning_for_force_is_shown_on_the_smallest_screen(tmp_path, language):
    options = PlayerOptions(language=language, reduced_motion=True, kernel="stepped", prepares_rewind=False)
    level = find_level("man-overboard")
    async with playing(tmp_path, level=level, skip_home=True, offer="raft", size=(80, 24), options=options) as player:
        await player.press("enter")
        await player.until_it_stops()
        for keys in ((*":force", "space", *"n3"), ("enter",)):
            await player.press(*keys)
            await player.frames(1)
            warning = player.shift.move_input.state.current_preview.sentence
            assert "".join(warning.split()) in "".join(player.text.split())
        assert language != "en" or quote("preview.risk-missing") in QuotableText(warning)

"""What the player is told before a risky move: its preview, its warning and its confirmation."""

import re
from dataclasses import replace

import pytest

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_edition, find_level
from capgame.levels.loader import load_text
from capgame.sim.moves import VERBS
from capgame.tui.engine.live_run import MIN_READING_US
from capgame.tui.preferences.options import PlayerOptions
from tests.support.every_verb import level, run_until
from tests.support.players import playing
from tests.support.previews import instant_preview, tried_preview
from tests.support.quotes import QuotableText, quote
from tests.support.two_causes import CUT_SEED, TWO_CAUSES, TWO_CAUSES_TEXT

S = 1_000_000

LAGGING = load_text(TWO_CAUSES_TEXT.replace("  rtt:", "  lag: {n2: 3s}\n  rtt:"))


def preview_at(level, move, *, seed="", second=14, preview=tried_preview):
    return preview(run_until(level, second * S, seed=seed), move)


@pytest.mark.parametrize("act", [1, 3])
def test_preview_predicts_the_outcome_in_every_act_if_nothing_is_hidden(act):
    assert preview_at(replace(TWO_CAUSES, act=act), "promote n2", seed=CUT_SEED).text == tr("preview.tag-two-primaries")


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


@pytest.mark.soak
def test_force_that_discards_committed_entries_is_previewed_as_a_loss():
    source = level("raft", faults=("at: 1s, cut: n5 | *",)).source
    preview = preview_at(load_text(re.sub(r"keys: \d+", "keys: fresh", source)), "force n5", second=5)
    assert preview.harmful
    assert "lost for good" in preview.sentence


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

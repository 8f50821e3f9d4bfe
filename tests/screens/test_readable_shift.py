"""What a player needs for a decision stays readable at 80x24, and both campaigns introduce and word things alike."""

import re
from dataclasses import replace

import pytest

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_edition, find_level, load_catalogue
from capgame.levels.features import introduced_features, unseen_details
from capgame.records.progress import Progress
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.shift.screen import ShiftScreen
from capgame.views.copy_picture import Mark
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import run_until
from tests.support.players import FULL_SCREEN, idle_result, playing
from tests.support.quotes import quote

S = 1_000_000
SMALL = (80, 24)


def view_at(level, offer, seconds):
    return build_shift_view(run_until(find_level(level), seconds * S, offer=offer))


def first_page(level, offer, index=0):
    at = run_until(find_level(level), 1, offer=offer).pages[index].at
    session = run_until(find_level(level), at, offer=offer)
    return session, AutoPause(PlayerOptions()).check_page(session)


async def until_paged(player, level, offer):
    await player.app.switch_screen(ShiftScreen(find_level(level), offer))
    await player.look()
    await player.do("skip")
    await player.until_it_stops()


@pytest.mark.slow
async def test_a_prompt_keeps_the_data_and_the_map_in_place(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        await until_paged(player, "overbooked", "crdt")
        position = player.where("290 seats left")
        for key in ("z", "3", "enter", "space"):
            await player.press(key)
            assert player.where("290 seats left") == position


@pytest.mark.slow
async def test_a_warning_does_not_cover_the_failed_primary(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        await until_paged(player, "keep-the-receipt", "semi-sync")
        await player.begin_move("promote n2")
        assert quote("preview.risk-missing", nodes="n2") in player.text
        assert "SHOP" in player.text
        assert "1 n1" in player.text
        assert "epoch 1" in player.text


def test_a_failing_chain_still_shows_its_order():
    text = draw_shift(SMALL, view_at("go-on-without-me", "chain", 7), RenderState()).text()
    assert all(re.search(chip, text) for chip in ("n1 +head", "n2 +2nd", "n3 +tail"))
    assert "▾" in text


@pytest.mark.parametrize(
    ("level", "offer", "marked"), [("two-out-of-three", "majority", ["n3"]), ("sold-out", "crdt", ["n1", "n2", "n3"])]
)
def test_a_majority_misses_updates_only_if_the_other_side_takes_writes(level, offer, marked):
    assert [copy.node for copy in view_at(level, offer, 12).copies if copy.number(Mark.MISSING)] == marked


@pytest.mark.parametrize(
    ("counts", "words"),
    [
        ({"ok": 1, "refused": 2}, "2 refused"),
        ({"ok": 0, "late": 1, "refused": 2, "unanswered": 1}, "4 failed"),
        ({"ok": 100, "late": 1, "refused": 2, "unanswered": 1, "wrong": 1}, "4 failed 1 wrong"),
    ],
)
def test_customer_counts_are_words_however_little_room_there_is(counts, words):
    view = view_at("sold-out", "raft", 1)
    view = replace(view, groups=(view.groups[0], replace(view.groups[1], **counts)))
    assert words in draw_shift(SMALL, view, RenderState()).text()


def test_a_page_shows_the_product_that_fails():
    session, reason = first_page("opening-night", "cart=crdt,seats=escrow,wallet=raft")
    assert session.services[reason.product].name == "wallet"


@pytest.mark.parametrize(("index", "is_warning"), [(0, False), (1, True)])
def test_a_warning_says_that_no_node_shows_it(index, is_warning):
    _, reason = first_page("two-rooms", "pb-async", index)
    assert (tr("game.only-a-warning") in reason.message) is is_warning


def test_a_move_from_a_played_level_of_another_campaign_is_not_new():
    levels, first_cut = load_catalogue().levels, find_level("first-cut")

    def is_route_new(*played):
        features = introduced_features(first_cut, levels, [find_level(name) for name in played])
        return "route" in [feature.name for feature in features]

    assert is_route_new("sold-out", "first-cut")
    assert not is_route_new("two-out-of-three")


def test_a_detail_is_unseen_until_a_played_level_has_shown_it():
    assert unseen_details([find_level("keep-the-receipt")]) == {"log", "knobs", "load", "pager", "score"}
    assert not unseen_details([FULL_SCREEN])


@pytest.mark.slow
async def test_the_full_screen_introduces_the_score_and_counts_budgets_as_the_main_campaign_does(tmp_path):
    Progress(tmp_path).record(idle_result("sold-out", strategy="raft"))
    async with playing(tmp_path, size=SMALL, home=True) as player:
        await player.app.switch_screen(ShiftScreen(FULL_SCREEN))
        await player.look()
        await player.do("recall_page")
        assert quote("display.about-score") in player.text
        assert quote("display.about-log") not in player.text  # log indexes appear only on request
        assert quote("chooser.max", limit="116") in player.text


@pytest.mark.slow
def test_clients_avoid_a_drained_node_while_another_is_available():
    used = []
    moves = ["30s drain n1", *(f"50s drain n{number}" for number in (2, 3))]
    hooks = [(at * S, lambda session: used.append(build_shift_view(session).groups[0].asks)) for at in (29, 31, 51)]
    run_level(find_edition("r-plus-w", "a304b38461375976"), moves=moves, until_us=52 * S, hooks=hooks)
    assert used == ["n1 n2 n3", "n2 n3", "n1 n2 n3"]

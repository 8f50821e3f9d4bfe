"""A drill on the choice screen: its table, going on call for a row, the runbook, and what the save keeps."""

import re
from contextlib import asynccontextmanager
from dataclasses import replace

import pytest
from textual import events

import capgame
from capgame.analyses.outlook.answer import OutlookQuery
from capgame.analyses.outlook.run import play_outlook
from capgame.analyses.reruns.steps import finish
from capgame.game.headless import RunChoices
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.scenarios import force_cause
from capgame.records.progress import Progress
from capgame.records.save_file import SaveFile
from capgame.records.share_code import encode_run
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.drill.screen import DrillScreen
from capgame.tui.messages import OpenBriefing, SaveImported
from capgame.tui.progress.campaign import Campaign
from capgame.views.drill import DrillTest, ScoreChange, scenario_row
from capgame.views.playback.pasted_code import verify_pasted_code
from tests.support.drills import CLUSTER, DRILL, NAMED_DRILL, SHORTHAND_DRILL, TWO_PRODUCTS, level_file, level_of
from tests.support.players import playing
from tests.support.quotes import quote

pytestmark = pytest.mark.slow

SPREAD = ("right", "plus")  # from 3-1-1 to 2-2-1, which leaves a majority whichever region fails
TEXT = NAMED_DRILL.replace("[restart, route]", "[restart, route, transfer]").replace("uptime: 60%", "uptime: 40%")
REFERENCE = "plays: [{name: reference, knobs: {place: 2-2-1}, expect: [stars is 3]}]\n"


@asynccontextmanager
async def drilling(folder, text=TEXT, size=(80, 24), **more):
    async with playing(folder, level=level_of(text), size=size, skip_home=True, **more) as player:
        yield player


async def until_tested(player):
    await player.until(lambda: isinstance(player.app.screen, DrillScreen) and player.app.screen.result is not None)
    await player.until(lambda: all(worker.is_finished for worker in player.app.workers))
    return player.app.screen.result


async def run_test(player):
    await player.press("enter")
    return await until_tested(player)


async def go_on_call(player, *moves):
    """Make the moves at the selected scenario's first page, finish the shift, and return to the table."""
    await player.press("o")
    if not player.shift.live.running:
        await player.resume()
    await player.until_it_stops()
    for move in moves:
        await player.submit_command(move)
    await player.until_it_is_over()
    assert isinstance(player.app.screen, DebriefScreen)
    await player.press("escape")
    return await until_tested(player)


def row(player, scenario):
    return next(line for line in player.text.splitlines() if line[3:].startswith(f"{scenario} "))


def timeline_letters(player):
    region = player.app.screen.query_one("#night").region
    return re.findall(r"\b[A-Z]\b", "\n".join(player.text.splitlines()[region.y : region.bottom]))


def headless(folder, text=TEXT, **choices):
    return capgame.run(level_file(folder, text), **choices)


async def test_each_row_has_the_figures_of_its_scenario_and_the_worst_is_explained(tmp_path):
    async with drilling(tmp_path) as player:
        assert "East lost power." in row(player, "east-down")
        await run_test(player)
        for scenario in headless(tmp_path).scenarios:
            figures = row(player, scenario.cause).split()
            assert str(scenario.uptime.spent) in figures
            assert str(scenario.score) in figures
        assert row(player, "east-down").startswith(" ▸")
        assert "✕ n1" in player.text
        assert "2 of 5 replicas were running" in player.text
        await player.press("down")
        assert "✕ n4" in player.text
        assert "✕ n1" not in player.text
        assert not player.app.screen.body.show_vertical_scrollbar


async def test_a_second_test_shows_each_rows_change_and_saves_the_worst_rows_stars(tmp_path):
    before = {scenario.cause: scenario.score for scenario in headless(tmp_path).scenarios}
    expected = headless(tmp_path, knobs={"place": "2-2-1"})
    async with drilling(tmp_path) as player:
        await run_test(player)
        await player.press(*SPREAD)
        assert tr("drill.changed") in player.text
        assert player.app.screen.result is None
        await run_test(player)
        gain = expected.scenarios[1].score - before["east-down"]
        assert row(player, "east-down").endswith(f"↑{gain}")
        await player.press("enter")  # nothing has changed, so this is no third attempt
    best = Progress(tmp_path).best("three-regions")
    assert (best.played, best.won, best.stars, best.score) == (2, 1, expected.stars, expected.score)


def test_an_arrow_has_no_points_beside_a_capped_score():
    level = level_of(TEXT)
    won = RunChoices(cause="calm").run(level).result
    tests = {
        score: DrillTest(level, RunChoices(), (), {"calm": replace(won, score=score)}) for score in (300, 499, 800)
    }
    changes = [scenario_row("calm", "", tests[800], tests[before], (), "").change for before in (300, 499)]
    assert changes == [ScoreChange(True, 500), ScoreChange(True, 0)]


async def test_a_design_that_is_changed_back_counts_as_tested(tmp_path):
    async with drilling(tmp_path) as player:
        tested = await run_test(player)
        await player.press("right", "c")
        assert player.app.screen.result is None
        await player.press("left", "c")
        assert player.app.screen.result == tested


async def test_the_moves_of_a_shift_improve_only_their_own_row_and_survive_a_restart(tmp_path):
    expected = headless(tmp_path, moves=["page 1 + 0s restart n3 if east-down"])
    assert expected.won
    async with drilling(tmp_path) as player:
        assert not (await run_test(player)).won
        result = await go_on_call(player, "restart n3")
        assert [scenario.score for scenario in result.scenarios] == [each.score for each in expected.scenarios]
        assert [len(scenario.moves) for scenario in result.scenarios] == [0, 1, 0]
        assert "▲ 0:03 restart n3" in player.text
    async with drilling(tmp_path, chosen=False) as player:
        assert (await until_tested(player)).score == expected.score
    progress = Progress(tmp_path)
    assert (progress.best("three-regions").played, progress.hollow("three-regions")) == (2, 0)


async def test_a_won_scenario_alone_earns_no_star_and_reveals_no_lesson(tmp_path):
    async with drilling(tmp_path, TEXT + "teaches: Spread out.\n") as player:
        await player.press("o")
        await player.until_it_is_over()
        assert player.app.screen.report.stars == 3
        assert "Spread out." not in player.text
        await player.press("enter")
        assert not (await until_tested(player)).won
    assert Progress(tmp_path).best("three-regions").stars == 0


def test_the_outlook_of_a_scenario_knows_its_faults_and_the_moves_so_far():
    text = TEXT.replace("faults:\n", "faults:\n  - {at: 8s, crash: eu, if: east-down}\n")
    choices = RunChoices(moves=("3s restart n3",), cause="east-down")
    stopped = choices.run(level_of(text), until_us=4_000_000)
    outlook = finish(play_outlook(OutlookQuery.of(stopped.session, None, 0)))
    assert outlook.products[0].failed == choices.run(level_of(text)).result.uptime.spent
    assert not outlook.is_estimate


async def test_a_move_is_marked_if_its_node_has_moved_or_the_strategy_lacks_it(tmp_path):
    async with drilling(tmp_path, size=(120, 40)) as player:
        await player.press("down", "down")
        await go_on_call(player, "transfer n3")
        assert "!" not in row(player, "west-down")
        await player.press(*SPREAD)
        assert tr("placement.relocated", node="n3", old="EAST", new="WEST") in player.text
        await player.choose_strategy("majority")
        assert tr("drill.move-left-out", offer="majority") in player.text
        assert (await run_test(player)).runbook == ()
        assert "▲1!" in row(player, "west-down")
        await player.choose_strategy("raft")
        assert (await run_test(player)).runbook == ("page 1 + 0s transfer n3 if west-down",)
        await player.click("west-down")
        await player.press("delete")
        assert (await until_tested(player)).runbook == ()


async def test_a_saved_design_comes_back_with_its_runbook(tmp_path):
    async with drilling(tmp_path) as player:
        await run_test(player)
        with_move = await go_on_call(player, "restart n3")
        await player.press("delete")
        await until_tested(player)
        await player.press("right", "c")  # another leader, which loses as well
        await run_test(player)
    async with drilling(tmp_path, chosen=False) as player:
        await until_tested(player)
        await player.press("m")
        assert "raft 3-1-1 ♛east  1 move" in player.text
        await player.press("up", "enter")
        await player.until(lambda: isinstance(player.app.screen, DrillScreen))
        result = await until_tested(player)
        assert (result.score, result.runbook) == (with_move.score, with_move.runbook)


async def test_the_shared_code_of_a_test_and_of_the_best_run_is_the_whole_drill(tmp_path):
    expected = headless(tmp_path, moves=["page 1 + 0s restart n3 if east-down"])
    async with drilling(tmp_path) as player:
        await run_test(player)
        await go_on_call(player, "restart n3")
        for keys in ((), SPREAD):  # an untested change leaves only the best run to share
            player.app.copy_to_clipboard("")
            await player.press(*keys, "y")
            await player.until(lambda: player.app.clipboard)
            verified = verify_pasted_code(player.app.clipboard).result
            assert [each.digest for each in verified.scenarios] == [each.digest for each in expected.scenarios]
            await player.press("escape")


async def test_a_pasted_drill_is_a_rival_for_the_table_and_for_each_shift(tmp_path):
    theirs = PlannedRun(level_of(TEXT), RunChoices(knobs=(("place", "2-2-1"),))).play()
    async with playing(tmp_path, size=(80, 24), won=True) as player:
        player.app.post_message(events.Paste(encode_run(ScoredRun.of(theirs))))
        await player.until(lambda: quote("rival.take-on") in player.text)
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, DrillScreen))
        await player.choose_strategy("raft")
        own = await run_test(player)
        race = tr("rival.lost", name=tr("rival.unnamed"), own=own.score, theirs=theirs.result.score)
        assert race in player.text
        await player.press("o")
        await player.until_it_is_over()
        rival = player.app.screen._findings.trade_off.rival
        assert (rival.result.cause, rival.score) == ("east-down", theirs.result.scenarios[1].score)


async def test_three_stars_show_the_lesson_and_the_crown_needs_the_best_known_score(tmp_path):
    text = TEXT + REFERENCE + "teaches: Spread out.\n"
    known = headless(tmp_path, text, knobs={"place": "2-2-1"}).score
    async with drilling(tmp_path, text) as player:
        await player.press(*SPREAD)
        await run_test(player)
        assert "Spread out." in player.text
        assert f"♛ {tr('drill.best-known', score=known)}" in player.text
    level = level_of(text)
    assert [run.known for run in Progress(tmp_path).for_text(level).distinctions(level.id)] == [known]


async def test_the_timeline_has_no_letter_while_the_lesson_hides_its_reason(tmp_path):
    async with drilling(tmp_path, TEXT + REFERENCE + "teaches: Spread out.\n") as player:
        await player.press(*SPREAD)
        await run_test(player)
        assert "Spread out." in player.text
        assert not timeline_letters(player)
        await player.press("down", "up")
        await until_tested(player)
        assert "Spread out." not in player.text
        assert timeline_letters(player) == ["A"]


async def test_a_cause_from_the_command_line_selects_its_row(tmp_path):
    level = force_cause(level_of(TEXT), "west-down")
    async with playing(tmp_path, level=level, size=(80, 24), skip_home=True) as player:
        assert row(player, "west-down").startswith(" ▸")
        await run_test(player)
    assert Progress(tmp_path).best(level.id).played == 1


async def test_the_arrows_reach_the_sliders_and_return_to_the_selected_row(tmp_path):
    text = TEXT.replace("{place: on}", "{place: on, knobs: [election-timeout]}")
    async with drilling(tmp_path, text) as player:
        before = player.app.campaign.design
        await player.press("down", "down", "down", "right")
        assert dict(player.app.campaign.design.knobs).keys() - dict(before.knobs).keys() == {"election-timeout"}
        await player.press("up")
        assert row(player, "west-down").startswith(" ▸")
        await player.press("up")
        assert row(player, "east-down").startswith(" ▸")


async def test_a_drill_without_placement_or_sentences_draws_its_faults(tmp_path):
    text = SHORTHAND_DRILL.replace("plan: {place: on}\n", "").replace("leader: east", "leader: n1")
    async with drilling(tmp_path, text) as player:
        await player.press("plus")
        result = await run_test(player)
        assert result.score == headless(tmp_path, text).score
        assert "✕ n3" in player.text
        assert "[+]" not in player.text
        assert "crash: east" not in player.text


async def test_twelve_scenarios_scroll_inside_the_table(tmp_path):
    causes = "".join(f"  case-{number}: {{was: Case {number}.}}\n" for number in range(12))
    faults = "".join(f"  - {{at: {number}s, crash: east, if: case-{number}}}\n" for number in range(1, 12))
    async with drilling(tmp_path, f"{CLUSTER}{DRILL}causes:\n{causes}faults:\n{faults}", analysed=False) as player:
        assert tr("drill.more-rows", count=6) in player.text
        await player.press("up")
        assert row(player, "case-11").startswith(" ▸")
        await player.press("enter", "up")  # keys work while no result has come in
        assert tr("drill.testing") in row(player, "case-10")
        assert row(player, "case-10").startswith(" ▸")


async def test_a_test_on_another_seed_is_not_saved_and_ends_at_home(tmp_path):
    async with drilling(tmp_path, seed="PEAR") as player:
        await player.press(*SPREAD)
        assert (await run_test(player)).won
        assert tr("drill.other-night", night="PEAR") in player.text
        campaign = player.app.campaign
        await player.press("escape")
        assert campaign.drill.seed == campaign.level.seed
    assert not Progress(tmp_path).played


async def test_a_shift_keeps_the_moves_that_its_strategy_cannot_make(tmp_path):
    async with drilling(tmp_path) as player:
        await player.press("down", "down")
        await go_on_call(player, "transfer n3")
        await player.choose_strategy("majority")
        await go_on_call(player, "route eu n1")
        await player.choose_strategy("raft")
        result = await run_test(player)
        assert [move.text for move in result.scenarios[2].moves] == ["transfer n3", "route eu n1"]


async def test_a_result_ends_with_its_runbook_even_while_a_machine_is_off_the_map(tmp_path):
    async with drilling(tmp_path) as player:
        await run_test(player)
        assert (await go_on_call(player, "restart n3")).won
        await player.press("minus", "delete", "plus")
        assert player.app.screen.result is None
        assert not (await run_test(player)).won


async def test_a_runbook_survives_an_import_and_an_edit_of_the_level(tmp_path):
    async with drilling(tmp_path / "theirs") as player:
        await run_test(player)
        runbook = (await go_on_call(player, "restart n3")).runbook
    async with drilling(tmp_path / "ours") as player:
        campaign = player.app.campaign
        campaign.progress.take_in(SaveFile(tmp_path / "theirs").document)
        player.app.post_message(SaveImported())
        await player.until(lambda: not isinstance(player.app.screen, DrillScreen))
        player.app.post_message(OpenBriefing("three-regions"))
        assert (await until_tested(player)).runbook == runbook
    async with drilling(tmp_path / "ours", TEXT.replace("eu: 6/s", "eu: 7/s")) as player:
        assert (await until_tested(player)).runbook == runbook


async def test_the_table_has_the_meters_of_the_product_whose_tab_is_open(tmp_path):
    cart, bank = headless(tmp_path, TWO_PRODUCTS, cause="east").products
    assert cart.uptime.spent != bank.uptime.spent
    async with drilling(tmp_path, TWO_PRODUCTS) as player:
        await run_test(player)
        for product in (cart, bank):
            assert f"max {int(product.uptime.budget)}" in player.text
            assert str(product.uptime.spent) in row(player, "east").split()
            await player.press("tab")


def test_a_drill_returns_to_its_own_seed_after_the_player_has_gone_on_to_another_level(tmp_path):
    level = level_of(TEXT)
    campaign = Campaign(level, Progress(tmp_path), seed="OAK")
    assert campaign.drill.seed == "OAK"
    campaign.level = find_level("first-cut")
    campaign.leave_drills()
    campaign.level = level
    assert campaign.drill.seed == level.seed

"""A forced cause in the game: it is played and marked, and leaves no score."""

import pytest
from textual import events

from capgame.game.headless import RunChoices, run_level
from capgame.game.past import RewindableRun
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.levels.reference_plays import par_moves
from capgame.levels.scenarios import force_cause
from capgame.playground.archive import list_own_levels
from capgame.playground.opening import playground_text
from capgame.records.progress import Progress
from capgame.records.share_code import encode_run
from capgame.render.pages.editor import unattended_run_view
from capgame.tui.app.interrupted_shifts import find_kept_shift, keep_shift
from capgame.tui.messages import GoHome
from capgame.tui.progress import courses
from capgame.tui.progress.last_attempts import LastAttempts
from capgame.tui.progress.nights import NightPicker
from capgame.views.debrief.view import debrief_view
from capgame.views.race import Opponent
from tests.support.drills import ANY_REGION, NAMED_CAUSES, NAMED_DRILL, SHORTHAND_DRILL, level_of
from tests.support.players import playing
from tests.support.quotes import quote


@pytest.mark.slow
@pytest.mark.parametrize(("forced", "cause"), [(True, "west-down"), (True, "calm"), (False, "calm")])
async def test_a_won_shift_is_saved_only_if_its_seed_chose_the_cause(tmp_path, forced, cause):
    level = force_cause(level_of(NAMED_CAUSES), cause) if forced else level_of(NAMED_CAUSES)
    async with playing(tmp_path, size=(80, 24), level=level, skip_home=True, analysed=False) as player:
        await player.press("enter")
        played = player.shift.attempt.past.choices.run(player.shift.config.level).result
        assert (played.cause, played.won) == (cause, True)
        await player.end_with(played)
        assert (quote("drill.not-a-score", cause=cause) in player.text) == forced
    assert Progress(tmp_path).best(level.id).won != forced


def test_every_attempt_at_a_drill_has_its_own_seed(tmp_path):
    level = level_of(NAMED_DRILL + "seed: OAK\n")
    nights = NightPicker(Progress(tmp_path), {})
    assert [nights.next(level) for _ in range(3)] == ["OAK"] * 3


@pytest.mark.parametrize("text", [NAMED_DRILL, SHORTHAND_DRILL])
def test_a_drill_opens_in_the_playground_as_an_ordinary_level(text):
    opened = load_text(playground_text(text + "plays: [{name: a, expect: [outcome is lost]}]\n"))
    assert (opened.drill, opened.causes, opened.plays) == (False, (), ())


def test_the_editors_preview_says_that_it_plays_one_scenario():
    result = run_level(level_of(NAMED_DRILL)).result
    assert unattended_run_view(result).summary.startswith(tr("drill.forced", cause="calm"))


@pytest.mark.slow
def test_a_shift_races_the_rivals_run_of_its_own_scenario():
    level = level_of(NAMED_DRILL)
    whole = Opponent(ScoredRun.of(PlannedRun(level, RunChoices()).play()))
    only_calm = Opponent(ScoredRun.of(PlannedRun(level, RunChoices(cause="calm")).play()))
    west = force_cause(level, "west-down")
    assert whole.on_night(west, level.seed).result.digest == run_level(west).result.digest
    assert whole.on_night(west, "OAK") is None
    assert only_calm.on_night(west, level.seed) is None
    assert only_calm.on_night(force_cause(level, "calm"), level.seed) is only_calm


@pytest.mark.parametrize(("cause", "is_kept"), [("west-down", False), ("calm", False), ("", True)])
def test_an_interrupted_shift_is_kept_only_if_its_seed_chose_the_cause(tmp_path, cause, is_kept):
    level = level_of(NAMED_CAUSES)
    progress = Progress(tmp_path)
    keep_shift(progress, RewindableRun.of(PlannedRun(level, RunChoices(cause=cause))))
    assert (find_kept_shift(progress, level) is not None) == is_kept
    assert find_kept_shift(progress, force_cause(level, "east-down")) is None


@pytest.mark.soak
async def test_a_pasted_code_keeps_its_forced_cause_in_a_level_that_the_player_has(tmp_path):
    level = find_level("odd-one-out")
    theirs = ScoredRun.of(PlannedRun(level, RunChoices(cause="street")).play())
    assert theirs.result.cause_forced
    assert not Opponent(theirs).on_night(level, theirs.result.seed)
    async with playing(tmp_path, won=True, analysed=False) as player:
        player.app.post_message(events.Paste(encode_run(theirs)))
        await player.until(lambda: quote("rival.take-on") in player.text)
        await player.press("enter")
        await player.until(lambda: player.app.campaign.opponent is not None)
        opened = player.app.campaign.level
    assert RunChoices(seed=theirs.result.seed).run(opened).result.digest == theirs.result.digest
    assert Opponent(theirs).on_night(opened, theirs.result.seed)


@pytest.mark.slow
async def test_a_forced_cause_neither_rescores_nor_races_the_saved_best_run(tmp_path, monkeypatch):
    level = level_of(NAMED_CAUSES)
    async with playing(tmp_path, level=level, seed="KIWI", analysed=False) as player:
        await player.press("enter")
        await player.until_it_is_over()
    best = Progress(tmp_path).for_text(level).best_run(level.id)
    assert best.stars == 3
    monkeypatch.setattr(courses, "RULES_VERSION", courses.RULES_VERSION + 1)
    forced = force_cause(level, "east-down")
    async with playing(tmp_path, level=forced, seed="KIWI", skip_home=True, analysed=False) as player:
        assert not player.app.campaign.race("KIWI").name
    assert Progress(tmp_path).for_text(level).best_run(level.id) == best


@pytest.mark.slow
async def test_a_forced_cause_has_no_link_and_ends_at_the_home_screen(tmp_path):
    level = force_cause(find_level("odd-one-out"), "street")
    async with playing(tmp_path, level=level, skip_home=True, analysed=False) as player:
        assert player.app.campaign.level.forced
        assert not player.app._navigation.current_link.level
        player.app.post_message(GoHome())
        await player.until(lambda: player.app.campaign.level.forced is None)
        assert player.app.campaign.resolve_level(find_level("odd-one-out")).forced is None


def test_an_attempt_under_a_forced_cause_is_not_the_last_try_at_the_seeds_night():
    level = level_of(NAMED_CAUSES)
    forced = force_cause(level, "east-down")
    result = run_level(forced).result
    attempts = LastAttempts()
    attempts.record(forced, result.seed, result.offer, (), level.duration_us, result)
    assert attempts.result(forced, result.seed) is result
    assert attempts.result(level, result.seed) is None


@pytest.mark.soak
@pytest.mark.parametrize(("text", "is_drill"), [(NAMED_DRILL, True), (NAMED_CAUSES, False)])
async def test_the_what_if_limits_its_advice_to_the_scenario_of_a_drill(tmp_path, text, is_drill):
    async with playing(tmp_path, level=force_cause(level_of(text), "east-down"), skip_home=True) as player:
        await player.press("o" if is_drill else "enter")
        await player.until_it_is_over()
        await player.until_analysed()
        await player.do("what_if")
        await player.until(lambda: quote("whatif.mistake") in player.text)
        assert (quote("drill.this-scenario-only") in player.text) == is_drill


@pytest.mark.parametrize("cause", ["fault 2/west", "fault 2/eu"])  # the seed has one of them
def test_a_result_names_the_forced_alternative_of_one_of_several_faults(cause):
    level = force_cause(level_of(ANY_REGION + "  - {at: 5s, for: 1s, crash: west or eu}\n"), cause)
    assert debrief_view(ScoredRun(level, run_level(level).result)).forced_cause == cause


@pytest.mark.soak
async def test_a_received_drill_is_kept_once_among_the_players_levels(tmp_path):
    level = level_of(NAMED_DRILL)
    code = encode_run(ScoredRun.of(PlannedRun(level, RunChoices()).play()))
    for _ in range(2):
        async with playing(tmp_path, won=True, analysed=False) as player:
            player.app.post_message(events.Paste(code))
            await player.until(lambda: quote("rival.take-on") in player.text)
            await player.press("enter")
            await player.until(lambda: player.app.campaign.opponent is not None)
        assert [own.hash for own in list_own_levels(Progress(tmp_path))] == [level.hash]


def test_a_drills_par_leaves_out_a_scenario_without_a_page():
    level = level_of(f"{NAMED_DRILL}plays: [{{name: reference, moves: [page 1 + 2s route eu n1]}}]\n")
    assert par_moves(level) == 2


@pytest.mark.parametrize(("text", "par"), [(NAMED_DRILL, 3), (NAMED_CAUSES, 2)])
def test_a_drills_par_counts_the_moves_of_all_scenarios(text, par):
    moves = "5s route eu n1 if east-down or west-down, 6s route eu home if west-down"
    assert par_moves(level_of(f"{text}plays: [{{name: reference, moves: [{moves}]}}]\n")) == par


@pytest.mark.slow
@pytest.mark.parametrize(("price", "shown"), [(0, 0), (1, 3)])
def test_the_timeline_shows_a_refund_only_if_it_has_a_price(price, shown):
    level = level_of(f"""
capgame: 1
id: three-regions
cluster: {{regions: {{hall: {{nodes: n1, clients: 4/s}}}}}}
strategies: [crdt]
workload: {{kind: tickets, seats: 100, reserve: 100%}}
duration: 8s
moves: {{allow: [refund]}}
score: {{uptime: 50%, correctness: 50%, model: eventual, prices: {{refund: {price}}}}}
""")
    result = run_level(level, moves=["4s refund 3"]).result
    assert result.counts["refund"] == 3
    assert sum(len(times.wrong) for times in result.outcomes.values()) == shown


@pytest.mark.slow
def test_the_timeline_leaves_out_the_wrong_answers_that_a_level_makes_free():
    knobs = ("place", "1-2-2"), ("r", "2"), ("w", "3")
    result = RunChoices("quorum", knobs=knobs, cause="isle-cable").run(find_level("second-opinion")).result
    assert result.counts["new-old-inversion"] > 0
    assert sum(len(times.wrong) for times in result.outcomes.values()) == result.counts["stale-read"]

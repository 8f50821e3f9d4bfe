"""A night's pages, and a week beside a rival and the built-in policies."""

from functools import cache, partial

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from capgame import week as weeks
from capgame.i18n import tr
from capgame.records.progress import Progress
from capgame.render.flow import Flow
from capgame.tui.messages import CodePasted
from capgame.tui.week.comparison import describe_rival
from capgame.tui.week.dawn import NightFindings, describe_night_details
from capgame.tui.week.screens import DayScreen, opening_screen
from capgame.values.units import SECOND_US
from capgame.week import NightCost, Week, WeekRecord
from capgame.week.editions import EDITIONS
from capgame.week.par_rows import par_table, with_runbook_par
from capgame.week.rival import RIVALS_SAVE_KEY, NightScore, WeekStanding, load_rival, save_rival
from capgame.week.troubles import NightPlan, dusk_us
from tests.support.command import capgame
from tests.support.players import playing

pytestmark = pytest.mark.slow


@cache
def two_nights():
    """Monday by the runbook, and Tuesday without a move."""
    week = Week("KIWI")
    for by_runbook in (True, False):
        week.begin_night()
        week.play(week.tonight.runbook_scripts[0] if by_runbook else ())
        week.end_night()
    return week


def shared_text():
    return weeks.share_text(two_nights(), WeekRecord("KIWI").updated_from(two_nights()))


def night_with(monkeypatch, owned, *troubles):
    plan = NightPlan(tuple((at * SECOND_US, EDITIONS[1].troubles[name]) for at, name in troubles), (0, 0, 0), 1)
    monkeypatch.setattr("capgame.week.lifecycle.nights_of", lambda _: [plan] * 7)
    week = Week("KIWI/1", owned=owned)
    week.begin_night()
    return week


def standing(who, *scores):
    return WeekStanding(who, tuple(NightScore("✓", score, NightCost(7, 3)) for score in scores))


@pytest.mark.parametrize(("restarts", "helped"), [(False, ("watchdog",)), (True, ())])
def test_watchdog_gets_no_credit_for_a_query_that_a_restart_ended(monkeypatch, restarts, helped):
    week = night_with(monkeypatch, ["watchdog"], (2, "query"))
    week.play(((5 * SECOND_US, f"restart {week.tonight.aim.primary}"),) * restarts)
    assert week.end_night().helped == helped


@pytest.mark.parametrize(("owned", "rung_s"), [([], [5, 13]), (["time"], [5])])
def test_no_page_rings_for_clocks_that_are_right_again_but_policies_still_get_it(monkeypatch, owned, rung_s):
    week = night_with(monkeypatch, owned, (2, "door"), (10, "clocks"))
    week.advance(14 * SECOND_US)
    assert [(page.at - dusk_us(0)) // SECOND_US for page in week.session.pages] == rung_s
    assert tr("week.page.old") in week.tonight.page_text(13 * SECOND_US)


def test_dawn_accounts_for_every_request_when_errors_cost_less_than_their_number():
    week = Week(weeks.week_seed("2026-12-21/1"))
    week.begin_night()
    week.play(week.tonight.runbook_scripts[1])
    week.end_night()
    text = Flow(describe_night_details(week.results[-1], NightFindings(is_par_final=True))).plain
    assert tr("week.requests", offered=503, served=440, uptime=45, answers=18) in text
    assert tr("week.priced", cost=17) in text


COSTS = st.tuples(st.integers(0, 40), st.integers(0, 9))


@given(st.lists(COSTS, min_size=1, max_size=2), st.lists(COSTS, min_size=3, max_size=4), st.booleans())
@example([(228, 4), (106, 34)], [(170, 13), (170, 14), (106, 34), (107, 34), (228, 4), (229, 0)], True)
def test_row_made_par_exactly_if_its_bar_is_within_the_mark(pars, pairs, trades):
    own, theirs, *plays = costs = [NightCost(*pair) for pair in pairs]
    night = two_nights().results[0]._replace(cost=own, par=tuple(pars), trades_uptime=trades)
    table = par_table(night, [("fix", cost) for cost in plays], WeekStanding("Ada", (NightScore("✓", 1, theirs),)))
    for row, cost in zip((*table.players, *table.runbook), costs, strict=True):
        is_within = row.left_ppm >= 0
        assert is_within == night.is_par(cost) == (row.verdict == tr("week.row.made-par"))


@pytest.mark.parametrize(
    ("own", "fast", "makes_par"),
    [((170, 13), (108, 32), True), ((170, 13), (177, 32), False), ((178, 32), (176, 32), False)],
)
def test_runbook_play_near_par_makes_it_unless_that_would_change_the_verdict(own, fast, makes_par):
    night = two_nights().results[0]._replace(cost=NightCost(*own), par=((228, 4), (106, 34)))
    shown = with_runbook_par(night, [NightCost(223, 2), NightCost(*fast)])
    assert (shown.is_par(NightCost(*fast)), shown.won) == (makes_par, night.won)


def test_split_brain_is_beyond_the_mark_whatever_the_night_cost():
    (row,) = par_table(two_nights().results[0]._replace(cost=NightCost(0, 0, 1)), [], None).players
    assert (row.left_ppm < 0, row.verdict) == (True, tr("week.row.split-brain"))


def test_rival_is_compared_on_the_nights_that_both_played():
    week = two_nights()
    for rival, count, own, theirs in (((11,), 1, week.results[0].score, 11), ((11, 20, 400), 2, week.score, 31)):
        expected = tr("rival.so-far", count=count, own=own, name="Ada", theirs=theirs)
        assert describe_rival(week, standing("Ada", *rival)).text.endswith(expected)


def test_saved_rival_belongs_to_one_week_and_edition_and_may_be_damaged(tmp_path):
    save_rival(Progress(tmp_path), "KIWI", standing("Ada", 5, 9))
    progress = Progress(tmp_path)
    assert [load_rival(progress, name) for name in ("K1W1", "KIWI/1", "PEAR")] == [standing("Ada", 5, 9), None, None]
    progress.choose(**{RIVALS_SAVE_KEY: dict.fromkeys(progress.table(RIVALS_SAVE_KEY), '["Ada", [[1]]]')})
    assert load_rival(progress, "KIWI") is None


@pytest.mark.soak
async def test_pasted_week_is_taken_on_and_skipping_stops_at_the_page_and_then_at_dawn(tmp_path):
    async with playing(tmp_path, size=(80, 24), won=True) as player:
        player.app.post_message(CodePasted(f"Ada: {shared_text()}"))
        await player.until(lambda: tr("rival.take-on") in player.text)
        await player.press("enter")
        await player.until(
            lambda: tr("rival.week-to-beat", count=2, score=two_nights().score, name="Ada") in player.text
        )
        await player.press("enter")
        week, stops = player.app.screen.week_attempt.week, []
        while week.is_night:
            stops.append(week.tonight.now)
            await player.press("j")
            while week.is_night and player.app.screen.live.running:
                await player.app.clock.tick(200_000)
        assert stops == [0, *sorted(week.tonight.alerts)]
        await player.until(lambda: isinstance(player.app.screen, DayScreen) and tr("week.row.runbook") in player.text)
        assert any("Ada" in line and tr("week.row.made-par") in line for line in player.text.splitlines())
        assert not player.app.screen.body.max_scroll_y
        await player.press("d")
        await player.until(lambda: f"{week.tonight.aim.primary} slow at 0:05" in " ".join(player.text.split()))
        assert tr("week.account.pending") not in player.text


@pytest.mark.soak
async def test_end_of_a_week_has_the_score_of_each_policy(tmp_path):
    played = {name: weeks.play_week(Week("KIWI"), weeks.load_policy(name)) for name in ("serve", "spare", "search")}
    weeks.save_record(Progress(tmp_path), WeekRecord("KIWI").updated_from(played["spare"]))
    async with playing(tmp_path, first_screen=partial(opening_screen, "KIWI")) as player:
        await player.app.workers.wait_for_complete([job for job in player.app.workers if job.node is player.app.screen])
        for name, week in played.items():
            row = f"{tr(f'week.policy.{name}')} {week.score:,}"
            await player.until(lambda row=row: row in " ".join(player.text.split()))


def test_report_of_a_week_folds_its_incidents_and_verifies(tmp_path):
    paths = [tmp_path / "week.html", tmp_path / "week.md"]
    assert capgame("report", shared_text(), *(f"--out={path}" for path in paths)).returncode == 0
    for path in paths:
        shown, _, folded = path.read_text("utf-8").partition("<details>")
        move = two_nights().results[0].moves[0][1]
        assert (move in shown, move in folded) == (False, True)
        done = capgame("replay", str(path))
        assert (done.returncode, "capgame try" in done.stdout) == (0, True)

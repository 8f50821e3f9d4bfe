"""A week on call, headless: its nights, what carries over, mornings, debts and share codes."""

import json
import re
import shutil
from argparse import Namespace
from dataclasses import replace
from datetime import date, timedelta
from functools import cache
from itertools import pairwise
from pathlib import Path
from types import SimpleNamespace

import pytest

from capgame import week as weeks
from capgame.cli.app import run
from capgame.cli.class_ranking import table_page
from capgame.cli.commands.serve import _parse_assignment
from capgame.errors import NotVerified
from capgame.i18n import catalogue, tr, using_language
from capgame.records import daily
from capgame.records.progress import Progress
from capgame.reruns.forking import run_on_copy
from capgame.tui.terminal.crashes import replay_command
from capgame.tui.week.reference import RUNBOOKS
from capgame.values.seed import pronounceable_seed
from capgame.week import Desk, Week, WeekRecord, lifecycle, load_policy, play_week
from capgame.week.editions import EDITIONS, morning_offers, nights_of
from capgame.week.measurement import BLIND_SCRIPTS, is_fit_for_date
from capgame.week.names import _checked_seeds
from capgame.week.narration import describe_trouble
from capgame.week.troubles import READ_NEAREST, SLOPPY_QUORUM, NightPlan
from tests.support.quotes import QuotableText, is_not, quote, refusal
from tests.support.sampling import SHORT_SOAKS

SECOND = 1_000_000
LATEST = EDITIONS[weeks.LATEST_EDITION]
TROUBLES, IMPROVEMENTS = LATEST.troubles, LATEST.improvements
WEEKDAYS = [name for name in TROUBLES if name not in ("spread", "creep", "near-door", "far-door")]
RELEASED = Path(__file__).parents[1] / "released"


def only(monkeypatch, *troubles, calls=()):
    """Make the week consist of these troubles, one per night."""

    def night_of(trouble):
        lags = (0, 0, 0) if trouble.victims else (2 * SECOND, 3 * SECOND, 4 * SECOND)
        both = ((6 * SECOND, trouble), *([(15 * SECOND, trouble.follow_up)] if trouble.follow_up else []))
        return NightPlan(both, lags, 8 * SECOND, False, calls, 19 * SECOND, victims=" ".join(trouble.victims[:1]))

    nights = [night_of(TROUBLES[name]) for name in troubles]
    monkeypatch.setattr(lifecycle, "nights_of", lambda _: (*nights, nights[-1]))


def played(week, way=0, pick=""):
    """Play a night by the runbook: the safe play, or the fast one if `way` is -1."""
    week.begin_night(pick)
    week.play(week.tonight.runbook_scripts[way])
    return week.end_night()


@cache
def plainly(trouble, way):
    """Return the result of a play on a Monday with this trouble and no improvements."""
    with pytest.MonkeyPatch.context() as patch:
        only(patch, trouble)
        return played(Week("A"), way)


def night(week, *moves, pick=""):
    """Play one night, with these moves at its first page."""
    week.begin_night(pick)
    week.advance(week.tonight.first_page_us)
    for move in moves:
        assert week.submit(week.tonight.aim.fill(move)).accepted, move
    return week.end_night()


# ── nights


def test_every_night_needs_a_different_remedy_and_sunday_has_two():
    for seed in map(pronounceable_seed, range(200)):
        nights = nights_of(seed)
        assert len({one.troubles[0][1].remedy for one in nights[:-1]} | {nights[-1].troubles[1][1].remedy}) == 7
        assert len({trouble.remedy for _, trouble in nights[-1].troubles}) == 2
        assert not [pair for pair in pairwise(nights) if len({one.troubles[0][1].safe for one in pair}) == 1]
        assert [len(one.par) for one in (nights[0], nights[-1])] == [2, 2]


@pytest.mark.parametrize("habit", ["restart {primary}", "promote", "route {here} {far}, tune"])
def test_no_single_tactic_solves_two_weekdays(habit):
    for seed in map(pronounceable_seed, range(200)):
        firsts = [one.troubles[0][1] for one in nights_of(seed)[:-1]]
        assert sum(habit in f"{one.safe} {one.fast}" for one in firsts) <= 1


def test_blind_scripts_use_roles_and_cover_every_weekday_play():
    assert not [script for script in BLIND_SCRIPTS if re.search(r"\bn\d|\b(us|eu)\b", script)]
    for _, trouble in (one.troubles[0] for seed in map(pronounceable_seed, range(50)) for one in nights_of(seed)[:-1]):
        for play in filter(None, (trouble.safe, trouble.fast)):
            assert play.replace("{sick}", "{beside}").replace("{also}", "{far}") in BLIND_SCRIPTS


def test_same_page_can_have_causes_with_different_remedies():
    for page in ("silent", "some"):
        assert len({trouble.remedy for trouble in TROUBLES.values() if trouble.page == page}) > 1


@pytest.mark.parametrize("edition", EDITIONS.values(), ids=EDITIONS)
def test_every_trouble_and_improvement_has_its_messages(edition):
    for name, trouble in edition.troubles.items():
        assert (
            bool(describe_trouble(name, weeks.NodeRoles.at("n1", {}))),
            trouble.page in RUNBOOKS[edition.number],
        ) == (True, True)
    wanted = {f"week.runbook.{name}" for names in RUNBOOKS[edition.number].values() for name in names}
    wanted |= {f"week.{part}.{name}" for name in (*edition.improvements, "pay") for part in ("name", "helps", "not")}
    assert wanted <= set(catalogue("week"))


@pytest.mark.parametrize("name", WEEKDAYS)
@pytest.mark.slow
def test_safe_play_costs_uptime_fast_play_costs_correctness_and_idling_loses(name, monkeypatch):
    only(monkeypatch, name)
    safe = plainly(name, 0)
    assert (safe.won, night(Week("A")).won) == (True, False)
    if TROUBLES[name].fast:
        fast = plainly(name, -1)
        assert fast.won
        assert fast.cost.uptime + 30 < safe.cost.uptime
        assert fast.cost.truth > safe.cost.truth + 5 or "clock" in [debt.kind for debt in fast.debts]


@pytest.mark.parametrize(
    ("name", "move"), [("dead-disk", "promote {other}"), ("dead-disk", READ_NEAREST), ("query", "promote {fresh}")]
)
@pytest.mark.slow
def test_wrong_move_costs_correctness_and_loses_the_night(name, move, monkeypatch):
    only(monkeypatch, name)
    booked = night(Week("A"), move)
    assert (booked.won, booked.cost.truth > 0) == (False, True)


@pytest.mark.slow
def test_restart_is_logged_as_a_boot_and_does_not_fix_a_power_cut(monkeypatch):
    only(monkeypatch, "crash", "blackout")
    week = Week("A", watched=True)
    primary = played(week).aim.primary
    assert tr("week.booted", node=primary) in [line.text for line in week.session.log.lines]
    assert not [line for line in week.session.log.lines if "pause" in line.text]
    assert [span.label for span in weeks.last_night_view(week).faults] == [
        tr(f"faults.{word}-label", target=primary) for word in ("crash", "restart")
    ]
    week.begin_night()
    week.play(((week.tonight.first_page_us, f"restart {primary}"),), 20 * SECOND)
    assert "dark" in week.tonight.alerts.values()
    assert not week.session.orders.cluster.machines[primary].up
    assert not week.end_night().won


def test_uptime_under_par_can_offset_wrong_answers():
    pars = ((150, 4), (50, 44))
    costs = [(150, 4), (120, 9), (20, 49), (151, 0), (120, 10), (20, 50)]
    assert [weeks.NightCost(*cost).within(pars, trades=True) for cost in costs] == [True] * 3 + [False] * 3
    assert [weeks.NightCost(*cost).within(pars) for cost in costs[:3]] == [True, False, False]


@pytest.mark.slow
def test_matching_the_runbook_makes_par_even_if_the_table_is_stricter(monkeypatch):
    monkeypatch.setitem(TROUBLES, "door", replace(TROUBLES["door"], par=((40, 0),)))
    only(monkeypatch, "door")
    other_node, slow = night(Week("A"), "route {here} {other}", SLOPPY_QUORUM), Week("A")
    slow.begin_night()
    slow.play(((slow.tonight.first_page_us + 4 * SECOND, slow.tonight.runbook_scripts[0][0][1]),))
    assert (played(Week("A", fair=False)).won, played(Week("A")).won, slow.end_night().won) == (False, True, False)
    assert other_node.par == played(Week("A")).par


@pytest.mark.slow
def test_early_move_does_not_avoid_a_second_trouble(monkeypatch):
    only(monkeypatch, "rollout")
    both = night(Week("A"), "drain {sick}", "drain {also}")
    assert (both.won, both.aim.also) == (False, both.aim.other)
    sunday = next(week[-1] for week in map(nights_of, "ABCDEFG") if week[-1].troubles[1][1].id == "crash")
    monkeypatch.setattr(lifecycle, "nights_of", lambda _: (sunday, sunday))
    early = night(Week("A"), "promote {far}")
    assert (early.won, early.second_aim.primary) == (False, early.aim.far)


def test_the_page_says_how_many_orders_a_failover_loses(monkeypatch):
    only(monkeypatch, "crash")
    week = Week("A")
    week.begin_night()
    week.advance(week.tonight.first_page_us)
    page, fresh = week.tonight.page_text(week.tonight.first_page_us), week.tonight.aim.fresh
    week.submit(f"promote {fresh}")
    booked = week.end_night()
    assert (booked.lost_orders > 0, week.over) == (True, False)
    assert quote("week.page.lacks", count=booked.lost_orders, node=fresh) in QuotableText(page)


@pytest.mark.slow
def test_console_opens_at_each_page_with_full_attention(monkeypatch):
    only(monkeypatch, "blackout", "cable")
    week = Week("A")
    first = night(week, "promote {far}", "route {here} {far}")
    week.begin_night()
    week.advance(week.tonight.first_page_us - 1)
    assert not week.submit(READ_NEAREST).accepted
    week.advance(week.tonight.first_page_us)
    assert (week.tonight.aim.primary, Desk(week).attention) == (first.aim.far, 3)
    assert week.submit(READ_NEAREST).accepted


@pytest.mark.slow
def test_nights_share_one_budget_and_score_half_once_it_is_spent(monkeypatch):
    only(monkeypatch, "freeze", "freeze")
    week = Week("A")
    first, second = night(week), night(week)
    assert week.session.tally.uptime.spent == first.cost.uptime + second.cost.uptime
    assert (first.budgets_hold, second.budgets_hold, week.over) == (True, False, False)
    assert week.score == first.served + second.served // 2


@pytest.mark.slow
def test_a_split_brain_ends_the_week_unless_its_orders_are_replayed(monkeypatch):
    only(monkeypatch, "cable")
    week = Week("A")
    booked = night(week, "promote {far}")
    assert (week.over, week.score, booked.cost.split > 0, bool(booked.split_brain_evidence)) == (True, 0, True, True)
    assert night(Week("A", owned=["replay"]), "promote {far}").lost_orders == 0


@pytest.mark.slow
def test_a_deposed_primary_that_boots_is_no_split_brain(monkeypatch):
    only(monkeypatch, "crash", "freeze")
    week = Week("A")
    assert [(one.lost_orders > 0, one.cost.split) for one in (played(week, -1), played(week, -1))] == [(True, 0)] * 2


# ── mornings and debts


@pytest.mark.parametrize(
    ("name", "trouble", "way"),
    [
        ("robot", "dead-disk", 0), ("snapshots", "crash", 0), ("fiber", "crash", -1), ("replay", "blackout", -1),
        ("cable", "cable", -1), ("edge", "door", 0), ("watchdog", "query", 0), ("balancer", "rollout", 0),
        ("tracing", "freeze", 0), ("upkeep", "freeze", -1), ("colleague", "freeze", -1),
    ],
)  # fmt: skip
@pytest.mark.slow
def test_improvement_makes_the_same_play_cheaper(name, trouble, way, monkeypatch):
    only(monkeypatch, trouble)
    assert played(Week("A", owned=[name]), way).cost.damage + 5 < plainly(trouble, way).cost.damage


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kit", "trouble"), [("circuit", "cable"), ("rollback", "query"), ("rollback", "rollout"), ("hands", "freeze")]
)
def test_kit_ends_one_matching_trouble_and_is_used_up(kit, trouble, monkeypatch):
    only(monkeypatch, "door" if kit == "hands" else "crash", trouble, trouble)
    week = Week("A", owned=[kit])
    week.begin_night()
    week.play(week.tonight.runbook_scripts[0])
    assert (week.kit, week.submit(f"use {kit}").accepted) == ("", False)
    week.end_night()
    by_the_book = played(week.copy())
    used = night(week, f"use {kit}")
    assert (used.helped, used.cost.damage < by_the_book.cost.damage) == ((kit,), True)
    assert week.copy().results == week.results
    improvement = weeks.measure_improvement(week.seed, tuple(week.results), week.results[0]._replace(pick=kit))
    assert (improvement.night, improvement.cost_without) == (1, by_the_book.cost)
    week.begin_night()
    week.advance(week.tonight.first_page_us)
    assert not week.submit(f"use {kit}").accepted


def test_improvements_are_offered_only_for_troubles_still_to_come():
    for seed in map(pronounceable_seed, range(100)):
        for day in range(1, 7):
            coming = {trouble.id for one in nights_of(seed)[day:] for _, trouble in one.troubles}
            assert all(coming & {*IMPROVEMENTS[name]} for name in morning_offers(seed, day, ()) if IMPROVEMENTS[name])


def test_improvement_that_is_not_on_offer_is_rejected():
    with refusal(is_not("robot", "week.on-offer")):
        Week("A").begin_night("robot")


@pytest.mark.slow
def test_unpaid_debts_come_due_and_paid_ones_do_not(monkeypatch):
    only(monkeypatch, "cable", "near-door", calls=("n1", "n2", "n3", "n4"))
    week = Week("A")
    left = played(week)
    assert (len(left.debts) > 1, left.called_debt) == (True, None)
    by_day, by_night = week.copy(), week.copy()
    (named,) = filter(week.is_due, week.debts)
    due, paid = played(week), played(by_day, pick="pay")
    assert (due.called_debt.fix == named.fix, paid.called_debt, paid.debts) == (True, None, ())
    assert due.cost.uptime > paid.cost.uptime + 10
    assert night(by_night, *(debt.fix for debt in left.debts)).debts == ()


@pytest.mark.slow
def test_borrowing_gives_attention_now_and_two_clock_debts(monkeypatch):
    only(monkeypatch, "door")
    week = Week("A")
    week.begin_night()
    week.advance(week.tonight.first_page_us)
    assert [week.submit("borrow").accepted for _ in range(2)] == [True, False]
    assert Desk(week).attention == 5
    assert [debt.kind for debt in week.end_night().debts] == ["clock", "clock"]
    assert week.copy().debts == week.debts


@pytest.mark.slow
def test_improvement_is_credited_with_the_night_it_saved(monkeypatch):
    only(monkeypatch, "door", "door", "cable")
    monkeypatch.setattr(lifecycle, "morning_offers", lambda *_: ("cable", "watchdog"))
    week = Week("A")
    played(week)
    played(week, pick="cable")
    fast = week.copy()
    night(week, pick="watchdog")
    cable, watchdog = (weeks.measure_improvement(week.seed, tuple(week.results), one) for one in week.results[1:])
    assert (cable.night, watchdog.night) == (2, None)
    assert quote("week.saved.night", name=weeks.improvement_name("cable"), night=weeks.day_name(2)) in QuotableText(
        cable.description
    )
    assert weeks.runbook_costs(week.seed, tuple(week.results))[1][1] == played(fast, -1, "watchdog").cost


@pytest.mark.slow
def test_improvement_is_measured_even_if_it_changed_the_primary(monkeypatch):
    only(monkeypatch, "door", "dead-disk", "dead-disk")
    monkeypatch.setattr(lifecycle, "morning_offers", lambda *_: ("robot",))
    week = Week("A")
    played(week)
    night(week, pick="robot")
    night(week)
    robot = weeks.measure_improvement(week.seed, tuple(week.results), week.results[1])
    assert {robot.night, *robot.other_nights} == {1, 2}


# ── the same to the last byte


@pytest.mark.slow
def test_trial_leaves_the_week_unchanged_with_or_without_fork(monkeypatch):
    week = Week("A")
    week.begin_night()
    week.advance(week.tonight.first_page_us)
    digest, forked = week.digest, Desk(week).trial(["promote n3"])
    monkeypatch.setattr("capgame.reruns.forking.PLATFORM_CAN_FORK", False)
    assert Desk(week).trial(["promote n3"]) == forked
    assert run_on_copy(week, lambda copy: copy.digest) == week.digest == digest


@pytest.mark.slow
def test_week_share_text_verifies_and_has_no_spoilers():
    week = Week("KIWI")
    played(week)
    assert not night(week, "drain n1", "drain n2", pick=week.offers[0]).won
    record = WeekRecord("KIWI").updated_from(week)
    text = weeks.share_text(week, record)
    before, _, code = text.rpartition(" ")
    again = weeks.replay_week_code(code, before=f"Ann: {before} ")
    assert (again.is_verified, again.record) == (True, record)
    assert (again.week.digest, again.week.results) == (week.digest, week.results)
    assert len(text.splitlines()) == 4
    assert not [
        word for word in (*TROUBLES, *IMPROVEMENTS, "promote", "route") if word in before.removesuffix("replay")
    ]
    with using_language(
        "zh_CN"
    ):  # a chat quotes it, somebody has left a line out, and the reader speaks another language
        weeks.replay_week_code(code, before="\n> ".join(before.splitlines()[::3]))
    weeks.replay_week_code(code, before="".join(f"<ann> {line}\n<ben> ouch! #1\n" for line in before.splitlines()))
    higher = before.replace(f"{week.score:,}", "4,999")
    for forged in (higher, higher.replace("capgame", "Capgame"), before.replace("✗", "✓"), before.replace("░", "█")):
        with pytest.raises(NotVerified, match=quote("week.code.text").pattern):
            weeks.replay_week_code(code, before=forged)


@pytest.mark.slow
def test_week_code_with_an_inflated_score_is_rejected():
    week = Week("A")
    night(week)
    record = WeekRecord("A").updated_from(week)
    with pytest.raises(NotVerified, match=quote("week.code.differs").pattern):
        weeks.replay_week_code(weeks.encode_week(replace(record, score=record.score + 1)))


@pytest.mark.slow
@pytest.mark.parametrize(("edition", "name"), [(1, "KIWI/1"), (2, "KIWI")])
def test_released_week_verifies_and_resumes(edition, name, tmp_path):
    assert run(["replay", str(RELEASED / f"week-{edition}.txt")]) == 0
    shutil.copy(RELEASED / f"week-{edition}.json", tmp_path / "progress.json")
    record = weeks.find_record_to_resume(Progress(tmp_path), "KIWI")
    week, found = weeks.resume_week(record)
    assert (found, found.name, week.edition.number, week.day, week.is_night) == (record, name, edition, 1, True)


@pytest.mark.slow
def test_released_chinese_share_text_verifies():
    assert run(["replay", str(RELEASED / "week-1.zh.txt")]) == 0


@pytest.mark.slow
def test_released_weeks_are_all_verified_and_ranked(capsys):
    assert run(["rank", str(RELEASED / "week-1-chat.txt"), "--json", "--jobs", "1"]) == 0
    rows = json.loads(capsys.readouterr().out)["weeks"]
    assert [row["rank"] for row in rows] == [1] * 7


def test_code_with_nights_that_are_not_open_yet_is_rejected(monkeypatch):
    monkeypatch.setattr(daily, "today", lambda: date(2026, 12, 21))
    for record in (WeekRecord("2026-12-21", (("", ()),) * 2), WeekRecord("2027-03-01")):
        with pytest.raises(NotVerified, match=quote("week.code.early").pattern):
            weeks.replay_week_code(weeks.encode_week(record))


# ── dates and the save


def test_seeds_of_dated_weeks_are_stable_and_distinct():
    seeds = [weeks.week_seed(str(date(2026, 11, 30) + timedelta(weeks=on))) for on in range(520)]
    assert seeds[:5] == ["SATE9/1", "JENO8/1", "VIJE7/1", "NIWO6/1", _checked_seeds(2)[0]]
    assert len(set(seeds)) == len(seeds)
    assert len(_checked_seeds(2)) >= 104


def test_dated_week_started_in_an_earlier_edition_keeps_that_edition(tmp_path, monkeypatch):
    monkeypatch.setattr(daily, "today", lambda: date(2026, 12, 29))
    progress = Progress(tmp_path)
    progress.choose(weeks={"2026-12-28/1": '[1,"2026-12-28",[],["",[]],5,null,false,false,"pending",0,"",""]'})
    record = weeks.find_record_to_resume(progress, weeks.this_week())
    assert (record.name, weeks.week_seed(record.name)) == ("2026-12-28/1", f"{_checked_seeds(1)[4]}/1")
    assert (weeks.count_open_nights(record), record.updated_from(weeks.resume_week(record)[0]).late) == (2, False)


def test_week_name_shows_its_edition_only_if_it_is_not_the_default():
    names = ["kiwi/1", "kiwi/2", "2026-12-08/1"]
    assert list(map(weeks.parse_week_name, names)) == ["KIWI/1", "KIWI", "2026-12-07"]
    with refusal("week.edition-since", edition=2):
        weeks.parse_week_name("2026-12-08/2")
    with refusal("week.editions"):
        weeks.parse_week_name("KIWI/9")


@pytest.mark.slow
def test_night_opens_on_its_day_and_practice_is_limited_to_played_nights(tmp_path, monkeypatch):
    monkeypatch.setattr(daily, "today", lambda: date(2026, 12, 23))
    progress, record = Progress(tmp_path), WeekRecord(weeks.parse_week_name("2026-12-22", "--date"))
    assert (record.name, weeks.count_open_nights(record, progress)) == ("2026-12-21", 3)
    assert weeks.count_open_nights(WeekRecord("2026-12-14"), progress) == 7
    week, record = weeks.resume_week(record)
    night(week)
    weeks.save_record(progress, record.updated_from(week))
    assert weeks.count_open_nights(replace(record, practice=True), progress) == 1
    assert (record.updated_from(week).late, WeekRecord("2026-12-14").updated_from(week).late) == (False, True)
    with refusal("records.a-date", first="2026-11-30", now="2026-12-23"):
        weeks.parse_week_name("2026-12-28", "--date")


@pytest.mark.slow
def test_week_resumes_from_a_save_in_the_middle_of_a_night(tmp_path):
    week = Week("A")
    night(week)
    week.begin_night(week.offers[0])
    week.play(((week.tonight.first_page_us, "route eu n1"),), 20 * SECOND)
    weeks.save_record(Progress(tmp_path), WeekRecord("A").updated_from(week))
    again, _ = weeks.resume_week(weeks.load_record(Progress(tmp_path), "a"))
    assert (again.tonight.now, again.moves, again.digest) == (week.tonight.now, week.moves, week.digest)


def test_invalid_week_records_in_a_save_are_skipped(tmp_path):
    progress = Progress(tmp_path)
    progress.choose(weeks={"A": "[1,2]", "B": 7, "C": '[1,"C",[[1]],null,0,null,false,false,"won",1,"",""]'})
    assert weeks.load_records(progress) == []


def test_week_of_an_unknown_edition_is_reported_and_kept_in_the_save(tmp_path):
    progress = Progress(tmp_path)
    weeks.save_record(progress, WeekRecord("KIWI", score=7))
    assert weeks.describe_unreadable_records(progress) == ""
    progress.choose(weeks={"KIWI/9": '[9,"KIWI"]'})
    assert quote("week.other-edition", count=1, names="KIWI") == weeks.describe_unreadable_records(progress)
    weeks.save_record(progress, WeekRecord("KIWI/1"))
    assert (weeks.load_record(progress, "KIWI").score, len(progress.chosen("weeks"))) == (7, 3)


def test_a_crash_in_a_week_advises_a_command_that_exists():
    assert replay_command(Week("A").session) == "capgame week"


# ── commands


@pytest.mark.soak
def test_searching_policy_wins_a_week_that_simple_policies_lose():
    assert [play_week(Week("VIJE7"), load_policy(name)).won for name in weeks.SHIPPED_POLICIES] == [False, False, True]


def test_a_policy_finds_the_slow_region_in_the_page(monkeypatch):
    only(monkeypatch, "rollout")
    week = Week("A")
    week.begin_night()
    week.advance(week.tonight.first_page_us)
    desk = Desk(week)
    desk.alert, desk.page = "slow", week.tonight.page_text(week.tonight.first_page_us)
    load_policy("spare").page(desk)
    assert [record.move.text for record in week.session.operator.records] == [week.tonight.aim.fill("drain {sick}")]


@pytest.mark.slow
def test_custom_policy_plays_and_its_output_stays_out_of_the_json(tmp_path, capsys):
    (tmp_path / "mine.py").write_text("def page(desk):\n    print(desk.page)\n    desk.move('promote n3')\n")
    assert run(["week", "--seed", "kiwi", "--policy", str(tmp_path / "mine.py"), "--json"]) == 0
    found = json.loads(capsys.readouterr().out)
    assert (found["week"], found["nights"][0]["moves"][0]["move"]) == ("KIWI", "promote n3")


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ("x = 1", quote("week.desk.define-page")),
        ("def page(desk:", "SyntaxError"),
        ("def page(desk):\n    1 / 0", quote("week.desk.line", line=2, what="ZeroDivisionError…")),
        ("def page(desk):\n    desk.move('promot n2')", "promote"),
    ],
)
def test_policy_error_is_explained(source, expected, tmp_path, capsys):
    (tmp_path / "mine.py").write_text(source)
    assert run(["week", "--seed", "A", "--policy", str(tmp_path / "mine.py")]) == 2
    assert expected in QuotableText(capsys.readouterr().err)


def test_policy_api_still_supports_the_first_edition():
    assert all(Desk(Week("A")).plays(cause) for cause in EDITIONS[1].troubles)
    week = Week("A/1")
    debts = tuple(weeks.Debt("hints", node, 1) for node in ("n1", "n2", "n3", "n4"))
    for order in (debts, debts[::-1]):
        week.results = [SimpleNamespace(debts=order, cost=weeks.NightCost(0, 0))]
        assert (Desk(week).debts, len(Desk(week).due)) == (order, 2)
    assert Desk(week).may_help("cable") == [1, 2, 3, 4, 5, 6]


def test_explicit_edition_is_passed_to_the_week_screen(monkeypatch):
    opened = []
    monkeypatch.setattr("capgame.cli.commands.week.open_week", lambda _, name: opened.append(name) or 0)
    for seed in ("kiwi", "kiwi/1", "kiwi/2"):
        run(["week", "--seed", seed])
    assert opened == ["KIWI", "KIWI/1", "KIWI/2"]


def test_explicit_edition_is_kept_in_a_class_assignment():
    asked = [Namespace(week=week, level=None, seed=None, seed_per=None) for week in ("kiwi", "kiwi/2")]
    assert [_parse_assignment(options, ()).week for options in asked] == ["KIWI", "KIWI/2"]


def test_policy_cannot_play_nights_that_are_not_open_yet(monkeypatch, capsys):
    monkeypatch.setattr(daily, "today", lambda: date(2026, 12, 23))
    for week in ([], ["--date", "2026-12-22"]):
        assert run(["week", "--policy", "spare", *week]) == 2
        assert quote("week.policy-advice") in QuotableText(capsys.readouterr().err)


@pytest.mark.slow
def test_weeks_are_ranked_and_compared(tmp_path, capsys):
    codes = []
    for play in (night, played):
        week = Week("KIWI")
        play(week)
        codes.append(weeks.encode_week(WeekRecord("KIWI").updated_from(week)))
    (tmp_path / "chat.txt").write_text(f"Ann: {codes[0]}\nBen: {codes[1]}\nCy: {codes[1]}\nDi: {codes[0][:-9]}\n")
    assert run(["rank", str(tmp_path / "chat.txt"), "--json", "--jobs", "1", "--csv", str(tmp_path / "out.csv")]) == 1
    rows = json.loads(capsys.readouterr().out)["weeks"]
    assert [(row["rank"], row["who"]) for row in rows] == [(1, "Ben"), (1, "Cy"), (2, "Ann"), ("", "Di")]
    with using_language("zh_CN"):
        assert '<html lang="zh-CN">' in table_page(tr("week.name"), (), [])
    assert quote("week.note.same", who="Ben") in QuotableText((tmp_path / "out.csv").read_text(encoding="utf-8"))
    assert run(["diff", *codes]) == 0
    assert quote("week.diff.night", day=weeks.day_name(0)) in QuotableText(capsys.readouterr().out)
    assert run(["replay", codes[1]]) == 0
    assert run(["try", codes[1]]) == 2


@pytest.mark.soak
def test_dated_weeks_pass_the_fitness_check():
    for on in (4,) if SHORT_SOAKS else (4, 5, 40):
        assert is_fit_for_date(
            weeks.run_measurement("check", weeks.week_seed(str(date(2026, 11, 30) + timedelta(weeks=on))))
        )


@pytest.mark.soak
def test_interrupted_week_measurement_resumes(tmp_path, capsys, monkeypatch):
    if SHORT_SOAKS:  # these two measurements take minutes
        monkeypatch.setattr("capgame.week.measurement.POLICY_WEEKS", 0)
        monkeypatch.setattr("capgame.week.measurement.IMPROVEMENT_WEEKS", 0)
    path = tmp_path / "weeks.jsonl"
    command = ["week", "--measure", str(path), "--weeks", "2" if SHORT_SOAKS else "1", "--json"]
    assert run(command) == 0
    whole, found = path.read_text(), capsys.readouterr().out
    path.write_text(whole.splitlines(keepends=True)[0])
    assert run(command) == 0
    assert (path.read_text(), capsys.readouterr().out) == (whole, found)


def test_first_edition_keeps_its_released_budgets():
    tally = Week("KIWI/1").session.tally
    assert (int(tally.uptime.size), int(tally.truth.size)) == (509, 100)

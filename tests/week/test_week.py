"""A week on call, headless: what a seed brings, what carries over, what mornings and debts do, and its code."""

import json
import shutil
from dataclasses import replace
from datetime import date, timedelta
from itertools import pairwise
from pathlib import Path

import pytest

from capgame import week as weeks
from capgame.cli.app import run
from capgame.cli.week import _page
from capgame.errors import BadInput, NotVerified
from capgame.records import calendar
from capgame.records.progress import Progress
from capgame.tui.terminal import command_of
from capgame.values.units import sayable
from capgame.week import Desk, Week, WeekRecord, _week, load_policy, play_week
from capgame.week._desk import aside
from capgame.week._measure import is_fit
from capgame.week._mornings import IMPROVEMENTS, offers
from capgame.week._record import _checked
from capgame.week._troubles import ANSWERS, NEAREST, TROUBLES, Night, nights_of
from capgame.words import catalogue, speaking

SECOND = 1_000_000


def only(monkeypatch, *troubles, calls=()):
    """A week of these troubles, one a night."""
    lags = (2 * SECOND, 3 * SECOND, 4 * SECOND)
    nights = [Night(((6 * SECOND, TROUBLES[name]),), lags, 8 * SECOND, False, calls, 19 * SECOND) for name in troubles]
    monkeypatch.setattr(_week, "nights_of", lambda _: (*nights, nights[-1]))


def played(week, way=0, pick=""):
    """A night by the runbook: its safe play, or with -1 its fast one."""
    week.begin(pick)
    week.play(week.tonight.plays[way])
    return week.end()


def night(week, *moves, pick=""):
    """One, with these moves at its first page."""
    week.begin(pick)
    week.advance(week.tonight.paged)
    for move in moves:
        assert week.submit(week.tonight.aim.fill(move)).accepted, move
    return week.end()


# ── nights


def test_every_night_needs_a_new_answer_and_sunday_two():
    for seed in map(sayable, range(200)):
        needed = [[trouble.answer for _, trouble in one.troubles] for one in nights_of(seed)]
        assert [len(answers) for answers in needed] == [1] * 6 + [2]
        assert sorted(answers[0] for answers in needed) == sorted(ANSWERS)
        assert not [pair for pair in pairwise(nights_of(seed)) if len({one.troubles[0][1].safe for one in pair}) == 1]
        assert sum(len(one.par) > 1 for one in nights_of(seed)) == 4


def test_behind_one_page_there_are_causes_with_different_answers():
    for page in ("silent", "some"):
        assert len({trouble.answer for trouble in TROUBLES.values() if trouble.page == page}) > 1


def test_every_trouble_and_improvement_has_its_words():
    wanted = {f"week.was.{name}" for name in TROUBLES}
    wanted |= {f"week.runbook.{name}" for name in TROUBLES if name != "freeze"}  # it looks like a blackout
    wanted |= {f"week.{part}.{name}" for name in (*IMPROVEMENTS, "pay") for part in ("name", "helps", "not")}
    assert wanted <= set(catalogue("week"))


@pytest.mark.parametrize("name", TROUBLES)
def test_the_safe_play_spends_uptime_the_fast_one_truth_and_doing_nothing_loses(name, monkeypatch):
    only(monkeypatch, name)
    safe = played(Week("A"))
    assert (safe.won, night(Week("A")).won) == (True, False)
    if TROUBLES[name].fast:
        fast = played(Week("A"), -1)
        assert fast.won
        assert fast.cost.uptime + 30 < safe.cost.uptime
        assert fast.cost.truth > safe.cost.truth + 5


@pytest.mark.parametrize(
    ("name", "move"), [("dead-disk", "promote {other}"), ("dead-disk", NEAREST), ("query", "promote {fresh}")]
)
def test_a_wrong_answer_costs_truth_and_loses_the_night(name, move, monkeypatch):
    only(monkeypatch, name)
    booked = night(Week("A"), move)
    assert (booked.won, booked.cost.truth > 0) == (False, True)


def test_the_page_says_how_many_orders_a_failover_loses(monkeypatch):
    only(monkeypatch, "crash")
    week = Week("A")
    week.begin()
    week.advance(week.tonight.paged)
    page, fresh = week.tonight.read(week.tonight.paged), week.tonight.aim.fresh
    week.submit(f"promote {fresh}")
    booked = week.end()
    assert (booked.lost > 0, week.over) == (True, False)
    assert f" {booked.lost} on {fresh}" in page


def test_the_console_opens_with_each_nights_page_and_attention_is_full_again(monkeypatch):
    only(monkeypatch, "blackout", "cable")
    week = Week("A")
    first = night(week, "promote {far}", "route {here} {far}")
    week.begin()
    week.advance(week.tonight.paged - 1)
    assert not week.submit(NEAREST).accepted
    week.advance(week.tonight.paged)
    assert (week.tonight.aim.primary, Desk(week).attention) == (first.aim.far, 3)
    assert week.submit(NEAREST).accepted


def test_one_budget_pays_for_all_nights_and_then_customers_count_half(monkeypatch):
    only(monkeypatch, "blackout", "blackout")
    week = Week("A")
    first, second = night(week), night(week)
    assert week.session.tally.uptime.spent == first.cost.uptime + second.cost.uptime
    assert (first.holds, second.holds, week.over) == (True, False, False)
    assert week.score == first.served + second.served // 2


def test_a_split_brain_ends_the_week_unless_its_orders_are_replayed(monkeypatch):
    only(monkeypatch, "cable")
    week = Week("A")
    booked = night(week, "promote {far}")
    assert (week.over, week.score, booked.cost.split > 0, "acknowledged" in booked.loss) == (True, 0, True, True)
    assert night(Week("A", owned=["replay"]), "promote {far}").lost == 0


def test_a_deposed_primary_that_boots_is_no_split_brain(monkeypatch):
    only(monkeypatch, "crash", "blackout")
    week = Week("A")
    assert [(one.lost > 0, one.cost.split) for one in (played(week, -1), played(week, -1))] == [(True, 0)] * 2


# ── mornings and debts


@pytest.mark.parametrize(
    ("name", "trouble", "way"),
    [
        ("robot", "dead-disk", 0), ("snapshots", "crash", 0), ("fiber", "crash", -1), ("replay", "blackout", -1),
        ("cable", "cable", -1), ("edge", "door", 0), ("watchdog", "query", -1), ("checks", "port", 0),
        ("pager", "blackout", 0), ("time", "blackout", -1),
    ],
)  # fmt: skip
def test_an_improvement_makes_the_same_play_cheaper(name, trouble, way, monkeypatch):
    only(monkeypatch, trouble)
    assert played(Week("A", owned=[name]), way).cost.damage + 5 < played(Week("A"), way).cost.damage


def test_nothing_is_offered_whose_troubles_are_past():
    for seed in map(sayable, range(100)):
        for day in range(1, 7):
            coming = {trouble.id for one in nights_of(seed)[day:] for _, trouble in one.troubles}
            assert all(coming & {*IMPROVEMENTS[name]} for name in offers(seed, day, ()) if IMPROVEMENTS[name])


def test_what_is_not_on_offer_is_refused():
    with pytest.raises(BadInput, match="morning: 'robot' is not on offer"):
        Week("A").begin("robot")


def test_repairs_that_are_left_come_due_and_those_that_are_paid_do_not(monkeypatch):
    only(monkeypatch, "cable", "door", calls=("n1", "n2", "n3", "n4"))
    week = Week("A")
    left = played(week)
    assert (len(left.debts) > 1, left.called) == (True, None)
    by_day, by_night = week.copy(), week.copy()
    due, paid = played(week), played(by_day, pick="pay")
    assert (due.called.node in [debt.node for debt in left.debts], paid.called, paid.debts) == (True, None, ())
    assert due.cost.uptime > paid.cost.uptime + 10
    assert night(by_night, *(debt.fix for debt in left.debts)).debts == ()


def test_a_loan_is_attention_now_for_two_wrong_clocks(monkeypatch):
    only(monkeypatch, "door")
    week = Week("A")
    week.begin()
    week.advance(week.tonight.paged)
    assert [week.submit("borrow").accepted for _ in range(2)] == [True, False]
    assert Desk(week).attention == 5
    assert [debt.kind for debt in week.end().debts] == ["clock", "clock"]
    assert week.copy().debts == week.debts


def test_the_story_says_which_morning_saved_which_night_and_dawn_what_each_play_costs(monkeypatch):
    only(monkeypatch, "door", "door", "cable")
    monkeypatch.setattr(_week, "offers", lambda *_: ("cable", "watchdog"))
    week = Week("A")
    played(week)
    played(week, pick="cable")
    fast = week.copy()
    night(week, pick="watchdog")
    cable, watchdog = (weeks.saving(week.seed, tuple(week.booked), one) for one in week.booked[1:])
    assert (cable.night, watchdog.night) == (2, None)
    assert "Tuesday: A second undersea cable. It saved Wednesday" in cable.told
    assert weeks.ways(week.seed, tuple(week.booked))[1][1] == played(fast, -1, "watchdog").cost


# ── the same to the last byte


def test_a_trial_leaves_nothing_behind_and_is_the_same_without_fork(monkeypatch):
    week = Week("A")
    week.begin()
    week.advance(week.tonight.paged)
    digest, forked = week.digest, Desk(week).trial(["promote n3"])
    monkeypatch.setattr("capgame.week._desk.CAN_FORK", False)
    assert Desk(week).trial(["promote n3"]) == forked
    assert aside(week, lambda copy: copy.digest) == week.digest == digest


def test_a_code_verifies_and_its_lines_give_nothing_away():
    week = Week("KIWI")
    played(week)
    night(week, pick=week.offers[0])
    record = WeekRecord("KIWI").of(week)
    text = weeks.shared(week, record)
    before, _, code = text.rpartition(" ")
    again, found = weeks.verified(code, before=f"Ann: {before} ")
    assert (found, again.digest, again.booked) == (record, week.digest, week.booked)
    assert len(text.splitlines()) == 4
    assert not [
        word for word in (*TROUBLES, *IMPROVEMENTS, "promote", "route") if word in before.removesuffix("replay")
    ]
    with speaking("zh_CN"):  # a chat quotes it, somebody has left a line out, and the reader speaks another language
        weeks.verified(code, before="\n> ".join(before.splitlines()[::3]))
    weeks.verified(code, before="".join(f"<ann> {line}\n<ben> ouch! #1\n" for line in before.splitlines()))
    higher = before.replace(f"{week.score:,}", "4,999")
    for forged in (higher, higher.replace("capgame", "Capgame"), before.replace("✗", "✓"), before.replace("░", "█")):
        with pytest.raises(NotVerified, match="lines above the code"):
            weeks.verified(code, before=forged)


def test_a_code_that_claims_more_is_refused():
    week = Week("A")
    night(week)
    record = WeekRecord("A").of(week)
    with pytest.raises(NotVerified, match="not verified"):
        weeks.verified(weeks.code_of(replace(record, score=record.score + 1)))


def test_a_released_week_still_verifies_and_goes_on(tmp_path):
    released = Path(__file__).parents[1] / "released"
    assert run(["replay", str(released / "week-1.txt")]) == 0
    shutil.copy(released / "week-1.json", tmp_path / "progress.json")
    record = weeks.kept(Progress(tmp_path), "KIWI")
    week, found = weeks.resume(record)
    assert (found, week.day, week.by_night) == (record, 1, True)


def test_nights_that_are_not_open_yet_do_not_verify(monkeypatch):
    monkeypatch.setattr(calendar, "today", lambda: date(2026, 12, 21))
    for record in (WeekRecord("2026-12-21", (("", ()),) * 2), WeekRecord("2027-03-01")):
        with pytest.raises(NotVerified, match="open yet"):
            weeks.verified(weeks.code_of(record))


# ── dates and the save


def test_the_seeds_of_dates_stay_and_differ():
    seeds = [weeks.seed_of(str(date(2026, 11, 30) + timedelta(weeks=on))) for on in range(520)]
    assert seeds[:4] == ["SATE9", "JENO8", "VIJE7", "NIWO6"]
    assert len(set(seeds)) == len(seeds)
    assert len(_checked()) >= 52


def test_a_night_opens_on_its_day_and_practice_goes_no_further(tmp_path, monkeypatch):
    monkeypatch.setattr(calendar, "today", lambda: date(2026, 12, 23))
    progress, record = Progress(tmp_path), WeekRecord(weeks.week_named("2026-12-22", "--date"))
    assert (record.name, weeks.open_nights(record, progress)) == ("2026-12-21", 3)
    assert weeks.open_nights(WeekRecord("2026-12-14"), progress) == 7
    week, record = weeks.resume(record)
    night(week)
    weeks.keep(progress, record.of(week))
    assert weeks.open_nights(replace(record, practice=True), progress) == 1
    assert (record.of(week).late, WeekRecord("2026-12-14").of(week).late) == (False, True)
    with pytest.raises(BadInput, match="a date from 2026-11-30 to 2026-12-23"):
        weeks.week_named("2026-12-28", "--date")


def test_a_week_goes_on_from_the_save_in_the_middle_of_a_night(tmp_path):
    week = Week("A")
    night(week)
    week.begin(week.offers[0])
    week.play(((week.tonight.paged, "route eu n1"),), 20 * SECOND)
    weeks.keep(Progress(tmp_path), WeekRecord("A").of(week))
    again, _ = weeks.resume(weeks.kept(Progress(tmp_path), "a"))
    assert (again.tonight.now, again.moves, again.digest) == (week.tonight.now, week.moves, week.digest)


def test_what_is_no_week_in_a_save_is_passed_over(tmp_path):
    progress = Progress(tmp_path)
    progress.choose(weeks={"A": "[1,2]", "B": 7, "C": '[1,"C",[[1]],null,0,null,false,false,"won",1,"",""]'})
    assert weeks.all_kept(progress) == []


def test_a_week_of_another_edition_is_named_and_stays_in_the_save(tmp_path, monkeypatch):
    progress = Progress(tmp_path)
    weeks.keep(progress, WeekRecord("KIWI", score=7))
    assert weeks.passed_over(progress) == ""
    with monkeypatch.context() as later:
        later.setattr("capgame.week._record.EDITION", weeks.EDITION + 1)
        assert "Saved week KIWI is from another version" in weeks.passed_over(progress)
        weeks.keep(progress, WeekRecord("KIWI"))
    assert weeks.kept(progress, "KIWI").score == 7


def test_a_crash_in_a_week_advises_a_command_that_exists():
    assert command_of(Week("A").session) == "capgame week"


# ── commands


@pytest.mark.soak
def test_the_policy_that_searches_wins_a_week_that_the_simple_ones_lose():
    assert [play_week(Week("VIJE7"), load_policy(name)).won for name in weeks.SHIPPED] == [False, False, True]


def test_a_policy_of_ones_own_plays_and_what_it_prints_stays_out_of_the_json(tmp_path, capsys):
    (tmp_path / "mine.py").write_text("def page(desk):\n    print(desk.page)\n    desk.move('promote n3')\n")
    assert run(["week", "--seed", "kiwi", "--policy", str(tmp_path / "mine.py"), "--json"]) == 0
    found = json.loads(capsys.readouterr().out)
    assert (found["week"], found["nights"][0]["moves"][0]["move"]) == ("KIWI", "promote n3")


@pytest.mark.parametrize(
    ("source", "said"),
    [
        ("x = 1", "define page(desk)"),
        ("def page(desk:", "SyntaxError"),
        ("def page(desk):\n    1 / 0", "line 2: ZeroDivisionError"),
        ("def page(desk):\n    desk.move('promot n2')", "did you mean promote"),
    ],
)
def test_a_policy_that_fails_is_told_why(source, said, tmp_path, capsys):
    (tmp_path / "mine.py").write_text(source)
    assert run(["week", "--seed", "A", "--policy", str(tmp_path / "mine.py")]) == 2
    assert said in capsys.readouterr().err


def test_no_policy_tells_of_nights_that_are_not_open_yet(monkeypatch, capsys):
    monkeypatch.setattr(calendar, "today", lambda: date(2026, 12, 23))
    for week in ([], ["--date", "2026-12-22"]):
        assert run(["week", "--policy", "spare", *week]) == 2
        assert "--seed KIWI" in capsys.readouterr().err


def test_weeks_are_ranked_and_compared(tmp_path, capsys):
    codes = []
    for play in (night, played):
        week = Week("KIWI")
        play(week)
        codes.append(weeks.code_of(WeekRecord("KIWI").of(week)))
    (tmp_path / "chat.txt").write_text(f"Ann: {codes[0]}\nBen: {codes[1]}\nCy: {codes[1]}\nDi: {codes[0][:-9]}\n")
    assert run(["rank", str(tmp_path / "chat.txt"), "--json", "--jobs", "1", "--csv", str(tmp_path / "out.csv")]) == 1
    rows = json.loads(capsys.readouterr().out)["weeks"]
    assert [(row["rank"], row["who"]) for row in rows] == [(1, "Ben"), (1, "Cy"), (2, "Ann"), ("", "Di")]
    with speaking("zh_CN"):
        assert "<th>得分</th>" in _page([])
    assert "same as Ben" in (tmp_path / "out.csv").read_text(encoding="utf-8")
    assert run(["diff", *codes]) == 0
    assert "They diverge on Monday night." in capsys.readouterr().out
    assert run(["replay", codes[1]]) == 0
    assert run(["try", codes[1]]) == 2


@pytest.mark.soak
def test_the_weeks_of_dates_are_fit():
    for on in (0, 4, 40):
        assert is_fit(weeks.measure("check", weeks.seed_of(str(date(2026, 11, 30) + timedelta(weeks=on)))))


@pytest.mark.soak
def test_measuring_goes_on_where_it_was_ended(tmp_path, capsys):
    path = tmp_path / "weeks.jsonl"
    assert run(["week", "--measure", str(path), "--weeks", "1", "--json"]) == 0
    whole, found = path.read_text(), capsys.readouterr().out
    path.write_text(whole.splitlines(keepends=True)[0])
    assert run(["week", "--measure", str(path), "--weeks", "1", "--json"]) == 0
    assert (path.read_text(), capsys.readouterr().out) == (whole, found)

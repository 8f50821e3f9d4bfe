"""A week on call, headless: what a seed brings, what carries over, what mornings and debts do, and its code."""

import json
import shutil
from dataclasses import replace
from datetime import date, timedelta
from itertools import chain
from pathlib import Path

import pytest

from capgame import week as weeks
from capgame.cli.app import run
from capgame.errors import BadInput, NotVerified
from capgame.records import calendar
from capgame.records.progress import Progress
from capgame.values.units import sayable
from capgame.week import Desk, Week, WeekRecord, _week, load_policy, play_week
from capgame.week._desk import aside
from capgame.week._measure import is_fit
from capgame.week._mornings import IMPROVEMENTS, offers, rumours
from capgame.week._record import _checked
from capgame.week._troubles import ANSWERS, TROUBLES, Night, nights_of
from capgame.words import catalogue, speaking

SECOND = 1_000_000


def only(monkeypatch, *troubles, calls_at=None):
    """A week of these troubles, one a night."""
    nights = [Night(((4 * SECOND, TROUBLES[name]),), False, False, calls_at) for name in troubles]
    monkeypatch.setattr(_week, "nights_of", lambda _: (*nights, nights[-1]))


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
        assert len({answers[0] for answers in needed[:6]}) == 6
        assert {answer for answers in needed for answer in answers} == set(ANSWERS)


def test_behind_one_page_there_are_causes_with_different_answers():
    for page in ("silent", "writes", "some"):
        assert len({trouble.answer for trouble in TROUBLES.values() if trouble.page == page}) > 1


def test_every_trouble_and_improvement_has_its_words():
    wanted = {f"week.{part}.{name}" for name in TROUBLES for part in ("was", "rumour")}
    wanted |= {f"week.{part}.{name}" for name in (*IMPROVEMENTS, "pay") for part in ("name", "helps", "not")}
    wanted |= {f"week.acts.{one.id}" for one in IMPROVEMENTS.values() if one.helps and not one.verb}
    assert wanted <= set(catalogue("week"))


@pytest.mark.parametrize("name", TROUBLES)
def test_a_night_is_won_by_the_runbook_and_lost_when_left_alone(name, monkeypatch):
    only(monkeypatch, name)
    assert night(Week("A"), *TROUBLES[name].fix).won
    assert not night(Week("A")).won


def test_the_console_opens_with_each_nights_page_and_attention_is_full_again(monkeypatch):
    only(monkeypatch, "blackout", "cable")
    week = Week("A")
    night(week, "promote {far}", "route {here} {far}")
    week.begin()
    week.advance(week.tonight.paged - 1)
    assert not week.submit("route us n3").accepted
    week.advance(week.tonight.paged)
    assert (week.tonight.aim.primary, Desk(week).attention) == ("n3", 4)
    assert week.submit("route us n3").accepted


def test_one_budget_pays_for_all_nights_and_then_customers_count_half(monkeypatch):
    only(monkeypatch, "cable", "deploy")
    week = Week("A")
    first, second = night(week), night(week)
    assert week.session.tally.uptime.spent == first.cost.uptime + second.cost.uptime
    assert (first.holds, second.holds, week.over) == (True, False, False)
    assert week.score == first.served + second.served // 2


def test_a_lost_order_ends_the_week_unless_it_is_replayed(monkeypatch):
    only(monkeypatch, "cable")
    week = Week("A")
    booked = night(week, "promote {far}")
    assert (week.over, week.score, booked.cost.lost > 0, "acknowledged" in booked.loss) == (True, 0, True, True)
    week = Week("A", owned=["reconcile"])
    week.begin()
    week.play(((week.tonight.paged, "promote n3"), (38 * SECOND, "reconcile all replay")))
    assert week.end().cost.lost == 0


# ── mornings and debts


@pytest.mark.parametrize(
    "one", [one for one in IMPROVEMENTS.values() if one.helps and not one.verb], ids=lambda o: o.id
)
def test_an_improvement_wins_its_night_with_nobody_on_call(one, monkeypatch):
    only(monkeypatch, one.helps[0])
    booked = night(Week("A", owned=[one.id]))
    assert (booked.won, booked.helped) == (True, (one.id,))


def test_one_of_two_rumours_is_true_and_nothing_on_offer_takes_sundays_new_trouble():
    for seed in map(sayable, range(100)):
        nights = [[trouble for _, trouble in one.troubles] for one in nights_of(seed)]
        (new,) = (one for one in nights[6] if one.answer not in [night[0].answer for night in nights[:6]])
        for day in range(1, 7):
            offered = offers(seed, day, ())
            assert sum(heard in chain(*nights[day : day + 2]) for heard in rumours(seed, day, offered)) == 1
            assert not [name for name in offered if new.id in IMPROVEMENTS[name].helps and name != "reconcile"]


def test_what_is_not_on_offer_is_refused():
    with pytest.raises(BadInput, match="morning: 'robot' is not on offer"):
        Week("A").begin("robot")


def test_hints_that_are_left_come_back_and_those_that_are_paid_do_not(monkeypatch):
    only(monkeypatch, "port", "door", calls_at=16 * SECOND)
    week = Week("A")
    left = night(week, "drain {beside}", "drain {far}")
    assert left.debts
    assert left.called is None
    paid = week.copy()
    assert night(week, "route us n3").called.node in [debt.node for debt in left.debts]
    assert night(paid, "route us n3", pick="pay").called is None


def test_a_loan_is_attention_now_and_two_wrong_clocks_tomorrow(monkeypatch):
    only(monkeypatch, "door")
    week = Week("A")
    week.begin()
    week.advance(week.tonight.paged)
    assert [week.submit("borrow").accepted for _ in range(2)] == [True, False]
    assert Desk(week).attention == 6
    assert [debt.kind for debt in week.end().debts] == ["clock", "clock"]
    assert week.copy().debts == week.debts


def test_the_story_says_which_morning_saved_which_night(monkeypatch):
    only(monkeypatch, "door", "port", "cable")
    monkeypatch.setattr(_week, "offers", lambda *_: ("cable", "generator"))
    week = Week("A")
    night(week, "route us n3")
    night(week, "drain n2", "drain n3", pick="cable")
    night(week, pick="generator")
    cable, generator = (weeks.saving(week.seed, tuple(week.booked), one) for one in week.booked[1:])
    assert (cable.night, generator.night) == (2, None)
    assert cable.without.uptime > 10 * cable.cost.uptime
    assert "Tuesday: A second sea cable. That saved Wednesday" in cable.told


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
    night(week, "route eu n1")
    night(week, pick=week.offers[0])
    record = WeekRecord("KIWI").of(week)
    text = weeks.shared(week, record)
    before, _, code = text.rpartition(" ")
    again, found = weeks.verified(code, before=f"Ann: {before} ")
    assert (found, again.digest, again.booked) == (record, week.digest, week.booked)
    assert len(text.splitlines()) == 4
    assert not [word for word in (*TROUBLES, *IMPROVEMENTS, "promote", "route") if word in before]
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
    assert seeds[:4] == ["SATE9", "VIJE7", "NIWO6", "BOTE5"]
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


# ── commands


def test_the_policy_that_searches_wins_every_night_of_a_whole_week():
    week = play_week(Week("SATE9"), load_policy("search"))
    assert (week.won, [night.won for night in week.booked]) == (True, [True] * 7)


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
    for move in ((), ("route eu n1",)):
        week = Week("KIWI")
        night(week, *move)
        codes.append(weeks.code_of(WeekRecord("KIWI").of(week)))
    (tmp_path / "chat.txt").write_text(f"Ann: {codes[0]}\nBen: {codes[1]}\nCy: {codes[1]}\nDi: {codes[0][:-9]}\n")
    assert run(["rank", str(tmp_path / "chat.txt"), "--json", "--jobs", "1", "--csv", str(tmp_path / "out.csv")]) == 1
    rows = json.loads(capsys.readouterr().out)["weeks"]
    assert [(row["rank"], row["who"]) for row in rows] == [(1, "Ben"), (1, "Cy"), (2, "Ann"), ("", "Di")]
    assert "the same as Ben" in (tmp_path / "out.csv").read_text(encoding="utf-8")
    assert run(["diff", *codes]) == 0
    assert "They part on Monday night." in capsys.readouterr().out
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

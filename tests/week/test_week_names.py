"""A week's name: its seed, edition and date, and the nights that are open."""

from argparse import Namespace
from dataclasses import replace
from datetime import date, timedelta

import pytest

from capgame import week as weeks
from capgame.cli.app import run
from capgame.cli.commands.serve import _parse_assignment
from capgame.records import daily
from capgame.records.progress import Progress
from capgame.week import WeekRecord
from capgame.week.names import _checked_seeds
from tests.support.quotes import refusal
from tests.week.nights import night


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


def test_explicit_edition_is_passed_to_the_week_screen(monkeypatch):
    opened = []
    monkeypatch.setattr("capgame.cli.commands.week.open_week", lambda _, name: opened.append(name) or 0)
    for seed in ("kiwi", "kiwi/1", "kiwi/2"):
        run(["week", "--seed", seed])
    assert opened == ["KIWI", "KIWI/1", "KIWI/2"]


def test_explicit_edition_is_kept_in_a_class_assignment():
    asked = [Namespace(week=week, level=None, seed=None, seed_per=None) for week in ("kiwi", "kiwi/2")]
    assert [_parse_assignment(options, ()).week for options in asked] == ["KIWI", "KIWI/2"]

"""Saving a week and resuming it."""

import pytest

from capgame import week as weeks
from capgame.records.progress import Progress
from capgame.tui.terminal.crashes import replay_command
from capgame.week import Week, WeekRecord
from tests.support.quotes import quote
from tests.week.nights import SECOND, night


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

"""The daily shift of a date is the same for everybody, in every release."""

from dataclasses import replace
from datetime import date, timedelta
from pathlib import Path

import pytest

from capgame.i18n import tr
from capgame.levels.catalogue import find_edition, find_level
from capgame.records import daily as of
from capgame.records.daily import (
    DailyBest,
    daily_best,
    format_daily_share,
    parse_shift_date,
    recent_dates,
    record_daily_result,
    shift_for_date,
)
from capgame.records.progress import Progress
from tests.support.golden import check_golden
from tests.support.quotes import refusal
from tests.support.results import make_result

GOLDEN = Path(__file__).parents[1] / "golden" / "tonight.txt"
DAY = date(2026, 12, 20)


def test_shifts_of_past_dates_never_change():
    """Never regenerate this golden, since people have played these dates. Add a rotation instead."""
    days = (of.FIRST_DATE + timedelta(days=number) for number in range(60))
    check_golden(GOLDEN, "".join(f"{' '.join(map(str, shift_for_date(day)))}\n" for day in days))


@pytest.mark.slow
@pytest.mark.parametrize("programme", of.ROTATIONS, ids=lambda programme: str(programme.since))
def test_rotation_draws_each_level_once_and_its_editions_exist(programme):
    drawn = {shift_for_date(programme.since + timedelta(days=day))[1:3] for day in range(len(programme.levels))}
    assert drawn == set(programme.levels)
    gone = [one for one in programme.levels if find_edition(*one) is None]
    assert not gone, "keep these editions in levels/earlier/: past dates draw them"


def test_latest_rotation_uses_the_current_editions():
    outdated = [name for name, edition in of.ROTATIONS[-1].levels if find_edition(name, edition) != find_level(name)]
    assert not outdated, "add a programme with their new editions"


def test_new_rotation_does_not_change_past_dates(monkeypatch):
    before = [shift_for_date(DAY + timedelta(days=day)) for day in range(10)]
    later = of.DailyRotation(DAY + timedelta(days=5), (("first-cut", "new"),))
    monkeypatch.setattr(of, "ROTATIONS", (*of.ROTATIONS, later))
    after = [shift_for_date(DAY + timedelta(days=day)) for day in range(10)]
    assert after[:5] == before[:5]
    assert {one.edition for one in after[5:]} == {"new"}


def test_daily_best_is_kept_and_tries_are_counted(tmp_path):
    progress = Progress(tmp_path)
    good = make_result(stars=2, score=750, moves=[{"result": "done"}])
    for result in (good, replace(good, stars=0, score=100)):
        record_daily_result(progress, DAY, result)
    assert daily_best(Progress(tmp_path), DAY) == DailyBest(2, 750, 1, 2)
    assert daily_best(progress, DAY - timedelta(days=1)) is None
    assert format_daily_share(DAY, DailyBest(2, 750, 1, 2)) == "#capgame tonight --date 2026-12-20: ★★☆ " + tr(
        "pages.of-1000", score=750
    ) + ", " + tr("soak.moves", count=1) + ", " + tr("records.tries", count=2)


@pytest.mark.parametrize("text", ["2026-11-30", "9999-01-01", "20.12.2026", "soon", "2026-02-30", ""])
def test_invalid_date_is_rejected_with_the_valid_range(text):
    with refusal("records.a-date", first="2026-12-01"):
        parse_shift_date(text)


def test_recent_dates_stop_at_the_first_date():
    assert recent_dates(14, of.FIRST_DATE + timedelta(days=2)) == tuple(
        of.FIRST_DATE + timedelta(days=day) for day in (2, 1, 0)
    )

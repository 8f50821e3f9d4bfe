"""Measuring whether weeks are fit to be played."""

from datetime import date, timedelta

import pytest

from capgame import week as weeks
from capgame.cli.app import run
from capgame.week.measurement import is_fit_for_date
from tests.support.sampling import SHORT_SOAKS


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

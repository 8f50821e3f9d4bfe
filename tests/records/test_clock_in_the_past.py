"""A machine whose clock is years behind, such as one without a battery."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

import pytest

from capgame.records import daily as of
from capgame.records.progress import Progress
from capgame.views.home import daily_shift_views


def test_clock_before_the_first_date_gets_the_first_daily_shift(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    class Behind(datetime):
        @classmethod
        def now(cls, tz: object = None) -> datetime:
            return datetime(2020, 1, 1, tzinfo=UTC)

    monkeypatch.setattr(of, "datetime", Behind)
    assert of.shift_for_date(of.parse_shift_date(None)).day == of.FIRST_DATE
    assert len(daily_shift_views(Progress(tmp_path), 14, of.today())) == 1

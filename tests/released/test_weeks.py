"""Every released code of a week opens with each command, and when it is pasted."""

from functools import cache
from pathlib import Path

import pytest

from capgame.records.submissions.dropped_files import first_as_pasted, read_dropped_file
from capgame.week import codes
from tests.support.command import capgame

WEEKS = {
    f"{path.name}:{number}": f"#capgame{text}"
    for path in sorted(Path(__file__).parent.glob("week-*.txt"))
    for number, text in enumerate(path.read_text("utf-8").split("#capgame")[1:], 1)
}
# The weeks of one file have the same format, so the first stands for the others.
CASES = [name if name.endswith(":1") else pytest.param(name, marks=pytest.mark.soak) for name in WEEKS]


@pytest.mark.slow
@pytest.mark.parametrize("name", CASES)
def test_released_week_opens_everywhere(name, tmp_path, monkeypatch):
    monkeypatch.setattr(codes, "resume_week", cache(codes.resume_week))
    monkeypatch.setattr("capgame.cli.commands.try_run.has_terminal", lambda: True)
    monkeypatch.setattr("capgame.cli.commands.week.run_on_terminal", lambda *_: 0)
    text, page = WEEKS[name], str(tmp_path / "week.html")
    assert capgame("replay", "-", given=text).returncode in (0, 3)
    assert capgame("try", "-", given=text).returncode == 0
    assert capgame("report", "-", "--out", page, given=text).returncode in (0, 3)
    assert (
        codes.verify_pasted_week(text).rival.score
        == codes.verify_pasted_week(first_as_pasted(read_dropped_file(page))).rival.score
    )

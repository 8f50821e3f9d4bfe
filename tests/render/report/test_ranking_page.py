"""The HTML page of a ranking."""

from __future__ import annotations

import re

from capgame.errors import BadInput
from capgame.i18n import tr
from capgame.records.submissions.ranking import JudgedRecording, rank_recordings
from capgame.records.submissions.recording import Recording
from capgame.render.report.ranking_page import ranking_page as page
from tests.support.results import make_result


def judged(name: str, score: int) -> JudgedRecording:
    result = make_result(score=score, outcome="won" if score >= 500 else "lost", digest=str(score))
    return JudgedRecording(Recording("chat.txt", BadInput(), name), result, "first-cut")


def test_page_shows_every_run_and_flags_duplicates() -> None:
    """A full score goes in the last column, and markup in a name is escaped."""
    lie = JudgedRecording(Recording("Zoe", BadInput()), None, why="Zoe: not verified")
    written = page(rank_recordings([judged("Ann", 1000), judged("<i>Ben</i>", 1000), judged("Cem", 0), lie]))
    assert tr("pages.rank-verified", good=3, count=4) in written
    assert re.findall(r'x="([\d.]+)"[^>]* text-anchor="middle">(\d+)', written) == [("28.0", "1"), ("532.0", "2")]
    assert "<i>" not in written
    for name in ("Ann", "&lt;i&gt;Ben&lt;/i&gt;", "Cem"):
        assert written.count(f"<title>{name}: ") == 2
    assert tr("records.same-run", other="Ann") in written
    assert "<li>Zoe: not verified</li>" in written

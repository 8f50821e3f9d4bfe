"""A ranking as a page: every run has its block, its dot and its row, and what is double is named."""

from __future__ import annotations

import re

from results import made

from capgame.errors import BadInput
from capgame.records.verification import Judged, Recording, ranked
from capgame.report.html import ranking_page as page
from capgame.words import say


def judged(name: str, score: int) -> Judged:
    result = made(score=score, outcome="won" if score >= 500 else "lost", digest=str(score))
    return Judged(Recording("chat.txt", BadInput(), name), result, "first-cut")


def test_everybody_is_seen_and_what_is_double_is_named() -> None:
    """A full score stands in the last column; a name that is markup is a name."""
    lie = Judged(Recording("Zoe", BadInput()), None, why="Zoe: not verified")
    written = page(ranked([judged("Ann", 1000), judged("<i>Ben</i>", 1000), judged("Cem", 0), lie]))
    assert say("pages.rank-verified", good=3, count=4) in written
    assert re.findall(r'x="([\d.]+)"[^>]* text-anchor="middle">(\d+)', written) == [("28.0", "1"), ("532.0", "2")]
    assert "<i>" not in written
    for name in ("Ann", "&lt;i&gt;Ben&lt;/i&gt;", "Cem"):
        assert written.count(f"<title>{name}: ") == 2
    assert say("records.same-run", other="Ann") in written
    assert "<li>Zoe: not verified</li>" in written

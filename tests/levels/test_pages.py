"""The pager's text when several things happen at once."""

from __future__ import annotations

from dataclasses import replace

from capgame.levels.catalogue import find_edition, find_level
from capgame.levels.paging import page_calls
from capgame.levels.scenarios import force_cause
from capgame.levels.sections.rules import ScriptedPage

FIRST_CUT = find_level("first-cut")


def test_authored_page_text_replaces_the_default_sentences() -> None:
    cut = FIRST_CUT.faults[0]
    silent = replace(cut, word="crash", target="n2", say="")
    both = replace(FIRST_CUT, faults=(cut, silent))
    assert [page.says for page in page_calls(both)] == [(cut.say,)]
    alone = replace(FIRST_CUT, faults=(replace(cut, say=""), silent))
    assert [len(page.says) for page in page_calls(alone)] == [2]
    late = replace(FIRST_CUT, faults=(replace(cut, page_us=7_000_000), silent))
    assert [page.at - cut.at for page in page_calls(late)] == [2_000_000, 7_000_000]
    rung = replace(alone, pages=(ScriptedPage(cut.at + 2_000_000, "Look."),))
    assert [page.says for page in page_calls(rung)] == [("Look.",)]


def test_first_page_is_the_same_for_every_cause():
    likes = find_edition("ten-million-likes", "853b7386079dfeb5")  # two faults ring at once
    assert {page_calls(force_cause(likes, cause.name))[0].says[0] for cause in likes.causes} == {likes.faults[0].say}

"""The postmortem's first page: whatever it has to say is there whole, at the sizes that people have."""

from __future__ import annotations

from dataclasses import replace

import pytest
from quotes import Heard, quote
from report_views import LEVEL, lost_by_truth, lost_by_uptime, won

from capgame.draw.look import Look
from capgame.draw.score_page import draw_summary
from capgame.telling.causes import Summary
from capgame.telling.postmortem_view import postmortem_view

LONG = Summary(
    "At 0:12 n3 was cut off from n1 and n2. " + "It went on, and nobody knew. " * 6,
    "281 of eu’s requests were refused. " * 4,
    "Meanwhile n1 was answering others, and eu’s customers could reach it. " * 3,
)
HINTED = replace(LEVEL, hints=("Is it its customers who are cut off? " * 4, "Far is slower than near. " * 5))
CHOICES = (("↵", "again"), ("s", "the same night"))


@pytest.mark.parametrize("size", [(120, 40), (80, 24)], ids=["120", "80"])
@pytest.mark.parametrize("result", [won, lost_by_uptime, lost_by_truth])
def test_long_lines_are_whole(result, size: tuple[int, int]) -> None:
    """Or, on a small page that has a thought to keep, not there at all; but for what happened."""
    view = postmortem_view(result(), HINTED, None, None, lines=LONG)
    shown = Heard(" ".join(draw_summary(size, view, Look(), choices=CHOICES).text().split()))
    assert " ".join(LONG.happened.split()) in shown
    for head, line in (
        (quote("report.cost"), LONG.cost),
        (quote("report.to-try"), LONG.next),
        (quote("report.missing"), LONG.next),
    ):
        assert head not in shown or " ".join(line.split()) in shown
    assert quote("report.cost") in shown or (result is won and size[1] < 40)


@pytest.mark.parametrize("size", [(120, 40), (80, 24)], ids=["120", "80"])
def test_the_newest_hint_is_whole_whatever_makes_way_for_it(size: tuple[int, int]) -> None:
    view = postmortem_view(lost_by_uptime(), HINTED, None, None, lines=LONG)
    shown = Heard(" ".join(draw_summary(size, view, Look(), choices=CHOICES, hints=2).text().split()))
    assert quote("screens.hint-of", number=2, most=2) + f" {HINTED.hints[1].strip()}" in shown
    assert " ".join(LONG.happened.split()) in shown


def test_where_nothing_was_found_to_try_there_is_the_next_hint() -> None:
    """As long as there is one."""
    view = postmortem_view(lost_by_uptime(), HINTED, None, None, lines=replace(LONG, next=""))
    pages = [draw_summary((120, 40), view, Look(), choices=CHOICES, hints=hints).text() for hints in range(3)]
    assert quote("report.a-hint") in Heard(pages[0])
    assert quote("report.another-hint") in Heard(pages[1])
    assert quote("report.to-try") not in Heard(pages[2])

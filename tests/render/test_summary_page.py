"""The debrief's first page shows each of its lines in full at common sizes."""

from __future__ import annotations

from dataclasses import replace

import pytest
from quotes import QuotableText, quote

from capgame.i18n import join_clauses, join_names, join_sentences, tr, tr_prose, using_language
from capgame.levels.catalogue import find_level
from capgame.levels.discovery import shipped_ids
from capgame.render.debrief.details import draw_debrief_details
from capgame.render.debrief.summary import draw_summary
from capgame.render.state import RenderState
from capgame.views.debrief.view import DebriefSummary, DebriefView, WinScore, debrief_view
from tests.render.report_views import LEVEL, lost_by_truth, lost_by_uptime, won

LONG = DebriefSummary(
    "At 0:12 n3 was cut off from n1 and n2. " + "It went on, and nobody knew. " * 6,
    "281 of eu’s requests were refused. " * 4,
    "Meanwhile n1 was answering others, and eu’s customers could reach it. " * 3,
)
HINTED = replace(LEVEL, hints=("Is it its customers who are cut off? " * 4, "Far is slower than near. " * 5))
CHOICES = (("↵", "again"), ("s", "the same night"))


@pytest.mark.parametrize("size", [(120, 40), (80, 24)], ids=["120", "80"])
@pytest.mark.parametrize("result", [won, lost_by_uptime, lost_by_truth])
def test_long_lines_are_shown_in_full_or_omitted(result, size: tuple[int, int]) -> None:
    """Only a small page with a takeaway omits any, and never the line on what happened."""
    view = debrief_view(result(), HINTED, None, None, lines=LONG)
    shown = QuotableText(" ".join(draw_summary(size, view, RenderState(), choices=CHOICES).text().split()))
    assert " ".join(LONG.happened.split()) in shown
    for head, line in (
        (quote("report.cost"), LONG.cost),
        (quote("report.to-try"), LONG.advice),
        (quote("report.compared"), LONG.advice),
    ):
        assert head not in shown or " ".join(line.split()) in shown
    assert quote("report.cost") in shown or (result is won and size[1] < 40)


@pytest.mark.parametrize("size", [(120, 40), (80, 24)], ids=["120", "80"])
def test_latest_hint_is_always_shown_in_full(size: tuple[int, int]) -> None:
    view = debrief_view(lost_by_uptime(), HINTED, None, None, lines=LONG)
    shown = QuotableText(" ".join(draw_summary(size, view, RenderState(), choices=CHOICES, hints=2).text().split()))
    assert quote("screens.hint-of", number=2, most=2) + f" {HINTED.hints[1].strip()}" in shown
    assert " ".join(LONG.happened.split()) in shown


def test_next_hint_is_offered_when_there_is_no_advice() -> None:
    view = debrief_view(lost_by_uptime(), HINTED, None, None, lines=replace(LONG, advice=""))
    pages = [draw_summary((120, 40), view, RenderState(), choices=CHOICES, hints=hints).text() for hints in range(3)]
    assert quote("report.a-hint") in QuotableText(pages[0])
    assert quote("report.another-hint") in QuotableText(pages[1])
    assert quote("report.to-try") not in QuotableText(pages[2])


# ── what would do better next time

STAR = "Serve 15 more requests on time to get there. " * 6
DEEDS = (("By a Hair", "won with almost nothing left"),)


def two_stars(lines: DebriefSummary | None) -> DebriefView:
    view = debrief_view(won(), HINTED, None, None, lines=lines, deeds=DEEDS)
    return replace(view, stars=2, score=774, stars_at=(700, 800), cause="The disk in n3 failed. " * 5, other_causes=3)


def read(view: DebriefView, size: tuple[int, int], **more) -> str:
    return " ".join(draw_summary(size, view, RenderState(), choices=CHOICES, **more).text().split())


@pytest.mark.parametrize("size", [(120, 40), (80, 24)], ids=["120", "80"])
def test_next_star_advice_comes_first_and_in_full(size: tuple[int, int]) -> None:
    shown = read(two_stars(replace(LONG, advice=STAR)), size)
    first = f"{tr('report.missing')} {STAR.strip()}"
    assert first in shown
    assert shown.index(first) < shown.index(tr("verdict.really-was"))


@pytest.mark.parametrize("size", [(120, 40), (80, 24)], ids=["120", "80"])
def test_partial_next_star_advice_is_shown_before_the_replays_finish(size: tuple[int, int]) -> None:
    points = tr("summary.star-points", stars="★★★", wanted=800, more=26)
    assert f"{tr('report.missing')} {points} {tr('report.waiting')}" in read(two_stars(None), size)
    assert f"{tr('report.missing')} {STAR.strip()}" in read(
        two_stars(None), size, partial_summary=DebriefSummary("", "", STAR)
    )


def test_three_stars_show_no_missing_line_while_waiting() -> None:
    shown = read(debrief_view(won(), HINTED, None, None), (80, 24))
    assert tr("report.waiting") in shown
    assert tr("report.missing") not in shown


def test_three_stars_show_a_comparison_instead_of_a_missing_line() -> None:
    shown = read(debrief_view(won(), HINTED, None, None, lines=DebriefSummary("Won.", "", "You beat it.")), (120, 40))
    assert f"{tr('report.compared')} You beat it." in shown
    assert tr("report.missing") not in shown


def test_advice_row_is_reserved_after_a_loss_while_waiting() -> None:
    waiting, finished = (
        replace(debrief_view(lost_by_uptime(), HINTED, None, None, lines=lines, deeds=DEEDS), cause=STAR)
        for lines in (None, LONG)
    )
    assert f"{tr('report.to-try')} {tr('report.waiting')}" in read(waiting, (80, 24))
    assert f"{tr('report.to-try')} {LONG.advice.strip()}" in read(finished, (80, 24))


# ── below the best known run


def far_behind() -> str:
    """Return the longest possible comparison with the best run."""
    shed, route = (tr("common.quoted", move=move) for move in ("shed dc", "route hall n3"))
    has = [tr("verdict.other-values", moves=shed), tr("verdict.more-served", count=118)]
    has.append(tr("verdict.fewer-wrong", count=12, kind=tr("harm.resurrected-item.name", count=12)))
    return join_sentences(
        tr("verdict.behind-the-best", count=48),
        tr("verdict.the-best-has", what=join_clauses(has)),
        tr("verdict.other-verbs", verbs=route),
        tr("verdict.sooner", moves=join_names([shed, route]), at="0:41", count=4),
        tr("verdict.fewer-moves", count=3),
    )


@pytest.mark.parametrize("language", ["en", "zh_CN"])
@pytest.mark.parametrize("name", shipped_ids())
def test_gap_to_the_best_run_fits_both_pages_of_every_level(name: str, language: str) -> None:
    level = find_level(name)
    with using_language(language):
        behind = far_behind()
        lines = replace(LONG, advice=behind, distance_to_best=behind, prevented=LONG.cost)
        view = debrief_view(won(), level, None, None, lines=lines, deeds=DEEDS, went_back=True)
        view = replace(view, cause=max((tr_prose(cause.was) for cause in level.causes), key=len, default=""))
        pages = [
            draw_summary((80, 24), replace(view, stars=stars), RenderState(), choices=CHOICES) for stars in (1, 2, 3)
        ]
        pages += [draw_debrief_details(size, view, RenderState()) for size in ((80, 24), (100, 32))]
        for page in pages:
            assert "".join(behind.split()) in "".join(page.text().split())


def test_after_three_stars_the_comparison_does_not_wait_for_the_other_lines() -> None:
    so_far = DebriefSummary("", "", far_behind(), distance_to_best=far_behind())
    view = debrief_view(won(), HINTED, None, None)
    assert far_behind() in read(view, (80, 24), partial_summary=so_far)
    assert far_behind() in " ".join(
        draw_debrief_details((80, 24), view, RenderState(), partial_summary=so_far).text().split()
    )


def test_best_and_new_best_go_by_stars_before_points() -> None:
    def shown(stars: int, score: int, best_stars: int, best: int) -> str:
        result = replace(won(), stars=stars, score=score)
        return read(debrief_view(result, LEVEL, None, WinScore(best_stars, best)), (120, 40))

    assert tr("screens.new-best") in shown(3, 975, 2, 974)
    assert tr("screens.new-best-by-stars") in shown(3, 943, 2, 974)
    assert tr("screens.best-score", best=943) + " ★★★" in shown(2, 974, 3, 943)


def test_a_new_best_with_fewer_points_says_why_it_is_one() -> None:
    def shown(best: WinScore) -> str:
        result, lines = replace(won(), stars=3, score=922), DebriefSummary("Won.", "", "You beat it.")
        return read(debrief_view(result, LEVEL, None, best, lines=lines), (80, 24))

    assert tr("verdict.stars-first", score=934) in shown(WinScore(2, 934))
    assert all(
        quote("verdict.stars-first") not in QuotableText(shown(best)) for best in (WinScore(2, 900), WinScore(3, 934))
    )

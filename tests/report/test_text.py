"""The plain-text debrief fits its page and agrees with the result."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from accounts import failed_item, wrong_item
from quotes import QuotableText, quote
from results import SMALL_CUT, make_result

from capgame.account.items import Account
from capgame.game.rerun import rerun_command
from capgame.game.results.schema import RunResult
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.sections.rules import Debrief
from capgame.report.text import debrief_text, min_wrong_answers_line
from capgame.views.debrief.summary import DebriefSummary

NO_ITEMS = DebriefSummary(Account())


@pytest.fixture
def level() -> Level:
    return replace(
        SMALL_CUT,
        plan_knobs=("reads",),
        debrief=Debrief(aha="Someone waits, or someone is wrong. " * 9, ask="Who decides? " * 20),
        shipped=True,
    )


def result(**changed: Any) -> RunResult:
    budget = {"value": 0.856101, "slo": 0.93, "points": 241, "spent": 258, "budget": 125.5}
    operations = {"offered": 1793, "in_time": 1535, "late": 8, "refused": 240, "unanswered": 10}
    lost = {
        "outcome": "lost", "stars": 0, "score": 412, "knobs": {"reads": "index", "leader": "n1"},
        "uptime": budget | operations, "contracts": {"no-lost-writes": "kept"},
    }  # fmt: skip
    return make_result(**lost | changed)


def anomaly(kind: str) -> dict[str, Any]:
    return {"kind": kind, "at_us": 14_250_000, "price": 2, "sentence": "c2 read v3, then v2 from n4. " * 12}


def test_report_shows_outcome_score_budgets_and_counts(level: Level) -> None:
    page = QuotableText(debrief_text(result(), level, NO_ITEMS))
    for shown in (
        quote("pages.outcome", outcome=tr("records.ended-lost"), score=412),
        "85.61%",
        "93%",
        "258",
        "125.5",
        quote("pages.counts", offered=1793),
    ):
        assert shown in page


def test_percentages_are_rounded_down(level: Level) -> None:
    """Only a perfect result shows 100%."""
    assert "99.99%" in debrief_text(result(uptime={"value": 0.99999}), level, NO_ITEMS)


def test_longest_report_fits_40_lines_of_80_cells(level: Level) -> None:
    """The main item and the advice stay whole, and the list of items is shortened instead."""
    moves = [{"at_us": 16_000_000, "text": "route eu n1", "result": "refused", "why": "no attention left"}] * 30
    kinds = ["stale-read", "lost-write", "diverged-write", "phantom-read", "new-old-inversion"]
    lost = result(moves=moves, anomalies=[anomaly(kind) for kind in kinds], counts=dict.fromkeys(kinds, 100))
    items = [failed_item(240, "It went wrong. " * 15), *(wrong_item(lost, kind) for kind in kinds)]
    items += [failed_item(count, "n3 did not hear from a majority. " * 12) for count in range(1, 9)]
    page = debrief_text(
        lost,
        level,
        DebriefSummary(Account(tuple(items)), "Try it again. " * 16),
        "They were counted as they came. Seen from the end of the night, at least 88 answers must have been wrong.",
    )
    lines = page.splitlines()
    assert len(lines) < 40
    assert max(map(len, lines)) <= 80
    shown = " ".join(page.split())
    assert shown.count("It went wrong.") == 15
    assert shown.count("Try it again.") == 16
    listed = sum(line.startswith("  - ") for line in lines)
    assert tr("pages.and-more", count=len(items) - listed) in page


def test_terminal_escapes_are_removed(level: Level) -> None:
    """Sentences may come from untrusted levels and replays."""
    lost = result(anomalies=[anomaly("stale-read") | {"sentence": "\x1b[2J gone"}])
    account = Account((failed_item(1, "\x1b[2J gone"), wrong_item(lost, "stale-read")))
    page = debrief_text(lost, level, DebriefSummary(account))
    assert page.count("gone") == 2
    assert "\x1b" not in page


def test_rerun_command_has_only_what_differs_from_the_level(level: Level) -> None:
    assert rerun_command(result(), level) == "capgame run small-cut --knob reads=index"
    other = result(offer="pb-async", seed="MANGO", knobs={}, moves=[{"at_us": 16_500_000, "text": "route eu n1"}])
    stopped = result(knobs={}, outcome="pending", virtual_s=12.5)
    assert rerun_command(stopped, level) == "capgame run small-cut --until 12.5s"
    assert (
        rerun_command(other, level)
        == 'capgame run small-cut --strategy pb-async --seed MANGO --move "16.5s route eu n1"'
    )


def test_every_finished_run_shows_the_lesson(level: Level) -> None:
    assert "Someone waits" in debrief_text(result(outcome="won"), level, NO_ITEMS)
    assert "Someone waits" in debrief_text(result(), level, NO_ITEMS)
    assert "Someone waits" not in debrief_text(result(outcome="pending", virtual_s=12.5), level, NO_ITEMS)


def test_minimum_wrong_answers_line_appears_only_if_lower() -> None:
    assert QuotableText(min_wrong_answers_line(169, 120)).endswith(quote("pages.fewest", count=120))
    assert min_wrong_answers_line(169, 169) == min_wrong_answers_line(169, None) == ""

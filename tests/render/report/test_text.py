"""The plain-text debrief fits its page and agrees with the result."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from capgame.analyses.account.items import Account
from capgame.game.headless import run_level
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.game.shell_commands import command_for_result
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.sections.rules import Debrief
from capgame.render.report.summary import DebriefSummary
from capgame.render.report.text import debrief_text, min_wrong_answers_line, text_report
from tests.support.accounts import failed_item, wrong_item
from tests.support.level_files import case, oracle_level
from tests.support.quotes import QuotableText, quote
from tests.support.results import SMALL_CUT, make_result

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


def test_report_starts_with_the_verdict_and_the_meters(level: Level) -> None:
    assert debrief_text(ScoredRun(level, result()), NO_ITEMS).splitlines()[:7] == [
        "A Small Cut (small-cut) · raft · night KIWI",
        "lost · 412 out of 1000 · 0 stars",
        "258 failed requests (max 125).",
        "",
        "FAILED REQUESTS (uptime)     ████████████████┃███  258  max 125",
        "WRONG ANSWERS (correctness)  ················┃       0  max 100",
        "contracts: no-lost-writes (kept)",
    ]


@pytest.mark.parametrize(
    ("spent", "budget", "bar"),
    [(1, 900, "█" + "·" * 15 + "┃ "), (900, 900, "█" * 16 + "┃ "), (901, 900, "┃█ "), (1, 0, "┃███"), (0, 0, "·" * 16)],
)
def test_a_bar_shows_any_harm_and_passes_the_mark_only_over_the_limit(level, spent, budget, bar) -> None:
    page = debrief_text(ScoredRun(level, result(uptime={"spent": spent, "budget": budget})), NO_ITEMS)
    assert bar in next(line for line in page.splitlines() if line.startswith("FAILED"))


def test_longest_report_fits_40_lines_of_80_cells(level: Level) -> None:
    """The main item and the advice stay whole, and the list of items is shortened instead."""
    moves = [{"at_us": 16_000_000, "text": "route eu n1", "result": "refused", "why": "no attention left"}] * 30
    kinds = ["stale-read", "lost-write", "diverged-write", "phantom-read", "new-old-inversion"]
    lost = result(moves=moves, anomalies=[anomaly(kind) for kind in kinds], counts=dict.fromkeys(kinds, 100))
    items = [failed_item(240, "It went wrong. " * 15), *(wrong_item(lost, kind) for kind in kinds)]
    items += [failed_item(count, "n3 did not hear from a majority. " * 12) for count in range(1, 9)]
    page = debrief_text(
        ScoredRun(level, lost),
        DebriefSummary(Account(tuple(items)), "Try it again. " * 16),
        "They were counted as they came. Seen from the end of the night, at least 88 answers must have been wrong.",
    )
    lines = page.splitlines()
    assert len(lines) < 40
    assert max(map(len, lines)) <= 80
    shown = " ".join(page.split())
    assert shown.count("It went wrong.") == 15
    assert shown.count("Try it again.") == 16
    assert quote("account.omitted", count=len(items) - 3) in QuotableText(page)


def test_terminal_escapes_are_removed(level: Level) -> None:
    """Sentences may come from untrusted levels and replays."""
    lost = result(anomalies=[anomaly("stale-read") | {"sentence": "\x1b[2J gone"}])
    account = Account((failed_item(1, "\x1b[2J gone"), wrong_item(lost, "stale-read")))
    page = debrief_text(ScoredRun(level, lost), DebriefSummary(account))
    assert page.count("gone") == 1
    assert "\x1b" not in page


def test_rerun_command_has_only_what_differs_from_the_level(level: Level) -> None:
    assert command_for_result(ScoredRun(level, result())) == "capgame run small-cut --knob reads=index"
    other = result(offer="pb-async", seed="MANGO", knobs={}, moves=[{"at_us": 16_500_000, "text": "route eu n1"}])
    stopped = result(knobs={}, outcome="pending", virtual_s=12.5)
    assert command_for_result(ScoredRun(level, stopped)) == "capgame run small-cut --until 12.5s"
    assert (
        command_for_result(ScoredRun(level, other))
        == 'capgame run small-cut --strategy pb-async --seed MANGO --move "16.5s route eu n1"'
    )


def test_all_items_are_listed_on_request(level: Level) -> None:
    summary = DebriefSummary(Account(tuple(failed_item(count) for count in (90, 70, 50, 30))))
    assert "D 30 failed requests" not in debrief_text(ScoredRun(level, result()), summary)
    assert "D 30 failed requests" in debrief_text(ScoredRun(level, result()), summary, all_items=True)


def test_minimum_wrong_answers_line_appears_only_if_lower() -> None:
    assert QuotableText(min_wrong_answers_line(169, 120)).endswith(quote("pages.fewest", count=120))
    assert min_wrong_answers_line(169, 169) == min_wrong_answers_line(169, None) == ""


def test_the_report_states_no_bound_and_its_score_once():
    run = run_level(case("no-majority-in-time"))
    text = text_report(run)
    assert "could have" not in text
    assert text.split().count(str(run.result.score)) == 1


@pytest.mark.slow
def test_wrong_answers_that_were_listed_are_not_said_to_be_at_least_zero():
    report = QuotableText(text_report(run_level(oracle_level("at-least-zero"), traced=False)))
    assert f"3 {tr('harm.resurrected-item.name', count=3)}" in report
    assert quote("pages.fewest") not in report

"""The shift's meters on the narrowest screen."""

from __future__ import annotations

import re
from dataclasses import replace
from decimal import Decimal

import pytest

from capgame.game.results.projection import project_run
from capgame.levels.catalogue import find_level
from capgame.render.shift.meters import METER_ROWS, draw_meters
from capgame.sim.stepped import run_stepped
from capgame.views.briefing.limits import limits_view
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import ShiftView
from tests.render.shift_views import look
from tests.support.every_verb import run_until
from tests.support.shift_moments import run, screen


def meter_rows(view: ShiftView) -> list[str]:
    canvas = look().canvas(80, METER_ROWS)
    draw_meters(canvas, 0, view, look())
    return canvas.text().splitlines()


@pytest.mark.parametrize("used", ["0", "16", "1,160"])
def test_a_long_heading_stays_apart_from_the_next(used):
    view = build_shift_view(run_until(find_level("chain-gang"), 0))
    usage = view.uptime.usage._replace(label=view.uptime.usage.label._replace(used=used))
    headings, _ = meter_rows(replace(view, uptime=replace(view.uptime, usage=usage)))
    assert re.split("  +", headings.strip())[1:] == [f"{used} FAILED, WRITES ×11", "0 STALE READS (correctness)"]


def test_a_harm_that_no_contract_forbids_has_its_limit_from_the_start():
    session = run_until(find_level("chain-gang"), 0)
    requests = session.judge.meters.tally.truth.offered
    allowed = requests // 100 // 3  # the level allows 1%, and prices a stale read at 3
    _, bars = meter_rows(build_shift_view(session))
    assert bars.rstrip().endswith(f"max {allowed}; promise ✓")


def test_the_choice_page_has_a_short_wording_with_that_limit():
    limits = limits_view(find_level("chain-gang"), 0, [(Decimal(1_000), Decimal(50))])
    assert limits.correctness[1] == "max 16; no lost writes"


def test_at_risk_count_is_shown_beside_the_used_budget():
    night = "one-cart-two-phones", "siblings", "RAMO6", 9.3
    projection = run_stepped(project_run(run(*night)))
    seen = build_shift_view(run(*night), lambda _: projection)
    lost = run(*night).service.live_ledger().totals.lost
    at_risk = sum(loss.price for loss in projection.products[0].losses) - lost
    assert seen.savable
    assert f"{lost} lost, {at_risk} at risk" in screen(seen)


def test_a_contract_stays_on_the_screen_once_wrong_answers_are_counted():
    assert "max 299; promise ✓" in screen(build_shift_view(run("the-like-button", "crdt", "RINA6", 12)))

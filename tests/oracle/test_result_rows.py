"""Reads each row of a result off the screen, and checks it against the history of a separate headless run."""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import replace
from functools import cache

import pytest

from capgame.analyses.known_plays import plays_on_night
from capgame.game.headless import RunChoices
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.reference_plays import winning_plays
from capgame.views.timeline.finished import result_timeline
from tests.support.result_screen import result_on_screen

METER = r"([█·]+)┃(█*) +([\d,.]+|broken)"
ROW = re.compile(rf"{METER} +(?:{METER}( pts)?|✕.*?) +(lost|[★☆]{{3}}) *([+×]?[\d.]*)")
SAMPLE = ("overbooked", "opening-night", "first-cut")
LEVELS = [
    pytest.param(level.id, marks=pytest.mark.slow if level.id in SAMPLE else pytest.mark.soak)
    for level in load_all_levels()
]


def number(text):
    return float(text.replace(",", ""))


def check_meter(bar, spill, spent, budget):
    assert bool(spill) == (spent > budget)
    assert ("█" in bar) == (spent > 0)
    assert abs(bar.count("█") - len(bar) * min(1, spent / budget)) <= 1


def check_score(figure, result):
    """A capped score gives way to the excess over the budgets, or to nothing if a contract is broken."""
    if result.score != 499:
        assert int(figure) == result.score
        return
    parts = result.products or [result]
    if any("broken" in part.contracts.values() for part in parts):
        assert not figure
        return
    slos = [slo for part in parts for slo in (part.uptime, part.truth) if slo.spent > slo.budget]
    excess = sum((slo.spent - slo.budget) / (slo.budget or 1) for slo in slos)
    if figure.startswith("+"):
        assert 0 <= int(figure) - 100 * excess < 1
    else:
        assert float(figure.removeprefix("×")) == pytest.approx(1 + excess, rel=0.06)


def check_row(line, run, product, limits):
    bar, spill, failed, harm_bar, harm_spill, harm, in_points, stars, score = ROW.search(line).groups()
    service = next(service for service in run.judged.services if service.name == product)
    rules, requests = service.level.score, service.judge.offered
    weights = [float(dict(rules.weights).get(op.f, 1)) for op in requests]
    missed = sum(weight for op, weight in zip(requests, weights, strict=True) if not op.in_time)
    allowed = sum(weights) * (1_000_000 - rules.uptime_ppm) / 1_000_000
    assert number(failed) == pytest.approx(missed, abs=0.1)
    assert allowed - 1 < limits[0] < allowed + 0.1
    check_meter(bar, spill, missed, allowed)
    assert (stars == "lost", stars.count("★")) == (not run.result.won, run.result.stars)
    check_score(score, run.result)

    prices = [float(charge.price) for charge in service.judge.charges if charge.price]
    budget = sum(weights) * (1_000_000 - rules.truth_ppm) / 1_000_000
    assert (harm == "broken") == (not all(service.judge.meters.tally.contracts.values()))
    if harm in (None, "broken"):
        assert not run.result.won
        return
    counts_points = in_points or limits[1] > budget - 1
    assert number(harm) == pytest.approx(sum(prices) if counts_points else len(prices), abs=0.1)
    check_meter(harm_bar, harm_spill, sum(prices), budget)
    assert run.result.won == (not spill and not harm_spill), "a lost row must show why"


@pytest.mark.soak
@pytest.mark.parametrize("name", LEVELS)
async def test_each_row_equals_a_headless_run(tmp_path, name):
    level = find_level(name)
    plays = list(plays_on_night(level, level.plays, "OTTER"))
    own, last_try = max(reversed(plays), key=lambda play: bool(play.moves)), RunChoices(level.offers[0].name, "OTTER")
    async with result_on_screen(tmp_path, level, last_try, own, size=(120, 40)) as (player, analysis):
        text, table = str(player.text), analysis.table
    lines = [line for line in text.splitlines() if ROW.search(line)]
    limits = [number(limit) for limit in re.findall(r"(?<!\()max ([\d,.]+)", text)]  # not the first line's
    run_of = cache(lambda choices: choices.run(level, traced=False))
    run = run_of(own)
    idle = [replace(own, moves=())] if run.result.moves_done else []
    expected = [own, *idle, last_try, *(row.play.choices for row in table.others)]
    for line, choices in zip(lines, expected, strict=True):
        check_row(line, run_of(choices), run.service.name, limits)
    shown = [row.play for row in table.rows]
    assert {play.name for play in shown} >= {offer.name for offer in analysis.report.offers}
    for written in plays_on_night(level, winning_plays(level), "OTTER"):
        if scores := [play.score for play in shown if play.choices.offer == written.offer]:
            tolerance = 14 if written.offer == own.offer else 0
            assert max(scores) >= run_of(written).result.score - tolerance
    for row in table.others:
        assert row.name.split()[0] in re.split("[=,]", row.play.choices.offer)
        assert row.play.choices.seed == "OTTER"

    timeline = result_timeline(ScoredRun.of(run), run.service.name)
    outcomes = {row.region: row.totals for row in timeline.rows if any(row.totals)}
    assert {region: totals.failed for region, totals in outcomes.items() if totals.failed} == Counter(
        op.group for op in run.service.judge.offered if not op.in_time
    )

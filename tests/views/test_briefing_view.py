"""What the briefing says about a level and a plan."""

from __future__ import annotations

import re
from dataclasses import replace
from decimal import Decimal

import pytest

from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.i18n import tr, tr_term
from capgame.levels.catalogue import find_edition, find_level
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.offer_names import offer_names_by_product
from capgame.levels.scenarios import force_cause
from capgame.strategies.knob import FailureMode
from capgame.tui.briefing.contract import correctness_allowance
from capgame.views.briefing.chooser import LevelExperience
from capgame.views.briefing.contract import round_down_to_two_digits
from capgame.views.briefing.details import briefing_view
from capgame.views.briefing.plan import plan_knobs
from capgame.views.playback.chooser import chooser_view
from tests.support.every_verb import edition
from tests.support.own_units import small_level
from tests.support.players import briefing_text
from tests.support.quotes import quote, refusal
from tests.support.sampling import level_names

FIRST = find_edition("first-cut", "03a82c2ada17e0a3")  # of a minute: 1,800 requests are easy to reckon with
ROOMS, ODD = find_level("two-rooms"), find_level("odd-one-out")
MS = 1_000
NAMES = [name for name in level_names() if not find_level(name).products]  # each product has promises of its own


def opened(level: Level, *knobs: str) -> Level:
    return replace(level, plan_knobs=knobs)


def details_text(level):
    return briefing_text(level, "d")


@pytest.mark.parametrize("name", NAMES)
@pytest.mark.slow
def test_stated_uptime_budget_approximates_that_of_a_run(name: str) -> None:
    """The run is of the cause with the least traffic, and its seed varies the rates a little."""
    level = find_level(name)
    nights = [force_cause(level, cause.name) for cause in level.causes if cause.clients]
    budget = min(run_level(one, until_us=0).result.uptime.budget for one in (level, *nights))
    contract = briefing_view(level).contract
    assert contract.unanswered == pytest.approx(budget, rel=0.15)
    if not contract.weights:
        assert contract.requests * (1 - contract.uptime_ppm / 1e6) == pytest.approx(contract.unanswered, rel=0.1)


@pytest.mark.parametrize(
    ("prices", "contracts", "spares", "never"),
    [
        ({}, (), ("18 " + tr("harm.wrong-answer.name", count=18),), ()),
        (
            {"lost-write": "8", "stale-read": "3"},
            (),
            ("2 " + tr("harm.lost-write.name", count=2), "6 " + tr("harm.stale-read.name", count=6)),
            (),
        ),
        (
            {"lost-write": "8", "stale-read": "0.1"},
            ("no-lost-writes",),
            ("180 " + tr("harm.stale-read.name", count=180),),
            (tr("briefing.never.no-lost-writes"),),
        ),
        (
            {"leak": "20", "stale-read": "0.01"},
            (),
            (),
            (tr("briefing.never.no-leaks"),),
        ),
        ({"leak": "20"}, (), (), (tr("harm.leak.name", count=2),)),
    ],
)
def test_correctness_budget_is_stated_as_counts_per_anomaly_kind(
    prices: dict[str, str], contracts: tuple[str, ...], spares: tuple[str, ...], never: tuple[str, ...]
) -> None:
    """The costliest kind comes first. A kind is forbidden if a contract rules it out or one would exceed the budget."""
    level = replace(FIRST, score=replace(FIRST.score, prices=tuple(prices.items()), contracts=contracts))
    level = replace(level, hazards=replace(level.hazards, loses=True))
    contract = briefing_view(level).contract
    assert (contract.allowances, contract.forbidden) == (spares, never)
    assert contract.cheap == (tr("harm.stale-read.name", count=2),) * (prices.get("stale-read") == "0.01")


def test_request_weights_enlarge_the_stated_budget() -> None:
    level = replace(FIRST, score=replace(FIRST.score, weights=(("write", "2"),)))
    contract = briefing_view(level).contract
    assert (contract.unanswered, contract.weights) == (160, (("write", "2"),))  # 7% of 1,800 x 1.3


@pytest.mark.parametrize(("count", "shown"), [("0.9", 0), ("9.9", 9), ("99", 99), ("126.4", 120), ("1800", 1800)])
def test_counts_are_rounded_down_to_two_digits(count: str, shown: int) -> None:
    assert round_down_to_two_digits(Decimal(count)) == shown


@pytest.mark.sampled
@pytest.mark.parametrize("name", NAMES)
def test_every_offer_of_every_level_has_a_briefing(name: str) -> None:
    """Each has its presets and a baseline latency per group and operation, and reveals no fault."""
    level = find_level(name)
    for offer in level.offers:
        brief = briefing_view(level, offer=offer.name)
        assert all(part in "".join(brief.presets) for part in offer_names_by_product(offer).values())
        groups = [region.name for region in level.cluster.regions if region.clients]
        assert [(day.group, day.f) for day in brief.baseline_latencies] == [
            (g, f) for g in groups for f in ("read", "write")
        ]
        assert all(day.latency.total_us > 0 for day in brief.baseline_latencies)
        text = repr(replace(brief, fault_forecasts=()))  # which are the same whatever will happen
        assert not any(fault.target in text for fault in level.faults if " " in fault.target)


def test_contract_shows_the_deadlines_budgets_and_hard_contracts_of_the_level() -> None:
    first, odd = briefing_view(FIRST).contract, briefing_view(edition("odd-one-out")).contract
    assert first.deadlines == (("answer", 400 * MS),)
    assert odd.deadlines == (("read", 80 * MS), ("write", 120 * MS))
    assert (first.requests, first.unanswered, first.allowances) == (
        1800,
        120,
        ("9 " + tr("harm.stale-read.name", count=9),),  # no write can be lost here
    )
    assert odd.forbidden == (tr("briefing.never.no-lost-writes"),)


def test_knob_shows_its_latency_cost_and_risk() -> None:
    """The cost is relative to the fastest value, for the group that pays most."""
    level = opened(ODD, "reads", "replication")
    (index,) = briefing_view(level).knobs
    assert (index.name, index.value, index.costs) == (
        "reads",
        "index",
        "+" + tr("plan.time-each", time="12 ms", operation=tr_term("read")),
    )
    assert index.steps == ("log", "index", "lease", "local")
    (local,) = briefing_view(level, knobs={"reads": "local"}).knobs
    assert local.costs == ""
    assert local.risk is not None
    assert local.risk.failure_mode is FailureMode.WRONG
    replication, reads = (knob for knob in reversed(briefing_view(level, offer="pb-semi").knobs))
    assert (replication.value, replication.costs) == (
        "semi-sync",
        "+" + tr("plan.time-each", time="13 ms", operation=tr_term("write")),
    )
    assert (reads.value, reads.costs) == (
        "primary",
        tr("plan.cost-in", cost="+" + tr("plan.time-each", time="14 ms", operation=tr_term("read")), groups="C"),
    )


def test_changing_a_knob_updates_the_presets_and_baseline_latency() -> None:
    level = opened(ROOMS, "replication")
    before, after = briefing_view(level), briefing_view(level, knobs={"replication": "sync"})
    assert after.presets == ("pb-async: primary n1, replication sync, reads nearest",)
    took = [brief.baseline_latencies[1].latency.total_us for brief in (before, after)]
    assert took == [3 * MS, 44 * MS]


def test_leader_knob_has_no_cost() -> None:
    """A leader that is far from some groups is near to others."""
    level = opened(FIRST, "leader")
    brief = briefing_view(level, knobs={"leader": "n3"})
    assert brief.knobs[0].costs == ""


def test_knob_outside_the_plan_is_rejected() -> None:
    with refusal("console.open-in-plan", id="first-cut"):
        briefing_view(FIRST, knobs={"reads": "local"})


def test_nothing_that_depends_on_the_offer_is_shown_before_one_is_picked() -> None:
    brief = briefing_view(opened(ODD, "reads"), picked=False)
    assert not any((brief.presets, brief.knobs, brief.baseline_latencies, brief.fault_forecasts))
    assert tuple(verb for verb, _ in brief.attention.verbs) == ODD.moves.allow


def test_anomaly_that_cannot_exhaust_the_budget_is_called_cheap() -> None:
    level = replace(FIRST, score=replace(FIRST.score, prices=(("stale-read", "0.005"),)))
    stale = tr("harm.stale-read.name", count=2)
    assert correctness_allowance(briefing_view(level).contract) == tr("briefing.cheap", kind=stale)


def test_a_briefing_that_announces_faults_does_not_call_them_unknown():
    level = find_level("odd-one-out")
    assert "0:40" in level.story
    assert quote("screens.unknown-faults") in details_text(level)


def test_a_share_that_is_weighted_by_price_is_not_shown_as_a_share_of_answers():
    level = find_level("two-rooms")
    (product,) = chooser_view(level, {}, LevelExperience()).products
    assert product.limits.correctness_name.harm == "PENALTY POINTS"
    assert "%" not in product.limits.correctness[0]
    assert "penalty points at most" in details_text(level)


@pytest.mark.parametrize(("correctness", "limit"), [("50%", "room for about"), ("99.9%", "never")])
def test_the_details_count_a_priced_harm_in_the_meters_unit(correctness, limit):
    text = details_text(load_text(small_level(score=f"correctness: {correctness}", prices="oversold: 3")))
    assert re.search(f"{limit}.* oversold doses", text)
    assert "penalty" not in text


def test_a_latency_cost_names_the_region_that_pays_it():
    config = configure_run(find_level("man-overboard"), offer="quorum", knobs={"w": "2"})
    assert plan_knobs(config)[0].costs == "+40 ms per write in FERRY"

"""The improvements and kits that a morning offers, and what they save."""

import pytest

from capgame import week as weeks
from capgame.values.seed import pronounceable_seed
from capgame.week import Week, lifecycle
from capgame.week.editions import morning_offers, nights_of
from tests.support.quotes import QuotableText, is_not, quote, refusal
from tests.week.nights import IMPROVEMENTS, night, only, plainly, played


@pytest.mark.parametrize(
    ("name", "trouble", "way"),
    [
        ("robot", "dead-disk", 0), ("snapshots", "crash", 0), ("fiber", "crash", -1), ("replay", "blackout", -1),
        ("cable", "cable", -1), ("edge", "door", 0), ("watchdog", "query", 0), ("balancer", "rollout", 0),
        ("tracing", "freeze", 0), ("upkeep", "freeze", -1), ("colleague", "freeze", -1),
    ],
)  # fmt: skip
@pytest.mark.slow
def test_improvement_makes_the_same_play_cheaper(name, trouble, way, monkeypatch):
    only(monkeypatch, trouble)
    assert played(Week("A", owned=[name]), way).cost.damage + 5 < plainly(trouble, way).cost.damage


@pytest.mark.soak
@pytest.mark.parametrize(
    ("kit", "trouble"), [("circuit", "cable"), ("rollback", "query"), ("rollback", "rollout"), ("hands", "freeze")]
)
def test_kit_ends_one_matching_trouble_and_is_used_up(kit, trouble, monkeypatch):
    only(monkeypatch, "door" if kit == "hands" else "crash", trouble, trouble)
    week = Week("A", owned=[kit])
    week.begin_night()
    week.play(week.tonight.runbook_scripts[0])
    assert (week.kit, week.submit(f"use {kit}").accepted) == ("", False)
    week.end_night()
    by_the_book = played(week.copy())
    used = night(week, f"use {kit}")
    assert (used.helped, used.cost.damage < by_the_book.cost.damage) == ((kit,), True)
    assert week.copy().results == week.results
    improvement = weeks.measure_improvement(week.seed, tuple(week.results), week.results[0]._replace(pick=kit))
    assert (improvement.night, improvement.cost_without) == (1, by_the_book.cost)
    week.begin_night()
    week.advance(week.tonight.first_page_us)
    assert not week.submit(f"use {kit}").accepted


def test_improvements_are_offered_only_for_troubles_still_to_come():
    for seed in map(pronounceable_seed, range(100)):
        for day in range(1, 7):
            coming = {trouble.id for one in nights_of(seed)[day:] for _, trouble in one.troubles}
            assert all(coming & {*IMPROVEMENTS[name]} for name in morning_offers(seed, day, ()) if IMPROVEMENTS[name])


def test_improvement_that_is_not_on_offer_is_rejected():
    with refusal(is_not("robot", "week.on-offer")):
        Week("A").begin_night("robot")


@pytest.mark.soak
def test_improvement_is_credited_with_the_night_it_saved(monkeypatch):
    only(monkeypatch, "door", "door", "cable")
    monkeypatch.setattr(lifecycle, "morning_offers", lambda *_: ("cable", "watchdog"))
    week = Week("A")
    played(week)
    played(week, pick="cable")
    fast = week.copy()
    night(week, pick="watchdog")
    cable, watchdog = (weeks.measure_improvement(week.seed, tuple(week.results), one) for one in week.results[1:])
    assert (cable.night, watchdog.night) == (2, None)
    assert quote("week.saved.night", name=weeks.improvement_name("cable"), night=weeks.day_name(2)) in QuotableText(
        cable.description
    )
    assert weeks.runbook_costs(week.seed, tuple(week.results))[1][1] == played(fast, -1, "watchdog").cost


@pytest.mark.slow
def test_improvement_is_measured_even_if_it_changed_the_primary(monkeypatch):
    only(monkeypatch, "door", "dead-disk", "dead-disk")
    monkeypatch.setattr(lifecycle, "morning_offers", lambda *_: ("robot",))
    week = Week("A")
    played(week)
    night(week, pick="robot")
    night(week)
    robot = weeks.measure_improvement(week.seed, tuple(week.results), week.results[1])
    assert {robot.night, *robot.other_nights} == {1, 2}

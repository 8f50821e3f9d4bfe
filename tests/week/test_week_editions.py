"""The troubles that an edition deals to a week, and its messages and budgets."""

import re
from itertools import pairwise

import pytest

from capgame import week as weeks
from capgame.i18n import catalogue
from capgame.tui.week.reference import RUNBOOKS
from capgame.values.seed import pronounceable_seed
from capgame.week import Week
from capgame.week.editions import EDITIONS, nights_of
from capgame.week.measurement import BLIND_SCRIPTS
from capgame.week.narration import describe_trouble
from tests.week.nights import TROUBLES


def test_every_night_needs_a_different_remedy_and_sunday_has_two():
    for seed in map(pronounceable_seed, range(200)):
        nights = nights_of(seed)
        assert len({one.troubles[0][1].remedy for one in nights[:-1]} | {nights[-1].troubles[1][1].remedy}) == 7
        assert len({trouble.remedy for _, trouble in nights[-1].troubles}) == 2
        assert not [pair for pair in pairwise(nights) if len({one.troubles[0][1].safe for one in pair}) == 1]
        assert [len(one.par) for one in (nights[0], nights[-1])] == [2, 2]


@pytest.mark.parametrize("habit", ["restart {primary}", "promote", "route {here} {far}, tune"])
def test_no_single_tactic_solves_two_weekdays(habit):
    for seed in map(pronounceable_seed, range(200)):
        firsts = [one.troubles[0][1] for one in nights_of(seed)[:-1]]
        assert sum(habit in f"{one.safe} {one.fast}" for one in firsts) <= 1


def test_blind_scripts_use_roles_and_cover_every_weekday_play():
    assert not [script for script in BLIND_SCRIPTS if re.search(r"\bn\d|\b(us|eu)\b", script)]
    for _, trouble in (one.troubles[0] for seed in map(pronounceable_seed, range(50)) for one in nights_of(seed)[:-1]):
        for play in filter(None, (trouble.safe, trouble.fast)):
            assert play.replace("{sick}", "{beside}").replace("{also}", "{far}") in BLIND_SCRIPTS


def test_same_page_can_have_causes_with_different_remedies():
    for page in ("silent", "some"):
        assert len({trouble.remedy for trouble in TROUBLES.values() if trouble.page == page}) > 1


@pytest.mark.parametrize("edition", EDITIONS.values(), ids=EDITIONS)
def test_every_trouble_and_improvement_has_its_messages(edition):
    for name, trouble in edition.troubles.items():
        assert (
            bool(describe_trouble(name, weeks.NodeRoles.at("n1", {}))),
            trouble.page in RUNBOOKS[edition.number],
        ) == (True, True)
    wanted = {f"week.runbook.{name}" for names in RUNBOOKS[edition.number].values() for name in names}
    wanted |= {f"week.{part}.{name}" for name in (*edition.improvements, "pay") for part in ("name", "helps", "not")}
    assert wanted <= set(catalogue("week"))


def test_first_edition_keeps_its_released_budgets():
    tally = Week("KIWI/1").session.tally
    assert (int(tally.uptime.size), int(tally.truth.size)) == (509, 100)

"""A level's new features follow from the levels before it."""

from __future__ import annotations

from dataclasses import replace

from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.features import introduced_features
from capgame.sim.moves import VERBS
from capgame.views.briefing.details import MAX_NOVELTIES, briefing_view

FIRST, ROOMS, ODD = (replace(find_level(name), branch=None) for name in ("first-cut", "two-rooms", "odd-one-out"))
CAMPAIGN = (FIRST, ROOMS, ODD)


def test_feature_is_introduced_by_its_first_level_in_campaign_order() -> None:
    """A locked offer introduces nothing."""
    assert [thing.name for thing in introduced_features(FIRST, CAMPAIGN)] == ["route", "Raft"]
    assert [thing.name for thing in introduced_features(ROOMS, CAMPAIGN)] == ["promote", "freeze", "Primary-backup"]
    assert "route" not in {thing.name for thing in introduced_features(ODD, CAMPAIGN)}
    foggy = replace(ODD, number=ODD.number + 1, cluster=replace(ODD.cluster, fog=True))
    assert [thing.name for thing in introduced_features(foggy, CAMPAIGN)] == [tr("screens.fog")]


def test_briefing_lists_a_limited_number_of_new_features() -> None:
    new = introduced_features(ROOMS, CAMPAIGN)
    brief = briefing_view(ROOMS, new=new)
    assert brief.novelties == (("promote", VERBS["promote"].help), ("freeze", VERBS["freeze"].help))
    assert len(briefing_view(ODD, new=introduced_features(ODD, ()) * 3).novelties) == MAX_NOVELTIES


def test_lesson_risks_and_forecasts_are_hidden_before_the_first_try() -> None:
    level = replace(ROOMS, plan_knobs=("replication",))
    before, after = briefing_view(level, tried=False), briefing_view(level, tried=True)
    assert (before.lesson, before.fault_forecasts, before.knobs[0].risk) == ("", (), None)
    assert after.fault_forecasts
    assert after.knobs[0].risk

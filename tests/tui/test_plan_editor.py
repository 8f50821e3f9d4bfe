"""Selecting a plan's knobs and preparing its maps, without a screen."""

from __future__ import annotations

from dataclasses import replace

from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.tui.briefing.planning import PlanEditor
from capgame.tui.progress.campaign import Campaign


def planning(folder) -> PlanEditor:
    level = replace(find_level("two-out-of-three"), plan_knobs=("r", "w", "timeout"))
    return PlanEditor(Campaign(level, Progress(folder), offer="one"))


def test_knob_selection_wraps_around(tmp_path) -> None:
    plan, marked = planning(tmp_path), []
    for by in (1, 1, 1, -1):
        plan.select_knob(by)
        marked.append(plan.knob_index)
    assert marked == [1, 2, 0, 2]


def test_knob_selection_is_clamped_when_the_strategy_changes(tmp_path) -> None:
    plan = planning(tmp_path)
    plan.select_knob(2)
    plan.choose("", "majority")
    assert ([knob.name for knob in plan.briefing.knobs], plan.knob_index) == (["timeout"], 0)


def test_maps_are_prepared_for_every_offer_until_another_level_is_selected(tmp_path, monkeypatch) -> None:
    level, prepared = find_level("sold-out"), []
    campaign = Campaign(level, Progress(tmp_path))
    plan = PlanEditor(campaign)
    monkeypatch.setattr(campaign, "chooser", lambda picks: prepared.append(picks[""]))
    plan.prepare_maps(plan.chooser.products[0])
    assert sorted(prepared) == sorted(offer.name for offer in level.offers)
    prepared.clear()
    campaign.request_level(find_level("first-cut"), "", "")
    plan.prepare_maps(plan.chooser.products[0])
    assert prepared == []

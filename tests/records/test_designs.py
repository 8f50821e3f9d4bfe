"""The designs that a save keeps for a level."""

import json
from copy import deepcopy
from dataclasses import replace
from types import SimpleNamespace

import pytest

from capgame.game.headless import RunChoices
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.records.designs import DESIGNS_KEY, KeptMove, SavedDesign, add_design, best_design, read_designs
from capgame.records.progress import Progress
from capgame.records.runbook import design_of
from capgame.records.save_entries import RECENT_RUNS_MAX
from capgame.records.save_merge import merge_saves
from tests.support.drills import NAMED_CAUSES, level_of
from tests.support.players import playing
from tests.support.results import make_result


def design(number, score, *moves):
    return SavedDesign("raft", (("place", f"east:{number}"),), "KIWI", moves, int(score >= 500), score)


def entry_with(*designs):
    entry = {}
    for each in designs:
        add_design(entry, each)
    return json.loads(json.dumps(entry, sort_keys=True))


def test_the_best_design_outlasts_the_five_latest():
    designs = [design(number, score) for number, score in enumerate((100, 800, 300, 400, 510, 200, 700, 250))]
    assert read_designs(entry_with(*designs)) == [designs[1], *designs[3:]]


def test_of_two_losses_with_the_capped_score_the_nearer_miss_is_the_best():
    def loss(offer, uptime_points):
        result = make_result(offer=offer, score=499, stars=0, uptime={"points": uptime_points})
        return design_of(SimpleNamespace(result=result, plan_knobs={}), ())

    nearer, further = loss("raft", 400), loss("crdt", 300)
    assert best_design(read_designs(entry_with(nearer, further))) == nearer


def test_a_worse_runbook_replaces_that_of_its_design_unless_that_is_the_best():
    move = KeptMove("page 1 + 2s route eu n1", "west-down", (("west", 2), ("east", 3)))
    best, other = design(1, 900, move), design(2, 600, move)
    later = [replace(best, runbook=(), score=550), replace(other, runbook=(), score=520)]
    assert read_designs(entry_with(best, other, *later)) == [best, *later]


def record(progress, level, saved):
    result = make_result(level={"id": level.id, "hash": level.hash, "title": ""})
    progress.record(result, key=level.id, is_editable=not level.shipped, design=saved)


def test_a_shipped_level_does_not_start_from_the_design_of_a_copy(tmp_path):
    shipped = find_level("fire-drill")
    copy = load_text(shipped.source.replace("duration: 20s", "duration: 21s"), "fire-drill.yaml")
    progress = Progress(tmp_path)
    record(progress, copy, design(1, 600))
    assert progress.latest_design(shipped) is None
    record(progress, shipped, design(2, 700))
    assert [progress.latest_design(level) for level in (copy, shipped)] == [design(1, 600), design(2, 700)]


def test_an_import_does_not_put_an_older_texts_design_first(tmp_path):
    old, current, unplayed = (level_of(NAMED_CAUSES.replace("12s", duration)) for duration in ("9s", "10s", "11s"))
    ours, theirs = Progress(tmp_path / "ours"), Progress(tmp_path / "theirs")
    record(ours, old, design(1, 600))
    assert ours.latest_design(unplayed) == design(1, 600)
    record(theirs, current, design(2, 700))
    ours.take_in(json.loads((tmp_path / "theirs" / "progress.json").read_text(encoding="utf-8")))
    assert ours.latest_design(current) == design(2, 700)


def test_a_merge_keeps_the_best_of_both_saves_and_changes_nothing_the_second_time():
    local = [design(number, 600) for number in range(5)]
    imported = [design(7, 900), design(8, 100)]
    ours, theirs = ({"levels": {"drill": entry_with(*designs)}} for designs in (local, imported))
    merged = merge_saves(ours, deepcopy(theirs))
    assert read_designs(merged["levels"]["drill"]) == [imported[0], *local]
    assert merge_saves(deepcopy(merged), theirs) == merged


@pytest.mark.parametrize(
    "damage", [{"knobs": []}, {"score": "9"}, {"stars": -1}, {"moves": [{"move": 3}]}, {"moves": 7}, {"offer": None}]
)
def test_a_malformed_design_is_skipped(damage):
    entry = entry_with(design(1, 600), design(2, 700))
    entry[DESIGNS_KEY][0] |= damage
    assert read_designs(entry) == [design(2, 700)]


@pytest.mark.slow
async def test_an_ordinary_levels_design_comes_back_with_its_night_and_its_moves(tmp_path):
    level = level_of(NAMED_CAUSES)
    first = RunChoices("raft", "OAK", (("place", "2-2-1"),), ("4s route eu n1",))
    for choices in (first, RunChoices("majority", "ELM")):
        async with playing(tmp_path, level=level, skip_home=True, analysed=False) as player:
            await player.end_with(choices.run(level).result)
    assert len(Progress(tmp_path).for_text(level).designs(level.id)) == 2
    async with playing(tmp_path, level=level, skip_home=True, analysed=False) as player:
        await player.press("m", "down", "enter", "enter")
        config = player.shift.config
        assert (config.offer.name, config.seed, [count for _, count in config.placement]) == ("raft", "OAK", [2, 2, 1])
        assert [(at, move.text) for at, move in player.shift.attempt.plan.moves] == [(4_000_000, "route eu n1")]


@pytest.mark.slow
def test_the_night_of_a_saved_design_counts_as_seen_after_it_has_left_the_recent_runs(tmp_path):
    level = find_level("moving-day")
    result = RunChoices(seed="OAK").run(level).result
    progress = Progress(tmp_path)
    progress.record(replace(result, seed="PEAR", score=1), design=replace(design(1, 1), night="PEAR"))
    for _ in range(RECENT_RUNS_MAX):
        progress.record(result, design=design(2, 600))
    assert [progress.has_seen(level, night) for night in ("PEAR", "ELM")] == [True, False]

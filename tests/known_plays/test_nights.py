"""A shipped level deals only nights on which its reference earns three stars."""

from collections import Counter
from dataclasses import replace
from itertools import pairwise

import pytest

from capgame.authoring.lint.variations import reference_play
from capgame.game.headless import RunChoices
from capgame.levels.catalogue import find_level
from capgame.levels.checked_nights import checked_nights
from capgame.levels.loader import load_text
from capgame.levels.nights import cause_for_seed, resolve_play
from capgame.records.progress import Progress
from capgame.tui.progress.nights import NightPicker
from tests.known_plays import nights
from tests.support.sampling import level_names, sample_cases, soak_size

DEALT_LEVELS = [name for name in level_names() if not find_level(name).drill]  # a drill has only its own seed


def reference_stars(level, seed):
    play = resolve_play(level, reference_play(level), seed)
    return RunChoices.of_play(play).run(level, traced=False).result.stars


def returning_player(folder, **saved):
    progress = Progress(folder)
    progress.choose(nights=7, **saved)
    return NightPicker(progress, {})


@pytest.mark.parametrize("name", DEALT_LEVELS)
def test_a_level_has_twenty_nights_and_several_of_each_cause(name):
    level = find_level(name)
    seeds = checked_nights(level)
    assert len(set(seeds)) >= 20, f"run: python -m tests.known_plays nights {name}"
    if level.causes:
        counts = Counter(cause_for_seed(level, seed).name for seed in seeds)
        assert min(counts[cause.name] for cause in level.causes) >= 4


@pytest.mark.slow
@pytest.mark.parametrize("name", sample_cases(DEALT_LEVELS, 8))
def test_the_reference_earns_three_stars_on_the_last_checked_night(name):
    level = find_level(name)
    assert reference_stars(level, checked_nights(level)[-1]) == 3


@pytest.mark.soak
@pytest.mark.parametrize("name", DEALT_LEVELS)
def test_the_reference_earns_three_stars_on_every_checked_night(name):
    level = find_level(name)
    seeds = checked_nights(level)[: soak_size(nights.NIGHTS, 2)]
    assert [seed for seed in seeds if reference_stars(level, seed) < 3] == []


@pytest.mark.slow
def test_a_night_without_three_stars_is_passed_over(monkeypatch):
    level = find_level("sold-out")
    level = replace(level, score=replace(level.score, stars=(700, 865)))
    monkeypatch.setattr(nights, "NIGHTS", 3)
    passed, failed = nights.find_nights(level)
    assert [reference_stars(level, seed) for seed in passed] == [3, 3, 3]
    assert {reference_stars(level, seed) for seed in failed} == {2}


@pytest.mark.slow
def test_a_night_on_which_the_crdt_happens_not_to_oversell_is_passed_over():
    level = find_level("the-last-seat")
    assert nights.rewards_a_gamble(level, "SONE9")
    assert not nights.rewards_a_gamble(level, level.seed)


def test_every_checked_night_is_dealt_before_any_repeats_even_across_games(tmp_path):
    level = find_level("sold-out")
    count = len(checked_nights(level))
    returning_player(tmp_path)
    dealt = [NightPicker(Progress(tmp_path), {}).next(level) for _ in range(2 * count)]
    assert sorted(dealt[:count]) == sorted(checked_nights(level))
    assert all(one != other for one, other in pairwise(dealt))


@pytest.mark.soak
def test_a_level_with_hidden_causes_never_runs_out_of_checked_nights(tmp_path):
    level = find_level("stampede")
    picker = returning_player(tmp_path)
    assert {picker.next(level) for _ in range(100)} == set(checked_nights(level))


def test_a_requested_night_is_played_although_it_is_not_checked(tmp_path):
    level = find_level("stampede")
    picker = returning_player(tmp_path)
    picker.request(level, "TADE2")
    assert picker.next(level) == "TADE2"
    assert "TADE2" not in checked_nights(level)


def test_a_users_copy_and_another_edition_have_no_checked_nights():
    level = find_level("sold-out")
    assert checked_nights(load_text(level.source)) == ()
    assert checked_nights(replace(level, hash="0" * 16)) == ()


@pytest.mark.parametrize("dealt", [3, {"sold-out": 3}, {"sold-out": ["GONE1"]}], ids=str)
def test_a_malformed_list_of_dealt_nights_does_not_stop_the_game(tmp_path, dealt):
    level = find_level("sold-out")
    assert returning_player(tmp_path, dealt=dealt).next(level) in checked_nights(level)

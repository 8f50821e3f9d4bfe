"""What the save keeps of runs and puzzles, at the boundary of each rule."""

from functools import reduce
from operator import getitem

import pytest

from capgame.records.progress import Progress
from capgame.records.puzzle_progress import puzzle_entry, puzzle_stars, record_puzzle_stars, update_puzzle_entry
from capgame.records.save_entries import best_without_rewind, fewest_moves, recent_runs, record_result
from capgame.records.save_file import is_valid_save
from capgame.records.save_merge import merge_saves
from tests.support.results import make_result


def save_of(*runs):
    document = {}
    for run in runs:
        fields = {key: value for key, value in run.items() if key != "went_back"}
        record_result(document, make_result(**fields), went_back=run.get("went_back", False))
    return document


def entry_of(*runs):
    return save_of(*runs)["levels"]["small-cut"]


def test_each_figure_of_a_run_is_stored_under_its_own_key():
    uptime, truth = {"value": 0.91, "points": 640}, {"value": 0.97, "points": 850}
    totals = {"played": 1, "won": 1, "stars": 3, "score": 730}
    run = {"offer": "raft", "night": "KIWI"}
    figures = {"uptime": 640, "truth": 850, "uptime_ppm": 910_000, "truth_ppm": 970_000}
    assert entry_of({"stars": 3, "score": 730, "moves": [{}, {}], "uptime": uptime, "truth": truth}) == {
        **totals,
        "offers": {"raft": totals},
        "best": {**run, **figures, "score": 730, "stars": 3, "moves": 2},
        "fewest": {**run, "moves": 2},
        "tries": [{**run, "stars": 3, "ppm": [910_000, 970_000]}],
    }


@pytest.mark.parametrize(
    ("stored", "position"),
    [([0, 1_000_000], (0, 1_000_000))]
    + [(bad, None) for bad in ([0, 1_000_001], [-1, 5], [5], [1, 2, 3], [0.5, 1], "12", None)],
)
def test_a_runs_position_is_two_shares_or_is_ignored(stored, position):
    (run,) = recent_runs({"tries": [{"night": "A", "offer": "raft", "stars": 1, "ppm": stored}]})
    assert run.position == position


@pytest.mark.parametrize("damage", [{"night": 1}, {"offer": None}, {"stars": "3"}, {"stars": True}])
def test_a_recent_run_with_one_bad_field_is_left_out(damage):
    run = {"night": "A", "offer": "raft", "stars": 1}
    assert len(recent_runs({"tries": [run, run | damage]})) == 1


@pytest.mark.parametrize(("moves", "fewest"), [(0, 0), (1, 1), (-1, None), ("1", None)])
def test_the_fewest_moves_may_be_zero_but_not_less(moves, fewest):
    assert fewest_moves({"fewest": {"moves": moves}}) == fewest


def test_a_tie_replaces_the_best_run_but_not_the_run_with_fewest_moves():
    entry = entry_of({"stars": 3, "seed": "A"}, {"stars": 3, "seed": "B"}, {"stars": 3, "seed": "C", "score": 499})
    assert (entry["best"]["night"], entry["fewest"]["night"]) == ("B", "A")


def test_a_rewound_run_never_counts_as_the_best_without_rewinding():
    rewound, plain = {"stars": 3, "score": 900, "went_back": True}, {"stars": 1, "score": 510}
    histories = [rewound], [plain, rewound], [rewound, plain]
    assert [best_without_rewind(entry_of(*runs)) for runs in histories] == [(0, 0), (1, 510), (1, 510)]


@pytest.mark.parametrize("order", [1, -1])
def test_merging_takes_each_record_from_the_save_that_holds_it(order):
    higher = save_of({"stars": 3, "score": 950, "moves": [{}] * 4, "went_back": True})
    shorter = save_of({"stars": 3, "score": 900, "moves": [{}]}, {"outcome": "lost", "stars": 0, "offer": "crdt"})
    entry = merge_saves(*[higher, shorter][::order])["levels"]["small-cut"]
    assert (entry["played"], entry["won"], entry["score"], entry["best"]["moves"]) == (2, 1, 950, 4)
    assert (fewest_moves(entry), best_without_rewind(entry)) == (1, (3, 900))
    assert {name: offer["score"] for name, offer in entry["offers"].items()} == {"raft": 950, "crdt": 500}


@pytest.mark.parametrize(("earned", "after_wrong_guess"), [(1, 1), (2, 1), (3, 2)])
def test_a_wrong_guess_costs_a_puzzle_one_star_but_never_its_last(tmp_path, earned, after_wrong_guess):
    progress = Progress(tmp_path)
    record_puzzle_stars(progress, "puzzle", earned, 4)
    assert puzzle_stars(progress) == {"puzzle": earned}
    update_puzzle_entry(progress, "puzzle", {"missed": True})
    assert puzzle_stars(progress) == {"puzzle": after_wrong_guess}


@pytest.mark.parametrize(
    ("stars", "price", "entry"),
    [
        (1, 3, {"1": 3, "2": 4, "best": "second"}),
        (2, 4, {"1": 4, "2": 4, "best": "first"}),
        (3, 4, {"1": 4, "2": 4, "3": 4, "best": "second"}),
        (3, 5, {"1": 4, "2": 4, "3": 5, "best": "first"}),
    ],
)
def test_a_puzzles_best_script_is_the_cheapest_and_then_the_one_with_most_stars(tmp_path, stars, price, entry):
    progress = Progress(tmp_path)
    record_puzzle_stars(progress, "puzzle", 2, 4, "first")
    record_puzzle_stars(progress, "puzzle", stars, price, "second")
    assert puzzle_entry(progress, "puzzle") == entry


@pytest.mark.parametrize(
    "path",
    ["offers", "offers raft", "best", "best offer"]
    + [f"{parent} {key}" for parent in ("", "offers raft") for key in ("played", "won", "stars", "score")]
    + [f"best {key}" for key in ("stars", "score", "moves", "uptime", "truth")],
)
@pytest.mark.parametrize("value", [-1, None, [], True])
def test_one_bad_value_at_any_depth_makes_a_save_invalid(path, value):
    save = save_of({})
    assert is_valid_save(save)
    *parents, key = path.split()
    reduce(getitem, parents, save["levels"]["small-cut"])[key] = value
    assert not is_valid_save(save)

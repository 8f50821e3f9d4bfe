"""Every shipped offer has a searched play, and the search knows no more than a player could."""

import pytest

from capgame.analyses.reruns.trials import run_play
from capgame.authoring.lint.choice_rule import best_plays
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from tests.known_plays.search import OfferSearch
from tests.known_plays.writing import with_best_plays
from tests.support.sampling import level_names

TEXT = """
capgame: 1
id: either-end
cluster: {regions: {us: {nodes: n1}, eu: {nodes: n2, clients: 6/s}, ap: {nodes: n3, clients: 6/s}}}
strategies: {raft: {leader: n1}, majority: {}}
workload: {kind: register, keys: 2, reads: 70%}
duration: 10s
causes: {eu: {was: Europe was cut off.}, ap: {was: Asia was cut off.}}
faults:
  - {at: 1s, for: 8s, cut: n1 n3 | n2, page: 1s, if: eu}
  - {at: 1s, for: 8s, cut: n1 n2 | n3, page: 1s, if: ap}
moves: {budget: 1, refill: 1m, allow: [route], from: page}
score: {uptime: 60%, stars: [600, 700]}
plays:
  - {name: reference, moves: [MOVES]}
"""
PLACED = """
capgame: 1
id: either-crowd
cluster: {regions: {eu: {nodes: n1 n2 n3, clients: 2/s}, ap: {clients: 2/s}}}
plan: {place: on}
strategies: [majority]
workload: {kind: register, keys: 2}
duration: 10s
causes: {eu: {was: Europe was busy., clients: {eu: 9/s}}, ap: {was: Asia was busy., clients: {ap: 9/s}}}
faults: [{at: 1s, for: 8s, cut: eu | ap}]
forecast: [{faults: exact, crowds: exact}]
score: {uptime: 60%, stars: [600, 700]}
plays:
  - {name: reference}
  - {name: with the crowd, knobs: {place: "eu:2 ap:1"}, knobs-by-cause: {ap: {place: "eu:1 ap:2"}}}
"""


def searched(text, runs):
    search = OfferSearch(load_text(text), runs)
    return load_text(with_best_plays(search, search.best_plans()))


@pytest.mark.parametrize("name", level_names())
def test_every_offer_has_a_best_play(name):
    level = find_level(name)
    assert list(best_plays(level)) == [offer.name for offer in level.offers]


@pytest.mark.slow
def test_an_offer_starts_from_the_moves_of_another():
    moves = "2s route eu n1 if eu", "2s route ap n1 if ap"
    level = searched(TEXT.replace("MOVES", ", ".join(moves)), runs=0)
    play = best_plays(level)["majority"]
    assert (play.written, play.expect) == (moves, ("stars is 3",))
    assert run_play(level, play).failed == ()


@pytest.mark.slow
@pytest.mark.parametrize("forecast", ["", "forecast: [{faults: exact}]\n"], ids=["hidden", "forecast"])
def test_a_new_move_depends_on_the_cause_only_if_the_forecast_tells_it(forecast):
    level = searched(TEXT.replace("MOVES", "").replace(", majority: {}", "") + forecast, runs=20)
    moves = level.plays[-1].written
    assert moves
    assert all((" if " in move) == bool(forecast) for move in moves)


@pytest.mark.slow
def test_the_search_finds_the_one_placement_and_first_leader_that_win():
    text = """
capgame: 1
id: one-design
cluster: {regions: {us: {nodes: n1 n2, clients: 3/s}, eu: {clients: 4/s}, ap: {clients: 6/s}}}
plan: {place: on}
strategies: {primary-backup: {primary: us, reads: nearest}}
workload: {kind: register, keys: 1, reads: 50%}
duration: 8s
faults: [{at: 0s, for: 8s, cut: us | eu | ap}]
score: {model: eventual, uptime: 53%, correctness: 10%}
plays:
  - {name: reference}
"""
    assert dict(searched(text, runs=0).plays[-1].knobs) == {"place": "us:0 eu:1 ap:1", "primary": "ap"}


@pytest.mark.slow
def test_a_design_for_each_cause_is_judged_and_written_as_such():
    search = OfferSearch(load_text(PLACED), runs=0)
    plan = search.plan_of(search.level.plays[-1])
    designs = {"eu": (("place", "eu:2 ap:1"),), "ap": (("place", "eu:1 ap:2"),)}
    assert plan.knobs == designs
    written = load_text(with_best_plays(search, {"majority": plan})).plays[-1]
    assert written.name == "best known"
    assert dict(written.knobs_by_cause) == designs

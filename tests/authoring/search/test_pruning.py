"""The search writes no move that does nothing."""

import pytest

from capgame.analyses.reruns.runner import Runner
from capgame.authoring.search.pruning import Pruner
from capgame.game.headless import RunChoices, run_level
from capgame.game.sweep import sweep_seeds
from capgame.levels.loader import load_file, load_text
from capgame.levels.nights import draw_night
from tests.support.searches import FILE, search

VACCINES = """
capgame: 1
id: mine
cluster: {regions: {mainland: {nodes: n1 n2, clients: 6/s}, island: {nodes: n3, clients: 6/s}}}
strategies: [crdt]
workload: {kind: tickets, seats: 90, reserve: 90%, cancel: 10%}
duration: 16s
faults: [{at: 2s, for: 10s, cut: n3 | n1 n2}]
moves: {allow: [freeze, clock], from: page}
score: {uptime: 40%}
"""
PADDED = ("4s freeze n3", "13s thaw n3", "13s freeze n3")


def figures(level, moves):
    result = run_level(level, moves=moves).result
    return result.uptime.value, result.truth.value


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("moves", "needed"),
    [
        (PADDED, PADDED[:1]),
        (("4s freeze n3", "5s clock n1", "9s thaw n3"), ("4s freeze n3", "9s thaw n3")),
        (("5s clock n1",), ()),
    ],
)
def test_only_the_moves_that_change_the_result_stay(moves, needed):
    level = load_text(VACCINES)
    play = RunChoices("crdt", moves=moves)
    assert Pruner(level, Runner(level), [level.seed]).prune([play])[play].moves == needed
    assert figures(level, needed) == figures(level, moves)


def test_a_move_that_only_another_night_needs_stays():
    text = VACCINES.replace("freeze, clock", "route").replace(", from: page", "").replace("90,", "900,")
    level = load_text(text.replace("at: 2s, for: 10s, cut: n3 | n1 n2", "at: 1s..13s, for: 2s, crash: n3"))
    play = RunChoices("crdt", moves=("8s route island n1",))
    early, *_, late = sorted(sweep_seeds(level, 8), key=lambda seed: draw_night(level, seed).faults[0].at)
    assert Pruner(level, Runner(level), [early]).prune([play])[play].moves == ()
    assert Pruner(level, Runner(level), [early, late]).prune([play])[play] == play


@pytest.mark.soak
@pytest.mark.usefixtures("in_empty_folder", "few_promises")
def test_every_written_move_changes_the_result_even_if_an_earlier_search_padded_the_play():
    search(f"{VACCINES}plays:\n- {{name: reference, moves: {list(PADDED)}}}  # found by --search\n", "--write", runs=60)
    level = load_file(FILE)
    assert any(play.moves for play in level.plays)
    for play in level.plays:
        for index in range(len(play.moves)):
            assert figures(level, play.moves[:index] + play.moves[index + 1 :]) != figures(level, play.moves)

"""Random input crashes no screen, and Escape always leads home."""

from unittest import mock

import pytest

from capgame.sim.moves.plan import MovePlan
from capgame.tui.shift.markers import MarkerDrag
from capgame.tui.shift.planner import Planner
from tests.random_input.events import draw_copying, draw_planning
from tests.random_input.game import STARTS, RandomGame
from tests.random_input.scenes import COMMANDS, SCENES
from tests.support.sampling import soak_except, soak_size

SOAKS = [pytest.param(seed, soak_size(300, 50), marks=pytest.mark.soak) for seed in range(5)]
TYPING_STARTS = ("tuning", "form", "moves")


def sample_starts():
    """Return all starts for `parametrize`. Of the scenes that open the same screen, all but the first are soaks."""
    first_scenes = {}
    for name, (screen, *_) in SCENES.items():
        first_scenes.setdefault(screen, name)
    return soak_except(STARTS, *first_scenes.values(), *COMMANDS, "moves")  # that game types into a shift


@pytest.mark.slow
@pytest.mark.parametrize(("seed", "count"), [(20, 20), *SOAKS])
@pytest.mark.parametrize("start", sample_starts())
def test_random_input_crashes_nothing_and_escape_leads_home(tmp_path, start, seed, count):
    RandomGame(start, seed).play(tmp_path, max(count, 100) if start in TYPING_STARTS else count)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_copying_between_changes_of_page_crashes_nothing(tmp_path, seed):
    RandomGame("cards", seed, draw_copying).play(tmp_path, 90)


@pytest.mark.soak
@pytest.mark.parametrize(("start", "seed"), [pytest.param("planning", 0, marks=pytest.mark.soak), ("retry", 1)])
def test_planned_moves_happen_on_time_among_drags_removals_and_rewinds(tmp_path, monkeypatch, start, seed):
    actions = {"take": MovePlan, "rewound": MovePlan, "move": MarkerDrag, "remove": Planner}
    for name, owner in actions.items():
        monkeypatch.setattr(owner, name, mock.create_autospec(getattr(owner, name), side_effect=getattr(owner, name)))
    RandomGame(start, seed, draw_planning).play(tmp_path, 250)
    assert [name for name, owner in actions.items() if not getattr(owner, name).called] == []

"""Every region with customers can be selected, so that the map shows its request."""

from capgame.tui.shift.screen_state import INSPECT_DRAWER, ShiftScreenState
from capgame.views.shift.builder import build_shift_view
from tests.support.paths import row_level, watched_until


def test_tab_visits_the_nodes_and_then_a_region_that_has_only_customers():
    view = build_shift_view(watched_until(row_level(), 0))
    state = ShiftScreenState()
    visited = []
    for _ in range(7):
        state.change_focus("next", view)
        visited.append((state.focus, state.focused_node))
    assert visited == [*((name, name) for name in ("n1", "n2", "n3", "n4", "n5")), ("glen", ""), ("", "")]


def test_a_click_on_a_region_takes_the_focus_from_a_node_and_a_second_one_clears_it():
    state = ShiftScreenState(focused_node="n1", drawer=INSPECT_DRAWER)
    state.toggle_region("cape")
    assert (state.focus, state.drawer) == ("cape", "")
    state.toggle_region("cape")
    assert not state.clear_focus()

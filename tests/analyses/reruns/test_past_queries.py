"""Finding moments in a run's past."""

from __future__ import annotations

from capgame.analyses.reruns.keeper import ReplayKeeper
from capgame.game.config import configure_run
from capgame.game.past import RewindableRun
from capgame.game.results.projection import project_run
from capgame.levels.catalogue import find_level
from capgame.sim.moves import parse_move
from capgame.views.moments import MomentKind, moments_of_kind
from capgame.views.playback.moments import shift_view_query, visible_event_times_query, wrong_answer_times_query

S = 1_000_000


def test_every_wrong_answer_is_found_at_its_instant() -> None:
    """The pager reports only the first of each kind."""
    setting = configure_run(find_level("two-rooms"), offer="pb-async")
    moves = ((19 * S, parse_move("promote n2")),)
    past = RewindableRun(setting, moves, 22 * S)
    keeper = ReplayKeeper(setting)
    whole, wrong = (
        keeper.query_past(moves, past.until, job) for job in (shift_view_query(0), wrong_answer_times_query(0))
    )
    found = moments_of_kind(past, whole, MomentKind.WRONG, wrong)
    assert len(found) > sum(line.kind == "wrong" for line in whole.log)
    last = found[-1]
    before, then = (
        keeper.query_past(moves[: last.move_count], at, wrong_answer_times_query(0)) for at in (last.at - 1, last.at)
    )
    assert before == then[:-1]


def test_visible_event_times_are_sorted_and_within_the_interval() -> None:
    setting = configure_run(find_level("first-cut"))
    seen = ReplayKeeper(setting).query_past((), 5 * S, visible_event_times_query(0, (), 6 * S))
    assert len(seen) > 50
    assert (seen[0] >= 5 * S, seen[-1] <= 6 * S, list(seen)) == (True, True, sorted(set(seen)))


def test_reused_keeper_answers_like_a_fresh_one() -> None:
    """Going forwards and back, after a job that settles the run, and after one that advances it."""
    setting = configure_run(find_level("two-rooms"), offer="pb-async")
    moves = ((3 * S, parse_move("promote n2")),)
    keeper = ReplayKeeper(setting)
    asked = [
        ((), 1 * S, shift_view_query(0)), ((), 3 * S, shift_view_query(0)), (moves, 3 * S, shift_view_query(0)),
        (moves, 4 * S, project_run),
        (moves, 4 * S, shift_view_query(0)), ((), 5 * S, shift_view_query(0)),
        (moves, 4 * S, visible_event_times_query(0, moves, 5 * S)),
        (moves, 5 * S, shift_view_query(0)), ((), 2 * S, shift_view_query(0)),
    ]  # fmt: skip
    for question in asked:
        assert keeper.query_past(*question) == ReplayKeeper(setting).query_past(*question), question[:2]

"""The moments of a run that one looks for."""

from __future__ import annotations

from capgame.game.conclusion import project
from capgame.game.setting import choose
from capgame.levels.catalogue import find
from capgame.moments.keeper import FromTheStart, picture
from capgame.moments.past import Past, Sort, marks, to_be_seen, wrong_answers
from capgame.moves import parse_move

S = 1_000_000


def test_every_wrong_answer_is_found_at_its_instant() -> None:
    """The pager tells the first of a kind alone."""
    setting = choose(find("two-rooms"), offer="pb-async")
    moves = ((19 * S, parse_move("promote n2")),)
    past = Past(setting, moves, 22 * S)
    keeper = FromTheStart(setting)
    whole, wrong = (keeper.look(moves, past.until, job) for job in (picture(0), wrong_answers(0)))
    found = marks(past, whole, Sort.WRONG, wrong)
    assert len(found) > sum(line.kind == "wrong" for line in whole.log)
    last = found[-1]
    before, then = (keeper.look(moves[: last.asked], at, wrong_answers(0)) for at in (last.at - 1, last.at))
    assert before == then[:-1]


def test_between_two_seconds_one_goes_from_message_to_message() -> None:
    setting = choose(find("first-cut"))
    seen = FromTheStart(setting).look((), 5 * S, to_be_seen(0, (), 6 * S))
    assert len(seen) > 50
    assert (seen[0] >= 5 * S, seen[-1] <= 6 * S, list(seen)) == (True, True, sorted(set(seen)))


def test_a_run_that_waits_for_the_next_question_tells_what_a_new_one_does() -> None:
    """On, back, after a job that settles it, and after one that goes on by itself."""
    setting = choose(find("two-rooms"), offer="pb-async")
    moves = ((3 * S, parse_move("promote n2")),)
    keeper = FromTheStart(setting)
    asked = [
        ((), 1 * S, picture(0)), ((), 3 * S, picture(0)), (moves, 3 * S, picture(0)), (moves, 4 * S, project),
        (moves, 4 * S, picture(0)), ((), 5 * S, picture(0)), (moves, 4 * S, to_be_seen(0, moves, 5 * S)),
        (moves, 5 * S, picture(0)), ((), 2 * S, picture(0)),
    ]  # fmt: skip
    for question in asked:
        assert keeper.look(*question) == FromTheStart(setting).look(*question), question[:2]

"""Animation: fast messages are slowed, crowded links are thinned, and a pause freezes them."""

from __future__ import annotations

from dataclasses import replace

from capgame.render.animation import Animator
from capgame.render.state import RenderState
from tests.render.shift_views import first_cut, flight, fork, look


def test_fast_message_is_animated_long_enough_to_be_seen() -> None:
    """80 ms are stretched to 350, even after the message has arrived."""
    motion, view = Animator(), first_cut()
    one = replace(view, flights=(flight(view.now, "n1", "n2", 0.0),))
    gone = replace(view, now=view.now + 200_000, flights=())
    motion.frame(one, look(), 10.0, 1.0)
    half = motion.frame(gone, look(), 10.175, 1.0).dots
    assert half is not None
    assert [round(dot.progress, 2) for dot in half] == [0.5]
    assert motion.frame(gone, look(), 10.4, 1.0).dots == ()


def test_messages_on_a_link_are_thinned_except_votes_and_lost_ones() -> None:
    motion, view = Animator(), first_cut()
    crowd = tuple(flight(view.now, "n1", "n2", share / 10) for share in range(5))
    votes = tuple(flight(view.now, "n3", "n2", share / 10, "vote") for share in range(5))
    lost = tuple(flight(view.now, "n2", "n3", share / 10, lost=True) for share in range(5))
    dots = motion.frame(replace(view, flights=crowd + votes + lost), look(), 1.0, 1.0).dots
    assert dots is not None
    assert [sum(dot.source == name for dot in dots) for name in ("n1", "n3", "n2")] == [1, 5, 5]


def test_messages_between_two_regions_of_a_larger_cluster_are_thinned_together() -> None:
    view = fork()
    pairs = [("n1", "n4"), ("n1", "n5"), ("n2", "n4"), ("n4", "n1"), ("n1", "n2"), ("n1", "n3")]
    flights = tuple(flight(view.now, *pair, 0.0) for pair in pairs)
    dots = Animator().frame(replace(view, flights=flights), look(), 1.0, 1.0).dots
    assert [(dot.source, dot.target) for dot in dots] == [("n1", "n4"), ("n4", "n1"), ("n1", "n2"), ("n1", "n3")]


def test_message_delivered_between_two_views_is_animated_once() -> None:
    motion, view = Animator(), first_cut()
    motion.frame(replace(view, flights=()), look(), 1.0, 1.0)
    later = replace(view, now=view.now + 60_000, flights=(flight(view.now + 10_000, "n1", "n2", 0.0),))
    assert len(motion.frame(later, look(), 1.06, 1.0).dots or ()) == 1
    assert len(motion.frame(replace(later, now=later.now + 60_000), look(), 1.12, 1.0).dots or ()) == 1
    assert motion.frame(replace(later, now=later.now + 500_000), look(), 1.56, 1.0).dots == ()


def test_messages_do_not_move_while_paused() -> None:
    motion, view = Animator(), first_cut()
    before = motion.frame(view, look(), 1.0, 1.0).dots
    assert motion.frame(view, look(), 9.0, 0.0).dots == before


def test_messages_are_not_stretched_at_quarter_speed() -> None:
    assert Animator().frame(first_cut(), look(), 1.0, 0.25).dots is None


def test_wall_and_tag_animate_in_even_while_paused() -> None:
    for speed in (1.0, 0.0):
        motion, view = Animator(), first_cut()
        calm = view.headline._replace(tag="ALL GOOD")
        motion.frame(replace(view, now=view.now - 1, cuts=(), headline=calm), look(), 0.9, 1.0)
        begin, middle, done = (motion.frame(view, look(), at, speed) for at in (1.0, 1.1, 1.5))
        shares = [(seen.wall_progress["n3 | n1 n2"], seen.tag_progress) for seen in (begin, middle, done)]
        assert shares == sorted(shares)
        assert (shares[0], shares[-1]) == ((0.0, 0.0), (1.0, 1.0))


def test_existing_wall_is_not_animated_after_a_rewind_or_late_start() -> None:
    motion, view = Animator(), first_cut()
    assert motion.frame(view, look(), 1.0, 0.0).wall_progress == {"n3 | n1 n2": 1.0}
    assert motion.frame(replace(view, now=view.now - 1), look(), 1.1, 0.0).wall_progress == {"n3 | n1 n2": 1.0}


def test_wrong_answer_mark_rises_briefly_over_its_group() -> None:
    motion, view = Animator(), fork()
    calm = replace(view, groups=tuple(replace(group, wrong=0) for group in view.groups))
    motion.frame(calm, look(), 1.0, 1.0)
    assert list(motion.frame(view, look(), 1.1, 1.0).wrong_mark_progress) == ["west"]
    assert motion.frame(view, look(), 2.0, 1.0).wrong_mark_progress == {}


def test_reduced_motion_disables_animation() -> None:
    still = RenderState(reduced_motion=True)
    assert Animator().frame(first_cut(), still, 1.0, 1.0) == still

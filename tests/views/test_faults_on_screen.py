"""Every fault shows on the map, and in the headline unless something worse is happening."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.game.headless import run_level
from capgame.game.session import Session
from capgame.i18n import tr, tr_term
from capgame.levels.catalogue import find_edition
from capgame.render.glyphs import RenderMode
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import level, run_until
from tests.support.quotes import QuotableText, Quote, quote


def tag(word: str) -> str:
    return tr(f"faults.{word}-tag").upper() + " "


def beside(word: str) -> Quote:
    return Quote(f"n2 +{tr_term(word)}", f"n2 {word}")


def failing(kind: str, group: str, cause: Quote) -> Quote:
    return quote(f"headline.tag-{kind}", group=group) + " " + quote("headline.failed") + ": " + cause


SHOWN = {
    "cut: us | eu": (
        quote("screens.wall-cut"),
        failing("unanswered", "EU", quote("trouble.no-majority", who="n4")),
    ),
    "cut: 'c:eu | n4 n5'": (
        quote("screens.cut-off-mark"),
        failing("unanswered", "EU", quote("trouble.out-of-reach", group="EU", node="n4")),
    ),
    "link: us <-> eu, delay: 5ms": (
        quote("placement.link-degraded"),
        tag("delay") + quote("faults.link-say", target=tr("faults.between", sides="US and EU")),
    ),
    "link: n2 <-> n4, delay: 5ms": (
        "≈≈≈",
        tag("delay") + quote("faults.link-say", target=tr("faults.between", sides="n2 and n4")),
    ),
    "crash: n2": ("✕ n2", failing("unanswered", "US", quote("trouble.is-down", who="n2"))),
    "pause: n2": ("‖ n2", failing("unanswered", "US", quote("trouble.is-paused", who="n2"))),
    "slow: n2, factor: 3": (
        "≈ n2",
        quote("headline.tag-slow", node="N2") + " " + quote("trouble.is-slow", who="n2"),
    ),
    "clock: n2, jump: 5s": (beside("clock"), tag("clock") + quote("faults.clock-say", target="n2", count=1)),
    "disk-full: n2": (
        beside("disk"),
        failing("refused", "US", quote("trouble.is-disk-full", who="n2")),
    ),
    "lose-sync: n2": (beside("disk"), tag("lose-sync") + quote("faults.lose-sync-say", target="n2", count=1)),
    "load: n2, rate: 1/s": ("n2", tag("load") + quote("faults.load-say", target="n2", count=1)),
}


@pytest.mark.sampled
@pytest.mark.parametrize("fault", SHOWN)
def test_a_fault_is_on_the_map_and_in_the_headline(fault: str) -> None:
    screens: list[str] = []

    def look(session: Session) -> None:
        view = replace(build_shift_view(session), verbs=())  # a bar of every move would crowd the map
        screens.append(draw_shift((120, 40), view, RenderState(mode=RenderMode.LINE)).text())

    shift = level("raft", faults=(f"at: 5s, {fault}",), rates=("10/s", "4/s"))
    run_level(shift, strategy="it", hooks=[(5_700_000, look)], until_us=5_700_000)
    on_map, expected = SHOWN[fault]
    assert on_map in QuotableText(screens[0]), screens[0]
    assert expected in QuotableText(screens[0]), screens[0]


def screen_with(*faults: str) -> QuotableText:
    session = run_until(level("raft", faults=tuple(f"at: 1s, {fault}" for fault in faults)), 2_000_000)
    return QuotableText(draw_shift((120, 40), build_shift_view(session), RenderState(mode=RenderMode.LINE)).text())


def test_two_faults_on_one_region_boundary_share_a_label():
    assert screen_with("cut: us | eu", "cut: n1 n2 n3 | n4 n5").count(quote("screens.wall-cut")) == 1
    screen = screen_with("link: us <-> eu, delay: 5ms", "link: us <-> eu, loss: 1%")
    assert screen.count(quote("placement.link-degraded")) == 1


def test_a_link_that_is_cut_is_not_marked_as_slow_too():
    assert quote("placement.link-degraded") not in screen_with("cut: us | eu", "link: us <-> eu, delay: 5ms")


@pytest.mark.slow
def test_a_few_bad_links_between_regions_are_marked_individually():
    lunch = find_edition("odd-one-out", "f74dcfe0054347a8")
    screen = draw_shift(
        (120, 40), build_shift_view(run_until(lunch, 56_500_000, offer="raft", seed="PEACH")), RenderState()
    ).text()
    assert screen.count(tr("placement.link-degraded")) == 2
    assert tr("screens.wall-link") not in screen

"""When the clock pauses by itself, on scripted outages and pages without a cluster."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest

from capgame.game.events import PageRang
from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.paging import PageCall
from capgame.sim.moves import VERBS, Attention
from capgame.sim.moves.parser import parse_immediate_move
from capgame.tui.engine.autopause import AutoPause, PauseReason
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.shift.headlines import _paused_headline
from capgame.views.shift.builder import build_shift_view

S = 1_000_000


class Shift:
    """A fake session that says which groups are served less than half, and when."""

    def __init__(self, fallen: dict[str, list[tuple[float, float]]], pages: tuple[float, ...] = ()) -> None:
        self.now, self.level = 0, find_level("first-cut")
        self.pages = tuple(PageCall(round(at * S), ("Something is broken.",)) for at in pages)
        meters = SimpleNamespace(
            group_window=lambda group, now: SimpleNamespace(
                decided=10, is_outage=any(since * S <= now < until * S for since, until in fallen[group])
            )
        )
        self.services = [SimpleNamespace(name="", clients=fallen, judge=SimpleNamespace(meters=meters))]
        self.nemesis = SimpleNamespace(begun=[], active=[], topology=SimpleNamespace(regions={}))
        self.operator = SimpleNamespace(records=[], attention=Attention.full(3, 20 * S), too_soon=lambda _: "")
        self.operator.times_for = lambda verb, now: range(now, self.duration - verb.takes_us + 1)
        self.discovery = SimpleNamespace(reports=lambda *_: [])
        self.legal_moves = SimpleNamespace(verbs=[VERBS["route"]])
        self.duration = 90 * S

    def pages_between(self, since: int, until: int) -> tuple[PageCall, ...]:
        return tuple(page for page in self.pages if since < page.at <= until)

    def page_events(self, page: PageCall) -> tuple[PageRang, ...]:
        return tuple(PageRang(page.at, line) for line in page.says)


def stops(shift: Any, until: int = 60, **deeds: Any) -> list[tuple[str, float]]:
    """Return the pauses of a player who always resumes. `s20=f` calls `f(shift)` at second 20."""
    found, clock = [], AutoPause(PlayerOptions())
    for tenth in range(1, until * 10):
        if tenth % 10 == 0 and f"s{tenth // 10}" in deeds:
            deeds[f"s{tenth // 10}"](shift)
        page = clock.next_page_time(shift, tenth * S // 10)
        shift.now = tenth * S // 10
        stop = clock.check_outage(shift) if page is None else clock.check_page(shift)
        if stop is not None:
            found.append((stop.message if stop.kind == "fall" else "page", stop.at / S))
    return found


def test_page_always_pauses_even_right_after_another_pause() -> None:
    assert stops(Shift({"eu": [(7, 30)]}, pages=(10, 11))) == [("EU", 7), ("page", 10), ("page", 11)]


def test_outage_just_before_a_page_does_not_pause_separately() -> None:
    assert stops(Shift({"eu": [(9, 30)]}, pages=(10,))) == [("page", 10)]


def test_outage_right_after_a_fault_ends_pauses_only_if_it_lasts() -> None:
    """It must last until 5 s after the fault."""

    def ends(shift: Shift) -> None:
        shift.nemesis.begun.append(SimpleNamespace(ended=20 * S))

    assert stops(Shift({"eu": [(10, 18), (20.5, 22)]}), s20=ends) == [("EU", 10)]
    assert stops(Shift({"eu": [(10, 18), (20.5, 40)]}), s20=ends) == [("EU", 10), ("EU", 25)]


def test_outage_soon_after_a_pause_waits_5_seconds_and_pauses_if_it_lasts() -> None:
    assert stops(Shift({"eu": [(13.5, 30)]}, pages=(10,))) == [("page", 10), ("EU", 15)]
    assert stops(Shift({"eu": [(12, 14)]}, pages=(10,))) == [("page", 10)]


def test_outages_within_3_seconds_share_one_pause() -> None:
    assert stops(Shift({"a": [(10, 30)], "b": [(12, 30)]})) == [("A", 10)]
    assert stops(Shift({"a": [(10, 30)], "b": [(14, 30)]})) == [("A", 10), ("B", 15)]


def test_flapping_group_pauses_once_until_something_changes() -> None:
    flapping = {"eu": [(at, at + 2) for at in range(10, 60, 8)]}
    assert stops(Shift(flapping)) == [("EU", 10)]
    assert stops(Shift(flapping, pages=(30,))) == [("EU", 10), ("page", 30), ("EU", 35)]
    assert stops(Shift({"eu": [(7, 9), (16, 20)]}, pages=(10,))) == [("EU", 7), ("page", 10)]


def breaks(shift: Shift) -> None:
    shift.nemesis.begun.append(SimpleNamespace(ended=None))


def moves(shift: Shift, text: str = "route eu n1") -> None:
    shift.operator.records.append(
        SimpleNamespace(
            accepted=True,
            pending=False,
            done=True,
            at=shift.now,
            due=shift.now + S // 10,
            move=parse_immediate_move(text),
        )
    )


def pays_for_all(shift: Shift) -> None:
    shift.operator.attention = shift.operator.attention.spend(3, shift.now)


def test_outage_pauses_again_after_a_new_fault_or_refilled_attention() -> None:
    assert stops(Shift({"eu": [(10, 12), (20, 22), (30, 32)]}), s25=breaks) == [("EU", 10), ("EU", 30)]
    lasting = Shift({"eu": [(10, 60)]})
    assert stops(lasting, s9=pays_for_all) == [("EU", 10), ("EU", 28.9)]


def test_outage_that_outlasts_a_move_pauses_again() -> None:
    """Eight seconds after the last pause, once per move."""

    assert stops(Shift({"eu": [(9, 50)]}, pages=(10,)), s12=moves) == [("page", 10), ("EU", 18)]


def test_outage_that_a_move_has_just_fixed_does_not_pause() -> None:
    """One that outlasts the move does, and a probe fixes nothing."""
    assert stops(Shift({"eu": [(20.4, 22)]}), s20=moves) == []
    assert stops(Shift({"eu": [(20.4, 30)]}), s20=moves) == [("EU", 23)]
    assert stops(Shift({"eu": [(20.4, 22)]}), s20=lambda shift: moves(shift, "probe n1")) == [("EU", 20.4)]


@pytest.mark.slow
def test_outage_headline_is_not_attributed_to_another_group() -> None:
    session = run_level(find_level("first-cut"), until_us=20 * S).session
    seen, tags = build_shift_view(session), []
    for fallen in ("EU", "US"):
        run: Any = SimpleNamespace(pause_reason=PauseReason("fall", session.now, fallen), session=session)
        tags.append(_paused_headline(seen, run, brief=False).tag)
    assert tags == [seen.headline.tag, tr("game.under-half")]
    also = tr("game.under-half-also", who="EU", sentence=seen.headline.sentence)
    assert (
        _paused_headline(seen, run, brief=False).sentence == tr("game.under-half-explanation", who="US") + "\n" + also
    )


def test_split_brain_just_before_a_page_does_not_pause_separately() -> None:
    for page, kind in ((12, None), (20, "split")):
        shift = Shift({"eu": []}, pages=(page,))
        shift.now = 10 * S
        stop = AutoPause(PlayerOptions()).check_condition(shift, "split", "TWO PRIMARIES")
        assert (stop and stop.kind) == kind


def test_loss_just_after_a_split_brain_gets_no_separate_pause() -> None:
    """It is shown during the split brain's pause, or gets its own pause when that is old."""
    for later, kinds in ((0.0, ["split", "loss"]), (0.4, ["split", None]), (5.0, ["split", "loss"])):
        shift, clock = Shift({"eu": []}), AutoPause(PlayerOptions())
        found = []
        for at, kind in ((10.0, "split"), (10 + later, "loss")):
            shift.now = round(at * S)
            stop = clock.check_condition(shift, kind, "news")
            found.append(stop and stop.kind)
        assert found == kinds

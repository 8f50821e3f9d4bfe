"""What is new in a level follows from the levels before it."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from capgame.levels.acts import Novelty, NoveltyKind, introduced
from capgame.levels.catalogue import find, load_file
from capgame.moves import VERBS
from capgame.telling.briefing_view import NEW_MOST, briefing_view
from capgame.words import say

FIRST, ROOMS, ODD = (replace(find(name), shipped=True) for name in ("first-cut", "two-rooms", "odd-one-out"))
CAMPAIGN = (FIRST, ROOMS, ODD)


def test_the_first_level_that_has_a_thing_introduces_it() -> None:
    """In the order of the campaign, whoever plays what first; a hidden offer has introduced nothing."""
    assert [thing.name for thing in introduced(FIRST, CAMPAIGN)] == ["route", "Raft"]
    assert [thing.name for thing in introduced(ROOMS, CAMPAIGN)] == ["promote", "freeze", "Primary-backup"]
    assert "route" not in {thing.name for thing in introduced(ODD, CAMPAIGN)}
    foggy = replace(ODD, act=3, cluster=replace(ODD.cluster, fog=True))
    assert [thing.name for thing in introduced(foggy, CAMPAIGN)] == [say("screens.fog")]


def test_a_briefing_tells_what_is_new_until_it_is_won() -> None:
    """In the words of who declares it; what the plan explains is marked there; never more than a few lines."""
    new = introduced(ROOMS, CAMPAIGN)
    brief = briefing_view(ROOMS, new=new)
    assert brief.new == (("promote", VERBS["promote"].help), ("freeze", VERBS["freeze"].help))
    assert [card.new for card in brief.offers] == [True, True]
    assert len(briefing_view(ODD, new=introduced(ODD, ()) * 3).new) == NEW_MOST


def test_nothing_is_given_away_before_the_first_try() -> None:
    """Neither the lesson, nor which values risk what, nor what becomes of a plan."""
    level = replace(ROOMS, plan_knobs=("replication",))
    before, after = briefing_view(level, tried=False), briefing_view(level, tried=True)
    assert (before.learnt, before.outlooks, before.knobs[0].risk) == ("", (), None)
    assert len({card.fails for card in before.offers}) == 1  # all are told alike
    assert after.outlooks
    assert after.knobs[0].risk
    assert len({card.fails for card in after.offers}) == 2


def test_each_product_is_a_choice_of_its_own() -> None:
    """Two and two to choose among, and not four pairs; a card leads to the pair that has it."""
    level = load_file(Path(__file__).parents[1] / "levels" / "two-products.yaml", shipped=False)
    cards = briefing_view(level).offers
    assert [(card.key, card.label, card.chosen) for card in cards] == [
        ("1", "prices: pb-async", True),
        ("2", "prices: raft", False),
        ("3", "bank: raft", True),
        ("4", "bank: majority", False),
    ]
    after = briefing_view(level, offer=cards[3].name).offers
    assert [card.label for card in after if card.chosen] == ["prices: pb-async", "bank: majority"]


def test_an_offer_of_a_product_waits_for_the_first_win() -> None:
    """As one of a level without products does."""
    level = load_file(Path(__file__).parents[1] / "levels" / "two-products.yaml", shipped=False)
    shown = [offer.name for offer in level.offers if dict(offer.parts)["bank"].name != "majority"]
    labels = [card.label for card in briefing_view(level, unlocked=shown).offers]
    assert labels == ["prices: pb-async", "prices: raft", "bank: raft"]


def test_one_new_strategy_among_others_is_not_pointed_at() -> None:
    """It may be the one to take."""
    cards = briefing_view(ROOMS).offers
    one = replace(ROOMS.offers[0], name="other", strategy="raft")
    brief = briefing_view(replace(ROOMS, offers=(*ROOMS.offers, one)), new=[Novelty(NoveltyKind.STRATEGY, "Raft", "")])
    assert len(brief.offers) == len(cards) + 1
    assert not any(card.new for card in brief.offers)

"""The chooser's cards, order and promises."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest
from players import briefing_text
from quotes import QuotableText, quote, verbatim

import capgame
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.history.operation import OK
from capgame.i18n import tr
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.reference_plays import winning_offers
from capgame.levels.sections.offers import Offer
from capgame.strategies import STRATEGIES
from capgame.strategies.cap import CapLabel
from capgame.strategies.registry import BUILTIN_STRATEGIES
from capgame.strategies.strategy import Strategy
from capgame.views.briefing.cards import DESCRIBERS, strategy_card
from capgame.views.briefing.chooser import LevelExperience, chooser_view
from capgame.views.briefing.details import briefing_view

LEVELS = load_all_levels()


def cards(level, product=0, picks=None, **experience):
    return chooser_view(level, picks or {}, LevelExperience(**experience)).products[product].cards


def page(level, size, picks=None):
    return briefing_text(level, size=size, offer=(picks or {}).get("", ""))


def test_every_shipped_strategy_has_its_own_texts():
    assert set(DESCRIBERS) == set(BUILTIN_STRATEGIES)


@pytest.mark.slow
def test_no_two_cards_of_a_level_read_the_same():
    for level in LEVELS:
        for product in chooser_view(level, {}, LevelExperience()).products:
            texts = [(card.card.title, card.card.description.partition, card.differences) for card in product.cards]
            assert len(set(texts)) == len(texts), level.id


def test_offers_that_differ_in_a_knob_that_no_text_covers_name_it():
    offers = Offer("quick", "raft", (("election-timeout", "300ms"),)), Offer("slow", "raft")
    shown = {card.name: card.differences for card in cards(replace(find_level("first-cut"), offers=offers, plays=()))}
    assert shown == {"quick": "election-timeout 300ms", "slow": "election-timeout 1s"}


def test_changing_a_knob_changes_the_card():
    level = replace(find_level("two-out-of-three"), plan_knobs=("w",))
    labels = [
        next(card.card.label for card in cards(level, knobs={"one": {"w": w}}) if card.name == "one") for w in "12"
    ]
    assert labels == [CapLabel.AP, CapLabel.NEITHER]


@pytest.mark.slow
def test_card_order_ignores_file_order_and_does_not_reveal_the_winner():
    first_wins = []
    for level in LEVELS:
        if not level.products and 0 < len(winning_offers(level)) < len(level.offers):
            names = [card.name for card in cards(level)]
            assert [card.name for card in cards(replace(level, offers=level.offers[::-1]))] == names
            first_wins.append(names[0] in winning_offers(level))
    assert 0.25 < sum(first_wins) / len(first_wins) < 0.6


def test_no_known_win_label_needs_a_loss_with_that_offer_or_the_last_hint():
    level = find_level("sold-out")
    assert not any(card.no_known_win for card in cards(level))
    assert not any(card.no_known_win for card in cards(level, lost_with=["raft"]))
    assert [card.name for card in cards(level, lost_with=["raft", "crdt"]) if card.no_known_win] == ["crdt"]
    hints = chooser_view(level, {}, LevelExperience()).hints
    assert hints[len(level.hints) :] == (tr("chooser.no-known-win-hint", offers="crdt"),)


def test_a_loss_with_several_products_marks_only_the_offer_that_never_wins():
    level, lost = find_level("opening-night"), ["cart=raft,seats=escrow,wallet=raft"]
    marked = [[card.name for card in cards(level, index, lost_with=lost) if card.no_known_win] for index in range(3)]
    assert marked == [["raft"], [], []]


def test_a_locked_offer_is_hidden_unless_it_was_asked_for():
    level = find_level("first-cut")
    assert [card.name for card in cards(level, unlocked=["raft"])] == ["raft"]
    assert {card.name for card in cards(level, picks={"": "pb-async"}, unlocked=["raft"])} == {"raft", "pb-async"}


@pytest.mark.slow
def test_promises_are_exact_shares_with_estimated_counts():
    (rooms,) = chooser_view(find_level("two-rooms"), {}, LevelExperience()).products
    assert quote("chooser.uptime-of-every", unanswered=190, requests=1800) in QuotableText(rooms.uptime)
    assert "54 penalty points: 8 per diverged write or lost write, 0.1 per stale read" in rooms.correctness
    for level in LEVELS:
        for product in chooser_view(level, {}, LevelExperience()).products:
            assert "%" in product.uptime
            assert "at most" not in (product.uptime + product.correctness).lower()
    (profiles,) = chooser_view(find_level("nothing-is-broken"), {}, LevelExperience()).products
    assert "96 wrong answers" in profiles.correctness


@pytest.mark.parametrize("size", [(80, 24), (120, 40)])
def test_a_card_explains_its_name_and_label(size):
    for picks in ({}, {"": "crdt"}):
        assert quote("cards.crdt-stands-for") in QuotableText(page(find_level("sold-out"), size, picks))
    text = page(find_level("two-out-of-three"), size)
    assert tr("chooser.neither") in text
    assert quote("chooser.nodes-in", region="US") in QuotableText(text)


@pytest.mark.parametrize("offer", ["raft", "crdt"])
def test_the_latency_on_a_card_is_that_of_a_run(offer):
    level = find_level("nothing-is-broken")
    run = run_level(level, strategy=offer, traced=False)
    numbers = strategy_card(run.config).latency.replace("–", " ").split()
    stated = [int(word) for word in numbers if word.isdigit()]
    medians = []
    for f in ("read", "write"):
        for group in ("us", "eu"):
            ops = [op for op in run.service.judge.offered if (op.f, op.group, op.completion) == (f, group, OK)]
            medians.append(sum(op.ended - op.at for op in ops) / len(ops) / 1000)
    assert stated == pytest.approx(medians if offer == "raft" else medians[::2], abs=2)


def test_a_third_party_strategy_is_described_by_its_own_declarations(monkeypatch):
    class Mine(Strategy):
        id, title, paper, promises, fails = "mine", "Mine", "Me 2026", "any copy may be read", "writes stop"

    monkeypatch.setitem(STRATEGIES, "mine", Mine)
    level = replace(find_level("first-cut"), offers=(Offer("mine", "mine"), Offer("raft", "raft")), plays=())
    card = strategy_card(configure_run(level))
    assert (card.label, card.latency, card.description.partition) == (CapLabel.UNKNOWN, "", "Writes stop.")
    assert briefing_view(level).baseline_latencies == ()
    for size in ((80, 24), (120, 40)):
        assert verbatim("Any copy may be read.") in page(level, size, {"": "mine"})


@pytest.mark.slow
def test_every_system_on_a_card_is_in_the_docs():
    sources = (Path(capgame.__file__).parents[1] / "docs" / "strategies.md").read_text(encoding="utf-8")
    for level in LEVELS:
        for card in cards(level):
            systems = card.card.description.systems.removeprefix("closest: ").partition(" (")[0]
            assert all(name in sources for name in systems.split(", "))


@pytest.mark.parametrize(
    ("name", "offer", "expected"),
    [
        ("mind-the-gap", "primary-backup", "promote (takes 2s)"),
        ("opening-bell", "quorum", "reads, fence (takes 1s), tune (sets R); 2 attention in all: fence costs"),
        ("overbooked", "crdt", "you may make 1 move, thaw is free"),
    ],
)
def test_moves_are_listed_with_their_delay_and_their_knobs(name, offer, expected):
    assert verbatim(expected) in page(find_level(name), (80, 24), {"": offer})


def test_the_promise_names_stale_reads_when_they_cost_the_default_price():
    (product,) = chooser_view(find_level("man-overboard"), {}, LevelExperience()).products
    assert "3 per lost write, 1 per stale read" in product.correctness


@pytest.mark.parametrize(
    ("name", "rate"),
    [
        ("overbooked", "6.7"),
        ("payday", "4.9"),
        ("anybody-home", "2.5"),
        ("man-overboard", "4.5"),
        ("mind-the-gap", "3.6"),
        ("opening-bell", "3.7"),
    ],
)
def test_the_exchange_rate_comes_from_the_budgets_and_not_from_the_story(name, rate):
    view = chooser_view(find_level(name), {}, LevelExperience())
    assert f" {rate}" in view.products[0].correctness
    assert "refusals" not in view.story


def test_a_price_below_one_refusal_is_given_as_a_count():
    cart = chooser_view(find_level("the-long-night"), {}, LevelExperience()).products[0]
    assert quote("chooser.cheap-rate", number=200, kind="stale reads") in QuotableText(cart.correctness)


def test_quorum_and_crdt_read_differently_although_both_always_answer():
    shown = {card.name: card.card for card in cards(find_level("opening-bell"))}
    assert shown["quorum"].label is shown["crdt"].label is CapLabel.AP
    assert shown["quorum"].description.partition != shown["crdt"].description.partition


def test_the_promise_says_so_when_it_leaves_out_a_charged_kind():
    level = find_level("man-overboard")
    level = replace(level, score=replace(level.score, prices=(("stale-read", "2"),)))
    assert tr("chooser.others-count") in chooser_view(level, {}, LevelExperience()).products[0].correctness


def test_a_large_page_puts_a_moves_note_after_its_description():
    text = page(find_level("opening-bell"), (120, 40), {"": "quorum"})
    assert all(ending in text for ending in ("(strong)", "(takes 1s)", "a read waits for (sets R)"))

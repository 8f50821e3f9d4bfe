"""The chooser's lines, order, limits and map."""

from __future__ import annotations

from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest

import capgame
from capgame.checkers.history.operation import OK
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.session import Session
from capgame.i18n import tr, tr_prose, using_language
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.nights import cause_for_seed
from capgame.levels.offer_names import offer_names_by_product
from capgame.levels.reference_plays import winning_offers
from capgame.levels.sections.offers import Offer
from capgame.render.briefing.start_map import draw_start_map
from capgame.render.canvas import Canvas
from capgame.render.state import RenderState
from capgame.render.text import wrap
from capgame.strategies import STRATEGIES
from capgame.strategies.cap import CapLabel
from capgame.strategies.registry import BUILTIN_STRATEGIES
from capgame.strategies.strategy import Strategy
from capgame.views.briefing.cards import DESCRIBERS, strategy_card
from capgame.views.briefing.chooser import LevelExperience
from capgame.views.briefing.details import briefing_view
from capgame.views.playback.chooser import chooser_view
from capgame.views.wording.knobs import knob_in_words
from tests.support.players import briefing_text
from tests.support.quotes import QuotableText, quote, verbatim

LEVELS = load_all_levels()


def cards(level, product=0, picks=None, **experience):
    return chooser_view(level, picks or {}, LevelExperience(**experience)).products[product].cards


def choice(name, offer="", night="", **experience):
    level = find_level(name) if isinstance(name, str) else name
    return chooser_view(level, {"": offer} if offer else {}, LevelExperience(**experience), night).products[0]


def bounds(limit):
    ends = limit.removeprefix("max ").replace(",", "").split("–")
    return int(ends[0]), int(ends[-1])


def page(level, size, picks=None):
    return briefing_text(level, size=size, offer=(picks or {}).get("", ""))


def test_every_shipped_strategy_has_its_own_texts():
    assert set(DESCRIBERS) == set(BUILTIN_STRATEGIES)


@pytest.mark.soak
def test_no_two_cards_of_a_level_read_the_same():
    for level in LEVELS:
        for product in chooser_view(level, {}, LevelExperience()).products:
            texts = [(card.card.description.summary, card.differences) for card in product.cards]
            assert len(set(texts)) == len(texts), level.id


def test_offers_that_differ_in_a_knob_that_no_text_covers_name_it():
    offers = Offer("quick", "raft", (("election-timeout", "300ms"),)), Offer("slow", "raft")
    shown = {card.name: card.differences for card in cards(replace(find_level("first-cut"), offers=offers, plays=()))}
    assert shown == {"quick": "Elections wait at least 300ms.", "slow": "Elections wait at least 1s."}


@pytest.mark.parametrize(
    ("name", "knobs", "shares"),
    [
        ("overbooked", {}, "Shares: US 272, EU 68."),  # 80% and 20% of 340
        ("closing-night", {}, "Shares: NORTH 37, STAGE 666, SOUTH 37."),
        ("moving-day", {"place": "west:1 mid:2"}, "Shares: WEST 246, MID 164."),  # mid serves the east's customers
    ],
)
def test_only_the_escrow_card_says_what_each_region_starts_with(name, knobs, shares):
    shown = {card.name: card.differences for card in cards(find_level(name), knobs={"escrow": knobs})}
    assert shown.pop("escrow") == shares
    assert not any(shown.values())


@pytest.mark.parametrize("language", ["en", "zh_CN"])
def test_every_story_fits_three_lines_at_80_columns(language):
    with using_language(language):
        stories = {level.id: " ".join(tr_prose(level.story).split()) for level in LEVELS}
    assert [name for name, story in stories.items() if len(wrap(story, 78)) > 3] == []


@pytest.mark.parametrize("language", ["en", "zh_CN"])
def test_the_fullest_page_shows_its_story_offers_and_moves_at_80x24(language):
    level = find_level("the-cart-that-came-back")
    with using_language(language):
        text = "".join(page(level, (80, 24)).split())
        assert "".join(tr_prose(level.story).split()) in text
    for expected in ("14s", "(ap)", "dynamo-lww", "reconcile", "tune"):
        assert expected in text
    assert "0.001" not in text


@pytest.mark.parametrize("strategy", BUILTIN_STRATEGIES)
def test_each_value_of_a_built_in_knob_has_its_own_words(strategy):
    config = replace(configure_run(find_level("first-cut")), strategy=STRATEGIES[strategy])
    for name, knob in config.strategy.knobs.items():
        values = {knob.parse(text) for text in (knob.default, *knob.steps(("n1", "n2")))}
        words = {knob_in_words(config, name, value) for value in values}
        assert len(words) == len(values), name
        assert not any("knobs." in text for text in words), name


def test_a_lone_offer_has_no_key_and_says_what_is_unusual_about_it():
    text = page(find_level("the-undead-leader"), (80, 24))
    assert "\n raft  CP  A majority answers, through one leader. Locks expire after 8s.\n" in text


def test_weights_are_stated_only_where_they_count():
    assert choice("chain-gang").limits.weights == "a failed write counts as 11"
    assert choice("first-cut").limits.weights == ""


@pytest.mark.parametrize(
    ("highest", "price", "is_shown"), [("0.1", "0.001", False), ("0.09", "0.001", True), ("8", "0.0011", True)]
)
def test_a_price_is_left_out_if_it_is_tiny_beside_the_highest_and_the_budget(highest, price, is_shown):
    level = find_level("man-overboard")
    rules = replace(level.score, truth_ppm=990_000, prices=(("lost-write", highest), ("stale-read", price)))
    assert (price in choice(replace(level, score=rules)).limits.prices) == is_shown


def test_changing_a_knob_changes_the_card():
    level = replace(find_level("two-out-of-three"), plan_knobs=("w",))
    labels = [
        next(card.card.label for card in cards(level, knobs={"one": {"w": w}}) if card.name == "one") for w in "12"
    ]
    assert labels == [CapLabel.AP, CapLabel.NEITHER]


@pytest.mark.soak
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


@pytest.mark.parametrize("night", ["WOSO7", "MANGO"])
def test_the_limits_are_those_of_the_night_that_is_played(night):
    requests = len(run_level(find_level("overbooked"), seed=night, traced=False).service.judge.offered)
    limits = choice("overbooked", night=night).limits
    assert limits.uptime == f"max {requests * 40 // 100}"  # 60% must be served
    assert limits.correctness[0] == f"max {requests * 6 // 100}"  # 18%, at a price of 3
    assert (limits.uptime_name.harm, limits.correctness_name.harm) == ("FAILED REQUESTS", "OVERSOLD SEATS")


@pytest.mark.soak
def test_every_strategy_of_every_level_can_be_drawn_with_the_budgets_of_its_run():
    for level in LEVELS:
        chooser_view(level, {}, LevelExperience(), "MANGO")
        for offer in level.offers:
            view = chooser_view(level, offer_names_by_product(offer), LevelExperience(), "MANGO")
        with closing(Session(configure_run(level, offer=offer.name, seed="MANGO"))) as session:
            for product, service in zip(view.products, session.services, strict=True):
                low, high = bounds(product.limits.uptime)
                assert low <= int(service.judge.meters.tally.uptime.size) <= high, level.id


def test_a_contract_is_named_before_any_allowance():
    assert choice("sold-out", night="KIWI").limits.correctness[-1] == "no oversell"


def test_the_limits_and_the_map_do_not_reveal_a_hidden_cause():
    level = find_level("read-the-room")
    # With its causes in another order, the same night draws another one.
    rotated = [replace(level, causes=level.causes[n:] + level.causes[:n]) for n in range(len(level.causes))]
    assert len({cause_for_seed(variant, "KIWI").name for variant in rotated}) > 2
    assert len({choice(variant, "crdt", "KIWI").limits for variant in rotated}) == 1
    nights = {cause_for_seed(level, night).name: night for night in map(str, range(40))}
    first, *others = (choice(level, "crdt", night).start for night in nights.values())
    assert all(other == first for other in others)


def test_a_limit_that_depends_on_the_cause_is_a_range_around_tonights():
    assert bounds(choice("closing-night", night="BORI6").limits.uptime) == (240, 310)  # the shift has 305


def test_the_replicas_show_the_whole_stock_before_a_strategy_is_selected():
    assert [copy.values[0] for copy in choice("overbooked").start.cluster.copies] == ["340 seats left"] * 3


def test_prices_of_moves_are_left_to_the_details():
    level = find_level("two-box-offices")
    assert chooser_view(level, {}, LevelExperience()).attention == ""
    assert verbatim("promote ◆◆") in briefing_text(level, "d", size=(80, 24), whole=True)


def test_prices_are_shown_only_where_two_harms_must_be_weighed():
    assert choice("two-rooms").limits.prices == "8 per diverged write or lost write, 0.1 per stale read"
    assert choice("overbooked").limits.prices == ""


def test_the_map_shows_the_leader_of_the_selected_plan_and_none_before():
    def leaders(*args, **experience):
        return [node.name for node in choice(*args, **experience).start.cluster.nodes if node.leads]

    level = replace(find_level("first-cut"), plan_knobs=("leader",))
    assert leaders(level) == []
    assert leaders(level, "raft") == ["n1"]
    assert leaders(level, "raft", knobs={"raft": {"leader": "n3"}}) == ["n3"]
    assert leaders("sold-out", "crdt") == []


def test_the_map_shows_the_shares_of_escrow():
    text = page(find_level("overbooked"), (80, 24), {"": "escrow"})
    assert (text.count("136 left"), text.count("68 left")) == (2, 1)  # 340 seats, split 2:2:1


@pytest.mark.parametrize("offer", ["raft", "crdt"])
def test_the_latency_on_the_map_is_that_of_a_run(offer):
    offered = run_level(find_level("nothing-is-broken"), strategy=offer, traced=False).service.judge.offered
    latencies = choice("nothing-is-broken", offer).start.latencies
    assert len(latencies) == 4
    for view in latencies:
        times = [op.ended - op.at for op in offered if (op.f, op.group, op.completion) == (view.f, view.group, OK)]
        assert view.latency.total_us == pytest.approx(sum(times) / len(times), abs=2_000)


def test_latency_is_left_out_where_every_strategy_meets_the_deadline():
    assert choice("sold-out", "raft").start.latencies == ()


def test_a_third_party_strategy_is_described_by_its_own_declarations(monkeypatch):
    class Mine(Strategy):
        id, title, paper, promises, fails = "mine", "Mine", "Me 2026", "any copy may be read", "writes stop"

    monkeypatch.setitem(STRATEGIES, "mine", Mine)
    level = replace(find_level("first-cut"), offers=(Offer("mine", "mine"), Offer("raft", "raft")), plays=())
    card = strategy_card(configure_run(level))
    assert (card.label, card.description.partition) == (CapLabel.UNKNOWN, "Writes stop.")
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


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("name", "offer", "expected"),
    [
        ("mind-the-gap", "primary-backup", "promote (takes 2s)"),
        ("opening-bell", "quorum", "reads, fence (takes 1s), tune (sets R)"),
        ("overbooked", "crdt", "you may make 1 move"),
    ],
)
def test_moves_are_listed_with_their_delay_and_their_knobs(name, offer, expected):
    assert verbatim(expected) in page(find_level(name), (80, 24), {"": offer})


def test_the_prices_name_stale_reads_when_they_cost_the_default_price():
    (product,) = chooser_view(find_level("man-overboard"), {}, LevelExperience()).products
    assert "3 per lost write, 1 per stale read" in product.limits.prices


@pytest.mark.sampled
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
    assert f" {rate}" in view.products[0].rules
    assert "refusals" not in view.story


def test_a_price_below_one_refusal_is_given_as_a_count():
    cart = chooser_view(find_level("the-long-night"), {}, LevelExperience()).products[0]
    assert quote("chooser.cheap-rate", number=200, kind="stale reads") in QuotableText(cart.rules)


def test_quorum_and_crdt_read_differently_although_both_always_answer():
    shown = {card.name: card.card for card in cards(find_level("opening-bell"))}
    assert shown["quorum"].label is shown["crdt"].label is CapLabel.AP
    assert shown["quorum"].description.partition != shown["crdt"].description.partition


def test_the_details_say_so_when_the_prices_leave_out_a_charged_kind():
    level = find_level("man-overboard")
    level = replace(level, score=replace(level.score, prices=(("stale-read", "2"),)))
    assert tr("chooser.others-count") in chooser_view(level, {}, LevelExperience()).products[0].rules


def test_the_details_put_a_moves_note_after_its_description():
    text = briefing_text(find_level("opening-bell"), "d", size=(80, 24), offer="quorum", whole=True)
    assert all(verbatim(ending) in text for ending in ("(strong)", "(takes 1s)", "a read waits for (sets R)"))


def test_a_majority_of_four_is_three_and_a_crdt_has_no_quorum():
    assert choice("not-for-the-boss", "raft").start.cluster.nodes[0].quorum[-1] == "3/4"
    assert not any(node.quorum for node in choice("sold-out", "crdt").start.cluster.nodes)


def test_a_small_map_lists_replicas_below_the_name_of_their_region():
    level, state = find_level("two-out-of-three"), RenderState()
    canvas = Canvas(80, 4, state.palette)
    draw_start_map(canvas, choice(level).start, briefing_view(level), state)
    for row, text in zip(canvas.text().splitlines()[:3], ("ASIA", "n3", "7/s"), strict=True):
        assert text in row

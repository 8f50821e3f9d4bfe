"""The headline leads with the harm, and mentions no unrelated fault."""

from __future__ import annotations

import pytest

from capgame.i18n import tr
from capgame.levels.catalogue import find_edition
from capgame.levels.loader import load_text
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import Headline
from tests.support.every_verb import run_until
from tests.support.quotes import quote
from tests.support.small_shifts import TEXT

S = 1_000_000
FEED = find_edition("unfriend-then-post", "1442b2d494a8ada4")
LIGHT = find_edition("speed-of-light", "7d916899464b0182")
CHAIN = find_edition("chain-gang", "4c428f83e3c9fe62")


def head(shift, seconds, offer, seed, *moves) -> Headline:
    return build_shift_view(run_until(shift, round(seconds * S), offer=offer, seed=seed, moves=moves)).headline


@pytest.mark.slow
def test_an_old_slow_link_is_not_blamed_for_what_an_unseen_one_does():
    assert head(FEED, 23.6, "causal", "BEME8", "19.5s probe us-posts").tag == tr("headline.tag-missed")
    assert "eu-door and eu-lists" in head(FEED, 23.6, "causal", "BEME8", "19.5s probe eu-lists").sentence


@pytest.mark.slow
def test_refusals_mention_a_cut_at_their_nodes_once_a_probe_has_found_it():
    assert head(FEED, 22.4, "causal", "MESO6").sentence == quote("headline.failed", seconds=2) + "."
    cut = tr("headline.cut-off", count=1, nodes="us-lists", others="us-posts")
    assert head(FEED, 22.4, "causal", "MESO6", "21s probe us-lists").sentence.endswith(f". {cut}.")


def test_single_failure_is_counted_but_names_no_group():
    headline = head(LIGHT, 8.1, "raft", "WORO5")
    assert (headline.tag, headline.about) == (tr("headline.tag-missed"), "")
    assert head(LIGHT, 8.5, "raft", "RARO9").about == "AP"


@pytest.mark.slow
def test_headline_ignores_a_removed_chain_node_while_others_have_trouble():
    moves = "page 1 + 0s probe n4", "page 1 + 1s reconfigure n1 n2 n3"
    assert "n4" not in head(CHAIN, 17.9, "craq", "SAME4", *moves).sentence
    assert "n2" in head(CHAIN, 33, "craq", "SAME4", *moves).sentence


@pytest.mark.parametrize(("price", "hurt"), [("0.001", False), ("1", True)])
def test_other_product_is_flagged_for_stale_reads_only_if_they_are_costly(price: str, hurt: bool) -> None:
    cart = "workload: {kind: cart, carts: 2, add: 40%, remove: 20%, view: 40%}, deadline: 400ms, share: 50%"
    score = f"score: {{uptime: 50%, truth: 95%, prices: {{stale-read: {price}}}}}"
    offers = {"bank": "raft: {leader: n1}", "cart": "crdt: {gossip: 4s}"}
    rest = "".join(f"  {name}: {{strategies: {{{offer}}}, {cart}, {score}}}\n" for name, offer in offers.items())
    text = (TEXT % ("", "")).replace("n2 n3}", "n2 n3, clients: 30/s}")
    session = run_until(load_text(f"{text}products:\n{rest}"), 7 * S)
    seen = build_shift_view(session)
    assert session.services[1].recent_charges("a")
    assert seen.products[1].hurt is hurt
    assert (seen.headline.tag == tr("headline.tag-trouble-in", product="CART")) is hurt

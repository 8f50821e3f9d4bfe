"""The debrief's cases: which requests they show, and that what they say is what the run did."""

from __future__ import annotations

import re
from dataclasses import replace
from functools import cache

import pytest

from capgame.analyses.account.investigation import account_of, observed_account
from capgame.analyses.account.items import Basis
from capgame.analyses.reruns.steps import finish
from capgame.checkers.anomaly import AnomalyKind
from capgame.game.headless import RunChoices, run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr, using_language
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.levels.loader import load_text
from capgame.levels.nights import resolve_play
from capgame.levels.template import load_template
from capgame.render.debrief.case import CasePage, draw_case
from capgame.render.state import RenderState
from capgame.views.case.selection import is_overtaken_list
from capgame.views.case.wording import wording_for
from capgame.views.playback.cases.example import example_of_item, list_rivals
from capgame.views.playback.cases.story import build_case, build_diagram
from capgame.views.replica_pair import ExchangeOutcome
from capgame.views.wording.values import format_value
from tests.support.item_examples import case_of, diagram_of, first_case, item_of, items_of, text_of
from tests.support.ledger_cases import case_level
from tests.support.sampling import soak_except

pytestmark = pytest.mark.slow

MAIN_LEVELS = [level.id for level in load_all_levels() if level.campaign == MAIN_CAMPAIGN]
VARIED_LEVELS = ("sold-out", "two-out-of-three", "one-cart-two-phones", "the-like-button", "payday")
OWN_LEVEL = """
capgame: 1
id: mine
cluster:
  regions:
    us: {nodes: n1 n2, clients: 10/s}
    eu: {nodes: n3, clients: 10/s}
strategies: {%s: {}}
workload: %s
duration: 6s
faults:
  - {at: 1s, for: 4s, cut: us | eu}
score: {uptime: 99%%}
"""
LOCK_LEVEL = """
capgame: 1
id: mine
cluster:
  regions:
    dc: {nodes: n1 n2 n3 r1, clients: 6/s}
  resource: [r1]
strategies: {raft: {ttl: 8s}}
workload: {kind: lock, work: 100%, locks: 2, hold: 300ms}
deadline: 5s
duration: 10s
faults:
  - {at: 2s, for: 4s, crash: r1}
score: {uptime: 20%}
"""


@cache
def reference_result(name):
    level = find_level(name)
    play = next(play for play in level.plays if play.name == "reference")
    return RunChoices.of_play(resolve_play(level, play)).run(level).result


def rivals_of(level, result):
    offers = tuple(offer.name for offer in level.offers)
    return [option.source for option in finish(list_rivals(ScoredRun(level, result), offers))]


@cache
def rival_case(name):
    level = find_level(name)
    result = reference_result(name)
    return build_case(ScoredRun(level, result), rivals_of(level, result)[0])


def assert_nothing_is_clipped(steps):
    for step in steps:
        for picture in (*step.animation.frames, step.animation.end):
            page = draw_case((80, 24), CasePage(step, picture, 1, len(steps), (("↵", "Next"),)), RenderState()).text()
            assert page.count("…") == page.count(tr("tutorial.waiting")), page
            assert "Next" in page.splitlines()[-3] + page.splitlines()[-2], page


def test_winner_of_sold_out_sees_seat_301_sold_and_then_their_own_refusal():
    level, result = find_level("sold-out"), reference_result("sold-out")
    steps = rival_case("sold-out")
    theirs, yours = steps[:4], steps[4:]
    oversold = len(run_level(level, strategy="crdt").result.by_kind["oversold"])
    assert all(step.heading.startswith("If you had chosen crdt") for step in theirs)
    assert "seat 300 of 300" in theirs[1].sentence
    assert "seat 301 of 300" in theirs[2].sentence
    assert [box.number for box in theirs[3].animation.end.replicas.values()] == [oversold, oversold]
    assert [step.heading for step in yours[1:3]] == [
        step.heading.replace("If you had chosen crdt", "Your run, with raft") for step in theirs[1:3]
    ]
    assert yours[-1].animation.end.exchanges["n3"].outcome is ExchangeOutcome.REFUSED
    assert f"0 wrong answers, {result.uptime.offered - result.uptime.in_time} failed requests" in yours[-1].sentence


def test_drum_kit_leaves_one_replica_and_returns_to_both():
    level = find_level("one-cart-two-phones")
    steps = first_case(level, run_level(level, strategy="siblings").result)
    holders = [sum(box.highlighted for box in step.animation.end.replicas.values()) for step in steps]
    assert holders == [2, 1, 1, 2]
    assert "the drum kit is back in the cart, although Dad had removed it" in steps[-1].sentence


@pytest.mark.soak
def test_winner_sees_the_post_overtake_the_list_and_causal_hold_it_back():
    steps = rival_case("not-for-the-boss")
    theirs, yours = steps[:5], steps[5:]
    assert [link.cut for link in theirs[0].animation.end.links] == [False, True]
    assert "new post, old list" in theirs[3].sentence
    assert "the boss is still on it" in theirs[4].sentence
    assert "does not show the change yet" in yours[2].sentence
    assert "old post, old list" in yours[3].sentence


@pytest.mark.parametrize("seed", ["BOSS", "MANGO", "KIWI", "PEAR"])
def test_leak_is_told_through_one_authors_list_and_post_on_any_night(seed):
    run = run_level(find_level("not-for-the-boss"), strategy="eventual", seed=seed)
    case = example_of_item(run, observed_account(run).main_item).case
    assert case.kind is AnomalyKind.LEAK
    assert is_overtaken_list(case)
    change, post, read = case.ops
    assert read.value[0] == post.value
    assert read.value[1] < change.value


def test_loser_sees_only_their_own_run():
    level = find_level("two-out-of-three")
    result = run_level(level, strategy="majority").result
    assert not result.won
    assert rivals_of(level, result) == []


def test_locked_offer_is_not_shown():
    level, result = find_level("one-cart-two-phones"), reference_result("one-cart-two-phones")
    rivals = finish(list_rivals(ScoredRun(level, result), ("raft", result.offer)))
    assert [option.title for option in rivals] == ["If you had chosen raft"]


def test_run_that_cost_nothing_and_has_no_rival_has_no_case():
    level = load_text(OWN_LEVEL % ("crdt", "{kind: counter, keys: 1, add: 100%}"), "mine.yaml")
    result = run_level(level).result
    assert not items_of(level, result)
    assert not rivals_of(level, result)


def test_a_pool_of_free_wrong_answers_has_an_example():
    text = OWN_LEVEL % ("crdt", "{kind: register, keys: 1}")
    free = "prices: {stale-read: 0, new-old-inversion: 0, lost-write: 0}"
    level = load_text(text.replace("uptime: 99%", f"uptime: 99%, {free}"), "mine.yaml")
    result = run_level(level).result
    (pool,) = items_of(level, result)
    assert (pool.basis, pool.cost) == (Basis.POOLED, 0)
    assert "out of date" in build_case(ScoredRun(level, result), pool)[-1].sentence
    assert "out of date" in build_diagram(ScoredRun(level, result), pool).conclusion


@pytest.mark.soak
def test_job_that_ended_at_the_resource_asks_a_lock_server_for_the_lock():
    level = load_text(LOCK_LEVEL, "mine.yaml")
    run = run_level(level)
    assert example_of_item(run, item_of(run, None)).case.focus.asked == "r1"
    steps = first_case(level, run.result)
    assert re.search(r"asks n\d for lock", text_of(steps))
    assert "r1 went down" in text_of(steps)
    assert "passed on to r1" not in text_of(steps)
    assert "r1" not in steps[-1].animation.end.replicas


def test_run_that_was_left_early_is_told_up_to_where_it_stopped():
    level = find_level("sold-out")
    steps = first_case(level, run_level(level, strategy="raft", until_us=9_000_000).result)
    assert "refused" in text_of(steps)
    assert max(step.heading for step in steps) < "Your run, with raft · 0:09"


@pytest.mark.parametrize(
    ("strategy", "workload", "expected"),
    [
        ("crdt", "{kind: register, keys: 2}", "out of date"),
        ("crdt", "{kind: register, keys: fresh}", "record #"),
        ("crdt", "{kind: counter, keys: 1, add: 50%, read: 50%}", "the count of k0"),
        ("crdt", "{kind: tickets, seats: 50, reserve: 100%}", "seat 51 of 50"),
        ("crdt", "{kind: bank, accounts: 1, opening: 300, withdraw: 100%}", "account k0 was $"),
        ("raft", "{kind: cart, carts: 2, add: 60%, view: 40%}", "an item"),
        ("raft", "{kind: feed, users: 2, read: 20%, post: 60%, set-acl: 20%}", "something private"),
        ("raft", "{kind: register, keys: 1, read: 20%, cas: 80%}", "refused"),
    ],
)
def test_level_without_nouns_gets_plain_ones(strategy, workload, expected):
    level = load_text(OWN_LEVEL % (strategy, workload), "mine.yaml")
    steps = first_case(level, run_level(level).result)
    assert expected in text_of(steps)
    assert "EU's n3" in text_of(steps)
    assert_nothing_is_clipped(steps)


def test_own_levels_nouns_are_used_as_written():
    nouns = "debrief: {nouns: {places: {eu: Paris}, people: {read: '[b]Zoe{0}'}, things: {write: the menu}}}"
    level = load_text(OWN_LEVEL % ("crdt", "{kind: register, keys: 1, read: 50%, write: 50%}") + nouns, "mine.yaml")
    text = text_of(first_case(level, run_level(level).result))
    assert "[b]Zoe{0} asks" in text
    assert "Paris's n3" in text
    level = load_text(level.source.replace("Paris", "the dunes"), "mine.yaml")
    assert "the dunes' n3" in text_of(first_case(level, run_level(level).result))
    assert "for the menu." in text


@pytest.mark.parametrize("name", soak_except(MAIN_LEVELS, *VARIED_LEVELS))
def test_every_main_level_shows_a_winner_another_choice(name):
    steps = rival_case(name)
    assert steps[-1].heading.startswith("Your run")
    assert_nothing_is_clipped(steps)


@pytest.mark.soak
@pytest.mark.parametrize("language", ["en", "zh_CN"])
@pytest.mark.parametrize("name", MAIN_LEVELS)
def test_every_case_of_every_play_fits_the_smallest_screen(name, language):
    level = find_level(name)
    with using_language(language):
        for play in level.plays[:5]:
            choices = RunChoices.of_play(resolve_play(level, play))
            result = replace(choices, offer=choices.offer or level.offers[0].name).run(level).result
            rivals = rivals_of(level, result) if play.name == "reference" else []
            for source in (*items_of(level, result), *rivals):
                assert_nothing_is_clipped(build_case(ScoredRun(level, result), source))


def test_map_dates_a_post_and_a_friends_list_instead_of_numbering_them():
    service = run_level(find_level("not-for-the-boss"), strategy="causal").service
    post, change = ([op for op in service.judge.history.operations if op.f == f][40] for f in ("post", "set-acl"))
    assert format_value(service, (post.value, None)) == f"post from 0:{post.at // 1_000_000:02d}"
    assert format_value(service, (None, change.value)) == f"list from 0:{change.at // 1_000_000:02d}"
    assert format_value(service, (0, None)) == "no data"


def test_a_case_long_after_the_page_does_not_repeat_its_forecast():
    level = find_level("overbooked")
    result = run_level(level, strategy="crdt", moves=["30s freeze n3"]).result
    opening = first_case(level, result)[0].sentence
    assert level.faults[0].say.strip() not in opening
    assert "is cut" in opening


def test_a_write_that_a_failover_discards_is_told_in_the_levels_nouns():
    level = load_text(load_template("failover", "failover"))
    result = run_level(level, strategy="async", moves=["page 1 + 0s promote db2"]).result
    last = first_case(level, result)[-1].sentence
    assert re.match(r"A customer had a confirmation for order #\d+, but no replica has kept", last), last


@pytest.mark.soak
def test_each_items_example_is_from_its_own_region_and_time():
    run = run_level(find_level("closing-night"), strategy="escrow", seed="FEST")
    items = account_of(run).items
    requests = [example_of_item(run, item).case.focus for item in items]
    assert [op.group for op in requests] == ["north", "south", "south"]
    assert 4_000_000 <= requests[0].at < 20_000_000
    assert all(op.id in item.explanation.operations for op, item in zip(requests, items, strict=True))


@cache
def refunded_night():
    run = run_level(find_level("volunteers-wanted"), strategy="crdt", seed="SEAT", moves=["39s refund 160"])
    return run, account_of(run).items


@pytest.mark.soak
def test_a_refund_is_told_as_the_players_move_after_the_sale_that_it_takes_back():
    run, (refunds, *_) = refunded_night()
    sale, refund = example_of_item(run, refunds).case.ops
    assert (sale.f, sale.value) == ("reserve", refund.value)
    steps = case_of(run, refunds)
    diagram = diagram_of(run, refunds)
    assert steps[-1].sentence.startswith("You refunded this ticket.")
    assert "cancel" not in text_of([*steps[:-1], *diagram.steps])
    assert diagram.steps[-1].participants == ("you", "n1")
    assert_nothing_is_clipped(steps)


def test_a_ticket_without_a_seat_is_one_that_was_not_refunded():
    run, (_, unseated, *_) = refunded_night()
    sale = example_of_item(run, unseated).case.focus
    assert sale.id in unseated.operations
    assert sale.id not in run.service.judge.ticket_refunds.values()
    assert "a ticket but no seat" in case_of(run, unseated)[-1].sentence


def test_a_write_that_a_replace_wiped_is_lost_to_the_players_move():
    text = OWN_LEVEL % ("crdt", "{kind: register, keys: fresh}") + "moves: {allow: [replace]}"
    level = load_text(text.replace("duration: 6s", "duration: 16s").replace("for: 4s", "for: 14s"))
    run = run_level(level, moves=["4s replace n3"])
    item = item_of(run, "lost-write")
    for steps in (case_of(run, item), diagram_of(run, item).steps):
        assert tr("story.wipe", move="replace n3", node="n3") in text_of(steps)
        assert not re.search("crash|went down", text_of(steps))


def test_every_kind_of_anomaly_has_a_conclusion_of_its_own():
    run = run_level(load_text(OWN_LEVEL % ("crdt", "{kind: register, keys: 1}")))
    case = example_of_item(run, item_of(run, "stale-read")).case
    wording = wording_for(run.service, case)
    kinds = [*AnomalyKind, "a-users-own-kind"]
    conclusions = {wording.conclusion(replace(case.anomaly, kind=kind, sentence=None)) for kind in kinds}
    assert len(conclusions) == len(kinds)


def test_an_item_of_any_product_is_shown_with_that_products_requests():
    run = run_level(find_level("opening-night"), strategy="cart=raft,seats=crdt,wallet=raft")
    for product, noun in (("cart", "cart"), ("seats", "seat")):
        item = observed_account(run).of_product(product).main_item
        assert noun in text_of(case_of(run, item))
        assert noun in text_of(diagram_of(run, item).steps)


@pytest.mark.parametrize(("nodes", "words"), [((), "is back in the cart"), (("n1", "n2", "n3"), "no replica has kept")])
def test_a_lost_removal_is_said_to_be_back_only_if_its_item_is(nodes, words):
    run = run_level(case_level("wipe-cart"), moves=[f"20s replace {node}" for node in nodes])
    case = example_of_item(run, item_of(run, "resurrected-item")).case
    assert words in wording_for(run.service, case).conclusion(case.anomaly)

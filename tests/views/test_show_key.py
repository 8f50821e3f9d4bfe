"""A level with `show`: replicas display their data, budgets are counts, and only the listed details are drawn."""

import re
from dataclasses import replace
from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.i18n import tr, using_language
from capgame.levels.catalogue import find_level
from capgame.levels.level import MAIN_CAMPAIGN, Hazards
from capgame.levels.loader import load_text
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.sim.moves.parser import parse_immediate_move
from capgame.sim.stepped import run_stepped
from capgame.views.copy_picture import Mark
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.stores.pictures import with_stores
from capgame.views.shift.view import ReplicaStatus
from tests.support.golden import check_golden_with_messages

PRICES = Path(__file__).with_name("prices.yaml").read_text(encoding="utf-8")
SHOW = "show: {values: [price]}"
LEVELS = Path(__file__).parents[2] / "levels"
MAIN_IDS = sorted(path.stem for path in (LEVELS / MAIN_CAMPAIGN).glob("*.yaml"))
SECOND = 1_000_000


def prices(*replacements):
    text = PRICES
    for old, new in zip(replacements[::2], replacements[1::2], strict=True):
        assert old in text
        text = text.replace(old, new)
    return load_text(text, "prices.yaml")


def run(level, offer, seconds, move=""):
    session = Session(configure_run(level, offer=offer), kernel="stepped", watched=True)
    if move:
        run_stepped(session.advance(3 * SECOND))
        assert session.operator.submit(parse_immediate_move(move)).accepted
    run_stepped(session.advance(int(seconds * SECOND)))
    return session


def run_reference_design(level, seconds):
    play = next(play for play in level.plays if play.name == "reference")
    config = configure_run(level, offer=play.strategy, knobs=dict(play.knobs))
    session = Session(config, kernel="stepped", watched=True)
    run_stepped(session.advance(seconds * SECOND))
    return session


def screen(session, size=(120, 40)):
    return draw_shift(size, build_shift_view(session), RenderState(reduced_motion=True)).text()


def statuses(session):
    return {node.name: node.status for node in build_shift_view(session).nodes}


def nodes_behind(session):
    return [copy.node for copy in build_shift_view(session).copies if copy.number(Mark.MISSING)]


def test_show_key_changes_neither_the_hash_nor_the_run():
    with_key, without = prices(), prices(SHOW, "")
    assert with_key.hash == without.hash
    watched, plain = run(with_key, "eventual", 0), run(without, "eventual", 8)
    for second in range(1, 9):
        run_stepped(watched.advance(second * SECOND))
        build_shift_view(watched)
    assert watched.judge.history.operations == plain.judge.history.operations
    assert watched.timeline.events == plain.timeline.events


def test_an_unknown_detail_is_refused_and_a_value_that_fits_no_workload_is_reported():
    with pytest.raises(BadInput, match=r"show\.details.*terms"):
        prices(SHOW, "show: {details: [term]}")
    assert [warning.thing for warning in prices("[price]", "[price, likes]").warnings] == ["show.values[1]"]
    assert prices().warnings == ()


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("detail", "pattern"),
    [
        ("terms", r"\bterm 1\b"),
        ("log", r"#\d+"),
        ("knobs", "elections wait at least 1s"),
        ("attention", "ATTENTION"),
        ("load", r"answering +\d+/s|\$\d+ +\d+/s"),
        ("pager", "PAGER"),
        ("score", "score so far"),
    ],
)
def test_a_detail_is_drawn_only_if_the_level_lists_it(detail, pattern):
    knob = "leader: n1}", "leader: n1, election-timeout: 1s}"
    listed = prices(SHOW, f"show: {{details: [{detail}], values: [price]}}", *knob)
    assert re.search(pattern, screen(run(listed, "strong", 1.5)))
    assert not re.search(pattern, screen(run(prices(*knob), "strong", 1.5)))


def test_on_call_keeps_its_panels_for_the_details_and_lists_only_tunable_knobs_in_words():
    session = run(find_level("one-bad-port"), "raft", 1)
    assert not any(word in screen(session) for word in ("PAGER", "KNOBS"))
    view = replace(build_shift_view(session), shows_everything=True)
    detailed = draw_shift((120, 40), view, RenderState()).text()
    assert all(word in detailed for word in ("PAGER", "pre-vote", "any node can force an election"))
    assert "election-timeout" not in detailed


def test_load_shows_the_request_rate_on_a_small_screen():
    assert "⌂ 92/s" in screen(run(find_level("stampede"), "pb-async", 1), (80, 24))


def test_a_level_without_the_key_shows_all_but_terms_and_logs_until_asked():
    session = run(prices(SHOW, ""), "strong", 1.5)
    text = screen(session)
    assert all(word in text for word in ("ATTENTION", "PAGER", "KIWI", "so far"))
    assert not any(word in text for word in ("$", "t1", "#", "committed", "KNOBS"))
    view = with_stores(replace(build_shift_view(session), shows_everything=True), session)
    detailed = draw_shift((120, 40), view, RenderState()).text()
    assert all(word in detailed for word in ("t1", "#", "committed"))


def test_attention_appears_once_a_move_is_unaffordable():
    assert "ATTENTION" in screen(run(prices(), "strong", 4, "reads n3 stale"))


def test_replicas_show_their_own_copy_and_whether_it_is_the_newest():
    session = run(prices(), "eventual", 6)
    view, text = build_shift_view(session), screen(session, (80, 24))
    outdated, newest = "○ " + tr("copies.outdated"), "● " + tr("copies.newest")
    for name, label in (("n1", outdated), ("n2", outdated), ("n3", newest)):
        price = f"${100 + session.cluster.machines[name].node.copy_of('k0')}"
        assert view.copy_at(name).values[0] == price
        assert re.search(rf"{re.escape(price)} +{label}", text)
    assert any(re.search(r"saw \$\d+, which was out of date", line.text) for line in view.log)


def test_connected_replicas_are_not_marked_as_differing():
    assert nodes_behind(run(prices(), "strong", 1.9)) == []


def test_only_the_replica_that_lost_its_leader_is_marked_and_it_refuses():
    session = run(prices(), "strong", 6)
    shown = statuses(session)
    assert nodes_behind(session) == ["n3"]
    assert (shown["n1"], shown["n3"]) == (ReplicaStatus.ANSWERING, ReplicaStatus.REFUSING)
    assert all("refusing" in screen(session, size) for size in ((80, 24), (120, 40)))


def test_stale_reads_change_a_refusing_replica_into_a_stale_one():
    assert statuses(run(prices(), "strong", 6, "reads n3 stale"))["n3"] is ReplicaStatus.STALE


def test_of_many_keys_those_written_during_the_partition_are_marked():
    assert nodes_behind(run(prices("keys: 1", "keys: 200"), "strong", 6)) == ["n3"]


def test_map_banner_and_timeline_agree_on_who_is_cut_off():
    text = screen(run(prices("keys: 1", "keys: 200"), "eventual", 2.5))
    assert all(words in text for words in ("EU  cut off", "EU is cut off from US"))
    lines = text.splitlines()
    timeline_row = next(index for index, line in enumerate(lines) if line.startswith(" EU  ▂"))
    assert "cut off" in lines[timeline_row - 1]


@pytest.mark.parametrize(
    ("workload", "pattern"),
    [
        ("register, keys: fresh, reads: 20%", r"\d+ writes"),
        ("counter, keys: 1, add: 50%, read: 50%", r"count \d+"),
        ("cart, carts: 1, add: 100%", r"\d+ items(, \w+)+"),
        ("tickets, seats: 90, reserve: 100%", r"\d+ seats left"),
        ("bank, accounts: 1, opening: 900, sums: 1..2, withdraw: 100%", r"\$\d+"),
        ("feed, users: 1, read: 20%, post: 40%, set-acl: 40%", r"2 of 2 up to date, post 0:\d+, friends 0:\d+"),
    ],
)
def test_every_kind_of_data_has_a_format(workload, pattern):
    level = prices("register, keys: 1, reads: 70%", workload, SHOW, "show: {}")
    copy = build_shift_view(run(level, "strong", 1.9)).copy_at("n1")
    names = [name for part in copy.parts for name in part.names]
    assert re.fullmatch(pattern, ", ".join([copy.values[0], *names]))


def test_the_uptime_budget_can_be_recomputed():
    session = run(prices(), "strong", 6)
    offered = sum(map(len, session.service.arrivals.values()))
    missed, allowed = session.judge.meters.totals().missed, offered * 40 // 100
    assert missed > 0
    view = build_shift_view(session)
    text = draw_shift((200, 40), replace(view, shows_everything=True), RenderState()).text()
    assert f"{missed} FAILED REQUESTS" in text
    assert f"max {allowed}" in text
    assert f"{allowed} is 40% of {offered} requests" in text


def test_stale_reads_are_counted_where_each_costs_one():
    session = run(prices(), "eventual", 6)
    assert re.search(rf"\b{len(session.judge.charges)} STALE READS", screen(session, (200, 24)))


def test_priced_answers_are_added_up():
    level = prices("40%}", "10%, prices: {stale-read: 3, new-old-inversion: 2}}")
    session = run(replace(level, hazards=Hazards(loses=True)), "eventual", 4)
    usage = build_shift_view(session).truth.usage
    terms, total = usage.working.split(" = ")
    assert sum(int(term.split()[0]) * int(term.split()[-1]) for term in terms.split(" + ")) == int(total) > 0
    assert usage.texts[0].startswith(f"{total} of ")


def test_a_contract_is_shown_in_place_of_an_allowance():
    tickets = "register, keys: 1, reads: 70%", "tickets, seats: 80, reserve: 100%"
    level = prices(*tickets, "40%}", "40%, contracts: [no-oversell]}", SHOW, "show: {}")
    assert "no oversell: kept" in screen(run(level, "eventual", 1))
    broken = run(level, "eventual", 9)
    assert "promise broken: no oversell" in screen(broken, (200, 40))
    assert "no oversell: broken" in screen(broken, (80, 24))


@pytest.mark.parametrize("show", [SHOW, ""])
def test_a_level_without_moves_has_no_move_bar(show):
    level = prices("moves: {budget: 1, refill: 1m, allow: [reads, freeze], from: page}\n", "", SHOW, show)
    lines = screen(run(level, "strong", 1), (80, 24)).splitlines()
    assert "──0:10─" in lines[-3]  # the timeline's axis, above the command row and the footer
    assert "type a move" not in lines[-2]


@pytest.mark.parametrize("language", ["en", "zh_CN"])
@pytest.mark.parametrize("name", MAIN_IDS)
@pytest.mark.slow
def test_a_main_level_shows_data_and_whole_budgets_on_the_smallest_screen(name, language):
    level = find_level(name)
    with using_language(language):
        session = run_reference_design(level, 2) if level.placement else run(level, level.offers[0].name, 9)
        seen, text = build_shift_view(session), screen(session, (80, 24))
    assert seen.copies
    for copy in seen.copies:
        wordings = copy.values if level.placement or len(seen.nodes) > 3 else copy.values[:1]  # small chips abbreviate
        assert any(wording in text for wording in wordings)
    for budget in (seen.uptime, seen.truth):
        assert any(wording in text for wording in budget.usage.label.status)
        assert budget.name.lower() in text
        assert not re.search(r"\d\.\d", budget.usage.texts[0])


@pytest.mark.parametrize("name", [name for name in MAIN_IDS if find_level(name).placement])
def test_the_smallest_screen_names_every_machine_of_a_design_that_has_them_all_in_one_region(name):
    level = find_level(name)
    session = run(level, level.offers[0].name, 1)
    text = screen(session, (80, 24))
    assert all(re.search(rf"[♙♛] {node}\b", text) for node in statuses(session))


def test_simple_screen_matches_its_golden():
    golden = Path(__file__).parents[1] / "golden/draw/simple_shift.txt"
    check_golden_with_messages(golden, lambda: screen(run(prices(), "strong", 6), (80, 24)) + "\n")

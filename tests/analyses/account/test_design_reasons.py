"""The account names the flaws of a design. The oracle checks each of these reasons against a watched replay."""

from __future__ import annotations

import pytest

from capgame.analyses.account import reasons
from capgame.levels.catalogue import find_level
from capgame.views.account.items import describe_omitted, leading_items
from tests.analyses.account.reading import checked_views, items_of
from tests.oracle.accounts import adds_up
from tests.oracle.debriefs import check_account
from tests.support.design_levels import row_of_towns, two_halls

pytestmark = pytest.mark.slow

THREE_COPIES = "is: quorum, n: 3, r: 2, w: 2, sloppy: off, timeout: 300ms"


@pytest.mark.parametrize(
    ("strategy", "faults", "deadline", "legs"),
    [
        (
            "is: raft, leader: n3",
            "",
            "250ms",
            "The leader was in FAR, 160 ms from HOME. A majority needed NEAR, 150 ms from FAR.",
        ),
        ("is: raft, leader: n3, reads: lease", "", "150ms", "The leader was in FAR, 160 ms from HOME."),
        ("is: raft, leader: n1", "{at: 1s, crash: near}", "150ms", "A majority needed FAR, 160 ms from HOME."),
        ("is: majority", "{at: 1s, crash: near}", "250ms", "A majority needed FAR, 160 ms from HOME."),
        ("is: majority", "{at: 1s, slow: near, factor: 1000}", "150ms", "A majority needed FAR, 160 ms from HOME."),
        ("is: primary-backup, primary: n3", "", "150ms", "The primary was in FAR, 160 ms from HOME."),
        (
            "is: primary-backup, primary: n1, replication: sync",
            "",
            "150ms",
            "A write needed a replica in FAR, 160 ms from HOME.",
        ),
        ("is: quorum, n: 3, r: 3, w: 1", "", "150ms", "A read needed a replica in FAR, 160 ms from HOME."),
    ],
)
def test_late_answers_are_traced_across_the_regions(strategy, faults, deadline, legs):
    main, *_ = checked_views(row_of_towns(strategy, faults, deadline))
    assert main.why.startswith(f"{legs} Late answers typically took")


def test_a_chain_is_not_said_to_need_a_majority():
    main, *_ = checked_views(row_of_towns("is: chain", "", "150ms"))
    assert "By distance alone" in main.why
    assert "majority" not in main.why


def test_distance_is_not_blamed_where_a_slow_link_took_most_of_the_time():
    main, *_ = checked_views(row_of_towns("is: primary-backup, primary: n2", "{at: 1s, link: n1 <-> n2, delay: 150ms}"))
    assert isinstance(main.item.reason, reasons.BadLink)
    assert main.item.explanation.second is None


@pytest.mark.parametrize("fault", ["crash: west", "cut: east | west"])
def test_copies_that_share_a_lost_region_are_named(fault):
    main, *_ = checked_views(two_halls(THREE_COPIES, f"{{at: 1s, {fault}}}"))
    assert main.why.startswith("These keys had 2 of their 3 copies in WEST, and a ")


def test_copies_are_not_blamed_if_no_other_place_would_have_made_a_quorum():
    main, *_ = checked_views(two_halls(THREE_COPIES.replace("r: 2, w: 2", "r: 3, w: 3"), "{at: 1s, cut: east | west}"))
    assert "copies in WEST" not in main.text


def test_copies_lost_in_different_regions_are_not_said_to_share_one():
    views = checked_views(two_halls(THREE_COPIES, "{at: 1s, crash: n2 n3}"))
    assert not any(isinstance(view.item.reason, reasons.CopiesTogether) for view in views)


@pytest.mark.parametrize("strategy", ["is: majority", "is: raft, leader: n1", "is: quorum, n: 4, r: 3, w: 3"])
def test_a_quorum_that_needs_a_slow_machine_is_named(strategy):
    main, *_ = checked_views(two_halls(strategy, "{at: 1s, slow: west, factor: 1000}"))
    assert main.cause == "WEST slow at 0:01"
    assert main.why.endswith("healthy, but a quorum of 3 needed a slow replica (n3 or n4).")


@pytest.mark.soak
def test_an_item_with_two_reasons_counts_both():
    main, *_ = checked_views(find_level("storm-warning"), strategy="r3-w3", seed="OAK", knobs={"place": "3-1-1"})
    assert main.why.startswith("For 66 of them: The requests went to n1, n2 and n3")
    assert "For 40 of them: n4 and n5 were healthy" in main.why


def test_the_promotion_that_nobody_made_is_played():
    level = row_of_towns("is: primary-backup, primary: n2", "{at: 9s, crash: near}", duration="22s", uptime="99%")
    main, *_ = checked_views(level, check=check_account)
    assert main.failover.startswith("Nobody promoted a backup. A “promote n1” at 0:12 would have saved ")


def test_a_promotion_that_saves_little_is_not_advised():
    main, *_ = checked_views(row_of_towns("is: primary-backup, primary: n2", "{at: 3s, crash: near}", uptime="99%"))
    assert main.failover == "Nobody promoted a backup."


@pytest.mark.parametrize(
    ("fault", "moves"), [("{at: 2s, for: 2s, crash: near}", ()), ("{at: 2s, crash: near}", ("7s promote n1",))]
)
def test_a_brief_outage_or_a_late_promotion_is_no_missing_promotion(fault, moves):
    views = checked_views(row_of_towns("is: primary-backup, primary: n2", fault), *moves)
    assert not any(isinstance(view.item.failover, reasons.NoPromotion) for view in views)


def test_a_run_that_stopped_during_a_brief_outage_is_no_missing_promotion():
    level = row_of_towns("is: primary-backup, primary: n2", "{at: 2s, for: 2s, crash: near}")
    [main] = items_of(level, until_us=3_900_000)
    assert main.item.failover is None


@pytest.mark.soak
def test_requests_that_met_no_leader_do_not_hide_the_distant_one():
    main, *_ = checked_views(find_level("rolling-blackouts"), strategy="raft", seed="S803", knobs={"place": "2-0-2-1"})
    assert main.why.startswith("The leader was in BAY, 100 ms from CAPE. A majority needed GLEN, 60 ms from BAY.")


@pytest.mark.soak
def test_one_promotion_wins_a_lost_design():
    knobs = {"place": "1-2-1-1", "primary": "mesa"}
    level = find_level("rolling-blackouts")
    main, *_ = checked_views(level, check=check_account, strategy="primary-backup", seed="FIR", knobs=knobs)
    assert main.failover.endswith("at 0:28 would have won the shift.")


@pytest.mark.soak
def test_the_items_left_out_do_not_outweigh_the_first_unexplained():
    views = checked_views(find_level("rolling-blackouts"), strategy="raft", knobs={"place": "2-1-0-2", "leader": "bay"})
    shown = leading_items(views)
    assert sum(view.item.count for view in views[len(shown) :]) < views[0].item.count
    rest = sum(view.item.count for view in views[3:])
    assert rest > views[0].item.count
    assert describe_omitted(views, views[:3]).startswith(f"5 smaller items add up to {rest} failed requests, ")


def check_sums(account, night, report):
    report.add("sums", "", adds_up(account, night))


@pytest.mark.soak
def test_a_refund_is_filed_under_its_buyer():
    moves = "7s promote n3", "21s reconcile all replay", "24s refund 40"
    views = checked_views(find_level("closing-night"), *moves, check=check_sums, seed="NETE5")
    assert [view.item.regions[0] for view in views if view.item.kind == "refund"] == ["north"]

"""The quorum strategy: coordination, hinted handoff, repair, conflicts and tombstones."""

from __future__ import annotations

from statistics import median

import pytest

from capgame.i18n import tr
from capgame.sim.requests import Ok, Refused, Unsure
from capgame.strategies.knob import FailureMode
from capgame.strategies.quorum import Quorum
from capgame.strategies.quorum.conflict import why_cannot_reconcile
from capgame.strategies.quorum.messages import BucketExchange
from capgame.values.sequential import CAS, Bank, Cart, Counter, Feed, Lock, Register, SequentialSpec, Tickets
from tests.support.harness import MS, Lab, S
from tests.support.quotes import QuotableText, quote

HALL = {"n1": "left", "n2": "left", "n3": "left", "n4": "right", "n5": "right"}
LEFT, RIGHT = "n1 n2 n3", "n4 n5"


def lab(**knobs: str) -> Lab:
    """Return n1 and n2 in us, 2 ms apart, and n3 in eu, 80 ms away. All three replicate every key."""
    return Lab("quorum", **{"sloppy": "off", **knobs})


def hall(**knobs: str) -> Lab:
    """Return three home replicas on the left and two fallback nodes on the right, 20 ms apart."""
    return Lab("quorum", nodes=HALL, between_us=20 * MS, prefer=("n1", "n2", "n3"), **knobs)


def held(cluster: Lab, node: str, key: str = "k0") -> list[object]:
    """Return a replica's values of a key."""
    return [version.value for version in cluster.node(node).store.cell(key).versions]


# ── whom it asks, and for how many it waits


def test_a_write_waits_for_w_replicas_and_reaches_all() -> None:
    cluster = lab()
    asked = cluster.write("n1", 7)
    cluster.advance(10 * MS)
    assert asked.reply == Ok(7, "n1")
    cluster.advance(100 * MS)
    assert [held(cluster, node) for node in ("n1", "n2", "n3")] == [[7], [7], [7]]


@pytest.mark.parametrize(("w", "least", "most"), [("1", 2, 5), ("2", 4, 8), ("3", 75, 100)])
def test_write_latency_is_that_of_the_slowest_of_w_replicas(w: str, least: int, most: int) -> None:
    cluster = lab(w=w)
    asked = cluster.write("n1", 7)
    cluster.advance(1 * S)
    assert least * MS <= asked.replied - asked.at <= most * MS


def test_w_is_capped_at_the_number_of_replicas() -> None:
    cluster = lab(n="2", w="9", r="9")
    asked = cluster.write("n1", 7)
    cluster.advance(1 * S)
    assert asked.reply == Ok(7, "n1")
    assert sum(bool(held(cluster, node)) for node in ("n1", "n2", "n3")) == 2


def test_without_a_quorum_a_read_fails_and_a_write_is_indeterminate() -> None:
    """A replica that stored the write keeps it, so it may still take effect."""
    cluster = lab(timeout="300ms")
    cluster.cut("n1", "n2 n3")
    read, write = cluster.read("n1"), cluster.write("n1", 7)
    cluster.advance(1 * S)
    assert isinstance(read.reply, Refused)
    assert isinstance(write.reply, Unsure)
    cluster.heal("n1", "n2 n3")
    cluster.advance(15 * S)
    assert held(cluster, "n3") == [7]


def test_a_write_takes_one_round_trip_with_lww_and_two_with_siblings() -> None:
    taken = {}
    for conflict in ("lww", "siblings"):
        cluster = lab(conflict=conflict)
        asked = cluster.write("n3", 7)
        cluster.advance(1 * S)
        taken[conflict] = asked.replied - asked.at
    assert 70 * MS < taken["lww"] < 100 * MS
    assert 140 * MS < taken["siblings"] < 200 * MS


def test_a_retry_stores_the_same_version_again() -> None:
    """The retry neither undoes a later write nor creates a sibling."""
    for conflict in ("lww", "siblings"):
        cluster = lab(timeout="300ms", conflict=conflict)
        cluster.advance(1 * S)
        cluster.cut("n1", "n2 n3")
        first = cluster.write("n1", 7, identity=9)
        cluster.advance(1 * S)
        assert isinstance(first.reply, Unsure if conflict == "lww" else Refused)
        cluster.heal("n1", "n2 n3")
        between = cluster.write("n2", 8)
        cluster.advance(1 * S)
        again = cluster.write("n1", 7, identity=9)
        cluster.advance(1 * S)
        assert (between.reply, again.reply) == (Ok(8, "n2"), Ok(7, "n1"))
        assert held(cluster, "n3") == ([8] if conflict == "lww" else [7])


def test_cas_is_refused() -> None:
    cluster = lab()
    asked = cluster.update("n1", CAS, (0, 1))
    cluster.advance(1 * S)
    assert isinstance(asked.reply, Refused)


def test_only_the_lock_workload_is_refused() -> None:
    assert quote("strategies.quorum-no-lock") in QuotableText(Quorum.refuses(Lock()))
    assert not any(Quorum.refuses(thing) for thing in (Register(), Counter(), Cart(), Bank(), Tickets(), Feed()))


def test_concurrent_adds_lose_an_update() -> None:
    """A counter in a register: both read the same sum."""
    cluster = Lab("quorum", sequential=Counter(), sloppy="off")
    cluster.update("n1", "add", 5)
    cluster.update("n2", "add", 7)
    cluster.advance(1 * S)
    seen = cluster.query("n1", "read")
    cluster.advance(1 * S)
    assert isinstance(seen.reply, Ok)
    assert seen.reply.value in (5, 7)


def test_a_transfer_reads_and_writes_both_accounts() -> None:
    cluster = Lab("quorum", sequential=Bank(opening=10), sloppy="off")
    moved, refused = cluster.update("n1", "transfer", ("k1", 4)), cluster.update("n2", "withdraw", 11, key="k2")
    cluster.advance(1 * S)
    seen = [cluster.query("n3", "balance", key) for key in ("k0", "k1", "k2")]
    cluster.advance(1 * S)
    assert (moved.reply, refused.reply) == (Ok(("k1", 4), "n1"), Ok(11, "n2", "insufficient"))
    assert [one.reply for one in seen] == [Ok(6, "n3"), Ok(14, "n3"), Ok(10, "n3")]


def test_a_feed_is_two_registers_and_is_read_in_one_round_trip() -> None:
    cluster = Lab("quorum", sequential=Feed(), sloppy="off")
    for f, number in (("set-acl", 1), ("post", 2)):
        cluster.update("n1", f, number, key="u3")
    cluster.advance(1 * S)
    seen = cluster.query("n3", "read", key="u3")
    cluster.advance(1 * S)
    assert seen.reply == Ok((2, 1), "n3")
    assert 70 * MS < seen.replied - seen.at < 100 * MS


def test_stale_reads_can_be_enabled_on_an_isolated_node() -> None:
    cluster = lab()
    cluster.cut("n3", "n1 n2")
    cluster.cluster.machines["n3"].reads = "stale"
    cluster.write("n1", 7)
    cluster.advance(1 * S)
    seen = cluster.read("n3")
    cluster.advance(100 * MS)
    assert seen.reply == Ok(0, "n3")


# ── strangers and hints


def test_fallback_nodes_store_hints_and_hand_them_off_after_the_heal() -> None:
    cluster = hall()
    cluster.cut(LEFT, RIGHT)
    cluster.advance(1 * S)
    asked = cluster.write("n4", 7)
    cluster.advance(100 * MS)
    assert asked.reply == Ok(7, "n4")
    assert set(cluster.node("n4").handoff.hints) | set(cluster.node("n5").handoff.hints) == {("n1", "k0"), ("n2", "k0")}
    assert cluster.node("n4").view().notes == (
        tr("strategies.keys", count=0),
        tr("strategies.quorum-hints-for", hints=tr("strategies.quorum-hints", count=1), homes="n1"),
    )
    cluster.heal(LEFT, RIGHT)
    cluster.advance(10 * S)
    assert not cluster.node("n4").handoff.hints
    assert not cluster.node("n5").handoff.hints
    assert held(cluster, "n1") == held(cluster, "n2") == [7]
    assert cluster.cluster.reached["hint-delivered"] == 2


def test_a_strict_quorum_fails_on_the_side_without_replicas() -> None:
    cluster = hall(sloppy="off", timeout="300ms")
    cluster.cut(LEFT, RIGHT)
    cluster.advance(1 * S)
    read, write = cluster.read("n4"), cluster.write("n4", 7)
    cluster.advance(1 * S)
    assert isinstance(read.reply, Refused)
    assert isinstance(write.reply, Unsure)


def hinted():
    """Return a cluster whose home replicas are cut off, with hints for a write of 7 on the fallback nodes."""
    cluster = hall()
    cluster.cut(LEFT, RIGHT)
    cluster.advance(1 * S)
    cluster.write("n4", 7)
    cluster.advance(100 * MS)
    return cluster


def test_reads_see_a_hint_only_while_the_home_replicas_are_unreachable() -> None:
    cluster = hinted()
    during = cluster.read("n5")
    cluster.advance(100 * MS)
    cluster.heal(LEFT, RIGHT)
    cluster.advance(1 * S)
    after = cluster.read("n5")
    cluster.advance(100 * MS)
    assert (during.reply, after.reply) == (Ok(7, "n5"), Ok(0, "n5"))


def test_an_unacknowledged_handoff_is_retried() -> None:
    cluster = hall(handoff_every="2s")
    cluster.cut(LEFT, RIGHT)
    cluster.advance(1 * S)
    cluster.write("n4", 7)
    cluster.advance(100 * MS)
    cluster.heal(LEFT, RIGHT)
    cluster.advance(700 * MS)  # they are well again
    cluster.disturb(loss_ppm=1_000_000)
    cluster.advance(250 * MS)  # and this hand-off is lost
    assert cluster.node("n4").handoff.hints
    cluster.cluster.network.calm(_between_nodes(cluster), {"loss_ppm": 1_000_000})
    cluster.advance(3 * S)
    assert not cluster.node("n4").handoff.hints
    assert held(cluster, "n1") == [7]


def test_hints_survive_a_power_cut_and_not_a_wipe() -> None:
    for fate, kept in (("lose", 1), ("wipe", 0)):
        cluster = hinted()
        cluster.crash("n5", fate)
        cluster.boot("n5")
        cluster.advance(10 * MS)
        assert len(cluster.node("n5").handoff.hints) == kept


# ── repair


def test_read_repair_updates_stale_replicas_only_when_enabled() -> None:
    for switch, after in (("on", [7]), ("off", [])):
        cluster = lab(read_repair=switch, w="1", anti_entropy_every="off")
        cluster.cut("n3", "n1 n2")
        cluster.write("n1", 7)
        cluster.advance(100 * MS)
        cluster.heal("n3", "n1 n2")
        seen = cluster.read("n2")
        cluster.advance(1 * S)
        assert seen.reply == Ok(7, "n2")
        assert held(cluster, "n3") == after
        assert held(cluster, "n1") == [7]


def test_read_repair_skips_a_full_disk_until_there_is_room() -> None:
    cluster = lab(w="1", anti_entropy_every="off")
    cluster.cluster.machines["n2"].set_disk_full(True)
    cluster.write("n1", 7)
    for full, after in ((True, []), (False, [7])):
        cluster.cluster.machines["n2"].set_disk_full(full)
        seen = cluster.read("n2")
        cluster.advance(1 * S)
        assert seen.reply == Ok(7, "n2")
        assert held(cluster, "n2") == after


def test_anti_entropy_exchanges_only_differing_buckets() -> None:
    cluster = lab(read_repair="off", anti_entropy_every="5s")
    for number in range(1, 101):
        cluster.write("n1", number, key=f"k{number}")
    cluster.advance(1 * S)
    cluster.cut("n3", "n1 n2")
    cluster.write("n1", 200, key="k7")
    cluster.write("n2", 201, key="k300")
    cluster.advance(1 * S)
    cluster.heal("n3", "n1 n2")
    swapped = []
    for link in cluster.cluster.network.links.values():
        link.watcher = lambda flight: swapped.append(flight[-1]) if type(flight[-1]) is BucketExchange else None
    cluster.advance(4 * S)
    assert (held(cluster, "n3", "k7"), held(cluster, "n3", "k300")) == ([200], [201])
    assert 2 <= len({key for swap in swapped for key, _ in swap.cells}) < 10


def test_with_anti_entropy_off_only_the_repair_move_syncs_replicas() -> None:
    cluster = lab(read_repair="off", anti_entropy_every="off")
    cluster.cut("n3", "n1 n2")
    cluster.write("n1", 7)
    cluster.advance(100 * MS)
    cluster.heal("n3", "n1 n2")
    cluster.advance(60 * S)
    assert held(cluster, "n3") == []
    assert cluster.operate("repair", "n3") is None
    cluster.advance(1 * S)
    assert held(cluster, "n3") == [7]


def test_repair_of_either_the_hint_holder_or_the_home_delivers_hints() -> None:
    for node in ("n5", "n2"):
        cluster = hinted()
        cluster.heal(LEFT, RIGHT)
        cluster.advance(1 * S)
        assert held(cluster, "n2") == []
        assert cluster.operate("repair", node) is None
        cluster.advance(200 * MS)
        assert held(cluster, "n2") == [7]


def test_a_wiped_replica_is_filled_again() -> None:
    cluster = lab()
    for number in range(1, 31):
        cluster.write("n1", number, key=f"k{number}")
    cluster.advance(1 * S)
    cluster.crash("n2", "wipe")
    cluster.boot("n2")
    cluster.advance(15 * S)
    assert [held(cluster, "n2", f"k{number}") for number in range(1, 31)] == [[number] for number in range(1, 31)]


def test_wiping_replicas_one_by_one_loses_data_unless_each_is_repaired() -> None:
    """A known limitation: the strategy claims no model with these knobs."""
    for repairs, left in ((False, []), (True, [7])):
        cluster = lab(read_repair="off", anti_entropy_every="off")
        cluster.write("n1", 7)
        cluster.advance(1 * S)
        for node in ("n1", "n2", "n3"):
            cluster.crash(node, "wipe")
            cluster.boot(node)
            cluster.advance(2 * S)
            if repairs:
                cluster.operate("repair", node)
            cluster.advance(2 * S)
        assert [held(cluster, node) for node in ("n1", "n2", "n3")] == [left] * 3
        assert not Quorum.model(cluster.cluster.knobs)


# ── conflicts


def split(conflict: str, **knobs: str) -> Lab:
    """Return a cluster in which both sides of a healed partition have written."""
    cluster = lab(conflict=conflict, r="1", w="1", **knobs)
    cluster.cut("n3", "n1 n2")
    cluster.write("n1", 7)
    cluster.advance(500 * MS)
    cluster.write("n3", 8)
    cluster.advance(500 * MS)
    cluster.heal("n3", "n1 n2")
    cluster.advance(12 * S)
    return cluster


def test_lww_keeps_the_later_write_and_siblings_keep_both() -> None:
    assert held(split("lww"), "n1") == [8]
    assert sorted(map(str, held(split("siblings"), "n1"))) == ["7", "8"]


def test_all_replicas_return_the_same_sibling_of_a_register() -> None:
    cluster = split("siblings")
    seen = [cluster.read(node) for node in ("n1", "n2", "n3")]
    cluster.advance(1 * S)
    assert len({one.reply.value for one in seen if isinstance(one.reply, Ok)}) == 1
    assert cluster.node("n2").view().notes == (
        tr("strategies.keys", count=1),
        tr("strategies.quorum-with-siblings", count=1),
    )


def test_a_later_write_replaces_both_siblings() -> None:
    cluster = split("siblings")
    cluster.write("n2", 9)
    cluster.advance(1 * S)
    assert [held(cluster, node) for node in ("n1", "n2", "n3")] == [[9], [9], [9]]


def test_reconcile_lww_keeps_the_latest_sibling() -> None:
    cluster = split("siblings")
    assert cluster.operate("reconcile", "k0", "lww") is None
    cluster.advance(1 * S)
    assert [held(cluster, node) for node in ("n1", "n2", "n3")] == [[8], [8], [8]]


@pytest.mark.parametrize(
    ("conflict", "way", "key", "why"),
    [
        ("siblings", "merge", "all", tr("strategies.quorum-no-union", name="register")),
        ("lww", "replay", "all", tr("strategies.quorum-no-replay", ways="lww")),
        ("lww", "lww", "all", tr("strategies.quorum-clocks-agree")),
        ("lww", "lww", "k9", tr("strategies.quorum-no-replica-of", key="k9")),
    ],
)
def test_an_impossible_reconcile_is_refused_with_a_reason(conflict: str, way: str, key: str, why: str) -> None:
    assert split(conflict).operate("reconcile", key, way) == why


def test_reconcile_is_refused_while_the_conflicting_replicas_are_partitioned() -> None:
    cluster = lab(conflict="siblings", r="1", w="1")
    cluster.cut("n3", "n1 n2")
    cluster.write("n1", 7)
    cluster.write("n3", 8)
    cluster.advance(1 * S)
    assert QuotableText(cluster.operate("reconcile", "all", "lww")).startswith(quote("strategies.quorum-settled"))
    cluster.heal("n3", "n1 n2")
    cluster.advance(1 * S)
    assert cluster.operate("reconcile", "all", "lww") is None


@pytest.mark.parametrize("conflict", ["lww", "siblings"])
@pytest.mark.parametrize("sequential", [Register(), Cart()])
def test_refusing_reconcile_replay_lists_the_methods_that_work(conflict: str, sequential: SequentialSpec) -> None:
    work = [way for way in ("lww", "merge") if not why_cannot_reconcile(way, sequential, conflict)]
    ways = {("lww",): "lww", ("lww", "merge"): tr("strategies.quorum-lww-or-merge")}[tuple(work)]
    assert why_cannot_reconcile("replay", sequential, conflict) == tr("strategies.quorum-no-replay", ways=ways)


def test_siblings_mode_is_unaffected_by_a_clock_jump() -> None:
    """The same jump freezes a key under lww."""
    cluster = lab(conflict="siblings")
    cluster.cluster.machines["n2"].clock.jump(45 * S)
    for value, node in enumerate(("n2", "n1", "n3"), 1):
        cluster.write(node, value)
        cluster.advance(1 * S)
    assert held(cluster, "n1") == [3]


# ── tombstones


def test_a_replica_away_longer_than_the_tombstone_grace_resurrects_the_item() -> None:
    for away_s, after in ((3, ()), (8, (1,))):
        cluster = Lab("quorum", sequential=Cart(), sloppy="off", grace="5s", read_repair="off", timeout="500ms")
        cluster.update("n1", "add", 1)
        cluster.advance(1 * S)
        cluster.cut("n3", "n1 n2")
        cluster.update("n1", "remove", 1)
        cluster.advance(away_s * S)
        cluster.heal("n3", "n1 n2")
        cluster.operate("repair", "n3")
        cluster.advance(1 * S)
        seen = cluster.query("n1", "view")
        cluster.advance(1 * S)
        assert seen.reply == Ok(after, "n1")
        assert bool(cluster.cluster.reached["tombstone-resurrected"]) == bool(after)


def test_an_expired_tombstone_is_not_replicated() -> None:
    """Otherwise replicas would pass it back and forth for ever."""
    cluster = Lab("quorum", sequential=Cart(), sloppy="off", grace="2s", anti_entropy_every="1s")
    cluster.update("n1", "add", 1)
    cluster.advance(1 * S)
    cluster.update("n1", "remove", 1)
    cluster.advance(10 * S)
    assert [held(cluster, node) for node in ("n1", "n2", "n3")] == [[], [], []]


# ── what it says of itself


@pytest.mark.sampled
@pytest.mark.parametrize("nodes", [{"n1": "us", "n2": "us", "n3": "eu"}, HALL], ids=("three", "five on a ring"))
@pytest.mark.parametrize(("r", "w"), [("1", "1"), ("2", "2"), ("3", "1"), ("1", "3")])
@pytest.mark.parametrize("conflict", ["lww", "siblings"])
def test_forecast_latency_matches_measured_latency(nodes: dict[str, str], r: str, w: str, conflict: str) -> None:
    """The means over keys differ by at most a tenth, or 2 ms."""
    cluster = Lab("quorum", nodes=nodes, between_us=40 * MS, r=r, w=w, conflict=conflict, jitter_ppm=0)
    geography = cluster.cluster.geography
    for node, region in nodes.items():
        for f in ("write", "read"):
            asked = []
            for number in range(16):
                asked.append(
                    cluster.write(node, 1, f"k{number}", identity=len(cluster.asked) + 1)
                    if f == "write"
                    else cluster.read(node, f"k{number}")
                )
                cluster.advance(200 * MS)
            taken = [one.replied - one.at - geography.client_rtt_us[region, region] for one in asked]
            assert all(isinstance(one.reply, Ok) for one in asked)
            predicted_us = Quorum.asked(geography, cluster.cluster.knobs, node, f).total_us
            assert predicted_us == pytest.approx(sum(taken) / len(taken), rel=0.1, abs=2 * MS), (node, f, median(taken))


@pytest.mark.parametrize(
    ("knobs", "side", "f", "sin"),
    [
        ({"r": "2", "w": "2", "sloppy": "off"}, ("n1", "n2"), "read", FailureMode.NONE),
        ({"r": "2", "w": "2", "sloppy": "off"}, ("n3",), "read", FailureMode.UNANSWERED),
        ({"r": "1", "w": "1", "sloppy": "off"}, ("n3",), "read", FailureMode.WRONG),
        ({"r": "1", "w": "1", "sloppy": "off"}, ("n3",), "write", FailureMode.WRONG),
        ({"r": "1", "w": "3", "sloppy": "off"}, ("n3",), "read", FailureMode.NONE),
        ({"r": "1", "w": "3", "sloppy": "off"}, ("n1", "n2"), "write", FailureMode.UNANSWERED),
    ],
)
def test_partition_outcome_for_each_side(knobs: dict[str, str], side: tuple[str], f: str, sin: FailureMode) -> None:
    cluster = lab(**knobs)
    assert Quorum.when_cut(cluster.cluster.geography, cluster.cluster.knobs, side, f) is sin


def test_a_sloppy_quorum_is_forecast_to_answer_wrongly_instead_of_failing() -> None:
    for switch, sin in (("on", FailureMode.WRONG), ("off", FailureMode.UNANSWERED)):
        cluster = hall(sloppy=switch)
        assert Quorum.when_cut(cluster.cluster.geography, cluster.cluster.knobs, ("n4", "n5"), "write") is sin


def test_eventual_consistency_is_claimed_only_with_timely_repair() -> None:
    for knobs, claim in (
        ({}, "eventual"),
        ({"r": "3", "w": "3", "sloppy": "off"}, "eventual"),
        ({"read_repair": "off"}, "eventual"),
        ({"read_repair": "off", "anti_entropy_every": "off"}, ""),
        ({"handoff_every": "60s"}, ""),
    ):
        assert Quorum.model(hall(**knobs).cluster.knobs) == claim


def _between_nodes(cluster: Lab) -> list[tuple[str, str]]:
    return [pair for pair in cluster.cluster.network.links if not any(name.startswith("c:") for name in pair)]

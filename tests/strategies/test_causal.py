"""The causal+ strategy: dependencies, moving sessions, clock skew and failing key owners."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

import pytest

from capgame.i18n import tr
from capgame.sim.requests import Ok, Read, Refused, Unsure, Write
from capgame.values.sequential import Cart, Counter, Feed, Lock
from tests.support.harness import MS, Lab, PendingRequest, S
from tests.support.quotes import QuotableText, quote

ISLANDS = {"n1": "us", "n2": "eu", "n3": "ap"}
# Every region has one node for the lists of friends and one for the posts.
SHARDED_NODES = {"ua": "us", "up": "us", "ea": "eu", "ep": "eu", "aa": "ap", "ap1": "ap"}
SHARDS = {"acl": ("ua", "ea", "aa"), "posts": ("up", "ep", "ap1")}


def feeds(**more: Any) -> Lab:
    return Lab("causal", nodes=SHARDED_NODES, shards=SHARDS, sequential=Feed(), **more)


@dataclass
class Client:
    """A client session, which sends the context of each reply with its next request."""

    lab: Lab
    context: Any = None
    requests: list[PendingRequest] = field(default_factory=list)

    def write(self, node: str, value: int, key: str = "k0", f: str = "write", identity: int = 0) -> Any:
        return self._ask(node, Write(key, value, identity or 1_000 + value, f, self.context))

    def read(self, node: str, key: str = "k0") -> Any:
        return self._ask(node, Read(key, 5_000 + len(self.lab.asked), "read", self.context))

    def _ask(self, node: str, request: Read | Write) -> Any:
        """Send a request and wait half a second. Return the value, or the reply if it isn't `Ok`."""
        asked = self.lab._ask(node, request, "")
        self.requests.append(asked)
        self.lab.advance(500 * MS)
        if not isinstance(asked.reply, Ok):
            return asked.reply
        self.context = asked.reply.context
        return asked.reply.value


def slow_lists(lab: Lab) -> None:
    """Delay the replication of access lists from us to ap by five seconds."""
    lab.cluster.network.impair([("ua", "aa")], {"delay_us": 5 * S})


# ── regions


def test_a_partitioned_region_keeps_serving() -> None:
    lab = Lab("causal", nodes=ISLANDS)
    lab.cut("n1", "n2 n3")
    alice = Client(lab)
    assert alice.write("n1", 1) == 1
    assert alice.read("n1") == 1
    assert Client(lab).read("n2") == 0
    lab.heal("n1", "n2 n3")
    lab.advance(1 * S)
    assert Client(lab).read("n2") == 1


def test_concurrent_writes_converge_to_one_winner() -> None:
    lab = Lab("causal", nodes=ISLANDS)
    lab.cut("n1", "n2", "n3")
    for n, node in enumerate(ISLANDS, 1):
        Client(lab).write(node, n)
    lab.heal("n1", "n2", "n3")
    lab.advance(2 * S)
    assert [Client(lab).read(node) for node in ISLANDS] == [3, 3, 3]
    assert lab.cluster.reached["concurrent-write-dropped"] > 0


def test_a_write_supersedes_what_its_session_read_despite_clock_skew() -> None:
    """n2's clock is 250 ms behind."""
    lab = Lab("causal", nodes=ISLANDS)
    lab.cluster.machines["n2"].clock.jump(-250 * MS)
    Client(lab).write("n1", 1)
    bob = Client(lab)
    assert bob.read("n2") == 1
    assert bob.write("n2", 2) == 2
    lab.advance(1 * S)
    assert [Client(lab).read(node) for node in ISLANDS] == [2, 2, 2]


def test_any_node_of_a_region_forwards_to_the_key_owner() -> None:
    lab = feeds()
    alice = Client(lab)
    alice.write("up", 1, "u0", "set-acl")
    alice.write("ua", 2, "u0", "post")
    lab.advance(1 * S)
    assert [Client(lab).read(node, "u0") for node in SHARDED_NODES] == [(2, 1)] * 6
    assert lab.node("ua").store.stored("posts.u0").value is None
    assert lab.node("up").store.stored("posts.u0").value == 2


def test_keys_of_a_crashed_owner_are_unavailable_in_its_region() -> None:
    lab = feeds()
    lab.crash("ep")
    asked, lost = lab.update("ea", "set-acl", 1, "u0"), lab.query("ea", "read", "u0")
    lab.advance(1 * S)
    assert isinstance(asked.reply, Ok)
    assert lost.reply == Refused("an owner of the key in eu is out of reach")


# ── causes and effects


def test_a_write_is_hidden_until_its_dependency_arrives() -> None:
    """Alice unfriends her boss, then posts. The list travels slowly to ap: there the post is not shown before it."""
    lab = feeds()
    slow_lists(lab)
    alice = Client(lab)
    alice.write("ua", 1, "u0", "set-acl")
    alice.write("up", 2, "u0", "post")
    lab.advance(1 * S)
    assert Client(lab).read("ep", "u0") == (2, 1)
    assert Client(lab).read("ap1", "u0") == (0, 0)
    assert tr("strategies.causal-pending", count=1) in lab.node("ap1").view().notes
    assert lab.cluster.reached["held-back"] > 0
    lab.advance(5 * S)
    assert Client(lab).read("ap1", "u0") == (2, 1)


def test_a_read_creates_a_dependency() -> None:
    lab = feeds()
    slow_lists(lab)
    Client(lab).write("ua", 1, "u0", "set-acl")
    bob = Client(lab)
    assert bob.read("up", "u0") == (0, 1)
    bob.write("up", 2, "u0", "post")
    lab.advance(1 * S)
    assert Client(lab).read("ap1", "u0") == (0, 0)
    lab.advance(5 * S)
    assert Client(lab).read("ap1", "u0") == (2, 1)


def test_an_update_depends_on_the_version_it_modifies() -> None:
    """Bob adds to a cart that has Alice's item, so ap must wait for her item's dependencies too."""
    lab = Lab("causal", nodes={"n1": "us", "n2": "us", "n3": "ap"}, sequential=Cart())
    owned = {lab.node("n3").placement.owner_in(key, "us"): key for key in ("k0", "k4")}
    lab.cut("n1", "n3")
    alice, bob = Client(lab), Client(lab)
    alice.write("n1", 1, owned["n1"], "add")
    alice.write("n1", 2, owned["n2"], "add")
    bob.write("n2", 3, owned["n2"], "add")
    looks = [lab.query("n3", "view", owned["n2"])]
    lab.advance(500 * MS)
    lab.heal("n1", "n3")
    lab.advance(2 * S)
    looks += [lab.query("n3", "view", key) for key in owned.values()]
    lab.advance(500 * MS)
    assert [asked.reply.value for asked in looks if isinstance(asked.reply, Ok)] == [(), (1,), (2, 3)]


def test_reading_a_concurrent_winner_keeps_the_earlier_dependencies_of_the_session() -> None:
    """Bob's post overwrites Alice's and she reads it. Her next write must still wait for her access list."""
    lab = Lab("causal", nodes=SHARDED_NODES, shards=SHARDS)
    slow_lists(lab)
    alice = Client(lab)
    alice.write("ua", 1, "acl.u0")
    alice.write("up", 2, "posts.u0")
    Client(lab).write("ep", 3, "posts.u0")
    assert alice.read("up", "posts.u0") == 3
    alice.write("up", 4, "posts.u1")
    lab.advance(500 * MS)
    assert [Client(lab).read("ap1", key) for key in ("posts.u0", "posts.u1")] == [3, 0]
    lab.advance(5 * S)
    assert [Client(lab).read("ap1", key) for key in ("acl.u0", "posts.u0", "posts.u1")] == [1, 3, 4]


@pytest.mark.parametrize("fate", ["keep", "lose"])
def test_pending_writes_survive_a_crash(fate: str) -> None:
    lab = feeds()
    slow_lists(lab)
    alice = Client(lab)
    alice.write("ua", 1, "u0", "set-acl")
    alice.write("up", 2, "u0", "post")
    lab.advance(1 * S)
    lab.crash("ap1", fate)
    lab.boot("ap1")
    assert Client(lab).read("ap1", "u0") == (0, 0)
    lab.advance(7 * S)
    assert Client(lab).read("ap1", "u0") == (2, 1)


def test_an_overwritten_dependency_counts_as_satisfied() -> None:
    """The post depends on access list 1, and the later list 3 depends on the post."""
    lab = feeds()
    alice = Client(lab)
    lab.cut("up", "ap1")
    alice.write("ua", 1, "u0", "set-acl")
    alice.write("up", 2, "u0", "post")
    alice.write("ua", 3, "u0", "set-acl")
    lab.advance(1 * S)
    assert Client(lab).read("ap1", "u0") == (0, 1)  # 3 waits for the post, and the post is on its way
    lab.heal("up", "ap1")
    lab.advance(1 * S)
    assert Client(lab).read("ap1", "u0") == (2, 3)


def test_a_restarted_sender_resends_every_version() -> None:
    """It has forgotten its peers' positions. Other writes depend on each version, so none may be skipped."""
    lab = feeds()
    lab.cut("ua", "aa")
    alice = Client(lab)
    for n in (1, 3, 5):
        alice.write("ua", n, "u0", "set-acl")
        alice.write("up", n + 1, "u0", "post")
    lab.crash("ua")
    lab.boot("ua")
    lab.heal("ua", "aa")
    lab.advance(2 * S)
    assert Client(lab).read("ap1", "u0") == (6, 5)
    assert lab.cluster.reached["whole-state-sent"] == 0


# ── get transactions


FRONT = {"ul": "us", "up": "us", "el": "eu", "em": "eu", "ep": "eu", "eq": "eu", "ef": "eu"}  # ef owns nothing
HALVES = {"acl": ("ul", "el", "em"), "posts": ("up", "ep", "eq")}


def read_while(lab: Lab, user: str, happens: Callable[[], None]) -> Any:
    """Return a feed read that fetches the access list 200 ms after the post, calling `happens` in between."""
    lists = lab.node("ef").placement.owner_in(f"acl.{user}", "eu")
    lab.cluster.network.impair([("ef", lists)], {"delay_us": 200 * MS})
    reader = lab.query("ef", "read", user)
    lab.advance(20 * MS)
    happens()
    lab.advance(1 * S)
    assert isinstance(reader.reply, Ok)
    return reader.reply.value


def write(lab: Lab, *writes: tuple[str, int, str]) -> None:
    """Make the writes in order, from one client in eu."""
    alice = Client(lab)
    for f, value, user in writes:
        asked = lab._ask("ep", Write(user, value, 1_000 + value, f, alice.context), "")
        lab.advance(15 * MS)
        assert isinstance(asked.reply, Ok)
        alice.context = asked.reply.context


@pytest.mark.parametrize("user", ["u0", "u1", "u2", "u3"])  # whose lists and posts lie on different nodes of eu
@pytest.mark.parametrize(("together", "seen"), [("off", (1, 3)), ("on", (2, 3))])
def test_get_transactions_read_two_keys_from_one_snapshot(together: str, seen: tuple[int, int], user: str) -> None:
    """Lloyd et al. 2011, on COPS-GT: Alice removes a private post, then opens her access list. A reader must not get
    the old post with the new list.
    """
    lab = Lab("causal", nodes=FRONT, shards=HALVES, sequential=Feed(), get_transactions=together)
    write(lab, ("post", 1, user))
    assert read_while(lab, user, lambda: write(lab, ("post", 2, user), ("set-acl", 3, user))) == seen
    assert lab.cluster.reached["second-round"] == (together == "on")


def test_get_transactions_follow_transitive_dependencies() -> None:
    """Alice writes to another key between removing her post and opening her list."""
    lab = Lab("causal", nodes=FRONT, shards=HALVES, sequential=Feed(), get_transactions="on")
    write(lab, ("post", 1, "u0"))
    seen = read_while(lab, "u0", lambda: write(lab, ("post", 2, "u0"), ("post", 4, "u9"), ("set-acl", 3, "u0")))
    assert seen == (2, 3)


def test_an_uncontended_get_transaction_takes_one_round() -> None:
    lab = Lab("causal", nodes=FRONT, shards=HALVES, sequential=Feed(), get_transactions="on")
    write(lab, ("post", 1, "u0"), ("set-acl", 2, "u0"))
    assert read_while(lab, "u0", lambda: None) == (1, 2)
    assert lab.cluster.reached["second-round"] == 0


def test_get_transactions_can_be_enabled_during_a_run() -> None:
    """Earlier writes name only their nearest dependencies, which is enough here."""
    lab = Lab("causal", nodes=FRONT, shards=HALVES, sequential=Feed())
    write(lab, ("post", 1, "u0"))
    lab.tune("get-transactions", "on")
    assert read_while(lab, "u0", lambda: write(lab, ("post", 2, "u0"), ("set-acl", 3, "u0"))) == (2, 3)


def test_a_node_that_is_in_no_shard_is_a_gateway() -> None:
    def gateways(**more: Any) -> set[str]:
        lab = Lab("causal", nodes=FRONT, **more)
        lab.advance(1 * MS)
        return {name for name in FRONT if lab.node(name).view().role == "gateway"}

    assert gateways(shards=HALVES, sequential=Feed()) == {"ef"}
    assert not gateways(shards={"acl": HALVES["acl"]}, sequential=Feed())
    assert not gateways(shards=HALVES)


# ── sessions


def test_a_moved_session_waits_for_its_dependencies() -> None:
    lab = Lab("causal", nodes=ISLANDS, dependency_wait="400ms")
    alice = Client(lab)
    lab.cluster.network.impair([("n1", "n3")], {"delay_us": 200 * MS})
    alice.context = None
    asked = lab._ask("n1", Write("k0", 1, 1), "")
    lab.advance(10 * MS)
    assert isinstance(asked.reply, Ok)
    alice.context = asked.reply.context
    assert alice.read("n3") == 1
    waited = alice.requests[-1].replied - alice.requests[-1].at
    assert 200 * MS < waited < 400 * MS
    assert Client(lab).read("n3") == 1


def test_a_moved_session_is_refused_if_its_dependencies_do_not_arrive() -> None:
    lab = Lab("causal", nodes=ISLANDS)
    lab.cut("n1", "n3")
    alice = Client(lab)
    alice.write("n1", 1)
    refusal = alice.read("n3")
    assert isinstance(refusal, Refused)
    assert refusal.why == "ap has not heard yet what its customer had seen in us"
    assert lab.cluster.reached["session-refused"] == 1
    assert isinstance(alice.write("n3", 2), Refused)
    assert alice.read("n1") == 1


def test_without_dependency_wait_a_moved_session_misses_its_own_write() -> None:
    lab = Lab("causal", nodes=ISLANDS, dependency_wait="off")
    lab.cut("n1", "n3")
    alice = Client(lab)
    alice.write("n1", 1)
    assert alice.read("n3") == 0
    assert lab.strategy.model(lab.cluster.knobs) == "eventual"


def test_a_moved_session_no_longer_depends_on_its_old_region_once_caught_up() -> None:
    lab = Lab("causal", nodes=ISLANDS)
    alice = Client(lab)
    alice.write("n1", 1)
    assert alice.read("n3") == 1
    lab.cut("n1", "n2", "n3")
    assert alice.write("n3", 2) == 2
    assert alice.read("n3") == 2


def test_a_retried_write_is_stored_once() -> None:
    """Even if the retry goes to another node of the region, and another write came in between."""
    lab = feeds()
    alice = Client(lab)
    alice.write("ua", 1, "u0", "set-acl", identity=7)
    Client(lab).write("ua", 2, "u0", "set-acl")
    assert alice.write("up", 1, "u0", "set-acl", identity=7) == 1
    assert Client(lab).read("ua", "u0") == (0, 2)


def test_a_retry_returns_the_context_of_the_original_write() -> None:
    lab = Lab("causal", nodes=ISLANDS)
    lab.cut("n1", "n3")
    alice = Client(lab)
    alice.write("n1", 1, identity=7)
    alice.context = None
    alice.write("n1", 1, identity=7)
    assert isinstance(alice.read("n3"), Refused)


# ── clocks


def test_a_node_with_a_clock_far_ahead_refuses_writes_but_serves_reads() -> None:
    lab = Lab("causal", nodes=ISLANDS)
    lab.advance(1 * S)
    lab.cluster.machines["n2"].clock.jump(45 * S)
    refusal = Client(lab).write("n2", 1)
    assert refusal == Refused("the clock of n2 is ahead of all others")
    assert Client(lab).write("n1", 2) == 2
    lab.advance(1 * S)
    assert [Client(lab).read(node) for node in ISLANDS] == [2, 2, 2]  # what it may not write, it may read
    assert lab.node("n2").view().notes[-1] == tr("strategies.causal-clock-ahead")
    lab.cluster.machines["n2"].clock.reset_wall_clock()
    assert Client(lab).write("n2", 3) == 3
    lab.advance(1 * S)
    assert [Client(lab).read(node) for node in ISLANDS] == [3, 3, 3]
    assert lab.cluster.reached["clock-refused"] == 1


def test_a_node_with_a_clock_far_behind_still_accepts_writes() -> None:
    lab = Lab("causal", nodes=ISLANDS)
    lab.advance(1 * S)
    lab.cluster.machines["n2"].clock.jump(-45 * S)
    assert Client(lab).write("n1", 1) == 1
    lab.advance(1 * S)
    bob = Client(lab)
    assert bob.read("n2") == 1
    assert bob.write("n2", 2) == 2
    lab.advance(1 * S)
    assert [Client(lab).read(node) for node in ISLANDS] == [2, 2, 2]


def test_a_pause_is_not_mistaken_for_clock_skew() -> None:
    """Replies that waited for seconds say nothing about the time."""
    lab = Lab("causal", nodes=ISLANDS)
    lab.advance(1 * S)
    lab.pause("n2")
    lab.advance(5 * S)
    lab.resume("n2")
    assert Client(lab).write("n2", 1) == 1
    assert lab.cluster.reached["clock-refused"] == 0


def test_a_fast_drifting_clock_is_detected() -> None:
    lab = Lab("causal", nodes=ISLANDS)
    lab.cluster.machines["n3"].clock.drift(50_000)
    assert Client(lab).write("n3", 1) == 1
    lab.advance(12 * S)
    assert isinstance(Client(lab).write("n3", 2), Refused)


def test_a_write_with_a_future_timestamp_is_held_until_that_time() -> None:
    """n2 was isolated and could not detect its skew, so it accepted the write."""
    lab = Lab("causal", nodes=ISLANDS)
    lab.cut("n2", "n1 n3")
    lab.crash("n2")
    lab.boot("n2")
    lab.cluster.machines["n2"].clock.jump(5 * S)
    assert Client(lab).write("n2", 1) == 1
    lab.heal("n2", "n1 n3")
    lab.advance(2 * S)
    assert Client(lab).read("n1") == 0
    assert Client(lab).write("n1", 2) == 2
    lab.advance(8 * S)
    assert [Client(lab).read(node) for node in ISLANDS] == [1, 1, 1]


# ── disks, objects


def test_a_wiped_node_recovers_from_other_regions() -> None:
    lab = feeds()
    alice = Client(lab)
    alice.write("ua", 1, "u0", "set-acl")
    alice.write("up", 2, "u0", "post")
    lab.advance(1 * S)
    lab.crash("up", "wipe")
    lab.boot("up")
    lab.advance(1 * S)
    assert Client(lab).read("up", "u0") == (2, 1)
    assert lab.node("up").log.lacks == ()
    alice.write("up", 3, "u0", "post")
    lab.advance(1 * S)
    assert [Client(lab).read(node, "u0") for node in SHARDED_NODES] == [(3, 1)] * 6


def lose_power(lab: Lab, node: str) -> None:
    """Crash and restart a node whose disk has been ignoring syncs."""
    lab.crash(node, "lose")
    lab.cluster.machines[node].set_disk_lies(False)
    lab.boot(node)


def test_repair_restores_writes_lost_by_a_lying_disk() -> None:
    """The other regions believe that it has them, so they would never resend them."""
    lab = feeds()
    lab.cluster.machines["ap1"].set_disk_lies(True)
    alice = Client(lab)
    alice.write("ua", 1, "u0", "set-acl")
    alice.write("up", 2, "u0", "post")
    alice.write("up", 3, "u0", "post")
    lose_power(lab, "ap1")
    lab.advance(3 * S)
    assert Client(lab).read("ap1", "u0") == (0, 1)
    assert lab.operate("repair", "ap1") is None
    lab.advance(1 * S)
    assert Client(lab).read("ap1", "u0") == (3, 1)
    assert lab.node("ap1").store.versions == 2


def test_a_node_that_lost_its_own_writes_recovers_them_and_replicates_new_ones() -> None:
    lab = Lab("causal", nodes=ISLANDS)
    lab.cluster.machines["n1"].set_disk_lies(True)
    alice = Client(lab)
    alice.write("n1", 1)
    alice.write("n1", 2, "k1")
    lose_power(lab, "n1")
    assert Client(lab).write("n1", 3, "k2") == 3
    lab.advance(2 * S)
    for node in ISLANDS:
        assert [Client(lab).read(node, key) for key in ("k0", "k1", "k2")] == [1, 2, 3]


@pytest.mark.parametrize("fate", ["lose", "wipe"])
def test_a_node_forwards_its_own_recovered_writes_to_peers_that_missed_them(fate: str) -> None:
    """Only n2 has n3's write, and nodes don't forward the writes of others."""
    lab = Lab("causal", nodes=ISLANDS)
    lab.cut("n1", "n3")
    lab.cluster.machines["n3"].set_disk_lies(True)
    Client(lab).write("n3", 1)
    lab.crash("n3", fate)
    lab.cluster.machines["n3"].set_disk_lies(False)
    lab.boot("n3")
    lab.advance(1 * S)
    lab.heal("n1", "n3")
    lab.advance(2 * S)
    assert [Client(lab).read(node) for node in ISLANDS] == [1, 1, 1]
    assert [lab.node(node).store.versions for node in ISLANDS] == [1, 1, 1]  # each counts once, however many tell it


def test_concurrent_counter_updates_converge_to_one_value() -> None:
    lab = Lab("causal", nodes=ISLANDS, sequential=Counter())
    lab.update("n1", "add", 1)
    lab.update("n3", "add", 2)
    lab.advance(2 * S)
    asked = [lab.query(node, "read") for node in ISLANDS]
    lab.advance(100 * MS)
    assert len({each.reply.value for each in asked if isinstance(each.reply, Ok)}) == 1
    assert lab.strategy.claim(lab.cluster.knobs, Counter()) == "convergent"


def test_cas_and_locks_are_refused() -> None:
    lab = Lab("causal", nodes=ISLANDS)
    asked = lab.update("n1", "cas", (0, 1))
    lab.advance(100 * MS)
    assert isinstance(asked.reply, Refused)
    assert quote("strategies.causal-no-lock") in QuotableText(lab.strategy.refuses(Lock()))


# ── a full disk


def test_an_owner_with_a_full_disk_stores_nothing_and_catches_up_later() -> None:
    lab = feeds()
    lab.cluster.machines["ep"].set_disk_full(True)
    there, here = lab.update("up", "post", 7, "u0"), lab.update("ea", "post", 8, "u1")
    lab.advance(3 * S)
    assert isinstance(there.reply, Ok)
    assert isinstance(here.reply, Unsure)
    assert not lab.node("ep").store.keys
    lab.cluster.machines["ep"].set_disk_full(False)
    lab.advance(1 * S)
    assert lab.node("ep").store.keys == ["posts.u0"]


def test_a_write_is_refused_if_the_disk_fills_while_it_is_in_progress() -> None:
    lab = Lab("causal", nodes=ISLANDS | {"u2": "us"}, sequential=Counter())
    key = next(key for key in map("k{}".format, range(99)) if lab.node("n1").placement.here(key) == "u2")
    asked = lab.update("n1", "add", 1, key)
    lab.advance(2 * MS)
    lab.cluster.machines["n1"].set_disk_full(True)
    lab.advance(1 * S)
    assert asked.reply == Refused("the disk of n1 is full")
    assert not lab.node("u2").store.keys

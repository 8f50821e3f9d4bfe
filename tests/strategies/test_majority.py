"""The majority strategy: quorum reads and writes, minorities, and wiped disks."""

from __future__ import annotations

from hypothesis import given, settings
from hypothesis import strategies as st

from capgame.sim.cluster import Cluster
from capgame.sim.live import LiveTimeline
from capgame.sim.machine import Machine
from capgame.sim.requests import Ok, Refused, Unsure
from capgame.sim.stepped import SteppedTimeline
from capgame.strategies.majority.messages import StoreRegister, VersionedValue
from capgame.strategies.majority.recovery import WIPE_VECTOR_KEY
from capgame.strategies.majority.strategy import Majority
from capgame.values.vector import EMPTY_VECTOR
from capgame.values.version import ZERO_VERSION, Version
from tests.support.golden import check_golden
from tests.support.harness import GOLDEN, MS, Lab, S

FIRST = Version(1, "n2")


def lab(**knobs: str) -> Lab:
    """n1 and n2 in us, 2 ms apart; n3 in eu, 80 ms away."""
    return Lab("majority", **knobs)


def stored(cluster: Lab, node: str, key: str = "k0") -> tuple[Version, int]:
    """Return a replica's version and value of a key."""
    version, value = cluster.node(node).registers.stored(key)
    return version, value


# ── what it does


def test_any_node_coordinates_requests_without_a_leader() -> None:
    cluster = lab()
    for value, node in enumerate(("n1", "n2", "n3"), 1):
        asked = cluster.write(node, value)
        cluster.advance(1 * S)
        assert asked.reply == Ok(value, node)
    seen = [cluster.read(node) for node in ("n1", "n2", "n3")]
    cluster.advance(1 * S)
    assert [one.reply for one in seen] == [Ok(3, "n1"), Ok(3, "n2"), Ok(3, "n3")]
    assert not cluster.cluster.leaderships
    assert cluster.roles() == {"n1": "replica 3", "n2": "replica 3", "n3": "replica 3"}


def test_a_write_takes_two_round_trips_to_the_nearest_majority() -> None:
    """Two of 2 ms plus two syncs in us, and two of 80 ms in eu."""
    cluster = lab()
    near, far = cluster.write("n1", 1, key="k1"), cluster.write("n3", 2, key="k2")
    cluster.advance(1 * S)
    assert near.replied - near.at < 15 * MS
    assert 150 * MS < far.replied - far.at < 200 * MS


def test_a_read_without_write_back_takes_one_round_trip() -> None:
    cluster = lab(write_back="off")
    seen = cluster.read("n3")
    cluster.advance(1 * S)
    assert 70 * MS < seen.replied - seen.at < 100 * MS


def test_write_back_copies_the_read_value_to_a_majority() -> None:
    for way, after in (("on", {"n1": None, "n2": 7, "n3": 7}), ("off", {"n1": None, "n2": 7, "n3": None})):
        cluster = lab(write_back=way)
        cluster.advance(10 * MS)
        cluster.node("n2").put("n2", _put(7))
        cluster.cut("n1", "n2 n3")
        seen = cluster.read("n3")
        cluster.advance(1 * S)
        assert seen.reply == Ok(7, "n3")
        assert {name: stored(cluster, name)[1] for name in after} == after


def test_equal_version_numbers_are_ordered_by_node_name() -> None:
    cluster = lab()
    one, other = cluster.write("n1", 1), cluster.write("n2", 2)
    cluster.advance(1 * S)
    assert (one.reply, other.reply) == (Ok(1, "n1"), Ok(2, "n2"))
    newest = {stored(cluster, name) for name in ("n1", "n2", "n3")}
    assert newest == {(Version(1, "n2"), 2)}


def test_concurrent_writes_through_one_node_get_distinct_versions() -> None:
    """Both query before either stores, so the second must check the local version again."""
    cluster = lab()
    for value in (1, 2):
        cluster.write("n1", value)
    cluster.advance(1 * S)
    assert stored(cluster, "n3")[0] == Version(2, "n1")


def test_concurrent_writes_on_a_full_disk_do_not_share_a_version() -> None:
    """The coordinator cannot store the first write, so it would pick the same version for the second."""
    cluster = lab()
    writes = [cluster.write("n1", value) for value in (1, 2)]
    cluster.advance(2 * MS)
    cluster.cluster.machines["n1"].set_disk_full(True)
    cluster.advance(1 * S)
    assert {type(asked.reply) for asked in writes} == {Unsure}
    assert stored(cluster, "n2")[0] == ZERO_VERSION


def test_a_duplicated_write_is_stored_once() -> None:
    cluster = lab()
    cluster.cluster.network.impair([("c:us", "n1")], {"duplicate_ppm": 1_000_000})
    asked = cluster.write("n1", 7)
    cluster.advance(1 * S)
    assert asked.reply == Ok(7, "n1")
    assert stored(cluster, "n1") == (Version(1, "n1"), 7)


def test_a_refused_write_can_be_retried() -> None:
    """The retry must not be dropped as a duplicate."""
    cluster = lab(timeout="300ms")
    cluster.cut("n1", "n2 n3")
    first = cluster.write("n1", 7)
    cluster.advance(1 * S)
    assert isinstance(first.reply, Refused)
    cluster.heal("n1", "n2 n3")
    again = cluster.write("n1", 7)
    cluster.advance(1 * S)
    assert again.reply == Ok(7, "n1")


# ── what it cannot do


def test_the_minority_refuses_while_the_majority_continues_at_once() -> None:
    cluster = lab(timeout="300ms")
    cluster.cut("n1", "n2 n3")
    alone, seen, write = cluster.write("n1", 7), cluster.read("n1"), cluster.write("n2", 8)
    cluster.advance(1 * S)
    assert alone.reply == seen.reply == Refused("n1 cannot reach a majority")
    assert write.reply == Ok(8, "n2")
    assert stored(cluster, "n1") == (ZERO_VERSION, None)


def test_stale_reads_can_be_enabled_on_an_isolated_node() -> None:
    cluster = lab()
    cluster.write("n3", 7)
    cluster.advance(1 * S)
    cluster.cut("n3", "n1 n2")
    cluster.cluster.machines["n3"].reads = "stale"
    old = cluster.read("n3")
    cluster.advance(1 * S)
    assert old.reply == Ok(7, "n3")
    cluster.cluster.machines["n3"].reads = "strong"
    asked = cluster.read("n3")
    cluster.advance(1 * S)
    assert asked.reply == Refused("n3 cannot reach a majority")


def test_a_write_that_loses_its_majority_between_phases_is_indeterminate() -> None:
    cluster = lab(timeout="300ms")
    asked = cluster.write("n3", 7)
    cluster.advance(100 * MS)  # one round trip done, the second under way
    cluster.cut("n3", "n1 n2")
    cluster.advance(1 * S)
    assert asked.reply == Unsure("n3 lost its majority")
    assert stored(cluster, "n3") == (Version(1, "n3"), 7)
    cluster.heal("n3", "n1 n2")
    seen = cluster.read("n3")
    cluster.advance(1 * S)
    assert isinstance(seen.reply, Ok)


def test_acknowledged_writes_survive_a_power_loss() -> None:
    cluster = lab()
    asked = cluster.write("n1", 7)
    cluster.advance(20 * MS)
    assert asked.reply == Ok(7, "n1")
    for node in ("n1", "n2"):
        cluster.crash(node, "lose")
        cluster.boot(node)
    cluster.advance(10 * MS)
    assert stored(cluster, "n1") == stored(cluster, "n2") == (Version(1, "n1"), 7)


# ── a wiped disk


class AsksNobody(Majority):
    """A broken variant that skips recovery after a wipe."""

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        if boot > 1:
            machine.disk.preload(WIPE_VECTOR_KEY, EMPTY_VECTOR)
        super().__init__(machine, cluster, boot)


def wipe(cluster: Lab, *names: str) -> None:
    for name in names:
        cluster.crash(name, "wipe")
        cluster.boot(name)


def test_a_write_survives_wiping_every_node_in_turn() -> None:
    """The variant without recovery loses it."""
    for strategy, left in ((Majority, 7), (AsksNobody, None)):
        cluster = Lab(strategy)
        cluster.write("n1", 7)
        cluster.advance(1 * S)
        for name in ("n1", "n2", "n3"):
            wipe(cluster, name)
            cluster.advance(1 * S)
        seen = cluster.read("n1")
        cluster.advance(1 * S)
        assert isinstance(seen.reply, Ok)
        assert seen.reply.value == (left or 0)
        assert [stored(cluster, name)[1] for name in ("n1", "n2", "n3")] == [left] * 3


def test_a_wiped_node_refuses_until_a_majority_of_the_others_has_replied() -> None:
    """n1 and n2 had the write. After n2's wipe, n2 and n3 would be a majority without it."""
    cluster = lab(timeout="300ms")
    cluster.cut("n3", "n1 n2")
    cluster.write("n1", 7)
    cluster.advance(1 * S)
    cluster.cut("n1", "n2 n3")
    cluster.heal("n3", "n2")
    wipe(cluster, "n2")
    cluster.advance(1 * S)
    asked = [cluster.read("n2"), cluster.write("n2", 8), cluster.read("n3")]
    cluster.advance(1 * S)
    assert [type(one.reply) for one in asked] == [Refused] * 3
    cluster.heal("n1", "n2 n3")
    cluster.advance(2 * S)
    seen = cluster.read("n2")
    cluster.advance(1 * S)
    assert seen.reply == Ok(7, "n2")


def test_a_wiped_node_asks_again_only_peers_that_have_not_replied() -> None:
    """A reply holds the whole state, so repeating it would overload a small machine."""
    cluster = lab()
    cluster.cut("n3", "n1 n2")
    wipe(cluster, "n1")
    cluster.advance(10 * S)
    asked = [line.split()[1] for line in cluster.timeline.trace.kept if " Forgot " in line and " n1>" in line]
    assert asked.count("n1>n2") == 1
    assert asked.count("n1>n3") >= 9


class CountsOldWords(Majority):
    """A broken variant that counts acknowledgements from nodes that have since been wiped."""

    async def store_at_majority(self, key: str, stored: VersionedValue) -> None:
        await self.quorum(StoreRegister(key, stored), need=self.majority, within=self.knob("timeout"))


def test_an_acknowledgement_from_before_the_wipe_does_not_count() -> None:
    """n2 acknowledges, is wiped, and recovers from peers that lack the write. Only n1 and n3 then have it."""
    for strategy, answer in ((Majority, None), (CountsOldWords, Ok(7, "n1"))):
        nodes = dict.fromkeys(("n1", "n2", "n3", "n4", "n5"), "us")
        cluster = Lab(strategy, nodes=nodes, jitter_ppm=0, timeout="10s")
        cluster.advance(10 * MS)
        asked = cluster.write("n1", 7)
        cluster.advance(3_500)  # n1 asks, and has not heard yet what is there
        cluster.cut("n1", "n4 n5")
        cluster.cluster.network.impair([("n1", "n3")], {"delay_us": 300 * MS})
        cluster.advance(10 * MS)
        assert stored(cluster, "n2")[1] == 7
        cluster.cut("n1", "n2")
        wipe(cluster, "n2")
        cluster.advance(500 * MS)
        assert [stored(cluster, name)[1] for name in nodes] == [7, None, 7, None, None]
        assert asked.reply == answer


def test_a_wiped_node_writes_with_a_new_writer_id() -> None:
    """A write from before the wipe may be in flight, and two values must not share a version."""
    cluster = lab()
    wipe(cluster, "n1")
    cluster.advance(1 * S)
    cluster.write("n1", 7)
    cluster.advance(1 * S)
    assert stored(cluster, "n2") == (Version(1, "n1.2"), 7)


def test_a_cluster_with_all_nodes_wiped_restarts_empty() -> None:
    for nodes in ({"n1": "us"}, {"n1": "us", "n2": "us", "n3": "eu"}):
        cluster = Lab("majority", nodes=nodes)
        cluster.write("n1", 7)
        cluster.advance(1 * S)
        wipe(cluster, *nodes)
        cluster.advance(2 * S)
        seen = cluster.read("n1")
        cluster.advance(1 * S)
        assert seen.reply == Ok(0, "n1")


def test_a_retry_through_another_node_may_be_stored_twice() -> None:
    """A known limitation: the second node cannot tell that it is the same operation."""
    cluster = lab()
    for node in ("n1", "n2"):
        cluster.write(node, 7, identity=1)
        cluster.advance(1 * S)
    assert stored(cluster, "n3") == (Version(2, "n2"), 7)


# ── laws


@settings(max_examples=25, deadline=None)
@given(st.lists(st.tuples(st.integers(0, 5), st.sampled_from(("n1", "n2", "n3"))), max_size=12), st.randoms())
def test_replicas_converge_for_any_order_of_arrival(versions: list[tuple[int, str]], shuffled: object) -> None:
    """Storing is a join: commutative, associative and idempotent."""
    puts = [_put(10 * number + int(name[1]), Version(number, name)) for number, name in versions]
    again = [*puts, *puts]
    shuffled.shuffle(again)  # type: ignore[attr-defined]  # hypothesis's own Random
    cluster = lab()
    cluster.advance(10 * MS)
    for put in puts:
        cluster.node("n1").put("n2", put)
    for put in again:
        cluster.node("n2").put("n1", put)
    assert stored(cluster, "n1") == stored(cluster, "n2")


# ── the whole run_scenario


def run_scenario(cluster: Lab) -> None:
    """Run writes and reads through a partition, a heal and a restart."""
    beats: list[tuple[int, object, tuple[object, ...]]] = [
        (1 * S, cluster.write, ("n1", 1)),
        (2 * S, cluster.cut, ("n1", "n2 n3")),
        (2_100 * MS, cluster.write, ("n1", 2)),
        (2_200 * MS, cluster.read, ("n1",)),
        (2_300 * MS, cluster.write, ("n3", 3)),
        (3 * S, cluster.read, ("n2",)),
        (4 * S, cluster.heal, ("n1", "n2 n3")),
        (4_100 * MS, cluster.read, ("n1",)),
        (5 * S, cluster.crash, ("n2", "lose")),
        (5_100 * MS, cluster.write, ("n1", 4)),
        (5_110 * MS, cluster.write, ("n3", 5)),
        (6 * S, cluster.boot, ("n2",)),
        (6_100 * MS, cluster.read, ("n2",)),
    ]
    for at, verb, arguments in beats:
        cluster.later(at, verb, *arguments)  # type: ignore[arg-type]  # verbs of several signatures, as written
    cluster.play(8 * S)


def test_stepped_and_live_kernels_give_equal_digests() -> None:
    runs = [Lab("majority", kernel=kernel) for kernel in (SteppedTimeline, LiveTimeline)]
    for cluster in runs:
        run_scenario(cluster)
    assert runs[0].timeline.trace.digest == runs[1].timeline.trace.digest


def test_transcript_matches_the_golden_file() -> None:
    cluster = Lab("majority", jitter_ppm=0)
    run_scenario(cluster)
    golden = GOLDEN / "majority-story.txt"
    check_golden(golden, cluster.transcript())


def _put(value: int, version: Version = FIRST) -> StoreRegister:
    return StoreRegister("k0", VersionedValue(version, value))

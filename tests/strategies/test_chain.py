"""Chain as its papers have it: van Renesse & Schneider 2004 (CR), Terrace & Freedman 2009 (CRAQ), claim by claim."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.i18n import tr
from capgame.sim.requests import Ok, Refused
from capgame.strategies.chain import forecast as chain_forecast
from capgame.strategies.chain.configuration import ChainConfiguration, remove_unreachable
from capgame.strategies.knob import FailureMode
from capgame.values.sequential import Counter
from tests.support.harness import MS, Lab, S

FOUR = {f"n{number}": "dc" for number in range(1, 5)}
FIVE = {f"n{number}": "dc" for number in range(1, 6)}


def line(nodes: dict[str, str] = FOUR, **knobs: str) -> Lab:
    """Return a chain with 1 ms between nodes and no jitter."""
    lab = Lab("chain", nodes=nodes, jitter_ppm=0, **knobs)
    lab.advance(500 * MS)
    return lab


def chain(lab: Lab, asks: str = "n2") -> tuple[str, ...]:
    """Return the chain's members, as known to one node."""
    members: tuple[str, ...] = lab.node(asks).register.configuration.chain
    return members


# ── CR 3.1: without failures


def test_a_write_is_acknowledged_after_a_round_trip_along_the_chain() -> None:
    """Three hops each way, four disk syncs, and the client's round trip."""
    lab = line()
    asked = lab.write("n1", 7)
    lab.advance(S)
    assert asked.reply == Ok(7, "n1")
    day = chain_forecast.baseline_latency(lab.cluster.geography, {"reads": "tail"}, "n1", "write")
    assert asked.replied - asked.at == 2 * MS + day.total_us == (2 + 6 + 4) * MS
    assert lab.settled() == {"n1": 7, "n2": 7, "n3": 7, "n4": 7}


def test_any_node_forwards_writes_to_the_head_and_reads_to_the_tail() -> None:
    lab = line()
    lab.write("n3", 7)
    lab.advance(S)
    asked = lab.read("n2")
    lab.advance(S)
    assert asked.reply == Ok(7, "n4")


def test_the_tail_answers_from_its_own_copy_at_once() -> None:
    lab = line()
    asked = lab.read("n4")
    lab.advance(S)
    assert asked.reply == Ok(0, "n4")
    assert asked.replied - asked.at == 2 * MS


def test_each_log_contains_the_logs_of_its_successors() -> None:
    """The Update Propagation invariant, checked after each of many writes."""
    lab = line()
    for value in range(1, 50):
        lab.write("n1", value)
        lab.advance(1 * MS + 300)
        held = [lab.node(name).log.entries.last for name in FOUR]
        assert held == sorted(held, reverse=True)
        committed = [lab.node(name).log.commit for name in FOUR]
        assert committed == sorted(committed)
    lab.advance(S)
    assert lab.settled() == dict.fromkeys(FOUR, 49)


# ── CR 3.2: failures


def test_when_the_tail_fails_its_predecessor_is_the_tail() -> None:
    """The new tail commits the write in flight, and its client gets a reply."""
    lab = line(detect="600ms")
    lab.crash("n4")
    asked = lab.write("n1", 7)
    lab.advance(3 * S)
    assert chain(lab) == ("n1", "n2", "n3")
    assert asked.reply == Ok(7, "n1")
    question = lab.read("n3")
    lab.advance(S)
    assert question.reply == Ok(7, "n3")
    assert lab.cluster.reached["tail-failed-over"] == 1


def test_when_the_head_fails_its_successor_is_the_head() -> None:
    """A write that only the head had is lost unacknowledged, and its retry succeeds."""
    lab = line(detect="600ms")
    lab.cut("n1", "n2")
    asked = lab.write("n1", 7)
    lab.advance(20 * MS)
    lab.crash("n1")
    lab.advance(3 * S)
    assert (asked.reply, chain(lab)) == (None, ("n2", "n3", "n4"))
    assert lab.settled() == {"n2": 0, "n3": 0, "n4": 0}
    again = lab.write("n3", 7, identity=7)
    lab.advance(S)
    assert again.reply == Ok(7, "n2")
    assert lab.cluster.reached["head-failed-over"] == 1


def test_a_retry_across_a_head_failover_is_applied_once() -> None:
    """The head crashes after passing the add on."""
    lab = Lab("chain", nodes=FOUR, jitter_ppm=0, sequential=Counter(), detect="600ms")
    lab.update("n1", "add", 5, identity=1)
    lab.advance(6 * MS)
    lab.crash("n1")
    lab.advance(3 * S)
    again = lab.update("n2", "add", 5, identity=1)
    lab.advance(S)
    assert isinstance(again.reply, Ok)
    assert lab.settled() == {"n2": 5, "n3": 5, "n4": 5}


def test_when_a_middle_node_fails_its_predecessor_resends() -> None:
    lab = line(detect="600ms")
    lab.cut("n2", "n3")
    asked = lab.write("n1", 7)
    lab.advance(20 * MS)
    lab.crash("n2")
    lab.advance(3 * S)
    assert (chain(lab, "n1"), asked.reply) == (("n1", "n3", "n4"), Ok(7, "n1"))
    assert lab.cluster.reached["middle-removed"] == 1


def test_a_broken_link_moves_one_of_its_nodes_to_the_tail() -> None:
    """Neither node is unreachable for all others, but no write could pass without a change."""
    lab = line(detect="600ms")
    lab.cut("n1", "n2")
    lab.advance(4 * S)
    assert chain(lab, "n3") in (("n1", "n3", "n4", "n2"), ("n2", "n3", "n4", "n1"))
    asked = lab.write("n3", 7)
    lab.advance(S)
    assert isinstance(asked.reply, Ok)


def test_resending_an_epoch_from_its_start_does_not_truncate_the_log() -> None:
    """n3's acknowledgements never reached n2, so n2 resends everything after n3 restarts."""
    lab = Lab("chain", nodes={"n1": "dc", "n2": "dc", "n3": "dc"}, jitter_ppm=0)
    lab.cluster.network.cut([("n3", "n2")])
    lab.advance(1500 * MS)
    for value in (1, 2, 3):
        lab.write("n1", value)
        lab.advance(100 * MS)
    assert lab.node("n3").log.commit == 3
    lab.crash("n3")
    lab.boot("n3")
    lab.cluster.network.heal([("n3", "n2")])
    while not lab.node("n3").propagation.is_caught_up:
        lab.advance(1 * MS)
    assert lab.node("n3").log.entries.last == 3
    lab.advance(2 * S)
    assert lab.settled() == {"n1": 3, "n2": 3, "n3": 3}


def test_the_chain_accepts_writes_after_the_head_loses_synced_data() -> None:
    lab = line()
    lab.cluster.machines["n1"].set_disk_lies(True)
    for value in (1, 2, 3):
        lab.write("n1", value)
        lab.advance(100 * MS)
    lab.crash("n1", "lose")
    lab.cluster.machines["n1"].set_disk_lies(False)
    lab.boot("n1")
    lab.operate("reconfigure", "n1", "n2", "n3")
    lab.advance(10 * S)
    asked = lab.write("n1", 4)
    lab.advance(1 * S)
    assert asked.reply == Ok(4, "n1")
    assert [lab.settled()[name] for name in ("n1", "n2", "n3")] == [4, 4, 4]


def test_acknowledged_writes_survive_a_power_loss_on_all_nodes() -> None:
    lab = line(detect="off")
    for value in range(1, 20):
        lab.write("n1", value)
        lab.advance(2 * MS)
    answered = max(asked.reply.value for asked in lab.asked.values() if isinstance(asked.reply, Ok))
    for name in FOUR:
        lab.crash(name, "lose")
    for name in FOUR:
        lab.boot(name)
    lab.advance(3 * S)
    assert set(lab.settled().values()) >= {max(lab.settled().values())}
    assert max(lab.settled().values()) >= answered
    asked = lab.write("n2", 99)
    lab.advance(S)
    assert asked.reply == Ok(99, "n1")


# ── CR 3.3: coming back


def test_a_restarted_node_catches_up_and_joins_as_the_tail() -> None:
    lab = line(detect="600ms")
    lab.crash("n1")
    lab.advance(2 * S)
    lab.write("n2", 7)
    lab.advance(S)
    lab.boot("n1")
    lab.advance(2 * S)
    assert chain(lab) == ("n2", "n3", "n4", "n1")
    asked = lab.read("n2")
    lab.advance(S)
    assert asked.reply == Ok(7, "n1")
    assert lab.cluster.reached["rejoined-at-tail"] == 1


def test_a_rejoining_node_does_not_delay_writes() -> None:
    lab = line(detect="600ms")
    lab.crash("n4")
    lab.advance(3 * S)
    lab.boot("n4")
    asked = []
    for value in range(1, 150):
        asked.append(lab.write("n1", value))
        lab.advance(10 * MS)
    lab.advance(S)
    assert chain(lab) == ("n1", "n2", "n3", "n4")
    assert max(one.replied - one.at for one in asked) < 30 * MS


def test_a_wiped_head_rejoins_with_all_data_and_regains_its_vote() -> None:
    """An empty head would make the others discard their data."""
    lab = line(detect="600ms")
    lab.write("n1", 7)
    lab.advance(S)
    lab.crash("n1", "wipe")
    lab.boot("n1")
    lab.advance(100 * MS)
    assert not lab.node("n1").register.votes
    lab.advance(3 * S)
    assert chain(lab) == ("n2", "n3", "n4", "n1")
    assert lab.node("n1").register.votes
    assert lab.settled() == dict.fromkeys(FOUR, 7)


def test_a_newly_joined_node_cannot_become_head_until_it_has_caught_up() -> None:
    now = ChainConfiguration(3, ("n1", "n2"), ("n1", "n2", "n3")).with_chain(("n1", "n2", "n3"))
    assert (now.epoch, now.fresh) == (4, ("n3",))
    assert now.with_chain(("n3",)) == now
    assert now.settled(("n3",)).with_chain(("n3",)).chain == ("n3",)


@pytest.mark.parametrize("trouble", ["restart", "full disk"])
def test_a_slow_joiner_is_not_flooded_with_state_transfers(trouble: str) -> None:
    """The first transfer is lost to a restart or a full disk, and each takes longer than the retry interval."""
    lab = Lab("chain", nodes=FOUR)
    for key in range(40):
        lab.write("n1", key + 1, f"k{key}")
    lab.advance(S)
    assert lab.operate("reconfigure", "n1", "n3", "n4") is None
    lab.advance(2 * S)
    machine = lab.cluster.machines["n2"]
    machine.slow(20)
    if trouble == "restart":
        lab.crash("n2")
        lab.boot("n2")
    machine.set_disk_full(trouble == "full disk")
    assert lab.operate("reconfigure", "n1", "n3", "n4", "n2") is None
    lab.advance(10 * S)
    machine.set_disk_full(False)
    lab.advance(5 * S)
    assert chain(lab) == ("n1", "n3", "n4", "n2")
    asked = lab.write("n1", 99)
    lab.advance(S)
    assert asked.reply == Ok(99, "n1")


# ── the configuration manager


def test_a_removed_tail_stops_reading_before_the_new_chain_commits() -> None:
    """It may answer while its lease lasts, so the new chain waits for that lease."""
    lab = line(detect="600ms")
    lab.cut("n4", "n1 n2 n3")
    written, old, asked = None, [], []
    for _ in range(200):
        asked.append(lab.read("n4"))
        if written is None and chain(lab) == ("n1", "n2", "n3"):
            written = lab.write("n1", 7)
        lab.advance(20 * MS)
    assert written is not None
    assert written.reply == Ok(7, "n1")
    old = [one for one in asked if isinstance(one.reply, Ok)]
    refused = [one for one in asked if isinstance(one.reply, Refused)]
    assert old
    assert refused
    assert all(one.reply == Ok(0, "n4") for one in old)
    assert max(one.replied for one in old) < written.replied


def test_a_removed_head_commits_nothing() -> None:
    """It reaches its old successor, which is in a newer epoch."""
    lab = line(FIVE, detect="off")
    lab.cut("n1", "n2 n3 n4 n5")
    late = lab.write("n1", 7)
    assert lab.operate("reconfigure", "n2", "n3", "n4", "n5") is None
    lab.advance(3 * S)
    lab.cluster.network.heal([("n1", "n2")])  # it is heard again, and hears nobody
    lab.advance(3 * S)
    assert (chain(lab), chain(lab, "n1")) == (("n2", "n3", "n4", "n5"), tuple(FIVE))
    assert lab.node("n1").log.entries.last == 1
    assert late.reply is None
    assert lab.cluster.reached["old-epoch-refused"] > 0
    assert lab.settled() == dict.fromkeys(FIVE, 0)


def test_reconfiguration_needs_a_majority_of_all_nodes() -> None:
    lab = line(FIVE, detect="600ms")
    for name in ("n3", "n4", "n5"):
        lab.crash(name)
    lab.advance(4 * S)
    assert chain(lab, "n1") == tuple(FIVE)
    assert lab.operate("reconfigure", "n1", "n2") == tr("strategies.chain-no-majority", name="n1", count=1, count2=4)
    asked = lab.write("n1", 7)
    lab.advance(S)
    assert isinstance(asked.reply, Refused)
    lab.boot("n5")
    lab.advance(4 * S)
    assert chain(lab, "n1") == ("n1", "n2", "n5")
    asked = lab.write("n1", 8)
    lab.advance(S)
    assert asked.reply == Ok(8, "n1")


def test_force_keeps_committed_writes_on_the_surviving_node() -> None:
    """The other nodes can then rejoin behind it."""
    lab = line()
    lab.write("n1", 7)
    lab.advance(S)
    for name in ("n2", "n3", "n4"):
        lab.crash(name)
    lab.advance(4 * S)
    assert lab.operate("force", "n2") == tr("strategies.no-answer", name="n2")
    assert lab.operate("force", "n1") is None
    lab.advance(2 * S)
    asked = [lab.read("n1"), lab.write("n1", 8)]
    lab.advance(S)
    assert [one.reply for one in asked] == [Ok(7, "n1"), Ok(8, "n1")]
    lab.boot("n2")
    lab.advance(S)
    assert lab.operate("reconfigure", "n1", "n2") is None
    lab.advance(4 * S)
    assert chain(lab) == ("n1", "n2")
    assert lab.settled() == {"n1": 8, "n2": 8}


def test_forcing_a_chain_beside_a_live_one_causes_split_brain() -> None:
    """Both accept writes. After the heal the forced chain wins, and the other's writes are lost."""
    lab = line(detect="600ms")
    lab.cut("n1", "n2 n3 n4")
    lab.advance(3 * S)
    assert lab.operate("force", "n1") is None
    lab.advance(2 * S)
    ours, theirs = lab.write("n1", 7), [lab.write("n2", value, "k1") for value in (8, 9)]
    lab.advance(S)
    assert ours.reply == Ok(7, "n1")
    assert [one.reply for one in theirs] == [Ok(8, "n2"), Ok(9, "n2")]
    lab.heal("n1", "n2 n3 n4")
    lab.advance(2 * S)
    assert {chain(lab, name) for name in FOUR} == {("n1",)}
    assert lab.operate("reconfigure", *FOUR) is None
    lab.advance(8 * S)
    assert {chain(lab, name) for name in FOUR} == {tuple(FOUR)}
    assert lab.settled() == dict.fromkeys(FOUR, 7)
    assert lab.settled("k1") == dict.fromkeys(FOUR, 0)


def test_with_detection_off_a_crash_blocks_writes_until_reconfigured() -> None:
    lab = line(detect="off")
    lab.crash("n3")
    asked = lab.write("n1", 7)
    lab.advance(20 * S)
    assert (chain(lab), asked.reply) == (tuple(FOUR), None)
    assert lab.operate("reconfigure", "n1", "n2", "n4") is None
    lab.advance(2 * S)
    assert asked.reply == Ok(7, "n1")


def test_a_node_removed_by_the_operator_does_not_rejoin_by_itself() -> None:
    lab = line(detect="600ms")
    assert lab.operate("reconfigure", "n4", "n2", "n1") is None
    lab.advance(4 * S)
    assert chain(lab) == ("n4", "n2", "n1")
    assert lab.operate("reconfigure", "n4", "n2", "n1", "n3") is None
    lab.advance(4 * S)
    assert chain(lab) == ("n4", "n2", "n1", "n3")


@pytest.mark.parametrize(
    ("names", "why"),
    [
        ("n1 n2 n3", tr("strategies.chain-already", args="n1 n2 n3")),
        ("n1 n4 n2", tr("strategies.chain-stranger", stranger="n4")),
        ("n4", tr("strategies.chain-none-of-these", chain="n1 n2 n3")),
        ("n1 n5", tr("strategies.no-answer", name="n5")),
    ],
)
def test_an_invalid_reconfigure_is_refused_with_a_reason(names: str, why: str) -> None:
    lab = line(FIVE, detect="off")
    lab.operate("reconfigure", "n1", "n2", "n3")
    lab.advance(2 * S)
    lab.crash("n5")
    assert lab.operate("reconfigure", *names.split()) == why


def test_the_node_that_most_peers_cannot_reach_is_removed() -> None:
    """Ties remove the node nearer the tail. The last node is never removed."""
    line = ("n1", "n2", "n3", "n4")
    assert remove_unreachable(line, {}) == line
    assert remove_unreachable(line, {"n1": ("n3",)}) == line  # they are no neighbours
    assert remove_unreachable(line, {"n1": ("n2",)}) == ("n1", "n3", "n4")
    assert remove_unreachable(line, {"n2": ("n1",), "n3": ("n1",)}) == ("n2", "n3", "n4")
    assert remove_unreachable(line, {"n1": ("n3", "n4"), "n2": ("n3", "n4")}) == ("n1", "n2")
    assert remove_unreachable(line, {"n4": ("n1", "n2", "n3")}) == ("n4",)


# ── CRAQ 2.3


def test_any_member_serves_reads_of_clean_keys() -> None:
    lab = line(reads="clean")
    lab.write("n1", 7)
    lab.advance(S)
    asked = [lab.read(name) for name in FOUR]
    lab.advance(S)
    assert [one.reply for one in asked] == [Ok(7, name) for name in FOUR]
    assert all(one.replied - one.at == 2 * MS for one in asked)


def test_a_read_of_a_dirty_key_asks_the_tail_for_the_committed_version() -> None:
    lab = line(reads="clean", detect="off")
    lab.write("n1", 7)
    lab.advance(S)
    lab.cut("n2", "n3")
    lab.write("n1", 8)
    lab.advance(20 * MS)
    dirty, clean = lab.read("n2"), lab.read("n2", "k1")
    lab.advance(20 * MS)
    assert (dirty.reply, clean.reply) == (Ok(7, "n2"), Ok(0, "n2"))
    assert dirty.replied - dirty.at == 4 * MS > clean.replied - clean.at
    assert lab.cluster.reached["dirty-read-asked-tail"] == 1
    lab.heal("n2", "n3")
    lab.advance(2 * S)
    again = lab.read("n2")
    lab.advance(S)
    assert again.reply == Ok(8, "n2")


def test_stale_reads_can_be_enabled_on_an_isolated_node() -> None:
    lab = line()
    lab.cut("n4", "n1 n2 n3")
    lab.advance(2 * S)
    strong = lab.read("n4")
    lab.advance(S)
    lab.cluster.machines["n4"].reads = "stale"
    stale = lab.read("n4")
    lab.advance(S)
    assert isinstance(strong.reply, Refused)
    assert stale.reply == Ok(0, "n4")


# ── before any run, and for humans


def test_partition_outcome_for_each_side() -> None:
    geography = line().cluster.geography
    geography = replace(geography, chain=("n4", "n3", "n2", "n1"))
    cases = {
        ("3s", "n1 n2 n3", "write"): FailureMode.NONE,
        ("3s", "n1 n2", "read"): FailureMode.UNANSWERED,
        ("off", "n1 n2 n3", "write"): FailureMode.UNANSWERED,
        ("off", "n1 n2 n3", "read"): FailureMode.NONE,
        ("off", "n2 n3 n4", "read"): FailureMode.UNANSWERED,
    }
    for (detect, side, f), sin in cases.items():
        knobs = {"reads": "tail", "detect": 0 if detect == "off" else 3 * S}
        assert chain_forecast.partition_outcome(geography, knobs, side.split(), f) is sin
    assert chain_forecast.baseline_latency(geography, {"reads": "tail"}, "n1", "read").total_us == 0


def test_node_view_shows_the_role_and_the_awaited_successor() -> None:
    lab = line(detect="off")
    lab.crash("n3")
    for value in range(5):
        lab.write("n1", value)
    lab.advance(100 * MS)
    views = {name: lab.node(name).view() for name in ("n1", "n2", "n4")}
    assert {name: view.role for name, view in views.items()} == {"n1": "head", "n2": "middle", "n4": "tail"}
    assert views["n1"].leads
    assert views["n2"].waits_for == ("n3",)
    assert views["n2"].meter == tr("strategies.chain-open", waiting=5)
    assert views["n4"].waits_for == ()

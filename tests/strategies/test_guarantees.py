"""What each strategy claims at given knob values, which the fuzzer holds it to and the briefing shows."""

from __future__ import annotations

from itertools import product
from typing import Any

import pytest

from capgame.i18n import tr
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import FailureMode
from capgame.strategies.registry import BUILTIN_STRATEGIES
from capgame.strategies.strategy import Strategy, implements
from capgame.values.sequential import Bank, Cart, Counter, Feed, Lock, Register, Tickets
from tests.support.harness import MS, Lab, S

SAFE_FAILOVER = "failover=auto fencing=must reads=confirmed"
REGISTER, FEED, COUNTER, CART = Register(), Feed(), Counter(), Cart()


def knobs(name: str, changes: str = "") -> dict[str, Any]:
    """Return a strategy's knob values: the defaults, with changes such as "r=1 sloppy=off"."""
    texts = dict(change.split("=") for change in changes.split())
    declared = STRATEGIES[name].knobs
    assert texts.keys() <= declared.keys()
    return {key: knob.parse(texts.get(key, knob.default)) for key, knob in declared.items()}


@pytest.mark.parametrize(
    ("name", "changes", "data_type", "claim"),
    [
        ("raft", "reads=log", REGISTER, "linearizable"),
        ("raft", "reads=lease", COUNTER, "linearizable"),
        ("raft", "reads=local", REGISTER, "eventual"),
        ("raft", "", Lock(), ""),
        ("raft", "fencing=on", Lock(), "linearizable"),
        ("chain", "reads=clean", REGISTER, "linearizable"),
        ("majority", "", REGISTER, "linearizable"),
        ("majority", "", COUNTER, "convergent"),
        ("majority", "write-back=off", REGISTER, ""),
        ("majority", "write-back=off", COUNTER, ""),
        ("primary-backup", "", REGISTER, "linearizable"),
        ("primary-backup", "reads=confirmed", REGISTER, "linearizable"),
        ("primary-backup", "reads=nearest", REGISTER, "eventual"),
        ("primary-backup", "persistence=snapshot", REGISTER, ""),
        ("primary-backup", "", Lock(), ""),
        ("primary-backup", "tokens=on", Lock(), "linearizable"),
        ("primary-backup", SAFE_FAILOVER, REGISTER, "linearizable"),
        ("primary-backup", f"{SAFE_FAILOVER} fencing=try", REGISTER, ""),
        ("primary-backup", f"{SAFE_FAILOVER} fencing=off", REGISTER, ""),
        ("primary-backup", f"{SAFE_FAILOVER} reads=primary", REGISTER, ""),
        ("primary-backup", f"{SAFE_FAILOVER} old-primary=stays", REGISTER, ""),
        ("primary-backup", f"{SAFE_FAILOVER} fallback=timeout witness-vote=on", REGISTER, ""),
        ("primary-backup", f"{SAFE_FAILOVER} fallback=witness", REGISTER, ""),
        ("primary-backup", f"{SAFE_FAILOVER} fallback=witness witness-vote=on", REGISTER, "linearizable"),
        ("quorum", "", REGISTER, "eventual"),
        ("quorum", "sloppy=off", REGISTER, "regular"),
        ("quorum", "sloppy=off r=1 w=3", FEED, "regular"),
        ("quorum", "sloppy=off n=4", REGISTER, "eventual"),
        ("quorum", "sloppy=off r=1 w=1", REGISTER, "eventual"),
        ("quorum", "sloppy=off conflict=siblings", REGISTER, "convergent"),
        ("quorum", "", CART, "convergent"),
        ("quorum", "conflict=siblings", CART, "no-lost-adds"),
        ("quorum", "conflict=siblings", COUNTER, "convergent"),
        ("quorum", "handoff-every=10001ms", REGISTER, ""),
        ("quorum", "handoff-every=1m sloppy=off", REGISTER, "regular"),
        ("quorum", "read-repair=off", REGISTER, "eventual"),
        ("quorum", "read-repair=off anti-entropy-every=1s handoff-every=1s", REGISTER, "eventual"),
        ("quorum", "read-repair=off anti-entropy-every=10001ms", REGISTER, ""),
        ("quorum", "read-repair=off anti-entropy-every=off", REGISTER, ""),
        ("crdt", "type=op", COUNTER, "eventual"),
        ("crdt", "type=op-unchecked", COUNTER, ""),
        ("causal", "", REGISTER, "causal"),
        ("causal", "", FEED, "causal"),
        ("causal", "", COUNTER, "convergent"),
        ("causal", "get-transactions=on", FEED, "transactional-causal"),
        ("causal", "get-transactions=on", REGISTER, "causal"),
        ("causal", "get-transactions=on dependency-wait=off", FEED, "eventual"),
        ("escrow", "", Tickets(9), "invariant"),
        ("escrow", "stand-in-limit=1", Tickets(9), "eventual"),
    ],
)
def test_the_claim_follows_from_the_knobs_and_the_data_type(name: str, changes: str, data_type, claim: str) -> None:
    assert STRATEGIES[name].claim(knobs(name, changes), data_type) == claim


@pytest.mark.parametrize(
    ("name", "changes", "data_type", "voids"),
    [
        ("raft", "", REGISTER, "force"),
        ("raft", "reads=log", REGISTER, "force"),
        ("raft", "reads=lease", REGISTER, "force clock"),
        ("majority", "", REGISTER, "retry"),
        ("chain", "", REGISTER, "clock force replace wipe"),
        ("quorum", "", COUNTER, ""),
        ("quorum", "", REGISTER, "reconcile replace retry wipe clock"),
        ("quorum", "sloppy=off", REGISTER, "reconcile replace retry wipe clock reads tune"),
        ("quorum", "conflict=siblings", CART, "reconcile replace retry wipe"),
        ("crdt", "", COUNTER, "reconcile replace wipe retry"),
        ("crdt", "", REGISTER, "reconcile replace wipe clock"),
        ("crdt", "register=mv", FEED, "reconcile replace wipe"),
        ("escrow", "", Tickets(9), "replace retry wipe"),
    ],
)
def test_a_claim_is_voided_only_by_what_it_depends_on(name: str, changes: str, data_type, voids: str) -> None:
    assert set(STRATEGIES[name].voids(knobs(name, changes), data_type)) == {"lose-sync", *voids.split()}


@pytest.mark.parametrize(
    ("name", "changes", "of_3_4_and_7"),
    [
        ("raft", "", [2, 3, 4]),
        ("majority", "", [2, 3, 4]),
        ("chain", "", [2, 3, 4]),
        ("chain", "detect=off", [3, 4, 7]),
        ("primary-backup", "", [3, 4, 7]),
        ("primary-backup", "lease=directory", [4, 5, 8]),
        ("quorum", "r=1", [2, 3, 6]),
        ("quorum", "n=5 r=3 w=1", [3, 3, 5]),
        ("crdt", "", [1, 1, 1]),
        ("causal", "", [3, 4, 7]),
        ("escrow", "", [3, 4, 7]),
    ],
)
def test_how_many_healthy_nodes_serve_every_request(name: str, changes: str, of_3_4_and_7: list[int]) -> None:
    assert [STRATEGIES[name].needs(knobs(name, changes), nodes) for nodes in (3, 4, 7)] == of_3_4_and_7


@pytest.mark.parametrize(
    ("name", "changes", "seconds"),
    [
        ("raft", "election-timeout=3s", 5 + 10 * 3),
        ("chain", "detect=7s", 8 + 2 * 7),
        ("primary-backup", "detect=7s recovery-block=30s", 5 + 3 * 7 + 30),
        ("quorum", "", 10),
    ],
)
def test_the_time_allowed_for_recovery_grows_with_the_timeouts(name: str, changes: str, seconds: int) -> None:
    assert STRATEGIES[name].recovers_us(knobs(name, changes)) == seconds * S


@pytest.mark.parametrize(
    ("name", "changes", "seconds"),
    [
        ("raft", "", 0),
        ("quorum", "anti-entropy-every=1s", 0),
        ("quorum", "anti-entropy-every=10s", 0),
        ("quorum", "anti-entropy-every=11s", 11),
        ("crdt", "gossip=3s", 3),
        ("causal", "replication=2s", 2),
    ],
)
def test_final_reads_wait_for_replication_rounds(name: str, changes: str, seconds: int) -> None:
    assert STRATEGIES[name].round_us(knobs(name, changes)) == seconds * S


@pytest.mark.parametrize(
    ("changes", "loses"),
    [
        ("replication=async", True),
        ("replication=sync fallback=timeout", False),
        ("replication=semi-sync", False),
        ("replication=semi-sync fallback=timeout witness-vote=on", True),
        ("replication=semi-sync fallback=witness", True),
        ("replication=semi-sync fallback=witness witness-vote=on", False),
    ],
)
def test_a_careful_failover_loses_writes_only_if_the_primary_can_acknowledge_alone(changes: str, loses: bool) -> None:
    assert STRATEGIES["primary-backup"].failover_loses_writes(knobs("primary-backup", changes)) is loses


@pytest.mark.parametrize(
    ("name", "changes", "data_type", "methods"),
    [
        ("raft", "", REGISTER, ()),
        ("primary-backup", "", REGISTER, ("replay",)),
        ("quorum", "", CART, ("lww",)),
        ("quorum", "conflict=siblings", REGISTER, ("lww",)),
        ("quorum", "conflict=siblings", CART, ("lww", "merge")),
        ("crdt", "", REGISTER, ()),
        ("crdt", "register=mv", FEED, ("lww",)),
        ("crdt", "register=mv", COUNTER, ()),
    ],
)
def test_reconcile_offers_the_methods_that_fit_the_data(name: str, changes: str, data_type, methods: tuple) -> None:
    assert STRATEGIES[name].merges(knobs(name, changes), data_type) == methods


@pytest.mark.parametrize(
    ("feature", "names"),
    [
        ("witnesses", "chain primary-backup"),
        ("agrees", "raft"),
        ("by_majority", "chain majority raft"),
        ("rejoins", "majority raft"),
        ("regroups", "chain"),
        ("in_line", "chain"),
        ("leaderless", "causal crdt escrow majority quorum"),
        ("everywhere", "causal"),
        ("acknowledges_alone", "crdt escrow"),
        ("divides", "escrow"),
        ("aborts_on_corrupt_log", "chain primary-backup raft"),
    ],
)
def test_which_strategies_have_each_feature(feature: str, names: str) -> None:
    assert sorted(name for name in BUILTIN_STRATEGIES if getattr(STRATEGIES[name], feature)) == names.split()


def test_which_strategies_refuse_each_data_type() -> None:
    def refusing(data_type) -> list[str]:
        return sorted(name for name in BUILTIN_STRATEGIES if STRATEGIES[name].refuses(data_type))

    assert refusing(Lock()) == ["causal", "crdt", "escrow", "majority", "quorum"]
    assert refusing(REGISTER) == refusing(FEED) == refusing(CART) == ["escrow"]
    assert refusing(COUNTER) == refusing(Bank(5)) == refusing(Tickets(5)) == []


@pytest.mark.parametrize(
    ("name", "knob", "weak", "strong"),
    [
        ("raft", "reads", "local", "log"),
        ("raft", "reads", "lease", "index"),
        ("majority", "write-back", "off", "on"),
        ("primary-backup", "reads", "nearest", "confirmed"),
        ("quorum", "anti-entropy-every", "off", "1m"),
        ("crdt", "type", "op-unchecked", "op"),
        ("escrow", "stand-in-limit", "5", "0"),
    ],
)
def test_a_knob_value_that_weakens_the_guarantee_replaces_it(name: str, knob: str, weak: str, strong: str) -> None:
    strategy = STRATEGIES[name]
    assert strategy.promised({}) == strategy.promised({knob: strong}) == strategy.promises
    assert strategy.promised({knob: weak}) in strategy.knobs[knob].leaves.values()


@pytest.mark.parametrize(
    ("name", "changes", "side", "read", "write"),
    [
        ("raft", "", "n1 n2 n3", "none", "none"),
        ("raft", "", "n1 n2", "unanswered", "unanswered"),
        ("raft", "leader=n1 reads=local", "n1", "unanswered", "unanswered"),
        ("raft", "leader=n1 reads=log check-quorum=off", "n1", "unanswered", "unanswered"),
        ("raft", "leader=n1 reads=local check-quorum=off", "n1", "wrong", "unanswered"),
        ("raft", "leader=n1 reads=local check-quorum=off", "n2", "unanswered", "unanswered"),
        ("majority", "", "n1 n2 n3", "none", "none"),
        ("majority", "", "n1 n2", "unanswered", "unanswered"),
        ("chain", "", "n1 n2 n3", "none", "none"),
        ("chain", "", "n3 n4", "unanswered", "unanswered"),
        ("chain", "detect=off", "n1 n2 n3 n4", "none", "none"),
        ("chain", "detect=off", "n1 n2 n3", "unanswered", "unanswered"),
        ("chain", "detect=off", "n1 n2 n4", "none", "unanswered"),
        ("chain", "detect=off reads=clean", "n1 n2 n3", "none", "unanswered"),
        ("primary-backup", "", "n1", "none", "none"),
        ("primary-backup", "", "n2 n3 n4", "unanswered", "unanswered"),
        ("primary-backup", "reads=nearest", "n2", "wrong", "unanswered"),
        ("primary-backup", "reads=nearest replication=sync", "n2", "none", "unanswered"),
        ("primary-backup", "replication=sync", "n1 n2 n3", "none", "unanswered"),
        ("primary-backup", "replication=sync", "n1 n2 n3 n4", "none", "none"),
        ("primary-backup", "replication=semi-sync reads=confirmed", "n1", "unanswered", "unanswered"),
        ("primary-backup", "replication=semi-sync reads=confirmed", "n1 n2", "none", "none"),
        ("primary-backup", "replication=semi-sync fallback=timeout", "n1", "none", "none"),
        ("primary-backup", "replication=semi-sync fallback=witness", "n1", "none", "unanswered"),
        ("primary-backup", "min-replicas=2 reads=confirmed", "n1 n2", "none", "unanswered"),
        ("quorum", "n=4 r=1 w=3", "n1 n2", "none", "unanswered"),
        ("quorum", "n=4 r=1 w=3", "n1", "wrong", "unanswered"),
        ("quorum", "n=4 r=3 w=1", "n1 n2", "unanswered", "wrong"),
        ("quorum", "n=4 r=3 w=1 conflict=siblings", "n1 n2", "unanswered", "unanswered"),
        ("crdt", "", "n1", "wrong", "none"),
    ],
)
def test_partition_forecast_for_four_nodes(name: str, changes: str, side: str, read: str, write: str) -> None:
    geography = Lab("crdt", nodes=dict.fromkeys(("n1", "n2", "n3", "n4"), "us")).cluster.geography
    outcomes = [STRATEGIES[name].when_cut(geography, knobs(name, changes), side.split(), f) for f in ("read", "write")]
    assert outcomes == [FailureMode(read), FailureMode(write)]


@pytest.mark.parametrize("name", BUILTIN_STRATEGIES)
def test_the_predicted_first_leader_is_the_one_that_leads(name: str) -> None:
    chosen = {"raft": {"leader": "n2"}, "primary-backup": {"primary": "n3"}}.get(name, {})
    lab = Lab(name, sequential=COUNTER, **chosen)
    lab.advance(S // 10)
    leading = "".join(node.name for node in lab.cluster.nodes if node.view().leads)
    assert STRATEGIES[name].first_leader(lab.cluster.knobs, lab.cluster.members) == leading


def test_a_strategy_that_overrides_no_hook_gets_cautious_defaults() -> None:
    bare = type("Bare", (Strategy,), {})
    cluster = Lab(bare).cluster
    assert not implements(bare, "asked")
    assert not implements(bare, "when_cut")
    with pytest.raises(NotImplementedError):
        bare.asked(cluster.geography, {}, "n1", "read")
    with pytest.raises(NotImplementedError):
        bare.when_cut(cluster.geography, {}, ("n1",), "read")
    assert bare.operate(cluster, "repair", ("n1",), 2) == tr("strategies.has-no-verb", title="Bare", verb="repair")
    assert (bare.why_no_effect(cluster, "repair", ("n1",)), bare.move_outcome(cluster, "repair", ("n1",))) == (None, "")
    assert bare.repair_goal(cluster, "n1") is bare.repair_left(cluster, "n1") is None
    assert bare.membership_goal(cluster, ("n1",)) is None
    assert bare.stale_plan(cluster, 0)
    assert (bare.request_cost({}), bare.voids({}, REGISTER)) == (1, Strategy.void)
    assert not bare.failover_loses_writes({})
    assert not bare.reads_laxly({"reads": "local"})
    assert not bare.has_use_for("monitor")
    assert cluster.nodes[0].keeps_every_key


@pytest.mark.parametrize(
    ("name", "changes"),
    [
        ("raft", "leader=n1 reads=log"),
        ("raft", "leader=n3 reads=index"),
        ("raft", "leader=n3 reads=lease"),
        ("majority", ""),
        ("majority", "write-back=off"),
        ("chain", ""),
        ("chain", "reads=clean"),
        ("primary-backup", "replication=sync reads=nearest"),
        ("primary-backup", "replication=semi-sync reads=confirmed"),
        ("primary-backup", "replication=sync reads=confirmed"),
        ("primary-backup", "replication=sync persistence=snapshot"),
        ("quorum", "r=3 w=2"),
        ("quorum", "r=2 w=3 conflict=siblings"),
        ("crdt", ""),
    ],
)
def test_without_jitter_the_latency_forecast_is_exact_at_every_node(name: str, changes: str) -> None:
    lab = Lab(name, jitter_ppm=0, **dict(change.split("=") for change in changes.split()))
    lab.advance(1050 * MS)
    for value, (node, f) in enumerate(product(lab.cluster.members, ("write", "read")), 1):
        request = lab.write(node, value) if f == "write" else lab.read(node)
        lab.advance(400 * MS)
        forecast = lab.strategy.asked(lab.cluster.geography, lab.cluster.knobs, node, f)
        assert request.replied - request.at - 2 * MS == forecast.total_us, (node, f)

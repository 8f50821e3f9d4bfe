"""The base class of all protocols, and what each declares about itself for screens, moves and fuzzing.

To add a strategy, subclass `Strategy` in a module beside this one and list it in `registry.py`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from types import MappingProxyType
from typing import Any, ClassVar, Literal, NamedTuple, overload

from capgame.errors import SimulationError
from capgame.i18n import Reason, ReasonCode, tr
from capgame.sim.cluster import Cluster
from capgame.sim.geography import Geography, home_replicas
from capgame.sim.machine import Machine
from capgame.sim.monitor import MonitorNode
from capgame.sim.node import Node
from capgame.sim.requests import Vitals
from capgame.strategies.inspector import ReplicaInspector
from capgame.strategies.knob import FailureMode, Knob, TypedKnob
from capgame.strategies.latency import BaselineLatency, mean_latency
from capgame.strategies.locks import checks_tokens
from capgame.strategies.mechanisms import REPEATED_RETRY, Mechanism
from capgame.values.move_kind import MoveKind
from capgame.values.sequential import Lock, SequentialSpec, State


@dataclass(frozen=True, slots=True)
class NodeStatus:
    """A protocol-independent description of a node, from which the screens draw it.

    `log_tail` holds the term of each log entry from position `log_from` on. Entries with equal position and term are
    equal.
    """

    role: str
    leads: bool
    epoch: int
    newest: int  # index of the last log entry, or the newest version if there is no log
    log_from: int = 0
    log_tail: tuple[int, ...] = ()
    committed: int = 0  # number of entries known to be committed
    leader: str | None = None  # the node that it believes is the leader
    waits_for: tuple[str, ...] = ()  # nodes whose acknowledgements its writes are waiting for
    enough: int = 0  # how many of those must acknowledge; 0 means all
    own_count: bool = False  # `newest` is a local count that cannot be compared between nodes
    meter: str = ""  # a short figure shown beside the node
    notes: tuple[str, ...] = ()  # lines for the inspector
    line: tuple[str, ...] = ()  # the chain as this node knows it, head first
    catching_up: bool = False  # it is copying data in order to join
    resyncs: tuple[tuple[str, bool], ...] = ()  # (replica being resynced, whether it is waiting for a slot)
    voters: tuple[str, ...] = ()  # the voters as this node knows them, if membership can change
    hinted: tuple[str, ...] = ()  # keys for which it holds hints

    @property
    def members(self) -> tuple[str, ...]:
        """The members as this node knows them; empty if membership cannot change."""
        return self.line or self.voters


class FuzzScenario(NamedTuple):
    """Knobs, faults and moves that tend to reach rare states. The fuzzer starts some of its trials from them."""

    knobs: Mapping[str, str] = MappingProxyType({})  # values as text
    faults: tuple[str, ...] = ()  # fault kinds to use; empty means any
    moves: tuple[str, ...] = ()  # move verbs to use; empty means any


class MissingMethod(SimulationError, NotImplementedError):
    """A user's strategy lacks a required method. Screens and commands report it as the strategy's error."""


class Strategy(Node):
    """A node that runs a replication protocol.

    A subclass adds message handlers, sets the class attributes that describe it, and implements at least `view`.
    Without `asked` and `when_cut`, the screens predict no latency or CAP label. The other hooks have defaults.

    To refuse a request, a handler returns `Refused(why)` if the operation did not happen and never will, or
    `Unsure(why)` if it may have. To refuse a move or a fault, `why_no_effect`, `operate` and `stale_plan` return `why`
    itself.

    Where a `capgame.i18n.ReasonCode` fits, make `why` a `Reason`, as in
    `Refused(Reason(ReasonCode.NOT_LEADER, node=self.name))`. The game translates it, and uses the code to choose
    headlines, advice and what fog hides. Any other string is shown as it is, unless it is the text of a code, which
    then counts as that code. The reason for refusing a request or a fault is part of the run's digest, so it must not
    depend on the language, and rewording it invalidates recorded runs.
    """

    id: ClassVar[str]  # the registry name, such as "raft"
    title: ClassVar[str]  # by default, the name of the class
    paper: ClassVar[str] = ""  # the citation of the protocol
    promises: ClassVar[str] = ""  # its guarantee, in words for the player
    fails: ClassVar[str] = ""  # how it fails, in words for the player
    failure_mode: ClassVar[FailureMode] = FailureMode.UNANSWERED  # its typical failure mode
    epoch_letter: ClassVar[str] = "e"  # shown before the epoch number: "t" (term), "e" (epoch) or "v" (version)
    in_line: ClassVar[bool] = False  # replicas form a chain, whose order a level can set in `cluster.chain`
    leaderless: ClassVar[bool] = False  # any node can coordinate a request
    everywhere: ClassVar[bool] = False  # every region stores every key, so each shard needs a node per region
    agrees: ClassVar[bool] = False  # it offers compare-and-set that survives the loss of a minority
    by_majority: ClassVar[bool] = False  # a node that cannot reach a majority serves nothing
    grants_leases: ClassVar[bool] = False  # its locks have the built-in leases, so its grants can be checked
    witnesses: ClassVar[bool] = False  # it can use nodes that vote but store no data
    monitor_node_class: ClassVar[type[Node]] = MonitorNode  # the node class for a monitor site's machine
    # The moves, faults and disk fates that void its consistency claim (see `voids`). "retry" means a resent update.
    void: ClassVar[tuple[str, ...]] = ("clock", "force", "lose-sync", "replace", "stale-plan", "wipe")
    rejoins: ClassVar[bool] = False  # its claim survives wiping a minority of disks
    regroups: ClassVar[bool] = False  # it drops unreachable members, so a few nodes may hold the only copies
    acknowledges_alone: ClassVar[bool] = False  # a write may be on no disk but that of the node that was asked
    divides: ClassVar[bool] = False  # replicas hold shares of a stock, and one without a share may refuse
    cluster_keys: ClassVar[tuple[str, ...]] = ()  # which of `lag`, `shards`, `prefer` and `chain` it uses
    knobs: ClassVar[dict[str, Knob]] = {}
    probes: ClassVar[Mapping[str, str]] = {}  # rare states for the fuzzer to reach: name -> description
    mechanisms: ClassVar[tuple[Mechanism, ...]] = (REPEATED_RETRY,)  # how it goes wrong, most specific first
    scenarios: ClassVar[tuple[FuzzScenario, ...]] = ()  # for probes that random trials rarely reach
    verbs: ClassVar[tuple[str, ...]] = ()  # protocol-specific moves, in addition to the general ones
    lax_reads: ClassVar[tuple[str, ...]] = ()  # values of the `reads` knob that the move `reads NODE strong` overrides
    message_styles: ClassVar[Mapping[type, str]] = {}  # message type -> how it is drawn: "vote", "hint" or "ack"
    resync_work: ClassVar[tuple[type, ...]] = ()  # messages whose load is shown as resync rather than replication
    inspector_class: ClassVar[type[ReplicaInspector]] = ReplicaInspector  # computes further figures for the screens

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        cls.title = getattr(cls, "title", cls.__name__)

    @overload
    def knob[V](self, knob: TypedKnob[V]) -> V: ...

    @overload
    def knob(self, knob: str) -> Any: ...

    def knob(self, knob: TypedKnob[Any] | str) -> Any:
        """Return a knob's current value, given its declaration or its name. The value may change during any await."""
        return self.cluster.knobs[knob if isinstance(knob, str) else knob.name]

    def reached(self, probe: str) -> None:
        """Count a visit to the rare state `probe`, for the fuzzer's coverage report. It does not affect the run."""
        assert probe in self.probes, f"{self.id} declares no probe {probe}"
        self.cluster.reached[probe] += 1

    def view(self) -> NodeStatus:
        """Return this node's status for display. Every strategy must implement this."""
        raise MissingMethod(tr("authoring.no-view", strategy=type(self).__name__))

    def copy_of(self, key: str) -> State:
        """Return this replica's local state of `key`, whether or not it would serve it; None if it is not exposed."""
        return None

    def reported_updates(self) -> Iterable[int] | None:
        """Return the `identity` of each write that has taken effect on this replica's copy, replaced ones too.

        It makes the ledger's counts exact. None means unknown, or that the `inspector_class` reports them.
        """
        return None

    @property
    def keeps_every_key(self) -> bool:
        """False if keys are partitioned, so that this replica's state says nothing about keys stored elsewhere."""
        return True

    def deliver_hints(self) -> None:
        """Deliver stored hints now instead of in the next round. Called when the shift ends."""

    def salvage(self, key: str) -> State:
        """Return the newest state of `key` that could be recovered from this replica, including uncommitted updates.

        It is used when no replica answers the final reads, or the cluster ends without a leader. None means unknown,
        and then `copy_of` is used. If no replica answers and a copy is unknown too, the key's updates count as lost.
        """
        return None

    def vitals(self) -> Vitals:
        """Summarize `view` for the monitor."""
        status = self.view()
        last_term = status.log_tail[-1] if status.log_tail else 0
        return Vitals(
            status.role, status.leads, status.epoch, status.newest, last_term, status.log_from + len(status.log_tail)
        )

    @classmethod
    def create_node(cls, machine: Machine, cluster: Cluster, boot: int) -> Node:
        """Create the node for a machine. Override this to run another class on some machines, such as witnesses."""
        return cls(machine, cluster, boot)

    @classmethod
    def round_us(cls, knobs: Mapping[str, Any]) -> int:
        """Return the interval between replication rounds, or 0. The final reads wait for several rounds."""
        return 0

    @classmethod
    def merges(cls, knobs: Mapping[str, Any], sequential: SequentialSpec) -> tuple[str, ...]:
        """Return the methods that the `reconcile` move accepts for this data type, default first."""
        return ()

    @classmethod
    def why_no_effect(cls, cluster: Cluster, verb: str, args: tuple[str, ...]) -> str | None:
        """Return why one of the `verbs` moves would have no effect now, or None if it might have one.

        It is called before the move is paid for, and must not change anything.
        """
        return None

    @classmethod
    def operate(cls, cluster: Cluster, verb: str, args: tuple[str, ...], epoch: int) -> str | None:
        """Apply one of the `verbs` moves. Return None on success, or the reason for refusing it.

        The console acts on machines directly. `epoch` is a fresh number for a move that promotes a node.
        """
        return tr("strategies.has-no-verb", title=cls.title, verb=verb)

    @classmethod
    def move_outcome(cls, cluster: Cluster, verb: str, args: tuple[str, ...]) -> str:
        """Return a message about a move that `operate` has just accepted, or "" if there is nothing to add.

        It must not change anything.
        """
        return ""

    @classmethod
    def repair_goal(cls, cluster: Cluster, name: str) -> Callable[[], bool] | None:
        """Return a predicate for whether the repair just started at node `name` is complete; None if unsupported.

        The pager polls it, so it must not change anything. Writes made after this call do not count.
        """
        return None

    @classmethod
    def repair_left(cls, cluster: Cluster, name: str) -> Callable[[], int] | None:
        """Return a function that counts the node's updates not yet known to be on any peer; None if unsupported."""
        return None

    @classmethod
    def membership_goal(cls, cluster: Cluster, members: tuple[str, ...]) -> Callable[[], bool] | None:
        """Return a predicate for whether the change just started to these members is complete.

        None means that there is nothing to wait for. The pager polls the predicate, so it must not change anything.
        """
        return None

    @classmethod
    def request_cost(cls, knobs: Mapping[str, Any]) -> int:
        """Return the weight of one client request, in operations. Used to explain an overload."""
        return 1

    @classmethod
    def stale_plan(cls, cluster: Cluster, since: int) -> str | None:
        """Apply the decision that stalled automation made at time `since`. Return why it had no effect, or None.

        The strategy defines what that decision is, such as which node to promote, and whether it is checked first.
        """
        return Reason(ReasonCode.NO_AUTOMATION, strategy=str(cls.title))

    @classmethod
    def refuses(cls, sequential: SequentialSpec) -> str:
        """Return why this strategy cannot replicate the data type, or "" if it can."""
        return ""

    @classmethod
    def model(cls, knobs: Mapping[str, Any]) -> str:
        """Return the name of the consistency model claimed at these knob values, or "" if there is none."""
        return "linearizable"

    # Descriptions for the screens.

    @classmethod
    def promised(cls, values: Mapping[str, str]) -> str:
        """Return the guarantee to display for these knob values, given as text. Omitted knobs have their defaults."""
        weakened = (knob.left_of_promise(values[name]) for name, knob in cls.knobs.items() if name in values)
        return next(filter(None, weakened), cls.promises)

    @classmethod
    def describe_failures(cls, values: Mapping[str, str]) -> str:
        """Like `promised`, for `fails`."""
        return cls.fails

    @classmethod
    def has_primary(cls) -> bool:
        """Return whether the leader is promoted by an operator or monitor, rather than elected or absent."""
        return MoveKind.PROMOTE in cls.verbs

    @classmethod
    def leader_word(cls) -> str:
        """Return the protocol's term for its leader, or "" if it is leaderless."""
        if cls.leaderless:
            return ""
        if cls.in_line:
            return "head"
        return "primary" if cls.has_primary() else "leader"

    @classmethod
    def epoch_word(cls) -> str:
        """Return the word that `epoch_letter` stands for."""
        return {"t": "term", "e": "epoch"}.get(cls.epoch_letter, "version")

    @classmethod
    def has_use_for(cls, what: str) -> bool:
        """Return whether any knob needs this feature of a level: "monitor", "witness", "directory" or "locks"."""
        return any(knob.needs == what for knob in cls.knobs.values())

    @classmethod
    def failover_scope(cls, knobs: Mapping[str, Any]) -> str:
        """Return where the monitor may promote a node by itself: "anywhere", "region", or "" for nowhere."""
        scope = str(knobs.get("failover-scope", "anywhere")) if knobs.get("failover") == "auto" else "off"
        return "" if scope == "off" else scope

    @classmethod
    def reads_laxly(cls, knobs: Mapping[str, Any]) -> bool:
        """Return whether reads may be stale at these knob values, unless `reads NODE strong` is applied."""
        return knobs.get("reads") in cls.lax_reads

    # Guarantees that the fuzzer checks.

    @classmethod
    def claim(cls, knobs: Mapping[str, Any], sequential: SequentialSpec) -> str:
        """Return the guarantee for this data type at these knob values, or "" if there is none.

        It is a level's consistency model or a weaker one that the fuzzer can check, down to `convergent` (replicas
        agree once the system is quiet).
        """
        # A lock holder can be paused past its lease, which only the resource's token check detects.
        return "" if isinstance(sequential, Lock) and not checks_tokens(knobs) else cls.model(knobs)

    @classmethod
    def voids(cls, knobs: Mapping[str, Any], sequential: SequentialSpec) -> tuple[str, ...]:
        """Return the moves and faults (and `wipe` and `retry`) that void the claim at these knob values."""
        return cls.void

    @classmethod
    def needs(cls, knobs: Mapping[str, Any], nodes: int) -> int:
        """Return how many of `nodes` nodes must be healthy and connected for every request to succeed."""
        return nodes // 2 + 1

    @classmethod
    def recovers_us(cls, knobs: Mapping[str, Any]) -> int:
        """Return the maximum time until service resumes once enough nodes are healthy."""
        return 10_000_000

    # Predictions made without running the simulation.

    @classmethod
    def first_leader(cls, knobs: Mapping[str, Any], members: Sequence[str]) -> str:
        """Return the initial leader, or "" if there is none or it is not known in advance."""
        return ""

    @classmethod
    def asked(cls, geography: Geography, knobs: Mapping[str, Any], node: str, f: str) -> BaselineLatency:
        """Return the fault-free latency of `f` ("read" or "write") at `node`, without the client's trip there."""
        raise NotImplementedError

    @classmethod
    def when_cut(cls, geography: Geography, knobs: Mapping[str, Any], side: Sequence[str], f: str) -> FailureMode:
        """Return how `f` ("read" or "write") fails on the nodes of `side` during a long partition from the others."""
        raise NotImplementedError

    @classmethod
    def always_answers(cls, geography: Geography, knobs: Mapping[str, Any], sequential: SequentialSpec) -> bool:
        """Return whether every live replica answers reads and writes in a partition: the A of CAP."""
        outcomes = (cls.when_cut(geography, knobs, (node,), f) for node in geography.copies for f in ("read", "write"))
        return FailureMode.UNANSWERED not in outcomes

    @classmethod
    def failover_loses_writes(cls, knobs: Mapping[str, Any]) -> bool:
        """Return whether even a careful leader change can lose acknowledged writes."""
        return False

    @classmethod
    def baseline_latency(cls, geography: Geography, knobs: Mapping[str, Any], group: str, f: str) -> BaselineLatency:
        """Return the mean fault-free latency of `f` ("read" or "write") for a client group."""
        region = geography.groups[group]
        serving_region = geography.nodes[home_replicas(geography, region)[0]] if geography.client_failover else region
        client_rtt_us = geography.client_rtt_us[region, serving_region]
        local_nodes = [node for node, node_region in geography.nodes.items() if node_region == serving_region]
        latencies = [cls.asked(geography, knobs, node, f) for node in local_nodes]
        return mean_latency(
            [BaselineLatency(client_rtt_us + latency.road_us, latency.agreement_us) for latency in latencies]
        )


def implements(strategy: type[Strategy], prediction: Literal["asked", "when_cut"]) -> bool:
    """Return whether the strategy overrides this method, which a user's need not."""
    return any(prediction in vars(base) for base in strategy.__mro__ if base is not Strategy)


def mechanisms_of(strategy: type[Strategy]) -> Sequence[Mechanism]:
    """Return the strategy's `mechanisms`. A user's class may have its own attribute of that name."""
    declared = (vars(base).get("mechanisms") for base in strategy.__mro__)
    return next(
        items
        for items in declared
        if isinstance(items, Sequence) and all(isinstance(item, Mechanism) for item in items)
    )

"""The table of verbs, and `Move`, a verb with its arguments.

1. A move is accepted or refused immediately, is paid for on acceptance, and takes effect `takes_us` later.
2. Undoing is free (`thaw`, `unfence`, `undrain`, `shed GROUP 0`), and is allowed wherever the original verb is.
3. An undoing verb shares the original's key, so the key toggles.
4. Verbs that act on a machine work with every strategy. `protocol` verbs work only with strategies that list them.
5. `help` is one sentence for a new player. Previews of a move's effect in the current state belong to `capgame.views`.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import KW_ONLY, dataclass
from enum import Enum, StrEnum

from capgame.i18n import tr_lazy
from capgame.values.move_kind import MoveKind
from capgame.values.units import SECOND_US, format_duration


class MoveArgument(Enum):
    """The type of a verb's argument. The value is its placeholder in usage lines."""

    GROUP = "GROUP"  # a client group
    NODE = "NODE"
    NODES = "NODE.."  # one or more nodes, to the end of the move
    WAY = "NODE|home"  # the node that a group is routed to, or `home` to undo the routing
    PLACE = "PLACE"  # a node or a region
    KNOB = "KNOB"
    VALUE = "VALUE"
    PERCENT = "PERCENT"  # a whole number from 0 to 100
    COUNT = "COUNT"  # a whole number above 0
    MANNER = "stale|strong"  # a node's read mode
    KEY = "KEY|all"
    MERGE = "lww|merge|replay"  # how replicas that differ are merged


class RequiredReach(Enum):
    """Which nodes the console must be able to reach for a move to succeed."""

    NAMED = "every node that is named"
    ANYBODY = "one of those who agree on it"
    NOBODY = "no machine is told"


class RepeatEffect(Enum):
    """What submitting the same move again does."""

    SETS = "nothing: the console knows what it has set"
    DOES = "nothing, and only the machines know whether it is done"
    ADDS = "twice as much"


class NodeDuty(Enum):
    """The role that a node must have for a verb to affect it."""

    NONE = "none"
    ASKED = "customers are sent to it"
    ANSWERS = "it answers customers"
    KEEPS = "it holds data"


class MoveTrait(Enum):
    """A fact about a verb that previews, feedback or the debrief go by."""

    # Where something is hidden, the preview leads with what was last heard of the node.
    LIVENESS_MATTERS = "what matters most about its node is whether that is alive"
    # With either of these two, the move can get the credit when failing requests are served again.
    PICKS_LEADER = "it makes one of the nodes that it names the leader"
    HELPS_LOCALLY = "it can help the customers of a node that it names"
    # A run with such a move loses the label AP.
    REFUSES_REQUESTS = "it makes a live node refuse requests"
    # The planner warns of an announced fault that would come between them.
    NEEDS_PEERS = "its node must reach the leader or, without one, a peer"
    # A skip passes over the start of a cut if only such moves are left.
    PREPARES = "it is of use before a cut, and not once that has begun"
    # While there are two primaries, the preview says what would end that instead.
    LEAVES_SPLIT = "it looks like a cure for a split brain, but is none"


HOME = "home"  # the argument of `route` that sends a client group back to its own region's nodes
ALL_KEYS = "all"
STRONG_READS = "strong"
READ_MODES = ("stale", STRONG_READS)
MERGE_POLICIES = ("lww", "merge", "replay")
REPLAY_ALL = "reconcile all replay"


@dataclass(frozen=True, slots=True)
class Verb:
    """One row of `VERBS`. `cost` is in attention points and `takes_us` in virtual microseconds."""

    name: str  # a `MoveKind`
    key: str
    arguments: tuple[MoveArgument, ...]
    help: str  # one sentence on what it does
    questions: tuple[str, ...]  # the prompt for each argument
    _: KW_ONLY
    cost: int
    takes_us: int
    undoes: str = ""  # the verb that this one reverses
    completed_by: str = ""  # the move that recovers what this one put at risk, once the fault is over
    recovers: bool = False  # it repairs what a fault left behind, so it is of use after a heal
    compensates: bool = False  # its amount is a number of updates that could not be honoured
    sets: str = ""  # the boolean attribute of `Machine` that it sets
    resets: str = ""  # the last argument that restores the default
    free_reset: bool = False  # restoring the default is free
    protocol: bool = False  # only for strategies that list it in their `verbs`
    needs: str = ""  # the feature that a strategy needs for it; shown in refusals
    reach: RequiredReach = RequiredReach.NAMED  # the nodes that the console must be able to reach
    again: RepeatEffect = RepeatEffect.DOES  # what repeating the same move does
    duty: NodeDuty = NodeDuty.NONE  # the role that a node must have for the move to affect it
    appoints: bool = False  # it changes the leader or the membership
    boots: bool = False  # it can start a machine that is down
    wipes: bool = False  # it erases the machine's disk
    in_fog: bool = False  # it is useful only if the level hides something
    sets_members: bool = False  # its arguments become the members of the cluster
    irreversible: bool = False  # it can lose data for good
    overrides: bool = False  # a later move with this verb replaces the effect of an earlier one
    workload: str = ""  # the only kind of workload that it applies to
    traits: tuple[MoveTrait, ...] | None = None  # every row of `VERBS` must state them, if only as ()

    def has_trait(self, trait: MoveTrait) -> bool:
        return self.traits is not None and trait in self.traits

    @property
    def origin(self) -> Verb:
        """The verb that this one undoes, or else this verb."""
        return VERBS.get(self.undoes, self)

    def fits_workload(self, kind: str) -> bool:
        return self.workload in ("", kind)

    @property
    def undone_by(self) -> Verb | None:
        return next((verb for verb in VERBS.values() if verb.undoes == self.name), None)

    def is_reset(self, args: Sequence[str]) -> bool:
        """Return whether these arguments restore the default: `route GROUP home`, `shed GROUP 0`."""
        return bool(self.resets) and (args[-1].lstrip("0") or "0") == self.resets

    @property
    def usage(self) -> str:
        """The usage line: `route GROUP NODE|home`."""
        return " ".join((self.name, *(argument.value for argument in self.arguments)))

    @property
    def repeats(self) -> bool:
        """Whether the last argument may be given several times."""
        return bool(self.arguments) and self.arguments[-1] is MoveArgument.NODES

    def argument(self, place: int) -> MoveArgument | None:
        """Return the type of the argument at index `place`, or None if the verb takes fewer."""
        if place < len(self.arguments):
            return self.arguments[place]
        return MoveArgument.NODES if self.repeats else None

    def question(self, place: int) -> str:
        """Return the prompt for the argument at index `place`."""
        return self.questions[min(place, len(self.questions) - 1)]


_NODE, _WHICH_NODE = MoveArgument.NODE, (tr_lazy("moves.which-node"),)
_VERB_TABLE = (
    Verb(
        MoveKind.ROUTE, "r", (MoveArgument.GROUP, MoveArgument.WAY),
        tr_lazy("moves.route"),
        (tr_lazy("moves.whose-customers"), tr_lazy("moves.route-to")),
        cost=1, takes_us=SECOND_US // 2, resets=HOME,
        reach=RequiredReach.NOBODY, again=RepeatEffect.SETS, duty=NodeDuty.ASKED, overrides=True,
        traits=(MoveTrait.LIVENESS_MATTERS,),
    ),
    Verb(
        MoveKind.TUNE, "t", (MoveArgument.KNOB, MoveArgument.VALUE),
        tr_lazy("moves.tune"),
        (tr_lazy("moves.which-knob"), tr_lazy("moves.which-value")),
        cost=1, takes_us=SECOND_US // 2, reach=RequiredReach.NOBODY, again=RepeatEffect.SETS, overrides=True,
        traits=(),
    ),
    Verb(
        MoveKind.FREEZE, "z", (_NODE,), tr_lazy("moves.freeze"), _WHICH_NODE,
        cost=1, takes_us=SECOND_US // 2, sets="frozen", again=RepeatEffect.SETS, duty=NodeDuty.ANSWERS,
        traits=(MoveTrait.LIVENESS_MATTERS, MoveTrait.REFUSES_REQUESTS),
    ),
    Verb(
        MoveKind.THAW, "z", (_NODE,), tr_lazy("moves.thaw"), _WHICH_NODE,
        cost=0, takes_us=SECOND_US // 2, undoes=MoveKind.FREEZE, again=RepeatEffect.SETS,
        traits=(MoveTrait.HELPS_LOCALLY,),
    ),
    Verb(
        MoveKind.READS, "o", (_NODE, MoveArgument.MANNER),
        tr_lazy("moves.reads"),
        (tr_lazy("moves.whose-reads"), tr_lazy("moves.which-reads")),
        cost=1, takes_us=SECOND_US // 2,
        protocol=True, needs=tr_lazy("moves.reads-needs"), again=RepeatEffect.SETS, duty=NodeDuty.ANSWERS,
        traits=(MoveTrait.HELPS_LOCALLY,),
    ),
    Verb(
        MoveKind.SHED, "s", (MoveArgument.GROUP, MoveArgument.PERCENT),
        tr_lazy("moves.shed"),
        (tr_lazy("moves.whose-customers"), tr_lazy("moves.shed-how-many")),
        cost=1, takes_us=SECOND_US // 2, resets="0", free_reset=True,
        reach=RequiredReach.NOBODY, again=RepeatEffect.SETS, overrides=True,
        traits=(),
    ),
    Verb(
        MoveKind.DRAIN, "d", (_NODE,), tr_lazy("moves.drain"), _WHICH_NODE,
        cost=1, takes_us=SECOND_US // 2, sets="drained", again=RepeatEffect.SETS, duty=NodeDuty.ASKED,
        traits=(),
    ),
    Verb(
        MoveKind.UNDRAIN, "d", (_NODE,), tr_lazy("moves.undrain"), _WHICH_NODE,
        cost=0, takes_us=SECOND_US // 2, undoes=MoveKind.DRAIN, again=RepeatEffect.SETS, duty=NodeDuty.ASKED,
        traits=(),
    ),
    Verb(
        MoveKind.FENCE, "f", (_NODE,), tr_lazy("moves.fence"), _WHICH_NODE,
        cost=2, takes_us=SECOND_US, sets="fenced", again=RepeatEffect.SETS, duty=NodeDuty.ANSWERS,
        traits=(MoveTrait.LIVENESS_MATTERS, MoveTrait.REFUSES_REQUESTS),
    ),
    Verb(
        MoveKind.UNFENCE, "f", (_NODE,), tr_lazy("moves.unfence"), _WHICH_NODE,
        cost=0, takes_us=SECOND_US, undoes=MoveKind.FENCE, again=RepeatEffect.SETS,
        traits=(),
    ),
    Verb(
        MoveKind.PROMOTE, "p", (_NODE,),
        tr_lazy("moves.promote"),
        (tr_lazy("moves.which-copy"),),
        cost=2, takes_us=2 * SECOND_US,
        protocol=True, needs=tr_lazy("moves.promote-needs"), duty=NodeDuty.KEEPS, appoints=True,
        irreversible=True, overrides=True, completed_by=REPLAY_ALL,
        traits=(MoveTrait.LIVENESS_MATTERS, MoveTrait.PICKS_LEADER),
    ),
    Verb(
        MoveKind.TRANSFER, "x", (_NODE,),
        tr_lazy("moves.transfer"),
        (tr_lazy("moves.transfer-to"),),
        cost=1, takes_us=SECOND_US // 2,
        protocol=True, needs=tr_lazy("moves.transfer-needs"), appoints=True, overrides=True,
        traits=(MoveTrait.PREPARES, MoveTrait.LIVENESS_MATTERS, MoveTrait.PICKS_LEADER, MoveTrait.NEEDS_PEERS),
    ),
    Verb(
        MoveKind.RECONFIGURE, "c", (MoveArgument.NODES,),
        tr_lazy("moves.reconfigure"),
        (tr_lazy("moves.who-stays"), tr_lazy("moves.who-else")),
        cost=2, takes_us=2 * SECOND_US,
        protocol=True, needs=tr_lazy("moves.reconfigure-needs"), reach=RequiredReach.ANYBODY, appoints=True,
        sets_members=True, overrides=True,
        traits=(MoveTrait.LIVENESS_MATTERS,),
    ),
    Verb(
        MoveKind.FORCE, "u", (MoveArgument.NODES,),
        tr_lazy("moves.force"),
        (tr_lazy("moves.who-goes-on"), tr_lazy("moves.who-else")),
        cost=3, takes_us=3 * SECOND_US,
        protocol=True, needs=tr_lazy("moves.force-needs"), appoints=True, sets_members=True, irreversible=True,
        completed_by=REPLAY_ALL,
        traits=(MoveTrait.LIVENESS_MATTERS, MoveTrait.PICKS_LEADER),
    ),
    Verb(
        MoveKind.RESTART, "b", (_NODE,), tr_lazy("moves.restart"), _WHICH_NODE,
        cost=2, takes_us=3 * SECOND_US, boots=True,
        traits=(MoveTrait.LIVENESS_MATTERS, MoveTrait.HELPS_LOCALLY, MoveTrait.LEAVES_SPLIT),
    ),
    Verb(
        MoveKind.REPLACE, "w", (_NODE,), tr_lazy("moves.replace"), _WHICH_NODE,
        cost=3, takes_us=8 * SECOND_US, boots=True, wipes=True, irreversible=True,
        traits=(MoveTrait.LIVENESS_MATTERS,),
    ),
    Verb(
        MoveKind.REPAIR, "a", (_NODE,),
        tr_lazy("moves.repair"),
        (tr_lazy("moves.repair-whom"),),
        cost=1, takes_us=SECOND_US,
        protocol=True, needs=tr_lazy("moves.repair-needs"), duty=NodeDuty.KEEPS,
        traits=(MoveTrait.NEEDS_PEERS, MoveTrait.LEAVES_SPLIT),
    ),
    Verb(
        MoveKind.RECONCILE, "e", (MoveArgument.KEY, MoveArgument.MERGE),
        tr_lazy("moves.reconcile"),
        (tr_lazy("moves.reconcile-keys"), tr_lazy("moves.reconcile-how")),
        cost=1, takes_us=SECOND_US,
        protocol=True, needs=tr_lazy("moves.reconcile-needs"), reach=RequiredReach.ANYBODY, recovers=True,
        traits=(),
    ),
    Verb(
        MoveKind.REBALANCE, "n", (_NODE, _NODE, MoveArgument.COUNT),
        tr_lazy("moves.rebalance"),
        (tr_lazy("moves.who-gives"), tr_lazy("moves.who-gets"), tr_lazy("moves.how-many")),
        cost=1, takes_us=SECOND_US // 2,
        protocol=True, needs=tr_lazy("moves.rebalance-needs"), again=RepeatEffect.ADDS, duty=NodeDuty.KEEPS,
        traits=(MoveTrait.PREPARES, MoveTrait.HELPS_LOCALLY,),
    ),
    Verb(
        MoveKind.CLOCK, "v", (_NODE,), tr_lazy("moves.clock"), _WHICH_NODE,
        cost=1, takes_us=SECOND_US // 2,
        traits=(),
    ),
    Verb(
        MoveKind.PROBE, "y", (_NODE,), tr_lazy("moves.probe"), _WHICH_NODE,
        cost=1, takes_us=SECOND_US, reach=RequiredReach.NOBODY, in_fog=True,
        traits=(),
    ),
    Verb(
        MoveKind.MEND, "m", (MoveArgument.PLACE, MoveArgument.PLACE),
        tr_lazy("moves.mend"),
        (tr_lazy("moves.from-where"), tr_lazy("moves.to-where")),
        cost=4, takes_us=12 * SECOND_US, reach=RequiredReach.NOBODY,
        traits=(),
    ),
    Verb(
        MoveKind.REFUND, "$", (MoveArgument.COUNT,), tr_lazy("moves.refund"), (tr_lazy("moves.refund-how-many"),),
        cost=1, takes_us=SECOND_US // 2, reach=RequiredReach.ANYBODY, again=RepeatEffect.ADDS, workload="tickets",
        recovers=True, compensates=True,
        traits=(),
    ),
)  # fmt: skip

VERBS: dict[str, Verb] = {verb.name: verb for verb in _VERB_TABLE}


@dataclass(frozen=True, slots=True)
class Move:
    """A verb with its arguments, such as `route eu n1`. `at` is its time in virtual microseconds; None means now."""

    verb: str  # a `MoveKind`, or the equal string
    args: tuple[str, ...]
    at: int | None = None

    @property
    def text(self) -> str:
        """The move without its time, as logs and results show it: `route eu n1`."""
        return " ".join((self.verb, *self.args))

    @property
    def words(self) -> tuple[str, ...]:
        """The verb and the arguments, for comparing moves: `mend a b` and `mend b a` have the same."""
        return self.verb, *(sorted(self.args) if MoveArgument.PLACE in self.row.arguments else self.args)

    @property
    def line(self) -> str:
        """The move as a script line that parses back to it: `16s route eu n1`."""
        return self.text if self.at is None else f"{format_duration(self.at)} {self.text}"

    @property
    def cost(self) -> int:
        return 0 if self.is_free_reset else self.row.cost

    @property
    def is_free_reset(self) -> bool:
        """Whether it only ends a temporary measure, as `shed GROUP 0` does."""
        return self.row.free_reset and self.row.is_reset(self.args)

    @property
    def knob_change(self) -> tuple[str, str] | None:
        """The knob that it sets and the new value as text, or None if it sets no knob."""
        return (self.args[0], self.args[1]) if MoveArgument.VALUE in self.row.arguments else None

    @property
    def row(self) -> Verb:
        """The verb's entry in `VERBS`."""
        return VERBS[self.verb]


class MoveStatus(StrEnum):
    """The state of a submitted move."""

    REFUSED = "refused"  # rejected on submission
    PENDING = "pending"  # accepted, but not yet in effect
    DONE = "done"
    FAILED = "failed"  # accepted, but could not be applied

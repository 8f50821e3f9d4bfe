"""The verbs, declared once: whoever handles a move reads here what it is.

Rules:
1. A move is accepted or refused at once, is paid when it is accepted, and happens `takes_us` later.
2. Undoing is free: `thaw` undoes `freeze`, `unfence` undoes `fence`, `undrain` undoes `drain`, and `shed GROUP 0` costs
   nothing. Who may do may undo.
3. An undoing verb has the key of the verb it undoes; on a screen that key toggles.
4. What an operator does to a machine every strategy suffers; the other verbs are for strategies that list them.
5. `help` is one plain sentence, for whoever has never seen the verb. What follows of it here and now is told by
   `telling/preview.py`, where there is more to say.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import KW_ONLY, dataclass
from enum import Enum

from capgame.values.units import SECOND_US
from capgame.words import later


class Argument(Enum):
    """What a verb is told; the value is how usage lines spell it."""

    GROUP = "GROUP"  # a client group
    NODE = "NODE"
    NODES = "NODE.."  # one or more nodes, to the end of the move
    WAY = "NODE|home"  # whom a group talks to: a node, or `home` to undo the routing
    PLACE = "PLACE"  # a node or a region
    KNOB = "KNOB"
    VALUE = "VALUE"
    PERCENT = "PERCENT"  # a whole number from 0 to 100
    COUNT = "COUNT"  # a whole number above 0
    MANNER = "stale|strong"  # what reads a node answers
    KEY = "KEY|all"
    MERGE = "lww|merge|replay"  # how copies that differ are settled


class Reach(Enum):
    """Whom the console has to reach."""

    NAMED = "every node that is named"
    ANYBODY = "one of those who agree on it"
    NOBODY = "no machine is told"


class Again(Enum):
    """What it is to ask for the same once more."""

    SETS = "nothing: the console knows what it has set"
    DOES = "nothing, and only the machines know whether it is done"
    ADDS = "twice as much"


class Duty(Enum):
    """What a node has to do for others, so that a verb means something to it."""

    NONE = "none"
    ASKED = "customers are sent to it"
    ANSWERS = "it answers customers"
    KEEPS = "it holds data"


HOME = "home"
ALL = "all"
MANNERS = ("stale", "strong")
MERGES = ("lww", "merge", "replay")


@dataclass(frozen=True, slots=True)
class Verb:
    """One row of the table. `cost` is in attention, `takes_us` in virtual microseconds."""

    name: str
    key: str
    arguments: tuple[Argument, ...]
    help: str  # what it does
    questions: tuple[str, ...]  # what is asked for, argument by argument: they say which way the move goes
    _: KW_ONLY
    cost: int
    takes_us: int
    undoes: str = ""  # the verb that this one takes back
    sets: str = ""  # what a node is until that is undone: a flag of `Machine`
    resets: str = ""  # the last word with which it takes itself back
    free_reset: bool = False  # and then it costs nothing
    protocol: bool = False  # only strategies that have it among their `verbs` know it; else all suffer it
    needs: str = ""  # what those have, for whoever asks why another does not
    reach: Reach = Reach.NAMED
    again: Again = Again.DOES
    duty: Duty = Duty.NONE
    appoints: bool = False  # whoever is named takes over: who leads, or who belongs to the cluster, is another then
    boots: bool = False  # it is of use to a machine that is down
    wipes: bool = False  # what its disk had is gone
    in_fog: bool = False  # it means something only where machines are seen through a monitor

    @property
    def origin(self) -> Verb:
        """The verb that it undoes, or itself: both are about the same thing."""
        return VERBS.get(self.undoes, self)

    @property
    def undone_by(self) -> Verb | None:
        return next((verb for verb in VERBS.values() if verb.undoes == self.name), None)

    def is_reset(self, args: Sequence[str]) -> bool:
        """Whether these words take it back: `route GROUP home`, `shed GROUP 00`."""
        return bool(self.resets) and (args[-1].lstrip("0") or "0") == self.resets

    @property
    def usage(self) -> str:
        """`route GROUP NODE|home`."""
        return " ".join((self.name, *(argument.value for argument in self.arguments)))

    @property
    def repeats(self) -> bool:
        """Its last argument may be given several times."""
        return bool(self.arguments) and self.arguments[-1] is Argument.NODES

    def argument(self, place: int) -> Argument | None:
        if place < len(self.arguments):
            return self.arguments[place]
        return Argument.NODES if self.repeats else None

    def question(self, place: int) -> str:
        return self.questions[min(place, len(self.questions) - 1)]


_NODE, _WHICH = Argument.NODE, (later("moves.which-node"),)
_TABLE = (
    Verb(
        "route", "r", (Argument.GROUP, Argument.WAY),
        later("moves.route"),
        (later("moves.whose-customers"), later("moves.route-to")),
        cost=1, takes_us=SECOND_US // 2, resets=HOME, reach=Reach.NOBODY, again=Again.SETS, duty=Duty.ASKED,
    ),
    Verb(
        "tune", "t", (Argument.KNOB, Argument.VALUE),
        later("moves.tune"),
        (later("moves.which-knob"), later("moves.which-value")),
        cost=1, takes_us=SECOND_US // 2, reach=Reach.NOBODY, again=Again.SETS,
    ),
    Verb(
        "freeze", "z", (_NODE,), later("moves.freeze"), _WHICH,
        cost=1, takes_us=SECOND_US // 2, sets="frozen", again=Again.SETS, duty=Duty.ANSWERS,
    ),
    Verb(
        "thaw", "z", (_NODE,), later("moves.thaw"), _WHICH,
        cost=0, takes_us=SECOND_US // 2, undoes="freeze", again=Again.SETS,
    ),
    Verb(
        "reads", "v", (_NODE, Argument.MANNER),
        later("moves.reads"),
        (later("moves.whose-reads"), later("moves.which-reads")),
        cost=1, takes_us=SECOND_US // 2,
        protocol=True, needs=later("moves.reads-needs"), again=Again.SETS, duty=Duty.ANSWERS,
    ),
    Verb(
        "shed", "s", (Argument.GROUP, Argument.PERCENT),
        later("moves.shed"),
        (later("moves.whose-customers"), later("moves.shed-how-many")),
        cost=1, takes_us=SECOND_US // 2, resets="0", free_reset=True, reach=Reach.NOBODY, again=Again.SETS,
    ),
    Verb(
        "drain", "d", (_NODE,), later("moves.drain"), _WHICH,
        cost=1, takes_us=SECOND_US // 2, sets="drained", again=Again.SETS, duty=Duty.ASKED,
    ),
    Verb(
        "undrain", "d", (_NODE,), later("moves.undrain"), _WHICH,
        cost=0, takes_us=SECOND_US // 2, undoes="drain", again=Again.SETS, duty=Duty.ASKED,
    ),
    Verb(
        "fence", "f", (_NODE,), later("moves.fence"), _WHICH,
        cost=2, takes_us=SECOND_US, sets="fenced", again=Again.SETS, duty=Duty.ANSWERS,
    ),
    Verb(
        "unfence", "f", (_NODE,), later("moves.unfence"), _WHICH,
        cost=0, takes_us=SECOND_US, undoes="fence", again=Again.SETS,
    ),
    Verb(
        "promote", "p", (_NODE,),
        later("moves.promote"),
        (later("moves.which-copy"),),
        cost=2, takes_us=2 * SECOND_US,
        protocol=True, needs=later("moves.promote-needs"), duty=Duty.KEEPS, appoints=True,
    ),
    Verb(
        "transfer", "x", (_NODE,),
        later("moves.transfer"),
        (later("moves.transfer-to"),),
        cost=1, takes_us=SECOND_US // 2,
        protocol=True, needs=later("moves.transfer-needs"), appoints=True,
    ),
    Verb(
        "reconfigure", "c", (Argument.NODES,),
        later("moves.reconfigure"),
        (later("moves.who-stays"), later("moves.who-else")),
        cost=2, takes_us=2 * SECOND_US,
        protocol=True, needs=later("moves.reconfigure-needs"), reach=Reach.ANYBODY, appoints=True,
    ),
    Verb(
        "force", "u", (Argument.NODES,),
        later("moves.force"),
        (later("moves.who-goes-on"), later("moves.who-else")),
        cost=3, takes_us=3 * SECOND_US,
        protocol=True, needs=later("moves.force-needs"), appoints=True,
    ),
    Verb(
        "restart", "b", (_NODE,), later("moves.restart"), _WHICH,
        cost=2, takes_us=3 * SECOND_US, boots=True,
    ),
    Verb(
        "replace", "w", (_NODE,), later("moves.replace"), _WHICH,
        cost=3, takes_us=8 * SECOND_US, boots=True, wipes=True,
    ),
    Verb(
        "repair", "a", (_NODE,),
        later("moves.repair"),
        (later("moves.repair-whom"),),
        cost=1, takes_us=SECOND_US,
        protocol=True, needs=later("moves.repair-needs"), duty=Duty.KEEPS,
    ),
    Verb(
        "reconcile", "e", (Argument.KEY, Argument.MERGE),
        later("moves.reconcile"),
        (later("moves.reconcile-keys"), later("moves.reconcile-how")),
        cost=1, takes_us=SECOND_US,
        protocol=True, needs=later("moves.reconcile-needs"), reach=Reach.ANYBODY,
    ),
    Verb(
        "rebalance", "n", (_NODE, _NODE, Argument.COUNT),
        later("moves.rebalance"),
        (later("moves.who-gives"), later("moves.who-gets"), later("moves.how-many")),
        cost=1, takes_us=SECOND_US // 2,
        protocol=True, needs=later("moves.rebalance-needs"), again=Again.ADDS, duty=Duty.KEEPS,
    ),
    Verb(
        "clock", "o", (_NODE,), later("moves.clock"), _WHICH,
        cost=1, takes_us=SECOND_US // 2,
    ),
    Verb(
        "probe", "y", (_NODE,), later("moves.probe"), _WHICH,
        cost=1, takes_us=SECOND_US, reach=Reach.NOBODY, in_fog=True,
    ),
    Verb(
        "mend", "m", (Argument.PLACE, Argument.PLACE),
        later("moves.mend"),
        (later("moves.from-where"), later("moves.to-where")),
        cost=4, takes_us=12 * SECOND_US, reach=Reach.NOBODY,
    ),
)  # fmt: skip

VERBS: dict[str, Verb] = {verb.name: verb for verb in _TABLE}

"""Moves: what the player may do, how it is written, what of it is legal here, and what pays for it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field, replace
from enum import Enum, StrEnum
from itertools import product

from capgame.errors import BadInput, Problem, nearest
from capgame.values.units import SECOND_US, on_night, parse_instant, show_duration, whole_number
from capgame.words import later, listed, say

# ── The verbs, declared once: whoever handles a move reads here what it is.
#
# Rules:
# 1. A move is accepted or refused at once, is paid when it is accepted, and happens `takes_us` later.
# 2. Undoing is free: `thaw` undoes `freeze`, `unfence` undoes `fence`, `undrain` undoes `drain`, and `shed GROUP 0`
#    costs nothing. Who may do may undo.
# 3. An undoing verb has the key of the verb it undoes; on a screen that key toggles.
# 4. What an operator does to a machine every strategy suffers; the other verbs are for strategies that list them.
# 5. `help` is one plain sentence, for whoever has never seen the verb. What follows of it here and now is told by
#    `telling/_preview.py`, where there is more to say.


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


# ── Attention pays for moves: a budget with a slow refill.
#
# Rules:
# 1. It starts full, and is never above the budget or below zero.
# 2. Below the budget one comes back every `refill_us`; the first one that long after the budget was first touched.
# 3. It is taken when a move is accepted, and given back when the move is refused at its effect.
#
# A value, not a thing: `spend` and `give_back` return the next state, so a view or a replay can hold any of them.
# All instants are virtual microseconds.

FREE = 1_000_000  # so much that nothing is ever too dear: nobody counts it


@dataclass(frozen=True, slots=True)
class Attention:
    """What there was at the instant `since`, when the refill now under way began."""

    most: int
    refill_us: int  # 0: nothing comes back
    have: int
    since: int = 0

    @classmethod
    def full(cls, budget: int, refill_us: int) -> Attention:
        return cls(budget, refill_us, budget)

    def at(self, now: int) -> Attention:
        assert now >= self.since, (now, self.since)
        if self.have >= self.most:
            return replace(self, since=now)
        came = (now - self.since) // self.refill_us if self.refill_us else 0
        have = min(self.most, self.have + came)
        return replace(self, have=have, since=now if have == self.most else self.since + came * self.refill_us)

    def affords(self, cost: int, now: int) -> bool:
        return self.at(now).have >= cost

    def spend(self, cost: int, now: int) -> Attention:
        """Pay for a move; whoever calls has asked `affords`."""
        there = self.at(now)
        assert 0 <= cost <= there.have, (cost, there)
        return replace(there, have=there.have - cost)

    def give_back(self, cost: int, now: int) -> Attention:
        """Undo a payment: the move was refused at its effect."""
        there = self.at(now)
        return replace(there, have=min(self.most, there.have + cost))

    def refill_in(self, now: int) -> int | None:
        """How long until the next one comes back; None when it is full, or nothing ever comes."""
        there = self.at(now)
        if there.have >= self.most or not self.refill_us:
            return None
        return there.since + self.refill_us - now

    def affords_at(self, cost: int, now: int) -> int | None:
        """When this can be paid if nothing else is bought: a refusal says it. None: never."""
        there = self.at(now)
        if there.have >= cost:
            return now
        if cost > self.most or not self.refill_us:
            return None
        return there.since + (cost - there.have) * self.refill_us


# ── The command language: `route eu n1`, in a script `16s route eu n1`, or `page 1 + 4s route eu n1`.
#
# Only words and their number are judged here; whether they name anything on this board is for `legal.check`.
# A script is one move a line; blank lines and what follows `#` are passed over.

EXAMPLE = "16s route eu n1"


def parse_move(text: str, thing: str = "move") -> Move:
    """A move, with or without the time at which it is wanted."""
    words = text.split()
    if not words:
        raise BadInput(Problem(thing, text, say("moves.empty"), say("moves.for-example", example=EXAMPLE)))
    at = (
        parse_instant(words.pop(0), say("moves.time-of", thing=thing)) if words[0].lstrip("+-.")[:1].isdigit() else None
    )
    if not words:
        raise BadInput(Problem(thing, text, say("moves.no-verb"), say("moves.for-example", example=EXAMPLE)))
    verb = _verb(words[0], thing)
    _count(verb, words[1:], text, thing)
    if verb.arguments[-1:] == (Argument.PERCENT,) and words[-1] != "%":  # as the screen writes it
        words[-1] = words[-1].removesuffix("%")
    return Move(verb.name, tuple(words[1:]), at)


def parse_now(text: str) -> Move:
    """A move for this instant. One with a time is refused: it would happen now, whatever it says."""
    move = parse_move(text)
    if move.at is not None:
        raise BadInput(Problem("move", text, say("moves.without-time"), say("moves.write-usage", usage=move.text)))
    return move


def parse_timed(text: str, thing: str = "move") -> Move:
    move = parse_move(text, thing)
    if move.at is None:
        advice = say("moves.for-example", example=f"16s {move.text}")
        raise BadInput(Problem(thing, text, say("moves.with-time"), advice))
    return move


def parse_script(text: str, name: str, rings: Sequence[int] = ()) -> tuple[Move, ...]:
    """The moves of a file, one a line, in the order written; all lines that are none are refused together.

    `rings` are the instants of the night's pages, from which a line may tell its time.
    """
    moves: list[Move] = []
    problems: list[Problem] = []
    for number, line in enumerate(text.split("\n"), start=1):
        written = line.partition("#")[0]
        if not written.strip():
            continue
        try:
            moves.append(parse_timed(on_night(written.strip(), rings)))
        except BadInput as bad:
            problems += [replace(problem, where=f"{name}:{number}") for problem in bad.problems]
    if problems:
        raise BadInput(*problems)
    return tuple(moves)


def _verb(word: str, thing: str) -> Verb:
    if word not in VERBS:
        raise BadInput(Problem(thing, word, say("moves.a-verb"), nearest(word.lower(), VERBS)))
    return VERBS[word]


def _count(verb: Verb, args: list[str], text: str, thing: str) -> None:
    given, wanted = len(args), len(verb.arguments)
    if given != wanted and not (verb.repeats and given > wanted):
        least = say("moves.or-more", wanted=wanted) if verb.repeats else str(wanted)
        complaint = say("moves.whole-move", name=verb.name, least=least, count=given)
        advice = say("moves.write-usage", usage=verb.usage)
        if given > wanted and verb.arguments[-1] is Argument.WAY:  # several nodes are what customers have at home
            advice = say("moves.one-way", undo=f"{verb.name} {args[0]} {HOME}")
        raise BadInput(Problem(thing, text, complaint, advice))


# ── A move as it is asked for: a verb, its arguments, perhaps the instant at which a script wants it; and its fate.


@dataclass(frozen=True, slots=True)
class Move:
    """`route eu n1`. `at` is in virtual microseconds; None: now, whenever it is given."""

    verb: str
    args: tuple[str, ...]
    at: int | None = None

    @property
    def text(self) -> str:
        """`route eu n1`: what the log and the result show."""
        return " ".join((self.verb, *self.args))

    @property
    def line(self) -> str:
        """`16s route eu n1`: what a script holds, and what reads back as this move."""
        return self.text if self.at is None else f"{show_duration(self.at)} {self.text}"

    @property
    def cost(self) -> int:
        return 0 if self.row.free_reset and self.row.is_reset(self.args) else self.row.cost

    @property
    def row(self) -> Verb:
        return VERBS[self.verb]


class MoveFate(StrEnum):
    """What became of a move that was asked for."""

    REFUSED = "refused"  # at once
    PENDING = "pending"  # accepted; its effect is still to come
    DONE = "done"
    FAILED = "failed"  # accepted, and refused at its effect


# ── What a level allows: it checks a move, completes half of one, and lists them all.
#
# Theory: a board is the handful of names that are legal now. Every argument kind is a function from the board to
# names, so checking, completing and listing cannot disagree.
#
# Blemish: a knob whose values cannot be listed (a length of time) is completed up to its name only, and whether its
# value is in range is known to the strategy, not here.

# Words that are written freely; the names of these are but examples.
WRITTEN = (Argument.PERCENT, Argument.COUNT, Argument.KEY)

# Of these, no two of a move are the same.
APART = (Argument.NODE, Argument.NODES, Argument.PLACE)

PERCENTS = ("0", "25", "50", "70", "90")


@dataclass(frozen=True, slots=True)
class Board:
    """The names that are legal in a level, in the level's order.

    `knobs` are those that `tune` may turn, each with the values one can list; an empty tuple: it takes others too.
    What is below `examples` narrows what is offered to what can come to something.
    """

    allow: tuple[str, ...]
    groups: tuple[str, ...] = ()
    nodes: tuple[str, ...] = ()
    knobs: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    regions: tuple[str, ...] = ()
    examples: Mapping[str, tuple[str, ...]] = field(default_factory=dict)  # of knobs that take others too
    in_vain: Mapping[str, tuple[str, ...]] = field(default_factory=dict)  # by verb: nodes that it can do nothing with
    amounts: tuple[str, ...] = ("1", "5", "10", "20")  # worth moving
    merges: tuple[str, ...] = MERGES  # ways to settle copies that the strategy has

    @property
    def verbs(self) -> tuple[Verb, ...]:
        return tuple(verb for verb in VERBS.values() if verb.name in self.allow or verb.undoes in self.allow)


def check(move: Move, board: Board, thing: str = "move") -> None:
    """Refuse a move that this level does not allow, or that names what is not there."""
    allowed = [verb.name for verb in board.verbs]
    if move.verb not in allowed:
        advice = say("moves.allowed", allowed=listed(allowed, "") or say("moves.none"))
        raise BadInput(Problem(thing, move.text, say("moves.allowed-here"), advice))
    for place, word in enumerate(move.args):
        argument = move.row.argument(place)
        assert argument is not None, "a move has as many words as its verb takes"
        names = _names(move.row, board, move.args[:place])
        if argument in WRITTEN:
            _check_written(argument, word, thing)
        elif argument in APART and word in move.args[:place]:
            raise BadInput(
                Problem(
                    thing,
                    word,
                    say("moves.another", value=argument.value),
                    say("moves.write-usage", usage=move.row.usage),
                )
            )
        elif names is not None and word not in names:
            if "|" in argument.value:  # words to choose from, and no noun
                expected = say("moves.choice-here", verb=move.verb)
            else:
                expected = say("moves.of-verb-here", value=argument.value, verb=move.verb)
            raise BadInput(Problem(thing, word, expected, nearest(word, names)))


def _check_written(argument: Argument, word: str, thing: str) -> None:
    if argument is Argument.KEY:
        return
    low, high = (0, 100) if argument is Argument.PERCENT else (1, 1_000_000)
    if whole_number(word, low, high) is None:
        raise BadInput(Problem(thing, word, say("moves.whole-number", low=low, high=high), say("moves.in-digits")))


def spelt(text: str, board: Board) -> Move | None:
    """The move that a line spells, if it is whole and legal."""
    try:
        move = parse_move(text)
        check(move, board)
    except BadInput:
        return None
    return move


def complete(text: str, board: Board) -> list[str]:
    """The legal ways to go on with a half-typed command, each as the whole line up to its next word.

    `ro` gives `route`, `route ` gives `route us` and `route eu`; a command that is whole or cannot be legal, nothing.
    """
    words = text.split()
    typed = words.pop() if words and not text[-1].isspace() else ""
    return [" ".join((*words, name)) for name in _next(words, board) if name.startswith(typed)]


def suggest(verb: Verb, args: tuple[str, ...], board: Board) -> tuple[str, ...]:
    """The words that may come next in a move; where one may write others too, examples."""
    return _names(verb, board, args) or board.examples.get(args[-1] if args else "", ())


def is_written(verb: Verb, args: tuple[str, ...], board: Board) -> bool:
    argument = verb.argument(len(args))
    return argument in WRITTEN or (argument is Argument.VALUE and not board.knobs.get(args[-1]))


def every(board: Board) -> list[Move]:
    return [Move(verb.name, args) for verb in board.verbs for args in _every_args(verb, board)]


def _next(words: list[str], board: Board) -> tuple[str, ...]:
    verbs = {verb.name: verb for verb in board.verbs}
    if not words:
        return tuple(verbs)
    verb, args = verbs.get(words[0]), tuple(words[1:])
    if verb is None:
        return ()
    for place, word in enumerate(args):
        names = _names(verb, board, args[:place])
        if names is not None and verb.argument(place) not in WRITTEN and word not in names:
            return ()
    return _names(verb, board, args) or ()


def _names(verb: Verb, board: Board, before: tuple[str, ...]) -> tuple[str, ...] | None:
    """The legal words of a verb's next argument, given those before it; None: any."""
    argument = verb.argument(len(before))
    if argument is None:
        return ()
    if argument is Argument.VALUE:
        return board.knobs[before[-1]] or None
    nodes = tuple(node for node in board.nodes if node not in board.in_vain.get(verb.name, ()))
    names = {
        Argument.GROUP: board.groups,
        Argument.NODE: nodes,
        Argument.NODES: nodes,
        Argument.WAY: (*nodes, HOME),
        Argument.PLACE: (*board.nodes, *board.regions),
        Argument.KNOB: tuple(board.knobs),
        Argument.PERCENT: PERCENTS,
        Argument.COUNT: board.amounts,
        Argument.MANNER: MANNERS,
        Argument.KEY: (ALL,),
        Argument.MERGE: board.merges,
    }[argument]
    return tuple(name for name in names if name not in before) if argument in APART else names


def _every_args(verb: Verb, board: Board) -> Iterator[tuple[str, ...]]:
    if Argument.VALUE in verb.arguments:
        for knob, values in board.knobs.items():
            yield from product((knob,), values)
        return
    found: list[tuple[str, ...]] = [()]
    for _ in verb.arguments:
        found = [(*args, name) for args in found for name in _names(verb, board, args) or ()]
    yield from found

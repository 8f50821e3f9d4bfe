"""The operator's console: accepts or refuses a move at once, lets it take its time, then has it carried out.

Rules:
1. A move is accepted or refused at `now`; its effect (`console.py`) is an entry of the timeline, `takes` later, within
   the shift.
2. Attention is taken when a move is accepted, and returned if it is refused at its effect, unless the level has no
   `refund`. A refusal says why.
3. A move that would change nothing is refused at once: what it asks for is so already, or under way.
4. Moves of one instant apply in the order they were given.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import partial

from capgame.errors import BadInput
from capgame.game.service import Service
from capgame.game.setting import Setting, geography, workload_of
from capgame.levels.level import opens
from capgame.moves import HOME, VERBS, Again, Argument, Attention, Board, Duty, Move, MoveFate, Reach, Verb, check
from capgame.nemesis.script import Nemesis
from capgame.sim.clients import Group
from capgame.sim.machine import Machine
from capgame.sim.timeline import MOVE, Timeline
from capgame.strategies.knob import Choice, Count, Duration, Knob, Switch, parse_knob
from capgame.values.sequential import Tickets
from capgame.values.units import SECOND_US, TENTH_US, parse_instant, show_duration, show_ms, show_seconds
from capgame.words import ENGLISH, each, later, listed, reason, say, speaking, term

# ── What a level and its strategies let an operator do: the names that are legal, and the verbs that mean something.
#
# Of several products a verb means something if any of their strategies knows it.


def board(setting: Setting) -> Board:
    """The names that are legal in a level's moves."""
    knobs: dict[str, tuple[str, ...]] = {}
    for part in setting.parts:
        declared = part.strategy.knobs
        knobs |= {part.begins + name: _values(declared[name]) for name in part.level.moves.knobs if name in declared}
    topology = setting.topology
    return Board(setting.level.moves.allow, topology.groups, topology.nodes, knobs, tuple(topology.regions))


def offered(setting: Setting) -> Board:
    """The same without what can come to nothing here, whatever happens: what is offered."""
    full, merges = board(setting), _merges(setting)
    names = {Argument.MERGE: merges, Argument.KNOB: tuple(full.knobs)}
    nameless = {argument for argument, there in names.items() if not there}  # only asked for membership
    allow = tuple(
        verb
        for verb in full.allow
        if has_verb(setting, verb) and sees_use(setting, verb) and not nameless & {*VERBS[verb].arguments}
    )
    return replace(
        full,
        allow=allow,
        examples={name: _steps(setting, name) for name, values in full.knobs.items() if not values},
        in_vain={verb: tuple(node for node in full.nodes if in_vain(setting, verb, node)) for verb in VERBS},
        amounts=_amounts(_stock(setting) // len(geography(setting.level).copies)) or full.amounts,
        merges=merges,
    )


def in_vain(setting: Setting, verb: str, name: str) -> str:
    """Why nothing could ever come of a verb at a node; nothing, if something could."""
    cluster, row = setting.level.cluster, VERBS[verb]
    if name in cluster.resource and (row.duty is Duty.ASKED or row.protocol):
        return say("console.is-resource", name=name)
    if name in cluster.witnesses and row.duty in (Duty.ASKED, Duty.ANSWERS):
        return say("console.witness-serves", name=name)
    return say("console.witness-holds", name=name) if name in cluster.witnesses and row.duty is Duty.KEEPS else ""


def has_verb(setting: Setting, verb: str) -> bool:
    """Whether the strategy can do such a thing at all; what an operator does to a machine it always can."""
    return not VERBS[verb].protocol or any(verb in part.strategy.verbs for part in setting.parts)


def sees_use(setting: Setting, verb: str) -> bool:
    """Whether there is something to look for: another look tells more only in fog, or of a fault that is unseen. With
    causes there may be one, though tonight has none."""
    level = setting.level
    hides = in_fog(setting) or bool(level.causes) or any(fault.unseen_us for fault in level.faults)
    return hides or not VERBS[verb].in_fog


def leaves_no_primary(service: Service, verb: str, node: str, leading: Iterable[str]) -> bool:
    """Whether a move leaves nobody in charge: it wipes the only primary, and neither nodes nor monitor make another."""
    strategy = service.setting.strategy
    by_hand = strategy.has_primary() and not strategy.failover_scope(service.cluster.knobs)
    return VERBS[verb].wipes and by_hand and list(leading) == [node]


def nobody_knows(parts: Iterable[Setting], verb: str) -> str:
    """The refusal of a verb that no strategy has."""
    titles = list(dict.fromkeys(part.strategy.title for part in parts))
    return say("console.no-such-verb", titles=each(titles), verb=verb, needs=VERBS[verb].needs, count=len(titles))


def in_fog(setting: Setting) -> bool:
    """Whether the nodes are seen through a monitor, so that another look can tell more."""
    return setting.level.cluster.fog


def check_move(setting: Setting, move: Move, names: Board | None = None) -> None:
    """Whether the level has this move at all; `names` is its `board`, for whoever has that. Raises BadInput."""
    check(move, names or board(setting))
    if move.verb == "tune":
        name, text = move.args
        part = next(part for part in setting.parts if name.startswith(part.begins))
        parse_knob(part.strategy.knobs, name.removeprefix(part.begins), text, setting.topology.homes)


def _values(knob: Knob) -> tuple[str, ...]:
    match knob:
        case Choice():
            return knob.words
        case Switch():
            return ("on", "off")
        case _:
            return ()


def _steps(setting: Setting, name: str) -> tuple[str, ...]:
    """Values worth trying of a knob whose values cannot be listed."""
    part = next(part for part in setting.parts if name.startswith(part.begins))
    own = name.removeprefix(part.begins)
    knob, value = part.strategy.knobs[own], part.knobs[own]
    if isinstance(knob, Count) and knob.counts == "stock" and _stock(part):
        return (str(knob.low), *_amounts(_stock(part)))
    steps = knob.steps(setting.level.cluster.nodes)
    return _around(knob, value, steps) if isinstance(knob, Duration) and isinstance(value, int) and value else steps


def _around(knob: Duration, set_us: int, steps: Sequence[str]) -> tuple[str, ...]:
    """Lengths up to ten times shorter or longer than what is set, and one that is longer in any case."""
    near = [us for us in map(knob.parse, steps) if not us or set_us // 10 <= us <= 10 * set_us]
    longer = [] if near and near[-1] > set_us * 3 // 2 else [min(2 * set_us, knob.high_us)]
    return tuple(map(knob.show, dict.fromkeys(near + longer)))


def _merges(setting: Setting) -> tuple[str, ...]:
    found = [part.strategy.merges(part.knobs, workload_of(part.level).sequential) for part in setting.parts]
    return tuple(dict.fromkeys(way for ways in found for way in ways))


def _stock(setting: Setting) -> int:
    """How much there is of a stock at the start; 0 where nothing is divided."""
    found = (workload_of(part.level).sequential for part in setting.parts if part.strategy.divides)
    whole = next(found, None)
    stock = whole.seats if isinstance(whole, Tickets) else getattr(whole, "initial", 0)
    return stock if isinstance(stock, int) else 0


def _amounts(most: int) -> tuple[str, ...]:
    """Round numbers that are worth moving where there is so much."""
    round_ones = [digit * 10**zeros for zeros in range(7) for digit in (1, 2, 5)]
    return tuple(str(number) for number in round_ones if number <= most)[-4:]


# ── What moves do, once they have taken their time: each is carried out, or says why it comes to nothing.
#
# Rules: 1. What is done to a machine is done to every product on it, and the console has to reach it. A move that names
# several nodes has to reach them all; one that happens by agreement, somebody to ask. 2. What only a strategy can do is
# asked of every product whose strategy knows the verb. It is done if any of them does. 3. A move that would change
# nothing is `moot`, and refused. That is asked twice: before it is paid for, and once more at its effect, because
# something else may have done it meanwhile. 4. Nobody is sent to a node that is drained: a drain sends home whoever
# was.

PERCENT_PPM = 10_000
STALE_PLAN = "stale-plan"


@dataclass(frozen=True, slots=True)
class Effects:
    """Carries moves out on all services of a run. Every verb returns the reason if it cannot be; None: it is done."""

    services: Sequence[Service]
    nemesis: Nemesis
    looks: dict[str, int] = field(default_factory=dict)  # nodes that were probed, and when
    set_by: dict[str, int] = field(default_factory=dict)  # clocks that were set, and how far forward

    def carry_out(self, move: Move) -> str | None:
        if why := self.out_of_reach(move) or self.moot(move):
            return why
        if move.row.origin.sets:
            self._flag(move.row, *move.args)
            return None
        deed = self._deeds.get(move.verb)
        return deed(*move.args) if deed is not None else self._operate(move.verb, move.args)

    def report(self, move: Move) -> str:
        """What the pager says of a move that was just carried out."""
        if move.verb == "clock":
            by_us = self.set_by[move.args[0]]
            by = show_seconds(abs(by_us)) if abs(by_us) >= SECOND_US else show_ms(abs(by_us))
            return say("console.clock-set-forward" if by_us > 0 else "console.clock-set-back", text=move.text, by=by)
        able = (each for each in self.services if move.verb in each.setting.strategy.verbs)
        told = (each.setting.strategy.move_outcome(each.cluster, move.verb, move.args) for each in able)
        plain = "console.repair-begun" if move.verb == "repair" else "console.move-done"  # data takes its time
        return next(filter(None, told), say(plain, text=move.text))

    @property
    def _deeds(self) -> dict[str, Callable[..., str | None]]:
        """What an operator can do whatever the strategy."""
        return {
            "route": self._route,
            "shed": self._shed,
            "tune": self._tune,
            "reads": self._answer_reads,
            "restart": self.nemesis.restart,
            "replace": partial(self.nemesis.restart, fate="wipe"),
            "clock": self._set_clock,
            "probe": self._look,
            "mend": self._mend,
        }

    # ── what would change nothing

    def moot(self, move: Move) -> str | None:
        """Why it would change nothing as things stand; None, if it would, or nobody can tell yet."""
        match move.verb, move.args:
            case "route", (group, node) if all(_asks_only(crowd, _way(node)) for crowd in self._crowds(group)):
                return (
                    say("console.at-home-already", group=group)
                    if node == HOME
                    else say("console.asks-already", group=group, node=node)
                )
            case "shed", (group, percent):
                same = all(crowd.shed_ppm == int(percent) * PERCENT_PPM for crowd in self._crowds(group))
                return say("console.shed-already", percent=int(percent), group=group) if same else None
            case "tune", (name, text):
                service, knob = self._knob(name)
                same = service.cluster.knobs[knob] == service.setting.strategy.knobs[knob].parse(text)
                return say("console.tuned-already", name=name, text=text) if same else None
            case "reads", (node, manner):
                usual = self._usual_reads(node)
                same = all((machine.reads or as_ever) == manner for machine, as_ever in usual.items())
                return say("console.reads-already", node=node, manner=manner) if same else None
            case "clock", (node,):
                return self._clock_is_right(node)
            case _, (node,) if flag := move.row.origin.sets:
                value = not move.row.undoes
                same = all(getattr(service.cluster.machines[node], flag) == value for service in self.services)
                return (
                    say("console.set-already" if value else "console.not-set", node=node, flag=term(flag))
                    if same
                    else None
                )
        able = [service for service in self.services if move.verb in service.setting.strategy.verbs]
        whys = [service.setting.strategy.moot(service.cluster, move.verb, move.args) for service in able]
        return _first(whys) if whys else None

    def _clock_is_right(self, node: str) -> str | None:
        clock = self._machine(node).clock
        if clock.wall - clock.skew_us != self.services[0].timeline.now:
            return None
        setting = self.services[0].setting
        if in_fog(setting) or any(fault.unseen_us for fault in setting.level.faults):
            return say("console.clock-in-step", node=node)  # whether that is right takes a probe
        time_server = say("console.time-server", skew_us=show_duration(abs(clock.skew_us))) if clock.skew_us else ""
        return say("console.clock-right", node=node, time_server=time_server)

    def attempt(self, word: str, target: str) -> str | None:
        """What a script asks of the strategies (`transfer: n4`): it is no operator, and needs no console."""
        clusters = [service.cluster for service in self.services]
        for cluster in clusters:
            cluster.scripted = True
        try:
            with speaking(ENGLISH):  # why it was refused goes into the history, and so into its digest
                return self._attempt(word, target)
        finally:
            for cluster in clusters:
                cluster.scripted = False

    def _attempt(self, word: str, target: str) -> str | None:
        if word == STALE_PLAN:
            since = parse_instant(target)
            return _first([each.setting.strategy.stale_plan(each.cluster, since) for each in self.services])
        # These two are worded here: a history keeps them, and what players read in their place may be reworded.
        titles = list(dict.fromkeys(each.setting.strategy.title for each in self.services))
        if not any(word in each.setting.strategy.verbs for each in self.services):
            have = "has" if len(titles) == 1 else "have"
            return f"{' and '.join(titles)} {have} no {word}: that takes a leader that can hand over"
        return self._operate(word, (target,)) if self._machine(target).up else f"{target} is not answering"

    # ── customers and knobs

    def _crowds(self, group: str) -> list[Group]:
        return [service.clients[group] for service in self.services]

    def _route(self, group: str, node: str) -> str | None:
        if node != HOME and self._machine(node).drained:
            return say("console.drained", node=node)
        for crowd in self._crowds(group):
            crowd.send_to(_way(node))
        return None

    def _shed(self, group: str, percent: str) -> None:
        for crowd in self._crowds(group):
            crowd.shed_ppm = int(percent) * PERCENT_PPM

    def _tune(self, name: str, text: str) -> None:
        service, knob = self._knob(name)
        service.cluster.turn(knob, service.setting.strategy.knobs[knob].parse(text))

    def _knob(self, name: str) -> tuple[Service, str]:
        """The product that has a knob, and what the knob is called there."""
        service = next(each for each in self.services if name.startswith(each.setting.begins))
        return service, name.removeprefix(service.setting.begins)

    # ── machines

    def out_of_reach(self, move: Move) -> str | None:
        """Why the console cannot ask whom it would have to; None, if it can."""
        cluster = self.services[0].cluster
        if move.row.reach is Reach.NOBODY:
            return None
        if move.row.reach is Reach.ANYBODY:
            some = [name for name in move.args if name in cluster.machines] or cluster.copies
            if any(cluster.console_reaches(name) for name in some):
                return None
            return say("console.reaches-none", some=listed(some, ""))
        far = [name for name in move.args if name in cluster.machines and not cluster.console_reaches(name)]
        return say("console.cannot-reach", far=each(far)) if far else None

    def _flag(self, verb: Verb, node: str) -> None:
        for service in self.services:
            setattr(service.cluster.machines[node], verb.origin.sets, not verb.undoes)
        if verb.duty is Duty.ASKED and not verb.undoes:
            self._send_home(node)

    def _send_home(self, node: str) -> None:
        for service in self.services:
            for crowd in service.clients.values():
                if crowd.route == node:
                    crowd.send_to(None)

    def _set_clock(self, node: str) -> None:
        clock = self._machine(node).clock
        before = clock.wall
        clock.set_right()
        self.set_by[node] = clock.wall - before

    def _mend(self, one: str, other: str) -> str | None:
        return None if self.nemesis.mend(one, other) else say("console.nothing-to-mend", one=one, other=other)

    def _look(self, node: str) -> None:
        """From another seat: for a while the node is seen as it is, and what is found there is told."""
        self.looks[node] = self.services[0].timeline.now
        for service in self.services:
            service.probe(node, self.nemesis.active)

    def _answer_reads(self, node: str, manner: str) -> None:
        for machine in self._usual_reads(node):
            machine.reads = manner

    def _usual_reads(self, node: str) -> dict[Machine, str]:
        """How it answers reads, of every product that can be told, where no operator has said anything."""
        able = [each for each in self.services if "reads" in each.setting.strategy.verbs]
        return {each.cluster.machines[node]: _usual_reads(each) for each in able}

    def _machine(self, name: str) -> Machine:
        """It has one clock and one fate for all products."""
        return self.services[0].cluster.machines[name]

    # ── strategies

    def _operate(self, verb: str, args: tuple[str, ...]) -> str | None:
        """Ask every product whose strategy knows the verb; the first reason, if none can."""
        able = [service for service in self.services if verb in service.setting.strategy.verbs]
        if not able:
            return nobody_knows((service.setting for service in self.services), verb)
        if VERBS[verb].arguments == (Argument.NODE,) and not self._machine(args[0]).up:
            return say("console.silent", node=args[0])
        fenced = [name for name in args if self._machine(name).fenced] if VERBS[verb].appoints else []
        if fenced:
            return say("console.fenced", count=len(fenced), nodes=listed(fenced))
        epochs = [service.cluster.new_epoch() for service in able]
        timed = zip(able, epochs, strict=True)
        whys = [each.setting.strategy.operate(each.cluster, verb, args, epoch) for each, epoch in timed]
        for service, why in zip(able, whys, strict=True):
            if why is None:
                service.follow_up.begin(Move(verb, args))
        return _first(whys)


def _first(whys: Sequence[str | None]) -> str | None:
    """Nothing, if anybody did it; else the first reason."""
    return None if None in whys else next(filter(None, whys))


def _way(node: str) -> str | None:
    """Whom a route leads to; None: home."""
    return None if node == HOME else node


def _asks_only(crowd: Group, node: str | None) -> bool:
    """Whether customers ask this node and no other: they were sent there, or have no other at home."""
    return crowd.route == node or (crowd.route is None and crowd.home == (node,))


def _usual_reads(service: Service) -> str:
    """`strong`, where the strategy answers no others by itself."""
    return "" if service.setting.strategy.reads_laxly(service.cluster.knobs) else "strong"


# ── operator

TOO_SOON = later("console.too-soon")


@dataclass(frozen=True, slots=True)
class Answer:
    """What the console says to a move at once: why it is refused, or what an accepted one will leave behind."""

    accepted: bool
    why: str = ""
    advice: str = ""  # the end of `why` that says what to type instead, if it has one


@dataclass(slots=True)
class Record:
    """A move that was asked for: when, and what became of it."""

    at: int
    move: Move
    fate: MoveFate = MoveFate.PENDING
    why: str = ""  # it was refused, or failed
    too_dear: bool = False  # there was not the attention for it

    @property
    def due(self) -> int:
        """When it takes effect, or fails."""
        return self.at + self.move.row.takes_us

    @property
    def accepted(self) -> bool:
        """It was taken on, whatever came of it."""
        return self.fate is not MoveFate.REFUSED

    @property
    def pending(self) -> bool:
        return self.fate is MoveFate.PENDING

    @property
    def done(self) -> bool:
        return self.fate is MoveFate.DONE


@dataclass(slots=True)
class Operator:
    """Takes the moves of one run. `announce(text, why)` hears what became of each that was accepted."""

    setting: Setting
    services: Sequence[Service]
    nemesis: Nemesis
    announce: Callable[[str, str], None]
    effects: Effects = field(init=False)
    attention: Attention = field(init=False)
    records: list[Record] = field(default_factory=list)
    _accepted: list[Record] = field(default_factory=list)  # the last ones: all that are under way are among them
    _timeline: Timeline = field(init=False)
    _names: Board = field(init=False)
    _opens: int = field(init=False)

    def __post_init__(self) -> None:
        rules = self.setting.level.moves
        self.attention = Attention.full(rules.budget, rules.refill_us)
        self.effects = Effects(self.services, self.nemesis)
        self._timeline = self.services[0].timeline
        self._names, self._opens = board(self.setting), opens(self.setting.level)

    def done_at(self, verb: str, nodes: Container[str], since: int) -> int | None:
        """When a verb first took effect at one of some machines, from an instant on."""
        done = (one for one in self.records if one.done and one.move.verb == verb and one.move.args[0] in nodes)
        return min((one.due for one in done if one.due >= since), default=None)

    def submit(self, move: Move) -> Answer:
        """Ask for a move now, between two advances. A refused one costs nothing."""
        now = self._timeline.now
        if now >= self.setting.level.duration_us:
            return Answer(False, say("game.shift-over"))
        try:
            check_move(self.setting, move, self._names)
        except BadInput as bad:
            return Answer(False, str(bad), bad.problems[0].advice)
        why = self._refusal(move, now)
        record = Record(now, move, MoveFate.REFUSED if why else MoveFate.PENDING, why)
        record.too_dear = bool(why) and why == self._too_dear(move, now)
        self.records.append(record)
        if why:
            return Answer(False, why)
        self._accepted = [*(one for one in self._accepted if one.pending), record]
        self.attention = self.attention.spend(move.cost, now)
        self._timeline.record(f"move {move.text}")
        self._timeline.at(now + move.row.takes_us, MOVE, self._timeline.world, self._happen, record)
        return Answer(True, self._caution(move))

    def _caution(self, move: Move) -> str:
        """What comes of a move that its name does not say; nothing, mostly. In fog, who leads is not told."""
        for service in self.services if move.row.wipes and not in_fog(self.setting) else ():
            leading = [name for name, seen in service.snapshots().items() if seen.leads]
            if leaves_no_primary(service, move.verb, move.args[0], leading):
                return say("console.only-primary", node=move.args[0])
        return ""

    def _refusal(self, move: Move, now: int) -> str:
        """Why it cannot even begin; nothing, if it can."""
        if not has_verb(self.setting, move.verb):
            return nobody_knows(self.setting.parts, move.verb)
        if why := self.too_soon(now) or self._senseless(move) or self.moot(move):
            return why
        if now + move.row.takes_us > self.setting.level.duration_us:
            return say("console.too-late", verb=move.verb, takes=show_duration(move.row.takes_us))
        return self._too_dear(move, now)

    def too_soon(self, now: int) -> str:
        """Why nobody takes a move yet. No instant is told: it would give away when the pager rings."""
        return "" if now >= self._opens else TOO_SOON

    def _senseless(self, move: Move) -> str:
        """What a level's names allow, and nothing could come of."""
        if not sees_use(self.setting, move.verb):
            return say("console.no-fog")
        return next(filter(None, (in_vain(self.setting, move.verb, name) for name in move.args)), "")

    def moot(self, move: Move) -> str:
        """Why it would change nothing. What is under way about the same thing counts as done; what only the machines
        know, a console in fog or out of reach learns when it asks them."""
        under_way = [record.move for record in self._accepted if record.pending and _same(record.move, move)]
        if under_way:
            again = under_way[-1].text == move.text and move.row.again is not Again.ADDS
            return say("console.under-way", text=move.text) if again else ""
        unseen = any(fault.unseen_us and fault.word == move.verb for fault in self.setting.level.faults)  # a clock
        if move.row.again is not Again.SETS and (in_fog(self.setting) or unseen or self.effects.out_of_reach(move)):
            return ""
        return reason(self.effects.moot(move) or "")

    def _too_dear(self, move: Move, now: int) -> str:
        cost, there = move.cost, self.attention.at(now)
        if there.have >= cost:
            return ""
        when = there.affords_at(cost, now)
        left = show_seconds(when - now + TENTH_US - 1) if when is not None else ""  # rounded up: never "in 0.0 s"
        wait = say("console.enough-in", when=left) if left else say("console.never-enough")
        return say("console.too-dear", verb=move.verb, cost=cost, have=there.have, wait=wait)

    def _happen(self, record: Record) -> None:
        move = record.move
        why = reason(self.effects.carry_out(move) or "")
        record.fate, record.why = MoveFate.FAILED if why else MoveFate.DONE, why
        if why and self.setting.level.moves.refund:
            self.attention = self.attention.give_back(move.cost, self._timeline.now)
        self._timeline.record(f"move {'refused' if why else 'done'} {move.text}")
        self.announce(move.text, why)


def _same(before: Move, move: Move) -> bool:
    """Whether both are about the same thing: a group's way, a knob, what is set at a node; or who is in charge."""
    one, other = before.row, move.row
    if one.protocol and other.protocol:
        return True
    return one.origin is other.origin and before.args[:1] == move.args[:1]

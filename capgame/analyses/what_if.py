"""The what-if: a play's decisions, and the same night across the range of one of them.

Changes add up: the dial of the next decision starts from the play as it now stands. A move that is left out keeps its
place in the list, without a time, so that it can be put back. Every dial has a stop for what the strategy's best known
plays do instead.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import dataclass, field, replace
from enum import Enum

from capgame.analyses.known_plays import best_known_play
from capgame.analyses.plays import CLOSE_POINTS, Measurements, timed_moves
from capgame.analyses.space import Candidate, PlaySpace
from capgame.game.config import RunConfig, find_offer
from capgame.game.decisions import describe_knob
from capgame.game.headless import RunChoices
from capgame.game.results.comparison import divergence_time
from capgame.game.runs import PlannedRun
from capgame.i18n import punctuate, tr
from capgame.levels.offer_names import display_order, offer_names_by_product
from capgame.levels.placement import PLACE, Placement, format_counts
from capgame.levels.reference_plays import offer_of_play
from capgame.sim.moves import Move
from capgame.sim.moves.plan import unmatched_moves
from capgame.values.units import SECOND_US, format_clock

TIME_STOPS = 11  # with "none", they fill 80 columns
MEASURED_MAX = 60  # of the stops nearest to the selected one; a dial of further moves can have hundreds


class DecisionKind(Enum):
    STRATEGY = "strategy"
    PLACEMENT = "placement"
    SETTING = "setting"
    MOVE = "move"
    TIME = "time"
    AMOUNT = "amount"
    NEW_MOVE = "new-move"

    @property
    def is_before_shift(self) -> bool:
        return self in (DecisionKind.STRATEGY, DecisionKind.PLACEMENT, DecisionKind.SETTING)


@dataclass(frozen=True, slots=True)
class Decision:
    kind: DecisionKind
    text: str
    name: str = ""  # of its knob or product
    slot: int = 0  # the index of its move


@dataclass(frozen=True, slots=True)
class Stop:
    """One position of a dial. Its label has up to three lines."""

    label: tuple[str, ...]
    play: Candidate
    is_suggested: bool = field(default=False, compare=False)  # a best known play decides like this
    is_whole_play: bool = field(default=False, compare=False)  # it brings its own settings and moves


class WhatIf:
    """The selected decision and its dial. `own` is the player's run, and `offers` are those that they may choose."""

    def __init__(
        self,
        own: PlannedRun,
        offers: Collection[str],
        product: str = "",
        measured: Measurements | None = None,
    ) -> None:
        self._measured = {} if measured is None else measured
        self.level, self.own, self.product = own.loaded_level, own.choices, product
        self._offers = [offer.name for offer in display_order(own.loaded_level.offers) if offer.name in offers]
        self._space = PlaySpace(own.loaded_level, own.choices.seed)
        self.stops: list[Stop] = []
        self.start_from(own.choices)

    @property
    def play(self) -> Candidate:
        return self.stops[self.position].play

    @property
    def config(self) -> RunConfig:
        """The configuration of the product whose figures are shown."""
        return next(part for part in self.own.config(self.level).parts if part.product == self.product)

    @property
    def decisions(self) -> list[Decision]:
        return list(self._decisions_of(self.play))

    @property
    def decided_us(self) -> int:
        """When the selected decision is made. For a move that is left out, when the play parts from the player's."""
        if self.decision.kind.is_before_shift:
            return 0
        for move in self.play.moves[self.decision.slot :][:1]:
            if move.at is not None:
                return move.at
        scripts = (timed_moves(choices) for choices in (self.own, self.choices(self.play)))
        own, other = (tuple((move.at or 0, move) for move in script) for script in scripts)
        return self._space.instants[0] if own == other else divergence_time(own, other, self.level.duration_us)

    @property
    def placed_moves(self) -> list[tuple[Move, Placement, Placement]]:
        """Each of the play's moves, with the placement for which it was chosen and the one that the play has now."""
        return [(move, self._moves_placement, self._space.placement(self.play)) for move in _as_played(self.play).moves]

    @property
    def _moves_placement(self) -> Placement:
        """The placement of the play that the what-if started from, or of the known play that has replaced it."""
        return self._space.placement(self.play if self.stops[self.position].is_whole_play else self._origin)

    def choices(self, play: Candidate) -> RunChoices:
        return RunChoices(play.offer, self.own.seed, play.knobs, tuple(move.line for move in _as_played(play).moves))

    def start_from(self, choices: RunChoices, row: int | None = None) -> None:
        """Show a play. Without a `row`, the dial is on its first setting, or else its first time or its strategy."""
        play = _candidate(choices)
        self._origin = play
        decisions = list(self._decisions_of(play))
        dials = (index for index, decision in enumerate(decisions) if _is_worth_opening(play, decision))
        self._open_dial(play, next(dials, 0 if len(self._offers) > 1 else len(decisions) - 1) if row is None else row)

    def select(self, row: int) -> None:
        if self.stops[self.position].is_whole_play:
            self._origin = self.play
        self._open_dial(self.play, row % len(self.decisions))

    def turn_to(self, position: int) -> None:
        self.position = max(0, min(len(self.stops) - 1, position))

    def nudge(self, seconds: int) -> None:
        """Shift the selected time, adding a stop to the dial if it has none there."""
        slot = self.decision.slot
        if self.decision.kind is not DecisionKind.TIME or (at := self.play.moves[slot].at) is None:
            return
        at += seconds * SECOND_US
        if self._earliest_us <= at < self.level.duration_us:
            *timed, never = self.stops
            stop = _stop_at(self.play, slot, at)
            self.stops = [*sorted(dict.fromkeys([*timed, stop]), key=lambda stop: stop.play.moves[slot].at or 0), never]
            self.position = self.stops.index(stop)

    def wanted(self) -> list[RunChoices]:
        """Return the plays to measure, nearest first."""
        by_distance = sorted(enumerate(self.stops), key=lambda entry: abs(entry[0] - self.position))
        selected, *others = (self.choices(stop.play) for _, stop in by_distance[:MEASURED_MAX])
        return [selected, self.own, *others]

    def best_position(self, measured: Measurements) -> int:
        """Return the stop with the best score so far, or the nearest miss. A tie goes to the selected one."""
        points = [measured.get(self.choices(stop.play)) for stop in self.stops]
        scores = [-1 if point is None else point.merit for point in points]
        return self.position if scores[self.position] == max(scores) else scores.index(max(scores))

    def next_row_if_flat(self, measured: Measurements) -> int | None:
        """Return the next decision worth showing, if the whole dial is measured and its bars would all look alike."""
        if self.decision.kind is DecisionKind.STRATEGY:  # that no strategy does better is worth seeing
            return None
        points = [measured.get(self.choices(stop.play)) for stop in self.stops]
        merits = [point.merit for point in points if point]
        if len(merits) < len(points) or max(merits) - min(merits) >= CLOSE_POINTS:
            return None
        later = list(enumerate(self.decisions))[self.row + 1 :]
        return next((row for row, decision in later if _is_worth_opening(self.play, decision)), None)

    def shared_moves(self) -> list[Move]:
        """Return the moves that every play of the dial makes."""
        return [move for move in self.play.moves if all(move in stop.play.moves for stop in self.stops)]

    @property
    def _earliest_us(self) -> int:
        return self._space.instants[0] if self.level.moves.from_page else 0

    def _open_dial(self, play: Candidate, row: int) -> None:
        self.row = row
        self.decision = list(self._decisions_of(play))[row]
        stops = self._stops(play, self.decision)
        self.stops = [stop for stop in stops if stop.play == play or self._space.is_legal(_as_played(stop.play))]
        self.position = [stop.play for stop in self.stops].index(play)

    def _decisions_of(self, play: Candidate) -> Iterator[Decision]:
        for product, offer in self._picks(play.offer).items():
            text = punctuate("{}: {}", product, offer) if product else tr("whatif.row-strategy", offer=offer)
            yield Decision(DecisionKind.STRATEGY, text, product)
        for knob, value in self._space.planned_values(play).items():
            kind = DecisionKind.PLACEMENT if knob == PLACE and self.level.placement else DecisionKind.SETTING
            yield Decision(kind, describe_knob(self.level, knob, value or tr("whatif.unset")), knob)
        for slot, move in enumerate(play.moves):
            yield Decision(DecisionKind.MOVE, tr("whatif.row-move", move=move.text), slot=slot)
            yield Decision(DecisionKind.TIME, tr("whatif.row-time", at=_format_time(move.at)), slot=slot)
            if move.at is not None and self._space.amounts(play.offer, move):
                yield Decision(DecisionKind.AMOUNT, tr("whatif.row-amount", amount=move.args[-1]), slot=slot)
        if self.level.moves.allow:
            yield Decision(DecisionKind.NEW_MOVE, tr("whatif.row-new-move"), slot=len(play.moves))

    def _stops(self, play: Candidate, decision: Decision) -> Iterator[Stop]:
        match decision.kind:
            case DecisionKind.STRATEGY:
                return self._strategy_stops(play, decision.name)
            case DecisionKind.PLACEMENT:
                return self._placement_stops(play)
            case DecisionKind.SETTING:
                return self._setting_stops(play, decision.name)
            case DecisionKind.MOVE:
                return self._target_stops(play, decision.slot)
            case DecisionKind.TIME:
                return self._time_stops(play, decision.slot)
            case DecisionKind.AMOUNT:
                return self._amount_stops(play, decision.slot)
            case DecisionKind.NEW_MOVE:
                return self._new_move_stops(play)

    def _picks(self, offer: str) -> dict[str, str]:
        return offer_names_by_product(find_offer(self.level, offer))

    def _strategy_stops(self, play: Candidate, product: str) -> Iterator[Stop]:
        """Yield each offer with the moves that it supports, and then with its best known play."""
        for offer in dict.fromkeys([*self._offers, play.offer]):
            name = self._picks(offer)[product]
            if self._picks(offer) != self._picks(play.offer) | {product: name}:
                continue
            same = play if offer == play.offer else self._space.with_offer(_as_played(play), offer)
            yield Stop((name, tr("whatif.your-moves" if _as_played(same).moves else "screens.no-moves")), same, True)
            known = self._best_play(offer, product)
            has_decisions = known.moves or known.knobs or self.level.placement
            if known.offer == offer and has_decisions and known != self.choices(same):
                yield Stop((name, tr("whatif.known-play")), _candidate(known), True, is_whole_play=True)

    def _best_play(self, offer: str, product: str) -> RunChoices:
        """Return the level's best play for an offer, unless another has scored more on this night."""
        known = best_known_play(self.level, self.own.seed, product, offer)
        if (point := self._measured.get(known)) is None:
            return known
        others = (other for other in self._measured.values() if other and other.choices.offer == offer)
        return max([point, *others], key=lambda other: other.merit).choices

    def _guides(self, play: Candidate) -> list[Candidate]:
        """Return the best play of the same offer on this night and the level's own, unless it knows none."""
        plays = (
            self._best_play(play.offer, self.product),
            best_known_play(self.level, self.own.seed, self.product, play.offer),
        )
        is_known = any(offer_of_play(self.level, known) == play.offer for known in self.level.plays)
        guides = (_candidate(choices) for choices in dict.fromkeys(plays) if choices.offer == play.offer)
        return [guide for guide in guides if is_known or guide.moves or guide.knobs]

    def _placement_stops(self, play: Candidate) -> Iterator[Stop]:
        """Yield the placements near the play's and those of the guides, then a design that is known to win."""
        stops = list(self._other_placements(play))
        yield from stops
        winner = self._winning_design(play)
        if winner is not None and all(stop.play != winner for stop in stops):
            values = self._space.planned_values(winner)
            roles = (f"♛{values[name]}" for name in self._space.design_knobs(play.offer) if name != PLACE)
            yield Stop((format_counts(self._space.placement(winner)), *roles), winner, True)

    def _winning_design(self, play: Candidate) -> Candidate | None:
        """Return the play with the best other placement on which it has won. A placement brings its first leader."""
        design_knobs = self._space.design_knobs(play.offer)

        def beside_design(other: Candidate) -> Candidate:
            knobs = tuple((name, value) for name, value in other.knobs if name not in design_knobs)
            return replace(_as_played(other), knobs=knobs)

        winners = (point for point in self._measured.values() if point and point.won)
        for point in sorted(winners, key=lambda point: -point.score):
            other = _candidate(point.choices)
            is_moved = self._space.placement(other) != self._space.placement(play)
            if is_moved and beside_design(other) == beside_design(play):
                return replace(play, knobs=other.knobs)
        return None

    def _other_placements(self, play: Candidate) -> Iterator[Stop]:
        """Yield the play's placement, each with one machine moved, and those of the guides."""
        assert self.level.placement is not None, "the level must have placement"
        own = self._space.placement(play)
        known = [self._space.placement(guide) for guide in self._guides(play)]
        yield Stop((format_counts(own),), play, own in known)
        neighbours = self.level.placement.neighbours(own)
        for (source, target), other in neighbours.items():
            label = format_counts(other), f"{source}→{target}"
            yield Stop(label, self._space.with_placement(play, other), other in known)
        for other in dict.fromkeys(known):
            if other != own and other not in neighbours.values():
                label = format_counts(other), tr("placement.best-known")
                yield Stop(label, self._space.with_placement(play, other), True)

    def _setting_stops(self, play: Candidate, name: str) -> Iterator[Stop]:
        known = [self._space.planned_values(guide)[name] for guide in self._guides(play)]
        for value, other in self._space.knob_dial(play, name).items():
            yield Stop(tuple(value.split(" ", 2) if value else [tr("whatif.unset")]), other, value in known)

    def _target_stops(self, play: Candidate, slot: int) -> Iterator[Stop]:
        """Yield the move left out, and each move that could be made in its place; those of its own verb first."""
        move = play.moves[slot]
        made = _as_played(play).moves
        without = _with_move(play, slot, replace(move, at=None))
        guides = [guide for guide in self._guides(play) if move in unmatched_moves(made, guide.moves)]
        yield Stop((tr("whatif.none"),), without, bool(guides))
        at = self._space.instants[0] if move.at is None else move.at
        known = [replace(other, at=at) for other in self._replacements(play, move, guides)]
        others = (replace(other, at=at) for other in [move, *known, *self._space.alternatives(play.offer, move)])
        for other in sorted(dict.fromkeys(others), key=lambda other: (other.verb != move.verb, other.text)):
            if other.text == move.text or not self._space.undoes_nothing(_as_played(without), other):
                yield Stop((other.verb, " ".join(other.args)), _with_move(play, slot, other), other in known)

    def _replacements(self, play: Candidate, move: Move, guides: Collection[Candidate]) -> list[Move]:
        """Return the guides' moves that the play lacks and could make in place of `move`; only its verb's, if any."""
        made = _as_played(play).moves
        missing: list[Move] = []
        guide_moves: list[Move] = []
        for guide in guides:
            missing += unmatched_moves(guide.moves, made)
            guide_moves += guide.moves
        same_verb = [other for other in missing if other.verb == move.verb]
        replacements = same_verb or missing
        if not self._space.amounts(play.offer, move):
            return replacements
        # Another amount for the same target is on its own dial.
        spare = unmatched_moves(made, guide_moves)
        targets = [played.words[:-1] for played in (move, *spare) if played.verb == move.verb]
        return [other for other in replacements if other.words[:-1] not in targets]

    def _time_stops(self, play: Candidate, slot: int) -> Iterator[Stop]:
        move = play.moves[slot]
        instants = self._space.instants_for(move)
        own = [other.at for other in timed_moves(self.own) if other.text == move.text]
        known = [other.at or 0 for other in self._counterparts(play, move)]
        step = max(1, -(-len(instants) // TIME_STOPS))
        pages = (page for page in self._space.pages if page in instants)
        kept = [time for time in (*pages, *known, *own, move.at) if time is not None]
        grid = (time for time in instants[::step] if all(2 * abs(time - other) >= step * SECOND_US for other in kept))
        by_second = {time // SECOND_US: time for time in (*grid, *kept)}  # so that labels differ
        for time in (*sorted(by_second.values()), None):
            yield replace(_stop_at(play, slot, time), is_suggested=time in known)

    def _amount_stops(self, play: Candidate, slot: int) -> Iterator[Stop]:
        move = play.moves[slot]
        known = [other.args[-1] for other in self._counterparts(play, move)]
        amounts = list(dict.fromkeys([*self._space.amounts(play.offer, move), move.args[-1], *known]))
        if all(map(str.isdecimal, amounts)):
            amounts.sort(key=int)
        for amount in amounts:
            other = replace(move, args=(*move.args[:-1], amount))
            yield Stop((amount,), _with_move(play, slot, other), amount in known)

    def _counterparts(self, play: Candidate, move: Move) -> Iterator[Move]:
        """Yield the same move in the guides, with any amount, unless another of the play's moves stands for it."""
        length = len(move.words) - bool(self._space.amounts(play.offer, move))
        rest = [other for other in _as_played(play).moves if other != move]
        for guide in self._guides(play):
            for other in unmatched_moves(guide.moves, rest):
                if other.words[:length] == move.words[:length]:
                    yield other

    def _new_move_stops(self, play: Candidate) -> Iterator[Stop]:
        """Yield the guides' moves first, together and singly: the others are tried with one amount, and at pages."""
        yield Stop((tr("whatif.none"),), play)
        played = _as_played(play)
        missing = [unmatched_moves(guide.moves, played.moves) for guide in self._guides(play)]
        known = [*(tuple(moves) for moves in missing if moves[1:]), *((move,) for moves in missing for move in moves)]
        others = ((move,) for move in (*self._space.undoing_moves(played), *self._space.new_moves(played)))
        is_overspent = not self._space.is_affordable(played)  # one of its moves is refused, which may leave enough
        for moves in dict.fromkeys([*known, *others]):
            longer, first = replace(play, moves=(*play.moves, *moves)), moves[0]
            if self._space.undoes_nothing(played, first):
                continue
            if is_overspent or self._space.is_affordable(_as_played(longer)):
                what = tr("whatif.and-more", count=len(moves) - 1) if moves[1:] else _format_time(first.at)
                yield Stop((first.verb, " ".join(first.args), what), longer, moves in known)


def _is_worth_opening(play: Candidate, decision: Decision) -> bool:
    """A probe only informs the player, so its timing changes no score."""
    if decision.kind is DecisionKind.TIME:
        return not play.moves[decision.slot].row.in_fog
    return decision.kind in (DecisionKind.PLACEMENT, DecisionKind.SETTING)


def _candidate(choices: RunChoices) -> Candidate:
    return Candidate(choices.offer, choices.knobs, timed_moves(choices))


def _as_played(play: Candidate) -> Candidate:
    return play.with_moves([move for move in play.moves if move.at is not None])


def _with_move(play: Candidate, slot: int, move: Move) -> Candidate:
    return replace(play, moves=(*play.moves[:slot], move, *play.moves[slot + 1 :]))


def _stop_at(play: Candidate, slot: int, at: int | None) -> Stop:
    return Stop((_format_time(at),), _with_move(play, slot, replace(play.moves[slot], at=at)))


def _format_time(at: int | None) -> str:
    return tr("whatif.none") if at is None else format_clock(at, tenths=False)

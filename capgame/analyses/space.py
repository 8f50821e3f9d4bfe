"""What a player can vary in a level: the offer, the plan's knobs, and the moves with their amounts and times."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache

from capgame.analyses.anchors import response_starts
from capgame.errors import BadInput
from capgame.game.config import RunConfig, configure_run
from capgame.game.headless import RunChoices, build_move_script
from capgame.game.operator.rules import offered_moves, supports_verb
from capgame.game.placement import with_placement
from capgame.game.settings import amounts_of, knob_settings, plan_settings
from capgame.levels.layouts import night_before_placement
from capgame.levels.level import Level
from capgame.levels.nights import draw_night
from capgame.levels.paging import page_times
from capgame.levels.placement import PLACE, Placement, format_placement, number_nodes, role_knob_names
from capgame.levels.scenarios import force_cause
from capgame.sim.moves import Move, MoveKind
from capgame.sim.moves.attention import Attention
from capgame.sim.moves.undo import undoing_move
from capgame.sim.moves.validation import enumerate_moves
from capgame.sim.moves.verbs import HOME, STRONG_READS
from capgame.values.page_instants import format_page_instant
from capgame.values.units import SECOND_US


@dataclass(frozen=True, slots=True)
class Candidate:
    """A play under consideration. `knobs` omits defaults, and `moves` are timed for the searched night."""

    offer: str
    knobs: tuple[tuple[str, str], ...] = ()
    moves: tuple[Move, ...] = ()

    def with_moves(self, moves: Sequence[Move]) -> Candidate:
        return replace(self, moves=tuple(sorted(moves, key=lambda move: move.at or 0)))

    def with_move_replaced(self, index: int, move: Move) -> Candidate:
        return self.with_moves([*self.moves[:index], move, *self.moves[index + 1 :]])


class PlaySpace:
    """The plays of one level on one night. Moves start at the first page, unless a forecast comes sooner."""

    def __init__(self, level: Level, seed: str, scenario: str = "") -> None:
        if scenario:
            level = force_cause(level, scenario)
        self.level = level
        self.night = draw_night(level, seed)
        self._seed = seed
        self._scenario = scenario
        self.pages = [at for at in page_times(self.night) if at < level.duration_us]
        self.instants = _whole_seconds_after(response_starts(night_before_placement(level, seed)), level.duration_us)
        self._configs = {offer.name: configure_run(level, offer=offer.name, seed=seed) for offer in level.offers}
        self._plans = {name: plan_settings(config) for name, config in self._configs.items()}
        self.placement_rules = level.placement if PLACE in level.plan_knobs else None  # None if machines can't move
        self.first_moves = cache(self._list_first_moves)
        self.other_designs = cache(self._list_other_designs)
        self._knob_texts = cache(self._resolve_knobs)

    def instants_for(self, move: Move) -> list[int]:
        """Return those of `instants` at which the level accepts the move."""
        return [at for at in self.instants if self.nearest_time(move, at) == at]

    def script(self, candidate: Candidate) -> tuple[str, ...]:
        """Return the moves as a play writes them, counted from the latest page so that they fit other nights."""
        return tuple(f"{format_page_instant(move.at or 0, self.pages)} {move.text}" for move in candidate.moves)

    def choices(self, candidate: Candidate, seed: str) -> RunChoices:
        return RunChoices(candidate.offer, seed, candidate.knobs, self.script(candidate), cause=self._scenario)

    def is_playable(self, candidate: Candidate) -> bool:
        return self.is_affordable(candidate) and self.is_legal(candidate)

    def is_affordable(self, candidate: Candidate) -> bool:
        rules = self.level.moves
        attention = Attention.full(rules.budget, rules.refill_us)
        for move in candidate.moves:
            if not attention.affords(move.cost, move.at or 0):
                return False
            attention = attention.spend(move.cost, move.at or 0)
        return True

    def is_legal(self, candidate: Candidate) -> bool:
        return self.accepts(self.choices(candidate, self._seed))

    def accepts(self, choices: RunChoices) -> bool:
        """Return whether the level accepts the knobs and the moves."""
        try:
            build_move_script(choices.config(self.level), choices.moves)
        except BadInput:
            return False
        return True

    def planned_values(self, candidate: Candidate) -> dict[str, str]:
        """Return the value of each knob that the plan opens."""
        if self.placement_rules is None:
            values = self._configs[candidate.offer].knob_texts | dict(candidate.knobs)
        else:  # a preset leader may have had to move
            values = self._knob_texts(candidate.offer, candidate.knobs)
        return {name: values.get(name, "") for name in self._plans[candidate.offer]}

    def _resolve_knobs(self, offer: str, knobs: tuple[tuple[str, str], ...]) -> dict[str, str]:
        return configure_run(self.level, offer=offer, knobs=dict(knobs)).knob_texts

    def knob_dial(self, candidate: Candidate, name: str) -> dict[str, Candidate]:
        """Return the candidate at each setting of a knob, in order. Its own value is among them."""
        if name in self.design_knobs(candidate.offer):
            return self._design_dial(candidate, name)
        values, own = self._plans[candidate.offer][name], self.planned_values(candidate)[name]
        if own not in values:
            values = (
                *knob_settings(self.choices(replace(candidate, moves=()), self._seed).config(self.level), name),
                own,
            )
        defaults = self._configs[candidate.offer].knob_texts
        return {value: _with_knob(candidate, name, value, defaults) for value in values}

    def design_knobs(self, offer: str) -> list[str]:
        """Return the knobs that place an offer's machines and its first leader; none if the plan has no placement."""
        if self.placement_rules is None:
            return []
        return [PLACE, *role_knob_names(self._configs[offer].strategy)]

    def placement(self, candidate: Candidate) -> Placement:
        """Return the candidate's placement; empty if the plan has none."""
        return self.placement_rules.placement_in(dict(candidate.knobs)) if self.placement_rules else ()

    def with_placement(self, candidate: Candidate, placement: Placement) -> Candidate:
        """Return the candidate with another placement. Its moves name the same nodes, wherever those are now."""
        config = self._configs[candidate.offer]
        knobs = with_placement(config.strategy, dict(candidate.knobs), placement)
        return _with_knobs(candidate, knobs, config.knob_texts)

    def _list_other_designs(self, candidate: Candidate) -> list[Candidate]:
        """Return the candidate with one machine or its first leader moved. Its moves stay with their regions."""
        before = self.placement(candidate)
        others = []
        for name in self.design_knobs(candidate.offer):
            for other in self._design_dial(candidate, name).values():
                moves = (in_same_regions(move, before, self.placement(other)) for move in candidate.moves)
                others.append(other.with_moves(list(dict.fromkeys(filter(None, moves)))))
        return [other for other in others if other.knobs != candidate.knobs]

    def _design_dial(self, candidate: Candidate, name: str) -> dict[str, Candidate]:
        """Return the candidate with each move of one machine, or with a role in each region that has a machine."""
        assert self.placement_rules is not None, "the plan must have placement"
        placement = self.placement(candidate)
        own = {self.planned_values(candidate)[name]: candidate}
        if name == PLACE:
            neighbours = self.placement_rules.neighbours(placement).values()
            return own | {format_placement(other): self.with_placement(candidate, other) for other in neighbours}
        defaults = self._configs[candidate.offer].knob_texts
        return {region: _with_knob(candidate, name, region, defaults) for region, count in placement if count} | own

    def with_offer(self, candidate: Candidate, offer: str) -> Candidate:
        """Return another offer at its presets, with the candidate's placement and the moves that it supports."""
        moves = (move for move in candidate.moves if supports_verb(self._configs[offer], move.verb))
        other = Candidate(offer, (), tuple(move for move in moves if self.is_legal(Candidate(offer, (), (move,)))))
        return self.with_placement(other, self.placement(candidate)) if self.placement_rules else other

    def alternatives(self, offer: str, move: Move) -> Iterator[Move]:
        """Yield the moves that could replace one. Those that take the same amounts keep its amount."""
        amounts = self.amounts(offer, move)
        for other in self.first_moves(offer):
            keeps_amount = amounts and other.verb == move.verb and self.amounts(offer, other) == amounts
            yield replace(other, args=(*other.args[:-1], move.args[-1])) if keeps_amount else other

    def undoing_moves(self, candidate: Candidate) -> Iterator[Move]:
        """Yield what undoes each of the candidate's moves, at the later pages and halfway to the end."""
        for move in candidate.moves:
            undo = self.undo(candidate, move)
            if undo and all(other.text != undo.text for other in candidate.moves):
                later = [at for at in self.instants if at > (move.at or 0)]
                for at in [*later[len(later) // 2 :][:1], *(page for page in self.pages if page in later)]:
                    yield replace(undo, at=at)

    def undoes_nothing(self, candidate: Candidate, move: Move) -> bool:
        """Return whether a move restores the normal state of something that no earlier move has changed."""
        if not (move.row.undoes or move.args[-1:] in ((HOME,), (STRONG_READS,), (move.row.resets,))):
            return False
        earlier = (other for other in candidate.moves if (other.at or 0) <= (move.at or 0))
        return all(undo.text != move.text for undo in filter(None, (self.undo(candidate, other) for other in earlier)))

    def new_moves(self, candidate: Candidate) -> list[Move]:
        """Return each move that the candidate doesn't make yet, at each page."""
        made = [move.text for move in candidate.moves]
        others = [move for move in self.first_moves(candidate.offer, candidate.knobs) if move.text not in made]
        moves = (replace(move, at=self.nearest_time(move, at)) for at in self.pages or (0,) for move in others)
        return list(dict.fromkeys(moves))

    def nearest_time(self, move: Move, at: int) -> int:
        """Return `at`, or the nearest time to it at which the level accepts the move."""
        window = self.level.moves.refund_window if move.verb == MoveKind.REFUND else None
        return at if window is None else min(max(at, window.from_us), window.until_us)

    def _list_first_moves(self, offer: str, knobs: tuple[tuple[str, str], ...] = ()) -> list[Move]:
        """Return the moves worth adding. One with an amount starts in the middle of its range, for its dial to vary."""
        config = self._configs[offer]
        legal, planned = offered_moves(config), config.knob_texts | dict(knobs)
        tunes = [Move(MoveKind.TUNE, (knob, "")) for knob in legal.examples if MoveKind.TUNE in legal.allow]
        moves = []
        for move in [*useful_first_moves(self.level, offer), *tunes]:
            if amounts := self.amounts(offer, move):
                others = [amount for amount in amounts if amount != planned.get(move.args[0])] or amounts
                move = replace(move, args=(*move.args[:-1], others[(len(others) - 1) // 2]))
            moves.append(move)
        return list(dict.fromkeys(moves))

    def amounts(self, offer: str, move: Move) -> Sequence[str]:
        """Return the values of the move's last argument if it is a quantity, lowest first."""
        config = self._configs[offer]
        if move.knob_change:
            name = move.args[0]
            return knob_settings(config, name) if name in offered_moves(config).examples else ()
        return amounts_of(config, move.row.arguments[-1], move.verb) if move.args else ()

    def undo(self, candidate: Candidate, move: Move) -> Move | None:
        """Return the move, without a time, that restores what this one changes."""
        return undoing_move(move, self._configs[candidate.offer].knob_texts | dict(candidate.knobs))


def _whole_seconds_after(starts: Sequence[int], end_us: int) -> list[int]:
    """Return each start, and every whole second after it until the next one."""
    ends = [*starts[1:], end_us]
    return [at for start, end in zip(starts, ends, strict=True) for at in range(start, end, SECOND_US)]


def _with_knob(candidate: Candidate, name: str, value: str, defaults: Mapping[str, str]) -> Candidate:
    return _with_knobs(candidate, dict(candidate.knobs) | {name: value}, defaults)


def _with_knobs(candidate: Candidate, knobs: Mapping[str, str], defaults: Mapping[str, str]) -> Candidate:
    return replace(candidate, knobs=tuple(sorted(item for item in knobs.items() if item[1] != defaults.get(item[0]))))


def in_same_regions(move: Move, before: Placement, after: Placement) -> Move | None:
    """Return the move with each node replaced by its counterpart in the same region; None if that region is empty."""
    new_nodes = number_nodes(after)
    counterparts = {}
    for region, nodes in number_nodes(before).items():
        remaining = new_nodes[region]
        for index, node in enumerate(nodes):
            if remaining:
                counterparts[node] = remaining[min(index, len(remaining) - 1)]
            elif node in move.args:
                return None
    return replace(move, args=tuple(counterparts.get(argument, argument) for argument in move.args))


def useful_first_moves(level: Level, offer: str) -> list[Move]:
    """Return the legal moves that could have an effect as an offer's first move."""
    config = configure_run(level, offer=offer)
    return [move for move in enumerate_moves(offered_moves(config)) if _may_have_effect(config, move)]


def _may_have_effect(config: RunConfig, move: Move) -> bool:
    """Return whether a first move could matter: it is supported, is not an undo, and changes the current state."""
    if move.knob_change:
        knob, text = move.knob_change
        return config.knob_texts[knob] != text
    if move.verb == MoveKind.MEND:
        return _is_widest_repair(config.level, *move.args)
    return not move.row.undoes and HOME not in move.args and supports_verb(config, move.verb)


def _is_widest_repair(level: Level, first: str, second: str) -> bool:
    """Return whether `mend` joins two whole regions, or two nodes in a one-region cluster. Only one order counts."""
    regions = [region.name for region in level.cluster.regions]
    return first < second and (len(regions) == 1 or {first, second} <= set(regions))

"""Lets the search measure an author's play whose offer or knobs depend on the night's cause. It finds none itself."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any

from capgame.game.headless import RunChoices
from capgame.levels.level import Level
from capgame.levels.nights import cause_for_seed
from capgame.levels.reference_plays import offer_of_play
from capgame.levels.sections.plays import KnobTexts, Play


@dataclass(frozen=True, slots=True)
class ChoicesByCause(RunChoices):
    """A play with an offer and knobs for every cause. It never equals the plain play with its `offer` and `knobs`."""

    offers_by_cause: tuple[tuple[str, str], ...] = ()
    knobs_by_cause: tuple[tuple[str, KnobTexts], ...] = ()


def written_choices(level: Level, play: Play) -> RunChoices:
    """Return a play for any seed: its offer, knobs and moves keep their conditions on the night's cause."""
    offer, moves = offer_of_play(level, play), play.written or play.moves
    if not (play.offers_by_cause or play.knobs_by_cause):
        return RunChoices(offer, "", play.knobs, moves)
    offers = tuple((cause, offer_of_play(level, replace(play, strategy=name))) for cause, name in play.offers_by_cause)
    return ChoicesByCause(offer, "", play.knobs, moves, offers, play.knobs_by_cause)


def choices_on_night(level: Level, choices: RunChoices, seed: str) -> RunChoices:
    """Return the run with this seed, and with the offer and knobs for its cause."""
    if not isinstance(choices, ChoicesByCause):
        return replace(choices, seed=seed)
    cause = cause_for_seed(level, seed).name
    offer = dict(choices.offers_by_cause).get(cause, choices.offer)
    knobs = dict(choices.knobs_by_cause).get(cause, choices.knobs)
    return RunChoices(offer, seed, knobs, choices.moves)


def as_play(name: str, choices: RunChoices) -> Play:
    play = Play(name, choices.offer, choices.knobs, moves=choices.moves)
    if isinstance(choices, ChoicesByCause):
        return replace(play, offers_by_cause=choices.offers_by_cause, knobs_by_cause=choices.knobs_by_cause)
    return play


def keys_by_cause(choices: RunChoices) -> dict[str, dict[str, Any]]:
    """Return a play's `strategy-by-cause` and `knobs-by-cause`, with only the causes that differ. Omit an empty one."""
    if not isinstance(choices, ChoicesByCause):
        return {}
    offers = {cause: offer for cause, offer in choices.offers_by_cause if offer != choices.offer}
    knobs = {cause: dict(knobs) for cause, knobs in choices.knobs_by_cause if knobs != choices.knobs}
    keys: dict[str, dict[str, Any]] = {"strategy-by-cause": offers, "knobs-by-cause": knobs}
    return {key: causes for key, causes in keys.items() if causes}


def describe_by_cause(choices: RunChoices) -> Iterator[str]:
    """Yield what differs under some causes, in the form of a move's condition: `crdt if rush`."""
    keys = keys_by_cause(choices)
    for cause, offer in keys.get("strategy-by-cause", {}).items():
        yield f"{offer} if {cause}"
    for cause, knobs in keys.get("knobs-by-cause", {}).items():
        for name, value in knobs.items():
            yield f"{name}={value} if {cause}"

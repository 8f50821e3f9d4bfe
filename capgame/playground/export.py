"""Turn the playground's state into a level file that others can play, with the author's moves as its reference play."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from itertools import chain, count
from typing import Any

from capgame.analyses.reruns.trials import trial_of_play
from capgame.authoring.lint.promises import PROMISE_NAMES, Promises
from capgame.errors import BadInput
from capgame.levels.editing.found_targets import with_targets_marked
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.level import Level, has_traffic
from capgame.levels.loader import load_text
from capgame.levels.paging import PAGE_DELAY_US, page_times
from capgame.levels.reference_plays import REFERENCE_PLAY
from capgame.levels.schema.value_types import SLUG_MAX
from capgame.levels.spellings import read_level_tree
from capgame.levels.yaml.reader import read_yaml
from capgame.levels.yaml.writer import InlineMapping
from capgame.playground.cleanup import UNNAMED_LEVEL_ID
from capgame.playground.cluster_form import PLACEHOLDER_PROMISES
from capgame.playground.settings import StrategySetting, make_setting, with_setting
from capgame.playground.state import PlaygroundState
from capgame.sim.moves import VERBS, Move
from capgame.sim.moves.parser import parse_timed_move
from capgame.strategies import STRATEGIES
from capgame.values.page_instants import format_page_instant
from capgame.values.units import SECOND_US, TENTH_US

IDLE_PLAY = {"name": "idle", "expect": ["outcome is lost"]}
GENERATED_PLAYS = (IDLE_PLAY["name"], REFERENCE_PLAY)  # replaced on every export
REACTION_MIN_US = 2 * SECOND_US  # the fastest response to a page that an exported level requires


def replace_generated_plays(
    text: str, reference: Mapping[str, Any], idle: Mapping[str, Any] | None = None
) -> list[Mapping[str, Any]]:
    """Return the level's plays with `idle` and `reference` replaced by the given ones."""
    plays = read_yaml(text.encode(), "level").get("plays")
    others = [play for play in plays if isinstance(play, Mapping)] if isinstance(plays, list) else []
    return [*([idle] if idle else []), *(play for play in others if play.get("name") not in GENERATED_PLAYS), reference]


ATTENTION_MIN, ATTENTION_MAX = 2, 20
DEFAULT_MOVE_RULES = {"budget": "3", "allow": ["route"]}  # `route` works with every strategy


def export_level_text(state: PlaygroundState, name: str, title: str, story: str, teaches: str) -> str:
    """Return the level text with its id and prose set, and with move rules and a reference play from the author's
    moves.
    """
    level, moves, text = state.level, state.moves, state.text
    keys: dict[str, Any] = {"id": name, "title": title, "story": story or None, "teaches": teaches or None}
    if moves:
        first_page = min(page_times(level), default=level.duration_us)
        after_first_page = all(at >= first_page - PAGE_DELAY_US for at, _ in moves)
        keys["moves"] = InlineMapping(
            _derive_move_rules([move for _, move in moves], _moves_of_other_plays(level), from_page=after_first_page)
        )
        keys["lesson"] = None  # the new reference may teach something else
        reference = {"name": REFERENCE_PLAY, "moves": [format_play_move(level, at, move) for at, move in moves]}
        keys["plays"] = replace_generated_plays(text, reference)
        text = replace_keys(text, {"plays": keys["plays"][:-1]})  # or it would inherit a search's mark
    elif not level.moves.allow:  # players need at least one move
        keys["moves"] = InlineMapping(DEFAULT_MOVE_RULES)
    if _has_placeholder_promises(level):  # a search may choose others
        text = with_targets_marked(text, PROMISE_NAMES)
    return replace_keys(text, keys)


def with_targets_of(text: str, other_text: str) -> str:
    """Return the level's text with the `score` section of another."""
    if load_text(text).score == load_text(other_text).score:
        return text
    score = read_yaml(other_text.encode(), "level")["score"]
    assert isinstance(score, Mapping), "the loader has accepted this section"
    return replace_keys(text, {"score": InlineMapping(score)})


def add_offers(text: str, settings: Sequence[StrategySetting]) -> str:
    """Return the level's text with these settings as further offers, except those that don't fit its cluster."""
    level = load_text(text)
    offered = [make_setting(level, offer.strategy, dict(offer.presets)) for offer in level.offers]
    written = read_level_tree(text.encode(), "level")["strategies"]
    offers: dict[str, Any] = dict(written) if isinstance(written, Mapping) else {str(name): {} for name in written}
    for setting in dict.fromkeys(settings):
        if setting in offered or setting.strategy not in STRATEGIES:
            continue
        names = chain([setting.strategy], (f"{setting.strategy}-{number}" for number in count(2)))
        with suppress(BadInput):  # the comparison shows why
            presets = dict(load_text(with_setting(text, setting)).offers[0].presets)
            name = next(name for name in names if name not in offers)
            offers[name] = InlineMapping(presets if name == setting.strategy else {"is": setting.strategy, **presets})
    return replace_keys(text, {"strategies": offers})


def format_play_move(level: Level, at: int, move: Move) -> str:
    """Format a move for a play, relative to the page that it responds to if there is one.

    The author caused the fault and may have acted before the page. A player must read the page first, so the move is
    put at least `REACTION_MIN_US` after it.
    """
    pages = [page_us for page_us in page_times(level) if page_us - PAGE_DELAY_US <= at]
    at = pages[-1] + max(REACTION_MIN_US, _round_up_to_tenth(at - pages[-1])) if pages else _round_up_to_tenth(at)
    return f"{format_page_instant(at, pages)} {move.text}"


def _has_placeholder_promises(level: Level) -> bool:
    """Return whether the level began in the playground, which doesn't ask for promises."""
    is_new = level.id == UNNAMED_LEVEL_ID and has_traffic(level)
    return is_new and Promises.of_level(level).texts == PLACEHOLDER_PROMISES


def _round_up_to_tenth(time_us: int) -> int:
    return -(-time_us // TENTH_US) * TENTH_US


def _moves_of_other_plays(level: Level) -> list[Move]:
    """Return the moves of the plays inherited from the level that this one started as."""
    others = (play for play in level.plays if play.name not in GENERATED_PLAYS)
    return [parse_timed_move(text) for play in others for text in trial_of_play(level, play).moves]


def _derive_move_rules(moves: Sequence[Move], others: Sequence[Move], *, from_page: bool) -> dict[str, Any]:
    """Return a `moves` section that allows `moves` and `others`, with enough attention for `moves`.

    With `from_page`, the console opens only at the first page.
    """
    verbs = {move.row.origin.name for move in (*moves, *others)}
    knobs = list(dict.fromkeys(move.args[0] for move in (*moves, *others) if move.knob_change))
    rules: dict[str, Any] = {
        "budget": str(max(ATTENTION_MIN, min(ATTENTION_MAX, sum(move.cost for move in moves)))),
        "allow": [verb for verb in VERBS if verb in verbs],
    }
    return rules | ({"knobs": knobs} if knobs else {}) | ({"from": "page"} if from_page else {})


def level_id_from_title(title: str) -> str:
    """Convert a title to a slug, for use as the level's id and file name."""
    return re.sub(r"[^a-z0-9]+", "-", title.lower()).strip("-")[:SLUG_MAX].strip("-") or "playground"

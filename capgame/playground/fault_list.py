"""Add, remove and replace faults in a level's text. Each function returns the new text."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, cast

from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.loader import load_text
from capgame.levels.sections.causes import IF_KEY
from capgame.levels.sections.plays import Play
from capgame.levels.sections.rules import ScriptedPage
from capgame.levels.spellings import read_level_tree
from capgame.levels.yaml.writer import InlineMapping
from capgame.playground.cleanup import UNNAMED_LEVEL_ID, drop_invalid_plays_and_requests
from capgame.sim.nemesis.faults import Fault
from capgame.values.units import format_duration

RawKeys = Mapping[str, Any]  # a mapping as written in the file: {"at": "12s", "for": "10s", "crash": "n1"}


def raw_faults(text: str) -> list[RawKeys]:
    """Return the faults as written, in the same order as `Level.faults`."""
    faults = read_level_tree(text.encode(), "level").get("faults")
    return [fault for fault in faults if isinstance(fault, Mapping)] if isinstance(faults, list) else []


def add_fault(text: str, fault: RawKeys) -> str:
    """Append a fault, so that references such as `fault 1` keep their meaning."""
    return _set_faults(text, [*raw_faults(text), fault])


def remove_fault(text: str, index: int, times_us: Sequence[int] = ()) -> str:
    """Remove a fault. Fault-relative times are first fixed to `times_us`, which has the start of every fault."""
    faults = raw_faults(text)
    for number, at in enumerate(times_us):
        if str(faults[number]["at"]).startswith("fault"):
            faults[number] = {**faults[number], "at": format_duration(at)}
    return _set_faults(text, [*faults[:index], *faults[index + 1 :]])


def replace_fault(text: str, index: int, fault: RawKeys) -> str:
    faults = raw_faults(text)
    return _set_faults(text, [*faults[:index], fault, *faults[index + 1 :]])


def _set_faults(text: str, faults: Sequence[RawKeys]) -> str:
    keys: dict[str, Any] = {"faults": list(faults) or None}
    if not faults:  # the move rules may wait for a page, which would never ring
        keys |= {"moves": None, "lesson": None}
    return drop_invalid_plays_and_requests(replace_keys(text, keys))


def reduce_to_one_cause(text: str) -> str:
    """Reduce a level with several causes to its first, because the playground edits one scenario at a time.

    The id is reset, so that saving does not overwrite the original and lose its other causes.
    """
    level = load_text(text, UNNAMED_LEVEL_ID)
    if level.written is None:
        return text
    tree = read_level_tree(text.encode(), "level")
    faults = zip(raw_faults(text), level.written.faults, strict=True)
    pages = zip(cast("list[RawKeys]", tree.get("pages", [])), level.written.pages, strict=True)
    plays = zip(cast("list[RawKeys]", tree.get("plays", [])), level.plays, strict=True)
    keys = {
        "id": UNNAMED_LEVEL_ID,
        "causes": None,
        "cluster": _cluster_with_cause_rates(tree, level.cause) if "causes" in tree else tree["cluster"],
        "faults": [_with_fixed_time(*pair) for pair in faults if _belongs_to_cause(level.cause, pair[1])] or None,
        "pages": [_with_fixed_time(*pair) for pair in pages if _belongs_to_cause(level.cause, pair[1])] or None,
        "plays": [_play_without_cause(*pair) for pair in plays if not pair[1].seed] or None,
    }
    if level.drill:  # the claims of its plays are about all scenarios
        keys |= {"drill": None, "plays": None, "lesson": None}
    if (window := level.moves.refund_window) and (window.opens or window.closes):  # the faults get new numbers
        times = {"from": format_duration(window.from_us), "until": format_duration(window.until_us)}
        keys["moves"] = {**cast("RawKeys", tree["moves"]), "refund-window": times}
    if level.stars_at != level.score.stars and "score" in tree:
        keys["score"] = {**cast("RawKeys", tree["score"]), "stars": [str(score) for score in level.stars_at]}
    return drop_invalid_plays_and_requests(replace_keys(text, keys))


def _belongs_to_cause(cause: str, event: Fault | ScriptedPage) -> bool:
    return not event.causes or cause in event.causes


def _with_fixed_time(keys: RawKeys, event: Fault | ScriptedPage) -> RawKeys:
    """Drop `if` and make the time absolute, since the fault that it was relative to may be gone."""
    return {**{key: value for key, value in keys.items() if key != IF_KEY}, "at": format_duration(event.at)}


def _play_without_cause(keys: RawKeys, play: Play) -> RawKeys:
    kept = {key: value for key, value in keys.items() if key not in ("cause", "strategy-by-cause", "knobs-by-cause")}
    offer = {"strategy": play.strategy} if play.offers_by_cause and play.strategy else {}
    knobs = {"knobs": dict(play.knobs)} if play.knobs_by_cause else {}
    return {**kept, **offer, **knobs, "moves": list(play.moves)}


def _cluster_with_cause_rates(tree: RawKeys, cause: str) -> RawKeys:
    rates, cluster = tree["causes"][cause].get("clients", {}), tree["cluster"]
    regions = {
        name: InlineMapping({**region, "clients": rates[name]} if name in rates else region)
        for name, region in cluster["regions"].items()
    }
    return {**cluster, "regions": regions}

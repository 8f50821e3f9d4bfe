"""What a knob does at a given value, in a few words: `replicas sync every 14s` for `gossip 14s`.

A built-in knob has the message `knobs.NAME`, and `knobs.NAME.VALUE` for each value that is a word.
"""

from __future__ import annotations

from capgame.game.config import RunConfig
from capgame.game.decisions import describe_setting
from capgame.i18n import punctuate, tr
from capgame.strategies.knob import Choice, Interval, KnobValue, Switch
from capgame.strategies.registry import BUILTIN_STRATEGIES

# Knobs whose name means something else in another strategy.
MESSAGE_NAMES = {
    ("chain", "detect"): "chain-detect",
    ("chain", "fencing"): "tokens",
    ("raft", "fencing"): "tokens",
}


def knob_in_words(config: RunConfig, name: str, value: KnobValue) -> str:
    """Return a clause for one product's knob. The level's own comes first; a user's strategy has only its help."""
    knob = config.strategy.knobs[name]
    text = knob.show(value)
    if level_clause := describe_setting(config.level, config.begins + name, text):
        return level_clause
    if config.strategy.id not in BUILTIN_STRATEGIES:
        return punctuate("{}: {}", knob.help or name, text)
    if not text:
        return tr("knobs.no-first-node")
    message_name = MESSAGE_NAMES.get((config.strategy.id, name), name)
    is_off = isinstance(knob, Interval) and not value
    if is_off or isinstance(knob, Choice | Switch):
        return tr(f"knobs.{message_name}.{text}")
    return tr(f"knobs.{message_name}", value=text)

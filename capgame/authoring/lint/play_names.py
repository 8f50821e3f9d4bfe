"""Notes a play whose name misses `best OFFER`, so that the lint and the debrief don't take it for that play."""

from __future__ import annotations

import re
from collections.abc import Iterator
from difflib import SequenceMatcher

from capgame.authoring.lint.findings import SCHEMA_RULE, LintFinding
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.reference_plays import best_play_name, named_best_plays, offer_of_play

SIMILARITY_MIN = 0.7  # `rfat` is near enough to `raft`, and `effort` is not
_BEST_NAME = re.compile(r"best[ _-]*(.*)", re.IGNORECASE)


def play_name_notes(level: Level) -> Iterator[LintFinding]:
    names = [play.name for play in level.plays]
    recognized = named_best_plays(level)
    for play in level.plays:
        offer = offer_of_play(level, play)
        expected = best_play_name(offer)
        match = _BEST_NAME.fullmatch(play.name)
        if match is None or play in recognized or expected in names:
            continue
        is_similar = SequenceMatcher(None, match[1].lower(), offer).ratio() >= SIMILARITY_MIN
        names_other_offer = any(other.name == match[1] for other in level.offers)
        is_required = level.lesson.choice and not any(offer_of_play(level, other) == offer for other in recognized)
        if is_similar or names_other_offer or is_required:
            happened = tr("search.misnamed-best", offer=offer, expected=expected)
            yield LintFinding(SCHEMA_RULE, play.where, play.name, happened, is_note=True)

"""The preview of a move, as the screens receive it."""

from __future__ import annotations

from typing import NamedTuple

from capgame.views.claims import Claim


class MovePreview(NamedTuple):
    """What a move would do. `text` appears beside the target, and `sentence` when the target is selected.

    A narrow screen shows only the first sentences, so the most important one comes first.
    """

    text: str
    looks_good: bool  # whether the preview is shown as favourable
    sentence: str = ""
    harmful: bool = False  # it is confirmed only after its warning, however it was entered
    is_noop: bool = False  # the move would change nothing and will be refused
    unreachable: bool = False  # the target is known to be stopped or out of reach
    unsure: bool = False  # a favourable preview does not prove that the move will work
    latency: str = ""  # the latency of a route: "80 ms"
    allowed_values: str = ""  # a knob's range: "a duration from 100ms to 10s"
    amounts: tuple[str, ...] = ()  # amounts to suggest if this node gives away a share
    in_business_terms: str = ""  # the level's own sentence for a knob at this value
    effect: str = ""  # replaces `text` once the target is selected: "will lead"
    claims: tuple[Claim, ...] = ()

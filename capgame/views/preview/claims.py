"""What a preview asserts, as data. The terms are those of `capgame.views.claims`."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.views.claims import Claim


@dataclass(frozen=True, slots=True)
class QuorumOverlap(Claim):
    """Once the move and all pending ones are done, the knobs are `r`, `w` and `n`. `overlaps` is R + W > N."""

    product: str
    r: int
    w: int
    n: int
    overlaps: bool

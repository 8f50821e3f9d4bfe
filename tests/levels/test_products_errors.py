"""What is wrong with the products of a level is said where it stands."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.levels.load import load_text

TEXT = (Path(__file__).parent / "two-products.yaml").read_text(encoding="utf-8")


@pytest.mark.parametrize(
    ("was", "now", "complaint"),
    [
        ("share: 60%", "share: 50%", "level:11:3: products: '90%' is not shares that add up to 100%"),
        ("    share: 60%\n", "", "level:12:5: products.prices.share: is not a percentage"),
        (
            "deadline: 400ms\n    score: {uptime: 93%}", "deadlin: 400ms\n    score: {uptime: 93%}",
            "level:15:5: products.prices: 'deadlin' is not a key of a product",
        ),
        ("seed: KIWI", "seed: KIWI\nworkload: {kind: register}", "below each of products"),
        (
            "kind: register, keys: 8", "kind: registr, keys: 8",
            "level:13:22: workload.kind: 'registr' is not a workload",
        ),
        ("bank.pre-vote]", "bank.pre-vot]", "level:28:21: plan.knobs[0]: 'pre-vot' is not"),
        ("strategy: bank=majority", "strategy: bank=majorit", "offers of this level"),
    ],
)  # fmt: skip
def test_a_mistake_has_its_place(was: str, now: str, complaint: str) -> None:
    assert was in TEXT
    with pytest.raises(BadInput) as bad:
        load_text(TEXT.replace(was, now))
    assert complaint in str(bad.value)

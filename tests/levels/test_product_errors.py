"""Errors in a level's products are reported at their positions."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.levels.loader import load_text
from tests.support.quotes import QuotableText, is_not, quote

TEXT = (Path(__file__).parent / "two-products.yaml").read_text(encoding="utf-8")


@pytest.mark.parametrize(
    ("was", "now", "complaint"),
    [
        ("share: 60%", "share: 50%", "level:11:3: products: " + is_not("90%", "loader.whole-shares")),
        ("    share: 60%\n", "", "level:12:5: products.prices.share: "
         + quote("errors.is-not-at-all", expected=quote("values.share"))),
        (
            "deadline: 400ms\n    score: {uptime: 93%}", "deadlin: 400ms\n    score: {uptime: 93%}",
            "level:15:5: products.prices: " + is_not("deadlin", "loader.a-product-key"),
        ),
        ("seed: KIWI", "seed: KIWI\nworkload: {kind: register}", quote("loader.below-each", products="products")),
        (
            "kind: register, keys: 8", "kind: registr, keys: 8",
            "level:13:22: workload.kind: " + is_not("registr", "loader.a-workload"),
        ),
        ("bank.pre-vote]", "bank.pre-vot]", "level:28:21: plan.knobs[0]: " + quote("errors.is-not", value="'pre-vot'")),
        ("strategy: bank=majority", "strategy: bank=majorit", quote("loader.offers-here")),
    ],
)  # fmt: skip
def test_product_error_is_reported_with_its_position(was: str, now: str, complaint: str) -> None:
    assert was in TEXT
    with pytest.raises(BadInput) as bad:
        load_text(TEXT.replace(was, now))
    assert complaint in QuotableText(bad.value)

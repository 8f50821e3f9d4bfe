"""The order in which a level's offers are shown, and their names in each product."""

from __future__ import annotations

from collections.abc import Iterable
from hashlib import sha256

from capgame.levels.sections.offers import Offer


def display_order(offers: Iterable[Offer]) -> list[Offer]:
    """Order offers by a hash of their names: a level's file usually lists the winning one first."""
    return sorted(offers, key=lambda offer: sha256(offer.name.encode()).digest())


def offer_names_by_product(offer: Offer) -> dict[str, str]:
    """Map each product to its part of a level's offer. In a level with a single product the key is ""."""
    return {product: part.name for product, part in offer.parts} or {"": offer.name}

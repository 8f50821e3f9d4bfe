"""A level with locks must name the resource that they protect."""

from __future__ import annotations

import re

from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from tests.support.quotes import refusal


def test_locks_without_a_resource_are_refused() -> None:
    text = find_level("the-undead-leader").source
    assert load_text(text).cluster.resource
    without = re.sub(r"^  resource: .*\n", "", text, flags=re.MULTILINE)
    assert without != text
    with refusal("loader.resource-missing"):
        load_text(without)

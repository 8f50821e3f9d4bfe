"""Golden files: expected output that somebody has reviewed.

`ACCEPT_GOLDENS=1 pytest -n0 ...` rewrites them. Read the diff before you commit it.

A screen has a hundred messages, and a message appears on a dozen screens. So a golden with messages lists their texts
in a footer, and is rendered with those texts again. It checks which message is where, its parameters and the layout,
and rewording a message changes no golden. tests/i18n/test_no_clipped_text.py checks that the current wording fits.
"""

from __future__ import annotations

import json
import os
from collections.abc import Callable
from pathlib import Path
from unittest import mock

from capgame.i18n import PROSE, catalogue, messages, using_language

FOOTER = "\n==== made with these sentences, whatever the catalogues say today\n"


def check_golden(path: Path, actual: str) -> None:
    """Assert that the text equals the golden file."""
    if os.environ.get("ACCEPT_GOLDENS"):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(actual, encoding="utf-8")
    assert actual == path.read_text(encoding="utf-8")


def check_golden_with_messages(path: Path, make: Callable[[], str]) -> None:
    """Assert that `make()` equals the golden file when it uses the message texts in the file's footer."""
    expected, _, footer = (path.read_text(encoding="utf-8") if path.exists() else "").partition(FOOTER)
    stored = {id_: json.loads(forms) for id_, _, forms in (line.partition(" = ") for line in footer.splitlines())}
    actual, _ = _render(make, lambda id_: stored.get(id_, [f"<{id_}>"]), language=f"{path.stem} as it was")
    if actual != expected and os.environ.get("ACCEPT_GOLDENS"):
        actual, used = _render(make, lambda id_: catalogue(id_.partition(".")[0])[id_], language=f"{path.stem} today")
        check_golden(
            path,
            actual + FOOTER + "".join(f"{id_} = {json.dumps(used[id_], ensure_ascii=False)}\n" for id_ in sorted(used)),
        )
    else:
        assert actual == expected


def _render(make, wording, language):
    """Return the text and the messages that it used. A unique language name keeps cached texts out."""
    used = {}

    class Sentences:
        def get(self, id_):
            return used.setdefault(id_, wording(id_))

    patch = mock.patch.object(messages, "translation", lambda _, room: {} if room == PROSE else Sentences())
    with patch, using_language(language):
        return make(), used

"""Update the numbers in the claims of a file's plays, leaving every other byte unchanged."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import NamedTuple

from capgame.i18n import tr
from capgame.levels.editing.encoded_text import EncodedText
from capgame.levels.yaml.editor import edit_yaml
from capgame.levels.yaml.reader import read_yaml
from capgame.levels.yaml.tree import YamlMapping, YamlSequence, format_position, make_scalar
from capgame.runtime.files import write_document

_TRAILING_FIGURE = re.compile(r"[^\s<>=]+(?=\s*$)")


class ClaimUpdate(NamedTuple):
    """A replacement value, `figure`, that would make a play's claim true."""

    play: str
    claim: str
    figure: str


def update_claims_in_file(path: Path, figures: Iterable[ClaimUpdate]) -> list[str]:
    """Replace the value in each claim, and return one message per claim.

    A claim that is shared through an alias is not changed; its message asks the author to edit it.
    """
    data = path.read_bytes()
    tree = read_yaml(data, str(path))
    claims = [(play, expect, index, claim) for play, expect in _claim_lists(tree) for index, claim in enumerate(expect)]
    uses = Counter(claim.mark for *_, claim in claims)
    messages = []
    for figure in figures:
        for play, expect, index, claim in claims:
            if (play, claim) != (figure.play, figure.claim):
                continue
            if uses[claim.mark] == 1:
                updated = _TRAILING_FIGURE.sub(figure.figure.replace("\\", r"\\"), figure.claim)
                expect[index] = make_scalar(updated, claim.mark)
                outcome = tr("loader.figure-now", figure=figure.figure)
            else:
                outcome = tr("loader.figure-by-hand", figure=figure.figure)
            messages.append(f"{format_position(str(path), claim.mark)}: {play}: {figure.claim.strip()}: {outcome}")
    file = EncodedText.of(data)
    if (text := edit_yaml(file.text, tree)) != file.text:
        write_document(path, file.encode(text))
    return messages


def _claim_lists(tree: YamlMapping) -> Iterator[tuple[str, YamlSequence]]:
    """Yield the name and the claims of every play in the file."""
    plays = tree.get("plays")
    for play in plays if isinstance(plays, YamlSequence) else ():
        if isinstance(play, YamlMapping) and isinstance(expect := play.get("expect"), YamlSequence):
            yield str(play["name"]), expect

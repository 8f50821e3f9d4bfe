"""Tells the promises and stars that a search wrote from the author's.

The mark is a comment line above `score`, such as `# found by --search: correctness=0.76 stars=610,720`. It repeats each
value, so a target becomes the author's as soon as it is edited. It spells them differently from `score`, so that an
editor's "replace all" doesn't change both.
"""

from __future__ import annotations

import re
from collections.abc import Collection

from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.yaml.layout import Layout, read_layout
from capgame.values.units import WHOLE_PPM

FOUND_MARK = "found by --search"  # also the whole comment of a found play
STARS = "stars"
TARGET_SPELLINGS = {"uptime": ("uptime", "availability"), "correctness": ("correctness", "truth"), STARS: (STARS,)}

_MARK_LINE = re.compile(rf"^ *# *{FOUND_MARK}:((?: +\w+=[\d.,]+)+) *$\n?", re.MULTILINE)


def written_target_keys(layout: Layout) -> dict[str, str]:
    """Return the name of each target that the text sets, with the spelling of its key."""
    score = layout.root.data.get("score") or {}
    return {name: key for name, keys in TARGET_SPELLINGS.items() for key in keys if key in score}


def found_target_names(level: Level) -> list[str]:
    """Name the targets that are written as a search marked them."""
    present = _mark_entries(level)
    return [name for name, entry in _written_entries(level).items() if entry == present[name]]


def edited_target_names(level: Level) -> list[str]:
    """Name the targets that a search marked, and that the author has changed since."""
    present = _mark_entries(level)
    return [name for name, entry in _written_entries(level).items() if entry != present[name]]


def with_targets_marked(text: str, names: Collection[str]) -> str:
    """Return a level's text with a mark for these targets, at their present values. Raises BadInput.

    The mark keeps the old value of any other target that was edited, since that shows it to be the author's.
    """
    level = load_text(text)
    written = _written_entries(level)
    marks = {name: written[name] for name in edited_target_names(level)}
    marks |= {name: entry for name, entry in _mark_entries(level).items() if name in names}
    entries = [marks[name] for name in TARGET_SPELLINGS if name in marks]
    layout = read_layout(_without_marks(text))
    if not entries:
        return layout.text
    root = layout.root
    score = next((entry for entry in root.entries if entry.key == "score"), root.entries[0])  # it may be merged in
    before = layout.text[: score.start]
    newline = "\n" + " " * layout.column(score.start)
    if before.rpartition("\n")[2].strip():  # the whole level is in flow style
        before += newline
    return f"{before}# {FOUND_MARK}: {' '.join(entries)}{newline}{layout.text[score.start :]}"


def _mark_entries(level: Level) -> dict[str, str]:
    score = level.score
    second, third = score.stars
    return {
        "uptime": f"uptime={score.uptime_ppm / WHOLE_PPM}",
        "correctness": f"correctness={score.truth_ppm / WHOLE_PPM}",
        STARS: f"{STARS}={second},{third}",
    }


def _written_entries(level: Level) -> dict[str, str]:
    """Return the mark's entry for each target that the text both sets and marks."""
    layout = read_layout(level.source)
    marked = {entry.partition("=")[0]: entry for line in _mark_lines(layout) for entry in line[1].split()}
    return {name: marked[name] for name in written_target_keys(layout) if name in marked}


def _mark_lines(layout: Layout) -> list[re.Match[str]]:
    """Return the lines that are marks. One that stands inside a story only looks like a mark."""
    scalars = [range(node.start, node.end) for node in layout.root.walk() if isinstance(node.data, str)]
    lines = _MARK_LINE.finditer(layout.text)
    return [line for line in lines if not any(line.start() in scalar for scalar in scalars)]


def _without_marks(text: str) -> str:
    layout = read_layout(text)
    text = layout.text
    for line in reversed(_mark_lines(layout)):
        text = text[: line.start()] + text[line.end() :]
    return text

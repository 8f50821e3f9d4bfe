"""Links to a page that plays (`capgame site`): all that one says stands behind its `#`, which no server is sent.

    https://example.org/capgame/#cap1:04XG04K6D5S76X1DCDTQ9FP0GQ94CBR16G474...     a run
    https://example.org/capgame/#level=two-rooms&seed=KIWI&strategy=pb-sync        a night; `level` alone will do
    https://example.org/capgame/#puzzle=ID                                         a puzzle of The Other Chair
    https://example.org/capgame/#week=KIWI                                         a week on call, by seed or date

A link is data from anybody. It names levels by their ids, never by a path.
"""

from __future__ import annotations

import re
from typing import NamedTuple
from urllib.parse import parse_qsl, unquote, urlencode

from capgame.errors import BadInput, Problem, nearest
from capgame.levels.value_types import read_slug
from capgame.records.code import TEXT_MAX, is_code
from capgame.values.seed import canonical
from capgame.words import say

NAMES = ("level", "puzzle", "seed", "strategy", "week")
BEHIND = ".,;!?)>"  # what a chat may take for a part of it

_ADDRESS = re.compile(r"https?://[^\s#]{1,2000}#\Z")
_NAMING = re.compile(rf"#((?:{'|'.join(NAMES)})=[\w&=%+,-]*)")


class Link(NamedTuple):
    """Of a run it has the `code`, and nothing else. One that has nothing leads to the game as it begins."""

    code: str = ""
    level: str = ""
    puzzle: str = ""
    seed: str = ""
    strategy: str = ""
    week: str = ""

    def at(self, site: str) -> str:
        """As it is written, to the page at this address."""
        said = self.code or urlencode({name: value for name, value in self._asdict().items() if value})
        return f"{site}#{said}" if said else site


def link_in(text: str) -> str:
    """What stands behind the `#` of a link to a night or a puzzle, if there is one in a text."""
    found = _NAMING.search(text)
    return found[1] if found else ""


def without_address(before: str) -> str:
    """What stands before a code, but for the rest of its link."""
    return _ADDRESS.sub("", before)


def read_link(fragment: str) -> Link:
    """What stands behind the `#` of an address, with it or without. Raises BadInput."""
    fragment = fragment[:TEXT_MAX].removeprefix("#")
    if is_code(code := unquote(fragment)):  # some chats escape the colon
        return Link(code=code)
    parts = dict(parse_qsl(fragment.rstrip(BEHIND), keep_blank_values=True))
    said = {name: value for name, value in parts.items() if name in NAMES}  # others add their own, to count clicks
    if parts and not said:
        name = next(iter(parts))
        raise BadInput(Problem("link", name, say("site.link-part"), nearest(name, NAMES)))
    for name, value in said.items():
        _check(name, value)
    if said and sum(name in said for name in ("level", "puzzle", "week")) != 1:
        raise BadInput(Problem("link", fragment, say("site.link-one"), say("site.link-example")))
    return Link(**said)


def _check(name: str, value: str) -> None:
    if name == "seed":
        canonical(value)
    elif name not in ("strategy", "week"):  # the level knows which there are, and so does the calendar
        try:
            read_slug(value)
        except BadInput:
            raise BadInput(Problem(name, value, say("site.link-id"), say("site.link-example"))) from None

"""Links to the browser version (`capgame site`). All data is in the fragment, which is never sent to a server.

    https://example.org/capgame/#cap1:04XG04K6D5S76X1DCDTQ9FP0GQ94CBR16G474...     a run; `cap3:` is a playground
    https://example.org/capgame/#level=two-rooms&seed=KIWI&strategy=pb-sync        a night; `level` alone is enough
    https://example.org/capgame/#puzzle=ID                                         a puzzle
    https://example.org/capgame/#week=KIWI                                         a week on call, by seed or date

A link is untrusted input, so it names levels only by id or `PACK/ID`, never by path.
"""

from __future__ import annotations

import re
from typing import NamedTuple
from urllib.parse import parse_qsl, unquote, urlencode

from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import tr
from capgame.levels.index import KEY_SEPARATOR
from capgame.levels.schema.value_types import read_slug
from capgame.records.share_code import CODE_TEXT_MAX, contains_code
from capgame.values.seed import canonical_seed

LINK_PARAMETERS = ("level", "puzzle", "seed", "strategy", "week")
TRAILING_PUNCTUATION = ".,;!?)>"  # a chat may include these in a link by mistake

_TRAILING_URL = re.compile(r"https?://[^\s#]{1,2000}#\Z")
_PARAMETER_FRAGMENT = re.compile(rf"#((?:{'|'.join(LINK_PARAMETERS)})=[\w&=%+,/-]*)")


class ShareLink(NamedTuple):
    """A parsed link. A link to a run has only `code`; an empty link opens the game's first screen."""

    code: str = ""
    level: str = ""
    puzzle: str = ""
    seed: str = ""
    strategy: str = ""
    week: str = ""

    def at(self, site: str) -> str:
        """Return the link's URL for the site at this address."""
        parameters = {name: value for name, value in self._asdict().items() if value}
        fragment = self.code or urlencode(parameters, safe=KEY_SEPARATOR)
        return f"{site}#{fragment}" if fragment else site


def find_link_fragment(text: str) -> str:
    """Return the fragment of the first link to a night, puzzle or week in a text, or ""."""
    match = _PARAMETER_FRAGMENT.search(text)
    return match[1] if match else ""


def strip_trailing_url(before: str) -> str:
    """Remove the start of a code's link from the end of the text that precedes the code."""
    return _TRAILING_URL.sub("", before)


def parse_link_fragment(fragment: str) -> ShareLink:
    """Parse a URL fragment, with or without its `#`. Raises BadInput."""
    fragment = fragment[:CODE_TEXT_MAX].removeprefix("#")
    if contains_code(code := unquote(fragment)):  # some chats escape the colon
        return ShareLink(code=code)
    parts = dict(parse_qsl(fragment.rstrip(TRAILING_PUNCTUATION), keep_blank_values=True))
    parameters = {name: value for name, value in parts.items() if name in LINK_PARAMETERS}  # ignore tracking parameters
    if parts and not parameters:
        name = next(iter(parts))
        raise BadInput(Problem("link", name, tr("site.link-part"), suggest_name(name, LINK_PARAMETERS)))
    for name, value in parameters.items():
        _check_parameter(name, value)
    if parameters and sum(name in parameters for name in ("level", "puzzle", "week")) != 1:
        raise BadInput(Problem("link", fragment, tr("site.link-one"), tr("site.link-example")))
    return ShareLink(**parameters)


def _check_parameter(name: str, value: str) -> None:
    if name == "seed":
        canonical_seed(value)
    elif name not in ("strategy", "week"):  # those are checked later, against the level or the calendar
        try:
            for part in value.split(KEY_SEPARATOR, 1):
                read_slug(part)
        except BadInput:
            raise BadInput(Problem(name, value, tr("site.link-id"), tr("site.link-example"))) from None

"""A run as it is passed on: a text for a chat, a link that plays it, and where others get the game.

    #capgame first-cut, night KIWI: won ★★★ 861 of 1000
    #uptime ████▇▇▆▆▆▆ 755 #truth ██████████ 1000
    capgame replay cap1:04XG04K6D5S76X1DCDTQ9FP0GQ94CBR16G474...
    #the game is at https://example.org/capgame

Pasted into a shell as it is, it verifies the code: what begins with # is a comment there. (An interactive zsh
knows none, says so, and goes on to the code. It would take `:`, which is an error to PowerShell, or all of it in
quotes, which chats replace by others.) Pasted into capgame, the first line is one more claim, which has to be true.
The last one is there if an address is known. Where that of a page that plays is set, the code is a link to it.
"""

from __future__ import annotations

import json
import math
import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple
from urllib.parse import parse_qsl, unquote, urlencode, urlsplit

from capgame.errors import BadInput, NotVerified, Problem, nearest, plain
from capgame.game.result import Outcome, Result, budgets_spent
from capgame.levels.level import Level
from capgame.levels.value_types import read_slug
from capgame.records.capreplay import Replay
from capgame.records.code import TEXT_MAX, encode, is_code
from capgame.values.units import canonical
from capgame.words import later, say

if TYPE_CHECKING:
    from importlib.metadata import Distribution


STARS_MOST = 3
SPARK = "▁▂▃▄▅▆▇█"
SPARKS = 10  # characters
ENDINGS = {
    "won": later("records.ended-won"),
    "lost": later("records.ended-lost"),
    "pending": later("records.ended-stopped"),
}
# A shared line is read back, by a game of any language and age: its words are in no catalogue.
WRITTEN = {"won": "won", "lost": "lost", "pending": "stopped"}
OUTCOMES = {said: outcome for outcome, said in WRITTEN.items()}

_BETWEEN = re.compile(r"[>\s]+")  # chats wrap anywhere, and quote
_HEAD = re.compile(
    "#capgame([a-z0-9-]+),night([0-9A-Z]+):(won|lost|stopped)([★✧☆]*)([0-9]{1,4})of1000"
    "(?:#uptime[^#]{1,30}#truth[^#]{1,30}?)?(?:capgamereplay(?:https?://[^#]*#)?)?$"  # and then the code
)


def told(result: Result, level: Level, home: str = "", site: str = "", went_back: bool | None = None) -> str:
    """`home` is where others get the game, and `site` where they can play it. Raises BadInput where the level is too
    large for a code."""
    uptime, truth = result.uptime, result.truth
    unserved, wrong = map(_spark, budgets_spent(result))
    ending = came(result.outcome, result.stars, result.score, went_back=bool(went_back), endings=WRITTEN)
    code = encode(result, level, went_back)
    code = Link(code).at(site) if site else code
    game = where("" if site else home)
    if level.is_attack and not result.moves:
        return "\n".join([_dare(level), f"capgame try {code}", *game])
    lines = [
        f"#capgame {level.id}, night {result.seed.strip()}: {ending} of 1000",
        f"#uptime {unserved} {uptime.points} #truth {wrong} {truth.points}",
        f"capgame replay {code}",
        *game,
    ]
    return "\n".join(lines)


def _dare(attacked: Level) -> str:
    from capgame.chair.puzzle import price

    return f"#capgame {say('chair.chat-dare', puzzle=plain(attacked.title), price=price(attacked))}"


def where(home: str) -> list[str]:
    """To get the game, as a comment behind a command."""
    return [f"#the game is at {home}"] if home else []


def came(outcome: str, won: int, score: object, *, went_back: bool = False, endings: dict[str, str] = ENDINGS) -> str:
    """`won ★★★ 861`; stars are for a shift that is over, and hollow where its player went back."""
    shown = stars(won).replace("★", "✧") if went_back else stars(won)
    return f"{endings[outcome]} {score}" if outcome == Outcome.PENDING else f"{endings[outcome]} {shown} {score}"


def stars(won: int) -> str:
    return "★" * won + "☆" * (STARS_MOST - won)


def _spark(spent: Sequence[float]) -> str:
    """What was left of a budget, from the first second to the last."""
    seconds = (math.ceil(len(spent) * step / SPARKS) for step in range(1, SPARKS + 1))  # that have passed at each
    left = (max(0.0, 1 - spent[second - 1]) if second else 1 for second in seconds)
    return "".join(SPARK[round(each * (len(SPARK) - 1))] for each in left)


def with_what_was_said(replay: Replay, text: str) -> Replay:
    """The replay of a code, with what a text before it claims of it. Raises NotVerified where that is another run."""
    found = _HEAD.search(_BETWEEN.sub("", text))
    if not found:
        return replay
    level, night, ending, shown, score = found.groups()
    if (level, night) != (replay.level, replay.seed):
        what = say("records.text-differs", level=level, night=night, seed=replay.seed, its_level=replay.level)
        raise NotVerified(say("records.not-verified-why", what=what), of=replay.name)
    said = {"outcome": OUTCOMES[ending], "score": score} | (
        {"stars": str(len(shown) - shown.count("☆"))} if shown else {}
    )
    return replace(replay, claims=replay.claims | said)


# ── Links to a page that plays (`capgame site`): all that one says stands behind its `#`, which no server is sent.
#
#     https://example.org/capgame/#cap1:04XG04K6D5S76X1DCDTQ9FP0GQ94CBR16G474...     a run
#     https://example.org/capgame/#level=two-rooms&seed=KIWI&strategy=pb-sync        a night; `level` alone will do
#     https://example.org/capgame/#puzzle=ID                                         a puzzle of The Other Chair
#     https://example.org/capgame/#week=KIWI                                         a week on call, by seed or date
#
# A link is data from anybody. It names levels by their ids, never by a path.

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


# ── Where others get the game: where this copy came from, as far as that is an address that anybody may know.

GIT_SECONDS = 2  # it takes some milliseconds

# By name: a number may be of anybody's own network.
_HOMEPAGE_ADDRESS = re.compile(
    r"https?://([a-z0-9-]+\.)+(?P<top>[a-z][a-z0-9-]*)(:[0-9]+)?(/[\w.~+@-]+)*/?", re.ASCII | re.IGNORECASE
)
# What such networks call their machines, and no other has: RFC 6761, RFC 6762 (appendix G), RFC 8375.
_INSIDE = {"arpa", "corp", "home", "internal", "intranet", "lan", "local", "localdomain", "localhost", "private"}


@cache
def homepage() -> str:
    """Empty where nobody can know."""
    from importlib.metadata import PackageNotFoundError, distribution  # slow to import, as `urllib.request` is

    try:
        return homepage_of(distribution("capgame"))
    except PackageNotFoundError:
        return ""


def homepage_of(installed: Distribution) -> str:
    return next(filter(None, map(_public, _known(installed))), "")


def _known(installed: Distribution) -> Iterator[str]:
    """What the project says of itself, else whence it was installed, else whence that checkout was cloned."""
    for labelled in installed.metadata.get_all("Project-URL") or ():
        yield labelled.rpartition(",")[2].strip()
    try:
        origin = json.loads(installed.read_text("direct_url.json") or "{}")  # PEP 610
    except ValueError:
        return
    url = str(origin.get("url", ""))
    yield url
    if origin.get("dir_info", {}).get("editable"):
        from urllib.request import url2pathname

        yield _remote(Path(url2pathname(urlsplit(url).path)))


def _remote(checkout: Path) -> str:
    import subprocess

    ask = ["git", "config", "--file", str(checkout / ".git" / "config"), "--get", "remote.origin.url"]
    try:
        return subprocess.run(ask, capture_output=True, text=True, timeout=GIT_SECONDS, check=False).stdout.strip()
    except (OSError, ValueError, subprocess.SubprocessError):
        return ""


def _public(url: str) -> str:
    """The address without user, password, query and fragment, or nothing where only some can reach it."""
    try:
        parts = urlsplit(url)
    except ValueError:
        return ""
    public = parts._replace(netloc=parts.netloc.rpartition("@")[2], query="", fragment="").geturl()
    found = _HOMEPAGE_ADDRESS.fullmatch(public)
    return public if found and found["top"].lower() not in _INSIDE else ""

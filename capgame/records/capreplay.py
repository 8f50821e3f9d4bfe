"""Replays as text: what was played, and what is claimed to have come of it.

    capgame replay 1
    rules: 1
    level: first-cut
    level_hash: 5b6d...
    offer: raft
    seed: KIWI
    move: 16s route eu n1
    outcome: won
    score: 861
    ...
    second: 1 98faf97f7206789d

Rules:
1. `write` and `parse` are all that knows the form. One `key: value` a line, in printable ASCII but for the level's own
   names; `knob`, `move` and `second` may come again. A level that is not shipped travels along, each line of it behind
   a bar.
2. Whatever is not such a text is refused with its lines. Nothing in it is believed: `verification.py` plays it again.
3. Times are exact, and numbers are spelled as the result spells them, so claims are compared as text.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field, replace
from difflib import get_close_matches
from operator import attrgetter
from typing import NamedTuple, NoReturn

from capgame.errors import BadInput, Problem, Undecided
from capgame.game.headless import Choices, knobs_of
from capgame.game.result import RULES, Result
from capgame.levels.level import Level
from capgame.levels.workload_key import ANOMALIES, CONTRACTS
from capgame.moves import parse_timed
from capgame.values.units import canonical, parse_instant, show_duration
from capgame.words import later, say

SUFFIX = ".capreplay"
FORMAT = "1"
MAGIC = "capgame replay"
BYTES_MAX = 4_000_000  # a level of the largest size, with a bar before each line
MOVES_MAX = 10_000
PROBLEMS_MAX = 10
LEVEL_BELOW = "level_below"  # the level's own text follows

NEWER = later("records.newer")


class Shape(NamedTuple):
    """What a value looks like, and how a refusal says it."""

    pattern: re.Pattern[str]
    expected: str


NUMBER = Shape(re.compile(r"[0-9]{1,12}(\.[0-9]{1,12})?"), later("records.a-number"))
DIGEST = Shape(re.compile(r"[0-9a-f]{16}"), later("records.a-digest"))
ENDING = Shape(re.compile("won|lost|pending"), later("records.an-ending"))
SLUG = Shape(re.compile("[a-z0-9]{1,60}(-[a-z0-9]{1,60}){0,9}"), later("records.a-level-id"))
CONTRACT = Shape(re.compile("kept|broken"), later("records.a-contract"))

# What a run is of, and what is claimed of it: keys of the result, dotted.
ASKED = ("rules", "level", "level_hash", "offer", "seed")
CLAIMED = {
    "outcome": ENDING,
    **dict.fromkeys(("stars", "score"), NUMBER),
    **{f"uptime.{key}": NUMBER for key in ("points", "spent", "budget")},
    **{f"uptime.{key}": NUMBER for key in ("offered", "in_time", "late", "refused", "unanswered")},
    **{f"truth.{key}": NUMBER for key in ("points", "spent", "budget", "answered", "charged")},
    **dict.fromkeys(("events", "virtual_s"), NUMBER),
    **dict.fromkeys(("history_digest", "digest"), DIGEST),
}
TABLES = ("contracts", "counts")  # a run has some names of each
SHAPES = {
    "level": SLUG,  # never a path: a replay does not choose which files are opened
    "level_hash": DIGEST,
    **CLAIMED,
    **{f"contracts.{name}": CONTRACT for name in CONTRACTS},
    **{f"counts.{name}": NUMBER for name in ANOMALIES},
}
KNOWN = tuple(dict.fromkeys((*ASKED, "knob", "move", "until", *SHAPES, "second")))

_LEVEL = re.compile(rf"\n{LEVEL_BELOW}:[ \t]*\n")
_UNREADABLE = re.compile(r"[^\x20-\x7e]")
_NAMING = ("offer", "move")  # names of the level stand there, in letters of any script


@dataclass(frozen=True, slots=True)
class Replay:
    """A replay as it was read. `name` is how messages call it."""

    name: str
    level: str  # an id
    level_hash: str
    offer: str
    seed: str
    knobs: dict[str, str]
    moves: tuple[str, ...]  # "16s route eu n1"
    until_us: int | None  # it was stopped there; None: played to its end
    claims: dict[str, str]  # by key of the result
    digests: tuple[str, ...]  # one a virtual second
    source: str | None  # the level itself, where it is not a shipped one
    whole: bool = True  # all is claimed that can be; a code (`code.py`) claims a few things, and of digests the last
    rules: int = RULES  # which judged it
    went_back: bool | None = None  # as its player says, in a code; nothing can verify that

    @property
    def choices(self) -> Choices:
        return Choices(self.offer, self.seed, tuple(self.knobs.items()), self.moves)


# ── writing


def write(result: Result, level: Level) -> str:
    lines = [f"{MAGIC} {FORMAT}", f"rules: {result.rules}", f"level: {level.id}", f"level_hash: {level.hash}"]
    lines += [f"offer: {result.offer}", f"seed: {result.seed.strip()}"]
    lines += [f"knob: {name}={value}" for name, value in knobs_of(result, level).items()]
    lines += [f"move: {show_duration(move.at_us)} {move.text}" for move in result.moves]
    if (stop := result.stopped_us) is not None:
        lines.append(f"until: {show_duration(stop)}")
    lines += [f"{key}: {value}" for key, value in claims_of(result).items()]
    lines += [f"second: {second} {digest}" for second, digest in enumerate(result.digests, 1)]
    if not level.shipped:
        lines += [f"{LEVEL_BELOW}:", *(f"|{line}" for line in level.source.replace("\r\n", "\n").split("\n"))]
    return "\n".join(lines) + "\n"


def claims_of(result: Result) -> dict[str, str]:
    claims = {path: str(attrgetter(path)(result)) for path in CLAIMED}
    return claims | {
        f"{table}.{name}": str(value) for table in TABLES for name, value in getattr(result, table).items()
    }


# ── reading


def parse(text: str, name: str) -> Replay:
    """The replay that a text spells; `name` is how messages call it.

    Raises BadInput with the lines that are wrong, and Undecided where a newer capgame wrote it.
    """
    if len(text) > BYTES_MAX:
        expected = say("records.within-bytes", bytes_max=BYTES_MAX)
        raise BadInput(Problem("replay", "", expected, say("records.usual-size"), f"{name}:1"))
    text = text.replace("\r\n", "\n")  # it may have come through a mail
    begun = without_blanks(text) or text
    first = 1 + text[: len(text) - len(begun)].count("\n")
    head, *level = _LEVEL.split(begun.rstrip(), maxsplit=1)
    lines = [line.rstrip() for line in head.split("\n")]
    reader = _Reader(name)
    reader.check_versions(lines, first)
    for number, line in enumerate(lines[1:], first + 1):
        reader.read(number, line)
    if level:
        reader.read_level(first + len(lines) + 1, level[0])
    return reader.replay()


def is_replay(text: str) -> bool:
    """Whether it begins like one. The command that verifies a code, or a link, begins with the same words."""
    return re.match(rf"{MAGIC}(?!\s+\S*cap[0-9]+:)", without_blanks(text), re.ASCII) is not None


def without_blanks(text: str) -> str:
    """The text from where it begins: editors and chats put a mark, blanks and empty lines before it."""
    return text.lstrip("\ufeff \t\r\n")


@dataclass(slots=True)
class _Reader:
    """Line after line of one replay; what is wrong is gathered, and refused together."""

    name: str
    found: dict[str, str] = field(default_factory=dict)
    knobs: dict[str, str] = field(default_factory=dict)
    moves: list[str] = field(default_factory=list)
    digests: list[str] = field(default_factory=list)
    source: str | None = None
    rules: int = RULES
    problems: list[Problem] = field(default_factory=list)

    def check_versions(self, lines: list[str], first: int) -> None:
        """Whether this is a replay at all, and one that can be judged here."""
        magic, _, version = lines[0].rpartition(" ")
        rules = lines[1].removeprefix("rules: ") if len(lines) > 1 else ""
        if magic != MAGIC or not version.isdigit():
            advice = say("records.replay-advice", magic=MAGIC, format=FORMAT, suffix=SUFFIX)
            raise BadInput(Problem("file", lines[0], say("records.a-replay"), advice, f"{self.name}:{first}"))
        if version != FORMAT:
            raise Undecided(say("records.newer-form", version=version[:9], format=FORMAT, newer=NEWER), of=self.name)
        if not rules.isdigit():
            advice = say("records.rules-advice", rules=RULES)
            raise BadInput(Problem("rules", rules, say("records.a-rules-version"), advice, f"{self.name}:{first + 1}"))
        self.rules = check_rules(int(rules[:9]), self.name)

    def read(self, number: int, line: str) -> None:
        """One line; an empty one says nothing."""
        if not line:
            return
        key, colon, value = line.partition(": ")
        try:
            if (strange := _UNREADABLE.search(line)) and not (key in _NAMING and value.isprintable()):
                self._refuse(
                    "character", f"U+{ord(strange.group()):04X}", say("records.ascii"), say("records.copy-advice")
                )
            if not colon:
                self._refuse("line", line, "`key: value`", say("records.cut-off"))
            self._take(key, value)
        except BadInput as bad:
            where = f"{self.name}:{number}"
            self.problems += [replace(problem, where=where) for problem in bad.problems]
            if len(self.problems) >= PROBLEMS_MAX:
                raise BadInput(*self.problems) from None

    def _take(self, key: str, value: str) -> None:
        match key:
            case "knob":
                self._take_knob(value)
            case "move":
                if len(self.moves) == MOVES_MAX:
                    self._refuse(
                        key, value, say("records.among-first", moves_max=MOVES_MAX), say("records.too-many-moves")
                    )
                self.moves.append(parse_timed(value).line)
            case "second":
                self._take_second(value)
            case _ if key not in KNOWN:
                self._refuse("key", key, say("records.a-key"), _meant(key))
            case _ if key in self.found:
                self._refuse("key", key, say("cli.given-once"), say("cli.leave-one-out"))
            case _:
                check_value(key, value)
                self.found[key] = value

    def _take_knob(self, pair: str) -> None:
        name, equals, value = pair.partition("=")
        if not equals or name in self.knobs:
            self._refuse("knob", pair, say("records.a-knob"), say("records.knob-advice"))
        self.knobs[name] = value

    def _take_second(self, value: str) -> None:
        number, _, digest = value.partition(" ")
        self.digests.append(digest)
        if number != str(len(self.digests)) or not DIGEST.pattern.fullmatch(digest):
            expected = say("records.a-second", count=len(self.digests))
            self._refuse("second", value, expected, say("records.seconds-advice"))

    def read_level(self, first: int, text: str) -> None:
        """The level that travels along, a bar before each line; `first` is the number of its first line."""
        lines = text.split("\n")
        for number, line in enumerate(lines, first):
            if not line.startswith("|"):
                where = f"{self.name}:{number}"
                raise BadInput(Problem("line", line, say("records.of-level"), say("records.level-last"), where))
        self.source = "\n".join(line[1:].rstrip() for line in lines)

    def replay(self) -> Replay:
        """The whole, if nothing is wrong or missing."""
        missing = [key for key in (*ASKED, *CLAIMED) if key not in self.found]
        advice = say("records.cut-off")
        lacks = [Problem("replay", "", say("records.whole-without", key=key), advice, self.name) for key in missing]
        if problems := self.problems or lacks:  # a key that a bad line should have had is not missing as well
            raise BadInput(*problems[:PROBLEMS_MAX])
        until = self.found.get("until")
        return Replay(
            name=self.name,
            level=self.found["level"],
            level_hash=self.found["level_hash"],
            offer=self.found["offer"],
            seed=self.found["seed"],
            knobs=self.knobs,
            moves=tuple(self.moves),
            until_us=None if until is None else parse_instant(until, "until"),
            claims={key: value for key, value in self.found.items() if key not in (*ASKED, "until")},
            digests=tuple(self.digests),
            source=self.source,
            rules=self.rules,
        )

    def _refuse(self, thing: str, value: str, expected: str, advice: str) -> NoReturn:
        raise BadInput(Problem(thing, value, expected, advice))


def _meant(key: str) -> str:
    close = get_close_matches(key, KNOWN, n=1)
    return say("errors.did-you-mean", names=close[0]) if close else say("records.drop-line")


def check_rules(rules: int, name: str) -> int:
    """The version of the rules that judged a recording. Raises Undecided for one that is not known yet."""
    if rules > RULES:
        raise Undecided(say("records.newer-rules", newer=NEWER, theirs=rules, ours=RULES), of=name)
    return rules


def check_value(key: str, value: str) -> None:
    """Whether a value can stand behind its key. Raises BadInput."""
    if key == "seed":
        canonical(value)
    elif key == "until":
        parse_instant(value, key)
    elif key in SHAPES and not SHAPES[key].pattern.fullmatch(value):
        raise BadInput(Problem(key, value, SHAPES[key].expected))

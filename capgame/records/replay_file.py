"""The `.capreplay` text format: the inputs of a run and its claimed result.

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

1. There is one `key: value` per line, in printable ASCII except for the level's own names. `knob`, `move` and `second`
   may repeat. A level that is not shipped is embedded at the end, with a bar before each line.
2. Malformed text is rejected with line numbers. Well-formed text is still not trusted: `verification.py` replays it.
3. Times are exact and numbers are formatted as in the result, so claims are compared as strings.
4. Format 2 is written only for a forced cause, which has a `cause` line, and for a drill. A drill's moves keep their
   pages and conditions, and its claims are those of its worst scenario.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from difflib import get_close_matches
from operator import attrgetter
from typing import NamedTuple, NoReturn

from capgame.errors import BadInput, Problem, Undecided
from capgame.game.headless import RunChoices
from capgame.game.results.schema import RULES_VERSION, RunResult
from capgame.game.runs import ScoredRun
from capgame.i18n import tr, tr_lazy
from capgame.levels.schema.vocabulary import ANOMALY_NAMES, CONTRACT_NAMES
from capgame.levels.sections.plays import split_cause_condition
from capgame.runtime.text_encoding import BYTE_ORDER_MARK
from capgame.sim.moves.parser import parse_timed_move
from capgame.values.page_instants import resolve_page_instant
from capgame.values.seed import canonical_seed
from capgame.values.units import format_duration, parse_instant

REPLAY_SUFFIX = ".capreplay"
REPLAY_FORMAT = "1"
SCENARIO_REPLAY_FORMAT = "2"  # for a drill or a forced cause
MAGIC = "capgame replay"
BYTES_MAX = 4_000_000  # fits the largest level with a bar before each line
BYTES_TO_RECOGNIZE = 10_000
MOVES_MAX = 10_000
PROBLEMS_MAX = 10
EMBEDDED_LEVEL_KEY = "level_below"
ASSISTED_KEY = "assisted"
ASSISTED_VALUES = {True: "yes", False: "no", None: ""}  # by `Replay.went_back`, in replays and tables
# Mail, chats and word processors put these in place of spaces, or add them.
PLAIN_SPACES = str.maketrans("\u00a0\u2007\u2009\u202f\u3000", " " * 5, "\u200b")

NEWER_VERSION_ADVICE = tr_lazy("records.newer")


class ValueFormat(NamedTuple):
    """The pattern that a value must match, and its description for error messages."""

    pattern: re.Pattern[str]
    expected: str


NUMBER_FORMAT = ValueFormat(re.compile(r"[0-9]{1,12}(\.[0-9]{1,12})?"), tr_lazy("records.a-number"))
DIGEST_FORMAT = ValueFormat(re.compile(r"[0-9a-f]{16}"), tr_lazy("records.a-digest"))
OUTCOME_FORMAT = ValueFormat(re.compile("won|lost|pending"), tr_lazy("records.an-ending"))
LEVEL_ID_FORMAT = ValueFormat(re.compile("[a-z0-9]{1,60}(-[a-z0-9]{1,60}){0,9}"), tr_lazy("records.a-level-id"))
CONTRACT_FORMAT = ValueFormat(re.compile("kept|broken"), tr_lazy("records.a-contract"))
YES_OR_NO_FORMAT = ValueFormat(re.compile("yes|no"), tr_lazy("records.yes-or-no"))

# The keys that identify a run, and the dotted result keys that a replay claims.
INPUT_KEYS = ("rules", "level", "level_hash", "offer", "seed")
CLAIM_FORMATS = {
    "outcome": OUTCOME_FORMAT,
    **dict.fromkeys(("stars", "score"), NUMBER_FORMAT),
    **{f"uptime.{key}": NUMBER_FORMAT for key in ("points", "spent", "budget")},
    **{f"uptime.{key}": NUMBER_FORMAT for key in ("offered", "in_time", "late", "refused", "unanswered")},
    **{f"truth.{key}": NUMBER_FORMAT for key in ("points", "spent", "budget", "answered", "charged")},
    **dict.fromkeys(("events", "virtual_s"), NUMBER_FORMAT),
    **dict.fromkeys(("history_digest", "digest"), DIGEST_FORMAT),
}
CLAIM_TABLES = ("contracts", "counts")  # dicts in the result, whose keys vary by run
VALUE_FORMATS = {
    "level": LEVEL_ID_FORMAT,  # never a path, so a replay cannot choose which files are opened
    "level_hash": DIGEST_FORMAT,
    **CLAIM_FORMATS,
    **{f"contracts.{name}": CONTRACT_FORMAT for name in CONTRACT_NAMES},
    **{f"counts.{name}": NUMBER_FORMAT for name in ANOMALY_NAMES},
    ASSISTED_KEY: YES_OR_NO_FORMAT,
}
KNOWN_KEYS = tuple(dict.fromkeys((*INPUT_KEYS, "cause", "knob", "move", "until", *VALUE_FORMATS, "second")))

_EMBEDDED_LEVEL_HEADER = re.compile(rf"\n{EMBEDDED_LEVEL_KEY}:[^\S\n]*\n")
_REPLAY_START = re.compile(r"capgame\sreplay\s\d+[^\S\n]*\n[>\s]*rules:")
_LAST_REQUIRED_LINE = ("second: ", "digest: ")
_END_OF_MESSAGE = ("```", "~~~", "--")
_NOT_PRINTABLE_ASCII = re.compile(r"[^\x20-\x7e]")
_KEYS_ALLOWING_UNICODE = ("offer", "cause", "move")  # these contain the level's own names, which may be in any script


@dataclass(frozen=True, slots=True)
class Replay:
    """A parsed but unverified replay. `name` stands for it in messages."""

    name: str
    level: str  # an id
    level_hash: str
    offer: str
    seed: str
    knobs: dict[str, str]
    moves: tuple[str, ...]  # "16s route eu n1"
    until_us: int | None  # when the run was stopped; None if it ran to the end
    claims: dict[str, str]  # by dotted result key
    digests: tuple[str, ...]  # one per virtual second
    source: str | None  # the level's text if it is not shipped
    whole: bool = True  # False for a share code, which has only a few claims and the final digest
    rules: int = RULES_VERSION  # the rules version that produced the result
    went_back: bool | None = None  # whether the player rewound or played on from a what-if; cannot be verified
    cause: str = ""  # if it was forced

    @property
    def night_arguments(self) -> list[str]:
        """The options with which a command plays the same night."""
        return ["--seed", self.seed, *(["--cause", self.cause] if self.cause else [])]

    @property
    def choices(self) -> RunChoices:
        return RunChoices(self.offer, self.seed, tuple(self.knobs.items()), self.moves, cause=self.cause)


def format_replay(run: ScoredRun, went_back: bool | None = None) -> str:
    """`went_back` is None if nobody knows, as for a script's run."""
    level = run.loaded_level
    result = run.result
    choices = run.requested.choices
    version = SCENARIO_REPLAY_FORMAT if needs_scenario_format(result) else REPLAY_FORMAT
    lines = [f"{MAGIC} {version}", f"rules: {result.rules}", f"level: {level.id}", f"level_hash: {level.hash}"]
    lines += [f"offer: {result.offer}", f"seed: {result.seed.strip()}"]
    if choices.cause:
        lines.append(f"cause: {choices.cause}")
    lines += [f"knob: {name}={value}" for name, value in run.plan_knobs.items()]
    lines += [f"move: {move}" for move in choices.moves]
    if (stop := result.stopped_us) is not None:
        lines.append(f"until: {format_duration(stop)}")
    lines += [f"{key}: {value}" for key, value in claims_of_result(result).items()]
    lines += [f"second: {second} {digest}" for second, digest in enumerate(result.digests, 1)]
    if went_back is not None:
        lines.append(f"{ASSISTED_KEY}: {ASSISTED_VALUES[went_back]}")
    if not level.shipped:
        lines += [f"{EMBEDDED_LEVEL_KEY}:", *(f"|{line}" for line in level.source.replace("\r\n", "\n").split("\n"))]
    return "\n".join(lines) + "\n"


def needs_scenario_format(result: RunResult) -> bool:
    """Return whether a run needs format 2 of a replay or a code. Others keep format 1, which every release reads."""
    return result.cause_forced or bool(result.scenarios)


def check_runbook_line(line: str) -> str:
    """Return a move of format 2, after checking what can be checked without its level. Raises BadInput."""
    text, _ = split_cause_condition(line)
    parse_timed_move(resolve_page_instant(text, None))
    return line


def claims_of_result(result: RunResult) -> dict[str, str]:
    """Return the values that a replay claims, as strings by dotted key."""
    claims = {path: str(attrgetter(path)(result)) for path in CLAIM_FORMATS}
    return claims | {
        f"{table}.{name}": str(value) for table in CLAIM_TABLES for name, value in getattr(result, table).items()
    }


def parse_replay(text: str, name: str, first_line: int = 1) -> Replay:
    """Parse a replay. `name` stands for it in messages, which number its lines from `first_line`.

    Raises BadInput with the invalid lines, or Undecided if a newer capgame wrote it.
    """
    if len(text) > BYTES_MAX:
        expected = tr("records.within-bytes", bytes_max=BYTES_MAX)
        raise BadInput(Problem("replay", "", expected, tr("records.usual-size"), f"{name}:1"))
    text = _normalize_line_ends(text)
    stripped = strip_leading_blanks(text) or text
    first_line += text[: len(text) - len(stripped)].count("\n")
    head, *level = _EMBEDDED_LEVEL_HEADER.split(stripped.rstrip(), maxsplit=1)
    lines = [line.rstrip() for line in head.translate(PLAIN_SPACES).split("\n")]
    reader = _ReplayParser(name)
    reader.check_versions(lines, first_line)
    for number, line in enumerate(lines[1:], first_line + 1):
        reader.read(number, line)
    if level:
        reader.read_level(first_line + len(lines) + 1, level[0])
    return reader.replay()


def is_replay(text: str) -> bool:
    """Return whether a text starts like a replay file, as opposed to the command `capgame replay CODE`."""
    start = strip_leading_blanks(text)[:BYTES_TO_RECOGNIZE].translate(PLAIN_SPACES)
    return re.match(rf"{MAGIC}(?!\s+\S*(?:cap[0-9]|[0-9A-Za-z]{{16}}))", start, re.ASCII) is not None


def find_replays(text: str) -> Iterator[tuple[int, int, str]]:
    """Yield the start, the end and the unquoted text of each replay in a mail or chat."""
    starts = [match.start() for match in _REPLAY_START.finditer(text)]
    for start, limit in zip(starts, [*starts[1:], None], strict=False):
        quoted = text[start:limit].split("\n")
        lines = [line.lstrip("> \t\u00a0") for line in quoted]
        count = _count_replay_lines([line.translate(PLAIN_SPACES).rstrip() for line in lines])
        yield start, start + len("\n".join(quoted[:count])), "\n".join(lines[:count]).rstrip().removesuffix("```")


def _count_replay_lines(lines: list[str]) -> int:
    """Return where a replay ends. Foreign lines in its midst count, so that the parser reports them."""
    count = max((n for n, line in enumerate(lines, 1) if line.startswith(_LAST_REQUIRED_LINE)), default=len(lines))
    in_level = False
    for number, line in enumerate(lines[count:], count + 1):
        key = line.partition(":")[0]
        if line.startswith("|") or (not in_level and key in (*KNOWN_KEYS, EMBEDDED_LEVEL_KEY)):
            count, in_level = number, key not in KNOWN_KEYS
        elif line.startswith(_END_OF_MESSAGE) or (line and not in_level):
            break
    return count


def strip_leading_blanks(text: str) -> str:
    """Remove the byte order mark, spaces and empty lines that editors and chats put before a text."""
    return text.lstrip(f"{BYTE_ORDER_MARK}\u00a0 \t\r\n")


def _normalize_line_ends(text: str) -> str:
    """Undo another system's line ends. In a file with LF, a lone CR belongs to the embedded level."""
    return text.replace("\r\n", "\n") if "\n" in text.strip() else text.replace("\r", "\n")


@dataclass(slots=True)
class _ReplayParser:
    """Parses a replay line by line, collecting problems to raise them together."""

    name: str
    values: dict[str, str] = field(default_factory=dict)
    knobs: dict[str, str] = field(default_factory=dict)
    moves: list[str] = field(default_factory=list)
    digests: list[str] = field(default_factory=list)
    source: str | None = None
    rules: int = RULES_VERSION
    has_scenarios: bool = False
    problems: list[Problem] = field(default_factory=list)

    def check_versions(self, lines: list[str], first: int) -> None:
        """Check that this is a replay whose format and rules versions are supported. `first` is its first line's
        number.
        """
        magic, _, version = lines[0].rpartition(" ")
        rules = next(filter(None, lines[1:]), "").removeprefix("rules: ")
        if magic != MAGIC or not version.isdigit():
            advice = tr("records.replay-advice", magic=MAGIC, format=REPLAY_FORMAT, suffix=REPLAY_SUFFIX)
            raise BadInput(Problem("file", lines[0], tr("records.a-replay"), advice, f"{self.name}:{first}"))
        self.has_scenarios = version == SCENARIO_REPLAY_FORMAT
        if version != REPLAY_FORMAT and not self.has_scenarios:
            raise Undecided(
                tr(
                    "records.newer-form", version=version[:9], format=SCENARIO_REPLAY_FORMAT, newer=NEWER_VERSION_ADVICE
                ),
                of=self.name,
            )
        if not rules.isdecimal():
            advice = tr("records.rules-advice", rules=RULES_VERSION)
            raise BadInput(Problem("rules", rules, tr("records.a-rules-version"), advice, f"{self.name}:{first + 1}"))
        self.rules = check_rules_version(int(rules[:9]), self.name)

    def read(self, number: int, line: str) -> None:
        """Parse one line. Empty lines are ignored."""
        if not line:
            return
        key, colon, value = line.partition(": ")
        try:
            if (unprintable := _NOT_PRINTABLE_ASCII.search(line)) and not (
                key in _KEYS_ALLOWING_UNICODE and value.isprintable()
            ):
                self._fail(
                    "character", f"U+{ord(unprintable.group()):04X}", tr("records.ascii"), tr("records.copy-advice")
                )
            if not colon:
                self._fail("line", line, "`key: value`", tr("records.cut-off"))
            self._parse_entry(key, value)
        except BadInput as error:
            where = f"{self.name}:{number}"
            self.problems += [replace(problem, where=where) for problem in error.problems]
            if len(self.problems) >= PROBLEMS_MAX:
                raise BadInput(*self.problems) from None

    def _parse_entry(self, key: str, value: str) -> None:
        match key:
            case "knob":
                self._parse_knob(value)
            case "move":
                if len(self.moves) == MOVES_MAX:
                    self._fail(key, value, tr("records.among-first", moves_max=MOVES_MAX), tr("records.too-many-moves"))
                self.moves.append(check_runbook_line(value) if self.has_scenarios else parse_timed_move(value).line)
            case "second":
                self._parse_second(value)
            case _ if key not in KNOWN_KEYS:
                self._fail("key", key, tr("records.a-key"), _unknown_key_advice(key))
            case _ if key in self.values:
                self._fail("key", key, tr("cli.given-once"), tr("cli.leave-one-out"))
            case _:
                check_replay_value(key, value)
                self.values[key] = value

    def _parse_knob(self, pair: str) -> None:
        name, equals, value = pair.partition("=")
        if not equals or name in self.knobs:
            self._fail("knob", pair, tr("records.a-knob"), tr("records.knob-advice"))
        self.knobs[name] = value

    def _parse_second(self, value: str) -> None:
        number, _, digest = value.partition(" ")
        self.digests.append(digest)
        if number != str(len(self.digests)) or not DIGEST_FORMAT.pattern.fullmatch(digest):
            expected = tr("records.a-second", count=len(self.digests))
            self._fail("second", value, expected, tr("records.seconds-advice"))

    def read_level(self, first: int, text: str) -> None:
        """Parse the embedded level, removing the bar before each line. `first` is its first line's number."""
        lines = text.split("\n")
        for number, line in enumerate(lines, first):
            if line.strip() and not line.startswith("|"):
                where = f"{self.name}:{number}"
                raise BadInput(Problem("line", line, tr("records.of-level"), tr("records.level-last"), where))
        self.source = "\n".join(line[1:].rstrip() for line in lines if line.strip())

    def replay(self) -> Replay:
        """Return the replay, or raise BadInput if any line was invalid or a key is missing."""
        missing = [key for key in (*INPUT_KEYS, *CLAIM_FORMATS) if key not in self.values]
        advice = tr("records.cut-off")
        missing_problems = [
            Problem("replay", "", tr("records.whole-without", key=key), advice, self.name) for key in missing
        ]
        if problems := self.problems or missing_problems:  # do not also report an invalid line's key as missing
            raise BadInput(*problems[:PROBLEMS_MAX])
        until, assisted = self.values.pop("until", None), self.values.pop(ASSISTED_KEY, None)
        cause = self.values.pop("cause", "")
        return Replay(
            name=self.name,
            level=self.values["level"],
            level_hash=self.values["level_hash"],
            offer=self.values["offer"],
            seed=self.values["seed"],
            knobs=self.knobs,
            moves=tuple(self.moves),
            until_us=None if until is None else parse_instant(until, "until"),
            claims={key: value for key, value in self.values.items() if key not in INPUT_KEYS},
            digests=tuple(self.digests),
            source=self.source,
            rules=self.rules,
            went_back=None if assisted is None else assisted == ASSISTED_VALUES[True],
            cause=cause,
        )

    def _fail(self, subject: str, value: str, expected: str, advice: str) -> NoReturn:
        raise BadInput(Problem(subject, value, expected, advice))


def _unknown_key_advice(key: str) -> str:
    close = get_close_matches(key, KNOWN_KEYS, n=1)
    return tr("errors.did-you-mean", names=close[0]) if close else tr("records.drop-line")


def check_rules_version(rules: int, name: str) -> int:
    """Return the rules version, or raise Undecided if it is newer than this capgame's."""
    if rules > RULES_VERSION:
        raise Undecided(
            tr("records.newer-rules", newer=NEWER_VERSION_ADVICE, theirs=rules, ours=RULES_VERSION), of=name
        )
    return rules


def check_replay_value(key: str, value: str) -> None:
    """Raise BadInput if a value is invalid for its key."""
    if key == "seed":
        canonical_seed(value)
    elif key == "until":
        parse_instant(value, key)
    elif key in VALUE_FORMATS and not VALUE_FORMATS[key].pattern.fullmatch(value):
        raise BadInput(Problem(key, value, VALUE_FORMATS[key].expected))

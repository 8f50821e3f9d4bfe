"""What the format readers share: the `HistoryEntry` that they yield, dialects, and the numbering of named clients."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from typing import Any, NamedTuple

from capgame.errors import close_matches
from capgame.i18n import tr

INVOKE = "invoke"
FINAL_READ = "final-read"  # a read that is final by its name, as in the tests of ClickHouse Keeper
ABOUT = "about"  # a metadata line: `f` is the workload, `value` its parameters by name
MISSING = -(1 << 63)
NS_PER_US = 1_000
REMARK = "remark"  # a line from the nemesis or the player, not from a client
EVENT_TYPES = ("invoke", "ok", "fail", "info")


PROCESS_SYNONYMS = frozenset({"client", "clientid", "processid"})  # in lower case, without separators


def find_process_field(names: Iterable[str]) -> str | None:
    """Return the field that stands in for `process`, such as "ClientId", or None."""
    return next((name for name in names if re.sub(r"[-_ ]", "", name).lower() in PROCESS_SYNONYMS), None)


_FIELDS_WITH_A_MEANING = ("process", "type", "f", "key", "value", "time", "t", "index", "node")


def missing_field_advice(name: str, known: Collection[str], example: str) -> str:
    """Return advice for a line that lacks the required field `name`. `known` are the fields that it has."""
    if "valid?" in known:
        return tr("formats.results")
    # `time` resembles `type`, but has a meaning of its own.
    if close := close_matches(name, (field for field in known if field not in _FIELDS_WITH_A_MEANING)):
        return tr("formats.rename-field", written=close[0], name=name)
    return tr("formats.operation-example", example=example)


class HistoryEntry(NamedTuple):
    """One invocation or completion from a file, before pairing.

    The field order matters: the fast paths and `pairing` index entries by position.
    """

    line: int
    column: int
    number: int  # its position among all entries, including the nemesis'
    process: int
    type: str  # one of EVENT_TYPES, ABOUT or REMARK
    f: str
    key: str | None  # set if the format has a separate key field
    value: Any
    at: int | None  # microseconds
    place: int = MISSING  # the line's own `:index`
    instant: int = MISSING  # the line's own time, in the source's unit
    group: str = ""
    node: str | None = None
    error: str = ""
    no: str = ""  # a definite rejection that constrains the state, such as "sold-out"
    answered: bool = False  # a node returned the `no`, which capgame counts as `ok`
    attempts: int = 1
    anew: int = 0  # retries that were not marked as such, which a server takes for new operations
    final: bool = False  # invoked after the test's main phase


@dataclass(frozen=True, slots=True)
class HistoryDialect:
    """Conventions that a file does not state but that a verdict can depend on.

    Each format guesses them from the start of the file, and options can override the guess.

    | written by | initial value | an `ok` read of nil | a failed cas |
    |---|---|---|---|
    | Jepsen: maps with an `:index`, [key value], a history.txt | nil | no information | did not happen |
    | Jepsen: maps with a `:time` that don't start with the process | nil | no information | did not happen |
    | Knossos' samples: bare maps | 0 | no information | did not happen |
    | the log of Jepsen's old etcd tests, `jepsen.util - ` | nil | observed nil | saw another value |
    | capgame | 0 | no information | marked if it saw another value |
    """

    initial: Any = 0  # the initial value of every key
    nil_tells: bool = False  # an `ok` read of nil observed nil
    differs: bool = False  # a failed cas observed another value
    sure: bool = False  # `initial` was given explicitly, not guessed


JEPSEN_DIALECT = HistoryDialect(initial=None)
KNOSSOS_DIALECT = HistoryDialect(initial=0)
ETCD_DIALECT = HistoryDialect(initial=None, nil_tells=True, differs=True)
STRING_DIALECT = HistoryDialect(initial="")


NEMESIS = "nemesis"
NUMBERED_NAME = re.compile(r"(.*?)([0-9]{1,9})")

ClientIdentity = tuple[str, int]  # group and process


class ClientNumbering:
    """Assigns a (group, process) to clients that a file names instead of numbering: "c1", :worker-2.

    A name belongs to a client once it invokes something; the nemesis and the player only have `info` lines. The
    trailing number becomes the process and the rest the group, so "c1" still prints as c1. If that number is taken, the
    client gets the next free one, as in "a1#2".
    """

    def __init__(self) -> None:
        self.numbers: set[int] = set()  # numeric clients that kept their own number
        self._identities: dict[str | int, ClientIdentity] = {}  # all other clients
        self._taken: set[int] = set()
        self._highest = 0  # the highest number taken

    def known(self, name: str, type_: object) -> ClientIdentity | None:
        """Return a named client's group and process, or None if the name is not a client's."""
        identity = self._identities.get(name)
        if identity is None and type_ == INVOKE and name != NEMESIS:
            match = NUMBERED_NAME.fullmatch(name)
            group, wanted = (match[1], int(match[2])) if match else (f"{name}#", 1)
            identity = self._identities[name] = self._claim(group, wanted, f"{name}#")
        return identity

    def numbered(self, number: int) -> ClientIdentity:
        """Return a numeric client's group and process. The group is "" unless a named client took the number first."""
        if number in self.numbers:
            return "", number
        if number in self._taken:
            if number not in self._identities:
                self._identities[number] = self._claim("", number, f"{number}#")
            return self._identities[number]
        self.numbers.add(number)
        return self._claim("", number, "")

    def apart(self, entry: HistoryEntry) -> HistoryEntry:
        """Return the entry of a numeric client, renumbered if a named client took its number."""
        if entry.type == REMARK:
            return entry
        group, process = self.numbered(entry.process)
        return entry._replace(group=entry.group + group, process=process) if group else entry

    def _claim(self, group: str, wanted: int, fallback_group: str) -> ClientIdentity:
        """Claim the `wanted` number. If it is taken, claim the next free one under `fallback_group`."""
        if wanted in self._taken:
            group, wanted = fallback_group, self._highest + 1
        self._taken.add(wanted)
        self._highest = max(self._highest, wanted)
        return group, wanted


REQUIRED_FIELDS = ("process", "type", "f")

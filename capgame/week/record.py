"""`WeekRecord`, the stored form of a week, and how it is saved, loaded and resumed.

In the current dated week each night unlocks on its own day. The first attempt at a week is the one that counts. Later
attempts are practice and cannot go further than the first has.

A record's result is only a claim; resuming it replays the week and recomputes the result.
"""

from __future__ import annotations

import json
import re
from contextlib import suppress
from dataclasses import dataclass, replace
from textwrap import shorten
from typing import TYPE_CHECKING, Any, NamedTuple

from capgame.errors import BadInput
from capgame.i18n import join_names, tr
from capgame.records import daily
from capgame.records.progress import Progress
from capgame.runtime import gc
from capgame.week.editions import EDITIONS, strip_edition
from capgame.week.names import (
    canonical_name,
    edition_number,
    is_dated,
    is_valid_name,
    name_in_edition,
    name_with_edition,
    this_week,
    week_seed,
)
from capgame.week.troubles import NIGHT_US, NIGHTS

if TYPE_CHECKING:
    from capgame.week.lifecycle import NightResult, Week
    from capgame.week.night import NightMoves

FIRST_TRY_SAVE_KEY = "weeks"
PRACTICE_SAVE_KEY = "weeks-practised"
WON_MARK, LOST_MARK, SPLIT_BRAIN_MARK = "✓", "✗", "†"  # one per night
PENDING = "pending"  # the outcome of a week that is not over
_DIGEST_LENGTH = 8  # characters of the digest that a record keeps


class RecordedNight(NamedTuple):
    """A night's moves and the preceding morning's choice."""

    pick: str
    moves: NightMoves


@dataclass(frozen=True, slots=True)
class WeekRecord:
    """A week's choices and its claimed result (`outcome` and the fields after it).

    `tonight` is an unfinished night, left at time `until`. The order of the fields is the stored format.
    """

    name: str
    nights: tuple[RecordedNight, ...] = ()
    tonight: RecordedNight | None = None
    until: int = 0
    coffee: int | None = None  # the night that was replayed with the coffee, if any
    practice: bool = False
    late: bool = False  # partly played after its calendar week had ended
    outcome: str = PENDING
    score: int = 0
    marks: str = ""  # one mark per finished night
    digest: str = ""

    def updated_from(self, week: Week) -> WeekRecord:
        """Return the record brought up to date with the week's progress."""
        late = self.late or (is_dated(self.name) and strip_edition(self.name) != this_week())
        nights = tuple(RecordedNight(night.pick, night.moves) for night in week.results)
        if week.is_night:
            return replace(
                self, nights=nights, tonight=RecordedNight(week.pick, week.moves), until=week.tonight.now, late=late
            )
        return replace(self, nights=nights, tonight=None, until=0, late=late, **_claimed_fields(week))

    def after_coffee(self) -> WeekRecord:
        """Return the record rewound to the dusk of its last night. Its claims must then be recomputed."""
        *before, last = self.nights
        return replace(self, nights=tuple(before), tonight=RecordedNight(last.pick, ()), until=0, coffee=len(before))

    @property
    def choice_count(self) -> int:
        """The number of moves and morning choices, including tonight's."""
        return sum(bool(night.pick) + len(night.moves) for night in (*self.nights, self.tonight) if night)

    @property
    def notes(self) -> tuple[str, ...]:
        """Labels for what makes this record not comparable with a first attempt played on time."""
        return (*(tr("week.note.practice"),) * self.practice, *(tr("week.note.late"),) * self.late)


def _claimed_fields(week: Week) -> dict[str, Any]:
    marks = "".join(map(night_mark, week.results))
    return {"outcome": week_outcome(week), "score": week.score, "marks": marks, "digest": week.digest[:_DIGEST_LENGTH]}


def night_mark(night: NightResult) -> str:
    if night.cost.split:
        return SPLIT_BRAIN_MARK
    return WON_MARK if night.won else LOST_MARK


def week_outcome(week: Week) -> str:
    if week.won:
        return "won"
    return "lost" if week.over else PENDING


@gc.gc_paused()
def resume_week(record: WeekRecord, *, watched: bool = False) -> tuple[Week, WeekRecord]:
    """Replay a record, and return the week as it was left together with the recomputed record."""
    from capgame.week.lifecycle import Week

    week = Week(week_seed(record.name), watched=watched)
    for night in record.nights:
        if not week.over:
            week.begin_night(night.pick if night.pick in week.offers else "")
            week.play(night.moves)
            week.end_night()
    actual = replace(record.updated_from(week), late=record.late)
    if record.tonight is not None and not week.over:
        week.begin_night(record.tonight.pick if record.tonight.pick in week.offers else "")
        week.play(record.tonight.moves, record.until)
        actual = replace(actual.updated_from(week), late=record.late)
    return week, actual


def count_open_nights(record: WeekRecord, progress: Progress | None = None) -> int:
    """Return how many of the week's nights may be played by now."""
    first = load_record(progress, record.name) if progress and record.practice else None
    if first is not None and first.outcome == PENDING:
        return len(first.nights)
    return daily.today().weekday() + 1 if strip_edition(record.name) == this_week() else NIGHTS


def serialize_record(record: WeekRecord) -> str:
    fields = [
        edition_number(record.name),
        strip_edition(record.name),
        *(getattr(record, name) for name in WeekRecord.__slots__[1:]),
    ]
    return json.dumps(fields, separators=(",", ":"), ensure_ascii=False)


def parse_record(text: object) -> WeekRecord | None:
    """Parse a stored record. Return None if it is malformed or from an unknown edition."""
    with suppress(ValueError, TypeError, RecursionError, BadInput):
        match json.loads(text) if isinstance(text, str) else None:
            case [
                int(edition), str(word), list(nights), tonight, int(until), int() | None as coffee, bool(practice),
                bool(late), "won" | "lost" | "pending" as outcome, int(score), str(marks), str(digest),
            ] if edition in EDITIONS and len(nights) <= NIGHTS and coffee in (None, *range(NIGHTS)):  # fmt: skip
                name = name_in_edition(word, edition)
                if (
                    not isinstance(edition, bool)
                    and word == strip_edition(word)
                    and is_valid_name(name)
                    and 0 <= until <= NIGHT_US
                    and re.fullmatch(f"[{WON_MARK}{LOST_MARK}{SPLIT_BRAIN_MARK}]{{,7}}", marks)
                ):
                    left = None if tonight is None else _parse_night(tonight)
                    played = tuple(map(_parse_night, nights))
                    return WeekRecord(name, played, left, until, coffee, practice, late, outcome, score, marks, digest)
    return None


def _parse_night(stored: Any) -> RecordedNight:
    from capgame.week.lifecycle import MAX_MOVES_PER_NIGHT

    pick, moves = stored
    if (
        type(pick) is not str
        or len(moves) > MAX_MOVES_PER_NIGHT
        or any((type(at), type(text)) != (int, str) for at, text in moves)
    ):
        raise ValueError(stored)
    return RecordedNight(pick, tuple((at, move) for at, move in moves))


def save_record(progress: Progress, record: WeekRecord) -> None:
    """Save the record under its name and edition, as one string so that merging two saves cannot mix two weeks."""
    table = PRACTICE_SAVE_KEY if record.practice else FIRST_TRY_SAVE_KEY
    progress.choose(**{table: {name_with_edition(record.name): serialize_record(record)}})


def find_record_to_resume(progress: Progress, name: str) -> WeekRecord | None:
    """Return the first attempt at this week, or else an unfinished one with its seed or date in another edition."""
    others = (load_record(progress, name_in_edition(name, edition)) for edition in EDITIONS)
    return load_record(progress, name) or next(
        (record for record in others if record and record.outcome == PENDING), None
    )


def load_record(progress: Progress, name: str, *, practice: bool = False) -> WeekRecord | None:
    return next(
        (
            record
            for record in load_records(progress, practice=practice)
            if canonical_name(record.name) == canonical_name(name)
        ),
        None,
    )


def load_records(progress: Progress, *, practice: bool = False) -> list[WeekRecord]:
    return [
        record
        for text in progress.table(PRACTICE_SAVE_KEY if practice else FIRST_TRY_SAVE_KEY).values()
        if (record := parse_record(text))
    ]


def describe_unreadable_records(progress: Progress) -> str:
    """Describe the saved weeks that this version cannot read, or return "" if there are none."""
    names = [
        key.partition("/")[0] for key, text in progress.table(FIRST_TRY_SAVE_KEY).items() if not parse_record(text)
    ]
    return tr("week.other-edition", count=len(names), names=shorten(join_names(names), 60)) if names else ""


def first_difference(record: WeekRecord, other: WeekRecord) -> tuple[int, str] | None:
    """Return the first day on which two attempts differ and whether in its "morning" or "night"; None if none does."""
    for day, (night, other_night) in enumerate(zip(record.nights, other.nights, strict=False)):
        if night != other_night:
            return day, "morning" if night.pick != other_night.pick else "night"
    return None


def is_same_week(record: WeekRecord, other: WeekRecord) -> bool:
    return canonical_name(week_seed(record.name)) == canonical_name(week_seed(other.name))

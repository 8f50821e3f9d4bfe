"""A week as it is kept and shown: in the save, as a code, as lines for a chat; and which week a date has.

Rules:
1. A week has a name: the date of its Monday (UTC), or its seed. A date has the edition of its time, a seed the latest;
   a name says so where it means another (`KIWI/1`). The seeds of dates stand in a file for each edition, each checked
   (`_measure.py`); a line there never changes. Beyond the last one a date draws its own.
2. Of the week of the date, a night opens on its day. The first go at a week is the one that counts and is kept; any
   later one is practice, and reaches no further than the first has come.
3. A record claims what it came to. Nothing of that is believed: whoever reads a code plays it again.
4. What is shown tells how each night went, never what happened in it.
"""

from __future__ import annotations

import json
import re
import zlib
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import cache
from pathlib import Path
from textwrap import shorten
from typing import Any, NamedTuple

from capgame import garbage
from capgame.errors import BadInput, NotVerified, Problem, Undecided
from capgame.game.result import RULES
from capgame.records import calendar
from capgame.records.code import WEEK, codes_in, framed, is_code, unframed
from capgame.records.progress import Progress
from capgame.values.units import canonical, seed_of_name
from capgame.week._editions import EDITIONS, bare
from capgame.week._night import Moves
from capgame.week._troubles import NIGHT_US, NIGHTS
from capgame.week._week import MOVES_MOST, Booking, Week
from capgame.words import languages, listed, say, speaking

FIRST = EDITIONS[1].since
KEPT, PRACTISED = "weeks", "weeks-practised"  # in the save
WON, LOST, BROKEN = "✓", "✗", "†"  # a night
PENDING = "pending"

_CODE = re.compile(rf"(?i)c[>\s]*a[>\s]*p[>\s]*{WEEK}[>\s]*:")
_TEXT_MOST = 40_000
_DIGEST = 8  # of its letters are claimed
# What most records say: a code need not spell it. It is part of the form.
_USUAL = (
    b'"tune orders.replication semi-sync"],"reconcile all lww"],"borrow"],"probe n"],"clock n"],"drain n"],"route eu n'
    b'"route us n"],"promote n"],[36000000,"repair n"]]],["pay",[["pending","lost","won",false,null,00000,"2027-0'
)


# ── names


def monday_of(day: date) -> date:
    return day - timedelta(days=day.weekday())


def this_week() -> str:
    return str(monday_of(calendar.today()))


def dated_weeks() -> list[str]:
    """All that have begun, the newest first."""
    last = monday_of(calendar.today())
    return [str(last - timedelta(weeks=back)) for back in range((last - FIRST).days // 7 + 1)]


def week_named(text: str, thing: str = "--seed") -> str:
    """The name of the week of a seed, or of any date in it. Raises BadInput."""
    text, slash, edition = text.partition("/")
    if slash:
        if edition.strip() not in map(str, EDITIONS):
            editions = listed([str(number) for number in EDITIONS], "or")
            raise BadInput(
                Problem(thing, f"{text}/{edition}", say("week.an-edition"), say("week.editions", editions=editions))
            )
        name = named(week_named(text, thing), int(edition))
        if not _is_name(name):
            advice = say("week.edition-since", edition=int(edition), since=EDITIONS[int(edition)].since)
            raise BadInput(Problem(thing, f"{text}/{edition}", say("week.a-week-of-edition"), advice))
        return name
    if "-" not in text and thing != "--date":
        canonical(text, thing)
        return text.strip().upper()
    today = calendar.today()
    with suppress(ValueError):
        if FIRST <= (day := date.fromisoformat(text.strip())) <= today:
            return str(monday_of(day))
    expected = say("records.a-date", first=FIRST, now=today)
    raise BadInput(Problem(thing, text, expected, say("records.date-advice", now=today)))


def is_dated(name: str) -> bool:
    return "-" in name


def edition_in(name: str) -> int:
    if name != bare(name):
        return int(name.partition("/")[2])
    began = (one.number for one in EDITIONS.values() if not is_dated(name) or str(one.since) <= name)
    return max(began, default=1)


def named(name: str, edition: int) -> str:
    """The name of a seed or a date in an edition."""
    return bare(name) if edition_in(bare(name)) == edition else f"{bare(name)}/{edition}"


def spelt(name: str) -> str:
    """With its edition, whichever that is: a plain name may open a week of another one that is under way."""
    return f"{bare(name)}/{edition_in(name)}"


def seed_of(name: str) -> str:
    """With its edition, unless that is the latest."""
    if not is_dated(name):
        return name
    edition = edition_in(name)
    place, seeds = (date.fromisoformat(bare(name)) - EDITIONS[edition].since).days // 7, _checked(edition)
    return named(seeds[place] if place < len(seeds) else seed_of_name(bare(name)), edition)


@cache
def _checked(edition: int) -> list[str]:
    return (Path(__file__).parent / f"dates-{edition}.txt").read_text(encoding="ascii").split()


def title_of(name: str) -> str:
    return say("week.title.dated" if is_dated(name) else "week.title.seed", name=name)


def day_name(day: int) -> str:
    return say(f"week.day-{day % 7 + 1}")


# ── records


class Played(NamedTuple):
    """A night, and the morning before it."""

    pick: str
    moves: Moves


@dataclass(frozen=True, slots=True)
class WeekRecord:
    """`tonight` is the night that was left at the instant `until`. From `outcome` on it claims."""

    name: str
    nights: tuple[Played, ...] = ()
    tonight: Played | None = None
    until: int = 0
    coffee: int | None = None  # the night that was played twice
    practice: bool = False
    late: bool = False  # some of it was played after the week of its date
    outcome: str = PENDING
    score: int = 0
    marks: str = ""  # one a night
    digest: str = ""

    def of(self, week: Week) -> WeekRecord:
        """As far as that week has come."""
        late = self.late or (is_dated(self.name) and bare(self.name) != this_week())
        nights = tuple(Played(night.pick, night.moves) for night in week.booked)
        if week.by_night:
            return replace(
                self, nights=nights, tonight=Played(week.pick, week.moves), until=week.tonight.now, late=late
            )
        return replace(self, nights=nights, tonight=None, until=0, late=late, **_claims(week))

    def after_coffee(self) -> WeekRecord:
        """At the dusk of its last night again; what it claims is to be made anew."""
        *before, last = self.nights
        return replace(self, nights=tuple(before), tonight=Played(last.pick, ()), until=0, coffee=len(before))

    @property
    def notes(self) -> tuple[str, ...]:
        """Why it does not stand beside a first go on the day."""
        return (*(say("week.note.practice"),) * self.practice, *(say("week.note.late"),) * self.late)


def _claims(week: Week) -> dict[str, Any]:
    marks = "".join(map(mark_of, week.booked))
    return {"outcome": outcome_of(week), "score": week.score, "marks": marks, "digest": week.digest[:_DIGEST]}


def mark_of(night: Booking) -> str:
    return BROKEN if night.cost.split else WON if night.won else LOST


def outcome_of(week: Week) -> str:
    return "won" if week.won else "lost" if week.over else PENDING


@garbage.ignored()
def resume(record: WeekRecord, *, watched: bool = False) -> tuple[Week, WeekRecord]:
    """The week as it was left, and its record with what that comes to here."""
    week = Week(seed_of(record.name), watched=watched)
    for night in record.nights:
        if not week.over:
            week.begin(night.pick if night.pick in week.offers else "")
            week.play(night.moves)
            week.end()
    found = replace(record.of(week), late=record.late)
    if record.tonight is not None and not week.over:
        week.begin(record.tonight.pick if record.tonight.pick in week.offers else "")
        week.play(record.tonight.moves, record.until)
        found = replace(found.of(week), late=record.late)
    return week, found


def open_nights(record: WeekRecord, progress: Progress | None = None) -> int:
    """How many of its nights may be played by now."""
    first = kept(progress, record.name) if progress and record.practice else None
    if first is not None and first.outcome == PENDING:
        return len(first.nights)
    return calendar.today().weekday() + 1 if bare(record.name) == this_week() else NIGHTS


def _text(record: WeekRecord) -> str:
    fields = [edition_in(record.name), bare(record.name), *(getattr(record, name) for name in WeekRecord.__slots__[1:])]
    return json.dumps(fields, separators=(",", ":"), ensure_ascii=False)


def _read(text: object) -> WeekRecord | None:
    """None for whatever is no record of an edition that is known here."""
    with suppress(ValueError, TypeError, RecursionError, BadInput):
        match json.loads(text) if isinstance(text, str) else None:
            case [
                int(edition), str(word), list(nights), tonight, int(until), int() | None as coffee, bool(practice),
                bool(late), "won" | "lost" | "pending" as outcome, int(score), str(marks), str(digest),
            ] if edition in EDITIONS and len(nights) <= NIGHTS and coffee in (None, *range(NIGHTS)):  # fmt: skip
                name = named(word, edition)
                if (
                    word == bare(word)
                    and _is_name(name)
                    and 0 <= until <= NIGHT_US
                    and re.fullmatch(f"[{WON}{LOST}{BROKEN}]{{,7}}", marks)
                ):
                    left = None if tonight is None else _night(tonight)
                    played = tuple(map(_night, nights))
                    return WeekRecord(name, played, left, until, coffee, practice, late, outcome, score, marks, digest)
    return None


def _is_name(name: str) -> bool:
    if is_dated(name):
        day = date.fromisoformat(bare(name))
        return str(monday_of(day)) == bare(name) and day >= EDITIONS[edition_in(name)].since
    return week_named(bare(name)) == bare(name)


def _night(found: Any) -> Played:
    pick, moves = found
    if type(pick) is not str or len(moves) > MOVES_MOST or any((type(at), type(m)) != (int, str) for at, m in moves):
        raise ValueError(found)
    return Played(pick, tuple((at, move) for at, move in moves))


# ── the save


def keep(progress: Progress, record: WeekRecord) -> None:
    """One text a week: two saves that are joined must not make one week of two. Each edition has its own."""
    progress.choose(**{PRACTISED if record.practice else KEPT: {spelt(record.name): _text(record)}})


def meant(progress: Progress, name: str) -> WeekRecord | None:
    """The first try at a week; where there is none, one at its seed or date in another edition that is under way."""
    others = (kept(progress, named(name, edition)) for edition in EDITIONS)
    return kept(progress, name) or next((one for one in others if one and one.outcome == PENDING), None)


def kept(progress: Progress, name: str, *, practice: bool = False) -> WeekRecord | None:
    return next((one for one in all_kept(progress, practice=practice) if seed_name(one.name) == seed_name(name)), None)


def all_kept(progress: Progress, *, practice: bool = False) -> list[WeekRecord]:
    return [record for text in progress.table(PRACTISED if practice else KEPT).values() if (record := _read(text))]


def passed_over(progress: Progress) -> str:
    """What to say of saved weeks that this version cannot read; nothing, if there are none."""
    names = [key.partition("/")[0] for key, text in progress.table(KEPT).items() if not _read(text)]
    return say("week.other-edition", count=len(names), names=shorten(listed(names), 60)) if names else ""


def seed_name(name: str) -> str:
    """The same for all spellings of one week's name."""
    return name if is_dated(name) else named(canonical(bare(name)), edition_in(name))


# ── codes


def code_of(record: WeekRecord) -> str:
    """Of the nights that are over."""
    packer = zlib.compressobj(9, zlib.DEFLATED, -15, zdict=_USUAL)
    text = _text(replace(record, tonight=None, until=0))
    return framed(packer.compress(text.encode()) + packer.flush(), RULES, WEEK)


def is_week(code: str) -> bool:
    """Whether a text that begins with a code begins with that of a week."""
    return _CODE.match(code) is not None


def verified(code: str, name: str = "code", before: str = "") -> tuple[Week, WeekRecord]:
    """Play a code again; `before` is the text that came with it. Raises BadInput for what is no week, NotVerified where
    it claims what is not so, and Undecided where other rules have judged it."""
    rules, content = unframed(code, name, WEEK)
    text = ""
    with suppress(zlib.error, UnicodeDecodeError):
        text = zlib.decompressobj(-15, zdict=_USUAL).decompress(content, _TEXT_MOST).decode()
    claimed = _read(text)
    if claimed is None and re.match(r"\[\d+,", text) and text[1:].partition(",")[0] not in map(str, EDITIONS):
        raise Undecided(say("week.code.edition"), of=name)
    if claimed is None or claimed.tonight is not None or (claimed.coffee or 0) > max(0, len(claimed.nights) - 1):
        raise BadInput(Problem(name, "", say("week.code.none"), say("week.code.ours")))
    if is_dated(claimed.name) and (bare(claimed.name) > this_week() or len(claimed.nights) > open_nights(claimed)):
        raise NotVerified(say("week.code.early"), of=name)
    week, found = resume(claimed)
    if found != claimed and rules != RULES:
        raise Undecided(say("week.code.rules", theirs=rules, ours=RULES, came=came(claimed)), of=name)
    if found != claimed:
        raise NotVerified(say("week.code.differs", claims=came(claimed), came=came(found)), of=name)
    if not _is_told_truly(before, week, found):
        raise NotVerified(say("week.code.text", came=came(found)), of=name)
    return week, found


def _is_told_truly(before: str, week: Week, record: WeekRecord) -> bool:
    """Whether the lines of a week that stand above its code are its own, in whichever language. Some may have been left
    out, and others may have written behind them."""
    heads = [found.start() for found in re.finditer(r"(?i)#\s*capgame", before)]
    said = before[heads[-1] :] if heads else before
    if is_code(said):  # they are another code's
        said = said[codes_in(said)[-1][0] :]
    true: list[str] = []
    for language in languages():
        with speaking(language):
            true += lines(week, record)
    claims = (line for line in said.split("#")[1:] if re.search(r"(?i)^\s*capgame|\d%", line))
    return all(any(_begins_as(claim, line) for line in true) for claim in claims)


def _begins_as(claim: str, line: str) -> bool:
    """Apart from what a chat does that wraps and quotes it. A table may have lost all that is not ASCII."""
    claim = claim.replace("夜", "晚")  # the word for a night in the lines that the first edition shared
    noise = r"[^%0-9a-z]" if claim.isascii() else rf"[^%\w{WON}{LOST}{BROKEN}█░]"
    return re.sub(noise, "", claim.lower()).startswith(re.sub(noise, "", line.lower()))


def came(record: WeekRecord) -> str:
    """`won, 3,912 served`."""
    how = say(f"week.outcome.{record.outcome}", count=len(record.nights))
    return say("words.pause").join((how, say("week.served", score=f"{record.score:,}"), *record.notes))


def lines(week: Week, record: WeekRecord) -> list[str]:
    """To show: a line for the week, and one for each night. In a shell they are comments."""
    nights = [f"#{day} {how}" for day, how in nights_told(week, record)]
    return [f"#capgame {title_of(bare(record.name))}: {came(record)}", *nights]


def nights_told(week: Week, record: WeekRecord) -> list[tuple[str, str]]:
    """Each night's day, and how it went."""
    return [
        (
            day_name(night.day)[:3],
            f"{mark_of(night)} {_bar(night)} {100 * night.served // night.offered}%"
            + f" {say('week.coffee')}" * (night.day == record.coffee),
        )
        for night in week.booked
    ]


def _bar(night: Booking) -> str:
    """A cell is lost for each twentieth of the night's requests."""
    gone = min(10, (20 * (night.offered - night.served) + night.offered // 2) // night.offered)
    return "█" * (10 - gone) + "░" * gone


def shared(week: Week, record: WeekRecord) -> str:
    return "\n".join((*lines(week, record), f"capgame replay {code_of(record)}"))

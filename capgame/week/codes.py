"""Share codes for weeks, and the summary lines that accompany them.

A code's claims are never trusted: the reader replays it. The lines show how each night went, but not what happened in
it, so that they spoil nothing.

A code from older rules may have another result today. It is then not verified, but it still opens with today's result.
"""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import dataclass, replace

from capgame.errors import BadInput, CapgameError, NotVerified, Problem, Undecided
from capgame.game.results.schema import RULES_VERSION
from capgame.i18n import languages, tr, using_language
from capgame.records.code_body import ByteReader, MalformedCode, deflate, inflate
from capgame.records.share_code import (
    WEEK_CODE_FORMAT,
    code_format,
    contains_code,
    decode_frame,
    encode_frame,
    find_codes,
)
from capgame.records.submissions.extraction import extract_recordings
from capgame.views.rival import describe_target
from capgame.views.share_code import PASTED_CODE_NAME, STATE_BY_EXIT_CODE, CodeView, code_verdict_view
from capgame.week.editions import EDITIONS, strip_edition
from capgame.week.lifecycle import NightResult, Week
from capgame.week.names import day_name, is_dated, this_week, week_title
from capgame.week.record import (
    LOST_MARK,
    SPLIT_BRAIN_MARK,
    WON_MARK,
    WeekRecord,
    count_open_nights,
    night_mark,
    parse_record,
    resume_week,
    serialize_record,
)
from capgame.week.rival import WeekStanding

_MAX_RECORD_BYTES = 40_000
# Text that most records contain, which makes codes shorter. It is part of the code format and must not change.
_ZLIB_DICTIONARY = (
    b'"tune orders.replication semi-sync"],"reconcile all lww"],"borrow"],"probe n"],"clock n"],"drain n"],"route eu n'
    b'"route us n"],"promote n"],[36000000,"repair n"]]],["pay",[["pending","lost","won",false,null,00000,"2027-0'
)


@dataclass(frozen=True, slots=True)
class ReplayedWeek:
    """A code's week as the current rules play it. `claimed` differs from `record` only if `rules` are older."""

    week: Week
    record: WeekRecord
    claimed: WeekRecord
    rules: int

    @property
    def is_verified(self) -> bool:
        return self.record == self.claimed

    @property
    def exit_code(self) -> int:
        return 0 if self.is_verified else Undecided.exit_code

    @property
    def notice(self) -> tuple[str, ...]:
        """Lines that give the claimed result and today's. A verified week has none."""
        if self.is_verified:
            return ()
        return (
            tr("week.code.older"),
            tr("week.code.claimed", rules=self.rules, came=describe_result(self.claimed)),
            tr("week.code.today", rules=RULES_VERSION, came=describe_result(self.record)),
            *describe_dropped_choices(self.claimed, self.record),
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class ReplayedWeekView(CodeView):
    week_name: str
    rival: WeekStanding


def encode_week(record: WeekRecord) -> str:
    """Return the share code of the record's finished nights."""
    # The coffee's night may be unfinished, or the week may end before it under the current rules.
    coffee = record.coffee if record.coffee in range(len(record.nights)) else None
    text = serialize_record(replace(record, tonight=None, until=0, coffee=coffee))
    return encode_frame(deflate(text.encode(), _ZLIB_DICTIONARY), RULES_VERSION, WEEK_CODE_FORMAT)


def is_week_code(code: str) -> bool:
    """Return whether the first code in the text is a week's, as opposed to a shift's."""
    return code_format(code) == WEEK_CODE_FORMAT


def replay_week_code(code: str, name: str = "code", before: str = "") -> ReplayedWeek:
    """Replay a code and check its claims. `before` is the text that preceded the code.

    Raises BadInput if it is not a week's code, NotVerified if a claim is false, and Undecided if it was recorded under
    newer rules or an unknown edition.
    """
    rules, content = decode_frame(code, name, WEEK_CODE_FORMAT)
    text = ""
    with suppress(MalformedCode):
        text = ByteReader(inflate(content, _ZLIB_DICTIONARY, _MAX_RECORD_BYTES)).remaining_text()
    claimed = parse_record(text)
    if claimed is None and re.match(r"\[\d+,", text) and text[1:].partition(",")[0] not in map(str, EDITIONS):
        raise Undecided(tr("week.code.edition"), of=name)
    if claimed is None or claimed.tonight is not None or (claimed.coffee or 0) > max(0, len(claimed.nights) - 1):
        raise BadInput(Problem(name, "", tr("week.code.none"), tr("week.code.ours")))
    if is_dated(claimed.name) and (
        strip_edition(claimed.name) > this_week() or len(claimed.nights) > count_open_nights(claimed)
    ):
        raise NotVerified(tr("week.code.early"), of=name)
    week, actual = resume_week(claimed)
    if actual != claimed and rules == RULES_VERSION:
        raise NotVerified(
            tr("week.code.differs", claims=describe_outcome(claimed), came=describe_outcome(actual)), of=name
        )
    # The lines of a week that has another result today can't be checked, and are never shown.
    if actual == claimed and not _share_lines_match(before, week, actual):
        raise NotVerified(tr("week.code.text", came=describe_outcome(actual)), of=name)
    return ReplayedWeek(week, actual, claimed, rules)


def _share_lines_match(before: str, week: Week, record: WeekRecord) -> bool:
    """Return whether the summary lines above a code match its week, in any language.

    Lines may be missing or have text appended.
    """
    heads = [match.start() for match in re.finditer(r"(?i)#\s*capgame", before)]
    text = before[heads[-1] :] if heads else before
    if contains_code(text):  # these lines belong to another code
        text = text[find_codes(text)[-1][0] :]
    expected: list[str] = []
    for language in languages():
        with using_language(language):
            expected += share_lines(week, record)
    claims = (line for line in text.split("#")[1:] if re.search(r"(?i)^\s*capgame|\d%", line))
    return all(any(_starts_like(claim, line) for line in expected) for claim in claims)


def _starts_like(claim: str, line: str) -> bool:
    """Compare two lines, ignoring a chat's wrapping and quoting and any loss of non-ASCII characters."""
    claim = claim.replace("夜", "晚")  # the first edition's lines used another word for "night"
    noise = r"[^%0-9a-z]" if claim.isascii() else rf"[^%\w{WON_MARK}{LOST_MARK}{SPLIT_BRAIN_MARK}█░]"
    return re.sub(noise, "", claim.lower()).startswith(re.sub(noise, "", line.lower()))


def describe_outcome(record: WeekRecord) -> str:
    """Return a phrase such as `won, 3,912 served`."""
    how = tr(f"week.outcome.{record.outcome}", count=len(record.nights))
    return tr("words.pause").join((how, tr("week.served", score=f"{record.score:,}"), *record.notes))


def describe_result(record: WeekRecord) -> str:
    """Return the outcome and each night's mark, since new rules may change nothing but a mark."""
    return f"{describe_outcome(record)} {record.marks}".rstrip()


def describe_dropped_choices(recorded: WeekRecord, replayed: WeekRecord) -> tuple[str, ...]:
    """Return a sentence on the recorded moves and morning choices that the replay could not make, if there are any."""
    count = recorded.choice_count - replayed.choice_count
    return (tr("week.dropped", count=count),) if count > 0 else ()


def share_lines(week: Week, record: WeekRecord) -> list[str]:
    """Return a line for the week and one per night. They start with `#`, so a shell ignores them when pasted."""
    nights = [f"#{day} {how}" for day, how in night_rows(week, record)]
    return [f"#capgame {week_title(strip_edition(record.name))}: {describe_outcome(record)}", *nights]


def night_rows(week: Week, record: WeekRecord) -> list[tuple[str, str]]:
    """Return (day name, result text) for each finished night."""
    return [
        (
            day_name(night.day)[:3],
            f"{night_mark(night)} {_served_bar(night)} {100 * night.served // night.offered}%"
            + f" {tr('week.coffee')}" * (night.day == record.coffee),
        )
        for night in week.results
    ]


def _served_bar(night: NightResult) -> str:
    """Return a ten-cell bar that loses one cell for each 5% of requests not served."""
    gone = min(10, (20 * (night.offered - night.served) + night.offered // 2) // night.offered)
    return "█" * (10 - gone) + "░" * gone


def share_text(week: Week, record: WeekRecord) -> str:
    return "\n".join((*share_lines(week, record), f"capgame replay {encode_week(record)}"))


def verify_pasted_week(text: str) -> CodeView:
    """Verify the first week code in the text. The view is a `ReplayedWeekView` if the week can be taken on."""
    begin, code = find_codes(text)[0]
    try:
        replayed = replay_week_code(code, PASTED_CODE_NAME, text[:begin])
    except CapgameError as error:
        return code_verdict_view(error.exit_code, None, error.beside(PASTED_CODE_NAME))
    player = extract_recordings(text[: begin + len(code)], PASTED_CODE_NAME)[0].player
    week, record = replayed.week, replayed.record
    return ReplayedWeekView(
        tr("week.pasted"),
        STATE_BY_EXIT_CODE[replayed.exit_code],
        replayed.notice or (tr("shared.verified"),),
        ((tr("week.key.week"), record.name), *night_rows(week, record)),
        target=describe_target(describe_outcome(record), player),
        week_name=record.name,
        rival=WeekStanding.of(player, week),
    )

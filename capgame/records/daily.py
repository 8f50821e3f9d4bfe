"""The daily shift: one level and seed for all players, derived from the date.

1. The date is in UTC, so it is the same everywhere. Nothing depends on the network or on the player.
2. A date draws from the rotation in force on that date, which pins each level's edition. A release that changes levels
   adds a rotation with a later start and leaves the existing ones unchanged.
3. Every level of a rotation appears once before any appears again.
4. Results are stored by date and do not count towards the campaign.
"""

from __future__ import annotations

import hashlib
from datetime import UTC, date, datetime, timedelta
from typing import Any, NamedTuple

from capgame.errors import BadInput, Problem
from capgame.game.results.schema import RunResult
from capgame.i18n import join_names, tr
from capgame.levels.catalogue import find_edition
from capgame.levels.level import Level
from capgame.records.progress import Progress
from capgame.values.seed import pronounceable_seed
from capgame.values.wire import wire, wire_dict, wire_fields

DAILY_RESULTS_KEY = "tonight"


class DailyRotation(NamedTuple):
    """The (level id, edition hash) pairs that dates from `since` on draw from."""

    since: date
    levels: tuple[tuple[str, str], ...]

    def revised(self, since: date, editions: dict[str, str]) -> DailyRotation:
        """Return a rotation with the same levels from a later date, with some hashes replaced from `editions`."""
        return DailyRotation(since, tuple((level, editions.get(level, edition)) for level, edition in self.levels))


ROTATIONS: tuple[DailyRotation, ...] = (
    DailyRotation(
        date(2026, 12, 1),
        (
            ("first-cut", "03a82c2ada17e0a3"), ("two-rooms", "2557295be05aac7f"),
            ("the-last-two-seconds", "4a4b9d1401e7161c"), ("43-seconds", "1d388428c778a947"),
            ("shoot-the-other-node", "abb3d8ac01db8a3d"), ("odd-one-out", "24377b796bc3664c"),
            ("speed-of-light", "bf7eec3fd6a4e422"), ("the-king-who-did-not-know", "ae1a37271f545130"),
            ("chain-gang", "8bc62179255716fe"), ("r-plus-w", "e4dfddfdc80c9ddc"),
            ("the-cart-that-came-back", "e8ed04081ec6d654"), ("somebody-elses-disk", "7b567344277dd71e"),
            ("ten-million-likes", "6eda19ad6ffae208"), ("unfriend-then-post", "191772da2ece61a9"),
            ("the-last-seat", "6ae7fd8b395b9117"), ("stand-in", "0260d0e8344b7279"),
            ("the-undead-leader", "0c11c3320d5b21fa"), ("tomorrows-writes", "9ffff46d38ce9e18"),
            ("one-bad-port", "26b6b48791a02cfc"), ("your-monitor-is-lying", "3355e4e75128f494"),
            ("stampede", "f8b3744076b43897"), ("the-leap", "e14820dc0d3193dd"), ("the-long-night", "94562a7ff7a54347"),
        ),
    ),
    DailyRotation(
        date(2027, 2, 8),  # after three cycles of the first; these editions draw a cause each night
        (
            ("first-cut", "f5dcde007c517ef8"), ("two-rooms", "548a00d30036eb2d"),
            ("the-last-two-seconds", "354d721868e316ad"), ("43-seconds", "1d388428c778a947"),
            ("shoot-the-other-node", "abb3d8ac01db8a3d"), ("odd-one-out", "f74dcfe0054347a8"),
            ("speed-of-light", "476de56d1649b18f"), ("the-king-who-did-not-know", "a4d6a45ee6a2cbde"),
            ("chain-gang", "4c428f83e3c9fe62"), ("r-plus-w", "f53db9d714449452"),
            ("the-cart-that-came-back", "e316e173da269fac"), ("somebody-elses-disk", "68fd51fe988c208d"),
            ("ten-million-likes", "12756e4ed83ce88d"), ("unfriend-then-post", "b4116d9599037f34"),
            ("the-last-seat", "06b25c420288b538"), ("stand-in", "e5fecee5eb2551eb"),
            ("the-undead-leader", "f241632c15e823db"), ("tomorrows-writes", "27875095b7eddb0d"),
            ("one-bad-port", "e060a6dc0422ed4e"), ("your-monitor-is-lying", "a567a279b8b2c0cb"),
            ("stampede", "f208480ccf27f25e"), ("the-leap", "f72a1b400fc1df8a"), ("the-long-night", "06b996ff8344ce18"),
        ),
    ),
)  # fmt: skip
REVISIONS = {  # later rotations: the same levels, some in a new edition
    date(2027, 3, 3): {  # after one cycle of the second
        "speed-of-light": "7d916899464b0182",
        "the-cart-that-came-back": "24deef7dfcb925b7",
        "somebody-elses-disk": "4d4d42f1c5046439",
        "unfriend-then-post": "d6547cbf0624f2e5",
        "the-undead-leader": "832662ed7d8c0896",
        "tomorrows-writes": "357e8db872a2e323",
        "one-bad-port": "1777d182e4013237",
        "stampede": "3ee0a570a0aba9db",
    },
    date(2027, 3, 26): {  # after one cycle of the third
        "unfriend-then-post": "1442b2d494a8ada4",
        "stand-in": "f46880255a57ed7f",
        "stampede": "73a29dda71ecf846",
    },
    date(2027, 4, 18): {  # after one cycle of the fourth
        "speed-of-light": "dffa1b529f5f8116",
        "the-cart-that-came-back": "16443063f8270eb2",
        "tomorrows-writes": "2ecf8fc8aa0b0892",
        "stampede": "dde57d273fbf664d",
    },
    date(2027, 5, 11): {  # after one cycle of the fifth
        "unfriend-then-post": "f8f3d73f4a71b45b",
        "the-leap": "58d49998379a9751",
    },
    date(2027, 6, 3): {  # after one cycle of the sixth
        "r-plus-w": "3a5b029409b7f895",
        "unfriend-then-post": "02ad405fbb9617ef",
    },
}
for since, editions in REVISIONS.items():
    ROTATIONS += (ROTATIONS[-1].revised(since, editions),)
FORECAST_LEVELS = (
    ("rain-or-shine", "c2bd0d82e16c6ab5"),
    ("skeleton-crew", "a04b8502dfa59ca6"),
    ("any-port", "fc31982f2c5c25cc"),
)
ROTATIONS += (
    DailyRotation(date(2027, 6, 26), (*ROTATIONS[-1].levels, *FORECAST_LEVELS)),
)  # after one cycle of the last
FIRST_DATE = ROTATIONS[0].since


class DailyShift(NamedTuple):
    """The level id, edition hash and seed for a date."""

    day: date
    level: str
    edition: str
    seed: str


@wire("Kept", "stars score moves tries")
class DailyBest(NamedTuple):
    """The player's best result for a date, and the number of tries."""

    stars: int
    score: int
    moves: int
    tries: int


def today() -> date:
    """Return today's UTC date, or `FIRST_DATE` if the machine's clock is earlier than that."""
    return max(FIRST_DATE, datetime.now(UTC).date())


def shift_for_date(day: date) -> DailyShift:
    rotation = next(candidate for candidate in reversed(ROTATIONS) if candidate.since <= day)
    cycle, index = divmod((day - rotation.since).days, len(rotation.levels))
    order = sorted(rotation.levels, key=lambda entry: _hash_to_int(f"{rotation.since} {cycle} {entry[0]}"))
    return DailyShift(day, *order[index], pronounceable_seed(_hash_to_int(str(day))))


def _hash_to_int(text: str) -> int:
    return int.from_bytes(hashlib.sha256(text.encode()).digest()[:8])


def parse_shift_date(text: str | None) -> date:
    """Parse an ISO date; None means today. Raises BadInput for a date before the first shift or in the future."""
    now = today()
    if text is None:
        return now
    try:
        day = date.fromisoformat(text.strip())
    except ValueError:
        day = None
    if day is None or not FIRST_DATE <= day <= now:
        expected = tr("records.a-date", first=FIRST_DATE, now=now)
        raise BadInput(Problem("--date", text, expected, tr("records.date-advice", now=now)))
    return day


def recent_dates(count: int, until: date) -> tuple[date, ...]:
    """Return up to `count` dates that have a shift, from `until` backwards."""
    days = (until - timedelta(days=back) for back in range(count))
    return tuple(day for day in days if day >= FIRST_DATE)


def load_daily_level(drawn: DailyShift) -> Level:
    """Load the edition of the level that the date pins."""
    level = find_edition(drawn.level, drawn.edition)
    assert level is not None, f"levels/earlier/{drawn.level}.{drawn.edition}.level is missing"
    return level


def record_daily_result(progress: Progress, day: date, result: RunResult) -> None:
    """Count a try at a date's shift, keeping the best result."""
    previous = daily_best(progress, day)
    best = DailyBest(result.stars, result.score, len(result.moves_done), 1 + (previous.tries if previous else 0))
    if previous is not None and previous.score > best.score:
        best = previous._replace(tries=best.tries)
    progress.choose(**{DAILY_RESULTS_KEY: {str(day): wire_dict(best)}})


def daily_best(progress: Progress, day: date) -> DailyBest | None:
    """Return the best result for a date, or None if there is no valid one."""
    values: list[Any] = [
        progress.table(DAILY_RESULTS_KEY, str(day)).get(name) for name in wire_fields(DailyBest).values()
    ]
    return DailyBest(*values) if all(type(value) is int and value >= 0 for value in values) else None


def format_daily_share(day: date, best: DailyBest) -> str:
    """Return a line to share. It has no spoilers, and a shell treats it as a comment."""
    from capgame.records.share_text import format_stars

    tries = tr("records.tries", count=best.tries)
    moves = tr("soak.moves", count=best.moves) if best.moves else tr("records.no-moves")
    score = tr("pages.of-1000", score=best.score)
    return f"#capgame tonight --date {day}: {format_stars(best.stars)} {join_names([score, moves, tries], '')}"

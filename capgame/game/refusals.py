"""Why operations were not served: many of them, told as a few causes.

Rules:
1. Operations of one cause share their group, their fate, the reason that was given, and who could have served them.
2. The largest cause comes first; equal ones by their name.
3. A sentence has a subject and a number, says what was seen, and scolds nobody.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from enum import Enum

from capgame.game.ceilings import Ceiling
from capgame.history.operation import FAIL, OK, Operation
from capgame.words import listed, reason, say

# ── What became of an offered operation, in the four words that a result counts.
#
# Rules:
# 1. Every offered operation has exactly one fate, so offered = in time + late + refused + unanswered.
# 2. Only `in time` is served; the other three weigh alike.
# 3. `refused` means that somebody said no, and why. A read whose client gave up completes `fail` and a write `info`,
#    but nobody answered either of them: both are `unanswered`.


class Fate(Enum):
    """How an operation was served, or was not."""

    IN_TIME = "in time"
    LATE = "late"
    REFUSED = "refused"
    UNANSWERED = "unanswered"


# As in `history/operation.py`.
IN_TIME, LATE, REFUSED, UNANSWERED = Fate.IN_TIME, Fate.LATE, Fate.REFUSED, Fate.UNANSWERED


def fate(op: Operation) -> Fate:
    """The fate of an operation as far as its client knows now; without a completion it is unanswered."""
    if op.completion is OK:
        return IN_TIME if op.in_time else LATE
    return REFUSED if op.completion is FAIL and op.why else UNANSWERED


# ── refusals

Plural = Callable[[str], str]
Key = tuple[str, Fate, str, Ceiling]


@dataclass(frozen=True, slots=True)
class Cause:
    """One line of NOT ANSWERED in the postmortem. Instants are those of first sends, in microseconds."""

    cause: str  # an id, with a reason as histories have it: "refused: no leader", "late", "unanswered"
    group: str
    count: int
    first_us: int
    last_us: int
    ceiling: Ceiling
    sentence: str

    @property
    def fate(self) -> Fate:
        return Fate(self.cause.partition(":")[0])


def causes(
    operations: Iterable[Operation], ceilings: Iterable[Ceiling], plural: Plural = "{}s".format
) -> tuple[Cause, ...]:
    """Group what was not served in time; `ceilings` tells for each operation in turn who could have, and `plural` what
    many of one operation are called."""
    groups: dict[Key, list[Operation]] = {}
    for op, ceiling in zip(operations, ceilings, strict=True):
        became = fate(op)
        if became is not IN_TIME:
            why = "" if became is Fate.LATE else op.why
            groups.setdefault((op.group, became, why, ceiling), []).append(op)
    found = (_cause(key, ops, plural) for key, ops in groups.items())
    return tuple(sorted(found, key=lambda cause: (-cause.count, cause.cause, cause.group, cause.first_us)))


def _cause(key: Key, ops: list[Operation], plural: Plural) -> Cause:
    group, became, why, ceiling = key
    return Cause(
        cause=f"{became.value}: {why}" if why else became.value,
        group=group,
        count=len(ops),
        first_us=min(op.at for op in ops),
        last_us=max(op.at for op in ops),
        ceiling=ceiling,
        sentence=_late(ops, plural) if became is Fate.LATE else told(became, why, _subject(ops, plural), ops),
    )


def told(became: Fate, why: str, subject: str, ops: Sequence[Operation]) -> str:
    """What became of operations that were not answered, in one sentence about `subject`."""
    lacking, why = why.startswith("no "), reason(why)
    match became:
        case Fate.REFUSED | Fate.UNANSWERED if lacking:
            return say(
                "refusals.had", subject=subject, why=why
            )  # "writes had no primary in reach", but "writes were refused: n1 is fenced"
        case Fate.REFUSED:
            return say("refusals.refused", subject=subject, why=why)
        case _ if why:
            return say("refusals.unanswered-why", subject=subject, why=why)
        case _:
            return say("refusals.unanswered", subject=subject, nodes=_whom(ops))


def _late(ops: Sequence[Operation], plural: Plural) -> str:
    took, promised, alike = lateness(ops)
    if len(ops) == 1:
        return say("refusals.late-once", took=took, promised=promised)
    whose = say("refusals.answers") if len(alike) == len(ops) else _subject(alike, plural)
    return say("refusals.late", subject=whose, took=took, promised=promised)


def lateness(ops: Sequence[Operation]) -> tuple[int, int, Sequence[Operation]]:
    """How long half of them took at least, and what was promised, in milliseconds; of those to whom most was promised
    alike, for reads and writes may have deadlines of their own."""
    deadline_us = Counter(op.deadline_us for op in ops).most_common(1)[0][0]
    alike = [op for op in ops if op.deadline_us == deadline_us]
    took = sorted(op.ended - op.at for op in alike if op.ended is not None)
    return took[len(took) // 2] // 1000, deadline_us // 1000, alike


def _subject(ops: Sequence[Operation], plural: Plural) -> str:
    """What was asked: "writes", "reads and writes", "balances, deposits and withdrawals"."""
    return listed([plural(f) for f in sorted({op.f for op in ops})])


def _whom(ops: Sequence[Operation]) -> str:
    """Who was asked last: "n3", "n1 and n2", or the replicas when there are many."""
    asked = sorted({op.asked for op in ops if op.asked is not None})
    return listed(asked) if 0 < len(asked) < 3 else say("refusals.any-replica")

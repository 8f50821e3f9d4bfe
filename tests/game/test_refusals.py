"""Unserved operations, grouped by cause."""

from __future__ import annotations

import pytest

from capgame.checkers.history.operation import Completion, Operation
from capgame.game.scoring.bounds import AvailabilityBound
from capgame.game.scoring.refusals import RefusalCause, ResponseStatus, group_refusals
from capgame.game.scoring.windows import GroupWindow, WindowEntry
from capgame.i18n import join_names, tr, tr_reason, tr_term
from capgame.sim.workloads import WORKLOADS

MS = 1_000
S = 1_000_000


def plurals(*names: str) -> str:
    return join_names([tr_term(name) for name in names])


def op(
    number: int,
    at: int,
    completion: Completion | None,
    took: int = 5 * MS,
    f: str = "read",
    group: str = "west",
    why: str = "",
    asked: str = "n1",
) -> Operation:
    ended = None if completion is None else at + took
    return Operation(
        number, number, group, f, "k0", None, at, 2 * number, 400 * MS, completion, ended, None, None, asked, why
    )


def test_unserved_operations_are_grouped_by_reason_group_and_bound() -> None:
    """Three similar refusals, one that no system could have served, and one late answer. Served operations
    are omitted.
    """
    ops = [
        op(1, 20 * S, Completion.FAIL, f="write", why="no lock in time"),
        op(2, 21 * S, Completion.OK),
        op(3, 23 * S, Completion.FAIL, f="write", why="no lock in time"),
        op(4, 22 * S, Completion.FAIL, why="no lock in time"),
        op(5, 60 * S, Completion.FAIL, why="no lock in time"),
        op(6, 26 * S, Completion.OK, took=812 * MS, group="east"),
    ]
    classes = [AvailabilityBound.MAJORITY] * 4 + [AvailabilityBound.NOBODY, AvailabilityBound.ONE_HISTORY]
    assert group_refusals(ops, classes) == (
        RefusalCause(
            "refused: no lock in time",
            "west",
            3,
            20 * S,
            23 * S,
            AvailabilityBound.MAJORITY,
            tr("refusals.had", subject="reads and writes", why=tr_reason("no lock in time")),
            per_second=(1, 0, 1, 1),
        ),
        RefusalCause(
            "late",
            "east",
            1,
            26 * S,
            26 * S,
            AvailabilityBound.ONE_HISTORY,
            tr("refusals.late-once", took=812, promised=400),
            per_second=(1,),
        ),
        RefusalCause(
            "refused: no lock in time",
            "west",
            1,
            60 * S,
            60 * S,
            AvailabilityBound.NOBODY,
            tr("refusals.had", subject="reads", why=tr_reason("no lock in time")),
            per_second=(1,),
        ),
    )


def test_late_operations_are_compared_with_their_own_deadline() -> None:
    """Reads and writes may have different deadlines, so a median over both would be meaningless."""
    reads = [op(number, 0, Completion.OK, took=500 * MS) for number in range(3)]
    writes = [op(9, 0, Completion.OK, took=2_000 * MS, f="write")]
    writes[0].deadline_us = 1_000 * MS
    (cause,) = group_refusals([*reads, *writes], [AvailabilityBound.MAJORITY] * 4)
    assert cause.sentence == tr("refusals.late", subject="reads", took=500, promised=400)


def test_unanswered_cause_names_the_nodes_asked() -> None:
    silent = [op(1, 0, Completion.INFO, f="write"), op(2, 1, Completion.FAIL), op(3, 2, None, asked="n2")]
    (cause,) = group_refusals(silent, [AvailabilityBound.MAJORITY] * 3)
    assert (cause.cause, cause.count) == ("unanswered", 3)
    assert cause.sentence == tr("refusals.unanswered", subject="reads and writes", nodes="n1 or n2")
    many = [op(number, number, None, asked=f"n{number}") for number in range(1, 4)]
    assert group_refusals(many, [AvailabilityBound.MAJORITY] * 3)[0].sentence == tr(
        "refusals.unanswered", subject="reads", nodes=tr("refusals.any-replica")
    )


def test_indeterminate_operation_gives_its_reason() -> None:
    (cause,) = group_refusals(
        [op(1, 0, Completion.INFO, f="write", why="n2 has not answered in time")], [AvailabilityBound.MAJORITY]
    )
    assert (cause.cause, cause.sentence) == (
        "unanswered: n2 has not answered in time",
        tr("refusals.unanswered-why", subject="writes", why=tr_reason("n2 has not answered in time")),
    )


def test_other_refusal_reason_is_quoted() -> None:
    (cause,) = group_refusals([op(1, 0, Completion.FAIL, f="write", why="n1 is fenced")], [AvailabilityBound.MAJORITY])
    assert cause.sentence == tr("refusals.refused", subject="writes", why="n1 is fenced")


def test_causes_are_sorted_by_count_then_by_name() -> None:
    ops = [
        op(1, 0, Completion.FAIL, why="b"),
        op(2, 1, Completion.FAIL, why="a", group="west"),
        op(3, 2, Completion.FAIL, why="a", group="east"),
        op(4, 3, Completion.INFO),
        op(5, 4, Completion.INFO),
    ]
    found = [(cause.cause, cause.group, cause.count) for cause in group_refusals(ops, [AvailabilityBound.MAJORITY] * 5)]
    assert found == [
        ("unanswered", "west", 2),
        ("refused: a", "east", 1),
        ("refused: a", "west", 1),
        ("refused: b", "west", 1),
    ]


@pytest.mark.parametrize(
    ("workload", "asked", "subject"),
    [
        ("register", ("read", "write", "cas"), plurals("reads", "writes", "conditional writes")),
        ("bank", ("withdraw", "deposit"), plurals("deposits", "withdrawals")),
        ("bank", ("balance", "transfer"), plurals("balances", "transfers")),
        ("tickets", ("reserve", "cancel", "list"), plurals("cancellations", "listings", "reservations")),
        ("cart", ("view", "add", "remove"), plurals("adds", "removals", "views")),
        ("counter", ("add", "read"), plurals("adds", "reads")),
        ("feed", ("post", "set-acl"), plurals("posts", "list changes")),
        ("lock", ("work",), plurals("jobs")),
    ],
)
def test_every_workload_has_plural_nouns_for_its_operations(
    workload: str, asked: tuple[str, ...], subject: str
) -> None:
    refused = [op(number, 0, Completion.FAIL, f=f, why="n1 is fenced") for number, f in enumerate(asked, 1)]
    (cause,) = group_refusals(refused, [AvailabilityBound.MAJORITY] * len(refused), WORKLOADS[workload].plural)
    assert cause.sentence == tr("refusals.refused", subject=subject, why="n1 is fenced")
    assert set(WORKLOADS[workload].nouns) <= set(WORKLOADS[workload].operations)


def test_stale_token_refusals_are_counted_as_one_reason():
    window = GroupWindow()
    stale = [f"r1 has seen token 30, and refuses token {token}" for token in range(3)]
    for why in ("n1 hears no leader", "n1 hears no leader", *stale):
        window.count(WindowEntry(ResponseStatus.REFUSED, why=why))
    assert window.why == stale[-1]

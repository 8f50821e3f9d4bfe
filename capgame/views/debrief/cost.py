"""Describes what a run cost, first as harm to customers and then in points."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.checkers.anomaly import AnomalyKind
from capgame.game.headless import HeadlessRun
from capgame.game.service import Service
from capgame.i18n import join_names, join_sentences, punctuate, region_name, tr
from capgame.views.analysis.claims import Statement, UnservedTotal, join_statements
from capgame.views.analysis.impacts import Impact, count_claim
from capgame.views.debrief.ending import format_score
from capgame.views.shift.workload_state import describe_stranded_stock
from capgame.views.wording.correctness import describe_free_harm

MAX_ANOMALY_KINDS_NAMED = 3
NEGLIGIBLE_ONE_IN = 20  # impacts below 1/20 of the total are not mentioned


def describe_cost(run: HeadlessRun, impacts: Sequence[Impact]) -> Statement:
    """Return the summary's cost line. `impacts` are the run's `ranked_impacts`."""
    total_share = sum(impact.share for impact in impacts)
    notable = [*impacts[:1], *(impact for impact in impacts[1:] if NEGLIGIBLE_ONE_IN * impact.share >= total_share)]
    harms = [_describe_impact(run, impact) for impact in notable[:MAX_ANOMALY_KINDS_NAMED] if impact.is_wrong_answer]
    # All groups share one sentence, because a group that was left out would seem unaffected.
    unserved = [impact for impact in notable if not impact.is_wrong_answer]
    if unserved:
        harms.insert(0 if notable[0] is unserved[0] else len(harms), _describe_unserved_groups(run, unserved))
    return join_statements(
        join_statements(*harms) or tr("summary.no-cost"),
        describe_cost_notes(run, notable),
        tr("summary.makes", worth=format_score(run.result)),
    )


def describe_cost_notes(run: HeadlessRun, impacts: Sequence[Impact]) -> str:
    """Return the part of the cost line that the counts and the score don't show."""
    unserved = [impact for impact in impacts if not impact.is_wrong_answer]
    return join_statements(
        punctuate("{}.", stranded) if unserved and (stranded := describe_stranded_stock(run.judged)) else "",
        _describe_weights(run, unserved),
        describe_free_harm(run.service.level, run.result),
    )


def _describe_impact(run: HeadlessRun, impact: Impact) -> Statement:
    description = impact.description_with_share if run.result.won else impact.description
    counted = Statement(punctuate("{}.", description), count_claim(run, impact))
    return join_statements(counted, _describe_final_seats(run.service) if impact.kind == AnomalyKind.OVERSOLD else "")


def _describe_final_seats(service: Service) -> str:
    """Cancellations can make room again, so the sales beyond the seats do not say who is left without one."""
    bookings = service.judge.ledger.bookings.values()
    if not bookings:
        return ""
    if seatless := sum(len(booking.unseated) for booking in bookings):
        return tr("summary.seatless", count=seatless)
    held, seats = sum(booking.sold for booking in bookings), sum(booking.seats for booking in bookings)
    return tr("summary.seats-held", held=held, seats=seats)


def _describe_unserved_groups(run: HeadlessRun, unserved: Sequence[Impact]) -> Statement:
    """Describe several groups at once: "626 requests from a and 129 from b weren't served on time"."""
    if len(unserved) == 1:
        return _describe_impact(run, unserved[0])
    unserved = sorted(unserved, key=lambda impact: -impact.count)
    first, *rest = claims = [UnservedTotal(run.service.name, impact.kind, impact.count) for impact in unserved]
    others = [tr("summary.of-next-group", count=claim.count, group=region_name(claim.group)) for claim in rest]
    whose = join_names([tr("summary.of-group", count=first.count, group=region_name(first.group)), *others])
    return Statement(punctuate("{}.", tr("summary.groups-unserved", whose=whose)), *claims)


def _describe_weights(run: HeadlessRun, unserved: Sequence[Impact]) -> str:
    """Mention the weight of each unserved operation type whose weight is not 1."""
    service = run.service
    missed = {op.f for impact in unserved for op in impact.operations}
    weights = [(service.workload.plural(f), weight) for f, weight in service.level.score.weights if f in missed]
    return join_sentences(*(tr("summary.weight", what=what, weight=weight) for what, weight in weights))

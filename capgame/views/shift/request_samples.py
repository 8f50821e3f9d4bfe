"""Each region's present answer time, and the real request that stands for its customers on the map.

Both come from the requests of the two seconds up to the last whole second, so they stay on screen long enough to be
read. While trouble is beginning or ending, they come from the two seconds up to now.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from itertools import takewhile
from typing import NamedTuple

from capgame.checkers.history.operation import OK, Operation
from capgame.game.scoring.meters import GROUP_WINDOW_US
from capgame.game.scoring.refusals import ResponseStatus, response_status
from capgame.game.session import Session
from capgame.values.units import SECOND_US
from capgame.views.request_path import Outcome
from capgame.views.shift.view import GroupView

SUFFERING_SHARE = 0.1  # of a region's requests
SIMILAR_TIME_SHARE = 0.2  # two times that are closer than this would look like one figure that is given wrongly
OUTCOME_BY_STATUS = {
    ResponseStatus.IN_TIME: Outcome.SERVED,
    ResponseStatus.LATE: Outcome.LATE,
    ResponseStatus.REFUSED: Outcome.REFUSED,
    ResponseStatus.UNANSWERED: Outcome.UNANSWERED,
}


class DecidedRequest(NamedTuple):
    """A request that has ended, or that is past its deadline."""

    time_us: int  # so far, if it is still open
    outcome: Outcome
    operation: Operation
    is_answered: bool


class RequestSample(NamedTuple):
    answer_us: int | None  # the median; None if no request was answered
    typical: DecidedRequest
    failed_share: float


def sample_requests(
    session: Session, groups: Mapping[str, GroupView], *, shows_wrong: bool
) -> dict[str, RequestSample]:
    """Return the sample of each group that is in sight and has recent requests."""
    now = session.now
    steady = _samples_at(session, now - now % SECOND_US, shows_wrong=shows_wrong)
    latest = None
    samples = {}
    for name, group in groups.items():
        sample = steady.get(name)
        if _is_outdated(sample, group):
            latest = latest or _samples_at(session, now, shows_wrong=shows_wrong)
            sample = latest.get(name)
        if sample is not None and not group.out_of_sight:
            samples[name] = sample
    return samples


def _is_outdated(sample: RequestSample | None, group: GroupView) -> bool:
    """Return whether a sample would contradict the group's present outcomes."""
    failed = group.late + group.not_answered + group.wrong
    if sample is None:
        return group.ok + failed > 0
    if sample.typical.outcome is Outcome.SERVED:
        return failed > 2 * SUFFERING_SHARE * (group.ok + failed)
    return not failed


def _samples_at(session: Session, at: int, *, shows_wrong: bool) -> dict[str, RequestSample]:
    service = session.service
    since = at - GROUP_WINDOW_US
    oldest = max(since - max(service.level.timeout_us.values()), session.night_began_us)
    requests = defaultdict(list)
    for op in takewhile(lambda op: op.at >= oldest, reversed(service.judge.history.operations)):
        if op.part_of or op.id in service.judge.ticket_refunds:
            continue
        if op.ended is None or op.ended > at:
            if op.at + op.deadline_us < at:
                requests[op.group].append(DecidedRequest(at - op.at, Outcome.UNANSWERED, op, is_answered=False))
        elif op.ended > since:
            outcome = OUTCOME_BY_STATUS[response_status(op)]
            if outcome is Outcome.SERVED and shows_wrong and service.judge.meters.is_charged(op):
                outcome = Outcome.WRONG
            requests[op.group].append(DecidedRequest(op.ended - op.at, outcome, op, op.completion is OK))
    return {group: choose_sample(decided) for group, decided in requests.items()}


def choose_sample(requests: Sequence[DecidedRequest]) -> RequestSample:
    """Choose the median request of the commonest failure or, if few fail, of the kind that is nearest its deadline."""
    failed = [request for request in requests if request.outcome is not Outcome.SERVED]
    failed_share = len(failed) / len(requests)
    kinds = defaultdict(list)
    if failed_share >= SUFFERING_SHARE:
        for request in _of_commonest_outcome(failed):
            kinds[request.operation.f].append(request)
        typical = _median(max(kinds.values(), key=len))
    else:
        for request in requests:
            if request.outcome is Outcome.SERVED:
                kinds[request.operation.f].append(request)
        typical = max(map(_median, kinds.values()), key=lambda request: request.time_us / request.operation.deadline_us)
    answered = [request for request in requests if request.is_answered]
    if not answered:
        return RequestSample(None, typical, failed_share)
    median = _median(answered)
    is_similar = abs(median.time_us - typical.time_us) <= SIMILAR_TIME_SHARE * typical.time_us
    if is_similar and median.outcome is typical.outcome:
        typical = median
    return RequestSample(median.time_us, typical, failed_share)


def _of_commonest_outcome(failed: Sequence[DecidedRequest]) -> list[DecidedRequest]:
    """Leave out the open requests unless they are the majority: an overdue one may yet be answered or refused."""
    ended = [request for request in failed if request.operation.ended == request.operation.at + request.time_us]
    outcomes = defaultdict(list)
    for request in ended if 2 * len(ended) >= len(failed) else failed:
        outcomes[request.outcome].append(request)
    return max(outcomes.values(), key=len)


def _median(requests: Sequence[DecidedRequest]) -> DecidedRequest:
    """Return the request in the middle by time, or the faster of the middle two."""
    return sorted(requests, key=lambda request: request.time_us)[(len(requests) - 1) // 2]

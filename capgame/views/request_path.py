"""The path of one recent request as a screen or a report shows it: rows with places, times and words."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from itertools import accumulate, pairwise
from typing import NamedTuple

from capgame.i18n import tr, tr_reason, tr_term
from capgame.values.legs import CUSTOMER, Leg, LegKind
from capgame.values.sequential import READ, READ_OPERATIONS
from capgame.values.units import MILLISECOND_US, format_bare_ms, format_ms
from capgame.views.wording.operation_labels import operation_verb

NEAR_PERCENT = 90  # regions with this share of the worst figure count as equal, so that jitter doesn't decide
SHORT_TRIP_PERCENT = 5  # of the whole time; a shorter trip to the first node needs no row of its own
FAILURE_KINDS = (LegKind.SILENCE, LegKind.REFUSAL)

type LegRun = tuple[Leg, ...]  # legs that one phrase describes


class Outcome(StrEnum):
    SERVED = "served"
    LATE = "late"
    REFUSED = "refused"
    UNANSWERED = "unanswered"
    WRONG = "wrong"


class PathStop(NamedTuple):
    name: str  # a node, or `CUSTOMER`
    region: str


class PathRow(NamedTuple):
    """One or more legs. The times of all rows add up to the request's time in whole milliseconds."""

    stops: tuple[PathStop, ...]  # in the order of travel; a single one if the time was spent in one place
    time_ms: int
    labels: tuple[str, ...]  # longest first: "100 ms for 3 of 5: n2 n3 n4"
    is_broken: bool = False  # nothing came back from the last stop


class _Part(NamedTuple):
    """A run of legs with its rounded time."""

    run: LegRun
    time_ms: int

    @property
    def is_failure(self) -> bool:
        return self.run[-1].kind in FAILURE_KINDS


@dataclass(frozen=True, slots=True)
class PathView:
    """A real request that is typical of its region now or, if the region suffers, of those that suffer."""

    region: str
    operation: str  # "write"
    outcome: Outcome
    total_us: int
    deadline_us: int
    legs: tuple[Leg, ...]  # their times add up to `total_us`; none if the request was never sent
    node_regions: Mapping[str, str]
    leaders: Mapping[str, str]  # the role of each node that leads: "leader", "primary"
    error: str = ""  # as the customer received it, if the player may know it
    failures_per_second: float = 0  # the region's requests that are not served; 0 unless it suffers

    @property
    def request_labels(self) -> tuple[str, ...]:
        """Wordings of the kind of request, longest first."""
        operation = operation_verb(READ if self.operation in READ_OPERATIONS else self.operation)  # not "one list"
        if self.outcome is Outcome.LATE:  # the region's median may be in time, and would seem to disagree
            return tr("path.late-request", operation=operation), operation
        return tr("path.request", operation=operation), operation

    @property
    def total_label(self) -> str:
        return f"= {format_ms(self.total_us)}"

    @property
    def verdict_labels(self) -> tuple[str, ...]:
        """Wordings of the outcome and the deadline, longest first."""
        outcome = tr(f"path.outcome-{self.outcome}")
        if self.outcome is Outcome.REFUSED and self.legs and self.legs[-1].kind is LegKind.SILENCE:
            return (tr("path.gave-up"),)
        if self.outcome in (Outcome.REFUSED, Outcome.WRONG):
            return (outcome,)
        limit = tr("path.limit", time=format_ms(self.deadline_us))
        brief = tr("path.limit", time=format_bare_ms(self.deadline_us))
        return tr("path.verdict", outcome=outcome, limit=limit), limit, brief

    def rows(self, most: int) -> list[PathRow]:
        """Return the legs in at most this many rows."""
        if not self.legs:
            return [PathRow((self._stop(CUSTOMER),), 0, _unsent_labels(self.error))]
        runs = _join_legs(self.legs, most)
        ends_ms = [_to_ms(end_us) for end_us in accumulate(map(_run_us, runs))]
        times_ms = [end - start for start, end in pairwise([0, *ends_ms])]
        rows = [[_Part(run, time_ms)] for run, time_ms in zip(runs, times_ms, strict=True)]
        while len(rows) > most:
            first = min(range(len(rows) - 1), key=lambda index: _sum_ms(rows[index] + rows[index + 1]))
            rows[first : first + 2] = [rows[first] + rows[first + 1]]
        return [self._row(parts) for parts in rows]

    def _row(self, parts: Sequence[_Part]) -> PathRow:
        """Return a row that is drawn as its main part. Where there is little room, only that part is put in words."""
        main = max(parts, key=lambda part: (part.is_failure, self._crosses_regions(part.run), part.time_ms))
        phrases = [self._phrases(part.run, part.time_ms) for part in parts if part.time_ms or part is main]
        labels = [" + ".join(wordings[0] for wordings in phrases), " + ".join(wordings[-1] for wordings in phrases)]
        other_ms = _sum_ms(parts) - main.time_ms
        remainder = f" + {_format(other_ms)}" if other_ms else ""
        labels += [wording + remainder for wording in self._phrases(main.run, main.time_ms)]
        if _sum_ms(parts):
            labels.append(_format(_sum_ms(parts)))
        longest_first = sorted(dict.fromkeys(labels), key=len, reverse=True)
        stops = tuple(map(self._stop, _places(main.run)))
        return PathRow(stops, _sum_ms(parts), tuple(longest_first), is_broken=main.run[-1].kind is LegKind.SILENCE)

    def _crosses_regions(self, run: LegRun) -> bool:
        return len({self._stop(name).region for name in _places(run)}) > 1

    def _stop(self, name: str) -> PathStop:
        return PathStop(name, self.region if name == CUSTOMER else self.node_regions[name])

    def _phrases(self, run: LegRun, time_ms: int) -> tuple[str, ...]:
        """Return the wordings of a run of legs, longest first."""
        time = _format(time_ms)
        leg = run[-1]
        match leg.kind:
            case LegKind.TRIP:
                return _trip_phrases(run, time, self.leaders)
            case LegKind.QUORUM:
                return _quorum_phrases(run, time)
            case LegKind.SILENCE:
                return _silence_phrases(leg, time)
            case LegKind.REFUSAL:
                return _refusal_phrases(leg.target, self.error)
            case LegKind.QUEUE:
                nodes = " ".join(dict.fromkeys(queue.target for queue in run))
                return tr("path.queue", time=time, nodes=nodes), tr("path.queue-brief", time=time)
            case LegKind.WAIT if leg.target == CUSTOMER:
                return (tr("path.at-customer", time=time),)
            case LegKind.WAIT:
                return tr("path.wait", time=time, node=leg.target), tr("path.wait-brief", time=time)
            case LegKind.RETRY:
                return tr("path.retry", time=time, node=leg.target), tr("path.retry-brief", time=time)
            case LegKind.UNKNOWN | LegKind.SEVERAL:
                return (tr(f"path.{leg.kind}", time=time, node=leg.target),)


def path_to_show(paths: Mapping[str, PathView], selected_region: str = "") -> PathView | None:
    """Return the selected region's path, or else that of the region that suffers most, or else the slowest."""
    if selected_region:
        return paths.get(selected_region)
    suffering = [path for path in paths.values() if path.outcome is not Outcome.SERVED]
    worst = _near_the_top(suffering, lambda path: path.failures_per_second) or list(paths.values())
    slowest = _near_the_top(worst, lambda path: path.total_us)
    return slowest[0] if slowest else None


def _near_the_top(paths: Sequence[PathView], figure: Callable[[PathView], float]) -> list[PathView]:
    top = max(map(figure, paths), default=0)
    return [path for path in paths if 100 * figure(path) >= NEAR_PERCENT * top]


def _join_legs(legs: Sequence[Leg], most: int) -> list[LegRun]:
    """Join the legs that one phrase can describe, as far as needed for them to fit: queues, routes and rounds."""
    runs: list[LegRun] = [(leg,) for leg in legs]
    is_next_door = 100 * legs[0].time_us < SHORT_TRIP_PERCENT * _run_us(tuple(legs))
    if len(runs) > 1 and is_next_door and _continues(runs[0], runs[1]):
        runs[:2] = [runs[0] + runs[1]]
    queues = tuple(leg for leg in legs if leg.kind is LegKind.QUEUE)
    if len(runs) > most and queues:
        failures = [run for run in runs if run[0].kind in FAILURE_KINDS]
        others = [run for run in runs if run[0].kind not in (LegKind.QUEUE, *FAILURE_KINDS)]
        runs = [*others, queues, *failures]
    while len(runs) > most:
        joinable = [index for index in range(len(runs) - 1) if _continues(runs[index], runs[index + 1])]
        if not joinable:
            break
        first = min(joinable, key=lambda index: _run_us(runs[index] + runs[index + 1]))
        runs[first : first + 2] = [runs[first] + runs[first + 1]]
    return runs


def _continues(run: LegRun, following: LegRun) -> bool:
    """Return whether two runs are one route, or rounds of one node."""
    last, first = run[-1], following[0]
    if last.kind is first.kind is LegKind.TRIP:
        return last.target == first.source
    return last.kind is first.kind is LegKind.QUORUM and last.source == first.source


def _places(run: LegRun) -> list[str]:
    if run[0].kind is LegKind.TRIP:
        return [run[0].source, *(leg.target for leg in run)]
    leg = max(run, key=lambda leg: leg.time_us) if run[0].kind is LegKind.QUEUE else run[-1]
    return [leg.source] if leg.source == leg.target else [leg.source, leg.target]


def _run_us(run: LegRun) -> int:
    return sum(leg.time_us for leg in run)


def _sum_ms(parts: Sequence[_Part]) -> int:
    return sum(part.time_ms for part in parts)


def _format(time_ms: int) -> str:
    return format_ms(time_ms * MILLISECOND_US)


def _to_ms(time_us: int) -> int:
    return (time_us + MILLISECOND_US // 2) // MILLISECOND_US


def _trip_phrases(run: LegRun, time: str, leaders: Mapping[str, str]) -> tuple[str, ...]:
    target = run[-1].target
    brief = tr("path.to-node", time=time, node=target)
    direct = brief
    if target in leaders:
        direct = tr("path.to-leader", time=time, role=tr_term(leaders[target]), node=target)
    if len(run) == 1:
        return direct, brief
    return tr("path.via", trip=direct, nodes=" ".join(leg.target for leg in run[:-1])), direct, brief


def _quorum_phrases(run: LegRun, time: str) -> tuple[str, ...]:
    leg = run[-1]
    share = tr("path.share", replied=len(leg.replied), asked=len(leg.replied) + len(leg.missing))
    if len(run) > 1:
        brief = tr("path.rounds", time=time, rounds=len(run), share=share)
    else:
        brief = tr("path.quorum", time=time, share=share)
    return tr("path.with-details", leg=brief, details=" ".join(leg.replied)), brief


def _silence_phrases(leg: Leg, time: str) -> tuple[str, ...]:
    silence = tr("path.silence", time=time, nodes=" ".join(leg.missing))
    brief = tr("path.silence-brief", time=time)
    if not leg.replied:
        return silence, brief
    share = tr("path.share", replied=len(leg.replied), asked=len(leg.replied) + len(leg.missing))
    if leg.needed:
        share = tr("path.needed", share=share, needed=leg.needed)
    return tr("path.only", leg=silence, share=share), tr("path.only", leg=time, share=share), share


def _refusal_phrases(node: str, error: str) -> tuple[str, ...]:
    brief = tr("path.refusal", node=node)
    if not error:
        return (brief,)
    return tr("path.with-details", leg=tr("path.outcome-refused"), details=tr_reason(error)), brief


def _unsent_labels(error: str) -> tuple[str, ...]:
    brief = tr("path.unsent")
    return (tr("path.with-details", leg=brief, details=tr_reason(error)), brief) if error else (brief,)

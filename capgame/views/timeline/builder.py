"""Puts the faults that have begun, the forecast and the outcomes into the timeline's rows.

It hides nothing itself: the views that it reads hold only what the player may know.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from capgame.i18n import punctuate
from capgame.levels.forecast import BEFORE_SHIFT
from capgame.sim.nemesis.kinds import FaultStyle
from capgame.sim.nemesis.variation import TimeRange
from capgame.views.claims import FaultActive
from capgame.views.fault_place import FaultPlace
from capgame.views.forecast.view import ComingFault, ForecastView
from capgame.views.shift.view import FaultSpan, ShiftView
from capgame.views.timeline.view import PlannedFault, TimelineFault, TimelineRow, TimelineView

# A whole fault, and the regions in whose rows it stands.
type PlacedFault = tuple[TimelineFault, Sequence[FaultPlace]]


def shift_timeline(view: ShiftView, script: Sequence[PlannedFault] = ()) -> TimelineView:
    """Return the timeline of a shift so far, and what is announced of the rest, or else the playground's `script`."""
    crowds = dict(view.forecast.crowds) if view.forecast and not script else {}
    rows = [
        TimelineRow(region, outcomes=outcomes, hidden_since=hidden_since, crowd=crowds.get(region, ()))
        for region, outcomes, hidden_since in view.timeline_rows
    ]
    if script:
        return build_timeline(view.duration, view.now, rows, _scripted_faults(view, script))
    announced = view.forecast.faults if view.forecast else ()
    return build_timeline(view.duration, view.now, rows, _known_faults(view, announced))


def forecast_timeline(forecast: ForecastView) -> TimelineView:
    """Return the timeline before a shift. It has rows only for the regions of which something is announced."""
    crowds = dict(forecast.crowds)
    rows = (TimelineRow(region, crowd=crowds.get(region, ())) for region in forecast.regions)
    faults = []
    for index, coming in enumerate(forecast.faults):
        fault = _announced(coming, forecast.duration)
        if forecast.is_selectable:
            fault = fault._replace(position=index, is_selected=index == forecast.selected)
        faults.append((fault, coming.places))
    timeline = build_timeline(forecast.duration, BEFORE_SHIFT, rows, faults)
    return replace(timeline, rows=tuple(row for row in timeline.rows if row.faults or row.crowd))


def build_timeline(duration: int, now: int, rows: Iterable[TimelineRow], faults: Iterable[PlacedFault]) -> TimelineView:
    """Add each fault to the rows of its places. With only one region, every fault stands in its row."""
    by_region = {row.region: row for row in rows}
    placed: dict[str, list[TimelineFault]] = {region: [] for region in by_region}
    unplaced: list[TimelineFault] = []
    for fault, places in sorted(faults, key=lambda entry: entry[0].begins.low):
        for place in places:
            placed[place.region].append(_in_place(fault, place))
        if not places:
            lane = next(iter(placed.values())) if len(placed) == 1 else unplaced
            lane.append(fault)
    filled = tuple(replace(row, faults=tuple(placed[region])) for region, row in by_region.items())
    return TimelineView(duration, now, filled, tuple(unplaced))


def place_span(span: FaultSpan) -> PlacedFault:
    """Convert a fault that has begun, or the warning of one."""
    fault = TimelineFault(
        kind=span.kind,
        labels=(span.label, span.label, span.tag or span.label),
        description=span.label,
        begins=TimeRange(span.begins, span.begins),
        ends=None if span.ends is None else TimeRange(span.ends, span.ends),
        has_begun=span.kind != FaultStyle.WARNING,
        never_ends=span.never_ends,
    )
    return fault, span.places


def _in_place(fault: TimelineFault, place: FaultPlace) -> TimelineFault:
    labels = (place.label, place.brief, fault.labels[-1])
    if fault.is_certain and place.is_certain:
        return fault._replace(labels=labels)
    tag = labels[-1] if not fault.is_certain else punctuate("{}?", labels[-1])
    return fault._replace(labels=(punctuate("{}?", place.label), punctuate("{}?", place.brief), tag), is_certain=False)


def _announced(coming: ComingFault, duration: int) -> TimelineFault:
    return TimelineFault(
        kind=coming.kind,
        labels=(coming.label, coming.label, coming.tag),
        description=coming.label,
        begins=coming.begins,
        ends=coming.ends,
        has_begun=False,
        never_ends=coming.ends is not None and coming.ends.low >= duration,
        is_certain=coming.certain,
    )


def _known_faults(view: ShiftView, announced: Sequence[ComingFault]) -> Iterator[PlacedFault]:
    """Yield each fault once, also one that is both announced and running, or warned of."""
    spans = list(view.faults)
    for coming in announced:
        expected = _announced(coming, view.duration)
        span = _span_of(coming, spans, view.now)
        if span is not None:
            spans.remove(span)
        if span is None or span.begins > view.now:
            yield expected, coming.places
            continue
        fault, places = place_span(span)
        if coming.ends is not None and coming.ends.high > view.now:
            ends = TimeRange(max(view.now, coming.ends.low), coming.ends.high)
            fault = fault._replace(ends=ends, never_ends=expected.never_ends)
        yield fault, places
    yield from map(place_span, spans)


def _scripted_faults(view: ShiftView, script: Sequence[PlannedFault]) -> Iterator[PlacedFault]:
    """Yield the faults that have begun, with their places in the script, and those that are to come or selected."""
    spans = [span for span in view.faults if span.kind != FaultStyle.WARNING]
    for index, planned in enumerate(script):
        span = _span_of_planned(planned, spans)
        if span is not None:
            spans.remove(span)
        elif planned.begins <= view.now and not planned.selected:
            continue  # it hit nothing, or its message has not come
        fault, places = place_span(span or FaultSpan(planned.label, planned.kind, planned.begins, None, planned.tag))
        if fault.ends is None:
            ends = view.duration if planned.ends is None else planned.ends
            fault = fault._replace(ends=TimeRange(ends, ends), never_ends=planned.ends is None)
        fault = fault._replace(has_begun=planned.begins <= view.now, position=index, is_selected=planned.selected)
        yield fault, planned.places if span is None else places
    yield from map(place_span, spans)


def _span_of_planned(planned: PlannedFault, spans: Sequence[FaultSpan]) -> FaultSpan | None:
    """Return the span of a scripted fault. One on a message begins later than scripted, when that message comes."""
    alike = [span for span in spans if span.kind == planned.kind and span.begins >= planned.begins]
    timely = [span for span in alike if span.begins == planned.begins]
    named = [span for span in alike if span.label == planned.label and span.kind == FaultStyle.LINK]
    return next(iter(timely + named), None)


def _span_of(fault: ComingFault, spans: Sequence[FaultSpan], now: int) -> FaultSpan | None:
    """Return the unfinished span that an announcement is about. In a range of times, it must have the name too."""
    earliest = fault.begins.low
    latest = fault.begins.high
    timely = [span for span in spans if earliest <= span.begins <= latest and (span.ends is None or span.ends > now)]
    named = [span for span in timely if span.label in fault.label]
    named += [span for span in timely if fault.word in _words(span)]
    return next(iter(named + timely if earliest == latest else named), None)


def _words(span: FaultSpan) -> list[str]:
    return [claim.word for claim in span.claims if isinstance(claim, FaultActive)]

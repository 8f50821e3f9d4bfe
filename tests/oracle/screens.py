"""Checks what the shift screen says at one instant."""

from __future__ import annotations

import re

from capgame.i18n import tr
from capgame.views.claims import Healthy
from capgame.views.shift.quiet import is_quiet
from tests.oracle.facts import contradictions
from tests.oracle.pictures import check_pictures
from tests.oracle.truth import SERVED

HEADLINE_AGE_US = 5_000_000  # a headline stays long enough to be read, but no longer than this
WELL_FOR_US = 1_000_000
QUIET_MISS_SHARE = 0.2  # time may be skipped over a few stray misses, but not over this share of a group's requests
LATENCIES = re.compile(r"[\d,]+ ms\b.*?(?:\.\s|$)")  # "110 ms per read instead of 2." follows from the level's settings
THOUSANDS_SEPARATOR = re.compile(r"(?<=\d),(?=\d{3})")
COUNT = re.compile(r"(?<![\w.,:#-])\d[\d,]*(?<!,)(?![\w%/]|[.,:]\d)")  # not part of a name, a time, a rate or a share


def check_view(truth, view, report, checked):
    """Check the view's claims and the rules for a headline. `checked` holds the claims that earlier views made."""
    headline = view.headline
    text = f"{headline.tag}: {headline.sentence}"
    for claim in view.claims:
        if claim not in checked:
            checked.add(claim)
            report.add_claim(
                claim, text if claim in headline.claims else "(not the headline)", contradictions(claim, truth)
            )
    report.add("headline without a claim", text, _unclaimed(view))
    report.add("count without a claim", text, _unclaimed_counts(view))
    report.add("outdated headline", text, _outdated(headline, view.now))
    check_pictures(truth, view, report)
    if headline.mood == "calm":
        report.add("called well", text, _failures_now(truth, view))
    if is_quiet(truth.session):
        report.add("called quiet", text, _outages_now(truth))


def _unclaimed(view):
    headline = view.headline
    if not headline.claims and not (view.now == 0 and headline.tag == tr("headline.tag-ready")):
        yield "it has no claim"
    claimed = _words(repr(headline.claims))
    named = _words(f"{headline.tag} {headline.sentence}") & {node.name.lower() for node in view.nodes}
    if named - claimed:
        yield f"no claim is about {sorted(named - claimed)}"


def _unclaimed_counts(view):
    """The customers' request rates are settings of the level, so they need no claim."""
    rates = [group.per_second for group in view.groups]
    claims = THOUSANDS_SEPARATOR.sub("", repr(view.headline.claims))
    known = _words(claims) | {f"{rate:g}" for rate in (*rates, sum(rates))}
    sentence = LATENCIES.sub("", view.headline.sentence)
    if counts := {count.replace(",", "") for count in COUNT.findall(sentence)} - known:
        yield f"no claim has {sorted(counts)}"


def _words(text):
    return set(re.findall(r"[\w-]+", text.lower()))


def _outdated(headline, now):
    facts = [getattr(claim, "cause", claim) for claim in headline.claims]
    times = [fact.until if hasattr(fact, "until") else fact.at for fact in facts]
    if times and not now - HEADLINE_AGE_US <= max(times) <= now:
        yield f"it is about {max(times)} and shown at {now}"


def _failures_now(truth, view):
    """A calm headline reads as "all is well" whatever it claims, so it must say so of the present."""
    requests = truth.requests(view.product, view.now - WELL_FOR_US, view.now)
    if failed := sum(outcome != SERVED for _, outcome in requests):
        yield f"{failed} of {len(requests)} requests failed in the last second"
    if view.now and not any(isinstance(claim, Healthy) for claim in view.headline.claims):
        yield "it is calm without a claim about health"


def _outages_now(truth):
    now = truth.session.now
    for service in truth.session.services:
        for group in service.clients:
            outcomes = [outcome for _, outcome in truth.requests(service.name, now - WELL_FOR_US, now, (group,))]
            failed = len(outcomes) - outcomes.count(SERVED)
            if failed > max(1, QUIET_MISS_SHARE * len(outcomes)):
                yield f"{failed} of {len(outcomes)} requests from {group} failed in the last second"

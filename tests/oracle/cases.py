"""Checks what a case says and draws against every message on the links and the machines' state, in a run of its own."""

from __future__ import annotations

import re

from capgame.analyses.account.investigation import observed_account
from capgame.game.runs import ScoredRun
from capgame.values.units import SECOND_US
from capgame.views.case.product_run import ProductRun
from capgame.views.case.selection import cases_of_item
from capgame.views.playback.cases.narration import CaseNarrator
from tests.support.quotes import QuotableText, quote

CASES_PER_RUN = 3
TENTH_US = 100_000  # a heading's precision


def check_cases(level, run, report):
    product = ProductRun(run, 0)
    items = observed_account(run).of_product(product.service.name).items
    candidates = [case for item in items for case in cases_of_item(product, item)]
    flights = _record_flights(level, run)
    for case in candidates[:: len(candidates) // CASES_PER_RUN + 1]:
        *steps, closing = CaseNarrator(product, case, "").steps()
        for step in steps:
            text, nodes = QuotableText(step.sentence), list(step.animation.end.replicas)
            report.add("case: faults", text, _check_faults(run, text, nodes, _time_in(step.heading)))
            if step.animation.frames:
                report.add("case: messages", text, _check_messages(run, step, _request_of(step, case), nodes, flights))
        report.add("case: tally", closing.sentence, _check_tally(run, QuotableText(closing.sentence)))


def _record_flights(level, run):
    flights = []

    def watch(session):
        for link in session.services[0].cluster.network.links.values():
            link.watcher = flights.append

    ScoredRun(level, run.result).choices.run(level, traced=False, hooks=[(0, watch)])
    return flights


def _time_in(text):
    minutes, seconds = re.search(r"(\d+):(\d\d(?:\.\d)?)", text).groups()
    return round((60 * int(minutes) + float(seconds)) * SECOND_US)


def _request_of(step, case):
    asked = step.animation.frames[0].message.target
    return min(case.ops, key=lambda op: (op.asked != asked, abs(op.at - _time_in(step.heading))))


def _states(run, since, until):
    changes = run.judged.nemesis.changes
    return [change for change in changes if change.at <= since][-1:] + [c for c in changes if since < c.at <= until]


def _check_faults(run, text, nodes, at):
    states = _states(run, at, at + TENTH_US)
    is_cut = [tuple(nodes) in state.down or tuple(nodes[::-1]) in state.down for state in states]
    if quote("case.cut") in text and not any(is_cut):
        yield "the link is up"
    if quote("case.no-fault") in text and (all(is_cut) or all({*nodes} & {*state.stopped} for state in states)):
        yield "the link or a node is down"
    if quote("faults.crash-past") in text or text.startswith(quote("summary.fault")):
        said = _time_in(text) if text.startswith(quote("summary.fault")) else at
        if all(active.began // SECOND_US != said // SECOND_US for active in run.judged.nemesis.begun):
            yield "no fault began in that second"


def _check_messages(run, step, op, nodes, flights):
    text, until = QuotableText(step.sentence), (op.ended or op.at) + SECOND_US
    stopped = {node for state in _states(run, op.at, until) for node in state.stopped}

    def was_sent(source, target, *, lost):
        fates = [flight[4] for flight in flights if flight[:2] == (source, target) and op.at <= flight[2] <= until]
        return any(bool(fate) == lost or (lost and target in stopped) for fate in fates)

    for message in (frame.message for frame in step.animation.frames):
        if message.source and message.target and not was_sent(message.source, message.target, lost=message.lost):
            yield f"no such message went from {message.source} to {message.target}"
    for other in (node for node in nodes if op.asked and node != op.asked):
        for name, lost in (
            ("copy-held-back", False),
            ("copy-on-its-way", False),
            ("copy-lost", True),
            ("message-lost", True),
        ):
            if quote(f"case.{name}") in text and not was_sent(op.asked, other, lost=lost):
                yield f"no such message went to {other}"
        if quote("case.round-trip") in text and not was_sent(other, op.asked, lost=False):
            yield f"{other} sent nothing back"


def _check_tally(run, text):
    judge = run.judged.services[0].judge
    wrong = quote("case.wrong-answers", count=sum(not charge.refunded for charge in judge.charges))
    unserved = quote("case.unserved-requests", count=sum(not op.in_time for op in judge.offered))
    if quote("case.tally") in text and quote("case.tally", wrong=wrong, unserved=unserved) not in text:
        yield "the history has other totals"

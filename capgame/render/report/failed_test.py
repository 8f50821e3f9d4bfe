"""Explains a failed test: it follows the test's own request, or else shows the result."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import partial

from capgame.analyses.account.investigation import account_of
from capgame.analyses.account.items import Account, Meter
from capgame.api.game import Game
from capgame.api.observation import product_index
from capgame.api.request_result import RequestResult
from capgame.api.result import Result
from capgame.checkers.anomaly import Anomaly
from capgame.checkers.history.operation import Operation
from capgame.errors import sanitize
from capgame.game.headless import HeadlessRun, build_move_script
from capgame.game.runs import ScoredRun
from capgame.game.service import Service
from capgame.i18n import tr, using_level_words
from capgame.render.report.result_text import PAGE_WIDTH, result_lines, title_lines, wrap_text
from capgame.render.text import hanging_indent
from capgame.strategies.user_strategies import is_built_in
from capgame.views.playback.messages import record_messages
from capgame.views.sequence.listing import listing_rows
from capgame.views.sequence.messages import MessageRecording, proof_operations
from capgame.views.sequence.view import MessageLog
from capgame.views.wording.anomalies import as_shown

MAX_OWN_REQUESTS = 3  # to one key


def explain_failure(games: Sequence[Game | Result], message: str) -> list[str]:
    """Explain the request or result whose repr is in the failure's `message`, or else any of the test's.

    Of several, it takes the last that went wrong, or else the last.
    """
    return _without_raising(partial(_explain_failure, games, message))


def explain_run(run: HeadlessRun) -> list[str]:
    """Explain the run of a play whose claims failed. A level's plays expect wrong answers of a built-in strategy."""
    return _without_raising(partial(_explain_run, run, traces_built_in=False))


def _without_raising(explain: Callable[[], list[str]]) -> list[str]:
    try:
        return explain()
    except Exception as error:  # this runs the user's code inside a report hook, where an error would end the session
        return wrap_text(tr("transcript.not-explained", why=sanitize(f"{type(error).__name__}: {error}")))


def _explain_failure(games: Sequence[Game | Result], message: str) -> list[str]:
    """Pick the request or result that the failure's `message` is most likely about, and return its explanation."""
    for game in reversed(games):
        sent = game._sent if isinstance(game, Game) else {}
        if named := {index: request for index, request in sent.items() if repr(request) in message}:
            return _explain_request(_result_of(game), named)
    results = [_result_of(game) for game in games]
    named_results = [result for result in results if repr(result) in message]
    last = games[-1]
    if not named_results and isinstance(last, Game) and last._sent and not results[-1].finished:
        return _explain_request(results[-1], last._sent)
    candidates = named_results or results
    lost = [result for result in candidates if result.finished and not result.won]
    return _explain_result((lost or candidates)[-1])


def _result_of(game: Game | Result) -> Result:
    return game.result() if isinstance(game, Game) else game


def _repeat(result: Result) -> HeadlessRun | None:
    """Play a result's run again. Return None if it comes out differently, as one from real servers does."""
    run = result._run.planned.play(until_us=result.stopped_us, traced=False)
    return run if run.result.history_digest == result.history_digest else None


def _explain_result(result: Result) -> list[str]:
    run = _repeat(result)
    lines = _explain_run(run, traces_built_in=True) if run else result_lines(result._run, Account())
    return [*title_lines(result._run), *lines]


def _explain_run(run: HeadlessRun, *, traces_built_in: bool) -> list[str]:
    """Return the run's result, followed by the messages behind one of its wrong answers, if it has any.

    A built-in strategy gets the messages only with `traces_built_in`, and only if wrong answers are its main harm.
    """
    account = account_of(run)
    lines = result_lines(ScoredRun.of(run), account)
    is_about_answers = account.main_item is not None and account.main_item.meter is Meter.CORRECTNESS
    item = next((item for item in account.items if item.anomalies), None)
    if item is None:
        return lines
    service = next(service for service in run.judged.services if service.name == item.product)
    if is_built_in(service.config.strategy) and not (traces_built_in and is_about_answers):
        return lines
    return [*lines, "", *_explain_anomaly(run, service, item.anomalies[0])]


def _explain_anomaly(run: HeadlessRun, service: Service, anomaly: Anomaly) -> list[str]:
    """List the messages of the operations that prove an anomaly, under a heading."""
    proof = proof_operations(service.judge.history.operations, anomaly)
    recording = _record(run, run.judged.services.index(service), proof[0].at, anomaly.at)
    heading = tr("transcript.wrong-answer", kind=anomaly.kind)
    return _listing(heading, recording.explain(_in_words_of_level(service, anomaly), proof))


def _explain_request(result: Result, candidates: Mapping[int, RequestResult]) -> list[str]:
    """List the messages of one request, and the checker's proof if its answer was wrong.

    The candidates are keyed by their index among the level's requests.
    """
    run = _repeat(result)
    if run is None:
        return wrap_text(tr("transcript.unrepeatable"))
    wrong = [index for index in candidates if _anomaly_of(run, index)]
    failed = [index for index, request in candidates.items() if not request.ok]
    index = max(wrong or failed or candidates)
    product = _product_of(run, index)
    sent = _own_operations(run, index)
    op = sent[-1]
    anomaly = _anomaly_of(run, index)
    if anomaly is None:
        until_us = op.ended or run.config.level.duration_us
        log = _record(run, product, sent[0].at, until_us).follow(sent, until_us)
    else:
        service = run.judged.services[product]
        proof = proof_operations(service.judge.history.operations, anomaly)
        log = _record(run, product, proof[0].at, anomaly.at).explain(_in_words_of_level(service, anomaly), proof)
    heading = tr("transcript.own-request", operation=op.f, key=op.key, node=op.asked)
    return _listing(heading, log)


def _in_words_of_level(service: Service, anomaly: Anomaly) -> Anomaly:
    with using_level_words(service.level.words):
        return as_shown(service, anomaly)


def _product_of(run: HeadlessRun, index: int) -> int:
    """Return the index of the product that the level's request with this index was sent to."""
    names = [service.name for service in run.judged.services]
    return product_index(names, run.config.level.requests[index].product)


def _anomaly_of(run: HeadlessRun, index: int) -> Anomaly | None:
    """Return the charged anomaly that blames the level's request with this index, or None."""
    report = run.judged.request_report(index)
    if report is None:
        return None
    charges = run.judged.services[_product_of(run, index)].judge.charges
    return next((charge.anomaly for charge in charges if charge.anomaly.operations[0] == report.operation.id), None)


def _own_operations(run: HeadlessRun, index: int) -> list[Operation]:
    """Return the last few of the test's requests to one key, up to that with this index."""
    requests = run.config.level.requests
    wanted = requests[index]
    operations = []
    for number, request in enumerate(requests[: index + 1]):
        is_related = (request.product, request.key) == (wanted.product, wanted.key) and request.at <= wanted.at
        if is_related and (report := run.judged.request_report(number)):
            operations.append(report.operation)
    return sorted(operations, key=lambda op: op.at)[-MAX_OWN_REQUESTS:]


def _record(run: HeadlessRun, product: int, since_us: int, until_us: int) -> MessageRecording:
    """Play the run again, and record one product's messages between the two times."""
    script = build_move_script(run.config, run.result.script)
    return record_messages(run.config, script, since_us, until_us, product=product, stopped_us=run.result.stopped_us)


def _listing(heading: str, log: MessageLog) -> list[str]:
    lines = [*wrap_text(heading), ""]
    for head, text in listing_rows(log):
        lines += hanging_indent(head, text, PAGE_WIDTH)
    return lines

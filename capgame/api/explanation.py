"""Lists the messages behind a result's first wrong answer, for the report of a failed test."""

from __future__ import annotations

from capgame.api.result import Result
from capgame.errors import sanitize
from capgame.game.headless import RunChoices, build_move_script
from capgame.i18n import tr
from capgame.views.sequence.listing import listing_lines
from capgame.views.sequence.messages import proof_operations, record_messages


def first_anomaly_lines(result: Result) -> list[str]:
    """Return nothing if there is no wrong answer, or if the run can't be repeated, as on real servers."""
    try:
        return _first_anomaly_lines(result)
    except Exception as error:  # this runs the user's code inside a report hook, where an error would end the session
        return [tr("messages.not-listed", why=sanitize(f"{type(error).__name__}: {error}"))]


def _first_anomaly_lines(result: Result) -> list[str]:
    if not any(part.counts for part in result.products or (result,)):
        return []
    run = RunChoices.of_result(result, result._level).run(result._level, until_us=result.stopped_us, traced=False)
    services = run.judged.services
    firsts = {index: charge.anomaly for index, service in enumerate(services) for charge in service.judge.charges[:1]}
    if not firsts or run.result.history_digest != result.history_digest:
        return []
    product = min(firsts, key=lambda index: firsts[index].at)
    anomaly = firsts[product]
    proof = proof_operations(services[product].judge.history.operations, anomaly)
    script = build_move_script(run.config, result.script)
    recording = record_messages(
        run.config, script, proof[0].at, anomaly.at, product=product, stopped_us=result.stopped_us
    )
    heading = tr("messages.first-wrong", level=result.level.id, seed=result.seed, kind=anomaly.kind)
    return [heading, "", *listing_lines(recording.explain(anomaly, proof))]

"""Advice for an author whose level is lost to reads that are stale without any fault."""

from __future__ import annotations

from capgame.analyses.account.items import Account, Basis
from capgame.checkers.anomaly import AnomalyKind
from capgame.errors import CapgameError
from capgame.game.headless import HeadlessRun
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.i18n import join_sentences, tr
from capgame.levels.loader import load_text
from capgame.values.units import format_fraction

WEAKER_MODEL = "eventual"
STALE_KINDS = (AnomalyKind.STALE_READ, AnomalyKind.NEW_OLD_INVERSION, AnomalyKind.WENT_BACK, AnomalyKind.LOST_OWN_WRITE)


def describe_weaker_model(run: HeadlessRun, account: Account) -> str:
    """Say what the run comes to under `model: eventual`, which takes one more run.

    Return "" unless stale reads that need no fault break the promise by themselves, and that model does better
    without breaking a contract. A shipped level gets no advice, nor does one with several products.
    """
    level = run.config.level
    if level.shipped or level.products or WEAKER_MODEL not in run.service.workload.models:
        return ""
    stale = [item for item in account.items if item.basis is Basis.STRATEGY and item.kind in STALE_KINDS]
    if sum(item.share for item in stale) <= 1 or not run.judged.is_replayable:
        return ""
    weaker = _run_under_weaker_model(run)
    if weaker is None or weaker.truth.spent >= run.result.truth.spent or "broken" in weaker.contracts.values():
        return ""
    has_listings = dict(level.workload.shares).get("list")
    counted = "search.counts-stale-listings" if has_listings else "search.counts-stale-reads"
    return join_sentences(
        tr(counted, model=level.score.model),
        tr("search.weaker-model", model=WEAKER_MODEL, correctness=format_fraction(weaker.truth.value)),
    )


def _run_under_weaker_model(run: HeadlessRun) -> RunResult | None:
    """Make the edit that is advised, and play the same night. Return None if the level doesn't allow it."""
    from capgame.levels.editing.rewrite import replace_keys  # imported late: most runs need no YAML
    from capgame.levels.yaml.layout import read_layout

    level = run.config.level
    try:
        score = {**read_layout(level.source).root.data["score"], "model": WEAKER_MODEL}
        edited = load_text(replace_keys(level.source, {"score": score}), level.path)
        choices = ScoredRun.of(run).requested.choices  # the edited level has forgotten a forced cause
        return choices.run(edited, until_us=run.result.stopped_us, traced=False).result
    except CapgameError:
        return None

"""The cases and diagrams of a run's items."""

from __future__ import annotations

from capgame.analyses.account.investigation import observed_account
from capgame.game.runs import ScoredRun
from capgame.views.playback.cases.diagram import CaseDiagram
from capgame.views.playback.cases.example import example_of_item
from capgame.views.playback.cases.narration import CaseNarrator
from capgame.views.playback.cases.story import build_case


def item_of(run, kind):
    """Return the observed item of a kind of anomaly or, for None, of the failed requests."""
    items = observed_account(run).items
    return next(item for item in items if item.kind == kind and bool(item.anomalies) == bool(kind))


def diagram_of(run, item):
    return CaseDiagram(example_of_item(run, item)).build()


def case_of(run, item):
    example = example_of_item(run, item)
    return CaseNarrator(example.product, example.case, example.title).steps()


def items_of(level, result):
    return observed_account(ScoredRun(level, result).choices.run(level, until_us=result.stopped_us, traced=False)).items


def first_case(level, result):
    return build_case(ScoredRun(level, result), items_of(level, result)[0])


def text_of(steps):
    return " ".join(step.sentence for step in steps)

"""Builds the steps or the diagram of an example. Both simulate, so a worker calls them."""

from __future__ import annotations

from dataclasses import replace

from capgame.checkers.anomaly import Anomaly
from capgame.game.headless import HeadlessRun
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.views.case.selection import is_overtaken_list
from capgame.views.case.view import CaseSource, CaseStep
from capgame.views.case.wording import wording_for
from capgame.views.playback.cases.diagram import CaseDiagram
from capgame.views.playback.cases.example import choose_example, example_of_anomaly
from capgame.views.playback.cases.narration import CaseNarrator
from capgame.views.sequence.view import SequenceView


def build_case(run: ScoredRun, source: CaseSource) -> tuple[CaseStep, ...]:
    """Return the steps of a source's example, if it has one. A rival's go on to the player's own run."""
    example = choose_example(run, source)
    if example is None:
        return ()
    steps = CaseNarrator(example.product, example.case, example.title).steps()
    if own := example.counterpart:
        steps += CaseNarrator(own.product, own.case, own.title).steps(tr("case.same-requests"), tr("case.do-rewind"))
    return tuple(steps)


def build_diagram(run: ScoredRun, source: CaseSource) -> SequenceView | None:
    """Return the diagram of the example that `build_case` plays."""
    example = choose_example(run, source)
    return None if example is None else CaseDiagram(example).build()


def summarize_anomaly(run: HeadlessRun, anomaly: Anomaly) -> str:
    """Return the conclusion of an anomaly's case, or "" if the run does not have it."""
    example = example_of_anomaly(run, anomaly)
    if example is None:
        return ""
    case = example.case
    alone = case if is_overtaken_list(case) else replace(case, ops=(case.focus,))  # not "another customer"
    return wording_for(example.product.service, alone).conclusion(anomaly)

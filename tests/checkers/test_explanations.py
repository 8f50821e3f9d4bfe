"""The explanation of each kind of anomaly: message, witness, walkthrough and history slice."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.budget import CheckBudget
from capgame.checkers.explanation.explainer import explain_first_anomaly
from capgame.checkers.messages.operations import describe_operation
from capgame.checkers.models import MODELS
from capgame.cli.checking.text_report import slice_lines
from capgame.render.glyphs import RenderMode
from tests.checkers.recording import Recording
from tests.checkers.wrong_histories import WRONG
from tests.support.golden import check_golden_with_messages

GOLDEN = Path(__file__).parent.parent / "golden" / "explained"

# A split brain is found from takeovers, which a history does not have.
ONLY_IN_LEVELS = (AnomalyKind.SPLIT_BRAIN, AnomalyKind.FALSE_DECLINE, AnomalyKind.REFUND, AnomalyKind.NO_SEAT)
KINDS = [kind for kind in AnomalyKind if kind not in ONLY_IN_LEVELS]


def explained(kind):
    case = WRONG[kind]
    model = MODELS[case.model]
    return explain_first_anomaly(model, case.recorded, model.check(case.recorded, CheckBudget()), case.happenings)


def page(kind):
    found = explained(kind)
    lines = [found.sentence, "", f"witness: {'complete' if found.witness.complete else 'budget'}"]
    lines += [
        f"  {describe_operation(op, found.versions)}: {found.witness.without[op.id]}" for op in found.witness.operations
    ]
    lines += ["", f"story: {found.story.how}, {'whole' if found.story.whole else 'in part'}"]
    lines += [f"  {describe_operation(it.operation, found.versions)} → {it.state}" for it in found.story.lines]
    for width, ink in ((80, RenderMode.LINE), (120, RenderMode.LINE), (80, RenderMode.ASCII)):
        lines += ["", f"{width} columns, {ink.value}", *slice_lines(found.slice, width, ink)]
    return "\n".join(lines) + "\n"


@pytest.mark.parametrize("kind", KINDS)
def test_explanation_matches_the_golden_file(kind):
    check_golden_with_messages(GOLDEN / f"{kind}.txt", lambda: page(kind))


@pytest.mark.parametrize("kind", KINDS)
def test_each_example_history_yields_its_anomaly_kind(kind):
    assert explained(kind).anomaly.kind is kind


@pytest.mark.parametrize("width", [80, 120])
@pytest.mark.parametrize("kind", KINDS)
def test_history_slice_fits_the_requested_width(kind, width):
    lines = slice_lines(explained(kind).slice, width)
    assert max(map(len, lines)) <= width
    assert sum("≠" in line for line in lines) == 2  # in its lane, and on the axis


def test_append_kv_starts_empty_by_default():
    shift = Recording()
    shift.did("append", "ab")
    shift.did("get", "")
    recorded = shift.recorded()
    judged = MODELS["append-kv"].check(recorded, CheckBudget())
    (line,) = explain_first_anomaly(MODELS["append-kv"], recorded, judged).story.lines
    assert line.state == 'k2="ab"'

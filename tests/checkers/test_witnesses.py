"""A witness is invalid by itself and minimal, and its walkthrough is a legal order."""

from __future__ import annotations

from dataclasses import replace
from itertools import islice

import pytest

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.budget import CheckBudget
from capgame.checkers.explanation.explainer import explain_first_anomaly
from capgame.checkers.explanation.walkthrough import WalkthroughKind
from capgame.checkers.explanation.witness import EQUIVALENT_KINDS, operations_as_of
from capgame.checkers.history.operation import Completion
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.checkers.numeric.bank import BANK_UPDATES, postings, with_opening_as_initial
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.values.sequential import READ_OPERATIONS, Register, apply_operation
from tests.checkers import brute
from tests.checkers.random_models import ALL, history, is_view
from tests.checkers.random_service import Text
from tests.checkers.recording import Recording

HISTORIES = 25
OBJECTS = {"register": Register(), "cas-register": Register(), "append-kv": Text()}
ENDINGS = ("durability", "convergence")


def invalid(model):
    """Yield random invalid histories with their explanations."""
    for seed in range(20_000):
        recorded = history(model, seed)
        judged = MODELS[model].judge(recorded, CheckBudget())
        if judged.verdict is Verdict.INVALID and not judged.explained:
            yield recorded, explain_first_anomaly(MODELS[model], recorded, judged)


@pytest.fixture(scope="module", params=ALL)
def explained(request):
    found = list(islice(invalid(request.param), HISTORIES))
    assert len(found) == HISTORIES
    return request.param, found


def judged(model, recorded, operations):
    """Check these operations, without the anomalies that explain themselves and so have no witness."""
    result = MODELS[model].judge(replace(recorded, operations=operations), CheckBudget())
    return CheckResult(Verdict.VALID) if result.explained else result


def with_base(recorded, witness):
    return recorded if witness.base is None else replace(with_opening_as_initial(recorded), initial=witness.base)


def without(operations, left_out):
    """Remove one operation. If it is an add, remove its element from the views too."""
    adds = [op for op in operations if op.f in ("add", "reserve") and op is not left_out]
    gone = left_out.f in ("add", "reserve") and not any(
        (op.key, op.value) == (left_out.key, left_out.value) for op in adds
    )
    kept = []
    for op in operations:
        if op is left_out:
            continue
        if gone and is_view(op) and op.key == left_out.key and left_out.value in op.value:
            op = replace(op, value=tuple(it for it in op.value if it != left_out.value))
        kept.append(op)
    return kept


def as_wrong(model, anomaly, found):
    """Return whether `found` is an equivalent anomaly of the same operation."""
    kinds = {anomaly.kind, found.kind}
    alike = len(kinds) == 1 or kinds <= EQUIVALENT_KINDS
    if model in ENDINGS:
        return alike and anomaly.key == found.key
    refusal = anomaly.kind is not AnomalyKind.PHANTOM_READ or len(found.operations) >= min(2, len(anomaly.operations))
    return alike and refusal and anomaly.operations[0] == found.operations[0]


def unfounded(operations):
    """Return whether some read or cas saw a value that none of these operations wrote."""
    made = {(op.key, op.value[1] if op.f == "cas" else op.value): op for op in operations if op.f in ("write", "cas")}
    claims = [(op, op.value if op.f == "read" else op.value[0]) for op in operations if op.f in ("read", "cas")]
    return any(made.get((op.key, value), op) is op and value != 0 for op, value in claims if not op.no)


@pytest.mark.sampled
def test_a_witness_is_a_part_of_the_history(explained):
    model, found = explained
    for recorded, explanation in found:
        known = {op.id: op for op in recorded.operations}
        for op in explanation.witness.operations:
            changed = op.value != known[op.id].value
            assert replace(op, value=known[op.id].value) == known[op.id]
            assert not changed or explanation.witness.cut, model
        charged = explanation.anomaly.operations[:1]
        assert model in ENDINGS or charged[0] in {op.id for op in explanation.witness.operations}


def test_a_witness_is_invalid_by_itself(explained):
    model, found = explained
    for recorded, explanation in found:
        again = judged(model, with_base(recorded, explanation.witness), list(explanation.witness.operations))
        assert any(as_wrong(model, explanation.anomaly, it) for it in again.anomalies)


def test_a_witness_is_minimal(explained):
    """Without any one operation, the rest is valid or has a different anomaly, such as a read of an unwritten value."""
    model, found = explained
    for recorded, explanation in found:
        assert explanation.witness.complete
        operations = list(explanation.witness.operations)
        for op in operations:
            rest = without(operations, op)
            histories = [start := with_base(recorded, explanation.witness)]
            if op.f == "add" and isinstance(start.initial, int):  # an add that may explain a sum still counts
                histories.append(replace(start, initial=start.initial + op.value))
            if op.f in BANK_UPDATES:  # and so does a payment
                start = with_opening_as_initial(start)
                amount = dict(postings(op)).get(explanation.anomaly.key, 0)
                histories.append(replace(start, initial=start.initial + amount))
            firsts = (judged(model, it, rest).anomalies[: None if model in ENDINGS else 1] for it in histories)
            remains = all(any(as_wrong(model, explanation.anomaly, it) for it in first) for first in firsts)
            assert unfounded(rest) or not remains


def test_removing_any_read_from_a_witness_makes_it_valid(explained):
    model, found = explained
    if model in ENDINGS:
        pytest.skip("this model's verdict is unknown without final reads")
    for recorded, explanation in found:
        operations = list(explanation.witness.operations)
        for op in operations:
            if op.f in READ_OPERATIONS:
                rest = operations_as_of(without(operations, op), explanation.witness.end)
                assert judged(model, with_base(recorded, explanation.witness), rest).verdict is Verdict.VALID


def test_the_walkthrough_is_a_legal_linearization(explained):
    model, found = explained
    if model not in OBJECTS:
        pytest.skip("this model's walkthrough is not a single linear order")
    reported = 0
    for _, explanation in found:
        states, story = {}, [line.operation for line in explanation.story.lines]
        assert explanation.story.how is WalkthroughKind.ORDER
        for place, op in enumerate(story):
            argument = None if op.f in READ_OPERATIONS else op.value
            answer = apply_operation(OBJECTS[model], states, op.f, op.key, argument)
            end = explanation.witness.end
            open_ = op.completion in (None, Completion.INFO) or op.returned >= end
            assert open_ or brute.fits(op, answer)
            assert not any(later.returned is not None and later.returned < op.called for later in story[place + 1 :])
        reported += explanation.story.whole
    assert reported == len(found)


def test_a_witness_is_marked_incomplete_when_the_budget_runs_out():
    recorded, _ = next(invalid("cas-register"))
    result = MODELS["cas-register"].judge(recorded, CheckBudget())
    short = explain_first_anomaly(MODELS["cas-register"], recorded, result, work=1)
    assert not short.witness.complete
    assert len(short.witness.operations) == len(recorded.operations)


def test_a_long_history_has_a_small_witness():
    """The operations that the anomaly names are tried first, which avoids searching the whole history."""
    recorded, _ = next(invalid("register"))
    operations = list(recorded.operations)
    last = max(max(op.called, op.returned or 0) for op in operations)
    for number in range(5_000):
        filler = replace(operations[0], id=1_000 + number, f="read", value=None, completion=Completion.FAIL)
        filler.called, filler.returned = last + 2 * number + 1, last + 2 * number + 2
        operations.append(filler)
    long = RecordedHistory(operations)
    explanation = explain_first_anomaly(MODELS["register"], long, MODELS["register"].judge(long, CheckBudget()))
    assert explanation.witness.complete
    assert len(explanation.witness.operations) <= 8


def test_a_counter_witness_folds_many_adds_into_a_base_value():
    recording = Recording(key="c", group="")
    for number in range(3_000):
        recording.did("add", 2, process=number % 3)
    recording.did("read", 5_990, process=4)
    recorded = recording.recorded()
    explanation = explain_first_anomaly(
        MODELS["counter"], recorded, MODELS["counter"].judge(recorded, CheckBudget()), work=20_000
    )
    assert explanation.witness.complete
    assert explanation.witness.base == 5_990
    assert [op.f for op in explanation.witness.operations] == ["add", "read"]


def test_a_witness_omits_the_write_that_a_failed_cas_expected():
    shift = Recording()
    shift.did("write", 1)
    shift.fail(shift.begin("cas", (1, 2)))
    shift.did("read", 2)
    recorded = shift.recorded()
    explanation = explain_first_anomaly(
        MODELS["cas-register"], recorded, MODELS["cas-register"].judge(recorded, CheckBudget())
    )
    assert [op.f for op in explanation.witness.operations] == ["cas", "read"]

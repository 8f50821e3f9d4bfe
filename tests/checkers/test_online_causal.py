"""The online checkers of causal consistency and session guarantees."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace

import pytest

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import iter_events
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.checkers.registers import causal, causal_convergence, sessions
from capgame.checkers.registers import causal_order as causality
from capgame.checkers.registers.causal import CausalChecker
from capgame.checkers.registers.causal_order import CausalOrder
from capgame.checkers.registers.sequential import SequentialChecker
from capgame.checkers.registers.sessions import RegisterSessionChecker
from capgame.checkers.verdict import Verdict
from capgame.i18n import tr
from capgame.values.sequential import Register
from tests.checkers import brute
from tests.checkers.random_service import Service, register_question, scrambled
from tests.checkers.recording import Recording
from tests.support.quotes import QuotableText, Quote, answer_time, quote
from tests.support.sampling import seeds

PLAIN, RUNS = 200, 5_000
JUDGES = {"causal": (CausalChecker, brute.causal), "sessions": (RegisterSessionChecker, brute.sessions)}
CHECKS = (causal.check_causal, causal_convergence.check_causal_convergence, sessions.check_sessions)


def although(answer: str, proof: Quote) -> Quote:
    return quote("judge.although", answer=answer, proof=proof)


def history(seed, longest=9):
    if seed % 2:
        return scrambled(seed, longest)
    return Service(seed, Register(), register_question(), longest).run()


def fed(referee, operations):
    """Feed the operations to the checker, and return (event index, anomaly) pairs."""
    charges = []
    for called, op in iter_events(operations):
        if called:
            referee.invoke(op)
        elif anomaly := referee.complete(op):
            charges.append((op.returned, anomaly))
    return charges


def until(operations, event):
    """The history as it stood just after an event."""
    return [
        op if op.returned is not None and op.returned <= event else replace(op, completion=None, returned=None)
        for op in operations
        if op.called <= event
    ]


def verdict(model, operations):
    return MODELS[model].check(RecordedHistory(operations), CheckBudget()).verdict


@pytest.mark.slow
@pytest.mark.parametrize("numbers", seeds(PLAIN, RUNS))
@pytest.mark.parametrize("model", JUDGES)
def test_the_first_anomaly_is_reported_as_soon_as_the_prefix_is_invalid(model, numbers):
    referee, _ = JUDGES[model]
    for seed in numbers:
        operations = history(seed)
        charges = fed(referee(), operations)
        first = charges[0][0] if charges else max(op.returned for op in operations) + 1
        for op in operations:
            if op.returned <= first:
                expected = Verdict.INVALID if op.returned == first else Verdict.VALID
                assert verdict(model, until(operations, op.returned)) is expected, (seed, op.id)


@pytest.mark.slow
@pytest.mark.parametrize("numbers", seeds(PLAIN, RUNS))
@pytest.mark.parametrize("model", JUDGES)
def test_online_and_offline_checks_charge_the_same_operations(model, numbers):
    """Histories that read a value before its write is invoked are skipped."""
    referee, _ = JUDGES[model]
    for seed in numbers:
        operations = history(seed, 16)
        written = {(op.key, op.value): op.called for op in operations if op.f == "write"}
        if all(op.f != "read" or op.returned > written.get((op.key, op.value), 0) for op in operations):
            live = sorted((anomaly for _, anomaly in fed(referee(), operations)), key=str)
            assert sorted(MODELS[model].check(RecordedHistory(operations), CheckBudget()).anomalies, key=str) == live, (
                seed
            )


@pytest.mark.parametrize("numbers", seeds(PLAIN, 2_000))
@pytest.mark.parametrize("model", JUDGES)
def test_removing_the_charged_operations_makes_the_history_valid(model, numbers):
    """Histories with failed operations are skipped."""
    referee, truth = JUDGES[model]
    for seed in numbers:
        operations = history(seed, 7)
        if not any(op.completion is Completion.FAIL for op in operations):
            charged = {anomaly.operations[0] for _, anomaly in fed(referee(), operations)}
            assert truth([op for op in operations if op.id not in charged]), seed


@pytest.mark.slow
def test_random_histories_include_every_causal_anomaly():
    kinds = Counter()
    for seed in range(1_500):
        for _, anomaly in fed(CausalChecker(), history(seed)):
            kinds[anomaly.kind] += 1
    wanted = (AnomalyKind.PHANTOM_READ, AnomalyKind.LOST_OWN_WRITE, AnomalyKind.WENT_BACK, AnomalyKind.LEAK)
    assert all(kinds[kind] >= 5 for kind in wanted), kinds


@pytest.mark.parametrize("numbers", seeds(PLAIN, RUNS))
def test_sessions_never_charge_a_leak(numbers):
    for seed in numbers:
        assert all(
            anomaly.kind is not AnomalyKind.LEAK for _, anomaly in fed(RegisterSessionChecker(), history(seed))
        ), seed


# ── broken twins


class BrokenChecker(CausalChecker):
    """A checker whose subclasses each remove one rule from the causal order."""

    Order = CausalOrder

    def __init__(self):
        super().__init__()
        self._causality = self.Order()


class ForgetsItsOwnWrites(BrokenChecker):
    class Order(CausalOrder):
        def _acknowledge(self, session, written):
            session.open = None
            self._appear(written)


class ForgetsWhatItRead(BrokenChecker):
    class Order(CausalOrder):
        def _learn(self, session, op, written, clock):
            super()._learn(session, op, written, clock)
            session.clock = session.seen[-2].clock if len(session.seen) > 1 else causality.INITIAL_CLOCK


class ForgetsTheWritersCauses(BrokenChecker):
    class Order(CausalOrder):
        def invoke_write(self, op):
            super().invoke_write(op)
            written = self._sent[op.id]
            written.clock = [0] * written.line + [written.number]


class BindsUnknownWrites(BrokenChecker):
    """Treats an indeterminate write as acknowledged."""

    class Order(CausalOrder):
        def _start_new_line(self, session):
            self._acknowledge(session, session.open)


class BelievesRefusedWrites(BrokenChecker):
    class Order(CausalOrder):
        def _refuse(self, session, written):
            session.open = None


@pytest.mark.parametrize("variant", BrokenChecker.__subclasses__())
def test_brute_force_catches_a_checker_with_one_rule_removed(variant):
    def wrong(referee):
        for seed in range(1_500):
            operations = history(seed, 6)
            end = max(op.returned for op in operations)
            if bool(fed(referee(), operations)) is brute.causal(until(operations, end)):
                return True
        return False

    assert wrong(variant)


# ── what it says


class Story:
    """A scripted history. Each call adds one operation that takes a tenth of a second."""

    def __init__(self):
        self.operations = []

    def __call__(self, process, text, completion=Completion.OK):
        """`w x 1` writes 1 to x, `r x 1` reads it there."""
        f, key, value = text.split()
        number = len(self.operations)
        name = {"w": "write", "r": "read"}[f]
        op = Operation(number, process, "eu", name, key, int(value), at=100_000 * number, called=2 * number)
        op.returned, op.ended, op.completion, op.node = 2 * number + 1, op.at + 100_000, completion, f"n{process}"
        self.operations.append(op)
        return self

    def verdicts(self):
        """Return whether each of the four weaker models holds, strongest first."""
        ladder = ("sequential", "causal-convergence", "causal", "sessions")
        return [verdict(model, self.operations) is Verdict.VALID for model in ladder]

    def findings(self, model="causal"):
        return [
            (it.kind, it.sentence)
            for it in MODELS[model].check(RecordedHistory(self.operations), CheckBudget()).anomalies
        ]


def test_two_sessions_that_miss_each_others_writes_are_causal_and_not_sequential():
    """The store buffer: each writes, and does not see what the other wrote."""
    story = Story()(1, "w x 1")(2, "w y 2")(1, "r y 0")(2, "r x 0")
    assert story.verdicts() == [False, True, True, True]
    ((kind, message),) = story.findings("sequential")
    assert kind is AnomalyKind.STALE_READ
    assert message == quote(
        "judge.although", answer=f"eu2…x=v0 {answer_time('0.4 s', from_='n2')}", proof=quote("judge.no-interleaving")
    )


def test_writes_read_in_opposite_orders_violate_causal_convergence_only():
    story = Story()(1, "w x 1")(2, "w x 2")(3, "r x 1")(3, "r x 2")(4, "r x 2")(4, "r x 1")
    assert story.verdicts() == [False, False, True, True]
    ((kind, message),) = story.findings("causal-convergence")
    assert kind is AnomalyKind.WENT_BACK
    lost = quote("judge.conflicting-order", count=1, reads=f"eu3…x=v2 {answer_time('0.4 s', from_='n3')}")
    assert message == although(f"eu4…x=v1 {answer_time('0.6 s', from_='n4')}", lost)


def test_a_session_alternating_between_concurrent_writes_is_causal_but_not_convergent():
    story = Story()(1, "w x 1")(2, "w x 2")(3, "r x 1")(3, "r x 2")(3, "r x 1")
    assert story.verdicts() == [False, False, True, True]


def test_an_effect_without_its_cause_is_a_leak_but_keeps_session_guarantees():
    story = Story()(1, "w acl 1")(1, "w post 2")(3, "r post 2")(3, "r acl 0")
    assert story.verdicts() == [False, False, False, True]
    knew = quote("judge.missing-cause", effect="post=v2", when=answer_time("0.3 s", from_="n3"), cause="acl=v1")
    assert story.findings() == [(AnomalyKind.LEAK, although(f"eu3…acl=v0 {answer_time('0.4 s', from_='n3')}", knew))]


def test_causality_is_transitive_across_sessions():
    story = Story()(1, "w x 1")(2, "r x 1")(2, "w y 2")(3, "r y 2")(3, "w z 3")(4, "r z 3")(4, "r x 0")
    assert story.verdicts() == [False, False, False, True]


def test_missing_ones_own_write_violates_every_model():
    story = Story()(1, "w x 1")(1, "r x 0")
    assert story.verdicts() == [False, False, False, False]
    own = quote("judge.own-acknowledged", value="v1", when=answer_time("0.1 s", by="n1"))
    assert story.findings("sessions") == [
        (AnomalyKind.LOST_OWN_WRITE, although(f"eu1…x=v0 {answer_time('0.2 s', from_='n1')}", own))
    ]


def test_a_non_monotonic_read_violates_every_model():
    story = Story()(1, "w x 1")(1, "w x 2")(2, "r x 2")(2, "r x 1")
    assert story.verdicts() == [False, False, False, False]
    back = quote("judge.it-had-read", value="v2", when=answer_time("0.3 s", from_="n2"))
    assert story.findings("sessions") == [
        (AnomalyKind.WENT_BACK, although(f"eu2…x=v1 {answer_time('0.4 s', from_='n2')}", back))
    ]


def test_writes_follow_reads():
    """A session that has seen v2 may not go back to the v1 that v2's writer had read."""
    story = Story()(1, "w x 1")(2, "r x 1")(2, "w x 2")(3, "r x 2")(3, "r x 1")
    assert [kind for kind, _ in story.findings("sessions")] == [AnomalyKind.WENT_BACK]


def test_an_unwritten_value_is_a_phantom_read_in_every_weak_model():
    story = Story()(1, "w x 1")(2, "r x 9")
    text = quote(
        "judge.although",
        answer=f"eu2…x=v9…{answer_time('0.2 s', from_='n2')}",
        proof=quote("judge.unwritten", value="v9", key="x"),
    )
    for model in ("causal", "sessions", "sequential"):
        assert story.findings(model) == [(AnomalyKind.PHANTOM_READ, text)]


def test_a_causal_cycle_is_a_phantom_read():
    """Without real time, a read may precede its write in the history, unless the write depends on that read."""
    assert Story()(1, "r x 1")(2, "w x 1").verdicts() == [True, True, True, True]
    story = Story()(1, "r x 2")(1, "w y 1")(2, "r y 1")(2, "w x 2")
    assert story.verdicts() == [False, False, False, True]
    later = quote("judge.future-read", value="v2", at="0.3 s")
    assert story.findings() == [
        (AnomalyKind.PHANTOM_READ, although(f"eu1…x=v2 {answer_time('0.1 s', from_='n1')}", later))
    ]


def test_an_indeterminate_write_constrains_nothing_until_it_is_read():
    story = Story()(1, "w x 1")(1, "w x 2", Completion.INFO)(2, "r x 1")
    assert story.verdicts() == [True, True, True, True]
    assert story(2, "r x 2")(2, "r x 1").verdicts() == [False, False, False, False]


def test_a_write_that_is_refused_after_it_was_read_charges_its_first_reader():
    write = Operation(1, 1, "eu", "write", "x", 5, at=0, called=0)
    read = Operation(2, 2, "eu", "read", "x", 5, at=0, called=1)
    read.completion, read.returned, read.ended = Completion.OK, 2, 200_000
    referee = CausalChecker()
    referee.invoke(write)
    referee.invoke(read)
    assert referee.complete(read) is None
    write.completion, write.returned, write.ended = Completion.FAIL, 3, 300_000
    anomaly = referee.complete(write)
    assert (anomaly.kind, anomaly.operations, anomaly.at) == (AnomalyKind.PHANTOM_READ, (2, 1), 300_000)


# ── what it cannot judge


def test_a_value_written_twice_gives_unknown_unless_another_key_is_invalid():
    story = Story()(1, "w x 1")(2, "w x 1")(2, "w x 2")(3, "r x 1")
    for check in CHECKS:
        result = check(RecordedHistory(story.operations), CheckBudget())
        assert result.verdict is Verdict.UNKNOWN
        assert quote("checkers.unclear-reads", unclear=1, count=1) in QuotableText(result.why)
    assert story(1, "w y 3")(1, "r y 0").verdicts() == [False, False, False, False]


def test_a_key_with_a_cas_is_skipped_and_the_others_are_checked():
    story = Story()(1, "w x 1")(1, "r x 1")(2, "w y 2")(2, "r y 2")
    swap = replace(story.operations[1], id=9, f="cas", value=(1, 7), called=8, returned=9)
    operations = [*story.operations, swap]
    assert quote("checkers.key-left-out", key="x", f="cas") in QuotableText(
        causal.check_causal(RecordedHistory(operations), CheckBudget()).why
    )
    assert sessions.check_sessions(RecordedHistory(operations), CheckBudget()).decided == ("y",)
    for judge in (CausalChecker, RegisterSessionChecker, SequentialChecker):
        referee = judge()
        assert fed(referee, operations) == []
        assert list(referee.unjudged) == ["x"]


@pytest.mark.parametrize("check", CHECKS)
def test_a_skipped_register_without_a_key_is_called_the_register(check):
    shift = Recording(key="")
    shift.did("write", 1)
    shift.did("cas", (1, 2))
    shift.did("read", 1)
    why = check(shift.recorded(), CheckBudget()).why
    assert why == tr("checkers.key-left-out", key=tr("judge.the-register"), f="cas")


def test_online_check_skips_a_key_once_a_value_is_written_twice():
    story = Story()(1, "w x 1")(2, "w x 1")(2, "r x 0")(2, "w y 3")(2, "r y 0")
    referee = CausalChecker()
    assert [anomaly.kind for _, anomaly in fed(referee, story.operations)] == [AnomalyKind.LOST_OWN_WRITE]
    assert referee.unjudged == {"x": tr("checkers.unjudged-twice", key="x", value=1)}

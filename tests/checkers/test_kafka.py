"""Log histories get the verdicts and anomaly names of Jepsen's `kafka` workload."""

from __future__ import annotations

import io
import json
import random
from collections import Counter
from operator import itemgetter
from typing import Any

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import FAIL, INFO, OK, Operation
from capgame.checkers.history.read import read_history
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.i18n import tr
from tests.checkers.jepsen_definitions import kafka
from tests.checkers.log_store import FAULTS, LogStore
from tests.support.command import capgame
from tests.support.quotes import Quote, quote, refusal, verbatim
from tests.support.sampling import seeds

SENT = 'send [[:send "x" 1] [:send "x" 2] [:send "x" 3]] [[:send "x" [0 1]] [:send "x" [1 2]] [:send "x" [2 3]]]'
ALL = 'poll [[:poll]] [[:poll {"x" [[0 1] [1 2] [2 3]]}]]'
TWO = 'info send [[:send "x" 1] [:send "y" 2]] [[:send "x" [0 1]] [:send "y" [0 2]]]'
KINDS = 14  # that there are


def history(*lines: str) -> str:
    """Return the EDN of sequential operations, each given as "PROCESS [TYPE] F INVOKED [COMPLETED]"."""
    texts = []
    for line in lines:
        process, *words = line.split(maxsplit=2)
        type_ = "ok"
        if words[0] in ("fail", "info"):
            type_, (f, values) = words[0], words[1].split(maxsplit=1)
        else:
            f, values = words
        asked, answered = halves(values)
        for name, value in (("invoke", asked), (type_, answered)):
            texts.append(f"{{:index {len(texts)}, :process {process}, :type :{name}, :f :{f}, :value {value}}}")
    return "\n".join(texts)


def halves(values: str) -> tuple[str, str]:
    """Split two adjacent forms. A single form is returned twice."""
    depth = 0
    for place, character in enumerate(values):
        depth += (character in "[{") - (character in "]}")
        if not depth and character == "]":
            return values[: place + 1], values[place + 1 :].strip() or values
    return values, values


def judged(text: str):
    recorded = read_history(io.BytesIO(text.encode()), "logs.edn")
    return MODELS["kafka"].check(recorded, CheckBudget())


def kinds(text: str) -> set[str]:
    return {anomaly.kind.value for anomaly in judged(text).anomalies}


@pytest.mark.parametrize(
    ("kind", "wrong", "right"),
    [
        (
            "lost-write",
            [f"0 {SENT}", '1 poll [[:poll]] [[:poll {"x" [[1 2] [2 3]]}]]'],
            [f"0 {SENT}", '1 poll [[:poll]] [[:poll {"x" [[0 1] [1 2]]}]]'],  # the last was not polled yet
        ),
        (
            "lost-write",  # its other message was polled, so the send did happen
            [f"0 {TWO}", '1 send [[:send "x" 3]]',
             '2 poll [[:poll]] [[:poll {"x" [[1 3]], "y" [[0 2]]}]]'],
            [f"0 {TWO}", '1 send [[:send "x" 3]]',
             '2 poll [[:poll]] [[:poll {"x" [[1 3]]}]]'],
        ),
        (
            "inconsistent-offsets",
            ['0 send [[:send "x" 1]] [[:send "x" [5 1]]]', '1 send [[:send "x" 2]] [[:send "x" [5 2]]]'],
            ['0 send [[:send "x" 1]] [[:send "x" [5 1]]]', '1 send [[:send "y" 2]] [[:send "y" [5 2]]]',
             '2 poll [[:poll]] [[:poll {"x" [[5 1]]}]]'],
        ),
        (
            "duplicate",
            ['0 send [[:send "x" 1]] [[:send "x" [0 1]]]', '1 poll [[:poll]] [[:poll {"x" [[3 1]]}]]'],
            ['0 send [[:send "x" 1]] [[:send "x" [nil 1]]]', '1 poll [[:poll]] [[:poll {"x" [[3 1]]}]]'],
        ),
        (
            "unseen",
            [f"0 {SENT}", '1 assign ["x"]', '1 poll [[:poll]] [[:poll {"x" [[0 1] [1 2]]}]]',
             "1 poll [[:poll]] [[:poll {}]]"],
            [f"0 {SENT}", '1 assign ["y"]', '1 poll [[:poll]] [[:poll {"x" [[0 1] [1 2]]}]]',
             "1 poll [[:poll]] [[:poll {}]]"],
        ),
        (
            "G1a",
            ['0 fail send [[:send "x" 1]]', '1 poll [[:poll]] [[:poll {"x" [[0 1]]}]]'],
            ['0 info send [[:send "x" 1]]', '1 poll [[:poll]] [[:poll {"x" [[0 1]]}]]'],
        ),
        (
            "phantom-read",
            ['1 poll [[:poll]] [[:poll {"x" [[0 1]]}]]', '0 send [[:send "x" 1]] [[:send "x" [0 1]]]'],
            ['0 send [[:send "x" 1]] [[:send "x" [0 1]]]', '1 poll [[:poll]] [[:poll {"x" [[0 1]]}]]'],
        ),
        (
            "precommitted-read",
            ['0 txn [[:send "x" 1] [:poll]] [[:send "x" [0 1]] [:poll {"x" [[0 1]]}]]'],
            ['0 txn [[:send "x" 1] [:poll]] [[:send "x" [0 1]] [:poll {}]]',
             '0 poll [[:poll]] [[:poll {"x" [[0 1]]}]]'],
        ),
        (
            "poll-skip",
            [f"0 {SENT}", f"1 {ALL}", '2 poll [[:poll]] [[:poll {"x" [[0 1]]}]]',
             '2 poll [[:poll]] [[:poll {"x" [[2 3]]}]]'],
            ['0 send [[:send "x" 1] [:send "x" 3]] [[:send "x" [0 1]] [:send "x" [2 3]]]',  # offset 1 may be a gap
             '2 poll [[:poll]] [[:poll {"x" [[0 1]]}]]', '2 poll [[:poll]] [[:poll {"x" [[2 3]]}]]'],
        ),
        (
            "poll-skip",  # a transaction that failed takes its consumer back
            [f"0 {SENT}", f"1 {ALL}", '2 poll [[:poll]] [[:poll {"x" [[0 1]]}]]',
             '2 fail txn [[:poll]] [[:poll {"x" [[1 2]]}]]', '2 txn [[:poll]] [[:poll {"x" [[2 3]]}]]'],
            [f"0 {SENT}", f"1 {ALL}", '2 poll [[:poll]] [[:poll {"x" [[0 1]]}]]',
             '2 fail txn [[:poll]] [[:poll {"x" [[1 2]]}]]', '2 txn [[:poll]] [[:poll {"x" [[1 2] [2 3]]}]]'],
        ),
        (
            "nonmonotonic-poll",
            [f"0 {SENT}", f"1 {ALL}", '1 assign ["x" "y"]', '1 poll [[:poll]] [[:poll {"x" [[1 2]]}]]'],
            [f"0 {SENT}", f"1 {ALL}", '1 assign ["y"]', '1 assign ["x"]', '1 poll [[:poll]] [[:poll {"x" [[1 2]]}]]'],
        ),
        (
            "nonmonotonic-poll",
            [f"0 {SENT}", f"1 {ALL}", f"1 {ALL}"],
            [f"0 {SENT}", f"1 {ALL}", "1 info crash nil", f"1 {ALL}"],
        ),
        (
            "int-poll-skip",
            [f"0 {SENT}", f"1 {ALL}", '2 poll [[:poll] [:poll]] [[:poll {"x" [[0 1]]}] [:poll {"x" [[2 3]]}]]'],
            [f"0 {SENT}", f"1 {ALL}", '2 poll [[:poll] [:poll]] [[:poll {"x" [[0 1]]}] [:poll {"x" [[1 2]]}]]'],
        ),
        (
            "int-nonmonotonic-poll",
            [f"0 {SENT}", f"1 {ALL}", '2 poll [[:poll]] [[:poll {"x" [[1 2] [0 1]]}]]'],
            [f"0 {SENT}", f"1 {ALL}", '2 poll [[:poll]] [[:poll {"x" [[1 2]], "y" []}]]'],
        ),
        (
            "nonmonotonic-send",
            ['0 send [[:send "x" 1]] [[:send "x" [4 1]]]', '0 send [[:send "x" 2]] [[:send "x" [3 2]]]'],
            ['0 send [[:send "x" 1]] [[:send "x" [4 1]]]', '1 send [[:send "x" 2]] [[:send "x" [3 2]]]',
             '2 poll [[:poll]] [[:poll {"x" [[3 2] [4 1]]}]]'],
        ),
        (
            "int-nonmonotonic-send",  # as the polls tell it
            ['0 send [[:send "x" 1] [:send "x" 2]]', '2 poll [[:poll]] [[:poll {"x" [[3 2] [4 1]]}]]'],
            ['0 send [[:send "x" 1] [:send "x" 2]]', '2 poll [[:poll]] [[:poll {"x" [[3 1] [4 2]]}]]'],
        ),
    ],
)  # fmt: skip
def test_each_anomaly_is_named_and_its_near_miss_is_valid(kind: str, wrong: list[str], right: list[str]) -> None:
    assert kinds(history(*wrong)) == {kind}
    found = judged(history(*right))
    assert (found.verdict.value, found.anomalies) == ("valid", ())


def test_other_sends_may_interleave_with_a_transactions_sends() -> None:
    """`int-send-skip` is reported but allowed."""
    text = history(
        '0 txn [[:send "x" 1] [:send "x" 3]] [[:send "x" [0 1]] [:send "x" [2 3]]]',
        '1 send [[:send "x" 2]] [[:send "x" [1 2]]]',
        f"2 {ALL}",
    )
    found = judged(text)
    assert (found.verdict.value, found.facts) == ("valid", {"allowed": {"int-send-skip": 1}, "unseen": 0})
    assert found.lines == (tr("checkers.log-allowed", count=1, kind="int-send-skip"),)


def test_unpolled_messages_are_counted_as_unseen() -> None:
    found = judged(history(f"0 {SENT}", '1 poll [[:poll]] [[:poll {"x" [[0 1]]}]]'))
    assert (found.verdict.value, found.facts["unseen"]) == ("valid", 2)
    assert found.lines == (tr("checkers.log-unseen", count=2),)


def test_consumers_that_subscribe_may_skip_and_go_back_between_polls() -> None:
    """Not within one, unless the log was rebalanced meanwhile."""
    back = [f"0 {SENT}", f"1 {ALL}", '1 poll [[:poll]] [[:poll {"x" [[1 2]]}]]']
    assert kinds(history('1 assign ["x"]', *back)) == {"nonmonotonic-poll"}
    assert judged(history('1 subscribe ["x"]', *back)).facts["allowed"] == {"nonmonotonic-poll": 1}
    within = history(f"0 {SENT}", f"1 {ALL}", '2 txn [[:poll]] [[:poll {"x" [[1 2] [0 1]]}]]')
    assert kinds(within) == {"int-nonmonotonic-poll"}
    for name in ("x", "y"):
        log = f'{within[:-1]}, :rebalance-log [{{:keys ["{name}"]}}]}}'
        assert kinds(log) == ({"int-nonmonotonic-poll"} if name == "y" else set())


def test_a_consumer_that_seeks_to_the_beginning_may_poll_again() -> None:
    text = history(f"0 {SENT}", f"1 {ALL}", '1 assign ["x"]', f"1 {ALL}")
    assert kinds(text) == {"nonmonotonic-poll"}
    assert not kinds(text.replace('["x"]}', '["x"], :seek-to-beginning? true}'))


@pytest.mark.parametrize(
    "did",
    [
        ['0 assign ["x"]'],
        ['0 info send [[:send "x" 1]]', "1 fail poll [[:poll]]", "2 info crash nil"],
        [f"0 {SENT}"],
        ["0 poll [[:poll]] [[:poll {}]]"],
    ],
)
def test_a_history_without_polled_messages_is_unknown(did: list[str]) -> None:
    assert judged(history(*did)).verdict.value == "unknown"


def test_a_lost_write_report_names_process_key_offset_value_and_line(tmp_path) -> None:
    """The command also suggests the model if none is given."""
    path = tmp_path / "logs.edn"
    path.write_text(history(f"0 {SENT}", '1 poll [[:poll]] [[:poll {"x" [[1 2] [2 3]]}]]'))
    completed = capgame("check", str(path), "--workload", "kafka")
    who, when = tr("judge.process", number=0), tr("judge.event", number=1)
    where = tr("checkers.log-key", key="x") + tr("checkers.log-offset", offset=0)
    assert completed.returncode == 1
    assert tr("check.line", line=1) + quote("checkers.log-lost", clause=f"{who}…1 ({where})…{when}") in completed.stdout
    assert (
        tr("check.line", line=3)
        + tr("judge.process", number=1)
        + " "
        + tr("checkers.log-polled")
        + " x: 1=2 2=3, "
        + tr("checkers.answered", when=tr("judge.at", instant=tr("judge.event", number=3)))
        in completed.stdout
    )
    assert quote("check.fitting", fitting="kafka") in capgame("check", str(path)).stderr


def test_malformed_steps_are_rejected() -> None:
    refused = history('0 send [[:send "x" 1]]', '1 poll [[:poll]] [[:poll {"x" [1 2]}]]')
    with pytest.raises(
        Exception, match=(quote("checkers.argument-of", f="poll", id=2) + "…" + quote("models.log-steps")).pattern
    ):
        judged(refused)


@pytest.mark.parametrize("f", ["send", "txn"])
@pytest.mark.parametrize(
    "result",
    [
        '[[:send "x" [0 2]] [:poll {}]]',
        '[[:send "y" [0 1]] [:poll {}]]',
        '[[:poll {}] [:send "x" [0 1]]]',
        '[[:send "x" [0 1]]]',
        '[[:send "x" [0 1]] [:poll {}] [:poll {}]]',
        "[]",
    ],
)
def test_an_ok_whose_steps_differ_from_its_invocation_is_rejected(f: str, result: str) -> None:
    with refusal(verbatim("logs.edn:2:…") + Quote(r"\b1\b", "1")):
        judged(history(f'0 {f} [[:send "x" 1] [:poll]] {result}'))


@pytest.mark.parametrize("expected", ['[[:send "x" [0 1]]]', '[[:send "x" [0 7]]]'])
def test_an_info_completion_with_other_steps_falls_back_to_the_invocation(expected: str) -> None:
    asked = '[[:send "x" 1] [:send "x" 2]]'
    assert not kinds(history(f"0 info send {asked} {expected}", '1 poll [[:poll]] [[:poll {"x" [[0 1] [1 2]]}]]'))


def as_json(text: str) -> str:
    """Convert the history to JSON lines, in which object keys are strings."""
    recorded = read_history(io.BytesIO(text.encode()), "logs.edn")
    lines = []
    for op in recorded.operations:
        line = {"process": op.process, "f": op.f}
        lines.append((op.called, {**line, "type": "invoke", "value": asked(op)}))
        if op.completion is not None:
            lines.append((op.returned, {**line, "type": op.completion.value, "value": [*map(step, op.value)]}))
    return "\n".join(json.dumps(line) for _, line in sorted(lines, key=lambda it: it[0]))


def asked(op):
    return [
        ["poll"] if str(name) == ":poll" else ["send", step_args[0], step_args[1][1]] for name, *step_args in op.value
    ]


def step(step_args):
    name, *rest = step_args
    return ["poll", {str(key): pairs for key, pairs in rest[0]}] if str(name) == ":poll" else ["send", *rest]


def as_log(text: str) -> str:
    """Convert the history to the four columns of Jepsen's log."""
    return "\n".join("\t".join(line.strip("{}").split(", ", 4)[place].split(" ", 1)[1] for place in (1, 2, 3, 4))
                     for line in text.splitlines())  # fmt: skip


def test_edn_json_and_log_formats_give_the_same_anomalies() -> None:
    """In JSON, integer keys become strings."""
    text = history(f"0 {SENT}", f"1 {ALL}", '2 poll [[:poll]] [[:poll {"x" [[1 2]]}]]', f"2 {ALL}").replace('"x"', "7")
    found = [judged(it).anomalies for it in (text, as_json(text), as_log(text))]
    assert found[0] == found[1] == found[2]
    assert [it.key for it in found[0]] == ["7"]


# ── many histories


@pytest.mark.parametrize("few", seeds(50, 1_000))
def test_a_correct_store_is_always_valid(few: range) -> None:
    """Its clients use transactions, time out, crash and switch logs."""
    for seed in few:
        found = MODELS["kafka"].check(LogStore(seed).history(), CheckBudget())
        assert (found.verdict.value, found.anomalies) == ("valid", ()), seed


@pytest.mark.sampled
@pytest.mark.parametrize("few", seeds(50, 1_000))
@pytest.mark.parametrize("fault", FAULTS)
def test_a_planted_fault_is_found_and_named(fault: str, few: range) -> None:
    planted = 0
    for seed in few:
        store = LogStore(seed, fault)
        found = MODELS["kafka"].check(store.history(), CheckBudget())
        assert {it.kind.value for it in found.anomalies} >= store.planted, seed
        planted += bool(store.planted)
    assert planted > len(few) // 4


def noise(rng: random.Random) -> list[Operation]:
    """Return a few operations with arbitrary contents."""
    operations: list[Operation] = []
    for number in range(1, rng.randint(3, 9)):
        f = rng.choices(["send", "poll", "txn", "assign", "subscribe", "crash"], [6, 7, 3, 2, 1, 1])[0]
        steps = {"send": ["send"] * rng.randint(1, 2), "poll": ["poll"], "txn": ["send", "poll", "poll"]}.get(f, [])
        value = tuple(noisy_step(name, rng) for name in steps) or tuple(rng.sample("xy", rng.randint(1, 2)))
        called, process = 10 * number, rng.randint(1, 3)
        op = Operation(number, process, "", f, "", value, called, called, timed=False)
        op.completion = rng.choice([OK, OK, OK, OK, FAIL, INFO])
        op.returned = op.ended = called + rng.choice([5, 5, 5, 16])
        operations.append(op)
    return operations


def noisy_step(name: str, rng: random.Random) -> tuple[Any, ...]:
    def placed() -> tuple[int | None, int]:
        value = rng.randint(0, 5)
        return rng.choices([value, rng.randint(0, 5), None], [8, 1, 1])[0], value

    if name == "send":
        return "send", rng.choice("xy"), placed()
    shown = [(key, tuple(sorted((placed() for _ in range(rng.randint(0, 3))), key=itemgetter(1)))) for key in "xy"]
    return "poll", tuple(rng.sample(shown, rng.randint(0, 2)))


@pytest.mark.parametrize("few", seeds(500, 20_000))
@pytest.mark.slow
def test_anomalies_match_the_reference_checker_on_random_histories(few: range) -> None:
    seen: Counter[str] = Counter()
    for seed in few:
        operations = noise(random.Random(f"noise {seed}"))
        found = MODELS["kafka"].check(RecordedHistory(operations, timed=False), CheckBudget())
        allowed = {"int-send-skip"}
        if any(op.f == "subscribe" for op in operations):
            allowed |= {"poll-skip", "nonmonotonic-poll"}
        expected = kafka(operations)
        assert {(it.kind.value, it.key) for it in found.anomalies} == {it for it in expected if it[0] not in allowed}, (
            seed
        )
        assert set(found.facts["allowed"]) == {kind for kind, _ in expected if kind in allowed}, seed
        seen.update(kind for kind, _ in expected)
    assert len(seen) == KINDS, seen

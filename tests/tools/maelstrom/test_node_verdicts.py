"""A recording's verdict, its explanation, and where Maelstrom would differ."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path

import pytest

from capgame.i18n import tr, tr_term
from capgame.tools import maelstrom
from tests.support.command import capgame
from tests.support.quotes import QuotableText, answer_time, quote
from tests.tools.maelstrom.programs import Story, lost_in_a_cut, text

RELEASED = sorted(Path(__file__).parents[2].glob("released/*.captest"))


def test_lost_element_is_traced_to_the_message_that_the_cut_dropped(tmp_path: Path) -> None:
    """Neither 17 nor a `msg_id` of 7 is mistaken for element 7."""
    report = lost_in_a_cut(tmp_path).end()
    (finding,) = report.findings
    assert finding.sentence == tr(
        "nodes.lost",
        had=tr("nodes.had-acknowledged", node="n0", f="broadcast", element=7, at="0.4"),
        nodes="n1",
        count=1,
        end="1.1",
    )
    because, steps = maelstrom.build_trail(report.recording, finding)
    assert QuotableText(because).startswith(
        quote("nodes.because-lost", node="n1", element=7, at="0.6", how=quote("nodes.how-cut"), count=1)
    )
    assert [step.kind for step in steps] == ["fault", "ok", "message", "lost", "repair", "wrong"]
    assert tr("nodes.fault-cut", nodes="n1", count=1, others=tr("nodes.and", first="n0", last="n2")) + ": " + tr(
        "nodes.hit", count=1, acknowledged=1
    ) in text(report)


@pytest.mark.parametrize(("finals", "differs"), [(([], [1], [1]), True), (([1], [1], []), False)])
def test_maelstrom_only_looks_at_the_last_final_read(tmp_path: Path, finals: tuple, differs: bool) -> None:
    story = Story(tmp_path, "g-set")
    story.op(1, "add", 1)
    story.finals(*finals)
    report = story.end()
    assert (report.verdict, bool(report.maelstrom)) == ("invalid", differs)


@pytest.mark.parametrize(
    ("finals", "verdict", "expected"),
    [
        (([1], [1], [1]), "valid", ""),
        (([1, 2], [1, 2], [1, 2]), "valid", ""),
        (
            ([1, 2], [1], [1, 2]),
            "invalid",
            quote("nodes.lost", had=quote("nodes.had-shown", node="n0", element=2, at="0.4"), nodes="n1"),
        ),
        (([1, 1], [1], [1]), "invalid", quote("nodes.twice", node="n0", element=1)),
        (([1, "1"], [1], [1]), "invalid", quote("nodes.phantom", node="n0", element='"1"', at="0.4")),
        (([1], [1]), "unknown", quote("nodes.untested-final", nodes="n2")),
    ],
)
def test_an_unanswered_add_counts_once_it_was_seen(tmp_path: Path, finals: tuple, verdict: str, expected: str) -> None:
    story = Story(tmp_path, "g-set")
    story.op(0, "add", 1)
    story.op(1, "add", 2, ends="info", error="net-timeout")
    story.finals(*finals)
    report = story.end()
    assert report.verdict == verdict
    assert expected in QuotableText(text(report))


@pytest.mark.parametrize(
    ("read", "expected"),
    [
        (10, tr_term("valid") + ": "),
        (7, quote("nodes.too-few", count=3) + ". " + quote("nodes.because-cut-adds", count=2)),
        (17, quote("nodes.too-many", count=7) + ". " + quote("nodes.because-own-twice", count=2, node="n0")),
        (11, quote("nodes.because-overshot", at="0.8", node="n0", value=11, most=10)),
    ],
)
def test_wrong_counter_value_is_explained_by_a_common_mistake(tmp_path: Path, read: int, expected: str) -> None:
    story = Story(tmp_path, "g-counter")
    story.op(0, "add", 4)
    story.op(0, "add", 3)
    story.fault("cut", "n0")
    story.op(1, "add", 1)
    story.op(2, "add", 2)
    story.fault("heal")
    story.finals(read, 10, 10)
    assert expected in QuotableText(text(story.end()))


def test_missing_key_after_a_write_is_a_wrong_read(tmp_path: Path) -> None:
    story = Story(tmp_path, "lin-kv")
    story.op(0, "write", 3, key=0)
    story.op(1, "read", None, 3, key=0)
    story.fault("kill", "n1")
    story.fault("restart", "n1")
    story.op(1, "read", None, None, key=0)
    wording = QuotableText(text(story.end()))
    assert quote("judge.read", value="k0=nil", when=answer_time("0.6 s", from_="n1")) in wording
    assert quote("nodes.because-restarted", node="n1", at="0.4") in QuotableText(wording)
    assert quote("nodes.maelstrom-nil") in wording


@pytest.mark.parametrize(("error", "verdict"), [("precondition-failed", "unknown"), ("not-supported", "invalid")])
def test_an_operation_that_never_succeeds_is_never_valid(tmp_path: Path, error: str, verdict: str) -> None:
    story = Story(tmp_path, "lin-kv")
    story.op(0, "write", 3, key=0)
    story.op(1, "read", None, 3, key=0)
    story.op(1, "cas", [1, 2], key=0, ends="fail", error=error)
    assert story.end().verdict == verdict


@pytest.mark.parametrize(("level", "verdict"), [("read-committed", "valid"), ("serializable", "invalid")])
def test_transactions_are_checked_against_the_requested_model(tmp_path: Path, level: str, verdict: str) -> None:
    story = Story(tmp_path, "txn-list-append", consistency_models=(level,))
    story.op(0, "txn", [["r", 2, None], ["append", 1, 1]])
    story.op(1, "txn", [["r", 1, None], ["append", 2, 1]])
    story.op(2, "txn", [["r", 1, None], ["r", 2, None]], [["r", 1, [1]], ["r", 2, [1]]])
    assert story.end().verdict == verdict


@pytest.mark.parametrize(("wanted", "verdict"), [(0, "valid"), (0.6, "valid"), (1, "invalid")])
def test_availability_is_the_share_that_succeeded(tmp_path: Path, wanted: float, verdict: str) -> None:
    story = Story(tmp_path, "unique-ids", availability=wanted)
    story.op(0, "generate", None, 1)
    story.op(1, "generate", None, "1")
    story.op(2, "generate", ends="fail", error="temporarily-unavailable")
    assert story.end().verdict == verdict


@pytest.mark.parametrize("workload", maelstrom.WORKLOADS)
def test_a_run_without_operations_is_unknown(tmp_path: Path, workload: str) -> None:
    assert Story(tmp_path, workload).end().verdict == "unknown"


def test_a_run_that_was_stopped_is_not_valid(tmp_path: Path) -> None:
    story = Story(tmp_path, "echo")
    story.op(0, "echo", "a")
    assert story.end("stopped").verdict == "unknown"


@pytest.mark.parametrize(
    ("each", "by_hand", "asked", "verdict", "passed"),
    [
        (19, False, "", "valid", ["broadcast-fast", "broadcast-frugal"]),
        (25, False, "", "valid", ["broadcast-fast"]),
        (25, False, "broadcast-frugal", "invalid", []),
        (19, True, "", "valid", []),
    ],
)
def test_a_challenge_is_passed_by_its_settings_and_targets(
    tmp_path: Path, each: int, by_hand: bool, asked: str, verdict: str, passed: list[str]
) -> None:
    story = Story(tmp_path, plan=replace(maelstrom.CHALLENGES["broadcast-fast"].plan, challenge=asked))
    story.op(0, "broadcast", 1)
    story.fault("heal", by_hand=by_hand)
    for _ in range(499):
        story.op(1, "read", None, [1], took_us=1000)
    story.servers = 525 * each
    story.rest()
    story.finals(*[[1]] * 25)
    report = story.end()
    assert (report.verdict, report.passed) == (verdict, passed)


def test_truncated_recording_is_read_up_to_its_end(tmp_path: Path) -> None:
    story = lost_in_a_cut(tmp_path)
    story.end()
    story.path.write_bytes(story.path.read_bytes()[:-400].replace(b"\n", b"\r\n"))
    completed = capgame("test", "--look", str(story.path), "--json")
    assert (completed.returncode, json.loads(completed.stdout)["ended"]) == (2, "stopped")


@pytest.mark.slow
def test_damaged_recording_never_crashes_the_reader(tmp_path: Path) -> None:
    """Each field of each event is replaced in turn."""
    story = lost_in_a_cut(tmp_path)
    story.end()
    head, *events = story.path.read_text().splitlines()
    for place, event in enumerate(map(json.loads, events[:16])):
        for field in range(len(event)):
            for other in (None, "x", [[]]):
                changed = json.dumps([*event[:field], other, *event[field + 1 :]], separators=(",", ":"))
                story.path.write_text("\n".join([head, *events[:place], changed, *events[place + 1 :], ""]))
                completed = capgame("test", "--look", str(story.path))
                assert completed.returncode != 255, (changed, completed.stderr)


@pytest.mark.parametrize("path", RELEASED, ids=lambda path: path.name)
def test_a_released_recording_is_still_judged(path: Path) -> None:
    completed = capgame("test", "--look", str(path))
    assert completed.returncode == 1
    assert quote("nodes.because-lost", how=quote("nodes.how-cut"), count=1) in completed.stdout


@pytest.mark.parametrize("early", [True, False], ids=["ahead of the elements", "behind them"])
def test_protocol_round_field_is_not_mistaken_for_an_element(tmp_path: Path, early: bool) -> None:
    story = Story(tmp_path, "broadcast")
    for number in range(2 * early):
        story.message("n2", "n1", type="ping", round=number)
    for element in range(2):
        story.op(0, "broadcast", element)
        story.message("n0", "n1", "cut" * element, type="gossip", element=element)
    story.now += 1_000_000
    for number in range(2):
        story.message("n2", "n1", type="ping", round=number)
    story.finals([0, 1], [0], [0, 1])
    assert quote("nodes.because-lost", node="n1", element=1, count=1) in QuotableText(text(story.end()))


def test_a_stale_read_of_seq_kv_is_named_as_the_cause(tmp_path: Path) -> None:
    story = Story(tmp_path, "g-counter")
    story.op(0, "add", 4)
    story.event("invoke", 0, 0, "n0", "read", None, None, True)
    story.message("n0", "seq-kv", type="read", key="sum", msg_id=9)
    story.event("stale", "n0", '"sum"', "0", "4")
    story.message("seq-kv", "n0", type="read_ok", value=0, in_reply_to=9)
    story.event("done", 0, "ok", 0, "n0", "")
    wording = QuotableText(text(story.end()))
    assert quote("nodes.because-stale", node="n0", key='"sum"', at="0.5", value=0, newest=4) in wording
    assert 'seq-kv → n0 {"type":"read_ok","value":0}' in wording


def test_a_log_whose_final_polls_fail_is_not_valid(tmp_path: Path) -> None:
    story = Story(tmp_path, "kafka")
    story.op(0, "assign", ["9"])
    story.op(0, "send", [["send", "9", 1]], [["send", "9", [0, 1]]])
    story.op(0, "poll", [["poll"]], [["poll", {"9": [[0, 1]]}]])
    story.op(0, "send", [["send", "9", 2]], [["send", "9", [1, 2]]])
    story.op(0, "assign", ["9"], final=True)
    story.op(0, "poll", [["poll"]], final=True, ends="info", error="net-timeout")
    assert QuotableText(story.end().untested).startswith(quote("nodes.untested-unpolled", count=1))


@pytest.mark.parametrize(("killed", "verdict"), [("n1", "valid"), ("n2", "invalid")])
def test_a_node_that_was_killed_need_not_echo(tmp_path: Path, killed: str, verdict: str) -> None:
    story = Story(tmp_path, "echo")
    story.op(0, "echo", "a")
    story.fault("kill", killed)
    story.op(1, "echo", "b", ends="info", error="net-timeout")
    assert story.end().verdict == verdict


def test_set_verdict_is_unknown_if_some_nodes_are_never_asked(tmp_path: Path) -> None:
    story = Story(tmp_path, plan=maelstrom.MaelstromPlan("g-set", ("./node",), maelstrom.node_names(3), 1))
    story.op(0, "add", 1)
    story.finals([1])
    assert QuotableText(story.end().untested).startswith(
        quote("nodes.untested-unasked", nodes=tr("nodes.and", first="n1", last="n2"))
    )

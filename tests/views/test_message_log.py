"""The messages behind a wrong answer are found for a strategy that does nothing to label them."""

from __future__ import annotations

import re
from collections.abc import Sequence

import pytest

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.sim.requests import Write
from capgame.views.playback.messages import record_messages
from capgame.views.sequence.fields import format_body
from capgame.views.sequence.listing import MAX_ROWS, listing_lines
from capgame.views.sequence.messages import proof_operations
from capgame.views.sequence.view import MessageLog, MessageRow, RowKind
from tests.tools.soak.classic_bugs import ABD, BUGS, loaded

LEVEL = """
capgame: 1
id: messages
cluster:
  regions: {{us: {{nodes: n1 n2 n3, clients: {rate}/s}}}}
  rtt: {{inside: 10ms}}
  jitter: 0%
strategies: [{strategy}]
workload: {{kind: register, keys: 1, retry: 1}}
deadline: 200ms
duration: 3s
faults: [{faults}]
requests: [{requests}]
score: {{uptime: 50%}}
"""
WRITE = "{at: 100ms, to: n1, op: write, key: x, value: 9001}"
READ = "{at: 500ms, to: n2, op: read, key: x}"
POWER_LOSS = "{at: 300ms, for: 10ms, crash: n1 n2 n3, disk: lose}"
NO_SYNC = BUGS["no-sync"].source


def explained(source: str, faults: Sequence[str], requests: Sequence[str], rate: int = 0) -> MessageLog:
    """Return the log of the first wrong answer on the key `x`."""
    with loaded(source) as name:
        text = LEVEL.format(strategy=name, rate=rate, faults=", ".join(faults), requests=", ".join(requests))
        run = run_level(load_text(text))
        anomaly = next(charge.anomaly for charge in run.service.judge.charges if charge.anomaly.key == "x")
        proof = proof_operations(run.service.judge.history.operations, anomaly)
        return record_messages(run.config, (), 0, anomaly.at).explain(anomaly, proof)


def outline(log: MessageLog, label: str) -> list[str]:
    rows = (row for row in log.rows if row.label == label and row.source)
    return [f"{row.source}>{','.join(row.targets)} {row.text.partition('(')[0]} {row.remark}".strip() for row in rows]


def test_an_operation_has_every_message_of_both_its_rounds_in_order() -> None:
    log = explained(NO_SYNC, [POWER_LOSS], [WRITE, READ])
    late = f"[{tr('messages.too-late')}]"
    assert outline(log, "A") == [
        *("us1>n1 Write", "n1>n1 Query", "n1>n2,n3 Query", "n2>n1 Has", f"n3>n1 Has {late}"),
        *("n1>n1 Store", "n1>n2,n3 Store", "n2>n1 Stored", f"n3>n1 Stored {late}", "n1>us1 Ok"),
    ]
    assert "Store(key='x', tag=(1, 'n1', 1, 1), value=9001)" in [row.text for row in log.rows]
    assert [row.kind for row in log.rows if not row.source] == [RowKind.FAULT, RowKind.REPAIR, RowKind.WRONG]


@pytest.mark.parametrize(
    ("source", "fault"),
    [
        (NO_SYNC, ""),
        (NO_SYNC, "{at: 1ms, for: 2s, slow: n1 n2, factor: 9}"),
        (NO_SYNC, "{at: 50ms, for: 100ms, pause: n1}"),
        (NO_SYNC.replace("        replies = ", "        await self.sleep(3_333)\n        replies = "), ""),
    ],
    ids=["plain", "queued", "paused", "sleeping"],
)
def test_messages_of_other_operations_are_left_out(source: str, fault: str) -> None:
    log = explained(source, [POWER_LOSS, *filter(None, [fault])], [WRITE, READ], rate=60)
    texts = [row.text for row in log.rows if row.source]
    assert set(re.findall(r"key='(\w+)'", " ".join(texts))) == {"x"}
    for label in "AB":
        names = [line.split()[1] for line in outline(log, label)]
        assert (names.count("Query"), names.count("Store"), names.count("Ok")) == (2, 2, 1)


def test_message_that_meets_a_cut_or_a_stopped_node_on_arrival_is_lost() -> None:
    lost = f"[{tr('messages.lost')}]"
    for fault in ("cut: n1 -/> n3", "crash: n3"):
        log = explained(NO_SYNC, [f"{{at: 119ms, for: 2ms, {fault}}}", POWER_LOSS], [WRITE, READ])
        assert [line for line in outline(log, "A") if "Store " in f"{line} "][1:] == [
            "n1>n2 Store",
            f"n1>n3 Store {lost}",
        ]


def test_both_attempts_of_a_retried_write_are_listed_even_after_its_answer() -> None:
    requests = [
        WRITE.replace("}", ", retry: on}"),
        "{at: 600ms, to: n3, op: write, key: x, value: 2}",
        "{at: 1200ms, to: n3, op: read, key: x}",
    ]
    lines = outline(explained(ABD.read_text(), ["{at: 50ms, for: 950ms, pause: n1}"], requests), "A")
    assert lines[:2] == [
        f"us1>n1 Write [{tr('messages.delayed', at='1.000')}]",
        f"us1>n2 Write [{tr('messages.retry')}]",
    ]
    assert lines.index("n2>us1 Ok") < lines.index("n1>n2,n3 Store")


def test_lost_write_is_followed_by_a_final_read() -> None:
    lines = outline(explained(NO_SYNC, [POWER_LOSS], [WRITE]), "")
    assert [line for line in lines if tr("messages.auditor") in line] == ["final>n1 Read", "n1>final Ok"]


def test_read_that_ends_after_the_shift_needs_no_final_read() -> None:
    assert outline(explained(NO_SYNC, [POWER_LOSS], [WRITE, READ.replace("500ms", "2999ms")]), "") == []


def test_retry_of_a_request_is_reported_as_unused_if_the_workload_has_none() -> None:
    text = LEVEL.format(strategy="raft", rate=0, faults="", requests=WRITE.replace("}", ", retry: on}"))
    assert not load_text(text).warnings
    assert [warning.thing for warning in load_text(text.replace("retry: 1", "retry: 0")).warnings] == [
        "requests[0].retry"
    ]


def test_recording_does_not_change_the_run() -> None:
    level = load_text(LEVEL.format(strategy="raft", rate=30, faults="{at: 1s, for: 1s, pause: leader}", requests=WRITE))
    run = run_level(level)
    recording = record_messages(run.config, (), 0, level.duration_us + 1)
    assert recording.operations == run.service.judge.history.operations


def test_fields_cannot_control_the_terminal_and_stay_short() -> None:
    class Hostile:
        def __repr__(self) -> str:
            return "\x1b[2J\nnext"

    assert format_body(Write("k", Hostile(), 1)) == "Write(key='k', value=?[2J next, identity=1)"
    assert format_body(Write("k", tuple(range(99)), 1)) == "Write(key='k', value=(0, 1, 2, …, 96, 97, 98), identity=1)"


def test_long_listing_keeps_its_start_and_end_and_counts_the_rest() -> None:
    rows = tuple(MessageRow(at, f"M{at}", source="n1", targets=("n2",)) for at in range(MAX_ROWS + 7))
    lines = list(listing_lines(MessageLog(("n1", "n2"), rows)))[1:]
    assert (lines[0].split()[-1], lines[-1].split()[-1]) == ("M0", f"M{MAX_ROWS + 6}")
    assert lines[MAX_ROWS // 2] == tr("messages.left-out", count=7)
    assert len(lines) == MAX_ROWS + 1


def test_a_message_without_the_key_belongs_to_the_operation_that_waits_for_it() -> None:
    source = NO_SYNC.replace("class Stored(", "class Hello(NamedTuple):\n    pass\n\n\nclass Stored(")
    source = source.replace(
        "    @on(Query)", "    @on(Hello)\n    def hello(self, *_):\n        return Stored()\n\n    @on(Query)"
    )
    source = source.replace("        return max(await", "        await self.ask(Hello())\n        return max(await")
    assert "n1>n2,n3 Hello" in outline(explained(source, [POWER_LOSS], [WRITE, READ]), "A")

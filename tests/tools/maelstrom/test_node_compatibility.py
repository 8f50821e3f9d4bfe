"""Agreement with Maelstrom and Elle: unset keys, consistency models, workload mixes, and flags that do nothing."""

from __future__ import annotations

import json
import os
from collections import Counter
from pathlib import Path

import pytest

from capgame.i18n import join_names, tr
from capgame.tools import maelstrom
from tests.support.command import capgame
from tests.support.quotes import quote
from tests.tools.maelstrom.programs import Story, lost_in_a_cut, run, script, text, verdict

needs_processes = pytest.mark.skipif(os.name != "posix", reason="capgame test needs process groups")
TXN = "-w txn-rw-register --node-count 1 --time-limit 0.3 --rate 200 --key-count 1 --max-txn-length 20 --seed MANGO"
SERIAL_STORE = """
    if kind == "txn":
        store = globals().setdefault("store", {{}})
        for step in body["txn"]:
            if step[0] == "w": store[step[1]] = step[2]
            else: step[2] = store.get(step[1], {unset})
        reply(txn=body["txn"])
"""


def unset_key_reads_as(folder: Path, value, level: str = "strict-serializable") -> Story:
    story = Story(folder, "txn-rw-register", consistency_models=(level,))
    story.op(0, "txn", [["r", 9, None], ["w", 9, 1]], [["r", 9, value], ["w", 9, 1]])
    story.op(1, "txn", [["r", 9, None], ["r", 8, None]], [["r", 9, 1], ["r", 8, value]])
    return story


@pytest.mark.parametrize("level", ["read-uncommitted", "read-committed", "read-atomic", "strict-serializable"])
def test_unset_key_may_read_as_zero_with_a_note(tmp_path: Path, level: str) -> None:
    report = unset_key_reads_as(tmp_path, 0, level).end()
    sentence = tr("nodes.unset-zero", node="n0", key=9)
    assert report.verdict == "valid"
    assert sentence in text(report)
    assert maelstrom.report_to_json(report)["notes"] == [
        {"at": 0.2, "kind": "unset-zero", "sentence": sentence, "count": 2}
    ]


def test_an_unset_key_that_reads_as_null_needs_no_note(tmp_path: Path) -> None:
    report = unset_key_reads_as(tmp_path, None).end()
    assert (report.verdict, maelstrom.report_to_json(report)["notes"]) == ("valid", [])


@pytest.mark.parametrize("garbage", [-1, 7, "", "0", False, 0.5, []])
@pytest.mark.parametrize("unset", [0, None])
def test_other_unwritten_values_are_garbage_reads(tmp_path: Path, unset, garbage) -> None:
    story = unset_key_reads_as(tmp_path, unset, "read-uncommitted")
    story.op(2, "txn", [["r", 5, None]], [["r", 5, garbage]])
    report = story.end()
    assert [finding.kind for finding in report.findings] == ["garbage-read"]
    assert report.maelstrom == [tr("nodes.maelstrom-garbage")]
    assert "?." not in text(report)


@pytest.mark.parametrize(("level", "expected"), [("read-committed", "valid"), ("strict-serializable", "invalid")])
def test_zero_after_a_write_is_as_stale_as_null(tmp_path: Path, level: str, expected: str) -> None:
    story = unset_key_reads_as(tmp_path, 0, level)
    story.op(2, "txn", [["r", 9, None]], [["r", 9, 0]])
    assert story.end().verdict == expected


def test_check_accepts_zero_only_with_the_initial_option(tmp_path: Path) -> None:
    story, history = unset_key_reads_as(tmp_path, 0), str(tmp_path / "h.edn")
    story.end()
    assert capgame("test", "--look", str(story.path), "--history", history).returncode == 0
    assert capgame("check", history, "--model", "rw-register").returncode == 3
    assert capgame("check", history, "--model", "rw-register", "--initial", "0").returncode == 0


@pytest.mark.slow
@needs_processes
@pytest.mark.parametrize(
    ("unset", "models", "notes"),
    [(0, "read-uncommitted", ["unset-zero"]), (None, "read-atomic,causal-cerone,parallel-snapshot-isolation", [])],
)
def test_a_serial_store_is_valid(tmp_path: Path, unset, models: str, notes: list[str]) -> None:
    """With this seed the first transaction already reads an unset key and a written one."""
    program = script(tmp_path, SERIAL_STORE.format(unset=unset))
    document = verdict(tmp_path, f"{TXN} --consistency-models {models}", program)
    kinds = [note["kind"] for note in document["notes"] if note["kind"] != "slow-start"]
    assert (document["verdict"], kinds, document["ignored_flags"]) == ("valid", notes, [])


@pytest.mark.parametrize(("level", "kinds"), [("PL-2", []), ("read-atomic", ["fractured-read"])])
def test_read_atomic_rejects_a_fractured_read(tmp_path: Path, level: str, kinds: list[str]) -> None:
    story = Story(tmp_path, "txn-rw-register", consistency_models=(level,))
    story.op(0, "txn", [["w", 1, 1], ["w", 2, 1]])
    story.op(1, "txn", [["r", 1, None], ["r", 2, None]], [["r", 1, 1], ["r", 2, None]])
    report = story.end()
    assert [finding.kind for finding in report.findings] == kinds
    assert report.maelstrom == [tr("nodes.maelstrom-visibility", level=level) for _ in kinds]


def test_an_unsupported_model_is_refused_before_the_run() -> None:
    answer = capgame("test", "-w", "txn-rw-register", "--bin", "sh", "--consistency-models", "serializable,prefix")
    assert answer.returncode == 254
    assert quote("txn.unsupported-advice", nearest="causal-cerone or snapshot-isolation") in answer.stderr


@pytest.mark.parametrize(
    ("workload", "share", "deltas"), [("g-counter", 1 / 3, range(5)), ("pn-counter", 1 / 2, range(-5, 5))]
)
def test_counters_have_maelstroms_share_of_adds(workload: str, share: float, deltas: range) -> None:
    generator = maelstrom.WORKLOADS[workload](maelstrom.MaelstromPlan(workload, seed="MANGO"))
    adds = Counter(ask.value for ask in (generator.next_request(0) for _ in range(6_000)) if ask.f == "add")
    assert adds.total() / 6_000 == pytest.approx(share, abs=0.02)
    assert sorted(adds) == list(deltas)


@needs_processes
@pytest.mark.parametrize(("service", "expected"), [("lww-kv", [tr("nodes.maelstrom-lww")]), ("seq-kv", [])])
def test_using_lww_kv_adds_a_note_about_maelstrom(tmp_path: Path, service: str, expected) -> None:
    program = script(tmp_path, f"if kind == 'init': send(me, {service!r}, type='read', key=1, msg_id=1)")
    assert verdict(tmp_path, "-w echo --node-count 1 --time-limit 0.1", program)["maelstrom"] == expected


@needs_processes
def test_flags_without_effect_are_named_in_the_text_and_the_json(tmp_path: Path) -> None:
    unused = {
        "--no-ssh": "", "--username": "root", "--topology": "line", "--consistency-models": "serializable",
        "--key-count": "2", "--max-txn-length": "2", "--max-writes-per-key": "2", "--recovery": "1", "--nodes": "a,b",
        "--latency-dist": "uniform", "--nemesis-interval": "1", "--ink": "ascii", "--nemesis partition": "",
    }  # fmt: skip
    flags = " ".join(f"{flag} {value}" for flag, value in unused.items())
    answer = run(tmp_path, f"-w echo --node-count 1 --time-limit 0.1 --json {flags}", script(tmp_path))
    ignored = {entry["flag"]: entry["why"] for entry in json.loads(answer.stdout)["ignored_flags"]}
    assert (answer.returncode, set(ignored)) == (0, set(unused))
    assert ignored["--topology"] == tr("nodes.no-effect-workload", workloads=join_names(["broadcast"]), workload="echo")
    assert all(tr("nodes.no-effect", flag=flag, why=why) in answer.stderr for flag, why in ignored.items())


@pytest.mark.parametrize("workload", maelstrom.WORKLOADS)
@pytest.mark.parametrize("field", ["key_count", "max_txn_length", "max_writes_per_key"])
def test_a_workload_declares_exactly_the_flags_that_change_its_operations(workload: str, field: str) -> None:
    def operations(**settings) -> list:
        generator = maelstrom.WORKLOADS[workload](maelstrom.MaelstromPlan(workload, seed="MANGO", **settings))
        return [generator.next_request(0) for _ in range(200)]

    flag = "--" + field.replace("_", "-")
    assert (operations(**{field: 1}) != operations()) == (flag in maelstrom.WORKLOADS[workload].flags)


@pytest.mark.parametrize(
    ("words", "flags"),
    [
        ("--explain echo", []),
        ("--explain echo --json --bin x --challenges", ["--bin", "--challenges", "--json"]),
        ("--challenges --saves . --json", []),
        ("--challenges --saves . --rate 3 -- x", ["--rate", "-- ARGS"]),
        ("--look story.captest --plain --history h.edn", []),
        ("--look story.captest --test-count 2 --log-stderr --ink line", ["--test-count", "--log-stderr", "--ink"]),
    ],
)
def test_a_mode_that_starts_no_nodes_names_the_flags_it_ignores(tmp_path: Path, monkeypatch, words: str, flags) -> None:
    monkeypatch.chdir(tmp_path)
    lost_in_a_cut(tmp_path).end()
    why = tr("nodes.no-effect-with", other=words.split()[0])
    warnings = capgame("test", *words.split()).stderr.splitlines()
    assert warnings == [tr("nodes.no-effect", flag=flag, why=why) for flag in flags]


def test_an_empty_list_of_nodes_is_refused() -> None:
    answer = capgame("test", "--bin", "sh", "--nodes", ",")
    assert answer.returncode == 254
    assert quote("nodes.names-expected") in answer.stderr

"""Real programs in real time. Each run is short, and nothing here depends on how fast the machine is."""

from __future__ import annotations

import json
import os
import select
import signal
import subprocess
import sys
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest

from capgame.i18n import tr, tr_term
from capgame.tools import maelstrom
from capgame.tools.maelstrom.runner import cluster
from tests.support.command import capgame
from tests.support.quotes import QuotableText, quote
from tests.support.sampling import soak_size
from tests.tools.maelstrom.programs import example, run, script, verdict

pytestmark = pytest.mark.skipif(os.name != "posix", reason="capgame test needs process groups")
ECHO = "-w echo --node-count 1 --time-limit 0.2 --rate 50"
SHORT = "--node-count 3 --rate 60 --time-limit 1.5 --recovery 1.5"
COUNTER = "-w g-counter --node-count 3 --rate 100 --time-limit 0.8 --recovery 1"
RAFT = "--node-count 3 --concurrency 2n --rate 60 --time-limit 6 --nemesis partition"
LOG = "-w kafka --node-count 2 --concurrency 4n --rate 400 --latency 5 --time-limit 1.5 --recovery 0"
TWINS = {
    "no-retry": (
        "broadcast.js",
        f"-w broadcast {SHORT} --nemesis partition",
        quote("nodes.because-lost", how=quote("nodes.how-cut"), count=1),
    ),
    "from-memory": ("broadcast.js", f"-w g-set {SHORT} --nemesis kill", "It came back without it"),
    "counts-twice": (
        "counter.c",
        f"{COUNTER} --nemesis partition",
        quote("nodes.because-own-twice"),
    ),
    "same-ids": ("counter.c", "-w unique-ids --rate 100 --time-limit 0.5", quote("nodes.id-twice")),
    "stale-leader": ("raft.py", f"-w lin-kv {RAFT}", "without hearing from any other node."),
    "offset-twice": ("log.py", LOG, quote("nodes.offset-twice")),
}
SLOW = ("from-memory", "stale-leader", "no-retry", "offset-twice")


@pytest.mark.slow
@pytest.mark.parametrize("mistake", [pytest.param(it, marks=[pytest.mark.soak] * (it in SLOW)) for it in TWINS])
def test_example_node_passes_the_run_that_its_broken_variant_fails(mistake: str, tmp_path: Path) -> None:
    name, flags, sentence = TWINS[mistake]
    wrong = run(tmp_path, flags, example(name, tmp_path, mistake))
    assert wrong.returncode == 1, wrong.stdout
    assert sentence in QuotableText(wrong.stdout)
    failed = (tmp_path / "run.captest").rename(tmp_path / "failed.captest")
    mended = run(tmp_path, f"--again {failed} --history {tmp_path / 'h.edn'}", example(name, tmp_path))
    assert mended.returncode == 0, mended.stdout
    assert maelstrom.MaelstromRecording(tmp_path / "run.captest").scripted == sum(
        not op.request.final for op in maelstrom.MaelstromRecording(failed).ops
    )

    before, after = (maelstrom.MaelstromRecording(path).script() for path in (failed, tmp_path / "run.captest"))
    assert [fault.kind for fault in after.faults] == [fault.kind for fault in before.faults]
    assert all(one.aimed or one.nodes == two.nodes for one, two in zip(before.faults, after.faults, strict=True))
    for worker, asks in before.requests.items():
        assert [ask for _, ask in after.requests[worker]] == [ask for _, ask in asks]
    workload = flags.split()[1]
    reading = ["--workload", workload, *["--initial", "nil"] * (workload == "lin-kv")]
    assert capgame("check", str(tmp_path / "h.edn"), *reading).returncode == 0


@pytest.mark.soak
@pytest.mark.parametrize("mistake", TWINS)
def test_example_nodes_always_pass_and_broken_variants_almost_always_fail(mistake: str, tmp_path: Path) -> None:
    name, flags, sentence = TWINS[mistake]
    runs, tries = soak_size(20, 1), soak_size(10, 2)
    assert [run(tmp_path, flags, example(name, tmp_path)).returncode for _ in range(runs)] == [0] * runs
    assert (
        sum(sentence in run(tmp_path, flags, example(name, tmp_path, mistake)).stdout for _ in range(tries))
        >= tries - 1
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("workload", "name"), [("txn-list-append", "raft.py"), ("txn-rw-register", "raft.py"), ("pn-counter", "counter.c")]
)
def test_other_workloads_pass_and_check_agrees(workload: str, name: str, tmp_path: Path) -> None:
    history = str(tmp_path / "h.jsonl")
    flags = f"-w {workload} --node-count 1 --rate 100 --time-limit 1.5 --recovery 0 --history {history}"
    assert run(tmp_path, flags, example(name, tmp_path)).returncode == 0
    assert capgame("check", history, "--workload", workload).returncode == 0


@pytest.mark.slow
def test_new_node_passes_the_first_challenge_and_it_is_saved(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    echo = maelstrom.CHALLENGES["echo"]
    monkeypatch.setitem(maelstrom.CHALLENGES, "echo", replace(echo, plan=replace(echo.plan, time_limit=0.2)))
    assert capgame("new", "node.py").returncode == 0
    assert capgame("new", "node.py").returncode == 2
    completed = capgame("test", "--challenge", "echo", "--bin", "node.py", "--saves", "saves")
    assert (
        tr("nodes.passed", names="echo", count=1) + "\n" + quote("nodes.path-next", name="unique-ids")
        in completed.stdout
    )
    assert "✓ echo" in capgame("test", "--challenges", "--saves", "saves").stdout
    assert capgame("test", "--look", "store/latest.captest").returncode == 0


def test_node_gets_the_same_names_ids_and_envelopes_as_in_maelstrom(tmp_path: Path) -> None:
    """Arguments that aren't flags go to the node, and an en dash pasted from a web page counts as a hyphen."""
    flags = f"-w broadcast --node-count 2 –-rate 0 --time-limit 0.1 --recovery 0 --no-ssh --logs {tmp_path}"
    node = script(
        tmp_path, "print(json.dumps([sys.argv[1:], m]), file=sys.stderr)\nif kind == 'read': reply(messages=None)"
    )
    assert run(tmp_path, flags, [*node, "--help", "a b;"]).returncode == 2
    (words, init), (_, topology), (_, read) = map(json.loads, (tmp_path / "n1.log").read_text().splitlines())
    assert words == ["--help", "a b;"]
    body = {"type": "init", "node_id": "n1", "node_ids": ["n0", "n1"], "msg_id": 1}
    assert init == {"id": 1, "src": "c1", "dest": "n1", "body": body}
    assert (topology["src"], topology["body"]["topology"]) == ("c3", {"n0": ["n1"], "n1": ["n0"]})
    assert (read["src"], read["body"]) == ("c5", {"type": "read", "msg_id": 1})


@pytest.mark.slow
def test_protocol_mistakes_are_reported_and_the_run_continues(tmp_path: Path) -> None:
    each = """
        if kind == "init":
            print("starting \\x1b[2J")
            send(me, "lin_kv", type="read")
            send(me, "lin-tso", type="now")
            send(me, "c77", type="hello")
        if kind == "echo":
            send(me, m["src"], type="echo_ok")
            reply(echo=body["echo"], note=1)
            continue
    """
    completed = run(tmp_path, ECHO, script(tmp_path, each))
    assert completed.returncode == 0
    for words in (
        quote("nodes.stdout-text"),
        quote("errors.did-you-mean", names="lin-kv"),
        quote("nodes.service-unknown", type='"now"'),
        "c77",
        quote("nodes.reply-to-nothing", id=1),
        quote("nodes.reply-extra", key='"note"'),
    ):
        assert words in QuotableText(completed.stderr)
        assert words in QuotableText(completed.stdout)
    assert quote("nodes.maelstrom-deaf") in QuotableText(completed.stdout)
    assert "\x1b" not in completed.stdout + completed.stderr


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("each", "code", "expected"),
    [
        ("continue", 255, quote("nodes.init-silent", node="n0")),
        ("sys.exit('no module named x')", 255, "no module named x"),
        ("print('{\"src\": 1}', end=''); sys.exit()", 255, quote("nodes.no-newline")),
        ("if kind == 'echo': sys.exit(3)", 1, quote("nodes.died", node="n0", status=3)),
        (
            "if kind == 'echo': reply(); continue",
            1,
            quote("nodes.reply-malformed", example='{"type":"echo_ok","echo"…'),
        ),
        ("if kind == 'echo': reply(echo='no'); continue", 1, quote("nodes.echo-wrong", echoed='"no"')),
    ],
)
def test_broken_node_error_says_what_was_expected(
    each: str, code: int, expected: str, tmp_path: Path, monkeypatch
) -> None:
    monkeypatch.setattr(cluster, "INIT_TIMEOUT_S", 0.2 if each == "continue" else 10)
    answer = run(tmp_path, ECHO, script(tmp_path, each))
    assert answer.returncode == code
    assert expected in QuotableText(answer.stdout)


@pytest.mark.slow
def test_output_flood_keeps_the_verdict_and_a_small_recording(tmp_path: Path) -> None:
    each = """
        if kind == "init":
            sys.stderr.write("x" * 30_000_000 + "the end")
            print("y" * 20_000_000)
    """
    found = verdict(tmp_path, f"{ECHO} --logs {tmp_path}", script(tmp_path, each))
    assert found["verdict"] == "valid"
    assert quote("nodes.stdout-long", megabytes=16) in QuotableText(found["notes"][0]["sentence"])
    assert (tmp_path / "run.captest").stat().st_size < 5_000_000
    assert "the end" in (tmp_path / "n0.log").read_text()


@pytest.mark.slow
def test_committed_offset_of_minus_one_is_not_polled(tmp_path: Path) -> None:
    """In Python `log[-1:]` is the last message. Maelstrom never asks for it, so solutions that pass there do this."""
    each = """
        logs = globals().setdefault("logs", {})
        if kind == "send":
            log = logs.setdefault(body["key"], [])
            log.append(body["msg"])
            reply(offset=len(log) - 1)
        if kind == "poll":
            reply(msgs={key: list(enumerate(logs.get(key, [])[at:], at)) for key, at in body["offsets"].items()})
        if kind == "commit_offsets": reply()
        if kind == "list_committed_offsets": reply(offsets=dict.fromkeys(body["keys"], -1))
    """
    flags = "-w kafka --node-count 1 --concurrency 2n --rate 400 --time-limit 0.5 --recovery 0"
    assert verdict(tmp_path, flags, script(tmp_path, each))["verdict"] == "valid"


@pytest.mark.soak
def test_message_storm_is_reported_and_clients_are_still_answered(tmp_path: Path) -> None:
    each = """
        if kind in ("topology", "ping") or (kind == "echo" and body["msg_id"] == 1):
            for _ in "ab": send(me, "n0" if me == "n1" else "n1", type="ping")
    """
    found = verdict(tmp_path, "-w echo --node-count 2 --time-limit 10", script(tmp_path, each))
    assert found["verdict"] == "valid"
    assert any(note["sentence"].startswith("n0 and n1 are exchanging") for note in found["notes"])


@pytest.mark.skipif(sys.platform != "linux", reason="finds escaped processes in /proc")
@pytest.mark.parametrize("end", [signal.SIGINT, signal.SIGKILL, "crash"])
@pytest.mark.slow
def test_no_process_outlives_the_runner(end, tmp_path: Path) -> None:
    """Not even a child that has left its session. All hold a pipe, which is closed with the last of them."""
    fifo = tmp_path / "alive"
    os.mkfifo(fifo)
    alive = os.open(fifo, os.O_RDONLY | os.O_NONBLOCK)
    each = f"""
        if kind == "echo":
            held = os.open({str(fifo)!r}, os.O_WRONLY)
            for leaves in (False, True):
                if not os.fork():
                    if leaves: os.setsid()
                    os.write(held, b"x")
                    __import__("signal").pause()
            if {end == "crash"}: __import__("time").sleep(0.3); os.abort()
            __import__("signal").pause()
    """
    words = ["test", "-w", "echo", "--node-count", "1", "--out", str(tmp_path / "run.captest"), *script(tmp_path, each)]
    heeds = partial(signal.signal, signal.SIGINT, signal.SIG_DFL)  # a shell's job in the background ignores it
    command = [sys.executable, "-m", "capgame", *words]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, preexec_fn=heeds) as runner:
        assert select.select([alive], [], [], 60)[0]
        if end != "crash":
            runner.send_signal(end)
        assert runner.wait() == {"crash": 1, signal.SIGINT: 130}.get(end, -9)
    while True:
        assert select.select([alive], [], [], 60)[0], "somebody still holds the pipe"
        if not os.read(alive, 10):
            break
    os.close(alive)


def test_manual_orders_are_carried_out_while_the_run_is_on_hold(tmp_path: Path) -> None:
    """The node's stderr says when the load has begun."""
    orders, to_runner = os.pipe()
    given = [
        ["hold", []],
        ["cut", ["n0"]],
        ["slow", ["n1"]],
        ["kill", ["n0"]],
        ["go", []],
        ["mend", []],
        ["finish", []],
    ]
    lines = iter(["".join(json.dumps(order) + "\n" for order in given).encode()])
    program = script(tmp_path, "if kind == 'generate': reply(id=os.urandom(8).hex()); print('asked', file=sys.stderr)")
    plan = maelstrom.MaelstromPlan(
        "unique-ids", maelstrom.resolve_command(program[1], program[3:]), maelstrom.node_names(2), 2, 1, 600
    )
    hooks = maelstrom.HarnessHooks(stderr=lambda *_: os.write(to_runner, next(lines, b"")), orders=orders)
    maelstrom.run_plan(plan, tmp_path / "run.captest", None, hooks)
    os.close(orders)
    os.close(to_runner)
    recording = maelstrom.MaelstromRecording(tmp_path / "run.captest")
    assert [fault.kind for fault in recording.faults] == ["cut", "slow", "kill", "heal", "hasten", "restart"]
    assert recording.end_status == "done"


@pytest.mark.soak
def test_rerun_aims_its_partition_at_the_current_leader(tmp_path: Path) -> None:
    name, flags, _ = TWINS["stale-leader"]
    twin = example(name, tmp_path, "stale-leader")
    assert run(tmp_path, flags, twin).returncode == 1
    failed = (tmp_path / "run.captest").rename(tmp_path / "failed.captest")
    tries = soak_size(10, 2)
    assert sum(run(tmp_path, f"--again {failed}", twin).returncode == 1 for _ in range(tries)) >= tries - 1


def test_interpreter_script_path_is_resolved_and_other_arguments_are_not(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    for name in ("node.py", "echo"):
        Path(name).write_text("#!/bin/sh\n")
        Path(name).chmod(0o755)
    assert maelstrom.resolve_command(sys.executable, ["-u", "node.py", "echo"])[1:] == (
        "-u",
        str(Path.cwd() / "node.py"),
        "echo",
    )
    assert maelstrom.resolve_command("node.py", ["echo"])[1:] == ("echo",)


@pytest.mark.soak
def test_terminal_run_is_interactive_and_prints_the_verdict_on_exit(tmp_path: Path) -> None:
    from tests.support.terminals import Terminal

    words = ["test", "-w", "echo", "--node-count", "2", "--time-limit", "600", "--out", str(tmp_path / "run.captest")]
    terminal = Terminal(tmp_path, *words, *script(tmp_path))
    assert terminal.shows(tr("nodes.hint")[:15])
    terminal.type(b"C")
    assert terminal.shows(tr("nodes.fault-cut", count=1, nodes="", others="").strip())
    terminal.type(b"E")
    assert terminal.shows(tr("nodes.head-figures"))
    terminal.type(b"q")
    code, output = terminal.ended()
    assert (code, terminal.left_behind()) == (0, [])
    assert tr_term("valid") + ": " + quote("nodes.ran", workload="echo", count=2) in QuotableText(output.decode())

"""The parts that need no process: services, topologies, cuts, the nemesis's timing, flags and `--explain`."""

from __future__ import annotations

import asyncio
import json
import selectors
from pathlib import Path

import pytest

from capgame.sim.rng import RandomStreams
from capgame.tools import maelstrom
from capgame.tools.maelstrom.faults import FaultEvent, unreachable_nodes
from capgame.tools.maelstrom.runner.nemesis import run_nemesis
from capgame.tools.maelstrom.transport.services import SEQ_KV_HISTORY_LENGTH, create_services
from capgame.tools.maelstrom.workloads import build_neighbours
from tests.support.command import capgame
from tests.support.quotes import quote


def service(name: str):
    found = create_services(RandomStreams("MANGO"), print)[name]
    return lambda client, type_, **fields: found.answer(client, {"type": type_, **fields})


def test_lin_kv_compares_json_values() -> None:
    ask = service("lin-kv")
    assert ask("n0", "cas", key=1, to=1, **{"from": 0})["code"] == 20
    assert ask("n0", "cas", key=1, to={"a": 1, "b": 2}, create_if_not_exists=True)["type"] == "cas_ok"
    assert ask("n0", "read", key="1")["code"] == 20
    assert ask("n0", "cas", key=1, to=1, **{"from": {"b": 2, "a": 1}})["type"] == "cas_ok"
    assert ask("n0", "cas", key=1, to=2, **{"from": True})["code"] == 22
    assert ask("n0", "error", code=10) is None


def test_seq_kv_is_stale_but_never_goes_back() -> None:
    ask, seen = service("seq-kv"), []
    for value in range(300):
        ask("n0", "write", key="k", value=value)
        assert ask("n0", "read", key="k")["value"] == value
        if value % 50 > 40:
            seen.append((ask("n1", "read", key="k").get("value", -1), value))
    assert seen == sorted(seen)
    assert 0 < max(newest - read for read, newest in seen) < SEQ_KV_HISTORY_LENGTH


def test_seq_kv_cas_applies_to_the_newest_state() -> None:
    ask = service("seq-kv")
    ask("n0", "write", key="k", value=0)
    won = [ask(f"n{number}", "cas", key="k", to=number, **{"from": 0})["type"] for number in range(1, 40)]
    assert won.count("cas_ok") == 1


def test_lww_kv_converges_and_creates_nothing_by_cas() -> None:
    ask = service("lww-kv")
    assert ask("n0", "cas", key="k", to=1, create_if_not_exists=True)["code"] == 20
    for value in range(10):
        ask("n0", "write", key="k", value=value)
    assert len({ask("n1", "read", key="k").get("value") for _ in range(80)} - {None}) <= 2
    assert len({ask("n1", "read", key="k")["value"] for _ in range(20)}) == 1


@pytest.mark.parametrize("shape", maelstrom.TOPOLOGIES)
@pytest.mark.parametrize("count", [1, 5, 25])
def test_topology_is_connected_and_symmetric(shape: str, count: int) -> None:
    near, reached = build_neighbours(shape, maelstrom.node_names(count)), {"n0"}
    assert all(node in near[other] and other != node for node in near for other in near[node])
    for _ in near:
        reached |= {other for node in reached for other in near[node]}
    assert len(reached) == count


def test_grid_topology_matches_maelstrom() -> None:
    expected = {"n0": ["n3", "n1"], "n1": ["n4", "n2", "n0"], "n2": ["n1"], "n3": ["n0", "n4"], "n4": ["n1", "n3"]}
    assert build_neighbours("grid", maelstrom.node_names(5)) == expected


@pytest.mark.parametrize("count", [4, 5, 6, 25])
def test_ring_partition_gives_each_node_a_different_majority(count: int) -> None:
    names = maelstrom.node_names(count)
    away = unreachable_nodes(FaultEvent(0, "ring", names), names)
    assert all(0 < len(it) < count / 2 for it in away.values())
    assert len(set(away.values())) == count


class VirtualTimeLoop(asyncio.SelectorEventLoop):
    """An event loop that skips ahead in time whenever it is idle."""

    def __init__(loop) -> None:  # noqa: N805 (the selector has a self of its own)
        class Selector(selectors.SelectSelector):
            def select(self, timeout=None):
                loop.now += timeout or 0
                return []

        loop.now = 0.0
        super().__init__(Selector())

    def time(self) -> float:
        return self.now


@pytest.mark.parametrize("seed", ["A", "B", "C", "D", "E"])
def test_the_first_cut_is_early_hits_the_leader_and_waits_for_writes(seed: str) -> None:
    async def faults(first_write_at: float) -> list:
        now, done = asyncio.get_running_loop().time, []
        plan = maelstrom.MaelstromPlan(nodes=maelstrom.node_names(3), time_limit=20, seed=seed)

        def inflict(kind: str, named: list[str], aimed: bool) -> None:
            done.append((now(), kind, named))

        busy = {"n0": 10, "n1": 20, "n2": 10}
        acts = run_nemesis("partition", plan, inflict, lambda: int(max(0, now() - first_write_at)), lambda: busy)
        await asyncio.wait([asyncio.create_task(acts)], timeout=20)
        return done

    with asyncio.Runner(loop_factory=VirtualTimeLoop) as runner:
        (begins, *cut), (ends, *heal), *_ = runner.run(faults(0))
    assert (cut, heal) == (["cut", ["n1"]], ["heal", []])
    assert begins <= 5 < ends <= 15
    with asyncio.Runner(loop_factory=VirtualTimeLoop) as runner:
        assert runner.run(faults(15))[1][0] >= 18


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("-w broadcats --bin sh", quote("errors.did-you-mean", names="broadcast")),
        ("--bin sh --latency 100ms", quote("nodes.no-unit")),
        ("--bin sh --rate nan", quote("cli.a-decimal", least=0)),
        ("--bin sh --concurrency 0n", quote("nodes.concurrency-expected")),
        ("--bin sh --nemesis partition,clock", quote("errors.choices", names="partition, kill, pause", count=3)),
        ("--bin sh --nodes a,lin-kv", quote("nodes.name-expected")),
        ("--bin sh --consistency-models serialisable", quote("errors.did-you-mean", names="serializable…")),
        (
            "--bin sh --challenge echo --rate 1",
            quote("errors.is-not-at-all", expected=quote("cli.with", other="--challenge")),
        ),
        ("--bin sh --node-cont 3", quote("errors.did-you-mean", names="--node-count…")),
        ("--bin sh --history nowhere/h.edn", quote("cli.a-file-in-folder")),
        ("-w echo", quote("nodes.bin-wanted")),
        ("--bin ./nothing", quote("nodes.bin-missing")),
        ("--bin .", quote("nodes.bin-folder")),
        ("--bin plain.py", quote("nodes.bin-not-executable", path="plain.py")),
        ("--bin foreign.py", quote("nodes.bin-shebang", named="/nowhere/python")),
        ("--bin dos.py", quote("nodes.bin-crlf")),
        ("--bin bare.py", quote("nodes.bin-no-shebang", interpreter="python3")),
        ("--bin bare", quote("nodes.bin-format")),
        ("--bin bare --out ./bare", quote("outputs.not-an-input")),
        ("--look bare.py", quote("errors.is-not", expected=quote("nodes.recording-expected"))),
    ],
)
def test_bad_arguments_are_refused_with_254(words: str, expected: str, tmp_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    files = {"plain.py": "#!/bin/sh\n", "foreign.py": "#!/nowhere/python\n", "dos.py": "#!/bin/sh\r\n"}
    for name, text in (files | {"bare.py": "pass\n", "bare": "touch ran\n"}).items():
        Path(name).write_bytes(text.encode())
        Path(name).chmod(0o644 if name == "plain.py" else 0o755)
    answer = capgame("test", *words.split())
    assert (answer.returncode, answer.stdout) == (254, "")
    assert expected in answer.stderr


@pytest.mark.parametrize("topic", maelstrom.TOPICS)
def test_each_explanation_shows_whole_messages(topic: str) -> None:
    lines = [line for line in capgame("test", "--explain", topic).stdout.splitlines() if line.startswith("  std")]
    messages = [json.loads(line.split(maxsplit=1)[1]) for line in lines]
    assert messages
    for request, reply in zip(messages[::2], messages[1::2], strict=True):
        assert (reply["dest"], reply["body"]["in_reply_to"]) == (request["src"], request["body"]["msg_id"])


@pytest.mark.parametrize("workload", maelstrom.WORKLOADS)
def test_documented_example_replies_are_valid(workload: str) -> None:
    assert all(rpc.is_valid_reply(rpc.request, rpc.reply) for rpc in maelstrom.WORKLOADS[workload].rpcs)

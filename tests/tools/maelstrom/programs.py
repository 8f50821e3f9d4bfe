"""Helpers for short tests of real programs, and hand-written recordings for tests that need no process."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
import textwrap
from pathlib import Path

import pytest

from capgame.tools import maelstrom
from capgame.tools.maelstrom.recorder import RecordingWriter
from tests.support.command import CommandResult, capgame

EXAMPLES = Path(__file__).parents[3] / "examples" / "nodes"
PRELUDE = """
import json, os, sys
def send(src, dest, **body):
    print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)
def reply(**more):
    send(me, m["src"], **{"type": kind + "_ok", "in_reply_to": body["msg_id"], **more})
for m in map(json.loads, sys.stdin):
    me, body, kind = m["dest"], m["body"], m["body"]["type"]
"""
OTHERWISE = """
if kind in ("init", "topology"): reply()
if kind == "echo": reply(echo=body["echo"])
"""


def script(folder: Path, each: str = "") -> list[str]:
    """Return the arguments for a node that runs `each` on every message, then echoes it unless `each` continues."""
    path = folder / "node.py"
    path.write_text(PRELUDE + textwrap.indent(textwrap.dedent(each) + OTHERWISE, "    "))
    return ["--bin", sys.executable, "--", "-IS", str(path)]


def example(name: str, folder: Path, *mistake: str) -> list[str]:
    """Return the arguments for a program in `examples/nodes`. Skip the test if its language is not installed."""
    path = EXAMPLES / name
    if path.suffix == ".py":
        return ["--bin", sys.executable, "--", "-IS", str(path), *mistake]
    tool = {".js": "node", ".c": "cc"}[path.suffix]
    if shutil.which(tool) is None:
        pytest.skip(f"{name} needs {tool}")
    if tool == "node":
        return ["--bin", "node", "--", str(path), *mistake]
    if not (folder / path.stem).exists():
        subprocess.run(["cc", "-o", folder / path.stem, path], check=True)
    return ["--bin", str(folder / path.stem), "--", *mistake]


def run(folder: Path, flags: str, program: list[str]) -> CommandResult:
    return capgame("test", "--out", str(folder / "run.captest"), "--saves", str(folder), *flags.split(), *program)


def verdict(folder: Path, flags: str, program: list[str]) -> dict:
    completed = run(folder, f"--json {flags}", program)
    assert completed.stdout, completed.stderr
    return json.loads(completed.stdout) | {"exit": completed.returncode}


class Story:
    """A recording of three nodes with a worker each, in which every event takes a tenth of a second."""

    def __init__(
        self, folder: Path, workload: str = "", plan: maelstrom.MaelstromPlan | None = None, scripted=None, **more
    ) -> None:
        self.path, self.now = folder / "story.captest", 0
        self.plan = plan or maelstrom.MaelstromPlan(
            workload, ("./node",), maelstrom.node_names(3), 3, seed="MANGO", **more
        )
        self._recorder = RecordingWriter(self.path, self.plan, lambda: self.now, print, scripted)
        self._processes = list(range(self.plan.workers))
        self.servers = 0
        self.event("phase", "load")

    def event(self, *event, took_us: int = 100_000) -> None:
        self.now += took_us
        self._recorder.event(*event)
        self._recorder.event("tick", self.servers, 0, 0, 0, None)

    def op(self, worker: int, f: str, value=None, result=..., *, key=None, final=False, **completion) -> None:
        self.invoke(worker, f, value, key=key, final=final)
        self.complete(worker, value if result is ... else result, **completion)

    def invoke(self, worker: int, f: str, value=None, *, key=None, final=False) -> None:
        self._recorder.event("invoke", self._processes[worker], worker, self.plan.node_of(worker), f, key, value, final)

    def complete(self, worker: int, result, *, ends="ok", error="", took_us: int = 100_000) -> None:
        self.event("done", self._processes[worker], ends, result, self.plan.node_of(worker), error, took_us=took_us)
        self._processes[worker] += self.plan.workers * (ends == "info")

    def rest(self) -> None:
        """End the load after its full time."""
        self.now = max(self.now, int(self.plan.time_limit * 1e6))
        self.event("phase", "rest")

    def finals(self, *results) -> None:
        for worker, result in enumerate(results):
            self.op(worker, "read", None, result, final=True)

    def fault(self, kind: str, *named: str, by_hand: bool = False) -> None:
        self.event("fault", kind, named, by_hand)

    def message(self, src: str, dest: str, lost: str = "", **body) -> None:
        self.now += 100_000
        self.servers += 1
        self._recorder.message(self.now, json.dumps(src), json.dumps(dest), lost, json.dumps(body))

    def end(self, how: str = "done") -> maelstrom.MaelstromReport:
        self._recorder.close(how)
        return maelstrom.analyze_recording(maelstrom.MaelstromRecording(self.path))


def text(report: maelstrom.MaelstromReport) -> str:
    return "\n".join(line.head + line.text for line in maelstrom.report_lines(report))


def lost_in_a_cut(folder: Path) -> Story:
    story = Story(folder, "broadcast")
    story.op(0, "broadcast", 6)
    story.fault("cut", "n1")
    story.op(0, "broadcast", 7)
    story.message("n0", "n2", type="gossip", elements=[7])
    story.message("n0", "n1", "cut", type="gossip", elements=[7])
    story.event("log", "n1", "nothing \x1b[2J new\n")
    story.fault("heal")
    story.message("n0", "n1", type="gossip", elements=[17], msg_id=7)
    story.finals([6, 7], [6], [6, 7])
    return story

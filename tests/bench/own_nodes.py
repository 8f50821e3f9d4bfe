"""Measure `capgame test` in a terminal: the time to the first operation, and the frame rate under load.

    python tests/bench/own_nodes.py

Needs `node`. Each run has a 120x40 pseudo-terminal, whose output is read and discarded.
"""

from __future__ import annotations

import fcntl
import json
import os
import pty
import statistics
import struct
import subprocess
import sys
import tempfile
import termios
import time
from contextlib import suppress
from pathlib import Path

EXAMPLES = Path(__file__).parents[2] / "examples" / "nodes"
TIMESTAMPING_NODE = """
import json, sys, time
for m in map(json.loads, sys.stdin):
    if m["body"]["type"] == "echo" and m["body"]["msg_id"] == 1:
        print(time.time(), file=sys.stderr, flush=True)
    body = {**m["body"], "type": m["body"]["type"] + "_ok", "in_reply_to": m["body"]["msg_id"]}
    print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
"""
CHATTY_NODE = """
let me, peers, sent = 0;
const line = (dest, body) => JSON.stringify({ src: me, dest, body }) + "\\n";
require("readline").createInterface({ input: process.stdin }).on("line", (text) => {
  const { src, body } = JSON.parse(text), started = Date.now();
  if (body.type === "init") {
    [me, peers] = [body.node_id, body.node_ids.filter((node) => node !== body.node_id)];
    setInterval(() => {
      let out = "";
      for (; sent < 2 * (Date.now() - started); sent++) out += line(peers[sent % 4], { type: "chatter", sent });
      process.stdout.write(out);
    }, 5);
  }
  const reply = { type: body.type + "_ok", echo: body.echo, in_reply_to: body.msg_id };
  if (body.msg_id) process.stdout.write(line(src, reply));
});
"""
FRAME_COUNTER = """
import atexit, json, sys, time
from capgame.__main__ import main
from capgame.tools.maelstrom.viewer.screen import MaelstromScreen
frames, frame = [], MaelstromScreen._frame
async def counting_frame(self, elapsed_us):
    await frame(self, elapsed_us)
    if list(self._recording.phases) == ["load"]:
        frames.append(time.monotonic())
MaelstromScreen._frame = counting_frame
atexit.register(lambda: json.dump(frames, open("frames.json", "w")))
sys.exit(main(sys.argv[1:]))
"""


def run_in_terminal(folder: Path, *arguments: str) -> None:
    controller, terminal = pty.openpty()
    fcntl.ioctl(terminal, termios.TIOCSWINSZ, struct.pack("HHHH", 40, 120, 0, 0))
    environment = {**os.environ, "TERM": "xterm-256color", "CAPGAME_SAVES": str(folder)}
    with subprocess.Popen(
        [sys.executable, *arguments], stdin=terminal, stdout=terminal, stderr=terminal, cwd=folder, env=environment
    ):
        os.close(terminal)
        with suppress(OSError):
            while os.read(controller, 1 << 16):
                pass
    os.close(controller)


def time_to_first_operation(folder: Path) -> float:
    started = time.time()
    flags = "-m capgame test -w echo --node-count 1 --time-limit 0.1 --logs . --bin"
    run_in_terminal(folder, *flags.split(), sys.executable, "--", "-ISc", TIMESTAMPING_NODE)
    return float((folder / "n0.log").read_text()) - started


def measure_under_load(folder: Path, flags: str, *program: str) -> str:
    run_in_terminal(
        folder, "-c", FRAME_COUNTER, "test", "--time-limit", "15", "--out", "run", *flags.split(), "--bin", *program
    )
    frames = json.loads((folder / "frames.json").read_text())
    command = [sys.executable, "-m", "capgame", "test", "--look", "run", "--json"]
    report = json.loads(subprocess.run(command, cwd=folder, capture_output=True, check=False).stdout)
    requests, messages = report["operations"]["ok"] / 15, report["messages"]["servers"] / 15
    fps = (len(frames) - 1) / (frames[-1] - frames[0])
    return f"{report['verdict']}; per second: {requests:.0f} requests, {messages:,.0f} messages, {fps:.1f} frames"


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        print(
            f"time to the first operation: {statistics.median(time_to_first_operation(folder) for _ in range(7)):.2f} s"
        )
        print(
            "5 nodes:", measure_under_load(folder, "-w echo --node-count 5 --rate 100", "node", "--", "-e", CHATTY_NODE)
        )
        flags = "-w broadcast --node-count 25 --rate 100 --latency 100 --recovery 2"
        print("25 nodes:", measure_under_load(folder, flags, str(EXAMPLES / "broadcast.js")))
    print(f"load average: {os.getloadavg()[0]:.1f} on {os.cpu_count()} cores")

"""Time each command and the API's main calls, on a level of 30 seconds and on one of 300.

    python tests/bench/commands.py [--against COMMIT] [--rounds 3] [--keep FOLDER] [NAME ...]

The levels are written here, and nothing was tuned to them. A figure is the median wall time of a whole process, with
its start-up, and with a terminal for its progress bars. The last columns repeat the command without `fork`, as on macOS
and Windows.
"""

from __future__ import annotations

import argparse
import os
import shlex
import subprocess
import sys
import tempfile
import time
from contextlib import suppress
from itertools import product
from pathlib import Path
from statistics import median

from against_commit import add_against_option, trees_to_measure

DURATIONS_S = (30, 300)
LEVEL = """\
capgame: 1
id: ferry
cluster:
  regions:
    north: {{nodes: n1 n2, clients: 6/s}}
    south: {{nodes: n3 n4, clients: 4/s}}
    island: {{nodes: n5, clients: 3/s}}
  rtt: {{north~south: 30ms, north~island: 70ms, south~island: 50ms}}
strategies: {{raft: {{leader: n1}}, quorum: {{r: 1, w: 2}}}}
workload: {{kind: register, keys: 5}}
duration: {duration_s}s
moves: {{allow: [route]}}
score: {{uptime: 70%}}
plays:
  - {{name: reference, strategy: raft, expect: [outcome is won]}}
faults:
"""
FAULTS = """\
  - {{at: {cut_s}s, for: 7s, cut: north south | island}}
  - {{at: {crash_s}s, for: 5s, crash: n1}}
"""
API_GAME = """\
import capgame
with capgame.start('ferry.yaml') as game:
    while not game.ended:
        game.advance('1s')
        game.observe()
    game.finish()
"""
SET_UP = (
    "run ferry.yaml --save a.capreplay --history a.edn",
    "run ferry.yaml --save b.capreplay --move '9s route island n1'",
)
COMMANDS = {
    "run --json": "-m capgame run ferry.yaml --json",
    "run": "-m capgame run ferry.yaml",
    "replay": "-m capgame replay a.capreplay",
    "diff": "-m capgame diff a.capreplay b.capreplay",
    "rank": "-m capgame rank a.capreplay b.capreplay",
    "report html": "-m capgame report a.capreplay --out a.html",
    "report md": "-m capgame report a.capreplay --out a.md",
    "report svg": "-m capgame report a.capreplay --out a.svg",
    "report cast": "-m capgame report a.capreplay --out a.cast",
    "check": "-m capgame check a.edn",
    "frontier": "-m capgame frontier ferry.yaml",
    "sweep": "-m capgame sweep ferry.yaml --seeds 2",
    "lint": "-m capgame lint ferry.yaml --no-cache",
    "capgame.run": "-c 'import capgame; capgame.run(\"ferry.yaml\")'",
    "capgame.start": f"-c {shlex.quote(API_GAME)}",
}


def write_level(folder: Path, duration_s: int) -> None:
    faults = (FAULTS.format(cut_s=start + 4, crash_s=start + 17) for start in range(0, duration_s, 30))
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "ferry.yaml").write_text(LEVEL.format(duration_s=duration_s) + "".join(faults))


def time_command(arguments: str, folder: Path, import_path: list[Path]) -> float:
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join(map(str, import_path))}
    environment["TERM"] = "xterm"
    command = [sys.executable, *shlex.split(arguments)]
    screen, terminal = os.openpty()
    began = time.perf_counter()
    process = subprocess.Popen(command, cwd=folder, env=environment, stdout=subprocess.DEVNULL, stderr=terminal)
    os.close(terminal)
    errors = read_until_closed(screen)
    if process.wait() > 1 or "Traceback" in errors:  # 1 is a verdict, such as a finding of the lint
        raise SystemExit(f"{arguments} failed:\n{errors}")
    return time.perf_counter() - began


def read_until_closed(screen: int) -> str:
    chunks = []
    with suppress(OSError):  # Linux's way to say that the other end is closed
        while chunk := os.read(screen, 65_536):
            chunks.append(chunk)
    os.close(screen)
    return b"".join(chunks).decode(errors="replace")


def measure(root: Path, trees: list[Path], options: argparse.Namespace) -> None:
    no_fork = root / "no-fork"
    no_fork.mkdir(parents=True, exist_ok=True)
    (no_fork / "sitecustomize.py").write_text("import os; del os.fork")
    for (index, tree), duration_s in product(enumerate(trees), DURATIONS_S):
        write_level(root / f"{index}-{duration_s}", duration_s)
        for arguments in SET_UP:
            time_command(f"-m capgame {arguments}", root / f"{index}-{duration_s}", [tree])

    columns = list(product(([], [no_fork]), DURATIONS_S))
    print(f"{'':<24}{'30 s':>8}{'300 s':>8}{'no fork':>16}")
    for name in options.names or COMMANDS:
        rows = [[[] for _ in columns] for _ in trees]
        for _, (column, (extra, duration_s)) in product(range(options.rounds), enumerate(columns)):
            for index, tree in enumerate(trees):
                folder = root / f"{index}-{duration_s}"
                rows[index][column].append(time_command(COMMANDS[name], folder, [*extra, tree]))
        for label, row in zip((name, f"  at {options.against}"), rows, strict=False):
            print(f"{label:<24}", *(f"{median(times):7.2f}" for times in row), flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    add_against_option(parser)
    parser.add_argument("names", nargs="*", choices=COMMANDS, metavar="NAME", help="default: all")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument(
        "--keep", type=Path, metavar="FOLDER", help="leave the levels and replays here, to profile them"
    )
    options = parser.parse_intermixed_args()
    with tempfile.TemporaryDirectory() as scratch, trees_to_measure(options.against) as trees:
        measure((options.keep or Path(scratch)).resolve(), trees, options)


if __name__ == "__main__":
    main()

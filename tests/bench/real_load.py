"""Measure how soon a real cluster is ready, and what 100 requests a second cost the runner. It needs Linux.

    python tests/bench/real_load.py [--rate 100] [--seconds 30] [BACKEND...]

Each backend is measured once, in a fresh process, on three healthy nodes with half reads and a 400 ms deadline. The
time to be ready includes importing the client library. Memory is the peak resident size; the servers' is their sum.
"""

from __future__ import annotations

import argparse
import re
import time
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from pathlib import Path

import trio

from capgame.api.levels import load_level
from capgame.game.config import configure_run
from capgame.game.real import BACKENDS
from capgame.game.real.session import open_real_session

COLUMNS = ("server", "ready", "requests/s", "uptime", "worst lag", "runner's CPU", "runner's memory", "servers' memory")


def level(backend: str, rate: int, seconds: int) -> dict[str, object]:
    return {
        "capgame": 1, "id": "load", "title": "Load", "act": 1, "seed": "LOAD",
        "cluster": {"regions": {"dc": {"nodes": "n1 n2 n3", "clients": f"{rate}/s"}}, "rtt": {"inside": "2ms"}},
        "strategies": {BACKENDS[backend].strategy: {}},
        "workload": {"kind": "register", "keys": 64, "reads": "50%"},
        "deadline": "400ms", "duration": f"{seconds}s",
        "faults": [{"at": "1s", "for": "1s", "link": "n2 <-> n3", "delay": "1ms"}],  # a level needs one
        "score": {"uptime": "50%"},
    }  # fmt: skip


def peak_memory_mb(process: int | str) -> float:
    (kilobytes,) = re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{process}/status").read_text())
    return int(kilobytes) * 1024 / 1e6


async def measure(backend: str, rate: int, seconds: int) -> tuple[str, ...]:
    config = configure_run(load_level(level(backend, rate, seconds)))
    started_s = time.perf_counter()
    async with open_real_session(config, backend) as session:
        ready_s, started_cpu_s = time.perf_counter() - started_s, time.process_time()
        await session.advance(session.duration)
        cpu_share = (time.process_time() - started_cpu_s) / seconds
        requests = len(session.judge.history.operations)
        await session.settle()
        servers_mb = sum(peak_memory_mb(server.pid) for server in session._servers.processes._running.values())
    result = session.result()
    return (
        session.server,
        f"{ready_s:.1f} s",
        f"{requests / seconds:.0f}",
        "inconclusive" if result is None else f"{result.uptime.value:.1%}",
        f"{session.lag.worst_us // 1000} ms",
        f"{cpu_share:.0%} of a core",
        f"{peak_memory_mb('self'):.0f} MB",
        f"{servers_mb:.0f} MB",
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("backends", nargs="*", default=list(BACKENDS), metavar="BACKEND")
    parser.add_argument("--rate", type=int, default=100, help="requests a second")
    parser.add_argument("--seconds", type=int, default=30)
    options = parser.parse_args()
    print(f"| {' | '.join(COLUMNS)} |\n{'|---' * len(COLUMNS)}|")
    for backend in options.backends:
        with ProcessPoolExecutor(1, get_context("spawn")) as pool:
            cells = pool.submit(trio.run, measure, backend, options.rate, options.seconds).result()
        print(f"| {' | '.join(cells)} |", flush=True)


if __name__ == "__main__":
    main()

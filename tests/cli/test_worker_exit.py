"""A process that is killed leaves no workers behind."""

from __future__ import annotations

import subprocess
import sys

import pytest

from capgame.runtime.pools.processes import _WORKER_PROGRAM

KILLED = """
import os, subprocess, time
from functools import partial
from capgame.runtime.pools.processes import ProcessPool as Processes

pool = Processes(2, copies={copies})
for asleep in [pool.submit(partial(time.sleep, 0.1)) for _ in range(2)]:
    asleep.result()
pool.submit(partial(time.sleep, 600))
pool.submit(partial(subprocess.call, ["sh", "-c", f"kill -9 {{os.getpid()}}; sleep 600"])).result()
"""


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux kills a busy worker when its parent dies")
@pytest.mark.parametrize("copies", [False, True], ids=["begun anew", "copies"])
def test_workers_exit_when_their_parent_dies(copies: bool) -> None:
    """So do their children. Any survivor would keep this test's pipes open."""
    command = [sys.executable, "-c", KILLED.format(copies=copies)]
    killed = subprocess.run(command, capture_output=True, timeout=60, check=False)
    assert (killed.returncode, killed.stdout) == (-9, b"")


@pytest.mark.skipif(sys.platform != "linux", reason="needs Linux's parent-death signal")
def test_worker_exits_at_once_if_its_parent_died_before_it_started() -> None:
    begun = subprocess.run(
        [sys.executable, "-c", _WORKER_PROGRAM, "1"], stdin=subprocess.DEVNULL, timeout=60, check=False
    )
    assert begun.returncode == 1

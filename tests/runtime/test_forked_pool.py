"""A pool of forked processes."""

from __future__ import annotations

import os
import subprocess
import sys

import pytest

COMMAND = """
import os, sys, types
from functools import partial
from capgame.runtime.pools.processes import ProcessPool as Processes

known = types.ModuleType("known")  # of no file: whoever begins anew cannot import it
exec("def seven(): print('not an answer'); return 7", known.__dict__)
sys.modules["known"] = known
sys.stdout.write("half a line, ")
with Processes(2, copies=True) as pool:
    print(sum(one.result() for one in [pool.submit(known.seven) for _ in range(9)]))
    print(type(pool.submit(partial(os._exit, 1)).exception()).__name__)
    print(pool.submit(partial(int, "7")).result())
"""


@pytest.mark.skipif(sys.platform != "linux", reason="workers are forked only on Linux")
@pytest.mark.parametrize("closed", ["", "<&-"], ids=["from a shell", "without standard input"])
def test_forked_workers_inherit_modules_and_a_lost_one_is_replaced(closed: str) -> None:
    """Their output goes to stderr, and the parent's buffered output is printed once."""
    command = ["sh", "-c", f'"$0" -c "$1" {closed}', sys.executable, COMMAND]
    buffered = {**os.environ, "PYTHONUNBUFFERED": ""}
    found = subprocess.run(command, capture_output=True, text=True, check=True, env=buffered)
    assert found.stdout == "half a line, 63\nWorkerLost\n7\n"
    assert found.stderr.count("not an answer") == 9


CLOSED = """
import time
from functools import partial
from capgame.runtime.pools.processes import ProcessPool as Processes

for _ in range(30):
    with Processes(2, copies=True) as pool:
        for _ in range(2):
            pool.submit(partial(time.sleep, 600))
        pool.submit(partial(time.sleep, 0))
        time.sleep(0.002)
print("closed")
"""


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="workers are forked only on Linux")
def test_pool_closes_cleanly_while_workers_are_busy() -> None:
    """The thread that waits for a result also sees the worker exit, and both try to reap it."""
    found = subprocess.run([sys.executable, "-c", CLOSED], capture_output=True, text=True, timeout=60, check=False)
    assert (found.stdout, found.stderr) == ("closed\n", "")


IGNORED = """
import signal, subprocess
from functools import partial

signal.signal(signal.SIGCHLD, signal.SIG_IGN)
from capgame.runtime.pools.processes import ProcessPool as Processes

with Processes(1, copies=True) as pool:
    print(pool.submit(partial(subprocess.call, ["false"])).result())
"""


@pytest.mark.skipif(sys.platform != "linux", reason="workers are forked only on Linux")
def test_forked_pool_works_if_sigchld_is_ignored() -> None:
    """Services and task runners may start a command that way. Tasks must still get their children's exit codes."""
    found = subprocess.run([sys.executable, "-c", IGNORED], capture_output=True, text=True, timeout=60, check=False)
    assert (found.stdout, found.stderr) == ("1\n", "")


FULL = """
import errno, os
from functools import partial
from capgame.runtime.pools.processes import ProcessPool as Processes

def fork():
    raise OSError(errno.ENOMEM, "Cannot allocate memory")

os.fork = fork
with Processes(1, copies=True) as pool:
    print(pool.submit(partial(int, "7")).result())
"""


def test_pool_spawns_a_worker_if_fork_runs_out_of_memory() -> None:
    """Some systems reserve as much memory for a fork as its parent has."""
    found = subprocess.run([sys.executable, "-c", FULL], capture_output=True, text=True, timeout=60, check=False)
    assert (found.stdout, found.stderr) == ("7\n", "")

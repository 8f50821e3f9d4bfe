"""A busy worker ends with its parent, with and without Linux's signal for that."""

import os
import signal
import subprocess
import sys

import pytest

from tests.support.platforms import needs_posix

PARENT = """
import signal
from functools import partial
from capgame.runtime.pools.processes import ProcessPool

signal.signal(signal.SIGHUP, signal.SIG_DFL)  # under nohup, it is inherited as ignored
TASK = "import os, sys; print(os.getpid(), file=sys.stderr, flush=True)\\nwhile True: pass"
with ProcessPool(1) as pool:
    pool.submit(partial(exec, TASK)).result()
"""
LIKE_MACOS = """
import sys, types
from capgame.runtime.pools import processes
processes.sys = types.SimpleNamespace(**vars(sys) | {"platform": "darwin"})
"""


@needs_posix
@pytest.mark.parametrize("startup", ["", LIKE_MACOS], ids=["this system", "like macOS"])
@pytest.mark.parametrize("name", ["SIGHUP", "SIGKILL"])
def test_busy_worker_ends_with_its_parent(tmp_path, startup, name):
    (tmp_path / "sitecustomize.py").write_text(startup)
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join((str(tmp_path), *sys.path))}
    with subprocess.Popen([sys.executable, "-c", PARENT], stderr=subprocess.PIPE, env=environment) as parent:
        worker = int(parent.stderr.readline())
        parent.send_signal(getattr(signal, name))
        try:
            parent.communicate(timeout=60)  # the worker holds the pipe open until it ends
        except subprocess.TimeoutExpired:
            os.kill(worker, signal.SIGKILL)
            raise

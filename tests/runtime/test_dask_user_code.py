"""A real Dask cluster on loopback gives the local result for the user's code."""

import json
import os
import subprocess
import sys

import pytest

from tests.support.command import capgame

pytestmark = pytest.mark.slow

LEVEL = """
capgame: 1
id: remote
cluster: {regions: {us: {nodes: n1 n2}, eu: {nodes: n3, clients: 9/s}}}
strategies: [mine]
workload: {kind: register}
duration: 5s
faults: [{at: 1s, crash: n3, page: 1s}]
moves: {allow: [route]}
score: {uptime: 50%}
"""
FILES = {
    "level.yaml": LEVEL,
    "bot.py": "def page(desk):\n    from tactics import plan\n    desk.move(*plan.MOVES)\n",
    "tactics/plan.py": "from .moves import MOVES\n",
    "tactics/moves.py": "MOVES = []\n",
    "mine.py": "import base\nfrom capgame.strategies.registry import STRATEGIES\n"
    "class Mine(STRATEGIES[base.NAME]): ...\n",
    "base.py": "NAME = 'crdt'\n",
}
OUTAGE = """
capgame: 1
id: outage
cluster: {regions: {east: {nodes: n1 n2 n3, clients: 4/s}, west: {clients: 2/s}}}
plan: {place: on}
strategies: [majority]
workload: {kind: register}
duration: 4s
faults: [{at: 1s, for: 2s, crash: east or west}]
score: {uptime: 60%}
"""
CLUSTER = """
import sys
from distributed import LocalCluster
with LocalCluster(n_workers=1, threads_per_worker=1, processes=False, protocol="tcp", host="127.0.0.1",
                  dashboard_address=None, scheduler_kwargs={"dashboard_address": "127.0.0.1:0"}) as cluster:
    print(cluster.scheduler_address, flush=True)
    sys.stdin.read()
"""
# Moves the user's folder away once the command has connected, as if the workers were on another machine.
COMMAND = """
import os, sys
from capgame.cli.app import run
from capgame.runtime.pools.dask import DaskPool
DaskPool.__enter__ = lambda pool: os.rename("code", "hidden") or pool
DaskPool.__exit__ = lambda pool, *_: os.rename("hidden", "code") or pool.close()
sys.exit(run(sys.argv[1:]))
"""


@pytest.fixture
def address():
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
    with subprocess.Popen([sys.executable, "-c", CLUSTER], **pipes) as cluster:
        yield cluster.stdout.readline().strip()


@pytest.mark.soak
def test_results_equal_local_ones_after_edits_and_without_a_shared_disk(address, tmp_path):
    folder = tmp_path / "code"
    (folder / "tactics").mkdir(parents=True)

    def sweep(option):
        words = ["sweep", "code/level.yaml", "--load=code/mine.py", "--policy=code/bot.py", "--seeds=2", "--json"]
        env = {**os.environ, "PYTHONPATH": str(folder)}
        return json.loads(
            subprocess.check_output([sys.executable, "-c", COMMAND, *words, option], cwd=tmp_path, env=env)
        )

    results = []
    for edit in (FILES, {"tactics/moves.py": "MOVES = ['route eu n1']\n", "base.py": "NAME = 'quorum'\n"}):
        for name, text in edit.items():
            (folder / name).write_text(text)
        results.append(sweep(f"--dask={address}"))
        assert results[-1] == sweep("--jobs=1")
    assert results[0] != results[1]


def test_a_sweep_of_placements_and_causes_equals_the_local_one(address, tmp_path):
    (tmp_path / "level.yaml").write_text(OUTAGE)
    words = "sweep", str(tmp_path / "level.yaml"), "--knob=place=all", "--cause=all", "--json"
    local = json.loads(capgame(*words, "--jobs=1").stdout)
    assert len(local["runs"]) == 8
    remote = subprocess.check_output([sys.executable, "-m", "capgame", *words, f"--dask={address}"])
    assert json.loads(remote) == local

"""Short runs on real servers, and the cleanup after them. No assertion depends on how fast the machine is.

A test is skipped if its server is not installed, unless CAPGAME_REQUIRE_SERVERS is set, as it is in CI.
"""

from __future__ import annotations

import json
import os
import signal
import socket
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack, closing, contextmanager, suppress
from pathlib import Path

import pytest
import trio

import capgame
from capgame.api.levels import load_level
from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.game.real import BACKENDS, find_program
from capgame.game.real.resends import RESENT_REASON
from tests.support.command import capgame as command
from tests.support.harness import S
from tests.support.quotes import quote, refusal

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="these tests find processes in /proc")

PATIENCE_S = 90
STRATEGY = {"etcd": {"raft": {"leader": "n1", "pre-vote": "on"}}, "redis": {"primary-backup": {"reads": "nearest"}}}
DEFAULT_PORTS = (2379, 2380, 6379)


def require(backend):
    try:
        find_program(backend)
    except BadInput as error:
        if os.environ.get("CAPGAME_REQUIRE_SERVERS"):
            raise
        pytest.skip(str(error))


@pytest.fixture(params=BACKENDS)
def backend(request):
    require(request.param)
    return request.param


@pytest.fixture(autouse=True)
def scratch(monkeypatch, tmp_path):  # `tmp_path` must be created first, or it would be inside
    """The temporary folder of this test's runs, which they must leave empty. Its path is short enough for sockets."""
    with tempfile.TemporaryDirectory(dir="/tmp") as folder:
        monkeypatch.setenv("TMPDIR", folder)
        monkeypatch.setattr(tempfile, "tempdir", folder)
        yield Path(folder)
        wait_until(lambda: not servers_in(folder) and not any(Path(folder).iterdir()))


def level(backend, **keys):
    """Return a level in which n3 is cut off throughout. Its long deadline tolerates a slow runner."""
    regions = {"west": {"nodes": "n1 n2", "clients": "10/s"}, "east": {"nodes": "n3", "clients": "10/s"}}
    return {
        "capgame": 1, "id": "small", "title": "Small", "act": 1, "duration": "5s", "deadline": "3s", "seed": "A",
        "cluster": {"regions": regions, "rtt": {"inside": "2ms", "west~east": "4ms"}},
        "strategies": STRATEGY[backend],
        "workload": {"kind": "register", "keys": 2, "reads": "50%"},
        "faults": [{"at": "0s", "cut": "n3 | n1 n2"}],
        "score": {"uptime": "10%"},
        **keys,
    }  # fmt: skip


def run_command(backend, *options, **keys):
    return command("run", "-", "--backend", backend, *options, given=json.dumps(level(backend, **keys)))


def wait_until(condition):
    deadline = time.monotonic() + PATIENCE_S
    while not condition():
        assert time.monotonic() < deadline, "gave up waiting"
        time.sleep(0.05)


def servers_in(folder):
    """Return the ids of the live processes whose working directory is under `folder`."""
    pids = []
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            if str((process / "cwd").readlink()).startswith(f"{folder}/"):
                pids.append(int(process.name))
    return pids


@contextmanager
def running_game(backend, scratch, tmp_path):
    """Start a long run in another process, and yield that process once its servers are up."""
    path = tmp_path / "small.yaml"
    path.write_text(json.dumps(level(backend, duration="5m", faults=[{"at": "0s", "pause": "n3"}])))
    arguments = [sys.executable, "-m", "capgame", "run", str(path), "--backend", backend]
    with subprocess.Popen(
        arguments,
        stderr=subprocess.PIPE,
        text=True,
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),  # a background job inherits SIG_IGN
    ) as game:
        try:
            wait_until(lambda: game.poll() is not None or any(map(is_stopped, servers_in(scratch))))
            assert game.poll() is None, game.stderr.read()
            yield game
        finally:
            game.kill()


def is_stopped(pid):
    with suppress(OSError):
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] == "T"
    return False


def test_a_cut_costs_etcd_availability_and_redis_consistency(backend, tmp_path):
    path = tmp_path / "history.jsonl"
    result = run_command(backend, "--json", "--history", str(path), deadline="1500ms")  # times out at 3 s
    document = json.loads(result.stdout)
    assert result.returncode == (3 if document["backend"]["starved"] else 0), result.stderr
    assert document["backend"]["server"].split()[0] in ("etcd", "Redis", "Valkey")
    events = [event for event in map(json.loads, path.read_text().splitlines()) if "group" in event]
    during_cut = [event for event in events if event["at_us"] < 5 * S]
    east = {(event["f"], event["type"]) for event in during_cut if event["group"] == "east"}
    assert ("write", "info") in east
    assert ("write", "ok") not in east
    assert backend == "redis" or ("read", "ok") not in east
    verdict = command("check", str(path)).returncode
    if backend == "etcd":
        assert verdict == 0
    elif has_stale_read(during_cut):  # always, unless the machine froze for the whole shift
        assert verdict == 1


def has_stale_read(events):
    """Return whether the isolated n3, which has no writes, answered a read that began after a write had finished."""
    written, began_after_write = set(), {}
    for event in events:
        step = event["f"], event["type"]
        if step == ("write", "ok"):
            written.add(event["key"])
        elif step == ("read", "invoke"):
            began_after_write[event["process"]] = event["key"] in written
        elif step == ("read", "ok") and event["group"] == "east" and began_after_write[event["process"]]:
            return True
    return False


@pytest.mark.slow
def test_the_api_returns_a_result_that_cannot_be_replayed(monkeypatch):
    require("redis")
    monkeypatch.setattr("capgame.game.real.lag.MIN_LIMIT_US", PATIENCE_S * S)
    monkeypatch.setattr("capgame.game.real.lag.MIN_TOLERANCE_US", PATIENCE_S * S)
    result = capgame.run(level("redis", faults=[{"at": "0s", "crash": "n2"}]), backend="redis")
    assert (result.backend["name"], result.digest) == ("redis", "")
    assert result.backend["server"].split()[0] in ("Redis", "Valkey")
    with refusal("real.simulator-only"):
        result.share_code()


@pytest.mark.slow
def test_a_starved_run_is_inconclusive_but_keeps_its_history(monkeypatch, tmp_path):
    require("redis")
    from capgame.game.real.servers import ServerCluster

    stalls_s = [0.5]
    submit = ServerCluster.submit

    def stall_once(*arguments):
        time.sleep(stalls_s.pop() if stalls_s else 0)
        submit(*arguments)

    monkeypatch.setattr(ServerCluster, "submit", stall_once)
    path = tmp_path / "history.jsonl"
    result = run_command("redis", "--json", "--history", str(path), deadline="200ms")
    document = json.loads(result.stdout)
    assert (result.returncode, document["outcome"], "score" in document) == (3, "inconclusive", False)
    assert quote("real.starved") in result.stderr
    assert '"invoke"' in path.read_text()


def with_servers(backend, scenario, strategies=None, fault=None, lag=None):
    """Run `scenario` against the cluster of an idle session whose clock keeps going. `fault` begins before it."""
    from capgame.game.real.session import open_real_session

    quiet = {
        "duration": "5m",
        "faults": [{"at": "0s", **fault} if fault else {"at": "4m", "crash": "n3"}],
        "workload": {"kind": "register", "reads": "100%"},
    }
    source = level(backend, strategies=strategies or STRATEGY[backend], **quiet)
    if lag:
        source["cluster"]["lag"] = lag
    config = configure_run(load_level(source))

    async def main():
        async with open_real_session(config, backend) as session, trio.open_nursery() as nursery:
            await session.advance(1)
            nursery.start_soon(session.advance, session.duration)
            with trio.fail_after(PATIENCE_S):
                await scenario(session, session._servers.driver)
            nursery.cancel_scope.cancel()

    trio.run(main)


async def eventually(ask, expected=None):
    """Ask until the answer is as expected. On a slow machine, any request to etcd may be lost in an election."""
    from capgame.game.real.driver import retry_until

    async def matches():
        return await ask() == expected

    await retry_until(matches)


@pytest.mark.slow
def test_a_write_reaches_an_isolated_node_only_after_the_heal(backend):
    async def scenario(session, driver):
        await eventually(lambda: driver.write("n1", "k", 1))
        await eventually(lambda: driver.read("n2", ["k"], local=True), [1])
        await trio.sleep(0.3)  # time for the write to leak; a slow machine cannot fail the next check
        await eventually(lambda: driver.read("n3", ["k"], local=True), [0])
        session.nemesis.end_all()
        await eventually(lambda: driver.read("n3", ["k"], local=True), [1])

    with_servers(backend, scenario, fault={"cut": "n3 | n1 n2"})


@pytest.mark.slow
def test_an_appointed_node_leads_and_keeps_its_data_through_a_crash(backend):
    async def scenario(session, driver):
        async def write_and_swap():
            await driver.write("n1", "k", 1)
            return [await driver.compare_and_set("n1", "k", old, 2) for old in (7, 1)]

        async def appoint_n2():
            await driver.appoint("n2")
            await trio.sleep(0.1)
            return [(await driver.status(name)).leader for name in driver.names]

        await eventually(write_and_swap, [1, 1])
        await eventually(lambda: driver.read("n2", ["k", "unset"], local=True), [2, 0])
        await eventually(appoint_n2, ["n2"] * 3)
        session.cluster.machines["n2"].crash("lose")
        session.cluster.machines["n2"].boot()
        await eventually(lambda: has_restarted(session.cluster, "n2"), True)
        await eventually(lambda: driver.read("n2", ["k"], local=False), [2])

    with_servers(backend, scenario)


async def has_restarted(cluster, name):
    """Return whether the new incarnation of a node has heard from its server."""
    return cluster.machines[name].node.view().leader is not None


@pytest.mark.slow
def test_the_redis_knobs_reach_the_servers():
    require("redis")
    from capgame.game.real.driver import NotExecuted

    async def scenario(session, driver):
        await driver.write("n1", "k", 1)
        await eventually(lambda: driver.read("n2", ["k"], local=True), [1])
        await driver.appoint("n2")
        await driver.write("n2", "k", 2)
        await eventually(lambda: driver.read("n3", ["k"], local=True), [2])
        assert (await driver.status("n1")).leads
        session.cluster.turn("min-replicas", 3)
        session.cluster.turn("old-primary", "steps-down")
        await eventually(lambda: driver.read("n1", ["k"], local=True), [2])
        with pytest.raises(NotExecuted, match="NOREPLICAS"):
            await driver.write("n2", "k", 3)

    with_servers("redis", scenario, {"primary-backup": {"old-primary": "stays"}})


@pytest.mark.slow
def test_a_redis_primary_without_a_recent_snapshot_erases_its_replicas(monkeypatch):
    require("redis")
    monkeypatch.setattr("capgame.game.real.redis.SNAPSHOT_INTERVAL_US", 3600 * S)

    async def scenario(session, driver):
        await driver.write("n1", "k", 1)
        await eventually(lambda: driver.read("n2", ["k"], local=True), [1])
        session.cluster.machines["n1"].crash("keep")
        session.cluster.machines["n1"].boot()
        await eventually(lambda: driver.read("n2", ["k"], local=True), [0])

    with_servers("redis", scenario, {"primary-backup": {"persistence": "snapshot"}})


@pytest.mark.slow
@pytest.mark.parametrize(
    "end_lag",
    [
        pytest.param(lambda session: session.cluster.machines["n2"].pause(), id="writes now wait for it"),
        pytest.param(lambda session: session._servers.end_shift(), id="the shift is over"),
    ],
)
def test_a_lagging_replica_catches_up_as_soon_as_its_lag_ends(end_lag):
    require("redis")

    async def scenario(session, driver):
        await eventually(lambda: driver.write("n1", "k", 1))
        assert await driver.read("n3", ["k"], local=True) == [0]
        end_lag(session)
        await eventually(lambda: driver.read("n3", ["k"], local=True), [1])

    with_servers("redis", scenario, {"primary-backup": {"replication": "semi-sync"}}, lag={"n3": "200s"})


@pytest.mark.slow
@pytest.mark.parametrize(("number", "status"), [(signal.SIGINT, 130), (signal.SIGKILL, -signal.SIGKILL)])
def test_nothing_is_left_after_a_signal(backend, scratch, tmp_path, number, status):
    with running_game(backend, scratch, tmp_path) as game:
        assert len(servers_in(scratch)) >= 3
        game.send_signal(number)
        assert game.wait(PATIENCE_S) in (status, -number)
        assert "Traceback" not in game.stderr.read()
    wait_until(lambda: not servers_in(scratch) and not any(scratch.iterdir()))


@pytest.mark.slow
def test_a_server_that_crashes_ends_the_run_without_a_result(backend, scratch, tmp_path):
    with running_game(backend, scratch, tmp_path) as game:
        os.kill(min(servers_in(scratch)), signal.SIGKILL)
        assert game.wait(PATIENCE_S) == 3
        assert quote("real.server-exited", status=-9) == game.stderr.read().splitlines()[0]
    assert (servers_in(scratch), list(scratch.iterdir())) == ([], [])


@pytest.mark.slow
def test_the_default_ports_may_be_taken_and_are_left_alone(backend):
    async def scenario(session, driver):
        await eventually(lambda: driver.write("n1", "k", 1))

    with ExitStack() as stack:
        listeners = []
        for port in DEFAULT_PORTS:
            with suppress(OSError):  # already taken, which serves as well
                listeners.append(stack.enter_context(socket.create_server(("127.0.0.1", port))))
        with_servers(backend, scenario)
        for listener in listeners:
            listener.setblocking(False)
            with pytest.raises(BlockingIOError):
                listener.accept()


def test_servers_inherit_neither_proxies_nor_etcd_settings(monkeypatch):
    from capgame.game.real.processes import ServerProcesses

    dropped = {"HTTPS_PROXY", "https_proxy", "HTTP_PROXY", "ALL_PROXY", "ETCD_LISTEN_METRICS_URLS"}
    kept = {"ETCD_UNSUPPORTED_ARCH", "LD_LIBRARY_PATH"}
    for name in dropped | kept:
        monkeypatch.setenv(name, os.environ.get(name, "set"))
    with closing(ServerProcesses(["n1"])) as processes:
        processes.start("n1", ["sh", "-c", "env; echo finished="])
        wait_until(lambda: "finished=" in processes.logs["n1"].read_text(errors="replace"))
        inherited = {line.partition("=")[0] for line in processes.logs["n1"].read_text(errors="replace").splitlines()}
    assert inherited & (dropped | kept) == kept


@pytest.mark.slow
def test_a_server_that_cannot_listen_is_reported_with_its_log(monkeypatch, tmp_path):
    pytest.importorskip("httpcore")
    program = tmp_path / "etcd"
    program.write_text("#!/bin/sh\necho 'bind: address already in use'\nexit 1\n")
    program.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    result = run_command("etcd")
    assert result.returncode == 3
    assert quote("real.server-exited", status=1) in result.stderr
    assert "address already in use" in result.stderr


def test_the_next_run_removes_abandoned_data_but_not_that_of_a_run_in_progress(scratch):
    from capgame.game.real.processes import FOLDER_PREFIX, LOCK_FILE, ServerProcesses

    in_progress = ServerProcesses(["n1"])
    abandoned = scratch / f"{FOLDER_PREFIX}abandoned"
    abandoned.mkdir()
    (abandoned / LOCK_FILE).touch()
    ServerProcesses(["n1"]).close()
    assert list(scratch.iterdir()) == [in_progress.root]
    in_progress.close()


@pytest.mark.slow
def test_a_locale_that_is_not_installed_does_not_stop_a_server(backend, monkeypatch):
    """Redis exits on one from 7.2 on."""
    for variable in ("LANG", "LC_ALL"):
        monkeypatch.setenv(variable, "xx_XX.UTF-8")
    assert json.loads(run_command(backend, "--json", duration="1s").stdout)["backend"]["name"] == backend


@pytest.mark.slow
def test_redis_is_really_told_to_take_snapshots():
    """Redis 6.2 ignores `--save "9 1"` without a word."""
    require("redis")
    from capgame.game.real.redis import _call
    from capgame.game.real.session import open_real_session

    config = configure_run(load_level(level("redis", strategies={"primary-backup": {"persistence": "snapshot"}})))

    async def saving_rule():
        async with open_real_session(config, "redis") as session, session._servers.driver._connection("n1") as link:
            return await _call(link, "CONFIG", "GET", "save")

    assert trio.run(saving_rule) == {"save": "9 1"}


@pytest.mark.slow
@pytest.mark.parametrize("model", ["linearizable", "sequential"])
def test_an_abandoned_attempt_that_takes_effect_later_is_not_blamed_on_the_server(backend, model, tmp_path):
    """Writes wait in the paused n2, are retried on n1 and overwritten there, and commit again when n2 resumes."""
    nodes = "n2 n1 n3"  # the first session uses the first node, and a fast machine may never need a second session
    keys = {
        "cluster": {"regions": {"west": {"nodes": nodes, "clients": "20/s"}}},
        "strategies": {"etcd": STRATEGY["etcd"], "redis": {"primary-backup": {"primary": "n1"}}}[backend],
        "workload": {"kind": "register", "keys": 1, "reads": "60%", "retry": 2, "identity": "off"},
        "deadline": "400ms",
        "faults": [{"at": "500ms", "for": "1500ms", "pause": "n2"}],
        "duration": "4s",
        "score": {"uptime": "10%", "model": model},
    }
    history = tmp_path / "history.edn"
    result = json.loads(run_command(backend, "--history", str(history), "--json", **keys).stdout)
    assert RESENT_REASON in history.read_text()
    assert not result.get("counts")  # a starved run has none
    assert command("check", str(history)).returncode == 0

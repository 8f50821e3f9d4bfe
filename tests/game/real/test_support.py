"""What a real backend refuses, before any server starts. No server needs to be installed."""

from __future__ import annotations

import json
import sys
from contextlib import nullcontext

import pytest

import capgame
from capgame.game.config import configure_run
from capgame.game.real import BACKENDS, backends, choose_offer, installed, is_supported
from capgame.game.real.version import check_version
from capgame.levels.catalogue import find_level
from capgame.strategies import STRATEGIES
from tests.support.command import capgame as command
from tests.support.quotes import quote, refusal

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="real servers need Unix")


@pytest.fixture(autouse=True)
def _no_servers(monkeypatch):
    monkeypatch.setattr("capgame.game.real.session.ServerProcesses", lambda _: pytest.fail("a server was started"))


def level(strategy, knobs=None, **keys):
    return {
        "capgame": 1, "id": "small", "title": "Small", "act": 1, "duration": "10s", "deadline": "400ms", "seed": "A",
        "cluster": {"regions": {"dc": {"nodes": "n1 n2 n3", "clients": "5/s"}}, "rtt": {"inside": "2ms"}},
        "strategies": {strategy: knobs or {}},
        "workload": {"kind": "register"},
        "faults": [{"at": "1s", "for": "1s", "crash": "n3"}],
        "score": {"uptime": "50%"},
        **keys,
    }  # fmt: skip


def fault(**keys):
    return {"faults": [{"at": "1s", "for": "2s", **keys}]}


@pytest.mark.parametrize(
    ("backend", "source", "moves", "named"),
    [
        ("etcd", level("quorum"), [], ["quorum"]),
        ("redis", level("raft"), [], ["raft"]),
        ("etcd", level("raft", workload={"kind": "counter", "add": "70%", "read": "30%"}), [], ["counter"]),
        ("etcd", level("raft", workload={"kind": "register", "retry": 1}), [], ["workload.retry"]),
        ("etcd", level("raft", {"reads": "lease"}), [], ["reads=lease"]),
        ("etcd", level("raft", **fault(link="n1 <-> n2", loss="10%")), [], ["link loss"]),
        ("etcd", level("raft", **fault(crash="n1", disk="wipe")), [], ["crash disk=wipe"]),
        ("etcd", level("raft", moves={"budget": 3, "allow": ["force"]}), ["2s force n1"], ["force n1"]),
        (
            "redis",
            level("primary-backup", moves={"budget": 3, "allow": ["tune"], "knobs": ["reads"]}),
            ["2s tune reads confirmed"],
            ["reads=confirmed"],
        ),
        (
            "redis",
            level("primary-backup", {"fallback": "timeout"}, **fault(link="n1 <-> n2", loss="10%")),
            [],
            ["link loss", "fallback=timeout"],
        ),
    ],
)
def test_everything_unsupported_is_refused_by_name(backend, source, moves, named):
    with refusal("real.supported-by", backend=backend) as raised:
        capgame.run(source, moves=moves, backend=backend)
    assert [problem.value for problem in raised.value.problems] == named


@pytest.mark.parametrize("option", [("--until", "5s"), ("--save", "x.capreplay"), ("--trace", "x.jsonl")])
def test_options_that_need_a_repeatable_run_are_refused(option):
    result = command("run", "first-cut", "--backend", "etcd", *option)
    assert result.returncode == 2
    assert option[0] in result.stderr
    assert quote("real.simulator-only") in result.stderr


def test_api_refuses_options_that_need_a_repeatable_run():
    with refusal("real.simulator-only"):
        capgame.run("first-cut", backend="etcd", until="5s")


def test_valkey_backend_name_suggests_redis():
    result = command("run", "first-cut", "--backend", "valkey")
    assert (result.returncode, "redis" in result.stderr, "etcd" in result.stderr) == (2, True, False)


def test_a_history_in_a_missing_folder_is_refused_before_the_run(tmp_path):
    result = command("run", "first-cut", "--backend", "etcd", "--history", str(tmp_path / "missing" / "run.edn"))
    assert (result.returncode, "--history" in result.stderr) == (2, True)


@pytest.mark.parametrize("words", [("run", "first-cut"), ("levels",)])
def test_a_misspelled_backend_gets_a_suggestion(words):
    result = command(*words, "--backend", "ectd")
    assert result.returncode == 2
    assert "etcd" in result.stderr


@pytest.mark.parametrize("backend", BACKENDS)
def test_a_missing_program_comes_with_instructions(backend, monkeypatch, tmp_path):
    monkeypatch.setenv("PATH", str(tmp_path))
    result = command("run", "first-cut", "--backend", backend)
    assert (result.returncode, installed(backend)) == (2, False)
    assert quote(f"real.install-{backend}") in result.stderr


def test_a_missing_library_names_the_extra(monkeypatch, tmp_path):
    (tmp_path / "etcd").touch(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(backends, "find_spec", lambda _: None)
    result = command("run", "first-cut", "--backend", "etcd")
    assert (result.returncode, installed("etcd")) == (2, False)
    assert "capgame[real]" in result.stderr
    assert quote("real.install-etcd") not in result.stderr


def test_the_default_offer_is_the_first_that_the_backend_can_play():
    first_cut = find_level("first-cut")
    assert [choose_offer(first_cut, backend) for backend in ("sim", "etcd", "redis")] == ["", "raft", "pb-async"]


@pytest.mark.slow
def test_the_list_of_levels_has_the_whole_pack_and_only_playable_offers():
    listed = set()
    for name, backend in BACKENDS.items():
        for entry in json.loads(command("levels", "--backend", name, "--json").stdout)["levels"]:
            listed.add(entry["id"])
            assert {*entry["moves"]} <= {*backend.verbs}
            assert all(is_supported(configure_run(find_level(entry["id"]), offer=o), name) for o in entry["strategies"])
    assert {"serializable-they-said", "still-in-charge", "gone-after-a-reboot", "count-your-replicas"} < listed
    assert "sold-out" not in listed


@pytest.mark.parametrize("backend", BACKENDS.values(), ids=BACKENDS)
def test_backend_declares_only_existing_knobs(backend):
    declared = STRATEGIES[backend.strategy].knobs
    assert {*backend.live_knobs} <= {*backend.knobs} <= {*declared}
    assert all(declared[name].live for name in backend.live_knobs)


@pytest.mark.parametrize(
    ("program", "output", "is_refused"),
    [
        ("etcd", "etcd Version: 3.3.15", True),
        ("etcd", "etcd Version: 3.4.0-rc.1", False),
        ("etcd", "etcd Version: 3.10.2", False),
        ("redis-server", "Redis server v=6.0.16 sha=00000000:0 bits=64", True),
        ("redis-server", "Redis server v=6.2.6 sha=21d37acc:1 bits=64", False),
        ("valkey-server", "Valkey server v=9.1.0 sha=30d80890:0 bits=64", False),
        ("etcd", "a build of our own", False),
    ],
)
def test_a_server_that_is_too_old_is_refused(program, output, is_refused, tmp_path):
    path = tmp_path / program
    path.write_text(f"#!/bin/sh\necho '{output}'\n")
    path.chmod(0o755)
    spec = next(spec for spec in BACKENDS.values() if program in spec.programs)
    with refusal("real.too-old") if is_refused else nullcontext():
        check_version(spec, str(path))

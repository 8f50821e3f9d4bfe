"""A script that extends the game's classes under the names that they had before the Python API."""

from dataclasses import dataclass, replace
from unittest import mock

from capgame.game.headless import Choices, Run
from capgame.levels.catalogue import find
from capgame.strategies.raft.server import Server


def play():
    return Choices("raft").run(find("first-cut"))


def test_a_dataclass_extends_a_run():
    @dataclass(frozen=True)
    class Labelled(Run):
        label: str = ""

    run = Labelled(setting="a", moves=(), session=None, result=None, judged=None, label="mine")
    assert (run.setting, replace(run, setting="b").setting, run.label) == ("a", "b", "mine")


def test_a_patched_method_is_called_until_the_patch_ends():
    calls, original = [], Server.rest

    def counted(self, *args):
        calls.append(args)
        return original(self, *args)

    with mock.patch.object(Server, "rest", counted):
        patched = play().result
    assert calls
    calls.clear()
    assert (play().result.digest, calls) == (patched.digest, [])

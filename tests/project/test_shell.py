"""Printed commands can be pasted into a POSIX shell and into cmd.exe."""

import shlex
import sys

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.runtime import shell


@pytest.mark.parametrize("platform", ["linux", "win32"])
def test_ordinary_words_are_quoted_alike_on_every_platform(platform, monkeypatch):
    monkeypatch.setattr(sys, "platform", platform)
    words = ["first-cut@2", "cart=crdt,bank=raft", "16s route eu n1", "the benchmark's setting", "uptime>=99%", ""]
    expected = 'first-cut@2 cart=crdt,bank=raft "16s route eu n1" "the benchmark\'s setting" "uptime>=99%" ""'
    assert shell.join(words) == expected


@pytest.mark.parametrize(
    ("word", "quoted"),
    [
        ("C:\\My Levels\\a.yaml", '"C:\\My Levels\\a.yaml"'),
        ("C:\\levels\\", '"C:\\levels\\\\"'),
        ('say "a" & go', '"say ""a"" & go"'),
        ("%PATH%", '""%"PATH"%""'),
    ],
)
def test_windows_gets_the_quoting_of_cmd(word, quoted, monkeypatch):
    monkeypatch.setattr(sys, "platform", "win32")
    assert shell.quote(word) == quoted


@pytest.mark.skipif(sys.platform == "win32", reason="quoting for a POSIX shell")
class TestPosix:
    @pytest.mark.slow
    @given(st.lists(st.text(alphabet="a 1'\"$`\\!%&<>#*~\n中")))
    def test_joined_words_round_trip_through_shlex(self, words):
        assert shlex.split(shell.join(words)) == words

    @pytest.mark.parametrize("word", ["$HOME", "`date`", "go!"])
    def test_shell_expansions_are_quoted(self, word):
        assert shell.quote(word) == f"'{word}'"

"""A replay still verifies after a mail program or another system has changed its spaces and line ends."""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import Path

import pytest

import capgame
from capgame import run as run_game
from capgame.records.submissions.extraction import extract_recordings

LEVEL = """\
capgame: 1
id: mailed
story: "It\u2019s 10\u00a0p.m."
cluster:
  regions:
    dc: {nodes: n1 n2, clients: 5/s}
strategies: [crdt]
workload: {kind: register}
duration: 2s
faults:
  - {at: 1s, crash: n1, say: "Down."}
score: {uptime: 50%}
"""
CHANGES: dict[str, Callable[[str], str]] = {
    "unchanged": str,
    "CR": lambda text: text.replace("\n", "\r"),
    "CRLF": lambda text: text.replace("\n", "\r\n"),
    "every space": lambda text: text.replace(" ", "\u00a0"),
    "runs of spaces": lambda text: text.replace("  ", "\u00a0 "),
    "trailing space": lambda text: text.replace("\n", "\u00a0\n"),
    "fenced": lambda text: f"Mine:\n```text\n{text}```\n| not | the level |",
    "fenced inline": lambda text: f"```{text.strip()}```",
    "signed": lambda text: f"Hello,\n\n{text}\n-- \nAda\nlevel: undergraduate\n",
    "double-spaced": lambda text: text.replace("\n", "\n\n"),
    "quoted": lambda text: re.sub("(?m)^", "> ", text),
    "dashes": lambda text: re.sub(" - ", " \u2013 ", text),
}


@pytest.mark.sampled
@pytest.mark.parametrize("change", CHANGES)
def test_a_changed_replay_gives_the_same_result(change: str, tmp_path: Path) -> None:
    result = capgame.run(LEVEL)
    path = result.save_replay(tmp_path / "run.capreplay")
    path.write_bytes(CHANGES[change](path.read_text("utf-8")).encode())
    assert capgame.verify(path).digest == result.digest


def test_a_changed_level_is_still_refused(tmp_path: Path) -> None:
    text = capgame.run(LEVEL).save_replay(tmp_path / "run.capreplay").read_text("utf-8")
    with pytest.raises(capgame.NotVerified):
        capgame.verify(text.replace("crash: n1", "crash: n2").replace("\n", "\r"))


def test_a_mail_that_lists_equal_runs_of_two_players_keeps_both():
    code = run_game("sold-out", until="1s").share_code()
    mail = f"From: Tutor <tutor@example.org>\nTo: lab@example.org\nSubject: runs\n\nana: {code}\n\nbo: {code}\n"
    assert [run.who for run in extract_recordings(mail, "runs.eml")] == ["ana (Tutor)", "bo (Tutor)"]

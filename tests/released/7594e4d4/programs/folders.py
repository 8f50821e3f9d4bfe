"""A teacher's scripts that check and rank a folder."""

import json
import subprocess
import sys

import pytest

import capgame


@pytest.fixture(scope="module")
def result():
    return capgame.run("first-cut", until="1s")


def command(*words):
    done = subprocess.run([sys.executable, "-m", "capgame", *words, "--json"], capture_output=True, check=False)
    return done.returncode, json.loads(done.stdout)


def test_replay_lists_both_forms_of_a_run(result, tmp_path):
    result.save_replay(tmp_path / "mine.capreplay")
    (tmp_path / "mine.txt").write_text(result.share_code())
    exit_code, document = command("replay", tmp_path)
    assert (exit_code, document["format"], len(document["replays"])) == (0, "capgame-replays-1", 2)


def test_files_that_were_put_aside_change_nothing(result, tmp_path):
    text = result.save_replay(tmp_path / "mine.capreplay").read_text()
    (tmp_path / "broken.capreplay.disabled").write_text(text.replace("\nscore: ", "\nscore: 9"))
    assert command("rank", tmp_path, "--jobs=1")[0] == 0
    (tmp_path / "old.capreplay.bak").write_text(text)
    exit_code, document = command("replay", tmp_path)
    assert (exit_code, document["format"]) == (0, "capgame-result-1")


def test_rank_keeps_everyone_who_sent_the_same_run(result, tmp_path):
    code = result.share_code()
    for file, sender in (("1.txt", "Wang, Anna <anna@example.org>"), ("2.txt", "Wang, Ben <ben@example.org>")):
        (tmp_path / file).write_text(f"From:\t{sender}\nTo:\tProf\n\n{code}\n")
    listed = "".join(f"{name}: {code}\n" for name in ("Cleo", "Dan", "Cleo"))
    (tmp_path / "3.txt").write_text(f"From: Tutor <tutor@example.org>\nTo: Prof\n\n{listed}")
    (tmp_path / "4.json").write_text(json.dumps([{"text": code}, {"text": code}], indent=1))
    names = [run["who"].split()[0] for run in command("rank", tmp_path, "--jobs=1")[1]["runs"]]
    assert (len(names), names[2:5]) == (7, ["Cleo", "Dan", "Cleo"])

"""A teacher's scripts that check and rank saved mail."""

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


def save_mail(path, sender, text):
    path.write_text(f"From: {sender} <{sender}@example.org>\nTo: lab@example.org\nSubject: run\n\n{text}\n")


def test_rank_names_senders_and_counts_a_second_copy_once(result, tmp_path):
    code = result.share_code()
    for file in ("1.eml", "2.eml"):
        save_mail(tmp_path / file, "Ada", code)
    save_mail(tmp_path / "3.eml", "Tutor", f"bo: {code}\ncy: {code}")
    result.save_replay(tmp_path / "di.capreplay")
    (tmp_path / "di.txt").write_text(code)
    exit_code, document = command("rank", tmp_path, "--jobs=1")
    assert (exit_code, len(document["skipped"])) == (0, 2)
    assert [run["who"] for run in document["runs"]] == ["Ada", "bo (Tutor)", "cy (Tutor)", "di"]
    assert list(document["runs"][0])[15:18] == ["knobs", "not offered", "decisions"]


@pytest.mark.parametrize("name", ["rank", "replay"])
def test_a_forged_run_fails_a_folder_of_mail(name, result, tmp_path):
    text = result.save_replay(tmp_path / "1.eml").read_text()
    save_mail(tmp_path / "1.eml", "Ada", text)
    save_mail(tmp_path / "2.eml", "Eve", text.replace("\nscore: ", "\nscore: 9"))
    assert command(name, tmp_path)[0] == 1

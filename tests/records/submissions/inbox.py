"""A small level, its runs, and ways to send and rank them."""

import io
import json
import zipfile
from email.message import EmailMessage
from functools import cache
from pathlib import Path

import pytest

from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.levels.loader import load_text
from capgame.records.replay_file import format_replay
from capgame.records.share_code import encode_run
from capgame.records.submissions.extraction import read_submissions
from capgame.records.submissions.roster import NotedRun, Roster
from capgame.records.submissions.roster_file import parse_roster
from tests.support.command import capgame

LEVEL = load_text(
    """
capgame: 1
id: homework
cluster: {regions: {dc: {nodes: n1 n2, clients: 5/s}}}
strategies: [crdt]
workload: {kind: register}
duration: 2s
faults: [{at: 1s, crash: n1, say: Ça tombe.}]
score: {uptime: 50%}
""",
    "homework.yaml",
)
ROSTER = (
    'Student,ID,Login ID,Section ID\n,,,,\n"Quill, Ada",501,aquill,700\n'
    "Bo Reed,2026,bo-reed7,700\nCy Lee,503,clee,701\nAnn Cy Lee,7,,700\n"
)
ADA, BO, CY, ANN = "Quill, Ada", "Bo Reed", "Cy Lee", "Ann Cy Lee"


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path_factory, monkeypatch):
    monkeypatch.chdir(tmp_path_factory.mktemp("inbox"))


@cache
def code(seed="KIWI", went_back=None):
    return encode_run(ScoredRun(LEVEL, run_level(LEVEL, seed=seed).result), went_back)


@cache
def replay(seed="KIWI"):
    return format_replay(ScoredRun(LEVEL, run_level(LEVEL, seed=seed).result))


def mail(sender, text, **encoding):
    message = EmailMessage()
    message["From"], message["Subject"] = f"{sender} <student@example.org>", "homework"
    message.set_content(text, **encoding)
    message.add_alternative("<div>{}</div>".format(text.replace("\n", "<br>")), subtype="html", **encoding)
    return message


def rank(*words):
    """Return each run's player and seed, and the names of what was skipped."""
    done = capgame("rank", *words, "--json", "--jobs=1")
    assert done.returncode == 0, done.stdout + done.stderr
    document = json.loads(done.stdout)
    assert all(reason in done.stderr for reason in document["skipped"])
    runs = sorted((run["who"], run["night"]) for run in document["runs"])
    return runs, [reason.partition(": ")[0] for reason in document["skipped"]]


def write(files):
    for name, content in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_bytes(content.encode() if isinstance(content, str) else bytes(content))


def names(*words):
    return [who for who, _ in rank(*words)[0]]


def rows(*words, exit_code=0):
    done = capgame("rank", *words, "--json", "--jobs=1")
    assert done.returncode == exit_code, done.stdout + done.stderr
    return json.loads(done.stdout)["runs"]


def zipped(files, method=zipfile.ZIP_DEFLATED):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w", method) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return data.getvalue()


def owners(files, roster=ROSTER, column="", folder="in"):
    """Return the seed of each student's run."""
    contents = {name: text.encode() if isinstance(text, str) else text for name, text in files.items()}
    runs = [
        run
        for name, data in contents.items()
        for found in read_submissions(data, f"{folder}/{name}")
        for run in found.recordings
    ]
    matcher = Roster(parse_roster(roster, "roster.csv", column), runs, [folder], column=column)
    return {run.who: run.replay.seed for run in matcher.pick_best([NotedRun(run, "") for run in runs]).best.values()}

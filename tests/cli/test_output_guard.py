"""No output destroys a user's file, and repeating a command replaces its earlier output."""

import ast
import json
import os
import re
import shlex
import sys
from argparse import Namespace
from itertools import permutations
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

import pytest

import capgame as api
from capgame import cli
from capgame.cli.app import COMMANDS, load_command
from capgame.cli.commands import soak
from capgame.errors import BadInput
from capgame.records.progress import Progress
from capgame.runtime.file_kinds import FOLDER
from tests.support.command import capgame
from tests.support.platforms import needs_posix
from tests.support.quotes import is_not, quote

LEVEL = """\
capgame: 1
id: tiny
cluster: {regions: {a: {nodes: n1 n2, clients: 3/s}, b: {nodes: n3, clients: 3/s}}}
strategies: {crdt: {}}
workload: {kind: register, keys: 1}
duration: 4s
faults: [{at: 1s, for: 2s, cut: a | b}]
score: {uptime: 50%}
"""
JEPSEN_HISTORY = """\
{:index 0, :time 10, :type :invoke, :process 0, :f :write, :value 1}
{:index 1, :time 20, :type :ok, :process 0, :f :write, :value 1, :node "n1"}
{:index 2, :time 30, :type :invoke, :process 0, :f :read, :value nil}
{:index 3, :time 40, :type :ok, :process 0, :f :read, :value 1}
"""
# Files that users have, each as like an output of capgame as its format allows.
USERS_FILES = {
    ".edn": JEPSEN_HISTORY,
    ".capreplay": "notes on a capgame replay 1\n",
    ".jsonl": '{"index":0,"time":1,"type":"invoke","process":0,"f":"read","value":null}\n',
    ".json": json.dumps({"capgame": 1, "id": "a-level"}, indent=1),
    ".xml": '<?xml version="1.0"?>\n<testsuites name="pytest tests"><testsuite name="pytest"/></testsuites>\n',
    ".svg": '<svg xmlns="http://www.w3.org/2000/svg" width="9"><rect width="9"/><text x="1">logo</text></svg>\n',
    ".csv": "name,address\nAda,ada@example.org\n",
    ".html": '<!doctype html>\n<html lang="en"><head><meta name="generator" content="Hugo"><title>capgame</title>\n',
    ".md": "# Incident report: Tiny\n\n```sh\ncapgame try mine.md\n```\n",
    ".cast": '{"version": 2, "width": 80, "height": 24, "timestamp": 1, "title": "demo"}\n[0.0, "o", "\\u001b[2J"]\n',
    ".yaml": LEVEL,
}
NODE_TEST = "test -w echo --bin ./node.py --node-count 1 --time-limit 1 --recovery 0"
# A command line for each argument that writes a file, and the names to give it.
WRITERS = {
    ("run", "--save"): ("run tiny.yaml", "out.capreplay"),
    ("run", "--history"): ("run tiny.yaml", "out.edn out.jsonl"),
    ("run", "--trace"): ("run tiny.yaml", "out.jsonl"),
    ("replay", "--save"): ("replay in.capreplay", "out.capreplay"),
    ("report", "--out"): ("report in.capreplay", "out.html out.md out.svg out.cast"),
    ("rank", "--csv"): ("rank in.capreplay", "out.csv"),
    ("rank", "--html"): ("rank in.capreplay", "out.html"),
    ("check", "--junit"): ("check in.edn --model register", "out.xml"),
    ("frontier", "--svg"): ("frontier tiny.yaml", "out.svg"),
    ("sweep", "--out"): ("sweep tiny.yaml --seeds 1 --jobs 1", "out.csv"),
    ("break", "--out"): ("break tiny.yaml --claim stale-read --runs 5 --jobs 1", "out.yaml"),
    ("week", "--measure"): ("week --weeks 1", "out.jsonl"),
    ("test", "--out"): (NODE_TEST, "out.jsonl"),
    ("test", "--history"): (NODE_TEST, "out.edn out.jsonl"),
    ("new", "PATH"): ("new", "out.yaml"),
    ("save", "FILE"): ("save export --saves saves", "out.json"),
}
FOLDER_WRITERS = {("soak", "--out"): "soak --runs 1", ("test", "--logs"): NODE_TEST, ("site", "DIR"): "site"}
CASES = [(*option, name) for option, (_, names) in WRITERS.items() for name in names.split()]
# The other arguments that take a path. A new one must be added here, or declare what it `writes`.
ONLY_READ = {
    "--again", "--bin", "--case", "--level", "--levels", "--load", "--look", "--moves", "--nodes-file", "--policy",
    "--roster", "FILE|CODE", "FILE|DIR|CODE",
}  # fmt: skip
OWN_FOLDERS = {"--saves", "--runtime"}  # capgame names the files in them
UNDECLARED = {
    ("lint", "PATH"),  # only read
    ("save", "FILE"),  # an output only of `save export`
}


def arguments():
    return [(name, argument) for name in COMMANDS for argument in load_command(name).arguments]


def run_writer(command, option, path, *more):
    line = FOLDER_WRITERS.get((command, option)) or WRITERS[command, option][0]
    words = shlex.split(line)
    if option.startswith("-"):
        return capgame(*words, option, path, *more)
    options_at = next((index for index, word in enumerate(words) if word.startswith("-")), len(words))
    return capgame(*words[:options_at], path, *words[options_at:], *more)


def bad_input_code(command):
    return 254 if command == "test" else 2  # as Maelstrom has it


def folder_contents():
    return {path: path.read_bytes() for path in Path().rglob("*") if path.is_file()}


@pytest.fixture(autouse=True)
def inputs(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("tiny.yaml").write_text(LEVEL, encoding="utf-8")
    Path("in.edn").write_text(JEPSEN_HISTORY, encoding="utf-8")
    api.run("tiny.yaml").save_replay("in.capreplay")
    capgame("new", "node.py")
    Progress(Path("saves")).choose(theme="capgame-light")


def test_every_argument_that_takes_a_path_is_guarded_or_only_read():
    with_paths = [(name, argument) for name, argument in arguments() if re.search("FILE|DIR|PATH", argument.usage)]
    unguarded = {(name, argument.name) for name, argument in with_paths if argument.writes is None}
    assert {option for option in unguarded if option[1] not in ONLY_READ | OWN_FOLDERS} == UNDECLARED


def test_every_argument_that_writes_is_tried_here():
    declared = {(name, argument.name): argument.writes for name, argument in arguments() if argument.writes}
    assert {option for option, kind in declared.items() if kind is FOLDER} == FOLDER_WRITERS.keys()
    assert {option for option, kind in declared.items() if kind is not FOLDER} == WRITERS.keys() - UNDECLARED


def test_no_command_writes_for_an_option_that_is_not_declared_to():
    written = set()
    for source in Path(cli.__file__).parent.rglob("*.py"):
        for call in ast.walk(ast.parse(source.read_text("utf-8"))):
            if isinstance(call, ast.Call) and getattr(call.func, "id", "") == "write_text":
                written.add(getattr(call.args[1], "value", "--logs"))
    assert written - {"save"} == {argument.name for _, argument in arguments() if argument.writes} - {"DIR"}


@pytest.mark.parametrize(("command", "option", "name"), CASES)
def test_a_users_file_is_refused_before_any_work(command, option, name):
    Path(name).write_text(USERS_FILES[Path(name).suffix], encoding="utf-8")
    before = folder_contents()
    completed = run_writer(command, option, name)
    assert (completed.returncode, completed.stdout) == (bad_input_code(command), "")
    assert name in completed.stderr
    assert folder_contents() == before


@pytest.mark.slow
@pytest.mark.parametrize(("command", "option", "name"), [case for case in CASES if case[0] not in ("week", "new")])
def test_repeating_a_command_replaces_its_earlier_output(command, option, name):
    first = run_writer(command, option, name)
    os.utime(name, (0, 0))
    again = run_writer(command, option, name)
    assert again.returncode == first.returncode < 2, again.stderr
    assert Path(name).stat().st_mtime > 0


@pytest.mark.parametrize(("command", "option"), FOLDER_WRITERS)
def test_a_file_is_refused_as_a_folder(command, option):
    assert run_writer(command, option, "in.edn").returncode == bad_input_code(command)
    assert Path("in.edn").read_text("utf-8") == JEPSEN_HISTORY


@pytest.mark.parametrize(("command", "option"), WRITERS)
def test_a_missing_folder_is_refused_before_any_work(command, option):
    completed = run_writer(command, option, f"absent/{WRITERS[command, option][1].split()[0]}")
    assert (completed.returncode, completed.stdout) == (bad_input_code(command), "")
    assert "mkdir absent" in completed.stderr


def test_a_history_that_a_glob_puts_after_junit_is_untouched():
    Path("a.edn").write_text(JEPSEN_HISTORY, encoding="utf-8")
    assert capgame("check", "--model", "register", "--junit", "a.edn", "in.edn").returncode == 2
    assert Path("a.edn").read_text("utf-8") == JEPSEN_HISTORY


@pytest.mark.parametrize(
    "line",
    [
        "replay in.capreplay --save in.capreplay",
        "replay in.capreplay --save ./linked.capreplay",
        "replay runs --save runs/in.capreplay",
        "report in.edn --model register --out in.edn --replace",
        "rank in.capreplay --roster class.csv --csv class.csv --replace",
        "save export saves/progress.json --saves saves",
        "rank runs --html runs/in.capreplay --replace",
        "run tiny.yaml --moves empty --trace empty",
    ],
)
def test_an_input_is_never_replaced(line):
    os.link("in.capreplay", "linked.capreplay")
    Path("runs").mkdir()
    Path("runs/in.capreplay").write_bytes(Path("in.capreplay").read_bytes())
    Path("class.csv").write_text(USERS_FILES[".csv"], encoding="utf-8")
    Path("empty").touch()
    before = folder_contents()
    completed = capgame(*line.split())
    assert (completed.returncode, folder_contents()) == (2, before)
    assert "input" in completed.stderr


EDITS = {
    "first line": lambda text: f"My notes\n{text}",
    "last line": lambda text: f"{text}My notes\n",
    "start": lambda text: f"{text[:20]} {text[20:]}",
    "without its last line": lambda text: "".join(text.splitlines(keepends=True)[:-1]),
    "middle": lambda text: f"{text[: len(text) // 2]}!{text[len(text) // 2 :]}",
}


@pytest.mark.parametrize(
    ("command", "option", "name"), [case for case in CASES if case[0] == "report" or case[1] == "--html"]
)
def test_a_report_or_a_page_that_was_edited_is_the_users(command, option, name):
    run_writer(command, option, name)
    written = Path(name).read_text("utf-8")
    for place, edit in EDITS.items():
        Path(name).write_text(edit(written), encoding="utf-8")
        assert run_writer(command, option, name).returncode == 2, place
        assert Path(name).read_text("utf-8") == edit(written)
    Path(name).write_text(written.rstrip(), encoding="utf-8-sig", newline="\r\n")  # only saved another way
    assert run_writer(command, option, name).returncode == 0


def test_a_report_a_ranking_and_a_site_do_not_replace_each_other():
    Path("public").mkdir()
    writers = [("report", "--out"), ("rank", "--html")]
    for first, second in permutations(writers):
        run_writer(*first, "public/index.html")
        before = folder_contents()
        assert run_writer(*second, "public/index.html").returncode == 2
        assert quote("outputs.site") in capgame("site", "public").stderr
        assert folder_contents() == before
        Path("public/index.html").unlink()


@pytest.mark.parametrize("column", ["mark", "note", "week", ""])
@pytest.mark.parametrize("roster", [[], ["--roster", "class.csv"]], ids=["plain", "roster"])
def test_a_ranking_is_replaced_until_a_teacher_adds_a_column(roster, column):
    Path("class.csv").write_text("Name,Student ID,Email\nAda,17,ada@example.org\n", encoding="utf-8")
    assert [run_writer("rank", "--csv", "out.csv", *roster).returncode for _ in range(2)] == [0, 0]
    marked = Path("out.csv").read_text("utf-8").replace("\n", f",{column}\n")
    assert ("Student ID" in marked) == bool(roster)
    Path("out.csv").write_text(marked, encoding="utf-8")
    completed = run_writer("rank", "--csv", "out.csv", *roster)
    assert (completed.returncode, completed.stdout, Path("out.csv").read_text("utf-8")) == (2, "", marked)


def test_a_soak_gives_its_case_another_name_if_a_users_file_has_that_one():
    failure = SimpleNamespace(case=SimpleNamespace(id="tiny"), crashes_only=False)
    with mock.patch.object(soak, "case_file_text", return_value="# lost-write\n# Judged again: capgame soak --case\n"):
        options = Namespace(out=None, load=[], crashes=False)
        assert [soak._save_case(failure, options).file for _ in range(2)] == ["tiny-2.yaml"] * 2
    assert Path("tiny.yaml").read_text("utf-8") == LEVEL


@pytest.mark.parametrize(
    ("command", "option", "header"),
    [
        ("rank", "--csv", "rank,who,prize"),
        ("sweep", "--out", "level,night,strategy,my notes"),
        ("sweep", "--out", "level,night,strategy,outcome,stars,score,uptime,truth,wrong,digest,note,my notes"),
        ("sweep", "--out", "level,night,strategy,wrong,digest,note,cause,rank,worst_score,my notes"),
    ],
)
def test_a_table_that_only_begins_like_an_output_is_the_users(command, option, header):
    Path("out.csv").write_text(f"{header}\n", encoding="utf-8")
    assert run_writer(command, option, "out.csv").returncode == 2
    assert Path("out.csv").read_text("utf-8") == f"{header}\n"


def test_an_output_may_have_the_name_of_a_shipped_level():
    line = ["run", "first-cut", "--until", "1s", "--json", "--save", "first-cut"]
    assert [capgame(*line).returncode for _ in range(2)] == [0, 0]


def test_a_level_file_is_not_replaced_by_an_output_of_its_own_run():
    assert capgame("run", "tiny.yaml", "--save", "tiny.yaml").returncode == 2
    assert Path("tiny.yaml").read_text("utf-8") == LEVEL


def test_the_file_behind_standard_input_is_never_replaced(monkeypatch):
    with Path("in.capreplay").open("rb") as file:
        monkeypatch.setattr("capgame.runtime.output_guard.STDIN_DESCRIPTOR", file.fileno())
        completed = capgame("replay", "-", "--save", "in.capreplay", given=file.read().decode())
    assert completed.returncode == 2
    assert is_not("in.capreplay", "outputs.not-an-input") in completed.stderr


def test_two_outputs_cannot_share_a_file():
    completed = capgame("run", "tiny.yaml", "--history", "out.jsonl", "--trace", "./out.jsonl")
    assert (completed.returncode, Path("out.jsonl").exists()) == (2, False)


def test_an_empty_file_and_a_device_are_written():
    Path("made-by-mktemp").touch()
    assert capgame("run", "tiny.yaml", "--save", "made-by-mktemp", "--trace", os.devnull).returncode == 0
    assert capgame("replay", "made-by-mktemp").returncode == 0


@pytest.mark.parametrize("flags", [[], ["--replace"]])
def test_a_ranking_in_the_ranked_folder_is_no_submission(flags):
    Path("runs").mkdir()
    Path("in.capreplay").rename("runs/in.capreplay")
    line = ["rank", "runs", "--csv", "runs/all.csv", "--html", "runs/all.html", "--jobs", "1", *flags]
    assert [capgame(*line).returncode for _ in range(2)] == [0, 0]


@pytest.mark.skipif(sys.platform == "win32", reason="it has no /dev/stdout")
def test_writing_to_standard_output_keeps_the_file_that_it_is_appended_to():
    Path("log").write_text("earlier\n", encoding="utf-8")
    with Path("log").open("a", encoding="utf-8") as log:
        assert capgame("run", "tiny.yaml", "--save", f"/dev/fd/{log.fileno()}").returncode == 0
    assert Path("log").read_text("utf-8").startswith("earlier\ncapgame replay 1\n")


@pytest.mark.parametrize("name", ["dangling.edn", "x" * 300 + ".edn"], ids=["dangling link", "long name"])
def test_a_path_that_cannot_be_created_is_refused_before_any_work(name):
    Path("dangling.edn").symlink_to("absent/out.edn")
    completed = run_writer("test", "--history", name)
    assert (completed.returncode, completed.stdout, Path("store").exists()) == (254, "", False)


@needs_posix
def test_a_recording_must_be_a_file_because_it_is_read_back():
    completed = run_writer("test", "--out", os.devnull)
    assert (completed.returncode, completed.stdout) == (254, "")
    assert is_not(os.devnull, "errors.a-file") in completed.stderr


@pytest.mark.parametrize(
    ("command", "option", "suffix"), [("replay", "--save", ".capreplay"), ("report", "--out", ".md")]
)
def test_a_forgotten_name_before_a_glob_does_not_replace_one_run_by_another(command, option, suffix):
    for player in ("ada", "bob"):
        capgame("run", "tiny.yaml", "--seed", player, "--save", f"{player}.capreplay")
        capgame("report", f"{player}.capreplay", "--out", f"{player}.md")
    before = folder_contents()
    completed = capgame(command, option, f"ada{suffix}", f"bob{suffix}")
    assert (completed.returncode, folder_contents()) == (2, before)
    assert is_not(f"ada{suffix}", "outputs.not-another-run") in completed.stderr
    assert [capgame(command, option, f"copy{suffix}", f"bob{suffix}").returncode for _ in range(2)] == [0, 0]
    assert capgame(command, f"ada{suffix}", option, f"copy{suffix}").returncode == 0  # the input comes first


def test_an_input_with_another_suffix_is_no_match_of_the_same_glob():
    for seed in ("ada", "bob"):
        capgame("run", "tiny.yaml", "--seed", seed, "--save", "mine.capreplay")
        assert capgame("report", "--out", "mine.md", "mine.capreplay").returncode == 0


def test_replace_overwrites_a_file_of_another_kind():
    Path("out.csv").write_text(USERS_FILES[".csv"], encoding="utf-8")
    assert "--replace" in run_writer("rank", "--csv", "out.csv").stderr
    assert run_writer("rank", "--csv", "out.csv", "--replace").returncode == 0


@pytest.mark.parametrize(
    ("line", "name"),
    [
        ("report in.capreplay --format md", "tiny-KIWI.md"),
        ("break tiny.yaml --claim stale-read --runs 5", "tiny-broken.yaml"),
        ("run two-products.yaml --history out.edn", "out.carts.edn"),
        pytest.param(f"{NODE_TEST} --logs .", "n0.log", marks=needs_posix),
    ],
)
def test_a_file_that_the_command_names_itself_is_guarded_too(line, name):
    products = "products: {carts: {share: 50%, WORK}, likes: {share: 50%, WORK}}"
    work = "workload: {kind: counter, add: 100%}, strategies: {crdt: {}}, score: {uptime: 50%}"
    shared = re.sub(r"(?m)^(strategies|workload|score): .*\n", "", LEVEL)
    Path("two-products.yaml").write_text(shared + products.replace("WORK", work), encoding="utf-8")
    Path(name).write_text("mine\n", encoding="utf-8")
    before = folder_contents()
    completed = capgame(*line.split())
    assert (completed.returncode, completed.stdout) == (bad_input_code(line.split()[0]), "")
    assert name in completed.stderr
    assert folder_contents() == before


@pytest.mark.slow
def test_a_test_replaces_the_logs_of_an_earlier_test():
    assert [run_writer("test", "--logs", "logs").returncode for _ in range(2)] == [0, 0]


def test_the_api_refuses_a_file_of_another_kind():
    result = api.run("tiny.yaml")
    for save in (result.save_replay, result.save_history):
        with pytest.raises(BadInput, match=r"in\.edn"):
            save("in.edn")
    assert Path("in.edn").read_text("utf-8") == JEPSEN_HISTORY

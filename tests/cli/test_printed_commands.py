"""The commands in reports, share texts and hints run as printed.

A real shell reads each text. capgame then gets those arguments, and runs up to the point where it would open a screen.
"""

import asyncio
import re
import shutil
import subprocess
from dataclasses import replace
from html import unescape
from pathlib import Path
from unittest import mock

import pytest

from capgame.game.crashes import describe_crash
from capgame.game.headless import RunChoices
from capgame.game.puzzles.defence import build_defence_level
from capgame.game.results.schema import RULES_VERSION
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.i18n import using_language
from capgame.levels.catalogue import find_level, load_puzzles
from capgame.levels.loader import load_text
from capgame.playground.calibration import calibrate_slos
from capgame.records.replay_file import format_replay
from capgame.records.share_code import encode_run
from capgame.records.share_text import format_share_text
from capgame.records.submissions.extraction import extract_recordings
from capgame.runtime.user_files import match_loaded_files
from capgame.tui.app.application import CapgameApp
from capgame.tui.sharing.saving import save_for_sending
from capgame.tui.terminal.crashes import CRASH_REPORT_FILE, replay_command, save_run_crash
from tests.support.command import capgame
from tests.support.platforms import needs_posix_shell
from tests.support.players import running

pytestmark = [pytest.mark.slow, needs_posix_shell]

CATALOGUES = Path(__file__).parents[2] / "capgame/i18n"
WEEK = Path(__file__).parents[1] / "released/week-1.zh.txt"
LEVEL = """\
capgame: 1
id: my-level
title: It's $mine
act: 1
cluster:
  regions:
    us: {nodes: n1 n2, clients: 3/s}
    eu: {nodes: n3, clients: 3/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  majority: {}
workload: {kind: register, reads: 70%}
duration: 10s
seed: KIWI
deadline: 400ms
faults:
  - {at: 4s, for: 3s, cut: eu | us}
score: {uptime: 90%, correctness: 99%}
"""
STRATEGY = 'from capgame.strategies import STRATEGIES\nclass Mine(STRATEGIES["majority"]):\n    id = "mine"\n'
NEEDS_A_MOVE = LEVEL.replace("10s", "30s").replace("3s, cut: eu | us", "22s, cut: n3 | n1 n2").replace("90%", "75%") + (
    "moves: {budget: 1, allow: [route]}\nplays:\n  - {name: reference, expect: [stars is 3]}"
)
MARK = "  # found by --search"
SHORT_SEARCH = "--runs 12 --seeds 1 --jobs 1"
CHAIR = """\
chair:
  claim: Every read is fresh.
  breaks: [stale-read]
  words: {cut: {price: 1, is: {cut: X | *}}}
"""
COMMAND = re.compile(r"capgame (?:run|try|replay|report|play|playground|lint|schema) [^\n<]+")
FIXED_COMMAND = re.compile(
    r"capgame (?:docs (?!for)[a-z-]+|(?:check|test) --(?:help|models|explain [a-z]+)|(?:faults|moves|levels|strategies)"
    r"|new [a-z-]+\.[a-z]+|(?:run first-cut|week)(?: --[a-z]+ [A-Za-z.]+)+)"
)
RECORDER = """capgame() { printf '%s\\0' "$@"; cat; }"""


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    yield
    match_loaded_files([])


def paste_into_shell(text, exit_code=0, run_app=lambda *_, **__: 0):
    script = ["sh", "-ec", f"{RECORDER}\n{text}"]
    *words, given = subprocess.run(script, input="", capture_output=True, encoding="utf-8", check=True).stdout.split(
        "\0"
    )
    match_loaded_files([])
    with (
        mock.patch("capgame.cli.terminal._is_terminal", return_value=True),
        mock.patch("capgame.runtime.gc.collect_less_often"),
        mock.patch("capgame.tui.viewers.recorded.run_app", return_value=0),
        mock.patch("capgame.tui.app.launch.run_app", run_app),
    ):
        done = capgame(*words, given=given)
    assert done.returncode == exit_code, f"{text}\n{done.stderr}"
    return done.stdout


def run_commands(text):
    """Run each command in a text, and return their names."""
    commands = [unescape(command) for command in dict.fromkeys(COMMAND.findall(text))]
    for command in commands:
        paste_into_shell(command)
    return sorted(command.split()[1] for command in commands)


def played(kind="custom"):
    if kind == "attack":
        puzzle = next(level for level in load_puzzles(()).levels if level.puzzle_spec.script)
        level = build_defence_level(puzzle, puzzle.puzzle_spec.script)
    else:
        level = load_text(LEVEL, "code (embedded level)") if kind == "custom" else find_level(kind)
    run = RunChoices("", "").run(level, until_us=None if kind == "attack" else 5_000_000)
    return ScoredRun(level, run.result)


@pytest.mark.parametrize("site", ["", "https://example.org/game/"])
@pytest.mark.parametrize("kind", ["first-cut", "custom"])
def test_share_text_runs_and_so_do_the_commands_that_it_prints(kind, site):
    output = paste_into_shell(format_share_text(played(kind), "https://example.org", site))
    assert run_commands(output) == (["try"] if kind == "custom" else ["replay", "try"])  # a long code stands once


def test_commands_of_an_attack_run():
    paste_into_shell(format_share_text(played("attack")))
    assert run_commands(capgame("replay", encode_run(played("attack"))).stdout) == ["try"]


def test_commands_of_a_week_and_its_reports_run():
    assert run_commands(paste_into_shell(WEEK.read_text("utf-8"))) == ["report", "try"]
    assert run_commands(capgame("try", str(WEEK)).stderr) == ["replay"]
    assert run_commands(Path("week-KIWI.html").read_text("utf-8")) == ["try"]


@pytest.mark.parametrize("name", ["my run.capreplay", "it's $5!.txt", "./-run.capreplay", "对局 (1).capreplay", "-"])
def test_commands_for_a_replay_run_whatever_its_name(name):
    text = format_replay(played())
    Path(name).write_text(text, "utf-8")
    assert run_commands(capgame("replay", name, given=text).stdout) == ["replay", "try"]


@pytest.mark.parametrize(("kind", "command"), [("first-cut", "run"), ("custom", "replay")])
def test_alternative_to_a_terminal_runs(kind, command):
    assert run_commands(capgame("try", encode_run(played(kind))).stderr) == [command]


@pytest.mark.parametrize(("kind", "command"), [("first-cut", "play"), ("custom", "replay")])
@pytest.mark.parametrize("form", [encode_run, format_replay])
def test_advice_for_a_run_from_older_rules_runs(kind, command, form):
    run = played(kind)
    result, level = run.result, run.loaded_level
    text = form(ScoredRun(level, replace(result, rules=RULES_VERSION - 1, score=7)))
    assert run_commands(capgame("replay", "-", given=text).stderr) == [command]


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        (["first-cut@2", "--move", "2s route eu n1"], ["run", "try", "try"]),
        (["my levels/my-level.yaml"], ["try", "try"]),
        (["my levels/my-level.yaml", "--load", "my levels/my own.py"], ["try", "try"]),
    ],
    ids=["edition", "custom level", "custom strategy"],
)
def test_commands_of_reports_run_without_the_senders_folder(arguments, expected):
    Path("my levels").mkdir()
    Path("my levels/my-level.yaml").write_text(LEVEL, "utf-8")
    for path in ("my levels/my own.py", "my own.py"):
        Path(path).write_text(STRATEGY, "utf-8")
    assert run_commands(capgame("run", *arguments, "--until", "5s", "--save", "my levels/run.txt").stdout) == ["run"]
    files = ["my page's.html", "-notes.md", "card.svg", "film.cast"]
    loads = arguments[1:] if "--load" in arguments else []
    capgame("report", "my levels/run.txt", *loads, *(f"--out={file}" for file in files))
    shutil.rmtree("my levels")
    page, notes, card, film = (Path(file).read_text("utf-8") for file in files)
    assert (run_commands(page), run_commands(notes), run_commands(card)) == (expected, expected, [])
    assert re.findall(r"play (\S+) --seed", film)[:1] == (["first-cut@2"] if "run" in expected else [])
    assert ("capgame run" in film) == ("run" in expected)


@pytest.mark.soak
def test_fixed_commands_in_messages_run():
    """These look something up, or run a shipped level. Translations count too."""
    catalogues = "".join(path.read_text("utf-8") for path in sorted(CATALOGUES.rglob("*.po")))
    commands = set(FIXED_COMMAND.findall(catalogues.replace("{suffix}", ".capreplay")))
    assert len(commands) > 15
    for command in sorted(commands):
        paste_into_shell(command)


def test_a_numbered_page_names_itself(tmp_path):
    Path("run.html").write_text("another run", "utf-8")
    (path,) = {save_for_sending("run.html", "<pre>capgame try run.html</pre>", tmp_path) for _ in range(2)}
    assert (path.name, path.read_text("utf-8")) == ("run-2.html", "<pre>capgame try run-2.html</pre>")


def test_advice_for_a_missing_folder_makes_it():
    words = "report", encode_run(played()), "--out", "my reports/new/run.md"
    subprocess.run(["sh", "-c", re.search("mkdir .*", capgame(*words).stderr)[0]], check=True)
    assert capgame(*words).returncode == 0


def test_command_of_a_crash_report_brings_a_shared_level():
    run = RunChoices("", "PEAR").run(played().loaded_level, until_us=5_000_000)
    assert run.result.digest in paste_into_shell(f"{replay_command(run.session)} --json")


@pytest.mark.parametrize("language", ["en", "zh_CN"])
@pytest.mark.parametrize("kind", ["custom", "attack"])
def test_copied_output_of_replay_adds_no_runs_and_hides_none(kind, language, monkeypatch):
    code, other = encode_run(played(kind)), encode_run(played("first-cut"))
    monkeypatch.setenv("CAPGAME_LANG", language)
    with using_language(language):
        output = capgame("replay", code).stdout

    def senders(text):
        return [run.sender for run in extract_recordings(text, "chat")]

    assert senders(output) == [""]
    assert senders(f"A: capgame replay {code}\n{output}B: capgame try {code}") == ["A", "B"]
    assert senders(f"A: {other}\n{output}") == ["A", ""]


def test_background_crash_on_a_shared_level_saves_a_command_and_keeps_the_notice_short(tmp_path):
    choices, level = RunChoices("", "PEAR"), played().loaded_level
    notice = save_run_crash(describe_crash(PlannedRun(level, choices), KeyError("planted")), tmp_path)
    assert ("planted" in notice, "capgame run" in notice) == (True, False)
    command = (tmp_path / CRASH_REPORT_FILE).read_text("utf-8").partition("To repeat it: ")[2].strip()
    assert choices.run(level).result.digest in paste_into_shell(f"{command} --json")


@pytest.mark.parametrize("kind", ["custom", "attack"])
def test_night_of_an_old_run_that_cannot_be_replayed_opens_without_its_level_file(kind):
    run = played(kind)
    result, level = run.result, run.loaded_level
    code = encode_run(ScoredRun(level, replace(result, rules=RULES_VERSION - 1, offer="withdrawn", seed="PEAR")))
    refusal = capgame("replay", code)
    assert (refusal.returncode, run_commands(refusal.stderr), "`try`" in refusal.stderr) == (3, [], True)
    with mock.patch("capgame.tui.app.launch.launch_game", return_value=0) as launch:
        paste_into_shell(f"capgame try {code}")
    (opened,), options = launch.call_args
    assert (opened.hash, options["seed"], options["against"]) == (level.hash, "PEAR", None)


@pytest.mark.parametrize(
    ("change", "notice"), [({"offer": "withdrawn"}, "no score to beat"), ({"score": 7}, "Then: stopped with 7 out of")]
)
def test_game_says_whose_level_it_is_and_what_became_of_an_old_score(change, notice):
    run = played()
    result, level = run.result, run.loaded_level
    code = encode_run(ScoredRun(level, replace(result, rules=RULES_VERSION - 1, **change)))

    async def check(app):
        async with running(app):
            assert (app.campaign.is_visiting, app.campaign.briefing().level_number) == (True, "(somebody's own)")
        return 0

    with mock.patch.object(CapgameApp, "notify") as notify:
        paste_into_shell(f"capgame try {code} --saves saves", run_app=lambda app, **_: asyncio.run(check(app)))
    shown = " ".join(call.args[0] for call in notify.call_args_list)
    assert (notice in shown, "It came with their run" in shown) == (True, True)


def test_advice_for_an_attack_on_a_missing_edition_opens_the_puzzle():
    code = encode_run(played("attack"))
    with mock.patch("capgame.game.puzzles.defence.find_edition", return_value=None):
        refusal = capgame("replay", code)
    assert (refusal.returncode, run_commands(refusal.stderr)) == (3, ["play"])


def authors_level(text, base="majority"):
    """Write a level that needs `--load` into a folder that needs quoting, and return the arguments that open it."""
    Path("-my levels").mkdir()
    Path("-my levels/my-level.yaml").write_text(text.replace("majority", "mine"), "utf-8")
    Path("my own.py").write_text(STRATEGY.replace("majority", base), "utf-8")
    return "./-my levels/my-level.yaml", "--load", "my own.py"


def hint_in(text):
    (hint,) = set(re.findall(r"`(capgame [^`]+)`", text))
    return hint


@pytest.mark.soak
@pytest.mark.parametrize("mark", ["", MARK])
def test_lints_hint_to_search_finds_a_winning_play(mark):
    hint = hint_in(capgame("lint", *authors_level(NEEDS_A_MOVE + mark), "--jobs", "1").stdout)
    assert ("--write" in hint) == bool(mark)
    assert "route eu" in paste_into_shell(f"{hint} {SHORT_SEARCH}")


@pytest.mark.parametrize("proof", ["", "  par: 1", "  par: 1\n  script: [{at: 9.9s, cut: n2 | *}]"])
def test_lints_hint_to_break_a_puzzle_finds_a_script(proof):
    text = re.sub(r"faults:\n.*\n", "", LEVEL) + CHAIR + proof
    hint = hint_in(capgame("lint", *authors_level(text, "causal"), "--jobs", "1").stdout)
    assert "cut" in paste_into_shell(f"{hint} --jobs 1", exit_code=1)


@pytest.mark.soak
@pytest.mark.parametrize("mark", ["", MARK])
def test_lints_hint_for_a_piped_level_reads_it_from_a_pipe(mark):
    Path("piped").write_text(NEEDS_A_MOVE + mark, "utf-8")
    hint = hint_in(capgame("lint", "-", "--jobs", "1", given=NEEDS_A_MOVE + mark).stdout)
    assert "route eu" in paste_into_shell(f"{hint} {SHORT_SEARCH} <piped")


@pytest.mark.soak
def test_next_steps_of_a_new_level_run():
    steps = capgame("new", "./-my levels/copy.yaml", "--like", *authors_level(NEEDS_A_MOVE + MARK)).stdout
    search, lint, play = re.findall(r"capgame (?:lint|frontier|play) .*", steps)
    assert "route eu" in paste_into_shell(f"{search} --jobs 1")
    paste_into_shell(lint.replace("--watch", "--jobs 1"))
    paste_into_shell(play)


def test_hint_for_a_saved_experiment_opens_it():
    path = Path("-my levels/my-level.yaml")
    path.parent.mkdir()
    path.write_text(LEVEL.replace("3/s", "0/s"), "utf-8")
    paste_into_shell(hint_in(calibrate_slos(path.read_text("utf-8"), str(path))[1]))

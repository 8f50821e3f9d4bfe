"""The pytest plugin: what it collects, how it reports failures, and that it doesn't slow other projects."""

from __future__ import annotations

import ast
import json
import os
import re
import subprocess
import sys
import textwrap
from pathlib import Path

import pytest

from capgame.i18n import tr
from capgame.levels.template import new_level_text
from capgame.levels.yaml.reader import read_yaml

pytest_plugins = ["pytester"]
ROOT = Path(__file__).parents[2]
PLUGIN = ("-p", "capgame.pytest_plugin", "-p", "no:cacheprovider")
SHORT = [
    ("duration: 60s", "duration: 20s"),
    ("at: 6s..11s", "at: 8s"),
    ("for: 29s..35s", "for: 4s"),
    ("page 1 + 3s route", "12s route"),
]

PLAYTEST = """\
level: mine.yaml
plays:
  - {name: calm, expect: [truth is 100%]}
  - name: wishful
    moves: [12s route south n1]
    expect: [stars is 0, "11s served(south, 2s) >= 99%", truth is 100%]
"""


def short_level() -> str:
    """Return a short level in which two plays have false claims."""
    text = new_level_text("mine")
    for was, now in SHORT:
        assert was in text
        text = text.replace(was, now)
    return text


@pytest.fixture
def project(pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch) -> pytest.Pytester:
    """A user's project with a level and a playtest."""
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")  # others' plugins would be imported anew for each run
    pytester.makefile(".yaml", mine=short_level())
    pytester.makefile(".playtest.yaml", mine=PLAYTEST)
    return pytester


def test_playtests_are_collected_from_any_folder(project: pytest.Pytester) -> None:
    """A play's name is its node id. Levels in unconfigured folders aren't collected."""
    below = project.mkdir("below")
    for name in ("mine.yaml", "mine.playtest.yaml"):
        (project.path / name).rename(below / name)
    found = project.runpytest_inprocess(*PLUGIN, "--collect-only", "-q")
    found.stdout.fnmatch_lines(["below/mine.playtest.yaml::calm", "*::wishful", "2 tests collected*"])


def test_level_in_the_root_folder_is_collected(project: pytest.Pytester) -> None:
    """`capgame new mine.yaml`, then `pytest`."""
    found = project.runpytest_inprocess(*PLUGIN, "--collect-only", "-q")
    found.stdout.fnmatch_lines(["mine.yaml::reference", "7 tests collected*"])


@pytest.mark.sampled
@pytest.mark.parametrize(
    "asked",
    [
        ("mine.yaml",),
        ("-o", "capgame_levels=."),
        ("nights/levels", "-o", "capgame_levels=nights"),
        ("nights", "-o", "capgame_levels=nights/levels/mine.yaml"),
    ],
)
def test_named_or_configured_levels_are_collected(project: pytest.Pytester, asked: tuple[str, ...]) -> None:
    """Other YAML files are ignored."""
    folder = project.mkdir("nights") / "levels"
    folder.mkdir()
    (folder / "mine.yaml").write_text(short_level(), encoding="utf-8")
    (project.path / "compose.yaml").write_text("services: {}\n", encoding="utf-8")
    found = project.runpytest_inprocess(*PLUGIN, "--collect-only", "-q", *asked)
    assert found.ret == 0
    for play in ("idle", "tempting", "reference"):
        found.stdout.fnmatch_lines([f"*mine.yaml::{play}"])
    assert "compose" not in found.stdout.str()


@pytest.mark.parametrize("first_key", ["capgmae: 1", "capgame: one", ""])
def test_a_level_with_a_typo_in_its_first_key_fails(project: pytest.Pytester, first_key: str) -> None:
    folder = project.mkdir("gamedays")
    (folder / "typo.yaml").write_text(short_level().replace("capgame: 1", first_key), encoding="utf-8")
    (folder / "other.yaml").write_text("id: a\ncluster: {name: b}\nstrategies: [c]\n", encoding="utf-8")
    project.runpytest_inprocess(*PLUGIN, "gamedays").assert_outcomes(failed=1)


def test_top_level_levels_folder_is_collected_by_default(project: pytest.Pytester) -> None:
    levels = project.mkdir("levels")
    (levels / "mine.yaml").write_text(short_level(), encoding="utf-8")
    found = project.runpytest_inprocess(*PLUGIN, "--collect-only", "-q", "levels")
    found.stdout.fnmatch_lines(["levels/mine.yaml::reference", "5 tests collected*"])


def got(expected: str, found: str) -> str:
    return tr("loader.expected-got", expected=expected, got=found)


@pytest.mark.slow
def test_failure_shows_expected_actual_time_and_rerun_command(project: pytest.Pytester) -> None:
    """There is no traceback."""
    found = project.runpytest_inprocess(*PLUGIN, "mine.playtest.yaml")
    found.assert_outcomes(passed=1, failed=1)
    found.stdout.fnmatch_lines(
        [
            "*mine.playtest.yaml:4:5: mine, wishful: it was won with *",
            f"  {got('stars is 0', '*')}, at 2?.? s, when all was over",
            f"  {got('11s served(south, 2s) >= 99%', '*')}, at 11.0 s",
            'again: capgame run *mine.yaml* --move "12s route south n1" --expect "stars is 0" --expect "11s served*',
        ]
    )
    found.stdout.no_fnmatch_line("*Traceback*")
    assert "truth is 100%" not in found.stdout.str()


@pytest.mark.slow
def test_failure_of_a_level_play_suggests_the_play_option(project: pytest.Pytester) -> None:
    found = project.runpytest_inprocess(*PLUGIN, "mine.yaml::idle")
    found.assert_outcomes(failed=1)
    found.stdout.fnmatch_lines([f"  {got('outcome is lost', 'won')}, *", "again: capgame run *mine.yaml* --play idle"])


@pytest.mark.slow
def test_broken_playtest_is_one_failing_test_with_all_positions(project: pytest.Pytester) -> None:
    """Other files are still collected."""
    project.makefile(".playtest.yaml", broken="level: mine.yaml\nplays: [{name: a, moves: [soon], seed: U}]\n")
    both = ("mine.playtest.yaml", "broken.playtest.yaml")
    found = project.runpytest_inprocess(*PLUGIN, *both)
    found.assert_outcomes(passed=1, failed=2)
    found.stdout.fnmatch_lines(["*broken.playtest.yaml:2:*moves*", "*broken.playtest.yaml:2:*seed*"])
    found.stdout.no_fnmatch_line("*Traceback*")


@pytest.mark.slow
def test_capgame_update_rewrites_stale_figures(project: pytest.Pytester) -> None:
    """The rest of the file is unchanged, and a false claim about the outcome still fails."""
    text = """\
level: mine.yaml
plays:
  - name: calm
    expect: [ score>=1001,  'uptime >= 99.99%' ]  # today's
  - {name: wishful, expect: [outcome is lost, uptime.offered > 9000]}
"""
    path = project.makefile(".playtest.yaml", figures=text)
    first = project.runpytest_inprocess(*PLUGIN, "--capgame-update", path.name)
    first.assert_outcomes(passed=1, failed=1)
    now = tr("loader.figure-now", figure="*")
    first.stdout.fnmatch_lines(
        [f"*{path.name}:4:15: calm: score>=1001: {now}", f"*wishful: uptime.offered > 9000: {now}"]
    )
    now = path.read_text(encoding="utf-8")
    assert len(now.splitlines()) == len(text.splitlines())
    assert re.search(r"expect: \[ score>=[0-9]{3,4},  'uptime >= [0-9.]+%' \]  # today's\n", now)
    assert "outcome is lost" in now
    again = project.runpytest_inprocess(*PLUGIN, f"{path.name}::calm")
    again.assert_outcomes(passed=1)


@pytest.mark.slow
def test_plugin_imports_nothing_heavy_in_unrelated_projects(tmp_path: Path) -> None:
    (tmp_path / "test_theirs.py").write_text("def test_theirs():\n    pass\n", encoding="utf-8")
    (tmp_path / "data").mkdir()
    (tmp_path / "data" / "theirs.yaml").write_text("capgame: 1\n", encoding="utf-8")
    (tmp_path / "conftest.py").write_text(
        "import sys\n\n\ndef pytest_sessionfinish():\n"
        "    print([name for name in sys.modules if name.partition('.')[0] in ('capgame', 'pydantic', 'trio')])\n",
        encoding="utf-8",
    )
    command = [sys.executable, "-m", "pytest", *PLUGIN, "-q", "-s"]
    environment = os.environ | {"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    found = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
    assert found.returncode == 0, found.stdout + found.stderr
    loaded = next(line for line in found.stdout.splitlines() if "[" in line and "capgame" in line)
    modules = ast.literal_eval(loaded[loaded.index("[") :])
    assert sorted(modules) == ["capgame", "capgame.pytest_plugin", "capgame.runtime", "capgame.runtime.lazy_exports"]


@pytest.fixture
def other_project(pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch) -> pytest.Pytester:
    """A project with one test and no capgame files."""
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    pytester.makepyfile(test_theirs="def test_theirs():\n    pass\n")
    return pytester


def test_plugin_ignores_foreign_yaml_files(other_project: pytest.Pytester) -> None:
    files = {
        "menu.playtest.yaml": b"steps:\n  - click: start\n",
        "levels/boss.playtest.yaml": b"level: 3\nplays:\n  - {name: rush, expect: [score > 100]}\n",
        "own.playtest.yaml": b"level: missing.yaml\nplays: [a]\n",
        "broken.playtest.yaml": b"{[\xff\xfe\x00",
        "empty.playtest.yaml": b"",
        "compose.yaml": b"capgame:\n  image: capgame\n",
        "versions.yaml": b"capgame: 0.1.0\n",
    }
    other_project.mkdir("levels")
    for name, data in files.items():
        (other_project.path / name).write_bytes(data)
    found = other_project.runpytest_inprocess(*PLUGIN, "-W", "error")
    found.assert_outcomes(passed=1, warnings=0)
    found.stdout.no_fnmatch_line("*= capgame =*")


def test_an_unreadable_file_fails_only_if_it_was_asked_for(
    other_project: pytest.Pytester, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Opening is patched, because root may read a file whatever its mode."""
    other_project.makefile(".yaml", private="capgame: 1")
    other_project.makefile(".playtest.yaml", private=PLAYTEST)
    real_open = Path.open

    def guarded_open(path, *args, **kwargs):
        if path.name.startswith("private."):
            raise PermissionError(13, "Permission denied")
        return real_open(path, *args, **kwargs)

    monkeypatch.setattr(Path, "open", guarded_open)
    monkeypatch.setattr(os, "access", lambda path, *_, **__: not Path(path).name.startswith("private."))
    other_project.runpytest_inprocess(*PLUGIN).assert_outcomes(passed=1)
    other_project.runpytest_inprocess(*PLUGIN, ".").assert_outcomes(passed=1, failed=1)


@pytest.mark.sampled
@pytest.mark.parametrize(
    "text",
    [
        "level: frist-cut\nplays: [{name: a, expect: [outcome is lost]}]\n",
        "level: first-cut\nplays: [{name: a, expect: [outcome is not lose]}]\n",
        "level: first-cut@9\nplays: [{name: a}]\n",
        "level: first-cut\nplays: [{name: a\n",
        "level: sold-out\nplays: [{expect: stars > 2}]\n",
    ],
)
def test_an_invalid_playtest_fails_alone(other_project: pytest.Pytester, text: str) -> None:
    other_project.makefile(".playtest.yaml", typo=text)
    other_project.runpytest_inprocess(*PLUGIN).assert_outcomes(passed=1, failed=1)


def test_a_foreign_playtest_fails_alone_even_if_it_is_named(other_project: pytest.Pytester) -> None:
    other_project.makefile(".playtest.yaml", boss="level: dungeon\nplays: [{expect: stars > 2}]\n")
    found = other_project.runpytest_inprocess(*PLUGIN, "boss.playtest.yaml", "test_theirs.py")
    found.assert_outcomes(passed=1, failed=1)


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("suffix", "level", "claim", "outcomes"),
    [
        ("yaml", "frist-cut", "score > 100", {"passed": 1, "failed": 1}),
        ("yaml", "my-levle.yaml", "score > 100", {"passed": 1, "failed": 1}),
        ("yaml", "dungeon", "score > 100", {"passed": 1, "skipped": 1}),
        ("yaml", "dungeon", "stars > 2", {"passed": 1, "failed": 1}),
        ("yaml", "3", "stars > 2", {"passed": 1, "failed": 1}),
        ("yml", "dungeon", "stars is 3", {"passed": 1, "failed": 1}),
        ("yml", "first-cut", "outcome is lost", {"passed": 2}),
    ],
)
def test_a_doubtful_playtest_is_reported_and_never_aborts(other_project, suffix, level, claim, outcomes) -> None:
    folder = other_project.mkdir("game")
    (folder / "my-level.yaml").write_text("capgame: 1\n")
    (folder / f"a.playtest.{suffix}").write_text(f"level: {level}\nplays: [{{name: a, expect: [{claim}]}}]\n")
    found = other_project.runpytest_inprocess(*PLUGIN, "-W", "error")
    found.assert_outcomes(**outcomes)
    assert (level in found.stdout.str()) is (len(outcomes) > 1)


def test_a_claim_without_a_level_is_one_failing_test(other_project: pytest.Pytester) -> None:
    other_project.makefile(".playtest.yaml", typo="levle: first-cut\nplays: [{name: a, expect: [stars > 2]}]\n")
    other_project.runpytest_inprocess(*PLUGIN).assert_outcomes(passed=1, failed=1)


def test_playtest_is_recognized_in_any_encoding_or_yaml_style(other_project: pytest.Pytester) -> None:
    text = "level: 'first-cut'  # ours\r\nplays:\r\n  - name: idle\r\n"
    for encoding in ("utf-8-sig", "utf-16"):
        (other_project.path / f"{encoding}.playtest.yaml").write_bytes(text.encode(encoding))
    other_project.makefile(".playtest.yaml", json='{"plays": [{"name": "idle"}], "level": "first-cut"}')
    other_project.runpytest_inprocess(*PLUGIN, "--collect-only", "-q").stdout.fnmatch_lines(["4 tests collected*"])


@pytest.mark.slow
def test_a_claim_that_cannot_fail_is_reported_in_the_summary(other_project: pytest.Pytester) -> None:
    other_project.makefile(".playtest.yaml", idle="level: first-cut\nplays: [{name: a, expect: [score >= 0]}]")
    found = other_project.runpytest_inprocess(*PLUGIN, "-W", "error")
    found.assert_outcomes(passed=2)
    found.stdout.fnmatch_lines(["*idle.playtest.yaml:2:9: " + tr("claims.cannot-fail", text="score >= 0")])


@pytest.mark.slow
@pytest.mark.parametrize("name", ["sells [known bad]", "a[1]::b", "open ["])
def test_last_failed_reruns_a_play_with_a_bracket_in_its_name(project: pytest.Pytester, name: str) -> None:
    def write_plays(second_claim: str) -> None:
        plays = f"[{{name: '{name}', expect: [score > 1000]}}, {{name: plain, expect: [{second_claim}]}}]"
        project.makefile(".playtest.yaml", mine=f"level: mine.yaml\nplays: {plays}\n")

    arguments = ("-p", "capgame.pytest_plugin", "mine.playtest.yaml")
    write_plays("score > 1000")
    project.runpytest_inprocess(*arguments).assert_outcomes(failed=2)
    write_plays("score >= 0")
    project.runpytest_inprocess(*arguments, "--lf").assert_outcomes(failed=1, passed=1)


LOSING_CLAIM = """\
capgame: 1
id: drill
cluster: {regions: {us: {nodes: n1, clients: 1/s}}}
strategies: {raft: {}}
workload: {kind: register}
duration: 2s
score: {uptime: 1%}
plays: [{name: wrong, expect: [score > 1000]}]
"""


@pytest.fixture
def drills(other_project: pytest.Pytester) -> Path:
    """A folder in `other_project`, with one failing play two folders down, and other tools' YAML."""
    folder = other_project.mkdir("drills")
    (folder / "deep").mkdir()
    (folder / "deep" / "drill.yaml").write_text(LOSING_CLAIM, encoding="utf-8")
    (folder / "versions.yaml").write_text("tools:\n  capgame: 1\ncluster: main\n", encoding="utf-8")
    (folder / "compose.yml").write_text("services: {capgame: {image: capgame}}\n", encoding="utf-8")
    other_project.mkdir("ci").joinpath("pytest.ini").write_text("[pytest]\n", encoding="utf-8")
    return folder


@pytest.mark.sampled
@pytest.mark.parametrize(
    "arguments",
    [
        ".",
        ". drills",
        "drills/ test_theirs.py",
        "{root}/drills test_theirs.py",
        "ci/../drills test_theirs.py",
        "drills drills drills/deep test_theirs.py",
        ". drills/deep/drill.yaml",
        ". drills/deep/drill.yaml::wrong",
        "-c ci/pytest.ini drills test_theirs.py",
        "--rootdir ci drills test_theirs.py",
        "--pyargs drills test_theirs.py",
    ],
)
def test_a_level_below_a_named_folder_runs_once(other_project: pytest.Pytester, drills: Path, arguments: str) -> None:
    if "--pyargs" in arguments:
        (drills / "__init__.py").touch()
        other_project.syspathinsert()
    words = [word.format(root=other_project.path) for word in arguments.split()]
    other_project.runpytest_inprocess(*PLUGIN, *words).assert_outcomes(passed=1, failed=1)


def test_a_named_folder_runs_even_inside_one_that_pytest_skips(other_project: pytest.Pytester, drills: Path) -> None:
    drills.rename(other_project.path / "build")
    other_project.runpytest_inprocess(*PLUGIN, ".").assert_outcomes(passed=1)
    other_project.runpytest_inprocess(*PLUGIN, ".", "build/deep").assert_outcomes(passed=1, failed=1)


def test_the_rest_of_a_skipped_folder_stays_skipped(other_project: pytest.Pytester, drills: Path) -> None:
    drills.rename(other_project.path / "build")
    (other_project.path / "build/test_stale.py").write_text("import gone")
    other_project.runpytest_inprocess(*PLUGIN, ".", "build/deep").assert_outcomes(passed=1, failed=1)


def test_another_tools_yaml_with_a_service_named_capgame_is_no_level(other_project: pytest.Pytester) -> None:
    text = "services:\n  capgame:\n    image: x\ndeploy:\n  cluster: prod\n  regions: [eu]\n"
    (other_project.path / "deploy.yml").write_text(text)
    other_project.runpytest_inprocess(*PLUGIN, ".").assert_outcomes(passed=1)


def test_a_level_below_a_named_folder_can_be_ignored(other_project: pytest.Pytester, drills: Path) -> None:
    other_project.runpytest_inprocess(*PLUGIN, ".", f"--ignore={drills / 'deep'}").assert_outcomes(passed=1)


def test_testpaths_names_folders_and_a_plain_run_does_not(other_project: pytest.Pytester, drills: Path) -> None:
    other_project.runpytest_inprocess(*PLUGIN).assert_outcomes(passed=1)
    other_project.makeini(f"[pytest]\ntestpaths = {drills.name} test_theirs.py")
    other_project.runpytest_inprocess(*PLUGIN).assert_outcomes(passed=1, failed=1)


@pytest.mark.soak
@pytest.mark.usefixtures("drills")
@pytest.mark.parametrize(("arguments", "failed"), [((), 0), ((".", "drills"), 1)])
def test_xdist_workers_collect_the_same_levels(other_project, monkeypatch, arguments, failed) -> None:
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    found = other_project.runpytest_subprocess(*PLUGIN, "-p", "xdist.plugin", "-n1", *arguments)
    found.assert_outcomes(passed=1, failed=failed)


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("json.yaml", json.dumps(read_yaml(LOSING_CLAIM.encode(), "level"))),
        ("indented.yaml", textwrap.indent(LOSING_CLAIM, "  ")),
        ("long-preface.yaml", "# a comment\n" * 2_000 + LOSING_CLAIM),
        ("wrong-suffix.yml", LOSING_CLAIM),
        ("invalid.yaml", LOSING_CLAIM.replace("raft", "rfat")),
        ("malformed.yaml", "capgame: 1\nid: [\n"),
    ],
    ids=lambda value: value if "." in value[-5:] else "",
)
def test_an_unusual_or_invalid_level_is_one_failing_test(other_project: pytest.Pytester, name: str, text: str) -> None:
    (other_project.mkdir("drills") / name).write_text(text, encoding="utf-8")
    other_project.runpytest_inprocess(*PLUGIN, "drills", "test_theirs.py").assert_outcomes(passed=1, failed=1)


@pytest.mark.parametrize("selection", ["", "::a play"])
def test_a_named_invalid_playtest_fails_with_its_problem(other_project: pytest.Pytester, selection: str) -> None:
    other_project.makefile(".playtest.yaml", bad="level: first-cut\nplays: [{name: a play, strategy: RFAT}]\n")
    found = other_project.runpytest_inprocess(*PLUGIN, f"bad.playtest.yaml{selection}", "test_theirs.py")
    found.assert_outcomes(passed=1, failed=1)
    found.stdout.fnmatch_lines(["*bad.playtest.yaml:2:*RFAT*"])

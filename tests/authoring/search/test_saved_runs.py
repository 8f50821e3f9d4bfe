"""A search reuses the runs of an earlier one, unless an edit changes their results."""

import re
import shlex
import site
import sys
from pathlib import Path

import pytest

from capgame.authoring.search import saved_runs
from capgame.levels.loader import load_file
from capgame.runtime.user_files import match_loaded_files
from tests.support.command import capgame
from tests.support.searches import FILE, REGISTER, TICKETS, search, unwrapped

pytestmark = pytest.mark.usefixtures("in_empty_folder")


def test_the_games_own_modules_are_not_taken_for_a_users():
    """The key of the saved runs would then depend on what a command happens to import."""
    package = Path(__file__).parents[3] / "capgame"
    assert [path for path in saved_runs._imported_user_modules() if path.is_relative_to(package)] == []


@pytest.mark.soak
@pytest.mark.usefixtures("few_promises")
def test_the_printed_command_writes_what_was_shown_without_repeating_a_trial(monkeypatch):
    shown = search(REGISTER, "--seed=OWL").stdout
    assert FILE.read_text() == REGISTER
    FILE.write_text(REGISTER + "# a later thought\n")
    monkeypatch.setattr("capgame.analyses.reruns.runner.run_trials", None)
    written = capgame(*shlex.split(shown.splitlines()[-1])[1:], "--jobs=1").stdout
    assert unwrapped(shown).startswith(re.sub(r" Reused .*? search\.", "", unwrapped(written)))
    assert f"stars: {list(load_file(FILE).score.stars)}" in shown
    assert "# a later thought" in FILE.read_text()


@pytest.mark.slow
@pytest.mark.parametrize(("old", "new"), [("200", "20"), ("80%", "81%"), ("80%", "80%, stars: [600, 900]")])
@pytest.mark.usefixtures("few_promises")
def test_no_run_is_reused_after_an_edit_that_changes_results(old, new):
    search(TICKETS)
    assert "Reused" not in search(TICKETS.replace(old, new), "--write").stdout


@pytest.mark.soak
@pytest.mark.parametrize(
    ("edited", "use"),
    [
        pytest.param("strategy.py", "import strategy_helper", marks=pytest.mark.soak),
        ("strategy_helper.py", "import strategy_helper"),
        pytest.param("strategy_helper.py", "__import__('strategy_helper')", marks=pytest.mark.soak),
        ("strategy_helper.py", "def later():\n    import strategy_helper"),
    ],
)
@pytest.mark.usefixtures("few_promises")
def test_no_run_is_reused_after_an_edit_of_a_strategy_in_the_root_of_its_venv(edited, use, monkeypatch, tmp_path):
    def is_reused():
        match_loaded_files([])
        return "Reused" in search(TICKETS.replace("escrow", "own"), "--load=strategy.py").stdout

    Path("strategy_helper.py").write_text("LIMIT = 3\n")
    strategy = 'from capgame.strategies import STRATEGIES\nclass Own(STRATEGIES["escrow"]):\n    id = "own"\n'
    Path("strategy.py").write_text(f"{strategy}{use}\n")
    libraries = site.getsitepackages()
    monkeypatch.setattr(site, "getsitepackages", lambda: libraries)
    monkeypatch.setattr(sys, "prefix", str(tmp_path))
    monkeypatch.syspath_prepend(tmp_path)
    sys.modules.pop("strategy_helper", None)
    assert [is_reused(), is_reused()] == [False, True]
    Path(edited).write_text(Path(edited).read_text() + "LIMIT = 2\n")
    assert not is_reused()


@pytest.mark.soak
@pytest.mark.parametrize("is_writable", [True, False])
@pytest.mark.usefixtures("few_promises")
def test_a_damaged_or_unwritable_cache_changes_nothing(is_writable):
    expected = search(TICKETS, "--write").stdout, FILE.read_text()
    for saved in Path("cache/search").iterdir():
        saved.write_bytes(saved.read_bytes()[:-9])
    if not is_writable:
        Path("cache").rename("moved")
        Path("cache").touch()
    assert (search(TICKETS, "--write").stdout, FILE.read_text()) == expected

"""Runs capgame without the POSIX features that Windows lacks, and with fork forbidden as on macOS."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level

ROOT = Path(__file__).parents[2]
WITHOUT_POSIX = """
import os, signal, sys
import subprocess  # it chooses its POSIX half by the platform's name
sys.modules.update(dict.fromkeys(("termios", "tty", "pty", "fcntl", "resource", "pwd", "grp", "curses", "readline")))
for name in ("fork", "forkpty", "killpg", "setsid"):
    delattr(os, name)
for name in ("SIGHUP", "SIGTSTP", "SIGCONT", "SIGWINCH", "pthread_kill"):
    delattr(signal, name)
os.environ["TEXTUAL_DRIVER"] = "textual.drivers.headless_driver:HeadlessDriver"  # Textual's choice here needs termios
"""
LIKE_MACOS = """
import os, sys
import capgame.analyses.reruns.forking as fork_module, importlib
real, sys.platform = sys.platform, "darwin"
importlib.reload(fork_module)
sys.platform = real
def fork():
    os.write(2, b"forked")
    os._exit(99)
os.fork = fork
"""
IMPORT_ALL = """
import importlib, pkgutil, capgame
skipped = "capgame.tui.textual_internals.posix_driver", "capgame.web.static.tab", "capgame.web.static.adapters"
for module in pkgutil.walk_packages(capgame.__path__, "capgame."):
    if module.name not in skipped:
        importlib.import_module(module.name)
"""

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="these imitate other systems on a POSIX one")


def run_python(folder, startup, *words):
    (folder / "sitecustomize.py").write_text(startup)
    paths = os.pathsep.join(map(str, (folder, ROOT)))
    environment = {**os.environ, "PYTHONPATH": paths, "CAPGAME_SAVES": str(folder), "XDG_CACHE_HOME": str(folder)}
    ended = subprocess.run([sys.executable, *words], env=environment, cwd=folder, capture_output=True, text=True)
    assert (ended.returncode, ended.stderr) == (0, ""), ended.stdout
    return ended.stdout


@pytest.mark.slow
@pytest.mark.parametrize("startup", [WITHOUT_POSIX, LIKE_MACOS], ids=["without POSIX", "like macOS"])
def test_shift_gives_the_same_digest_on_imitated_platforms(tmp_path, startup):
    digest = run_python(tmp_path, startup, "-m", "tests.support.portable_shift").splitlines()[-1]
    assert digest == run_level(find_level("first-cut"), moves=["14s route eu n1"]).result.digest


@pytest.mark.slow
def test_every_module_but_the_posix_driver_imports_without_posix(tmp_path):
    run_python(tmp_path, WITHOUT_POSIX, "-c", IMPORT_ALL)


@pytest.mark.slow
def test_lint_does_not_fork_on_macos(tmp_path):
    assert "first-cut" in run_python(tmp_path, LIKE_MACOS, "-m", "capgame", "lint", "first-cut", "--jobs", "2")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("first_line", "code"), [(f"#!{sys.executable}", 0), ("#!/no/interpreter", 254)], ids=["runs", "refused"]
)
def test_a_watched_node_test_does_not_fork_on_macos(tmp_path, first_line, code):
    from tests.support.terminals import Terminal

    run_python(tmp_path, LIKE_MACOS, "-m", "capgame", "new", "node.py")
    node = tmp_path / "node.py"
    node.write_text(f"{first_line}\n{node.read_text()}")
    words = "test -w echo --bin ./node.py --node-count 1 --time-limit 0.5"
    terminal = Terminal(tmp_path, *words.split(), PYTHONPATH=os.pathsep.join(map(str, (tmp_path, ROOT))))
    assert terminal.ended()[0] == code, terminal.shown[-500:]


def test_git_checks_scripts_out_with_lf_whatever_autocrlf_says():
    if not (ROOT / ".git").exists():
        pytest.skip("needs a git clone")
    command = ["git", "-c", "core.autocrlf=true", "cat-file", "--filters", "HEAD:.ci/run"]
    assert b"\r" not in subprocess.run(command, cwd=ROOT, capture_output=True, check=True).stdout

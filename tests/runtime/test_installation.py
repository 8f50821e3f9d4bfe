"""The command for a missing extra installs into the environment that is running."""

from __future__ import annotations

import json
import shlex
import sys
from pathlib import Path
from types import SimpleNamespace

import pytest

from capgame.runtime import installation
from capgame.runtime.installation import PIPX_METADATA, UV_TOOL_RECEIPT, install_command

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="the commands are parsed as POSIX")

RECEIPT = '[tool]\nrequirements = [{ name = "capgame", extras = ["web"] }, { name = "numpy" }]\n'


@pytest.fixture(autouse=True)
def environment(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr(sys, "prefix", str(tmp_path))
    came_from(monkeypatch, None)
    return tmp_path


def came_from(monkeypatch: pytest.MonkeyPatch, origin: dict[str, object] | None) -> None:
    text = origin and json.dumps(origin)
    monkeypatch.setattr(installation, "distribution", lambda _: SimpleNamespace(read_text=lambda _: text))


@pytest.mark.parametrize(
    ("origin", "source"),
    [
        (None, ["capgame[web,real]"]),
        ({"url": "file:///src", "dir_info": {"editable": True}}, ["--editable", "capgame[web,real] @ file:///src"]),
        (
            {"url": "https://example.org/capgame", "vcs_info": {"vcs": "git", "commit_id": "abc"}},
            ["capgame[web,real] @ git+https://example.org/capgame@abc"],
        ),
    ],
)
def test_a_uv_tool_keeps_its_source_extras_and_packages(environment, monkeypatch, origin, source) -> None:
    (environment / UV_TOOL_RECEIPT).write_text(RECEIPT)
    came_from(monkeypatch, origin)
    assert shlex.split(install_command("real")) == ["uv", "tool", "install", "--with", "numpy", *source]


def test_pipx_installs_into_its_own_environment(environment: Path) -> None:
    (environment / PIPX_METADATA).touch()
    assert shlex.split(install_command("web")) == ["pipx", "runpip", environment.name, "install", "capgame[web]"]


@pytest.mark.parametrize(("has_pip", "program"), [(True, sys.executable), (False, "uv")])
def test_install_command_uses_the_python_of_the_current_environment(monkeypatch, has_pip: bool, program: str) -> None:
    monkeypatch.setattr(installation, "find_spec", lambda _: object() if has_pip else None)
    words = shlex.split(install_command("dask"))
    assert (words[0], words[-1]) == (program, "capgame[dask]")
    assert sys.executable in words

"""Checks on the repository's files."""

from __future__ import annotations

import os
import re
import subprocess
import tomllib
from contextlib import suppress
from pathlib import Path

import pytest
from packaging.requirements import Requirement

import capgame
from capgame.game.results.schema import RULES_VERSION
from capgame.runtime import files

ROOT = Path(__file__).parents[2]
# An internal domain, or a package index other than PyPI.
PRIVATE_HOSTS = re.compile(r"://[\w.-]+\.(?:internal|lan|svc)\b|://(?!pypi\.org/)[\w.:@/-]+/\+?simple\b")
MACHINE_PATHS = re.compile(r"(?<![\w.~])/(?:home|root|work|opt|Users|farm)/\w")


def tracked() -> list[Path]:
    """The files of the project: git's where there is a checkout, else those of an unpacked sdist."""
    with suppress(FileNotFoundError, subprocess.CalledProcessError):
        listed = subprocess.run(["git", "ls-files", "-z"], cwd=ROOT, capture_output=True, text=True, check=True)
        return [ROOT / name for name in listed.stdout.split("\0") if name and (ROOT / name).is_file()]
    shipped = [path for part in ("capgame", "levels", "saves", "tests") for path in (ROOT / part).rglob("*")]
    return [path for path in shipped if path.is_file() and "__pycache__" not in path.parts]


def texts() -> list[tuple[Path, str]]:
    found = []
    for path in tracked():
        try:
            found.append((path, path.read_text(encoding="utf-8")))
        except UnicodeDecodeError:  # a picture
            continue
    return found


@pytest.mark.parametrize("pattern", [PRIVATE_HOSTS, MACHINE_PATHS], ids=["private host", "machine path"])
@pytest.mark.slow
def test_no_file_names_a_private_host_or_machine_path(pattern: re.Pattern[str]) -> None:
    found = [
        f"{path.relative_to(ROOT)}:{number}: {line.strip()[:80]}"
        for path, text in texts()
        if pattern.search(text)
        for number, line in enumerate(text.splitlines(), 1)
        if pattern.search(line)
    ]
    assert not found, "\n".join(found)


@pytest.mark.parametrize(
    ("address", "is_private"),
    [
        ("cache.internal:8080/", True),
        ("mirror:3141/team/pypi/+simple/", True),
        ("pypi.org/simple/", False),
        ("pypi.org/project/textual/", False),
    ],
)
def test_a_mirror_counts_as_a_private_host_and_pypi_does_not(address: str, is_private: bool) -> None:
    assert bool(PRIVATE_HOSTS.search(f"https://{address}")) == is_private


def test_every_folder_of_modules_has_an_init_file() -> None:
    """Without one, the layer contracts would not cover the folder."""
    folders = {path.parent for path in tracked() if path.suffix == ".py" and (ROOT / "capgame") in path.parents}
    assert not [str(folder.relative_to(ROOT)) for folder in folders if not (folder / "__init__.py").is_file()]


def test_pyproject_reads_the_version_from_the_package() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))
    assert project["project"]["dynamic"] == ["version"]
    assert project["tool"]["hatch"]["version"]["path"] == "capgame/__init__.py"
    assert re.fullmatch(r"\d+\.\d+\.\d+", capgame.__version__)


def test_changelog_begins_with_the_current_version() -> None:
    versions = re.findall(r"^## (?!Unreleased)(\S+)", (ROOT / "CHANGELOG.md").read_text(encoding="utf-8"), re.MULTILINE)
    assert versions[0] == capgame.__version__


def test_every_development_tool_is_pinned_within_its_supported_range() -> None:
    lines = (ROOT / ".ci" / "constraints.txt").read_text(encoding="utf-8").splitlines()
    pins = dict(line.split("==") for line in lines if not line.startswith("#"))
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))
    extras = project["project"]["optional-dependencies"]
    tools = map(Requirement, (*project["build-system"]["requires"], *extras["test"], *extras["browser"]))
    for tool in (tool for tool in tools if tool.name != "capgame"):
        assert pins[tool.name] in tool.specifier, tool


def test_package_version_rises_with_the_rules_version() -> None:
    """Add a row when `RULES_VERSION` changes: a replay's rules must identify the releases that can verify it."""
    first_version_of_rules = {11: (0, 1), 12: (0, 2), 13: (0, 3), 14: (0, 4), 15: (0, 5), 16: (0, 6), 17: (0, 7)}
    first_version_of_rules |= {18: (0, 8), 19: (0, 9), 20: (0, 10), 21: (0, 11)}
    assert tuple(map(int, capgame.__version__.split(".")[:2])) >= first_version_of_rules[RULES_VERSION]
    assert len(set(first_version_of_rules.values())) == len(first_version_of_rules)


def test_a_document_keeps_its_hard_links_and_its_owner(tmp_path):
    linked, other, owned = (tmp_path / name for name in ("linked", "other", "owned"))
    linked.write_text("the old text")
    other.hardlink_to(linked)
    owned.touch()
    if hasattr(os, "geteuid") and os.geteuid() == 0:
        os.chown(owned, 1234, 0)
    owner = owned.stat().st_uid
    for path in linked, owned:
        files.write_document(path, "new")
    assert {path.name: path.read_text() for path in tmp_path.iterdir()} == dict.fromkeys(
        ["linked", "other", "owned"], "new"
    )
    assert owned.stat().st_uid == owner


def test_a_linked_document_is_restored_if_writing_fails(tmp_path, monkeypatch):
    def fail_on_new_text(_):
        if path.read_text() == "new":
            raise OSError("disk full")

    (path := tmp_path / "level").write_text("the old text")
    (tmp_path / "other").hardlink_to(path)
    monkeypatch.setattr(os, "fsync", fail_on_new_text)
    with pytest.raises(OSError, match="disk full"):
        files.write_document(path, "new")
    assert [each.read_text() for each in tmp_path.iterdir()] == ["the old text"] * 2

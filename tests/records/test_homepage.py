"""Finding the project's public URL in the installation's metadata."""

from __future__ import annotations

import json
from importlib.metadata import PathDistribution
from pathlib import Path

import pytest

from capgame.records.homepage import homepage_of
from tests.support.platforms import needs_git

GIT = {"vcs_info": {"vcs": "git", "commit_id": "1dcd161"}}


def installed(folder: Path, *urls: str, **origin: object) -> PathDistribution:
    """Return a distribution with these `Project-URL`s and this `direct_url.json`."""
    url_lines = "".join(f"Project-URL: {url}\n" for url in urls)
    (folder / "METADATA").write_text(f"Metadata-Version: 2.4\nName: capgame\nVersion: 1\n{url_lines}")
    if origin:
        (folder / "direct_url.json").write_text(json.dumps(origin))
    return PathDistribution(folder)


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        ("https://example.org/ann/capgame.git", "https://example.org/ann/capgame.git"),
        ("https://ann:secret@example.org:8443/capgame", "https://example.org:8443/capgame"),
        ("https://example.org/capgame?token=secret#egg=capgame", "https://example.org/capgame"),
        ("ssh://git@example.org/capgame", ""),
        ("git@example.org:ann/capgame", ""),
        ("file:///srv/ann/capgame", ""),
        ("/srv/ann/capgame", ""),
        ("http://localhost:8000/capgame.whl", ""),
        ("http://127.0.0.1/capgame.whl", ""),
        ("http://192.168.0.7:3000/ann/capgame", ""),
        ("http://gitea:3000/ann/capgame", ""),
        ("https://git.Corp/ann/capgame", ""),
        ("http://anns-laptop.local:8000/capgame.git", ""),
        ("https://example.org/$(date)/`date`;date", ""),
        ("https://example.org/a b", ""),
        ("https://[oops", ""),
        ("", ""),
    ],
)
@needs_git
def test_homepage_is_a_public_url_or_empty(url: str, expected: str, tmp_path: Path) -> None:
    """From each source: the project's metadata, PEP 610, and the checkout's remote."""
    ways = [tmp_path / way for way in ("said", "direct", "editable")]
    for way in ways:
        way.mkdir()
    (tmp_path / ".git").mkdir()
    remote = (
        f'[core]\n\tbare = false\n[remote "origin"]\n\turl = {url}\n\tfetch = +refs/heads/*:refs/remotes/origin/*\n'
    )
    (tmp_path / ".git" / "config").write_text(remote)
    checkout = {"url": tmp_path.as_uri(), "dir_info": {"editable": True}}
    assert homepage_of(installed(ways[0], f"Homepage, {url}")) == expected
    assert homepage_of(installed(ways[1], url=url, **GIT)) == expected
    assert homepage_of(installed(ways[2], **checkout)) == expected


def test_project_url_takes_precedence_over_the_install_origin(tmp_path: Path) -> None:
    package = installed(tmp_path, "Docs, https://example.org/", url="https://example.com/fork", **GIT)
    assert homepage_of(package) == "https://example.org/"


def test_homepage_is_empty_without_usable_metadata(tmp_path: Path) -> None:
    assert homepage_of(installed(tmp_path)) == ""
    (tmp_path / "direct_url.json").write_text("{")
    assert homepage_of(PathDistribution(tmp_path)) == ""

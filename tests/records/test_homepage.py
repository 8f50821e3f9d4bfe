"""The game's address comes from the package's metadata, and from nowhere else."""

from importlib.metadata import PathDistribution

import pytest

from capgame.records.homepage import find_homepage

DOCS = "Project-URL: Docs, https://example.org/docs\n"
HOMEPAGE = "Project-URL: Homepage, https://example.org/game\n"


@pytest.mark.parametrize(("urls", "expected"), [(DOCS + HOMEPAGE, "https://example.org/game"), (DOCS, ""), ("", "")])
def test_only_a_declared_homepage_is_shared(tmp_path, monkeypatch, urls, expected):
    folder = tmp_path / "capgame-1.dist-info"
    folder.mkdir()
    (folder / "METADATA").write_text(f"Metadata-Version: 2.4\nName: capgame\nVersion: 1\n{urls}")
    monkeypatch.setattr("importlib.metadata.distributions", lambda **_: [PathDistribution(folder)])
    assert find_homepage.__wrapped__() == expected

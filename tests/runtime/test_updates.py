"""Files that change under a running capgame are noticed."""

import os
from types import SimpleNamespace

import pytest

from capgame.runtime import updates
from capgame.runtime.updates import UpdateDetector


@pytest.fixture
def package(tmp_path, monkeypatch):
    (tmp_path / "sim").mkdir()
    for name in ("__init__.py", "sim/node.py"):
        write(tmp_path / name, at_s=1_000)
    monkeypatch.setattr(updates, "PACKAGE_FOLDER", tmp_path)
    return tmp_path


def write(file, at_s):
    file.write_text("")
    os.utime(file, (at_s, at_s))


@pytest.mark.parametrize(
    ("name", "at_s", "is_reinstalled", "is_updated"),
    [
        ("__init__.py", 2_500, True, True),
        ("__init__.py", 500, True, True),  # uv links the files of its cache
        ("sim/node.py", 2_500, False, True),
        ("sim/node.py", 2_000, False, False),
        ("sim/node.py", 3_001, False, False),
        ("sim/node.pyc", 2_500, False, False),
    ],
)
def test_only_code_that_changed_since_the_start_counts(package, monkeypatch, name, at_s, is_reinstalled, is_updated):
    clock = SimpleNamespace(time=lambda: 2_000)
    monkeypatch.setattr(updates, "time", clock)
    detector = UpdateDetector()
    write(package / name, at_s)
    clock.time = lambda: 3_000
    assert (detector.is_reinstalled(), detector.is_updated()) == (is_reinstalled, is_updated)

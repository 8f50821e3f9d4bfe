"""Every play is found by the id that pytest prints."""

from __future__ import annotations

import pytest

pytest_plugins = ["pytester"]
PLUGIN = ("-p", "capgame.pytest_plugin", "-p", "no:cacheprovider", "--collect-only", "-q")
PLAYS = """\
level: first-cut
plays:
  - {name: "calm::at night", expect: [outcome is lost]}
  - {name: "calm::by day", expect: [outcome is lost]}
"""


@pytest.mark.slow
def test_a_play_with_colons_in_its_name_is_found(pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")  # others' plugins would be imported anew for each run
    path = pytester.makefile(".playtest.YAML", mine=PLAYS)
    both = [f"{path.name}::calm::{when}" for when in ("at night", "by day")]
    assert pytester.runpytest_inprocess(*PLUGIN).stdout.str().splitlines()[:2] == both
    for one in both:
        assert pytester.runpytest_inprocess(*PLUGIN, one).stdout.str().splitlines()[0] == one

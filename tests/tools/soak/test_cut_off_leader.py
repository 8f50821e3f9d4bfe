"""What a short soak finds in a protocol with views, and what it says if it finds nothing."""

import json
from pathlib import Path

import pytest

from capgame.i18n import tr
from tests.support.command import capgame

FILE = str(Path(__file__).with_name("viewstamped.py"))
pytestmark = pytest.mark.slow


@pytest.mark.soak
@pytest.mark.parametrize(("strategy", "is_safe"), [("vr-old-view", False), ("vr", True)])
def test_the_first_runs_catch_a_backup_that_obeys_its_old_primary(tmp_path, strategy, is_safe):
    done = capgame(
        "soak", "--load", FILE, "--strategy", strategy, "--runs=12", "--shrink=0", f"--out={tmp_path}", "--json"
    )
    assert all(found["kind"] == "stuck" for found in json.loads(done.stdout)["violations"]) is is_safe


def test_a_short_soak_gives_its_odds_and_the_longer_command(tmp_path):
    done = capgame("soak", "--load", FILE, "--strategy=vr-longest", "--runs=2", "--shrink=0", f"--out={tmp_path}")
    *_, odds, command = done.stdout.splitlines()
    assert odds == tr("soak.short-test", percent=99, rarity=200)
    assert FILE in command
    assert command.endswith("--strategy vr-longest --runs 1000")

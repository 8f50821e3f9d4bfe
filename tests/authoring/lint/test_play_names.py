"""The note on a play whose name misses `best OFFER`."""

import json

import pytest

from tests.support.command import capgame
from tests.support.searches import LEVEL


@pytest.mark.parametrize(
    ("name", "lesson", "is_noted"),
    [
        ("best crtd", "", True),
        ("Best-crdt", "", True),
        ("best raft", "", True),
        ("best effort", "lesson: {choice: on}", True),
        ("best effort", "", False),
        ("best crdt", "lesson: {choice: on}", False),
        ("best known", "", False),
        ("idle crdt", "", False),
    ],
)
def test_the_fast_lint_notes_a_mistyped_best_play_and_still_passes(name, lesson, is_noted):
    text = f"{LEVEL}plays: [{{name: {name}, strategy: crdt}}]\n{lesson}\n"
    done = capgame("lint", "-", "--fast", "--json", given=text)
    notes = json.loads(done.stdout)["levels"][0]["notes"]
    assert done.returncode == 0
    assert ["`best crdt`" in note["happened"] for note in notes] == [True] * is_noted

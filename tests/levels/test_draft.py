"""A draft gives the same level, and the same errors, as loading its whole text."""

from dataclasses import replace

import pytest

from capgame.errors import BadInput
from capgame.levels.catalogue import find_level
from capgame.levels.editing.draft import LevelDraft
from capgame.levels.loader import load_text
from capgame.levels.sections.requests import ManualRequest

LEVEL = """
capgame: 1
id: small
cluster: {regions: {us: {nodes: n1 n2 n3, clients: 1/s}}}
strategies: {crdt: {}}
workload: {kind: cart, carts: 2, add: 50%, remove: 10%, view: 40%}
duration: 20s
faults:
  - {at: 3s, lose: request client -> n1}
requests:
  - {at: 1s, to: n1, op: add, key: k0, value: 5}
score: {uptime: 75%}
"""
ADD = ManualRequest(2_000_000, "n2", "add", "k0", 6)


def outcome(change):
    try:
        return change().written
    except BadInput as error:
        return str(error)


@pytest.mark.parametrize(
    ("changes", "is_valid"),
    [
        ({}, True),
        ({"value": "7"}, True),
        ({"operation": "remove", "value": 5}, True),
        ({"operation": "remove", "value": 5, "key": "k1"}, False),
        ({"operation": "remove", "value": 5, "at": 1_000_000}, False),
        ({"value": 5}, False),
        ({"value": 1.5}, False),
        ({"node": "n9", "key": "No Key"}, False),
        ({"at": 20_000_000}, False),
        ({"at": 3_000_000}, False),  # the lost message is never sent
    ],
)
def test_a_request_is_checked_as_by_the_loader(changes, is_valid):
    draft = LevelDraft.of(load_text(LEVEL))
    request = replace(ADD, **changes)
    expected = outcome(lambda: draft.reloaded(requests=[*draft.items("requests"), request.as_keys()]))
    assert outcome(lambda: draft.with_request(request)) == expected
    assert isinstance(expected, str) is not is_valid


@pytest.mark.parametrize(
    ("keys", "is_valid"),
    [
        ({"at": "5s", "partition": "n1 | *"}, True),
        ({"at": "fault 2 + 1s..3s", "crash": "n1"}, True),
        ({"at": "5s", "repeat": "copy n1 -> n2"}, True),  # changes the level's hazards
        ({"at": "fault 3 + 1s", "crash": "n1"}, False),
        ({"at": "5s", "partition": "n9 | *"}, False),
        ({"at": "3s", "lose": "request client -> n1"}, False),
        ({"at": "1s", "lose": "request client -> n2"}, False),
    ],
)
def test_a_fault_is_checked_as_by_the_loader(keys, is_valid):
    draft = LevelDraft.of(load_text(LEVEL)).with_fault({"at": "4s", "pause": "n2"})
    expected = outcome(lambda: draft.reloaded(faults=[*draft.items("faults"), keys]))
    assert outcome(lambda: draft.with_fault(keys)) == expected
    assert isinstance(expected, str) is not is_valid


@pytest.mark.slow
@pytest.mark.parametrize("name", ["first-cut", "your-monitor-is-lying", "the-long-night", "moving-day"])
def test_a_changed_shipped_level_equals_its_loaded_text(name):
    """Between them, these have causes, random times, products and placement."""
    draft = LevelDraft.of(find_level(name)).reloaded(plays=None)
    draft = draft.with_fault({"at": "1s", "for": "1s..2s", "crash": draft.level.cluster.regions[0].name})
    draft = draft.with_fault({**draft.items("faults")[0], "for": "1s"}, 0)
    assert draft.written == load_text(draft.written.source, draft.written.path)

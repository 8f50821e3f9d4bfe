"""A time that counts from a fault must name an earlier fault, and fall within the shift on every night."""

from __future__ import annotations

import pytest

from capgame.errors import BadInput
from capgame.levels.loader import load_text

LEVEL = """
capgame: 1
id: relative
cluster: {{regions: {{dc: {{nodes: n1 n2 n3, clients: 5/s}}}}}}
strategies: {{raft: {{}}}}
duration: 30s
score: {{uptime: 50%}}
workload: {{kind: register}}
faults:
  - {{at: 5s..10s, crash: n1}}
  - {{at: fault 1 + 2s..4s, crash: n2}}
  - {{{fault}, crash: n3}}
pages:
  - {{at: {page}, say: Look.}}
"""


def refused_keys(fault: str = "at: 20s", page: str = "1s") -> list[str]:
    try:
        load_text(LEVEL.format(fault=fault, page=page))
    except BadInput as error:
        return [problem.thing for problem in error.problems]
    return []


@pytest.mark.parametrize(
    ("fault", "refused"),
    [
        ("at: fault 1 + 19999ms", []),
        ("at: fault 1 + 20s", ["faults[2].at"]),
        ("at: fault 2 + 1s..15999ms", []),
        ("at: fault 2 + 1s..16s", ["faults[2].at"]),
        ("at: fault 3 + 1s", ["faults[2].at"]),
        ("at: fault 2 + 1s..3s, warn: 8s", []),
        ("at: fault 2 + 1s..3s, warn: 8001ms", ["faults[2].warn"]),
    ],
)
def test_a_fault_and_its_warning_stay_within_the_shift(fault: str, refused: list[str]) -> None:
    assert refused_keys(fault=fault) == refused


@pytest.mark.parametrize(
    ("page", "refused"),
    [("fault 3 + 9999ms", []), ("fault 3 + 10s", ["pages[0].at"]), ("fault 4 + 1s", ["pages[0].at"])],
)
def test_a_page_may_count_from_any_fault(page: str, refused: list[str]) -> None:
    assert refused_keys(page=page) == refused

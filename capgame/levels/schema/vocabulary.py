"""The fixed vocabularies of the level format, shared by the schema, claims and error suggestions."""

from __future__ import annotations

from capgame.checkers import contracts
from capgame.checkers.anomaly import AnomalyKind
from capgame.sim.workloads import WORKLOADS

ANOMALY_NAMES = tuple(kind.value for kind in AnomalyKind)

CONTRACT_NAMES = tuple(contracts.CONTRACTS)

MODEL_NAMES = ("linearizable", "sequential", "causal", "transactional-causal", "sessions", "eventual", "invariant")

# Every operation of every workload.
ALL_OPERATIONS = tuple(dict.fromkeys(f for workload in WORKLOADS.values() for f in workload.operations))

# Reads and updates have separate deadlines.
DEADLINE_OPERATIONS = ("read", "write")

# Other spellings that a level may use, each with the canonical one. `levels/spellings.py` applies them.
FAULT_SYNONYMS = {"partition": "cut"}
SCORE_SYNONYMS = {"availability": "uptime"}
SWITCH_SPELLINGS = {
    **dict.fromkeys(("true", "True", "TRUE"), "on"),
    **dict.fromkeys(("false", "False", "FALSE"), "off"),
}
ANCHOR_KEY_PREFIX = "x-"  # marks a top-level key that only holds anchors, as in Docker Compose

NEVER_PAGE = "never"  # the `page` of a fault that does not ring the pager

DURATION_DEFAULT_US = 60_000_000

UNLOCK_CONDITIONS = ("first-win",)

# The values of `moves.from`: when the console starts to accept moves.
FROM_START, FROM_FIRST_PAGE = "start", "page"

# A fault's keys that name the text which gives its times.
TOLD_KEYS, TOLD_PATTERN = ("told", "told-start"), r"^(?:story|page ([1-9][0-9]{0,3}))$"
END_CAPTION_KEY = "say-end"
DISPLAY_KEYS = (*TOLD_KEYS, END_CAPTION_KEY)  # those of a fault that change no run

"""Words a refusal for the debrief, which knows the strategy that gave it."""

from __future__ import annotations

from collections.abc import Container

from capgame.i18n import ReasonCode, as_reason, tr

ELECTION_TIMEOUT_KNOB = "election-timeout"  # by name, so that a run on another strategy doesn't import Raft


def name_time_limit(why: str, knobs: Container[str]) -> str:
    """Return the reason in words that name the timeout which expired, if it is a knob; otherwise return it unchanged.

    Raft and majority registers store the same reason, but only Raft waits for an election timeout.
    """
    reason = as_reason(why)
    if reason is None or reason.code is not ReasonCode.NO_MAJORITY or ELECTION_TIMEOUT_KNOB not in knobs:
        return why
    return tr("refusals.election-timeout", **reason.params)

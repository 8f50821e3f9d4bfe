"""A monitor's record of the times at which it missed the primary and promoted nobody. No protocol may act on it."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum


class FailoverObstacle(StrEnum):
    """What kept the monitor from promoting a replica. Its sentence is the message `diagnosis.declined-VALUE`."""

    FEW_SITES = "few-sites"  # fewer than a quorum of the sites reported the primary missing
    SCOPE_OFF = "scope-off"
    RECOVERY_BLOCK = "recovery-block"
    NO_CANDIDATE = "no-candidate"
    NO_CANDIDATE_IN_REGION = "no-candidate-in-region"
    LEASE_HELD = "lease-held"
    DIRECTORY_SILENT = "directory-silent"
    NO_WITNESS_MAJORITY = "no-witness-majority"
    TOO_FEW_FENCED = "too-few-fenced"
    CANDIDATES_BEHIND = "candidates-behind"
    CANDIDATE_SILENT = "candidate-silent"
    EPOCH_REFUSED = "epoch-refused"
    OTHER = "other"  # a reason that a subclass of the controller gave


@dataclass(frozen=True, slots=True)
class DeclinedFailover:
    """At `at_us`, a site did not replace `primary`."""

    at_us: int
    primary: str
    obstacle: FailoverObstacle
    detail: str = ""  # the node, number or text that the obstacle's sentence names

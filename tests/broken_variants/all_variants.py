"""The broken variants of every strategy, and the limits within which random faults must expose each."""

from __future__ import annotations

from tests.broken_variants import (
    chain_variants,
    majority_variants,
    merging_variants,
    primary_backup_variants,
    quorum_variants,
    raft_variants,
)

SEEDS = 200  # within so many a twin must be caught
MOST = 4  # faults that it takes
TWINS = {
    **raft_variants.TWINS,
    **chain_variants.TWINS,
    **primary_backup_variants.TWINS,
    **majority_variants.TWINS,
    **quorum_variants.TWINS,
    **merging_variants.TWINS,
}

"""Finds the failover that the cluster made by itself before a harm, or that its monitor declined to make."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace

from capgame.analyses.account.causes import Causes, FaultCause
from capgame.analyses.account.harms import Harm
from capgame.analyses.account.reasons import NoFailover
from capgame.game.results.schema import Takeover
from capgame.game.service import Service
from capgame.values.declined_failover import DeclinedFailover, FailoverObstacle
from capgame.values.units import SECOND_US

MIN_DECLINED_SECONDS = 2  # the sites miss a primary at slightly different times, and a lease ends soon after
FAILOVER_DELAY_US = 3 * SECOND_US  # one that is under way is completed even if the fault has ended


def find_failover(
    harms: Sequence[Harm], causes: Causes, takeovers: Sequence[Takeover], service: Service, *, is_too_far: bool
) -> Takeover | NoFailover | None:
    """Return the automatic failover, or the monitor's refusal to make one, that bears on an item's harms.

    `harms` are in the order of their requests. `is_too_far` means that distance made them late.
    """
    if harms[0].anomaly is not None:
        return _replaced_acknowledger(harms, takeovers)
    median_us = harms[len(harms) // 2].key.sent_us
    earlier = [change for change in takeovers if change.at_us < median_us]
    standing = earlier[-1] if earlier and earlier[-1].automatic else None
    if is_too_far:  # a distant leader makes answers late for as long as it leads
        return standing
    decline = _main_decline(harms, service)
    past_faults = [cause for cause in causes if isinstance(cause, FaultCause) and cause.until_us < median_us]
    if standing is None or not any(_came_with(standing, fault) for fault in past_faults):
        return decline
    # The failover is how a fault that was over still did harm.
    if decline is None or decline.first.at_us < standing.at_us or _kept_sound_primary(decline, causes):
        return standing
    return replace(decline, earlier=standing)


def _kept_sound_primary(decline: NoFailover, causes: Causes) -> bool:
    """Return whether too few sites missed a primary that no fault had struck, which adds nothing to a failover."""
    struck = [node for cause in causes if isinstance(cause, FaultCause) for node in cause.nodes]
    return decline.first.obstacle is FailoverObstacle.FEW_SITES and decline.first.primary not in struck


def _came_with(takeover: Takeover, fault: FaultCause) -> bool:
    return fault.at_us <= takeover.at_us <= fault.until_us + FAILOVER_DELAY_US


def _replaced_acknowledger(harms: Sequence[Harm], takeovers: Sequence[Takeover]) -> Takeover | None:
    """Return the automatic failover nearest to the harms that replaced a node which had acknowledged some."""
    nodes = {harm.operation.node for harm in harms if not harm.key.is_read}
    median_us = harms[len(harms) // 2].key.sent_us
    changes = [change for change in takeovers if change.automatic and change.previous in nodes]
    return min(changes, key=lambda change: abs(change.at_us - median_us), default=None)


def _main_decline(harms: Sequence[Harm], service: Service) -> NoFailover | None:
    """Return the longest period during the harms in which the monitor declined to fail over for one reason, if any.

    A period with the reason `FEW_SITES` is chosen only if no other reason lasted for `MIN_DECLINED_SECONDS`.
    """
    seconds = range(harms[0].key.sent_us // SECOND_US, harms[-1].key.sent_us // SECOND_US + 1)
    groups = defaultdict[tuple[int, FailoverObstacle, str], list[DeclinedFailover]](list)
    for decline in service.cluster.evidence.declined_failovers:
        if decline.at_us // SECOND_US in seconds:
            # The monitor may promote the same node again, which ends a wait too.
            leadership = sum(promotion.at <= decline.at_us for promotion in service.cluster.takeovers)
            groups[leadership, decline.obstacle, decline.detail].append(decline)
    lasting = [group for group in groups.values() if _count_seconds(group) >= MIN_DECLINED_SECONDS]
    if not lasting:
        return None
    # A site that is cut off reports `FEW_SITES`. The sites that did have a quorum know why nobody was promoted.
    informed = [group for group in lasting if group[0].obstacle is not FailoverObstacle.FEW_SITES]
    chosen = max(informed or lasting, key=_count_seconds)
    return NoFailover(chosen[0], chosen[-1].at_us)


def _count_seconds(declines: Sequence[DeclinedFailover]) -> int:
    return len({decline.at_us // SECOND_US for decline in declines})

"""The verbs of the operator's moves. They live below `capgame.sim.moves` because strategies implement some of them."""

from __future__ import annotations

from capgame.values.keyword import Keyword


class MoveKind(Keyword):
    """A move's verb, as the player types it. `capgame.sim.moves.VERBS` describes each one."""

    ROUTE = "route"
    TUNE = "tune"
    FREEZE = "freeze"
    THAW = "thaw"
    READS = "reads"
    SHED = "shed"
    DRAIN = "drain"
    UNDRAIN = "undrain"
    FENCE = "fence"
    UNFENCE = "unfence"
    PROMOTE = "promote"
    TRANSFER = "transfer"
    RECONFIGURE = "reconfigure"
    FORCE = "force"
    RESTART = "restart"
    REPLACE = "replace"
    REPAIR = "repair"
    RECONCILE = "reconcile"
    REBALANCE = "rebalance"
    CLOCK = "clock"
    PROBE = "probe"
    MEND = "mend"
    REFUND = "refund"

"""What keeps machines busy, in words: whose resync is under way, and what a leader's load is made of."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.telling.shift_view import NodeView
from capgame.words import joined, listed, say


def resyncs(nodes: Sequence[NodeView]) -> str:
    """`n2 (43%) is resyncing. n3 and n4 are waiting for a resync slot.`; nothing, where none of them is."""
    behind = {node.name: node.resync for node in nodes if node.resync}
    going = [say("trouble.so-far", node=name, percent=one.percent) for name, one in behind.items() if not one.waits]
    waiting = [name for name, one in behind.items() if one.waits]
    return joined(
        say("trouble.resyncing", count=len(going), nodes=listed(going)) if going else "",
        say("trouble.resync-waiting", count=len(waiting), nodes=listed(waiting)) if waiting else "",
    )

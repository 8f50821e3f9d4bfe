"""Final reads: after a shift, the auditor reads every key from every replica, as a client would.

It has its own short links to every machine. It sees only what the protocol would answer, so a replica is not blamed for
holding a stale value that it would never serve.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from capgame.sim.cluster import Cluster
from capgame.sim.requests import CLIENT_PREFIX, Ok, Read

AUDITOR_ENDPOINT = CLIENT_PREFIX + "audit"
ONE_WAY_US = 1_000

FinalValues = dict[str, dict[str, Any]]  # key -> node -> value returned


def as_final_value(value: Any) -> Any:
    """Return a value that can be hashed. A user's strategy may hold a cart or tickets in a list or a set."""
    if isinstance(value, set):
        return frozenset(value)
    return tuple(value) if isinstance(value, list) else value


class Auditor:
    """Sends the final reads and collects the results in `finals`. Replicas that do not answer `Ok` are omitted."""

    def __init__(self, cluster: Cluster, f: str = "read") -> None:
        self._f = f  # name of the read operation
        self.finals: FinalValues = {}
        self.responders: dict[str, str] = {}  # by node: who gave its latest answer, which it may have forwarded
        self._cluster = cluster
        self._key_by_call: dict[int, str] = {}
        for name in cluster.machines:
            cluster.connect(AUDITOR_ENDPOINT, name, ONE_WAY_US)
        cluster.network.attach(AUDITOR_ENDPOINT, self)

    @property
    def is_waiting(self) -> bool:
        """Whether a read of the last `ask` has had no reply yet."""
        return bool(self._key_by_call)

    def ask(self, keys: Sequence[str], nodes: Sequence[str]) -> None:
        """Discard earlier results and send a read of every key to every one of `nodes`."""
        timeline = self._cluster.timeline
        self.finals = {key: {} for key in keys}
        self._key_by_call.clear()
        links = [self._cluster.links[AUDITOR_ENDPOINT][node] for node in nodes]
        for key in keys:
            for link in links:
                timeline.calls = call_id = timeline.calls + 1
                self._key_by_call[call_id] = key
                request = Read(key, -call_id, self._f)
                link.carry(call_id, request, timeline.trace.words(request))

    def arrive(self, envelope: tuple[str, int, Any]) -> None:
        node, call_id, reply = envelope
        key = self._key_by_call.pop(-call_id, None)
        if key is not None and type(reply) is Ok:
            self.finals[key][node] = as_final_value(reply.value)
            self.responders[node] = reply.node

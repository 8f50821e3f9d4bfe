"""Consistent hashing: which nodes store a key, and which come next if one is unavailable.

After Karger et al. 1997 (Consistent Hashing and Random Trees) and DeCandia et al. 2007 (Dynamo), sections 4.2 and 4.3.
Each node has several positions on a ring. A key's preference list is the nodes in the order met when walking from the
key's own position. Adding or removing a node moves only its neighbours' keys.

The hash is SHA-256, so placement is the same in every run and on every machine.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Mapping, Sequence
from hashlib import sha256

TOKENS_PER_NODE = 16  # with only one, the shares of two nodes can easily differ tenfold


class HashRing:
    """Computes the preference list of each key.

    `prefer` puts the same nodes first for every key. `shards` does so for keys with a given prefix, such as `acl` in
    `acl.u3`, and takes precedence.
    """

    def __init__(
        self, nodes: Sequence[str], prefer: Sequence[str] = (), shards: Mapping[str, Sequence[str]] | None = None
    ) -> None:
        self.nodes = tuple(nodes)
        self._shards = {prefix: tuple(home) for prefix, home in (shards or {}).items()}
        self._fixed_order = (*prefer, *(node for node in nodes if node not in prefer)) if prefer else ()
        self._tokens = sorted(
            (ring_position(f"{node}/{token}"), node) for node in nodes for token in range(TOKENS_PER_NODE)
        )
        self._walks: dict[int, tuple[str, ...]] = {}  # by the first token
        self._cache: dict[str, tuple[str, ...]] = {}

    def preference(self, key: str) -> tuple[str, ...]:
        """Return all nodes, in order of preference for storing `key`."""
        nodes = self._cache.get(key)
        if nodes is None:
            nodes = self._cache[key] = self._compute_preference(key)
        return nodes

    def _compute_preference(self, key: str) -> tuple[str, ...]:
        if shard := self._shards.get(key.partition(".")[0]):
            return (*shard, *(node for node in self.nodes if node not in shard))
        return self._fixed_order or self._walk(bisect_right(self._tokens, (ring_position(key), "")))

    def _walk(self, start: int) -> tuple[str, ...]:
        if start not in self._walks:
            clockwise = [node for _, node in (*self._tokens[start:], *self._tokens[:start])]
            self._walks[start] = tuple(dict.fromkeys(clockwise))
        return self._walks[start]


def ring_position(name: str) -> int:
    """Return the position of `name` on the ring, as an unsigned 64-bit integer."""
    return int.from_bytes(sha256(name.encode()).digest()[:8], "big")

"""Anti-entropy: two replicas compare the keys that they share and exchange the differences (Dynamo, section 4.7).

It repairs missed writes that no client reads. The replicas descend their Merkle trees one level per message, then
exchange the buckets that differ. A lost message ends the comparison, and the next one starts again from the root.
"""

from __future__ import annotations

from capgame.sim.handlers import NodeComponent, on
from capgame.strategies.quorum.messages import BucketExchange, MerkleDigests
from capgame.strategies.quorum.placement import RingPlacement
from capgame.strategies.quorum.store import VersionStore
from capgame.strategies.strategy import Strategy
from capgame.values.merkle import LEAF_LEVEL, MerkleTree
from capgame.values.siblings import VersionSet


class AntiEntropy(NodeComponent):
    def __init__(self, node: Strategy, placement: RingPlacement, store: VersionStore) -> None:
        self.node, self.placement, self.store = node, placement, store

    def compare_with_followers(self) -> None:
        """Start a comparison with each later node in the level's order, so that each pair compares once."""
        members = self.node.members
        for peer in members[members.index(self.node.name) + 1 :]:
            self.compare(peer)

    def compare(self, peer: str) -> None:
        """Start a comparison by sending the root digest to `peer`."""
        self.node.send(peer, MerkleDigests(0, self.tree(peer).root()))

    def tree(self, peer: str) -> MerkleTree:
        """Build the Merkle tree of the keys for which both this node and `peer` are homes."""
        both, homes = {self.node.name, peer}, self.placement.homes
        held = [(key, self.store.cell(key)) for key in self.store.held() if both.issubset(homes(key))]
        return MerkleTree([(key, fingerprint(cell)) for key, cell in held if cell.versions])

    @on(MerkleDigests)
    def on_digests(self, source: str, message: MerkleDigests) -> None:
        """Reply with the next level, or with the buckets' contents, wherever the peer's digests differ."""
        tree = self.tree(source)
        differ = tree.differing(message.level, message.digests)
        if not differ:
            return
        if message.level < LEAF_LEVEL:
            self.node.send(source, MerkleDigests(message.level + 1, tree.children(message.level, differ)))
        else:
            self.node.send(source, BucketExchange(differ, self._bucket_contents(tree, differ), True))

    @on(BucketExchange)
    def on_swap(self, source: str, swap: BucketExchange) -> None:
        """Merge the peer's versions, and reply with those that it lacks."""
        remote = dict(swap.cells)
        for key, cell in swap.cells:
            if self.store.learn(key, cell):
                self.node.reached("anti-entropy-repaired")
        if swap.first:
            local = self._bucket_contents(self.tree(source), swap.buckets)
            lacking = tuple(
                (key, cell) for key, cell in local if key not in remote or remote[key].versions != cell.versions
            )
            if lacking:
                self.node.send(source, BucketExchange(swap.buckets, lacking, False))

    def _bucket_contents(self, tree: MerkleTree, buckets: tuple[int, ...]) -> tuple[tuple[str, VersionSet], ...]:
        return tuple((key, self.store.cell(key)) for index in buckets for key in tree.buckets.get(index, ()))


def fingerprint(cell: VersionSet) -> str:
    """Return a string that is equal for two states with the same live versions and the same reconciliations."""
    dots = " ".join([f"{version.dot.actor}.{version.dot.number}" for version in cell.versions])
    return f"{dots} {cell.settled}"

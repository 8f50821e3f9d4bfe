"""The operator's moves on a Raft cluster. Each returns None on success, or the reason for refusing.

`transfer` and `reconfigure` go through the leader. `force` bypasses consensus, like etcd's force-new-cluster and
Consul's peers.json: the named nodes become the cluster with the data that they have. Entries committed only elsewhere
are lost, and if a majority of the old voters is still running, there are two clusters that both serve requests.

A replaced machine needs no move here: it boots with a wiped disk, and the leader restores it.
"""

from __future__ import annotations

from capgame.i18n import Reason, ReasonCode, tr
from capgame.sim.cluster import Cluster
from capgame.strategies.raft.leader import Leader
from capgame.strategies.raft.server import RaftServer
from capgame.values.move_kind import MoveKind
from capgame.values.quorum import Membership

CHANGE_IN_PROGRESS = Reason(ReasonCode.MEMBERSHIP_CHANGING)


def apply_move(cluster: Cluster, verb: str, args: tuple[str, ...], epoch: int) -> str | None:
    if verb == MoveKind.FORCE:
        return force_new_cluster(cluster, args, epoch)
    leader = current_leader(cluster)
    if leader is None:
        reached = all(map(cluster.console_reaches, cluster.members))
        return Reason(ReasonCode.NOBODY_LEADS) if reached else Reason(ReasonCode.NO_LEADER_IN_REACH)
    if reason := noop_reason(cluster, verb, args):
        return reason
    return transfer_leadership(leader, args[0]) if verb == MoveKind.TRANSFER else reconfigure(cluster, leader, args)


def noop_reason(cluster: Cluster, verb: str, args: tuple[str, ...]) -> str | None:
    """Return why the move would have no effect, or None."""
    leader = current_leader(cluster)
    if leader is None:
        return None
    if verb == MoveKind.TRANSFER and args == (leader.node.name,):
        return Reason(ReasonCode.ALREADY_LEADER, name=leader.node.name)
    if verb == MoveKind.RECONFIGURE and {*args} == {*leader.log.membership.voters} and not leader.log.is_changing:
        return tr("strategies.raft-voters-already", voters=" ".join(name for name in cluster.members if name in args))
    return None


def current_leader(cluster: Cluster) -> Leader | None:
    """Return the leader of the newest term that the console can reach, preferring the most recently forced cluster."""
    leaders = [
        role for server in cluster.answering(RaftServer).values() if isinstance(role := server.node.role, Leader)
    ]
    return max(leaders, key=lambda role: (role.log.origin, role.server.term), default=None)


def transfer_leadership(leader: Leader, target: str) -> str | None:
    if target not in leader.log.membership.voters:
        return Reason(ReasonCode.NON_VOTER, target=target)
    if target in leader.replication.wiped:
        return Reason(ReasonCode.NOT_CAUGHT_UP, target=target)
    if leader.reconfiguration.under_way:
        return CHANGE_IN_PROGRESS
    leader.transfer(target)
    return None


def reconfigure(cluster: Cluster, leader: Leader, voters: tuple[str, ...]) -> str | None:
    """Start changing the membership to exactly `voters`."""
    node, log = leader.node, leader.log
    voters = tuple(name for name in cluster.members if name in voters)
    if leader.reconfiguration.under_way:
        return CHANGE_IN_PROGRESS
    if leader.successor is not None:
        return tr("strategies.raft-handing-over", name=node.name, successor=leader.successor)
    if not log.commit >= leader.noop_index > 0:
        # Ongaro 2015: until it commits an entry, a leader may not know of a change in progress.
        return tr("strategies.raft-just-begun", name=node.name)
    for name in voters:
        if name not in log.members and (reason := _why_cannot_vote(cluster, leader.log.origin, name)):
            return reason
    leader.reconfiguration.begin(voters)
    return None


def _why_cannot_vote(cluster: Cluster, origin: int, name: str) -> str:
    """Return why the node cannot become a voter now, or "" if it can."""
    server = cluster.answering(RaftServer).get(name)
    if server is None:
        return tr("strategies.raft-cannot-catch-up", name=name)
    if server.is_intact and server.is_foreign(origin):
        return tr("strategies.raft-other-cluster", name=name)
    return ""


def force_new_cluster(cluster: Cluster, voters: tuple[str, ...], epoch: int) -> str | None:
    """Make `voters` a separate cluster with their current logs. `epoch` becomes its origin."""
    voters = tuple(name for name in cluster.members if name in voters)
    servers = cluster.answering(RaftServer)
    for name in voters:
        if name not in servers:
            return tr("strategies.no-answer", name=name)
    for name in voters:
        servers[name].force_membership(Membership(voters, (), epoch))
    return None

"""Who has refused whom since an experiment's last step, and why; and what decided an election."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence

from capgame.game.inspection import message_kind
from capgame.i18n import join_names, tr
from capgame.sim.evidence import CastVote, RejectedMessage
from capgame.strategies.progress import MessageKind
from capgame.values.quorum import majority
from capgame.values.rejection import Rejection
from capgame.views.experiment.activity import Activity
from capgame.views.wording.messages import describe_rejection

VOTE_REQUESTS = MessageKind.VOTE_REQUEST, MessageKind.PRE_VOTE_REQUEST


def recent_rejections(activity: Activity) -> list[RejectedMessage]:
    """Return the messages that nodes have refused since the last step or move began."""
    since_us = activity.action_began_us
    return [rejected for rejected in activity.service.cluster.evidence.rejections if rejected.at >= since_us]


def refused_votes(activity: Activity) -> list[RejectedMessage]:
    """Return the refusals that each running candidate has had since it last began a term."""
    cluster = activity.service.cluster
    campaigns = {vote.candidate: vote for vote in cluster.evidence.votes if vote.voter == vote.candidate}
    refusals = []
    for rejected in recent_rejections(activity):
        if not _is_vote(activity, rejected) or _is_superseded(rejected, campaigns.get(rejected.source)):
            continue
        if rejected.source not in cluster.machines or cluster.machines[rejected.source].node is not None:
            refusals.append(rejected)
    return refusals


def _other_rejections(activity: Activity) -> list[RejectedMessage]:
    """Return the refusals of anything but a vote, since the very last step or move."""
    action = activity.last_move or activity.last_step
    latest = (rejected for rejected in recent_rejections(activity) if action and rejected.at >= action.at)
    return [rejected for rejected in latest if not _is_vote(activity, rejected)]


def describe_other_rejections(activity: Activity) -> str:
    """Return a sentence on the refusals of anything but a vote. If they only led to catching up, say that instead."""
    rejections = _other_rejections(activity)
    if standing := [rejected for rejected in rejections if not _has_caught_up(activity, rejected)]:
        return describe_rejections(standing)
    if not rejections:
        return ""
    nodes = sorted({rejected.node for rejected in rejections})
    return tr("rejections.caught-up", nodes=join_names(nodes), leader=rejections[-1].source)


def describe_rejections(rejections: Iterable[RejectedMessage]) -> str:
    """Return a sentence on the reason that the most nodes gave to one sender, or "". A tie goes to the earliest."""
    refusers: dict[tuple[str, Rejection], set[str]] = {}
    for rejected in rejections:
        refusers.setdefault((rejected.source, rejected.rejection), set()).add(rejected.node)
    if not refusers:
        return ""
    source, rejection = max(refusers, key=lambda reason: len(refusers[reason]))
    return describe_rejection(sorted(refusers[source, rejection]), source, rejection)


def describe_split_vote(activity: Activity) -> str:
    """Return a sentence on the latest split vote since the last step, or ""."""
    terms: dict[tuple[int, tuple[str, ...]], list[CastVote]] = {}
    for vote in activity.service.cluster.evidence.votes:
        terms.setdefault((vote.term, vote.voters), []).append(vote)
    since_us = activity.action_began_us
    for (term, voters), votes in reversed(terms.items()):
        if votes[-1].at < since_us:
            continue
        counts = Counter({vote.voter: vote.candidate for vote in votes}.values())
        undecided = len(voters) - counts.total() if _may_get_votes(activity, votes) else 0
        needed = majority(len(voters))
        if is_split(list(counts.values()), undecided, needed):
            parts = [tr("rejections.vote-count", node=name, number=counts[name]) for name in sorted(counts)]
            return tr("rejections.split-vote", term=term, counts=tr("words.pause").join(parts), needed=needed)
    return ""


def describe_overwriting_vote(activity: Activity) -> str:
    """Return why a node voted for the new leader although that costs it entries, as in Raft's figure 8 (d), or ""."""
    leader = activity.new_leader
    if not leader:
        return ""
    term = activity.service.statuses()[leader].epoch
    all_votes = activity.service.cluster.evidence.votes
    votes = {vote.voter: vote for vote in all_votes if (vote.term, vote.candidate) == (term, leader)}
    if leader not in votes:  # the strategy has no elections
        return ""
    winner = votes[leader]
    for voter, vote in sorted(votes.items()):
        # A log that is as long but ends in an earlier term can't be a prefix of the winner's.
        if vote.last_index >= winner.last_index and vote.last_term < winner.last_term:
            return tr("rejections.later-log", voter=voter, node=leader, theirs=winner.last_term, own=vote.last_term)
    return ""


def is_split(counts: Sequence[int], undecided: int, needed: int) -> bool:
    """Return whether the votes together would have elected a leader, but no candidate can get enough."""
    return sum(counts) >= needed and max(counts) + undecided < needed


def _has_caught_up(activity: Activity, rejected: RejectedMessage) -> bool:
    """Return whether a node now has the log of the leader that it refused, and has discarded nothing to get it."""
    statuses = activity.service.statuses()
    follower, leader = statuses.get(rejected.node), statuses.get(rejected.source)
    if follower is None or leader is None or not (leader.leads and leader.log_tail):
        return False
    has_discarded = activity.service.cluster.evidence.truncated_at.get(rejected.node, -1) >= rejected.at
    return not has_discarded and (follower.newest, follower.log_tail[-1:]) == (leader.newest, leader.log_tail[-1:])


def _is_vote(activity: Activity, rejected: RejectedMessage) -> bool:
    return message_kind(activity.service.inspector, rejected.body) in VOTE_REQUESTS


def _is_superseded(rejected: RejectedMessage, campaign: CastVote | None) -> bool:
    """Return whether a request for a vote belongs to an earlier attempt than the candidate's latest `campaign`."""
    if campaign is None:
        return False
    return rejected.at < campaign.at or getattr(rejected.body, "term", campaign.term) < campaign.term


def _may_get_votes(activity: Activity, votes: Sequence[CastVote]) -> bool:
    """Return whether a request for a vote in the term of `votes` has yet to leave or to arrive."""
    for vote in votes:
        disk = activity.service.cluster.machines[vote.voter].disk
        if disk.busy_until > activity.session.now and disk.get("term") == vote.term:
            return True
    requests = (message.sent.payload for message in activity.on_map if message.kind is MessageKind.VOTE_REQUEST)
    return any(getattr(request, "term", None) == votes[0].term for request in requests)

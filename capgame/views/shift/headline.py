"""Chooses the headline from the observed state. The first rule in `RULES` that applies wins.

A headline states a symptom, and adds a cause only if `causes.py` can see one. It never suggests a fix. Each rule builds
its claims first and takes the sentence's names and numbers from them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace

from capgame.i18n import as_sentence, join_names, join_sentences, punctuate, region_name, tr, tr_term
from capgame.values.units import SECOND_US, format_ms
from capgame.views.claims import (
    Claim,
    Condition,
    Diverged,
    ErrorReceived,
    Failure,
    Healthy,
    Leader,
    NodeImpaired,
    NoLeader,
    RequestsFailing,
    Routed,
    WrongAnswers,
)
from capgame.views.copy_picture import HARM_MARKS, Mark
from capgame.views.shift.causes import (
    describe_node,
    explain_failures,
    explain_lateness,
    explain_wrong_answers,
    is_blocked,
    stoppage,
)
from capgame.views.shift.resyncs import describe_resyncs
from capgame.views.shift.state import RUNNING_STATES, ObservedState, Statement, Traffic
from capgame.views.shift.view import Headline, NodeView, ShiftView
from capgame.views.wording.regions import describe_error, group_name

Rule = Callable[[ObservedState], Headline | None]

REFUSED_OR_UNANSWERED = (Failure.REFUSED, Failure.UNANSWERED)
NOT_SERVED = (*REFUSED_OR_UNANSWERED, Failure.LATE)
SIGNIFICANT_SHARE = 0.1  # of a group's requests
OUTAGE_SHARE = 0.7
LATE_TO_FAILED_RATIO = 2
GROUP_SWITCH_RATIO = 5  # the level's first group is named unless another is this many times worse off
HARMLESS_FAULT_US = 10_000_000  # a minor fault that is older than this is left to the timeline
# How long a leader may have been idle and still count as serving. Under light load a live primary is idle for longer.
LEADER_IDLE_S, PRIMARY_IDLE_S = 2, 8

_NOTHING = Statement("", ())


def choose_headline(state: ObservedState) -> Headline:
    """Return the headline of the first rule in `RULES` that applies."""
    return next(headline for rule in RULES if (headline := rule(state)) is not None)


def choose_alarm(state: ObservedState, present: tuple[Traffic, ...]) -> Headline | None:
    """Return the worst trouble that goes on, if any. `present` is the traffic without the misses that are over."""
    current = replace(state, traffic=present)
    affected = replace(state, traffic=tuple(traffic for traffic in present if traffic.misses.total))
    rules = (outage, wrong_answers, failing_requests, late_requests)
    alarm = two_leaders(state) or aftermath(affected) or next(filter(None, (rule(current) for rule in rules)), None)
    if alarm is None and any(node.resync for node in state.nodes.values()):
        return lagging_node(affected)
    return alarm


def group_label(traffic: Traffic) -> str:
    """Return the group's name for a tag. A single letter gets a prefix, or `A REFUSED` would read as a sentence."""
    name = region_name(traffic.group)
    return tr("headline.tag-zone", group=name) if len(name) == 1 else name


def qualify_calm(view: ShiftView) -> Headline:
    """Return the view's calm headline with a tag that its pictures don't contradict."""
    if view.differing_pairs:
        return view.headline._replace(tag=tr("copies.tag-apart"))
    if any(count.mark in (*HARM_MARKS, Mark.MISSING) for picture in view.copies for count in picture.counts):
        return view.headline._replace(tag=tr("headline.tag-answered"))
    return view.headline


def two_leaders(state: ObservedState) -> Headline | None:
    """Report two leaders that both serve requests, once their logs have diverged."""
    leading = _serving_leaders(state)
    fork = max((node for node in state.nodes.values() if node.forked), key=lambda node: node.lag, default=None)
    if len(leading) < 2 or fork is None:
        return None
    leaders = tuple(Leader(state.product, node.name, state.now) for node in leading)
    tag = _product_tag(
        state, tr("headline.tag-two-primaries" if state.design.has_primary else "headline.tag-two-leaders")
    )
    if state.design.by_majority and not state.was_forced:
        elected = max(leading, key=lambda node: node.epoch).name
        deposed = [leader.node for leader in leaders if leader.node != elected]
        if any(elected in state.nodes[name].hears for name in deposed):
            return None  # it is about to learn of the new term
        sentence = tr("headline.deposed", count=len(deposed), elected=elected, deposed=join_names(deposed))
        return Headline(tag, "trouble", sentence, urgent=True, claims=leaders)
    diverged = Diverged(state.product, fork.name, state.now, fork.lag)
    fate = tr("headline.stay-apart" if state.design.by_majority else "headline.thrown-away")
    names = join_names([leader.node for leader in leaders])
    sentence = tr("headline.both-take", nodes=names, updates=state.design.updates_noun, fate=fate)
    return Headline(tag, "trouble", sentence, urgent=True, claims=(*leaders, diverged))


def aftermath(state: ObservedState) -> Headline | None:
    """Report what a partition has left to put right, and any requests that fail meanwhile. A new fault comes first."""
    if state.aftermath is None or state.faults or (state.loss is not None and not state.loss.projected):
        return None
    is_failing = any(traffic.misses.total for traffic in state.own_traffic)
    effect = _describe_effect(state, state.own_traffic) if is_failing else _NOTHING
    sentence, claims = join_sentences(state.aftermath.text, effect.text), (*state.aftermath.claims, *effect.claims)
    return Headline(_product_tag(state, tr("aftermath.tag")), "trouble", sentence, claims=claims)


def starting_up(state: ObservedState) -> Headline | None:
    """Report, without alarm, requests that were refused before the replicas had first heard from each other."""
    misses = [traffic.misses for traffic in state.own_traffic if traffic.misses.total]
    if not misses or state.faults or state.loss or not all(own.predate_contact for own in misses):
        return None
    refused = _count(state, state.own_traffic, NOT_SERVED)
    sentence = tr("headline.starting", number=refused.count, total=refused.total)
    return Headline(_product_tag(state, tr("headline.tag-starting")), "you", sentence, claims=(refused,))


def outage(state: ObservedState) -> Headline | None:
    """Report a group most of whose requests fail."""
    down = (item for item in _missing(state) if _is_share(item.misses.failed - item.misses.shed, item, OUTAGE_SHARE))
    traffic = _worst(down, lambda item: item.misses.failed)
    return None if traffic is None else _failure_headline(state, traffic)


def wrong_answers(state: ObservedState) -> Headline | None:
    """Report a group that gets wrong answers faster than the budget can bear."""
    misled = (item for item in state.own_traffic if item.anomalies.costly and not item.anomalies.predate_route)
    traffic = _worst(misled, lambda item: item.anomalies.count)
    if traffic is None:
        return None
    seen, cause = traffic.anomalies, explain_wrong_answers(state, traffic) or _NOTHING
    example = () if cause.text or seen.meaning_id or state.design.leaderless else seen.example
    wrong = WrongAnswers(state.product, (traffic.group,), state.since, state.now, seen.count, seen.kind, example)
    count = _describe_wrong_count(wrong, only_stale=seen.only_stale)
    if seen.meaning_id:
        tag_id, sentence = (
            "headline.tag-wrong",
            join_sentences(_because(count, tr(seen.meaning_id)), _sentence(cause.text)),
        )
    else:
        lacking = tr("trouble.lack", node=wrong.nodes[0], other=wrong.nodes[1]) if wrong.nodes else ""
        tag_id, sentence = state.design.stale_tag_id, _because(count, cause.text or lacking)
    return _group_headline(state, traffic, tag_id, sentence, (wrong, *cause.claims))


def failing_requests(state: ObservedState) -> Headline | None:
    """Report a group with many failures, or with any that have a visible cause, unless it is mainly late."""
    failing = (
        item
        for item in _missing(state)
        if not _is_mainly_late(item)
        if _is_share(item.misses.failed, item, SIGNIFICANT_SHARE) or explain_failures(state, item)
    )
    traffic = _worst(failing, lambda item: item.misses.failed)
    return None if traffic is None else _failure_headline(state, traffic)


def late_requests(state: ObservedState) -> Headline | None:
    """Report a group that gets many answers after their deadline."""
    slow = (item for item in _missing(state) if _is_share(item.misses.late, item, SIGNIFICANT_SHARE))
    traffic = _worst(slow, lambda item: item.misses.late)
    if traffic is None:
        return None
    late = _count(state, [traffic], (Failure.LATE,))
    count = tr("headline.late", count=late.count, total=late.total, seconds=_seconds(late))
    cause = explain_lateness(state, traffic) or Statement(_describe_deadlines(state), ())
    sentence, claims = _because(count, cause.text), (late, *cause.claims)
    if traffic.misses.failed:
        failed = _count(state, [traffic], REFUSED_OR_UNANSWERED)
        sentence, claims = join_sentences(sentence, tr("headline.more-failed", count=failed.count)), (*claims, failed)
    return _group_headline(state, traffic, "headline.tag-late", sentence, claims)


def rerouted_group(state: ObservedState) -> Headline | None:
    """Report a group that the operator has routed away, as long as a fault or its failures last.

    If the new route is visibly blocked, the rules below report what blocks it.
    """
    has_fault = bool(state.faults) or any(node.seen_us_ago for node in state.nodes.values())
    routed = (item for item in state.own_traffic if state.groups[item.group].routed)
    clear = (item for item in routed if not is_blocked(state, item.group, state.groups[item.group].asks))
    traffic = next((item for item in clear if has_fault or item.misses.predate_route), None)
    if traffic is None:
        return None
    route = Routed(state.product, traffic.group, state.groups[traffic.group].asks, state.now)
    where = tr("headline.routed-to", node=route.node, region=region_name(state.nodes[route.node].region))
    effect = _describe_effect(state, [traffic])
    is_served = traffic.requests and not traffic.misses.total and not traffic.anomalies.costly
    tag = tr("headline.tag-served" if is_served else "headline.tag-rerouted", group=group_label(traffic))
    sentence = join_sentences(_because(where, state.routes[traffic.group].detour), effect.text)
    return Headline(_product_tag(state, tag), "you", sentence, claims=(route, *effect.claims))


def stopped_node(state: ObservedState) -> Headline | None:
    members = (name for name in state.nodes if not state.replicas[name].removed)
    stopped = [fact for name in members if (fact := stoppage(state, name))]
    if not stopped:
        return None
    alike = [fact for fact in stopped if fact.paused == stopped[0].paused]
    message_id = "headline.paused" if alike[0].paused else "headline.out"
    sentence = tr(message_id, count=len(alike), nodes=join_names([fact.node for fact in alike]))
    return _fault_headline(state, tr("headline.tag-out", node=alike[0].node.upper()), sentence, alike)


def partition(state: ObservedState) -> Headline | None:
    """Report the widest cut, and among equals the newest."""
    cut = max(
        (fault for fault in reversed(state.faults) if fault.cut_links), key=lambda f: len(f.cut_links), default=None
    )
    if cut is None:
        return None
    tag = tr("headline.tag-flap" if cut.flapping else "headline.tag-cut")
    return _fault_headline(state, tag, cut.sentence, [cut.claim])


def no_leader(state: ObservedState) -> Headline | None:
    if not state.now or not state.lacks_leader:
        return None
    role = tr_term(state.design.leader_role)
    sentence = as_sentence(tr("trouble.no-leader", role=role))
    tag = _product_tag(state, tr("headline.tag-no-leader", role=role.upper()))
    return _fault_headline(state, tag, sentence, [NoLeader(state.product, state.now)])


def lagging_node(state: ObservedState) -> Headline | None:
    """Report a node that is copying data or is slow."""
    nodes = [*state.nodes.values()]
    if resyncs := describe_resyncs(nodes):
        facts = [
            NodeImpaired(state.product, node.name, state.now, Condition.CATCHING_UP) for node in nodes if node.resync
        ]
        return _fault_headline(state, tr("headline.tag-resync"), resyncs, facts)
    for node in nodes:
        if node.catching_up or (node.state == "slow" and state.replicas[node.name].in_service):
            condition = Condition.CATCHING_UP if node.catching_up else Condition.SLOW
            fact = NodeImpaired(state.product, node.name, state.now, condition)
            tag = tr("headline.tag-catching-up" if node.catching_up else "headline.tag-slow", node=fact.node.upper())
            return _fault_headline(state, tag, _sentence(describe_node(fact)), [fact])
    return None


def minor_fault(state: ObservedState) -> Headline | None:
    """Report a new fault of any other kind, such as a slow link or a wrong clock.

    Stopped nodes are left to `stopped_node`, because the operator may have restarted some of those that a fault hit.
    """
    for fault in reversed(state.faults):
        if any(stoppage(state, name) for name in fault.machines if name in state.nodes):
            continue
        machines = [state.replicas[name] for name in fault.machines if name in state.replicas]
        matters = not machines or any(replica.in_service for replica in machines)
        if matters and state.now - fault.claim.since <= HARMLESS_FAULT_US:
            return _fault_headline(state, fault.tag.upper(), fault.sentence, [fault.claim])
    return None


def lost_shift(state: ObservedState) -> Headline | None:
    """Report that the shift is lost, or would be if it ended now."""
    loss = state.loss
    if loss is None:
        return None
    if loss.projected and not loss.is_final:
        sentence = (
            join_sentences(state.broken_contract, state.missing_data)
            if state.missing_data
            else tr(f"headline.would-lose-{loss.what}")
        )
        return Headline(tr("headline.tag-lost-now"), "trouble", sentence, claims=(loss,))
    return Headline(tr("headline.tag-lost"), "trouble", tr(f"headline.lost-{loss.what}"), hopeless=True, claims=(loss,))


def scattered_misses(state: ObservedState) -> Headline | None:
    """Report misses that are too few for the rules above."""
    if not any(traffic.misses.total for traffic in state.own_traffic):
        return None
    effect = _describe_effect(state, state.own_traffic)
    return Headline(_product_tag(state, tr("headline.tag-missed")), "trouble", effect.text, claims=effect.claims)


def other_product(state: ObservedState) -> Headline | None:
    """Report that a product that is not on the screen has misses or costly wrong answers."""
    others = (item for item in state.traffic if item.product != state.product)
    hurt = next((item for item in others if item.misses.total or item.anomalies.costly), None)
    if hurt is None:
        return None
    traffic = [item for item in state.traffic if item.product == hurt.product]
    effect = _describe_effect(state, traffic) if hurt.misses.total else _describe_anomalies(state, traffic)
    tag = tr("headline.tag-trouble-in", product=hurt.product.upper())
    return Headline(tag, "trouble", effect.text, claims=effect.claims)


def all_served(state: ObservedState) -> Headline:
    """Report that every request is served. This applies only because no rule above does."""
    rate = sum(group.per_second for group in state.groups.values())
    if not state.now:
        return Headline(tr("headline.tag-ready"), "calm", tr("headline.ready", rate=rate))
    is_correct = state.sees_wrong_answers and not any(traffic.anomalies.count for traffic in state.traffic)
    products = dict.fromkeys(traffic.product for traffic in state.traffic)
    healthy = [Healthy(product, state.since, state.now, is_correct) for product in products]
    leader, wrong = _describe_leader(state), _describe_anomalies(state, state.own_traffic)
    served = tr("headline.served" if state.sees_wrong_answers else "headline.answered", rate=rate)
    tag = tr("headline.tag-well" if is_correct else "headline.tag-answered")
    sentence = join_sentences(leader.text, served, wrong.text)
    return Headline(tag, "calm", sentence, claims=(*healthy, *leader.claims, *wrong.claims))


RULES: tuple[Rule, ...] = (
    two_leaders,
    aftermath,
    starting_up,
    outage,
    wrong_answers,
    failing_requests,
    late_requests,
    rerouted_group,
    stopped_node,
    partition,
    no_leader,
    lagging_node,
    minor_fault,
    lost_shift,
    scattered_misses,
    other_product,
    all_served,
)


def _serving_leaders(state: ObservedState) -> list[NodeView]:
    """Return the leaders that have answered lately. A newly promoted primary counts before anybody has asked it."""
    nodes = state.nodes.values()
    able = [
        node
        for node in nodes
        if node.leads and node.state in RUNNING_STATES and state.replicas[node.name].accepts_writes
    ]
    if not state.design.has_primary:
        return [node for node in able if any(node.load[-LEADER_IDLE_S:])]
    newest = max(able, key=lambda node: node.epoch, default=None)
    return [node for node in able if node is newest or any(node.load[-PRIMARY_IDLE_S:])]


def _missing(state: ObservedState) -> list[Traffic]:
    """Return the groups with misses, except for those that have been routed elsewhere since."""
    return [traffic for traffic in state.own_traffic if traffic.misses.total and not traffic.misses.predate_route]


def _is_share(count: int, traffic: Traffic, share: float) -> bool:
    return count > 1 and count >= share * traffic.requests


def _is_mainly_late(traffic: Traffic) -> bool:
    """Return whether the failures are few next to the late answers. Most are then just answers still on their way."""
    misses = traffic.misses
    return misses.late > LATE_TO_FAILED_RATIO * misses.failed and _is_share(misses.late, traffic, SIGNIFICANT_SHARE)


def _worst(candidates: Iterable[Traffic], harm: Callable[[Traffic], int]) -> Traffic | None:
    """Return the worst-hit group. Of several that fare alike it is the first, so that they do not take turns."""
    harms = [(traffic, harm(traffic)) for traffic in candidates]
    highest = max((count for _, count in harms), default=0)
    return next((traffic for traffic, count in harms if GROUP_SWITCH_RATIO * count >= highest), None)


def _failure_headline(state: ObservedState, traffic: Traffic) -> Headline:
    group, misses = state.groups[traffic.group], traffic.misses
    failed = _count(state, [traffic], REFUSED_OR_UNANSWERED)
    cause = explain_failures(state, traffic) or _quote_error(state, traffic)
    count = tr("headline.failed", count=failed.count, total=failed.total, seconds=_seconds(failed))
    remarks = [_NOTHING if cause.text else _describe_nearby_cut(state, traffic), _describe_former_node(state, traffic)]
    if misses.late:
        late = _count(state, [traffic], (Failure.LATE,))
        remarks.append(Statement(tr("headline.more-late", count=late.count), (late,)))
    tag_id = "headline.tag-unanswered" if group.silence else "headline.tag-refused"
    sentence = _because(count, cause.text)
    if group.shed and 2 * misses.shed >= misses.failed:
        tag_id = "headline.tag-shed"
        shed = tr("headline.shed", percent=group.shed, rate=group.per_second)
        sentence = join_sentences(shed, sentence)
    sentence = join_sentences(sentence, *(remark.text for remark in remarks))
    claims = (failed, *cause.claims, *(claim for remark in remarks for claim in remark.claims))
    return _group_headline(state, traffic, tag_id, sentence, claims)


def _quote_error(state: ObservedState, traffic: Traffic) -> Statement:
    if not traffic.misses.error:
        return _NOTHING
    received = ErrorReceived(state.product, traffic.group, state.since, state.now, traffic.misses.error)
    return Statement(tr("headline.error", error=describe_error(received.error)), (received,))


def _describe_nearby_cut(state: ObservedState, traffic: Traffic) -> Statement:
    """State a known cut at a node where requests fail, without calling it the cause."""
    asked = traffic.misses.failed_at
    cuts = (fault for fault in reversed(state.faults) if any(end in asked for link in fault.cut_links for end in link))
    return next((Statement(cut.sentence, (cut.claim,)) for cut in cuts), _NOTHING)


def _describe_former_node(state: ObservedState, traffic: Traffic) -> Statement:
    """Say that the failing requests go to a node that the operator has removed or replaced."""
    if len(traffic.misses.failed_at) != 1:
        return _NOTHING
    (name,) = traffic.misses.failed_at
    if state.replicas[name].removed:
        removed = NodeImpaired(state.product, name, state.now, Condition.REMOVED)
        return Statement(_sentence(describe_node(removed)), (removed,))
    if state.replicas[name].replaced:
        replaced = NodeImpaired(state.product, name, state.now, Condition.REPLACED)
        role = tr_term(state.design.leader_role)
        return Statement(
            tr("headline.still-asks", group=region_name(traffic.group), node=replaced.node, role=role), (replaced,)
        )
    return _NOTHING


def _describe_deadlines(state: ObservedState) -> str:
    deadlines = state.design.deadlines_us
    if len({*deadlines.values()}) == 1:
        return tr("headline.deadline", promised=format_ms(max(deadlines.values())))
    each = [tr("plan.time-each", time=format_ms(us), operation=tr_term(f)) for f, us in deadlines.items()]
    return tr("headline.deadline", promised=join_names(each))


def _describe_leader(state: ObservedState) -> Statement:
    """Name the leader, if only one node that is in sight claims to be it."""
    leading = [node for node in state.nodes.values() if node.leads and not node.seen_us_ago]
    if len(leading) != 1:
        return _NOTHING
    leader = Leader(state.product, leading[0].name, state.now, reported=not state.sees_every_role)
    return Statement(tr("headline.leads", node=leader.node, role=tr_term(leading[0].role)), (leader,))


def _describe_effect(state: ObservedState, traffic: Sequence[Traffic]) -> Statement:
    """Return a sentence on how many of these groups' requests were not served, even if that is none."""
    if not traffic:  # all customers are out of sight
        return _NOTHING
    missed = _count(state, traffic, NOT_SERVED)
    if missed.count:
        return Statement(
            tr("headline.missed", count=missed.count, total=missed.total, seconds=_seconds(missed)), (missed,)
        )
    healthy = Healthy(missed.product, missed.since, missed.until, groups=missed.groups)
    wrong = _describe_anomalies(state, traffic)
    return wrong if wrong.text else Statement(tr("headline.none-missed", seconds=_seconds(healthy)), (healthy,))


def _describe_anomalies(state: ObservedState, traffic: Sequence[Traffic]) -> Statement:
    misled = [item for item in traffic if item.anomalies.count]
    if not misled:
        return _NOTHING
    count = sum(item.anomalies.count for item in misled)
    wrong = WrongAnswers(misled[0].product, tuple(item.group for item in traffic), state.since, state.now, count)
    text = _describe_wrong_count(wrong, only_stale=all(item.anomalies.only_stale for item in misled))
    return Statement(punctuate("{}.", text), (wrong,))


def _describe_wrong_count(wrong: WrongAnswers, *, only_stale: bool) -> str:
    return tr("headline.stale" if only_stale else "headline.wrong", count=wrong.count, seconds=_seconds(wrong))


def _count(state: ObservedState, traffic: Sequence[Traffic], failures: tuple[Failure, ...]) -> RequestsFailing:
    return RequestsFailing(
        product=traffic[0].product,
        groups=tuple(item.group for item in traffic),
        since=state.since,
        until=state.now,
        failures=failures,
        count=sum(item.misses.counts.get(failure, 0) for item in traffic for failure in failures),
        total=sum(item.requests for item in traffic),
    )


def _seconds(claim: RequestsFailing | WrongAnswers | Healthy) -> int:
    return (claim.until - claim.since) // SECOND_US


def _group_headline(
    state: ObservedState, traffic: Traffic, tag_id: str, sentence: str, claims: tuple[Claim, ...]
) -> Headline:
    tag = _product_tag(state, tr(tag_id, group=group_label(traffic)))
    return Headline(tag, "trouble", sentence, about=group_name(traffic.group, state.product), claims=claims)


def _fault_headline(state: ObservedState, tag: str, sentence: str, claims: Sequence[Claim]) -> Headline:
    effect = _describe_effect(state, state.own_traffic)
    return Headline(tag, "trouble", join_sentences(sentence, effect.text), claims=(*claims, *effect.claims))


def _product_tag(state: ObservedState, tag: str) -> str:
    return punctuate("{}: {}", state.product.upper(), tag) if state.product else tag


def _because(symptom: str, cause: str) -> str:
    return punctuate("{}: {}.", symptom, cause) if cause else punctuate("{}.", symptom)


def _sentence(clause: str) -> str:
    return punctuate("{}.", clause) if clause else ""

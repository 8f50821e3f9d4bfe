"""An experiment's headline: its question, and what came of the last step."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import takewhile
from typing import NamedTuple

from capgame.checkers.history.operation import OK
from capgame.game.inspection import ask
from capgame.game.service import Service
from capgame.i18n import join_names, join_sentences, punctuate, tr, tr_prose, tr_reason
from capgame.strategies.knob import FailureMode
from capgame.values.units import TENTH_US
from capgame.views.experiment.activity import Activity
from capgame.views.experiment.quorums import describe_siblings, last_quorums
from capgame.views.experiment.rejections import (
    describe_other_rejections,
    describe_overwriting_vote,
    describe_rejections,
    describe_split_vote,
    recent_rejections,
    refused_votes,
)
from capgame.views.experiment.remarks import remark_on, remark_on_lost_sibling
from capgame.views.requests import TRY_KEY, NodeActivity, RequestsView
from capgame.views.shift.view import Headline, KeySuggestion, PagerKind, ShiftView
from capgame.views.wording.refusals import explain_refusal

BUTTONS_WITH_KEYS_MAX = 2  # with more, a node has no room for their keys at 80 columns
MAX_QUESTION_LENGTH = 67  # a longer story is shown only before the first step


class _Sentences(NamedTuple):
    """What the headline could say. Any but the outcome may be empty."""

    caption: str  # the author's, on this step
    lesson: str
    reason: str  # why the step turned out so
    takeover: str
    outcome: str


def experiment_headline(view: ShiftView, activity: Activity, requests: RequestsView) -> Headline:
    """Return the headline on the last step or move, or an invitation if there has been none."""
    if not (activity.steps_taken or activity.follows_change):
        return _invitation(activity, requests)
    if activity.follows_change:
        outcome = _describe_change(view, activity)
    else:
        outcome = _describe_request(activity, requests.nodes)
    sentences = _Sentences(
        caption=_caption(activity),
        lesson=_question(activity) or remark_on_lost_sibling(activity.service, view) or _remark(activity, requests),
        reason=_explain(activity),
        takeover=_describe_takeover(activity),
        outcome=outcome,
    )
    harms = {node.answer.harm for node in requests.nodes.values() if node.is_recent} - {FailureMode.NONE}
    tone = "trouble" if FailureMode.WRONG in harms else "you"
    text = _choose_lines(sentences, activity)
    if sentences.caption or sentences.reason or sentences.lesson:  # the second line is taken
        return Headline(_tag(activity), tone, text)
    return Headline(_tag(activity), tone, text, _suggest_keys(requests, has_harm=bool(harms)))


def _choose_lines(sentences: _Sentences, activity: Activity) -> str:
    """Return the two lines that say most."""
    caption, lesson, reason, takeover, outcome = sentences
    is_concluded = lesson and activity.next_step is None and activity.session.level.teaches
    if caption and is_concluded:
        return _lines(caption, lesson)
    if caption:
        return _lines(caption, reason or takeover or outcome)
    if not reason:
        return _lines(lesson, join_sentences(outcome, takeover))
    if is_concluded:
        return _lines(lesson, join_sentences(reason, takeover))
    if activity.follows_change and not takeover:  # a long list of faults would push the reason out
        return _lines(reason, outcome)
    return _lines(takeover or outcome, reason)


def _tag(activity: Activity) -> str:
    """Return the headline's tag: the heading for moves after a move, and else the step's number."""
    if activity.last_move:
        return tr("playground.heading-moves")
    taken = activity.steps_taken
    total = len(activity.steps)
    if taken < total or activity.session.level.story:
        return tr("experiment.step", number=f"{taken}/{total}")
    return tr("experiment.step", number=taken)


def _suggest_keys(requests: RequestsView, *, has_harm: bool) -> tuple[KeySuggestion, ...]:
    """Suggest the key that compares strategies after a harm, and the buttons' keys if the nodes lack room."""
    keys = []
    if has_harm:
        keys.append(KeySuggestion("V", tr("experiment.others")))
    if len(requests.buttons) > BUTTONS_WITH_KEYS_MAX:
        keys += _button_keys(requests)
    return tuple(keys)


def _explain(activity: Activity) -> str:
    """Return the sentence that says most about why the last step turned out as it did, or ""."""
    service = activity.service
    step = activity.last_step
    if activity.follows_change or step is None:
        return _explain_change(activity)
    if (sent := service.requests.sent.get(step.position)) is None:
        return ""
    if sent.operation.completion is OK:
        return ""
    if change := ask(service.inspector.change_since_refusal, sent.operation):
        return str(change)
    if explanation := explain_refusal(service, sent.operation):
        return explanation
    bodies = [message.payload for message in sent.path.messages]
    return describe_rejections(rejected for rejected in recent_rejections(activity) if rejected.body in bodies)


def _explain_change(activity: Activity) -> str:
    """Explain a fault's or move's effect: a split vote, an uncommitted entry, a costly vote or a refusal; or ""."""
    if split := describe_split_vote(activity):
        return split
    if uncommitted := ask(activity.service.inspector.why_uncommitted):
        return str(uncommitted)
    if overwrite := describe_overwriting_vote(activity):
        return overwrite
    leader = activity.new_leader
    votes = refused_votes(activity)
    to_losers = [rejected for rejected in votes if rejected.source != leader]
    if to_losers or _question(activity):  # the rest decided nothing, so it doesn't displace the level's own words
        return describe_rejections(to_losers)
    return describe_rejections(votes) or describe_other_rejections(activity)


def _invitation(activity: Activity, requests: RequestsView) -> Headline:
    tag, story = tr("playground.welcome-tag"), tr_prose(activity.session.level.story)
    if activity.steps:
        text = _lines(story, tr("experiment.scripted", total=len(activity.steps)))
        return Headline(tag, "you", text, makes_room=True)
    keys = *_button_keys(requests), KeySuggestion(TRY_KEY, tr("experiment.examples"))
    return Headline(tag, "you", tr("experiment.welcome"), keys)


def _button_keys(requests: RequestsView) -> tuple[KeySuggestion, ...]:
    return tuple(KeySuggestion(button.key, button.label) for button in requests.buttons)


def _caption(activity: Activity) -> str:
    """Return what the author says of the last step, and of those that were played together with it."""
    taken = activity.steps[: activity.steps_taken]
    if activity.last_move or not (taken and activity.shows_captions):
        return ""
    together = [*takewhile(lambda step: taken[-1].at - step.at <= TENTH_US, reversed(taken))]
    return join_sentences(*(tr_prose(step.caption) for step in reversed(together) if step.caption))


def _question(activity: Activity) -> str:
    """Return the level's story until its last step, and what it teaches once that is over."""
    level = activity.session.level
    if activity.next_step is not None or not level.teaches:
        text = level.story
    else:
        text = "" if activity.in_flight or activity.unanswered or activity.countdown() else level.teaches
    return tr_prose(text) if len(text) <= MAX_QUESTION_LENGTH else ""


def _remark(activity: Activity, requests: RequestsView) -> str:
    """Return a remark on the last step's request, or else on the quorum sizes; "" if there is none."""
    step, service = activity.last_step, activity.service
    if activity.follows_change or step is None or (sent := service.requests.sent.get(step.position)) is None:
        return ""
    if remark := remark_on(service, sent):
        return remark
    if describe_siblings(service, sent):  # its answer comes from a choice among them, whatever R and W are
        return ""
    is_wrong = requests.nodes[sent.request.node].answer.harm is FailureMode.WRONG
    return _quorum_rule(service, is_wrong=is_wrong)


def _quorum_rule(service: Service, *, is_wrong: bool) -> str:
    """Say whether R + W > N makes the last quorums overlap; "" without quorums, or if an overlap didn't help.

    On a healthy network a read is fresh even without an overlap, which would suggest that none is needed.
    """
    if (sizes := last_quorums(service).sizes) is None:
        return ""
    r, w, n = sizes
    if r + w > n:
        return "" if is_wrong else tr("experiment.must-overlap", r=r, w=w, n=n)
    return tr("experiment.may-miss", sign="=" if r + w == n else "<", r=r, w=w, n=n)


def _describe_takeover(activity: Activity) -> str:
    if not (leader := activity.new_leader):
        return ""
    if votes := ask(activity.service.inspector.votes, leader):
        return tr("experiment.elected", node=leader, voters=join_names(sorted(votes.replied)))
    return tr("experiment.took-over", node=leader)


def _lines(*lines: str) -> str:
    return "\n".join(" ".join(line.split()) for line in lines if line)


def _describe_change(view: ShiftView, activity: Activity) -> str:
    """Say what the last move or fault did, and whether the copies differ.

    The pager is out of sight, so its line on a move's result or on a fault without effect is shown here.
    """
    if move := activity.last_move:
        labels = [move.move.text]
        reported_at = [move.due, *(line.at for line in view.log if line.kind == PagerKind.YOU and line.at > move.due)]
    else:
        at = activity.steps[activity.steps_taken - 1].at
        labels = [tr("experiment.healed") if step.is_heal else step.label for step in activity.steps if step.at == at]
        reported_at = [at for active in activity.session.nemesis.begun if active.in_vain and active.began == at]
    sentences = [line.text for line in view.log if line.at in reported_at][:1]
    sentences = sentences or [punctuate("{}.", label) for label in dict.fromkeys(labels)]
    return join_sentences(*sentences, tr("experiment.copies-differ") if view.differing_pairs else "")


def _describe_request(activity: Activity, nodes: Mapping[str, NodeActivity]) -> str:
    """Say what came of the last step's request: its siblings, its quorums, its answer or why it failed."""
    step = activity.steps[activity.steps_taken - 1]
    if (sent := activity.service.requests.sent.get(step.position)) is None:
        return punctuate("{} ({}).", step.label, activity.session.level.requests[step.position].product)
    request, op, _ = sent
    outcome = tr("experiment.step-request", node=request.node, request=nodes[request.node].wordings[0])
    if op.completion is None:
        return outcome
    if siblings := describe_siblings(activity.service, sent):
        return siblings
    write, read, update, _ = last_quorums(activity.service)
    if write and read:
        both = [name for name in read if name in write]
        overlap = tr("experiment.overlap", nodes=join_names(both)) if both else tr("experiment.no-overlap")
        return join_sentences(
            tr("experiment.quorums", update=update, write=" ".join(write), read=" ".join(read)), overlap
        )
    if op.completion is OK and not op.no:
        return punctuate("{}.", outcome)
    return punctuate("{} ({}).", outcome, tr_reason(op.no or op.why) or tr("requests.timed-out"))

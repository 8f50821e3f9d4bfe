"""An experiment's headline: its question, and what came of the last step."""

from __future__ import annotations

from collections.abc import Mapping

from capgame.history.operation import OK
from capgame.i18n import join_names, join_sentences, punctuate, tr, tr_prose, tr_reason
from capgame.strategies.knob import FailureMode
from capgame.views.experiment.activity import Activity
from capgame.views.experiment.quorums import last_quorums
from capgame.views.requests import NodeActivity
from capgame.views.shift.view import Headline, ShiftView

MAX_QUESTION_LENGTH = 67  # a longer story is shown only before the first step


def experiment_headline(view: ShiftView, activity: Activity, nodes: Mapping[str, NodeActivity]) -> Headline:
    level, taken, total = activity.session.level, activity.steps_taken, len(activity.steps)
    if not (taken or activity.follows_change):
        invitation = tr("experiment.scripted", total=total) if total else tr("experiment.welcome")
        return Headline(tr("playground.welcome-tag"), "you", _lines(tr_prose(level.story) if total else "", invitation))
    is_over = taken == total and not (activity.in_flight or activity.unanswered or activity.countdown())
    question = level.teaches if is_over and level.teaches else level.story
    outcome = _describe_change(activity) if activity.follows_change else _describe_request(activity, nodes)
    tag = (
        tr("experiment.step", number=f"{taken}/{total}" if taken < total else taken)
        if taken
        else tr("playground.heading-moves")
    )
    is_wrong = any(node.is_recent and node.answer.harm is FailureMode.WRONG for node in nodes.values())
    if leader := activity.new_leader:
        outcome = join_sentences(outcome, tr("experiment.took-over", node=leader))
    if view.differing_pairs and activity.follows_change:
        outcome = join_sentences(outcome, tr("experiment.copies-differ"))
    text = _lines(tr_prose(question) if len(question) <= MAX_QUESTION_LENGTH else "", outcome)
    return Headline(tag, "trouble" if is_wrong else "you", text)


def _lines(*lines: str) -> str:
    return "\n".join(" ".join(line.split()) for line in lines if line)


def _describe_change(activity: Activity) -> str:
    if move := activity.last_move:
        return punctuate("{}.", move.move.text)
    step = activity.steps[activity.steps_taken - 1]
    return punctuate("{}.", tr("experiment.healed") if step.is_heal else step.label)


def _describe_request(activity: Activity, nodes: Mapping[str, NodeActivity]) -> str:
    if not (recent := activity.service.requests.recent):  # the step was another product's
        return ""
    request, op, _ = recent[-1]
    outcome = tr("experiment.step-request", node=request.node, request=nodes[request.node].wordings[0])
    if op.completion is None:
        return outcome
    write, read = last_quorums(activity.service)
    if write and read:
        both = [name for name in read if name in write]
        overlap = tr("experiment.overlap", nodes=join_names(both)) if both else tr("experiment.no-overlap")
        return join_sentences(tr("experiment.quorums", write=" ".join(write), read=" ".join(read)), overlap)
    if op.completion is OK and not op.no:
        return punctuate("{}.", outcome)
    return punctuate("{} ({}).", outcome, tr_reason(op.no or op.why) or tr("requests.timed-out"))

"""The words for messages, wherever a screen names one."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.game.request_path import MessageEpoch
from capgame.i18n import join_names, punctuate, tr, tr_term
from capgame.strategies.progress import MessageKind
from capgame.values.rejection import Rejection


def message_label(kind: MessageKind, class_name: str, rejection: Rejection | None = None) -> str:
    """Return a word or two. A message that its strategy doesn't describe has the name of its class."""
    if rejection is not None:
        return punctuate("{}: {}", message_label(MessageKind.NO, ""), rejection.label)
    return class_name if kind is MessageKind.OTHER else tr(f"messages.label.{kind}")


def with_epoch(label: str, epoch: MessageEpoch | None, *, short: bool = False) -> str:
    """Return `copy (term 2)` or, as on a narrow node, `copy t2`."""
    if epoch is None:
        return label
    if short:
        return f"{label} {epoch.word[0]}{epoch.number}"
    return punctuate("{} ({})", label, f"{tr_term(epoch.word)} {epoch.number}")


def describe_sending(kind: MessageKind, class_name: str, source: str, targets: Sequence[str]) -> str:
    """Return a clause such as `n4 asks n1 and n2 for votes`."""
    return tr(f"messages.sending.{kind}", source=source, targets=join_names(targets), name=class_name)


def describe_rejection(nodes: Sequence[str], source: str, rejection: Rejection) -> str:
    """Return a sentence such as `n2 and n3 refused n5: already voted for n1 in term 2.`"""
    return tr("rejections.refused", nodes=join_names(nodes), source=source, why=rejection.why)

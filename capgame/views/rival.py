"""Sentences about a shared score. `name` is its sender's, or empty if the text around the code gave none."""

from __future__ import annotations

from capgame.i18n import tr


def rival_label(name: str) -> str:
    return name or tr("whatif.rival")


def describe_target(outcome: str, name: str) -> str:
    return tr("rival.named-to-beat", name=name, outcome=outcome) if name else tr("rival.to-beat", outcome=outcome)


def describe_race(own: int, theirs: int, name: str) -> str:
    name = name or tr("rival.unnamed")
    if own == theirs:
        return tr("rival.tied", name=name, score=own)
    return tr("rival.won" if own > theirs else "rival.lost", name=name, own=own, theirs=theirs)

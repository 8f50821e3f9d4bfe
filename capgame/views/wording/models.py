"""Consistency models in plain words."""

from __future__ import annotations

from capgame.i18n import tr


def model_in_brief(model: str) -> str:
    """Return a few words, such as `no stale reads`."""
    return tr(f"playground.model-{model}")


def describe_model(model: str) -> str:
    """Return a sentence that says which answers count as wrong."""
    return tr(f"playground.model-{model}-help")

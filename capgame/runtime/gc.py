"""Tunes Python's cyclic garbage collector.

A run, an import or a large history allocates long-lived objects quickly and makes almost no cycles, so the collector
would run again and again and find nothing.
"""

from __future__ import annotations

import gc
from collections.abc import Iterator
from contextlib import contextmanager

_YOUNG_THRESHOLD = 50_000  # objects; a frame allocates thousands, and reference counting frees nearly all


@contextmanager
def gc_paused() -> Iterator[None]:
    """Disable the collector inside the block, then restore its previous state."""
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if was_enabled:
            gc.enable()


@contextmanager
def loading_code() -> Iterator[None]:
    """Disable the collector inside the block, and exempt what exists at its end from all later collections.

    Modules live as long as the process. Otherwise each full collection, and the one at exit, would walk through them.
    """
    with gc_paused():
        yield
        gc.freeze()


def collect_less_often() -> None:
    """Raise the thresholds and exempt all existing objects from collection, which shortens every frame."""
    gc.freeze()
    gc.set_threshold(_YOUNG_THRESHOLD, 20, 20)

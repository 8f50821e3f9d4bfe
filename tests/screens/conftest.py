"""Set-up for the screens' tests: fewer full garbage collections."""

import gc
from itertools import count
from types import SimpleNamespace

import pytest

REQUESTS_PER_COLLECTION = 10
_requests = count(1)


@pytest.fixture(autouse=True)
def _fewer_collections(monkeypatch: pytest.MonkeyPatch) -> None:
    """Skip most of the collections that follow a closed shift. With other tests' cached runs, each takes seconds."""
    monkeypatch.setattr("capgame.tui.compat.common.gc", SimpleNamespace(collect=_collect_sometimes))


def _collect_sometimes() -> None:
    if next(_requests) % REQUESTS_PER_COLLECTION == 0:
        gc.collect()

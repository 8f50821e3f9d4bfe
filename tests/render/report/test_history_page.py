"""The HTML page of a checked history."""

from __future__ import annotations

import base64
import json
import re
import zlib
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from capgame.render.report import history_page
from tests.support.command import capgame

STALE = """{"process": 1, "type": "invoke", "f": "write", "key": "<b>x</b>", "value": 5}
{"process": 1, "type": "ok", "f": "write", "key": "<b>x</b>", "value": 5}
{"process": 2, "type": "invoke", "f": "read", "key": "<b>x</b>", "value": null}
{"process": 2, "type": "ok", "f": "read", "key": "<b>x</b>", "value": 0}
"""


def test_long_history_shows_the_operations_around_the_first_anomaly(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(history_page, "MAX_OPERATIONS", 10)
    operations: Any = [SimpleNamespace(id=number) for number in range(100)]
    for proof, first in (((70, 72), 66), ((1, 2), 0), ((98, 99), 90)):
        judged: Any = SimpleNamespace(anomalies=[SimpleNamespace(operations=proof)])
        assert [op.id for op in history_page._operations_to_show(operations, judged)] == [*range(first, first + 10)]


def test_every_operation_has_a_bar_and_the_anomaly_refers_to_them(tmp_path: Path) -> None:
    history, out = tmp_path / "stale.jsonl", tmp_path / "stale.html"
    history.write_text(STALE)
    completed = capgame("report", str(history), "--model", "register", "--out", str(out))
    assert completed.returncode == 1
    page = out.read_text("utf-8")
    packed = re.search(r'id="data">([^<]+)<', page)
    assert packed is not None
    data = json.loads(zlib.decompress(base64.b64decode(packed[1])))
    ids = {bar[0] for lane in data["lanes"] for bar in lane["bars"]}
    assert ids == {1, 2}
    assert {*data["anomalies"][0]["proof"]} <= ids
    assert "<b>x</b>" not in page
    assert str(tmp_path) not in page

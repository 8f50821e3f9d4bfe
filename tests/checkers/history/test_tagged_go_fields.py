"""Porcupine's operations from a Go struct whose field tags are in lower case."""

import json

from tests.support.command import capgame


def test_lower_case_fields_are_detected_as_porcupines_json(tmp_path):
    steps = [(1, "p", ""), (1, "q", ""), (0, "", "p")]
    operations = [
        {
            "client_id": 0,
            "input": {"op": op, "key": "a", "value": sent},
            "output": {"value": got},
            "call": 2 * n,
            "return": 2 * n + 1,
        }
        for n, (op, sent, got) in enumerate(steps)
    ]
    (tmp_path / "ops.json").write_text(json.dumps(operations))
    done = capgame("check", str(tmp_path / "ops.json"), "--model=register", "--operation=0=read", "--operation=1=write")
    assert done.returncode == 1
    assert "stale" in done.stdout

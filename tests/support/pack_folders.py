"""Writes small level packs."""

import json

LEVEL = """\
capgame: 1
id: {id}
title: {title}
cluster:
  regions:
    hall: {{nodes: [n1, n2, n3], clients: 2/s}}
strategies: [raft]
workload: {{kind: register}}
duration: {duration}
moves: {{allow: [route]}}
score: {{uptime: 10%}}
"""


def level_text(level_id, duration="4s"):
    return LEVEL.format(id=level_id, title=level_id.replace("-", " ").title(), duration=duration)


def write_pack(folder, *level_ids, **manifest):
    """Write levels and a manifest, which by default has a title and lists them in this order."""
    folder.mkdir(parents=True)
    keys = {"title": folder.name.title(), "order": level_ids, **manifest}
    (folder / "pack.toml").write_text("".join(f"{key} = {json.dumps(value)}\n" for key, value in keys.items()))
    for level_id in level_ids:
        (folder / f"{level_id}.yaml").write_text(level_text(level_id))
    return folder

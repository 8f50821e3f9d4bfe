"""A small level built from faults and level text, and the projection of its run at an instant."""

from __future__ import annotations

from capgame.game.config import configure_run
from capgame.game.headless import build_move_script
from capgame.game.results.projection import RunProjection, project_run
from capgame.game.session import Session
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.sim.stepped import run_stepped

ASYNC = "pb: {is: primary-backup, primary: n1, replication: async}"
ONE = """
strategies: {%s}
workload: {%s}
deadline: 500ms
score: {uptime: 10%%, contracts: [%s]}
"""
TEXT = """
capgame: 1
id: small
title: Small
act: 2
cluster:
  regions: {a: {nodes: n1, clients: 30/s}, b: {nodes: n2 n3}}
  rtt: {inside: 2ms, a~b: 4ms}
  %s
duration: 20s
seed: OWL
faults: [%s]
moves: {budget: 6, allow: [probe, promote, force, reads, repair, route]}
"""
WRITES = ONE % (ASYNC, "kind: register, keys: fresh, reads: 20%", "no-lost-writes")
FOG = "monitor: {sites: [a], at: a}\n  fog: on"


def small(faults: str, rest: str = WRITES, cluster: str = "") -> Level:
    return load_text(TEXT % (cluster, faults) + rest)


def foreseen(shift: Level, at: int, moves: list[str]) -> RunProjection:
    session = Session(configure_run(shift))
    for given, move in build_move_script(session.config, moves):
        run_stepped(session.advance(given))
        assert session.operator.submit(move).accepted
    run_stepped(session.advance(at))
    return run_stepped(project_run(session))

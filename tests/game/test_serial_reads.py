"""A node that gives no answer to the simultaneous final reads is asked again, alone."""

import pytest

from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from capgame.strategies import STRATEGIES, Read, Refused, on
from tests.tools.soak.cases.caspaxos import CasPaxos

LEVEL = """
capgame: 1
id: final-reads
cluster:
  regions: {us: {nodes: n1 n2 n3, clients: 0/s}}
  rtt: {inside: 10ms}
  jitter: 0%
strategies: {caspaxos: {}}
workload: {kind: register, keys: 2, retry: 0}
duration: 2s
requests:
  - {at: 100ms, to: n1, op: write, key: k0, value: 7}
  - {at: 500ms, to: n2, op: write, key: k1, value: 3}
score: {model: linearizable, uptime: 50%, correctness: 50%}
"""


class SlowReads(CasPaxos):
    @on(Read)
    async def read(self, client, request):
        await self.sleep(4_000_000)
        return await super().read(client, request)


class OneReadAtATime(CasPaxos):
    is_busy = False

    @on(Read)
    async def read(self, client, request):
        if self.is_busy:
            return Refused("busy")
        self.is_busy = True
        reply = await super().read(client, request)
        self.is_busy = False
        return reply


class OneNodeRefusesOneKey(CasPaxos):
    @on(Read)
    async def read(self, client, request):
        if (self.name, request.key) == ("n3", "k1"):
            return Refused("closed")
        return await super().read(client, request)


def run(strategy, monkeypatch):
    monkeypatch.setitem(STRATEGIES, "caspaxos", strategy)
    return run_level(load_text(LEVEL))


@pytest.mark.parametrize("strategy", [CasPaxos, SlowReads, OneReadAtATime])
def test_reads_that_compete_or_are_slow_are_all_answered(strategy, monkeypatch):
    finished = run(strategy, monkeypatch)
    assert finished.service.final_values == {"k0": {"n1": 7, "n2": 7, "n3": 7}, "k1": {"n1": 3, "n2": 3, "n3": 3}}
    assert (finished.service.silent_nodes, finished.result.counts) == ({}, {})


def test_a_node_that_still_refuses_is_listed_and_given_no_value(monkeypatch):
    finished = run(OneNodeRefusesOneKey, monkeypatch)
    assert finished.service.final_values["k1"] == {"n1": 3, "n2": 3}
    assert (finished.service.silent_nodes, finished.result.counts) == ({"k1": ("n3",)}, {})

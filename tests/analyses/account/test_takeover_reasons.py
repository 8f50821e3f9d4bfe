"""A lossy failover is named only if the new primary took over without an update that a customer was promised."""

import pytest

from capgame.analyses.account.investigation import observed_account
from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from tests.oracle.debriefs import Night, check_reasons
from tests.oracle.report import Report

LEVEL = """
capgame: 1
id: takeovers
cluster:
  regions: {{a: {{nodes: n1, clients: 4/s}}, b: {{nodes: n2, clients: 4/s}}, c: {{nodes: n3, clients: 3/s}}}}
strategies: {{primary-backup: {{primary: n1, detect: 1s, {knobs}}}}}
workload: {{{workload}}}
duration: 12s
faults: [{faults}]
moves: {{budget: 6, allow: [promote]}}
score: {{uptime: 10%, correctness: 99%}}
"""
BANK = "kind: bank, accounts: 2, opening: 500, deposit: 20%, withdraw: 20%, transfer: 20%, balance: 40%"
SNAPSHOTS = "persistence: snapshot, old-primary: stays"


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("knobs", "workload", "faults", "moves"),
    [
        pytest.param(
            f"replication: semi-sync, reads: nearest, failover: auto, {SNAPSHOTS}",
            "kind: register, keys: fresh, reads: 50%",
            "{at: 3200ms, crash: primary, for: 4s}, {at: 5700ms, crash: primary, for: 4s}",
            [],
            id="the new primary had the updates, and crashed",
        ),
        pytest.param(
            f"replication: async, reads: nearest, {SNAPSHOTS}",
            BANK,
            "{at: 10600ms, crash: n2, for: 2s}, {at: 4700ms, crash: n1, for: 1s, disk: wipe}",
            ["3700ms promote n3", "4900ms promote n2"],
            id="the primary restarts in a new epoch after the shift",
        ),
        pytest.param(
            f"replication: async, {SNAPSHOTS}",
            BANK,
            "{at: 3500ms, crash: primary, for: 4s}, {at: 2000ms, crash: primary, for: 4s}",
            ["6000ms promote n3", "7100ms promote n2"],
            id="the failover lost other updates of the same account",
        ),
        pytest.param(
            "replication: async, reads: nearest, failover: auto",
            "kind: counter, keys: 2, add: 50%, read: 50%",
            "{at: 3900ms, link: n3 -> *, delay: 700ms, for: 5s}, {at: 8s, crash: n1}, {at: 3900ms, pause: n3, for: 3s}",
            ["4100ms promote n2"],
            id="the customer never got the acknowledgement",
        ),
    ],
)
def test_a_takeover_is_not_blamed_for_what_it_did_not_lose(knobs, workload, faults, moves):
    level = load_text(LEVEL.format(knobs=knobs, workload=workload, faults=faults))
    run = run_level(level, moves=moves, traced=False)
    report = Report()
    check_reasons(observed_account(run), Night(level, run), report)
    assert run.result.anomalies
    assert not report.findings, report.summary()

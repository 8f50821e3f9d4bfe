"""A bank on primary-backup, whose primary is cut off from 0:01 to 0:09."""

from capgame.analyses.account.investigation import account_of
from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from tests.analyses.account.reading import views_of
from tests.oracle.debriefs import Night, check_account
from tests.oracle.report import Report

FUND = """
capgame: 1
id: fund
cluster:
  regions: {west: {nodes: n1, clients: 9/s}, east: {nodes: n2 n3, clients: 6/s}}
  rtt: {inside: 2ms, west~east: 30ms}
strategies: {primary-backup: {primary: n1}}
workload: {kind: bank, accounts: 1, opening: 9000, sums: 50..50, withdraw: 100%}
deadline: 250ms
duration: 20s
faults: [{at: 1s, for: 8s, cut: west | east, page: 1s}]
moves: {budget: 5, allow: [promote, freeze, reconcile, shed]}
score: {model: eventual, uptime: 85%, correctness: 90%, prices: {overdraft: 5, money-made: 2}}
"""


def play(*moves, text=FUND):
    """Return the level, the run and its main item, which the oracle has checked."""
    level = load_text(text)
    run = run_level(level, moves=moves, traced=False)
    account = account_of(run)
    report = Report()
    check_account(account, Night(level, run), report)
    assert not report.findings, report.summary()
    return level, run, views_of(run, account)[0]

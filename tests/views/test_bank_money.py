"""What the shift says of an escrow bank's money: its total, and the shares that a wiped disk strands."""

from __future__ import annotations

import pytest

from capgame.analyses.account import reasons
from capgame.analyses.account.investigation import account_of
from capgame.checkers.history.operation import OK
from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.workload_state import spare_share, workload_panel
from tests.support.every_verb import run_until

S = 1_000_000
BANK = """
capgame: 1
id: bank
title: Bank
act: 9
cluster:
  regions: {a: {nodes: n1, clients: {0s: 1/s, 7s: 0/s}}, b: {nodes: n2, clients: {0s: 12/s, 7s: 0/s}}}
  rtt: {inside: 2ms, a~b: 20ms}
strategies: {escrow: {shares: even, stand-in-limit: %d}}
workload: {kind: bank, withdraw: 100%%, deposit: 0%%, balance: 0%%, accounts: 1, opening: 100, sums: 2..4}
deadline: 400ms
duration: 12s
seed: OWL
score: {uptime: 50%%, truth: 50%%}
faults: [{at: 1s, cut: n1 | n2}]
"""


def wiped_shares(bank) -> set[str]:
    """Return the nodes whose shares the account says were lost with their disks."""
    items = account_of(run_level(bank)).items
    return {node for item in items if isinstance(item.reason, reasons.ShareExhausted) for node in item.reason.wiped}


@pytest.mark.parametrize(("limit", "id_"), [(0, "things.total"), (500, "things.overdrawn")])
def test_bank_total_is_the_remaining_balance(limit, id_):
    session = run_until(load_text(BANK % limit), 9 * S)
    paid = sum(op.value for op in session.judge.history.operations if op.f == "withdraw" and op.completion is OK)
    assert workload_panel(session.service).rows[-1].text == tr(id_, amount=abs(100 - paid))


@pytest.mark.parametrize(
    ("how", "expected"), [("disk: wipe", True), ("disk: keep", False), ("disk: wipe, unseen: 9s", False)]
)
def test_money_lost_with_a_disk_is_reported_once_the_crash_is_seen(how: str, expected: bool) -> None:
    bank = load_text((BANK % 0).replace("at: 1s, cut: n1 | n2", f"at: 0s, for: 3s, crash: n1, {how}"))
    gone = tr("things.stranded-money", amount=50, nodes="n1", count=1)
    assert build_shift_view(run_until(bank, 2 * S)).at_risk == (gone if expected else "")
    assert wiped_shares(bank) == ({"n1"} if "wipe" in how else set())


@pytest.mark.slow
@pytest.mark.parametrize("fog", ["off", "on"])
def test_stranded_money_is_reported_as_an_upper_bound(fog: str) -> None:
    """n2 pays out behind a cut and nobody learns of it. In fog, only the debrief reports it."""
    text = (BANK % 0).replace("opening: 100", "opening: 400").replace("20ms}", f"20ms}}\n  fog: {fog}")
    text = text.replace("  fog:", "  monitor: {sites: [a], at: a}\n  fog:")
    bank = load_text(text.replace("n1 | n2}", "n1 | n2}, {at: 3s, for: 3s, crash: n2, disk: wipe}"))
    heard_of = 180  # what n1 last knew of n2's share
    assert 0 < spare_share(run_until(bank, 3 * S - 1).service, "n2") < heard_of
    gone = tr("things.stranded-money", amount=heard_of, nodes="n2", count=1)
    assert gone.startswith(f"Up to ${heard_of}")  # the words are the point
    assert build_shift_view(run_until(bank, 4 * S)).at_risk == ("" if fog == "on" else gone)
    assert wiped_shares(bank) == set()  # n2 would have used up its share by then anyway
    richer = bank.source.replace("opening: 400", "opening: 4000").replace("for: 3s, crash", "for: 500ms, crash")
    assert wiped_shares(load_text(richer)) == {"n2"}

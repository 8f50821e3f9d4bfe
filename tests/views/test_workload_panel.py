"""The shift shows its workload's state: seats, money, cart items and lock holders."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.level import Level
from capgame.levels.loader import load_file, load_text
from capgame.sim.stepped import run_stepped
from capgame.sim.workloads import WORKLOADS
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import WORKLOADS as LINES
from tests.support.every_verb import level
from tests.support.previews import instant_preview, tried_preview
from tests.support.quotes import QuotableText, quote

S = 1_000_000
SLEEPER = load_file(Path(__file__).parent.parent / "levels" / "sleepy-worker.yaml")


def at(shift: Level, second: float, *moves: str, offer: str = "") -> Session:
    """Return a session at that second, with the moves submitted 1.5 s earlier."""
    session = Session(configure_run(shift, offer=offer), watched=True)
    run_stepped(session.advance(round((second - 1.5) * S)))
    assert all(session.submit(move).accepted for move in moves)
    run_stepped(session.advance(round(second * S)))
    return session


def test_ticket_panel_shows_the_seats_left_at_each_node() -> None:
    """Sold and remaining seats add up to two events of 200."""
    shown = build_shift_view(at(level("escrow", "tickets"), 6))
    assert shown.things is not None
    left = [int(row.text.replace(",", "")) for row in shown.things.rows]
    assert [node.holds for node in shown.nodes] == [tr("workloads.tickets-free", amount=each) for each in left]
    assert sum(left) < 400
    assert shown.things.hint == tr("workloads.tickets-shares-note", taken=400 - sum(left))


def test_rebalance_preview_warns_if_the_amount_exceeds_the_share() -> None:
    session = at(level("escrow", "tickets"), 3)
    much, some = (instant_preview(session, f"rebalance n1 n2 {count}") for count in ("400", "5"))
    assert much is not None
    assert some is not None
    assert (much.looks_good, some.looks_good) == (False, True)


def test_cart_replica_shows_its_item_count() -> None:
    shown = build_shift_view(at(level("crdt", "cart"), 6))
    assert all(
        QuotableText(node.holds).endswith(quote("workloads.cart-held")) and node.holds != "0 things"
        for node in shown.nodes
    )


@pytest.mark.slow
def test_lock_with_a_paused_holder_shows_the_remaining_lease() -> None:
    """The worker pauses with its lock at 20 s, and another has it after the lease."""
    shown = [build_shift_view(at(SLEEPER, second, offer="raft")).things for second in (21.5, 27.9)]
    early, late = ([row.text for row in each.rows] for each in shown if each is not None)
    assert any(
        quote("things.asleep") + ": " in QuotableText(text) and QuotableText(text).endswith(quote("things.held-for"))
        for text in early
    )
    assert not any(QuotableText(text).endswith(" more") for text in late)


@pytest.mark.parametrize(
    ("fault", "found"),
    [
        ("disk-full: n1", quote("console.is-full")),
        ("lose-sync: n1", quote("console.is-lying")),
        ("crash: n1", quote("console.seen-down")),
    ],
)
def test_probe_findings_go_to_the_pager(fault: str, found: str) -> None:
    shift = level("primary-backup", faults=(f"at: 1s, {fault}",))
    foggy = shift.source.replace("  ops: us", "  fog: on\n  monitor: {sites: [tower]}")
    lines = [line.text for line in build_shift_view(at(load_text(foggy), 4, "probe n1")).log]
    assert any(" n1 " in line and found in QuotableText(line) for line in lines)


def test_chain_shows_its_links_and_positions() -> None:
    shown = build_shift_view(at(level("chain"), 2))
    assert shown.links == (("n1", "n2"), ("n2", "n3"), ("n3", "n4"), ("n4", "n5"))
    assert [node.place for node in shown.nodes] == [1, 2, 3, 4, 5]


def test_only_exhaustible_data_gets_a_stock_panel() -> None:
    counter = "{kind: counter, keys: 2, add: 60%, read: 40%}"
    counting = level("escrow", "tickets").source.replace(LINES["tickets"], counter)
    shown = build_shift_view(at(load_text(counting), 6))
    assert shown.things is None
    assert all(node.holds == quote("workloads.counter-held") for node in shown.nodes)


def test_every_workload_names_its_key_count_parameter() -> None:
    for workload in WORKLOADS.values():
        assert workload.words.keys in {row.name for row in workload.parameters}


def test_shares_in_transit_get_their_own_row() -> None:
    slow = level("escrow", "tickets", faults=("at: 1s, link: n1 <-> *, delay: 5s",))
    calm, sent = (build_shift_view(at(slow, 4, *moves)).things for moves in ((), ("rebalance n1 n2 5",)))
    assert calm is not None
    assert sent is not None
    assert sent.rows[-1].text == quote("things.under-way")
    assert sent.rows[-1].text != calm.rows[-1].text


def test_chain_is_shown_in_its_current_order() -> None:
    shown = build_shift_view(run_level(level("chain"), moves=["2s reconfigure n1 n4 n2 n3"], until_us=6 * S).session)
    assert shown.links == (("n1", "n4"), ("n4", "n2"), ("n2", "n3"))
    assert [node.place for node in shown.nodes] == [1, 3, 4, 2, 0]


@pytest.mark.slow
def test_invalid_chain_order_warns_in_its_preview() -> None:
    """A returning node must join at the tail."""
    session = at(level("chain"), 3, "reconfigure n1 n2 n3 n4")
    run_stepped(session.advance(8 * S))
    middle, tail = (tried_preview(session, f"reconfigure {chain}") for chain in ("n1 n5 n2", "n1 n2 n5"))
    assert (middle.harmful, tail.harmful) == (True, False)
    assert quote("strategies.chain-stranger", stranger="n5") in QuotableText(middle.sentence)


@pytest.mark.slow
def test_overdrawn_share_has_a_minus_sign_in_its_short_form() -> None:
    moves = ["page 1 + 1s tune stand-in-limit 800"]
    clear = load_text(find_level("stand-in").source.replace("  fog: on\n", ""))
    shown = build_shift_view(run_level(clear, moves=moves, until_us=15 * S).session)
    over = [node for node in shown.nodes if quote("things.over-share") in QuotableText(node.holds)]
    assert over
    assert [node for node in shown.nodes if node.holds_figure.startswith("-$")] == over
    assert all(node.holds.startswith("$") for node in over)


@pytest.mark.parametrize(("fault", "who"), [("crash: holder", "things.dead"), ("cut: 'c:us | *'", "things.abandoned")])
@pytest.mark.slow
def test_only_a_crashed_worker_is_called_dead(fault: str, who: str) -> None:
    session, seen = at(level("raft", "lock", faults=(f"at: 3s, {fault}",)), 2), set()
    for tenth in range(20, 60):
        run_stepped(session.advance(tenth * S // 10))
        shown = build_shift_view(session).things
        assert shown is not None
        seen |= {id_ for id_ in ("things.dead", "things.abandoned") for row in shown.rows if tr(id_) in row.text}
    assert seen == {who}


@pytest.mark.slow
def test_share_in_fog_is_as_last_seen_unless_probed() -> None:
    def rows(second, *moves):
        return {row.name: row.text for row in build_shift_view(at(find_level("stand-in"), second, *moves)).things.rows}

    early, late, probed = rows(11), rows(15), rows(15, "probe b1")
    figure = early["b1"].split()[0]
    assert late["b1"] in {tr("things.old", figure=figure, seconds=age) for age in (8, 9)}
    assert int(probed["b1"].replace(",", "")) < int(figure.replace(",", ""))
    assert int(late["n1"].replace(",", "")) < int(early["n1"].replace(",", ""))
    assert list(late) == ["n1", "b1", "b2"]  # and no total
    assert (
        build_shift_view(at(find_level("stand-in"), 15)).nodes[1].holds_figure == f"${figure}"
    )  # where there is no room for the panel


def test_preview_does_not_present_a_stale_share_as_current() -> None:
    session = at(find_level("stand-in"), 15)
    nodes = build_shift_view(session).nodes
    assert nodes[0].holds in instant_preview(session, "rebalance n1 b2 100").sentence
    assert nodes[1].holds not in instant_preview(session, "rebalance b1 n1 100").sentence

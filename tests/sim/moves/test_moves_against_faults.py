"""Moves that counter faults: mending links, restarting machines, setting clocks, and draining or shedding load."""

from __future__ import annotations

import pytest

from capgame.game.headless import HeadlessRun
from capgame.game.session import Session
from capgame.i18n import join_names, tr, tr_reason, tr_term
from tests.support.every_verb import level, move_status, play, run_until
from tests.support.quotes import quote

S = 1_000_000


def down(run: HeadlessRun) -> set[tuple[str, str]]:
    return {pair for pair, link in run.session.cluster.network.links.items() if link.down}


# ── mend


def test_mending_a_region_cut_restores_all_its_links() -> None:
    run = play(level("raft", faults=("at: 5s, cut: us | eu",)), "6s mend us eu", until_s=18.5)
    assert move_status(run) == "done"
    assert not down(run)
    assert not run.session.nemesis.active


def test_a_mended_link_leaves_the_rest_of_the_cut() -> None:
    cut = level("raft", faults=("at: 5s, cut: us | eu",))
    run = play(cut, "6s mend n1 n4", until_s=18.5)
    assert move_status(run) == "done"
    assert ("n1", "n4") not in down(run)
    assert {("n2", "n4"), ("n4", "n2"), ("c:us", "n4")} <= down(run)
    assert move_status(play(cut, "6s mend n1 n4", until_s=17.9)) == "pending"


@pytest.mark.parametrize("at", ["5.2s", "6.4s"])
def test_mended_flapping_cut_does_not_return(at: str) -> None:
    """Whether the mend finishes while the link is up or down."""
    faults = ("at: 5s, for: 18s, cut: us | eu, flap: {down: 1s, every: 2s}",)
    seen: list[set[int]] = []

    def look(session: Session) -> None:
        seen.append({link.down for link in session.cluster.network.links.values()})

    hooks = [(round(second * S), look) for second in (18.5, 19.5, 20.5, 21.5, 24)]
    run_until(level("raft", faults=faults), 24 * S, moves=[f"{at} mend eu us"], hooks=hooks)
    assert seen == [{0}] * 5


def test_a_flapping_cut_goes_on_where_it_was_not_mended() -> None:
    faults = ("at: 5s, for: 20s, cut: us | eu, flap: {down: 1s, every: 2s}",)
    run = play(level("raft", faults=faults), "5.5s mend n1 n4", until_s=19.5)
    assert ("n2", "n4") in down(run)
    assert ("n1", "n4") not in down(run)


def test_mending_a_degraded_link_leaves_other_links_unchanged() -> None:
    faults = ("at: 4s, link: us <-> eu, delay: 100ms", "at: 5s, link: n1 -> n4, loss: 30%", "at: 6s, cut: n1 | n5")
    run = play(level("raft", faults=faults), "7s mend n1 n4", until_s=19.5)
    links = run.session.cluster.network.links
    assert not links["n1", "n4"].is_impaired
    assert links["n2", "n4"].trouble.delay_us == 100_000
    assert links["n1", "n5"].down
    assert [active.fault.word for active in run.session.nemesis.active] == ["link", "cut"]


def test_mend_clears_both_faults_that_cut_a_link() -> None:
    run = play(level("raft", faults=("at: 4s, cut: us | eu", "at: 5s, cut: n1 | *")), "6s mend n1 n4", until_s=18.5)
    assert run.session.cluster.network.links["n1", "n4"].down == 0
    assert ("n1", "n5") in down(run)


@pytest.mark.slow
def test_a_mended_link_can_be_cut_again() -> None:
    faults = ("at: 4s, for: 20s, cut: us | eu", "at: 20s, for: 4s, cut: us | eu")
    cut = level("raft", faults=faults)
    assert down(play(cut, "5s mend us eu", until_s=21))
    assert not down(play(cut, "5s mend us eu", until_s=24.5))


@pytest.mark.slow
def test_availability_bounds_count_a_mended_link() -> None:
    cut = level("raft", faults=("at: 5s, cut: us | eu",))
    alone, mended = (play(cut, *moves).result.uptime.ceilings for moves in ((), ("6s mend us eu",)))
    assert mended.majority > alone.majority + 0.1


# ── machines


@pytest.mark.parametrize("word", ["crash: n5", "crash: n5, disk: lose", "crash: n5, disk: wipe", "pause: n5"])
@pytest.mark.parametrize("verb", ["restart", "replace"])
@pytest.mark.slow
def test_restart_or_replace_ends_a_crash_or_pause(word: str, verb: str) -> None:
    held = level("raft", faults=(f"at: 3s, for: 20s, {word}",))
    run = play(held, f"4s {verb} n5", until_s=13)
    machine = run.session.cluster.machines["n5"]
    assert move_status(run) == "done"
    assert machine.up
    assert not run.session.nemesis.active, "a fault that holds nobody is over"
    again = play(held, f"4s {verb} n5", until_s=24)
    assert again.session.cluster.machines["n5"].boots == 2, "its end finds nothing to do"
    assert not again.session.judge.charges


def test_restarting_one_node_leaves_the_others_paused() -> None:
    run = play(level("raft", faults=("at: 3s, for: 20s, pause: n4 n5",)), "4s restart n5", until_s=9)
    machines = run.session.cluster.machines
    assert (machines["n5"].up, machines["n4"].up) == (True, False)
    assert len(run.session.nemesis.active) == 1


def test_restart_does_not_fix_a_slow_machine() -> None:
    run = play(level("raft", faults=("at: 3s, for: 20s, slow: n5, factor: 10",)), "4s restart n5", until_s=9)
    assert run.session.cluster.machines["n5"].slowness == 10


def test_corrected_clock_stays_correct_when_its_fault_ends() -> None:
    run = play(level("raft", faults=("at: 3s, for: 10s, clock: n5, jump: 8s",)), "4s clock n5", until_s=15)
    clock = run.session.cluster.machines["n5"].clock
    assert move_status(run) == "done"
    assert clock.wall == run.session.now


def test_a_clock_whose_time_server_is_wrong_cannot_be_set_right() -> None:
    run = play(level("raft", faults=("at: 3s, for: 10s, clock: n5, skew: 8s",)), "4s clock n5", until_s=6)
    assert move_status(run) == tr("console.clock-right", node="n5", time_server=tr("console.time-server", skew_us="8s"))


# ── customers


def test_drained_node_gets_no_new_requests_until_undrained() -> None:
    run = play(level("majority"), "4s drain n4", "20s undrain n4")
    asked = [op.at for op in run.session.judge.offered if op.asked == "n4"]
    assert any(at < 4.5 * S for at in asked)
    assert not any(4.5 * S < at < 20.5 * S for at in asked)
    assert any(at > 20.5 * S for at in asked)
    assert all(op.in_time for op in run.session.judge.offered if op.group == "eu")


def test_drain_moves_only_the_sessions_of_that_node() -> None:
    run = play(level("majority"), "10s drain n1", until_s=20)
    homes: dict[int, list[str]] = {}
    for op in run.session.judge.offered:
        if op.group == "us" and op.asked is not None:
            homes.setdefault(op.process, []).append(op.asked)
    moved = {tuple(dict.fromkeys(asked)) for asked in homes.values()}
    assert moved <= {("n1",), ("n2",), ("n3",), ("n1", "n2")}
    assert ("n1", "n2") in moved


def test_a_region_whose_nodes_are_all_drained_is_refused() -> None:
    run = play(level("majority"), "4s drain n4", "4s drain n5")
    eu = [op for op in run.session.judge.offered if op.group == "eu" and op.at > 4.5 * S]
    assert {op.why for op in eu} == {"no node in reach: n4 and n5 are drained"}
    sentence = next(cause.sentence for cause in run.result.refusals if cause.group == "eu")
    assert sentence == tr(
        "refusals.had",
        subject=join_names([tr_term("reads"), tr_term("writes")]),
        why=tr_reason("no node in reach: n4 and n5 are drained"),
    )


def test_drain_resets_routes_to_that_node() -> None:
    run = play(level("majority"), "4s route eu n1", "8s drain n1", until_s=12)
    assert run.session.clients["eu"].route is None
    assert {op.asked for op in run.session.judge.offered if op.group == "eu" and op.at > 9 * S} == {"n4", "n5"}


def test_shed_refuses_that_share_of_one_group_at_once() -> None:
    run = play(level("majority"), "2s shed eu 50", until_s=28)
    later = [op for op in run.session.judge.offered if op.at > 2.5 * S]
    shed = [op for op in later if op.why == "shed by the operator"]
    eu = [op for op in later if op.group == "eu"]
    assert {op.group for op in shed} == {"eu"}
    assert 0.35 < len(shed) / len(eu) < 0.65
    assert all(op.ended == op.at and op.asked is None for op in shed)


@pytest.mark.parametrize("verb", ["freeze n4", "fence n4"])
def test_a_frozen_node_refuses_writes_and_a_fenced_one_everything(verb: str) -> None:
    run = play(level("majority"), f"2s {verb}", until_s=28)
    asked = [op for op in run.session.judge.offered if op.asked == "n4" and op.at > 3.5 * S]
    refused = {op.f for op in asked if op.why.startswith("n4 is ")}
    assert refused == ({"write"} if "freeze" in verb else {"read", "write"})


# ── both kernels

STORM = (
    "at: 3s, for: 20s, cut: us | eu, flap: {down: 1s, every: 3s}",
    "at: 4s, for: 12s, pause: n2",
    "at: 6s, for: 9s, crash: n5, disk: wipe",
)
MOVES = ("4s shed eu 30", "5s restart n2", "6s drain n3", "8s mend n1 n4", "24s shed eu 0", "25s undrain n3")


@pytest.mark.parametrize("strategy", ["raft"])
@pytest.mark.slow
def test_kernels_give_equal_results_with_moves(strategy: str) -> None:
    storm = level(strategy, faults=STORM, budget=9)
    stepped, live = (play(storm, *MOVES, kernel=kernel).result for kernel in ("stepped", "live"))
    assert stepped == live


# ── fences, and a console that does not reach everybody


@pytest.mark.parametrize("strategy", ["raft", "chain"])
def test_others_serve_after_the_leader_is_fenced(strategy: str) -> None:
    run = play(level(strategy, rates=("0/s", "10/s")), "5s fence n1", until_s=20)
    assert move_status(run) == "done"
    late = [op for op in run.session.judge.history.operations if op.at > 12 * S]
    assert len(late) > 50
    assert not [op for op in late if op.completion.value != "ok"]
    assert not run.session.cluster.machines["n1"].node.view().leads


@pytest.mark.parametrize(("strategy", "move"), [("raft", "transfer n1"), ("raft", "reconfigure n3 n4 n5")])
def test_move_fails_if_the_console_cannot_reach_the_leader(strategy: str, move: str) -> None:
    """The console is in the US, and the majority has elected a leader elsewhere."""
    shift = level(strategy, faults=("at: 5s, cut: n1 n2 ops | n3 n4 n5",))
    assert move_status(play(shift, f"12s {move}", until_s=16)) in (
        quote("console.reaches-none"),
        quote("console.cannot-reach"),
        tr_reason("nobody whom the console reaches leads"),
    )


@pytest.mark.slow
def test_chain_reconfiguration_goes_through_any_reachable_node() -> None:
    shift = level("chain", faults=("at: 5s, cut: ops | n1",))
    assert move_status(play(shift, "12s reconfigure n1 n2 n3", until_s=16)) == "done"


def test_scripted_transfer_does_not_need_the_console() -> None:
    run = play(level("raft", faults=("at: 5s, cut: ops | n1 n2 n3 n4 n5", "at: 8s, transfer: n1")), until_s=12)
    assert run.session.service.leader_name() == "n1"


@pytest.mark.parametrize("cut", ["ops | n1", "n1 | n4"])
def test_backup_repair_fails_if_the_primary_is_unreachable_or_cut_from_it(cut: str) -> None:
    shift = level("primary-backup", faults=(f"at: 5s, cut: {cut}",))
    assert move_status(play(shift, "8s repair n4", until_s=12)) in (
        tr("strategies.pb-no-source"),
        tr("strategies.no-contact", source="n1", to="n4"),
    )

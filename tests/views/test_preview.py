"""A preview shows what an outlook found or, without one, what is known and what is at risk."""

from __future__ import annotations

import re
from dataclasses import replace

import pytest

from capgame.checkers.contracts import DATA_LOSS_KINDS
from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.levels.paging import page_times
from capgame.levels.scenarios import force_cause
from capgame.sim.moves import Move
from capgame.sim.moves.validation import suggest_arguments
from capgame.strategies import STRATEGIES
from capgame.views.preview.dispatch import preview_move, wants_outlook
from capgame.views.preview.help import describe_knobs, describe_verbs
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import WORKLOADS, edition, level, run_until
from tests.support.previews import as_move, change, instant_preview, known_state, preview_without_outlook, tried_preview
from tests.support.quotes import QuotableText, quote
from tests.support.shift_moments import run, screen

S = 1_000_000
ROW = 78  # cells that a sentence has in an 80x24 terminal
CUT = ("at: 4s, for: 20s, cut: us | eu", "at: 5s, for: 20s, crash: n2")


def at(shift, offer, second, *moves, seed=""):
    played = edition(shift) if isinstance(shift, str) else shift
    return run_until(played, round(second * S), offer=offer, moves=moves, seed=seed)


def sentence(preview):
    return QuotableText(preview.sentence)


def in_fog(*faults):
    source = level("primary-backup", faults=faults).source
    return load_text(source.replace("  ops: us\n", "  ops: us\n  fog: on\n  monitor: {at: us, auto: off}\n"))


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", STRATEGIES)
def test_the_first_sentence_of_every_preview_fits_in_a_row(strategy):
    workload = "tickets" if strategy == "escrow" else next(iter(WORKLOADS))
    session = at(level(strategy, workload, faults=CUT), "", 9)
    known, sentences = known_state(session), {}

    def walk(verb, args):
        for name in suggest_arguments(verb, args, session.legal_moves):
            move = Move(verb.name, (*args, name))
            preview = preview_move(known, move)
            if len(move.args) >= len(verb.arguments):
                sentences[move.text] = preview.sentence
            if len(args) < 2 and verb.argument(len(args) + 1) is not None:
                walk(verb, move.args)

    for verb in session.legal_moves.verbs:
        walk(verb, ())
    assert len(sentences) > 60
    assert [move for move, text in sentences.items() if not text.endswith(".")] == []
    assert [text for text in sentences.values() if len(text.split(". ")[0]) > ROW] == []


@pytest.mark.slow
def test_an_outlook_leaves_the_run_unchanged():
    shift = level("primary-backup", faults=("at: 1s, cut: us | eu",), duration="4s")
    tried = run_level(shift, hooks=[(2 * S, lambda session: tried_preview(session, "promote n4"))])
    assert tried.result.digest == run_level(shift).result.digest


def test_no_move_is_tried_while_something_is_hidden():
    for shift in (in_fog("at: 1s, crash: n1"), level("raft", faults=("at: 1s, crash: n1, unseen: 9s",))):
        assert not wants_outlook(known_state(at(shift, "", 3)), as_move("restart n2"))
    assert not known_state(at(level("raft", faults=("at: 9s, crash: n1, unseen: 1s",)), "", 3)).allows_outlook
    assert wants_outlook(known_state(at(level("raft", faults=("at: 1s, crash: n1",)), "", 3)), as_move("restart n2"))


@pytest.mark.slow
def test_fencing_the_newer_primary_warns_and_shows_the_outage_once_the_cut_has_ended():
    session = at(find_level("shoot-the-other-node"), "pb-async", 11, seed="DOMO5")
    assert tried_preview(session, "fence n2").harmful
    healed = at(find_level("shoot-the-other-node"), "pb-async", 27, "11s fence n2", seed="DOMO5")
    assert change(healed, "unfence n2")[0] < -100


@pytest.mark.slow
def test_promoting_past_a_fenced_primary_says_what_really_happens():
    shift, fence = find_level("shoot-the-other-node"), "11s fence n2"
    preview = tried_preview(at(shift, "pb-async", 27, fence, seed="DOMO5"), "promote n1")
    assert quote("preview.promoted", node="n1") in sentence(preview)
    assert "monitor" not in preview.sentence
    promoted = at(shift, "pb-async", 33, fence, "27s promote n1", seed="DOMO5")
    assert promoted.service.statuses()["n1"].leads


@pytest.mark.slow
def test_unfencing_a_stale_primary_warns_but_adds_no_loss_to_what_the_end_of_the_shift_would():
    shift, fence = find_level("shoot-the-other-node"), "11s fence n2"
    session = at(shift, "pb-async", 27, fence, seed="DOMO5")
    warning = instant_preview(session, "unfence n2", confirming=True)
    assert warning.harmful
    assert quote("preview.risk-returns", node="n2") in sentence(warning)
    result = run_level(
        shift, strategy="pb-async", seed="DOMO5", moves=[fence, "27s unfence n2"], until_us=34 * S
    ).result
    lost = sum(result.counts.get(kind, 0) for kind in DATA_LOSS_KINDS)
    left_fenced = run_level(shift, strategy="pb-async", seed="DOMO5", moves=[fence], until_us=34 * S).result
    assert left_fenced.ledger.lost >= lost > 100


@pytest.mark.slow
def test_promoting_beside_a_running_primary_makes_two():
    session = at("two-rooms", "pb-async", 20)
    assert quote("preview.risk-primary-running", old="n1") in sentence(instant_preview(session, "promote n2"))
    assert sentence(tried_preview(session, "promote n2")).startswith(quote("preview.two-primaries"))


@pytest.mark.slow
def test_preview_accounts_for_a_pending_move():
    session = at("two-rooms", "pb-async", 19.2, "19s freeze n1")
    assert quote("preview.risk-primary-running") not in sentence(instant_preview(session, "promote n2"))
    assert quote("preview.two-primaries") not in sentence(tried_preview(session, "promote n2"))


@pytest.mark.slow
def test_a_risky_move_needs_confirmation_even_if_its_outlook_loses_nothing():
    session = at(level("primary-backup"), "", 2)
    assert tried_preview(session, "promote n2").harmful
    assert change(session, "promote n2")[1] == 0


@pytest.mark.slow
def test_writes_held_only_by_a_dead_primary_count_as_lost():
    lagging = level("primary-backup", faults=("at: 2s, cut: n1 | n2 n3 n4 n5", "at: 5s, crash: n1"))
    fresh = load_text(re.sub(r"keys: \d+", "keys: fresh", lagging.source))
    assert change(at(fresh, "it", 6), "promote n2")[1] > 0


@pytest.mark.slow
def test_a_forced_fork_is_counted_even_if_later_writes_replace_its_writes():
    assert change(at(level("raft", faults=("at: 1s, cut: n5 | *",)), "", 5), "force n5")[1] >= 54


@pytest.mark.slow
def test_force_makes_two_clusters_only_where_a_majority_is_left_out():
    session = at(level("raft", faults=("at: 3s, cut: n1 n2 n3 | n4 n5",)), "it", 6)
    assert sentence(tried_preview(session, "force n4 n5")).startswith(quote("preview.two-clusters"))
    assert quote("preview.two-clusters") not in sentence(tried_preview(session, "force n1 n2 n3"))


@pytest.mark.slow
def test_a_knob_counts_the_requests_that_it_stops_or_restores():
    assert change(at("odd-one-out", "pb-async", 25), "tune replication sync")[0] > 0
    assert change(at("odd-one-out", "pb-semi", 25), "tune replication async")[0] < 0


def test_a_move_that_would_fail_says_so_and_keeps_its_warning():
    preview = tried_preview(at(level("primary-backup", faults=("at: 1s, crash: n2",)), "", 2), "promote n2")
    assert (preview.text, preview.harmful) == (tr("preview.tag-fails"), True)
    assert sentence(preview).startswith(quote("preview.would-fail"))
    assert quote("aftermath.risk-missing") in sentence(preview)


def test_a_drain_that_leaves_customers_no_node_is_harmful():
    assert not instant_preview(at(level("raft"), "it", 2), "drain n4").harmful
    last = instant_preview(at("first-cut", "raft", 16), "drain n3")
    assert (last.sentence, last.harmful) == (tr("preview.stranded", groups="EU", count=1), True)


def test_preview_says_when_moves_are_not_yet_accepted():
    shift = edition("first-cut")
    shift = replace(shift, moves=replace(shift.moves, from_page=True))
    early, late = (instant_preview(at(shift, "raft", second), "route eu n1") for second in (5, 16))
    assert early.sentence == tr("console.too-soon") + "."
    assert late.looks_good


@pytest.mark.parametrize(
    ("cause", "risk"),
    [("dead", None), ("hung", "preview.risk-primary-paused"), ("blind", "preview.risk-primary-running")],
)
def test_in_fog_a_promotion_uses_what_a_probe_shows_of_the_primary(cause, risk):
    night = force_cause(find_level("your-monitor-is-lying"), cause)
    second = page_times(night)[0] / S + 2
    probed, elsewhere = (
        instant_preview(at(night, "by-hand", second, f"page 1 + 0s probe {node}"), "promote n3")
        for node in ("n1", "n2")
    )
    assert probed.harmful  # the successor may still be behind
    if risk is None:
        assert quote("preview.perhaps-two") not in sentence(probed)
    else:
        assert quote(risk, old="n1") in sentence(probed)
    assert quote("preview.perhaps-two") in sentence(elsewhere)


@pytest.mark.parametrize("delay", [2, 3.2])
def test_in_fog_an_earlier_promotion_is_a_possible_rival(delay):
    night = force_cause(find_level("your-monitor-is-lying"), "dead")
    session = at(night, "by-hand", page_times(night)[0] / S + delay, "page 1 + 0s probe n1", "page 1 + 1.1s promote n2")
    text = sentence(instant_preview(session, "promote n3"))
    assert quote("preview.perhaps-two") in text or quote("preview.risk-primary-running", old="n2") in text


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("faults", "moves", "risk"),
    [
        ((), (), "preview.risk-primary-running"),
        ((), ("4s fence n2",), "preview.risk-primary-running"),
        ((), ("4s fence n1",), None),
        ((), ("8s freeze n1",), None),
        (("at: 2s, crash: n1",), (), "preview.perhaps-two"),
        (("at: 2s, crash: n1",), ("4s freeze n2",), "preview.perhaps-two"),
    ],
)
def test_in_fog_a_promotion_says_what_is_known_of_the_old_primary(faults, moves, risk):
    text = sentence(instant_preview(at(in_fog(*faults), "", 8, *moves), "promote n3"))
    named = [id_ for id_ in ("preview.risk-primary-running", "preview.perhaps-two") if quote(id_) in text]
    assert named == ([risk] if risk else [])
    assert quote("aftermath.risk-missing", nodes="n3") in text


@pytest.mark.slow
def test_a_knob_that_starts_a_failover_warns_of_the_loss():
    source = level("primary-backup", faults=("at: 2s, cut: n1 | n2 n3 n4 n5", "at: 5s, crash: n1")).source
    source = re.sub(r"knobs: \[.*?\]", "knobs: [failover]", re.sub(r"keys: \d+", "keys: fresh", source))
    shift = load_text(source.replace("  ops: us\n", "  ops: us\n  monitor: {at: eu}\n"))
    healthy, broken = at(shift, "", 1), at(shift, "", 6)
    assert not instant_preview(healthy, "tune failover auto").harmful
    assert instant_preview(broken, "tune failover auto").harmful
    assert change(broken, "tune failover auto")[1] > 0


@pytest.mark.slow
@pytest.mark.parametrize(("at_s", "is_said"), [(25, False), (32, True)], ids=["unseen", "on the timeline"])
def test_a_transfer_over_a_slow_link_says_how_long_it_takes(at_s, is_said):
    session = run_level(find_level("the-last-seat"), strategy="escrow", seed="ABC", until_us=at_s * 1_000_000).session
    sentence = instant_preview(session, "rebalance n2 n3 200").sentence
    assert (tr("preview.transfer-delayed", time="4.5 s") in sentence) == is_said


def test_r_and_w_range_up_to_the_number_of_replicas():
    session = run_until(load_text(level("quorum").source.replace("[read-repair]", "[r, w]")), S)
    three = tr("strategies.takes-count", low=1, high=3)  # of five nodes
    assert three in dict(describe_knobs(session.config))["w"]
    assert instant_preview(session, "tune r").allowed_values == three


@pytest.mark.parametrize(
    ("fault", "id_"),
    [
        ("cut: n1 | *", "preview.exchange-alone"),
        ("cut: us | eu", "preview.exchange-partly"),
        ("cut: n1 | *, unseen: 9s", "preview.exchange"),
    ],
)
def test_repair_across_a_visible_cut_warns_in_its_preview(fault, id_):
    session = run_until(level("crdt", faults=(f"at: 1s, {fault}",)), 2 * S)
    fact = instant_preview(session, "repair n1")
    assert fact.sentence == quote(id_, node="n1")
    assert fact.harmful is (id_ == "preview.exchange-alone")


def test_clock_preview_and_help_mention_the_time_server_in_every_act():
    for act in (1, 4):
        session = run_until(replace(level("quorum", faults=("at: 0s, clock: n1, jump: 9s, unseen: 9s",)), act=act), S)
        assert quote("preview.clock-unseen", node="n1") in QuotableText(instant_preview(session, "clock n1").sentence)
    helps = {verb.name: text for verb, text in describe_verbs(session.config)}
    assert tr("help.more-clock") in helps["clock"]


def test_clock_preview_excludes_the_error_of_the_time_server():
    session = run_until(level("quorum", faults=("at: 0s, clock: n1, jump: 9s", "at: 0s, clock: n1, skew: 30s")), S)
    assert instant_preview(session, "clock n1").sentence == quote("preview.clock-back", off="9.0 s")


def test_clock_tag_shows_the_total_offset_and_the_preview_the_adjustment():
    session = run_until(level("quorum", faults=("at: 0s, clock: n1, jump: -9s", "at: 0s, clock: n1, skew: 30s")), S)
    fact = instant_preview(session, "clock n1")
    assert fact.text == quote("preview.tag-ahead", off="21.0 s")
    assert fact.sentence == quote("preview.clock-forward", off="9.0 s")


@pytest.mark.parametrize(("full", "id_"), [("n1", "evidence.log-moves"), ("[n1, n5]", "evidence.log-stands")])
def test_promotion_warning_in_fog_reports_log_progress_and_stranded_clients(full, id_):
    source = level("primary-backup", faults=(f"at: 5s, disk-full: {full}",)).source
    foggy = load_text(source.replace("  ops: us", "  fog: on\n  monitor: {sites: [tower]}\n  lag: {n5: 4s}"))
    session = run_until(foggy, 7_500_000)
    warning = QuotableText(instant_preview(session, "promote n5", confirming=True).sentence)
    assert quote(id_) in warning
    assert quote("evidence.stay-behind", groups="US", old="n1") in warning
    session = run_until(foggy, 7_500_000, moves=["7400ms route us n5"])  # it has not taken effect yet
    warning = QuotableText(instant_preview(session, "promote n5", confirming=True).sentence)
    assert quote("evidence.stay-behind") not in warning


@pytest.mark.slow
def test_a_promotion_that_loses_nothing_explains_how_a_lagging_backup_catches_up():
    session = run("mind-the-gap", "primary-backup", "TRAM", 25)
    assert "behind now, but keeps copying for the 2s" in preview_without_outlook(session, "promote n3").sentence
    assert "disk full" in screen(build_shift_view(session))


def test_a_quorum_above_n_is_previewed_as_n():
    sentence = instant_preview(run("opening-bell", "quorum", "BEAR", 4), "tune r 5").sentence
    assert sentence.startswith("There are only 3 copies, so 5 acts as 3. R 3 + W 1")

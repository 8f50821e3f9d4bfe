"""Comparing strategies on one playground night, and the faults that one click starts and ends."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from capgame.game.headless import run_level
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.playground.cluster_form import (
    apply_form,
    form_from_level,
    initial_knob_texts,
    level_text_from_form,
)
from capgame.playground.comparison import (
    Candidate,
    CandidateSource,
    Measurement,
    NotMeasured,
    fault_costs,
    faults_by_time,
    list_candidates,
    measure,
    tuned_setting,
)
from capgame.playground.drafts import DraftStore
from capgame.playground.fault_list import add_fault
from capgame.playground.quick_faults import EndFaults, StartFault, apply_change, change_for_click, toggle_partition
from capgame.playground.settings import StrategySetting, make_setting, with_setting
from capgame.playground.state import PlaygroundState, without_overruled_tuning
from capgame.sim.moves.parser import parse_immediate_move
from capgame.sim.stepped import run_stepped
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import Choice, Switch
from capgame.values.units import SECOND_US, WHOLE_PPM

NEW = level_text_from_form({"machines": "3+2", "length": "8s"})
CUT = apply_change(NEW, StartFault("cut", "eu | us"), 2 * SECOND_US)
ONE_AND_ONE = StrategySetting("quorum", (("n", "5"), ("r", "1"), ("w", "1")))


def measured(text: str, setting: StrategySetting, fault_count: int | None = None) -> Measurement:
    result = measure(text, Candidate(setting.name, CandidateSource.PINNED, setting), fault_count)
    assert isinstance(result, Measurement), result
    return result


def session_at(text: str, seconds: int) -> Session:
    session = Session(PlaygroundState(text).config)
    run_stepped(session.advance(seconds * SECOND_US))
    return session


def settings_of(strategy: str) -> list[StrategySetting]:
    """Return the defaults, and every other value of each switch and choice."""
    knobs = (knob for knob in STRATEGIES[strategy].knobs.values() if isinstance(knob, Choice | Switch))
    first = initial_knob_texts(strategy).items()
    changes = [(knob.name, text) for knob in knobs if not knob.needs for text in knob.steps(())]
    changes = [change for change in changes if change not in first]
    return [StrategySetting(strategy), *(StrategySetting(strategy, (change,)) for change in changes)]


@pytest.mark.slow
@pytest.mark.parametrize("strategy", [name for name in STRATEGIES if not STRATEGIES[name].divides])
def test_no_strategy_has_full_uptime_and_correctness_under_a_partition(strategy: str) -> None:
    new = level_text_from_form({"machines": "3+2", "strategy": strategy, "length": "8s"})
    text = apply_change(new, StartFault("cut", "eu | us"), 2 * SECOND_US)
    assert load_text(text).workload.kind == "register"
    for setting in (*settings_of(strategy), *([ONE_AND_ONE] if strategy == "quorum" else [])):
        night = measured(text, setting)
        assert min(night.uptime_ppm, night.correctness_ppm) < WHOLE_PPM, setting.name


def test_candidates_are_the_current_setting_its_pins_and_every_compatible_strategy() -> None:
    names = [candidate.name for candidate in list_candidates(PlaygroundState(CUT, pins=(ONE_AND_ONE,)))]
    assert names[:2] == ["raft", "quorum n=5 r=1 w=1"]
    assert sorted(names[2:]) == sorted({*STRATEGIES} - {"raft", "escrow"})
    tickets = PlaygroundState(level_text_from_form({"workload": "tickets"}))
    assert "escrow" in [candidate.name for candidate in list_candidates(tickets)]


@pytest.mark.slow
def test_measurement_equals_a_run_with_that_setting() -> None:
    night = measured(CUT, ONE_AND_ONE)
    result = run_level(load_text(with_setting(CUT, ONE_AND_ONE))).result
    assert (night.uptime_ppm, night.failed) == (WHOLE_PPM, 0)
    assert dict(night.wrong_by_kind) == result.counts
    assert night.wrong_by_kind[0][0] == "stale-read"


def test_latency_counts_the_round_trip_between_regions() -> None:
    local, agreed = measured(NEW, ONE_AND_ONE).latency.reads, measured(NEW, StrategySetting("raft")).latency.reads
    assert local.p99_us < 10_000 < agreed.mean_us < 80_000 < agreed.p99_us


@pytest.mark.slow
def test_fault_costs_add_up_and_blame_the_first_of_two_equal_cuts() -> None:
    text = add_fault(add_fault(NEW, {"at": "4s", "cut": "eu | us"}), {"at": "2s", "cut": "eu | us"})
    nights = [measured(text, StrategySetting("raft"), count) for count in (0, 1, None)]
    healthy, first, second = fault_costs(faults_by_time(text), nights)
    assert (healthy.failed, first.fault.at, first.failed, second.failed) == (0, 2 * SECOND_US, nights[-1].failed, 0)
    assert first.failed > 100


def test_only_the_current_candidate_replays_the_moves() -> None:
    moves = tuple((SECOND_US, parse_immediate_move(text)) for text in ("reads n4 stale", "tune reads local"))
    state = PlaygroundState(CUT, moves, 2 * SECOND_US)
    own, untouched, *_ = list_candidates(state)
    assert (own.setting, measure(CUT, untouched).wrong) == (untouched.setting, 0)
    assert measure(CUT, own).wrong > 0
    assert tuned_setting(state) == StrategySetting("raft", (("reads", "local"),))
    assert (
        without_overruled_tuning(state, with_setting(CUT, StrategySetting("raft", (("reads", "lease"),)))) == moves[:1]
    )
    assert without_overruled_tuning(state, with_setting(CUT, StrategySetting("raft", (("pre-vote", "off"),)))) == moves


@pytest.mark.parametrize("setting", [StrategySetting("raft", (("leader", "n9"),)), StrategySetting("unloaded")])
def test_a_pin_that_no_longer_fits_says_why(setting: StrategySetting) -> None:
    result = measure(NEW, Candidate(setting.name, CandidateSource.PINNED, setting))
    assert isinstance(result, NotMeasured)
    assert result.reason


def test_a_knob_at_its_default_in_another_spelling_is_no_change() -> None:
    assert make_setting(load_text(NEW), "raft", {"election-timeout": "1000ms", "leader": "n1"}).knobs == ()


@pytest.mark.soak
@pytest.mark.parametrize("level_id", ["first-cut", "tomorrows-writes"])
def test_a_shipped_level_can_be_switched_to_every_listed_strategy(level_id: str) -> None:
    text = find_level(level_id).source
    for candidate in list_candidates(PlaygroundState(text)):
        level = load_text(with_setting(text, candidate.setting))
        assert (level.offers[0].strategy, level.score.model) == (
            candidate.setting.strategy,
            load_text(text).score.model,
        )


def test_pins_are_kept_with_the_draft(tmp_path: Path) -> None:
    drafts = DraftStore(tmp_path)
    drafts.save(PlaygroundState(CUT))
    drafts.save(PlaygroundState(CUT, pins=(ONE_AND_ONE,)))
    assert [state.pins for _, state in list(DraftStore(tmp_path))] == [(ONE_AND_ONE,)]


@pytest.mark.parametrize("target", [("border", "eu | us"), ("link", "n1 | n4"), ("cut", "eu | us")])
def test_a_click_on_any_part_of_a_partition_heals_it(target: tuple[str, str]) -> None:
    change = change_for_click(*target, session_at(CUT, 3).nemesis.active)
    assert isinstance(change, EndFaults)
    (fault,) = load_text(apply_change(CUT, change, 5 * SECOND_US)).faults
    assert (fault.at, fault.for_us) == (2 * SECOND_US, 3 * SECOND_US)


def test_a_click_on_a_working_link_cuts_it_once() -> None:
    change = change_for_click("link", "n1 | n2", session_at(CUT, 3).nemesis.active)
    text = apply_change(CUT, change, 4 * SECOND_US)
    assert [fault.target for fault in load_text(text).faults] == ["eu | us", "n1 | n2"]
    assert apply_change(text, change, 4 * SECOND_US) == text


@pytest.mark.parametrize(
    ("machines", "cut"), [("3+2", "eu | us"), ("2+2+1", "asia | us eu"), ("5", "n4 n5 | *"), ("2", "n2 | *")]
)
def test_the_partition_key_cuts_off_the_last_region_or_a_minority(machines: str, cut: str) -> None:
    topology = PlaygroundState(level_text_from_form({"machines": machines})).config.topology
    assert toggle_partition(topology, ()) == StartFault("cut", cut)


def test_a_newly_chosen_quorum_is_strict() -> None:
    chosen = {"strategy": "quorum"}
    by_form = apply_form(NEW, form_from_level(load_text(NEW)), chosen)
    for text in (level_text_from_form(chosen), by_form, with_setting(NEW, StrategySetting("quorum"))):
        assert "quorum: {sloppy: off}" in text


def test_a_level_that_omits_sloppy_stays_sloppy_and_is_named_so() -> None:
    text = NEW.replace("raft: {leader: n1}", "quorum: {}")
    own, *others = list_candidates(PlaygroundState(text))
    assert own.name == "quorum sloppy=on"
    assert "quorum" in [candidate.name for candidate in others]
    assert "quorum: {r: 1}" in apply_form(text, form_from_level(load_text(text)), {"r": "1"})


@pytest.mark.parametrize("knobs", [{}, {"r": "1"}, {"sloppy": "off"}, {"w": "3", "sloppy": "off", "timeout": "2s"}])
def test_a_pin_from_an_earlier_release_keeps_its_meaning(tmp_path: Path, knobs: dict[str, str]) -> None:
    row = {"number": 1, "text": NEW, "moves": [], "at": 0, "pins": [{"strategy": "quorum", "knobs": knobs}]}
    (tmp_path / "playground.json").write_text(json.dumps({"drafts": [row]}))
    ((_, state),) = DraftStore(tmp_path)
    assert dict(load_text(with_setting(NEW, state.pins[0])).offers[0].presets) == knobs
    DraftStore(tmp_path, 1).save(state)
    assert list(DraftStore(tmp_path)) == [(1, state)]

"""The playground's level: built from a form, edited while it runs, kept as a draft and exported."""

from __future__ import annotations

import asyncio
import sys
from pathlib import Path
from typing import Any

import pytest

from capgame.game.results.builder import build_result
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.levels.paging import page_times
from capgame.levels.schema.value_types import read_slug
from capgame.playground.calibration import calibrate_slos
from capgame.playground.cleanup import describe_dropped
from capgame.playground.cluster_form import (
    apply_form,
    form_from_level,
    level_text_from_form,
    preserves_updates,
    supported_workloads,
)
from capgame.playground.comparison import list_candidates
from capgame.playground.drafts import DraftStore
from capgame.playground.export import add_offers, export_level_text, format_play_move, level_id_from_title
from capgame.playground.fault_list import add_fault, raw_faults, remove_fault, replace_fault
from capgame.playground.settings import StrategySetting, make_setting
from capgame.playground.state import PlaygroundState, only_adds_future_events, resume_time_after_edit
from capgame.sim.moves.parser import parse_immediate_move
from capgame.sim.stepped import run_stepped
from capgame.sim.workloads import WORKLOADS
from capgame.strategies import STRATEGIES
from capgame.tui.playground.fault_form import FaultForm, answers_for_fault
from capgame.tui.playground.fault_script import remove_fault as remove_fault_in_editor
from capgame.tui.playground.form import FormState
from capgame.tui.playground.saving import LevelSaver, SaveForm
from capgame.tui.playground.setup_form import SetupForm
from capgame.tui.terminal.capabilities import Platform
from capgame.tui.widgets.fields import match_choice
from capgame.values.units import SECOND_US
from tests.support.quotes import QuotableText, quote, refusal

CUT = {"at": "3s", "for": "2s", "cut": "leader | *"}


def new_cluster_form(**fields: str) -> SetupForm:
    text = level_text_from_form(fields)
    return SetupForm(text, form_from_level(load_text(text)), title="", does="")


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", STRATEGIES)
def test_default_playground_of_each_strategy_earns_three_stars_without_faults(strategy: str) -> None:
    knobs = {knob.name: knob.parse(knob.default) for knob in STRATEGIES[strategy].knobs.values()}
    model = WORKLOADS[supported_workloads(strategy)[0]].checked_as(STRATEGIES[strategy].model(knobs) or "eventual")
    run = Session(PlaygroundState(level_text_from_form({"strategy": strategy, "model": model, "length": "8s"})).config)
    assert run.level.offers[0].strategy == strategy
    assert run.level.workload.kind == supported_workloads(strategy)[0]
    run_stepped(run.advance(run.duration))
    run_stepped(run.settle())
    assert build_result(run).stars == 3


def test_the_form_refuses_a_quorum_above_n() -> None:
    form = new_cluster_form(strategy="quorum")
    assert form.validate({"strategy": "quorum", "n": "3", "r": "3"}) == ""
    assert form.validate({"strategy": "quorum", "n": "3", "r": "4"}).startswith("r: 4 ")


def test_adding_a_fault_keeps_the_digest_before_it() -> None:
    text = level_text_from_form({"length": "10s"})
    runs = [Session(PlaygroundState(each).config) for each in (text, add_fault(text, CUT))]
    for run in runs:
        run_stepped(run.advance(3 * SECOND_US - 1))
    assert runs[0].timeline.trace.digest == runs[1].timeline.trace.digest
    for run in runs:
        run_stepped(run.advance(4 * SECOND_US))
    assert runs[0].timeline.trace.digest != runs[1].timeline.trace.digest


def test_fault_added_mid_run_gives_the_same_result_as_one_from_the_start() -> None:
    text = level_text_from_form({"length": "10s"})
    whole, later = Session(PlaygroundState(add_fault(text, CUT)).config), Session(PlaygroundState(text).config)
    run_stepped(later.advance(2 * SECOND_US))
    assert only_adds_future_events(later.config, whole.config, later.now)
    later.extend(whole.config)
    for run in (whole, later):
        run_stepped(run.advance(run.duration))
        run_stepped(run.settle())
    assert build_result(whole) == build_result(later)


def test_editing_a_finished_run_resumes_just_before_the_change() -> None:
    """Unless that would undo a move."""
    text = level_text_from_form({"length": "30s"})
    over = PlaygroundState(text, (), 30 * SECOND_US)
    assert resume_time_after_edit(over, add_fault(text, {**CUT, "at": "12s"})) == 11 * SECOND_US
    assert resume_time_after_edit(over, text.replace("KIWI", "OWL")) == 0
    assert (
        resume_time_after_edit(over._replace(at=5 * SECOND_US), add_fault(text, {**CUT, "at": "12s"})) == 5 * SECOND_US
    )
    moved = over._replace(moves=((20 * SECOND_US, parse_immediate_move("route us n3")),))
    assert resume_time_after_edit(moved, add_fault(text, {**CUT, "at": "12s"})) == 30 * SECOND_US


def test_changing_strategy_keeps_the_rest_of_the_file() -> None:
    """Comments, faults and cluster settings that the form lacks stay as written."""
    text = "# mine\n" + add_fault(level_text_from_form({}), CUT).replace("clients: 20/s}", "clients: 7/s}", 1)
    form = form_from_level(load_text(text))
    other = apply_form(text, form, {**form, "strategy": "quorum"})
    assert apply_form(text, form, form) == text
    assert load_text(other).offers[0].strategy == "quorum"
    assert set(text.split("\n")) - set(other.split("\n")) == {"  raft: {leader: n1}"}


@pytest.mark.parametrize("strategy", STRATEGIES)
def test_a_new_playground_is_judged_by_its_workloads_model(strategy: str) -> None:
    level = load_text(level_text_from_form({"strategy": strategy}))
    assert level.score.model == WORKLOADS[level.workload.kind].models[0]


@pytest.mark.parametrize("model", ["linearizable", "eventual"])
def test_the_model_survives_another_strategy_but_not_another_workload(model: str) -> None:
    text = level_text_from_form({"model": model})
    form = form_from_level(load_text(text))
    assert load_text(apply_form(text, form, {"strategy": "crdt"})).score.model == model
    assert load_text(apply_form(text, form, {"workload": "cart"})).score.model == "invariant"
    assert load_text(apply_form(text, form, {"model": "causal"})).score.model == "causal"


def test_form_remembers_knobs_per_strategy_and_limits_them_to_the_cluster_size() -> None:
    state = FormState(new_cluster_form(machines="3+2"), {"strategy": "raft", "machines": "3+2"})
    for name, text in (("strategy", "quorum"), ("r", "1"), ("strategy", "crdt"), ("strategy", "quorum")):
        state.set(name, text)
    assert state.answers["r"] == "1"
    assert next(row.choices for row in state.rows if row.name == "n") == ("1", "2", "3", "4", "5")


def test_workloads_that_a_strategy_loses_updates_on_come_last_with_a_warning() -> None:
    """Majority suits registers and config, but loses concurrent updates of a counter."""
    assert [kind for kind in supported_workloads("majority") if preserves_updates("majority", kind)] == [
        "register",
        "config",
    ]
    assert supported_workloads("majority")[:2] == ("register", "config")
    form = new_cluster_form()
    rows = [row for kind in ("register", "counter") for row in form.rows({"strategy": "majority", "workload": kind})]
    helps = [row.help for row in rows if row.name == "workload"]
    assert [quote("sandbox.not-for") in QuotableText(text) for text in helps] == [False, True]


@pytest.mark.slow
def test_changing_the_cluster_keeps_region_names() -> None:
    """It also keeps what the form has no field for, such as monitors."""
    text = find_level("43-seconds").source
    form = form_from_level(load_text(text))
    slower = apply_form(text, form, {**form, "apart": "300ms"})
    assert set(text.split("\n")) - set(slower.split("\n")) == {"  rtt: {inside: 2ms, east~west: 60ms}"}
    busier = load_text(apply_form(text, form, {**form, "customers": "33/s"}))
    assert [region.name for region in busier.cluster.regions] == ["east", "west"]


@pytest.mark.slow
def test_play_is_dropped_only_when_the_fault_that_it_answers_is_removed() -> None:
    text = find_level("first-cut").source
    assert describe_dropped(text, add_fault(text, {"at": "40s", "crash": "n2"})) == ""
    less = remove_fault(text, 0)
    assert [play.name for play in load_text(less).plays] == ["idle", "the lie"]
    assert describe_dropped(text, less).endswith(": reference, best known, best pb-async")


def test_faults_can_be_replaced_and_removed_by_index() -> None:
    text = add_fault(add_fault(level_text_from_form({}), CUT), {"at": "9s", "crash": "n1"})
    text = replace_fault(text, 0, {**CUT, "at": "5s"})
    assert [fault["at"] for fault in raw_faults(text)] == ["5s", "9s"]
    assert load_text(remove_fault(remove_fault(text, 0), 0)).faults == ()


@pytest.mark.parametrize("name", ["first-cut", "43-seconds"])
@pytest.mark.slow
def test_removing_a_fault_of_a_shipped_level_keeps_the_times_of_the_others(name: str) -> None:
    """Plays, rules and other faults may be timed relative to it."""
    level = PlaygroundState(find_level(name).source).config.level
    text, since = remove_fault_in_editor(level.source, level, 0)
    left = PlaygroundState(text).config.level.faults
    assert since == level.faults[0].at
    assert [(fault.word, fault.at) for fault in left] == [(fault.word, fault.at) for fault in level.faults[1:]]


def test_editing_a_fault_keeps_keys_that_its_form_lacks() -> None:
    stage = PlaygroundState(add_fault(level_text_from_form({}), {**CUT, "page": "5s"}))
    form = FaultForm(stage.text, stage.config.topology, "1s", leader_role="leader", index=0)
    (before,), text = (
        raw_faults(stage.text),
        form.updated_text(FormState(form, {**answers_for_fault(CUT), "at": "4s"}).answers),
    )
    assert raw_faults(text) == [{**before, "at": "4s"}]


def test_exported_level_has_the_moves_as_a_play() -> None:
    """They are timed from the page that they answer, and added to the allowed moves."""
    stage = PlaygroundState(
        add_fault(level_text_from_form({}), CUT), ((8 * SECOND_US, parse_immediate_move("route us n3")),), 9 * SECOND_US
    )
    level = load_text(export_level_text(stage, "my-cut", "My cut", "A story.", ""), "my-cut.yaml")
    assert (level.id, level.title, level.story) == ("my-cut", "My cut", "A story.")
    assert level.moves.allow == ("route",)
    assert level.plays[0].moves == ("page 1 + 3s route us n3",)


def test_exported_level_always_allows_a_move() -> None:
    """Even if none was made; a level's own allowed moves stay."""
    text = export_level_text(PlaygroundState(add_fault(level_text_from_form({}), CUT)), "my-cut", "My cut", "", "")
    assert load_text(text).moves.allow == ("route",)
    shipped = PlaygroundState(find_level("two-rooms").source)
    assert load_text(export_level_text(shipped, "mine", "Mine", "", "")).moves == shipped.level.moves


@pytest.mark.slow
def test_exported_shipped_level_keeps_its_plays_and_allows_the_new_moves() -> None:
    """The products keep their promises."""
    stage = PlaygroundState(
        find_level("the-long-night").source, ((20 * SECOND_US, parse_immediate_move("freeze n1")),), 30 * SECOND_US
    )
    text = export_level_text(stage, "mine", "Mine", "", "")
    level = load_text(text, "mine.yaml")
    assert "freeze" in level.moves.allow
    assert {play.name for play in stage.level.plays} - {"idle"} <= {play.name for play in level.plays}
    assert calibrate_slos(text, "mine.yaml")[0] == text


def test_drafts_persist_newest_first_and_a_broken_file_gives_none(tmp_path: Path) -> None:
    first, second = DraftStore(tmp_path), None
    stage = PlaygroundState(
        level_text_from_form({}), ((SECOND_US, parse_immediate_move("route us n3")),), 2 * SECOND_US
    )
    first.save(stage)
    second = DraftStore(tmp_path)
    second.save(PlaygroundState(level_text_from_form({"strategy": "quorum"})))
    assert [number for number, _ in list(DraftStore(tmp_path))] == [second.number, first.number]
    assert list(DraftStore(tmp_path))[1][1] == stage
    next(tmp_path.glob("*.json")).write_text("{", encoding="utf-8")
    assert list(DraftStore(tmp_path)) == []


def test_draft_from_another_release_is_kept_but_not_offered(tmp_path: Path) -> None:
    """Two games that started together get different draft numbers."""
    newer, one, other = DraftStore(tmp_path), DraftStore(tmp_path), DraftStore(tmp_path)
    newer.save(PlaygroundState(level_text_from_form({}).replace("capgame: 1", "capgame: 2")))
    for drafts in (one, other):
        drafts.save(PlaygroundState(level_text_from_form({})))
    assert [number for number, _ in list(one)] == [3, 2]
    assert "capgame: 2" in next(tmp_path.glob("*.json")).read_text(encoding="utf-8")


NAME_TOO_LONG = "yyy" if sys.platform == "win32" else "too long"  # Windows only says that the folder is missing


@pytest.mark.parametrize(("title", "folder", "wrong"), [("x" * 121, ".", "120"), ("Mine", "y" * 300, NAME_TOO_LONG)])
def test_failed_save_writes_nothing_and_keeps_the_form_answers(
    title: str, folder: str, wrong: str, tmp_path: Path
) -> None:
    answers = {"title": title, "file": str(tmp_path / folder / "mine.yaml"), "story": "Once.", "teaches": ""}
    stage, saving, notices = (
        PlaygroundState(level_text_from_form({})),
        LevelSaver(lambda: None, DraftStore(tmp_path), Platform().worker),
        [],
    )
    text = asyncio.run(saving.save(stage, answers, lambda note, *, refused=False: notices.append((note, refused))))
    assert (text, saving.initial_answers(stage.level), list(tmp_path.iterdir())) == (stage.text, answers, [])
    assert wrong in notices[0][0]
    assert notices[0][1]
    assert read_slug(level_id_from_title(title))
    assert title != "Mine" or wrong in SaveForm(lambda _: False, "").validate(answers)


def test_externally_changed_level_file_is_not_overwritten(tmp_path: Path, monkeypatch: Any) -> None:
    """Also after a restart. An unchanged file is overwritten."""
    monkeypatch.chdir(tmp_path)
    stage, file, first = (
        PlaygroundState(level_text_from_form({}).replace("id: playground", "id: mine")),
        Path("mine.yaml"),
        DraftStore(tmp_path),
    )
    file.write_text(stage.text)
    first.save(stage)
    first.record_file(file, file.read_bytes())
    saving = LevelSaver(lambda: None, DraftStore(tmp_path, first.number), Platform().worker)
    form, values = saving.form(stage.level, web=False)
    assert (values["file"], form.validate(values)) == ("mine.yaml", "")
    file.write_text(stage.text + "# A remark.\n")
    assert quote("sandbox.exists") in QuotableText(form.validate(values))
    assert saving.form(stage.level, web=False)[1]["file"] == "mine-2.yaml"


def test_non_numeric_machine_count_is_rejected() -> None:
    with refusal("moves.for-example", example="3+2"):
        level_text_from_form({"machines": "many"})


def test_typing_letters_selects_a_choice_by_prefix() -> None:
    """A letter that doesn't continue the prefix starts a new one; a repeated letter cycles through the matches."""
    stage = PlaygroundState(level_text_from_form({}))
    sheet = FormState(FaultForm(stage.text, stage.config.topology, "1s", leader_role="leader"))
    assert [step[:2] for step in sheet.rows[1].choices[:4]] == ["le", "n1", "n2", "n3"]
    kinds = sheet.rows[0].choices
    typed, choice = "", "cut"
    for word in ("crash", "slow", "clock"):
        for letter in word:
            typed, choice = match_choice(kinds, choice, typed, letter)
        assert choice == word
    typed, first = match_choice(kinds, "slow", "", "c")
    _, second = match_choice(kinds, first, typed, "c")
    assert first != second
    assert first[0] == second[0] == "c"


def test_exported_move_comes_at_least_two_seconds_after_the_page() -> None:
    """The author caused the fault and could act before the page; a player can't."""
    level = find_level("first-cut")
    at = page_times(level)[0]
    for moved, after in ((at - SECOND_US, "2s"), (at, "2s"), (at + 7 * SECOND_US, "7s")):
        assert format_play_move(level, moved, parse_immediate_move("route eu n1")) == f"page 1 + {after} route eu n1"


def test_path_with_a_folder_is_rejected_where_folders_are_unsupported():
    answers = {"title": "Mine", "file": "levels/mine.yaml"}
    assert quote("site.no-folders", name="mine.yaml") in QuotableText(
        SaveForm(Path.exists, "", folders=False).validate(answers)
    )


def test_the_form_leaves_out_a_knob_that_needs_a_capacity():
    names = [row.name for row in new_cluster_form().rows({"strategy": "causal"})]
    assert "get-transactions" in names
    assert "transaction-cost" not in names


@pytest.mark.slow
def test_a_saved_level_can_offer_the_compared_strategies() -> None:
    text = add_fault(level_text_from_form({}), CUT)
    compared = [candidate.setting for candidate in list_candidates(PlaygroundState(text))]
    compared.append(StrategySetting("quorum", (("r", "1"),)))
    level = load_text(add_offers(text, compared))
    assert [make_setting(level, offer.strategy, dict(offer.presets)) for offer in level.offers] == compared

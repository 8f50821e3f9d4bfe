"""The notes that the lint gives without playing a level: on its words, its prices and its reference's placement."""

import re

import pytest

from capgame.authoring.lint.report import schema_only_report
from capgame.authoring.lint.score_notes import score_notes
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from tests.support.level_files import case
from tests.support.own_units import small_level


def notes(key, **parts):
    report = schema_only_report(load_text(small_level(**parts), "level.yaml"))
    assert report.clean
    return [f"{note.tried}: {note.happened} {note.advice}" for note in report.findings if note.tried.startswith(key)]


@pytest.mark.parametrize(
    ("unit", "one", "many"),
    [
        ("A room", "an A room", "A rooms"),
        ("The room", "a The room", "The rooms"),
        ("ROOMS", "a ROOMS", "ROOMSs"),
        ("quiz", "a quiz", "quizzes"),
        ("room for two", "a room for two", "rooms for two"),
        ("номер", "номер", "номер"),
        ("sheep", "a sheep", "sheeps"),
        ("scarf", "a scarf", "scarfs"),
        ("menus", "a menus", "menuses"),
    ],
)
def test_doubtful_unit_gets_a_note_with_its_forms(unit, one, many):
    (note,) = notes("unit", unit=unit)
    assert f"“{one}” and “3 {many}”" in note
    assert "`many`" in note


@pytest.mark.parametrize(
    "unit",
    ["room", "dose", "vote", "entry", "day pass", "box of eggs", "photo", "video", "客房", "{one: ox, many: oxen}"],
)
def test_regular_or_spelled_out_unit_gets_no_note(unit):
    assert notes("unit", unit=unit) == []


@pytest.mark.parametrize(
    ("person", "is_noted"),
    [
        ("patients", True),
        ("the guests", True),
        ("a patient", False),
        ("the boss", False),
        ("the nurse on nights", False),
        ("Agnes", False),
    ],
)
def test_a_person_in_the_plural_gets_a_note(person, is_noted):
    text = f"{small_level(workload='counter, add: 100%')}debrief: {{nouns: {{people: {{add: {person}}}}}}}\n"
    report = schema_only_report(load_text(text))
    assert report.clean
    assert ("debrief.nouns.people.add" in [note.tried for note in report.findings]) == is_noted


@pytest.mark.parametrize(
    ("parts", "reason"),
    [
        ({"prices": "stale-read: 2"}, "none of this level's operations can cause stale-read"),
        ({"prices": "resurrected-item: 2", "strategies": "[quorum]"}, "operations can cause resurrected-item"),
        ({"prices": "lost-seat: 2"}, "lost-seat can't happen with this level's strategies, faults and moves"),
    ],
)
def test_price_of_an_impossible_harm_gets_a_note(parts, reason):
    (note,) = notes("score.prices", **parts)
    assert reason in note
    assert "oversold" in note


@pytest.mark.parametrize(
    "parts",
    [
        {"prices": "oversold: 2"},
        {"prices": "stale-read: 2", "workload": "tickets, seats: 20, reserve: 90%, list: 10%"},
        {"prices": "stale-read: 2", "workload": "tickets, seats: 20, reserve: 90%, cancel: 10%"},
        {"prices": "lost-seat: 2", "fault": "crash: n3, disk: wipe"},
        {"prices": "lost-seat: 2", "strategies": "[primary-backup]", "allow": "promote"},
    ],
)
def test_price_of_a_possible_harm_gets_no_note(parts):
    assert notes("score.prices", **parts) == []


def test_price_that_the_loader_warns_of_is_noted_once():
    assert len(notes("score.prices", prices="overdraft: 2")) == 1


def test_lint_notes_lost_writes_that_the_score_would_miss():
    def noted(level):
        return [note.tried for note in score_notes(level)]

    with_crdt = case("lone-primary", "strategies:", "strategies:\n  crdt: {}")
    assert noted(with_crdt) == ["score.contracts"]
    assert noted(load_text(with_crdt.source.replace("reads: 50%", "keys: fresh"))) == []
    assert noted(case("lone-primary")) == []
    assert noted(find_level("two-rooms")) == []


@pytest.mark.parametrize(("other_plan", "is_noted"), [("{}", False), ("{place: 'town:3'}", True)])
def test_a_reference_gets_a_note_only_if_it_uses_one_region_under_every_cause(other_plan, is_noted):
    text = f"""
capgame: 1
id: town
cluster: {{regions: {{hills: {{nodes: n1 n2}}, town: {{nodes: n3, clients: 8/s}}}}}}
plan: {{place: on}}
strategies: [raft]
workload: {{kind: register, keys: 2}}
duration: 12s
causes: {{a: {{was: A.}}, b: {{was: B.}}}}
faults: [{{at: 2s, for: 8s, cut: hills | town, if: a}}, {{at: 2s, for: 3s, cut: hills | town, if: b}}]
score: {{uptime: 90%}}
plays: [{{name: reference, knobs-by-cause: {{a: {{place: 'town:3'}}, b: {other_plan}}}}}]
"""
    findings = schema_only_report(load_text(text)).findings
    assert any("every machine in town" in finding.happened for finding in findings) == is_noted


@pytest.mark.parametrize("workload", ["cart, carts: 2, add: 50%, view: 50%", "register", "counter, add: 100%"])
def test_the_nouns_that_a_level_with_a_unit_lacks_are_noted_with_valid_examples(workload):
    examples = [re.search(r"as in `(.*)`", note)[1] for note in notes("debrief.nouns", workload=workload)]
    assert len(examples) == 2
    named = load_text(f"{small_level(workload=workload)}debrief: {{nouns: {{{', '.join(examples)}}}}}\n")
    assert not [note for note in schema_only_report(named).findings if note.tried.startswith("debrief")]

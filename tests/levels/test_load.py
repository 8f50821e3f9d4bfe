"""Loading a level gives frozen integer data and a hash of everything that affects a run."""

from __future__ import annotations

import io
import sys
from dataclasses import fields, is_dataclass
from enum import StrEnum
from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.i18n import tr
from capgame.levels import catalogue
from capgame.levels.expectations import Expectation
from capgame.levels.level import Level
from capgame.levels.loader import load_file, load_text
from capgame.levels.sections.cluster import RateStep
from tests.support.quotes import is_not, quote, refusal

HARBOUR = (Path(__file__).parent / "harbour.yaml").read_text(encoding="utf-8")


@pytest.fixture
def first_cut() -> Level:
    return catalogue.find_level("first-cut")


def test_first_cut_loads_with_its_expected_values(first_cut: Level) -> None:
    cluster = first_cut.cluster
    assert (first_cut.id, first_cut.title, first_cut.act, first_cut.number) == ("first-cut", "The First Cut", 1, 1)
    assert [(region.name, region.nodes) for region in cluster.regions] == [("us", ("n1", "n2")), ("eu", ("n3",))]
    assert [region.clients for region in cluster.regions] == [(RateStep(0, 20_000),), (RateStep(0, 10_000),)]
    assert cluster.rtt_us == {("us", "us"): 2000, ("eu", "eu"): 2000, ("us", "eu"): 80_000, ("eu", "us"): 80_000}
    assert cluster.client_rtt_us["eu", "us"] == cluster.client_rtt_us["us", "eu"] == 110_000
    assert cluster.client_rtt_us["eu", "eu"] == 2000, "what is not said is as in rtt"
    assert [(offer.name, offer.strategy) for offer in first_cut.offers] == [
        ("raft", "raft"),
        ("pb-async", "primary-backup"),
    ]
    assert first_cut.offers[1].unlock == "first-win"
    assert first_cut.workload.shares == (("read", 700_000), ("write", 300_000))
    assert first_cut.deadline_us == {"read": 400_000, "write": 400_000}
    assert (first_cut.duration_us, first_cut.seed) == (46_000_000, "KIWI")
    (fault,) = first_cut.faults
    assert (fault.at, fault.for_us, fault.word, fault.target) == (12_000_000, 30_000_000, "cut", "n3 | n1 n2")
    assert (first_cut.moves.budget, first_cut.moves.allow) == (3, ("route",))
    assert (first_cut.score.uptime_ppm, first_cut.score.truth_ppm) == (910_000, 990_000)
    assert first_cut.lesson.without == ("route",)
    assert first_cut.debrief.aha
    assert first_cut.debrief.sources
    assert first_cut.shipped


def test_every_play_of_every_shipped_level_has_valid_claims() -> None:
    levels = catalogue.load_all_levels()
    assert "first-cut" in [level.id for level in levels]
    for level in levels:
        assert level.plays, level.id
        for play in level.plays:
            assert [Expectation.parse(text, None) for text in play.expect], f"{play.where}: claims nothing"


def test_level_contains_only_plain_data_and_no_floats() -> None:
    """It is sent to worker processes and stored in replays."""
    assert strange(load_text(HARBOUR)) == []


def strange(value: object, path: str = "level") -> list[str]:
    if is_dataclass(value):
        inner = [(field.name, getattr(value, field.name)) for field in fields(value)]
    elif type(value) is dict:
        inner = [(str(part), part) for pair in value.items() for part in pair]
    elif type(value) is tuple:
        inner = [(str(place), part) for place, part in enumerate(value)]
    elif isinstance(value, StrEnum):
        return []
    else:
        return [] if type(value) in (str, int, bool, type(None)) else [f"{path}: {type(value)}"]
    return [found for name, part in inner for found in strange(part, f"{path}.{name}")]


def test_defaults_are_filled_in() -> None:
    level = load_text(HARBOUR)
    assert level.score.truth_ppm == 990_000
    assert level.score.stars == (700, 850)
    assert level.score.model == "linearizable"
    assert level.cluster.jitter_ppm == 100_000
    assert level.moves.refill_us == 20_000_000
    assert level.cluster.regions[1].clients == (RateStep(0, 1000), RateStep(30_000_000, 5000))
    assert level.workload.keys is None


def test_level_without_a_moves_section_allows_no_moves() -> None:
    lines = [line for line in HARBOUR.splitlines() if not line.startswith(("moves:", "    moves:", "lesson:"))]
    assert load_text("\n".join(lines)).moves.allow == ()


def test_level_source_reloads_to_the_same_hash(first_cut: Level) -> None:
    again = load_text(first_cut.source)
    assert again.hash == first_cut.hash
    assert not again.shipped


@pytest.mark.parametrize(
    ("was", "now"),
    [
        ("title: Harbour", "title: Hafen\nstory: Nebel.\nhints: [Warte.]\ndebrief: {aha: Ach.}"),
        ("say: Look at eu.", "say: Sieh nach eu."),
        ("name: idle, expect: [outcome is lost,", "name: idle, seed: 7, expect: ["),
        ("reads: 70%, retry: 1", "retry: 1, reads: 70.0%"),
        ("seed: oil", "number: 3\nseed: oil"),
    ],
)
def test_prose_and_plays_do_not_change_the_hash(was: str, now: str) -> None:
    assert was in HARBOUR
    assert load_text(HARBOUR.replace(was, now)).hash == load_text(HARBOUR).hash


@pytest.mark.parametrize(
    ("was", "now"),
    [
        ("clients: 20/s", "clients: 21/s"),
        ("at: 12s", "at: 13s"),
        ("pre-vote: on", "pre-vote: off"),
        ("uptime: 93%", "uptime: 92%"),
        ("budget: 3", "budget: 4"),
        ("seed: oil", "seed: gas"),
    ],
)
def test_rule_changes_change_the_hash(was: str, now: str) -> None:
    assert load_text(HARBOUR.replace(was, now)).hash != load_text(HARBOUR).hash


def test_level_in_a_user_folder_is_found_and_listed(tmp_path: Path) -> None:
    (tmp_path / "deep").mkdir()
    (tmp_path / "deep" / "harbour.yaml").write_text(HARBOUR)
    (tmp_path / "harbour.playtest.yaml").write_text("- name: not a level\n")
    assert catalogue.find_level("harbour", (tmp_path,)).title == "Harbour"
    assert [level.id for level in catalogue.load_all_levels((tmp_path,)) if not level.shipped] == ["harbour"]


def test_a_file_that_is_not_named_for_its_level_is_refused(tmp_path: Path) -> None:
    (tmp_path / "port.yaml").write_text(HARBOUR)
    with refusal("id: " + is_not("harbour", "loader.file-name", name="port")):
        catalogue.find_level("port", (tmp_path,))


def test_unknown_level_id_gets_a_suggestion() -> None:
    with refusal(
        "level: " + is_not("first-cat", "records.a-level-id") + " — " + quote("errors.did-you-mean", names="first-cut…")
    ):
        catalogue.find_level("first-cat")


@pytest.mark.parametrize("name", ["missing.yaml", "\0.yaml", "."])
def test_a_path_that_cannot_be_read_is_bad_input(name: str, tmp_path: Path) -> None:
    with refusal("errors.is-not"):
        load_file(tmp_path / name)


def test_a_huge_file_is_refused_after_its_first_megabyte(tmp_path: Path) -> None:
    path = tmp_path / "huge.yaml"
    path.write_bytes(b"a: b\n" * 2_000_000)
    with pytest.raises(BadInput, match=quote("records.within-bytes", bytes_max=1000000).pattern):
        catalogue.find_level(str(path))


def test_level_can_be_read_from_stdin(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(HARBOUR.encode())))
    assert catalogue.find_level("-").id == "harbour"


@pytest.mark.parametrize(("deadline", "thing"), [("250", "deadline"), ("{read: 250, write: 400ms}", "deadline.read")])
def test_deadline_without_a_unit_gives_one_error_at_its_key(deadline: str, thing: str) -> None:
    """The advice offers both seconds and milliseconds."""
    with pytest.raises(BadInput) as refused:
        load_text(catalogue.find_level("first-cut").source.replace("deadline: 400ms", f"deadline: {deadline}"))
    (problem,) = refused.value.problems
    assert (problem.thing, problem.advice) == (thing, tr("moves.write-usage", usage="250s or 250ms"))

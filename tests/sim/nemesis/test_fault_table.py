"""One row declares a fault. The parser, schema, command, pager, timeline and fuzzer must all support every row."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from capgame.cli.app import run
from capgame.i18n import using_language
from capgame.levels.editing.reference import build_editor_schema
from capgame.levels.loader import load_text
from capgame.levels.paging import PAGE_DELAY_US, page_calls
from capgame.render.glyphs import ASCII_SUBSTITUTES
from capgame.render.timeline.faults import FAULT_GLYPHS
from capgame.sim.nemesis.descriptions import fault_label, fault_pager_text, fault_tag
from capgame.sim.nemesis.kinds import COMMON_KEYS, FAULTS, FaultOption, FaultSpec, FaultStyle, OptionKind
from capgame.sim.nemesis.parser import parse_fault
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.sim.nemesis.swarm import fault_keyword
from tests.support.fault_runs import swarm_kinds

HARBOUR = (Path(__file__).parents[2] / "levels" / "harbour.yaml").read_text(encoding="utf-8")
LEVEL = Topology({"us": ("n1", "n2"), "eu": ("n3", "n4")}, groups=("us", "eu"))
TEXTS = {
    OptionKind.DURATION: "30ms",
    OptionKind.OFFSET: "-2s",
    OptionKind.SHARE: "20%",
    OptionKind.DRIFT: "-5%",
    OptionKind.FACTOR: "20",
    OptionKind.RATE: "72/s",
}

every_word = pytest.mark.parametrize("row", FAULTS.values(), ids=FAULTS)


def written(option: FaultOption) -> str:
    return option.choices[-1] if option.kind is OptionKind.CHOICE else TEXTS[option.kind]


def keys(row: FaultSpec) -> dict[str, str]:
    """Return a fault mapping with the row's example and all its options."""
    return {"at": "30s", row.word: row.example, **{option.name: written(option) for option in row.options}}


@every_word
def test_fault_example_parses_with_every_option(row: FaultSpec) -> None:
    fault = parse_fault(keys(row), LEVEL)
    assert (fault.word, fault.target) == (row.word, row.example)
    assert [name for name, _ in fault.options] == [option.name for option in row.options]


@every_word
def test_level_loads_the_fault_and_pages_for_it(row: FaultSpec) -> None:
    cut = HARBOUR[HARBOUR.index("  - at: 12s") : HARBOUR.index("pages:\n")]
    spelled = ", ".join(f'{key}: "{value}"' for key, value in keys(row).items())
    level = load_text(HARBOUR.replace(cut, f"  - {{{spelled}}}\n").replace("nodes: n3,", "nodes: n3 n4,"))
    (fault,) = level.faults
    assert fault == parse_fault(keys(row), LEVEL)
    assert (30_000_000 + PAGE_DELAY_US, (fault_pager_text(fault),)) in [
        (page.at, page.says) for page in page_calls(level)
    ]
    assert row.example.split()[0] in fault_pager_text(fault)
    assert row.example.split()[0] in fault_label(fault)


@every_word
@pytest.mark.parametrize("language", ["en", "zh_CN"])
def test_timeline_labels_the_fault_without_script_syntax(row: FaultSpec, language: str) -> None:
    fault = parse_fault(keys(row), LEVEL)
    with using_language(language):
        labels = fault_label(fault) + fault_tag(fault)
    assert not set("|*<>[]~") & set(labels)
    assert language == "en" or not {row.word} & set(labels.split())


@pytest.mark.sampled
@every_word
def test_editor_schema_has_the_fault_and_its_options(row: FaultSpec) -> None:
    shapes = build_editor_schema()["properties"]["faults"]["items"]["oneOf"]
    (shape,) = [each for each in shapes if row.word in each["properties"]]
    common = [key for key in COMMON_KEYS if row.lasts or key != "for"]
    flap = ["flap"] if row.may_flap else []
    assert sorted(shape["properties"]) == sorted(
        [row.word, "if", "told", "told-start", "say-end", *common, *flap, *(option.name for option in row.options)]
    )
    assert shape["properties"][row.word]["description"] == row.help
    assert all(shape["properties"][option.name]["description"] == option.help for option in row.options)


def test_faults_command_lists_every_fault_with_its_options(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["faults", "--json"]) == 0
    output = {each["word"]: each for each in json.loads(capsys.readouterr().out)["faults"]}
    assert list(output) == list(FAULTS)
    for word, row in FAULTS.items():
        assert (output[word]["help"], output[word]["say"], output[word]["lasts"]) == (row.help, row.say, row.lasts)
        assert [option["name"] for option in output[word]["options"]] == [option.name for option in row.options]
        assert [option["takes"] for option in output[word]["options"]] == [option.kind.value for option in row.options]


@every_word
def test_faults_command_shows_the_help_of_one_fault(row: FaultSpec, capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["faults", row.word]) == 0
    output = " ".join(capsys.readouterr().out.split())  # the last column is wrapped
    assert row.help in output
    assert all(option.help in output for option in row.options)


@every_word
def test_fault_glyph_has_an_ascii_substitute(row: FaultSpec) -> None:
    mark = FAULT_GLYPHS[row.drawn_as]
    assert mark in ASCII_SUBSTITUTES


@every_word
def test_random_nemesis_can_generate_the_fault(row: FaultSpec) -> None:
    """Every numeric option needs a range."""
    assert (row.word in {fault_keyword(kind) for kind in swarm_kinds(defying=True)}) == row.random
    for option in row.options:
        assert (option.range is None) == (option.kind is OptionKind.CHOICE)
        if option.range is not None:
            low, high, step = option.range
            assert low < high
            assert step > 0


def test_fault_table_uses_exactly_the_defined_glyphs() -> None:
    assert {row.drawn_as for row in FAULTS.values()} == set(FAULT_GLYPHS) - {FaultStyle.WARNING}


def test_every_kind_has_its_own_key_in_the_playground_unless_a_menu_offers_it() -> None:
    from capgame.tui.playground.screen import PlaygroundScreen

    bound = [key for binding in PlaygroundScreen.BINDINGS for key in binding.key.split(",")]
    assert [word for word, row in FAULTS.items() if bound.count(row.key) != 1] == ["lose", "hold", "repeat", "time-out"]

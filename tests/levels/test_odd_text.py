"""Escapes, keys, numbers and file names that are unusual, but that a tool or a typing error may well produce."""

import json
from pathlib import Path
from xml.etree import ElementTree

import pytest

from capgame.errors import BadInput
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.levels.template import level_id_for_path
from capgame.levels.yaml.layout import read_layout
from capgame.levels.yaml.reader import read_yaml
from tests.support.command import capgame

LEVEL = """\
capgame: 1
id: small
cluster:
  regions:
    hall: {nodes: [n1, n2, n3], clients: 5/s}
strategies: raft
workload: {kind: register}
duration: 8s
score: {uptime: 75%}
"""


def only_problem(text, name="level"):
    with pytest.raises(BadInput) as raised:
        load_text(text, name)
    (problem,) = raised.value.problems
    return problem


def test_both_readers_agree_with_json_on_escapes():
    data = {"🍕": ["Pizza 🍕🔥 night", {"𝄞": "é 夜"}], "backslash": r"\ud83c", "\ufeffmark": "\ufffe"}
    text = json.dumps(data)
    assert read_yaml(text.encode(), "level") == data
    assert read_layout(text).root.data == data


def test_escaped_and_written_emoji_give_the_same_level():
    more = 'title: "Pizza 🍕"\nfaults: [{at: 1s, crash: n1, say: "🍕"}]\n'
    escaped = load_text(LEVEL + more.replace("🍕", r"\ud83c\udf55"))
    written = load_text(LEVEL + more)
    assert (escaped.title, escaped.faults, escaped.hash) == ("Pizza 🍕", written.faults, written.hash)


@pytest.mark.parametrize(
    ("text", "half"), [(r"a \ud83c", r"\ud83c"), (r"\udf55\ud83c", r"\udf55"), (r"\ud83c\ud83c\udf55", r"\ud83c")]
)
def test_half_of_a_surrogate_pair_is_replaced_with_a_notice_at_its_line(text, half):
    document = read_yaml(f'{LEVEL}title: "{text}"\n'.encode(), "level")
    assert (document.notices[0].value, document.notices[0].where) == (half, "level:10:8")
    assert "\N{REPLACEMENT CHARACTER}" in document["title"]


def test_a_title_with_a_noncharacter_gives_a_well_formed_picture(tmp_path):
    (tmp_path / "small.yaml").write_text(f'{LEVEL}title: "a \\uffff b"\n', encoding="utf-8")
    capgame("run", str(tmp_path / "small.yaml"), "--save", str(tmp_path / "a.capreplay"))
    capgame("report", str(tmp_path / "a.capreplay"), "--out", str(tmp_path / "a.svg"))
    assert "a ? b" in "".join(ElementTree.parse(tmp_path / "a.svg").getroot().itertext())


@pytest.mark.parametrize(
    "more", ['"[key]": y', 'plays: [{name: idle, "[key]": y}]', 'debrief: {"[key]": {"[key]": y}}']
)
def test_key_that_looks_like_pydantics_marker_is_an_unknown_key(more):
    problem = only_problem(f"{LEVEL}{more}\n")
    assert (problem.thing, problem.value) == ("key", "[key]")


@pytest.mark.parametrize("regions", ["regions:\n    # hall:", "regions: {}\n    # hall:"])
def test_cluster_without_regions_is_refused(regions):
    assert only_problem(LEVEL.replace("regions:\n    hall:", regions)).thing == "cluster.regions"


def test_id_of_sixty_letters_is_valid_and_a_longer_one_is_told_the_limit():
    assert load_text(LEVEL.replace("small", "a" * 60)).id == "a" * 60
    name = "a" * 61
    problem = only_problem(LEVEL.replace("small", name), f"{name}.yaml")
    assert "60" in problem.expected
    assert name not in problem.advice
    with pytest.raises(BadInput, match="60"):
        level_id_for_path(Path(f"{name}.yaml"))


@pytest.mark.parametrize(
    ("more", "advice"),
    [
        ("plan: {place: {max: 99}}", tr("loader.at-most", most=9)),
        ("plan: {place: {max: {hall: 10}}}", tr("loader.at-most", most=9)),
        ("plan: {place: {max: many}}", tr("cli.in-digits")),
        ("act: 12345678901234567890", tr("loader.at-most", most=9)),
        ("act: 0", tr("loader.at-least", least=1)),
        ("act: -1", tr("loader.at-least", least=1)),
    ],
)
def test_number_out_of_range_is_told_the_limit(more, advice):
    assert only_problem(f"{LEVEL}{more}\n").advice == advice


@pytest.mark.parametrize(
    ("file", "typed", "advice"),
    [
        ("small.yml", "small.yml", tr("loader.rename-file", name="small.yaml")),
        ("small", "small", tr("loader.rename-file", name="small.yaml")),
        ("small.yaml", "small.yml", tr("errors.did-you-mean", names="small.yaml")),
    ],
)
def test_file_with_another_suffix_is_told_the_suffix(tmp_path, monkeypatch, file, typed, advice):
    monkeypatch.chdir(tmp_path)
    Path(file).write_text(LEVEL)
    with pytest.raises(BadInput) as raised:
        find_level(typed)
    (problem,) = raised.value.problems
    assert (problem.expected, problem.advice) == (tr("loader.a-path", suffix=".yaml"), advice)

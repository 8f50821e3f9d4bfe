"""Text that YAML reads otherwise than it looks."""

import io
from dataclasses import replace

import pytest

from capgame.authoring.lint.promises import THIRD_STAR_MIN
from capgame.checkers.history.read import read_history
from capgame.errors import BadInput, Notice
from capgame.i18n import tr
from capgame.levels.catalogue import load_catalogue
from capgame.levels.editing.draft_check import check_draft
from capgame.levels.loader import load_text
from capgame.levels.playtest import load_playtest
from capgame.levels.validation.swallowed_lines import find_swallowed_lines
from capgame.levels.yaml.reader import read_yaml
from tests.support.quotes import QuotableText, quote

LEVEL = """\
capgame: 1
id: hall
story: 注意：机房，只有一个。
cluster:
  regions:
    hall: {nodes: [n1, n2, n3], clients: 10/s}
strategies: [raft]
workload: {kind: register}
faults:
  - at: 5s #early
    for: 5s
    cut: n3 | n1 n2
    say: Dark.
score: {uptime: 75%}
"""


@pytest.mark.parametrize(
    ("plain", "typed", "line", "code"),
    [
        ("for: ", "for：", 11, "U+FF1A"),
        ("  regions", "\u3000regions", 5, "U+3000"),
        ("  - at", "\u3000- at", 10, "U+3000"),
        ("kind: ", "kind:\u3000", 8, "U+3000"),
        ("n2, n3], ", "n2, n3]，", 6, "U+FF0C"),
        ("|", "｜", 12, "U+FF5C"),
        ("75%", "75％", 14, "U+FF05"),
    ],
)
def test_a_full_width_character_is_named_with_its_line(plain, typed, line, code):
    with pytest.raises(BadInput) as caught:
        load_text(LEVEL.replace(plain, typed), "hall")
    (problem,) = caught.value.problems
    assert problem.where.startswith(f"hall:{line}:")
    assert code in problem.complaint


def test_full_width_prose_does_not_hide_another_mistake():
    with pytest.raises(BadInput, match="stori"):
        load_text(LEVEL.replace("story", "stori"), "hall")


@pytest.mark.parametrize(
    "prose", ["teaches: |\n  两种。\n\n  raft：拒绝。", "hints:\n- n3：被隔离。", "debrief:\n  aha: 一种, raft：拒绝。"]
)
def test_prose_that_looks_like_a_key_does_not_hide_a_mistake_elsewhere(prose):
    with pytest.raises(BadInput, match="deadlin"):
        load_text(f"{LEVEL}{prose}\ndeadlin: 1s\n", "hall")


@pytest.mark.parametrize("play", ["\u00a0 - {name: idle}", "  -\u00a0{name: idle}", "  - name:\u00a0idle"])
def test_a_no_break_space_in_a_playtest_is_named_with_its_line(play, tmp_path):
    path = tmp_path / "a.playtest.yaml"
    path.write_text(f"level: first-cut\nplays:\n{play}\n", "utf-8")
    with pytest.raises(BadInput, match=rf":3:\d+: {tr('loader.no-break-space')}"):
        load_playtest(path)


@pytest.mark.parametrize(
    ("say", "is_cut"),
    [
        ("Rack #2 is dark.", True),
        ("Ask in #ops.", True),
        ("#2 is dark.", True),
        ('"Rack #2"', False),
        ("Dark. # a remark", False),
    ],
)
def test_prose_that_a_comment_cuts_short_gets_a_notice(say, is_cut):
    warnings = load_text(LEVEL.replace("Dark.", say), "hall").warnings
    assert [(type(notice), notice.where.split(":")[1]) for notice in warnings] == [(Notice, "13")] * is_cut


def problems(text):
    with pytest.raises(BadInput) as raised:
        load_text(text, "hall.yaml")
    return raised.value.problems


@pytest.mark.parametrize(
    ("old", "new", "line"),
    [
        ("story: 注意：机房，只有一个。", "story: |\n  Dark.\n  duration: 20s", 5),
        ("story: 注意：机房，只有一个。", "story: >-\n  Dark.\n\n  hints:\n    - Wait.", 6),
        ("say: Dark.", "say: >\n      Dark.\n      page: 2s", 15),
        ("say: Dark.", "say: |\n      Dark.\n      - at: 9s\n        crash: n1", 15),
        ("say: Dark.", "say: |\n      Dark.\n      - {at: 9s, crash: n1}", 15),
        ("say: Dark.", "say: |\n      Dark.\n      seed: PEAR", 15),
        ("75%}", "75%}\nhints:\n  - Look.\n   - Wait.", 17),
        ("75%}", "75%}\nhints:\n  - >\n    Look.\n    - Wait.", 18),
        ("75%}", "75%}\ndebrief:\n  aha: |\n    So.\n    ask: Why?", 18),
    ],
)
def test_a_key_or_item_that_is_indented_into_prose_gets_a_note_at_its_line(old, new, line):
    text = LEVEL.replace(old, new)
    for saved in (text, text.replace("\n", "\r\n")):
        (notice,) = load_text(saved, "hall.yaml").warnings
        assert isinstance(notice, Notice)
        assert notice.where.startswith(f"hall.yaml:{line}:")
    assert [note.line for note in check_draft(text.encode(), "hall.yaml").notes] == [line]


@pytest.mark.parametrize("line", ["note: it is dark", "- a bullet", "faults: there are some", "for: 10s", "Seed: none"])
def test_prose_that_only_resembles_structure_gets_no_note(line):
    assert not load_text(LEVEL.replace("注意：机房，只有一个。", f"|\n  Dark.\n  {line}"), "hall.yaml").warnings


def test_a_required_key_that_is_indented_into_prose_is_shown_with_the_error():
    text = LEVEL.replace("score: {uptime: 75%}\n", "").replace("say: Dark.", "say: |\n      score: {uptime: 75%}")
    assert problems(text)[-1].where == "hall.yaml:14:7"


@pytest.mark.slow
def test_no_shipped_level_has_a_swallowed_line_or_a_cheap_third_star():
    for level in load_catalogue().levels:
        document = read_yaml(level.source.encode(), level.path)
        assert not list(find_swallowed_lines(document, level.source, level.path))
        assert level.score.stars[1] >= THIRD_STAR_MIN, level.id


@pytest.mark.parametrize("character", "\u200b\u2060\u00ad\u200e\ufeff")
@pytest.mark.parametrize(("after", "line"), [("75%", 14), ("hall: {", 6), ("register}\n", 9), ("for: 5s", 11)])
def test_an_invisible_character_is_named_with_its_line(character, after, line):
    (problem,) = problems(LEVEL.replace(after, after + character + "\n" * after.endswith("\n")))
    assert f"U+{ord(character):04X}" in str(problem)
    assert problem.where.startswith(f"hall.yaml:{line}:")


def test_an_invisible_character_in_prose_does_not_hide_another_error():
    (problem,) = problems(LEVEL.replace("Dark.", "Da\u200brk 👩\u200d🎨").replace("75%", "many"))
    assert problem.value == "many"


@pytest.mark.parametrize(
    ("empty", "written"),
    [
        ("hints:\n#  - later\n", "hints: []\n"),
        ("pages:\n", "pages: []\n"),
        ("plays:\n  - name: idle\n    moves:\n#      - 8s freeze n1\n    expect:\n", "plays:\n  - name: idle\n"),
        ("moves:\n  allow:\n  # - freeze\n", "moves: {allow: []}\n"),
        ("debrief:\n  # aha: later\n", "debrief: {}\n"),
    ],
)
def test_a_list_or_mapping_whose_items_are_all_commented_out_is_empty(empty, written):
    first, second = (replace(load_text(LEVEL + text), source="") for text in (empty, written))
    assert first == second


@pytest.mark.parametrize("key", ["title", "duration", "seed"])
def test_a_key_without_a_value_is_blamed_on_its_own_line(key):
    (problem,) = problems(LEVEL.replace("cluster:", f"{key}:\n\n# the machines\ncluster:"))
    assert problem.where == "hall.yaml:4:1"
    assert quote("loader.no-value") in QuotableText(problem.complaint)


@pytest.mark.parametrize(("before", "after"), [("```yaml\n", "```\n"), ("", "```\n"), ("Here:\n~~~\n", "~~~")])
def test_a_markdown_fence_is_named(before, after, tmp_path):
    playtest = tmp_path / "a.playtest.yaml"
    playtest.write_text(f"{before}level: first-cut\nplays: [{{name: idle}}]\n{after}")
    json_line = '{"process": 1, "type": "invoke", "f": "read", "value": null}\n'
    readers = (
        lambda: load_text(before + LEVEL + after),
        lambda: load_playtest(playtest),
        lambda: read_history(io.BytesIO(f"{before}{json_line}{after}".encode()), "a.jsonl"),
    )
    for read in readers:
        with pytest.raises(BadInput, match=tr("errors.fence")):
            read()


@pytest.mark.parametrize(
    ("line", "named"),
    [
        ("story: 'L'hiver est long.'", "apostrophe"),
        ("faults: [{say: 'The nodes' disks', at: 1s}]", "apostrophe"),
        ("faults:\n  – {at: 4s, crash: n1}", "en dash"),
    ],
)
def test_a_character_that_breaks_the_syntax_is_named(line, named):
    with pytest.raises(BadInput, match=named):
        load_text(f"capgame: 1\n{line}\nid: night\n")


def test_sound_quotes_and_a_dash_in_a_story_are_not_blamed_for_another_mistake():
    with pytest.raises(BadInput) as error:
        load_text("capgame: 1\nstory: |\n  – Hello.\nhints: ['it''s', 'b'] ]\n")
    assert not any(word in str(error.value) for word in ("apostrophe", "en dash"))

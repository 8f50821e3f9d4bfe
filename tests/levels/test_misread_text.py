"""Text that YAML reads otherwise than it looks."""

import pytest

from capgame.errors import BadInput, Notice
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.levels.playtest import load_playtest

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

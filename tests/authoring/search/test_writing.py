"""`capgame frontier --search --write`."""

import json
import re
import shutil
from pathlib import Path

import pytest

from capgame.authoring.lint.promises import Promises
from capgame.authoring.search.targets import Targets
from capgame.authoring.search.tuning import Tuner
from capgame.authoring.search.writing import require_editable, with_proposal
from capgame.errors import BadInput
from capgame.game.headless import RunChoices, run_level
from capgame.levels.loader import load_file, load_text
from capgame.levels.template import new_level_text
from capgame.levels.yaml.reader import read_yaml
from capgame.playground.export import export_level_text
from capgame.playground.state import PlaygroundState
from capgame.sim.moves.parser import parse_immediate_move
from tests.support.command import capgame
from tests.support.searches import LEVEL, SCENARIO

TARGETS = Targets(Promises(0.6, 0.9), (610, 730), (), RunChoices("crdt"))
FOUND = [{"name": "reference", "strategy": "crdt", "moves": ["page 1 + 0s freeze n3"]}]
SCORES = [
    "score: {availability: 60%, truth: 90%,}  # a\n",
    "score:  # a\n    uptime: 60%  # b\n    contracts:\n    - no-lost-writes  # c\n\n# d\n",
    "score:\n  stars:\n    - 700  # a\n    - 850  # b\n  uptime: '60%'\n",
]
PLAYS = [
    "",
    "hints:\n  - |\n    Freeze.\n...\n",
    "plays: []  # e",
    "plays: [{name: mine, strategy: raft}  # e, f\n  ]\n",
    "plays:\n# e\n- name: mine  # f\n  strategy: raft\n# g\ntitle: Seats\n",
]


@pytest.mark.sampled
@pytest.mark.parametrize("score", SCORES)
@pytest.mark.parametrize("plays", PLAYS)
def test_comments_order_and_own_plays_stay_and_found_plays_are_replaced(score, plays):
    before = SCENARIO + score + plays
    after = with_proposal(load_text(before), TARGETS, FOUND)
    remaining = iter(after)
    assert all(character in remaining for character in re.sub("700|850", "", before))
    level = load_text(after)
    assert (level.score.uptime_ppm, level.score.truth_ppm, level.score.stars) == (600_000, 900_000, (610, 730))
    assert [play.name for play in level.plays] == ["mine"] * ("mine" in plays) + ["reference"]
    assert with_proposal(level, TARGETS, [{**FOUND[0], "strategy": "raft"}]) == after.replace("y: crdt", "y: raft")


def test_a_level_in_flow_style_is_written_and_an_alias_is_refused():
    level = load_text(json.dumps(read_yaml(LEVEL.encode(), "")))
    assert len(load_text(with_proposal(level, TARGETS, FOUND)).plays) == 1
    with pytest.raises(BadInput, match="--write"):
        require_editable(load_text(SCENARIO + "x-score: &score {uptime: 60%}\nscore: *score\n"))


def test_a_found_play_takes_neither_the_name_nor_the_script_of_the_authors():
    level = load_text(LEVEL + "plays: [{name: best crdt, strategy: crdt}]\n")
    found = [{"name": "idle crdt", "strategy": "crdt"}, {**FOUND[0], "name": "best crdt"}]
    plays = load_text(with_proposal(level, TARGETS, found)).plays
    assert [(play.name, len(play.moves)) for play in plays] == [("best crdt", 0), ("best crdt 2", 1)]


def test_a_lesson_about_the_choice_gets_its_best_play_even_if_that_repeats_the_authors():
    level = load_text(SCENARIO + SCORES[0] + "lesson: {choice: on}\nplays: [{name: idle, strategy: raft}]\n")
    plays = load_text(with_proposal(level, TARGETS, [{"name": "best raft", "strategy": "raft"}])).plays
    assert [play.name for play in plays] == ["idle", "best raft"]


@pytest.fixture
def path(tmp_path):
    return tmp_path / "seats.yaml"


def write(path, text, encoding="utf-8", runs=12):
    path.write_bytes(text.encode(encoding))
    return capgame("frontier", str(path), "--search", "--write", f"--runs={runs}", "--seeds=2", "--jobs=1")


@pytest.mark.soak
@pytest.mark.parametrize(
    ("name", "promises", "runs"),
    [("lost-increments", (0.85, 0.97), 12), pytest.param("lonely-primary", (0.8, 0.95), 240, marks=pytest.mark.soak)],
)
def test_one_write_gives_a_clean_level_with_the_authors_promises(tmp_path, name, promises, runs):
    path = tmp_path / f"{name}.yaml"
    done = write(path, (Path(__file__).parent / "levels" / path.name).read_text().replace("\n", "\r\n"), "utf-16", runs)
    assert done.returncode == 0, done.stdout
    assert Promises.of_level(load_file(path)) == Promises(*promises)
    assert not re.search("[^\r]\n", path.read_bytes().decode("utf-16"))
    assert capgame("lint", str(path), "--jobs=1").returncode == 0


@pytest.mark.soak
def test_a_promise_that_no_play_meets_is_named_and_nothing_is_written(path):
    text = LEVEL.replace(", crdt: {}", "").replace("uptime: 60%", "uptime: 99%")
    done = write(path, text)
    assert (done.returncode, path.read_text()) == (1, text)
    assert re.findall(r"`(\w+):\s(\d+)%`", done.stdout.split("\n\n")[0]) == [("uptime", "99")]


@pytest.mark.slow
@pytest.mark.parametrize("edit", ["", "# edited meanwhile\n"])
def test_the_best_play_is_kept_after_an_interruption(path, monkeypatch, edit):
    def interrupt(*_):
        path.write_bytes((LEVEL + edit).encode())
        raise KeyboardInterrupt

    monkeypatch.setattr(Tuner, "confirm", interrupt)
    done = write(path, LEVEL)
    assert done.returncode == 130
    assert path.read_text().startswith(LEVEL + edit)
    level = load_text(Path(f"{path}.found" if edit else path).read_text())
    (play,) = level.plays
    score = run_level(level, strategy=play.strategy, moves=play.moves).result.score
    assert score == max(map(int, re.findall(r"Best so far: (\d+)", done.stderr)))


@pytest.mark.parametrize("words", [("--write",), ("--search", "--write")])
def test_writing_needs_a_search_and_a_file_of_ones_own(words):
    done = capgame("frontier", "first-cut", *words)
    assert (done.returncode, done.stderr[:7]) == (2, "--write")


def test_only_a_play_whose_whole_comment_is_the_mark_is_replaced():
    kept = "story: |\n  - {name: a}  # found by --search\nplays:\n  - {name: b}  # keep  # found by --search\n"
    text = with_proposal(load_text(LEVEL + kept + '  - {name: "reference"}  # found by --search\n'), TARGETS, FOUND)
    assert kept in text
    assert [play.name for play in load_text(text).plays] == ["b", "reference"]


@pytest.mark.soak
@pytest.mark.parametrize("mark", ["", "  # found by --search"])
def test_a_reference_that_no_longer_works_is_replaced_only_if_it_was_found(path, mark):
    text = (
        LEVEL.replace("90%", "50%") + f"plays:\n  - {{name: reference, strategy: raft, moves: [0s freeze n1]}}{mark}\n"
    )
    done = write(path, text)
    assert ("[0s freeze n1]" in path.read_text(), "Your `reference` loses" in " ".join(done.stdout.split())) == (
        not mark,
        not mark,
    )


@pytest.mark.soak
def test_the_authors_best_plays_compete_and_no_beaten_play_is_added(path):
    text = new_level_text("seats").replace("]}\n", "]}  # mine\n")
    done = write(path, text, runs=30)
    assert "Winnable with raft, pb-async and quorum," in " ".join(done.stdout.split())
    added = load_file(path).plays[len(load_text(text).plays) :]
    assert [play.moves for play in added if play.moves] == [("page 1 + 0s route south n1",)]


MARKED = {
    "one line": "  - {name: reference, strategy: raft, moves: [1s freeze n1]}  # found by --search\n",
    "prettier": "  - {\n      name: reference,\n      strategy: raft,\n"
    "      moves: [1s freeze n1],\n    } # found by --search\n",
    "block": "  - name: reference #found by --search\n    strategy: raft\n    moves:\n      - 1s freeze n1\n",
    "sorted": "  - moves: ['1s freeze n1']\n    name: reference\n    strategy: raft  # found by --search\n",
}


@pytest.mark.parametrize("style", MARKED)
def test_a_found_play_is_replaced_where_it_stands_and_in_its_style(style):
    plays = f"plays:\n  # the answer\n{MARKED[style]}  # mine\n  - {{name: late}}\n"
    text = with_proposal(load_text(LEVEL + plays), TARGETS, FOUND)
    assert text.endswith(plays.replace("raft", "crdt").replace("1s freeze n1", "page 1 + 0s freeze n3"))


def test_a_play_keeps_its_mark_when_the_marked_line_goes():
    level = load_text(LEVEL + "plays:\n- name: reference\n  moves: [1s freeze n1]  # found by --search\n")
    text = with_proposal(level, TARGETS, [{"name": "reference", "strategy": "crdt"}])
    assert text.endswith("- name: reference\n  strategy: crdt  # found by --search\n")


def test_a_comment_follows_a_numbered_play_whose_number_changes():
    def line(number, node):
        return f"- {{name: frontier {number}, strategy: crdt, moves: [1s freeze {node}]}}  # found by --search\n"

    found = [{"name": f"frontier {n}", "strategy": "crdt", "moves": [f"1s freeze n{n + 1}"]} for n in (1, 2)]
    text = with_proposal(load_text(f"{LEVEL}plays:\n{line(1, 'n1')}# why n2\n{line(2, 'n2')}"), TARGETS, found)
    assert text.endswith(f"plays:\n# why n2\n{line(1, 'n2')}{line(2, 'n3')}")


@pytest.mark.soak
def test_a_beaten_play_stays_only_if_the_author_has_commented_on_it(path):
    play = "- {{name: frontier {0}, strategy: raft, moves: [{0}s freeze n1]}}  # found by --search\n".format
    write(path, LEVEL.replace("90%", "50%") + f"plays:\n{play(6)}# a common mistake\n{play(7)}")
    assert re.search(r"# a common mistake\n.*\[7s freeze n1\], expect", path.read_text())
    assert "[6s freeze n1]" not in path.read_text()


@pytest.mark.parametrize("score", ["score:\n  ? uptime\n  : 60%\n", "score: {uptime: 60%, prices: }\nplays:\n"])
def test_explicit_keys_and_empty_values_are_edited(score):
    level = load_text(with_proposal(load_text(SCENARIO + score), TARGETS, FOUND))
    assert (level.score.stars, len(level.plays)) == ((610, 730), 1)


def test_the_refusal_names_the_alias():
    with pytest.raises(BadInput, match=r"^--write: `plays` comes from the alias \*mine\. [^{]*$"):
        require_editable(load_text(LEVEL + "x-plays: &mine [{name: lazy}]\nplays: *mine\n"))


def test_the_authors_play_on_another_seed_does_not_stand_in_for_a_found_one():
    level = load_text(LEVEL + "plays: [{name: mine, strategy: crdt, seed: A1}]\n")
    plays = load_text(with_proposal(level, TARGETS, [{"name": "idle crdt", "strategy": "crdt"}])).plays
    assert [play.name for play in plays] == ["mine", "idle crdt"]


@pytest.mark.slow
@pytest.mark.parametrize("mark", ["", "  # found by --search"])
def test_the_lint_advises_a_new_search_only_for_a_found_play(path, mark):
    path.write_text(LEVEL + f"plays:\n- {{name: idle, strategy: raft, expect: [score is 1]}}{mark}\n")
    assert ("search again" in " ".join(capgame("lint", str(path), "--jobs=1").stdout.split())) == bool(mark)


@pytest.mark.soak
def test_every_hard_link_gets_the_result(path):
    path.touch()
    (other := path.with_name("other.yaml")).hardlink_to(path)
    write(path, LEVEL.replace("90%", "50%"))
    assert "# found by --search" in other.read_text()


@pytest.mark.soak
def test_a_failover_with_nothing_to_replay_is_written_although_it_loses_one_seed(tmp_path):
    path = Path(shutil.copy(Path(__file__).parent / "levels" / "inventory.yaml", tmp_path))
    # No replay restores the few writes from before the page, since later ones have replaced them.
    path.write_text(path.read_text().replace("lost-write: 8", "lost-write: 0.1"))
    done = capgame("frontier", str(path), "--search", "--write", "--runs=50", "--jobs=1")
    (reference,) = (play for play in load_file(path).plays if play.name == "reference")
    assert sorted(move.split()[-2:] for move in reference.moves) == [
        ["freeze", "db1"],
        ["promote", "db2"],
        ["thaw", "db1"],
    ]
    assert reference.moves[-1] == "page 1 + 28.5s thaw db1"  # the page rings 2 s into a cut of at most 30 s
    assert done.returncode == 1
    assert re.search("The reference wins on 4 of 5.*it passes with `uptime", " ".join(done.stdout.split()))


@pytest.mark.soak
@pytest.mark.parametrize("language", ["en", "zh"])
def test_the_failover_template_passes_the_lint_and_needs_its_repair(path, language):
    assert capgame("new", str(path), "--like", "failover", "--lang", language).returncode == 0
    assert capgame("lint", str(path), "--jobs=1").returncode == 0
    assert not run_level(load_file(path), strategy="async", moves=["page 1 + 0s promote db2"]).result.won


def test_a_comment_on_a_move_that_goes_stays_with_its_play():
    plays = "plays:\n- name: reference  # found by --search\n  moves:\n  - 1s freeze n1  # a\n  - 5s thaw n1  # b\n"
    assert "plays:\n# a\n# b\n- name: reference" in with_proposal(load_text(LEVEL + plays), TARGETS, FOUND)


def test_a_commented_play_stays_when_its_moves_become_the_reference():
    play = "# why\n- {name: frontier 2, strategy: crdt, moves: [page 1 + 0s freeze n3]}  # found by --search\n"
    level = load_text(f"{LEVEL}plays:\n{play}- {{name: reference}}  # found by --search\n")
    assert play in with_proposal(level, TARGETS, FOUND)


def test_plays_that_the_playground_saves_are_the_authors():
    text = f"{LEVEL}plays:\n- name: reference  # found by --search\n- {{name: mine}}  # too slow\n"
    state = PlaygroundState(text, ((5_000_000, parse_immediate_move("freeze n3")),))
    saved = export_level_text(state, "seats", "Seats", "", "")
    assert re.findall(".*#.*", saved) == ["- {name: mine}  # too slow"]


@pytest.mark.soak
@pytest.mark.parametrize("mark", ["", "  # found by --search"])
def test_a_play_that_names_a_renamed_node_stops_the_search_only_if_it_is_the_authors(path, mark):
    done = write(path, LEVEL.replace("90%", "50%") + f"plays:\n- {{name: reference, moves: [1s freeze old]}}{mark}\n")
    assert (done.returncode == 2, "freeze old" in path.read_text()) == (not mark, not mark)


def test_a_changed_promise_keeps_the_spelling_of_its_key():
    level = load_text(SCENARIO + "score: {availability: 70%, truth: 95%}\n")
    assert "availability: 60%, truth: 90%" in with_proposal(level, TARGETS, FOUND)

"""The search marks the targets that it writes and recomputes them. Unmarked or edited ones stay."""

import json
import re

import pytest

from capgame.authoring.lint.promises import Promises
from capgame.authoring.search.ownership import TargetOwners
from capgame.authoring.search.targets import Targets, propose_targets
from capgame.authoring.search.writing import with_proposal
from capgame.game.headless import RunChoices, run_level
from capgame.levels.editing.found_targets import with_targets_marked
from capgame.levels.loader import load_file, load_text
from capgame.levels.template import new_level_text
from capgame.levels.yaml.reader import read_yaml
from capgame.playground.calibration import calibrate_slos
from capgame.playground.cluster_form import level_text_from_form
from capgame.playground.export import export_level_text
from capgame.playground.state import PlaygroundState
from capgame.sim.moves.parser import parse_immediate_move
from tests.support.quotes import QuotableText, quote
from tests.support.searches import FILE, SCENARIO, confirmed, search, unwrapped

pytestmark = pytest.mark.usefixtures("in_empty_folder")

ELECTION = """
capgame: 1
id: mine
cluster:
  regions:
    arts: {nodes: n1, clients: 4/s}
    law: {nodes: n2, clients: 4/s}
    med: {nodes: n3, clients: 4/s}
strategies: {raft: {leader: n1}, crdt: {}, quorum: {r: 1, w: 1}}
workload: {kind: counter, keys: 1, add: 80%, read: 20%}
duration: 15s
faults: [{at: 2s, for: 10s, cut: med | arts law}]
score: {uptime: 90%}
lesson: {choice: on}
"""
ALL = ("uptime", "correctness", "stars")
TARGETS = Targets(Promises(0.6, 0.76), (610, 720), (), RunChoices("crdt"))
WRITTEN = with_proposal(load_text(SCENARIO + "score: {uptime: 60%}\n"), TARGETS, [])


def owners(text):
    return TargetOwners.of_level(load_text(text))


@pytest.mark.parametrize(
    ("old", "new", "found"),
    [
        ("", "", ("correctness", "stars")),
        ("76%", "80%", ("stars",)),
        ("[610, 720]", "[610, 730]", ("correctness",)),
        ("correctness: 76%", "truth: '76.0%'", ("correctness", "stars")),
        ("correctness: 76%, ", "", ("stars",)),
        ("# found by --search", "# earlier", ()),
        ("\n# found", "\nstory: |\n  # found", ()),
    ],
)
def test_a_target_is_the_searchs_only_while_its_mark_repeats_its_value(old, new, found):
    assert owners(WRITTEN.replace(old, new)).search == found


@pytest.mark.parametrize(
    "text",
    [
        SCENARIO + "# mine\nscore: {uptime: 99.5%, correctness: 9%, stars: [610, 720]}  # mine too\n",
        SCENARIO + "story: |+\n  a\n\nscore:\n  availability: 60%\n  truth: 9%\n  stars:\n  - 610\n  - 720\n",
        json.dumps(read_yaml(WRITTEN.encode(), "")),
    ],
    ids=["inline", "block", "json"],
)
def test_a_mark_changes_neither_the_hash_nor_the_story_and_replaces_the_last_one(text):
    marked = with_targets_marked(text, ALL)
    assert owners(marked).search == ALL
    before, after = load_text(text), load_text(marked)
    assert (after.hash, after.story) == (before.hash, before.story)
    assert with_targets_marked(marked, ALL) == marked
    assert with_targets_marked(marked, ()).split() == text.replace(' "score"', '\n"score"').split()


def test_the_templates_stars_stay_replaceable_after_an_edit_of_a_promise():
    template = new_level_text("mine")
    assert owners(template).template == ALL
    assert owners(template.replace("89%", "80%")) == TargetOwners(("uptime", "correctness"), ("stars",), ())
    assert owners(template.replace("850", "860")).author == ALL


def test_the_templates_promises_stay_replaceable_after_a_search_has_written_other_stars():
    targets = Targets(Promises(0.89, 0.99), (610, 720), (), RunChoices("raft"))
    text = with_proposal(load_text(new_level_text("mine")), targets, [])
    assert owners(text) == TargetOwners((), ("uptime", "correctness"), ("stars",))


@pytest.mark.parametrize("stars", ["[750, 980]", "[700, 850]"], ids=["new", "the template's"])
def test_edited_stars_stay_the_authors_through_later_searches(stars):
    targets = Targets(Promises(0.89, 0.99), (610, 720), (), RunChoices("raft"))
    edited = with_proposal(load_text(new_level_text("mine")), targets, []).replace("[610, 720]", stars)
    assert owners(edited).author == ALL
    assert owners(with_targets_marked(edited, ())).author == ALL


@pytest.mark.soak
def test_edited_stars_stay_even_if_the_reference_misses_them():
    search(ELECTION, "--write")
    output = search(re.sub(r"stars: \[.*?\]", "stars: [999, 1000]", FILE.read_text()), "--write").stdout
    assert load_file(FILE).score.stars == (999, 1000)
    assert "fit `stars:" in unwrapped(output)


def test_a_new_playgrounds_promises_are_not_saved_as_the_authors():
    text = export_level_text(PlaygroundState(level_text_from_form({})), "mine", "Mine", "", "")
    assert owners(text).author == ()


@pytest.mark.soak
def test_the_playground_marks_the_targets_that_it_chooses_but_not_a_promise_that_it_keeps():
    text = ELECTION.replace("90%", "99%, correctness: 98%").replace("med | arts law", "n3 | n1 n2")
    state = PlaygroundState(text, ((5_000_000, parse_immediate_move("route med n1")),))
    saved, _ = calibrate_slos(export_level_text(state, "mine", "Mine", "", ""), "mine.yaml")
    assert owners(saved) == TargetOwners(("correctness",), (), ("uptime", "stars"))


def test_a_promise_is_not_loosened_just_so_that_another_offer_wins():
    plays = [confirmed("raft", (0.97, 1)), confirmed("crdt", (1, 0.7))]
    targets = propose_targets(plays, Promises(0.9, 0.99), [], kept=["uptime"])
    assert (targets.promises.correctness, targets.winning_offers) == (0.99, ("raft",))


@pytest.mark.soak
def test_a_second_search_gives_the_targets_that_a_first_would_have_given():
    search(ELECTION, "--write")
    assert load_file(FILE).score.truth_ppm < 900_000
    search(FILE.read_text().replace("score: {", "score: {model: eventual, "), "--write")
    second = load_file(FILE)
    assert not run_level(second, strategy="quorum").result.won  # it loses votes
    text = FILE.read_text()
    search(text, "--write")
    assert FILE.read_text() == text
    search(ELECTION.replace("score: {", "score: {model: eventual, "), "--write")
    assert second.score == load_file(FILE).score


@pytest.mark.slow
def test_a_marked_uptime_rises_again_when_the_level_allows_it():
    text = ELECTION.replace("uptime: 90%", "uptime: 20%, correctness: 99%, model: eventual")
    search(with_targets_marked(text, ["uptime"]), "--write")
    assert load_file(FILE).score.uptime_ppm > 500_000
    assert owners(FILE.read_text()).search == ("uptime", "stars")


@pytest.mark.soak
def test_unmarked_targets_stay_and_are_recomputed_once_they_are_deleted_as_advised():
    targets = ", correctness: 95%, stars: [610, 720]"
    done = search(ELECTION.replace("90%", f"90%, model: eventual{targets}"), "--write")
    assert (done.returncode, targets in FILE.read_text()) == (0, True)
    kept = quote("search.kept-yours", targets="`correctness: 95%` and `stars: [610, 720]`")
    assert kept in QuotableText(done.stdout)
    fitted = re.search(r"fit `stars: (.*?)`", unwrapped(done.stdout))[1]
    search(FILE.read_text().replace(targets, ""), "--write")
    score = load_file(FILE).score
    assert (score.truth_ppm, str([*score.stars])) == (990_000, fitted)

"""Each piece of the search's advice helps when it is followed to the letter."""

import io
import re
import shlex

import pytest
from ruamel.yaml import YAML

from capgame.game.headless import run_level
from capgame.levels.loader import load_file, load_text
from tests.support.command import capgame
from tests.support.own_units import small_level
from tests.support.searches import CLUSTER, FILE, LIBRARY, REGISTER, TICKETS, search, unwrapped

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("in_empty_folder", "few_promises")]

FERRY = f"""{CLUSTER}
strategies: {{raft: {{leader: n1}}}}
workload: {{kind: register, keys: 3}}
faults: [{{at: 2s, for: 12s, cut: n3 | n1 n2}}]
score: {{availability: 80%}}
"""
LOST_ADDS = f"""{CLUSTER}
strategies: {{quorum: {{r: 1, w: 1}}}}
workload: {{kind: counter, keys: 1, add: 80%, read: 20%}}
faults: [{{at: 2s, for: 10s, cut: us | eu}}]
score: {{uptime: 90%, model: eventual, contracts: [no-lost-writes, no-split-brain]}}
"""


def follow(text, output, opening):
    """Return a level's text with the edit of the advice that starts with `opening`, made by another YAML library."""
    advice = re.search(rf"{opening}.*? set ((?:`[^`]+`(?:,| and)? ?)+)(?:under `(\w+)`)?", unwrapped(output))
    assert advice, output
    yaml = YAML()
    level = yaml.load(text)
    for key in re.findall("`([^`]+)`", advice[1]):
        (level[advice[2]] if advice[2] else level).update(yaml.load(key))
    edited = io.StringIO()
    yaml.dump(level, edited)
    return edited.getvalue()


def search_on_stdin(text):
    return capgame("frontier", "-", "--search", "--runs=20", "--seeds=1", "--jobs=1", given=text).stdout


@pytest.mark.soak
@pytest.mark.parametrize(
    "offers", ["[raft]", pytest.param("{mine: {is: raft, election-timeout: 2s}}", marks=pytest.mark.soak)]
)
def test_a_named_leader_and_the_advised_uptime_give_a_win(offers):
    text = LIBRARY.replace("[raft]", offers)
    output = search(text, "--write").stdout
    assert FILE.read_text() == text
    items = re.findall(r"- (\d+) failed requests", output)
    assert len(items) == 2
    assert int(items[0]) >= int(items[1])
    with_leader = follow(text, output, "To name a leader")
    promised = float(re.search(r"uptime is then ([\d.]+)%", unwrapped(output))[1])
    assert 100 * run_level(load_text(with_leader)).result.uptime.value == pytest.approx(promised, abs=0.01)
    assert promised > 100 * run_level(load_text(text)).result.uptime.value + 5
    assert search(follow(with_leader, output, "To let"), "--write").stdout.startswith("Winnable")
    assert run_level(load_file(FILE)).result.won


@pytest.mark.soak
@pytest.mark.parametrize("plan", ["{place: on}", pytest.param("{knobs: [leader]}", marks=pytest.mark.soak)])
def test_no_leader_is_advised_if_the_player_chooses_it(plan):
    done = search(f"{LIBRARY.replace('90%', '99%')}plan: {plan}\n", "--write", runs=1)
    assert "To name a leader" not in unwrapped(done.stdout + done.stderr)


@pytest.mark.soak
def test_the_advised_verb_wins_under_the_authors_promise():
    output = search(FERRY, "--write").stdout
    text = follow(FERRY, output, "To give the player a move")
    move = re.search(r"correctness: raft, (.*?)\. ", unwrapped(output))[1]
    assert run_level(load_text(text), moves=move.split(", ")).result.won
    assert search(text, "--write", runs=40).stdout.startswith("Winnable")
    assert load_file(FILE).score.uptime_ppm == 800_000


@pytest.mark.soak
def test_the_advised_promise_is_spelled_as_in_the_level():
    text = follow(FERRY, search(FERRY, "--write").stdout, "To let")
    assert search(text, "--write").stdout.startswith("Winnable")


@pytest.mark.soak
def test_only_the_broken_contract_is_advised_away():
    text = follow(LOST_ADDS, search(LOST_ADDS, "--write").stdout, "To let")
    assert load_text(text).score.contracts == ("no-split-brain",)
    assert search(text, "--write").stdout.startswith("Winnable")


@pytest.mark.soak
def test_the_advised_verb_removes_the_finding_on_three_stars_without_a_move():
    text = FERRY.replace("80%", "30%")
    first = search(text, "--write")
    assert (first.returncode, "stars: raft, left alone" in first.stdout) == (1, True)
    second = search(follow(FILE.read_text(), first.stdout, "To give the player a move"), "--write", runs=40)
    assert "left alone: won" not in second.stdout


@pytest.mark.soak
@pytest.mark.parametrize("moves", ["", "moves: {allow: [clock]}\n"], ids=["nothing to vary", "idle is as good"])
def test_the_advised_verb_gives_promises_that_separate_play_from_idling(moves):
    output = search_on_stdin(FERRY + moves)
    assert output.startswith("The search has no stars")
    assert search_on_stdin(follow(FERRY + moves, output, "To give the player a move")).startswith("Winnable")


@pytest.mark.soak
def test_the_advised_lesson_makes_a_level_about_the_choice_pass_the_lint():
    text = REGISTER.replace("95%", "95%, model: eventual").replace("moves: {allow: [reads]}\n", "")
    first = search(text, "--write")
    assert first.returncode == 1
    assert search(follow(FILE.read_text(), first.stdout, "To make the choice"), "--write").returncode == 0


BIKES = """
capgame: 1
id: mine
cluster: {regions: {north: {nodes: n1 n2, clients: 20/s}, south: {nodes: n3, clients: 20/s}}}
score: {uptime: 67%}
duration: 20s
workload: {kind: tickets, reserve: 100%, seats: 900}
faults: [{at: 4s, for: 10s, cut: north | south}]
strategies: [raft, crdt]
"""


@pytest.mark.soak
@pytest.mark.parametrize(
    ("seed", "needs_promise"), [pytest.param("OAKS", False, marks=pytest.mark.soak), ("KIWI", True)]
)
def test_the_choice_is_advised_although_the_weaker_strategy_wins_on_some_seeds(seed, needs_promise):
    FILE.write_text(f"{BIKES}seed: {seed}\n", encoding="utf-8")
    command = ("frontier", str(FILE), "--search", "--write", "--jobs=1")
    first = capgame(*command).stdout
    assert re.search(r"raft +[1-4] of 5", first)
    assert ("For the choice to matter" in unwrapped(first)) == needs_promise
    text = follow(FILE.read_text(), first, "To make the choice")
    if needs_promise:
        text = follow(text, first, "For the choice to matter")
    FILE.write_text(text, encoding="utf-8")
    assert capgame(*command).returncode == 0
    assert capgame("lint", str(FILE)).returncode == 0


@pytest.mark.soak
def test_the_choice_is_not_advised_if_every_strategy_wins_alike():
    text = BIKES.replace("67%", "30%").replace("[raft, crdt]", "{one: {is: crdt}, other: {is: crdt}}")
    output = unwrapped(search(text, "--write").stdout)
    assert "left alone" in output
    assert "To make the choice" not in output


SHIRTS = """
capgame: 1
id: mine
duration: 40s
cluster: {regions: {uk: {nodes: london leeds, clients: 20/s}, ireland: {nodes: dublin, clients: 20/s}}}
workload: {kind: tickets, seats: 200, reserve: 50%, cancel: 10%, list: 40%}
faults: [{at: 10s, for: 20s, cut: dublin | *}]
strategies: [raft, crdt]
score: {uptime: 70%}
"""


@pytest.mark.soak
def test_a_play_that_loses_one_seed_is_preferred_to_a_promise_that_allows_any_harm():
    FILE.write_text(SHIRTS, encoding="utf-8")
    output = capgame("frontier", str(FILE), "--search", "--write", "--jobs=1").stdout
    assert re.search(r"raft +4 of 5", output)
    assert not run_level(load_file(FILE), strategy="crdt").result.won


@pytest.mark.soak
def test_no_promise_is_made_weak_just_to_let_another_strategy_win():
    offers = "{raft: {leader: london}, crdt: {}, quorum: {}}"
    search(SHIRTS.replace("[raft, crdt]", offers) + "lesson: {choice: on}\n", "--write")
    result = run_level(load_file(FILE), strategy="quorum").result
    assert result.counts["oversold"] > 100
    assert not result.won


QUOTA = """
capgame: 1
id: mine
cluster: {regions: {science: {nodes: n1 n2, clients: 10/s}, arts: {nodes: n3, clients: 10/s}}}
strategies: [crdt, escrow]
workload: {kind: bank, accounts: 6, opening: 300, balance: 20%, withdraw: 80%}
duration: 40s
faults: [{at: 8s, for: 22s, cut: science | arts}]
score: {uptime: 90%, model: eventual}
lesson: {choice: on}
"""


@pytest.mark.soak
def test_a_winner_by_a_lowered_promise_comes_with_the_promises_for_the_other_strategy():
    output = search(QUOTA, "--write").stdout
    assert run_level(load_file(FILE), strategy="crdt").result.won
    search(follow(FILE.read_text(), output, "If escrow is meant"), "--write")
    level = load_file(FILE)
    assert [run_level(level, strategy=name).result.won for name in ("crdt", "escrow")] == [False, True]


BIRDS = f"""{CLUSTER}
strategies: {{raft: {{leader: n1}}, crdt: {{}}}}
workload: {{kind: counter, keys: 2, read: 70%, add: 30%}}
faults: [{{at: 2s, for: 10s, cut: us | eu, page: 1s}}]
moves: {{allow: [route]}}
score: {{uptime: 75%, correctness: 99%}}
"""


@pytest.mark.soak
@pytest.mark.parametrize(("uptime", "verdict"), [("75%", "No play that was found"), ("50%", "Winnable with raft")])
def test_a_strategy_that_loses_to_the_default_model_comes_with_the_model_under_which_it_wins(uptime, verdict):
    output = search(BIRDS.replace("75%", uptime), "--write", runs=20).stdout
    assert verdict in output
    assert not run_level(load_file(FILE), strategy="crdt").result.won
    search(follow(FILE.read_text(), output, "If crdt is meant"), "--write", runs=20)
    assert [play.strategy for play in load_file(FILE).plays if play.name == "reference"] == ["crdt"]


@pytest.mark.soak
def test_stale_reads_that_hide_another_harm_come_with_the_model_that_leaves_only_that():
    text = LIBRARY.replace("[raft]", "{raft: {leader: n1}, crdt: {}}").replace("90%", "60%")
    output = search(text.replace("seats: 20", "seats: 120"), "--write").stdout
    before = run_level(load_file(FILE), strategy="crdt").result.counts
    after = run_level(load_text(follow(FILE.read_text(), output, "If the level isn't")), strategy="crdt").result.counts
    assert f"crdt gives {sum(before.values())} wrong answers" in unwrapped(output)
    assert list(after) == ["oversold"]
    assert f"That leaves {after['oversold']}." in unwrapped(output)


@pytest.mark.soak
def test_no_other_model_is_advised_if_the_author_chose_one():
    output = search(BIRDS.replace("score: {", "score: {model: invariant, "), "--write", runs=20).stdout
    assert "No play that was found" in output
    assert "eventual" not in output


@pytest.mark.soak
def test_a_lesson_that_the_best_play_does_not_need_is_replaced_by_the_choice():
    text = BIRDS.replace("uptime: 75%", "model: eventual, uptime: 99%") + "lesson: {without: [route]}\n"
    output = search(text, "--write", runs=20).stdout
    linted = unwrapped(capgame("lint", str(FILE)).stdout)
    assert search(follow(FILE.read_text(), output, "If the choice"), "--write", runs=20).returncode == 0
    assert set(re.findall("`(lesson: .*?)`", linted)) == {"lesson: {choice: on}"}


@pytest.mark.soak
def test_the_choice_is_advised_although_another_strategy_wins_with_the_lessons_move():
    text = BIRDS.replace("uptime: 75%", "model: eventual, uptime: 70%").replace("cut: us | eu", "cut: n3 | n1 n2")
    text = text.replace("crdt: {}", "crdt: {}, quorum: {r: 3, w: 3}") + "lesson: {without: [route], choice: on}\n"
    plays = "[{name: reference, strategy: raft, moves: [page 1 + 0s route eu n1]}, {name: best crdt, strategy: crdt}]"
    output = search(f"{text}plays: {plays}\n", "--write", runs=20).stdout
    assert "if crdt is meant to win without a move" in unwrapped(capgame("lint", str(FILE)).stdout)
    output = unwrapped(search(follow(FILE.read_text(), output, "If the choice"), "--write", runs=20).stdout)
    assert "left-alone" not in output
    assert "have the play claim `stars is 3`" in output


@pytest.mark.soak
@pytest.mark.parametrize("correctness", [pytest.param("99%", marks=pytest.mark.soak), "30%"])
def test_a_win_that_a_weak_model_allows_comes_with_the_score_under_which_it_loses(correctness):
    text = BIRDS.replace("uptime: 75%, correctness: 99%", f"model: eventual, uptime: 70%, correctness: {correctness}")
    text = text.replace("cut: us | eu", "cut: n3 | n1 n2") + "lesson: {without: [route]}\n"
    output = search(text, "--write", runs=20).stdout
    assert run_level(load_file(FILE), strategy="crdt").result.won
    stricter = load_text(follow(FILE.read_text(), output, "If it is meant to lose"))
    assert not run_level(stricter, strategy="crdt").result.won
    assert run_level(stricter, strategy="raft", moves=["3s route eu n1"]).result.won


@pytest.mark.soak
def test_strategies_that_only_a_move_lets_win_lose_after_the_advised_edit():
    text = BIRDS.replace("uptime: 75%", "model: eventual, uptime: 70%").replace("cut: us | eu", "cut: n3 | n1 n2")
    output = search(f"{text}lesson: {{choice: on}}\n", "--write", runs=20).stdout
    assert "With a move, raft wins too" in unwrapped(output)
    again = search(follow(FILE.read_text(), output, "With a move"), "--write", runs=20)
    assert (again.returncode, again.stdout.partition(",")[0]) == (0, "Winnable with crdt")


def test_the_lint_shows_the_errors_at_which_the_advised_search_would_stop():
    capgame("new", str(FILE))
    text = FILE.read_text().replace("kind: register, keys: 6, reads: 70%", "kind: cart, carts: 2, add: 50%, view: 50%")
    text = text.replace("n1", "a1").replace("route south a1", "route south n1")
    FILE.write_text(text + "  nouns: {people: {read: the DJ}}\n", encoding="utf-8")
    output = unwrapped(capgame("lint", str(FILE)).stdout)
    assert "a search replaces the plays" in output
    assert output.count("'read' is not an operation of this level's workload — did you mean view?") == 1


@pytest.mark.soak
def test_plays_from_another_level_can_be_deleted_and_searched_again():
    text = f"{FERRY}moves: {{allow: [route]}}\n"
    FILE.write_text(text + "plays: [{name: a, strategy: escrow}, {name: b, moves: [2s freeze n1]}]\n", encoding="utf-8")
    advice = capgame("lint", str(FILE)).stdout.partition("delete `plays`")[2]
    FILE.write_text(text, encoding="utf-8")
    capgame(*shlex.split(advice.splitlines()[1])[1:], "--runs=20", "--seeds=1", "--jobs=1")
    assert "reference" in [play.name for play in load_file(FILE).plays]


TOWN = """
capgame: 1
id: mine
cluster: {regions: {hills: {nodes: n1 n2 n3}, town: {clients: 8/s}}}
plan: {place: on}
strategies: {raft: {leader: hills}}
workload: {kind: register, keys: 2}
duration: 12s
faults: [{at: 2s, for: 8s, cut: hills | town}]
score: {uptime: 90%}
plays: [{name: reference, knobs: {place: "town:3"}}]
"""


@pytest.mark.soak
def test_the_advised_limit_spreads_a_placement_that_had_every_machine_in_one_region():
    output = search(TOWN, "--write").stdout
    assert "every machine in town" in unwrapped(capgame("lint", "--fast", str(FILE)).stdout)
    spread = follow(TOWN.partition("plays:")[0], output, "every machine in town")
    assert "every machine" not in unwrapped(search(spread, "--write").stdout)
    assert "every machine" not in unwrapped(capgame("lint", str(FILE)).stdout)
    assert dict(load_file(FILE).plays[-1].knobs)["place"] == "hills:1 town:2"


def test_the_lint_advises_no_promise_that_the_reference_would_break():
    text = small_level(workload="tickets, seats: 30, reserve: 100%", score="correctness: 10%, stars: [510, 520]")
    text = text.replace("id: small", "id: mine")
    FILE.write_text(text + "plays: [{name: reference, strategy: crdt}]\n", encoding="utf-8")
    assert "raise `correctness" not in unwrapped(capgame("lint", str(FILE)).stdout)
    FILE.write_text(text + "plays: [{name: reference, strategy: raft}]\n", encoding="utf-8")
    assert "raise `correctness" in unwrapped(capgame("lint", str(FILE)).stdout)


def test_the_lesson_that_the_lint_suggests_for_a_placement_is_valid():
    text = f"{LIBRARY}plan: {{place: on}}\nplays: [{{name: reference, knobs: {{place: north:3}}}}]\n"
    FILE.write_text(text, encoding="utf-8")
    lesson = re.search("`(lesson: .*?)`", unwrapped(capgame("lint", str(FILE)).stdout).partition("no `lesson`")[2])
    assert load_text(f"{text}{lesson[1]}\n").lesson.without == ("plan",)


@pytest.mark.soak
def test_several_edits_are_introduced_as_alternatives():
    output = unwrapped(search(FERRY, "--write").stdout)
    assert output.index("Make one of these edits") < output.index("To give the player") < output.index("To let")


@pytest.mark.soak
def test_the_advised_model_gives_a_win_under_the_authors_correctness():
    text = TICKETS.replace("80%", "80%, correctness: 99%")
    output = search(text, "--write").stdout
    assert search(follow(text, output, "To allow them"), "--write").stdout.startswith("Winnable")


@pytest.mark.soak
def test_the_advised_higher_promise_makes_the_idle_offer_lose():
    text = FERRY.replace("80%", "20%") + "moves: {allow: [route]}\nlesson: {choice: on}\n"
    text = text.replace("{raft: {leader: n1}}", "{raft: {leader: n1}, slow: {is: raft, leader: n3}}")
    output = search(text, "--write", runs=40).stdout
    loser = re.search(r"Left alone, (\w+) wins", unwrapped(output))[1]
    raised = follow(text, output, "To make it lose")
    assert not run_level(load_text(raised), strategy=loser).result.won
    assert search(raised, "--write", runs=40).stdout.startswith("Winnable")


@pytest.mark.soak
def test_no_higher_promise_is_advised_if_no_play_would_keep_it():
    output = search(REGISTER.replace("95%", "95%, correctness: 2%"), runs=4).stdout
    assert "promises little" in output
    assert "To make it lose" not in unwrapped(output)


def test_the_lint_names_the_lesson_that_suits_a_level_without_moves():
    text = small_level(workload="tickets, seats: 900, reserve: 100%", score="stars: [510, 520]")
    text = text.replace("id: small", "id: mine").replace("uptime: 50%", "uptime: 95%")
    text += "plays: [{name: reference, strategy: crdt}, {name: best raft, strategy: raft}]\n"
    FILE.write_text(text, encoding="utf-8")
    assert "`lesson: {choice: on}`" in unwrapped(capgame("lint", str(FILE)).stdout)
    FILE.write_text(text + "lesson: {choice: on}\n", encoding="utf-8")
    assert capgame("lint", str(FILE)).returncode == 0


@pytest.mark.soak
def test_unmarked_stars_stay_even_if_the_reference_misses_them():
    text = FERRY.replace("80%", "50%, stars: [990, 1000]") + "moves: {allow: [route]}\n"
    output = unwrapped(search(text, "--write", runs=40).stdout)
    assert load_file(FILE).score.stars == (990, 1000)
    assert "fit `stars:" in output


@pytest.mark.soak
def test_renaming_a_reference_that_loses_lets_the_search_write_its_own():
    text = FERRY + "moves: {allow: [route]}\nplays: [{name: reference}]\n"
    assert "Rename or remove yours" in unwrapped(search(text, "--write", runs=40).stdout)
    assert search(text.replace("reference", "lazy"), "--write", runs=40).stdout.startswith("Winnable")


@pytest.mark.soak
def test_the_longer_search_that_is_printed_finds_the_win():
    output = search(FERRY + "moves: {allow: [route]}\n", "--write", runs=1).stdout
    command = re.search("(?m)^  capgame (.*--runs.*)", output)[1]
    assert capgame(*shlex.split(command), "--jobs=1").stdout.startswith("Winnable")


def test_the_lints_advice_spells_a_promise_as_the_level_does():
    FILE.write_text(FERRY + "plays: [{name: reference}]\n")
    assert "passes with `availability: " in unwrapped(capgame("lint", str(FILE), "--jobs=1", "--no-cache").stdout)

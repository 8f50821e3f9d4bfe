"""`capgame frontier --search`."""

import json
import re
from functools import cache
from itertools import permutations
from pathlib import Path
from types import SimpleNamespace

import pytest

from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.analyses.reruns.runner import Runner
from capgame.analyses.reruns.trials import run_play
from capgame.analyses.space import Candidate, PlaySpace
from capgame.authoring.lint.promises import Promises
from capgame.authoring.search.frontier import _best_by_offer, _targets, proposed_keys, search_frontier
from capgame.authoring.search.targets import SearchObstacle, Targets, best_play, propose_targets
from capgame.game.headless import RunChoices, run_level
from capgame.i18n import tr
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.loader import load_file, load_text
from capgame.runtime.pools.base import InlinePool
from capgame.runtime.pools.processes import ProcessPool
from capgame.sim.moves import Move
from capgame.values.units import SECOND_US
from tests.support.command import capgame
from tests.support.results import make_result
from tests.support.searches import LEVEL, SCENARIO, confirmed


@cache
def searched():
    return search_frontier(load_text(LEVEL, "seats.yaml"), InlinePool(), budget=40, seed_count=2)


def write_level(tmp_path, text=LEVEL):
    path = tmp_path / "seats.yaml"
    path.write_text(text, encoding="utf-8")
    return str(path)


def propose(plays, current):
    idle = [night for play in plays if not play.choices.moves for night in play.nights]
    return propose_targets([play for play in plays if play.choices.moves], current, idle)


def lint_findings(tmp_path, text):
    done = capgame("lint", write_level(tmp_path, text), "--json", "--jobs=1", "--no-cache")
    return {finding["rule"]: finding["happened"] for finding in json.loads(done.stdout)["levels"][0]["findings"]}


def search_and_paste(text, runs=20):
    """Return the search's output, and the level with the printed keys in place of its `score`."""
    output = capgame("frontier", "-", "--search", f"--runs={runs}", "--seeds=2", "--jobs=1", given=text).stdout
    return output, re.sub(r"(?m)^score:.*\n( .*\n)*", "", text) + output[output.index("score:\n") :]


def read_level(name):
    return Path(__file__).with_name(f"{name}.yaml").read_text().replace(f"id: {name}", "id: seats")


@pytest.mark.soak
def test_a_promise_that_decides_nothing_stays_as_the_author_wrote_it(tmp_path):
    _, pasted = search_and_paste(read_level("lax"))
    assert "correctness: 99%" in pasted
    assert lint_findings(tmp_path, pasted) == {}


@pytest.mark.soak
def test_a_pasted_proposal_passes_the_lint(tmp_path):
    output, pasted = search_and_paste(read_level("enrolment-day"))
    assert max(map(len, output.splitlines())) <= 80
    assert lint_findings(tmp_path, pasted) == {}


@pytest.mark.soak
def test_the_search_names_the_rule_that_it_cannot_meet(tmp_path):
    """A slow player's move would come after this shift."""
    output, pasted = search_and_paste(read_level("lax").replace("20s", "13s"))
    assert "\nin-time: " in output
    assert list(lint_findings(tmp_path, pasted)) == ["in-time"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("score", "rule", "key"),
    [
        ({"uptime": "95%"}, "winnable", "uptime"),
        ({"uptime": "65%", "stars": "[510, 520]"}, "in-time", "uptime"),
        ({"uptime": "40%", "stars": "[900, 990]"}, "robust", "stars"),
        ({"uptime": "5%"}, "left-alone", "uptime"),
    ],
)
def test_the_values_in_the_lints_advice_pass_its_rule(tmp_path, score, rule, key):
    def findings(keys):
        text = read_level("lax").partition("score:")[0] + "lesson: {without: [promote]}\n"
        text += "plays: [{name: reference, moves: [page 1 + 0s promote n2]}]\nscore:\n"
        return lint_findings(tmp_path, text + "".join(f"  {name}: {value}\n" for name, value in keys.items()))

    advised = dict(re.findall(r"(\w+): ([\d.]+%|\[.*?\])", findings(score)[rule].split("`")[1]))
    assert key in advised
    assert rule not in findings(score | advised)


@pytest.mark.slow
def test_a_loss_on_correctness_gets_advice_on_correctness(tmp_path):
    advice = lint_findings(tmp_path, LEVEL + "plays: [{name: reference, strategy: crdt}]\n")["winnable"]
    assert "`correctness: " in advice
    assert "uptime" not in advice


@pytest.mark.soak
def test_a_trick_that_the_lint_finds_tightens_a_promise():
    """The budget is too small to find either move, so only the author knows the route and only the lint the trick."""
    text = """
capgame: 1
id: trick
cluster: {regions: {us: {nodes: n1 n2, clients: 3/s}, eu: {nodes: n3, clients: 9/s}}}
strategies: {raft: {leader: n1}}
workload: {kind: register, keys: 2, reads: 70%}
duration: 22s
faults: [{at: 1s, for: 20s, cut: n1 n2 | n3, page: 1s}]
moves: {allow: [route, reads], from: page}
lesson: {without: [route]}
score: {uptime: 55%, correctness: 20%}
plays: [{name: reference, moves: [page 1 + 1s route eu n1]}]
"""
    level = load_text(text)
    trick = run_level(level, moves=["page 1 + 0s reads n3 stale"]).result
    result = search_frontier(level, InlinePool(), budget=2, seed_count=1)
    assert trick.won
    assert result.targets.promises.correctness > trick.truth.value
    assert result.unmet == ()


def test_the_simpler_of_two_equal_plays_is_best():
    one, two = RunChoices(moves=("1s freeze n3",)), RunChoices(moves=("1s freeze n3", "9s freeze n1"))
    assert [best_play({two: top, one: score}) for top, score in ((800, 790), (800, 789), (501, 499))] == [one, two, two]


@pytest.mark.soak
def test_search_finds_the_best_time_for_a_move():
    level = load_text(LEVEL, "seats.yaml")
    scores = [run_level(level, strategy="crdt", moves=[f"page 1 + {s}s freeze n3"]).result.score for s in range(10)]
    assert max(scores) > max(scores[0], scores[-1])
    assert max(play.nights[0].score for play in searched().plays) >= max(scores)


@pytest.mark.slow
def test_no_play_on_the_frontier_dominates_another():
    points = [(play.result.uptime, play.result.correctness) for play in searched().frontier]
    assert len(points) > 2
    assert not any(first[0] >= second[0] and first[1] >= second[1] for first, second in permutations(points, 2))


@pytest.mark.slow
def test_reported_results_equal_ordinary_runs_of_the_plays():
    level = load_text(LEVEL, "seats.yaml")
    for play in searched().plays[:4]:
        for night in play.nights:
            result = run_level(level, strategy=play.offer, moves=play.moves, seed=night.result.seed).result
            assert (result.history_digest, result.score, result.moves) == (
                night.result.history_digest,
                night.score,
                night.result.moves,
            )
            assert Promises.of_level(level).score(night) == result.score


@pytest.mark.soak
def test_the_search_keeps_its_budget_and_does_not_depend_on_the_workers():
    with ProcessPool(2) as pool:
        parallel = search_frontier(load_text(LEVEL, "seats.yaml"), pool, budget=40, seed_count=2)
    assert parallel == searched()
    assert parallel.runs == 40


@pytest.mark.soak
def test_the_printed_keys_make_a_level_whose_claims_hold(tmp_path):
    svg = tmp_path / "chart.svg"
    done = capgame("frontier", "-", "--search", "--runs=30", "--seeds=2", "--jobs=1", f"--svg={svg}", given=LEVEL)
    assert tr("search.not-a-proof") in " ".join(done.stdout.split())
    keys = done.stdout[done.stdout.index("score:\n") :]
    level = load_text(SCENARIO + keys, "seats.yaml")
    outcomes = {play.name: run_play(level, play) for play in level.plays}
    assert all(play.expect for play in level.plays)
    assert [name for name, outcome in outcomes.items() if outcome.failed] == []
    assert outcomes["reference"].run.result.stars == 3
    assert not any(outcomes[play.name].run.result.won for play in level.plays if not play.moves)
    assert "<svg" in svg.read_text(encoding="utf-8")


@pytest.mark.slow
def test_a_level_without_moves_or_knobs_gets_no_targets(tmp_path):
    text = "".join(line for line in LEVEL.splitlines(keepends=True) if not line.startswith("moves"))
    done = capgame("frontier", write_level(tmp_path, text), "--search", "--seeds=1", "--jobs=1", "--json")
    document = json.loads(done.stdout)
    assert (document["runs"], document["exhausted"]) == (2, True)
    assert (document["targets"], document["obstacle"]) == (None, "nothing-to-vary")


@pytest.mark.parametrize("option", ["--runs", "--seeds", "--jobs", "--dask"])
def test_a_search_option_without_search_is_refused(option):
    done = capgame("frontier", "first-cut", option, "2")
    assert done.returncode == 2
    assert tr("search.add-search") in done.stderr


def test_a_missing_folder_for_the_chart_is_refused_before_the_search(tmp_path, monkeypatch):
    monkeypatch.setattr("capgame.cli.frontier_search.search_frontier", None)
    done = capgame("frontier", "first-cut", "--search", "--svg", str(tmp_path / "nowhere" / "chart.svg"))
    assert done.returncode == 2
    assert done.stderr.startswith("--svg")


def test_the_knobs_of_each_product_are_tuned_to_other_values():
    level = load_file(Path(__file__).parents[2] / "levels" / "two-products.yaml")
    moves = [move.text for move in PlaySpace(level, level.seed).new_moves(Candidate(level.offers[0].name))]
    assert "tune prices.reads primary" in moves
    assert "tune prices.reads nearest" not in moves
    assert any(move.startswith("tune bank.reads") for move in moves)


def test_moves_count_from_the_latest_page_and_must_be_affordable():
    space = PlaySpace(load_text(LEVEL, "seats.yaml"), "KIWI")
    first = Candidate("crdt").with_moves(space.new_moves(Candidate("crdt"))[:1])
    assert space.script(first) == ("page 1 + 0s freeze n1",)
    second = Move("freeze", ("n2",), 9 * SECOND_US)
    assert space.is_playable(first)
    assert not space.is_playable(first.with_moves([*first.moves, second]))


def test_proposed_promises_lie_between_idling_and_good_play():
    plays = [
        confirmed("raft", (0.50, 1), (0.52, 1), idle=True),
        confirmed("crdt", (1, 0.80), (1, 0.84), idle=True),
        confirmed("raft", (0.70, 1), (0.72, 1)),
        confirmed("crdt", (0.90, 0.97), (0.88, 0.95)),
    ]
    targets = propose(plays, Promises(0.99, 0.99))
    assert 0.52 < targets.promises.uptime <= 0.70
    assert 0.84 < targets.promises.correctness <= 0.95
    assert set(targets.winning_offers) == {"raft", "crdt"}
    best = next(play for play in plays if play.choices == targets.reference)
    assert [targets.stars_for(night) for night in best.nights] == [3, 3]
    assert propose(plays, Promises(0.69, 0.85)).promises == Promises(0.69, 0.85)


def test_no_promises_are_proposed_if_idling_is_as_good_on_one_seed():
    plays = [confirmed("crdt", (1, 0.80), (1, 0.96), idle=True), confirmed("crdt", (0.9, 0.95), (0.9, 0.99))]
    assert propose(plays, Promises(0.5, 0.9)) is SearchObstacle.IDLE_AS_GOOD


def test_no_promises_are_proposed_if_every_play_breaks_a_contract():
    plays = [confirmed("crdt", (0.5, 1), idle=True), confirmed("crdt", (1, 0.99), keeps_contracts=False)]
    assert propose(plays, Promises(0.5, 0.9)) is SearchObstacle.CONTRACT_BROKEN


ATM = """
capgame: 1
id: atm
cluster:
  regions:
    bank: {nodes: n1 n2, clients: 5/s}
    airport: {nodes: atm, clients: 10/s}
  rtt: {inside: 2ms, bank~airport: 60ms}
strategies:
  refuse: {is: raft, leader: n1}
  pay-all: {is: crdt}
  stand-in: {is: escrow, shares: "bank:100 airport:0"}
plan: {knobs: [stand-in-limit]}
show: {settings: {stand-in-limit: {say: "Pay up to {}", values: [0, 200, 400]}}}
workload: {kind: bank, accounts: 10, opening: 900, sums: 20..60, withdraw: 60%, deposit: 10%, balance: 30%}
duration: 45s
faults: [{at: 5s..8s, for: 25s, cut: bank | airport}]
moves: {allow: []}
score: {model: eventual, uptime: 84%, correctness: 75%, prices: {overdraft: 3}, stars: [510, 530]}
lesson: {choice: on}
"""


@pytest.mark.soak
def test_a_choice_lets_an_idle_offer_win_if_good_play_could_otherwise_only_scrape_through():
    result = search_frontier(load_text(ATM, "atm.yaml"), InlinePool(), budget=10, seed_count=3)
    assert result.targets.stars[1] >= 700
    assert not result.unmet


@pytest.mark.parametrize(("third", "notes"), [(649, ["score.stars"]), (650, [])])
def test_the_lint_notes_a_third_star_that_nearly_every_win_earns(third, notes, tmp_path):
    level = write_level(tmp_path, LEVEL.replace("90%}", f"90%, stars: [510, {third}]}}"))
    (report,) = json.loads(capgame("lint", level, "--fast", "--json").stdout)["levels"]
    assert ([note["tried"] for note in report["notes"]], report["clean"]) == (notes, True)


@pytest.mark.slow
@pytest.mark.parametrize(("third", "is_noted"), [(799, True), (800, False)])
def test_the_lint_notes_a_third_star_far_below_the_reference(third, is_noted, tmp_path):
    text = LEVEL.replace("90%}", f"90%, stars: [510, {third}]}}").replace("14s", "3s").replace("faults:", "#")
    text = text.replace("tickets, seats: 56, reserve: 60%, list: 40%", "counter, add: 100%").replace(", from: page", "")
    level = write_level(tmp_path, text + "plays: [{name: reference, strategy: crdt}]\n")
    (report,) = json.loads(capgame("lint", level, "--json", "--jobs=1", "--no-cache").stdout)["levels"]
    expected = tr("linter.low-stars", third=third, lowest=1000)
    assert [note["happened"] for note in report["notes"] if note["rule"] == "stars"] == [expected] * is_noted


def search_with_outcomes(monkeypatch, change):
    """Search a short level, with `change` applied to the result of each play that has a move."""
    measure = Runner.measure

    def changed(runner, wanted, **limits):
        outcomes = measure(runner, wanted, **limits)
        return {play: change(night) if play.moves else night for play, night in outcomes.items()}

    monkeypatch.setattr(Runner, "measure", changed)
    level = load_text(LEVEL.replace("14s", "5s").replace("11s", "2s"), "seats.yaml")
    return search_frontier(level, InlinePool(), budget=8, seed_count=1)


@pytest.mark.slow
@pytest.mark.parametrize("flaw", [{"moves": [{"result": "refused"}]}, {"contracts": {"no-lost-writes": "broken"}}])
def test_a_play_with_a_refused_move_or_a_broken_contract_is_not_reported_however_well_it_scores(monkeypatch, flaw):
    def perfect(night):
        return TrialOutcome(make_result(score=1000, **flaw))

    result = search_with_outcomes(monkeypatch, perfect)
    assert result.runs > 2
    assert not [play for play in (*result.frontier, *result.plays) if play.moves]


def test_an_offers_best_play_keeps_its_contracts_even_if_it_then_loses_by_more():
    safe, unsafe = confirmed("raft", (0.3, 1), idle=True), confirmed("raft", (1, 1), keeps_contracts=False)
    results = {play.choices: play.nights[0] for play in (safe, unsafe)}
    assert _best_by_offer(results, Promises(0.6, 0.9)) == [safe.choices]


def test_a_proposal_for_a_level_that_says_truth_can_be_pasted():
    level = load_text(LEVEL.replace("correctness", "truth"))
    keys = proposed_keys(level, Targets(Promises(0.7, 0.8), (600, 700), (), RunChoices("raft")), [])
    assert load_text(replace_keys(level.source, keys)).score.truth_ppm == 800_000


@pytest.mark.parametrize(("third", "expected"), [(649, 720), (650, 650), (651, 651)])
def test_a_choice_gets_a_second_try_only_if_its_third_star_is_low(third, expected):
    plays = {
        RunChoices(offer): SimpleNamespace(nights=confirmed(offer, (1, 1)).nights) for offer in ("refuse", "pay-all")
    }

    def propose(idle):
        return Targets(None, (510, third if len(idle) > 1 else 720), (), idle[0])

    tuner = SimpleNamespace(plays=plays, propose=propose, starting_promises=Promises(0.9, 0.9))
    assert _targets(load_text(ATM, "atm.yaml"), tuner).stars[1] == expected

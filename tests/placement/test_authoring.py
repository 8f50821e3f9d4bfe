"""The level keys of placement, and the tools that know them."""

import re
from pathlib import Path
from types import SimpleNamespace

import pytest

from capgame.analyses.reruns.runner import Runner
from capgame.analyses.space import Candidate, PlaySpace
from capgame.authoring.search.designs import best_designs, design_batches
from capgame.authoring.search.exploration import default_runs
from capgame.authoring.search.explorer import Explorer
from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.game.headless import RunChoices, run_level
from capgame.game.puzzles.puzzle import build_puzzle
from capgame.levels.catalogue import find_level
from capgame.levels.editing.completion import help_at
from capgame.levels.editing.cursor import CursorContext
from capgame.levels.editing.inherited import inherited_play_indexes
from capgame.levels.loader import load_text
from capgame.levels.placement import format_placement
from capgame.levels.template import copied_level_text
from capgame.levels.yaml.layout import read_layout
from capgame.playground.opening import playground_text
from capgame.sim.moves.parser import parse_timed_move
from tests.placement.support import example_level, fixed_level, open_level
from tests.support.command import capgame as command
from tests.support.sampling import soak_except

TICKETS = {"kind": "tickets", "seats": 9, "reserve": "100%"}


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("keys", "complaint"),
    [
        ({"faults": [{"at": "1s", "crash": "n2"}]}, "faults[0].crash: 'n2' is not allowed with `plan.place`"),
        ({"faults": [{"at": "1s", "crash": "antarctica"}]}, "choose from asia, eu, us"),
        ({"faults": [{"at": "1s", "cut": "us | n1"}]}, "'n1' is not allowed"),
        ({"faults": [{"at": "1s", "crash": "eu or n4"}]}, "'n4' is not allowed"),
        ({"faults": [{"at": "1s", "lose": "copy n1 -> n2"}]}, "can't be combined"),
        ({"strategies": {"raft": {"leader": "n1"}}}, "'n1' is not a region"),
        ({"strategies": {"raft": {"leader": "us"}}}, "'us' is not a region with a machine"),
        ({"strategies": {"raft": {"place": "us:5"}}}, "can't be preset"),
        ({"strategies": {"escrow": {"shares": "n1:1 us:1"}}, "workload": TICKETS}, "'n1' is not allowed"),
        ({"cluster": {"lag": {"n2": "1s"}}}, "cluster.lag: can't be combined"),
        ({"cluster": {"monitor": {"sites": ["n1"]}}}, "'n1' is not allowed"),
        (
            {"cluster": {"regions": {"a": {"nodes": "n2", "clients": "1/s"}, "b": {"nodes": "n1"}}, "rtt": {}}},
            "numbered",
        ),
        ({"products": {"cart": {}, "bank": {}}}, "products: can't be combined"),
        ({"counts": (10, 0, 0)}, "at most 9 machines"),
        ({"place": "asia:5"}, "Write `on`"),
        ({"place": {"eu": 2}}, "{max: 2}"),
        ({"place": {"max": 4}}, "Raise it to 5"),
        ({"place": {"max": {"mars": 1}}}, "'mars' is not a region"),
        ({"place": {"max": {"us": 1}}, "plays": [{"name": "p", "knobs": {"place": "us:5"}}]}, "at most 1 in us"),
        ({"strategies": {"raft": {}}, "plays": [{"name": "p", "knobs": {"leader": "us"}}]}, "region with a machine"),
        ({"moves": {"allow": ["tune"], "knobs": ["place"]}}, "moves.knobs[0]"),
    ],
)
def test_what_cannot_hold_under_every_placement_is_refused(keys, complaint):
    with pytest.raises(BadInput, match=f"(?i){re.escape(complaint)}"):
        open_level(**keys)


def test_the_hash_covers_the_limits_but_not_their_spelling():
    def level_hash(place):
        return open_level((2, 2, 1), place).hash

    assert level_hash("off") == fixed_level((2, 2, 1)).hash
    assert level_hash({"max": 3}) == level_hash({"max": {"us": 3, "asia": 3, "eu": 3}})
    assert len({level_hash("off"), level_hash("on"), level_hash({"max": 3}), level_hash({"max": 2})}) == 4


@pytest.mark.parametrize("written", ["us:3 eu:2", ["eu:2", "us:3"], {"eu": 2, "us": 3}])
def test_a_play_may_write_its_placement_as_text_a_list_or_a_mapping(written):
    level = open_level(plays=[{"name": "spread", "knobs": {"place": written}}])
    assert dict(level.plays[0].knobs)["place"] == "asia:0 eu:2 us:3"


@pytest.mark.parametrize(("cut", "count"), [("asia | *", 1), ("asia | eu us", 0), ("eu | asia us", 0)])
def test_a_wildcard_that_leaves_customers_connected_gets_a_notice(cut, count):
    assert len(open_level(faults=[{"at": "1s", "cut": cut}]).warnings) == count


def test_the_editor_completes_the_key_and_regions_but_not_nodes():
    def completions(*path, is_key):
        return help_at(CursorContext(path, is_key, ""), open_level()).words

    assert "place: " in completions("plan", is_key=True)
    assert completions("plan", "place", "max", is_key=True) == ("asia: ", "eu: ", "us: ")
    assert "eu" in completions("faults", 0, "crash", is_key=False)
    assert "n5" not in completions("faults", 0, "crash", is_key=False)


def test_the_manuals_level_ends_as_its_play_claims():
    page = (Path(__file__).parents[2] / "docs" / "placement.md").read_text(encoding="utf-8")
    text = page.split("```yaml")[1].split("```")[0]
    assert command("run", "-", "--play", "near the crowd", given=text).returncode == 0


@pytest.mark.parametrize("offer", [{"raft": {"leader": "us"}}, {"chain": {"head": "us"}}])
def test_the_playground_opens_a_copy_with_the_same_run_and_a_fixed_layout(offer):
    level = open_level((1, 1, 1), strategies=offer, faults=[{"at": "1s", "crash": "us"}])
    copy = load_text(playground_text(level.source))
    assert (copy.placement, copy.id) == (None, "playground")
    assert run_level(copy).result.digest == run_level(level).result.digest


@pytest.mark.parametrize(("strategy", "role"), [("raft", "leader"), ("chain", "head")])
def test_break_attacks_the_design_that_it_is_given(strategy, role):
    level = open_level(strategies={"raft": {"leader": "asia"}})
    config = configure_run(
        build_puzzle(level, strategy=strategy, knobs={"place": "asia:1 eu:1 us:3", role: "us"}).level
    )
    assert config.topology.regions == {"asia": ("n1",), "eu": ("n2",), "us": ("n3", "n4", "n5")}
    assert config.level.cluster.client_failover
    assert (config.level.cluster.chain[0] if strategy == "chain" else config.first_leader) == "n3"


@pytest.mark.soak
def test_the_lint_finds_a_winning_placement_of_an_offer_that_is_said_to_lose(tmp_path):
    plays = [{"name": "best raft", "expect": ["outcome is lost"]}]
    level = open_level(
        (3, 0, 0), strategies={"raft": {"leader": "asia"}}, faults=[{"at": "1s", "crash": "asia"}], plays=plays,
        lesson={"choice": "on"},
    )  # fmt: skip
    (tmp_path / "shops.yaml").write_text(level.source)
    assert "place=asia:" in command("lint", str(tmp_path / "shops.yaml")).stdout


def test_a_copys_plays_still_count_as_inherited_after_a_region_is_renamed():
    level = find_level("moving-day")
    text = copied_level_text("mine", level).replace("east", "rome")
    assert len(inherited_play_indexes(read_layout(text))) == len(level.plays)


def test_the_design_search_climbs_to_a_peak_with_a_third_of_the_runs():
    space = PlaySpace(example_level("seven-machines"), "KIWI")
    peak = {"asia": 1, "eu": 3, "us": 2, "au": 1}
    measured = {}
    for batch in design_batches(space, "crdt", 40, measured):
        for play in batch:
            distance = sum(abs(count - peak[region]) for region, count in space.placement(play))
            measured[play] = SimpleNamespace(merit=-distance)
    assert len(measured) == 40
    assert dict(space.placement(best_designs("crdt", measured, 1)[0])) == peak


def test_the_search_keeps_a_move_in_its_region_and_drops_it_when_that_is_empty():
    level = find_level("moving-day")
    play = Candidate("crdt", (("place", "west:1 mid:1 east:1"),), (parse_timed_move("9s freeze n2"),))
    designs = PlaySpace(level, level.seed).other_designs(play)
    moves = {dict(design.knobs)["place"]: [move.text for move in design.moves] for design in designs}
    assert moves["west:0 mid:1 east:2"] == ["freeze n1"]
    assert moves["west:2 mid:1 east:0"] == ["freeze n3"]
    assert moves["west:1 mid:0 east:2"] == []


@pytest.mark.soak
@pytest.mark.parametrize("name", soak_except(["three-machines", "five-machines", "seven-machines"], "three-machines"))
def test_the_default_search_comes_close_to_trying_every_design(name):
    level = example_level(name)
    runner = Runner(level)
    explorer = Explorer(PlaySpace(level, level.seed), runner, level.seed)
    explorer.explore(default_runs(level))
    for offer in level.offers:
        designs = []
        for placement in level.placement.placements():
            knobs = (("place", format_placement(placement)),)
            designs.append(knobs)
            if offer.strategy == "raft":
                designs += [(("leader", region), *knobs) for region, count in placement if count]
        every = runner.measure([RunChoices(offer.name, level.seed, knobs) for knobs in designs])
        best = max(outcome.score for outcome in every.values())
        found = max(run.score for play, run in explorer.plays.items() if play.offer == offer.name and not play.moves)
        assert found >= best - 15, offer.name


@pytest.mark.soak
def test_the_search_finds_a_design_that_pays_only_with_a_move():
    level = find_level("moving-day")
    explorer = Explorer(PlaySpace(level, level.seed), Runner(level), level.seed)
    explorer.explore(default_runs(level))
    assert {play.offer for play, outcome in explorer.plays.items() if outcome.stars == 3} == {"raft", "crdt", "escrow"}

"""A placement as a setting of a run."""

import json
from dataclasses import replace
from random import Random

import pytest

import capgame
from capgame.analyses.comparison import measure_known_plays
from capgame.analyses.measuring import PlayTable
from capgame.analyses.reruns.inline import run_inline
from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.game.headless import RunChoices, run_level
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level
from capgame.records.share_code import encode_run
from capgame.render.report.summary import summarize_run
from capgame.strategies import STRATEGIES
from capgame.strategies.escrow.stocks import divide_stock
from capgame.strategies.knob import Choice
from capgame.strategies.registry import BUILTIN_STRATEGIES
from capgame.views.debrief.view import debrief_view
from tests.placement.support import RATES, fixed_level, open_level, place
from tests.support.command import capgame as command
from tests.support.sampling import seeds, soak_except

TICKETS = {"kind": "tickets", "seats": 100, "reserve": "60%", "list": "40%"}
ROLE_KNOBS = {"raft": "leader", "primary-backup": "primary", "chain": "head"}
FAULTS = (
    {"cut": "asia | eu us"}, {"cut": "eu | asia us"}, {"cut": "us -/> asia"}, {"cut": "leader | *"}, {"cut": "halves"},
    {"crash": "eu"}, {"crash": "us"}, {"pause": "leader"}, {"slow": "asia", "factor": 50},
)  # fmt: skip


def random_counts(rng, machines):
    first, second = sorted((rng.randint(0, machines), rng.randint(0, machines)))
    return first, second - first, machines - second


@pytest.mark.slow
@pytest.mark.parametrize("numbers", seeds(6, 100))
@pytest.mark.parametrize("strategy", BUILTIN_STRATEGIES)
def test_a_placed_run_equals_that_of_the_layout_written_out(strategy, numbers):
    for number in numbers:
        rng = Random(f"{strategy} {number}")
        machines = rng.randint(3, 7)
        counts = random_counts(rng, machines)
        keys = {"faults": [{"at": f"{at}s", "for": "3s", **rng.choice(FAULTS)} for at in (1, 3, 6)], "seed": number}
        presets = {}
        if strategy == "escrow":
            keys["workload"] = TICKETS
            presets["shares"] = "asia:1 eu:2 us:4"
        level = open_level(random_counts(rng, machines), strategies={strategy: presets}, **keys)
        knobs = {"place": place(counts)}
        cluster = {"client-failover": "on"}
        if strategy in ROLE_KNOBS and number % 3:
            index = rng.choice([index for index, count in enumerate(counts) if count])
            knobs[ROLE_KNOBS[strategy]] = list(RATES)[index]
            order = [f"n{(sum(counts[:index]) + step) % machines + 1}" for step in range(machines)]
            if strategy == "chain":
                cluster["chain"] = order
            else:
                presets[ROLE_KNOBS[strategy]] = order[0]

        placed = run_level(level, knobs=knobs).result
        written = run_level(fixed_level(counts, strategies={strategy: presets}, cluster=cluster, **keys)).result
        assert placed.level.hash == level.hash
        assert replace(placed, level=written.level, knobs=written.knobs) == written, (number, knobs)


@pytest.mark.slow
def test_the_debrief_describes_the_placed_cluster_and_not_the_starting_one():
    faults = [{"at": "1s", "for": "4s", "cut": "asia | eu us"}, {"at": "7s", "crash": "eu"}]
    keys = {"strategies": {"raft": {}}, "faults": faults}

    def describe(level, **knobs):
        run = run_level(level, knobs=knobs)
        view = debrief_view(ScoredRun(level, run.result), None, None, account=summarize_run(run, "").account)
        return view.timeline, [item.text for item in view.items]

    assert describe(open_level((4, 1, 0), **keys), place="asia:1 us:4") == describe(fixed_level((1, 0, 4), **keys))


@pytest.mark.parametrize(
    "text", ["us:3 asia:2", "asia:2 eu:0 us:3", "  asia:02   us:3 ", "2-0-3", {"us": 3, "asia": 2}]
)
def test_a_result_has_one_spelling(text):
    assert capgame.run(open_level(), knobs={"place": text}).knobs["place"] == "asia:2 eu:0 us:3"


@pytest.mark.parametrize(
    ("knobs", "complaint"),
    [
        ({"place": "asia:2 us:2"}, "add up to 4"),
        ({"place": "asia:4 us:2"}, "add up to 6"),
        ({"place": ""}, "add up to 0"),
        ({"place": "aisa:5"}, "did you mean asia"),
        ({"place": "asia:2 asia:3"}, "'asia'"),
        ({"place": "2-3"}, "asia:5 eu:0 us:0"),
        ({"place": "2-2-2"}, "add up to 6"),
        ({"place": "asia:6 us:-1"}, "us:-1"),
        ({"place": "asia:2 eu:3"}, "at most 2 in eu"),
        ({"leader": "us"}, "not a region with a machine"),
        ({"leader": "n1"}, "not a region"),
    ],
)
def test_a_bad_design_is_refused_before_the_run(knobs, complaint):
    with pytest.raises(BadInput, match=complaint):
        configure_run(open_level(place={"max": {"eu": 2}}, strategies={"raft": {}}), knobs=knobs)


def test_a_region_may_be_filled_to_its_limit():
    config = configure_run(open_level(place={"max": {"eu": 2}}), knobs={"place": "eu:2 us:3"})
    assert config.topology.regions == {"asia": (), "eu": ("n1", "n2"), "us": ("n3", "n4", "n5")}


def test_a_preset_leader_moves_from_an_empty_region_to_the_nearest():
    level = open_level((0, 0, 5), strategies={"raft": {"leader": "us"}})
    config = configure_run(level, knobs={"place": "asia:4 eu:1"})
    assert (config.first_leader, config.knob_texts["leader"]) == ("n5", "eu")


def test_a_runs_level_can_be_placed_again_on_a_night_with_another_cause():
    causes = {"calm": {"was": "Calm."}, "rush": {"was": "A rush.", "clients": {"us": "20/s"}}}
    level = open_level(strategies={"chain": {}}, causes=causes)
    placed = configure_run(level, knobs={"place": "eu:2 us:3", "head": "us"}).level
    for seed in "ABCD":
        assert configure_run(placed, seed=seed) == configure_run(level, seed=seed)


def test_an_outage_of_an_empty_region_leaves_no_trace():
    level = open_level(faults=[{"at": "1s", "for": "3s", "crash": "us", "say": "America is dark."}])
    run = run_level(level)
    assert run.result.history_digest == run_level(open_level()).result.history_digest
    assert (run.session.pages, run.session.nemesis.begun) == ((), [])
    assert len(run_level(level, knobs={"place": "asia:4 us:1"}).session.pages) == 1


@pytest.mark.parametrize("counts", [(5, 0, 0), (4, 0, 1)])
def test_a_silent_page_keeps_its_number(counts):
    faults = [{"at": "1s", "for": "1s", "crash": "us"}, {"at": "5s", "cut": "us | asia eu"}]
    level = open_level(faults=faults, moves={"allow": ["freeze"]})
    result = run_level(level, knobs={"place": place(counts)}, moves=["page 2 + 1s freeze n1"]).result
    assert result.moves[0].at_us == 8_000_000


def test_a_fault_on_the_leader_hits_n1_under_a_leaderless_offer():
    level = open_level(strategies={"crdt": {}, "raft": {}}, faults=[{"at": "1s", "pause": "leader"}])
    assert run_level(level, knobs={"place": "eu:1 us:4"}).session.nemesis.begun[0].machines == ("n1",)


def test_an_empty_regions_share_goes_to_the_replicas_that_its_customers_use():
    level = open_level((3, 0, 0), strategies={"escrow": {"shares": "asia:10 eu:20 us:70"}}, workload=TICKETS)
    cluster = run_level(level, knobs={"place": "asia:1 eu:2"}).session.cluster
    assert divide_stock(cluster.geography, cluster.sequential, cluster.knobs) == {"n1": 10, "n2": 45, "n3": 45}


def test_a_strategys_own_place_knob_works_only_without_placement(monkeypatch):
    knob = Choice(name="place", help="where it keeps its data", default="disk", words=("disk", "memory"))
    monkeypatch.setattr(STRATEGIES["majority"], "knobs", STRATEGIES["majority"].knobs | {"place": knob})
    keys = {"strategies": {"majority": {}}, "id": "own-knob"}
    plays = [{"name": "in memory", "knobs": {"place": "memory"}}]
    level = fixed_level((1, 1, 1), plan={"knobs": ["place"]}, plays=plays, **keys)
    run = RunChoices.of_play(level.plays[0]).run(level)
    assert run.session.cluster.knobs["place"] == run.result.knobs["place"] == "memory"
    with pytest.raises(BadInput, match="its own knob"):
        open_level(**keys)


def test_a_level_without_placement_says_how_to_get_it():
    with pytest.raises(BadInput, match="place: on"):
        configure_run(fixed_level((1, 1, 1)), knobs={"place": "us:3"})


def test_real_servers_refuse_placement():
    refused = command("run", "moving-day", "--backend", "etcd")
    assert refused.returncode == 2
    assert "plan.place" in refused.stderr


@pytest.mark.soak
def test_codes_verify_and_diff_and_sweep_name_the_placements():
    level = find_level("moving-day")
    texts = ["west:0 mid:0 east:3", "west:1 mid:0 east:2"]
    results = [run_level(level, strategy="escrow", knobs={"place": text}).result for text in texts]
    codes = [encode_run(ScoredRun(level, result)) for result in results]
    assert [command("replay", code).returncode for code in codes] == [0, 0]
    difference = command("diff", *codes).stdout
    assert all(text in difference for text in texts)
    sweep = command(
        "sweep", level.id, "--strategies", "escrow", "--knob", "place=east:3,east:2 west:1", "--seeds", "1", "--json"
    )
    rows = json.loads(sweep.stdout)["runs"]
    assert [(row["place"], row["score"]) for row in rows] == [
        (result.knobs["place"], result.score) for result in results
    ]


def test_a_stepped_game_keeps_its_placement_when_faults_and_requests_are_added():
    game = capgame.start(open_level(strategies={"majority": {}}), knobs={"place": "asia:1 us:4"})
    game.inject("cut: asia | eu us")
    game.advance(1)
    assert not game.write("n1", "x", 1).ok
    assert game.write("n2", "x", 2).ok


@pytest.mark.slow
def test_a_lost_run_says_why_but_keeps_the_better_placement_to_itself():
    text = " ".join(command("run", "moving-day").stdout.split())
    assert "No replica was on the customers' side of the cut." in text
    assert "escrow (another placement" in text
    assert "east:2" not in text
    assert "CAP theorem" not in text


def test_a_cut_between_the_leader_and_a_region_with_nothing_in_it_is_silent():
    level = open_level(faults=[{"at": "1s", "for": "2s", "cut": "leader | eu"}])
    assert not run_level(level).session.pages
    assert run_level(level, knobs={"place": "asia:4 eu:1"}).session.pages


@pytest.mark.soak
@pytest.mark.parametrize("suffix", soak_except(["md", "html"], "html"))
def test_a_report_names_the_best_placements_only_with_three_stars(tmp_path, suffix):
    def report(*options):
        replay, page = tmp_path / f"{options[0]}.capreplay", tmp_path / f"{options[0]}.{suffix}"
        command("run", "moving-day", *options, "--save", str(replay))
        command("report", str(replay), "--out", str(page))
        return page.read_text(encoding="utf-8")

    best = "1 in WEST, 1 in MID and 1 in EAST"
    assert best not in report("--knob", "place=east:3")
    assert best in report("--play", "reference")


def test_without_known_plays_the_other_offers_are_compared_on_the_players_placement():
    level = open_level(strategies={"raft": {}, "crdt": {}})
    own = RunChoices("raft", level.seed, (("place", "asia:2 eu:1 us:2"),))
    known = run_inline(lambda runner: measure_known_plays(PlayTable(runner, level, ""), own, ["raft", "crdt"]))
    assert replace(own, offer="crdt") in known

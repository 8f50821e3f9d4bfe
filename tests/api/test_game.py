"""Stepping a game: its digest is that of the scripted run, and its replay verifies."""

import asyncio
import json
import pickle
import subprocess
import sys
from datetime import timedelta

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

import capgame
from capgame import strategies
from capgame.strategies import STRATEGIES, Read, on
from tests.support.command import capgame as command

LEVEL = """
capgame: 1
id: small
cluster:
  regions:
    us: {nodes: n1 n2, clients: 4/s}
    eu: {nodes: n3, clients: 2/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  raft: {leader: n1}
  crdt: {}
workload: {kind: register, keys: 2}
duration: 12s
faults:
  - {at: 7s..8s, for: 3s..4s, cut: n3 | n1 n2, say: Europe is calling.}
moves: {budget: 3, allow: [route], from: page}
score: {uptime: 50%}
"""


def test_injected_fault_gives_the_same_digest_as_the_fault_option():
    with capgame.start(LEVEL) as game:
        game.advance("2s")
        game.inject("cut: n1 | n2 n3", duration="4s")
        assert game.observe().cuts == ("n1 | n2 n3",)
        game.advance(3)
        game.move("route us n2")
        result = game.finish()
    options = "--fault", "2s cut n1 | n2 n3 for 4s", "--move", "5s route us n2", "--json"
    printed = json.loads(command("run", "-", *options, given=LEVEL).stdout)
    del printed["wall_s"]
    assert result.to_dict() == printed
    assert result.moves_done
    assert result.digest != capgame.run(LEVEL, moves=["5s route us n2"]).digest


def test_an_injected_fault_opens_the_console_when_it_pages():
    game = capgame.start(LEVEL)
    game.advance("1s")
    game.inject("crash: n2")
    game.advance("1999ms")
    with pytest.raises(capgame.MoveRefused, match="route eu n1"):
        game.move("route eu n1")
    assert game.advance_to_page().at == game.now == 3
    game.move("route eu n1")
    assert game.advance_to_page().text == "Europe is calling."
    assert game.advance_to_page() is None
    assert game.ended


FAULTS = [
    "cut: n1 | n2 n3",
    "cut: halves, flap: {down: 500ms, every: 1s}",
    "crash: leader, disk: wipe",
    "pause: n3, for: 1s",
    "link: n1 <-> n3, loss: 30%, unseen: 2s",
]
STEPS = st.one_of(
    st.tuples(st.just("advance"), st.sampled_from(["1s", "500ms", "3s"])),
    st.tuples(st.just("inject"), st.sampled_from(FAULTS)),
    st.tuples(st.just("move"), st.sampled_from(["route eu n1", "route us n3"])),
    st.tuples(st.just("read"), st.sampled_from(["n1", "n3"]), st.just("k0")),
    st.tuples(st.just("write"), st.sampled_from(["n1", "n3"]), st.just("k0"), st.sampled_from([1, 2, 900])),
    st.tuples(st.sampled_from(["heal", "observe", "advance_to_page"])),
)


@pytest.mark.slow
@settings(max_examples=20)
@given(st.sampled_from(["raft", "crdt"]), st.lists(STEPS, min_size=5, max_size=9))
def test_any_sequence_of_calls_has_a_replay_that_verifies(strategy, steps):
    game = capgame.start(LEVEL, strategy=strategy, moves=["10s route eu n2"])
    for method, *arguments in steps:
        try:
            getattr(game, method)(*arguments)
        except capgame.MoveRefused, capgame.BadInput:  # a value written twice, or the shift is over
            assert method in ("move", "write") or game.ended or strategy == "crdt"
    result = game.finish()
    assert capgame.verify(result.share_code()) == result


def test_heal_ends_one_fault_or_all_of_them_including_the_scripted():
    game = capgame.start(LEVEL)
    crash, _ = game.inject("crash: n2", duration="11s"), game.inject("pause: n1")
    later = game.inject("pause: n2", at="11s")
    game.advance_to("8.5s")
    with pytest.raises(capgame.BadInput, match="a fault that has started"):
        game.heal(later)
    assert (game.heal(crash), game.heal(crash)) == (1, 0)
    seen = game.observe()
    assert (seen.nodes["n1"].state, seen.nodes["n2"].state, seen.cuts) == ("paused", "ok", ("n3 | n1 n2",))
    assert game.heal() == 2
    assert (game.now, game.observe().cuts, game.observe().nodes["n1"].state) == (8.5, (), "ok")


def test_a_value_that_the_traffic_has_used_can_be_written_and_read():
    game = capgame.start(LEVEL)
    game.advance(timedelta(seconds=5))
    assert game.write("n1", "price", 1).completion == "ok"
    assert game.read("n3", "price").value == 1
    game.inject("crash: n3")
    assert game.read("n3", "price").completion != "ok"
    assert not game.finish().anomalies


def test_a_stopped_game_has_a_pending_replay(tmp_path):
    with capgame.start(LEVEL) as game:
        game.inject("crash: n1")
        game.advance("3s")
    result = game.result()
    assert (result.outcome, result.virtual_s) == ("pending", 3)
    path = result.save_replay(tmp_path / "run.capreplay")
    assert command("replay", str(path)).returncode == 0
    with pytest.raises(capgame.NotVerified):
        capgame.verify(path.read_text().replace("move:", "").replace("seed: KIWI", "seed: B2"))
    with pytest.raises(capgame.GameOver):
        game.advance("1s")
    assert pickle.loads(pickle.dumps(result)) == result


def test_advance_until_stops_at_its_limit():
    game = capgame.start(LEVEL)
    with pytest.raises(capgame.ConditionNotMet) as raised:
        game.advance_until(lambda seen: seen.cuts, within="1.25s")
    assert raised.value.observation.now == game.now == 1.25
    assert 7 <= game.advance_until(lambda seen: seen.cuts, every="1s").now <= 9


def test_an_unseen_fault_is_not_observed():
    game = capgame.start(LEVEL)
    game.inject("cut: n3 | n1 n2, unseen: 4s")
    game.advance("3s")
    assert (game.observe().cuts, game.observe().pages) == ((), ())
    game.advance("1s")
    assert game.observe().cuts


@pytest.mark.slow
def test_a_fault_on_one_line_may_start_with_a_wildcard():
    line, keys = "1s cut: * | n1, for: 2s", {"at": "1s", "cut": "* | n1", "for": "2s"}
    assert capgame.run(LEVEL, faults=[line], until="4s") == capgame.run(LEVEL, faults=[keys], until="4s")


@pytest.mark.slow
def test_observation_under_fog_does_not_depend_on_step_size():
    whole, stepped = capgame.start("your-monitor-is-lying"), capgame.start("your-monitor-is-lying")
    for game in (whole, stepped):
        game.inject("crash: n1 n2 n3")
    whole.advance("8s")
    for _ in range(8):
        stepped.advance("1s")
    assert whole.observe() == stepped.observe()
    assert whole.observe().uptime_left < 1
    assert "down" not in [node.state for node in whole.observe().nodes.values()]


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("call", "message"),
    [
        (lambda game: game.inject("cut: n9 | n1"), "^fault.cut: 'n9'"),
        (lambda game: game.inject("n1"), "n1"),
        (lambda game: game.inject("crash: [n1"), "for example"),
        (lambda game: game.inject(""), "fault"),
        (lambda game: game.inject("crash: n1", at="1s"), r"between now \(2s\)"),
        (lambda game: game.inject("crash: n1", at="12s"), "within the 12s shift"),
        (lambda game: game.inject("crash: n1, warn: 1s"), "^warn"),
        (lambda game: game.inject("crash: n1, for: 1s", duration="2s"), "^duration"),
        (lambda game: game.advance(-1), "not negative"),
        (lambda game: game.advance(float("nan")), "not negative"),
        (lambda game: game.advance("2"), "2s"),
        (lambda game: game.advance_to("1s"), "between now"),
        (lambda game: game.advance_to("1m"), "within the 12s shift"),
        (lambda game: game.advance_until(bool, every=0), "longer than zero"),
        (lambda game: game.move("route eu n9"), "n9"),
        (lambda game: game.read("n9", "k0"), "^node: 'n9'"),
        (lambda game: game.observe("bank"), "a product"),
        (lambda game: game.move(None), "^move: .*NoneType"),
        (lambda game: game.inject(["crash: n1"]), "^fault: .*list"),
        (lambda game: game.heal("cut"), "^fault: .*str"),
        (lambda game: game.advance_until(True), "^condition: .*bool"),
        (lambda game: game.read("n1", 5), "^key: .*int"),
        (lambda game: game.read(["n1"], "k0"), "^node: .*list"),
        (lambda game: game.read("n1", "k0", group="mars"), "^group: 'mars'"),
        (lambda game: game.write("n1", "k0", None), "^value: missing"),
    ],
)
def test_bad_input_is_refused_and_changes_nothing(call, message):
    game = capgame.start(LEVEL)
    game.advance("2s")
    before = game.observe()
    with pytest.raises(capgame.BadInput, match=message):
        call(game)
    assert game.observe() == before


@pytest.mark.parametrize(
    "arguments",
    [{"level": None}, {"seed": 1.5}, {"knobs": ["r=2"]}, {"moves": [(2, "route eu n1")]}, {"faults": 5}],
    ids=str,
)
def test_an_argument_of_the_wrong_type_is_named(arguments):
    (name,) = arguments
    with pytest.raises(capgame.BadInput, match=f"^{name}: "):
        capgame.run(**{"level": LEVEL, **arguments})


def test_the_times_of_a_fault_may_be_numbers_or_timedeltas():
    faults = ["500ms crash: n1, for: 1s", {"at": 0.5, "for": timedelta(seconds=1), "crash": "n1"}]
    as_text, as_values = (capgame.run(LEVEL, faults=[fault], until=2) for fault in faults)
    assert as_values.digest == as_text.digest


@pytest.mark.parametrize(
    ("options", "keywords"),
    [
        (["--strategy", "rat"], {"strategy": "rat"}),
        (["--seed", "TOOLONG"], {"seed": "TOOLONG"}),
        (["--knob", "pre-vote=on"], {"knobs": {"pre-vote": True}}),
        (["--fault", "1s crush: n1"], {"faults": "1s crush: n1"}),
        (["--policy", "missing.py"], {"policy": "missing.py"}),
    ],
)
def test_errors_have_the_message_of_the_command_line(options, keywords):
    with pytest.raises(capgame.BadInput) as raised:
        capgame.run(LEVEL, **keywords)
    done = command("run", "-", *options, given=LEVEL)
    assert (done.returncode, done.stderr.strip()) == (2, str(raised.value))


def test_a_level_is_the_same_from_a_path_text_or_dict(tmp_path):
    from ruamel.yaml import YAML

    path = tmp_path / "small.yaml"
    path.write_text(LEVEL)
    sources = LEVEL, path, str(path), YAML(typ="safe").load(LEVEL)
    assert len({capgame.run(source, faults=["1s crash: n1"], until=2).digest for source in sources}) == 1
    with pytest.raises(capgame.BadInput, match="dicts, lists"):
        capgame.load_level({"id": object()})


def test_api_works_inside_a_running_event_loop():
    async def notebook_cell():
        game = capgame.start(LEVEL)
        game.advance("1s")
        await asyncio.sleep(0)
        return game.finish()

    assert asyncio.run(notebook_cell()) == capgame.run(LEVEL)


def test_an_exception_in_a_strategy_is_a_simulation_error():
    class Raises(STRATEGIES["majority"]):
        @on(Read)
        def read(self, client, read):
            raise KeyError("oops")

    try:
        with pytest.raises(capgame.SimulationError, match="oops"):
            capgame.run(LEVEL, strategy=Raises)
    finally:
        del STRATEGIES["raises"]
    with pytest.raises(capgame.BadInput, match="a strategy class"):
        capgame.run(LEVEL, strategy=dict)


def test_a_strategy_that_answers_with_another_data_type_is_charged():
    class Zero(STRATEGIES["majority"]):
        @on(Read)
        def read(self, client, read):
            return strategies.Ok(0, self.name)

    level = LEVEL.replace("register, keys: 2", "cart, carts: 2, add: 100%")
    try:
        assert capgame.run(level.replace("add: 100%", "add: 50%, view: 50%"), strategy=Zero).had("phantom-read")
    finally:
        del STRATEGIES["zero"]


@pytest.mark.parametrize(
    "level",
    [
        LEVEL.replace("strategies:\n  raft: {leader: n1}\n  crdt: {}", "strategies: [raft, crdt]"),
        LEVEL.replace("allow: [route]", "allow: [tune], knobs: [pre-vote]")
        + "plays: [{name: tuned, moves: [11s tune pre-vote on]}]",
    ],
    ids=["a list of offers", "a play for the first offer"],
)
def test_custom_strategy_class_is_added_to_the_offers(level):
    class Own(STRATEGIES["majority"]):
        pass

    try:
        result = capgame.run(level, strategy=Own, until="1s")
        assert (result.offer, capgame.verify(result.share_code()).digest) == ("own", result.digest)
    finally:
        del STRATEGIES["own"]


@pytest.mark.parametrize("package", [capgame, strategies])
def test_every_lazy_export_exists(package):
    assert all(getattr(package, name) is not None for name in package.__all__)
    assert set(package.__all__) <= set(dir(package))
    assert not hasattr(package, "nothing")


def test_importing_the_package_loads_nothing_else():
    program = "import sys, capgame; print(*sorted(name for name in sys.modules if name.startswith('capgame')))"
    loaded = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True).stdout
    assert loaded.split() == ["capgame", "capgame.runtime", "capgame.runtime.lazy_exports"]


def test_heal_rejects_a_fault_from_another_game():
    with capgame.start(LEVEL) as game, capgame.start(LEVEL) as other:
        game.inject("cut: n1 | n2 n3")
        with pytest.raises(capgame.BadInput, match="this game"):
            game.heal(other.inject("crash: n2"))
        assert game.observe().cuts == ("n1 | n2 n3",)


def test_the_sides_of_a_partition_may_be_sets():
    with capgame.start(LEVEL) as game:
        game.inject({"partition": [{"n1"}, {"n3", "n2"}]})
        assert game.observe().cuts == ("n1 | n2 n3",)


def test_custom_class_cannot_replace_a_built_in_strategy(monkeypatch):
    built_in = STRATEGIES["quorum"]
    monkeypatch.setitem(STRATEGIES, "quorum", built_in)
    monkeypatch.setitem(STRATEGIES, "my-quorum", type("Quorum", (), {}))  # removes the entry afterwards

    class Quorum(STRATEGIES["majority"]):
        pass

    with pytest.raises(capgame.BadInput, match='id = "my-quorum"'):
        capgame.run(LEVEL, strategy=Quorum, until=0)
    assert STRATEGIES["quorum"] is built_in
    Quorum.id = "my-quorum"
    assert capgame.run(LEVEL, strategy=Quorum, until=0).offer == "my-quorum"


def test_the_replay_of_an_unknown_strategy_advises_load():
    class Forgotten(STRATEGIES["majority"]):
        pass

    code = capgame.run(LEVEL, strategy=Forgotten, until=0).share_code()
    del STRATEGIES["forgotten"]
    with pytest.raises(capgame.BadInput, match=r"--load FILE\.py"):
        capgame.verify(code)


def test_a_repeated_key_in_a_fault_is_named():
    with pytest.raises(capgame.BadInput) as error:
        capgame.run("first-cut", faults=["2s crash: n1, for: 2s, for: 3s"])
    assert error.value.problems[0].value == "for"


@pytest.mark.slow
def test_a_scripted_run_loads_no_screen_views():
    program = "import sys, capgame; capgame.run('first-cut', until='1s'); print(*sys.modules)"
    loaded = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True).stdout
    assert "capgame.views.shift.view" not in loaded.split()

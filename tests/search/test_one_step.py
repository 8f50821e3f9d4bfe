"""One search finishes a level: its text, the template's plays, the reason for a loss, and the reuse of its runs."""

import re
import shlex
import site
import sys
from pathlib import Path

import pytest

from capgame.analyses.account.investigation import account_of
from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level
from capgame.levels.editing.found_plays import load_without_found_scripts, replaceable_play_indexes
from capgame.levels.editing.inherited import inherited_target_names
from capgame.levels.loader import load_file, load_text
from capgame.levels.template import copied_level_text, load_template, new_level_text
from capgame.levels.yaml.layout import read_layout
from capgame.playback.weaker_model import describe_weaker_model
from capgame.render.text import text_width
from capgame.reruns.trials import run_play
from capgame.runtime.user_files import match_loaded_files
from capgame.search.explorer import Explorer
from tests.support.command import capgame
from tests.support.searches import CLUSTER, FILE, REGISTER, TICKETS, search, unwrapped

HOPELESS = TICKETS.replace("80%", "80%, correctness: 99%") + "moves: {allow: [freeze]}\n"
STALE = TICKETS + "plays:\n  - {name: reference, strategy: gone}  # found by --search\n"
TEMPLATE = new_level_text("mine")
SMALL_TEMPLATE = re.sub(r"  pb-async:.*\n", "", TEMPLATE).replace("12/s", "2/s").replace("8/s", "6/s")

pytestmark = pytest.mark.usefixtures("in_empty_folder")


@pytest.mark.slow
def test_the_verdict_is_first_and_each_row_is_scored_as_the_written_level_scores_it():
    done = search(REGISTER, "--write")
    assert done.stdout.startswith("Winnable with crdt")
    assert done.stderr == "Wrote mine.yaml.\n"
    level = load_file(FILE)
    scores = {play.name: str(run_play(level, play).run.result.score) for play in level.plays}
    rows = re.findall(r"(?m)^(\w+) +\d of 1 +(\d+)", done.stdout)
    assert rows == [("crdt", scores["reference"]), ("raft", scores["best raft"])]
    assert f"`correctness: {level.score.truth_ppm // 10_000}%` promises little" in done.stdout


@pytest.mark.slow
@pytest.mark.parametrize("language", ["--lang=en", "--lang=zh"])
@pytest.mark.usefixtures("few_promises")
def test_the_output_fits_80_columns(language):
    results = [search(text, language) for text in (HOPELESS, REGISTER)]
    results.append(capgame("frontier", str(FILE), language))
    results.append(capgame("new", "a-level-with-a-rather-long-name.yaml", "--like=first-cut", language))
    for done in results:
        assert done.returncode == 0
        assert max(map(text_width, (done.stdout + done.stderr).splitlines())) <= 80


@pytest.mark.parametrize(
    ("old", "new", "replaceable"),
    [
        ("", "", [0, 1, 2, 3, 4]),
        ("south", "beach", [0, 1, 2, 3, 4]),
        ("`capgame schema", "", [0, 1, 2, 3, 4]),
        ("+ 0s route", "+ 1s route", [0, 1, 2, 4]),
        ("0s route south n1", "0s route south n2", [0, 1, 2, 4]),
        (">= 5]}", ">= 5]}  # mine", [0, 2, 3, 4]),
        ("name: idle", "name: lazy", [1, 2, 3, 4]),
    ],
)
def test_a_play_is_the_templates_until_the_author_edits_it(old, new, replaceable):
    assert replaceable_play_indexes(TEMPLATE.replace(old, new)) == replaceable


def test_a_play_that_equals_the_templates_by_chance_is_the_authors():
    play = "{name: reference, strategy: raft, moves: [page 1 + 3s route eu n1], expect: [stars is 3]}"
    assert replaceable_play_indexes(f"{REGISTER}plays: [{play}]\n") == []


def test_the_plays_of_a_shipped_level_are_replaceable_only_in_a_copy_that_names_it():
    level = find_level("first-cut")
    assert len(replaceable_play_indexes(copied_level_text("mine", level))) == len(level.plays)
    assert replaceable_play_indexes(level.source) == []
    assert replaceable_play_indexes(copied_level_text("mine", load_text(level.source))) == []


def test_an_error_that_stale_plays_hide_is_reported_at_its_own_line():
    text = (
        load_template("failover", "mine").replace("nodes: db2", "nodes: db9").replace("things: {write", "things: {add")
    )
    line = text[: text.index("things:")].count("\n") + 1
    with pytest.raises(BadInput, match=rf"^level:{line}:\d+: debrief.nouns.things"):
        load_without_found_scripts(text)


@pytest.mark.slow
def test_one_search_replaces_the_templates_invalid_plays_and_promises_but_not_the_authors_play():
    mine = "  - {name: mine, strategy: raft}\n"
    done = search(SMALL_TEMPLATE.replace("\nplays:\n", f"\nplays:\n{mine}"), "--write", runs=30)
    assert done.returncode == 0, done.stdout
    assert mine in FILE.read_text()
    assert "pb-async" not in FILE.read_text()
    assert load_file(FILE).score.uptime_ppm < 890_000  # most customers are cut off, so a slow player loses at 89%
    assert capgame("lint", str(FILE), "--jobs=1", "--no-cache").returncode == 0


@pytest.mark.slow
def test_the_authors_promise_stays_and_the_advised_one_works():
    done = search(SMALL_TEMPLATE.replace("89%", "99.9%"), "--write", runs=30)
    assert (done.returncode, "99.9%" in FILE.read_text()) == (1, True)
    advised = re.search(r"To use them, set `uptime: (\S+)` under", unwrapped(done.stdout))[1]
    assert search(SMALL_TEMPLATE.replace("89%", advised), "--write", runs=30).returncode == 0


@pytest.mark.slow
@pytest.mark.parametrize("text", [TICKETS, HOPELESS], ids=["weak promise", "no win"])
@pytest.mark.usefixtures("few_promises")
def test_stale_listings_get_advice_on_the_model_and_not_on_more_runs(text):
    output = unwrapped(search(text, "--write").stdout)
    assert re.search("`model: invariant` counts stale listings.*`model: eventual`", output)
    assert "--runs" not in output


@pytest.mark.slow
def test_a_loss_without_any_fault_is_explained_before_the_first_run_of_the_budget(monkeypatch):
    def interrupt(*_):
        raise KeyboardInterrupt

    monkeypatch.setattr(Explorer, "explore", interrupt)
    assert re.search("even without a fault.*`model: eventual`", unwrapped(search(HOPELESS).stderr))


@pytest.mark.slow
def test_the_search_goes_on_and_finds_the_knob_that_mends_a_loss_without_any_fault():
    text = CLUSTER + "score: {uptime: 80%, correctness: 99%}\nworkload: {kind: register, keys: 1}\n"
    text += "strategies: {primary-backup: {replication: async, reads: nearest}}\nplan: {knobs: [reads]}\n"
    done = search(text.replace("3/s", "9/s"))
    assert "even without a fault" in done.stderr
    assert done.stdout.startswith("Winnable")


def test_run_names_the_model_that_allows_stale_listings():
    output = unwrapped(capgame("run", "-", given=TICKETS).stdout)
    assert re.search("`model: invariant` counts stale listings.*`model: eventual`", output)


@pytest.mark.slow
@pytest.mark.usefixtures("few_promises")
def test_the_search_counts_in_the_levels_unit():
    output = search(
        TICKETS.replace("escrow", "crdt").replace("200", "9") + "faults: [{at: 0s, cut: us | eu}]\nunit: room"
    ).stdout
    assert "oversold rooms" in unwrapped(output)
    assert "seat" not in output


def advice_for(text, **choices):
    run = run_level(load_text(text), **choices)
    return describe_weaker_model(run, account_of(run))


def test_the_advice_on_the_model_gives_the_figure_of_a_run_under_that_model():
    text = TICKETS.replace("escrow", "crdt").replace("200", "40") + "faults: [{at: 9s, for: 5s, cut: us | eu}]\n"
    expected = run_level(load_text(text.replace("invariant", "eventual"))).result.truth.value
    assert expected < 1
    assert float(re.search(r"([\d.]+)%", advice_for(text))[1]) == pytest.approx(100 * expected, abs=0.01)


@pytest.mark.parametrize(
    ("old", "new"), [("invariant", "eventual"), ("80%", "80%, correctness: 50%"), ("escrow", "raft")]
)
def test_there_is_no_advice_on_the_model_unless_stale_reads_break_the_promise(old, new):
    assert advice_for(TICKETS.replace(old, new)) == ""


@pytest.mark.slow
@pytest.mark.usefixtures("few_promises")
def test_the_printed_command_writes_what_was_shown_without_repeating_a_trial(monkeypatch):
    shown = search(REGISTER, "--seed=OWL").stdout
    assert FILE.read_text() == REGISTER
    FILE.write_text(REGISTER + "# a later thought\n")
    monkeypatch.setattr("capgame.reruns.runner.run_trials", None)
    written = capgame(*shlex.split(shown.splitlines()[-1])[1:], "--jobs=1").stdout
    assert unwrapped(shown).startswith(re.sub(r" Reused .*? search\.", "", unwrapped(written)))
    assert f"stars: {list(load_file(FILE).score.stars)}" in shown
    assert "# a later thought" in FILE.read_text()


@pytest.mark.slow
@pytest.mark.parametrize(("old", "new"), [("200", "20"), ("80%", "81%"), ("80%", "80%, stars: [600, 900]")])
@pytest.mark.usefixtures("few_promises")
def test_no_run_is_reused_after_an_edit_that_changes_results(old, new):
    search(TICKETS)
    assert "Reused" not in search(TICKETS.replace(old, new), "--write").stdout


@pytest.mark.slow
@pytest.mark.parametrize(
    ("edited", "use"),
    [
        ("strategy.py", "import strategy_helper"),
        ("strategy_helper.py", "import strategy_helper"),
        ("strategy_helper.py", "__import__('strategy_helper')"),
        ("strategy_helper.py", "def later():\n    import strategy_helper"),
    ],
)
@pytest.mark.usefixtures("few_promises")
def test_no_run_is_reused_after_an_edit_of_a_strategy_in_the_root_of_its_venv(edited, use, monkeypatch, tmp_path):
    def is_reused():
        match_loaded_files([])
        return "Reused" in search(TICKETS.replace("escrow", "own"), "--load=strategy.py").stdout

    Path("strategy_helper.py").write_text("LIMIT = 3\n")
    strategy = 'from capgame.strategies import STRATEGIES\nclass Own(STRATEGIES["escrow"]):\n    id = "own"\n'
    Path("strategy.py").write_text(f"{strategy}{use}\n")
    libraries = site.getsitepackages()
    monkeypatch.setattr(site, "getsitepackages", lambda: libraries)
    monkeypatch.setattr(sys, "prefix", str(tmp_path))
    monkeypatch.syspath_prepend(tmp_path)
    sys.modules.pop("strategy_helper", None)
    assert [is_reused(), is_reused()] == [False, True]
    Path(edited).write_text(Path(edited).read_text() + "LIMIT = 2\n")
    assert not is_reused()


@pytest.mark.slow
@pytest.mark.parametrize("is_writable", [True, False])
@pytest.mark.usefixtures("few_promises")
def test_a_damaged_or_unwritable_cache_changes_nothing(is_writable):
    expected = search(TICKETS, "--write").stdout, FILE.read_text()
    for saved in Path("cache/search").iterdir():
        saved.write_bytes(saved.read_bytes()[:-9])
    if not is_writable:
        Path("cache").rename("moved")
        Path("cache").touch()
    assert (search(TICKETS, "--write").stdout, FILE.read_text()) == expected


def test_promises_that_equal_the_templates_by_chance_are_the_authors():
    by_hand = REGISTER.replace("95%", "89%, correctness: 99%, stars: [700, 850]")
    assert not inherited_target_names(read_layout(by_hand))
    copy = copied_level_text("mine", find_level("first-cut"))
    for text in (TEMPLATE, TEMPLATE.replace("`capgame schema", ""), load_template("failover", "mine"), copy):
        assert inherited_target_names(read_layout(text)) == ["uptime", "correctness", "stars"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("offer", "lesson"), [("crdt", ""), ("raft", "lesson: {without: [freeze]}")], ids=["weak", "fails the lint"]
)
def test_inherited_promises_are_not_replaced_by_bad_ones(offer, lesson):
    text = REGISTER.replace("95%", "89%, correctness: 99%, stars: [700, 850]").replace("raft, crdt", offer)
    search(f"# `capgame schema > level.schema.json`{text}{lesson}", "--write", runs=4)
    assert "uptime: 89%, correctness: 99%" in FILE.read_text()


@pytest.mark.parametrize(
    ("reference", "others", "replaceable"),
    [
        ("east a", "east a", [0, 1, 2, 3, 4]),
        ("south n1", "south n1", [0, 1, 2, 3, 4]),
        ("west b", "east a", [0, 1]),
        ("west b", "south n1", [0, 1, 3, 4]),
    ],
)
def test_a_renaming_counts_only_if_all_plays_agree_on_it(reference, others, replaceable):
    text = TEMPLATE.replace("n1", "a").replace("n2", "b").replace("south", "east").replace("north", "west")
    text = text.replace("route east a", f"route {others}").replace(f"route {others}", f"route {reference}", 1)
    assert replaceable_play_indexes(text) == replaceable


def test_json_without_write_refuses_a_level_with_invalid_plays():
    assert search(STALE, "--json").returncode == 2


@pytest.mark.slow
@pytest.mark.usefixtures("few_promises")
def test_write_replaces_the_found_plays_of_a_yml_file():
    path = Path("mine.yml")
    path.write_text(STALE)
    capgame("frontier", "./mine.yml", "--search", "--runs=4", "--seeds=1", "--jobs=1", "--write")
    assert "gone" not in path.read_text()


@pytest.mark.slow
def test_a_search_that_runs_out_without_a_win_prints_a_longer_one():
    output = search(REGISTER.replace("95%", "99%, correctness: 99%").replace(", crdt", ""), "--write", runs=2).stdout
    assert "  capgame frontier mine.yaml --search --write --runs 240 --seeds 1\n" in output
    assert "on its worst seed" in unwrapped(output)

"""An author's level opens on the night that it was tested on, and its scores belong to its text."""

import asyncio
import json

import pytest

import capgame
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level, load_catalogue
from capgame.levels.loader import load_file, load_text
from capgame.playground.own_levels import list_own_levels, register_own_level, unregister_own_level
from capgame.records.progress import Progress
from capgame.strategies import STRATEGIES
from capgame.tui.app import launch
from capgame.tui.messages import StartShift
from capgame.tui.progress.campaign import Campaign
from capgame.views.race import Opponent
from tests.support.players import playing

TEXT = """
capgame: 1
id: kiosk
title: The Kiosk
cluster: {regions: {east: {nodes: [n1, n2], clients: 4/s}, west: {nodes: [n3], clients: 4/s}}}
strategies: {raft: {leader: n1}}
workload: {kind: register}
duration: 12s
seed: PEAR
faults: [{at: 2.5s, for: 2s, cut: east | west}]
score: {uptime: 60%}
"""
KIOSK = load_text(TEXT)
HARDER = load_text(TEXT.replace("for: 2s", "for: 6s"))


def open_level(folder, level, **options):
    campaign = Campaign(level, Progress(folder), **options)
    asyncio.run(campaign.check_best_run())
    return campaign


def play(folder, level):
    result = run_level(level).result
    Campaign(level, Progress(folder)).record_result(result, ())
    return result.score


def test_each_text_opens_once_on_its_own_seed_unless_a_night_is_asked_for(tmp_path):
    Progress(tmp_path).choose(nights=7)  # not a new player
    for level in (KIOSK, HARDER, load_text(HARDER.source + "story: New words.")):
        assert open_level(tmp_path, level, seed="FIG").next_night() == "FIG"
        open_level(tmp_path, level).chooser({})  # looking doesn't use it up
        assert open_level(tmp_path, level).next_night() == "PEAR"
        assert open_level(tmp_path, level).next_night() != "PEAR"
    shipped = find_level("sold-out")
    assert open_level(tmp_path, shipped).next_night() != shipped.seed


def test_best_of_an_earlier_text_is_marked_and_is_no_rival(tmp_path):
    score = play(tmp_path, KIOSK)
    assert open_level(tmp_path, KIOSK).race("PEAR").name
    edited = open_level(tmp_path, HARDER)
    best = edited.briefing().best
    assert (best.score, best.is_from_earlier_text, best.is_replayable) == (score, True, False)
    assert not edited.race("PEAR").name
    assert edited.best_plan is None


def test_lower_score_on_the_new_text_is_its_best_and_the_old_one_is_kept(tmp_path):
    before = play(tmp_path, KIOSK)
    after = play(tmp_path, HARDER)
    assert after < before
    assert open_level(tmp_path, HARDER).best_run.score == after
    assert open_level(tmp_path, KIOSK).briefing().best.score == before
    assert open_level(tmp_path, KIOSK).best_run.score == before
    assert Progress(tmp_path).best("kiosk").score == before


@pytest.mark.slow
def test_variant_of_a_shipped_level_neither_takes_nor_replaces_its_best_run(tmp_path):
    shipped = find_level("first-cut")
    variant = capgame.run("first-cut", faults=["{at: 3s, for: 2s, crash: n1}"])._level
    score = play(tmp_path, shipped)
    assert open_level(tmp_path, variant).best_run is None
    lower = play(tmp_path, variant)
    assert lower < score
    assert [open_level(tmp_path, level).best_run.score for level in (shipped, variant)] == [score, lower]


def play_in_older_version(folder, level):
    """Leave a save that names no text."""
    result = run_level(level).result
    progress = Progress(folder)
    progress.record(result)
    run = {"night": result.seed, "offer": result.offer, "knobs": {}}
    progress.choose(courses={level.id: {"score": result.score, "course": [], "run": run, "moves": []}})
    return result.score


def test_best_of_an_older_version_stays_current_on_its_own_text(tmp_path):
    score = play_in_older_version(tmp_path, KIOSK)
    best = open_level(tmp_path, KIOSK).briefing().best
    assert (best.score, best.is_from_earlier_text, best.is_replayable) == (score, False, True)


@pytest.mark.parametrize("edited", [HARDER, load_text(TEXT.replace("raft: {leader: n1}", "chain: {}"))])
def test_best_of_an_older_version_counts_only_for_a_text_that_repeats_it(tmp_path, edited):
    before = play_in_older_version(tmp_path, KIOSK)
    assert open_level(tmp_path, edited).briefing().best.is_from_earlier_text
    after = play(tmp_path, edited)
    assert after < before
    assert open_level(tmp_path, edited).briefing().best.score == after
    best = open_level(tmp_path, KIOSK).briefing().best
    assert (best.score, best.is_from_earlier_text, best.is_replayable) == (before, False, True)


@pytest.mark.parametrize(("stars", "is_earlier"), [("[990, 999]", True), ("[501, 502]", False)])
def test_best_of_an_older_version_needs_its_stars_too_and_stays_with_its_own_text(tmp_path, stars, is_earlier):
    play_in_older_version(tmp_path, KIOSK)
    edited = load_text(TEXT.replace("60%", f"60%, stars: {stars}"))
    assert open_level(tmp_path, edited).briefing().best.is_from_earlier_text == is_earlier
    assert open_level(tmp_path, KIOSK).briefing().best.is_replayable


def test_a_strategy_that_raises_in_the_replay_of_an_old_best_stops_nothing_and_loses_nothing(tmp_path, monkeypatch):
    play_in_older_version(tmp_path, KIOSK)
    with monkeypatch.context() as patch:
        patch.setattr(STRATEGIES["raft"], "__init__", lambda *_: 1 / 0)
        assert open_level(tmp_path, KIOSK).next_night() == "PEAR"
    assert open_level(tmp_path, KIOSK).briefing().best.is_replayable


@pytest.mark.parametrize("way_in", ["briefing", "shift", "sharing"])
async def test_best_of_an_older_version_is_checked_on_every_way_in_without_a_worker(tmp_path, way_in):
    play_in_older_version(tmp_path, KIOSK)
    async with playing(tmp_path, level=HARDER, skip_home=way_in == "briefing", analysed=False) as player:
        if way_in == "shift":
            player.app.post_message(StartShift())
            await player.look()
        elif way_in == "sharing":
            await player.do("share")
        assert Progress(tmp_path).is_from_earlier_text(HARDER)


def test_new_prose_leaves_the_best_current(tmp_path):
    play(tmp_path, KIOSK)
    assert open_level(tmp_path, load_text(TEXT + "story: New words.")).briefing().best.is_replayable


def test_imported_save_keeps_the_texts_apart(tmp_path):
    scores = [play(tmp_path / "home", KIOSK), play(tmp_path / "work", HARDER)]
    progress = Progress(tmp_path / "home")
    progress.take_in(json.loads((tmp_path / "work" / "progress.json").read_text(encoding="utf-8")))
    assert [progress.for_text(level).best("kiosk").score for level in (KIOSK, HARDER)] == scores


@pytest.mark.parametrize("texts", [7, {KIOSK.hash: {"best": []}}])
def test_malformed_texts_in_a_save_count_as_absent(tmp_path, texts):
    (tmp_path / "progress.json").write_text(json.dumps({"levels": {"kiosk": {"texts": texts}}}), encoding="utf-8")
    score = play(tmp_path, KIOSK)
    assert open_level(tmp_path, KIOSK).briefing().best.score == score


@pytest.mark.slow
async def test_screens_mark_the_earlier_best_and_compare_nothing_with_it(tmp_path):
    score = play(tmp_path, KIOSK)
    async with playing(tmp_path, size=(80, 24), level=HARDER, skip_home=True) as player:
        assert tr("saving.earlier-best", score=score) in player.text
        await player.end_with(run_level(HARDER).result)
        assert player.app.screen.report.best is None


def test_received_level_is_listed_once_with_the_players_own_and_in_no_campaign(tmp_path, monkeypatch):
    apps = []
    monkeypatch.setattr(launch, "run_app", lambda app, **_: apps.append(app))
    for _ in range(2):
        launch.launch_game(
            KIOSK, seed="FIG", saves=str(tmp_path), against=Opponent(ScoredRun(KIOSK, run_level(KIOSK).result), "")
        )
    [listed] = list_own_levels(Progress(tmp_path))
    assert load_file(listed.file).hash == KIOSK.hash
    assert apps[0].campaign.next_night() == "FIG"
    assert "kiosk" not in [level.id for level in apps[0]._navigation._player_campaign.levels]


def test_received_level_never_replaces_an_own_one_with_its_id(tmp_path):
    own = tmp_path / "kiosk.yaml"
    own.write_text(TEXT, encoding="utf-8")
    register_own_level(Progress(tmp_path), own, "The Kiosk")
    open_level(tmp_path, HARDER).mark_received(None)
    assert {level.hash for level in list_own_levels(Progress(tmp_path))} == {KIOSK.hash, HARDER.hash}
    assert own.read_text(encoding="utf-8") == TEXT


def test_a_played_file_is_listed_with_the_players_own_levels_and_not_in_on_call(tmp_path):
    file = tmp_path / "kiosk.yaml"
    file.write_text(TEXT, encoding="utf-8")
    level = find_level(str(file))
    campaign = Campaign(level, Progress(tmp_path), load_catalogue)
    campaign.record_result(run_level(level).result, ())
    home = campaign.home()
    assert ([station.id for station in home.stations], home.packs[home.pack_index].title) == (["kiosk"], "Your levels")
    assert campaign.next_level() is None
    campaign.select_where_left_off("on-call")
    assert "kiosk" not in [station.id for station in campaign.home().stations]
    assert [own.file for own in list_own_levels(Progress(tmp_path))] == [file]


def test_playing_does_not_list_a_file_that_the_player_removed_from_the_list(tmp_path):
    file = tmp_path / "kiosk.yaml"
    file.write_text(TEXT, encoding="utf-8")
    unregister_own_level(Progress(tmp_path), file)
    play(tmp_path, load_file(file))
    assert not list_own_levels(Progress(tmp_path))


def test_best_of_an_older_version_is_not_rescored_for_another_correctness_target(tmp_path):
    text = TEXT.replace("raft: {leader: n1}", "crdt: {}").replace("60%", "60%, correctness: 50%")
    score = play_in_older_version(tmp_path, load_text(text))
    best = open_level(tmp_path, load_text(text.replace("50%", "70%"))).briefing().best
    assert (best.score, best.is_from_earlier_text) == (score, True)

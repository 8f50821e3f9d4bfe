"""A released level id keeps its scenario, its offers and the names of its plays. A redesign needs a new id."""

import json
from pathlib import Path

import pytest

from capgame.levels.catalogue import find_level, shipped_editions
from capgame.levels.discovery import EARLIER_EDITIONS_FOLDER, EDITION_INDEX_FILE, shipped_folder
from capgame.levels.editions import read_edition_index

HERE = Path(__file__).parent
FROZEN = {
    name: frozen
    for path in sorted(HERE.glob("levels-*.json"))
    for name, frozen in json.loads(path.read_text(encoding="utf-8")).items()
}
EDITIONS = read_edition_index(shipped_folder() / EARLIER_EDITIONS_FOLDER / EDITION_INDEX_FILE)


@pytest.mark.sampled
@pytest.mark.parametrize("name", FROZEN)
def test_a_released_id_keeps_its_scenario_offers_and_plays(name):
    level, frozen = find_level(name), FROZEN[name]
    assert level.hash == frozen["hash"], "the scenario has changed: ship the redesign under a new id"
    assert [offer.name for offer in level.offers] == frozen["offers"]
    assert set(frozen["plays"]) <= {play.name for play in level.plays}


def test_the_index_has_every_kept_and_every_released_edition():
    indexed = {(edition.level, edition.hash) for edition in EDITIONS}
    kept = {tuple(path.name.split(".")[:2]) for path in (shipped_folder() / EARLIER_EDITIONS_FOLDER).glob("*.level")}
    released = {tuple(line.split()) for line in (HERE / "editions.txt").read_text(encoding="ascii").splitlines()}
    current = {(edition.level, find_level(edition.level).hash) for edition in EDITIONS}
    assert indexed == kept | current
    assert released <= indexed


def test_editions_are_numbered_from_one_in_the_order_of_their_dates():
    for name in FROZEN:
        editions = shipped_editions(name)
        assert [edition.number for edition in editions] == list(range(1, len(editions) + 1))
        assert [edition.date for edition in editions] == sorted(edition.date for edition in editions)
        assert editions[-1].hash == FROZEN[name]["hash"]

"""The side levels of a user's pack."""

import pytest

from capgame.levels.campaign import (
    CampaignRecord,
    in_map_order,
    level_to_resume,
    levels_in_campaign,
    main_line,
    next_level,
    position_label,
    required_level,
)
from capgame.levels.catalogue import find_level, load_all_levels, load_catalogue
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.levels.packs import format_manifest, read_pack
from capgame.levels.template import new_level_text

pytestmark = pytest.mark.slow


def load(folder, side):
    manifest = f'id = "my"\ntitle = "Mine"\nsequential = true\norder = ["one", "two"]\nside = {side}\n'
    (folder / "pack.toml").write_text(manifest)
    for name in ("one", "two", "extra"):
        (folder / f"{name}.yaml").write_text(new_level_text(name))
    catalogue = load_catalogue([folder])
    return [level for level in catalogue.levels if level.campaign == "my"], catalogue.problems


def test_a_side_level_opens_with_its_parent_locks_nothing_and_leads_back(tmp_path):
    levels, problems = load(tmp_path, '{one = ["extra"]}')
    one, two, extra = levels
    assert (problems, list(map(position_label, levels))) == ((), ["1", "2", "1a"])
    assert [required_level(level, levels, CampaignRecord()) for level in levels] == [None, one, None]
    past = CampaignRecord({"my/one": 1}, last="my/extra")
    assert not any(required_level(level, levels, past) for level in levels)
    assert [next_level(levels, past, f"my/{level.id}") for level in levels] == [two, None, two]
    assert level_to_resume(levels, past) == two
    assert level_to_resume(levels, CampaignRecord({"my/one": 1, "my/two": 1})) == extra


@pytest.mark.parametrize(
    "side",
    [
        '["extra"]', '{one = "extra"}', "{one = [[1]]}", '{one = ["extra"], two = ["extra"]}', '{on = ["extra"]}',
        '{one = ["two"]}', '{extra = ["extra"]}', '{one = ["extr"]}',
    ],
)  # fmt: skip
def test_a_bad_entry_is_reported_and_its_level_stays_on_the_main_line(tmp_path, side):
    levels, (problem,) = load(tmp_path, side)
    assert "side" in str(problem)
    assert [level.branch for level in levels] == [None] * 3


@pytest.mark.parametrize(
    ("ids", "order", "side"),
    [(["one", "extra"], ("one",), {"one": ["extra"]}), (["two", "extra"], ("two", "extra"), {})],
)
def test_a_manifest_written_for_some_levels_keeps_their_side_levels(tmp_path, ids, order, side):
    load(tmp_path, '{one = ["extra"]}')
    (tmp_path / "pack.toml").write_text(format_manifest(read_pack(tmp_path).restricted_to(ids)))
    pack = read_pack(tmp_path)
    assert (pack.order, pack.side, pack.problems) == (order, side, ())


def test_a_users_copy_of_an_on_call_level_keeps_its_place(tmp_path):
    for name in ("ten-million-likes", "two-rooms"):
        (tmp_path / f"{name}.yaml").write_text(find_level(name).source, encoding="utf-8")

    def places(folders):
        levels = in_map_order(levels_in_campaign(load_all_levels(folders), "on-call"))
        return [(position_label(level), level.id) for level in levels]

    assert places([tmp_path]) == places([])


def test_after_the_main_campaigns_line_only_a_player_in_a_side_level_resumes_with_one():
    levels = levels_in_campaign(load_all_levels(), MAIN_CAMPAIGN)
    stars = {level.id: 1 for level in main_line(levels)}
    finale = main_line(levels)[-1]
    assert level_to_resume(levels, CampaignRecord(stars, last=finale.id)) == finale
    past = CampaignRecord({**stars, "the-like-button": 1}, last="the-like-button")
    assert level_to_resume(levels, past).id == "nothing-is-broken"

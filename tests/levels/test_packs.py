"""A folder with a manifest is a campaign. One bad file doesn't hide the others."""

import json
import shutil
from pathlib import Path

import pytest

from capgame.levels.campaign import levels_in_campaign
from capgame.levels.catalogue import find_level, load_catalogue
from capgame.levels.index import level_key, with_pack_of
from capgame.levels.packs import read_pack
from tests.support.command import capgame
from tests.support.pack_folders import level_text, write_pack
from tests.support.platforms import needs_symlinks
from tests.support.quotes import quote, refusal


def own_keys(*folders):
    return [level_key(level) for level in load_catalogue(folders).levels if not level.shipped]


def test_the_shipped_campaigns_are_packs():
    catalogue = load_catalogue()
    main, on_call, *_ = catalogue.packs
    assert (main.title, on_call.title, catalogue.problems) == ("Pick a Side", "On Call", ())
    assert tuple(level.id for level in levels_in_campaign(catalogue.levels, main.id)) == main.listed
    assert {level.campaign for level in catalogue.levels} == {pack.id for pack in catalogue.packs}


def test_pack_levels_follow_the_manifest_order_with_unlisted_ones_last(tmp_path):
    pack = write_pack(tmp_path / "My Outages", "alpha", "bravo", "zulu", order=["zulu", "bravo"])
    levels = levels_in_campaign(load_catalogue([pack]).levels, "my-outages")
    assert [(level.id, level.number) for level in levels] == [("zulu", 1), ("bravo", 2), ("alpha", 3)]


def test_packs_are_sorted_by_position(tmp_path):
    write_pack(tmp_path / "early", "one", position=0)
    write_pack(tmp_path / "late", "one")
    ids = [pack.id for pack in load_catalogue([tmp_path]).packs]
    assert (ids[:2], ids[-1]) == (["early", "main"], "late")


def test_packs_may_reuse_ids(tmp_path):
    for name in ("a", "b"):
        write_pack(tmp_path / name, "first-cut")
    assert own_keys(tmp_path) == ["a/first-cut", "b/first-cut"]
    assert find_level("b/first-cut", [tmp_path]).campaign == "b"
    assert find_level("on-call/first-cut", [tmp_path]).shipped
    with refusal("packs.in-one-pack"):
        find_level("first-cut", [tmp_path])


def test_a_level_named_by_its_path_brings_its_pack(tmp_path):
    pack = write_pack(tmp_path / "mine", "one", "two")
    level = find_level(str(pack / "two.yaml"))
    assert (level_key(level), level.number) == ("mine/two", 2)
    assert with_pack_of(level, ()) == (pack.resolve(),)
    assert with_pack_of(level, [tmp_path]) == (tmp_path,)


def test_a_pack_does_not_change_the_hash_of_a_level(tmp_path):
    pack = write_pack(tmp_path / "mine", "one", "two")
    shutil.copy(pack / "two.yaml", tmp_path)
    assert find_level("mine/two", [pack]).hash == find_level(str(tmp_path / "two.yaml")).hash


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("broken.yaml", b"capgame: 1\nid: [broken\n"),
        ("compose.yaml", b"services: {web: {image: nginx}}\n"),
        ("empty.yaml", b""),
        ("binary.yaml", b"\xff\xfe\0\x01\x80"),
        ("misnamed.yaml", level_text("other").encode()),
        ("short.yml", level_text("short").encode()),
        ("pack.yaml", b"title: Mine\n"),
        ("zz/one.yaml", level_text("one").encode()),
        ("chair/puzzle.yaml", b"nonsense\n"),
        ("pack.toml", b"title = Mine\n"),
        ("pack.toml", b'title = "Mine"\norder = ["one", "gone", "two"]\n'),
        ("pack.toml", b'title = "\\u001b[31m"\n'),
        ("pack.toml", b'title = "Mine"\nsequental = true\n'),
        ("pack.toml", b'title = "Mine"\norder = "one"\n'),
        ("pack.toml", b""),
    ],
)
@pytest.mark.slow
def test_bad_file_in_a_pack_is_reported_and_the_other_levels_load(tmp_path, name, content):
    pack = write_pack(tmp_path / "mine", "one", "two")
    (pack / name).parent.mkdir(exist_ok=True)
    (pack / name).write_bytes(content)
    listed = capgame("levels", "--levels", str(pack), "--json")
    assert listed.returncode == 0
    assert json.loads(listed.stdout)["packs"][-1]["levels"] == ["one", "two"]
    assert str(pack / name) in listed.stderr
    assert "\x1b" not in listed.stderr
    assert capgame("run", "mine/two", "--levels", str(pack), "--until", "1ms").returncode == 0
    if "chair" not in name:
        assert load_catalogue([pack]).broken_files == (Path(name).name,)
        assert capgame("lint", str(pack), "--fast").returncode == 1


def test_a_file_with_many_problems_takes_two_lines(tmp_path):
    (write_pack(tmp_path / "mine", "one") / "compose.yaml").write_text("services: {}")
    assert len(capgame("levels", "--levels", str(tmp_path)).stderr.splitlines()) == 2


def test_folders_may_be_repeated_and_nested(tmp_path):
    folders = [write_pack(tmp_path / name, "one") for name in ("a", "b")] + [tmp_path]
    listed = capgame("levels", "--json", *(f"--levels={folder}" for folder in folders))
    assert [pack["id"] for pack in json.loads(listed.stdout)["packs"] if not pack["shipped"]] == ["a", "b"]
    assert listed.stderr == ""


def test_the_advice_for_a_missing_id_is_the_name_of_the_file(tmp_path):
    (tmp_path / "two-coasts.yaml").write_text(level_text("one").replace("id: one\n", ""))
    assert quote("loader.add", example="id: two-coasts") in capgame("run", str(tmp_path / "two-coasts.yaml")).stderr


def test_pack_ignores_files_that_are_not_levels(tmp_path):
    pack = write_pack(tmp_path / "mine", "one")
    for name in ("README.md", "._one.yaml", "one.playtest.yaml", "level.schema.json"):
        (pack / name).write_text("anything")
    assert load_catalogue([pack]).problems == ()


def test_a_manifest_saved_on_windows_reads_the_same(tmp_path):
    pack = write_pack(tmp_path / "mine", "one")
    plain = read_pack(pack)
    plain.manifest.write_bytes(plain.manifest.read_text(encoding="utf-8").replace("\n", "\r\n").encode("utf-8-sig"))
    assert (read_pack(pack), read_pack(pack).problems) == (plain, ())


def test_a_pack_cannot_take_the_id_of_another(tmp_path):
    pack = write_pack(tmp_path / "main", "one")
    assert own_keys(pack) == ["main-2/one"]
    assert load_catalogue([pack]).broken_files == ("pack.toml",)


def test_a_folder_in_which_nothing_loads_is_an_error(tmp_path):
    (tmp_path / "broken.yaml").write_text("id: [")
    assert capgame("levels", "--levels", str(tmp_path)).returncode == 2


def test_missing_shipped_levels_are_an_error_message(tmp_path, monkeypatch):
    monkeypatch.setattr("capgame.levels.index.shipped_folder", lambda: tmp_path)
    listed = capgame("levels")
    assert listed.returncode == 2
    assert quote("packs.none-shipped") in listed.stderr


@needs_symlinks
def test_an_unreadable_file_does_not_stop_the_lint_of_its_pack(tmp_path):
    pack = write_pack(tmp_path / "mine", "one")
    (pack / "gone.yaml").symlink_to("nowhere")
    linted = capgame("lint", str(pack), "--fast")
    assert linted.returncode == 1
    assert "gone.yaml" in linted.stdout
    assert "one.yaml" in linted.stdout
    assert capgame("lint", str(pack / "gone.yaml"), "--fast").returncode == 2


def test_a_level_of_a_pack_that_was_not_named_is_suggested_by_its_path(tmp_path, monkeypatch):
    write_pack(tmp_path / "mine", "one")
    monkeypatch.chdir(tmp_path)
    with refusal("errors.did-you-mean", names="mine/one.yaml"):
        find_level("mine/one")


def test_sweep_finds_a_level_in_a_pack(tmp_path):
    pack = write_pack(tmp_path / "mine", "one")
    swept = capgame("sweep", "mine/one", "--levels", str(pack), "--seeds", "1", "--jobs", "1", "--json")
    assert [run["level"] for run in json.loads(swept.stdout)["runs"]] == ["one"]


@pytest.mark.parametrize(("key", "meant"), [("name", "title"), ("levels", "order")])
def test_wrong_manifest_key_gets_a_suggestion(tmp_path, key, meant):
    (problem,) = read_pack(write_pack(tmp_path / "mine", "one", **{key: "x"})).problems
    assert quote("errors.did-you-mean", names=meant) == problem.advice


@pytest.mark.parametrize(
    ("text", "position", "released_suffix"),
    [
        ('title = "Mine"\n\n  colour = 1', "3:3", ":3"),
        ('title = "Mine"\n "order" = ["gone"]', "2:3", ""),
        ('title = "Mine"\n[side]\ngone = ["one"]', "2:2", ""),
        ("\ntitle = Mine", "2:9", ":2"),
        ('title = "Mine"\norder = ["one"\n', "2:1", ":1"),
        ('\norder = ["one"]', "1:1", ":1"),
    ],
)
def test_an_error_in_a_manifest_has_a_line_and_a_column_and_keeps_its_json(tmp_path, text, position, released_suffix):
    manifest = write_pack(tmp_path / "mine", "one") / "pack.toml"
    manifest.write_text(text, encoding="utf-8")
    assert capgame("lint", str(manifest.parent), "--fast").stdout.startswith(f"{manifest}:{position}: ")
    reports = json.loads(capgame("lint", str(manifest.parent), "--fast", "--json").stdout)["levels"]
    assert [finding["where"] for report in reports for finding in report["findings"]] == [
        f"{manifest}{released_suffix}"
    ]

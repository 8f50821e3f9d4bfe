"""`capgame site`, as far as it can be tested without Node.js."""

from __future__ import annotations

import hashlib
import io
import re
import subprocess
import sys
import tarfile
import tomllib
from importlib.metadata import packages_distributions
from pathlib import Path

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from capgame.errors import CapgameError
from capgame.levels.catalogue import load_catalogue
from capgame.levels.index import level_key
from capgame.levels.template import new_level_text
from capgame.web.static import build, packages
from tests.support.command import capgame
from tests.support.pack_folders import write_pack
from tests.support.quotes import quote, refusal

ROOT = Path(__file__).parents[2]


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        (["taken"], quote("outputs.site")),
        (["two-rooms.yaml"], quote("errors.is-not", expected=quote("errors.a-folder"))),
        (["new", "--level", "gone.yaml"], "no such file"),
        (["new", "--level", "two-rooms.yaml"], quote("site.own-id")),
        (["new", "--title", "a\nb"], quote("site.title", most=100)),
        (["new"], quote("site.needs-node")),
    ],
)
def test_bad_input_is_refused_before_anything_is_written(words, expected, tmp_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", "")
    Path("taken").mkdir()
    Path("taken/index.html").write_text("somebody's")
    Path("two-rooms.yaml").write_text(new_level_text("two-rooms"), encoding="utf-8")
    before = sorted(tmp_path.rglob("*"))
    ended = capgame("site", *words)
    assert (ended.returncode, sorted(tmp_path.rglob("*"))) == (2, before)
    assert expected in ended.stderr


def test_rebuilding_replaces_the_site_and_keeps_other_files(tmp_path: Path) -> None:
    (tmp_path / "CNAME").write_text("example.org")
    for edition in (b"old", b"new"):
        build._check_site_files(tmp_path)
        build._write_site_files(tmp_path, "<b>$5 & co", dict.fromkeys(build.STARTUP_FILES, edition), b"")
    (game,) = tmp_path.glob("game-*")
    page = (tmp_path / "index.html").read_text(encoding="utf-8")
    assert (game / "image.bin").read_bytes() == b"new"
    assert (tmp_path / "CNAME").exists()
    assert "<title>&lt;b&gt;$5 &amp; co</title>" in page
    assert f'"{game.name}/image.bin"' in (tmp_path / "offline.js").read_text(encoding="utf-8")


def test_a_site_has_the_packs_without_their_broken_files(tmp_path: Path, monkeypatch) -> None:
    write_pack(tmp_path / "packs" / "b", "first-cut", "alpha", title='"Côté" 包', sequential=True)
    write_pack(tmp_path / "packs" / "chair-side", "broken", "alpha").joinpath("broken.yaml").write_text("id: [")

    def write_levels(folder, _title, levels, _runtime, _report, packs):
        build._write_tree(folder, build.own_level_files(levels, packs))
        return 0

    monkeypatch.setattr("capgame.cli.commands.site.write_site", write_levels)
    built = capgame("site", str(tmp_path / "site"), "--levels", str(tmp_path / "packs"))
    assert (built.returncode, "broken.yaml" in built.stderr, "#level=b/first-cut" in built.stdout) == (0, True, True)
    catalogue = load_catalogue([tmp_path / "site"])
    own = [level_key(level) for level in catalogue.levels if not level.shipped]
    assert (own, catalogue.problems) == (["b/first-cut", "b/alpha", "chair-side/alpha"], ())
    assert (catalogue.packs[-2].title, catalogue.packs[-2].sequential) == ('"Côté" 包', True)


def test_the_page_names_no_host() -> None:
    texts = [path.read_text(encoding="utf-8") for path in build.PAGE_FOLDER.iterdir() if path.suffix != ".svg"]
    assert [found for text in texts for found in re.findall(r"\w+://\S+", text)] == []


def test_runtime_package_must_match_its_pinned_hash(tmp_path: Path, monkeypatch) -> None:
    """npm is needed only if a package is missing."""
    file = tmp_path / "some-thing-1.0.tgz"
    with tarfile.open(file, "w:gz") as tar:
        tar.addfile(tarfile.TarInfo("package/LICENSE"), io.BytesIO())
    pin = packages.PackagePin("npm", "@some/thing@1.0", hashlib.sha256(file.read_bytes()).hexdigest())
    monkeypatch.setattr(packages, "read_pins", lambda: [pin])
    monkeypatch.setenv("PATH", "")
    assert packages.load_packages(tmp_path, print)["@some/thing"].licences == {"LICENSE": b""}
    file.write_bytes(file.read_bytes() + b"\0")
    with refusal("site.pinned"):
        packages.load_packages(tmp_path, print)
    file.unlink()
    with pytest.raises(CapgameError, match=quote("site.needs-node", name="npm").pattern):
        packages.load_packages(tmp_path, print)


def test_pinned_libraries_satisfy_the_project_requirements() -> None:
    """The unpinned dependencies aren't used in the browser."""
    pinned = {pin.name: pin.requirement.partition("==")[2] for pin in packages.read_pins() if pin.tool == "pip"}
    asked = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]["dependencies"]
    wanted = {one.name.replace(".", "-"): one.specifier for one in map(Requirement, asked)}
    assert wanted.keys() - pinned.keys() == {"argcomplete", "chardet", "outcome", "pyperclip", "pytest", "trio"}
    assert [name for name in wanted.keys() & pinned.keys() if pinned[name] not in wanted[name]] == []


@pytest.mark.slow
def test_the_image_imports_only_pinned_packages() -> None:
    """A module that imports pytest or trio stops the build, which otherwise only a machine with Node.js notices."""
    script = "import sys\nbefore = {*sys.modules}\nfrom capgame.web.static import image\nimage._import_all()\n"
    script += "print(*{name.partition('.')[0] for name in sys.modules.keys() - before})"
    imported = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True, check=True).stdout.split()
    providers = packages_distributions()
    distributions = {canonicalize_name(name) for top in imported for name in providers.get(top, ())}
    pinned = {pin.requirement.partition("==")[0] for pin in packages.read_pins()}
    assert "textual" in distributions
    assert distributions - pinned <= {"capgame"}

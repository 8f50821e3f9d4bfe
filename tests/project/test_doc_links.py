"""The links, repository paths and manual topics that the documentation names all exist."""

import re
from pathlib import Path

import pytest

from capgame.cli.commands.docs import COMMANDS_TOPIC, manual_topics
from capgame.i18n import CATALOGUE_FOLDER

ROOT = Path(__file__).parents[2]
FOLDERS = ("capgame", "docs", "examples", "levels", "saves/reference", "tests", ".ci")
PAGES = sorted([*ROOT.glob("*.md"), *(page for folder in FOLDERS for page in (ROOT / folder).rglob("*.md"))])
FENCED_CODE = re.compile(r"^```.*?^```", re.DOTALL | re.MULTILINE)
LINK = re.compile(r"\]\((?!\w+:)([^)#\s]*)(?:#([^)\s]+))?\)")
# A path counts if it starts with a top-level folder, or is a Python file in a folder. Others are the reader's own.
TOP_LEVEL_PATH = re.compile(rf"(?<![\w./-])(?:{'|'.join(map(re.escape, FOLDERS))})/[\w./-]*[\w/](?![\w*-]|[./][\w*])")
MODULE_PATH = re.compile(r"`(\w+/[\w/]+\.py)`")


def anchors(page):
    """Return the anchors that GitHub makes of the page's headings."""
    headings = re.findall(r"^#+ (.*)$", FENCED_CODE.sub("", page.read_text(encoding="utf-8")), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def broken_links(page):
    broken = []
    for name, anchor in LINK.findall(FENCED_CODE.sub("", page.read_text(encoding="utf-8"))):
        target = page.parent / name if name else page
        if not target.exists() or (anchor and anchor not in anchors(target)):
            broken.append(f"{name}#{anchor}" if anchor else name)
    return broken


def missing_paths(page):
    text = page.read_text(encoding="utf-8")
    names = {*TOP_LEVEL_PATH.findall(text), *MODULE_PATH.findall(text)}
    bases = (ROOT, ROOT / "capgame", page.parent)
    return sorted(name for name in names if not any((base / name).exists() for base in bases))


@pytest.mark.sampled
@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.relative_to(ROOT).as_posix())
def test_links_and_paths_exist(page):
    assert broken_links(page) + missing_paths(page) == []


def test_broken_links_and_missing_paths_are_detected(tmp_path):
    page = tmp_path / "page.md"
    page.write_text(
        "# A `title`\n[a](#a-title) [b](#other) [c](gone.md) [d](https://example.org/capgame/x)\n"
        "`sim/node.py`, `sim/gone.py`, tests/README.md and tests/gone/.\n"
    )
    assert broken_links(page) == ["#other", "gone.md"]
    assert missing_paths(page) == ["sim/gone.py", "tests/gone/"]


@pytest.mark.slow
def test_pages_named_in_messages_and_code_exist():
    sources = [*PAGES, *CATALOGUE_FOLDER.rglob("*.po"), *(ROOT / "capgame").rglob("*.py")]
    mention = re.compile(r"capgame docs ([a-z][a-z-]+)\b(?! the manual)|(?<![\w/])docs/([\w-]+)\.md")
    named = {"".join(found) for path in sources for found in mention.findall(path.read_text(encoding="utf-8"))}
    assert named - {COMMANDS_TOPIC, *manual_topics()} == set()

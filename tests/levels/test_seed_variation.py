"""Levels that vary with the seed, and plays that are timed from their pages."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.analyses.reruns.trials import run_play
from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.levels.hashing import compute_level_hash
from capgame.levels.loader import load_text
from capgame.levels.nights import as_written, draw_night, varies_by_night
from capgame.levels.paging import console_opens_at, page_times
from capgame.levels.playtest import load_playtest
from capgame.levels.template import new_level_text
from tests.support.quotes import QuotableText, is_not, quote, refusal

S = 1_000_000
PLAIN = """
capgame: 1
id: open
title: Open
act: 1
cluster:
  regions:
    us: {nodes: n1 n2, clients: 10/s}
    eu: {nodes: n3, clients: 5/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies: {raft: {leader: n1}}
workload: {kind: register, keys: 8, reads: 70%}
deadline: 400ms
duration: 40s
seed: KIWI
faults:
  - {at: 10s, for: 10s, cut: n3 | n1 n2}
  - {at: 30s, for: 5s, warn: 3s, crash: n1}
moves: {budget: 3, allow: [route]}
score: {uptime: 90%}
plays:
  - {name: one, moves: [14s route eu n1], expect: ["15s leader is n1"]}
"""
OPEN = (
    PLAIN.replace("at: 10s, for: 10s", "at: 8s..12s, for: 8s..12s")
    .replace("at: 30s", "at: fault 1 + 20s")
    .replace("crash: n1", "crash: n1 or n2")
    .replace("14s route", "page 1 + 2s route")
    .replace("15s leader", "page 1 + 3s leader")
)


def test_run_uses_the_faults_drawn_for_its_seed() -> None:
    """The hash stays that of the file."""
    level = load_text(OPEN)
    settings = [configure_run(level, seed=seed) for seed in ("A1", "A2", "A3", "A4")]
    assert len({setting.level.faults for setting in settings}) == 4
    assert (
        {compute_level_hash(setting.level) for setting in settings}
        == {level.hash}
        == {compute_level_hash(as_written(level))}
    )
    assert configure_run(settings[0].level, seed="A2").level == settings[1].level, "any night leads to any other"
    assert draw_night(level) == level == configure_run(level).level, "what was read is its own night"
    for setting in settings:
        first, second = setting.level.faults
        assert second.at == first.at + 20 * S
        assert page_times(setting.level) == (first.at + 2 * S, second.at - 3 * S)


def test_level_without_variation_is_the_same_for_every_seed() -> None:
    level = load_text(PLAIN)
    assert not varies_by_night(level)
    assert configure_run(level, seed="A1").level is level
    assert load_text(OPEN).hash != level.hash


@pytest.mark.slow
def test_moves_and_claims_are_timed_from_the_drawn_pages() -> None:
    """The result records absolute times."""
    level = load_text(OPEN)
    for seed in ("A1", "A2"):
        run = run_level(level, seed=seed, moves=["page 1 + 2s route eu n1"], until_us=20 * S)
        assert [move.at_us for move in run.result.moves] == [page_times(run.config.level)[0] + 2 * S]
    tried = run_play(level, level.plays[0])
    assert tried.failed == ()


def test_moves_from_page_opens_the_console_at_the_first_page() -> None:
    """Without the key, it opens at once."""
    level = load_text(OPEN.replace("allow: [route]", "allow: [route], from: page"))
    assert [console_opens_at(draw_night(level, seed)) for seed in ("A1", "A2")] == [
        page_times(draw_night(level, seed))[0] for seed in ("A1", "A2")
    ]
    assert console_opens_at(load_text(OPEN)) == 0


@pytest.mark.parametrize(
    ("was", "now", "expected"),
    [
        ("at: 8s..12s", "at: 12s..8s", "x:17:10: faults[0].at: "
         + is_not("12s..8s", "faults.ascending")),
        ("at: 8s..12s", "at: 30s..50s", "x:17:10: faults[0].at: "
         + is_not("30s..50s", "loader.within-shift-of", duration="40s")),
        ("fault 1 + 20s", "fault 2 + 20s",
         "faults[1].at: " + is_not("fault 2 + 20s", "loader.after-earlier-fault")),
        ("fault 1 + 20s", "fault 1 + 30s", "x:18:10: faults[1].at: "
         + is_not("fault 1 + 30s", "loader.within-shift-of", duration="40s")),
        ("fault 1 + 20s", "fault 1 + 1s, say: x", quote("errors.is-not", expected=quote("faults.read"))),
        ("crash: n1 or n2", "crash: n1 or n7", "x:18:57: faults[1].crash: " + is_not("n7", "faults.node-or-region")),
        ("page 1 + 2s route", "page 0 + 2s route", "moves[0]: "
         + is_not("page 0 + 2s route eu n1", "values.page-from-one")),
        ("page 1 + 2s route", "page 7 + 2s route", quote("values.pages", count=2)),
        ("page 1 + 2s route", "page 2 + 35s route", quote("errors.is-not",
         expected=quote("loader.within-shift-of", duration="40s")) + " — " + quote("loader.that-night")),
        ("page 1 + 3s leader", "page 3 + 3s leader", "x:22:61: plays[0].expect[0]: "),
        ("allow: [route]", "allow: [route], from: pager", "moves.from: " + is_not("pager", "loader.a-moves-from")),
    ],
)  # fmt: skip
def test_invalid_range_or_page_time_is_reported_at_its_position(was: str, now: str, expected: str) -> None:
    assert was in OPEN
    with pytest.raises(BadInput) as refused:
        load_text(OPEN.replace(was, now, 1), "x")
    assert expected in QuotableText(refused.value)


def test_moves_from_page_needs_something_that_pages() -> None:
    """Otherwise no move would ever be accepted."""
    text = new_level_text("quiet")
    start, end = text.index("faults:"), text.index("\nmoves:")
    with refusal("loader.nothing-pages"):
        load_text(text[:start] + text[end:])


def test_playtest_page_references_are_validated(tmp_path: Path) -> None:
    (tmp_path / "open.yaml").write_text(OPEN, encoding="utf-8")
    path = tmp_path / "open.playtest.yaml"
    text = "level: open.yaml\nplays:\n  - {name: a, seed: A1, moves: [page 1 + 4s route eu n1], expect: [stars > 0]}\n"
    path.write_text(text, encoding="utf-8")
    assert load_playtest(path).plays[0].moves == ("page 1 + 4s route eu n1",)
    path.write_text(text.replace("page 1", "page 5"), encoding="utf-8")
    with refusal("open.playtest.yaml:3:33: plays[0].moves[0]: … " + quote("values.pages", count=2)):
        load_playtest(path)

"""The timeline shows the times that a story or page gives, and nothing more."""

import re

import pytest

from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level
from capgame.levels.forecast import BEFORE_SHIFT, forecast_at
from capgame.levels.loader import load_text
from capgame.levels.paging import page_calls
from capgame.levels.scenarios import force_cause
from capgame.views.forecast.builder import forecast_view

S = 1_000_000
TEXT = """
capgame: 1
id: told
cluster: {regions: {a: {nodes: n1 n2, clients: 2/s}, b: {nodes: n3, clients: 2/s}}}
strategies: {raft: {leader: n1}}
workload: {kind: counter, add: 100%%}
score: {uptime: 20%%}
duration: 20s
pages: [{at: 2s, say: Soon.}]
faults: [{at: 5s, for: 9s, crash: n3, page: 1s, %s}]
"""


def shown(level, now, seen=0):
    view = forecast_view(level, now, seen * S)
    return [(fault.begins.low / S, fault.ends and fault.ends.high / S) for fault in view.faults] if view else []


@pytest.mark.parametrize(
    ("keys", "in_story", "at_first_page", "at_own_page"),
    [
        ("say: n3 is down.", [], [], []),
        ("say: Back at 0:14.", [], [], [(5, 14)]),
        ("say: Back at 0:12 or 10:14.", [], [], []),
        ("unseen: 1m, say: Back at 0:14.", [], [], []),
        ("told: story", [(5, 14)], [(5, 14)], [(5, 14)]),
        ("told: page 1", [], [(5, 14)], [(5, 14)]),
        ("told-start: page 1", [], [(5, None)], []),
        ("told-start: story, told: page 2", [(5, None)], [(5, None)], [(5, 14)]),
    ],
)
def test_a_time_is_drawn_once_it_is_told(keys, in_story, at_first_page, at_own_page):
    level = load_text(TEXT % keys)
    assert shown(level, BEFORE_SHIFT) == shown(level, 2 * S - 1) == in_story
    assert shown(level, 2 * S) == at_first_page
    assert shown(level, 6 * S) == at_own_page
    assert shown(level, 14 * S) == []


@pytest.mark.parametrize(("seen", "expected"), [(4, []), (5, [(5, None)]), (13, [(5, None)]), (14, [(5, 14)])])
def test_a_retry_shows_as_much_as_was_seen(seen, expected):
    assert shown(load_text(TEXT % "say: Down."), 0, seen) == expected
    assert shown(load_text(TEXT % "unseen: 1m"), 0, seen) == []


@pytest.mark.parametrize("precision", ["start", "range", "exact"])
def test_a_fault_that_is_also_in_the_forecast_is_drawn_once(precision):
    level = load_text(TEXT % "told-start: story, told: page 1" + f"forecast: [{{faults: {precision}}}]")
    assert len(shown(level, 0)) == 1
    assert shown(level, 2 * S) == shown(level, 0, seen=20) == [(5, 14)]


def test_telling_changes_no_hash_run_or_stop():
    plain, told = (load_text(TEXT % keys) for keys in ("say: Down.", "say: Down., told: story"))
    assert plain.hash == told.hash
    assert run_level(plain).result.digest == run_level(told).result.digest
    assert forecast_at(told, 0).faults == ()


def test_a_bad_value_is_refused_and_a_missing_page_is_noted():
    with pytest.raises(BadInput, match=r"(?s)told.*page 1"):
        load_text(TEXT % "told: 2s")
    (notice,) = load_text(TEXT % "told: page 3").warnings
    assert "told" in notice.thing


@pytest.mark.parametrize(
    "name",
    [
        *("odd-one-out", "speed-of-light", "somebody-elses-disk", "the-cart-that-came-back", "unfriend-then-post"),
        *("stand-in", "the-last-seat", "tomorrows-writes", "stampede", "overbooked", "man-overboard", "payday"),
    ],
)
def test_a_shipped_level_draws_only_times_from_its_texts_and_keeps_its_cause_hidden(name):
    level, ahead_by_text, count = find_level(name), {}, 0
    for night in [force_cause(level, cause.name) for cause in level.causes] or [level]:
        text = ""
        for now, lines in [(BEFORE_SHIFT, [level.story]), *((page.at, page.says) for page in page_calls(night))]:
            text += " ".join(lines)
            named = [60 * int(minutes) + int(seconds) for minutes, seconds in re.findall(r"(\d):(\d\d)", text)]
            for at in (at for times in shown(night, now) for at in times if at and at > now / S):
                assert any(abs(at - second) <= 1 for second in named), (night.cause, now, at)
                count += 1
            view = forecast_view(night, now)
            ahead = [fault for fault in view.faults if fault.begins.low > now] if view else []
            assert ahead_by_text.setdefault(text, ahead) == ahead
    assert count

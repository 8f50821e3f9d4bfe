"""Which stars a shift still shows as possible, and whether a loss can still be saved."""

from types import SimpleNamespace

import pytest

from capgame.game.headless import run_level
from capgame.game.results.projection import project_run
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.levels.nights import seeds_with_cause
from capgame.sim.stepped import run_stepped
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.visibility import VisibilityFilter
from tests.support.announced_cut import NIGHT
from tests.support.every_verb import run_until
from tests.support.shift_moments import session_at
from tests.support.small_shifts import FOG, WRITES, small

WAIVED = """
capgame: 1
id: waived
cluster: {regions: {a: {nodes: n1, clients: {0s: 5/s, 3s: 0/s}}, b: {nodes: n2 n3, clients: 10/s}}}
strategies: {primary-backup: {primary: n1}}
workload: {kind: counter, keys: 1, add: 50%, read: 50%}
duration: 30s
faults: [{at: 1s, for: 5s, cut: a | b}]
moves: {allow: [promote]}
score: {uptime: 50%, correctness: 90%}
"""
S = 1_000_000
THREE_BARS = WRITES.replace("uptime: 10%", "uptime: 10%, stars: [600, 850]") + (
    "causes: {a: {was: A.}, b: {was: B., third-star: 900}, c: {was: C., third-star: 990}}\n"
)
HIDDEN = "{at: 1s, cut: n2 | n3, unseen: 5s, if: b}"


@pytest.mark.slow
def test_a_loss_is_not_final_while_cancellations_can_still_win_the_shift():
    session, copy = (session_at(find_level("volunteers-wanted"), 36, offer="crdt", seed="JADE4") for _ in range(2))
    projection = run_stepped(project_run(copy))
    assert build_shift_view(session, lambda _: projection).savable


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("text", "second", "move"),
    [
        (WAIVED, 29, "2s promote n2"),
        (WAIVED.replace("90%", "50%"), 29, "2s promote n2"),
        (
            WAIVED.replace("n1}}", "n1, reads: nearest}}").replace("5s", "22s").replace("uptime: 50", "uptime: 20"),
            16,
            "17s promote n2",
        ),
    ],
    ids=["overspent", "one star", "before the move"],
)
def test_reads_that_the_final_check_waives_leave_no_star_open(text, second, move):
    level = load_text(text)
    view, result = build_shift_view(session_at(level, second, move)), run_level(level, moves=[move]).result
    assert result.waived
    assert (result.stars, view.most_stars, view.savable) == (view.stars, view.stars, False)


def test_stale_reads_lose_the_shift_at_once():
    view = build_shift_view(session_at(load_text(NIGHT.replace("[route]", "[reads]")), 18, "1s reads n3 stale"))
    assert (view.most_stars, view.savable) == (0, False)


@pytest.mark.parametrize("cause", ["dear", "cheap"])
@pytest.mark.parametrize(("at", "stars"), [(S, 3), (3 * S, 2), (12 * S, 2)])
def test_undecided_third_star_does_not_depend_on_the_cause(cause: str, at: int, stars: int) -> None:
    rest = WRITES.replace("uptime: 10%", "uptime: 10%, stars: [600, 850]")
    causes = "causes: {dear: {was: A cable.}, cheap: {was: Nothing., third-star: 990}}"
    shift = small("{at: 1s, crash: n1}", rest + causes)
    seen = build_shift_view(run_until(shift, at, seed=next(seeds_with_cause(shift, cause))))
    assert (seen.stars, seen.third_star) == (stars, (850, 990))


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("faults", "more", "cluster", "moves", "third"),
    [
        (HIDDEN, "", "", (), (850, 990)),
        (HIDDEN, "", "", ("1500ms probe n2",), (900, 900)),
        (HIDDEN, "", "", ("1500ms probe n1",), (850, 990)),
        (HIDDEN.replace("5s", "1s"), "", "", (), (900, 900)),
        (HIDDEN.replace("cut:", "for: 1s, cut:"), "", "", (), (850, 990)),  # over, and still not found
        ("{at: 1s, cut: n2 | n3, if: b}, {at: 2s, for: 9s, cut: n2 | n3, if: c}", "", "", (), (900, 990)),
        ("{at: 1s, cut: n2 | n3, if: b}, {at: 9s, cut: n2 | n3, if: c}", "", "", (), (900, 900)),
        ("{at: 1s, cut: n2 | n3, if: b}, {at: 1s..11s, cut: n2 | n3, if: c}", "", "", (), (900, 990)),
        ("{at: 1s, crash: n3, if: b}, {at: 1s, crash: primary, if: c}", "", "", (), (900, 990)),
        ("{at: 1s, crash: n3, if: b}, {at: 1s, crash: n2, if: c}", "", "", (), (900, 900)),
        (HIDDEN, "pages: [{at: 2s, if: b or c, say: Smoke.}]", "", (), (900, 990)),
        (HIDDEN, "pages: [{at: 2s, if: b, say: Smoke.}, {at: 2s, if: c, say: Smoke.}]", "", (), (900, 990)),
        (HIDDEN, "pages: [{at: 4s, if: b, say: Smoke.}]", "", (), (850, 990)),
        ("{at: 1s, cut: n2 | n3, page: 1m, if: b}", "", FOG, (), (850, 990)),
    ],
)
def test_third_star_range_narrows_only_by_what_the_player_has_seen(faults, more, cluster, moves, third):
    shift = small(faults, THREE_BARS + more, cluster)
    session = run_until(shift, 3 * S, seed=next(seeds_with_cause(shift, "b")), moves=moves)
    tally = SimpleNamespace(stars=3, score=950)
    assert VisibilityFilter(session).certain_stars([tally])[1] == third

"""The search for causes, on invented nights in which a function says which requests fail."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

import pytest

from capgame.analyses.account.attribution import attribute
from capgame.analyses.account.budget import EVENT_BUDGET, RerunBudget
from capgame.analyses.account.causes import FaultCause, MoveCause, Omission
from capgame.analyses.account.comparison import HarmGroups, RerunHarms
from capgame.analyses.account.harms import AFTER_SETTLING, FAILED, Harm, HarmKey
from capgame.analyses.account.items import Basis
from capgame.analyses.account.omissions import find_omissions
from capgame.checkers.anomaly import AnomalyKind
from capgame.sim.moves import Move
from capgame.sim.nemesis.faults import Fault

TICK_US = 100_000  # one request each
END = 600
EVENTS_PER_TICK = 20


def fault(name, tick):
    return FaultCause(tick * TICK_US, END * TICK_US, Fault(tick * TICK_US, "crash", name), name)


A, B, C = fault("a", 10), fault("b", 20), fault("c", 30)
FREEZE = MoveCause(40 * TICK_US, END * TICK_US, Move("freeze", ("n1",)), 0)
NO_THAW = Omission(300 * TICK_US, END * TICK_US, Move("thaw", ("n1",)), FREEZE)


def harms_at(ticks, family=FAILED):
    """A request is in Europe, unless its tick is paired with another region."""
    harms = []
    for entry in ticks:
        tick, region = entry if isinstance(entry, tuple) else (entry, "eu")
        at = tick * TICK_US
        harms.append(Harm(HarmKey("", family, region, False, at), None, Decimal(1), 0.01, at))
    return harms


def events_by(at):
    return min(at // TICK_US, END) * EVENTS_PER_TICK


def search(failing, suspects=(A, B, C), omissions=(), events=EVENT_BUDGET, family=FAILED):
    """`failing(present)` returns the ticks of the failed requests, or None for a crash."""
    everything = {*suspects, *omissions}
    harms = harms_at(failing(everything), family)
    groups = HarmGroups(harms, [suspect.at_us for suspect in suspects])

    def measure(without, until_us):
        ticks = failing(everything - set(without))
        if ticks is None:
            return None
        return groups.compare(RerunHarms.of(harms_at(ticks, family), until_us, events_by(until_us)), until_us, range(0))

    found = attribute(groups.split(harms), suspects, omissions, RerunBudget(measure, events_by, events))
    assert sum(len(finding.harms) for finding in found) == len(harms)
    return found


def findings(*args, **options):
    return {(finding.basis, finding.alternatives): len(finding.harms) for finding in search(*args, **options)}


def when(condition, first=100, last=200):
    return list(range(first, last)) if condition else []


@pytest.mark.slow
def test_causes_that_are_needed_together_are_one_set():
    assert findings(lambda present: when({A, C} <= present)) == {(Basis.NEEDED, ((A, C),)): 100}


def test_causes_that_are_each_enough_are_alternatives():
    assert findings(lambda present: when(A in present or C in present)) == {(Basis.ENOUGH, ((A,), (C,))): 100}


def test_the_start_of_a_group_is_explained_although_its_end_has_another_cause():
    found = findings(lambda present: when(A in present or C in present) + when(B in present, 200, 250))
    assert found == {(Basis.ENOUGH, ((A,), (C,))): 100, (Basis.NEEDED, ((B,),)): 50}


def test_an_alternative_may_be_a_pair():
    assert findings(lambda present: when(A in present or {B, C} <= present)) == {(Basis.ENOUGH, ((A,), (B, C))): 100}


def test_alternatives_may_overlap():
    [(basis, sets)] = findings(lambda present: when(len(present) >= 2))
    assert basis is Basis.ENOUGH
    assert set(sets) == {(A, B), (A, C), (B, C)}


def test_a_needed_cause_may_need_either_of_two_others():
    found = findings(lambda present: when(C in present and (A in present or B in present)))
    assert found == {(Basis.ENOUGH, ((A, C), (B, C))): 100}


def test_causes_that_each_fail_a_request_or_two_are_not_each_enough_for_all():
    found = findings(lambda present: when(A in present, 100, 101) + when(C in present, 150, 152))
    assert found == {(Basis.NEEDED, ((A,),)): 1, (Basis.NEEDED, ((C,),)): 2}


def test_a_cause_is_not_enough_for_harm_that_is_mostly_absent_with_it_alone():
    def failing(present):
        return when(A in present, 100, 102) + when(A in present or C in present, 102, 103)

    assert findings(failing) == {(Basis.ENOUGH, ((A,),)): 3}


def test_the_strategy_is_blamed_only_for_what_recurs_if_that_is_the_lesser_part():
    found = findings(lambda present: when(True, 100, 101) + when(A in present or C in present, 101, 103))
    assert found[Basis.STRATEGY, ()] == 1


def test_other_requests_failing_instead_make_no_cause():
    found = findings(lambda present: range(101, 200, 2) if A in present else range(100, 200, 2))
    assert found == {(Basis.STRATEGY, ()): 50}


@pytest.mark.parametrize(("extra", "is_named"), [(6, False), (7, True)])
def test_a_few_more_failures_than_the_strategy_has_anyway_are_chance(extra, is_named):
    found = findings(lambda present: when(True) + when(B in present, 200, 200 + extra))
    assert ((Basis.NEEDED, ((B,),)) in found) is is_named


@pytest.mark.parametrize(("extra", "is_split"), [(30, False), (31, True)])
def test_a_second_cause_gets_its_own_item_only_if_it_lasts_into_a_fourth_second(extra, is_split):
    found = findings(lambda present: when(C in present) + when({A, C} <= present, 200, 200 + extra))
    assert found[Basis.NEEDED, ((C,),)] == (100 if is_split else 100 + extra)


@pytest.mark.parametrize(
    ("added", "anyway", "is_named"),
    [
        pytest.param(range(150, 157), (), True, id="seven at once"),
        pytest.param(range(150, 156), (), False, id="six may be chance"),
        pytest.param(range(180, 187), (), True, id="three seconds later"),
        pytest.param(range(181, 188), (), False, id="brief and later still"),
        pytest.param(range(185, 220, 5), (), True, id="later but lasting"),
        pytest.param(range(150, 157), (130,), False, id="an outage only goes on"),
        pytest.param(range(150, 157), (129,), True, id="an earlier outage was over"),
        pytest.param(range(150, 157), (157,), False, id="an outage only begins sooner"),
        pytest.param((151, *range(380, 386)), (), False, id="a stray failure and a late burst"),
        pytest.param((*range(150, 160), 390), (250,), True, id="stray failures afterwards"),
    ],
)
def test_a_second_cause_is_named_if_it_adds_a_whole_outage(added, anyway, is_named):
    second = fault("second", 150)

    def failing(present):
        if A not in present:
            return []
        american = [*anyway, *added] if second in present else anyway
        return when(True) + [(tick, "us") for tick in american]

    found = findings(failing, (A, second))
    assert found.get((Basis.NEEDED, ((A, second),))) == (len(added) if is_named else None)


@pytest.mark.parametrize(
    ("family", "others", "expected"),
    [(FAILED, 133, 133), (FAILED, 134, 141), (AnomalyKind.OVERSOLD, 133, 140)],
)
def test_an_outage_is_not_split_off_if_it_would_be_pooled_or_only_the_total_counts(family, others, expected):
    def failing(present):
        american = when({A, C} <= present, 30, 37)
        return [(tick, "us") for tick in american] + when(A in present, 100, 100 + others)

    assert findings(failing, family=family)[Basis.NEEDED, ((A,),)] == expected


def test_a_later_fault_is_never_named_for_earlier_harm():
    late = fault("late", 100)
    found = findings(lambda present: when(A in present, 90, 99) + when({A, late} <= present), (A, late))
    assert found == {(Basis.NEEDED, ((A,),)): 9, (Basis.NEEDED, ((A, late),)): 100}


@pytest.mark.parametrize("is_still_needed", [False, True])
def test_a_move_is_left_on_only_if_undoing_it_does_no_other_harm(is_still_needed):
    def failing(present):
        if FREEZE in present and NO_THAW not in present:
            return when(True, 200, 300) + when(is_still_needed, 0, 30)
        return when(FREEZE in present, 200, 370)

    found = findings(failing, (FREEZE,), (NO_THAW,))
    assert found.get((Basis.NEEDED, ((NO_THAW,),))) == (None if is_still_needed else 70)


def test_clean_ups_that_save_a_harm_only_together_are_named_without_one_that_does_not_help():
    moves = [
        replace(FREEZE, move=Move("freeze", (node,)), index=index) for index, node in enumerate(("n1", "n2", "n3"))
    ]
    first, idle, last = (replace(NO_THAW, move=Move("thaw", move.move.args), undoes=move) for move in moves)

    def failing(present):
        return when(first in present or last in present, 300, 400)

    assert findings(failing, tuple(moves), (first, idle, last)) == {(Basis.ENOUGH, ((first, last),)): 100}


@pytest.mark.parametrize(("contracts", "is_blamed"), [((), True), (("no-oversell",), False)])
def test_a_move_is_not_left_on_if_undoing_it_would_break_a_contract(contracts, is_blamed):
    harms = harms_at(range(300, 400))
    [oversale] = harms_at([350], AnomalyKind.OVERSOLD)
    after_thaw = RerunHarms.of([replace(oversale, broken_contracts=contracts)], AFTER_SETTLING, 0)
    comparison = HarmGroups(harms, []).compare(after_thaw, AFTER_SETTLING, range(0))
    found = find_omissions(harms, [NO_THAW], RerunBudget(lambda *_: comparison, events_by))
    assert bool(found) == is_blamed


def test_without_a_budget_only_harm_before_every_suspect_is_explained():
    found = findings(lambda present: when(True, 0, 5) + when(A in present), events=0)
    assert found == {(Basis.STRATEGY, ()): 5, (Basis.UNKNOWN, ()): 100}


def test_a_rerun_that_crashes_names_no_cause():
    assert findings(lambda present: when(True) if A in present else None) == {(Basis.UNKNOWN, ()): 100}


@pytest.mark.parametrize(
    ("with_faults", "without", "is_shifted"),
    [
        pytest.param(30, 30, True, id="as many at another time"),
        pytest.param(30, 29, False, id="fewer in all"),
        pytest.param(99, 120, True, id="most are the same"),
        pytest.param(100, 120, False, id="half are others"),
    ],
)
def test_failures_that_a_calm_night_has_at_other_times_are_the_strategys(with_faults, without, is_shifted):
    def failing(present):
        if A in present or C in present:
            return when(True) + [(tick, "us") for tick in range(300, 300 + with_faults)]
        return when(True) + [(tick, "asia") for tick in range(200, 200 + without)]

    assert findings(failing)[Basis.STRATEGY, ()] == (100 + with_faults if is_shifted else 100)


@pytest.mark.parametrize("has_hidden_cause", [False, True])
def test_harms_with_a_further_cause_each_say_so_if_even_that_is_not_enough(has_hidden_cause):
    naps = {fault(f"nap{tick}", tick): tick + 5 for tick in (100, 200, 300)}

    def failing(present):
        if A not in present or (has_hidden_cause and not {B, C} & present):
            return []
        return [tick for nap, tick in naps.items() if nap in present]

    found = search(failing, (A, B, C, *naps))
    assert {finding.alternatives for finding in found} == {((A, nap),) for nap in naps}
    assert [finding.needs_more for finding in found] == [has_hidden_cause] * 3

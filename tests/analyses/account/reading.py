"""Reads a run's account in the forms that tests compare."""

from capgame.analyses.account.investigation import account_of
from capgame.analyses.account.reasons import MechanismSeen
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level
from capgame.values.units import SECOND_US
from capgame.views.debrief.notes import result_items
from tests.oracle.debriefs import Night, check_reasons
from tests.oracle.report import Report


def views_of(run, account=None):
    return result_items(ScoredRun.of(run), account or account_of(run))


def main_view(level, *moves, **choices):
    """Play a level, and return its main item with its words."""
    return views_of(run_level(level, moves=moves, traced=False, **choices))[0]


def mechanism(view):
    """Return the name of an item's mechanism and its main node."""
    reason = view.item.reason
    assert isinstance(reason, MechanismSeen), view.text
    return reason.name, reason.nodes[0]


def cause_seconds(view):
    """Return the second in which each of an item's causes began."""
    return [cause.at_us // SECOND_US for cause in view.item.causes]


def items_of(level, **choices):
    level = find_level(level) if isinstance(level, str) else level
    run = run_level(level, traced=False, **choices)
    return result_items(ScoredRun(level, run.result), account_of(run))


def checked_views(level, *moves, check=check_reasons, **choices):
    """Return a run's items, after the oracle's `check` has found nothing false in them."""
    run = run_level(level, moves=moves, traced=False, **choices)
    account = account_of(run)
    report = Report()
    check(account, Night(level, run), report)
    assert not report.findings, report.summary()
    return views_of(run, account)

"""Loads policies and plays weeks with them.

A policy is a Python file that defines `page(desk)`, called whenever the pager rings, and optionally `morning(desk)`,
which returns one of `desk.offers`. Three ship with capgame, in `policies/`.
"""

from __future__ import annotations

import os
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import NamedTuple

from capgame.errors import BadInput, Problem
from capgame.i18n import ENGLISH, join_names, tr, using_language
from capgame.runtime import gc
from capgame.runtime.policy_code import call_policy_code, execute_policy
from capgame.values.units import SECOND_US
from capgame.week.desk import Desk
from capgame.week.lifecycle import Week
from capgame.week.rival import WeekStanding
from capgame.week.troubles import NIGHT_US

POLICY_FOLDER = Path(__file__).parent / "policies"
SHIPPED_POLICIES = ("serve", "spare", "search")


class WeekPolicy(NamedTuple):
    name: str
    page: Callable[[Desk], object]
    morning: Callable[[Desk], object] | None


def load_policy(name: str) -> WeekPolicy:
    """Load a shipped policy by name, or one from a `.py` file. Raises BadInput."""
    path = POLICY_FOLDER / f"{name}.py" if name in SHIPPED_POLICIES else Path(name)
    if path.suffix != ".py" or not os.path.isfile(path):  # noqa: PTH113 (this one takes any name)
        advice = tr("week.desk.name-a-file", names=join_names(SHIPPED_POLICIES, ""))
        raise BadInput(Problem("--policy", name, tr("week.desk.a-policy"), advice))
    source = call_policy_code(name, path.read_bytes)
    defined = call_policy_code(name, partial(execute_policy, source, name, str(path), ("page", "morning")))
    if not callable(defined.get("page")):
        raise BadInput(Problem("--policy", name, tr("week.desk.a-policy"), tr("week.desk.define-page")))
    return WeekPolicy(name, defined["page"], defined.get("morning"))


@gc.gc_paused()
@using_language(ENGLISH)  # a policy looks for words in the pages, and must play alike in every language
def play_week(week: Week, policy: WeekPolicy, *, improves: bool = True) -> Week:
    """Play the week to its end, skipping mornings unless `improves`. Raises BadInput if the policy fails."""
    while not week.over:
        desk = Desk(week)
        ask = partial(call_policy_code, policy.name)
        chosen = ask(partial(policy.morning, desk)) if policy.morning and improves and week.offers else ""
        week.begin_night(str(chosen or ""))
        last_page_us = -1
        while (at := _advance_to_next_page(week, last_page_us)) is not None:
            desk.alert, desk.page, last_page_us = week.tonight.alerts[at], week.tonight.page_text(at), at
            ask(partial(policy.page, desk))
        week.end_night()
    return week


def policy_standing(seed: str, name: str) -> WeekStanding:
    return WeekStanding.of(name, play_week(Week(seed), load_policy(name)))


def _advance_to_next_page(week: Week, last_page_us: int) -> int | None:
    """Advance to the first page after `last_page_us` and return its time, or None if none comes before dawn.

    This steps a second at a time, because a debt's page is scheduled only shortly before it rings.
    """
    while True:
        next_page_us = min((at for at in week.tonight.alerts if at > last_page_us), default=NIGHT_US)
        if next_page_us <= week.tonight.now:
            return next_page_us if next_page_us < NIGHT_US else None
        week.advance(min(next_page_us, week.tonight.now + SECOND_US))

"""A week that a program plays: what it sees and may do (`Desk`), and how it is read from a file.

A policy is a module with `page(desk)`, which is called whenever the pager rings, and perhaps `morning(desk)`, which
returns one of `desk.offers`. Three come with capgame, in `policies/`.
"""

from __future__ import annotations

import os
import runpy
import traceback
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import NamedTuple, TypeVar

from capgame import garbage
from capgame.errors import BadInput, CapgameError, Problem, nearest
from capgame.moves import parse_now
from capgame.pool import CAN_FORK, in_a_copy
from capgame.telling.scene import view
from capgame.telling.shift_view import ShiftView
from capgame.values.units import SECOND_US
from capgame.week._debts import Debt
from capgame.week._editions import EDITIONS, bare, may_help
from capgame.week._night import BORROW
from capgame.week._troubles import NIGHT_US, Aim, dice, pick
from capgame.week._week import USE, Cost, Week
from capgame.words import listed, say

T = TypeVar("T")

FOLDER = Path(__file__).parent / "policies"
SHIPPED = ("serve", "spare", "search")


class Desk:
    """What whoever is on call sees and does. Only `trial`, and in fog `left`, tell more than the screen."""

    def __init__(self, week: Week) -> None:
        self._week = week
        self.alert = ""  # of the page: silent, writes, some, slow, old, dark, debt or over
        self.page = ""  # what it reads

    @property
    def day(self) -> int:
        """Monday is 0."""
        return self._week.day

    @property
    def now(self) -> float:
        """Seconds since dusk."""
        return self._week.tonight.now / SECOND_US if self._week.by_night else 0

    @property
    def aim(self) -> Aim:
        """`primary`, the machine `beside` it, `far` and `other` across the sea, the regions `here` and `there`, and
        `fresh`, the backup that is least behind. Of two far ones that are equally close, `far` has less."""
        session = self._week.session
        held = {name: seen.newest for name, seen in session.orders.snapshots().items()}
        return Aim.at(session.primary, session.lag_us if any(session.lag_us.values()) else held)

    @property
    def attention(self) -> int:
        session = self._week.session
        return session.operator.attention.at(session.now).have

    @property
    def debts(self) -> tuple[Debt, ...]:
        """Where a night calls in one that is known, that one first. The order decides which a policy can pay for."""
        week = self._week
        return tuple(sorted(week.debts, key=lambda debt: not (week.edition.one_due and week.is_due(debt))))

    @property
    def due(self) -> tuple[Debt, ...]:
        return tuple(filter(self._week.is_due, self._week.debts))

    @property
    def owned(self) -> tuple[str, ...]:
        return tuple(self._week.owned)

    @property
    def offers(self) -> tuple[str, ...]:
        return self._week.offers

    @property
    def left(self) -> Cost:
        """What is left of the week's two budgets."""
        tally = self._week.session.tally
        return Cost(int(tally.uptime.left), int(tally.truth.left))

    @property
    def calendar(self) -> list[tuple[str, ...]]:
        """For each night of the week, where work is planned: `datacenter`, `network` or `release`."""
        return self._week.calendar

    @property
    def kit(self) -> str:
        """The move that uses a kit which is left and fits tonight; nothing, if there is none."""
        return USE + self._week.kit if self._week.by_night and self._week.kit else ""

    @property
    def causes(self) -> tuple[str, ...]:
        """All that the runbook of this week's edition has."""
        return tuple(self._week.edition.troubles)

    def may_help(self, improvement: str) -> list[int]:
        """The nights to come on which, by the calendar, it might."""
        return may_help(self._week.seed, self.day, improvement)

    def any_of(self, things: Sequence[T], name: str = "") -> T:
        """At random, but the same for one seed, day and name."""
        return pick(dice(bare(self._week.seed), f"policy/{self.day}/{name}"), things)

    def plays(self, cause: str, *sick: str) -> list[list[str]]:
        """The runbook's moves for a cause: the safe play, then the fast one if there is one. Some causes pick one or
        two backups, which are to be named."""
        troubles = {**EDITIONS[1].troubles, **self._week.edition.troubles}  # older policies still ask for its causes
        if cause not in troubles:
            raise BadInput(Problem("cause", str(cause), say("week.desk.a-cause"), nearest(str(cause), self.causes)))
        aim = self.aim.picking(" ".join((*sick, *" ".join(troubles[cause].victims[:1]).split()[len(sick) :])))
        return self._week.tonight.book(troubles[cause], aim) if self._week.by_night else troubles[cause].plays(aim)

    def look(self, product: str = "orders") -> ShiftView:
        """All that the screen shows of a product, fog included."""
        session = self._week.session
        names = [service.name for service in session.services]
        if product not in names:
            raise BadInput(Problem("product", str(product), say("week.desk.a-product"), nearest(str(product), names)))
        session.shown = names.index(product)
        return view(session)

    def move(self, *moves: str) -> bool:
        """Whether the console has taken them all. Raises BadInput for what is no move."""
        for text in moves:
            if text != BORROW and not text.startswith(USE):
                parse_now(text)
        taken = [self._week.submit(text).accepted for text in moves if self._week.by_night]
        return len(taken) == len(moves) and all(taken)

    def wait(self, seconds: float) -> None:
        """Let the night go on, at most until dawn. Pages that ring meanwhile are heard afterwards."""
        if self._week.by_night:
            self._week.advance(self._week.tonight.now + max(0, round(seconds * SECOND_US)))

    def trial(self, moves: Sequence[str]) -> Cost:
        """What the night would have cost by the morning, after these moves and no others. Nothing of it happens."""

        def tried(week: Week) -> Cost:
            week.fair = False  # par is not asked for
            Desk(week).move(*moves)
            return week.end().cost

        return aside(self._week, tried)


def aside(week: Week, job: Callable[[Week], T]) -> T:
    """What a job says of a copy of the week: a forked process where there are such, else the week played again."""
    return in_a_copy(partial(job, week)) if CAN_FORK else job(week.copy())


# ── policies


class Policy(NamedTuple):
    name: str
    page: Callable[[Desk], object]
    morning: Callable[[Desk], object] | None


def load_policy(name: str) -> Policy:
    """A shipped one, or that of a file. Raises BadInput."""
    path = FOLDER / f"{name}.py" if name in SHIPPED else Path(name)
    if path.suffix != ".py" or not os.path.isfile(path):  # noqa: PTH113 (this one takes any name)
        advice = say("week.desk.name-a-file", names=listed(SHIPPED, ""))
        raise BadInput(Problem("--policy", name, say("week.desk.a-policy"), advice))
    defined = _guarded(name, partial(runpy.run_path, str(path)))
    if not callable(defined.get("page")):
        raise BadInput(Problem("--policy", name, say("week.desk.a-policy"), say("week.desk.define-page")))
    return Policy(name, defined["page"], defined.get("morning"))


def _guarded(name: str, call: Callable[[], T]) -> T:
    """The user's own code: whatever it raises is said with its line, not traced."""
    try:
        return call()
    except (Exception, SystemExit) as error:
        lines = [frame.lineno for frame in traceback.extract_tb(error.__traceback__) if frame.filename == name]
        what = str(error) if isinstance(error, CapgameError) else f"{type(error).__name__}: {error}"
        where = say("week.desk.line", line=lines[-1], what=what) if lines else what
        raise BadInput(Problem("--policy", name, say("week.desk.runs"), where)) from error


@garbage.ignored()
def play_week(week: Week, policy: Policy, *, improves: bool = True) -> Week:
    """To its end; unless it `improves`, mornings go unused. Raises BadInput where the policy fails."""
    while not week.over:
        desk = Desk(week)
        ask = partial(_guarded, policy.name)
        chosen = ask(partial(policy.morning, desk)) if policy.morning and improves and week.offers else ""
        week.begin(str(chosen or ""))
        heard = -1
        while (at := _next_page(week, heard)) is not None:
            desk.alert, desk.page, heard = week.tonight.alerts[at], week.tonight.read(at), at
            ask(partial(policy.page, desk))
        week.end()
    return week


def _next_page(week: Week, heard: int) -> int | None:
    """Go on until the pager has rung again; when that was. A debt's page is not known long before."""
    while True:
        coming = min((at for at in week.tonight.alerts if at > heard), default=NIGHT_US)
        if coming <= week.tonight.now:
            return coming if coming < NIGHT_US else None
        week.advance(min(coming, week.tonight.now + SECOND_US))

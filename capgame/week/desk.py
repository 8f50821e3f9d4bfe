"""`Desk`, the interface through which a policy observes and plays a week."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.analyses.reruns.forking import run_on_copy
from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import tr
from capgame.sim.moves.parser import parse_immediate_move
from capgame.values.units import SECOND_US
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import ShiftView
from capgame.week.debts import Debt
from capgame.week.editions import EDITIONS, nights_it_may_help, strip_edition
from capgame.week.lifecycle import USE_KIT_PREFIX, NightCost, Week
from capgame.week.night import BORROW
from capgame.week.troubles import NodeRoles, random_choice, seeded_rng


class Desk:
    """What the on-call engineer sees and does. Only `trial`, and `left` in fog, reveal more than the screen."""

    def __init__(self, week: Week) -> None:
        self._week = week
        self.alert = ""  # the kind of page: silent, writes, some, slow, old, dark, debt or over
        self.page = ""  # the page's text

    @property
    def day(self) -> int:
        """Monday is 0."""
        return self._week.day

    @property
    def now(self) -> float:
        """Seconds since dusk."""
        return self._week.tonight.now / SECOND_US if self._week.is_night else 0

    @property
    def aim(self) -> NodeRoles:
        """The machines and regions by their current roles; see `NodeRoles`.

        If there is no replication lag to rank the backups by, the one with fewer entries ranks first.
        """
        session = self._week.session
        held = {name: seen.newest for name, seen in session.orders.statuses().items()}
        return NodeRoles.at(session.primary, session.lag_us if any(session.lag_us.values()) else held)

    @property
    def attention(self) -> int:
        session = self._week.session
        return session.operator.attention.at(session.now).have

    @property
    def debts(self) -> tuple[Debt, ...]:
        """The unpaid debts, with one known to be due first. The order decides which ones a policy can afford."""
        week = self._week
        return tuple(sorted(week.debts, key=lambda debt: not (week.edition.one_debt_due and week.is_due(debt))))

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
    def left(self) -> NightCost:
        """The remainder of the week's two budgets."""
        tally = self._week.session.tally
        return NightCost(int(tally.uptime.left), int(tally.truth.left))

    @property
    def calendar(self) -> list[tuple[str, ...]]:
        """For each night, the areas with planned work: `datacenter`, `network` or `release`."""
        return self._week.calendar

    @property
    def kit(self) -> str:
        """The move that uses an unused kit suited to tonight, or "" if there is none."""
        return USE_KIT_PREFIX + self._week.kit if self._week.is_night and self._week.kit else ""

    @property
    def causes(self) -> tuple[str, ...]:
        """The ids of all causes in this edition's runbook."""
        return tuple(self._week.edition.troubles)

    def may_help(self, improvement: str) -> list[int]:
        """Return the remaining nights on which the calendar suggests that the improvement may help."""
        return nights_it_may_help(self._week.seed, self.day, improvement)

    def any_of[T](self, things: Sequence[T], name: str = "") -> T:
        """Return a random element, always the same for one seed, day and `name`."""
        return random_choice(seeded_rng(strip_edition(self._week.seed), f"policy/{self.day}/{name}"), things)

    def plays(self, cause: str, *sick: str) -> list[list[str]]:
        """Return the runbook's plays for a cause: the safe one, then the fast one if it exists.

        Some causes affect one or two backups; name them in `sick`. Raises BadInput for an unknown cause.
        """
        troubles = {**EDITIONS[1].troubles, **self._week.edition.troubles}  # older policies ask for edition 1's causes
        if cause not in troubles:
            raise BadInput(Problem("cause", str(cause), tr("week.desk.a-cause"), suggest_name(str(cause), self.causes)))
        aim = self.aim.picking(" ".join((*sick, *" ".join(troubles[cause].victims[:1]).split()[len(sick) :])))
        if self._week.is_night:
            return self._week.tonight.runbook_plays(troubles[cause], aim)
        return troubles[cause].plays(aim)

    def look(self, product: str = "orders") -> ShiftView:
        """Return what the screen shows for a product, subject to fog."""
        session = self._week.session
        names = [service.name for service in session.services]
        if product not in names:
            raise BadInput(
                Problem("product", str(product), tr("week.desk.a-product"), suggest_name(str(product), names))
            )
        session.shown = names.index(product)
        return build_shift_view(session, pictures=False)

    def move(self, *moves: str) -> bool:
        """Submit the moves and return whether all were accepted. Raises BadInput for text that is not a move."""
        for text in moves:
            if text != BORROW and not text.startswith(USE_KIT_PREFIX):
                parse_immediate_move(text)
        taken = [self._week.submit(text).accepted for text in moves if self._week.is_night]
        return len(taken) == len(moves) and all(taken)

    def wait(self, seconds: float) -> None:
        """Advance the night, at most to dawn. Pages that ring meanwhile are delivered afterwards."""
        if self._week.is_night:
            self._week.advance(self._week.tonight.now + max(0, round(seconds * SECOND_US)))

    def trial(self, moves: Sequence[str]) -> NightCost:
        """Return what the night would cost with these moves and no further ones. The real week is unchanged."""

        def tried(week: Week) -> NightCost:
            week.adjusts_par = False  # the trial's par is not needed
            Desk(week).move(*moves)
            return week.end_night().cost

        return run_on_copy(self._week, tried)

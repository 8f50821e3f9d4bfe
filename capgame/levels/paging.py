"""When the pager rings on a night, and what it says.

A fault pages 2 s after it starts, or after its `page` delay. A fault with `warn` pages only at its warning. A level may
also list pages of its own. Messages for the same instant form one page, and if the author wrote any of them, the
generated ones are dropped so that the page tells one story.

A fault that hits nothing is silent. Its page keeps its number, so that `page 2` is the same time under any placement.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from capgame.levels.level import Level
from capgame.levels.nights import with_all_causes
from capgame.runtime.identity_cache import cached_by_identity
from capgame.sim.nemesis.descriptions import fault_pager_text
from capgame.sim.nemesis.faults import Fault

PAGE_DELAY_US = 2_000_000


@dataclass(frozen=True, slots=True)
class PageCall:
    """One page: its time in microseconds, and in `says` its lines."""

    at: int
    says: tuple[str, ...]
    # For generated lines, the fault that each one describes; None for a warning.
    faults: tuple[Fault | None, ...] = field(default=(), compare=False, repr=False)


def page_calls(level: Level) -> tuple[PageCall, ...]:
    """Return the pages that ring before the shift ends, in time order."""
    return _page_calls(level, level.effective_faults)


def _page_calls(level: Level, faults: Sequence[Fault]) -> tuple[PageCall, ...]:
    authored: dict[int, list[str]] = {}
    authored_in_faults: dict[int, list[str]] = {}
    generated: dict[int, list[tuple[str, Fault | None]]] = {}
    for page in level.pages:
        authored.setdefault(page.at, []).append(page.say)
    for fault in faults:
        if (at := fault_page_time(fault)) is None:
            continue
        if fault.warn_us is not None:
            generated.setdefault(at, []).append((fault.spec.symptom, None))
        elif fault.say:
            authored_in_faults.setdefault(at, []).append(fault.say)
        else:
            generated.setdefault(at, []).append((fault_pager_text(fault), fault))
    # Order lines by their first occurrence in the file: a cause may have its own variant of a fault further down.
    file_order = [fault.say for fault in with_all_causes(level).faults]
    for at, lines in authored_in_faults.items():
        lines.sort(key=lambda line: file_order.index(line) if line in file_order else len(file_order))
        authored.setdefault(at, []).extend(lines)
    calls = {at: PageCall(at, *zip(*lines, strict=True)) for at, lines in generated.items()}
    calls |= {at: PageCall(at, tuple(lines)) for at, lines in authored.items()}
    return tuple(calls[at] for at in sorted(calls) if at < level.duration_us)


def fault_page_time(fault: Fault) -> int | None:
    """Return when the pager mentions a fault; None for an unseen one, which generated text would give away."""
    if fault.warn_us is not None:
        return fault.at - fault.warn_us
    return fault.at + (fault.page_us or PAGE_DELAY_US) if fault.say or not fault.unseen_us else None


@cached_by_identity
def page_times(level: Level) -> tuple[int, ...]:
    """Return the times of the night's pages in microseconds, silent ones too. `page 1 + 4s` counts from the first."""
    return tuple(page.at for page in _page_calls(level, level.faults))


def may_hide_fault(level: Level, at: int) -> bool:
    """Return whether, under any cause, a fault is hidden from the map at `at` or is about to start hidden.

    The answer ignores this night's cause and the player's probes, so showing it gives nothing away.
    """
    return any(start - PAGE_DELAY_US <= at < end for start, end in _hidden_periods(level))


def hides_faults_until(level: Level) -> int:
    """Return the time from which no fault is hidden any more, under any cause; 0 if none ever is."""
    return max((end for _, end in _hidden_periods(level)), default=0)


def _hidden_periods(level: Level) -> Iterator[tuple[int, int]]:
    """Yield the start and end of each period in which a fault, under any cause, is active but not on the map."""
    for fault in with_all_causes(level).faults:
        if fault.unseen_us and fault.spec.lasts:
            yield fault.at, fault.at + min(fault.unseen_us, fault.for_us or fault.unseen_us)


def console_opens_at(level: Level) -> int:
    """Return when the console starts to accept moves: at the first page with `from: page`, otherwise at 0.

    In a drill's scenario without a page, nobody is ever called.
    """
    if not level.moves.from_page:
        return 0
    if times := page_times(level):
        return times[0]
    return level.duration_us if level.drill else 0

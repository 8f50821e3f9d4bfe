"""Which of a level's hidden causes the player can rule out.

A cause is ruled out only by a page that has rung or a fault on the timeline, including its approximate start if that is
fixed. The absence of an event and the duration of a fault rule out nothing.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import lru_cache

from capgame.game.session import Session
from capgame.levels.forecast import forecast_at
from capgame.sim.nemesis.descriptions import fault_label, fault_labels
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.partitions.parser import NAME_PATTERN
from capgame.sim.nemesis.partitions.topology import RESERVED_NAMES
from capgame.sim.nemesis.runner import ActiveFault

SAME_START_TOLERANCE_US = 5_000_000  # faults that begin closer together than this look alike on the timeline


def is_on_timeline(session: Session, fault: ActiveFault, unseen: Sequence[ActiveFault]) -> bool:
    """Return whether the player is shown a fault. `unseen` are those that are still undiscovered."""
    if session.level.cluster.fog:
        return False
    return session.should_report(fault) and all(fault is not hidden for hidden in unseen)


def possible_causes(session: Session) -> set[str]:
    """Return the causes that are consistent with the forecast, and every page and fault shown so far."""
    possible = {cause.name for cause in session.level.causes}
    written = session.level.written
    if written is None:
        return possible
    possible &= set(forecast_at(session.level, session.now).causes)
    page_lines = [(entry.say, entry.causes) for entry in written.pages] + [
        (entry.say, entry.causes) for entry in written.faults
    ]
    read = (line for page in session.pages_between(-1, session.now) for line in page.says)
    clues = [[causes for text, causes in page_lines if text == line] for line in read]
    clues += [
        [entry.causes for entry in written.faults if _could_look_like(entry, active.fault, active.target)]
        for active in _identifying_faults(session)
    ]
    for sources in clues:
        if sources and all(sources):  # an entry that names no cause occurs under all of them
            possible &= {name for causes in sources for name in causes}
    return possible


def _identifying_faults(session: Session) -> list[ActiveFault]:
    """Return the discovered, cause-specific faults that the timeline shows under their own label."""
    unseen = session.discovery.unseen(session.now)
    shown = [active for active in session.nemesis.begun if is_on_timeline(session, active, unseen)]
    names = fault_labels([(active.fault, active.target) for active in shown], session.nemesis.topology)
    labelled = (
        active for active, name in zip(shown, names, strict=True) if name == fault_label(active.fault, active.target)
    )
    return [
        active for active in labelled if active.fault.causes and session.discovery.was_found(active, session.now + 1)
    ]


@lru_cache(maxsize=1024)  # called for every pair of faults, several times a second
def _could_look_like(fault: Fault, seen: Fault, target: str) -> bool:
    """Return whether a scripted fault could look like `seen` on `target`. One with an open target always could."""
    is_timed = not any(candidate.chance and candidate.chance.at for candidate in (fault, seen))
    if fault.word != seen.word or (is_timed and abs(fault.at - seen.at) > SAME_START_TOLERANCE_US):
        return False
    is_open = (fault.chance and fault.chance.targets) or {*re.findall(NAME_PATTERN, fault.target)} & {*RESERVED_NAMES}
    return bool(is_open) or fault_label(fault) in (fault_label(seen), fault_label(seen, target))

"""What copies, witnesses and the monitor say to each other: the log, and who is primary."""

from __future__ import annotations

from typing import NamedTuple

from capgame.sim.requests import Write
from capgame.values.log import Entry

FORWARD_US = 900_000  # how long one copy waits for another's answer

# ── the log


class Ship(NamedTuple):
    """What follows in the primary's log behind an entry of index `prev` and epoch `prev_epoch`; a beat when empty."""

    epoch: int
    prev: int
    prev_epoch: int
    entries: tuple[Entry, ...]
    paced: bool = False


class Held(NamedTuple):
    """A backup has on disk what the primary has, `upto` an index."""

    epoch: int
    upto: int


class Copied(NamedTuple):
    """The same, of a paced message: the primary had to read again what it sent."""

    epoch: int
    upto: int


class Lack(NamedTuple):
    """A backup cannot follow: `upto` an index, where its own entry is of `upto_epoch`, both may agree."""

    epoch: int
    upto: int
    upto_epoch: int


class Blank(NamedTuple):
    """A copy that lost its disk, in this boot or before, and has not yet all that it may have acknowledged."""

    epoch: int
    boot: int


class Owed(NamedTuple):
    """To it: whatever it may have acknowledged is in this primary's log `upto` an index."""

    epoch: int
    boot: int
    upto: int


class Thrown(NamedTuple):
    """A write that a copy threw away, because its primary had something else there: of which epoch, and where."""

    epoch: int
    place: int
    write: Write


# ── who is primary


class Deposed(NamedTuple):
    """To a primary of an older epoch: there is a newer one, and who is primary in it, if anybody is yet."""

    epoch: int
    primary: str | None


class Leave(NamedTuple):
    """To a copy: take nothing of an epoch older than this one any more."""

    epoch: int


class Left(NamedTuple):
    """It knows of no newer epoch than this, has left those before it, and this is where its log ends."""

    epoch: int
    last_term: int
    last: int


class Appoint(NamedTuple):
    """To a copy: be the primary of this epoch."""

    epoch: int


class Appointed(NamedTuple):
    """Whether it is."""

    done: bool


class Confirm(NamedTuple):
    """A primary asks whether anybody knows of a newer epoch."""

    epoch: int


class Vouch(NamedTuple):
    """The same, of a primary whose directory is silent: and let nobody make you primary for so many microseconds."""

    epoch: int
    length_us: int


class Confirmed(NamedTuple):
    """To both: the newest epoch that a copy knows of."""

    epoch: int


class Beat(NamedTuple):
    """To a witness: the primary of this epoch lives."""

    epoch: int


class Elect(NamedTuple):
    """To a witness: may somebody be primary of this epoch, in place of whoever is?"""

    epoch: int


class Alone(NamedTuple):
    """To a witness: may the primary of this epoch acknowledge without its backups? `turn` tells its askings apart."""

    epoch: int
    turn: tuple[int, int]


class Vote(NamedTuple):
    """A witness's answer; why, if it is no."""

    granted: bool
    why: str = ""


class Together(NamedTuple):
    """To a witness: the primary has its backups again, and acknowledges nothing without them."""

    epoch: int
    turn: tuple[int, int]


class Noted(NamedTuple):
    """The witness has heard that."""

    turn: tuple[int, int]

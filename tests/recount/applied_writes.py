"""Watches the replicas' state machines, to learn the order of the writes without the game's own record of it."""

from __future__ import annotations

from contextlib import contextmanager
from dataclasses import dataclass
from unittest.mock import patch

from capgame.game.headless import run_level
from capgame.strategies.state_machine import StateMachine


@dataclass(frozen=True, eq=False)
class Version:
    """A value that a replica stored over `parent`. Replicas that apply the same log share their versions."""

    value: int
    parent: Version | None
    term: int
    at: int  # when the first replica stored it
    number: int  # counts the versions of a run, in the order in which they were first stored

    def line(self):
        """Return this version and all those that it replaced."""
        versions = [self]
        while versions[-1].parent is not None:
            versions.append(versions[-1].parent)
        return versions


UNWRITTEN = Version(0, None, term=0, at=0, number=0)


class AppliedWrites:
    """The versions of every register, and the latest ones that each state machine holds."""

    def __init__(self):
        self.timeline = None
        self._versions = {}  # by key, value, parent and term
        self._held = {}  # by state machine
        self._images = []  # each snapshot, with the versions in it

    def versions(self, key):
        return [UNWRITTEN, *(version for (own_key, *_), version in self._versions.items() if own_key == key)]

    def values_behind(self, machine):
        """Return the values that a state machine has stored, whether or not they were overwritten."""
        return {old.value for version in self._held.get(machine, {}).values() for old in version.line()}

    @contextmanager
    def watching(self):
        follow, image, install, clear = (
            getattr(StateMachine, name) for name in ("follow", "image", "install", "clear")
        )

        def watched_follow(machine, entries):
            for entry in entries:
                before = dict(machine.states)
                follow(machine, [entry])
                self._note_changes(machine, before, entry.term)

        def watched_image(machine):
            snapshot = image(machine)
            self._images.append((snapshot, dict(self._held.get(machine, {}))))
            return snapshot

        def watched_install(machine, snapshot):
            install(machine, snapshot)
            self._held[machine] = dict(next(held for taken, held in self._images if taken is snapshot))

        def watched_clear(machine):
            clear(machine)
            self._held[machine] = {}

        def unwatched_after(machine, entries):  # a scratch copy is no replica
            scratch = StateMachine(machine.sequential)
            install(scratch, image(machine))
            follow(scratch, entries)
            return scratch

        with patch.multiple(
            StateMachine,
            follow=watched_follow,
            image=watched_image,
            install=watched_install,
            clear=watched_clear,
            after=unwatched_after,
        ):
            yield

    def _note_changes(self, machine, before, term):
        held = self._held.setdefault(machine, {})
        for key, value in machine.states.items():
            if value != before.get(key, 0):
                parent = held.get(key, UNWRITTEN)
                version = Version(value, parent, term, self.timeline.now, len(self._versions) + 1)
                held[key] = self._versions.setdefault((key, value, parent, term), version)


def run_watched(level, **options):
    """Play a level, and return the run with its `AppliedWrites`."""
    applied = AppliedWrites()

    def begun(session):
        applied.timeline = session.timeline

    with applied.watching():
        return run_level(level, begun=begun, **options), applied

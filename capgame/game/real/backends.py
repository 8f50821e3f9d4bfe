"""The table of real databases: what each supports, and whether a version that we support is installed."""

from __future__ import annotations

import os
import shutil
import sys
from collections.abc import Mapping
from dataclasses import dataclass, replace
from importlib.util import find_spec

from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import join_names, tr, tr_lazy
from capgame.levels.sections.rules import MoveRules
from capgame.sim.nemesis.kinds import FaultKind
from capgame.strategies.knob import Choice, Knob
from capgame.values.move_kind import MoveKind

SIMULATOR = "sim"  # the default value of `--backend`
ANY: tuple[str, ...] = ()  # in `Backend.knobs`: every value is supported
COMMON_VERBS = ("route", "shed", "drain", "undrain", "reads", "restart", "probe", "mend")


@dataclass(frozen=True, slots=True, kw_only=True)
class Backend:
    """A database that can take the place of one simulated strategy."""

    name: str
    strategy: str
    programs: tuple[str, ...]  # the first one on PATH is used
    oldest_version: tuple[int, int]  # Valkey continues Redis's numbers
    library: str  # the client library's module
    driver: str  # "module:class"; imported only for a run
    install_advice: str
    knobs: Mapping[str, tuple[str, ...]]  # the supported values, as text; other knobs must keep their defaults
    live_knobs: tuple[str, ...]  # those that `tune` may change during the shift
    verbs: tuple[str, ...]
    faults: Mapping[str, tuple[str, ...]]  # fault kind -> its supported options
    disk_fates: tuple[str, ...]  # the supported values of a crash's `disk`

    def offered(self, moves: MoveRules) -> MoveRules:
        """Return a level's rules for moves, without the verbs and knobs that this backend does not support."""
        knobs = tuple(name for name in moves.knobs if name in self.live_knobs)
        allow = tuple(verb for verb in moves.allow if verb in self.verbs and (verb != MoveKind.TUNE or knobs))
        return replace(moves, allow=allow, knobs=knobs)

    def narrow(self, knob: Knob) -> Knob:
        """Return a knob without the choices that this backend does not support, so that `tune` refuses them."""
        supported = self.knobs.get(knob.name)
        if not supported or not isinstance(knob, Choice):
            return knob
        risks = {value: risk for value, risk in knob.risks.items() if value in supported}
        return replace(knob, words=supported, risks=risks)


_COMMON_FAULTS = {"cut": (), "link": ("delay",), "crash": ("disk",), "restart": (), "pause": ()}

BACKENDS: dict[str, Backend] = {
    "etcd": Backend(
        name="etcd",
        strategy="raft",
        programs=("etcd",),
        oldest_version=(3, 4),
        library="httpcore",
        driver="capgame.game.real.etcd:EtcdDriver",
        install_advice=tr_lazy("real.install-etcd"),
        knobs={"leader": ANY, "election-timeout": ANY, "pre-vote": ANY},
        live_knobs=(),
        verbs=(*COMMON_VERBS, MoveKind.TRANSFER),
        faults={**_COMMON_FAULTS, FaultKind.TRANSFER: ()},
        disk_fates=("keep", "lose"),  # a wiped member would have to be removed and added again
    ),
    "redis": Backend(
        name="redis",
        strategy="primary-backup",
        programs=("redis-server", "valkey-server"),
        oldest_version=(6, 2),
        library="coredis",
        driver="capgame.game.real.redis:RedisDriver",
        install_advice=tr_lazy("real.install-redis"),
        knobs={
            "primary": ANY,
            "replication": ANY,
            "acks": ANY,
            "reads": ("primary", "nearest"),
            "old-primary": ANY,
            "persistence": ANY,
            "min-replicas": ANY,
            "plan-fence": ANY,  # matters only for the stale-plan fault, which is refused
        },
        live_knobs=("replication", "acks", "reads", "old-primary", "min-replicas"),
        verbs=(
            *COMMON_VERBS,
            MoveKind.PROMOTE,
            MoveKind.TUNE,
            MoveKind.REPLACE,
            MoveKind.FREEZE,
            MoveKind.THAW,
            MoveKind.FENCE,
            MoveKind.UNFENCE,
        ),
        faults=_COMMON_FAULTS,
        disk_fates=("keep", "lose", "wipe"),
    ),
}


def find_backend(name: str) -> Backend:
    """Return the real backend with this name. Raises BadInput."""
    if name not in BACKENDS:
        runs_it = [backend for backend, spec in BACKENDS.items() if f"{name}-server" in spec.programs]
        advice = suggest_name(runs_it[0], runs_it) if runs_it else suggest_name(name, (SIMULATOR, *BACKENDS))
        raise BadInput(Problem("backend", name, tr("real.a-backend"), advice))
    return BACKENDS[name]


def find_program(backend: str) -> str:
    """Return the absolute path of the server program.

    Raises BadInput, with instructions, if the program or the client library is missing.
    """
    spec = find_backend(backend)
    if sys.platform in ("win32", "emscripten"):
        raise BadInput(Problem("backend", backend, tr("real.needs-unix"), missing=True))
    program = next(filter(None, map(shutil.which, spec.programs)), None)
    problems = []
    if program is None:
        complaint = tr("real.no-program", programs=join_names(spec.programs, "or"))
        problems.append(Problem("backend", backend, complaint, spec.install_advice, missing=True))
    if find_spec(spec.library) is None:
        complaint = tr("real.no-library", library=spec.library)
        advice = tr("errors.install-extra", extra="real", folder=sys.prefix)
        problems.append(Problem("backend", backend, complaint, advice, missing=True))
    if program is None or problems:
        raise BadInput(*problems)
    # Symbolic links stay: Debian's `redis-server` is one, and the program's name selects what it does.
    return os.path.abspath(program)  # noqa: PTH100


def installed(backend: str) -> bool:
    """Return whether the server program and the client library are both present."""
    spec = find_backend(backend)
    try:
        find_program(spec.name)
    except BadInput:
        return False
    return True

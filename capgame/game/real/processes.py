"""The server processes of one run, and their temporary folder."""

from __future__ import annotations

import os
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from capgame.errors import Undecided, describe_os_error, sanitize, shorten
from capgame.i18n import tr
from capgame.runtime.guarded_processes import GuardedProcesses, signal_group

FOLDER_PREFIX = "capgame-servers-"
LOCK_FILE = "run.lock"
MAX_PARENT_BYTES = 60  # a Unix socket's whole path is limited to 103 bytes on macOS
LOG_TAIL_LINES = 3


class ServerFailure(Undecided):
    """A server did not start, exited by itself or never recovered, so the run has no result."""


class ServerProcesses:
    """One process and one folder per node. Call `close` to kill the processes and remove all their data."""

    def __init__(self, names: Sequence[str]) -> None:
        parent = _temporary_parent()
        remove_abandoned_folders(parent)
        try:
            self.root = Path(tempfile.mkdtemp(prefix=FOLDER_PREFIX, dir=parent))
            self._guarded = GuardedProcesses(str(self.root))
            self._lock = _hold_lock(self.root)
        except OSError as error:
            raise ServerFailure(tr("real.no-folder", path=parent, why=describe_os_error(error))) from None
        # Numbered, because node names can be too long for a socket's path.
        self.folders = {name: self.root / str(number) for number, name in enumerate(names, 1)}
        self.logs = {name: self.root / f"{name}.log" for name in names}
        self._running: dict[str, subprocess.Popen[bytes]] = {}

    def start(self, name: str, command: Sequence[str]) -> None:
        """Start a node's server in its folder, appending its output to its log."""
        env = server_environment()
        try:
            self.folders[name].mkdir(exist_ok=True)
            with self.logs[name].open("ab") as log:
                self._running[name] = self._guarded.start(
                    command, cwd=self.folders[name], env=env, stdin=subprocess.DEVNULL, output=log
                )
        except OSError as error:
            raise ServerFailure(tr("real.cannot-start", program=command[0], why=describe_os_error(error))) from None

    def kill(self, name: str) -> None:
        if (process := self._running.pop(name, None)) is not None:
            self._guarded.end(process)

    def set_paused(self, name: str, paused: bool) -> None:
        signal_group(self._running[name], signal.SIGSTOP if paused else signal.SIGCONT)

    def wipe(self, name: str) -> None:
        """Remove the data of a node whose server is not running. Its log stays."""
        shutil.rmtree(self.folders[name])

    def check_alive(self) -> None:
        """Raise ServerFailure if a server has exited without being killed."""
        for name, process in self._running.items():
            if (status := process.poll()) is not None:
                message = tr("real.server-exited", node=name, status=status)
                raise ServerFailure("\n  ".join([message, *self.log_tail(name)]))

    def log_tail(self, name: str) -> list[str]:
        lines = self.logs[name].read_text(encoding="utf-8", errors="replace").splitlines()
        return [shorten(sanitize(line), 300) for line in lines[-LOG_TAIL_LINES:]]

    def close(self) -> None:
        for name in list(self._running):
            self.kill(name)
        self._guarded.close()
        shutil.rmtree(self.root, ignore_errors=True)  # in case the guard was killed
        os.close(self._lock)


def server_environment() -> dict[str, str]:
    """Return our environment with the C locale. Redis 7.2 and later exit if the user's locale is not installed."""
    return {key: value for key, value in os.environ.items() if not _may_redirect_server(key)} | {"LC_ALL": "C"}


def remove_abandoned_folders(parent: Path) -> None:
    """Remove this user's folders whose runner is gone, as after a power failure or if the guard was killed too."""
    for folder in parent.glob(f"{FOLDER_PREFIX}*"):
        with suppress(OSError):  # it is locked by a run in progress, or is not one of ours
            if folder.lstat().st_uid != os.getuid():
                continue
            with (folder / LOCK_FILE).open("rb") as lock:
                _lock(lock.fileno())
                shutil.rmtree(folder)


def _hold_lock(folder: Path) -> int:
    """Mark the folder as in use until the returned descriptor is closed."""
    pending = folder / f"{LOCK_FILE}.new"  # under its real name, another run must never find it unlocked
    descriptor = os.open(pending, os.O_CREAT | os.O_RDWR, 0o600)
    _lock(descriptor)
    pending.rename(folder / LOCK_FILE)
    return descriptor


def _lock(descriptor: int) -> None:
    """Lock a file exclusively, or raise OSError.

    Unlike `runtime.files.locked`, this fails on a disk without locks, where a live run's folder would look abandoned.
    """
    import fcntl  # Windows lacks it, and must get as far as the error that says so

    fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)


def _temporary_parent() -> Path:
    parent = tempfile.gettempdir()
    return Path(parent if len(os.fsencode(parent)) <= MAX_PARENT_BYTES else "/tmp")


def _may_redirect_server(variable: str) -> bool:
    """Return whether an environment variable could make a server connect or listen elsewhere."""
    if variable.upper().endswith("_PROXY"):  # etcd's JSON gateway would dial its own Unix socket through HTTPS_PROXY
        return True
    return variable.startswith("ETCD_") and variable != "ETCD_UNSUPPORTED_ARCH"

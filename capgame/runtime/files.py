"""Atomic file writes that survive a kill, a full disk and concurrent writers.

1. New content is written beside the old file (`.progress.json.new`) and renamed over it once it is on disk. The next
   write removes what a kill left behind.
2. A writer holds a lock (`.progress.json.lock`), so no update is lost between reading a file and replacing it. The
   system releases the lock when the process dies.
3. A symbolic link stays a link, and its target is replaced. Pipes, terminals and files in read-only folders are written
   in place.
4. A file that the user edits also keeps its hard links and its owner; see `write_document`.

Windows refuses to replace a file that is open, and to open one that is being replaced. A virus scanner, an indexer or a
second capgame holds a file for milliseconds only, so these operations are retried.
"""

from __future__ import annotations

import errno
import os
import re
import sys
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import BinaryIO

from capgame.i18n import tr

if sys.platform == "win32":
    import msvcrt

type Text = str | bytes | Iterable[str]  # bytes are written as they are

WINDOWS = sys.platform == "win32"
RETRY_DELAYS_S = (0.01, 0.02, 0.05, 0.1, 0.2)
LOCK_TIMEOUT_S, LOCK_POLL_S = (
    2.0,
    0.002,
)  # a game that is suspended in mid-write blocks others only this long
_LOCK_HELD = {errno.EAGAIN, errno.EACCES, errno.EDEADLK}
_MAX_NAME_LENGTH = 60  # characters kept in a sibling's name; file systems allow 255 bytes
STREAM_PREFIXES = ("/dev/std", "/dev/fd/", "/proc/")  # these name files that are already open
_STANDARD_DESCRIPTORS = {"/dev/stdin": 0, "/dev/stdout": 1, "/dev/stderr": 2}


def retry_on_windows[T](action: Callable[[], T]) -> T:
    """Call `action`. On Windows, retry a few times while another process has the file open."""
    for delay_s in RETRY_DELAYS_S if WINDOWS else ():
        try:
            return action()
        except PermissionError:
            time.sleep(delay_s)
    return action()


def write_atomically(path: Path, text: Text) -> None:
    """Replace the file's content, or leave it unchanged and raise OSError."""
    if _must_write_in_place(path):
        with _open_in_place(path) as file:
            file.writelines(_encode(text))
        return
    with locked(path) as write:
        write(text)


def write_document(path: Path, text: Text) -> None:
    """Like `write_atomically`, but keep the file's hard links, owner and group, which a rename would not.

    If that matters, the file is overwritten in place, and its old content waits in `.NAME.old` in case of a kill.
    """
    if _must_write_in_place(path) or not os.access(path, os.R_OK | os.W_OK) or _survives_rename(resolve_link(path)):
        write_atomically(path, text)
        return
    data, backup = b"".join(_encode(text)), _hidden_sibling(resolve_link(path), "old")
    with locked(path):
        old = path.read_bytes()
        backup.touch(0o600)
        try:
            _overwrite(backup, old)
            _overwrite(path, data)
        except BaseException:
            if path.read_bytes() != old:
                _overwrite(path, old)
            backup.unlink()
            raise
        backup.unlink()


@contextmanager
def locked(path: Path) -> Iterator[Callable[[Text], None]]:
    """Lock the file against other writers, and yield a function that replaces its content.

    Raise OSError if the lock isn't released in time.
    """
    path = resolve_link(path)
    lock = _hidden_sibling(path, "lock")
    handle = _acquire_lock(lock)
    try:
        yield lambda text: _replace(path, text)
    finally:
        if sys.platform == "win32":  # Windows can't delete a file that any process has open
            os.close(handle)
            with suppress(OSError):
                lock.unlink()
        else:
            lock.unlink(missing_ok=True)
            os.close(handle)


def resolve_link(path: Path) -> Path:
    """Follow symbolic links, even to a file that doesn't exist."""
    return Path(os.path.realpath(path))


def unused_path(path: Path) -> Path:
    """Return the path, with the lowest numeric suffix that avoids overwriting an existing file."""
    number, candidate = 1, path
    while candidate.exists():
        number += 1
        candidate = path.with_name(f"{path.name}.{number}")
    return candidate


def _must_write_in_place(path: Path) -> bool:
    if path.is_file() and not str(path).startswith(STREAM_PREFIXES):
        return not os.access(resolve_link(path).parent, os.W_OK)
    return path.exists()


def _open_in_place(path: Path) -> BinaryIO:
    """Opening `/dev/stdout` anew would empty the file that it is redirected to, so write to the descriptor itself."""
    descriptor = _STANDARD_DESCRIPTORS.get(str(path))
    if numbered := re.fullmatch(r"/(?:dev|proc/self)/fd/(\d{1,9})", str(path)):
        descriptor = int(numbered[1])
    if descriptor is None:
        return path.open("wb")
    sys.stdout.flush()  # what was printed comes first
    return os.fdopen(os.dup(descriptor), "wb")


def _survives_rename(path: Path) -> bool:
    status = path.stat()
    if sys.platform != "win32":
        new_groups = {os.getegid(), path.parent.stat().st_gid}  # which one a new file gets depends on the system
        if status.st_uid != os.geteuid() or new_groups != {status.st_gid}:
            return False
    return status.st_nlink <= 1


def _overwrite(path: Path, data: bytes) -> None:
    """Truncate last, so that the old content still fits if the disk is full."""
    with path.open("r+b") as file:
        file.write(data)
        file.truncate()
        os.fsync(file.fileno())


def _hidden_sibling(path: Path, suffix: str) -> Path:
    return path.with_name(f".{path.name[:_MAX_NAME_LENGTH]}.{suffix}")


def _replace(path: Path, text: Text) -> None:
    new = _hidden_sibling(path, "new")
    try:
        with new.open("wb") as file:
            if path.exists():
                with suppress(PermissionError):  # a USB stick or a Windows share has no file modes
                    new.chmod(path.stat().st_mode & 0o777)
            file.writelines(_encode(text))
            file.flush()
            os.fsync(file.fileno())
        retry_on_windows(lambda: new.replace(path))
    except BaseException:
        new.unlink(missing_ok=True)
        raise


def _encode(text: Text) -> Iterator[bytes]:
    parts = [text] if isinstance(text, str | bytes) else text
    return (part if isinstance(part, bytes) else part.encode() for part in parts)


def _acquire_lock(path: Path) -> int:
    """Open and lock the lock file, and return its descriptor."""
    deadline = time.monotonic() + LOCK_TIMEOUT_S
    while True:
        handle = retry_on_windows(lambda: os.open(path, os.O_RDWR | os.O_CREAT, 0o666))
        try:
            while not _try_lock(handle):
                if time.monotonic() > deadline:
                    raise OSError(errno.EAGAIN, tr("errors.locked"))
                time.sleep(LOCK_POLL_S)
            # The previous holder deletes the file, so the next writer may have locked a new file of the same name.
            with suppress(FileNotFoundError):
                if os.path.samestat(os.fstat(handle), path.stat()):
                    return handle
        except BaseException:
            os.close(handle)
            raise
        os.close(handle)


def _try_lock(handle: int) -> bool:
    """Return whether the lock was acquired. Where the system or the disk has no locks, it counts as acquired."""
    try:
        if sys.platform == "win32":
            msvcrt.locking(handle, msvcrt.LK_NBLCK, 1)
        else:
            import fcntl

            fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except ImportError:
        return True
    except OSError as error:
        return error.errno not in _LOCK_HELD
    return True

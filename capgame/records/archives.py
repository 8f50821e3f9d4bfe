"""Reads the files of a zip archive in memory, within limits that also cover archives inside it."""

from __future__ import annotations

import io
import zipfile
import zlib
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from pathlib import PurePosixPath

from capgame.i18n import tr

FILES_MAX = 10_000
UNPACKED_BYTES_MAX = 256_000_000
FILE_BYTES_MAX = 64_000_000  # of an archive, of a file in one, and of a mail with its attachments

_OFFICE_MARKERS = ("[Content_Types].xml", "mimetype")
_ENCRYPTED, _UTF8_NAME = 0x1, 0x800  # flag bits
# Python unpacks the other methods without a limit, whatever size the archive states.
_BOUNDED_METHODS = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)
_DAMAGE = (zipfile.BadZipFile, zlib.error, EOFError, NotImplementedError, OSError, OverflowError, ValueError)


class ArchiveError(Exception):
    """The message says why an archive or one of its files cannot be read."""


@dataclass(slots=True)
class Allowance:
    """What may still be unpacked from one submitted file."""

    files: int = FILES_MAX
    size_bytes: int = UNPACKED_BYTES_MAX


def read_archive(data: bytes, allowance: Allowance) -> Iterator[tuple[str, bytes | ArchiveError]]:
    """Yield each file's path, with its content or the reason why it has none. Raises ArchiveError."""
    try:
        archive = zipfile.ZipFile(io.BytesIO(data))
    except _DAMAGE:
        raise ArchiveError(tr("records.damaged-zip")) from None
    if any(marker in archive.namelist() for marker in _OFFICE_MARKERS):  # a spreadsheet stores equal cells once
        raise ArchiveError(tr("records.office-file"))
    members = [member for member in archive.infolist() if member.filename and not _is_clutter(member)]
    if len(members) > allowance.files:
        raise ArchiveError(tr("records.too-many-files", most=FILES_MAX))
    allowance.files -= len(members)
    for member in sorted(members, key=_path):
        try:
            yield _path(member), _unpack(archive, member, allowance)
        except ArchiveError as error:
            yield _path(member), error


def _is_clutter(member: zipfile.ZipInfo) -> bool:
    return member.is_dir() or not {"__MACOSX", ".git"}.isdisjoint(PurePosixPath(member.filename).parts)


def _path(member: zipfile.ZipInfo) -> str:
    path = member.filename
    if not member.flag_bits & _UTF8_NAME:  # macOS writes UTF-8 without saying so
        with suppress(UnicodeError):
            path = path.encode("cp437").decode()
    return path.replace("\\", "/")


def _unpack(archive: zipfile.ZipFile, member: zipfile.ZipInfo, allowance: Allowance) -> bytes:
    if member.flag_bits & _ENCRYPTED or member.compress_type not in _BOUNDED_METHODS:
        raise ArchiveError(tr("records.locked-zip"))
    if member.file_size > FILE_BYTES_MAX:
        raise ArchiveError(tr("records.too-large", most=FILE_BYTES_MAX))
    cost = max(member.file_size, member.compress_size)
    if cost > allowance.size_bytes:
        raise ArchiveError(tr("records.unpacks-too-large", most=UNPACKED_BYTES_MAX))
    allowance.size_bytes -= cost
    try:
        with archive.open(member) as file:
            return file.read(member.file_size + 1)
    except _DAMAGE:
        raise ArchiveError(tr("records.damaged-zip")) from None

"""Reads the files of a zip archive in memory, within limits that also cover archives inside it."""

from __future__ import annotations

import io
import zipfile
import zlib
from contextlib import suppress
from pathlib import PurePosixPath
from typing import NamedTuple

from capgame.i18n import tr
from capgame.records.allowance import FILE_BYTES_MAX, Allowance, CannotRead
from capgame.records.submissions.decoding import ZIP_NAME_ENCODINGS, Decoder

_OFFICE_MARKERS = ("[Content_Types].xml", "mimetype")
_ENCRYPTED, _UTF8_NAME = 0x1, 0x800  # flag bits
# Python unpacks the other methods without a limit, whatever size the archive states.
_BOUNDED_METHODS = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)
_DAMAGE = (zipfile.BadZipFile, zlib.error, EOFError, NotImplementedError, OSError, OverflowError, ValueError)


class Member(NamedTuple):
    path: str
    archive: zipfile.ZipFile
    info: zipfile.ZipInfo

    @property
    def ratio(self) -> float:
        """By how much it is compressed."""
        return self.info.file_size / max(1, self.info.compress_size)

    def unpack(self, allowance: Allowance) -> bytes:
        """Raises CannotRead."""
        info = self.info
        if info.flag_bits & _ENCRYPTED or info.compress_type not in _BOUNDED_METHODS:
            raise CannotRead(tr("records.locked-zip"))
        if info.file_size > FILE_BYTES_MAX:
            raise CannotRead(tr("records.too-large", most=FILE_BYTES_MAX))
        allowance.take_unpacked(max(info.file_size, info.compress_size))
        try:
            with self.archive.open(info) as file:
                return file.read(info.file_size + 1)
        except _DAMAGE:
            raise CannotRead(tr("records.damaged-zip")) from None


def list_archive(data: bytes, name: str, allowance: Allowance, decoder: Decoder) -> list[Member]:
    """Return the files in the order of their paths. Raises CannotRead."""
    try:
        archive = _open_archive(data, name, decoder)
    except _DAMAGE:
        raise CannotRead(tr("records.damaged-zip")) from None
    if any(marker in archive.namelist() for marker in _OFFICE_MARKERS):  # a spreadsheet stores equal cells once
        raise CannotRead(tr("records.office-file"))
    if sum(info.compress_size for info in archive.infolist()) > len(data):  # which would hide their ratios
        raise CannotRead(tr("records.damaged-zip"))
    infos = [info for info in archive.infolist() if info.filename and not _is_clutter(info)]
    allowance.take_files(len(infos))
    members = [Member(info.filename.replace("\\", "/"), archive, info) for info in infos]
    return sorted(members, key=lambda member: member.path)


def _is_clutter(member: zipfile.ZipInfo) -> bool:
    return member.is_dir() or not {"__MACOSX", ".git"}.isdisjoint(PurePosixPath(member.filename).parts)


def _open_archive(data: bytes, name: str, decoder: Decoder) -> zipfile.ZipFile:
    """Names that declare no encoding are UTF-8 if macOS wrote them, and in the machine's code page if Windows did."""
    with suppress(UnicodeDecodeError):
        return zipfile.ZipFile(io.BytesIO(data), metadata_encoding="utf-8")
    infos = zipfile.ZipFile(io.BytesIO(data), metadata_encoding="latin-1").infolist()
    raw_names = "\n".join(info.orig_filename for info in infos if not info.flag_bits & _UTF8_NAME).encode("latin-1")
    encoding = decoder.choose_encoding(raw_names, name, ZIP_NAME_ENCODINGS)
    try:
        return zipfile.ZipFile(io.BytesIO(data), metadata_encoding=encoding)
    except UnicodeDecodeError:
        raise CannotRead(tr("records.zip-names", encoding=encoding)) from None

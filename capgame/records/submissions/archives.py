"""Reads the files of a zip archive in memory, within limits that also cover archives inside it."""

from __future__ import annotations

import io
import re
import struct
import zipfile
import zlib
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import PurePosixPath
from typing import NamedTuple

from capgame.i18n import tr
from capgame.records.allowance import FILE_BYTES_MAX, Allowance, CannotRead
from capgame.records.submissions.decoding import ZIP_NAME_ENCODINGS, Decoder

_OFFICE_MARKERS = ("[Content_Types].xml", "mimetype")
_ENCRYPTED, _UTF8_NAME = 0x1, 0x800  # flag bits
_UNICODE_PATH_FIELD = 0x7075
# Python unpacks the other methods without a limit, whatever size the archive states.
_BOUNDED_METHODS = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)
# Two or three characters of GBK may be valid UTF-8 too, but hardly ever with any of these.
_SIGN_OF_UTF8 = re.compile(
    r"[^\x00-\u07ff]{2}"  # Chinese, Japanese or Korean
    r"|[\u0386-\u03ce]{4}|[\u0400-\u045f]{4}|[\u05d0-\u064a]{4}"  # a word in Greek, Cyrillic, Hebrew or Arabic
    r"|[A-Za-z][\u00c0-\u017f\u0300-\u030f]+[ -~]|[\u00c0-\u017f][a-z]"  # accents in a Latin word
)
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
        archive = zipfile.ZipFile(io.BytesIO(data))
    except _DAMAGE:
        raise CannotRead(tr("records.damaged-zip")) from None
    if any(marker in archive.namelist() for marker in _OFFICE_MARKERS):  # a spreadsheet stores equal cells once
        raise CannotRead(tr("records.office-file"))
    if sum(info.compress_size for info in archive.infolist()) > len(data):  # which would hide their ratios
        raise CannotRead(tr("records.damaged-zip"))
    infos = [info for info in archive.infolist() if info.filename and not _is_clutter(info)]
    allowance.take_files(len(infos))
    paths = _decode_paths(infos, name, decoder)
    members = [Member(path.replace("\\", "/"), archive, info) for path, info in zip(paths, infos, strict=True)]
    return sorted(members, key=lambda member: member.path)


def _is_clutter(member: zipfile.ZipInfo) -> bool:
    return member.is_dir() or not {"__MACOSX", ".git"}.isdisjoint(PurePosixPath(member.filename).parts)


def _decode_paths(infos: Sequence[zipfile.ZipInfo], name: str, decoder: Decoder) -> Iterator[str]:
    """Decode all names of unknown encoding with the same one. Windows writes them in the machine's code page."""
    paths = [_path(info, decoder) for info in infos]
    undecoded = b"\n".join(path for path in paths if isinstance(path, bytes))
    encoding = "utf-8"
    if not _is_utf8(undecoded, decoder):
        encoding = decoder.choose_encoding(undecoded, name, ZIP_NAME_ENCODINGS)
    return (path.decode(encoding, "replace") if isinstance(path, bytes) else path for path in paths)


def _is_utf8(names: bytes, decoder: Decoder) -> bool:
    """Return whether file names are valid UTF-8, and no other encoding fits them better.

    macOS writes UTF-8 without saying so, but some names in GBK are valid UTF-8 too.
    """
    try:
        names.decode()
    except UnicodeError:
        return False
    return "utf-8" in decoder.best_fitting(names, ("utf-8", *ZIP_NAME_ENCODINGS))


def _path(info: zipfile.ZipInfo, decoder: Decoder) -> str | bytes:
    """Return the path, as bytes if its encoding is unknown."""
    if info.flag_bits & _UTF8_NAME or info.orig_filename.isascii():
        return info.filename
    raw = info.orig_filename.partition("\0")[0].encode("cp437")  # on Windows, `filename` has lost each byte 0x5C
    with suppress(UnicodeError):
        if declared := _unicode_path(info.extra, raw):
            return declared
    if _is_utf8(raw, decoder) and _SIGN_OF_UTF8.search(raw.decode()):  # it may have been added on another machine
        return raw.decode()
    return raw


def _unicode_path(extra: bytes, raw_path: bytes) -> str:
    """Return the path in Info-ZIP's extra field, or "". `zipfile` doesn't say whether it found one."""
    start = struct.pack("<BL", 1, zlib.crc32(raw_path))  # the field's version, and the path that it was written for
    fields = io.BytesIO(extra)
    while len(header := fields.read(4)) == 4:
        kind, size = struct.unpack("<HH", header)
        content = fields.read(size)
        if kind == _UNICODE_PATH_FIELD and content.startswith(start):
            return content.removeprefix(start).decode().partition("\0")[0]
    return ""

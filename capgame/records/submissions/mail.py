"""Reads saved e-mail, one message or an mbox.

The standard parser recurses into nested parts, and takes quadratic time on a long header. The limits here bound both.
"""

from __future__ import annotations

import codecs
import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from email import message_from_string
from email.message import Message
from email.policy import Compat32
from functools import partial
from itertools import chain, count, pairwise
from typing import Any

from capgame.i18n import tr
from capgame.records.allowance import CannotRead
from capgame.records.share_code import contains_code
from capgame.records.submissions.decoding import has_code_page
from capgame.records.submissions.mail_text import (
    decode_exactly,
    decode_leniently,
    encodings_for,
    extends_ascii,
    header_text,
    join_flowed_lines,
)
from capgame.records.submissions.senders import split_address, tidy_name

RAW_BYTES = "latin-1"  # keeps each byte as one character, until its character set is known
PARTS_MAX, DEPTH_MAX = 1_000, 20  # in one message
MAILS_MAX = 30_000  # in one mailbox; enough for the largest file, at 2 kB each
HEADERS_MAX = 20_000  # in one message, with its parts
LINES_MAX = 1_000_000  # in one message; enough for the largest file, in base64
HEADER_LENGTHS_MAX = {"from": 1_000, "subject": 8_000, "content": 2_000}  # in characters; a subject may hold a code

_MBOX_SEPARATOR = re.compile(r"^From .*\n", re.MULTILINE)
_ENVELOPE = re.compile(r"From (?:\S+\s*$|\S*@|.{0,200}\d:\d\d.{0,20}\d{4})")  # a sender alone, an address or a date
_TRANSFER_ENCODING = re.compile(r'[\s"]*(base64|quoted-printable)\b', re.IGNORECASE)
_MAIL_TYPES = ("message/rfc822", "message/global")
_ZIP_SIGNATURE = b"PK\3\4"
_FILE_SIGNATURES = (_ZIP_SIGNATURE, codecs.BOM_UTF8, codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)
_SUBJECT_HEADERS = ("subject", "thread-topic")
_HEADER_BLOCK = re.compile(r"(?:(?:[!-9;-~]*:|[ \t]|From ).*\n)*+")
_HEADER_NAME = re.compile(r"^(from|to|subject|date|content-type):", re.IGNORECASE | re.MULTILINE)


@dataclass(frozen=True, slots=True)
class Mail:
    sender: str
    address: str  # empty unless the mail has a full one
    texts: tuple[str, ...]  # each form of the body, and the subject
    attachments: tuple[tuple[str, str | bytes], ...]  # each file's name, which may be empty, and its content


def split_mailbox(text: str) -> list[str]:
    """Return the source of each message, or [] if the text is not mail. Raises CannotRead.

    As in `mailbox.mbox`, which reads only from a disk, any line that starts with `From ` begins a message. If no
    headers follow, it is a sentence that the mail program didn't escape, and stays with its sender's message.
    """
    text = text.lstrip()
    if not _MBOX_SEPARATOR.match(text):
        return [text] if _is_mail(text) else []
    if text.count("\nFrom ") >= MAILS_MAX:
        raise CannotRead(tr("records.too-many-mails", most=MAILS_MAX))
    bounds = pairwise(chain((line.span() for line in _MBOX_SEPARATOR.finditer(text)), [(len(text), 0)]))
    starts = [
        start for (start, end), (limit, _) in bounds if not start or _begins_mail(text[start:end], text[end:limit])
    ]
    sources = [text[start:end].partition("\n")[2] for start, end in pairwise([*starts, len(text)])]
    return sources if _header_names(sources[0]) and any(map(_is_mail, sources)) else []


def read_mails(source: str, guess_encoding: Callable[[], str] | None = None) -> list[Mail]:
    """Return the messages that are attached to a message, and then that one. Raises CannotRead.

    With `guess_encoding`, the source is in `RAW_BYTES`. It is asked about the parts without a usable character set.
    """
    if max(source.count("\n"), source.count("\r")) > LINES_MAX:
        raise CannotRead(tr("records.too-many-lines", most=LINES_MAX))
    parts, headers = count(1), count(1)

    def new_part(policy: Any) -> Message:
        if next(parts) > PARTS_MAX:
            raise CannotRead(tr("records.too-many-parts", most=PARTS_MAX))
        return _Part(policy, headers)

    message = message_from_string(source, policy=_LimitedHeaders(message_factory=new_part))
    if guess_encoding:
        _decode_parts(message, guess_encoding)
    return list(_read_message(message))


def _begins_mail(from_line: str, rest: str) -> bool:
    """`From my second try` may be followed by `Date: Monday`."""
    names = _header_names(rest)
    return "from" in names or len(names) > 1 or bool(names and _ENVELOPE.match(from_line))


def _decode_parts(message: Message, guess_encoding: Callable[[], str]) -> None:
    """Turn the raw bytes of each part into text. Its headers take the first character set that it declares."""
    for part in message.walk():
        decode = partial(_decode_raw, charset=next(filter(None, part.get_charsets()), ""), guess=guess_encoding)
        for name in ("from", "subject", "content-type", "content-disposition"):
            if name in part:
                part.replace_header(name, decode(str(part[name])))
        if part.is_multipart():
            part.preamble, part.epilogue = decode(part.preamble or ""), decode(part.epilogue or "")
        elif not _is_transfer_encoded(part):
            part.set_payload(decode(str(part.get_payload())))


def _decode_raw(raw: str, charset: str, guess: Callable[[], str]) -> str:
    """UTF-8 goes first: other text is hardly ever valid in it, and an editor may have saved the mail anew."""
    data = raw.encode(RAW_BYTES)
    for encoding in ("utf-8", charset):
        if extends_ascii(encoding) and (text := decode_exactly(data, encoding)) is not None:
            return text
    return data.decode(guess(), "replace")


def _is_transfer_encoded(part: Message) -> bool:
    return part["content-transfer-encoding"] in ("base64", "quoted-printable")


def _is_mail(source: str) -> bool:
    return _header_names(source) > {"from"}  # `From:` alone may be a line of a chat


def _header_names(source: str) -> set[str]:
    block = _HEADER_BLOCK.match(source)
    return {name[1].lower() for name in _HEADER_NAME.finditer(block[0] if block else "")}


class _LimitedHeaders(Compat32):
    def header_source_parse(self, sourcelines: list[str]) -> tuple[str, str]:
        name, value = super().header_source_parse(sourcelines)
        most = HEADER_LENGTHS_MAX.get(name.lower().partition("-")[0], len(value))
        if len(value) > most:
            raise CannotRead(tr("records.long-header", header=name, most=most))
        return name, value


class _Part(Message):
    def __init__(self, policy: Any, header_numbers: Iterator[int]) -> None:
        super().__init__(policy)
        self.depth, self._header_numbers = 0, header_numbers

    def set_raw(self, name: str, value: str) -> None:
        if next(self._header_numbers) > HEADERS_MAX:
            raise CannotRead(tr("records.too-many-headers", most=HEADERS_MAX))
        if name.lower() == "content-transfer-encoding" and (known := _TRANSFER_ENCODING.match(value)):
            value = known[1].lower()  # `get_payload` decodes nothing if a space or a comment is beside it
        super().set_raw(name, value)

    def get_content_type(self) -> str:
        """Make an encoded mail an attached file. The parser would read it without decoding it."""
        declared = super().get_content_type()
        return "application/octet-stream" if declared in _MAIL_TYPES and _is_transfer_encoded(self) else declared

    def get_param(self, param: str, failobj: Any = None, header: str = "content-type", unquote: bool = True) -> Any:
        with suppress(TypeError, ValueError):  # the parser fails on some malformed parameters
            return super().get_param(param, failobj, header, unquote)
        return failobj

    def attach(self, payload: Any) -> None:
        """The parser attaches a part before it reads it."""
        payload.depth = self.depth + 1
        if payload.depth > DEPTH_MAX:
            raise CannotRead(tr("records.too-deep", most=DEPTH_MAX))
        super().attach(payload)


def _read_message(message: Message) -> Iterator[Mail]:
    bodies: list[str] = []
    attachments: list[tuple[str, str | bytes]] = []
    parts = [message]
    while parts:
        part = parts.pop()
        children = [child for child in part.get_payload() if isinstance(child, Message)] if part.is_multipart() else []
        if part.get_content_type() in _MAIL_TYPES:
            yield from (mail for child in children for mail in _read_message(child))
        elif part.is_multipart():
            parts += reversed(children)
            bodies += filter(None, (part.preamble, part.epilogue))
        else:
            content, file = _read_content(part), _file_name(part)
            if isinstance(content, str) and not file:
                bodies.append(f"<html>{content}" if part.get_content_subtype() == "html" else content)
            else:
                attachments.append((file, content))
    name, address = split_address(str(message.get("from", "")))
    sender, subject = tidy_name(header_text(name)) or address, header_text(str(message.get("subject", "")))
    # In a pasted mail without an empty line after its headers, `Ada: CODE` and `cap1:...` look like headers too.
    lines = (f"{key}: {value}\n" for key, value in message.items() if key.lower() not in _SUBJECT_HEADERS)
    first_body = "".join([*filter(contains_code, lines), *bodies[:1]])
    yield Mail(sender, address, (first_body, *bodies[1:], subject), tuple(attachments))


def _file_name(part: Message) -> str:
    name = part.get_param("filename", header="content-disposition") or part.get_param("name") or ""
    if isinstance(name, tuple):  # RFC 2231
        charset, _, raw = name
        name = decode_leniently(raw.encode("raw-unicode-escape"), charset or "")
    return header_text(name)


def _read_content(part: Message) -> str | bytes:
    """Return the text, or the bytes of a file that the part's character set doesn't apply to."""
    content = _read_encoded(part) if _is_transfer_encoded(part) else _read_plain(part)
    if isinstance(content, str) and _has_parameter(part, "format", "flowed"):
        return join_flowed_lines(content, deletes_space=_has_parameter(part, "delsp", "yes"))
    return content


def _read_plain(part: Message) -> str:
    text = str(part.get_payload())
    if "\x1b" in text and text.isascii():  # ISO 2022 has only seven bits, so the file passed for UTF-8
        return decode_leniently(text.encode(), part.get_content_charset(""))
    return text


def _read_encoded(part: Message) -> str | bytes:
    source, data, charset = str(part.get_payload()), part.get_payload(decode=True), part.get_content_charset("")
    is_body = part.get_content_maintype() == "text" and not _file_name(part)
    if _is_already_decoded(part) or not isinstance(data, bytes):
        return source if is_body else source.encode(errors="replace")
    if is_body and not data.startswith(_ZIP_SIGNATURE):
        return decode_leniently(data, charset)
    if part.get_content_maintype() != "text" and _is_mail(data.decode(RAW_BYTES)):  # it has its own character sets
        return data
    # Some programs put their default character set on every file.
    has_signature = data.startswith(_FILE_SIGNATURES) and not data.startswith(codecs.BOM_UTF32_LE)
    if has_signature or ("cp1252" in encodings_for(charset) and not has_code_page(data)):
        return data
    return decode_exactly(data, charset) or data


def _is_already_decoded(part: Message) -> bool:
    """A program may decode a part and keep its header. Base64 has no colon, which codes and mails have."""
    source = str(part.get_payload())
    if part["content-transfer-encoding"] != "base64":
        return "=?" in source and _is_mail(source)  # quoted-printable would have `=3D?`
    return ":" in source and (_is_mail(source) or contains_code(source))


def _has_parameter(part: Message, name: str, value: str) -> bool:
    return str(part.get_param(name)).lower().split()[:1] == [value]

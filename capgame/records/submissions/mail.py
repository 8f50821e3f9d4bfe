"""Reads saved e-mail, one message or an mbox, with `email` and `mailbox`.

The standard parser recurses into nested parts, and takes quadratic time on a long header. The limits here bound both.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from contextlib import closing, suppress
from dataclasses import dataclass
from email import message_from_bytes
from email.errors import InvalidBase64CharactersDefect, InvalidBase64LengthDefect
from email.header import decode_header
from email.message import Message
from email.policy import Compat32
from itertools import count
from pathlib import Path
from typing import Any, override

from capgame.errors import shorten
from capgame.i18n import tr
from capgame.records.allowance import CannotRead
from capgame.records.share_code import contains_code
from capgame.records.submissions.decoding import has_code_page
from capgame.records.submissions.senders import split_address, tidy_name
from capgame.runtime.text_encoding import decode_text

PARTS_MAX, DEPTH_MAX = 1_000, 20  # in one message
MAILS_MAX = 30_000  # in one mailbox; enough for the largest file, at 2 kB each
HEADERS_MAX = 20_000  # in one message, with its parts
LINES_MAX = 1_000_000  # in one message; enough for the largest file, in base64
HEADER_LENGTHS_MAX = {"from": 1_000, "subject": 8_000, "content": 2_000}  # in bytes; a subject may hold a code

_MAIL_TYPES = ("message/rfc822", "message/global")
_TRANSFER_ENCODINGS = ("", "7bit", "8bit", "binary", "base64", "quoted-printable")
_BASE64_DEFECTS = (InvalidBase64CharactersDefect, InvalidBase64LengthDefect)
_SUBJECT_HEADERS = ("subject", "thread-topic")
_SIGNATURE_SEPARATOR = "-- "
_HEADER_BLOCK = re.compile(rb"(?:(?:[!-9;-~]*:|[ \t]|From ).*\n)*+")
_HEADER_NAME = re.compile(rb"^(from|to|subject|date|content-type):", re.IGNORECASE | re.MULTILINE)
_FROM_HEADER = re.compile(rb"^from:", re.IGNORECASE | re.MULTILINE)

type DecodeFile = Callable[[bytes], str]


@dataclass(frozen=True, slots=True)
class Mail:
    sender: str
    address: str  # empty unless the mail has a full one
    texts: tuple[str, ...]  # each form of the body, and the subject
    attachments: tuple[tuple[str, str | bytes], ...]  # each file's name, which may be empty, and its content
    has_from_header: bool


def split_mailbox(data: bytes) -> list[bytes]:
    """Return the source of each message, or [] if the data is not mail. Raises CannotRead."""
    data = data.lstrip()
    if not _is_mail(data):
        return []
    if not data.startswith(b"From "):
        return [data]
    if data.count(b"\nFrom ") >= MAILS_MAX:
        raise CannotRead(tr("records.too-many-mails", most=MAILS_MAX))
    return _read_mbox(data)


def read_mails(source: bytes, decode_file: DecodeFile) -> list[Mail]:
    """Return the messages that are attached to a message, and then that one. Raises CannotRead.

    `decode_file` gets each text that declares no character set, or is not valid in the one that it declares.
    """
    if max(source.count(b"\n"), source.count(b"\r")) > LINES_MAX:
        raise CannotRead(tr("records.too-many-lines", most=LINES_MAX))
    parts, headers = count(1), count(1)

    def new_part(policy: Any) -> Message:
        if next(parts) > PARTS_MAX:
            raise CannotRead(tr("records.too-many-parts", most=PARTS_MAX))
        return _Part(policy, headers)

    message = message_from_bytes(source, policy=_LimitedHeaders(message_factory=new_part))
    return list(_MailReader(decode_file).read(message))


def join_flowed_lines(text: str, *, deletes_space: bool) -> str:
    """Decode `format=flowed` (RFC 3676), which Thunderbird sends and `email` does not know.

    Each line that ends in a space is joined to the next, unless that has another depth of quotation.
    """
    pieces: list[str] = []
    open_depth = None  # of the paragraph that the last line left open
    for line in re.split(r"\r?\n", text):
        depth = len(line) - len(line.lstrip(">"))
        content = line[depth:].removeprefix(" ")
        is_separator = content == _SIGNATURE_SEPARATOR
        if depth == open_depth and not is_separator:
            if deletes_space:
                pieces[-1] = pieces[-1].removesuffix(" ")
            pieces.append(content)
        else:
            pieces += "\n", line
        open_depth = depth if content.endswith(" ") and not is_separator else None
    return "".join(pieces[1:])


class _LimitedHeaders(Compat32):
    def header_source_parse(self, sourcelines: list[str]) -> tuple[str, str]:
        name, value = super().header_source_parse(sourcelines)
        most = HEADER_LENGTHS_MAX.get(name.lower().partition("-")[0], len(value))
        if len(value) > most:
            raise CannotRead(tr("records.long-header", header=name, most=most))
        return name, value

    @override
    def header_fetch_parse(self, name: str, value: str) -> str:
        """Keep bytes that are not ASCII as surrogates, so that a file name in UTF-8 can still be decoded."""
        return value


class _Part(Message):
    def __init__(self, policy: Any, header_numbers: Iterator[int]) -> None:
        super().__init__(policy)
        self.depth, self._header_numbers = 0, header_numbers

    def set_raw(self, name: str, value: str) -> None:
        if next(self._header_numbers) > HEADERS_MAX:
            raise CannotRead(tr("records.too-many-headers", most=HEADERS_MAX))
        super().set_raw(name, value)

    def attach(self, payload: Any) -> None:
        """The parser attaches a part before it reads it."""
        payload.depth = self.depth + 1
        if payload.depth > DEPTH_MAX:
            raise CannotRead(tr("records.too-deep", most=DEPTH_MAX))
        super().attach(payload)


@dataclass(frozen=True, slots=True)
class _MailReader:
    decode_file: DecodeFile

    def read(self, message: Message) -> Iterator[Mail]:
        bodies: list[str] = []
        attachments: list[tuple[str, str | bytes]] = []
        parts = [message]
        while parts:
            part = parts.pop()
            children = _children(part)
            if part.get_content_type() in _MAIL_TYPES:
                yield from (mail for child in children for mail in self.read(child))
            elif part.is_multipart():
                parts += reversed(children)
                bodies += (self._decode(text) for text in (part.preamble, part.epilogue) if text)
            elif part.get_content_maintype() in ("text", "multipart") and not part.get_filename():
                bodies.append(self._read_body(part))
            else:
                attachments.append((self._header_text(part.get_filename("")), self._read_file(part)))
        name, address = split_address(self._decode(message.get("from", "")))
        sender = tidy_name(self._header_text(name)) or address
        subject = self._header_text(message.get("subject", ""))
        # In a pasted mail without an empty line after its headers, `Ada: CODE` and `cap1:...` look like headers too.
        lines = (f"{key}: {value}\n" for key, value in message.items() if key.lower() not in _SUBJECT_HEADERS)
        first_body = self._decode("".join(filter(contains_code, lines))) + "".join(bodies[:1])
        texts = (first_body, *bodies[1:], subject)
        yield Mail(sender, address, texts, tuple(attachments), has_from_header="from" in message)

    def _read_body(self, part: Message) -> str:
        text = self._decode(_payload(part), part.get_content_charset())
        if _has_parameter(part, "format", "flowed"):
            text = join_flowed_lines(text, deletes_space=_has_parameter(part, "delsp", "yes"))
        return f"<html>{text}" if part.get_content_subtype() == "html" else text

    def _read_file(self, part: Message) -> str | bytes:
        """A declared character set counts only for a file that is not Unicode, since it is the mail program's guess."""
        data, charset = _payload(part), part.get_content_charset()
        return self._decode(data, charset) if charset and has_code_page(data) else data

    def _header_text(self, value: str) -> str:
        """Return a header's value on one line, with its encoded words (RFC 2047) decoded."""
        text = ""
        for chunk, charset in decode_header(" ".join(value.split())):
            if charset is None and isinstance(chunk, bytes):  # `email` returns the text between encoded words so
                chunk = chunk.decode("raw-unicode-escape", "replace")
            text += self._decode(chunk, charset)
        return " ".join(text.encode(errors="replace").decode().split())  # UTF-7 may hold half a surrogate pair

    def _decode(self, raw: str | bytes, charset: str | None = None) -> str:
        data = raw.encode(errors="surrogateescape") if isinstance(raw, str) else raw
        with suppress(LookupError, ValueError):
            return decode_text(data, charset or "utf-8")
        return self.decode_file(data)


def _is_mail(data: bytes) -> bool:
    block = _HEADER_BLOCK.match(data)
    names = {name[1].lower() for name in _HEADER_NAME.finditer(block[0] if block else b"")}
    if data.startswith(b"From "):
        return bool(names) and bool(_FROM_HEADER.search(data))  # a note may begin "From Ada" too
    return names > {b"from"}  # `From:` alone may be a line of a chat


def _read_mbox(data: bytes) -> list[bytes]:
    import mailbox  # imported late: every text is checked for mail, and few are mailboxes
    from tempfile import TemporaryDirectory

    with TemporaryDirectory() as folder:  # `mailbox` reads only from a disk
        path = Path(folder, "mbox")
        path.write_bytes(data)
        with closing(mailbox.mbox(path)) as box:
            return [box.get_bytes(key) for key in box.iterkeys()]


def _children(part: Message) -> list[Message]:
    return [child for child in part.get_payload() if isinstance(child, Message)] if part.is_multipart() else []


def _payload(part: Message) -> bytes:
    """Raises CannotRead where `email` would return the encoded text, or only some of it decoded."""
    encoding = part.get("content-transfer-encoding", "").strip().lower()
    data = part.get_payload(decode=True)
    if encoding not in _TRANSFER_ENCODINGS or any(isinstance(defect, _BASE64_DEFECTS) for defect in part.defects):
        raise CannotRead(tr("records.undecodable-part", encoding=shorten(encoding)))
    assert isinstance(data, bytes), "only a part with children has no payload"
    return data


def _has_parameter(part: Message, name: str, value: str) -> bool:
    return str(part.get_param(name)).lower() == value

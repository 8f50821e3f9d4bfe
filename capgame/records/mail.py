"""Reads saved e-mail, one message or an mbox, as plain texts with their senders."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from email import message_from_string, policy
from email.message import Message
from email.utils import parseaddr
from html import unescape

from capgame.runtime.files import decode_text

_MBOX_SEPARATOR = re.compile(r"^From \S+ .*\d\d:\d\d.*\n(?=[\w-]+:)", re.MULTILINE)
_MAIL_HEADERS = ("to", "subject", "date", "content-type")  # `From:` alone may be a line of a chat
_LINE_BREAK_TAG = re.compile(r"<(?:br|/?(?:div|p|pre|tr|li))\b[^<>]*>", re.IGNORECASE)
_TAG = re.compile(r'<(?:a\s[^<>]*?href="([^"<>]*)")?[^<>]*>')


@dataclass(frozen=True, slots=True)
class Mail:
    sender: str
    address: str
    texts: tuple[str, ...]  # each form of the body, the attachments that are text, and the subject


def read_mails(text: str) -> list[Mail]:
    """Return the messages, also those that are attached to others, or [] if the text is not mail."""
    text = text.lstrip()
    sources = _MBOX_SEPARATOR.split(text)[1:] if _MBOX_SEPARATOR.match(text) else [text]
    messages = [message_from_string(source) for source in sources]
    if "from" not in messages[0] or not any(header in messages[0] for header in _MAIL_HEADERS):
        return []
    return [mail for message in messages for mail in _read_message(message)]


def markup_to_text(markup: str) -> str:
    """Return the text of HTML or SVG. A link's address stays, since it may hold a code."""
    return unescape(_TAG.sub(lambda tag: f"{tag[1]} " if tag[1] else "", _LINE_BREAK_TAG.sub("\n", markup)))


def _read_message(message: Message) -> Iterator[Mail]:
    texts, parts = [], [message]
    while parts:
        part = parts.pop(0)
        children = [child for child in part.get_payload() if isinstance(child, Message)] if part.is_multipart() else []
        if part.get_content_type() == "message/rfc822":
            yield from (mail for child in children for mail in _read_message(child))
        elif children:
            parts[:0] = children
        else:
            texts.append(_read_part(part))
    name, address = parseaddr(str(message.get("from", "")))
    yield Mail(_decode_header(name) or address, address.lower(), (*texts, _decode_header(message.get("subject", ""))))


def _decode_header(value: object) -> str:
    text = " ".join(str(value).split())
    with suppress(UnicodeError):  # an encoded word may hold half of a surrogate pair
        text = policy.default.header_factory("subject", text)
    return " ".join(text.split())


def _read_part(part: Message) -> str:
    text = str(part.get_payload())
    is_encoded = str(part["content-transfer-encoding"]).strip().lower() in ("base64", "quoted-printable")
    if is_encoded and isinstance(data := part.get_payload(decode=True), bytes):
        text = _decode(data, part.get_content_charset(""))
    if part.get_param("format") == "flowed":  # RFC 3676: a space before a line's end continues the line
        text = re.sub(r"(?<!\n--) \r?\n ?", "" if part.get_param("delsp") == "yes" else " ", text)
    return markup_to_text(text) if part.get_content_subtype() in ("html", "svg+xml") else text


def _decode(data: bytes, charset: str) -> str:
    with suppress(LookupError, ValueError):
        return data.decode(charset) if charset else decode_text(data)
    return "" if b"\0" in data else data.decode("utf-8", "replace")

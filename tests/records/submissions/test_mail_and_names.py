"""Mail, file names and IDs are read as the programs that wrote them would show them."""

import struct
import zipfile
import zlib
from base64 import b64encode, encodebytes
from email.utils import formataddr
from urllib.parse import quote

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from capgame.i18n import tr
from capgame.records.submissions.mail import join_flowed_lines, read_mails
from capgame.records.submissions.senders import split_address
from capgame.records.submissions.tables import without_number_format
from tests.records.submissions.inbox import ADA, code, in_empty_folder, names, owners, rank, replay, rows, write, zipped  # noqa: F401
from tests.support.command import capgame


def message(body, content_type="text/plain", encoding="7bit", sender="Ada"):
    headers = f"Content-Type: {content_type}\nContent-Transfer-Encoding: {encoding}"
    return f"From: {sender} <student@example.org>\n{headers}\n\n{body}\n"


def in_base64(data, content_type="text/plain", encoding="base64", sender="Ada"):
    return message(encodebytes(data).decode(), content_type, encoding, sender)


def encoded_word(data, charset):
    return f"=?{charset}?B?{b64encode(data).decode()}?="


def ranked(file, *students, options=()):
    write({"roster.csv": "\n".join(("Name", *students))})
    return [row["who"] for row in rows(file, "--roster=roster.csv", *options) if row["rank"]]


def read_mail(source):
    (mail,) = read_mails(source.encode(), bytes.decode)
    return mail


@pytest.mark.parametrize(
    ("name", "charset"),
    [("王芳", "gb2312"), ("王玥", "GBK"), ("陳怡君", "big5"), ("김민", "ks_c_5601-1987"), ("山田", "iso-2022-jp")],
)
def test_headers_bodies_and_file_names_are_read_in_their_declared_charset(name, charset):
    data = name.encode(charset)
    mail = read_mail(in_base64(data, f"text/plain; charset={charset}", sender=encoded_word(data, charset)))
    assert (mail.sender, mail.texts[0]) == (name, name)
    for parameter in (f"name*={charset}''{quote(data)}", f'name="{encoded_word(data, charset)}"', f'name="{name}"'):
        assert read_mail(message("", f"text/plain; {parameter}")).attachments[0][0] == name


@pytest.mark.parametrize("sender", ["=?utf-8?q?Zo=C3?=\n =?UTF-8?q?=AB?= Reed", "=?utf-8?q?Zo=C3=AB?=\n Reed"])
def test_encoded_words_may_be_split_and_folded(sender):
    assert read_mail(message("", sender=sender)).sender == "Zoë Reed"


@pytest.mark.parametrize("surname", ["张", "光", "Zoë"])
def test_a_name_may_mix_utf_8_with_an_encoded_word(surname):
    sender = f"{surname} {encoded_word('三'.encode(), 'utf-8')}"
    assert read_mail(message("", sender=sender)).sender == f"{surname} 三"


@pytest.mark.parametrize("note", ["From Ada Lovelace\nDate: Monday\n\n{}\n", "From Ada: {}\nTo: teacher\n"])
def test_a_note_that_begins_like_a_mailbox_is_ranked(note):
    write({"note.txt": note.format(code())})
    assert len(names("note.txt")) == 1


@pytest.mark.parametrize("charset", ["gb2312", "x-gbk", "us-ascii"])
def test_a_name_that_is_not_in_its_declared_charset_is_read_like_a_file(charset):
    write({"a.eml": message(code(), sender=encoded_word("王玥".encode("gbk"), charset))})
    assert names("a.eml", "--encoding=gbk") == ["王玥"]
    assert tr("records.guessed-encoding", file="a.eml", encoding="gb18030") in capgame("rank", "a.eml").stderr


@pytest.mark.parametrize("name", ['Ada "A" Quill', 'Quill, "Ada"', "Ada (2b)", "lab\\ada", "O'Quill, Ada"])
def test_a_quoted_name_is_read_as_it_was_before_quoting(name):
    assert split_address(formataddr((name, "a@example.org"))) == (name, "a@example.org")


def test_backslashes_escape_only_inside_quotes_and_comments():
    assert split_address(r"a@example.org (Ada \(2b\))")[0] == "Ada (2b)"
    assert split_address(r"lab\ada <a@example.org>")[0] == r"lab\ada"


@pytest.mark.parametrize("last_quoted", ["> ", "> good luck ", ">> "])
def test_a_flowed_quotation_does_not_swallow_the_reply(last_quoted):
    body = f"> {code('LIME')}\n{last_quoted}\n{code()}"
    assert owners({"a.eml": message(body, "text/plain; format=flowed", sender="Ada Quill")}) == {ADA: "KIWI"}


@pytest.mark.slow
@settings(max_examples=40)
@given(st.lists(st.tuples(st.integers(0, 2), st.lists(st.text("ab>", min_size=1), min_size=1))), st.booleans())
def test_flowed_paragraphs_are_restored(paragraphs, deletes_space):
    sent = (" \r\n".join(f"{'>' * depth} {word}" for word in words) for depth, words in paragraphs)
    shown = (f"{'>' * depth} {('' if deletes_space else ' ').join(words)}" for depth, words in paragraphs)
    assert join_flowed_lines("\r\n".join(sent), deletes_space=deletes_space) == "\n".join(shown)


def test_flowed_parameters_ignore_case_and_a_signature_stays_apart():
    mail = read_mail(message("a \nb \n-- \nAda", 'text/plain; Format="Flowed"; DelSp=Yes'))
    assert mail.texts[0] == "ab \n-- \nAda\n"


@pytest.mark.parametrize("encoding", ["base64 ", "\n\tBASE64"])
def test_a_padded_transfer_encoding_is_decoded(encoding):
    write({"a.eml": in_base64(code().encode(), encoding=encoding)})
    assert rank("a.eml") == ([("Ada", "KIWI")], [])


@pytest.mark.parametrize("encoding", ["base64", "base-64"])
def test_a_mail_with_a_part_that_cannot_be_decoded_is_listed(encoding):
    write({"a.eml": message(code(), encoding=encoding), "bo.txt": code()})
    assert rank(".") == ([("bo", "KIWI")], ["a.eml"])
    assert tr("records.undecodable-part", encoding=encoding) in capgame("rank", ".", "--jobs=1").stderr


@pytest.mark.parametrize("content_type", ["application/octet-stream", "text/plain"])
@pytest.mark.parametrize(
    ("form", "charset"),
    [("zip", "ISO-8859-1"), ("zip", "koi8-r"), ("utf-8", "ISO-8859-1"), ("utf-16", "koi8-r"), ("cp850", "cp850")],
)
def test_an_attached_file_survives_its_charset(content_type, form, charset):
    data = zipped({"r.capreplay": replay()}) if form == "zip" else replay().encode(form)
    write({"a.eml": in_base64(data, f"{content_type}; charset={charset}; name=run")})
    assert rank("a.eml") == ([("Ada", "KIWI")], [])


@pytest.mark.parametrize("content_type", ["message/rfc822", "message/global; charset=utf-8"])
def test_an_attached_mail_keeps_its_sender(content_type):
    inner = in_base64(code().encode(), sender="Zoë")
    write({"a.eml": message(inner, content_type, "8bit", sender="Tutor")})
    assert names("a.eml") == ["Zoë"]


def test_an_attached_mail_that_the_parser_leaves_encoded_is_listed():
    write({"a.eml": in_base64(message(code()).encode(), "message/rfc822", sender="Tutor"), "bo.txt": code()})
    assert rank(".") == ([("bo", "KIWI")], ["a.eml:1", "a.eml:2"])
    assert tr("records.mail-without-sender") in capgame("rank", ".", "--jobs=1").stderr


def windows_zip(path, extra=b""):
    info = zipfile.ZipInfo("#" * len(path))
    info.extra = extra
    return zipped({info: code()}).replace(b"#" * len(path), path)


STUDENTS = {"王玥": "gbk", "許功": "big5", "김민": "cp949", "Jiří Novák": "cp852", "Søren Dahl": "cp850"}


@pytest.mark.parametrize(("name", "encoding"), STUDENTS.items())
def test_a_zips_names_match_in_the_given_encoding_and_never_match_another_student(name, encoding):
    """In Big5, 許功 has backslashes."""
    write({"a.zip": windows_zip(f"lab_{name}/run.txt".encode(encoding))})
    assert ranked("a.zip", *STUDENTS, options=[f"--encoding={encoding}"]) == [name]
    assert ranked("a.zip", *STUDENTS) in ([name], [])


def test_a_zip_whose_names_are_not_in_the_given_encoding_is_listed():
    write({"a.zip": windows_zip("Zoë.txt".encode("cp850")), "bo.txt": code()})
    assert rank(".", "--encoding=gbk") == ([("bo", "KIWI")], ["a.zip"])
    assert tr("records.zip-names", encoding="gbk") in capgame("rank", ".", "--encoding=gbk", "--jobs=1").stderr


def names_in_zip(encodings):
    """Rank a zip whose names declare no encoding. `encodings` has each student's."""
    raw_names = [f"{student}.txt".encode(encoding) for student, encoding in encodings.items()]
    archive = zipped({seed * len(raw): code(seed) for seed, raw in zip("ABCDE", raw_names, strict=False)})
    for seed, raw in zip("ABCDE", raw_names, strict=False):
        archive = archive.replace(seed.encode() * len(raw), raw)
    write({"a.zip": archive})
    return sorted(names("a.zip"))


@pytest.mark.parametrize("encoding", ["gbk", "utf-8"])
def test_all_names_of_a_zip_have_one_encoding(encoding):
    """In GBK, 郑伟 alone would pass for UTF-8."""
    encodings = dict.fromkeys(["王芳", "李娜", "张敏", "郑伟"], encoding)
    assert names_in_zip(encodings) == sorted(encodings)


def test_a_zips_own_unicode_path_needs_no_roster():
    path = "郑伟.txt".encode("gbk")
    field = struct.pack("<BL", 1, zlib.crc32(path)) + "郑伟.txt".encode()
    write({"a.zip": windows_zip(path, struct.pack("<HH", 0x7075, len(field)) + field)})
    assert names("a.zip") == ["郑伟"]


@pytest.mark.parametrize("saved", ["51001.0", "51001,00", "5.1001E+04"])
def test_an_id_that_was_saved_as_a_number_matches(saved):
    assert owners({"lab-3-51001/run.txt": code()}, f"Student ID;Name\n{saved};Ada") == {"Ada": "KIWI"}
    table = {"form.csv": f"Student ID;Code\n{saved};{code()}"}
    for column in ("", "Student ID"):
        assert owners(table, "Student ID;Name\n51001;Ada", column) == {"Ada": "KIWI"}


@pytest.mark.parametrize("cell", ["51001.5", "51.000", "5.1E+04", "ada.0", "51000"])
def test_no_digits_of_an_id_are_dropped_or_invented(cell):
    assert without_number_format(cell) == cell


@pytest.mark.parametrize(("heading", "column"), [("Account", "account"), ("Login", "")])
def test_an_id_in_a_column_matches_in_any_case(heading, column):
    table = {"form.csv": f"{heading},Code\nAQuill,{code()}"}
    assert owners(table, "Name,Login\nAda,aquiLL\nBo,breed", column) == {"Ada": "KIWI"}

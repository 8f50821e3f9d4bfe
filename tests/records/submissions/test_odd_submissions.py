"""Mailboxes, chat exports, code pages and oversized files: each is read or listed, and the others are still ranked."""

import json
import mailbox
from contextlib import closing

import pytest

from capgame.i18n import tr
from capgame.records.allowance import Allowance, CannotRead
from capgame.records.submissions import extraction
from capgame.records.submissions.decoding import Decoder
from capgame.records.submissions.mail import read_mails
from tests.records.submissions.inbox import code, in_empty_folder, mail, names, rank, replay, rows, write, zipped  # noqa: F401
from tests.support.command import capgame

HEADERS = "From: Eve <eve@example.org>\nTo: Prof\n"


@pytest.mark.parametrize("separator", ["From ", "From -", "From x@example.org Mon Dec 21 10:00:00 2026", "From \r"])
def test_a_mailbox_has_the_messages_that_the_standard_library_finds(separator):
    write({"box.mbox": "".join(f"{separator}\n{mail(who, code(), cte='base64')}\n" for who in ("Ada", "Bo", "Cy"))})
    with closing(mailbox.mbox("box.mbox")) as box:
        assert names("box.mbox") == [message["from"].split()[0] for message in box] == ["Ada", "Bo", "Cy"]


@pytest.mark.parametrize("rest", ["", "Date: Monday\n\n"])
def test_the_rest_of_a_mail_after_an_unescaped_from_line_is_listed_and_belongs_to_nobody(rest):
    box = f"From \n{HEADERS}\n{code()}\n\nFrom my second try\n{rest}{code('PEAR')}\n"
    write({"Bo Reed.mbox": box, "roster.csv": "Bo Reed"})
    assert rank("Bo Reed.mbox") == ([("Eve", "KIWI")], ["Bo Reed.mbox:2"])
    assert tr("records.mail-without-sender") in capgame("rank", "Bo Reed.mbox", "--jobs=1").stderr
    assert [row["rank"] for row in rows("Bo Reed.mbox", "--roster=roster.csv")] == [""]


def test_an_escaped_from_line_stays_in_its_mail():
    write({"box.mbox": f"From \n{HEADERS}\nHello.\n\n>From my second try\n{code()}\n"})
    assert rank("box.mbox") == ([("Eve", "KIWI")], [])


@pytest.mark.parametrize(
    "record",
    [
        lambda who, run: {"from": who, "text": run, "text_entities": [{"type": "plain", "text": run}]},
        lambda who, run: {"user": who, "blocks": [{"elements": [{"text": run}]}], "text": f"mine: `{run}`"},
        lambda who, run: {"sender": who, "content": {"body": run, "formatted_body": f"<code>{run}</code>"}},
    ],
)
def test_a_message_that_repeats_its_text_is_one_run_but_two_messages_are_two(record):
    write({"chat.json": json.dumps({"name": "lab", "messages": [record(who, code()) for who in ("Ada", "Bo", "Bo")]})})
    assert names("chat.json") == ["Ada", "Bo", "Bo"]


def test_another_run_or_another_author_inside_a_message_is_kept():
    record = {"from": "Ada", "text": code(), "caption": code("PEAR"), "replies": [{"from": "Bo", "text": code()}]}
    write({"chat.json": json.dumps(record)})
    assert rank("chat.json")[0] == [("Ada", "KIWI"), ("Ada", "PEAR"), ("Bo", "KIWI")]


def test_a_malformed_parameter_or_character_reference_does_not_hide_a_run():
    write({"1.eml": f"{HEADERS}Content-Type: text/plain; name*=a; name*0=b\n\n{code()}"})
    write({"bo.html": f"<html><p>&#{'9' * 5_000};</p>{code()}"})
    assert names(".") == ["Eve", "bo"]


def test_any_failure_is_reported_for_the_innermost_file_or_mail(monkeypatch):
    search = extraction.search_text
    monkeypatch.setattr(
        extraction, "search_text", lambda text, *a, **k: 1 / 0 if "boom" in text else search(text, *a, **k)
    )
    message = mail("Cy", code())
    message.add_attachment("boom", filename="x.txt")
    box = f"From \n{HEADERS}\nboom\n\nFrom \n{HEADERS}\n{code()}\n"
    write({"a.txt": "boom", "b.zip": zipped({"1.txt": "boom", "bo.txt": code()}), "c.eml": message, "d.mbox": box})
    runs, skipped = rank(".")
    assert (len(runs), skipped) == (3, ["a.txt", "b.zip/1.txt", "c.eml/x.txt", "d.mbox:1"])


@pytest.mark.parametrize(
    ("encoding", "text"),
    [
        ("gbk", "学生甲,学生乙,学生丙"),
        ("gbk", "王伟,李娜,张敏,刘洋"),
        ("gb18030", "王䶮,李娜,张敏,刘洋"),
        ("gb18030", "刘㛃,王伟,李娜,张敏,刘洋"),
        ("gbk", "王伟,李娜," + "老师您好，这是我第一关的作业，请您查收。" * 4),
        ("cp1252", "Hélène,Agnès,Bjørn"),
        ("cp1252", "Åse"),
    ],
)
def test_a_code_page_is_detected(encoding, text):
    assert Decoder().decode(text.encode(encoding), "a.csv", "rank") == text


def test_a_guessed_encoding_is_named_and_can_be_overridden():
    archive = zipped({"xxxxxx.txt": code()}).replace(b"xxxxxx", "学生甲".encode("gbk"))
    write({"a.zip": archive, "b.csv": f"学生乙,{code()}".encode("gbk"), "c.csv": f"Jiří,{code()}".encode("cp1250")})
    assert names("a.zip", "b.csv") == ["学生乙", "学生甲"]
    assert tr("records.guessed-encoding", file="c.csv", encoding="cp1252") in capgame("rank", "c.csv").stderr
    write({"d.csv": f"Zoë,{code()}"})
    assert names("c.csv", "d.csv", "--encoding=cp1250") == ["Jiří", "Zoë"]


def test_a_file_that_is_not_in_the_given_encoding_is_refused_so_that_no_two_names_become_equal():
    """GB2312 has neither 珮 nor 瑯, and replacing them would give both the same text."""
    write({"roster.csv": "王珮".encode("gbk"), "a.csv": f"王瑯,{code()}".encode("gbk"), "bo.txt": code()})
    for words, file in ((["--roster=roster.csv"], "roster.csv"), ([], "a.csv")):
        done = capgame("rank", "a.csv", "bo.txt", "--encoding=gb2312", "--jobs=1", *words)
        assert done.returncode == 2
        assert file in done.stderr
        assert tr("records.bad-code-page", start=2) in done.stderr


def test_an_attachment_or_a_body_that_is_not_in_the_given_encoding_is_listed():
    message = mail("Ada", code())
    message.add_attachment(f"Zoë: {code('PEAR')}".encode("cp1252"), "application", "octet-stream", filename="more")
    write({"a.eml": message, "b.eml": f"{HEADERS}\nZoë: {code()}".encode("cp1252")})
    document = json.loads(capgame("rank", ".", "--encoding=gbk", "--json", "--jobs=1").stdout)
    assert [run["who"] for run in document["runs"]] == ["Ada"]
    attachment, body = document["skipped"]
    assert "a.eml/more" in attachment
    assert "b.eml" in body


def test_replay_names_the_encoding_that_it_guessed():
    write({"a.capreplay": replay().encode("cp1252")})
    done = capgame("replay", "a.capreplay")
    assert done.returncode == 0
    assert tr("records.guessed-replay-encoding", file="a.capreplay", encoding="cp1252") in done.stderr


@pytest.mark.parametrize("encoding", ["gkb", "hex", "idna", ""])
def test_an_unknown_encoding_is_rejected(encoding):
    assert capgame("rank", code(), f"--encoding={encoding}").returncode == 2


def test_files_that_unpack_to_far_more_than_their_size_are_listed_and_their_neighbour_is_ranked():
    files = {"1.eml": HEADERS + "a:\n" * 1_500_000, "2.zip": zipped({"a.html": "<html>" + "<b>" * 1_500_000})}
    write({"class.zip": zipped({**files, "zed.txt": code()})})
    assert rank("class.zip") == ([("zed", "KIWI")], ["class.zip/1.eml", "class.zip/2.zip/a.html"])


def test_only_the_bytes_beyond_the_usual_ratio_are_limited():
    allowance = Allowance(dense_bytes=900)
    allowance.take_dense(1_200, ratio=120)
    allowance.take_dense(50_000_000, ratio=30)
    assert allowance.dense_bytes == 0
    with pytest.raises(CannotRead):
        allowance.take_dense(31, ratio=31)


def test_a_mail_is_limited_in_headers_and_lines():
    assert len(read_mails((HEADERS + "a:\n" * 19_998).encode(), bytes.decode)) == 1
    for excess, limit in (("a:\n" * 19_999, "20,000"), ("\n" * 999_999, "1,000,000")):
        with pytest.raises(CannotRead, match=limit):
            read_mails((HEADERS + excess).encode(), bytes.decode)

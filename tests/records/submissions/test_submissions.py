"""`capgame rank` on runs as a class sends them."""

import csv
import json
import re
import zipfile
from functools import partial
from pathlib import Path

import pytest

from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.records.allowance import Allowance
from capgame.records.share_code import encode_run
from capgame.views.playback.pasted_code import verify_pasted_code
from tests.records.submissions.inbox import LEVEL, code, in_empty_folder, mail, names, rank, replay, rows, write, zipped  # noqa: F401 - a fixture
from tests.support.command import capgame
from tests.support.quotes import QuotableText, quote


@pytest.mark.sampled
@pytest.mark.parametrize("form", [code, replay])
@pytest.mark.parametrize("charset", ["utf-8", "latin-1"])
@pytest.mark.parametrize("cte", ["base64", "quoted-printable", "8bit"])
def test_a_mail_counts_once_under_its_senders_name(form, charset, cte):
    Path("1.eml").write_bytes(bytes(mail("Zoë 李", f"Here it is:\n{form()}\nBye", cte=cte, charset=charset)))
    assert rank(".") == rank("1.eml") == ([("Zoë 李", "KIWI")], [])


def test_a_mailbox_with_attachments_replies_and_forwards():
    attached, forward = mail("Ada", code()), mail("Tutor", "Late, sorry.")
    attached.add_attachment(replay().encode("utf-16"), "application", "octet-stream", filename="run.capreplay")
    attached.add_attachment(b"\x89PNG\0\xff", "image", "png")
    forward.add_attachment(mail("Cy", code("FERN")))
    mails = [attached, mail("Bo", f"{code('PEAR')}\n> Beat this:\n> {code()}"), forward, mail("Ada", code())]
    Path("box").write_bytes(b"\n".join(message.as_bytes(unixfrom=True) for message in mails))
    runs = [("Ada", "KIWI"), ("Bo", "PEAR"), ("Cy", "FERN"), (tr("records.quoted-by", sender="Bo"), "KIWI")]
    assert rank("box") == (runs, ["box:4", "box:5"])


def test_a_chat_may_mix_replays_and_codes():
    Path("chat.txt").write_text(f"Ada:\n```\n{replay()}```\nBo: {code('PEAR')}\nCy: {replay('FERN')}", "utf-8")
    assert rank("chat.txt") == ([("Ada", "KIWI"), ("Bo", "PEAR"), ("Cy", "FERN")], [])


def test_two_students_with_the_same_words_and_run_both_rank():
    for name in ("ada.txt", "bo.txt"):
        Path(name).write_text(f"My run: {code()}")
    runs, skipped = rank(".")
    assert (len(runs), skipped) == (2, [])


def test_every_file_of_a_folder_is_ranked_or_listed():
    for name, text in {"ada": code(), "bo.txt": "I forgot.", "cy.zip": "PK\0", "di.capreplay": replay()}.items():
        Path(name).write_text(text, "utf-8")
    assert rank(".", "di.capreplay") == ([("ada", "KIWI"), ("di", "KIWI")], ["bo.txt", "cy.zip", "di.capreplay"])


@pytest.mark.parametrize("name", ["bo.eml", "bo.txt"])
def test_damage_in_a_file_that_releases_ignored_is_listed_and_does_not_fail_the_folder(name):
    Path("ada.txt").write_text(code())
    Path(name).write_bytes(bytes(mail("Bo", code()[:40])) if name == "bo.eml" else replay()[:60].encode())
    runs, skipped = rank(".")
    assert sorted((who.lower(), seed) for who, seed in runs) == [("ada", "KIWI"), ("bo", "")]
    assert [reason.partition(":")[0] for reason in skipped] == [name]


def test_the_sender_of_a_truncated_code_is_named_with_the_reason():
    write({"ada.txt": code(), "1.eml": mail("Zed", code()[:40]), "old.bak": code()[:40]})
    done = capgame("rank", ".", "--csv=a.csv", "--jobs=1")
    _, row = csv.DictReader(Path("a.csv").read_text("utf-8").splitlines())
    assert (done.returncode, row["rank"], row["who"], row["source"]) == (0, "", "Zed", "1.eml")
    assert tr("records.whole") in row["note"]
    assert tr("cli.refused", why=f"Zed: {row['note']}") in done.stdout


def test_a_folder_with_only_a_damaged_mail_keeps_its_released_exit_code():
    write({"1.eml": mail("Zed", code()[:40])})
    assert capgame("rank", ".", "--jobs=1").returncode == 2


@pytest.mark.slow
@pytest.mark.parametrize("command", ["rank", "replay"])
def test_every_refusal_names_its_file(command):
    cut, wrong = replay().partition("level_below")[0], replay().replace("offer: crdt", "offer: raft")
    write({"ada.txt": code(), "fay.capreplay": cut, "gus.capreplay": wrong})
    document = json.loads(capgame(command, ".", "--json").stdout)
    _, fay, gus = (row.get("note") or row.get("why") for row in document.get("runs") or document["replays"])
    assert fay.startswith("fay.capreplay: " + tr("records.level-missing", level="homework"))
    assert gus.startswith("gus.capreplay: ")


@pytest.mark.slow
@pytest.mark.parametrize("command", ["rank", "replay"])
def test_escape_sequences_in_names_do_not_reach_the_terminal(command):
    runs = {"a.txt": code(), "b.txt": code("PEAR"), "c.txt": code()[:40], "d.txt": "hello"}
    write({"a.zip": zipped({f"\x1b[31m{name}": text for name, text in runs.items()})})
    done = capgame(command, "a.zip")
    assert "[31mb" in done.stdout
    assert "\x1b" not in done.stdout + done.stderr


def test_runs_on_one_line_get_different_names():
    write({"r.xml": f'<?xml version="1.0"?>\n<r>{code()}</r><r>{code()}</r>\n<r>{code()}</r>'})
    assert names("r.xml") == ["r:2:1", "r:2:2", "r:3"]


def test_a_mistyped_folder_is_reported_as_an_argument_of_rank():
    done = capgame("rank", "clas")
    assert done.returncode == 2
    assert done.stderr.startswith("rank: " + tr("errors.is-not", value="'clas'", expected=tr("records.a-submission")))


@pytest.mark.parametrize("start", ["<!here>", "<!-- 4b -->", "<html>", "<div>"])
def test_a_code_in_angle_brackets_keeps_its_name_even_if_it_is_damaged(start):
    write({"a.txt": f"{start}\nAda: <https://example.org/a#{code()}>\nBo <{code()}>\nCy: <{code()[:40]}>\n"})
    assert [(row["who"], row["rank"]) for row in rows("a.txt", exit_code=1)] == [("Ada", 1), ("Bo", 1), ("Cy", "")]


@pytest.mark.parametrize("hidden", ["</{}>", "<?run {}?>", "<!doctype {}>", '<img src="data:,{}">'])
def test_a_code_that_the_parser_drops_is_still_found(hidden):
    write({"a.html": f'<html><a href="#{code()}">{code()}</a>\n{hidden.format(code())}'})
    assert len(names("a.html")) == 2


def test_a_subject_that_cannot_be_decoded_does_not_lose_the_run():
    Path("1.eml").write_text(f"From: Ada <ada@example.org>\nSubject: =?utf-7?q?+2AA-?=\n\n{code()}\n")
    assert rank(".") == ([("Ada", "KIWI")], [])


@pytest.mark.slow
def test_reports_are_named_after_their_files():
    capgame("run", "first-cut", "--move=0.5s route eu n1", "--until=1s", "--save=ada.capreplay")
    capgame("report", "ada.capreplay", "--out=ada.md", "--out=bo.html", "--out=cy.md", "--out=di.svg")
    assert rank(".") == ([(name, "KIWI") for name in ("ada", "bo", "cy", "di")], ["ada.md"])


def test_an_older_replay_of_a_custom_level_advises_opening_the_replay():
    older = re.sub(r"(?m)^score: \d+", "score: 1", re.sub(r"rules: \d+", "rules: 5", replay()))
    Path("old.capreplay").write_text(older, "utf-8")
    done = capgame("replay", "old.capreplay", "--json")
    assert (done.returncode, json.loads(done.stdout)["command"]) == (3, "capgame replay --look old.capreplay")


@pytest.mark.parametrize(("value", "unoffered"), [("1", ""), ("2", "r")])
def test_a_run_is_shown_with_its_settings_in_the_levels_words(value, unoffered):
    plan = 'plan: {knobs: [r]}\nshow: {settings: {r: {say: "Ask {}", values: [1, 3]}}}\n'
    level = load_text(LEVEL.source.replace("[crdt]", "{quorum: {r: 1}}").replace("n1 n2", "n1 n2 n3") + plan)
    shared = encode_run(ScoredRun(level, run_level(level, knobs={"r": value}).result))
    words = tr("whatif.not-offered", setting="Ask 2") if unoffered else "Ask 1"
    assert words in capgame("rank", shared, "--csv=a.csv", "--html=a.html").stdout
    assert [*csv.reader(Path("a.csv").read_text("utf-8").splitlines())][1][15:18] == [f"r={value}", unoffered, words]
    assert (tr("shared.settings"), words) in verify_pasted_code(shared).design
    capgame("report", shared, "--out=a.md", "--out=a.svg")
    assert all(f"Ask {value}" in Path(f"a.{suffix}").read_text("utf-8") for suffix in ("html", "md", "svg"))


def test_a_tutors_list_keeps_repeated_names_and_unnamed_runs():
    write({"group.txt": mail("Tutor", f"{code()}\nAda: {code('PEAR')}\nBo: {code()}\nCy: {code()}\nAda: {code()}")})
    assert names("group.txt") == ["Ada (Tutor)", "Ada (Tutor)", "Bo (Tutor)", "Cy (Tutor)", "Tutor"]


def test_a_tutors_equal_attachments_are_named_after_their_files():
    message = mail("Tutor", "Attached.")
    message.add_attachment(replay(), filename="Ada.capreplay")
    message.add_attachment(code(), filename="Ada.txt")
    message.add_attachment(zipped({"Bo.capreplay": replay()}), "application", "zip", filename="Bo.zip")
    write({"group.eml": message})
    assert rank(".") == ([("Ada (Tutor)", "KIWI"), ("Bo (Tutor)", "KIWI")], [])


def test_outlook_senders_with_one_surname_or_first_name_stay_apart():
    senders = ["Wang, Anna <anna@example.org>", "Wang, Ben [mailto:ben@example.org]", "Dan Kim", "Dan Lee", "Dan Lee"]
    mails = [f"From:\t{sender}\nSent:\tMonday\nTo:\tProf\n\n{code()}\n" for sender in senders]
    write({f"{number}.txt": text for number, text in enumerate(mails)})
    assert names(".") == ["Dan Kim", "Dan Lee", "Dan Lee", "Wang, Anna", "Wang, Ben"]
    write({"all.log": "\n".join(mails[2:4])})
    assert names("all.log") == ["Dan Kim", "Dan Lee (Dan Kim)"]


def test_a_run_counts_once_for_one_address_unless_its_labels_differ():
    write({"1.eml": mail("Ada", f"My run: {code()}"), "2.eml": mail("Ada", f"Here it is again:\n{code()}")})
    assert rank(".") == ([("Ada", "KIWI")], ["2.eml"])
    write({"3.eml": mail("Ada", f"Bo: {code()}"), "4.eml": mail("Ada", f"Cy: {code()}")})
    assert len(names(".")) == 2


def test_codes_that_follow_the_headers_without_an_empty_line_are_found():
    write({"1.txt": f"From: Tutor <t@example.org>\nTo: Prof\nAda: {code()}\n{code('PEAR')}\n"})
    assert rank(".")[0] == [("Ada (Tutor)", "KIWI"), ("Tutor", "PEAR")]


def test_a_link_in_a_mail_is_one_run_though_its_address_repeats_its_text():
    link = f"https://example.org/#{code()}"
    message = mail("Ada", f"{link}<{link}>")
    message.get_body(("html",)).set_content(f'<a href="{link}">{link}</a>', subtype="html")
    write({"1.eml": message})
    assert rank(".") == ([("Ada", "KIWI")], [])


def test_only_a_known_suffix_makes_two_files_one_persons():
    write(dict.fromkeys(("anna.wang", "anna.lee", "bo.txt", "bo.md"), code()))
    assert rank(".") == ([("anna.lee", "KIWI"), ("anna.wang", "KIWI"), ("bo", "KIWI")], ["bo.txt"])


@pytest.mark.parametrize(
    "export",
    [
        lambda sent: json.dumps([{"user": "U1", "text": run, "user_profile": {"real_name": who}} for who, run in sent]),
        lambda sent: json.dumps(
            {"name": "lab", "log": [{"text": [run], "author": {"name": who}} for who, run in sent]}
        ),
        lambda sent: "\n".join(json.dumps({"answer": run, "Student name": who}) for who, run in sent),
        lambda sent: json.dumps(dict(sent), indent=1),
        lambda sent: "".join(f'<div class="from_name">\n{who}\n</div><p>look: {run}</p>' for who, run in sent),
        lambda sent: "<table>" + "".join(f"<tr>\n<td>{who}</td>\n<td>{run}</td></tr>" for who, run in sent),
        lambda sent: "".join(f"[12/29/2026 10:00 AM] {who}\n{run}\n\n" for who, run in sent),
    ],
)
def test_an_export_gives_each_run_its_authors_name(export):
    write({"export": export([("Zoë One", code()), ("Bo Two", code("PEAR")), ("Cy Three", code())])})
    assert rank("export") == ([("Bo Two", "PEAR"), ("Cy Three", "KIWI"), ("Zoë One", "KIWI")], [])


def test_runs_in_json_without_names_are_named_after_their_lines():
    write({"chat.json": json.dumps([{"text": code()}, {"text": code()}], indent=1)})
    assert names("chat.json") == ["chat:3", "chat:6"]


@pytest.mark.parametrize("depth", [101, 5_000])
def test_json_that_is_nested_too_deeply_is_read_as_plain_text(depth):
    write({"ada.json": "[" * depth + f'\n"{code()}"' + "]" * depth})
    assert names("ada.json") == ["ada"]


@pytest.mark.parametrize("page", ['<a href="#{}">mine</a>', "<!-- {} -->", '<input value="{}">', "<p {}", "<![x {}"])
def test_a_code_is_found_anywhere_in_a_page(page):
    write({"ada.html": "<html>" + page.format(code())})
    assert names(".") == ["ada"]


def test_a_course_export_is_named_after_its_folders_packed_or_not():
    files = {
        "Ada One_4100_assignsubmission_onlinetext/onlinetext.html": f"<!DOCTYPE html><p>Answer: {code()}</p>",
        "Bo Two_4101_assignsubmission_file/homework-KIWI-1000.capreplay": replay(),
        "cy/mine.txt": f"Here is my run: {code()}",
    }
    write({"course.zip": zipped(files), **{f"course/{name}": text for name, text in files.items()}})
    assert names("course") == names("course.zip") == ["Ada One", "Bo Two", "cy/mine"]


def test_a_label_that_several_files_use_gets_the_files_name():
    write({"ada.txt": f"Answer: {code()}", "bo.txt": f"Answer: {code()}"})
    assert names(".") == ["Answer (ada)", "Answer (bo)"]


def nested_zip(depth):
    return zipped({"a.zip": nested_zip(depth - 1)}) if depth else code()


def multipart(number):
    return f"Content-Type: multipart/mixed; boundary=b{number}\n\n--b{number}\n"


HEADERS = "From: Eve <eve@example.org>\nTo: Prof\n"
BAD_SUBMISSIONS = {
    "comments.eml": (lambda: f"To: Prof\nFrom: Eve {'(' * 1_200}\n\n{code()}", "records.long-header"),
    "subject.eml": (lambda: f"{HEADERS}Subject: {'a ' * 4_001}\n\nx", "records.long-header"),
    "parameters.eml": (lambda: f'{HEADERS}Content-Type: text/plain; a="{";" * 2_000}\n\nx', "records.long-header"),
    "deep.eml": (lambda: HEADERS + "".join(map(multipart, range(1_200))), "records.too-deep"),
    "wide.eml": (lambda: HEADERS + multipart(0) + "\nx\n--b0\n" * 1_000, "records.too-many-parts"),
    "full.mbox": (lambda: f"From \n{HEADERS}" * 30_001, "records.too-many-mails"),
    "deep.zip": (lambda: nested_zip(5), "records.too-deep"),
    "cut.zip": (lambda: zipped({"a.txt": code()})[:-30], "records.damaged-zip"),
    "bzip.zip": (lambda: zipped({"a.txt": code()}, zipfile.ZIP_BZIP2), "records.locked-zip"),
    "essay.docx": (lambda: zipped({"[Content_Types].xml": "", "word.xml": code()}), "records.office-file"),
    "photo.png": (lambda: b"\x89PNG\0\xff", "records.not-text"),
}


@pytest.mark.sampled
@pytest.mark.parametrize("name", BAD_SUBMISSIONS)
def test_a_bad_submission_is_listed_with_its_reason_and_the_rest_rank(name):
    content, reason = BAD_SUBMISSIONS[name]
    write({"ada.txt": code(), name: content()})
    assert names(".") == ["ada"]
    assert ": " + quote(reason) in QuotableText(capgame("rank", ".", "--jobs=1").stderr)
    assert "ada" in capgame("rank", "ada.txt", name, "--jobs=1").stdout


NAMED_FILES = {  # with the exit code of version 0.4.0
    "photo.png": (lambda: b"\x89PNG\0\xff", 2),
    "long.txt": (lambda: "a" * 4_200_000, 2),
    "cut.zip": (lambda: zipped({"a.txt": code()})[:-30], 2),
    "notes.zip": (lambda: zipped({"notes.txt": "hello" * 9}), 2),
    "empty.zip": (lambda: zipped({}), 1),
    "notes.txt": (lambda: "hello", 1),
    "hello.eml": (lambda: f"{HEADERS}\nhello", 1),
}


@pytest.mark.parametrize("name", NAMED_FILES)
def test_a_named_file_without_a_run_keeps_its_released_exit_code_and_the_rest_rank(name):
    content, exit_code = NAMED_FILES[name]
    write({"ada.txt": code(), name: content()})
    assert [row["rank"] for row in rows("ada.txt", name, exit_code=exit_code)] == [1, ""]


def test_an_unreadable_file_in_a_named_folder_is_a_rejected_run():
    write({"ada.txt": code(), "bo.txt": b"\x89PNG\0\xff"})
    assert [row["rank"] for row in rows(".", exit_code=1)] == [1, ""]


def test_the_limits_of_an_archive_cover_the_archives_in_it(monkeypatch):
    inner = zipped({"1.txt": code().ljust(5_000), "2.txt": code().ljust(5_000)})
    write({"a.zip": zipped({"x.zip": inner, "y.zip": inner})})
    assert len(names("a.zip")) == 4
    for limit, kept in (({"files": 5}, 2), ({"size_bytes": 19_000}, 3)):
        monkeypatch.setattr("capgame.records.submissions.extraction.Allowance", partial(Allowance, **limit))
        runs, skipped = rank("a.zip")
        assert (len(runs), len(skipped)) == (kept, 1)


def test_a_file_that_uses_up_the_limit_on_codes_leaves_the_ordinary_ones_readable(monkeypatch):
    monkeypatch.setattr("capgame.records.submissions.extraction.Allowance", partial(Allowance, runs=9))
    write({"a.zip": zipped({"ada.txt": "recap1 " * 9, "bo.txt": code(), "cy.txt": f"{code('PEAR')}\n" * 4})})
    assert rank("a.zip") == ([("bo", "KIWI")], ["a.zip/ada.txt", "a.zip/cy.txt"])


@pytest.mark.slow
def test_a_code_is_read_from_a_mail_with_a_large_picture():
    message = mail("Ada", code())
    message.add_attachment(b"\x89PNG\0" + bytes(3_500_000), "image", "png", filename="screen.png")
    write({"1.eml": message})
    assert rank(".") == ([("Ada", "KIWI")], [])


def test_a_mail_beyond_the_size_limit_is_listed_with_the_limit(monkeypatch):
    monkeypatch.setattr("capgame.cli.recordings.FILE_BYTES_MAX", 5_000)
    write({"ada.txt": code(), "bo.eml": mail("Bo", code() + "\n" * 5_000)})
    assert "5,000" in capgame("rank", ".", "--jobs=1").stderr


def test_a_forged_run_fails_a_ranking_from_a_mail_but_not_from_a_file_that_was_put_aside():
    forged = re.sub(r"(?m)^score: \d+", "score: 1", replay())
    write({"ada.capreplay": replay(), "old.capreplay.disabled": forged})
    assert rank(".") == ([("ada", "KIWI")], ["old.capreplay.disabled"])
    write({"bo.eml": mail("Bo", forged)})
    assert [row["rank"] for row in rows(".", exit_code=1)] == [1, ""]
    checked = capgame("replay", ".")
    assert (checked.returncode, checked.stderr.count(tr("records.skipped", why=""))) == (0, 2)


@pytest.mark.slow
def test_one_week_among_runs_gives_the_released_ranking_of_weeks_unless_a_seed_is_assigned():
    week = (Path(__file__).parents[2] / "released/week-2.txt").read_text("utf-8")
    write({"ada.txt": code(), "bo.txt": code(), "cy.txt": week})
    done = capgame("rank", ".", "--json", "--jobs=1")
    listed = [(row["who"], row["score"] != "") for row in json.loads(done.stdout)["weeks"]]
    assert (done.returncode, listed[1:]) == (1, [("ada", False), ("bo", False)])
    assert tr("records.runs-among-weeks", level="FILE") in done.stderr
    assert [row["rank"] for row in rows(".", "--seed=KIWI", exit_code=1)] == [1, 1, ""]


def test_the_case_of_an_address_does_not_make_a_second_sender():
    addresses = ("ada@example.org", "Ada@Example.ORG")
    write({f"{n}.eml": f"From: Ada <{address}>\nTo: Prof\n\n{code()}\n" for n, address in enumerate(addresses)})
    assert rank(".") == ([("Ada", "KIWI")], ["1.eml"])


@pytest.mark.parametrize("line_end", ["\r", "\r\n"])
def test_other_line_ends_give_the_same_names(line_end):
    write({"a.txt": f"From: Tutor <t@example.org>\nTo: Prof\n\nAda: {code()}\nBo: {code()}\n".replace("\n", line_end)})
    assert names("a.txt") == ["Ada (Tutor)", "Bo (Tutor)"]


def test_a_key_of_broken_json_is_not_taken_for_a_name():
    write({"chat.json": json.dumps([{"text": code()}] * 2, indent=1)[:-2]})
    assert names("chat.json") == ["chat:3", "chat:6"]


def test_a_reply_stands_for_its_own_run_and_does_not_fail_for_a_damaged_quote():
    write({"bo.eml": mail("Bo", f"> {code()}\n> {code('FERN')[:50]}\n\n{code('PEAR')}")})
    assert [seed for _, seed in rank("bo.eml")[0]] == ["PEAR", "KIWI"]
    assert json.loads(capgame("replay", "bo.eml", "--json").stdout)["seed"] == "PEAR"


def test_names_in_an_archive_are_utf_8_whether_or_not_it_says_so():
    unmarked = zipped({"Zoxx.txt": code()}).replace(b"Zoxx", "Zoë".encode())
    write({"a.zip": unmarked, "b.zip": zipped({"李雷.txt": code()})})
    assert [*names("a.zip"), *names("b.zip")] == ["Zoë", "李雷"]


def test_runs_in_one_mail_are_placed_by_their_lines_in_the_file():
    Path("list.eml").write_text(f"From: Tutor <t@example.org>\nTo: Prof\n\nHello.\nAda: {code()}\nBo: {code('PEAR')}\n")
    assert sorted(row["source"] for row in rows("list.eml")) == ["list.eml:5", "list.eml:6"]


def test_a_folder_with_copies_of_one_run_can_be_saved_as_that_run():
    write({"mine/run.capreplay": replay(), "mine/shared.txt": code()})
    assert capgame("replay", "mine", "--save", "copy.capreplay").returncode == 0
    assert "KIWI" in Path("copy.capreplay").read_text(encoding="utf-8")

"""Whose run it is: by its row, its mail or its path."""

import csv
import io
from base64 import b64encode
from pathlib import Path

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from capgame.i18n import tr
from capgame.records.submissions.roster_file import parse_roster
from tests.records.submissions.inbox import ADA, ANN, BO, CY, ROSTER, code, in_empty_folder, owners, rows, write  # noqa: F401
from tests.support.command import capgame

COMMENTS = st.lists(
    st.sampled_from(['"', "\r", "\n", "\r\n", "\u2028", "\x85", "\f", ",", ";", "\t", " ", "é", "so"])
).map("".join)


@example(["", ";\r;", ";\r;"], [0, 1, 2], ",", "\n", csv.QUOTE_ALL)
@given(
    st.lists(COMMENTS, min_size=3, max_size=3),
    st.permutations(range(3)),
    st.sampled_from(",;\t"),
    st.sampled_from(["\n", "\r\n", "\r"]),
    st.sampled_from([csv.QUOTE_ALL, csv.QUOTE_MINIMAL]),
)
@pytest.mark.slow
def test_each_run_of_a_table_comes_back_with_its_own_student(comments, order, separator, line_end, quoting):
    sent = {ADA: "A", BO: "B", CY: "C"}
    rows = [("name", "comment", "code"), *zip(sent, comments, map(code, sent.values()), strict=True)]

    def line(row):
        stream = io.StringIO(newline="")
        csv.writer(stream, delimiter=separator, quoting=quoting).writerow(row[index] for index in order)
        return stream.getvalue().removesuffix("\r\n") + line_end

    assert owners({"form.csv": "".join(map(line, rows))}) == sent


def test_a_chat_line_in_one_row_does_not_claim_the_next_row():
    table = f'{BO},{code("B")},"see\n[16:05] {ANN}: hi"\nStranger,{code("C")},\n{CY},{code("D")},\n'
    assert owners({"form.csv": table}) == {BO: "B", CY: "D"}


def test_runs_after_an_open_quote_go_to_nobody_with_a_notice():
    table = f'name\tcomment\tcode\n{CY}\t"so" hard\t{code("C")}\n{ADA}\t"hard\t{code("A")}\n{BO}\tfine\t{code("B")}\n'
    assert owners({"form.tsv": table}) == {CY: "C"}
    write({"form.tsv": table, "roster.csv": ROSTER})
    done = capgame("rank", "form.tsv", "--roster=roster.csv", "--jobs=1")
    assert tr("records.stray-quote", where="form.tsv:3") in done.stderr
    assert tr("roster.nothing-received") not in done.stdout
    assert parse_roster(table, "form.tsv").notices == (tr("records.stray-quote", where="form.tsv:3"),)


def test_each_mail_of_a_mailbox_is_decoded_by_its_own_charset():
    sent = {"Šárka Žáková": ("iso-8859-2", "A"), "Пётр Ильин": ("koi8-r", "B"), "Zoé Côté": ("utf-8", "C")}
    mails = (
        f"From t@example.org\nFrom: Tutor <t@example.org>\nContent-Type: text/plain; charset={charset}\n\n"
        f"{name}: {code(seed)}\nOther: {code()}\n".encode(charset)
        for name, (charset, seed) in sent.items()
    )
    assert owners({"all.mbox": b"\n".join(mails)}, "\n".join(sent)) == {name: seed for name, (_, seed) in sent.items()}


def test_an_encoded_body_may_use_the_superset_of_its_charset():
    body = b64encode(f"王喆: {code('A')}\n李明: {code('B')}\n".encode("gbk")).decode()
    mail = "From: t@example.org\nContent-Type: text/plain; charset=gb2312\nContent-Transfer-Encoding: base64\n\n"
    assert owners({"all.eml": mail + body}, "王喆\n李明") == {"王喆": "A", "李明": "B"}


@pytest.mark.parametrize(
    ("path", "student"),
    [
        ("quillada_LATE_501_9001_run.txt", ADA), ("lab-3-AQuill/answers/run.txt", ADA),
        ("Lab 3 - Ada Quill (2).txt", ADA),
        ("lab-3-bo-reed7/run.txt", BO), ("hw_ann_cy_lee.txt", ANN), ("lab-501-clee.txt", CY),
        ("x_5010.txt", None), ("aquill2.txt", None), ("aquill_503.txt", None), ("run-2026-12-30.txt", None),
        ("run-7.txt", None), ("assignment_501.txt", None), ("x_701.txt", None),
        ("Bo Reed-Final.txt", BO), ("Final-Ann_Cy_Lee.txt", ANN), ("Ada Quill-Bo Reed.txt", None),
        ("Zed Guest_503_file/run.txt", None),
    ],
)  # fmt: skip
def test_a_path_matches_exactly_one_student_by_whole_tokens(path, student):
    assert list(owners({path: code()})) == [student] * bool(student)


def test_what_all_submissions_share_is_nobodys_id():
    files = {"501_clee.txt": code("C"), "501_bo-reed7.txt": code("B"), "501_guest.txt": code()}
    assert owners(files) == {CY: "C", BO: "B"}
    assert owners({"run.txt": code()}, folder="aquill/marking 501") == {}


def test_row_numbers_are_not_ids():
    assert owners({"x_120.txt": code()}, "ID,Name\n" + "".join(f"{row},Pupil N{row}\n" for row in range(1, 130))) == {}


@pytest.mark.parametrize(
    ("roster", "column", "names"),
    [
        (",Name,Role\n0,Ada Quill,Student\n1,Bo Reed,Student\n", "", ["Ada Quill", "Bo Reed"]),
        ("identifier,github_username,name\nAda Quill,aq,\nBo Reed,br,bo\n", "", ["Ada Quill", "bo"]),
        ("identifier,github_username,name\nAda Quill,aq,\nBo Reed,br,bo\n", "Identifier", ["Ada Quill", "Bo Reed"]),
        ("Klasse,Kind,Tutor\nB,Ada Quill,Cy\n", "kind", ["Ada Quill"]),
        ("Name,ID\nAda Quill,501\n", "ID", ["Ada Quill"]),
    ],
)
def test_students_are_named_by_the_right_column(roster, column, names):
    assert [student.name for student in parse_roster(roster, "roster.csv", column).students] == names


def test_only_the_named_column_of_a_form_counts():
    files = {"form.csv": f"Lab 3,2026,\nPartner,You,Code\n{CY},{BO},{code('B')}\n{CY},501,{code('A')}\n"}
    assert owners(files, column="you") == {BO: "B", ADA: "A"}
    write({**files, "roster.csv": ROSTER})
    assert capgame("rank", "form.csv", "--roster=roster.csv", "--column=yuo").returncode == 2


def test_the_csv_ends_with_the_ids_and_the_matches_are_counted():
    roster = "Student,ID,Login,Lab\n,,,Manual Posting\nAda Quill,0501,aq,\nBo Reed,502,br,\n"
    write({"in/a_br.txt": code("A"), "in/b_502.txt": code("B"), "in/x.txt": code(), "roster.csv": roster})
    done = capgame("rank", "in", "--roster=roster.csv", "--csv=out.csv", "--jobs=1")
    rows = [row[-3:] for row in csv.reader(Path("out.csv").read_text("utf-8").splitlines())]
    assert rows == [["runs", "ID", "Login"], ["2", "502", "br"], ["0", "0501", "aq"], ["", "", ""]]
    assert tr("roster.matched", matched=2, runs=3, found=1, students=2) in done.stderr
    assert tr("roster.no-student", where="roster.csv:2") in done.stderr


@pytest.mark.slow
def test_a_run_under_older_rules_has_todays_score_and_the_same_exit_code():
    win = (
        "cap1:1XE008KPDXP7AVKMCNJQ4WSDEXGPWX35CHC6K2SQD55C63R8CDS68X08AD2M2N000E0E7FGA29K74SB5F9JJ0VHHG2PY410EEHM62XS0"
        "DRRW17XB0CA74SB6ENQ6881H64TG00XC0Q4F25RBEZYTM7NBGH02G"
    )
    (row,) = rows(win, exit_code=3)
    assert (row["rank"], row["score"], row["note"]) == (1, 670, tr("records.rescored", score=684, rules=15))


def test_an_id_in_a_form_matches_and_is_not_overruled_by_a_partner():
    table = f"ID,Login ID,Partner,Code\n503,aquill,,{code('A')}\n504,clee,{BO},{code('C')}\n"
    assert owners({"form.csv": table}) == {ADA: "A"}


def test_a_path_does_not_claim_the_run_of_someone_else():
    assert owners({"via aquill.txt": f"Zed Guest: {code()}"}) == {}
    assert owners({"x_501.txt": f"Zed Guest 999: {code()}"}) == {}
    assert owners({"Max P.txt": code()}, "name,login\nMax Power,mp\nBo Reed,max\n") == {}


def test_a_stray_quote_that_joins_no_rows_is_harmless():
    table = f'name,note,code\n{BO},"one\ntwo" ok,{code("B")}\n{CY},,{code("C")}\n'
    assert owners({"form.csv": table}, table) == {BO: "B", CY: "C"}


@pytest.mark.parametrize("label", ["Lab 3", "Attempt 2", "Score 861", "Answer"])
def test_a_label_before_the_code_does_not_hide_the_path(label):
    assert owners({"x_501_answer.txt": f"{label}: {code('A')}"}) == {ADA: "A"}


def test_a_student_whose_path_holds_another_name_is_not_called_absent():
    write({"in/x_501.txt": f"First Cut: {code()}", "roster.csv": "Name,ID\nAda Quill,501\n"})
    done = capgame("rank", "in", "--roster=roster.csv", "--jobs=1")
    assert tr("roster.nothing-matched", sources=Path("in/x_501.txt")) in done.stdout

"""`capgame rank --roster`: reading a class list, matching runs to it, and the row of each student."""

import csv
import json
from dataclasses import astuple
from functools import cache
from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.records.share_code import encode_run
from capgame.records.submissions.roster_file import parse_roster
from capgame.values.seed import seed_from_name
from tests.records.submissions.inbox import code, in_empty_folder, write  # noqa: F401
from tests.support.command import capgame

ROSTER = "name,email\nZoë One,zoe@example.org\nBo Two,bo@example.org\nCy Three,cy@example.org\n"
HARD_LEVEL = """
capgame: 1
id: exam
cluster: {regions: {dc: {nodes: n1 n2, clients: 20/s}}}
strategies: [crdt, majority]
workload: {kind: register}
duration: 3s
faults: [{at: 1s, crash: n1}]
score: {uptime: 50%, model: eventual}
"""


@cache
def exam(strategy):
    level = load_text(HARD_LEVEL, "exam.yaml")
    result = run_level(level, strategy=strategy).result
    return encode_run(ScoredRun(level, result)), result.score


def rank_class(files, *words, roster=ROSTER, exit_code=0):
    write({"roster.csv": roster, **{f"in/{name}": content for name, content in files.items()}})
    done = capgame("rank", "in", "--roster=roster.csv", "--json", "--jobs=1", *words)
    assert done.returncode == exit_code, done.stderr
    return json.loads(done.stdout)


def counts(document):
    return {row["who"]: row["runs"] for row in document["runs"]}


def own_code(name):
    return code(seed_from_name(name))


def mail_from(sender, text):
    return f"From: {sender}\nTo: Prof\n\n{text}\n"


@pytest.mark.parametrize(
    "roster",
    [
        ROSTER.replace(",", ";").replace("\n", "\r\n").encode("cp1252"),
        ROSTER.replace(",", "\t").encode("utf-16"),
        ROSTER.replace("\n", "\r").encode("utf-8-sig"),
        f"Students\nTutor,t@example.org\n\n{ROSTER},\nBo Two,BO@example.org\n",
        "sep=;\nID;Last name;First name;Role\n1;One;Zoë;Student\n2;Two;Bo;Student\n3;Three;Cy;Student",
        "Name;Vorname\nOne;Zoë\nTwo;Bo\nThree;Cy",
        "Student,ID\n    Points Possible,\nZoë One,1\nBo Two,2\nCy Three,3",
        "Zoë One\n\n Bo  Two \nCy Three",
        "1. Zoë One <zoe@example.org>\n2. Bo Two\n3. Cy Three",
        "s101,Zoë One,zoe@example.org\ns102,Bo Two,\ns103,Cy Three,cy@example.org",
    ],
)
def test_a_roster_saved_another_way_gives_the_same_ranking(roster):
    files = {
        "form.csv": f"Last name,First name,State,Response\nOne,Zoë,Finished,{own_code('zoë one')}\n",
        "twobo_1201_88001_run.txt": own_code("Bo Two"),
    }
    assert counts(rank_class(files, "--seed-per", roster=roster)) == {"Zoë One": 1, "Bo Two": 1, "Cy Three": 0}


@pytest.mark.parametrize(
    ("roster", "typed"),
    [("Wang, Anna\nLast, Bo", "Anna Wang"), ("Name\nWang, Anna", "Anna Wang"), ("姓,名\n李,雷", "李雷")],
)
def test_a_divided_name_may_be_typed_whole(roster, typed):
    assert typed in parse_roster(roster, "a.csv").students[0].spellings


@pytest.mark.parametrize(
    ("roster", "where"),
    [
        ("\n", "a.csv"),
        ("name,email\n", "a.csv"),
        ("Ada,One,Blue\n", "a.csv:1"),
        ("name,email\nAda,a@example.org\n,b@example.org", "a.csv:3"),
        ("name,email\nOne, Ada,a@example.org", "a.csv:2"),
        ('Ada\n"Bo\nCy\n', "a.csv:2"),
    ],
)
def test_an_unclear_roster_is_rejected_with_its_line(roster, where):
    with pytest.raises(BadInput, match=where):
        parse_roster(roster, "a.csv")


@pytest.mark.parametrize(
    ("file", "text"),
    [
        ("1.eml", mail_from("bobby <BO@example.org>", "CODE")),
        ("1.eml", mail_from('"Two, Bo" <home@example.net>', "CODE")),
        ("form.csv", 'answer;address\n"my run:\nCODE";bo@example.org'),
        ("form.csv", "Two,Bo,Finished,CODE"),
        ("form.json", '[{"username": "b2", "email": "bo@example.org", "answer": "CODE"}]'),
        ("chat.txt", "[16:05] bo two: thanks, Cy Three, CODE"),
        ("bo_two.txt", "Answer: CODE"),
        ("Bo Two_4101_assignsubmission_file/run.txt", "CODE"),
    ],
)
def test_an_address_or_a_whole_name_matches(file, text):
    assert counts(rank_class({file: text.replace("CODE", code())})) == {"Zoë One": 0, "Bo Two": 1, "Cy Three": 0}


@pytest.mark.parametrize(
    ("file", "text"),
    [
        ("bo.txt", "CODE"),
        ("twobo_1201_run.txt", "CODE"),
        ("chat.txt", "Bo Two Jr: CODE"),
        ("Cy Three.txt", "Bo Two: CODE"),
        ("1.eml", mail_from("Cy Three <bo@example.org>", "CODE")),
        ("1.eml", mail_from("Bo Two <bo@example.org>", "Well done!\n> CODE")),
    ],
)
def test_a_partial_conflicting_or_quoted_match_is_listed_and_not_assigned(file, text):
    document = rank_class({file: text.replace("CODE", code())})
    assert [row["runs"] for row in document["runs"]] == [0, 0, 0]
    assert [(row["who"], Path(row["source"]).name) for row in document["others"]] == [("", file)]


def test_the_seed_decides_whoever_sent_the_run():
    document = rank_class({"Bo Two.txt": own_code("Cy Three"), "Zoë One.txt": own_code("Zoe")}, "--seed-per")
    assert [(row["who"], row["note"]) for row in document["runs"]] == [
        ("Cy Three", ""),
        ("Zoë One", tr("roster.nothing-matched", sources=Path("in/Zoë One.txt"))),
        ("Bo Two", tr("roster.nothing-received")),
    ]


@pytest.mark.parametrize("words", [(), ("--seed-per",)])
def test_only_an_address_tells_namesakes_apart(words):
    files = {"1.eml": mail_from("Bo Two <b@example.org>", own_code("Bo Two")), "Bo Two.txt": own_code("Bo Two")}
    document = rank_class(files, *words, roster="Bo Two,a@example.org\nBo Two,b@example.org")
    assert [(row["address"], row["runs"]) for row in document["runs"]] == [("b@example.org", 1), ("a@example.org", 0)]
    assert len(document["others"]) == 1


def test_a_student_has_their_best_run_of_the_level_that_most_students_played():
    (good, high), (bad, low) = exam("crdt"), exam("majority")
    sent = {"Zoë One": [*map(code, "ABCDE"), bad], "Bo Two": [bad, good, bad]}
    document = rank_class({"list.txt": "".join(f"{who}: {run}\n" for who, runs in sent.items() for run in runs)})
    listed = [(row["rank"], row["who"], row["score"], row["runs"]) for row in document["runs"]]
    assert listed == [(1, "Bo Two", high, 2), (2, "Zoë One", low, 6), ("", "Cy Three", "", 0)]


def test_rejected_runs_are_shown_and_every_output_has_every_student():
    files = {"list.txt": f"Bo Two: {code('PEAR')}\nBo Two: {code()}\nCy Three: {code()[:40]}\n"}
    words = ("--seed=KIWI", "--csv=out.csv", "--html=out.html")
    rank_class(files, *words, roster="Bo Two\nCy Three\n=<b>", exit_code=1)
    table = csv.DictReader(Path("out.csv").read_text("utf-8").splitlines())
    listed = [(row["rank"], row["who"], row["runs"], row["source"][-2:]) for row in table]
    assert listed == [
        ("1", "Bo Two", "2", ":2"),
        ("", "Cy Three", "1", ":3"),
        ("", "'=<b>", "0", ""),
        ("", "", "", ":1"),
    ]
    assert "=&lt;b&gt;" in Path("out.html").read_text("utf-8")
    assert tr("roster.nothing-received") in capgame("rank", "in", "--roster=roster.csv", "--jobs=1", *words).stdout


@pytest.mark.slow
def test_weeks_are_ranked_by_student():
    week = (Path(__file__).parents[2] / "released/week-2.txt").read_text("utf-8")
    listed = [(row["who"], row["runs"], row["score"] != "") for row in rank_class({"Cy Three.txt": week})["weeks"]]
    assert listed == [("Cy Three", 1, True), ("Zoë One", 0, False), ("Bo Two", 0, False)]


@pytest.mark.parametrize(
    ("text", "parts"),
    [
        ("Name,Surname\nLiam,Li\nAnna Li,Li\n", [("Liam", "Li"), ("Anna Li",)]),
        ("姓名,姓\n王芳,王\n", [("王芳",)]),
        ("ID,Name\n#12,Anna Wang\n# left early\n13,Ben Li\n", [("Anna Wang",), ("Ben Li",)]),
        ("名字\n王芳\n", [("王芳",)]),
    ],
)
def test_no_name_is_shortened_dropped_or_invented(text, parts):
    assert [astuple(student)[0] for student in parse_roster(text, "roster.csv").students] == parts

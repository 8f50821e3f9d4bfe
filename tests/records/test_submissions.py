"""`capgame rank` on runs as a class sends them."""

import csv
import json
import re
from email.message import EmailMessage
from functools import cache
from pathlib import Path

import pytest
from command import capgame

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.records.replay_file import format_replay
from capgame.records.share_code import encode_run
from capgame.views.share_code import verify_pasted_code

LEVEL = load_text(
    """
capgame: 1
id: homework
cluster: {regions: {dc: {nodes: n1 n2, clients: 5/s}}}
strategies: [crdt]
workload: {kind: register}
duration: 2s
faults: [{at: 1s, crash: n1, say: Ça tombe.}]
score: {uptime: 50%}
""",
    "homework.yaml",
)


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path_factory, monkeypatch):
    monkeypatch.chdir(tmp_path_factory.mktemp("inbox"))


@cache
def code(seed="KIWI"):
    return encode_run(run_level(LEVEL, seed=seed).result, LEVEL)


@cache
def replay(seed="KIWI"):
    return format_replay(run_level(LEVEL, seed=seed).result, LEVEL)


def mail(sender, text, **encoding):
    message = EmailMessage()
    message["From"], message["Subject"] = f"{sender} <student@example.org>", "homework"
    message.set_content(text, **encoding)
    message.add_alternative("<div>{}</div>".format(text.replace("\n", "<br>")), subtype="html", **encoding)
    return message


def rank(*words):
    """Return each run's player and seed, and the names of what was skipped."""
    done = capgame("rank", *words, "--json", "--jobs=1")
    assert done.returncode == 0, done.stdout + done.stderr
    document = json.loads(done.stdout)
    assert all(reason in done.stderr for reason in document["skipped"])
    runs = sorted((run["who"], run["night"]) for run in document["runs"])
    return runs, [reason.partition(": ")[0] for reason in document["skipped"]]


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
    assert rank("box") == ([("Ada", "KIWI"), ("Bo", "PEAR"), ("Cy", "FERN")], ["box:2", "box:4", "box:5"])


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
    assert runs == [("ada", "KIWI")]
    assert [reason.partition(":")[0] for reason in skipped] == [name]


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
    shared = encode_run(run_level(level, knobs={"r": value}).result, level)
    words = tr("whatif.not-offered", setting="Ask 2") if unoffered else "Ask 1"
    assert words in capgame("rank", shared, "--csv=a.csv", "--html=a.html").stdout
    assert [*csv.reader(Path("a.csv").read_text("utf-8").splitlines())][1][-3:] == [f"r={value}", unoffered, words]
    assert (tr("shared.settings"), words) in verify_pasted_code(shared).facts
    capgame("report", shared, "--out=a.md", "--out=a.svg")
    assert all(f"Ask {value}" in Path(f"a.{suffix}").read_text("utf-8") for suffix in ("html", "md", "svg"))

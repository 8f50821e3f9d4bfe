"""However a class wraps, names and repeats its runs, each person's run is in the ranking."""

import json
from collections import Counter
from email.message import EmailMessage
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from capgame.cli.recordings import load_class_recordings
from tests.records.submissions.inbox import code, replay, zipped

NAMES = ["Wang, Anna", "Wang, Ben", "Dan Kim", "Dan Lee", "李雷", "ana", "my run", "Answer", ""]
SEEDS = ["KIWI", "PEAR"]  # few, so that different people often send the same run


def lines(runs):
    return "".join(f"{name}: {run}\n" if name else f"{run}\n" for name, run in runs)


def bracketed(runs, prefix=""):
    return [(name, f"<{prefix}{run}>") for name, run in runs]


def mail_to_teacher(sender, address, text):
    message = EmailMessage()
    message["From"], message["To"] = f'"{sender}" <{address}>', "teacher@example.org"
    message.set_content(text)
    return message


def with_html(runs, sender, address):
    message = mail_to_teacher(sender, address, lines(runs))
    message.add_alternative(lines(runs).replace("\n", "<br>"), subtype="html")
    return bytes(message)


def attached(runs, sender, address):
    message = mail_to_teacher(sender, address, "See the files.")
    for number, (name, run) in enumerate(runs):
        message.add_attachment(run, filename=f"{name} {number}.txt")
    return bytes(message)


def forwarded(runs, sender, address):
    message = mail_to_teacher(sender, address, "From my group.")
    for number, (name, run) in enumerate(runs):
        message.add_attachment(mail_to_teacher(name, f"{number}.{address}", run))
    return bytes(message)


def quoting(runs, sender, address):
    quoted = "".join(f"> {line}\n" for line in lines(runs[1:]).splitlines())
    return bytes(mail_to_teacher(sender, address, lines(runs[:1]) + quoted))


WRAPPERS = {
    "list.txt": lambda runs, *_: lines(runs),
    "chat.log": lambda runs, *_: "".join(f"[16:05] {name}: look\n{run}\n" for name, run in runs),
    "form.csv": lambda runs, *_: "".join(f'"{name}",{run}\n' for name, run in runs),
    "chat.json": lambda runs, *_: json.dumps([{"from": name, "text": run} for name, run in runs]),
    "page.html": lambda runs, *_: "".join(f"<p>{name}</p><pre>{run}\n</pre>" for name, run in runs),
    "slack.txt": lambda runs, *_: "<!here> send your runs\n" + lines(bracketed(runs, "https://example.org/a#")),
    "notes.md": lambda runs, *_: "<!-- class 4b -->\n" + lines(bracketed(runs)),
    "tags.html": lambda runs, *_: "<html><p>" + lines(bracketed(runs)).replace("\n", "</p><p>"),
    "links.txt": lambda runs, *_: "<div>\n" + lines(bracketed(runs, "https://example.org/a#")),
    "hidden.xml": lambda runs, *_: "<?xml version='1.0'?>" + lines(bracketed(runs, "?run ")),
    "outlook.txt": lambda runs, sender, _: f"From:\t{sender}\nSent:\tMonday\nTo:\tProf\n\n{lines(runs)}",
    "box.mbox": lambda runs, *_: "".join(f"From x 10:00\nFrom: {name}\nTo: Prof\n\n{run}\n\n" for name, run in runs),
    "files.zip": lambda runs, *_: zipped({f"{name}.{number}": run for number, (name, run) in enumerate(runs)}),
    "both.eml": with_html,
    "attached.eml": attached,
    "forwarded.eml": forwarded,
    "reply.eml": quoting,
}
CODES_ONLY = ("form.csv", "slack.txt", "notes.md", "tags.html", "links.txt", "hidden.xml")
PEOPLE = st.lists(st.tuples(st.sampled_from(NAMES), st.sampled_from(SEEDS)), min_size=1, max_size=4)
GROUPS = st.tuples(PEOPLE, st.sampled_from(NAMES), st.sampled_from(list(WRAPPERS)), st.booleans(), st.booleans())


@pytest.mark.slow
@settings(max_examples=150, deadline=None)
@given(st.lists(GROUPS, min_size=1, max_size=4), st.booleans())
def test_every_persons_run_is_kept_once(groups, is_zipped):
    files = {}
    for number, (people, sender, wrapper, as_replay, is_repeated) in enumerate(groups):
        form = replay if as_replay and wrapper not in CODES_ONLY else code
        content = WRAPPERS[wrapper]([(name, form(seed)) for name, seed in people], sender, f"{number}@example.org")
        files[f"{number}-{wrapper}"] = content
        if is_repeated and wrapper.endswith((".txt", ".log", ".eml")):
            files[f"{number}-again.eml" if wrapper.endswith(".eml") else f"{number}-{Path(wrapper).stem}.md"] = content
    with TemporaryDirectory() as folder:
        for name, content in ({"class.zip": zipped(files)} if is_zipped else files).items():
            Path(folder, name).write_bytes(content.encode() if isinstance(content, str) else content)
        found = load_class_recordings([folder], lambda _: None)
    assert Counter(run.replay.seed for run in found) == Counter(seed for people, *_ in groups for _, seed in people)

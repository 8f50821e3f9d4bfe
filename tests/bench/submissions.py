"""How the time to read a submission grows with its size. Run `python tests/bench/submissions.py`.

Each input is read at two sizes. A ratio near 4 is linear, and one near 16 is quadratic.
"""

from __future__ import annotations

import time

import capgame
from capgame.records.submissions.copies import merge_copies
from capgame.records.submissions.extraction import read_submissions
from capgame.records.submissions.recording import assign_unique_names

SMALL_BYTES, FACTOR = 50_000, 4
MAIL = "From: Eve <eve@example.org>\nTo: lab@example.org\n"
CODE = capgame.run("first-cut", until="20ms").share_code()
# The start of each input, and what it then repeats.
INPUTS = {
    "subject": (f"{MAIL}Subject: ", "a "),
    "parameters": (f'{MAIL}Content-Type: text/plain; a="', ";"),
    "headers": (MAIL, "Received: x\n"),
    "folded header": (f"{MAIL}Received: x\n", " x\n"),
    "mbox separator": ("From x ", "00:00"),
    "mbox": ("", f"From x 00:00\n{MAIL}\n{CODE}\n"),
    "list in a mail": (f"{MAIL}\n", f"Ada: {CODE}\n"),
    "forwarded headers": (f"{MAIL}\n", f"From: {'a' * 190}\n{CODE}\n"),
    "attributes": ("<html><a ", 'href="x" '),
    "open tags": ("<html>", "<a "),
    "open tags that close": ("<html>", "<a " * 500 + ">"),
    "open quotes": ("<html>", "<a b='"),
    "comments": ("<html>", "<!--"),
    "entities": ("<html>", "&#1"),
    "end tags": ("<html><script>", "</ "),
    "links": ("<html>", f'<a href="#{CODE}">x</a>'),
    "nested JSON": ("", "["),
    "JSON Lines": ("", f'{{"name": "Ada", "text": "{CODE}"}}\n'),
    "replay starts": ("", "capgame replay 1\nrules: 14\n"),
    "codes": ("", f"{CODE} "),
    "prefixes": ("", "cap1:"),
    "fences": ("", "```a "),
    "blanks": ("c", " \n"),
    "digits": ("", "0 "),
    "share headers": ("", "#capgame a, night A: won 1 of 1000 "),
}


def cpu_seconds(start: str, unit: str, size: int) -> float:
    data = f"{start}{unit * (size // len(unit))}\n{CODE}\n".encode()
    began = time.process_time()
    submissions = read_submissions(data, "inbox.txt")
    assign_unique_names(merge_copies((mail.author, mail.recordings) for mail in submissions).kept)
    return time.process_time() - began


if __name__ == "__main__":
    cpu_seconds(MAIL, "\n", 1)  # imports
    for name, (start, unit) in INPUTS.items():
        small, large = (cpu_seconds(start, unit, size) for size in (SMALL_BYTES, FACTOR * SMALL_BYTES))
        print(f"{name:22} {large:6.2f} s  ratio {large / max(small, 1e-3):.1f}", flush=True)

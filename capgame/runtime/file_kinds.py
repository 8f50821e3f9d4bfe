"""The kinds of file that capgame writes for its users, and how each is told from a file that capgame didn't write."""

from __future__ import annotations

import re
from dataclasses import dataclass

from capgame.i18n import tr_lazy

RANKING_GENERATOR = "capgame rank"  # in a page's generator tag, which is the same in every language
MARKDOWN_MARK = "<!-- generator: capgame -->"  # the last line of a report
ATTACK_MARK = "# capgame break wrote this file, and may replace it unless you remove this line."


@dataclass(frozen=True, slots=True)
class FileKind:
    name: str  # with its article: "a replay"
    patterns: tuple[str, ...] = ()  # regular expressions, one of which matches from the start of such a file

    def matches(self, text: str) -> bool:
        return any(re.match(pattern, text, re.DOTALL) for pattern in self.patterns)


_SVG_TAG = r'<svg xmlns="http://www\.w3\.org/2000/svg" [^>]*'

FOLDER = FileKind(tr_lazy("errors.a-folder"))
ANY_FILE = FileKind(tr_lazy("errors.a-file"), ("",))
REPLAY = FileKind(tr_lazy("outputs.replay"), (r"capgame replay \d",))
HISTORY = FileKind(
    tr_lazy("outputs.history"),
    (
        r"\{:process :about, :type :info, [^\n]*, :time 0, :index 0\}",
        r'\{"index":0,"process":"about","type":"info",',
    ),
)
TRACE = FileKind(tr_lazy("outputs.trace"), (r'\{"index": 0, "text": ',))
JUNIT_REPORT = FileKind(tr_lazy("outputs.junit"), (r'<\?xml [^>]*>\s*<testsuites [^>]*>\s*<testsuite name="capgame ',))
CHART = FileKind(tr_lazy("outputs.chart"), (_SVG_TAG + r'font-family="DejaVu Sans Mono, Menlo, Consolas, ',))
SWEEP_TABLE = FileKind(tr_lazy("outputs.sweep"), (r"\W*level\W+night\W+strategy\W",))
RANKING_TABLE = FileKind(tr_lazy("outputs.ranking"), (r"\W*rank\W+who\W",))
RANKING_PAGE = FileKind(
    tr_lazy("outputs.ranking"),
    (
        rf'<!doctype html>\s*<html[^\n]*"generator" content="{RANKING_GENERATOR}"',
        r"<!doctype html>.*?<title>\d+ runs · capgame</title>",  # from before there was a generator tag
    ),
)
REPORT = FileKind(
    tr_lazy("outputs.report"),
    (
        r'<!doctype html>\s*<html[^\n]*"generator" content="capgame"',
        _SVG_TAG + r">\s*<rect [^>]*>\s*<text [^>]*>capgame</text>",
        rf".*\n{MARKDOWN_MARK}\s*\Z",
        # Unlike a recording of a real terminal, the header has no timestamp, and the first event clears the screen.
        r'\{"version": 2, "width": \d+, "height": \d+, "title": "[^\n]*"\}\s*\[0\.0, "o", "\\u001b\[2J',
    ),
)
ATTACK = FileKind(tr_lazy("outputs.attack"), (re.escape(ATTACK_MARK),))
SOAK_CASE = FileKind(tr_lazy("outputs.soak-case"), (r"# [^\n]*\n# Judged again: capgame soak ",))
# A level that is written as JSON has the same first key, and then its id.
EXPORT = FileKind(tr_lazy("outputs.export"), (r'\{\r?\n "capgame": \d+(?!\d|,\s*"id")',))
MEASUREMENTS = FileKind(tr_lazy("cli.a-measure-file"), (r'\{"edition": ',))
NODE_RECORDING = FileKind(tr_lazy("outputs.recording"), (r'\{"format":"capgame-test-\d',))
# Jepsen's histories begin alike, but their events don't name the node that answered.
NODE_HISTORY = FileKind(
    tr_lazy("outputs.node-history"),
    (
        r'\{:index 0, :time \d+, :type :.*?, :node "[^"\n]*"(, :error :[\w-]+)?\}\r?\n',
        r'\{"index":0,"time":\d+,"type":.*?,"node":"[^"\n]*"(,"error":"[\w-]+")?\}\r?\n',
    ),
)
NODE_LOG = FileKind(tr_lazy("outputs.node-log"))

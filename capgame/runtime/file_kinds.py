"""The kinds of file that capgame writes for its users, and how each is told from a file that capgame didn't write."""

from __future__ import annotations

import re
import zlib
from dataclasses import dataclass

from capgame.i18n import tr_lazy

RANKING_GENERATOR = "capgame rank"  # in a page's generator tag, which is the same in every language
ATTACK_MARK = "# capgame break wrote this file, and may replace it unless you remove this line."


@dataclass(frozen=True, slots=True)
class FileKind:
    name: str  # with its article: "a replay"
    patterns: tuple[str, ...] = ()  # regular expressions, one of which matches from the start of such a file
    may_be_marked: bool = False  # it may also be a text from `with_markdown_mark`

    def matches(self, text: str) -> bool:
        if self.may_be_marked and _is_unedited_markdown(text):
            return True
        return any(re.match(pattern, text, re.DOTALL) for pattern in self.patterns)


def with_markdown_mark(text: str) -> str:
    """Return the text with a last line that holds its checksum. People write into a report, and it is then theirs."""
    return f"{text}\n<!-- generator: capgame, checksum {zlib.crc32(text.encode()):08x} -->\n"


def _is_unedited_markdown(text: str) -> bool:
    text = text.replace("\r\n", "\n")
    report, _, _ = text.rpartition("\n<!-- generator: capgame")
    return with_markdown_mark(report) == text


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
SWEEP_TABLE = FileKind(
    tr_lazy("outputs.sweep"), (r"\W*level\W+night\W+strategy\W[^\n]*\Wwrong\W+digest\W+note[^\w\n]*\n",)
)
RANKING_TABLE = FileKind(tr_lazy("outputs.ranking"), (r"\W*rank\W+who\W+score\W+(stars\W+)?outcome\W",))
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
        # Unlike a recording of a real terminal, the header has no timestamp, and the first event clears the screen.
        r'\{"version": 2, "width": \d+, "height": \d+, "title": "[^\n]*"\}\s*\[0\.0, "o", "\\u001b\[2J',
    ),
    may_be_marked=True,
)
ATTACK = FileKind(tr_lazy("outputs.attack"), (re.escape(ATTACK_MARK),))
SOAK_CASE = FileKind(tr_lazy("outputs.soak-case"), (r"# [^\n]*\n# Judged again: capgame soak ",))
# A level that is written as JSON has the same first key, and then its id.
EXPORT = FileKind(tr_lazy("outputs.export"), (r'\{\r?\n "capgame": \d+(?!\d|,\s*"id")',))
MEASUREMENTS = FileKind(tr_lazy("outputs.measurements"), (r'\{"edition": ',))
NODE_RECORDING = FileKind(tr_lazy("outputs.recording"), (r'\{"format":"capgame-test-\d',))
# Jepsen's histories begin alike, but their times are not whole microseconds, and few name the node that answered.
NODE_HISTORY = FileKind(
    tr_lazy("outputs.node-history"),
    (
        r'\{:index 0, :time \d*000, :type :.*?:time \d*000, :type :[^\n]*, :node "[^"\n]*"(, :error :[\w-]+)?\}\r?\n',
        r'\{"index":0,"time":\d*000,"type":.*?"time":\d*000,"type":[^\n]*,"node":"[^"\n]*"(,"error":"[\w-]+")?\}\r?\n',
    ),
)
NODE_LOG = FileKind(tr_lazy("outputs.node-log"))

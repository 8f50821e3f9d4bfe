"""The kinds of file that capgame writes for its users, and how each is told from a file that capgame didn't write."""

from __future__ import annotations

import re
import zlib
from dataclasses import dataclass

from capgame.i18n import tr_lazy

# The generators that a page's tag and a checksum name. They are the same in every language.
REPORT_GENERATOR = "capgame"
RANKING_GENERATOR = "capgame rank"
CHECKSUM_DIGITS = 8
ATTACK_MARK = "# capgame break wrote this file, and may replace it unless you remove this line."


@dataclass(frozen=True, slots=True)
class FileKind:
    name: str  # with its article: "a replay"
    patterns: tuple[str, ...] = ()  # regular expressions, one of which matches from the start of such a file
    generator: str = ""  # the name in its checksum, if it has one. People edit such a file, and it is then theirs.

    def matches(self, text: str) -> bool:
        if self.generator:
            return _is_unedited(text, self.generator)
        return any(re.match(pattern, text, re.DOTALL) for pattern in self.patterns)


def checksum_label(generator: str = REPORT_GENERATOR) -> str:
    return f"{generator}, checksum "


def with_checksum(text: str, generator: str = REPORT_GENERATOR) -> str:
    """Return the text with its checksum after its `checksum_label`."""
    before, label, after = text.rpartition(checksum_label(generator))
    return f"{before}{label}{zlib.crc32(text.encode()):0{CHECKSUM_DIGITS}x}{after}"


def with_checksum_comment(text: str, generator: str = REPORT_GENERATOR) -> str:
    """Return Markdown, HTML or SVG with a last line that holds its checksum. `text` must end with a newline."""
    return with_checksum(f"{text}<!-- generator: {checksum_label(generator)} -->\n", generator)


def _is_unedited(text: str, generator: str) -> bool:
    text = text.replace("\r\n", "\n").rstrip("\n") + "\n"  # editors change line endings by themselves
    before, label, after = text.rpartition(checksum_label(generator))
    return bool(label) and with_checksum(before + label + after[CHECKSUM_DIGITS:], generator) == text


_SVG_TAG = r'<svg xmlns="http://www\.w3\.org/2000/svg" [^>]*'

FOLDER = FileKind(tr_lazy("errors.a-folder"))
EMPTY_FILE = FileKind(tr_lazy("outputs.empty"))  # for a command that replaces nothing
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
    tr_lazy("outputs.sweep"),
    (r"\W*level\W+night\W+strategy\W[^\n]*\Wwrong\W+digest\W+note(\W+cause\W[^\n]*\Wworst_score)?[^\w\n]*\n",),
)
RANKING_TABLE = FileKind(tr_lazy("outputs.ranking"), (r"\W*rank\W+who\W+score\W+(stars\W+)?outcome\W",))
RANKING_PAGE = FileKind(tr_lazy("outputs.ranking-page"), generator=RANKING_GENERATOR)
REPORT = FileKind(tr_lazy("outputs.report"), generator=REPORT_GENERATOR)
SITE_PAGE = FileKind(tr_lazy("outputs.site"), (r'<!doctype html>.*?<meta name="generator" content="capgame \d',))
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

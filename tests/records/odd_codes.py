"""Opens generated codes that have a valid checksum and odd contents, under caps on memory and CPU time.

    python -m tests.records.odd_codes FORMAT SEED COUNT

It prints how many opened and how many were refused. Any other ending is a bug. The bodies are written here from the
description of each format, without the game's encoders.
"""

import json
import sys
import zlib
from collections import Counter
from random import Random

from capgame.errors import CapgameError
from capgame.game.results.schema import RULES_VERSION
from capgame.levels.catalogue import find_level, load_puzzles
from capgame.playground.codes import decode_playground
from capgame.records.share_code import decode_run, encode_frame
from capgame.records.submissions.extraction import extract_recordings
from capgame.records.verification import Unverified, verify
from capgame.views.share_code import pending_code_view
from capgame.week import replay_week_code

MEMORY_BYTES_MAX = 600_000_000
CPU_S_PER_CODE = 30
LEVEL = find_level("first-cut")
NUMBERS = (0, 1, 127, 128, 10**7, 10**9, 2**32, 2**62, 2**63, 2**70)
COUNTS = (0, 2, 61, 100, 101, 1_000, 1_001, 10_000, 10_001, 400_000)
TEXTS = (
    *("", " ", "\0", "\x1b[2J", "²", "名", "\ud800", "../x", "{0}", "-1", "9" * 5_000, "x" * 10_000, "x" * 500_000),
    *("tune r " + "9" * 5_000, "reconfigure" + " n1" * 3_000, "route eu " + "n" * 9_000, "1s route eu n1"),
)
ALIASES = "a0: &a0 [x]\n" + "".join(f"a{n + 1}: &a{n + 1} [*a{n}, *a{n}, *a{n}]\n" for n in range(40))
LEVELS = (ALIASES, "[" * 900_000, "a: b\n" * 200_000, "\n" * 99_000, "x" * 5_000_000, LEVEL.source[:700], LEVEL.source)


def number(value):
    return bytes([value]) if value < 128 else bytes([128 + value % 128]) + number(value // 128)


def utf8(text):
    return text.encode(errors="surrogatepass")


def string(text):
    return number(2 * len(utf8(text))) + utf8(text)


def repeat(index):
    return number(2 * index + 1)


def frame(form, body, rules=RULES_VERSION):
    flag = {"1": b"\1", "3": b"\2", "7": b""}[form]
    return encode_frame(flag + zlib.compress(body, wbits=-15), rules, form)


def run_with(moves=1, move="route eu n1", level=""):
    """Return the code of a run that repeats one move."""
    head = string(LEVEL.id) + bytes.fromhex(LEVEL.hash) + string("raft") + string("KIWI") + number(0)
    listed = number(moves) + number(0) + string(move) + (number(0) + repeat(3)) * (moves - 1)
    return frame("1", head + listed + bytes(11) + utf8(level))


def playground_with(knobs, value="1", pins=1):
    """Return the code of a playground whose pins repeat one knob."""
    pairs = number(knobs) + string("r") + string(value) + (repeat(1) + repeat(2)) * (knobs - 1)
    return frame("3", bytes(2) + number(pins) + (string("other") + pairs) * pins + utf8(LEVEL.source))


class Generator:
    """Most fields are ordinary, so that a decoder gets as far as the odd ones."""

    def __init__(self, seed):
        self.rng, self.strings = Random(seed), 0

    def pick(self, usual, odd):
        return self.rng.choice(odd) if self.rng.random() < 0.12 else usual

    def number(self, usual):
        return number(self.pick(usual, NUMBERS))

    def string(self, usual):
        """Return a new string, and a reference to it."""
        self.strings += 1
        return string(self.pick(usual, TEXTS)), repeat(self.pick(self.strings - 1, NUMBERS))

    def items(self, first, again):
        count = self.pick(1, COUNTS)
        return number(count) + first + again * min(count - 1, 2_000_000 // len(again))

    def knobs(self, name, value):
        return self.items(*map(b"".join, zip(self.string(name), self.string(value), strict=True)))

    def moves(self):
        first, again = self.string("route eu n1")
        return self.items(self.number(500_000) + first, self.number(0) + again)

    def run(self):
        body = self.string(LEVEL.id)[0] + bytes.fromhex(LEVEL.hash) + self.string("raft")[0] + self.string("KIWI")[0]
        body += self.knobs("leader", "n1") if self.pick(False, [True]) else number(0)
        body += self.moves() + self.number(1_000_000) + self.number(3) + self.number(861) + bytes(8)
        puzzle = load_puzzles(()).levels[0]
        attacks = [f"attack on {puzzle.id} {puzzle.hash} {faults}" for faults in (*TEXTS, "[[]]", "{a: b}", "[{}]")]
        return body + utf8(self.pick(self.pick("", attacks), LEVELS))

    def playground(self):
        body = self.moves() + self.number(0)
        pin = self.string(self.rng.choice(["quorum", "other"]))[0] + self.knobs("r", "1")
        return body + self.items(pin, pin) + utf8(self.pick(LEVEL.source, LEVELS))

    def week(self):
        numbers = (*NUMBERS, -1, -(10**30), 10**400, True, 0.5)
        move = [self.pick(9_000_000, numbers), self.pick("repair n1", TEXTS)]
        night = [self.pick("", TEXTS), [move] * self.pick(1, (0, 60, 61))]
        name = self.pick("KIWI", (*TEXTS, "0001-01-01", "9999-12-27", "2026-02-30"))
        fields = [self.pick(2, numbers), name, [night] * self.pick(1, (0, 2, 8)), None, self.pick(0, numbers)]
        fields += [self.pick(None, numbers), False, False, "lost", self.pick(1, numbers), self.pick("✓", TEXTS), ""]
        index = self.rng.randrange(len(fields))
        fields[index] = self.pick(fields[index], (None, {}, [[]], ["ab"], [["", {"ab": 1}]], night))
        return utf8(self.pick(json.dumps(fields), ("[" * 39_000, "[" + "9" * 39_000, " " * 5_000_000)))

    def code(self, form):
        body = {"1": self.run, "3": self.playground, "7": self.week}[form]()
        cut = self.rng.randrange(len(body))
        damaged = body[:cut], body[:cut] + self.rng.randbytes(1) + body[cut + 1 :]
        return frame(form, self.pick(body, damaged), RULES_VERSION - 1)  # older rules, so that a false claim opens


def open_run(code):
    replay = decode_run(code)
    pending_code_view(replay)
    try:
        verify(replay)
    except Unverified as error:
        if error.today is None:
            raise


def open_chat(text):
    """An ordinary code must open, however many large ones precede it."""
    assert extract_recordings(f"{text}\n{run_with(moves=7)}", "chat")[-1].replay.moves == ("0s route eu n1",) * 7


def main(form, seed, count):
    import resource

    resource.setrlimit(resource.RLIMIT_AS, (MEMORY_BYTES_MAX, MEMORY_BYTES_MAX))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    open_code = {"1": open_run, "3": decode_playground, "7": lambda code: replay_week_code(code).notice}
    endings = Counter()
    for index in range(count):
        print("seed", seed + index, file=sys.stderr)
        used_s = round(sum(resource.getrusage(resource.RUSAGE_SELF)[:2]))
        resource.setrlimit(resource.RLIMIT_CPU, (used_s + CPU_S_PER_CODE, resource.getrlimit(resource.RLIMIT_CPU)[1]))
        try:
            if form == "chat":
                open_chat(f"{run_with(moves=10_000)}\n{run_with(level='#' * 1_000_000)}\n" * 700)
            else:
                open_code[form](Generator(seed + index).code(form))
            endings["opened"] += 1
        except CapgameError as error:
            assert len(str(error)) < 20_000, "a refusal must not repeat the contents"  # noqa: PT017
            endings["refused"] += 1
    print(json.dumps(endings))


if __name__ == "__main__":
    main(sys.argv[1], *map(int, sys.argv[2:]))

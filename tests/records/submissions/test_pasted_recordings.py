"""Recordings pasted from chats, mails, tables, editors and shells are found and verified."""

from __future__ import annotations

import random
import re
import subprocess
import textwrap
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from capgame.cli.app import run
from capgame.errors import BadInput, CapgameError, NotVerified
from capgame.game.headless import run_level
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.records.replay_file import claims_of_result, format_replay, parse_replay
from capgame.records.share_code import decode_run, encode_run, find_codes
from capgame.records.share_text import format_share_text
from capgame.records.submissions.extraction import extract_recordings
from capgame.records.submissions.recording import Recording, assign_unique_names
from capgame.records.verification import verify
from capgame.values.seed import SEED_ALPHABET
from tests.support.platforms import needs_posix_shell
from tests.support.quotes import QuotableText, is_not, quote
from tests.support.results import make_result
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture
from tests.support.sampling import seeds, soak_size

pytestmark = pytest.mark.usefixtures("replayed_once")

FIRST = find_level("first-cut")
HOME = "https://example.org/ann/capgame.git"
MANY = 20  # codes of one seed
SAYS_ITS_WORDS = 'capgame() { shift; printf "%s\\n" "$*"; }\n'


@pytest.fixture(scope="module")
def blink() -> RunResult:
    """A 20 ms run, which is cheap to verify repeatedly."""
    return run_level(FIRST, moves=["10ms route eu n1"], until_us=20_000).result


def anything(dice: random.Random) -> RunResult:
    """Return a random run result."""
    instants = sorted(dice.randrange(60_000_000) for _ in range(dice.randrange(8)))
    moves = [{"at_us": at, "text": dice.choice(("route eu n1", "fence n1", "freeze n2"))} for at in instants]
    uptime, truth = ({"spent": dice.randrange(200), "budget": 117, "points": dice.randrange(1001)} for _ in range(2))
    none = {"late": 0, "refused": 0, "unanswered": 0, "wrong": 0}
    timeline = [{"second": second, "offered": 30, "in_time": dice.randrange(31), **none} for second in range(60)]
    return make_result(
        level={"id": "first-cut", "hash": "", "title": ""}, offer=dice.choice(("raft", "pb-async")), moves=moves,
        seed="".join(dice.choices(SEED_ALPHABET, k=5)), outcome=dice.choice(("won", "lost")), stars=dice.randrange(4),
        score=dice.randrange(1001), digest=dice.randbytes(8).hex(), uptime=uptime, truth=truth, timeline=timeline,
    )  # fmt: skip


def wrapped(text: str) -> str:
    """Return the text after some chat, hard-wrapped at 40 columns."""
    wording = f"have a look {text}"
    return "\n".join(wording[at : at + 40] for at in range(0, len(wording), 40))


WAYS: dict[str, Callable[[str], str]] = {
    "wrapped": wrapped,
    "quoted": lambda text: textwrap.indent(wrapped(text), "> "),
    "quoted twice": lambda text: textwrap.indent(wrapped(text), "> > "),
    "smart quotes": lambda text: f"“{text}”, he said, ‘look’",
    "blanks": lambda text: re.sub("(?<=cap1:).*", lambda code: " ".join(textwrap.wrap(code[0], 8)), text),
    "no-break spaces": lambda text: text.replace(" ", "\u00a0") + "\u00a0",
    "lines of Windows": lambda text: wrapped(text).replace("\n", "\r\n"),
}


@pytest.mark.parametrize("tried", seeds(1, 500))
@needs_posix_shell
def test_codes_survive_chats_and_shells(tried: range) -> None:
    """Both bare codes and share texts. The shell gets them unquoted, and with spaces inside the codes."""
    for seed in tried:
        dice = random.Random(seed)
        results = [anything(dice) for _ in range(MANY)]
        codes, texts = (
            [encode_run(ScoredRun(FIRST, result)) for result in results],
            [format_share_text(ScoredRun(FIRST, result), HOME) for result in results],
        )
        replays = [decode_run(code) for code in codes]
        for replay, code, text in zip(replays, codes, texts, strict=True):
            for way in WAYS.values():
                assert decode_run(way(code)) == replay
                assert [one.found for one in extract_recordings(way(text), "code")] == [replay]
        blanks = [f"capgame replay {WAYS['blanks'](code)}" for code in codes]
        shell = subprocess.run(
            ["sh"], input=SAYS_ITS_WORDS + "\n".join([*texts, *blanks]), capture_output=True, text=True, check=True
        )  # fmt: skip
        assert shell.stderr == ""
        assert [decode_run(line) for line in shell.stdout.splitlines()] == replays * 2


def test_share_text_sparkline_drops_when_budget_is_spent() -> None:
    row = {"late": 0, "refused": 0, "unanswered": 0, "wrong": 0, "offered": 30}
    timeline = [row | {"second": second, "in_time": 20 if second == 30 else 30} for second in range(60)]
    result = make_result(uptime={"spent": 50, "budget": 100, "points": 500}, timeline=timeline)
    assert (
        format_share_text(ScoredRun(FIRST, result)).splitlines()[1]
        == "#uptime █████▅▅▅▅▅ 500 #correctness ██████████ 1000"
    )


def test_share_text_that_contradicts_its_code_fails_verification(blink: RunResult) -> None:
    text = format_share_text(ScoredRun(FIRST, blink), HOME)
    (true,) = extract_recordings(text, "chat")
    assert verify(true.replay).result == blink
    for old, new, says in (
        (f"{blink.score} of", "999 of", quote("records.claim-differs", key="score", claimed=999).pattern),
        ("stopped", "won", quote("records.claim-differs", key="outcome", claimed="won", found="pending").pattern),
        ("stopped", "stopped ★☆☆", quote("records.claim-differs", key="stars", claimed=1, found=3).pattern),
        (
            "night KIWI",
            "night MANGO",
            quote("records.text-differs", level="first-cut", night="MANGO", its_level="first-cut", seed="KIWI").pattern,
        ),
        ("first-cut,", "two-rooms,", quote("records.text-differs", level="two-rooms").pattern),
    ):
        for way in (str, wrapped):
            (lie,) = extract_recordings(way(f"see:\n> {text.replace(old, new)}"), "chat")
            with pytest.raises(NotVerified, match=says):
                verify(lie.replay)
    answer = f"> {text.splitlines()[0].replace('KIWI', 'MANGO')}\nmine: {encode_run(ScoredRun(FIRST, blink))}"
    assert verify(extract_recordings(answer, "chat")[0].replay).result == blink


def test_replay_verifies_every_code_in_a_text(
    blink: RunResult, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:  # fmt: skip
    """The chat has valid codes, a forgery and a typo. Each is reported with its line, and the forgery sets the exit
    code.
    """
    code, lie = encode_run(ScoredRun(FIRST, blink)), encode_run(ScoredRun(FIRST, replace(blink, score=31)))
    chat = tmp_path / "chat.txt"
    chat.write_text(f"Ann: {code}\nBen: {lie}\n{code} and {code}\nCem: {code[:-3]}\n", encoding="utf-16")
    assert len(find_codes(chat.read_text(encoding="utf-16"))) == 5
    assert run(["replay", str(chat)]) == 1
    output = capsys.readouterr()
    verified = [line.split(": ")[0] for line in output.out.splitlines()]
    assert verified == [f"{chat}:1", f"{chat}:3:1", f"{chat}:3:2", tr("cli.verified-of", count=5, good=3)]
    assert f"{chat}:2: " + quote("records.not-verified") + " " + quote(
        "records.claim-differs", key="score", claimed=31
    ) in QuotableText(output.err)
    assert f"{chat}:4: " + quote("errors.is-not-at-all", expected=quote("records.whole")) in QuotableText(output.err)


@pytest.mark.parametrize(
    ("before", "who"),
    [
        ("[16:02] Anna: ", "Anna"),
        ("16:02 Anna:", "Anna"),
        ("[20/12/2026, 16:05] Ben Miller: ", "Ben Miller"),
        ("[20.12.26, 16:05:33] Ben Miller: ", "Ben Miller"),
        ("12/20/26, 4:05\u202fPM - Ben Miller: ", "Ben Miller"),
        ("2026-12-20 16:05,Ada Lovelace,", "Ada Lovelace"),
        ("hi\nMia:\n", "Mia"),
        ("hi\r\nMia  16:05\r\n", "Mia"),
        ("> Jean-Luc — 4:05 PM\n> ", "Jean-Luc"),
        ("16:05 Mia:\n", "Mia"),
        ("[16:05] Ben Miller: look: ", "Ben Miller"),
        ("[16:05] Ben Miller: this is how I did it:\n", "Ben Miller"),
        ("2026-12-20 16:05,Ada,https://example.org,", "Ada,https://example.org"),
        ('<div class="from_name">\nAda O&#39;Neil \n</div>\n<div class="text">\n', "Ada O'Neil"),
        ('"from": "Ada",\n"from_id": "user5",\n"text": "mine: ', "Ada"),
        ("[16:05] ", ""),
        ("as a code: ", ""),
        ("we meet at 16:05\n", ""),
        ("this is how I saved them all:\n", ""),
        ("Team 4:05 ", "Team 4:05"),
        ("Mia: mine is ", "Mia"),
        ("[4:05 PM]Mia: mine is\n", "Mia"),
        ("[16:05] Ben Miller: nice!\nmine is ", "Ben Miller"),
        ("[16:05] Ben Miller: nice!\n\nthat one:\n", "Ben Miller"),
        ("Mia — Today at 4:05 PM\nI did it\nlook: ", "Mia"),
        ("Ben Miller, [20.12.2026 16:05]\nlook: ", "Ben Miller"),
    ],
)
def test_sender_name_is_extracted_from_chat_prefixes(before: str, who: str, blink: RunResult) -> None:
    for shared in (encode_run(ScoredRun(FIRST, blink)), format_share_text(ScoredRun(FIRST, blink), HOME)):
        assert [one.sender for one in extract_recordings(f"{before}{shared}\n{before}{shared}", "chat.txt")] == [
            who,
            who,
        ]


def test_recordings_get_the_shortest_unique_names() -> None:
    files = {
        "class/anna.capreplay": "anna", "class/bo.txt": "bo", "4a/ben.capreplay": "4a/ben",
        "4b/ben.capreplay": "4b/ben",
        "cem.txt": "cem.txt", "cem.capreplay": "cem.capreplay", "chat.txt:3": "chat:3", "x/dan": "x/dan", "-": "-",
    }  # fmt: skip
    found = [*(Recording(file, BadInput()) for file in [*files, "-"]), Recording("chat.txt:9", BadInput(), "dan")]
    assert [one.who.replace("\\", "/") for one in assign_unique_names(found)] == [*files.values(), "-", "dan"]


def test_code_split_over_unquoted_arguments_is_reassembled(
    blink: RunResult, capsys: pytest.CaptureFixture[str]
) -> None:
    code = encode_run(ScoredRun(FIRST, blink))
    assert run(["replay", "look:", code[:30], code[30:], "★★★", "861", "night", "KIWI"]) == 0
    assert QuotableText(capsys.readouterr().out).startswith(
        quote("cli.verified", id="first-cut", offer="raft", seed="KIWI", how=tr("records.ended-pending") + "…")
    )
    assert run(["replay", "nowhere.txt", code]) == 2
    assert is_not("nowhere.txt", "errors.a-readable-file") in QuotableText(capsys.readouterr().err)


@pytest.mark.parametrize(
    "way",
    [
        lambda text: "\ufeff" + text,
        lambda text: "\n  \n" + text + "\n\n \n",
        lambda text: text.replace("\n", "  \t\n"),
        lambda text: "\ufeff\r\n" + text.replace("\n", " \r\n"),
    ],
)
def test_replay_survives_a_bom_and_added_whitespace(way: Callable[[str], str], blink: RunResult) -> None:
    """Also with an embedded level. Errors still give the right line."""
    for level in (FIRST, replace(FIRST, shipped=False)):
        text = format_replay(ScoredRun(level, blink))
        (one,) = extract_recordings(way(text), "mine")
        assert verify(one.replay).result == blink
    (bad,) = extract_recordings(way(text.replace("seed: KIWI", "seed: FULL")), "mine")
    line = way(text).split("seed:")[0].count("\n") + 1
    assert str(bad.found).startswith(f"mine:{line}: seed: 'FULL'")


@pytest.mark.slow
@pytest.mark.parametrize("stride", [31, pytest.param(soak_size(1, 7), marks=pytest.mark.soak)])
def test_replay_with_any_field_changed_is_rejected_or_matches_its_claims(blink: RunResult, stride: int) -> None:
    lines = format_replay(ScoredRun(replace(FIRST, shipped=False), blink)).split("\n")
    tried = 0
    for place, line in enumerate(lines):
        for other in _others(line):
            tried += 1
            if tried % stride:
                continue
            text = "\n".join([*lines[:place], other, *lines[place + 1 :]])
            try:
                replay = parse_replay(text, "mine")
                result = verify(replay).result
            except CapgameError:
                continue
            claims: Any = claims_of_result(result)
            assert replay.claims == claims, other
            assert (replay.seed, replay.offer) == (result.seed, result.offer)
            assert list(replay.moves) == result.script
    assert tried > 300


def _others(line: str) -> list[str]:
    """Return variants of the line with a changed or missing value."""
    key, _, value = line.partition(": ")
    digits = {line.replace(digit, str((int(digit) + 1) % 10)) for digit in "0123456789" if digit in value}
    words = {
        line.replace(old, new)
        for old, new in (("KIWI", "MANGO"), ("raft", "pb-async"), ("pending", "won"), ("n1", "n2"), ("eu", "us"))
        if old in value
    }
    return sorted(digits | words | {"", f"{key}: ", f"{line}0"})

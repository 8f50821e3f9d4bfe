"""Replay files: writing, parsing and verification."""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import replace

import pytest

from capgame.errors import BadInput, NotVerified, Undecided
from capgame.game.headless import HeadlessRun, run_level
from capgame.game.results.schema import RULES_VERSION
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.records import replay_file
from capgame.records.replay_file import BYTES_MAX, Replay, claims_of_result, format_replay, parse_replay
from capgame.records.verification import Unverified, verify
from tests.support.quotes import QuotableText, is_not, quote, refusal, verbatim
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

pytestmark = pytest.mark.usefixtures("replayed_once")
MOVES = ("16s route eu n1", "30.000001s route us n2", "30.000001s route us home")


@pytest.fixture(scope="module")
def run() -> HeadlessRun:
    """Return a shift with moves, two of them simultaneous."""
    return run_level(find_level("first-cut"), moves=MOVES)


@pytest.fixture(scope="module")
def text(run: HeadlessRun) -> str:
    return format_replay(ScoredRun.of(run))


def changed(text: str, pattern: str, by: str) -> str:
    """Return the text with the one line that starts with `pattern` replaced."""
    found, count = re.subn(rf"(?m)^{pattern}.*$", by, text)
    assert count == 1, pattern
    return found


# ── what was really played


@pytest.mark.slow
def test_written_replay_verifies(run: HeadlessRun, text: str) -> None:
    verified = verify(parse_replay(text, "mine"))
    assert verified.result == run.result
    assert verified.level.shipped


@pytest.mark.slow
def test_replay_round_trips(run: HeadlessRun, text: str) -> None:
    read = parse_replay(text, "mine")
    assert read.moves == MOVES
    assert read.claims == claims_of_result(run.result)
    assert read.digests == run.result.digests
    assert (read.level, read.offer, read.seed) == ("first-cut", "raft", "KIWI")
    assert (read.until_us, read.source) == (None, None)


def test_stopped_run_is_verified_up_to_where_it_stopped() -> None:
    level = find_level("first-cut")
    stopped = run_level(level, moves=["13s route eu n1"], until_us=20_500_001)
    read = parse_replay(format_replay(ScoredRun(level, stopped.result)), "mine")
    assert read.until_us == 20_500_001
    assert verify(read).result.outcome == "pending"


def test_move_after_the_end_of_a_stopped_run_fails_verification() -> None:
    """No digest covers it, so it would pass as played."""
    stopped = run_level(find_level("first-cut"), until_us=5_000_000)
    text = format_replay(ScoredRun.of(stopped)).replace("until:", "move: 40s route eu n1\nuntil:")
    with pytest.raises(NotVerified, match=quote("records.move-differs", move="40s route eu n1").pattern):
        verify(parse_replay(text, "mine"))


def test_replay_with_refused_moves_verifies() -> None:
    level = find_level("first-cut")
    moves = [f"{second}s route us n{1 + second % 2}" for second in range(15, 21)]
    spent = run_level(level, moves=moves)
    assert [move.result for move in spent.result.moves].count("refused") == 3
    assert verify(parse_replay(format_replay(ScoredRun(level, spent.result)), "mine")).result == spent.result


# ── what was changed afterwards


@pytest.mark.sampled
@pytest.mark.parametrize("key", ["score", "stars", "uptime.spent", "uptime.budget", "truth.spent", "truth.charged"])
def test_changed_claim_is_reported_with_the_true_value(run: HeadlessRun, text: str, key: str) -> None:
    true = claims_of_result(run.result)[key]
    with pytest.raises(NotVerified, match=quote("records.claim-differs", key=key, claimed="999.5", found=true).pattern):
        verify(parse_replay(changed(text, f"{key}: ", f"{key}: 999.5"), "mine"))


@pytest.mark.slow
def test_loss_claimed_as_a_win_fails_verification() -> None:
    lost = run_level(find_level("first-cut"))
    lie = changed(format_replay(ScoredRun.of(lost)), "outcome: ", "outcome: won")
    with pytest.raises(
        NotVerified, match=quote("records.claim-differs", key="outcome", claimed="won", found="lost").pattern
    ):
        verify(parse_replay(lie, "mine"))


def test_omitted_anomaly_count_fails_verification() -> None:
    liar = run_level(find_level("first-cut"), strategy="pb-async")
    stale = liar.result.counts["stale-read"]
    text = re.sub(r"counts\..*\n", "", format_replay(ScoredRun.of(liar)))
    with pytest.raises(
        NotVerified,
        match=quote("records.claim-differs", key="counts.stale-read", claimed="nothing", found=stale).pattern,
    ):
        verify(parse_replay(text, "mine"))


def test_changed_move_reports_the_first_differing_second(text: str) -> None:
    """The move is one microsecond later, in the 17th second."""
    with pytest.raises(NotVerified, match=quote("records.second-differs", second=17).pattern):
        verify(parse_replay(changed(text, "move: 16s", "move: 16.000001s route eu n1"), "mine"))


@pytest.mark.slow
def test_removed_or_added_move_is_detected(text: str) -> None:
    for other in (
        text.replace("move: 16s route eu n1\n", ""),
        text.replace("move: 16s", "move: 15s route eu n2\nmove: 16s"),
    ):
        with pytest.raises(NotVerified, match=quote("records.second-differs").pattern):
            verify(parse_replay(other, "mine"))


def test_reordered_simultaneous_moves_are_detected(text: str) -> None:
    lines = text.split("\n")
    at = lines.index(f"move: {MOVES[1]}")
    lines[at], lines[at + 1] = lines[at + 1], lines[at]
    with pytest.raises(NotVerified, match=quote("records.second-differs", second=31).pattern):
        verify(parse_replay("\n".join(lines), "mine"))


@pytest.mark.parametrize("second", [1, 33, 46])
def test_changed_per_second_digest_reports_its_second(text: str, second: int) -> None:
    with pytest.raises(NotVerified, match=quote("records.second-differs", second=second, one="0" * 16).pattern):
        verify(parse_replay(changed(text, f"second: {second} ", f"second: {second} {'0' * 16}"), "mine"))


@pytest.mark.parametrize("key", ["digest", "history_digest"])
def test_changed_final_digest_is_reported(text: str, key: str) -> None:
    with pytest.raises(NotVerified, match=r"\b" + quote("records.claim-differs", key=key, claimed="0" * 16).pattern):
        verify(parse_replay(changed(text, f"{key}: ", f"{key}: {'0' * 16}"), "mine"))


def test_missing_per_second_digests_are_reported(text: str) -> None:
    cut = re.sub(r"second: (4[1-9]|5.) .*\n", "", text)
    with pytest.raises(NotVerified, match=quote("records.seconds-differ", claimed=40, found=48).pattern):
        verify(parse_replay(cut, "mine"))


@pytest.mark.parametrize(("key", "by"), [("seed", "MANGO"), ("offer", "pb-async")])
def test_changed_seed_or_offer_fails_verification(text: str, key: str, by: str) -> None:
    with pytest.raises(NotVerified, match=quote("records.second-differs", second=1).pattern):
        verify(parse_replay(changed(text, f"{key}: ", f"{key}: {by}"), "mine"))


def test_unknown_edition_is_unverified_not_forged(text: str) -> None:
    with pytest.raises(
        Unverified, match=quote("records.other-edition", level="first-cut", level_hash="0" * 16).pattern
    ):
        verify(parse_replay(changed(text, "level_hash: ", f"level_hash: {'0' * 16}"), "mine"))


# ── levels that travel along


def own(by: tuple[str, str] = ("KIWI", "MANGO")) -> HeadlessRun:
    """Return a run of a custom level that has a shipped level's id."""
    return run_level(load_text(find_level("first-cut").source.replace(*by), "own.yaml"), moves=["16s route eu n1"])


@pytest.mark.slow
def test_replay_embeds_a_custom_level() -> None:
    """It verifies anywhere, and isn't taken for the shipped level."""
    played = own()
    verified = verify(parse_replay(format_replay(ScoredRun.of(played)), "mine"))
    assert verified.result == played.result
    assert not verified.level.shipped


@pytest.mark.slow
def test_embedded_level_with_changed_rules_fails_verification() -> None:
    """Changing its prose doesn't change the hash."""
    played = own()
    text = format_replay(ScoredRun.of(played))
    with pytest.raises(NotVerified, match=quote("records.other-level").pattern):
        verify(parse_replay(text.replace("|deadline: 400ms", "|deadline: 900ms"), "mine"))
    assert verify(parse_replay(text.replace("|title: The First Cut", "|title: Der erste Schnitt"), "mine"))


def test_embedded_level_with_a_different_id_fails_verification() -> None:
    played = own()
    text = format_replay(ScoredRun.of(played)).replace("level: first-cut", "level: harbour")
    with pytest.raises(NotVerified, match=quote("records.brings-other", level="harbour", id="first-cut").pattern):
        verify(parse_replay(text, "mine"))


def test_invalid_embedded_level_is_bad_input() -> None:
    played = own()
    text = format_replay(ScoredRun.of(played)).replace("|deadline: 400ms", "|deadline: soon")
    with refusal(quote("records.its-level", name="mine") + ":…:…: deadline: 'soon'"):
        verify(parse_replay(text, "mine"))


# ── other versions


@pytest.mark.parametrize("rules", [RULES_VERSION + 1, 99999999999999])
def test_replay_from_newer_rules_is_undecided(text: str, rules: int) -> None:
    other = changed(text, "rules: ", f"rules: {rules}") + "weather: fine\n"
    with pytest.raises(Undecided, match=quote("records.newer").pattern):
        parse_replay(other, "mine")


def test_replay_in_a_newer_format_is_undecided() -> None:
    with pytest.raises(Undecided, match=quote("records.newer").pattern):
        parse_replay("capgame replay 3\nanything", "mine")


def test_replay_from_older_rules_verifies_or_is_unverified(run: HeadlessRun, text: str) -> None:
    """A different result isn't called a forgery, but a tampered level is under any rules."""
    older = changed(text, "rules: ", f"rules: {RULES_VERSION - 1}")
    assert verify(parse_replay(older, "mine")).result == run.result
    with pytest.raises(
        Unverified, match=(quote("records.older-rules") + "…" + quote("records.came", score=31)).pattern
    ):
        verify(parse_replay(changed(older, "score: ", "score: 31"), "mine"))
    with pytest.raises(Unverified, match=quote("records.came", stars="2.5").pattern):
        verify(parse_replay(changed(older, "stars: ", "stars: 2.5"), "mine"))
    own_level = changed(
        format_replay(ScoredRun(own().config.level, own().result)), "rules: ", f"rules: {RULES_VERSION - 1}"
    )
    with pytest.raises(NotVerified, match=quote("records.other-level").pattern):
        verify(parse_replay(own_level.replace("|deadline: 400ms", "|deadline: 900ms"), "mine"))


# ── rubbish


def bad(text: str) -> str:
    """Return the error for a rejected text."""
    with pytest.raises(BadInput) as refused:
        parse_replay(text, "mine")
    wording = QuotableText(refused.value)
    assert re.fullmatch(r"[\n\x20-\x7e—…]*", wording), "nothing of a replay is printed raw"
    assert len(wording) < 4_000
    return wording


@pytest.mark.parametrize(
    "rubbish", ["", "\n", "PK\x03\x04", "\x1b[2J\x1b]0;gone\x07", "{}", "capgame: 1\nid: first-cut"]
)
def test_non_replay_error_says_how_a_replay_starts(rubbish: str) -> None:
    error_text = bad(rubbish)
    assert error_text.startswith("mine:1: file: ")
    assert quote("records.replay-advice", magic="capgame replay", format=1) in error_text


def test_truncated_replay_is_rejected_at_any_length(text: str) -> None:
    """Missing per-second digests are noticed only when it is played."""
    end = text.index("second: 1 ")
    for length in range(0, end, 7):
        bad(text[:length])
    assert quote("errors.is-not-at-all", expected=quote("records.whole-without", key="digest")) in bad(
        text[: text.index("digest: ", text.index("history_digest") + 9)]
    )


def test_oversized_replay_is_rejected_before_parsing() -> None:
    assert quote("records.within-bytes", bytes_max=BYTES_MAX) in bad(
        f"capgame replay 1\nrules: {RULES_VERSION}\n" + "x" * 10_000_000
    )


def test_number_of_reported_problems_is_limited(text: str) -> None:
    assert (
        bad(f"capgame replay 1\nrules: {RULES_VERSION}\n" + "x: y\n" * 700_000).count("\n")
        == replay_file.PROBLEMS_MAX - 1
    )


@pytest.mark.parametrize("character", ["\0", "\x1b", "\t", "\x85", "\u202e", "é", "\ud800", "\r"])
def test_non_ascii_or_control_character_is_reported_with_its_line(text: str, character: str) -> None:
    error_text = bad(text.replace("seed: KIWI", f"seed: KI{character}WI"))
    assert error_text == "mine:6: character: " + is_not(f"U+{ord(character):04X}", "records.ascii") + " — " + tr(
        "records.copy-advice"
    )


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        (
            "score: ",
            "scroe: ",
            "mine:12: key: " + is_not("scroe", "records.a-key") + " — " + quote("errors.did-you-mean", names="score"),
        ),
        ("seed: KIWI", "seed: FULL", "mine:6: seed: " + is_not("FULL", "values.seed-letter", strange="U")),
        ("seed: KIWI", "seed: KIWI\nseed: MANGO", "mine:7: key: " + is_not("seed", "cli.given-once")),
        (
            "move: 16s",
            "move: 16",
            "mine:7: " + quote("moves.time-of", thing="move") + ": " + is_not("16", "values.instant"),
        ),
        ("move: 16s", "move:", "mine:7: move: " + is_not("route eu n1", "moves.with-time")),
        (
            "route eu",
            "rout eu",
            "mine:7: move: " + is_not("rout", "moves.a-verb") + " — " + quote("errors.did-you-mean", names="route"),
        ),
        ("move: 16s", "knob: reads\nmove: 16s", "mine:7: knob: " + is_not("reads", "records.a-knob")),
        ("move: 16s", "until: -3s\nmove: 16s", "mine:7: until: " + quote("errors.is-not", value="'-3s'")),
        ("score: ", "score: 1e", quote("errors.is-not", expected=quote("records.a-number"))),
        ("score: ", "score: -", quote("errors.is-not", expected=quote("records.a-number"))),
        ("outcome: won", "outcome: glory", "mine:10: outcome: " + is_not("glory", "records.an-ending")),
        (
            "level: first-cut",
            "level: ../../secret.yaml",
            "mine:3: level: " + is_not("../../secret.yaml", "records.a-level-id"),
        ),
        ("level: first-cut", "level: -", "mine:3: level: " + is_not("-", "records.a-level-id")),
        ("second: 2 ", "second: 3 ", quote("errors.is-not", expected=quote("records.a-second", count=2))),
        ("second: 2 ", "second: 2 x", quote("errors.is-not", expected=quote("records.a-second", count=2))),
        (f"rules: {RULES_VERSION}", "rules: one", "mine:2: rules: " + is_not("one", "records.a-rules-version")),
        (
            "score: ",
            "a line without\nscore: ",
            "mine:12: line: " + quote("errors.is-not", value="'a line without'", expected="`key: value`"),
        ),
    ],
)
def test_bad_line_is_reported_with_its_number(text: str, old: str, new: str, says: str) -> None:
    assert says in bad(text.replace(old, new, 1))


def test_crlf_line_endings_are_accepted(text: str) -> None:
    played = own()
    for sent in (text, format_replay(ScoredRun.of(played))):
        assert verify(parse_replay(sent.replace("\n", "\r\n"), "mine"))


def test_all_problems_are_reported_at_once(text: str) -> None:
    error_text = bad(text.replace("outcome: won", "outcome: glory").replace("seed: KIWI", "sead: KIWI"))
    assert [line.split(": ")[:2] for line in error_text.split("\n")] == [["mine:6", "key"], ["mine:10", "outcome"]]


@pytest.mark.parametrize(
    ("change", "thing"),
    [
        ({"offer": "paxos"}, "strategy: 'paxos'"),
        ({"level": "no-such-level"}, quote("records.level-missing", level="no-such-level")),
        ({"knobs": {"reads": "local"}}, "knob: 'reads'"),
        ({"moves": ("16s route mars n1",)}, "move: 'mars'"),
        ({"moves": ("999s route eu n1",)}, quote("console.within-shift")),
    ],
)
def test_unknown_level_offer_or_knob_is_bad_input(text: str, change: dict[str, object], thing: str) -> None:
    replayed: Replay = replace(parse_replay(text, "mine"), **change)
    with pytest.raises(BadInput, match=verbatim(thing).pattern):
        verify(replayed)


def test_corrupted_text_raises_only_user_errors(text: str) -> None:
    for at in range(0, text.index("second: 3 "), 11):
        for other in (text[:at] + text[at + 1 :], text[:at] + text[at] + text[at:], text[:at] + "\n" + text[at:]):
            with suppress(BadInput, Undecided):
                parse_replay(other, "mine")

"""Links to the static site: parsing, formatting, and their use in commands."""

from __future__ import annotations

import pytest

from capgame.cli.commands import play
from capgame.errors import BadInput
from capgame.game.runs import ScoredRun
from capgame.records.links import ShareLink, find_link_fragment, parse_link_fragment
from capgame.records.share_code import encode_run
from capgame.records.share_text import format_share_text
from capgame.records.submissions.extraction import extract_recordings
from capgame.tui.terminal.capabilities import configured_site_url
from tests.support.command import capgame
from tests.support.players import FIRST_CUT, idle_result
from tests.support.quotes import quote, refusal

SITE = "https://example.org/capgame/"


@pytest.mark.parametrize(
    ("fragment", "link"),
    [
        ("#level=two-rooms&seed=KIWI", ShareLink(level="two-rooms", seed="KIWI")),
        ("#level=the-long-night&strategy=cart%3Dcrdt", ShareLink(level="the-long-night", strategy="cart=crdt")),
        ("#puzzle=sold-twice", ShareLink(puzzle="sold-twice")),
        ("#cap1:0RNG", ShareLink(code="cap1:0RNG")),
        ("", ShareLink()),
    ],
)
def test_released_link_formats_round_trip(fragment: str, link: ShareLink) -> None:
    """These links have been published, so they must keep working."""
    assert (parse_link_fragment(fragment), link.at(SITE)) == (link, SITE + fragment)


def test_link_survives_percent_encoding_and_trailing_text() -> None:
    assert parse_link_fragment("#cap1%3A0RNG") == ShareLink(code="cap1:0RNG")
    assert (
        parse_link_fragment("#level=two-rooms&utm_source=x")
        == parse_link_fragment("#level=two-rooms).")
        == ShareLink(level="two-rooms")
    )
    assert find_link_fragment(f"try (<{SITE}#level=two-rooms&seed=KIWI>)") == "level=two-rooms&seed=KIWI"
    assert find_link_fragment(f"try {SITE}#level=two-rooms.") == "level=two-rooms"


@pytest.mark.parametrize(
    ("fragment", "expected"),
    [
        ("#level=../secret.yaml", quote("errors.is-not", expected=quote("site.link-id")).pattern),
        ("#level=-", quote("errors.is-not", expected=quote("site.link-id")).pattern),
        ("#level=two-rooms&seed=%1b[2J", quote("errors.is-not", expected=quote("values.seed-letter")).pattern),
        ("#levle=two-rooms", quote("errors.did-you-mean", names="level").pattern),
        ("#seed=KIWI", quote("site.link-one").pattern),
        ("#level=a&puzzle=b", quote("site.link-one").pattern),
        ("#" + "x" * 1_000_000, quote("errors.is-not", expected=quote("site.link-part")).pattern),
    ],
    ids=lambda text: text[:30],
)
def test_invalid_link_is_rejected_with_a_printable_error(fragment: str, expected: str) -> None:
    with pytest.raises(BadInput, match=expected) as refused:
        parse_link_fragment(fragment)
    assert str(refused.value).isprintable()
    assert len(str(refused.value)) < 300


@pytest.mark.slow
def test_share_text_with_a_link_has_its_claims_verified() -> None:
    text = format_share_text(ScoredRun(FIRST_CUT, idle_result()), "https://example.org/source", SITE)
    assert text.splitlines()[-1].startswith(f"capgame replay {SITE}#cap1:")
    assert capgame("replay", text).returncode == capgame("replay", "-", given=text.splitlines()[-1]).returncode == 0
    assert capgame("replay", text.replace("lost", "won")).returncode == 1


def test_url_is_not_taken_for_the_sender_name() -> None:
    link = ShareLink(encode_run(ScoredRun(FIRST_CUT, idle_result()))).at(SITE)
    assert [one.sender for one in extract_recordings(f"{link}\n\nBob {link}\nAda: {link}", "chat")] == [
        "",
        "Bob",
        "Ada",
    ]


def test_play_takes_a_link(monkeypatch: pytest.MonkeyPatch) -> None:
    opened = []
    monkeypatch.setattr(play, "open_game", lambda _, **how: opened.append(how) or 0)
    for fragment in ("level=two-rooms&seed=KIWI", "cap1:0RNG"):
        assert capgame("play", f"{SITE}#{fragment}").returncode == 0
    assert opened == [{"level": "two-rooms", "offer": "", "seed": "KIWI"}, {"link": "cap1:0RNG"}]


def test_configured_site_url_is_normalized_and_validated() -> None:
    assert (configured_site_url({}), configured_site_url({"CAPGAME_SITE": f"{SITE}#level=x"})) == ("", SITE)
    for address in ("example.org", f"{SITE};ls"):
        with refusal("site.address"):
            configured_site_url({"CAPGAME_SITE": address})

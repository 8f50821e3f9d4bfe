"""Durations, rates and shares: units are required, and results are integers."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.errors import BadInput
from capgame.i18n import tr
from capgame.values import units
from tests.support.quotes import QuotableText, quote, refusal

LENGTHS_US = st.integers(0, 1_000 * units.HOUR_US)


@pytest.mark.parametrize(
    ("text", "us"),
    [
        ("250ms", 250_000),
        ("6s", 6_000_000),
        ("1m30s", 90_000_000),
        ("1.204s", 1_204_000),
        ("1h2m3.5s", 3_723_500_000),
        ("0s", 0),
        ("5us", 5),
        (" 2ms ", 2_000),
    ],
)
def test_duration_parses_to_microseconds(text: str, us: int) -> None:
    assert units.parse_duration(text) == us
    assert units.parse_instant(text) == us


@pytest.mark.parametrize(
    ("text", "advice"),
    [
        ("1:30", quote("moves.write-usage", usage="1m30s")),
        ("0:24.6", quote("moves.write-usage", usage="24.6s")),
        ("1:00:05", quote("moves.write-usage", usage="1h5s")),
        ("90", quote("moves.write-usage", usage="90s or 90ms")),
        ("2 min", quote("moves.write-usage", usage="2m")),
        ("400 msecs", quote("moves.write-usage", usage="400ms")),
        ("6S", quote("moves.write-usage", usage="6s")),
        ("soon", tr("values.more-duration-examples")),
        ("", tr("values.more-duration-examples")),
        ("30s1m", tr("values.more-duration-examples")),
        ("1.5m30s", tr("values.more-duration-examples")),
        ("9" * 5_000 + "s", tr("values.more-duration-examples")),
        ("٣s", tr("values.more-duration-examples")),
    ],
)
def test_malformed_duration_is_rejected_with_the_right_spelling(text: str, advice: str) -> None:
    with pytest.raises(BadInput) as refused:
        units.parse_duration(text, "deadline")
    (problem,) = refused.value.problems
    assert problem.thing == "deadline"
    assert problem.value == text
    assert QuotableText(problem.advice).startswith(advice)


def test_less_than_a_microsecond_is_refused_not_rounded() -> None:
    with refusal("values.microseconds"):
        units.parse_duration("0.0000001s")


def test_negative_value_is_accepted_only_if_signed() -> None:
    assert units.parse_duration("-45s", signed=True) == -45_000_000
    assert units.parse_share("-5%", signed=True) == -50_000
    for parse in (units.parse_duration, units.parse_instant, units.parse_share):
        with pytest.raises(BadInput):
            parse("-45s")


@pytest.mark.parametrize(("text", "milli"), [("20/s", 20_000), ("0.5/s", 500), ("0/s", 0), ("0.001/s", 1)])
def test_a_rate_is_operations_per_thousand_seconds(text: str, milli: int) -> None:
    assert units.parse_rate(text) == milli


@pytest.mark.parametrize(("text", "example"), [("20", "20/s"), ("0.5", "0.5/s"), ("20/m", "20/s"), ("-1/s", "20/s")])
def test_a_rate_without_its_unit_is_refused(text: str, example: str) -> None:
    with pytest.raises(BadInput, match=f" — .* {example}$"):
        units.parse_rate(text)


@pytest.mark.parametrize(("text", "ppm"), [("70%", 700_000), ("99.5%", 995_000), ("0%", 0), ("100%", 1_000_000)])
def test_a_share_is_parts_per_million(text: str, ppm: int) -> None:
    assert units.parse_share(text) == ppm


@pytest.mark.parametrize(
    ("text", "advice"),
    [
        ("70", quote("moves.write-usage", usage="70%").pattern),
        ("0.7", quote("moves.write-usage", usage="70%").pattern),
        ("101%", quote("values.share-advice").pattern),
    ],
)
def test_share_without_percent_sign_or_over_100_is_rejected(text: str, advice: str) -> None:
    with pytest.raises(BadInput, match=advice):
        units.parse_share(text)


@pytest.mark.parametrize(
    ("us", "text"),
    [(400_000, "400ms"), (90_000_000, "1m30s"), (1_204_000, "1.204s"), (1_500, "1.5ms"), (0, "0s"), (7, "7us")],
)
def test_durations_are_formatted_compactly(us: int, text: str) -> None:
    assert units.format_duration(us) == text


@given(st.one_of(LENGTHS_US, LENGTHS_US.map(lambda us: -us)))
def test_formatted_duration_round_trips(us: int) -> None:
    assert units.parse_duration(units.format_duration(us), signed=True) == us


@given(st.integers(0, 10**11))
def test_formatted_rate_round_trips(milli: int) -> None:
    assert units.parse_rate(units.format_rate(milli)) == milli


@given(st.integers(-1_000_000, 1_000_000))
def test_formatted_share_round_trips(ppm: int) -> None:
    assert units.parse_share(units.format_share(ppm), signed=True) == ppm


@given(st.text(max_size=20))
def test_any_text_parses_to_an_integer_or_raises_bad_input(text: str) -> None:
    for parse in (units.parse_duration, units.parse_instant, units.parse_rate, units.parse_share):
        try:
            parsed = parse(text)
        except BadInput:
            continue
        assert isinstance(parsed, int)


def test_formatted_times_round_down() -> None:
    assert units.format_clock(24_699_999) == "0:24.6"
    assert units.format_seconds(14_299_999) == "14.2 s"
    assert units.format_clock(90_000_000, tenths=False) == "1:30"
    assert units.format_clock(0) == "0:00.0"

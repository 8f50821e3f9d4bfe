"""Every number on the debrief screen agrees with the JSON of the same replay.

Expected values are computed from the output of `capgame replay F --json`, not from the view or the renderer.
"""

from __future__ import annotations

import json
import re
from dataclasses import dataclass, field
from typing import Any

import pytest
from textual.renderables.digits import DIGITS, DIGITS3X3_BOLD

from capgame.analyses.account.investigation import account_of
from capgame.analyses.account.items import Account
from capgame.analyses.correctness import ANY_KIND
from capgame.game.headless import run_level
from capgame.game.results.schema import RunResult
from capgame.game.results.serialization import as_json
from capgame.game.runs import ScoredRun
from capgame.i18n import tr, tr_term
from capgame.levels.catalogue import find_level
from capgame.levels.level import Level
from capgame.views.debrief.view import debrief_view
from capgame.views.wording.anomalies import anomaly_name
from tests.support.debriefs import debrief_text, words
from tests.support.quotes import QuotableText, Quote, quote
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture
from tests.support.sampling import few_levels, soak_except

pytestmark = [pytest.mark.usefixtures("replayed_once"), pytest.mark.slow]


@dataclass(frozen=True)
class Case:
    """One run: its debrief screen and its replay's JSON."""

    level: Level
    result: RunResult
    document: dict[str, Any]
    account: Account
    screens: dict[tuple[int, int], str] = field(default_factory=dict)

    def screen(self, width: int, height: int) -> str:
        if (width, height) not in self.screens:
            view = debrief_view(ScoredRun(self.level, self.result), account=self.account)
            self.screens[width, height] = debrief_text(view, (width, height), "d")
        return self.screens[width, height]


def plays() -> list[tuple[str, str, tuple[str, ...]]]:
    """Return every offer of the first level without moves, and a few reference plays."""
    alone = [("first-cut", offer.name, ()) for offer in find_level("first-cut").offers]
    references = [(level.id, play) for level in few_levels() for play in level.plays if play.name == "reference"]
    return [*alone, *((name, play.strategy, play.moves) for name, play in references)]


QUICK_PLAYS = [play for play in plays() if play[0] != "odd-one-out"]  # its account takes many long reruns


@pytest.fixture(
    scope="module",
    params=soak_except(plays(), *QUICK_PLAYS),
    ids=lambda play: f"{play[0]}, {play[1]}, {len(play[2])} moves",
)
def case(request: pytest.FixtureRequest) -> Case:
    name, offer, moves = request.param
    level = find_level(name)
    run = run_level(level, strategy=offer, moves=moves)
    return Case(level, run.result, json.loads(json.dumps(as_json(run.result))), account_of(run))


def number(text: str) -> int:
    return int(text.replace(",", "").replace("−", "-"))


def amount(value: float) -> str:
    """Format like a budget: 116.7, or 18."""
    return f"{value:,.1f}".removesuffix(".0")


def found(pattern: str, text: str) -> re.Match[str]:
    match = re.search(pattern, text, re.MULTILINE)
    assert match, f"{pattern} is not on\n{text}"
    return match


def figures(id_: str, *names: str) -> str:
    """Return the message's pattern, with a group for each named number."""
    return quote(id_, **dict.fromkeys(names, Quote(r"([\d.,]+)", "N"))).pattern


# ── the ending


@pytest.mark.parametrize("size", [(120, 40), (80, 24)])
def test_title_shows_the_run_its_stars_and_its_score(case: Case, size: tuple[int, int]) -> None:
    document = case.document
    title = case.screen(*size).splitlines()[0]
    night = tr("screens.night", night=document["seed"])
    assert title.lstrip().startswith(document["level"]["title"])
    assert f"{document['offer']} · {night}" in title
    assert title.endswith(f"{'★' * document['stars']}{'☆' * (3 - document['stars'])} {document['score']}")


def test_the_large_digits_are_the_score(case: Case) -> None:
    lines = case.screen(120, 90).splitlines()
    rows = lines[next(index for index, line in enumerate(lines) if tr("common.of-uptime") in line) :][:3]
    digits = [DIGITS3X3_BOLD[3 * DIGITS.index(digit) :] for digit in str(case.document["score"])]
    for row, line in enumerate(rows):
        assert line.lstrip().startswith("".join(digit[row].ljust(3) for digit in digits).strip())


@pytest.mark.parametrize("size", [(120, 40), (80, 24)])
def test_each_budget_shows_its_points_and_what_is_used(case: Case, size: tuple[int, int]) -> None:
    text, uptime = case.screen(size[0], 60), case.document["uptime"]  # they follow the summary and the lesson
    reading = r" ([\d,.]+)/([\d,.]+), scores (\d+)"
    shown = found(f"{reading}.*{reading}", text)
    assert shown.groups()[:3] == (amount(uptime["spent"]), amount(int(uptime["budget"])), str(uptime["points"]))
    assert_harm(case, shown[4], shown[5])
    assert int(shown[6]) == case.document["truth"]["points"]


def assert_harm(case: Case, *shown: str) -> None:
    """Harm is shown in penalty points, or as a count of wrong answers that have one price."""
    truth, anomalies = case.document["truth"], case.document["anomalies"]
    used, allowed = (float(text.replace(",", "")) for text in shown)
    assert used in (truth["spent"], len(anomalies))
    assert not used or allowed == truth["budget"] // (truth["spent"] / used)


def test_summary_sentence_has_the_numbers_of_the_overspent_budget(case: Case) -> None:
    document = case.document
    text = words(case.screen(120, 40))
    uptime, truth = document["uptime"], document["truth"]
    missing, offered = uptime["offered"] - uptime["in_time"], uptime["offered"]
    served = quote("causes.missed", missing=missing, offered=offered, budget=int(uptime["budget"])) in text
    wrong = quote("causes.cost") in text
    lost = {"uptime": uptime["spent"] > uptime["budget"], "truth": truth["spent"] > truth["budget"]}
    assert (document["outcome"] == "lost") == any(lost.values()) or "broken" in document["contracts"].values()
    assert served == lost["uptime"]
    assert wrong == lost["truth"]


# ── who could have served it

MAJORITY, SIDE, ANY, NOBODY = (tr(f"causes.could-{who}") for who in ("majority", "one-side", "any-copy", "nobody"))
SERVED = tr("debrief.served")
COULD = {
    "served": SERVED,
    "yours": f"(?:{tr('debrief.majority-could')}|{MAJORITY})",
    "hindsight": f"(?:{tr('debrief.one-side-could')}|{SIDE})",
    "theorem": f"(?:{tr('debrief.any-copy-could')}|{ANY})",
    "nobody": f"(?:{tr('debrief.nobody-could')}|{NOBODY})",
}
REACH = {MAJORITY: "majority", SIDE: "one_history", ANY: "any_replica"}


def availability_lines(case: Case) -> list[str]:
    """Return the bar and its legend."""
    return case.screen(120, 90).partition(tr("report.served"))[2].splitlines()[1:3]


def test_availability_legend_equals_the_sums_of_the_causes(case: Case) -> None:
    uptime = case.document["uptime"]
    legend = availability_lines(case)[1]
    total = 0.0
    for ceiling, word in COULD.items():
        shown = re.search(rf"{word} (<?[\d.]+)", legend)
        share = 0.0 if shown is None or shown[1].startswith("<") else float(shown[1])
        causes = [cause["count"] for cause in case.document["refusals"] if cause["ceiling"] == ceiling]
        count = uptime["in_time"] if word == SERVED else sum(causes)
        assert abs(count / uptime["offered"] * 100 - share) < 0.1001, word
        assert bool(shown) == bool(count or word == SERVED)
        total += share
    assert total == pytest.approx(100, abs=0.01)


def test_availability_bar_is_to_scale(case: Case) -> None:
    uptime = case.document["uptime"]
    bar = availability_lines(case)[0]
    assert abs(bar.count("█") - 116 * uptime["in_time"] / uptime["offered"]) <= len(COULD)


def test_availability_bounds_match_the_json(case: Case) -> None:
    """Only bounds above what was served are shown."""
    head = next(line for line in case.screen(120, 90).splitlines() if quote("report.served") in QuotableText(line))
    served = case.document["uptime"]["in_time"] / case.document["uptime"]["offered"]
    for word, key in REACH.items():
        shown, reached = re.search(rf"{word} ([\d.]+)%", head), case.document["uptime"]["ceilings"][key]
        assert bool(shown) == (reached is not None and reached > served)
        assert shown is None or 0 <= round(reached * 100, 4) - float(shown[1]) < 0.1


# ── the causes


def listed_items(case: Case) -> list[tuple[str, ...]]:
    """Return each item's count, its name, what it counts as (or ""), and its first and last time (or "")."""
    listed = case.screen(120, 90).partition(tr("report.cost"))[2].partition(tr("screens.the-shift"))[0]
    heading = r"^[▸ ]+[A-Z·] +([\d,]+) ([^:,]+)(?:, counted as ([\d,.]+))?: "
    return re.findall(heading + r"(?s:.*?), (\d+:\d\d)(?:–(\d+:\d\d))?\.", listed, re.MULTILINE)


def is_failure(count: str, name: str) -> bool:
    return f"{count} {name}" == tr("account.failed", count=number(count))


def test_listed_failures_add_up_to_the_json_and_span_its_times(case: Case) -> None:
    uptime = case.document["uptime"]
    counts, costs, times = [], [], []
    for count, name, cost, first, last in listed_items(case):
        if is_failure(count, name):
            counts.append(number(count))
            costs.append(float((cost or count).replace(",", "")))
            times += [first, last or first]
    assert sum(counts) == uptime["offered"] - uptime["in_time"]
    assert sum(costs) == pytest.approx(uptime["spent"])
    seconds = [cause[end] // 1_000_000 for cause in case.document["refusals"] for end in ("first_us", "last_us")]
    expected = [f"{second // 60}:{second % 60:02}" for second in seconds]
    assert min(times, default=None) == min(expected, default=None)
    assert max(times, default=None) == max(expected, default=None)


def test_listed_wrong_answers_add_up_to_the_json(case: Case) -> None:
    listed = [(number(count), name) for count, name, *_ in listed_items(case) if not is_failure(count, name)]
    assert sum(count for count, _ in listed) == len(case.document["anomalies"])
    mixed = sum(count for count, name in listed if name == anomaly_name(ANY_KIND, count))
    for kind, total in case.document["counts"].items():
        named = sum(count for count, name in listed if name == anomaly_name(kind, count))
        assert total - mixed <= named <= total, kind


def test_request_counts_match_the_json(case: Case) -> None:
    text, uptime = case.screen(120, 90), case.document["uptime"]
    counted = found(
        " +".join(rf"{tr_term(fate)} ([\d,]+)" for fate in ("in time", "late", "refused", "unanswered")), text
    )
    counts = [number(count) for count in counted.groups()]
    assert counts == [uptime[key] for key in ("in_time", "late", "refused", "unanswered")]
    asked = found(f"{tr('report.counted')} ─+ {figures('report.asked', 'offered')}", text)
    assert sum(counts) == uptime["offered"] == number(asked[1])
    promised = quote("screens.promised", share=Quote(r"([\d.]+)%", "N%")).pattern
    shown = found(rf"{tr('common.uptime').lower()} +([\d.]+)% +{promised}", text)
    assert 0 <= round(uptime["value"] * 100, 4) - float(shown[1]) < 0.1
    assert float(shown[2]) == round(uptime["slo"] * 100, 4)
    assert_harm(case, *found(rf"{tr('common.truth').lower()} .*?([\d,.]+) of ([\d,.]+)", text).groups())

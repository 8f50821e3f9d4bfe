"""Every product counts: in the account, the text and the achievements, and on request in the API and the JSON."""

import json
from dataclasses import replace

import pytest

import capgame
from capgame.cli.app import run
from capgame.errors import BadInput
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.records.achievements import RunEvidence, new_achievements
from capgame.views.debrief.view import debrief_view

pytestmark = pytest.mark.slow

PICKS = "cart=raft,seats=crdt,wallet=crdt"


@pytest.fixture(scope="module")
def result():
    return capgame.run("opening-night", strategy=PICKS)


def test_the_text_has_every_product_and_the_broken_contract_first(capsys):
    run(["run", "opening-night", "--strategy", PICKS])
    text = capsys.readouterr().out
    headings = [line.partition(":")[0] for line in text.splitlines() if line[:2] in ("A ", "B ", "C ")]
    assert headings == ["A seats · 13 oversold seats", "B cart · 148 failed requests", "C wallet · 20 overdrafts"]
    assert text.index("For seats: This level forbids") < text.index("For cart: 148 failed requests")


def test_the_api_gives_the_weakest_product_unless_another_is_asked_for(result):
    assert [(item.product, item.count) for item in result.account()] == [("cart", 148)]
    assert [(item.product, item.kind, item.count) for item in result.account("seats")] == [("seats", "oversold", 13)]
    with pytest.raises(BadInput, match="seats"):
        result.account("seat")


def test_the_json_keeps_the_weakest_product_and_adds_all(capsys):
    run(["run", "opening-night", "--strategy", PICKS, "--json", "--account"])
    document = json.loads(capsys.readouterr().out)
    by_product = document["account_by_product"]
    assert document["account"] == by_product["cart"]
    for product in document["products"]:
        spent = product["uptime"]["spent"] + product["truth"]["spent"]
        assert sum(item["cost"] for item in by_product[product["name"]]) == pytest.approx(spent)


def test_another_products_wrong_answers_deny_the_achievement_for_giving_none(result):
    assert not result.anomalies  # those of the weakest product
    refusing = [replace(product, uptime=replace(product.uptime, in_time=0)) for product in result.products]
    never_wrong = [replace(product, anomalies=()) for product in refusing]

    def earned(products):
        evidence = RunEvidence(ScoredRun(find_level("opening-night"), replace(result, products=tuple(products))))
        return [achievement.id for achievement in new_achievements(evidence)]

    assert "no-comment" in earned(never_wrong)
    assert "no-comment" not in earned(refusing)


def test_the_narrowest_budget_is_that_of_any_product(result):
    [wallet] = [product for product in result.products if product.name == "wallet"]
    overdrawn = replace(wallet, truth=replace(wallet.truth, budget=4, spent=400))
    evidence = RunEvidence(
        ScoredRun(find_level("opening-night"), replace(result, products=(*result.products, overdrawn)))
    )
    assert evidence.left == -99


@pytest.mark.soak
def test_the_text_says_how_much_its_omitted_items_hold(capsys):
    moves = ["9s promote n3"]
    omitted = capgame.run("keep-the-receipt", strategy="async", moves=moves).account()[3:]
    assert [(item.kind, item.count) for item in omitted] == [("stale-read", 1), (None, 6)]
    run(["run", "keep-the-receipt", "--strategy", "async", "--move", *moves])
    assert tr("account.omitted", count=2, harms="6 failed requests and 1 stale read") in capsys.readouterr().out


def test_the_results_timeline_has_the_harm_of_every_product(result):
    rows = debrief_view(ScoredRun(find_level("opening-night"), result)).timeline.rows
    assert sum(row.totals.refused + row.totals.late for row in rows) == 148
    assert sum(row.totals.wrong for row in rows) == 13 + 20


@pytest.mark.soak
def test_diff_says_how_much_its_omitted_items_hold(tmp_path, capsys):
    for name, moves in (("a", ["9s promote n3"]), ("b", [])):
        capgame.run("keep-the-receipt", strategy="async", moves=moves).save_replay(tmp_path / name)
    run(["diff", str(tmp_path / "a"), str(tmp_path / "b")])
    assert tr("account.omitted", count=2, harms="6 failed requests and 1 stale read") in capsys.readouterr().out

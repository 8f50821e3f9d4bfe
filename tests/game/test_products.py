"""Several products on one cluster share its faults, but each has its own strategy, clients and checker."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache
from pathlib import Path
from typing import Any

import pytest

from capgame.analyses.account.items import Account
from capgame.cli.app import run as run_command
from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.game.expectations import ExpectationChecker
from capgame.game.headless import HeadlessRun, run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.loader import load_file, load_text
from capgame.records.replay_file import format_replay
from capgame.records.share_code import encode_run
from capgame.records.submissions.extraction import read_first_recording
from capgame.records.verification import verify
from capgame.render.report.summary import DebriefSummary
from capgame.render.report.text import debrief_text
from tests.support.quotes import QuotableText, quote
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

LEVEL = load_file(Path(__file__).parent.parent / "levels" / "two-products.yaml")


pytestmark = pytest.mark.usefixtures("replayed_once")


def played(**choices: Any) -> HeadlessRun:
    """Run the level; the run without choices is cached."""
    return run_level(LEVEL, **choices) if choices else left_alone()


@cache
def left_alone() -> HeadlessRun:
    return run_level(LEVEL)


@pytest.mark.slow
def test_offers_are_all_combinations_of_the_product_offers() -> None:
    assert [offer.name for offer in LEVEL.offers] == [
        "prices=pb-async,bank=raft", "prices=pb-async,bank=majority",
        "prices=raft,bank=raft", "prices=raft,bank=majority",
    ]  # fmt: skip


@pytest.mark.slow
def test_level_result_is_that_of_its_worst_product() -> None:
    result = played().result
    prices, bank = result.products
    assert (prices.name, prices.strategy, bank.name, bank.strategy) == (
        "prices", "primary-backup", "bank", "raft",
    )  # fmt: skip
    assert prices.score < bank.score
    for key in ("score", "outcome", "stars", "uptime", "counts", "anomalies", "timeline"):
        assert getattr(result, key) == getattr(prices, key)


@pytest.mark.slow
def test_traffic_is_split_by_product_share() -> None:
    prices, bank = (each.uptime.offered for each in played().result.products)
    assert prices / (prices + bank) == pytest.approx(0.6, abs=0.05)


def test_unnamed_products_default_to_their_first_offer() -> None:
    assert configure_run(LEVEL, offer="bank=majority").offer.name == "prices=pb-async,bank=majority"


@pytest.mark.slow
def test_a_knob_belongs_to_its_product() -> None:
    run = played(moves=["14s tune prices.reads primary"])
    one, other = (service.cluster.knobs["reads"] for service in run.session.services)
    assert (one, other) == ("primary", "index")


@pytest.mark.slow
def test_faults_and_fences_affect_all_products_of_a_machine() -> None:
    run = played(moves=["5s fence n2"], until_us=15_000_000)
    for service in run.session.services:
        assert service.cluster.machines["n2"].fenced
        assert service.cluster.network.links["n3", "n1"].down
        assert not service.cluster.network.links["n1", "n2"].down


LED = """
capgame: 1
id: led
title: Led
act: 1
cluster:
  regions: {us: {nodes: n1 n2 n3, clients: 5/s}}
  rtt: {inside: 2ms}
products:
  likes: {share: 20%, workload: {kind: counter, keys: 2, add: 100%}, strategies: {crdt: {}}, OWN}
  config: {share: 40%, workload: {kind: config, keys: 2, reads: 50%}, strategies: {raft: {leader: n2}}, OWN}
  prices: {share: 40%, workload: {kind: register, keys: 2, reads: 50%}, strategies: {IT: {primary: n3}}, OWN}
duration: 8s
seed: KIWI
faults: [{at: 5s, crash: WORD}]
""".replace("OWN", "deadline: 400ms, score: {uptime: 50%}").replace("IT", "primary-backup")


@pytest.mark.sampled
@pytest.mark.parametrize("turned", [False, True])
@pytest.mark.parametrize(("word", "node"), [("leader", "n2"), ("primary", "n3")])
def test_leader_or_primary_refers_to_the_first_product_that_has_one(word: str, node: str, turned: bool) -> None:
    """A CRDT has neither, and Raft's leader isn't a primary. Faults and expectations agree on this."""
    claims, lines = ExpectationChecker([f"4s {word} is {node}"]), LED.replace("WORD", word).splitlines()
    place = next(place for place, line in enumerate(lines) if "config:" in line)
    if turned:
        lines[place : place + 2] = reversed(lines[place : place + 2])
    run = run_level(load_text("\n".join(lines)), hooks=list(claims.hooks()), until_us=7_000_000)
    assert claims.failed(run.result) == []
    assert [name for name, machine in run.session.cluster.machines.items() if not machine.up] == [node]


def test_anomaly_is_explained_by_the_leader_of_its_own_product() -> None:
    """n1 is cut off from one product's leader, n2, but not from the other's, n3."""
    text = LED.replace("crdt: {}", "raft: {leader: n3}").replace("crash: WORD", "cut: n1 | n2")
    session = run_level(load_text(text), until_us=5_100_000).session
    for session.shown in range(3):
        explanations = [service.judge.explain("n1", session.now) for service in session.services]
        assert [quote("faults.cut-from-cause", leader="n2") in QuotableText(why) for why in explanations] == [
            False,
            True,
            False,
        ], explanations


@pytest.mark.slow
def test_kernels_give_equal_results_with_several_products() -> None:
    stepped, live = (played(kernel=kernel, moves=["13s route eu n1"]).result for kernel in ("stepped", "live"))
    assert stepped == live


@pytest.mark.slow
def test_offer_of_one_product_does_not_change_the_requests_of_another() -> None:
    one, other = (played(strategy=f"prices={name}") for name in ("pb-async", "raft"))
    banks = [run.session.services[1].judge.history.operations for run in (one, other)]
    assert [(op.at, op.f, op.key, op.value) for op in banks[0] if op.f != "balance"] == [
        (op.at, op.f, op.key, op.value) for op in banks[1] if op.f != "balance"
    ]


@pytest.mark.parametrize(
    ("choice", "complaint"),
    [
        ({"offer": "prices"}, quote("console.an-offer-each").pattern),
        ({"offer": "bank=pb-async"}, quote("console.offered-by", id="two-products").pattern),
        ({"knobs": {"reads": "lease"}}, quote("console.a-products-knob").pattern),
        ({"knobs": {"bank.reads": "lease"}}, quote("console.open-in-plan").pattern),
    ],
)
def test_invalid_product_choice_is_rejected(choice: dict[str, object], complaint: str) -> None:
    with pytest.raises(BadInput, match=complaint):
        configure_run(LEVEL, **choice)  # type: ignore[arg-type]


@pytest.mark.slow
def test_text_report_lists_every_product() -> None:
    page = QuotableText(debrief_text(ScoredRun(LEVEL, played().result), DebriefSummary(Account())))
    prices, bank = played().result.products
    assert (
        quote(
            "pages.worst-of",
            shown=f"prices {tr('records.ended-lost')} {prices.score} · "
            f"bank {tr(f'records.ended-{bank.outcome}')} {bank.score}",
        )
        in page
    )


@pytest.mark.slow
def test_each_product_has_its_own_knobs() -> None:
    result = played(knobs={"bank.pre-vote": "off"}).result
    prices, bank = result.products
    assert (bank.knobs["pre-vote"], result.knobs["bank.pre-vote"]) == ("off", "off")
    assert "pre-vote" not in prices.knobs


@pytest.mark.slow
@pytest.mark.parametrize(("spell", "until_us"), [(format_replay, None), (encode_run, 20_500_001)])
def test_replay_and_share_code_with_several_products_verify(spell: Callable[..., str], until_us: int | None) -> None:
    run = played(
        strategy="prices=raft,bank=majority",
        moves=["13s route eu n1", "14s tune prices.reads lease"],
        until_us=until_us,
    )
    again = verify(read_first_recording(spell(ScoredRun(LEVEL, run.result)), "mine"))
    assert again.result == run.result


@pytest.mark.slow
def test_a_replay_of_locks_verifies() -> None:
    locks = load_file(Path(__file__).parent.parent / "levels" / "sleepy-worker.yaml")
    run = run_level(locks, strategy="fenced", moves=["4s tune ttl 9s"], until_us=9_000_000)
    for text in (format_replay(ScoredRun(locks, run.result)), encode_run(ScoredRun(locks, run.result))):
        assert verify(read_first_recording(text, "mine")).result == run.result


def test_level_hash_covers_all_products() -> None:
    assert load_text(LEVEL.source.replace("share: 60%", "share: 50%").replace("share: 40%", "share: 50%")).hash != (
        LEVEL.hash
    )
    assert load_text(LEVEL.source.replace("uptime: 90%", "uptime: 91%")).hash != LEVEL.hash
    assert load_text(LEVEL.source.replace("title: Two products", "title: Zwei")).hash == LEVEL.hash


@pytest.mark.slow
def test_each_product_has_a_history_that_reads_back(tmp_path: Path) -> None:
    assert run_command(["run", str(LEVEL.path), "--history", str(tmp_path / "run.edn")]) == 0
    assert sorted(each.name for each in tmp_path.iterdir()) == ["run.bank.edn", "run.prices.edn"]
    assert run_command(["check", str(tmp_path / "run.bank.edn")]) == 0
    assert run_command(["check", str(tmp_path / "run.prices.edn")]) == 1

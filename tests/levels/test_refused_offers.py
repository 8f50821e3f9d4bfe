"""An offer whose strategy can't serve the workload is rejected at its position."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.levels.loader import load_text
from capgame.levels.validation.cross_checks import sequential_model_of
from capgame.strategies import STRATEGIES
from tests.support.quotes import QuotableText, is_not, quote, refusal

HARBOUR = (Path(__file__).parent / "harbour.yaml").read_text(encoding="utf-8")
PRODUCTS = (Path(__file__).parent / "two-products.yaml").read_text(encoding="utf-8")


def complaint_of(text: str) -> str:
    with pytest.raises(BadInput) as bad:
        load_text(text, "harbour.yaml")
    return QuotableText(bad.value)


def test_escrow_is_rejected_for_a_register_workload() -> None:
    shared = HARBOUR.replace("plain: {is: raft, unlock: first-win}", "plain: {is: escrow}")
    assert complaint_of(shared).splitlines()[0] == (
        "harbour.yaml:13:3: strategies.plain: "
        + is_not("escrow", "loader.for-workload", kind="register", reason=quote("strategies.escrow-no-stock"))
        + " — "
        + quote("spelling.remove-or", choices=quote("errors.choices", names="majority…chain"))
    )


def test_escrow_share_for_an_unknown_holder_is_rejected() -> None:
    """Both in the level and in a plan, since the share would be lost from the start."""
    asked = "kind: register, keys: fresh, reads: 70%, retry: 1"
    box = HARBOUR.replace(asked, "kind: tickets, seats: 60, reserve: 90%, list: 10%")
    box = box.replace("  plain:", "  escrow: {shares: eu:50 n1:50}\n  plain:")
    box = box.replace("[election-timeout]", "[election-timeout, shares]")
    assert complaint_of(box.replace("eu:50", "uk:50")) == (
        "harbour.yaml:13:20: strategies.escrow.shares: "
        + is_not("uk", "strategies.a-place-with-data")
        + " — "
        + quote("errors.choices", names="us, eu, n1, n2, n3", count=5)
    )
    with refusal("shares: " + is_not("n9", "strategies.a-place-with-data")):
        configure_run(load_text(box), offer="escrow", knobs={"shares": "us:50 n9:50"})


def test_directory_lease_is_rejected_without_a_directory() -> None:
    """Its primary would never serve. A plan can't choose it either."""
    leased = HARBOUR.replace("  plain:", "  pb: {is: primary-backup, lease: directory}\n  plain:")
    assert complaint_of(leased) == (
        "harbour.yaml:13:35: strategies.pb.lease: "
        + is_not("directory", "loader.no-directory")
        + " — "
        + quote("loader.directory-advice")
    )
    planned = leased.replace("lease: directory", "lease: off").replace(
        "[election-timeout]", "[election-timeout, lease]"
    )
    assert "plan.knobs[1]: " + is_not("lease", "loader.directory-choice") in complaint_of(planned)


def test_every_offer_of_a_directory_must_provide_consensus() -> None:
    bank = (Path(__file__).parent / "leased-bank.yaml").read_text(encoding="utf-8")
    either = bank.replace("{raft: {leader: c1}}", "{raft: {leader: c1}, majority: {}}")
    assert load_text(bank)
    assert "strategies.pb.lease: " + is_not("directory", "loader.no-directory") in complaint_of(either)


def test_crdt_is_rejected_for_a_lock_workload() -> None:
    asked = "kind: register, keys: fresh, reads: 70%, retry: 1"
    lock = HARBOUR.replace(asked, "kind: lock, hold: 150ms, locks: 4")
    lock = lock.replace("plain: {is: raft, unlock: first-win}", "crdt: {}")
    assert "strategies.crdt: " + is_not(
        "crdt", "loader.for-workload", kind="lock", reason=quote("strategies.crdt-no-lock")
    ) in complaint_of(lock)


def test_offers_are_validated_per_product() -> None:
    shared = PRODUCTS.replace("raft: {leader: n1}", "escrow: {}", 1)
    assert shared != PRODUCTS
    assert is_not("escrow", "loader.for-workload", kind="register") in complaint_of(shared)


def test_unsupported_offer_is_not_reported_if_the_workload_is_invalid() -> None:
    wrong = HARBOUR.replace("kind: register", "kind: registr").replace("raft: {leader", "escrow: {is: escrow, leader")
    assert "workload:" not in complaint_of(wrong)


def test_valid_level_offers_only_strategies_that_support_its_workload() -> None:
    level = load_text(HARBOUR)
    thing = sequential_model_of(level.workload)
    assert all(STRATEGIES[offer.strategy].refuses(thing) == "" for offer in level.offers)


@pytest.mark.parametrize("habit", ["retry: 2", "identity: off", "roaming: 10%"])
def test_lock_workload_rejects_request_client_options(habit: str) -> None:
    asked = "kind: register, keys: fresh, reads: 70%, retry: 1"
    lock = HARBOUR.replace(asked, f"kind: lock, hold: 150ms, locks: 4, {habit}")
    assert "workload: " + quote(
        "errors.is-not", value=f"'{habit.split(':')[0]}'", expected=quote("loader.a-workload-key", id="lock")
    ) in complaint_of(lock)

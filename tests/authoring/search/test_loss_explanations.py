"""The search and `run` explain a loss that needs no fault, or that a weaker model would avoid."""

import re

import pytest

from capgame.analyses.account.investigation import account_of
from capgame.authoring.search.explorer import Explorer
from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from capgame.views.playback.weaker_model import describe_weaker_model
from tests.support.command import capgame
from tests.support.searches import CLUSTER, HOPELESS, TICKETS, search, unwrapped

pytestmark = pytest.mark.usefixtures("in_empty_folder")


def advice_for(text, **choices):
    run = run_level(load_text(text), **choices)
    return describe_weaker_model(run, account_of(run))


@pytest.mark.slow
@pytest.mark.parametrize("text", [TICKETS, HOPELESS], ids=["weak promise", "no win"])
@pytest.mark.usefixtures("few_promises")
def test_stale_listings_get_advice_on_the_model_and_not_on_more_runs(text):
    output = unwrapped(search(text, "--write").stdout)
    assert re.search("`model: invariant` counts stale listings.*`model: eventual`", output)
    assert "--runs" not in output


@pytest.mark.slow
def test_a_loss_without_any_fault_is_explained_before_the_first_run_of_the_budget(monkeypatch):
    def interrupt(*_):
        raise KeyboardInterrupt

    monkeypatch.setattr(Explorer, "explore", interrupt)
    assert re.search("even without a fault.*`model: eventual`", unwrapped(search(HOPELESS).stderr))


@pytest.mark.slow
def test_the_search_goes_on_and_finds_the_knob_that_mends_a_loss_without_any_fault():
    text = CLUSTER + "score: {uptime: 80%, correctness: 99%}\nworkload: {kind: register, keys: 1}\n"
    text += "strategies: {primary-backup: {replication: async, reads: nearest}}\nplan: {knobs: [reads]}\n"
    done = search(text.replace("3/s", "9/s"))
    assert "even without a fault" in done.stderr
    assert done.stdout.startswith("Winnable")


def test_run_names_the_model_that_allows_stale_listings():
    output = unwrapped(capgame("run", "-", given=TICKETS).stdout)
    assert re.search("`model: invariant` counts stale listings.*`model: eventual`", output)


def test_the_advice_on_the_model_gives_the_figure_of_a_run_under_that_model():
    text = TICKETS.replace("escrow", "crdt").replace("200", "40") + "faults: [{at: 9s, for: 5s, cut: us | eu}]\n"
    expected = run_level(load_text(text.replace("invariant", "eventual"))).result.truth.value
    assert expected < 1
    assert float(re.search(r"([\d.]+)%", advice_for(text))[1]) == pytest.approx(100 * expected, abs=0.01)


@pytest.mark.parametrize(
    ("old", "new"), [("invariant", "eventual"), ("80%", "80%, correctness: 50%"), ("escrow", "raft")]
)
def test_there_is_no_advice_on_the_model_unless_stale_reads_break_the_promise(old, new):
    assert advice_for(TICKETS.replace(old, new)) == ""


BANK = f"""{CLUSTER.replace("3/s", "6/s")}
faults: [{{at: 3s, for: 8s, cut: us | eu}}]
strategies: {{raft: {{leader: n1}}, r1: {{is: quorum, n: 3, r: 1, w: 1}}}}
workload: {{kind: bank, accounts: 2, opening: 100, sums: 10..20, withdraw: 30%, balance: 70%}}
score: {{uptime: 60%, contracts: [money-conserved]}}
lesson: {{choice: on}}
"""


@pytest.mark.soak
@pytest.mark.usefixtures("few_promises")
def test_the_search_advises_no_weaker_model_for_a_strategy_that_breaks_its_contract_anyway():
    assert "model: eventual" not in unwrapped(search(BANK).stdout)
    assert "model: eventual" in unwrapped(search(BANK.replace("[money-conserved]", "[]")).stdout)


@pytest.mark.slow
def test_a_run_that_breaks_its_contract_anyway_gets_no_advice_on_the_model():
    text = BANK.replace("opening: 100", "opening: 1000")
    assert advice_for(text, strategy="r1") == ""
    assert "model: eventual" in advice_for(text.replace("[money-conserved]", "[]"), strategy="r1")

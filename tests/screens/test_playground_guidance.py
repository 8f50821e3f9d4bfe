"""The playground's help, defaults and advice."""

from pathlib import Path

import pytest

from capgame.i18n import tr
from capgame.playground.cluster_form import NEW_PLAYGROUND, level_text_from_form, supported_workloads
from capgame.playground.state import PlaygroundState
from capgame.render.copies.merge import MergeAnimation
from capgame.strategies.registry import BUILTIN_STRATEGIES
from capgame.tui.playground.start import open_playground
from tests.support.experiments import Experiment
from tests.support.players import playing
from tests.support.playground_screen import act, labels, perform

MANUAL = Path(__file__).parents[2] / "docs" / "strategies.md"


def playground(tmp_path, **form):
    state = PlaygroundState(level_text_from_form({**NEW_PLAYGROUND, **form}))
    return playing(tmp_path, size=(80, 24), first_screen=lambda game: open_playground(game, state))


@pytest.mark.parametrize("strategy", BUILTIN_STRATEGIES)
def test_the_manual_has_the_same_simplifications_as_the_help(strategy):
    text = tr(f"help.simplified-{strategy}")
    assert f"| `{strategy}` | {text} |" in MANUAL.read_text(encoding="utf-8")


@pytest.mark.slow
@pytest.mark.parametrize("strategy", ["quorum", "escrow"])
async def test_the_help_opens_on_the_running_strategys_simplifications(tmp_path, strategy):
    async with playground(tmp_path, strategy=strategy, workload=supported_workloads(strategy)[0]) as player:
        await player.do("help")
        assert tr(f"help.simplified-{strategy}") in " ".join(player.text.split())


@pytest.mark.slow
async def test_the_request_form_always_opens_on_a_read(tmp_path):
    async with playground(tmp_path) as player:
        await perform(player, "request", "enter", "n3", "send it a request…", "enter")
        assert labels(player) == ["n1: read", "n3: read"]


@pytest.mark.soak
async def test_adding_an_item_again_explains_tags_and_the_advice_shows_an_add_that_wins(tmp_path):
    async with playground(tmp_path, strategy="crdt", workload="cart") as player:
        await act(player, *"1wc1k3R", "down", "a", "down", "down", "1", "enter")
        message = " ".join(" ".join(line[44:].strip("│ ") for line in player.text.splitlines()).split())
        assert tr("requests.tag-advice", number=1, twin=14) in message, player.text
        await act(player, "4", "enter", "h")
        assert [replica.value for replica in player.shift.live.session.service.requests.replicas("x")] == [(14,)] * 3
        assert [copy.parts[0].names for copy in player.shift.view.copies] == [("jam",)] * 3


def test_an_experiment_draws_its_present_state_as_copies_merge():
    experiment = Experiment(strategy="crdt", workload="cart").do("cut eu | us", "add n1", "add n3")
    merge = MergeAnimation()
    views = [experiment.view, *experiment.begin("heal").frames()]
    assert not any(merge.frame(view, index / 10) for index, view in enumerate(views))

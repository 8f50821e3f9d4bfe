"""The tutorial: when it opens, what it shows, and that its results come from the run."""

import pytest

from capgame.i18n import using_language
from capgame.levels.catalogue import load_all_levels
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.records.progress import Progress
from capgame.render.glyphs import RenderMode
from capgame.render.pages.tutorial import TutorialView, draw_tutorial
from capgame.render.state import RenderState
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.home.screen import HomeScreen
from capgame.tui.home.tutorial_screen import TutorialScreen
from capgame.tui.progress.first_launch import is_first_launch
from capgame.views.playback.tutorial.recording import LEVEL_TEXT
from capgame.views.playback.tutorial.steps import Tutorial
from tests.support.players import playing
from tests.support.quotes import quote

CHOICE = 5  # the index of the step with two actions


def choose(option, level=LEVEL_TEXT):
    tutorial = Tutorial(level)
    tutorial.index = CHOICE
    tutorial.advance(tutorial.step.actions[option])
    return tutorial.steps


def page(step, picture, size=(80, 24), ink=RenderMode.FULL):
    return draw_tutorial(size, TutorialView(step, picture, 1, 16), RenderState(mode=ink)).text()


def test_the_player_sees_both_choices_in_the_order_chosen():
    refusing, answering = choose(0), choose(1)
    assert "refused" in refusing[6].sentence
    assert "said $10 when the price was already $12" in refusing[7].sentence
    assert [step.sentence for step in answering[6:8]] == [refusing[7].sentence, refusing[6].sentence]
    assert "$12 in New York and $8 in London" in answering[8].sentence
    assert "$8, won" in answering[9].sentence


def test_the_terms_are_named_only_after_the_experiment():
    texts = [f"{step.heading} {step.sentence}".lower() for step in choose(0)]
    for term in ("consisten", "availab", "partition"):
        assert not any(term in text for text in texts[:10])
        assert any(term in text for text in texts[10:])


def test_the_last_step_puts_both_runs_on_the_meters():
    step = choose(0)[-1]
    assert [(run.heading[:2], run.failed, run.wrong) for run in step.meters] == [("CP", 2, 0), ("AP", 0, 1)]
    refusing, answering = (row.split() for row in page(step, step.animation.end).splitlines() if "┃" in row)
    assert [(row[0][0], row[2][0]) for row in (refusing, answering)] == [("█", "·"), ("·", "█")]


def test_another_run_gives_other_sentences():
    reads_locally = choose(0, LEVEL_TEXT.replace("primary: n1}", "primary: n1, reads: nearest}"))
    assert "said $10" in reads_locally[6].sentence
    assert reads_locally[-1].meters[0].heading == "London refuses"  # neither consistent nor available
    other_prices = choose(1, LEVEL_TEXT.replace("value: 12", "value: 35"))
    assert "already $35" in other_prices[6].sentence
    cut_later = choose(1, LEVEL_TEXT.replace("at: 4s, for: 9s", "at: 9s, for: 4s"))
    assert "sent a copy" in cut_later[4].sentence
    assert "answered $12" in cut_later[6].sentence


def test_a_copy_travels_along_the_link_and_stops_at_the_cut():
    steps = choose(0)

    def columns(step, label):
        animation = step.animation
        pictures = (animation.at(at) for at in range(animation.duration_us - 1_500_000, animation.duration_us, 300_000))
        return [page(step, picture).splitlines()[6].index(label) for picture in pictures]

    delivered, lost = columns(steps[1], "$10"), columns(steps[4], "$12")
    assert delivered == sorted(set(delivered))
    assert lost[0] < lost[-1] < 40 < delivered[-1]
    assert [box.number for box in steps[1].animation.frames[-1].replicas.values()] == [10, None]
    assert [box.number for box in steps[1].animation.end.replicas.values()] == [10, 10]


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("language", "ink"), [("en", RenderMode.FULL), ("en", RenderMode.ASCII), ("zh_CN", RenderMode.FULL)]
)
@pytest.mark.parametrize("size", [(80, 24), (120, 40)])
def test_every_step_fits(size, language, ink):
    with using_language(language):
        for step in (*choose(0), *choose(1)[6:8]):
            text = page(step, step.animation.end, size, ink)
            squeezed = "".join(text.split())
            exchanges = () if step.meters else step.animation.end.exchanges.values()
            wanted = [step.heading, step.sentence, *(action.label for action in step.actions)]
            wanted += [
                words for exchange in exchanges for words in (exchange.question, exchange.answer, exchange.verdict)
            ]
            assert [words for words in wanted if "".join(words.split()) not in squeezed] == []
            assert text.isascii() or ink is not RenderMode.ASCII


@pytest.mark.slow
async def test_the_first_launch_leads_through_the_tutorial_to_the_first_level(tmp_path):
    async with playing(tmp_path, size=(80, 24), tutorial=None) as player:
        await player.do("write")
        assert "sent a copy" not in player.text
        await player.frames(4, real_us=1_000_000)
        assert "sent a copy" in player.text
        await player.do("read")
        await player.press("c")  # the playground's key for a cut
        await player.do("write", "read")
        await player.press("enter", "enter", "enter")
        assert "6/13" in player.text  # enter does not choose
        await player.do("answer")
        await player.press("left")
        await player.do("refuse")
        await player.press("enter")
        assert "refused" in player.text
        await player.do("answer", "write")
        await player.press("h", "enter", "enter")  # its key for a heal
        await player.do("answer", "refuse", "answer")
        await player.press("enter", "enter")
        await player.until(lambda: isinstance(player.app.screen, BriefingScreen))
        assert player.app.campaign.level.id == next(
            level.id for level in load_all_levels() if level.campaign == MAIN_CAMPAIGN
        )
    assert not is_first_launch(Progress(tmp_path))


@pytest.mark.slow
@pytest.mark.parametrize(("keys", "option"), [("right", 0), ("tab down", 1), ("up", 1), ("right right left", 0)])
async def test_arrows_and_tab_mark_an_option_and_enter_takes_it(tmp_path, keys, option):
    async with playing(tmp_path, size=(80, 24), tutorial=None) as player:
        await player.do("write", "read", "cut", "write", "read")
        await player.press(*keys.split())
        tutorial = player.app.screen.tutorial
        assert f"[{tutorial.step.actions[option].label}]" in player.text
        await player.press("enter")
        assert tutorial.step.sentence == choose(option)[CHOICE + 1].sentence


@pytest.mark.sampled
@pytest.mark.parametrize("key", ["x", "w", "enter"])
async def test_the_notice_for_a_wrong_key_covers_nothing(tmp_path, key):
    async with playing(tmp_path, size=(80, 24), tutorial=None, notifications=True) as player:
        await player.do("write", "read", "cut", "write", "read")
        await player.frames(4, real_us=1_000_000)
        rows = player.text.splitlines()
        await player.press(key)
        await player.until(lambda: any(toast.region for toast in player.app.screen.query("Toast")))
        assert [rows[y].strip() for y in player.app.screen.query_one("Toast").region.line_range] == [""]


@pytest.mark.slow
async def test_tutorial_is_played_and_skipped_by_mouse_and_repeated_from_home(tmp_path):
    async with playing(tmp_path, tutorial=None) as player:
        await player.click("Write $10")
        await player.frames(4, real_us=1_000_000)
        await player.click("step back")
        assert "no price yet" in player.text
        await player.click("skip the tutorial")
        await player.until(lambda: isinstance(player.app.screen, HomeScreen))
        assert player.app.campaign.level.campaign == MAIN_CAMPAIGN
        assert not is_first_launch(Progress(tmp_path))
        await player.click(quote("home.more"))
        await player.click(quote("tutorial.name"))
        await player.until(lambda: isinstance(player.app.screen, TutorialScreen))


async def test_a_player_who_has_played_comes_home(tmp_path):
    async with playing(tmp_path, won=True, tutorial=None) as player:
        assert isinstance(player.app.screen, HomeScreen)


def test_only_preferences_leave_it_a_first_launch(tmp_path):
    progress = Progress(tmp_path)
    progress.choose(theme="cap-day", settings={"language": "zh_CN"})
    assert is_first_launch(progress)
    progress.choose(weeks={"KIWI": "played"})
    assert not is_first_launch(progress)


def test_each_meter_is_named_for_what_fills_it():
    step = choose(0)[-1]
    text = " ".join(page(step, step.animation.end).split())
    assert text.count("FAILED REQUESTS (uptime) WRONG ANSWERS (correctness)") == 2


@pytest.mark.parametrize(("index", "wrong", "right", "letter"), [(10, 1, 0, "C"), (11, 0, 1, "A")])
def test_a_failed_task_shows_what_broke_and_can_be_tried_again(index, wrong, right, letter):
    tutorial = Tutorial()
    tutorial.index = index
    assert tutorial.advance(tutorial.step.actions[wrong])
    assert tutorial.index == index
    assert f"breaks {letter}" in tutorial.step.sentence
    assert tutorial.step.animation.end.exchanges["n2"].verdict == f"this breaks {letter}"
    tutorial.advance(tutorial.step.actions[right])
    assert tutorial.step is tutorial.steps[index + 1]
    tutorial.back()
    assert tutorial.step is tutorial.steps[index]

"""A headline that the player did not ask for takes two lines, and leaves the map where it is."""

from types import SimpleNamespace

import pytest

from capgame.i18n import tr, tr_term, using_language
from capgame.levels.catalogue import find_level
from capgame.render.shift.headline import headline_text
from capgame.render.shift.screen import draw_shift, shift_layout
from capgame.render.state import RenderState
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.shift.headlines import _opening_headline, _paused_headline, loss_alert
from capgame.values.units import SECOND_US
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import Headline
from tests.render.shift_views import first_cut
from tests.support.every_verb import run_until
from tests.support.sampling import level_names, sample_cases

LANGUAGES = ("en", "zh_CN")
FIRST_LINE = "a" * 70 + "."  # fills the row beside "PAGE"


def fit(sentence, **state):
    return headline_text(first_cut(), RenderState(headline=Headline("PAGE", "trouble", sentence), **state), 80)


def without_spaces(text):
    return "".join(text.split())


def assert_fits(view, headline, size):
    state = RenderState(headline=headline, offers_more=True)
    layout, text = shift_layout(*size, view, state), headline_text(view, state, size[0])
    assert layout.map == shift_layout(*size, view, RenderState()).map
    assert layout.headline.bottom == layout.map.y
    assert len(text.lines) <= 2
    rows = without_spaces("".join(draw_shift(size, view, state).text().splitlines()[layout.headline.y :][:2]))
    assert all(without_spaces(line) in rows for line in text.lines)
    is_whole = without_spaces("".join(text.lines)) == without_spaces((headline or view.headline).sentence)
    assert is_whole != ("!" + tr("game.more") in rows)


def test_the_second_line_uses_the_full_width_and_one_more_cell_drops_the_sentence():
    second = "b" * 75 + " c."
    assert fit(f"{FIRST_LINE} {second}") == ([FIRST_LINE, second], False)
    assert fit(f"{FIRST_LINE} b{second}") == ([FIRST_LINE, ""], True)


def test_a_single_long_sentence_is_cut_after_a_word():
    assert fit("word " * 50).lines[1].endswith(" word …")


def test_short_paragraphs_run_together_before_any_is_dropped():
    assert fit("One.\n\nTwo.\nThree.") == (["One. Two. Three."], False)


def test_a_preview_keeps_the_sentences_that_fit_in_two_rows_unless_it_is_a_warning():
    second = "b" * 75 + " c."
    preview = Headline("MOVE", "you", f"{FIRST_LINE} {second} Three. Four.", is_preview=True)
    warning = preview._replace(makes_room=True)
    assert headline_text(first_cut(), RenderState(headline=preview), 80).lines == [FIRST_LINE, second]
    assert headline_text(first_cut(), RenderState(headline=warning), 80).lines == [FIRST_LINE, second, "Three. Four."]


def test_a_prompt_stays_whole():
    assert " ".join(fit("Sure. " * 50, headline_is_prompt=True).lines).count("Sure.") == 50


@pytest.mark.slow
@pytest.mark.parametrize("name", sample_cases(level_names(), 8))
def test_headlines_of_shipped_levels_take_two_lines_and_do_not_move_the_map(name):
    level = find_level(name)
    start = run_until(level, 0)
    paged = run_until(level, start.pages[0].at if start.pages else 10 * SECOND_US)
    for language in LANGUAGES:
        with using_language(language):
            opening, view = build_shift_view(start), build_shift_view(paged)
            run = SimpleNamespace(session=paged, pause_reason=AutoPause(PlayerOptions()).check_page(paged))
            for size in ((80, 24), (120, 40)):
                assert_fits(opening, _opening_headline(opening, size[0], (), coach=False, waits=True), size)
                page = _paused_headline(view, run, brief=False)
                for headline in (None, page, loss_alert(view)):
                    assert_fits(view, headline, size)


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.slow
def test_a_loss_alert_begins_with_the_promise_and_the_outlook(language):
    with using_language(language):
        view = build_shift_view(run_until(find_level("sold-out"), 18 * SECOND_US, offer="crdt"))
        alert = loss_alert(view)
        shown = "".join(headline_text(view, RenderState(headline=alert), 80).lines)
        expected = tr("scene.promised", contract=tr_term("no oversell")) + tr("game.cannot-win")
        assert without_spaces(shown).startswith(without_spaces(expected))
        assert sorted(without_spaces(alert.sentence)) == sorted(without_spaces(view.broken + tr("game.cannot-win")))
        assert_fits(view, alert, (80, 24))


@pytest.mark.parametrize(("extra", "words"), [({"age_us": 3 * SECOND_US}, "3s ago"), ({"note": "✓ EU"}, "✓ EU")])
def test_an_age_or_a_note_does_not_overwrite_a_full_headline(extra, words):
    second = "b" * 75 + " c."
    headline = Headline("PAGE", "trouble", f"{FIRST_LINE} {second}", **extra)
    text = draw_shift((80, 24), first_cut(), RenderState(headline=headline)).text()
    assert second in text
    assert words in text

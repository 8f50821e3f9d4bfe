"""What the home screen says about the selected level, and about what remains once all of On Call is won."""

from __future__ import annotations

from capgame.i18n import join_names, tr, tr_around, tr_lazy
from capgame.records.best_known import BEST_KNOWN_MARK, Distinction
from capgame.render.canvas import Span
from capgame.render.flow import StyledText, join_styled
from capgame.tui.widgets.text import facts, heading, stars
from capgame.views.home import HomeView, LevelRecord

SUGGESTED_COMMANDS = (
    (tr_lazy("screens.write-own"), "capgame new my-level.yaml"),
    (tr_lazy("screens.hunt"), "capgame soak --seconds 2000"),
    (tr_lazy("screens.judge-real"), "capgame check history.edn --model register"),
)


def describe_level(home: HomeView, *paragraphs: str, share_hint: StyledText) -> StyledText:
    """Return the level's title, the `paragraphs`, its best results, and what it unlocks or is unlocked by."""
    note = tr("home.long-moves", moves=home.long_moves) if home.long_moves else home.advice
    name = home.title.upper()
    if home.topic:
        name += f" · {home.topic}"
    title = heading(name, f"{note}   {home.level_number}".strip())
    texts = [" ".join(text.split()) for text in paragraphs if text]
    prose = (Span(text, "data" if index else None) for index, text in enumerate(texts))
    if home.unlocked_by:
        return join_styled("\n", (title, *prose, _name_level("screens.locked", home.unlocked_by)))
    unlocks = _name_level("screens.opens", home.unlocks) if home.unlocks else ""
    if home.best is None:
        return join_styled(
            "\n", (title, *prose, join_styled("   ", (Span(tr("screens.never-played"), "muted"), unlocks)))
        )
    rows = (
        (tr("screens.best"), _best_run(home.best, share_hint)),
        (tr("screens.golf"), _fewest_moves(home.best, home.par)),
        (tr("tradeoff.best-known"), _distinction(home.best.distinction)),
    )
    return join_styled("\n", (title, *prose, facts(rows), unlocks))


def describe_remaining_goals(home: HomeView, *, has_shell: bool) -> StyledText:
    left = home.max_stars - home.stars
    note = tr("screens.stars-left", count=left) if left else tr("screens.all-stars", stars=home.stars)
    commands = facts((label, Span(command, "you")) for label, command in SUGGESTED_COMMANDS if has_shell)
    return join_styled("\n", (heading(tr("screens.all-won"), note), commands))


def describe_unwon_strategies(home: HomeView) -> str:
    entries = [tr("screens.level-with", title=title, offers=join_names(offers, "")) for title, offers in home.unwon]
    return tr("screens.not-won", unwon=tr("screens.semicolon").join(entries)) if entries else ""


def _name_level(message_id: str, level: str) -> StyledText:
    before, after = tr_around(message_id, "level", level=level)
    return [Span(before, "muted"), Span(level, bold=True), Span(after, "muted")]


def _best_run(best: LevelRecord, share_hint: StyledText) -> StyledText:
    if best.is_from_earlier_text:
        return Span(tr("saving.earlier-best", score=best.score), "muted")
    moves = tr("screens.moves", count=best.moves) if best.moves else tr("screens.no-moves")
    night = tr("screens.and-night", night=best.night) if best.night else ""
    in_one_go = best.best_without_rewind
    parts = (
        [Span(f"{best.score} ", bold=True), stars(best.stars, best.hollow_stars)],
        "" if in_one_go is None else Span(tr("verdict.best-in-one-go", score=in_one_go), "data"),
        Span(tr("screens.best-with", offer=best.offer, moves=moves, night=night), "muted"),
        share_hint if best.is_replayable else "",
        Span(tr("screens.played", count=best.played), "muted"),
    )
    return join_styled("  ", parts)


def _distinction(run: Distinction | None) -> StyledText:
    if run is None:
        return ""
    text = tr(
        "tradeoff.beaten-on" if run.lead else "tradeoff.matched-on", night=run.night, score=run.score, known=run.known
    )
    return Span(f"{BEST_KNOWN_MARK} {text}", "ok")


def _fewest_moves(best: LevelRecord, par: int | None) -> StyledText:
    """Return the fewest moves that earned three stars, compared with the level's par."""
    fewest = best.fewest_moves
    if fewest is None or not (fewest or par):  # no moves is no feat where none are needed
        return ""
    text: list[StyledText] = [
        Span("▲ ", "you"),
        tr("screens.for-three", count=fewest) if fewest else tr("screens.for-three-none"),
    ]
    if par is None:
        return text
    if fewest < par:
        return [text, Span(tr("screens.comma") + tr("screens.under-par"), "ok")]
    versus_par = tr("screens.at-par") if fewest == par else tr("screens.par-is", par=par)
    return [text, Span(tr("screens.comma") + versus_par, "muted")]

"""Headlines addressed to the player: coaching, prompts and the reason for a pause.

They replace the shift's own headline, and use the player's colour (the "you" mood).
"""

from __future__ import annotations

from collections.abc import Container, Sequence
from dataclasses import dataclass

from capgame.game.session import Session
from capgame.i18n import as_sentence, join_sentences, tr, tr_lazy, tr_prose
from capgame.levels.sections.display import ScreenDetail
from capgame.render.actions import HINT, RUN_PLAN
from capgame.render.screen import MIN_WIDTH
from capgame.render.shift.screen import has_side_panel
from capgame.render.text import first_sentences, text_width
from capgame.sim.moves import Move
from capgame.sim.moves.verbs import HOME, MoveArgument
from capgame.tui.engine.autopause import PauseReason
from capgame.tui.engine.live_run import LiveRun
from capgame.tui.engine.live_view import cannot_be_won, describe_loss
from capgame.tui.shift.input_state import InputMode, InputState
from capgame.tui.shift.introduction import introduction_headline
from capgame.tui.shift.markers import MARKER_SUGGESTIONS
from capgame.tui.shift.move_draft import NUMERIC_ARGUMENTS, MoveDraft
from capgame.values.units import format_clock, format_instant, format_seconds
from capgame.views.preview.view import MovePreview
from capgame.views.shift.decisions import page_to_read
from capgame.views.shift.pager import read_page
from capgame.views.shift.plan import PlanView, describe_timed_move
from capgame.views.shift.view import PARAGRAPH_BREAK, Headline, KeySuggestion, ShiftView

BACK_SUGGESTION, HINT_SUGGESTION = (
    KeySuggestion("←", tr_lazy("keys.go-back")),
    KeySuggestion(*HINT),
)
CONFIRM_SUGGESTION = KeySuggestion("↵", tr_lazy("game.do-it"))
OPENING_US = 7_000_000  # how long an introduction or the last night's lesson may stay up
_TROUBLE_TAGS = {"aftermath": "aftermath.tag", "failed": "game.move-failed", "refused": "game.refused"}
_MAX_SUGGESTIONS = 5
_KNOBS_PER_PAGE = 7
_MAX_ALTERNATIVES = 2  # candidates that stay beside the key that confirms
_SUGGESTION_PADDING, _NARROW_ROW_WIDTH = 5, 71  # in cells; the latter is what 80 columns leave for suggestions
ARGUMENTS_ON_MAP = (
    MoveArgument.GROUP,
    MoveArgument.WAY,
    MoveArgument.NODE,
    MoveArgument.NODES,
    MoveArgument.PLACE,
)  # their keys are drawn on the map
ARGUMENTS_WITH_PREVIEW = (
    MoveArgument.KNOB,
    MoveArgument.VALUE,
    MoveArgument.PERCENT,
)


def choose_headline(
    view: ShiftView, run: LiveRun, input_state: InputState, *, coach: bool, settling: bool, brief: bool = False,
    width: int = MIN_WIDTH, offers_help: bool = False, new_details: Container[str] = (),
) -> Headline | None:  # fmt: skip
    """Return the headline to show, or None to keep the shift's own. `brief` leaves more rows for the map."""
    if run.error is not None:
        return Headline(
            tr("game.broke"),
            "trouble",
            tr("game.broke-why", error=run.error),
            (KeySuggestion("esc", tr("keys.leave")),),
        )
    if settling:
        return _settling_headline(run)
    if input_state.mode is InputMode.LEAVING:
        return _leave_headline(view)
    if input_state.mode is InputMode.TYPING and input_state.refused:
        return Headline(tr("game.refused"), "you", input_state.note)
    if move := input_state.typed_move:
        return _preview_headline(move.text.upper(), move, input_state, input_state.describe_knob_range(move))
    if input_state.typed_draft is not None:
        return Headline(
            input_state.typed_draft.move.text.upper(),
            "you",
            _argument_prompt(input_state.typed_draft, input_state) + _preview_text(input_state),
        )
    if input_state.draft is not None:
        return _picking_headline(input_state.draft, input_state, view, brief=brief)
    waits = run.paused and view.now == 0
    is_opening = waits or (offers_help and _is_quiet_opening(view, run))
    if is_opening and (opening := _opening_headline(view, width, new_details, coach=coach, waits=waits)):
        return opening
    if not run.paused:
        return _running_headline(view, run.session) if offers_help else None
    stopped = _paused_headline(view, run, brief=brief)
    return _with_final_loss(stopped, view) if offers_help and cannot_be_won(view) else stopped


def _running_headline(view: ShiftView, session: Session) -> Headline | None:
    if page := page_to_read(session):
        return Headline(tr("game.page"), "you", join_sentences(*read_page(session, page)), makes_room=True)
    has_started_itself = view.now == 0 and view.headline.mood == "calm"
    return view.headline._replace(tag=tr("headline.tag-well")) if has_started_itself else None


def _with_final_loss(stopped: Headline, view: ShiftView) -> Headline:
    """Put first that no move can win the shift any more."""
    lost = loss_headline(view)
    sentence = stopped.sentence if stopped.hopeless else join_sentences(lost.sentence, stopped.sentence)
    return stopped._replace(sentence=sentence, suggestions=lost.suggestions)


def plan_headline(plan: PlanView, input_state: InputState, problem: str) -> Headline | None:
    """Describe the planned move that is being entered or is selected, if there is one."""
    if entered := input_state.timed_move:
        at, move = entered
        suggestions: tuple[KeySuggestion, ...] = () if problem else (KeySuggestion("↵", tr("planner.key-plan")),)
        if input_state.draft is not None and not input_state.time.has_focus:
            question = str(move.row.question(len(move.args) - 1))
            problem, suggestions = problem or question, (*suggestions, KeySuggestion("→", tr("planner.key-later")))
        return _planned_move_headline(at, move, plan, problem)._replace(suggestions=suggestions)
    if (marker := plan.selected) and input_state.mode is InputMode.IDLE:
        keys = KeySuggestion(*RUN_PLAN), *(hint for hint in MARKER_SUGGESTIONS if hint.key != "esc")
        return _planned_move_headline(marker.at, marker.move, plan, "")._replace(suggestions=keys)
    return None


def _planned_move_headline(at: int, move: Move, plan: PlanView, problem: str) -> Headline:
    sentence = join_sentences(
        plan.warning or tr("planner.takes-effect", at=format_instant(at + move.row.takes_us)),
        tr("planner.plan-needs", needs=plan.attention) if plan.attention and len(plan.markers) > 1 else "",
        tr("planner.undo-later", verb=move.verb, undo=undo.name) if (undo := move.row.undone_by) else "",
        tr("preview.risk-general", updates=tr("preview.updates")) if move.row.irreversible else "",
    )
    return Headline(describe_timed_move(at, move).upper(), "you", problem or sentence)


def has_prompt(input_state: InputState) -> bool:
    """Return whether the headline is about what the player is entering."""
    if input_state.mode is InputMode.TYPING:
        return input_state.refused or input_state.typed_move is not None or input_state.typed_draft is not None
    return input_state.mode is not InputMode.IDLE


def _is_quiet_opening(view: ShiftView, run: LiveRun) -> bool:
    """Return whether the shift has just begun, and nothing has needed the headline yet."""
    if view.now >= OPENING_US or view.moves or view.headline.mood == "trouble":
        return False
    return run.pause_reason is None and not run.session.pages_between(-1, view.now)


def _opening_headline(
    view: ShiftView, width: int, new_details: Container[str], *, coach: bool, waits: bool
) -> Headline | None:
    """Return what to say as a shift begins: an introduction, coaching, or how to start a clock that `waits`."""
    side_panel = has_side_panel(width, view)
    introduces_itself = waits and view.headline.mood == "you"  # as a week's night does
    if view.display is not None and not introduces_itself:
        return introduction_headline(view, view.display.details, side_panel=side_panel, waits=waits)
    if coach:
        return _coach_headline(view, waits=waits)
    if any(detail in new_details for detail in ScreenDetail):
        return introduction_headline(view, new_details, side_panel=side_panel, waits=waits)
    if waits:
        return view.headline._replace(suggestions=(KeySuggestion("space", tr("game.start-clock")),))
    return None


def _resume_suggestions(run: LiveRun) -> tuple[KeySuggestion, ...]:
    """Return the hint to resume the clock if a move is pending, or else nothing.

    The move would otherwise look ignored on the paused map. The footer has the plain key.
    """
    has_pending = any(record.pending for record in run.session.operator.records)
    return (KeySuggestion("space", tr("game.resume-move")),) if has_pending else ()


def recalled_page_headline(session: Session, number: int) -> Headline:
    """Return the page with this number, counted from 1, under its time."""
    page = session.pages[number - 1]
    tag = f"{tr('game.page')} {format_clock(page.at, tenths=False)}"
    earlier = (KeySuggestion("!", tr("display.earlier-page")),) if number > 1 else ()
    return Headline(tag, "you", join_sentences(*read_page(session, page)), earlier, makes_room=True)


def _leave_headline(view: ShiftView) -> Headline:
    suggestions = (KeySuggestion("y", tr("game.yes-leave")), KeySuggestion("esc", tr("keys.stay")))
    consequence = tr("game.leave-ends") if view.now else tr("game.leave-nothing")
    return Headline(tr("game.leave-question"), "you", consequence, suggestions)


def _coach_headline(view: ShiftView, *, waits: bool) -> Headline:
    """Return the introduction shown to a player who has not won a shift yet."""
    copies = sum(node.role not in ("witness", "resource") for node in view.nodes)
    sentence = tr("game.coach", copies=copies) if view.verbs else tr("display.task-watch")
    suggestions = [KeySuggestion("space", tr("game.coach-start"))] if waits else []
    return Headline(tr("game.on-call"), "you", sentence, tuple(suggestions))


def _paused_headline(view: ShiftView, run: LiveRun, *, brief: bool) -> Headline:
    """Explain the pause, adding the shift's own headline unless `brief`, and say how to continue."""
    headline = view.headline
    if run.pause_reason is not None:
        headline = _explain_pause(view, run.pause_reason, brief=brief)
    return headline._replace(suggestions=_resume_suggestions(run))


def _explain_pause(view: ShiftView, reason: PauseReason, *, brief: bool) -> Headline:
    """Return the headline for this kind of automatic pause, or the shift's own if the kind has none."""
    match reason.kind:
        case "page":
            return _page_headline(view, reason.message, brief=brief)
        case "fall":
            return _outage_headline(view.headline, reason.message, brief=brief)
        case "forecast":
            return Headline(tr("forecast.title"), "you", join_sentences(reason.message, view.aftermath))
        case "found":
            return Headline(tr("game.found"), "you", reason.message, makes_room=True)
        case kind if kind in _TROUBLE_TAGS:
            return Headline(tr(_TROUBLE_TAGS[kind]), "trouble", reason.message)
    return view.headline


def _page_headline(view: ShiftView, message: str, *, brief: bool) -> Headline:
    """Return a pager message, and below it the shift's current trouble or else what is left to clean up."""
    sentence = message
    if view.headline.mood == "trouble" and not brief:
        sentence += f"\n{view.headline.tag} · {view.headline.sentence}"
    elif view.aftermath:
        sentence += f"\n{view.aftermath}"
    has_findings = PARAGRAPH_BREAK in message  # those of a probe, which arrived with the page
    return Headline(tr("game.page"), "trouble", sentence, makes_room=has_findings)


def _outage_headline(current: Headline, group: str, *, brief: bool) -> Headline:
    """Explain a pause for an outage of `group`, together with any trouble that the `current` headline reports."""
    explanation = tr("game.under-half-explanation", who=group)
    if current.mood != "trouble":
        return Headline(tr("game.under-half"), "trouble", explanation)
    is_about_another_group = current.about and current.about != group
    if is_about_another_group:
        if not brief:
            explanation += "\n" + tr("game.under-half-also", who=current.about, sentence=current.sentence)
        return Headline(tr("game.under-half"), "trouble", explanation)
    if brief:
        return current
    return current._replace(sentence=f"{current.sentence}\n{explanation}")


def _picking_headline(draft: MoveDraft, input_state: InputState, view: ShiftView, *, brief: bool) -> Headline:
    """Prompt for the next argument or for Enter, and preview the move as far as it has been entered."""
    tag = _draft_tag(draft, view)
    candidates = _candidate_suggestions(draft, input_state, brief=brief)
    if problem := input_state.draft_problem:
        if draft.argument in NUMERIC_ARGUMENTS:  # unlike half a duration, more typing won't mend it
            return Headline(tag, "you", str(problem))
        return Headline(tag, "you", input_state.note or _argument_prompt(draft, input_state))
    if draft.ready_move is None:
        return Headline(tag, "you", _ask_for_argument(draft, input_state, view), candidates)
    remark = input_state.note
    if not remark and draft.may_end and draft.candidates:
        remark = tr("game.more-nodes")
    headline = _preview_headline(tag, draft.ready_move, input_state, remark)
    has_few_alternatives = len(draft.candidates) > 1 and len(candidates) <= _MAX_ALTERNATIVES
    alternatives = candidates if has_few_alternatives else ()
    return headline._replace(suggestions=(*alternatives, CONFIRM_SUGGESTION))


def _draft_tag(draft: MoveDraft, view: ShiftView) -> str:
    """Return the move so far in capitals, after the name of its product if the verb belongs to one."""
    text = (draft.ready_move or draft.move).text
    product = next((verb.of for verb in view.verbs if verb.verb == draft.verb.name), "")
    if product:
        text = f"{product}: {text}"
    return text.upper()


def _ask_for_argument(draft: MoveDraft, input_state: InputState, view: ShiftView) -> str:
    """Return the question for the draft's next argument, and below it the move's preview or else its help."""
    question = input_state.note or _argument_prompt(draft, input_state)
    affects_all_products = view.products and not draft.verb.protocol and draft.argument is not MoveArgument.KNOB
    if affects_all_products and not draft.args:
        question = join_sentences(question, tr("game.all-products"))
    if preview := _preview_text(input_state):
        return question + preview
    return question + "\n" + _picking_help(draft)


def _picking_help(draft: MoveDraft) -> str:
    if draft.argument is MoveArgument.KNOB:
        return tr("game.tab-explains-knobs")
    return as_sentence(draft.effective_verb.help)


def _argument_prompt(draft: MoveDraft, input_state: InputState) -> str:
    return join_sentences(str(draft.verb.question(len(draft.args))), input_state.describe_knob_range(draft.move))


def _preview_headline(tag: str, move: Move, input_state: InputState, remark: str = "") -> Headline:
    """Say what a complete move does. The meters show where it leads."""
    preview = input_state.current_preview or MovePreview("", True)
    sentence = join_sentences(remark or preview.in_business_terms, preview.sentence) or as_sentence(move.row.help)
    return Headline(tag, "you", sentence, makes_room=preview.harmful, is_preview=True)


def _preview_text(input_state: InputState) -> str:
    """Return the move's predicted effect as an extra row."""
    preview = input_state.current_preview
    return "\n" + preview.sentence if preview is not None and preview.sentence else ""


def _candidate_suggestions(draft: MoveDraft, input_state: InputState, *, brief: bool) -> tuple[KeySuggestion, ...]:
    """Return the keys of candidates that are not on the map: as many as fit, around the marked or current one."""
    names = [name for name in draft.candidates if draft.argument not in ARGUMENTS_ON_MAP or name == HOME]
    central = draft.marked_candidate or input_state.current_value
    marked = names.index(central) if central in names else 0
    suggestions = [KeySuggestion(draft.shortcuts[name], _candidate_label(name, draft, input_state)) for name in names]
    if draft.argument is MoveArgument.KNOB:  # unlike the values of a scale, the hidden ones could not be guessed
        return _page_of(tuple(suggestions), marked)
    shown = suggestions
    for count in range(_MAX_SUGGESTIONS, 0, -1):
        first = max(0, min(marked - count // 2, len(suggestions) - count))
        shown = suggestions[first : first + count]
        if 2 < count < len(names) and all(map(str.isdigit, names)):  # amounts near the current one would read as advice
            shown = [suggestions[index] for index in _spread_indexes(len(names), count, marked)]
        if (
            not brief
            or sum(text_width(suggestion.key + suggestion.label) + _SUGGESTION_PADDING for suggestion in shown)
            <= _NARROW_ROW_WIDTH
        ):
            break
    return tuple(shown)


def _page_of(suggestions: tuple[KeySuggestion, ...], marked: int) -> tuple[KeySuggestion, ...]:
    """Return the page that has the marked suggestion, and say how many others there are."""
    first = marked - marked % _KNOBS_PER_PAGE
    page = suggestions[first : first + _KNOBS_PER_PAGE]
    hidden = len(suggestions) - len(page)
    return (*page, KeySuggestion("tab", tr("display.more-knobs", count=hidden))) if hidden else page


def _spread_indexes(length: int, count: int, marked: int) -> list[int]:
    """Return `count` indexes from the first to the last, with `marked` in place of the nearest one."""
    spread = [round(step * (length - 1) / (count - 1)) for step in range(count)]
    nearest = min(spread, key=lambda index: abs(index - marked))
    return [marked if index == nearest else index for index in spread]


def _candidate_label(name: str, draft: MoveDraft, input_state: InputState) -> str:
    """Label a candidate, with its predicted effect where that is useful."""
    preview = (
        input_state.targets[name].consequence
        if name in input_state.targets and draft.argument in ARGUMENTS_WITH_PREVIEW
        else ""
    )
    if name == HOME:
        return tr("game.back-home")
    return f"{name}: {preview}" if preview else name


def loss_headline(view: ShiftView) -> Headline:
    """Return the headline for a pause caused by a loss."""
    suggestions: tuple[KeySuggestion, ...]
    if view.savable:
        prospect = view.missing or tr("game.would-lose")
        suggestions = (KeySuggestion("space", tr("keys.resume")), BACK_SUGGESTION, HINT_SUGGESTION)
    else:
        prospect = tr("game.cannot-win")
        debrief, watch = KeySuggestion("↵", tr("whatif.to-debrief")), KeySuggestion("space", tr("game.watch-on"))
        suggestions = (debrief, BACK_SUGGESTION, watch)
    return Headline(describe_loss(view).upper(), "trouble", prospect, suggestions)


def loss_alert(view: ShiftView, *, has_outlook: bool = False) -> Headline:
    """Return the loss's headline with its cause. A final loss begins with the broken promise and the verdict."""
    headline = loss_headline(view)
    cause = view.broken or (view.headline.sentence if view.headline.urgent else "")
    if view.savable and has_outlook:  # which may well end within the limits
        return headline._replace(sentence=join_sentences(cause, tr("outlook.at-risk")))
    if view.savable:
        if not cause and view.display is not None and view.at_risk:
            cause = as_sentence(view.at_risk)
        return headline._replace(sentence=join_sentences(cause, headline.sentence))
    promise = first_sentences(cause)
    return headline._replace(sentence=join_sentences(promise, headline.sentence, cause.removeprefix(promise).strip()))


@dataclass(slots=True)
class HintSequence:
    """Shows a level's hints in turn. `seen` counts those shown during this shift."""

    texts: Sequence[str]
    seen: int = 0

    def next(self) -> Headline:
        """Return the next hint, wrapping around after the last."""
        index = self.seen % len(self.texts)
        self.seen += 1
        more = (KeySuggestion("h", tr("game.next-hint")),) if len(self.texts) > 1 else ()
        tag = tr("screens.hint-of", number=index + 1, most=len(self.texts))
        suggestions = (*more, KeySuggestion("space", tr("keys.resume")))
        return Headline(tag, "you", tr_prose(self.texts[index]), suggestions, makes_room=True)


def _settling_headline(run: LiveRun) -> Headline:
    past_us = run.session.now - run.session.duration
    text = tr("game.settling-for", time=format_seconds(past_us)) if past_us > 0 else tr("game.settling")
    return Headline(tr("game.over"), "you", text)

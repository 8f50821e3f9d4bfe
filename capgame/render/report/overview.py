"""What a report says first and last, for a reader who has never seen the game. The page and the Markdown share it."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from capgame.analyses.correctness import result_correctness
from capgame.game.config import RunConfig
from capgame.game.results.schema import RunResult
from capgame.game.shell_commands import command_for_recipient, load_arguments_for
from capgame.i18n import capitalize, join_names, join_sentences, punctuate, tr, tr_prose, tr_term
from capgame.records.homepage import find_homepage
from capgame.records.links import ShareLink
from capgame.records.share_text import format_outcome
from capgame.render.report.capture import CapturedRun
from capgame.render.report.design import describe_cluster, describe_other_settings
from capgame.render.report.faults import list_faults
from capgame.values.units import format_clock, format_fraction, format_ms, format_share
from capgame.views.account.items import describe_omitted, leading_items
from capgame.views.briefing.cards import strategy_card
from capgame.views.briefing.contract import contract_view
from capgame.views.debrief.ending import correctness_usage, describe_broken_limits
from capgame.views.debrief.lesson import lesson_view
from capgame.views.debrief.theorem import theorem_remark
from capgame.views.wording.correctness import (
    describe_prices,
    describe_usage,
    format_cost,
    name_unit,
)
from capgame.views.wording.scenarios import describe_scenario


@dataclass(frozen=True, slots=True)
class Section:
    heading: str
    lines: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Lesson:
    """All fields are empty for a level without a debrief."""

    text: str
    question: str
    sources: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Invitation:
    """How the reader can play the same night."""

    text: str
    command: str  # empty if the report has no code
    links: tuple[tuple[str, str], ...]  # (label, URL)


def introduction(captured: CapturedRun) -> str:
    """Return what the report is about, whether the level is somebody's own, and whether the player had help."""
    own = "" if captured.level.shipped else tr("overview.own-level")
    assisted = tr("overview.assisted") if captured.went_back else ""
    about = tr("overview.about", night=captured.result.seed.strip())
    return join_sentences(about, describe_scenario(captured.result), own, assisted)


def opening_sections(captured: CapturedRun, *, has_rows: bool = False) -> tuple[Section, ...]:
    """Return what the level asked, what the player chose, the faults and the outcome, less what rows of meters show."""
    parts = captured.run.config.parts
    asked = [_of_product(part, join_sentences(*_promises(part, captured.result))) for part in parts]
    chosen = [_of_product(part, _offer(part)) for part in parts]
    if captured.level.placement:
        chosen.append(describe_cluster(captured.scored))
    else:
        asked.append(describe_cluster(captured.scored))
    outcome = _cause(captured) if has_rows else _outcome(captured)
    return (
        Section(tr("overview.asked"), tuple(asked)),
        Section(tr("overview.chosen"), (*chosen, *_actions(captured))),
        Section(tr("overview.faults"), tuple(list_faults(captured.scored)) or (tr("overview.no-faults"),)),
        Section(tr("overview.outcome"), tuple(filter(None, outcome))),
    )


def hides_spoilers(captured: CapturedRun) -> bool:
    """Return whether the other plays and the lesson are folded away, because they tell how to do better."""
    return not (captured.result.won and captured.result.stars == 3)


def lesson(captured: CapturedRun) -> Lesson:
    view = lesson_view(captured.scored, captured.summary.luck, captured.summary.account.omission)
    return Lesson(view.with_rule, view.ask, tuple(source.strip() for source in captured.level.debrief.sources))


def invitation(captured: CapturedRun, file_name: str, site: str = "") -> Invitation:
    """`file_name` is the report's own, and `site` is where the game can be played in a browser."""
    level, home = captured.level, find_homepage()
    links = [(tr("overview.get-game"), home)] if home else []
    if site and level.shipped and not captured.result.cause_forced:  # a link has no cause
        night = ShareLink(level=level.id, seed=captured.result.seed.strip())
        links.insert(0, (tr("overview.in-browser"), night.at(site)))
    if not captured.code:
        return Invitation(tr("overview.no-code"), "", tuple(links))
    challenge = tr("overview.same-night")
    requirement = tr("overview.needs-strategy") if load_arguments_for(level) else ""
    text = join_sentences(tr("overview.try"), challenge, requirement)
    return Invitation(text, command_for_recipient("try", file_name, level), tuple(links))


def default_file_stem(result: RunResult) -> str:
    return f"{result.level.id}-{result.seed.strip()}"


def story(captured: CapturedRun) -> str:
    return " ".join(tr_prose(captured.level.story).split())


def _of_product(part: RunConfig, line: str) -> str:
    return punctuate("{}: {}", part.product, line) if part.product else line


def _promises(part: RunConfig, run: RunResult) -> Iterator[str]:
    contract = contract_view(part.level)
    (_, first_us), *others = contract.deadlines
    each = [tr("plan.time-each", time=format_ms(us), operation=tr_term(f)) for f, us in contract.deadlines]
    deadline = join_names(each) if others else format_ms(first_us)
    yield tr("overview.uptime", share=format_share(contract.uptime_ppm), deadline=deadline)
    result = next((product for product in run.products if product.name == part.product), run)
    usage = result_correctness(part.level, result)
    limit = f"{format_cost(usage.allowed)} {name_unit(usage)}"
    yield tr(
        "overview.correctness", limit=limit if usage.unit else punctuate("{} ({})", limit, describe_prices(part.level))
    )
    if forbidden := [tr(f"briefing.never.{name}") for name in part.level.score.contracts]:
        yield tr("overview.forbidden", kinds=join_names(forbidden, "or"))


def _offer(part: RunConfig) -> str:
    card = strategy_card(part)
    name = card.title if part.offer.name == part.offer.strategy else punctuate("{} ({})", card.title, part.offer.name)
    behaviour = card.description.partition
    return join_sentences(punctuate("{}.", name), tr("overview.in-partition", text=behaviour) if behaviour else "")


def _actions(captured: CapturedRun) -> Iterator[str]:
    if plan := describe_other_settings(captured.scored):
        yield tr("overview.knobs", knobs=join_names(plan, ""))
    moves = [move for move in captured.result.moves if move.done or move.refused]
    for move in moves:
        effect = move.move.row.help if move.done else tr("overview.refused", why=move.why)
        yield tr("overview.move", time=format_clock(move.at_us, tenths=False), move=move.text, effect=effect)
    if not moves:
        yield tr("overview.no-moves")


def _cause(captured: CapturedRun) -> tuple[str, ...]:
    """Return the sentences that explain the result: the broken limits, the largest harms and the theorem."""
    items = leading_items(captured.items)
    broken_limits = describe_broken_limits(captured.scored)
    theorem = theorem_remark(items, captured.trade_off.compared, captured.summary.allowed_stale_reads)
    return broken_limits, *(view.text for view in items), describe_omitted(captured.items, items), theorem


def _outcome(captured: CapturedRun) -> tuple[str, ...]:
    result = captured.result
    outcome = format_outcome(result.outcome, result.stars, result.score, went_back=bool(captured.went_back))
    ending = tr("pages.of-1000", score=outcome)
    uptime, correctness = (
        format_fraction(result.uptime.value),
        describe_usage(correctness_usage(captured.scored)),
    )
    measured = tr("overview.measured", ending=capitalize(ending), uptime=uptime, correctness=correctness)
    return measured, *_cause(captured)

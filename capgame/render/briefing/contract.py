"""The briefing's contract section: promises, error budgets, star thresholds and available moves."""

from __future__ import annotations

from capgame.i18n import join_names, tr, tr_term
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.text import clip, text_width, wrap
from capgame.values.units import SECOND_US, format_ms, format_share
from capgame.views.briefing.contract import ContractView, round_down_to_two_digits
from capgame.views.briefing.details import BriefingView

LABEL_WIDTH = 10  # columns for the row labels
_APPROXIMATE_RATIO = 1.15  # request counts within this ratio are shown as one approximate number


def draw_contract(canvas: Canvas, x: int, y: int, width: int, brief: BriefingView, *, tight: bool) -> int:
    """Draw the section and return the row below it. `tight` keeps the star thresholds on one row."""
    contracts = [contract for _, contract in brief.products] or [brief.contract]
    minimum = sum(contract.requests for contract in contracts)
    maximum = sum(contract.max_requests for contract in contracts)
    message_id = "screens.requests-between" if maximum > _APPROXIMATE_RATIO * minimum else "screens.about-requests"
    canvas.heading(x, y, width, tr("screens.you-promised"), tr(message_id, requests=minimum, most=maximum))
    if brief.products or tight:
        left = x + LABEL_WIDTH
    else:
        left = x + max(LABEL_WIDTH, text_width(tr("screens.truth")) + 2)
    right = x + width
    for row_name, items, note in _contract_rows(canvas, brief, right - left if tight else None):
        y += 1
        label = clip(row_name, LABEL_WIDTH - 2 if row_name in dict(brief.products) else 2 * LABEL_WIDTH)
        canvas.put(x + 1, y, label, canvas.palette.muted)
        first = after = max(left, x + 2 + text_width(label))  # a translated label may be wider
        for item in items:
            if after > first and after + spans_width(item) > right:
                y = y + 1
                after = left
            for span in item:
                if after > first and after + text_width(span.text) > right:  # the item is wider than a row
                    y += 1
                    after = canvas.put_spans(left, y, span._replace(text=span.text.lstrip()))
                else:
                    after = canvas.put_spans(after, y, span)
            after += 3
        if note and after + text_width(note) <= right:
            canvas.put_right(right - 1, y, Span(note, canvas.palette.data))
            continue
        for line in wrap(note, right - left):
            y += 1
            canvas.put(left, y, line, canvas.palette.data)
    return y + 1


_ContractItem = list[Span]  # spans that stay on one row if they fit
_ContractRow = tuple[str, list[_ContractItem], str]


def _contract_rows(canvas: Canvas, brief: BriefingView, max_width: int | None) -> list[_ContractRow]:
    """Return the rows as `(label, items, right-aligned note)`.

    The one-star condition is omitted unless all three fit in `max_width`. None means no limit.
    """
    contract = brief.contract
    attention = brief.attention
    palette = canvas.palette
    rows = [row for name, product_contract in brief.products for row in _product_rows(canvas, name, product_contract)]
    rows = rows or _single_product_rows(canvas, brief.contract)
    two_stars, *three_star_scores = contract.stars_at
    three_stars = (
        tr("screens.by-cause", least=three_star_scores[0], most=three_star_scores[-1])
        if three_star_scores[1:]
        else three_star_scores[0]
    )
    thresholds = tr("screens.one-star"), tr("screens.two-stars", two=two_stars), f"★★★ {three_stars}"
    shown = thresholds if max_width is None or text_width("   ".join(thresholds)) <= max_width else thresholds[1:]
    rows.append((tr("screens.stars"), [[Span(threshold)] for threshold in shown], ""))
    if not attention.verbs:
        return [*rows, (tr("screens.moves-row"), [[Span(tr("screens.only-watch"))]], "")]
    verbs = [[Span(f"{verb} "), Span("◆" * cost, palette.you)] for verb, cost in attention.verbs]
    rows.append((tr("screens.moves-row"), verbs, ""))
    refill = tr("screens.refill", seconds=attention.refill_us // SECOND_US) if attention.refill_us else ""
    rows.append(
        (
            tr("screens.pay-with"),
            [
                [
                    Span("◆" * attention.budget, palette.you),
                    Span(" " + tr("screens.attention", every=refill), palette.muted),
                ]
            ],
            tr("screens.from-page") if attention.from_page else "",
        )
    )
    return rows


def _single_product_rows(canvas: Canvas, contract: ContractView) -> list[_ContractRow]:
    """Return the promise rows of a level with one product."""
    palette = canvas.palette
    answered = [
        [Span(format_share(contract.uptime_ppm), palette.unanswered, True), Span(" " + _deadline_text(contract))]
    ]
    if len(contract.deadlines) > 1:
        answered += [
            [Span(tr("screens.kind-within", kind=tr_term(f), deadline=format_ms(us)))] for f, us in contract.deadlines
        ]
    correct = _correctness_spans(canvas, contract, tr("screens.of-answers-right"))
    rows: list[_ContractRow] = [
        (tr("screens.uptime"), answered, _uptime_allowance_text(contract)),
        (tr("screens.truth"), [correct], _correctness_allowance_text(contract)),
    ]
    if contract.forbidden:
        rows.append(
            (
                tr("screens.never"),
                [[Span(join_names(contract.forbidden, ""), palette.wrong, True)]],
                tr("screens.or-lost"),
            )
        )
    return rows


def _product_rows(canvas: Canvas, name: str, contract: ContractView) -> list[_ContractRow]:
    """Return the row with the promises and error budgets of one product out of several."""
    palette = canvas.palette
    correct = _correctness_spans(canvas, contract, tr("screens.right"))
    promises = [
        [Span(format_share(contract.uptime_ppm), palette.unanswered, True), Span(" " + _deadline_text(contract))],
        correct,
    ]
    if contract.forbidden:
        promises.append(
            [Span(tr("screens.never-these", these=join_names(contract.forbidden, "")), palette.wrong, True)]
        )
    return [
        (
            clip(name, LABEL_WIDTH - 2),
            promises,
            tr("screens.semicolon").join(
                part for part in (_uptime_allowance_text(contract), _correctness_allowance_text(contract)) if part
            ),
        )
    ]


def _correctness_spans(canvas: Canvas, contract: ContractView, share_label: str) -> list[Span]:
    """Return the promised share of right answers. With prices it is no such share, so return the points instead."""
    amount, label = format_share(contract.truth_ppm), share_label
    if contract.has_prices:
        amount, label = str(round_down_to_two_digits(contract.correctness_budget)), tr("chooser.penalty-limit")
    return [Span(amount, canvas.palette.wrong, True), Span(" " + label)]


def _deadline_text(contract: ContractView) -> str:
    """Return e.g. `answered within 400 ms`, or a generic phrase if the operations have different deadlines."""
    return (
        tr("screens.answered-within", deadline=format_ms(contract.deadlines[0][1]))
        if len(contract.deadlines) == 1
        else tr("screens.answered-in-time")
    )


def _uptime_allowance_text(contract: ContractView) -> str:
    weights = "".join(tr("screens.weighs", weight=weight, kind=tr_term(f)) for f, weight in contract.weights)
    return tr("screens.may-fail", unanswered=contract.unanswered, requests=contract.requests, heavier=weights)


def _correctness_allowance_text(contract: ContractView) -> str:
    """Return e.g. `room for about 2 lost writes or 9 stale reads`."""
    limited = [tr("screens.room-for", these=join_names(contract.allowances, "or"))] if contract.allowances else []
    cheap = [tr("briefing.cheap", kind=join_names(contract.cheap))] if contract.cheap else []
    return tr("screens.semicolon").join((*limited, *cheap))

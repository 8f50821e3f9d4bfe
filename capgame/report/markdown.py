"""A run as an incident report in Markdown: what happened, what it cost, when, and why."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from capgame.errors import plain
from capgame.game.result import Half, Result
from capgame.records.chat import came
from capgame.report.film import Shot
from capgame.report.text import COULD, percent
from capgame.telling.causes import impacts
from capgame.telling.postmortem_view import Summary
from capgame.telling.scene import faults_of, view
from capgame.values.units import clock
from capgame.words import prose, say

LINES_MOST = 60  # of the timeline
_MARKUP = re.compile(r"([\\`*_\[\]<>|&~#])")


def markdown(shot: Shot) -> str:
    result, level = shot.result, shot.level
    parts = (
        ["# " + say("pages.incident", title=text(prose(level.title)))],
        [text(" ".join(prose(level.story).split()))],
        _came(result, level.id),
        [_head("pages.summary"), "", *_summary(shot.summary)],
        [_head("pages.impact"), "", *_budgets(result), "", *_impact(shot)],
        [_head("pages.timeline"), "", *_timeline(shot)],
        [_head("pages.causes"), "", *_causes(result)],
        [_head("pages.wrong-answers"), "", *_wrong(result)],
        [_head("pages.play-again"), "", "```sh", *shot.commands, "```"],
    )
    return "\n\n".join("\n".join(part) for part in parts if any(part)) + "\n"


def text(words: str) -> str:
    """Words that stay words, whoever wrote them."""
    return _MARKUP.sub(r"\\\1", plain(words).replace("\n", " "))


def _head(sentence: str) -> str:
    return f"## {say(sentence)}"


def _summary(lines: Summary) -> Iterator[str]:
    told = ((say("pages.happened"), lines.happened), (say("pages.cost"), lines.cost), (say("pages.to-try"), lines.next))
    return (f"- **{head}:** {text(line)}" for head, line in told if line)


def _items(lines: Iterable[str]) -> Iterator[str]:
    return (f"- {text(line)}" for line in lines if line)


def _row(*cells: object) -> str:
    return f"| {' | '.join(text(str(cell)) for cell in cells)} |"


def _came(result: Result, level: str) -> list[str]:
    head = _row(
        say("pages.head-result"), *(say(f"cli.head-{name}") for name in ("level", "night", "strategy", "moves"))
    )
    ending = say("pages.of-1000", score=came(result.outcome, result.stars, result.score))
    cells = (ending, level, result.seed.strip(), result.offer, len(result.moves_done))
    return [head, "|---|---|---|---|---|", _row(*cells)]


def _budgets(result: Result) -> list[str]:
    def row(name: str, half: Half) -> str:
        spent = say("pages.spent", spent=half.spent, budget=half.budget)
        ended = say("pages.overspent") if half.overspent else say("pages.budget-kept")
        return _row(say(f"cli.head-{name}"), percent(half.slo), percent(half.value), spent, ended)

    head = _row("", say("pages.head-promised"), say("pages.came-to"), say("pages.budget-spent"), "")
    return [head, "|---|---:|---:|---:|---|", row("uptime", result.uptime), row("truth", result.truth)]


def _impact(shot: Shot) -> Iterable[str]:
    suffered = impacts(shot.run)
    told = [say("pages.from-on", said=it.said, began=clock(it.began, tenths=False)) for it in suffered]
    return _items(told) if told else [say("pages.unnoticed")]


def _timeline(shot: Shot) -> Iterator[str]:
    """The pager's lines, and the faults that it did not speak of."""
    seen, end = view(shot.run.judged), shot.level.duration_us
    lines = {
        (fault.begins, say("pages.fault", label=fault.label))
        for fault in faults_of(shot.run.judged)
        if fault.kind != "warning"
    }
    lines |= {(line.at, line.text) for line in seen.log}
    lines |= {
        (move.at_us, say("pages.move-refused", text=move.text, why=move.why))
        for move in shot.result.moves
        if move.refused
    }
    shown = sorted(lines)
    if not shown:
        yield say("pages.nothing-happened")
        return
    yield from (_row(say("pages.head-time"), say("pages.head-what")), "|---:|---|")
    for at, said in shown[:LINES_MOST]:
        yield _row(clock(at) if at <= end else say("pages.after"), said)
    if len(shown) > LINES_MOST:
        yield _row("", say("pages.and-more", count=len(shown) - LINES_MOST))


def _causes(result: Result) -> Iterable[str]:
    told = [
        say("pages.cause", count=it.count, group=it.group, sentence=it.sentence, could=COULD[it.ceiling])
        for it in result.refusals
    ]
    return _items(told) if told else [say("pages.all-served")]


def _wrong(result: Result) -> Iterable[str]:
    """The first of each kind."""
    first = {str(it.kind): it for it in reversed(result.anomalies)}
    told = [
        say("pages.first-wrong", count=count, sentence=first[kind].sentence, kind=kind)
        for kind, count in result.counts.items()
    ]
    return _items(told) if told else [say("pages.none-wrong")]

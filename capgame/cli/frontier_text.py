"""A search's result as text: the verdict, a row for each strategy, the targets, and what is left to do."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from statistics import median_low
from typing import Any

from capgame.authoring.lint.promises import Promises
from capgame.authoring.search.advice import Advice
from capgame.authoring.search.diagnosis import Diagnosis
from capgame.authoring.search.frontier import FoundPlay, SearchResult
from capgame.authoring.search.messages import (
    describe_cheap_stars,
    describe_effort,
    describe_findings,
    describe_play,
    describe_steps,
    describe_verdict,
    describe_weak_promises,
)
from capgame.authoring.search.standings import Standing, best_standings, idle_standing
from capgame.authoring.search.targets import Targets
from capgame.cli.output import TABLE_WIDTH, column_headings, print_table
from capgame.cli.wrapping import wrap_message
from capgame.i18n import in_level_words, join_names, join_sentences, tr
from capgame.levels.level import Level
from capgame.levels.yaml.writer import format_block, format_flow
from capgame.render.text import hanging_indent, text_width, to_printable
from capgame.values.units import format_fraction
from capgame.views.wording.anomalies import anomaly_name


@in_level_words
def print_result(level: Level, result: SearchResult, advice: Advice) -> None:
    print_paragraph(describe_verdict(level, result))
    _print_standings(level, result)
    if isinstance(result.targets, Targets):
        _print_targets(level, result.targets, result.kept)
        print_paragraph(describe_cheap_stars(result))
    for finding in describe_findings(level, result):
        print_paragraph(finding)
    if shortcut := result.shortcut:
        lesson = join_names(level.lesson.without, "or")
        print_paragraph(tr("search.shortcut", lesson=lesson, play=describe_play(shortcut), score=shortcut.result.score))
    if advice.diagnosis:
        print("\n".join(_diagnosis_lines(advice.diagnosis)), end="\n\n")
    for step in advice.steps:
        print_paragraph(step)


def format_faultless_losses(diagnoses: Sequence[Diagnosis]) -> str:
    lines = [format_paragraph(tr("search.lost-without-faults"))]
    for diagnosis in diagnoses:
        lines += _diagnosis_lines(diagnosis)
    return "\n".join([*lines, format_paragraph(tr("search.searching-anyway")), ""])


def print_keys(keys: Mapping[str, Any]) -> None:
    """Print `score` and `plays` as YAML."""
    lines = [*format_block({key: value for key, value in keys.items() if key != "plays"}), "plays:"]
    for play in keys["plays"]:
        lines += _play_lines(play)
    print("\n".join(map(to_printable, lines)))


def format_paragraph(*sentences: str) -> str:
    return "\n".join(wrap_message(to_printable(join_sentences(*sentences)), continuation=""))


def print_paragraph(*sentences: str) -> None:
    if any(sentences):
        print(format_paragraph(*sentences), end="\n\n")


def _print_standings(level: Level, result: SearchResult) -> None:
    standings = best_standings(level, result)
    head = [tr("search.head-strategy"), *column_headings("won", "score", "uptime", "truth"), tr("search.head-idle")]
    rows = [_row(standing, result) for standing in standings]
    if result.scenarios:
        head.append(tr("search.head-worst"))
        rows = [(*row, standing.play.nights[0].result.cause) for row, standing in zip(rows, standings, strict=True)]
    print_table(head, rows)
    print()
    for standing in standings:
        lines = hanging_indent(f"{to_printable(standing.play.offer)}: ", _describe_how(standing.play), TABLE_WIDTH)
        print("\n".join(lines))
    print()
    scored = "search.scored-as-proposed" if isinstance(result.targets, Targets) else "search.scored-as-is"
    print_paragraph(
        tr(scored, count=len(result.seeds)),
        describe_effort(level, result),
        tr("search.reused", count=result.reused) if result.reused else "",
    )


def _row(standing: Standing, result: SearchResult) -> tuple[str, ...]:
    play = standing.play
    idle = idle_standing(result, play.offer)
    return (
        play.offer,
        tr("cli.won-of", won=standing.wins, runs=len(play.nights)),
        str(standing.score),
        format_fraction(play.median_uptime),
        format_fraction(play.median_correctness),
        str(idle.score) if idle else "",
    )


def _describe_how(play: FoundPlay) -> str:
    how = ", ".join(describe_steps(play)) or tr("search.no-moves")
    wrong = list(_wrong_answers(play))
    return tr("search.play-with-harm", play=how, harm=join_names(wrong, "")) if wrong else how


def _wrong_answers(play: FoundPlay) -> Iterator[str]:
    """Yield a phrase for each kind of wrong answer, with its median count over the play's nights unless that is 0."""
    nights = [night.result.counts for night in play.nights]
    for kind in dict.fromkeys(kind for counts in nights for kind in counts):
        if count := median_low(counts.get(kind, 0) for counts in nights):
            yield tr("briefing.so-many", number=count, kind=anomaly_name(kind, count))


def _print_targets(level: Level, targets: Targets, kept: Sequence[str]) -> None:
    """Print each proposed promise and the stars as kept or changed, and warn about those that ask too little."""
    before = Promises.of_level(level).texts | {"stars": str([*level.score.stars])}
    after = targets.promises.texts | {"stars": str([*targets.stars])}
    for key, value in after.items():
        if key in kept:
            print(tr("search.yours", key=key, value=value))
        elif value == before[key]:
            print(tr("search.kept", key=key, value=value))
        else:
            print(tr("search.changed", key=key, value=value, old=before[key]))
    print()
    print_paragraph(describe_weak_promises(targets.promises))


def _diagnosis_lines(diagnosis: Diagnosis) -> Iterator[str]:
    yield format_paragraph(diagnosis.heading)
    for item in diagnosis.items:
        yield from hanging_indent("  - ", item, TABLE_WIDTH)
    if diagnosis.advice:
        yield from hanging_indent("  ", diagnosis.advice, TABLE_WIDTH)


def _play_lines(play: Mapping[str, Any]) -> list[str]:
    """Format a play as an item of a YAML list, on one line if it fits."""
    one_line = f"  - {format_flow(play)}"
    if text_width(one_line) <= TABLE_WIDTH:
        return [one_line]
    lines = []
    for key, value in play.items():
        if key == "moves":
            lines += ["moves:", *(f"  - {format_flow(move)}" for move in value)]
        else:
            lines += format_block({key: value})
    return [f"  - {lines[0]}", *(f"    {line}" for line in lines[1:])]

"""`capgame week`: a week on call, on the screen or played by a program; and weeks in `replay`, `rank` and `diff`."""

from __future__ import annotations

import argparse
import json
import sys
from collections.abc import Callable, Sequence
from contextlib import redirect_stdout, suppress
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

from capgame import week as weeks
from capgame.cli import arguments
from capgame.cli.app import INTERRUPTED
from capgame.cli.arguments import Argument, Command
from capgame.cli.output import WIDTH, Bar, complain, heads, print_json, print_table, read_text, write_text
from capgame.cli.play import ink_named, on_terminal
from capgame.cli.run_options import as_far_as_it_comes, pool_of
from capgame.draw.cells import hang
from capgame.errors import BadInput, CapgameError, Problem, Undecided, plain
from capgame.pool import in_order
from capgame.records.calendar import day_named
from capgame.records.verification import Recording, told_apart
from capgame.report.html import document, escaped
from capgame.report.spreadsheet import csv_line
from capgame.values.units import whole_number
from capgame.week import Week, WeekRecord, day_name
from capgame.words import joined, later, phrase, say

WEEKS, WEEKS_MOST = 143, 10_000  # to measure: a thousand nights
ARGUMENTS = (
    Argument("--seed", later("usage.week-seed"), "WORD"),
    Argument("--date", later("usage.week-date"), "DATE"),
    Argument("--policy", later("usage.week-policy"), "FILE"),
    Argument("--measure", later("usage.week-measure"), "FILE"),
    Argument("--weeks", later("usage.week-weeks", weeks=WEEKS), "N"),
    arguments.JSON,
    arguments.SAVES,
    arguments.INK,
)
EXAMPLES = ("capgame week --seed KIWI", "capgame week --seed KIWI --policy spare --json")


def act(options: argparse.Namespace) -> int:
    given = [name for name in ("seed", "date", "policy", "measure") if getattr(options, name) is not None]
    for one, other in (("seed", "date"), ("seed", "measure"), ("date", "measure"), ("policy", "measure")):
        if one in given and other in given:
            raise BadInput(Problem(f"--{one}", "", say("cli.with", other=f"--{other}"), say("cli.leave-one-out")))
    if options.measure is not None:
        return _measure(options)
    if options.weeks is not None:
        raise BadInput(Problem("--weeks", options.weeks, say("cli.without-measure"), say("cli.measure-advice")))
    name = next((weeks.week_named(getattr(options, by), f"--{by}") for by in ("seed", "date") if by in given), "")
    if options.policy is not None:
        return _headless(name, options)
    if options.json:
        raise BadInput(Problem("--json", "", say("cli.for-screen"), say("cli.policy-advice")))
    if "/" in (options.seed or options.date or ""):
        name = weeks.spelt(name)
    return open_week(options, name)


def open_week(options: argparse.Namespace, name: str) -> int:
    """On the screen; without a name, at the list of weeks."""
    ink = ink_named(options.ink)

    def load() -> Callable[[], int]:
        from capgame.tui.open_game import play
        from capgame.tui.week_screen import opening

        return partial(play, saves=options.saves, ink=ink, first=partial(opening, name))

    return on_terminal(load, say("week.no-terminal"))


def _headless(name: str, options: argparse.Namespace) -> int:
    """What a program has played is practice. What it prints is no part of the answer."""
    if not name or weeks.open_nights(WeekRecord(name)) < weeks.NIGHTS:  # it would tell of nights that are to come
        raise BadInput(Problem("--policy", options.policy, say("week.policy-for"), say("week.policy-advice")))
    with redirect_stdout(sys.stderr):
        week = weeks.play_week(Week(weeks.seed_of(name)), weeks.load_policy(options.policy))
    record = WeekRecord(name, practice=True).of(week)
    if options.json:
        print_json({**weeks.as_json(week, record), "policy": options.policy})
        return 0
    for night in week.booked:
        morning = phrase("{}.", weeks.name_of(night.pick)) if night.pick else ""
        told = (joined(morning, weeks.causes(night)), weeks.called_told(night), weeks.moves_told(night.moves))
        print(f"{day_name(night.day)} {weeks.mark_of(night)} {weeks.cost_told(night.cost)}")
        print(*(line for text in told if text for line in hang("  ", text, WIDTH)), sep="\n")
    print()
    for saving in (weeks.saving(week.seed, tuple(week.booked), night) for night in week.booked if night.pick):
        print(*hang("", saving.told, WIDTH), sep="\n")
    print(f"\n{weeks.shared(week, record)}")
    return 0


# ── `--measure`: a line of JSON for each thing that is measured, so that it can go on where it was ended.


def _measure(options: argparse.Namespace) -> int:
    count = WEEKS if options.weeks is None else whole_number(options.weeks, 1, WEEKS_MOST)
    if count is None:
        expected = say("errors.a-number-between", least=1, most=WEEKS_MOST)
        raise BadInput(Problem("--weeks", options.weeks, expected, say("cli.in-digits")))
    tasks, path = weeks.tasks(count), options.measure
    rows = _measured(path)
    with as_far_as_it_comes(), Bar("parts", len(tasks)) as bar:
        for task in tasks:
            if task not in rows:
                rows[task] = {"edition": weeks.EDITION, **weeks.measure(*task)}
                write_text(path, "--measure", (json.dumps(row) + "\n" for row in rows.values()))
            bar.done(" ".join(task))
    found = weeks.summary([rows[task] for task in tasks if task in rows])
    if options.json:
        print_json({"format": "capgame-weeks-measured-1", **found})
    else:
        _print_measured(found)
    return 0 if all(task in rows for task in tasks) else INTERRUPTED


def _measured(path: str) -> dict[tuple[str, str], dict[str, Any]]:
    """What is in the file already; one that holds anything else is left alone."""
    if not Path(path).exists():
        write_text(path, "--measure", [])  # whether it can be written is known before the work
    with suppress(ValueError, TypeError, KeyError):
        rows = [json.loads(line) for line in read_text(path, "--measure", 100_000_000).splitlines() if line.strip()]
        if all(row["edition"] == weeks.EDITION for row in rows):
            return {(row["part"], row["seed"]): row for row in rows}
    raise BadInput(Problem("--measure", path, say("cli.a-measure-file"), say("cli.name-another")))


def _print_measured(found: dict[str, Any]) -> None:
    counts = {name: found[name] for name in ("nights", "can_be_won", "choices", "won_both_ways")}
    print(*hang("", say("week.measured", **counts, fit=len(found["fit"])), WIDTH), "", sep="\n")
    print_table(heads("won", "of", "by"), [(str(it["won"]), str(it["of"]), by) for by, it in found["won_by"].items()])
    print()
    head = (say("cli.head-policy"), say("cli.head-won-of", weeks=found["weeks"]), *heads("score", "no-mornings"))
    rows = [
        (
            name,
            str(it["won"]),
            str(it["score"]),
            say(
                "week.measured-less",
                score=it["percent_less_score"],
                served=it["percent_less_served"],
                count=it["pairs"],
            ),
        )
        for name, it in found["policies"].items()
    ]
    print_table(head, rows)
    print()
    shares = [(name, *(f"{share}%" for share in it.values())) for name, it in found["improvements"].items()]
    print_table(heads("improvement", "best-quarter", "by-merit"), shares)


WEEK_COMMAND = Command(ARGUMENTS, EXAMPLES, act, (later("usage.week-about"),))


# ── `capgame tonight`: the week of the date; or the single shift of a day.

TONIGHT_ARGUMENTS = (
    Argument("--date", later("usage.tonight-date"), "DATE"),
    arguments.SAVES,
    arguments.INK,
)
TONIGHT_EXAMPLES = ("capgame tonight", "capgame tonight --date 2026-12-20")


def tonight_act(options: argparse.Namespace) -> int:
    if options.date is None:
        return open_week(options, weeks.this_week())
    day, ink = day_named(options.date), ink_named(options.ink)

    def load() -> Callable[[], int]:
        from capgame.tui.open_game import play

        return partial(play, saves=options.saves, ink=ink, tonight=day)

    return on_terminal(load)


TONIGHT_COMMAND = Command(TONIGHT_ARGUMENTS, TONIGHT_EXAMPLES, tonight_act)


# ── Codes of weeks, where others are of runs.

COLUMNS = ("rank", "who", "score", "outcome", "week", "nights", "note", "source")


def are_weeks(found: Sequence[Recording]) -> bool:
    return any(weeks.is_week(one.code) for one in found)


class Checked(NamedTuple):
    """A code that was played again: its record, its JSON and its lines; or why it is refused."""

    record: WeekRecord | None = None
    result: dict[str, Any] | None = None
    lines: tuple[str, ...] = ()
    why: str = ""
    exit_code: int = 0


def _check(code: str, name: str, before: str) -> Checked:
    try:
        if not weeks.is_week(code):
            raise BadInput(Problem(name, "", say("week.code.a-week"), say("week.code.apart")))
        week, record = weeks.verified(code, name, before)
    except CapgameError as error:
        return Checked(why=str(error), exit_code=error.exit_code)
    return Checked(record, weeks.as_json(week, record), tuple(weeks.lines(week, record)))


def replay(found: Sequence[Recording], options: argparse.Namespace) -> int:
    """It tells no more than the lines that were shared: whoever checks a friend's week may still want to play it."""
    if options.look:
        raise BadInput(Problem("--look", "", say("cli.for-weeks"), say("cli.weeks-advice")))
    checked = [_check(one.code, one.name, one.before) for one in found]
    for one in checked:
        if one.record is None:
            complain(one.why)
        elif not options.json:
            print(say("cli.week-verified", name=weeks.title_of(one.record.name), record=weeks.came(one.record)))
            print(*(line.lstrip("#") for line in one.lines[1:]), sep="\n")
    if options.json:
        documents = [
            {"name": one.name, "verified": not it.why, **({"why": it.why} if it.why else {"result": it.result})}
            for one, it in zip(found, checked, strict=True)
        ]
        alone = checked[0].result if len(checked) == 1 else None
        print_json(alone or {"format": "capgame-replays-1", "replays": documents})
    return min((one.exit_code for one in checked if one.exit_code), default=0)


def rank(found: Sequence[Recording], options: argparse.Namespace) -> int:
    """Each week by itself. Practice has no place; the same moves once more share one, and take none from others."""
    checked: list[Checked] = []
    with as_far_as_it_comes(), pool_of(options, most=len(found)) as pool, Bar("weeks", len(found)) as bar:
        for answer in in_order(pool, (partial(_check, one.code, one.name, one.before) for one in found)):
            checked.append(answer.result())
            bar.done()
    pairs = list(zip(told_apart(found), checked, strict=False))
    rows = _ranked([(one, it.record) for one, it in pairs if it.record])
    refused = [("", one.who, "", "", "", "", it.why, one.name) for one, it in pairs if it.why]
    if options.json:
        table = [dict(zip(COLUMNS, row, strict=True)) for row in (*rows, *refused)]
        print_json({"format": "capgame-week-ranking-1", "weeks": table})
    else:
        shown = [(str(row[0]), *map(str, row[2:6]), ": ".join(filter(None, (row[1], row[6])))) for row in rows]
        print_table(("", *heads("score", "ended", "week", "nights", "who")), shown)
        for row in refused:
            print(say("cli.refused", why=plain(row[6])))
    if options.csv:
        write_text(options.csv, "--csv", map(csv_line, (COLUMNS, *rows, *refused)))
    if options.html:
        write_text(options.html, "--html", [_page([*rows, *refused])])
    codes = {one.exit_code for one in checked} - {0}
    if len(checked) < len(found):
        return INTERRUPTED
    return 0 if not codes else Undecided.exit_code if codes == {Undecided.exit_code} else 1


def _ranked(good: Sequence[tuple[Recording, WeekRecord]]) -> list[tuple[Any, ...]]:
    rows: list[tuple[Any, ...]] = []
    first: dict[object, str] = {}  # whose these mornings and moves were first
    counted: dict[tuple[str, bool], list[int]] = {}  # the scores that have a place: of a week, in time or after it

    def order(record: WeekRecord) -> tuple[str, bool, bool, int]:
        return weeks.seed_name(record.name), record.practice, record.late, -record.score

    for one, record in sorted(good, key=lambda it: order(it[1])):
        week = weeks.seed_name(record.name)
        notes, scores = record.notes, counted.setdefault((week, record.late and weeks.is_dated(week)), [])
        place: int | str = ""
        if (week, record.nights) in first:
            notes = (*notes, say("week.note.same", who=first[week, record.nights]))
        if not record.practice:  # the clock stops at each page: two who play well make the very same moves
            place = 1 + sum(score > record.score for score in scores)
            scores += [record.score] * ((week, record.nights) not in first)
        first.setdefault((week, record.nights), one.who)
        rows.append(
            (place, one.who, record.score, record.outcome, record.name, record.marks, ", ".join(notes), one.name)
        )
    return rows


def _page(rows: Sequence[Sequence[object]]) -> str:
    head = "".join(
        f"<th>{name}</th>" for name in ("", *heads("who", "score", "ended", "week", "nights"), say("week.label.note"))
    )
    body = "\n".join(f"<tr>{''.join(f'<td>{escaped(str(cell))}</td>' for cell in row[:-1])}</tr>" for row in rows)
    table = f'<div class="wide"><table><thead><tr>{head}</tr></thead><tbody>\n{body}\n</tbody></table></div>'
    return document(
        f"{say('week.name')} · capgame", f'<header class="top"><h1>{say("week.name")}</h1></header>\n{table}'
    )


def diff(found: Sequence[Recording], options: argparse.Namespace) -> int:
    for one in found:
        if not weeks.is_week(one.code):
            raise BadInput(Problem("diff", one.name, say("week.code.a-week"), say("week.code.apart")))
    (a, of_a), (b, of_b) = (weeks.verified(one.code, one.name, one.before) for one in found)
    if not weeks.is_same_week(of_a, of_b):
        raise BadInput(Problem("diff", of_b.name, weeks.title_of(of_a.name), say("week.diff.one-week")))
    where = weeks.parted(of_a, of_b)
    if options.json:
        parted = where and {"day": where[0], "in": where[1]}
        both = {"a": weeks.as_json(a, of_a), "b": weeks.as_json(b, of_b)}
        print_json({"format": "capgame-week-diff-1", "parted": parted, **both})
        return 0
    print(f"{weeks.title_of(of_a.name)}\nA  {weeks.came(of_a)}\nB  {weeks.came(of_b)}\n")
    print(say(f"week.diff.{where[1]}", day=day_name(where[0])) if where else say("week.diff.never"))
    for pair in list(zip(a.booked, b.booked, strict=False))[where[0] if where else weeks.NIGHTS :]:
        print(f"\n{day_name(pair[0].day)}")
        for letter, night in zip("AB", pair, strict=True):
            morning = f"{weeks.name_of(night.pick)}; " if night.day else ""
            told = f"{weeks.mark_of(night)} {weeks.cost_told(night.cost)}; {morning}{weeks.moves_told(night.moves)}"
            print(*hang(f"  {letter} ", told, WIDTH), sep="\n")
    return 0

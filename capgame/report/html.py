"""One HTML file that needs nothing else: its style, its script and its data are inside, and it asks no network.

Rules:
1. Its Content-Security-Policy allows the two pieces that stand in the file by their hashes, and no request at all.
2. Whatever came from outside is escaped text, or in the data, which are packed; scripts only make text nodes of it.
3. The colours are the game's own (`draw/palette.py`), by day and by night as the reader has it.
"""

from __future__ import annotations

import base64
import hashlib
import json
import re
import zlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict
from html import escape
from importlib.resources import files

from capgame.draw.palette import DAY, NIGHT, Palette
from capgame.errors import plain, shorten
from capgame.game.result import Outcome, Result
from capgame.records.sharing import came, stars
from capgame.records.verification import Place
from capgame.report.spreadsheet import ending, in_a_line, night
from capgame.words import catalogue, listed, say, spoken, translation

_FIELD = re.compile(r"""\{\{(?:(\w+)|["']([\w.-]+)["'])\}\}""")  # a field, or in quotes the id of a sentence
_ID = re.compile(r'"((?:browser|cli|pages|words)\.[\w-]+)"')


def page(title: str, body: str, fields: Mapping[str, str], scripts: Sequence[str], data: object) -> str:
    """`body` and `scripts` are files of `web/`; `fields` are what stands in the body, as text."""
    filled = _FIELD.sub(lambda found: escaped(fields[found[1]] if found[1] else say(found[2], **fields)), _file(body))
    tip = '<div id="tip" role="tooltip" hidden></div>'
    there = f'<script type="application/octet-stream" id="data">{packed(data)}</script>'
    return document(title, f"{filled}\n{tip}\n{there}", _with_words("\n".join(map(_file, scripts))))


def _with_words(script: str) -> str:
    """With the sentences that it asks for, and the terms."""
    words = {}
    for id_ in (*_ID.findall(script), *catalogue("terms")):
        room = id_.partition(".")[0]
        words[id_] = translation(spoken(), room).get(id_) or catalogue(room)[id_]
    told = json.dumps(words, ensure_ascii=False).replace("<", r"\u003c")
    return script.replace("const WORDS = {};", f"const WORDS = {told};", 1)


def document(title: str, body: str, script: str = "") -> str:
    """The whole file. The body is markup: whatever came from outside has been `escaped` there."""
    style = f"{_colours()}\n{_file('page.css')}"
    allowed = f"style-src {_hash(style)}" + (f"; script-src {_hash(script)}" if script else "")
    policy = f"default-src 'none'; {allowed}; base-uri 'none'; form-action 'none'"
    last = f"<script>{script}</script>\n" if script else ""
    language = spoken().replace("_", "-")
    return f"""<!doctype html>
<html lang="{language}"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="{policy}">
<meta name="viewport" content="width=device-width, initial-scale=1"><meta name="color-scheme" content="dark light">
<title>{escaped(title)}</title>
<style>{style}</style></head><body>
{body}
{last}</body></html>
"""


def packed(data: object) -> str:
    """JSON, deflated, in base64: frames of a run are much alike."""
    text = json.dumps(data, separators=(",", ":"), ensure_ascii=False)
    return base64.b64encode(zlib.compress(text.encode(errors="replace"), 9)).decode("ascii")


def escaped(text: str) -> str:
    """Text as it stands in markup and in attributes."""
    return escape(plain(str(text)))


def _file(name: str) -> str:
    return files("capgame.report").joinpath("web", name).read_text("utf-8")


def _hash(text: str) -> str:
    return f"'sha256-{base64.b64encode(hashlib.sha256(text.encode()).digest()).decode('ascii')}'"


def _colours() -> str:
    return f":root {{ {_variables(NIGHT)} }}\n@media (prefers-color-scheme: light) {{ :root {{ {_variables(DAY)} }} }}"


def _variables(palette: Palette) -> str:
    return " ".join(f"--{name}: {colour};" for name, colour in asdict(palette).items())


# ── A ranking as a page without a script: who came to what, and how uptime and truth were traded.

BARS, WHOLE = 10, 1000  # bars of the histogram; points
WIDTH, HEIGHT, FOOT = 560, 280, 34
BLOCK = 16  # height of one run, where there is room
JUST_KEPT = 500  # points of a budget that is just spent
HEAD = ("", "who", "score", "", "uptime", "truth", "level", "night", "strategy", "moves", "")


def ranking_page(places: Sequence[Place]) -> str:
    """Of each run its name, on a bar, a dot and a row; what is double is named, and what is refused says why."""
    good = [(place, result) for place in places if (result := place.judged.result)]
    shifts = [(place, result) for place, result in good if not place.judged.attack]  # an attack has no score
    refused = [place for place in places if not place.judged.result]
    double = sum(bool(place.note) for place, _ in good)
    said = [say("pages.rank-names", count=len({place.judged.recording.who for place, _ in good}))]
    said += [say("pages.rank-double", double=double)] if double else []
    said += [say("pages.rank-refused", count=len(refused))] if refused else []
    body = [
        f'<header class="top"><div><h1>{say("pages.rank-verified", good=len(good), count=len(places))}</h1>',
        f"<p>{escaped(say('pages.rank-about', counts=listed(said, '')))}</p></div></header>",
        f'<main class="charts">{_histogram(shifts)}{_trade(shifts)}</main>',
        *_table(good),
        *_refused(refused),
    ]
    return document(f"{len(places)} runs · capgame", "\n".join(body))


def _svg(title: str, parts: Iterator[str]) -> str:
    picture = f'<svg viewBox="0 0 {WIDTH} {HEIGHT + FOOT}" role="img" aria-label="{title}">{"".join(parts)}</svg>'
    return f"<section><h2>{title}</h2>{picture}</section>"


def _named(place: Place, result: Result) -> str:
    """What a pointer reads."""
    ending = came(result.outcome, result.stars, result.score)
    return f"<title>{escaped(f'{place.judged.recording.who}: {ending}, {result.offer}')}</title>"


def _hue(result: Result) -> str:
    return {Outcome.WON: "ok", Outcome.LOST: "wrong", Outcome.PENDING: "link"}[result.outcome]


# ── both pictures


def _histogram(good: Sequence[tuple[Place, Result]]) -> str:
    """A block a run, in the column of its score."""
    columns: list[list[tuple[Place, Result]]] = [[] for _ in range(BARS)]
    for place, result in good:
        columns[min(BARS - 1, result.score * BARS // WHOLE)].append((place, result))
    block, wide = min(BLOCK, (HEIGHT - 20) / max(1, *map(len, columns))), WIDTH / BARS
    gap = 1.5 if block > 4 else 0

    def parts() -> Iterator[str]:
        for number, column in enumerate(columns):
            x = number * wide
            for level, (place, result) in enumerate(sorted(column, key=lambda each: each[1].score)):
                y = HEIGHT - (level + 1) * block
                yield f'<rect x="{x + 2:.1f}" y="{y:.1f}" width="{wide - 4:.1f}" height="{block - gap:.1f}" rx="2" '
                yield f'class="{_hue(result)}">{_named(place, result)}</rect>'
            if column:
                top = HEIGHT - len(column) * block - 6
                yield f'<text x="{x + wide / 2:.1f}" y="{top:.1f}" text-anchor="middle">{len(column)}</text>'
            yield f'<text x="{x + 2:.1f}" y="{HEIGHT + 18}" class="axis">{number * WHOLE // BARS}</text>'
        yield f'<path d="M0 {HEIGHT}H{WIDTH}" class="rule"/>'

    return _svg(say("pages.rank-by-score"), parts())


def _trade(good: Sequence[tuple[Place, Result]]) -> str:
    """Uptime against truth: what lies right of one line and above the other kept both promises."""
    left, top = 34, 8
    width, height = WIDTH - left - 10, HEIGHT - top

    def across(points: int) -> float:
        return left + width * points / WHOLE

    def up(points: int) -> float:
        return top + height * (1 - points / WHOLE)

    def parts() -> Iterator[str]:
        kept, floor = across(JUST_KEPT), up(JUST_KEPT)
        yield f'<rect x="{kept}" y="{top}" width="{left + width - kept}" height="{floor - top}" class="kept"/>'
        uptime, truth = say("pages.uptime-points"), say("pages.truth-points")
        yield f'<text x="{kept + 8}" y="{floor - 8}" class="axis">{say("pages.rank-both-kept")}</text>'
        yield f'<path d="M{left} {top}V{HEIGHT}H{left + width}" class="rule"/>'
        yield f'<text x="{left + width}" y="{HEIGHT + 18}" text-anchor="end" class="axis">{uptime}</text>'
        yield f'<text transform="translate(22 {top}) rotate(-90)" text-anchor="end" class="axis">{truth}</text>'
        for place, result in reversed(good):
            x, y = across(result.uptime.points), up(result.truth.points)
            yield f'<circle cx="{x:.1f}" cy="{y:.1f}" r="6" class="{_hue(result)}">{_named(place, result)}</circle>'

    return _svg(say("pages.rank-traded"), parts())


# ── the tables


def _table(good: Sequence[tuple[Place, Result]]) -> Iterator[str]:
    yield '<div class="wide"><table><thead><tr>'
    heads = (name and say(f"cli.head-{name}") for name in HEAD)
    yield "".join(f"<th>{head}</th>" for head in heads) + "</tr></thead><tbody>"
    for place, result in good:
        who, moves = shorten(place.judged.recording.who, 60), len(result.moves_done)
        won = "" if result.outcome is Outcome.PENDING else stars(result.stars)
        came_to = ("", ending(place, result)) if place.judged.attack else (result.score, won)
        points = (result.uptime.points, result.truth.points)
        cells = (
            place.rank,
            who,
            *came_to,
            *points,
            place.judged.level,
            night(place, result),
            result.offer,
            moves,
        )
        row = "".join(f"<td>{escaped(str(cell))}</td>" for cell in cells)
        yield f'<tr>{row}<td class="late">{escaped(place.note)}</td></tr>'
    yield "</tbody></table></div>"


def _refused(refused: Sequence[Place]) -> Iterator[str]:
    if refused:
        yield f"<h2>{say('pages.rank-refused-head')}</h2><ul>"
        yield from (f"<li>{escaped(in_a_line(place.note))}</li>" for place in refused)
        yield "</ul>"

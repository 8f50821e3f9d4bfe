"""Puts what was found into a level's `plays`: `best OFFER`, `best known` for the reference's offer, and fallbacks."""

from capgame.analyses.reruns.trials import run_play
from capgame.authoring.lint.variations import reference_play
from capgame.authoring.search.explorer import CLEAR_GAIN
from capgame.levels.loader import load_text
from capgame.levels.nights import draw_night
from capgame.levels.paging import page_times
from capgame.levels.reference_plays import best_play_name, fallback_name, is_fallback, offer_of_play
from capgame.levels.scenarios import force_cause
from capgame.levels.yaml.layout import read_layout
from capgame.levels.yaml.writer import format_flow
from capgame.values.page_instants import parse_leading_instant

LINE_LENGTH = 130


def with_best_plays(search, plans):
    """Return the level's text with each plan whose offer has no best play yet, or a clearly worse one."""
    level = search.level
    text = level.source
    entries = {entry["name"]: entry for entry in read_layout(text).root.data["plays"]}
    for offer, plan in plans.items():
        if any(search.value(other) + CLEAR_GAIN > search.value(plan) for other in search.named_plans(offer)):
            continue
        is_references = offer == offer_of_play(level, reference_play(level))
        name = best_play_name("known" if is_references else offer)
        entry = _entry(name, plan, level, entries.get(name, {}))
        entry["expect"] = _true_claims(load_text(_with_entry(text, entry), level.path), name)
        text = _with_entry(text, entry)
    return text


def with_fallbacks(level, fallbacks):
    """Return the level's text with these plays, each of which wins its own night, as its only fallbacks."""
    text = level.source
    for play in level.plays:
        if is_fallback(level, play):
            start, end = _entry_spans(text)[play.name]
            text = text[:start] + text[end:]
    for choices in fallbacks:
        name = fallback_name(choices.offer, choices.seed)
        entry = {
            "name": name,
            "strategy": choices.offer,
            "seed": choices.seed,
            "knobs": dict(choices.knobs),
            "moves": list(choices.moves),
        }
        entry = {key: value for key, value in entry.items() if value}
        entry["expect"] = _true_claims(load_text(_with_entry(text, entry), level.path), name)
        text = _with_entry(text, entry)
    return text


def _with_entry(text, entry):
    """Put the play in place of the one with its name, or else last."""
    spans = _entry_spans(text)
    last_end = max(end for _, end in spans.values())
    start, end = spans.get(entry["name"], (last_end, last_end))
    return text[:start] + _format_entry(entry) + text[end:]


def _entry_spans(text):
    """Return the offsets at which each play's lines start and end, by its name."""
    plays = read_layout(text).root.get("plays")
    spans = {}
    for entry, data in zip(plays.entries, plays.data, strict=True):
        start = text.rindex("\n", 0, entry.start) + 1
        end = text.index("\n", entry.value.end - 1) + 1
        spans[data["name"]] = start, end
    return spans


def _format_entry(entry):
    """Write a play as the shipped levels do: on one line if it fits, and else with a line for each move."""
    fields = {}
    for key, value in entry.items():
        text = f"[{', '.join(value)}]" if isinstance(value, list) else format_flow(value)
        fields[key] = f"{key}: {text}"
    line = f"  - {{{', '.join(fields.values())}}}\n"
    if len(line) <= LINE_LENGTH:
        return line
    if "moves" in entry:
        fields["moves"] = "\n      - ".join(["moves:", *entry["moves"]])
    return "  - " + "\n    ".join(fields.values()) + "\n"


def _entry(name, plan, level, old):
    usual_knobs = next(iter(plan.knobs.values()))
    entry = {
        "name": name,
        "strategy": plan.offer,
        "cause": old.get("cause"),
        "knobs": dict(usual_knobs),
        "knobs-by-cause": {cause: dict(knobs) for cause, knobs in plan.knobs.items() if knobs != usual_knobs},
        "moves": _written_moves(plan, level),
        "expect": old.get("expect"),
    }
    return {key: value for key, value in entry.items() if value}


def _written_moves(plan, level):
    """Return the moves of all causes in order of time, each with its `if`."""
    causes_by_line = {}
    positions = {}
    for cause, script in plan.scripts.items():
        night = force_cause(level, cause) if cause else draw_night(level)
        for line in script:
            causes_by_line.setdefault(line, []).append(cause)
            positions.setdefault(line, parse_leading_instant(line, page_times(night)))
    moves = []
    for line in sorted(positions, key=positions.get):
        causes = causes_by_line[line]
        moves.append(line if len(causes) == len(plan.scripts) else f"{line} if {' or '.join(causes)}")
    return moves


def _true_claims(level, name):
    """Return the play's claims if they still hold, or else one about its stars."""
    (play,) = (play for play in level.plays if play.name == name)
    outcome = run_play(level, play)
    stars = outcome.run.result.stars
    hides_third_star = stars == 3 and "stars is 3" not in play.expect  # the lint reports that
    if play.expect and not outcome.failed and not hides_third_star:
        return list(play.expect)
    return [f"stars is {stars}" if stars else "outcome is lost"]

"""Renews shipped levels' plays or checked nights: `python -m tests.known_plays nights|plays|fallbacks [LEVEL ...]`."""

import argparse
from pathlib import Path

from capgame.levels.catalogue import find_level
from capgame.levels.discovery import shipped_ids
from tests.known_plays.fallbacks import find_fallbacks
from tests.known_plays.nights import find_nights, write_nights
from tests.known_plays.search import OfferSearch
from tests.known_plays.writing import with_best_plays, with_fallbacks


def renew_plays(level, runs):
    search = OfferSearch(level, runs)
    plans = search.best_plans()
    Path(level.path).write_text(with_best_plays(search, plans), encoding="utf-8", newline="\n")
    values = ", ".join(f"{offer} {search.value(plan):.0f}" for offer, plan in plans.items())
    print(f"{level.id}: {values} ({search.runner.runs} runs)", flush=True)


def renew_fallbacks(level):
    fallbacks = find_fallbacks(level)
    Path(level.path).write_text(with_fallbacks(level, fallbacks), encoding="utf-8", newline="\n")
    print(f"{level.id}: {len(fallbacks)} fallbacks", flush=True)


def renew_nights(level):
    passed, failed = find_nights(level)
    write_nights(level, passed)
    print(f"{level.id}: {len(passed)} nights passed, {len(failed)} failed", *failed, flush=True)


def main():
    parser = argparse.ArgumentParser(prog="python -m tests.known_plays", description=__doc__)
    parser.add_argument("job", choices=["nights", "plays", "fallbacks"])
    parser.add_argument("levels", nargs="*", metavar="LEVEL", help="by default, all")
    parser.add_argument("--runs", type=int, default=60, help="the search's budget for each offer")
    options = parser.parse_args()
    if unknown := sorted(set(options.levels) - set(shipped_ids())):
        parser.error(f"not a shipped level: {', '.join(unknown)}; `capgame levels` lists their ids")
    for level in map(find_level, options.levels or sorted(shipped_ids())):
        if options.job == "plays":
            renew_plays(level, options.runs)
        elif options.job == "fallbacks":
            renew_fallbacks(level)
        else:
            renew_nights(level)


if __name__ == "__main__":
    main()

"""The class's results, read from the players' saves, for the teacher's page and its CSV export."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass

from capgame.records.progress import BestRun, LevelStats, Progress
from capgame.records.replay_file import ASSISTED_VALUES
from capgame.records.share_text import format_stars
from capgame.render.report.spreadsheet import csv_line
from capgame.web.server.access import Player
from capgame.week import WON_MARK, WeekRecord, load_records

COLUMNS = (
    "player", "level", "stars", "score", "played", "won", "night", "strategy", "moves", "uptime", "truth",
    "uptime_percent", "truth_percent", "assisted",
)  # fmt: skip


@dataclass(frozen=True, slots=True)
class LevelStanding:
    """A player's record in one level."""

    level: str
    best: LevelStats
    run: BestRun | None
    hollow_stars: int
    is_assisted: bool  # the best run used a rewind or hindsight

    @property
    def drawn_stars(self) -> str:
        return format_stars(self.best.stars, self.hollow_stars)


@dataclass(frozen=True, slots=True)
class PlayerResults:
    name: str
    playing: bool
    standings: tuple[LevelStanding, ...]
    weeks: tuple[WeekRecord, ...] = ()  # first attempts only

    @property
    def stars(self) -> int:
        return sum(standing.best.stars for standing in self.standings)

    @property
    def hollow_stars(self) -> int:
        return sum(standing.hollow_stars for standing in self.standings)

    def standing_in(self, level: str) -> LevelStanding | None:
        return next((standing for standing in self.standings if standing.level == level), None)


def collect_results(players: Iterable[Player], playing: Collection[str], levels: Sequence[str]) -> list[PlayerResults]:
    """Return one row per player, in the given order, with the levels in which they have finished a shift."""
    saves = ((player, Progress(player.folder)) for player in players)
    return [
        PlayerResults(player.name, player.id in playing, tuple(_standings(save, levels)), tuple(load_records(save)))
        for player, save in saves
    ]


def _standings(progress: Progress, levels: Sequence[str]) -> Iterable[LevelStanding]:
    for level in levels:
        best = progress.best(level)
        if best.played:
            yield LevelStanding(
                level, best, progress.best_run(level), progress.hollow(level), progress.best_went_back(level)
            )


def played_levels(rows: Sequence[PlayerResults], levels: Sequence[str]) -> list[str]:
    return [level for level in levels if any(row.standing_in(level) for row in rows)]


def results_csv(rows: Sequence[PlayerResults]) -> str:
    """Return one line per player and level, and one per week. For a week, `played` and `won` count nights."""
    lines: list[Sequence[str | float]] = []
    for row in rows:
        for standing in row.standings:
            best, run = standing.best, standing.run
            totals = (standing.level, best.stars, best.score, best.played, best.won)
            lines.append((row.name, *totals, *_best_run_cells(run), ASSISTED_VALUES[standing.is_assisted]))
        lines += [
            (row.name, "week", "", week.score, len(week.nights), week.marks.count(WON_MARK), week.name)
            for week in row.weeks
        ]
    return "".join(csv_line((*line, *[""] * (len(COLUMNS) - len(line)))) for line in (COLUMNS, *lines))


def results_csv_for_excel(rows: Sequence[PlayerResults]) -> str:
    """Return `results_csv` with a byte order mark, without which Excel garbles names that are not ASCII."""
    return "\ufeff" + results_csv(rows).replace("\n", "\r\n")


def _best_run_cells(run: BestRun | None) -> tuple[str | float, ...]:
    if run is None:
        return ("",) * (COLUMNS.index("assisted") - COLUMNS.index("night"))
    percentages = ("" if ppm is None else ppm // 100 / 100 for ppm in (run.uptime_ppm, run.truth_ppm))
    return (run.night, run.offer, run.moves, run.uptime, run.truth, *percentages)

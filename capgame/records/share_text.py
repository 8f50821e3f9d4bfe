"""The text with which a player shares a run in a chat.

    #capgame first-cut, night KIWI: won ★★★ 861 of 1000
    #uptime ████▇▇▆▆▆▆ 755 #correctness ██████████ 1000
    capgame replay cap1:04XG04K6D5S76X1DCDTQ9FP0GQ94CBR16G474...
    #the game is at https://example.org/capgame

Pasted into a shell, it verifies the code, because the other lines are comments. Interactive zsh has no comments, but it
reports those lines and still runs the command. The alternatives are worse: `:` is an error in PowerShell, and chats
replace quotes.

Pasted into capgame, the first line is an extra claim that must be true. The last line appears only if a homepage is
known. If the address of a playable site is set, the code becomes a link to it.
"""

from __future__ import annotations

import math
import re
from collections.abc import Sequence
from dataclasses import replace

from capgame.errors import NotVerified, sanitize
from capgame.game.results.schema import budget_burn_series
from capgame.game.runs import ScoredRun
from capgame.game.scoring.budgets import RunOutcome
from capgame.game.shell_commands import command_for_recipient
from capgame.i18n import tr, tr_lazy
from capgame.levels.level import Level
from capgame.records.best_known import BEST_KNOWN_MARK
from capgame.records.links import ShareLink
from capgame.records.replay_file import Replay
from capgame.records.share_code import encode_run

STARS_MAX = 3
SPARKLINE_GLYPHS = "▁▂▃▄▅▆▇█"
SPARKLINE_WIDTH = 10  # characters
OUTCOME_LABELS = {
    "won": tr_lazy("records.ended-won"),
    "lost": tr_lazy("records.ended-lost"),
    "pending": tr_lazy("records.ended-stopped"),
}
# Share texts are parsed by other versions in other languages, so these words are never translated.
SHARED_OUTCOME_WORDS = {"won": "won", "lost": "lost", "pending": "stopped"}
OUTCOME_BY_SHARED_WORD = {word: outcome for outcome, word in SHARED_OUTCOME_WORDS.items()}

_WRAPPING_AND_QUOTES = re.compile(r"[>\s]+")  # chats wrap and quote lines anywhere
_SHARE_HEADER = re.compile(
    "#capgame([a-z0-9-]+),night([0-9A-Z]+):(won|lost|stopped)([★✧☆]*)([0-9]{1,4})of1000"
    "(?:#uptime[^#]{1,30}#(?:correctness|truth)[^#]{1,30}?)?"  # `truth` up to version 0.4.0
    "(?:capgamereplay(?:https?://[^#]*#)?)?$"  # the code follows
)


def format_share_text(
    run: ScoredRun,
    home: str = "",
    site: str = "",
    went_back: bool | None = None,
    *,
    best_known: int | None = None,
) -> str:
    """Return a run's share text. `home` is where to get the game, and `site` is where to play it.

    `best_known` is the score of the night's best known play, which is mentioned if the run has reached it.
    Raises BadInput if the level is too large for a code.
    """
    level = run.loaded_level
    result = run.result
    uptime, truth = result.uptime, result.truth
    unserved, wrong = map(_budget_sparkline, budget_burn_series(result))
    ending = format_outcome(
        result.outcome, result.stars, result.score, went_back=bool(went_back), endings=SHARED_OUTCOME_WORDS
    )
    code = encode_run(run, went_back)
    code = ShareLink(code).at(site) if site else code
    game = homepage_lines("" if site else home)
    if level.is_attack and not result.moves:
        return "\n".join([_format_attack_challenge(level), command_for_recipient("try", code, level), *game])
    lines = [
        f"#capgame {level.id}, night {result.seed.strip()}: {ending} of 1000",
        f"#uptime {unserved} {uptime.points} #correctness {wrong} {truth.points}",
        command_for_recipient("replay", code, level),
        *([f"#not a score: only {sanitize(result.cause)} was played"] if result.cause_forced else []),
        *([] if went_back else _best_known_lines(result.score, best_known)),
        *game,
    ]
    return "\n".join(lines)


def _best_known_lines(score: int, known: int | None) -> list[str]:
    if known is None or score < known:
        return []
    return [f"#{BEST_KNOWN_MARK} {'beat' if score > known else 'matched'} the best known play on this night: {known}"]


def _format_attack_challenge(attacked: Level) -> str:
    from capgame.game.puzzles.defence import attack_price

    return f"#capgame {tr('puzzles.chat-dare', puzzle=sanitize(attacked.title), price=attack_price(attacked))}"


def homepage_lines(home: str) -> list[str]:
    """Return the shell comment that says where to get the game, or no lines without a homepage."""
    return [f"#the game is at {home}"] if home else []


def format_outcome(
    outcome: str, won: int, score: object, *, went_back: bool = False, endings: dict[str, str] = OUTCOME_LABELS
) -> str:
    """Format `won ★★★ 861` for `won` stars. A stopped run shows no stars, and a rewound run shows hollow ones."""
    shown = format_stars(won, hollow=won * went_back)
    return f"{endings[outcome]} {score}" if outcome == RunOutcome.PENDING else f"{endings[outcome]} {shown} {score}"


def format_stars(won: int, hollow: int = 0) -> str:
    """Draw `won` stars, of which `hollow` were won with a rewind or the what-if."""
    return "★" * (won - hollow) + "✧" * hollow + "☆" * (STARS_MAX - won)


def _budget_sparkline(spent: Sequence[float]) -> str:
    """Draw the remaining error budget over time, given the share spent by each second."""
    # The number of seconds that have elapsed at each glyph.
    seconds = (math.ceil(len(spent) * step / SPARKLINE_WIDTH) for step in range(1, SPARKLINE_WIDTH + 1))
    remaining = (max(0.0, 1 - spent[second - 1]) if second else 1 for second in seconds)
    return "".join(SPARKLINE_GLYPHS[round(share * (len(SPARKLINE_GLYPHS) - 1))] for share in remaining)


def add_header_claims(replay: Replay, text: str) -> Replay:
    """Add the claims of a share header in `text` to a replay. Raises NotVerified if it names another level or seed."""
    match = _SHARE_HEADER.search(_WRAPPING_AND_QUOTES.sub("", text))
    if not match:
        return replay
    level, night, ending, shown, score = match.groups()
    if (level, night) != (replay.level, replay.seed):
        difference = tr("records.text-differs", level=level, night=night, seed=replay.seed, its_level=replay.level)
        raise NotVerified(tr("records.not-verified-why", what=difference), of=replay.name)
    claims = {"outcome": OUTCOME_BY_SHARED_WORD[ending], "score": score} | (
        {"stars": str(len(shown) - shown.count("☆"))} if shown else {}
    )
    return replace(replay, claims=replay.claims | claims, went_back="✧" in shown or replay.went_back)

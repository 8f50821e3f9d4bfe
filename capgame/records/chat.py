"""A run as a text for a chat: what it came to, how its budgets went, and the code.

    #capgame first-cut, night KIWI: won ★★★ 861 of 1000
    #uptime ████▇▇▆▆▆▆ 756 #truth ██████████ 1000
    capgame replay cap1:04XG04K6D5S76X1DCDTQ9FP0GQ94CBR16G474...
    #the game is at https://example.org/capgame

Pasted into a shell as it is, it verifies the code: what begins with # is a comment there. (An interactive zsh
knows none, says so, and goes on to the code. It would take `:`, which is an error to PowerShell, or all of it in
quotes, which chats replace by others.) Pasted into capgame, the first line is one more claim, which has to be true.
The last one is there if an address is known. Where that of a page that plays is set, the code is a link to it.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace
from itertools import accumulate

from capgame.errors import NotVerified, plain
from capgame.game.result import Half, Number, Result
from capgame.game.score import Outcome
from capgame.levels.level import Level
from capgame.records.capreplay import Replay
from capgame.records.code import encode
from capgame.records.links import Link
from capgame.values.units import SECOND_US
from capgame.words import ENGLISH, later, say, speaking

STARS_MOST = 3
SPARK = "▁▂▃▄▅▆▇█"
SPARKS = 10  # characters
ENDINGS = {
    "won": later("records.ended-won"),
    "lost": later("records.ended-lost"),
    "pending": later("records.ended-stopped"),
}
OUTCOMES = {said: outcome for outcome, said in ENDINGS.items()}

_BETWEEN = re.compile(r"[>\s]+")  # chats wrap anywhere, and quote
_HEAD = re.compile(
    "#capgame([a-z0-9-]+),night([0-9A-Z]+):(won|lost|stopped)([★✧☆]*)([0-9]{1,4})of1000"
    "(?:#uptime[^#]{1,30}#truth[^#]{1,30}?)?(?:capgamereplay(?:https?://[^#]*#)?)?$"  # and then the code
)


def told(result: Result, level: Level, home: str = "", site: str = "", went_back: bool | None = None) -> str:
    """`home` is where others get the game, and `site` where they can play it. Raises BadInput where the level is too
    large for a code."""
    uptime, truth, seconds = result.uptime, result.truth, len(result.timeline)
    unserved = _spark(uptime, ((row.second, row.offered - row.in_time) for row in result.timeline), seconds)
    wrong = _spark(truth, ((one.at_us // SECOND_US, one.price) for one in result.anomalies), seconds)
    with speaking(ENGLISH):  # it is read back, by a game in any language
        ending = came(result.outcome, result.stars, result.score, went_back=bool(went_back))
    code = encode(result, level, went_back)
    code = Link(code).at(site) if site else code
    game = where("" if site else home)
    if level.is_attack and not result.moves:
        return "\n".join([_dare(level), f"capgame try {code}", *game])
    lines = [
        f"#capgame {level.id}, night {result.seed.strip()}: {ending} of 1000",
        f"#uptime {unserved} {uptime.points} #truth {wrong} {truth.points}",
        f"capgame replay {code}",
        *game,
    ]
    return "\n".join(lines)


def _dare(attacked: Level) -> str:
    from capgame.chair.defence import price

    return f"#capgame {say('chair.chat-dare', puzzle=plain(attacked.title), price=price(attacked))}"


def where(home: str) -> list[str]:
    """To get the game, as a comment behind a command."""
    return [f"#the game is at {home}"] if home else []


def came(outcome: str, won: int, score: object, *, went_back: bool = False) -> str:
    """`won ★★★ 861`; stars are for a shift that is over, and hollow where its player went back."""
    shown = stars(won).replace("★", "✧") if went_back else stars(won)
    return f"{ENDINGS[outcome]} {score}" if outcome == Outcome.PENDING else f"{ENDINGS[outcome]} {shown} {score}"


def stars(won: int) -> str:
    return "★" * won + "☆" * (STARS_MOST - won)


def _spark(half: Half, costs: Iterable[tuple[int, Number]], seconds: int) -> str:
    """What was left of a budget, from the first second to the last."""
    spent = [0.0] * SPARKS
    for second, cost in costs:
        spent[min(SPARKS - 1, second * SPARKS // max(1, seconds))] += cost
    share = half.spent / half.budget / (sum(spent) or 1) if half.budget else 0
    left = (max(0.0, 1 - share * so_far) for so_far in accumulate(spent))
    return "".join(SPARK[round(each * (len(SPARK) - 1))] for each in left)


def with_what_was_said(replay: Replay, text: str) -> Replay:
    """The replay of a code, with what a text before it claims of it. Raises NotVerified where that is another run."""
    found = _HEAD.search(_BETWEEN.sub("", text))
    if not found:
        return replay
    level, night, ending, shown, score = found.groups()
    if (level, night) != (replay.level, replay.seed):
        what = say("records.text-differs", level=level, night=night, seed=replay.seed, its_level=replay.level)
        raise NotVerified(plain(say("records.not-verified-why", name=replay.name, what=what)))
    said = {"outcome": OUTCOMES[ending], "score": score} | (
        {"stars": str(len(shown) - shown.count("☆"))} if shown else {}
    )
    return replace(replay, claims=replay.claims | said)

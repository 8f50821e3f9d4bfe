"""The result of the same moves under each of the level's hidden causes."""

from __future__ import annotations

from capgame.analyses.account.investigation import observed_account
from capgame.analyses.reruns.crashes import reporting_crash
from capgame.analyses.reruns.steps import Steps
from capgame.game.runs import ScoredRun
from capgame.i18n import punctuate, tr_prose
from capgame.levels.nights import night_cause
from capgame.levels.scenarios import force_cause
from capgame.views.account.items import count_harm, with_product
from capgame.views.debrief.other_causes import CauseOutcome


def rerun_with_each_cause(scored: ScoredRun) -> Steps[tuple[CauseOutcome, ...]]:
    """Rerun the moves under every cause of the level, tonight's first.

    The moves keep their times, because the player could not have told the causes apart.
    """
    level = scored.loaded_level
    tonight = night_cause(level, scored.result.seed)
    choices = scored.choices
    outcomes = []
    for cause in (tonight, *(other for other in level.causes if other != tonight)):
        with reporting_crash(level):
            run = choices.run(force_cause(level, cause.name), traced=False)
        (third_star,) = level.third_stars([cause.name]) if len(level.stars_on_any_night) > 2 else (0,)
        rerun = run.result
        worst = observed_account(run).main_item
        cost = punctuate("{}.", with_product(worst, count_harm(worst))) if worst else ""
        outcomes.append(
            CauseOutcome(tr_prose(cause.was), cause == tonight, rerun.won, rerun.stars, rerun.score, cost, third_star)
        )
        yield None
    return tuple(outcomes)

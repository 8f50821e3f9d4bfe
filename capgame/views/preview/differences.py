"""The figures of a preview: for each group, how many more or fewer requests go wrong with the move than without it."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from capgame.i18n import tr
from capgame.views.claims import Claim, WrongAnswers
from capgame.views.preview.claims import Predicted, RequestsServed
from capgame.views.preview.trial import Observation, Trial
from capgame.views.wording.regions import group_name

# A move also perturbs message timing, so a smaller difference is shown but not held against it.
MIN_COUNT_CHANGE = 3


class Difference(NamedTuple):
    text: str  # "41 fewer unserved in EU"
    more: int  # negative if the move helps
    claims: tuple[Claim, ...]
    is_stranded: bool = False  # by the end, none of the group's requests is served


def list_differences(trial: Trial) -> list[Difference]:
    """Return the differences, worst first. A group that stays stranded is listed even if nothing changes for it."""
    differences: list[Difference] = []
    for outcome, baseline in zip(trial.outcome.products, trial.baseline.products, strict=True):
        if outcome.overall and baseline.overall:
            last = outcome.with_faults or outcome.overall
            for group in outcome.overall.wrong_answers:
                differences += _of_group(trial, outcome.name, group, outcome.overall, baseline.overall, last)
    return sorted(differences, key=lambda difference: -difference.more)


def _of_group(
    trial: Trial, product: str, group: str, seen: Observation, usual: Observation, last: Observation
) -> Iterator[Difference]:
    def predict(fact: Claim, baseline: Claim) -> tuple[Claim, ...]:
        return Predicted(trial.plan, trial.move.text, fact), Predicted(trial.plan, "", baseline)

    name = group_name(group, product)
    served, otherwise, lately = (each.served(product, group) for each in (seen, usual, last))
    more, is_stranded = _unserved(served) - _unserved(otherwise), bool(lately.total) and not lately.served
    is_stranded &= _unserved(served) >= MIN_COUNT_CHANGE
    if is_stranded and -MIN_COUNT_CHANGE < more <= 0:
        text = tr("preview.still-unserved", figure=_unserved(served), group=name)
        yield Difference(text, 0, predict(served, otherwise), is_stranded)
    elif more:
        text = tr("preview.more-unserved" if more > 0 else "preview.fewer-unserved", figure=abs(more), group=name)
        yield Difference(text, more, predict(served, otherwise), is_stranded)
    if more := seen.wrong_answers[group] - usual.wrong_answers[group]:
        text = tr("preview.more-wrong" if more > 0 else "preview.fewer-wrong", figure=abs(more), group=name)
        facts = (
            WrongAnswers(product, (group,), each.since, each.until, each.wrong_answers[group]) for each in (seen, usual)
        )
        yield Difference(text, more, predict(*facts))


def _unserved(requests: RequestsServed) -> int:
    return requests.total - requests.served

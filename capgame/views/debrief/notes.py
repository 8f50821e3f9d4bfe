"""What a result adds to its account: the items on its own meters, the checker's words, and what the meters hide."""

from __future__ import annotations

from collections import Counter

from capgame.analyses.account.items import Account, Item
from capgame.analyses.account.reasons import DirtyReads
from capgame.analyses.correctness import ANY_KIND, result_correctness
from capgame.checkers.anomaly import AnomalyKind
from capgame.game.config import build_workload
from capgame.game.results.schema import RunResult, product_results, standing_anomalies
from capgame.game.runs import ScoredRun
from capgame.i18n import in_level_words, join_sentences, punctuate, tr
from capgame.levels.level import ON_CALL_CAMPAIGN, Level
from capgame.sim.workloads import WORKLOADS
from capgame.strategies.mechanisms import REPEATS
from capgame.values.sequential import READ_OPERATIONS
from capgame.views.account.items import ItemView, describe_counts, item_views
from capgame.views.debrief.ending import describe_weights, level_of_product
from capgame.views.wording.anomalies import can_quote_checker, describe_incident
from capgame.views.wording.correctness import describe_free_harm
from capgame.views.wording.dirty_reads import explain_wrong_answer, summarize_dirty_read

IMBALANCE_KINDS = (*REPEATS, AnomalyKind.LOST_ADD, AnomalyKind.MONEY_LOST)


@in_level_words
def result_items(run: ScoredRun, account: Account) -> tuple[ItemView, ...]:
    """Word the items in the units of their products' meters."""
    prices = {}
    for name, part in product_results(run.result).items():
        usage = result_correctness(level_of_product(run.level, name), part)
        if usage.unit and not usage.other:
            prices[name] = usage.unit.price
    return item_views(account, run.level, prices)


@in_level_words
def count_harms(run: ScoredRun) -> str:
    """Return "181 failed requests and 89 lost seats", or "" if there were none. It needs no account."""
    parts = product_results(run.result)
    failed = sum(part.uptime.offered - part.uptime.in_time for part in parts.values())
    wrong = Counter[str]()
    for name, part in parts.items():
        usage = result_correctness(level_of_product(run.level, name), part)
        kind = usage.unit.kind if usage.unit and not usage.other else ANY_KIND
        wrong[kind] += sum(bool(anomaly.price) for anomaly in part.anomalies)
    return describe_counts(failed, wrong)


def names_sessions(level: Level) -> bool:
    """Return whether details may name sessions and keys. A level with `show` hides them, except in On Call."""
    return level.show is None or (level.shipped and level.campaign == ON_CALL_CAMPAIGN)


@in_level_words
def illustrate_item(run: ScoredRun, item: Item) -> str:
    """Return what the details add to an item: what it meant to customers, and the checker's words."""
    meanings = WORKLOADS[level_of_product(run.level, item.product).workload.kind].words.harms
    message_id = meanings.get(item.kind) if item.kind else None
    meaning = punctuate("{}.", tr(message_id, count=item.count)) if message_id else ""
    if not names_sessions(run.level):
        return meaning
    example = _quote_checker(run.result, item) if can_quote_checker(run.level) else describe_first_case(run, item)
    return join_sentences(meaning, example)


@in_level_words
def describe_first_case(run: ScoredRun, item: Item) -> str:
    """Return what happened to the first customer of an item, as the pager says it; "" for failed requests."""
    if not item.anomalies or item.first_operation is None:
        return ""
    if isinstance(item.reason, DirtyReads):  # the reason has said it
        return ""
    anomaly = item.anomalies[0]
    part = product_results(run.result)[item.product]
    for wrong in standing_anomalies(part):
        if wrong.dirty_read and wrong.operations == anomaly.operations:  # this customer's answer was correct
            return punctuate("{}.", tr("mechanisms.dirty-contradicted", example=summarize_dirty_read(wrong.dirty_read)))
    own_level = level_of_product(run.level, item.product)
    sentence = describe_incident(own_level.workload, anomaly, item.first_operation)
    # Without the replicas' reports, a wrong sum doesn't show which update is to blame.
    is_blamed_for_sum = anomaly.kind in IMBALANCE_KINDS and item.first_operation.f not in READ_OPERATIONS
    is_guess = is_blamed_for_sum and not part.ledger.exact and build_workload(own_level).reader.is_sum
    return tr("causes.the-likeliest" if is_guess else "causes.the-first", sentence=sentence)


def _quote_checker(result: RunResult, item: Item) -> str:
    """Return the checker's sentence about an item's first wrong answer, or "" if there is none to quote."""
    # Stored sentences call a node that the player replaced "crashed".
    was_replaced = any(played.move.row.wipes for played in result.moves_done)
    quotable = {
        (anomaly.kind, anomaly.operations) for anomaly in item.anomalies if not (was_replaced and anomaly.because)
    }
    for wrong in standing_anomalies(product_results(result)[item.product]):
        if (wrong.kind, wrong.operations) in quotable:
            return tr("causes.the-first", sentence=punctuate("{}.", explain_wrong_answer(wrong)))
    return ""


@in_level_words
def describe_hidden_costs(run: ScoredRun) -> str:
    """Mention weights, replicas that still disagree, losses under another name, and the harm that was free."""
    sentences = []
    for name, part in product_results(run.result).items():
        own_level = level_of_product(run.level, name)
        diverged = tr("summary.diverged", count=part.ledger.diverged) if part.ledger.diverged else ""
        is_under_other_name = part.ledger.lost and part.ledger.exact and AnomalyKind.DIVERGED_WRITE in part.counts
        lost = tr("summary.lost", count=part.ledger.lost) if is_under_other_name else ""
        text = join_sentences(describe_weights(own_level, part), diverged, lost, describe_free_harm(own_level, part))
        sentences.append(tr("account.in-product", product=name, limits=text) if name and text else text)
    return join_sentences(*sentences)

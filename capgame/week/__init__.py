"""A week on call: seven generated nights on one cluster, sharing one pair of budgets.

A week is determined by its seed, each morning's choice and each night's moves; everything else is recomputed by
replaying them. `docs/week.md` has the rules as a player meets them.

- `troubles`: the cluster, and the types for incidents and nights. Read this first.
- `editions`: the incidents and improvements, and how a seed draws them.
- `lifecycle`: `Week`, which runs each night from dusk to dawn and records its result.
- `session`, `night`, `debts`: the simulation, one night's faults and pages, and what a night leaves unrepaired.
- `fault_origins`: which trouble, move or debt each fault comes from.
- `names`, `record`, `codes`, `rival`: week names, saved weeks, share codes and the score to beat.
- `narration`, `night_view`, `night_account`, `counterfactuals`, `json_report`: what is shown and reported.
- `desk`, `policy`, `policies`: playing a week from a program.
- `measurement`: checks many weeks for balance.

Changing what nights, mornings or debts do changes the week of every seed. Such a change must be a new edition beside
the old ones, starting on a future Monday, with its own `dates-N.txt`. `capgame week --measure FILE --json` lists
suitable seeds under `fit`.
"""

from typing import TYPE_CHECKING

from capgame.runtime.lazy_exports import lazy_exports

if TYPE_CHECKING:
    from capgame.week.codes import (
        ReplayedWeek,
        describe_dropped_choices,
        describe_outcome,
        describe_result,
        encode_week,
        is_week_code,
        replay_week_code,
        share_lines,
        share_text,
        verify_pasted_week,
    )
    from capgame.week.counterfactuals import ImprovementEffect, measure_improvement, runbook_costs
    from capgame.week.debts import Debt
    from capgame.week.desk import Desk
    from capgame.week.editions import KIT_FIELDS, LATEST_EDITION, PAY_DEBTS, nights_it_may_help, strip_edition
    from capgame.week.json_report import claim_as_json, week_as_json
    from capgame.week.lifecycle import USE_KIT_PREFIX, NightCost, NightResult, Week
    from capgame.week.measurement import measurement_tasks, run_measurement, summarize_measurements
    from capgame.week.names import (
        canonical_name,
        dated_weeks,
        day_name,
        edition_number,
        is_dated,
        name_with_edition,
        parse_week_name,
        this_week,
        week_seed,
        week_title,
    )
    from capgame.week.narration import (
        describe_called_debt,
        describe_causes,
        describe_cost,
        describe_improvement,
        describe_night_moves,
        improvement_name,
    )
    from capgame.week.night import BORROW
    from capgame.week.night_view import as_night_view, label_boots_as_restarts, last_night_view
    from capgame.week.policy import SHIPPED_POLICIES, load_policy, play_week
    from capgame.week.record import (
        PENDING,
        SPLIT_BRAIN_MARK,
        WON_MARK,
        WeekRecord,
        count_open_nights,
        describe_unreadable_records,
        find_record_to_resume,
        first_difference,
        is_same_week,
        load_record,
        load_records,
        night_mark,
        resume_week,
        save_record,
    )
    from capgame.week.session import WeekSession
    from capgame.week.troubles import NIGHTS, ORDERS, PROFILES, SUNDAY, NodeRoles
else:  # the home screen needs only the saved weeks
    __getattr__, __dir__ = lazy_exports(
        __name__,
        {
            "capgame.week.codes": (
                "ReplayedWeek describe_dropped_choices describe_outcome describe_result encode_week is_week_code "
                "replay_week_code share_lines share_text verify_pasted_week"
            ),
            "capgame.week.counterfactuals": "ImprovementEffect measure_improvement runbook_costs",
            "capgame.week.debts": "Debt",
            "capgame.week.desk": "Desk",
            "capgame.week.editions": "KIT_FIELDS LATEST_EDITION PAY_DEBTS nights_it_may_help strip_edition",
            "capgame.week.json_report": "claim_as_json week_as_json",
            "capgame.week.lifecycle": "USE_KIT_PREFIX NightCost NightResult Week",
            "capgame.week.measurement": "measurement_tasks run_measurement summarize_measurements",
            "capgame.week.names": (
                "canonical_name dated_weeks day_name edition_number is_dated name_with_edition parse_week_name "
                "this_week week_seed week_title"
            ),
            "capgame.week.narration": (
                "describe_called_debt describe_causes describe_cost describe_improvement describe_night_moves "
                "improvement_name"
            ),
            "capgame.week.night": "BORROW",
            "capgame.week.night_view": "as_night_view label_boots_as_restarts last_night_view",
            "capgame.week.policy": "SHIPPED_POLICIES load_policy play_week",
            "capgame.week.record": (
                "PENDING SPLIT_BRAIN_MARK WON_MARK WeekRecord count_open_nights describe_unreadable_records "
                "find_record_to_resume first_difference is_same_week load_record load_records night_mark "
                "resume_week save_record"
            ),
            "capgame.week.session": "WeekSession",
            "capgame.week.troubles": "NIGHTS ORDERS PROFILES SUNDAY NodeRoles",
        },
    )

__all__ = [
    "BORROW",
    "KIT_FIELDS",
    "LATEST_EDITION",
    "NIGHTS",
    "ORDERS",
    "PAY_DEBTS",
    "PENDING",
    "PROFILES",
    "SHIPPED_POLICIES",
    "SPLIT_BRAIN_MARK",
    "SUNDAY",
    "USE_KIT_PREFIX",
    "WON_MARK",
    "Debt",
    "Desk",
    "ImprovementEffect",
    "NightCost",
    "NightResult",
    "NodeRoles",
    "ReplayedWeek",
    "Week",
    "WeekRecord",
    "WeekSession",
    "as_night_view",
    "canonical_name",
    "claim_as_json",
    "count_open_nights",
    "dated_weeks",
    "day_name",
    "describe_called_debt",
    "describe_causes",
    "describe_cost",
    "describe_dropped_choices",
    "describe_improvement",
    "describe_night_moves",
    "describe_outcome",
    "describe_result",
    "describe_unreadable_records",
    "edition_number",
    "encode_week",
    "find_record_to_resume",
    "first_difference",
    "improvement_name",
    "is_dated",
    "is_same_week",
    "is_week_code",
    "label_boots_as_restarts",
    "last_night_view",
    "load_policy",
    "load_record",
    "load_records",
    "measure_improvement",
    "measurement_tasks",
    "name_with_edition",
    "night_mark",
    "nights_it_may_help",
    "parse_week_name",
    "play_week",
    "replay_week_code",
    "resume_week",
    "run_measurement",
    "runbook_costs",
    "save_record",
    "share_lines",
    "share_text",
    "strip_edition",
    "summarize_measurements",
    "this_week",
    "verify_pasted_week",
    "week_as_json",
    "week_seed",
    "week_title",
]

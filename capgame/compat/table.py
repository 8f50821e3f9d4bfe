"""Where released Python names are now. When you move or rename a promised name, add it here.

The members of classes are in `renamed.py`.
"""

# Released module -> current module (without `capgame.`) -> its names there. `old=new` marks a renamed one.
MOVED: dict[str, dict[str, str]] = {
    "capgame.api.tables": {"api.result": "UnknownNameWarning"},
    "capgame.checkers.bank_referee": {
        "checkers.numeric.bank": (
            "Account=AccountState BALANCES=BALANCE_VALUE BANK=BANK_TYPE BankReferee=BankChecker MODEL=BANK_MODEL READ"
            " TELLS=CHECKED_BANK_OPERATIONS UPDATES=BANK_UPDATES check=check_bank far_account=transfer_target "
            "is_foreign=is_jepsen_transfer opening_of=opening_balance postings"
        ),
        "checkers.numeric.bank_final_state": "KINDS=BANK_IMBALANCE_KINDS finish=bank_final_anomalies",
        "checkers.numeric.bank_snapshots": "Balances Snapshots=BankSnapshotChecker balances_of=parse_balances",
        "checkers.value_types": "is_snapshot=is_map",
    },
    "capgame.checkers.beginning": {
        "checkers.registers.initial_state": (
            "ABLE=ACCEPTABLE_VERDICTS Beginning=InitialValue Beginnings=InitialValueOptions NIL=EXPLICIT_NIL "
            "SHOWN_MAX=MAX_KEYS_NAMED TOGETHER=MAX_COMBINATIONS UNFOUND=NEVER_OBSERVED "
            "judged_from=check_with_initial_values"
        ),
    },
    "capgame.checkers.cas_register": {
        "checkers.registers.cas": (
            "CUT_MIN=MIN_CHECKPOINT_OPERATIONS CUT_STEPS=CHECKPOINT_STEPS CasRegisterReferee=CasRegisterChecker "
            "NATURE=CHECKPOINT_HINTS RECENT=RECENT_OPERATIONS ROOTS_MAX=MAX_ROOTS Retrial=IncrementalKeySearch "
            "STEPS=SEARCH_STEPS"
        ),
    },
    "capgame.checkers.causal_referee": {
        "checkers.registers.causal": (
            "CausalReferee=CausalChecker SPENT=BUDGET_EXHAUSTED_MESSAGE charge_for=conflict_anomaly "
            "check=check_causal concluded=build_causal_result replayed=collect_causal_anomalies"
        ),
        "checkers.registers.causal_convergence": (
            "Edge=WriteEdge Edges=WriteGraph causal_convergence_check=check_causal_convergence"
        ),
        "checkers.registers.eventual": "EventualReferee=EventualChecker",
        "checkers.registers.sessions": "SessionsReferee=RegisterSessionChecker sessions_check=check_sessions",
    },
    "capgame.checkers.counter_referee": {
        "checkers.numeric.counter": (
            "COUNTER=COUNTER_TYPE CounterReferee=CounterChecker KINDS=COUNTER_IMBALANCE_KINDS MODEL=COUNTER_MODEL "
            "SUM=SUM_VALUE check=check_counter finish=counter_final_anomalies"
        ),
        "checkers.numeric.pn_counter": (
            "PN_MODEL=PN_COUNTER_MODEL SUMS_MAX=MAX_POSSIBLE_SUMS pn_check=check_pn_counter"
        ),
    },
    "capgame.checkers.durability": {
        "checkers.final_state": "Ending=FinalState Finals=FinalValues Promotions usurper=superseding_promotion",
        "checkers.registers.durability": (
            "EVERYTHING=COVERS_EVERYTHING NOTHING=COVERS_NOTHING UPDATES=REGISTER_UPDATES check=check_final_registers"
            " disagreements=register_divergences losses=lost_writes stored=stored_value"
        ),
    },
    "capgame.checkers.endings": {
        "checkers.final_read_models": (
            "CONVERGENCE=CONVERGENCE_MODEL DURABILITY=DURABILITY_MODEL DURABLE=DURABLE_TYPES Judge=FinalStateCheck "
            "KNOWN=FINAL_CHECKS SHOWN_MAX=MAX_KEYS_NAMED check_convergence check_durability "
            "final_reads=collect_final_reads tells_of_durability=checked_durability_operations"
        ),
    },
    "capgame.checkers.explain": {
        "checkers.explanation.explainer": (
            "COUNTED_MAX=MAX_TALLIED_DRAWN DRAWN_MAX=MAX_OPERATIONS_DRAWN Explanation=AnomalyExplanation "
            "NAMED_MAX=MAX_OPERATIONS_NAMED ONE_ORDER=TOTAL_ORDER_MODEL_IDS VERSIONED=VERSIONED_MODEL_IDS "
            "explain=explain_first_anomaly"
        ),
        "checkers.explanation.history_cursor": (
            "Event=CursorEvent REACH=LOOKBACK_EVENTS Reel=HistoryCursor Rows=HistoryRows keys_of=operation_keys"
        ),
        "checkers.explanation.nemesis_events": (
            "BEGINS=BEGIN_PREFIX ENDS=END_PREFIX OPEN=END_PENDING STARTS=START_KINDS STOPS=STOP_KINDS "
            "happenings=collect_annotations"
        ),
        "checkers.explanation.tally": (
            "GIVES=REMOVING_OPERATIONS Line=TallyLine TAKES=ADDING_OPERATIONS bank_entries=bank_postings "
            "counter_entries=counter_postings tallied=tally_operations"
        ),
        "checkers.explanation.walkthrough": (
            "Before=PrecedenceTest CAUSAL=CAUSAL_MODEL_IDS How=WalkthroughKind MOST=MAX_WALKTHROUGH_STEPS "
            "ONE_COPY=LINEARIZABLE_MODEL_IDS STEPS=SEARCH_STEPS SUMS=SUM_MODEL_IDS Story=Walkthrough "
            "TEXTS=TEXT_OPERATIONS Told=ExplanationStep story=build_walkthrough"
        ),
    },
    "capgame.checkers.lock_referee": {
        "checkers.reservations.lock": (
            "Done=CompletedJob Grants=LockGrants LOCK=LOCK_WORKLOAD LOCKS=LOCK_TYPE LockReferee=LockChecker "
            "MODEL=LOCK_MODEL check=check_lock tells=checked_lock_operations"
        ),
        "checkers.reservations.mutex": (
            "BY_SEARCH=SEARCH_COMPLEXITY FENCED_MODEL Held=MutexState LOCKED=MUTEX_OPERATIONS MUTEX=MUTEX_TYPE "
            "MUTEX_ACQUIRE MUTEX_MODEL MUTEX_RELEASE NO_TOKEN PLENTY=UNLIMITED_REENTRIES "
            "REENTRANT=REENTRANT_MUTEX_TYPE REENTRANT_FENCED_MODEL REENTRANT_MODEL fenced_mutex=check_fenced_mutex "
            "mutex=check_mutex reentrant_fenced_mutex=check_reentrant_fenced_mutex "
            "reentrant_mutex=check_reentrant_mutex"
        ),
    },
    "capgame.checkers.model": {
        "checkers.specs.coverage": (
            "ENDING=_NAME_AND_COMPLETION Rates=CompletionCounts Stats=CompletionStats Telling=CheckedOperations "
            "Tells=CheckedOperationsSelector answers=operations_named stats=count_completions "
            "telling=operations_matching total=total_completions untested=untested_reason "
            "warnings=never_succeeded_warnings"
        ),
        "checkers.specs.model": (
            "Begins=InitialValueSpec MODELS MODELS_SHOWN=MAX_MODELS_SUGGESTED Model TRIED=TRIAL_OPERATIONS "
            "able=applicable_models expect_operations=require_operations"
        ),
        "checkers.specs.object_types": (
            "ANYTHING=ANY_TYPE CAS_REGISTER=CAS_REGISTER_TYPE ELEMENTS Misfit=TypeMismatch NUMBER ObjectType "
            "REGISTER=REGISTER_TYPE TRUTH=BOOLEAN Takes=ValueSpec WHOLE=WHOLE_NUMBER is_tuple "
            "misfit=find_type_mismatch"
        ),
        "checkers.specs.sensitivity": (
            "OPERATIONS_MAX=MAX_RECHECKED_OPERATIONS REGISTERS=REGISTER_MODEL_IDS STEPS=RECHECK_STEPS "
            "otherwise=sensitivity_notes"
        ),
    },
    "capgame.checkers.models": {
        "checkers.models": (
            "CAUSAL=CAUSAL_MODEL CAUSAL_CONVERGENCE=CAUSAL_CONVERGENCE_MODEL FEED=FEED_TYPE "
            "OF_REGISTERS=REGISTER_OBSERVATIONS OF_WORKLOAD=MODEL_ID_BY_WORKLOAD SEQUENTIAL=SEQUENTIAL_MODEL "
            "SESSIONS=SESSIONS_MODEL TRANSACTIONAL_CAUSAL=TRANSACTIONAL_CAUSAL_MODEL"
        ),
        "checkers.specs.model": "MODELS Model",
    },
    "capgame.checkers.order_search": {
        "checkers.search.order_search": (
            "Alike=EquivalenceKey ILLEGAL NOTHING=UNKNOWN_STATE Nature=PruningHints Root=SearchRoot "
            "STATES_MAX=MAX_CACHED_STATES Search=OrderSearch Step=StepFunction UNKNOWN_NATURE=NO_HINTS "
            "nothing=unknown_state the_same=call_signature"
        ),
    },
    "capgame.checkers.picture": {
        "checkers.explanation.diagram": (
            "Bar=OperationBar Fate=OperationStatus Happening=HistoryAnnotation Lane=ProcessLane Slice=HistorySlice "
            "slice_of=build_slice"
        ),
        "checkers.messages.operations": (
            "ELEMENTS_MAX=MAX_ELEMENTS_SHOWN LABEL_MAX=MAX_LABEL_WIDTH NAMELESS=DEFAULT_OBJECT_NAME_IDS PREPOSITIONS "
            "REGISTERS=REGISTER_OPERATIONS SHORT=ABBREVIATIONS TEXTS=TEXT_OPERATIONS UPDATES=TRANSLATED_UPDATES "
            "describe=describe_operation fate=describe_completion label=operation_label "
            "short_label=short_operation_label"
        ),
    },
    "capgame.checkers.register_referee": {
        "checkers.registers.feeds": (
            "FEED FeedReferee=FeedChecker ID=FEED_WORKLOAD UPDATES=FEED_UPDATES "
            "all_as_registers=feed_history_as_registers as_answered=to_checked_operations "
            "as_registers=to_register_operations checked=with_feed_support "
            "finals_as_registers=final_feeds_as_registers is_feed "
            "register_by_register=to_distinct_register_operations"
        ),
        "checkers.registers.linearizable": (
            "MANY=FEW_OPERATIONS_PER_KEY RegisterReferee=RegisterChecker check=check_register"
        ),
        "checkers.registers.search_spec": (
            "THING=SEARCHABLE_REGISTER begin=start_register_search makes=resulting_value nature=register_hints "
            "needs=required_value step=register_step"
        ),
        "checkers.registers.zones": "KeyZones Outline=OfflineZones Zone=ValueZone outlines=build_offline_zones",
    },
    "capgame.checkers.sentence": {
        "checkers.messages.phrases": (
            "Context=NodeContext LIKE_A_NUMBER=AMBIGUOUS_STRING NOUNS=OPERATIONS_WITH_NOUNS Said=AnomalyMessage "
            "VALUE_MAX=MAX_VALUE_LENGTH acknowledged=was_acknowledged act=update_as_noun although by_node "
            "did=describe_action did_when=describe_action_and_time ended=at_completion explained=with_node_context "
            "first=drop_none from_node had_read history=describe_outcome holding=format_key_value "
            "instant=format_instant named=format_key no_context noun=operation_noun plainly=format_unambiguous "
            "replicas_disagree shown=format_replica_values spelt=format_value then_refused update=describe_update "
            "version=format_register_value who=session_name"
        ),
        "checkers.messages.register_anomalies": (
            "disagreed=replica_disagreement_message diverged=diverged_write_message foreseen=future_read_message "
            "inverted=inversion_message inverted_by_two=indirect_inversion_message leaked=missing_cause_message "
            "lost=lost_write_message lost_own=lost_own_write_message outvoted=conflicting_order_message "
            "refused=failed_write_message stale=stale_read_message unordered=no_interleaving_message "
            "unwritten=unwritten_value_message went_back=non_monotonic_read_message"
        ),
        "checkers.messages.timed_text": (
            "DECIMALS=MAX_DECIMALS TENTH=TENTH_SECOND_US listed=join_names or_undated=with_undated_form "
            "phrase=punctuate say=tr seconds=format_seconds told_apart=disambiguate_times undated=without_timestamps"
        ),
    },
    "capgame.checkers.sequential_consistency": {
        "checkers.registers.fallback": (
            "SHORT_PROOFS_SHARE=SEQUENTIAL_BUDGET_DIVISOR or_short_proof=with_fallback_proofs"
        ),
        "checkers.registers.interleaving": (
            "Interleaving=InterleavingSearch SETS=BITSETS_PER_STEP SET_WIDTH=WORDS_PER_BITSET WIDTH=ITEMS_PER_STEP"
        ),
        "checkers.registers.saturation": "Saturation=ForcedOrder",
        "checkers.registers.sequential": (
            "SATURATED=MAX_SATURATED_OPERATIONS SHARE=LINEARIZABILITY_BUDGET_DIVISOR SPENT=BUDGET_EXHAUSTED_MESSAGE "
            "SequentialReferee=SequentialChecker explained_in_real_time=proves_linearizable "
            "finish=sequential_final_anomalies interleaves=find_interleaving sequential_check=check_sequential"
        ),
    },
    "capgame.checkers.set": {
        "checkers.sets.final_state": (
            "Adds=AddsByElement ended=final_state_anomaly finish=set_final_anomalies lost=lost_adds "
            "split=set_divergences"
        ),
        "checkers.sets.linearizable": (
            "KINDS=ANOMALY_KIND_BY_VIOLATION MODEL=SET_MODEL SET=SET_TYPE SetReferee=SetChecker VIEWS=VIEW_OPERATIONS"
            " check=check_set"
        ),
        "checkers.sets.messages": "because=describe_evidence repeated=first_duplicate showing=describe_membership",
        "checkers.sets.repeated_adds": "Place=KeyAndElement judge_once=check_with_repeated_adds",
    },
    "capgame.checkers.sums": {
        "checkers.final_state": "disagreement=divergence_anomaly",
        "checkers.numeric.decimals": (
            "ADDED=SUM_UPDATES ERROR=RELATIVE_TOLERANCE exact=to_decimal in_decimals=with_decimal_arithmetic"
        ),
        "checkers.numeric.ledger": "Broken=BrokenClaim Claims=ClaimQueue Ledger=SumLedger Mark=AcknowledgedTotals",
        "checkers.numeric.reconciliation": (
            "Found=BlamedUpdate Kinds=ImbalanceKinds Posting Reason=GapHypothesis SURE_MAX=MAX_UNIQUENESS_CHECKS "
            "bounds=final_bounds imbalance=find_imbalances"
        ),
        "checkers.numeric.subset_sum": (
            "WORK=MAX_WORK Weighed=WeightedItems at_least=smallest_subset_reaching exactly=smallest_subset_within"
        ),
        "checkers.value_types": "NUMBERS=NUMBER_TYPES beginning=initial_sum is_number",
    },
    "capgame.checkers.tickets_referee": {
        "checkers.reservations.resales": (
            "LISTS=LIST_OPERATIONS Place=KeyAndTicket Sale=SaleInterval Sold=ResoldTicket "
            "sale_by_sale=distinguish_resales"
        ),
        "checkers.reservations.tickets": (
            "ENDLESS=UNLIMITED_SEATS Event=BoxOfficeState KINDS=ANOMALY_KIND_BY_VIOLATION MODEL=TICKETS_MODEL "
            "TICKETS=TICKETS_TYPE TicketsReferee=TicketsChecker check=check_tickets seats_of=seat_limit"
        ),
        "checkers.reservations.tickets_final_state": "finish=tickets_final_anomalies",
    },
    "capgame.checkers.transactions": {
        "checkers.transactions.checker": (
            "ISOLATION=ISOLATION_PARAMETER LIST_APPEND=LIST_APPEND_TYPE LIST_APPEND_MODEL "
            "RW_REGISTER=RW_REGISTER_TYPE RW_REGISTER_MODEL WORST_FIRST judge=check_transactions "
            "list_append=check_list_append rw_register=check_rw_register"
        ),
        "checkers.transactions.explained_cycle": "SAID_MAX=MAX_STEPS_DESCRIBED Told=ExplainedCycle",
        "checkers.transactions.isolation": (
            "LEVEL=LEVEL_PARAMETER LEVELS=ISOLATION_LEVELS OTHER_NAMES=LEVEL_ALIASES "
            "RULED_OUT=WEAKEST_LEVELS_RULED_OUT STRICT=STRICT_SERIALIZABLE UNORDERED=WRITE_ORDER_LEVEL_SUFFIX "
            "asked_level=requested_level impossible=levels_ruled_out is_level=is_isolation_level "
            "not_tested=untested_levels strongest_left=strongest_remaining_levels weakest=weakest_levels"
        ),
    },
    "capgame.checkers.verdict": {
        "checkers.anomaly": (
            "Anomaly Kind=AnomalyKind LogAnomaly=LogAnomalyKind Phenomenon=IsolationAnomalyKind charge=make_anomaly"
        ),
        "checkers.budget": (
            "Budget=CheckBudget MEMORY=DEFAULT_MEMORY MEMORY_SHARE=STEPS_PER_CONFIGURATION STEPS=DEFAULT_STEPS "
            "STEPS_EACH=STEPS_PER_OPERATION Spent=BudgetExhausted unlimited=unlimited_budget"
        ),
        "checkers.events": "NEVER by_key=group_by_key events=iter_events happened=took_effect refuted=had_no_effect",
        "checkers.online": (
            "KeyReferee=PartialOnlineChecker Referee=OnlineChecker charges=replay_anomalies judge=run_online_checker"
        ),
        "checkers.search.calls": "Call=SearchCall known=calls_known_at",
        "checkers.verdict": "Check=CheckFunction Result=CheckResult result=result_from_anomalies",
    },
    "capgame.checkers.witness": {
        "checkers.explanation.culprit": (
            "CHARGES_MAX=MAX_ANOMALIES CULPRIT_WORK LOCAL=PER_KEY_MODEL_IDS LOST=LOSS_KIND_BY_OPERATION "
            "STEPS=RECHECK_STEPS with_one_culprit"
        ),
        "checkers.explanation.minimum_anomalies": (
            "BRANCHES=MAX_BRANCHES CHARGES_WORK=WORK_PER_WITNESS CHECK_STEPS Core=ConflictCore "
            "LISTED_MAX=MAX_ANOMALIES_MINIMIZED ROUNDS_MAX=MAX_ROUNDS TOLD_MAX=MAX_TOTAL_WORK "
            "fewest_charges=minimum_anomaly_count fewest_that_hit=minimum_hitting_set"
        ),
        "checkers.explanation.witness": (
            "ADDS ALIKE=EQUIVALENT_KINDS APPEND FOLDED_MAX=MAX_UNFOLDED_ADDS GET GROWTH=WINDOW_GROWTH "
            "PIECES_MAX=MAX_PIECES PIECE_MIN=MIN_PIECE_LENGTH SOURCES_MAX=MAX_SOURCES STEP=WORK_PER_STEP "
            "STEPS_A_TRY=STEPS_PER_ATTEMPT TRIES=MAX_ATTEMPTS WINDOW=FIRST_WINDOW WORK=DEFAULT_WITNESS_WORK Witness "
            "as_it_stood=operations_as_of witness=find_witness"
        ),
    },
    "capgame.errors": {
        "errors": (
            "advised=with_advice choices=list_choices close_to=close_matches nearest=suggest_name plain=sanitize "
            "why_not=describe_os_error"
        ),
    },
    "capgame.game.conclusion": {
        "game.results.builder": "conclude=build_result",
        "game.results.projection": (
            "Ahead=ProductProjection Loss=ProjectedLoss Projection=RunProjection project=project_run"
        ),
    },
    "capgame.game.console": {
        "game.operator.console": "Answer=MoveResponse Operator Record=MoveRecord TOO_SOON",
        "game.operator.effects": "Effects=MoveEffects",
        "nemesis.kinds": "STALE_PLAN=FaultKind.STALE_PLAN",
        "values.units": "PERCENT_PPM",
        "game.operator.rules": (
            "board=allowed_moves check_move has_verb=supports_verb in_fog=has_fog in_vain=why_inapplicable "
            "leaves_no_primary nobody_knows=describe_unsupported_verb offered=offered_moves sees_use=is_verb_useful"
        ),
    },
    "capgame.game.grid": {
        "game.sweep": (
            "BETWEEN=RANGE_SEPARATOR Point=SweepPoint Swept=SweepResult nights=sweep_seeds points=enumerate_points "
            "sweep=run_sweep values=expand_knob_values"
        ),
    },
    "capgame.game.headless": {
        "game.expectations": "Claims=ExpectationChecker World=SessionQueries decided=decision_time",
        "game.frontier": (
            "Frontier LeftAlone=UnattendedResult frontier=compute_frontier left_alone=summarize_unattended"
        ),
        "game.headless": (
            "Choices=RunChoices Hook=SessionHook How=RunOptions Run=HeadlessRun ending=finish_run ignore=no_hook "
            "knobs_of=plan_knob_values script_of=build_move_script"
        ),
        "game.rerun": "rerun=rerun_command rerun_of=rerun_command_for_run rerun_play=rerun_command_for_play",
    },
    "capgame.game.judge": {
        "checkers.contracts": "CONTRACTS LOSSES=DATA_LOSS_KINDS",
        "game.events": "Log=EventLog MOST=MAX_EVENTS",
        "views.shift.view": "LogLine=PagerLine",
        "game.scoring.judge": (
            "Charge GONE=MISSING_DATA_KINDS Judge OVERDRAFT_UNIT TOKENS_US=STALE_TOKEN_LOG_INTERVAL_US"
        ),
        "game.scoring.meters": (
            "BURN_SPAN_US=BURN_WINDOW_US GROUP_SPAN_US=GROUP_WINDOW_US Meters SECOND_US Second=OperationCounts"
        ),
        "game.scoring.refusals": "is_stale_token",
        "game.scoring.windows": (
            "Burn=BurnRate FALL_AT_LEAST=MIN_OUTAGE_SAMPLE GroupWindow Known=WindowEntry Lately=SlidingWindow SERVED "
            "SOON_US=EXHAUSTION_HORIZON_US"
        ),
    },
    "capgame.game.refusals": {
        "game.scoring.bounds": (
            "Asked=OfferedOperation Ceiling=AvailabilityBound Ceilings=AvailabilityBounds Holders=NodeSet "
            "Kind=RequestClass Stretch=SegmentDemand ceilings=compute_bounds majority_sides=choose_majority_sides "
            "one_history=choose_one_history_sides sides=candidate_sides"
        ),
        "game.scoring.reachability": "Reach=Reachability Segment=NetworkSegment reaches=compute_reachability",
        "game.scoring.refusals": (
            "Cause=RefusalCause Fate=ResponseStatus IN_TIME Key=CauseKey LACKING=UNAVAILABLE_REASONS LATE "
            "Plural=Pluralize REFUSED UNANSWERED causes=group_refusals fate=response_status lateness=measure_lateness"
            " told=describe_refusal"
        ),
    },
    "capgame.game.result": {
        "game.results.comparison": "Compared=RunComparison parted_by_moves=divergence_time parting=first_difference",
        "game.results.schema": (
            "CeilingShares=BoundShares FORMAT=RESULT_FORMAT Half=SloResult LevelPlayed=LevelIdentity "
            "MoveMade=MoveResult Number OneSecond=TimelineRow ProductResult RULES=RULES_VERSION Result=RunResult "
            "Truth=TruthResult Uptime=UptimeResult WrongAnswer brief=strip_details budgets_spent=budget_burn_series "
            "worst_of=worst_product_index"
        ),
        "game.results.serialization": "as_json from_json",
        "game.scoring.budgets": (
            "Budget=ErrorBudget CONTEXT=DECIMAL_CONTEXT LN2 LOST_SCORE_MOST=MAX_LOSING_SCORE ONE Outcome=RunOutcome "
            "SHARE_MOST=MAX_SPENT_SHARE STALE_READS Tally ZERO amount=lookup_amount amounts=parse_amounts "
            "counted_in=truth_budget_unit lost_write_price number=to_json_number offered_value points=compute_points "
            "score=compute_score share=spent_share two_to=power_of_two"
        ),
    },
    "capgame.game.service": {
        "game.log_growth": "PACE_S=LOG_GROWTH_WINDOW_S",
        "game.move_tracker": "CHAIN=MEMBERS_KEY FollowUp=MoveTracker LONG_S=SLOW_MOVE_S MEMBERS_KEY SLOW_MOVE_S",
        "game.probes": "describe_probe describe_tokens found_at=describe_probe tokens_at=describe_tokens",
        "game.service": "BEARABLE=TOLERABLE_TRUTH_SHARE Explain=ExplainAnomaly FLIGHTS=MAX_TRACKED_MESSAGES",
    },
    "capgame.game.session": {
        "game.fog": (
            "Diagnosis=FaultDiscovery LATE_US=TALLY_DELAY_US LOOK_US=PROBE_VISIBILITY_US Ledger=DelayedTallies "
            "STEP_US=TALLY_INTERVAL_US"
        ),
        "views.shift.pager": "found=describe_discovery",
        "game.settling": (
            "ASKS_MOST=MAX_OVERTIME_AUDITS Audit=ReplicaAudit HAND_OFF_US MOST_SECONDS=MAX_SETTLE_S "
            "ROUNDS=MAX_SYNC_ROUNDS Settling=SettlePhase"
        ),
    },
    "capgame.game.setting": {
        "game.config": (
            "Setting=RunConfig choose=configure_run find_offer geography=build_geography "
            "habits_of=build_client_config part_of=product_level there_is=level_features topology=build_topology "
            "workload_of=build_workload"
        ),
    },
    "capgame.history.edn": {
        "history.edn": (
            "BASED=RADIX_INTEGER BLANK=WHITESPACE CLOSES=CLOSING_BRACKET DEPTH=MAX_DEPTH KNOWN_MAX=MAX_CACHED_VALUES "
            "LISTS_MAX=MAX_CACHED_LISTS NAMES=MICRO_OPERATION_KEYWORDS NUMBERS=NUMBER_PARSERS ODD=KEYWORD_OR_SYMBOL "
            "Open=OpenCollection Reader=EdnReader SHOWN=MAX_QUOTED_LENGTH STEP=MICRO_OPERATION "
            "STEPS=TRANSACTION_PATTERN StepReader=TransactionParser order=edn_sort_key spell=to_edn"
        ),
    },
    "capgame.history.json_lines": {
        "history.formats.json_fast_path": (
            "ARRAY FIELDS=FIELD_PATTERNS Groups=GroupIndices INTEGER JsonShapes=JsonFastPath "
            "KNOWN_LENGTH=MAX_CACHED_LENGTH KNOWN_MAX=MAX_CACHED_VALUES LEVELS=MAX_NESTING NOTHING=UNMATCHED_GROUP "
            "PASSED=IGNORED_VALUE SHAPES_MAX=MAX_SHAPES SLOW=SLOW_PATH_KEYS TEXT=STRING VALUE"
        ),
        "history.formats.json_lines": (
            "BETWEEN=OBJECT_SEPARATOR DEPTH=MAX_DEPTH Decoder=StrictJsonDecoder INDEXED=HAS_INDEX_OR_TIME "
            "OPERATION=EXAMPLE_OPERATION OURS=CAPGAME_MARKER PLAIN=BASIC_KEYS Pairs=KeyValuePairs Refuse=RejectField "
            "SIMPLE=IMMUTABLE_TYPES Twice=DuplicateKey dialect=detect_dialect entries=read_entries "
            "frozen=freeze_value objects=read_objects"
        ),
    },
    "capgame.history.operation": {
        "history.events": (
            "Completed=CompletionEvent Event=HistoryEvent History Invoked=InvocationEvent Note=NoteEvent "
            "value_at=event_value"
        ),
        "history.operation": "Literal=EdnLiteral NIL=NIL_READ_REASON",
        "history.recorded": "About=HistoryMetadata Recorded=RecordedHistory Remark=RecordedRemark",
    },
    "capgame.history.read": {
        "history.ordering": "Clock=LineOrder",
        "history.pairing": (
            "ALIKE=OPERATION_ALIASES COMPLETIONS MEANT=NORMALIZED_OPERATIONS ON_LOGS=LOG_OPERATIONS "
            "Pairing=EntryPairer REMARKS_MAX=MAX_REMARKS pair=pair_entries"
        ),
        "history.read": (
            "CALLED=HAS_CALL_FIELD DEFAULT=DEFAULT_INITIAL Format=HistoryFormat KEY=HAS_KEY_FIELD "
            "KEY_VALUE=HAS_KV_OPERATION OBJECT=JSON_START format_named=validate_format_name read=read_history "
            "recognize=detect_format"
        ),
    },
    "capgame.history.source": {
        "history.entry": (
            "ABOUT CLIENT=PROCESS_SYNONYMS Client=ClientIdentity Clients=ClientNumbering Dialect=HistoryDialect "
            "ETCD=ETCD_DIALECT Entry=HistoryEntry INVOKE JEPSEN=JEPSEN_DIALECT KNOSSOS=KNOSSOS_DIALECT MISSING "
            "NANOSECONDS=NS_PER_US NEEDED=REQUIRED_FIELDS NEMESIS NUMBERED=NUMBERED_NAME REMARK TEXTS=STRING_DIALECT "
            "TYPES=EVENT_TYPES advice_without=missing_field_advice client_name=find_process_field"
        ),
        "history.source": (
            "BEGIN=SNIFF_BYTES HEAD=SNIFF_LENGTH MAGIC=GZIP_MAGIC MARKS=BYTE_ORDER_MARKS PIECE=CHUNK_BYTES "
            "Source=HistorySource encoding=detect_encoding unpacked=open_decompressed"
        ),
    },
    "capgame.history.values": {
        "history.formats.kafka": (
            "Message=LogMessage POLL REBALANCED REBALANCES=REBALANCE_FIELD SEEK SEND are_steps=are_valid_log_steps "
            "as_far_as_told=merge_partial_result is_of_logs=is_log_operation is_pair key_of=log_key "
            "messages=log_messages rebalanced=rebalanced_keys with_what_stands_beside=merge_log_fields"
        ),
        "history.formats.keyed_values": (
            "Answer=KeylessAnswer LINES_MAX=MAX_LISTED_LINES Meant=InterpretedOperations NAMELESS=KEYLESS_NOTE "
            "NAME_TYPES NOTHING=NOT_VERSIONED REGISTER=REGISTER_OPERATIONS Shapes=ValueShapes "
            "UNASKED=EMPTY_READ_VALUES VERSIONS=VERSIONED_MAP_KEYS may_be_keyed may_be_versioned "
            "meant=interpret_values unversioned=strip_version values_compared=cas_arguments"
        ),
        "history.formats.transactions": (
            "Answers=TransactionResults READ_STEP SHORT=SHORT_NAMES STEPS=MICRO_OPERATIONS WRITES=WRITE_STEPS "
            "is_transaction may_answer=result_matches_request same_step=is_same_step"
        ),
    },
    "capgame.history.write": {
        "history.write": "Field=FieldValue NANOSECONDS=NS_PER_US",
    },
    "capgame.levels.acts": {
        "levels.campaign": (
            "Act Career=CampaignRecord act_of=act_by_number left_off=level_to_resume next_level "
            "opened_by=required_level place_of=position_label"
        ),
        "levels.features": (
            "Novelty=LevelFeature NoveltyKind=FeatureKind USUAL=BASIC_WORKLOADS introduced=introduced_features "
            "things=level_features"
        ),
        "levels.reference_plays": (
            "LOST=_BEST_LOSING_RESULT REFERENCE=REFERENCE_PLAY offer_of=offer_of_play par=par_moves "
            "winning=winning_offers winning_plays"
        ),
    },
    "capgame.levels.catalogue": {
        "levels.catalogue": (
            "editions=load_all_editions every=load_all_levels find=find_level is_earlier=is_earlier_edition "
            "load_named=load_with_id named_for=check_id_matches_file puzzles=load_all_puzzles"
        ),
        "levels.discovery": (
            "CHAIR=PUZZLE_FOLDER EARLIER=EARLIER_EDITIONS_FOLDER PLAYTEST=PLAYTEST_SUFFIX SCHEMA=SCHEMA_FILE "
            "SUFFIX=LEVEL_SUFFIX is_shipped level_files shipped_folder shipped_ids"
        ),
        "levels.disk_cache": (
            "READING=PARSER_PACKAGES TOP=_PACKAGE_ROOT keep=write_cached_level known=read_cached_level"
        ),
        "levels.loader": (
            "KEPT_MAX=MEMORY_CACHE_MAX load_bytes load_file load_text read_file=read_file_bytes "
            "with_level=call_with_level"
        ),
        "levels.template": "NAME=TEMPLATE_NAME begin=new_level_text id_for=level_id_for_path",
    },
    "capgame.levels.chair_key": {
        "levels.sections.puzzle": (
            "BREAKS=BREAKABLE_NAMES CHOSEN=PLAYER_CHOSEN_KEYS Chair=PuzzleSpec PLACES=PLACEHOLDERS PRICE_MAX "
            "Script=_ScriptField Word=PricedFault Words=FaultMenu befalls=canonical_target "
            "check_chair=check_puzzle_spec fills=expand_placeholders price_of=script_price "
            "read_open_fault=read_fault_template"
        ),
    },
    "capgame.levels.checks": {
        "levels.validation.cross_checks": (
            "Found=MarkedProblem check_across=check_across_keys check_third_stars object_of=sequential_model_of "
            "play_names=check_play_names"
        ),
        "levels.validation.plays": "check_after_pages=check_plays",
        "levels.validation.relative_times": (
            "FoundTime=_MarkedTimeProblem check_after_faults=check_fault_relative_times"
        ),
    },
    "capgame.levels.cluster_key": {
        "levels.sections.cluster": (
            "Cluster=ClusterSpec INSIDE=INSIDE_REGION MonitorKeys=MonitorSpec NODES=NODES_SCHEMA NodeName=NodeField "
            "Nodes=NodeListField RATE_MAX_MILLI RateStep Region=RegionSpec RoundTrips=RttTableField make_monitor "
            "read_capacity read_clients=read_client_rates read_node read_nodes read_region "
            "read_seat=read_viewing_site read_shard read_site read_table=expand_rtt_table read_witness"
        ),
    },
    "capgame.levels.diagnostics": {
        "levels.schema.diagnostics": (
            "Diagnostic KEY=PYDANTIC_KEY_MARKER Loc=KeyPath NOTED=DIAGNOSTICS_ERROR_TYPE Notes=DiagnosticCollector "
            "located=locate_problem node_at not_a_text=not_scalar_problem path_of=format_key_path "
            "problems_of=translate_validation_error refuse=validation_error"
        ),
        "levels.yaml.quoting": (
            "ALONE=_BLOCK_VALUE BRACED=_FLOW_VALUE ITEM=_LIST_ITEM MISREAD=_NEEDS_QUOTES quote_this=quoting_advice"
        ),
        "levels.yaml.tree": "quoted=double_quote",
    },
    "capgame.levels.expect": {
        "levels.expectations": (
            "Argument=ClaimArgument Expectation FUNCTIONS=PROBE_FUNCTIONS Failed=ClaimFailed Held=ClaimHeld "
            "Judgement=ClaimVerdict Kind=ValueKind ORDERS=ORDERING_OPERATORS PATHS=RESULT_PATHS SHORT=PATH_SHORTHANDS"
            " Value=ClaimValue World=WorldProbe"
        ),
    },
    "capgame.levels.faults_key": {
        "levels.sections.causes": (
            "CAUSES_MAX Group=ClientGroupField IF=IF_KEY OR=OR_KEYWORD Rates=ClientRatesField RootCause "
            "causes_listed=name_causes read_cause read_if=read_cause_condition"
        ),
        "levels.sections.faults": "FLAP=FLAP_KEY WHOLE=WHOLE_FAULT fault_of=try_read_fault read_fault",
    },
    "capgame.levels.file_model": {
        "levels.schema.models": "Keys=StrictModel model_of=pydantic_model_for read_keys=validate_mapping",
    },
    "capgame.levels.guide": {
        "levels.editing.completion": "ANYBODY=SYMBOLIC_TARGETS Help=CursorHelp help_at",
        "levels.editing.cursor": (
            "Place=CursorContext SCRIPTED=TIMED_SECTIONS Step=PathStep instant_at=instant_under_cursor "
            "place_of=cursor_context"
        ),
        "levels.editing.draft_check": "Mistake=DraftProblem Proof=DraftCheck proof=check_draft",
        "levels.editing.reference": (
            "DIALECT=SCHEMA_DIALECT SHOWN=TRANSLATED_KEYWORDS editor_schema=build_editor_schema rows=reference_rows "
            "said_schema=translate_schema table=reference_table"
        ),
    },
    "capgame.levels.key": {
        "levels.schema.json_schema": (
            "DRIFT=DRIFT_SCHEMA FAULT_KEYS=FAULT_KEY_DESCRIPTIONS HINTS=SCHEMA_MESSAGES "
            "LASTING=POSITIVE_DURATION_SCHEMA LENGTH=DURATION_SCHEMA OFFSET=OFFSET_SCHEMA PACE=POSITIVE_RATE_SCHEMA "
            "PROMISE=SLO_SCHEMA RATE=RATE_SCHEMA RATE_MAX=RATE_MAX_PER_S SHARE=SHARE_SCHEMA "
            "SPAN=DURATION_RANGE_SCHEMA SWITCH=SWITCH_SCHEMA Shape=JsonSchema TEXT=ANY_SCALAR_SCHEMA "
            "WHEN=START_TIME_SCHEMA WORDS=NON_NULL_SCALAR_SCHEMA among=enum_schema either=any_of_schema "
            "fault=fault_schema hint=register_schema_message keyed=object_schema knob=knob_schema "
            "knobs=knob_schemas_by_name matching=pattern_schema open_fault=fault_template_schema steps=stepped_schema"
            " time=duration_schema whole=integer_schema"
        ),
        "levels.schema.keys": (
            "Checked=CheckedBy ConvertedFrom Declared=DeclaredKey Key=FileKey Row=ReferenceRow Shaped=SchemaExtras "
            "Spread=Shorthand ValueType default_of=field_default found_in=find_annotation keys_of=declared_keys"
        ),
        "levels.schema.patterns": (
            "decimal=decimal_pattern length=duration_pattern lengths=duration_range_pattern "
            "whole_number=integer_pattern"
        ),
    },
    "capgame.levels.level": {
        "levels.level": "LEAST=PRODUCTS_MIN MOST=PRODUCTS_MAX Written=AllCausesScript",
        "levels.nights": (
            "NIGHTS=NIGHT_SEEDS as_if=force_cause as_written cause_on=cause_for_seed decided=freeze_night "
            "is_open=varies_by_night may_happen=may_have_fault night=draw_night nights_with=seeds_with_cause "
            "play_on=resolve_play"
        ),
        "levels.paging": (
            "NOTICE_US=PAGE_DELAY_US PageCall may_hide=may_hide_fault opens=console_opens_at pages=page_calls "
            "rings=page_times"
        ),
        "levels.sections.cluster": "Cluster=ClusterSpec RateStep Region=RegionSpec",
        "levels.sections.offers": "Offer",
        "levels.sections.plays": (
            "Play guarded=split_cause_condition moves_for=moves_for_cause read_claim read_knobs=read_play_knobs "
            "read_move=read_play_move read_offer_name"
        ),
        "levels.sections.rules": "Debrief Lesson MoveRules Page=ScriptedPage ScoreRules",
        "levels.sections.workload": "WorkloadSpec",
    },
    "capgame.levels.names": {
        "levels.schema.declared_names": "Names=DeclaredNames names_of=collect_names",
        "levels.yaml.tree": (
            "BYTES_MAX=FILE_BYTES_MAX Mapping=YamlMapping Mark=FilePosition Node=YamlNode Scalar=YamlScalar "
            "Sequence=YamlSequence place=format_position scalar=make_scalar"
        ),
    },
    "capgame.levels.open_file": {
        "levels.editing.claim_updates": "Figure=ClaimUpdate write_figures=update_claims_in_file",
        "levels.editing.encoded_text": (
            "MARKS=BYTE_ORDER_MARKS Manuscript=EncodedText NO_UNICODE=FALLBACK_ENCODING "
            "STAND_INS=LINE_BREAK_PLACEHOLDERS"
        ),
        "levels.editing.open_file": "DRAFTS=DRAFTS_FOLDER OpenFile Stamp=FileStamp THEIRS=OVERWRITTEN_SUFFIX",
        "levels.editing.rewrite": "rewritten=replace_keys",
        "levels.yaml.writer": "Line=InlineMapping PLAIN=PLAIN_SCALAR block=format_block flow=format_flow",
    },
    "capgame.levels.products": {
        "levels.level": "LIFTED=PER_PRODUCT_LEVEL_KEYS PRODUCTS=PRODUCTS_KEY",
        "levels.validation.products": (
            "EXAMPLE=PRODUCTS_EXAMPLE Found=_MarkedProblem OWN=PRODUCT_KEYS Plays=PlaysSection check_products "
            "like=select_keys pairs=combine_offers read_plays=read_product_plays read_products "
            "read_together=read_product_views shares_of=product_shares view_of=single_product_view"
        ),
        "levels.validation.validator": (
            "named_twice=duplicate_play_problems placed=locate_plays read_checked=validate_tree "
            "read_level=validate_level"
        ),
    },
    "capgame.levels.reading": {
        "levels.hashing": "SAY=_FAULT_PROSE_FIELD hash_of=compute_level_hash",
        "levels.parser": "read=parse_level read_with_places=parse_level_with_tree",
        "levels.validation.run_size": (
            "EVENTS_MAX EVENT_US=COST_PER_EVENT_US ROUND_US=ESTIMATE_ROUNDING_US check_work=check_run_size "
            "events_of=estimate_events operations_of=count_operations"
        ),
    },
    "capgame.levels.rules": {
        "levels.sections.offers": (
            "DIRECTORY=DIRECTORY_REQUIREMENT EXAMPLE=OFFER_EXAMPLE OWN_KEYS=OFFER_KEYS Offer check_knobs "
            "knob_names=knob_name_schema knob_shapes=all_knob_schemas offer_shape=offers_schema "
            "preset_shape=knob_values_schema read_live_knob read_offered_knob read_offers texts=sorted_knob_texts"
        ),
        "levels.sections.rules": (
            "DEADLINE=DEADLINE_SCHEMA Deadline=DeadlineSpec Debrief Lesson MoveRules PLAN=PLAN_KEYWORD "
            "Page=ScriptedPage Plan=PlanRules ScoreRules THIRD_STAR_MIN VerbName=VerbField "
            "WITHOUT=LESSON_WITHOUT_SCHEMA priced=price_table read_from=read_moves_from read_page_time "
            "read_stars=check_star_thresholds read_without=read_lesson_without spread_deadline=expand_deadline"
        ),
    },
    "capgame.levels.value_types": {
        "levels.schema.value_types": (
            "DISTINCT=DISTINCT_ITEMS DURATION_MAX_US LENGTH=POSITIVE_DURATION LINE=LINE_SCHEMA LINE_MAX "
            "Length=DurationField Line=LineField NODES_MAX PRICE=PRICE_SCHEMA Price=PriceField Prose=ProseField "
            "SEED=SEED_SCHEMA SLUG=SLUG_SCHEMA SLUG_MAX Seed=SeedField Share=ShareField Slo=SloField Slug=SlugField "
            "Switch=SwitchField TEXT_MAX choose=read_choice code=as_inline_code count=integer_type "
            "length=duration_type length_within=duration_reader named=scalar_type_with_names "
            "names_in=declared_names_in one_of=choice_type parsed=scalar_type read_distinct=check_distinct read_slug "
            "read_switch"
        ),
    },
    "capgame.levels.workload_key": {
        "levels.schema.vocabulary": (
            "ALL_OPERATIONS ANOMALIES=ANOMALY_NAMES CONTRACTS=CONTRACT_NAMES FIRST_PAGE=FROM_FIRST_PAGE "
            "MODELS=MODEL_NAMES OPERATIONS=DEADLINE_OPERATIONS START=FROM_START UNLOCKS=UNLOCK_CONDITIONS"
        ),
        "levels.sections.workload": (
            "COMMON=COMMON_PARAMETERS EXAMPLE=WORKLOAD_EXAMPLE FRESH=FRESH_KEYS HOT=HOT_PARAMETER READS=READS_KEY "
            "RETRIES_MAX SPAN=_INTEGER_RANGE TAKES=PARAMETER_TYPES Takes=ParameterType WorkloadSpec "
            "keys_of=workload_keys read_spec=try_read_workload read_workload workload_rows=workload_reference_rows "
            "workload_shape=workload_schema"
        ),
    },
    "capgame.levels.yaml_reader": {
        "levels.yaml.reader": (
            "DEPTH_MAX HARD=NO_BREAK_SPACE HARD_BLANK=MISPLACED_NO_BREAK_SPACE LINE_MAX NODES_MAX "
            "README=README_ADVICE Reader=YamlTreeBuilder UNREADABLE=FORBIDDEN_CHARACTER read_yaml "
            "refuse_hard_blanks=reject_no_break_spaces"
        ),
    },
    "capgame.moves": {
        "moves.attention": "Attention FREE=UNLIMITED_ATTENTION",
        "moves.parser": (
            "EXAMPLE=EXAMPLE_MOVE parse_move parse_now=parse_immediate_move parse_script=parse_move_script "
            "parse_timed=parse_timed_move"
        ),
        "moves.validation": (
            "APART=DISTINCT_ARGUMENTS Board=LegalMoves PERCENTS=SUGGESTED_PERCENTS WRITTEN=FREE_FORM_ARGUMENTS "
            "check=validate_move complete=complete_command every=enumerate_moves is_written=is_free_form "
            "spelt=parse_legal_move suggest=suggest_arguments"
        ),
        "moves.verbs": (
            "ALL=ALL_KEYS Again=RepeatEffect Argument=MoveArgument Duty=NodeDuty HOME MANNERS=READ_MODES "
            "MERGES=MERGE_POLICIES Move MoveFate=MoveStatus Reach=RequiredReach VERBS Verb"
        ),
    },
    "capgame.nemesis.cuts": {
        "nemesis.descriptions": "tell_cut=describe_cut",
        "nemesis.partitions.parser": (
            "LETTER=LETTER_PATTERN NAME=NAME_PATTERN Reader=CutTokenReader Token=CutToken parse_cut parse_link "
            "parse_machines"
        ),
        "nemesis.partitions.resolution": (
            "Draw Pair=DirectedLink Whois=ResolveRole asks=has_placeholders choose=bind_placeholders "
            "choose_machines=resolve_machines expand=expand_sides resolve=resolve_links"
        ),
        "nemesis.partitions.syntax": (
            "ALL=WILDCARD Bridge=BridgeCut Cut Halves=RandomHalvesCut Majority=RandomMajorityCut Name=CutName "
            "OneWay=OneWayCut RING_LEAST=MIN_RING_NODES Ring=RingCut Side=CutSide Sides=SymmetricCut "
            "show_cut=format_cut show_link=format_link sides_of=cut_sides"
        ),
        "nemesis.partitions.topology": (
            "CLIENTS=CLIENT_PREFIX HOLDER OPS RESERVED=RESERVED_NAMES SITES=SITE_PREFIX TARGETS=ROLE_NAMES Topology"
        ),
    },
    "capgame.nemesis.fault": {
        "nemesis.parser": (
            "Alternative FACTOR_MAX=MAX_SLOW_FACTOR Mapped=FaultMapping Plain=FixedFaultMapping "
            "RATE_MAX_MILLI=MAX_RATE_MILLI parse_fault parse_open_fault=parse_variable_fault"
        ),
        "nemesis.partitions.validation": "check_cut check_machines check_node",
    },
    "capgame.nemesis.script": {
        "nemesis.faults": "draw_faults draw_time=draw_start_time undrawn=reset_variation",
        "nemesis.machine_faults": "Affliction=MachineFault Afflictions=MachineFaults Body=FaultTarget",
        "nemesis.partitions.shapes": "Kind=CutShapeKind Names Shape=CutShape shape=classify_cut",
        "nemesis.runner": (
            "Active=ActiveFault Attempt=AttemptStrategyFault Change=ReachabilityChange EFFECTS=LINK_EFFECT_FIELDS "
            "NOBODY Nemesis Turn=FaultTransition"
        ),
    },
    "capgame.nemesis.sentences": {
        "nemesis.descriptions": (
            "SUFFERINGS=LINK_OPTION_PRIORITY befell=describe_past_fault cleared=describe_fault_end label=fault_label "
            "labels=fault_labels plainly=describe_fault sentence=fault_pager_text state=fault_clause tag=fault_tag"
        ),
        "nemesis.diagnostics": (
            "BadLinks=DegradedLinks SEVERED=CUT_KINDS_BY_SEVERITY at_node=diagnose_links in_reach=clients_can_reach "
            "of_clock=describe_clock_error"
        ),
        "nemesis.serialization": "spell=fault_to_mapping spell_option=format_option",
    },
    "capgame.nemesis.swarm": {
        "nemesis.swarm": (
            "FaultDice=FaultSampler LEADER_PPM=LEADER_TARGET_PPM MAKERS=FAULT_MAKERS Maker=FaultMaker "
            "kinds=swarm_kinds swarm=generate_faults word_of=fault_keyword"
        ),
    },
    "capgame.nemesis.words": {
        "nemesis.faults": "Fault Flap",
        "nemesis.kinds": (
            "COMMON_KEYS FAULTS FLAP_KEYS FaultWord=FaultSpec Option=FaultOption OptionKind Target=TargetKind "
            "Weigh=ApplyFaults"
        ),
        "nemesis.variation": (
            "Chance=FaultVariation OR=ALTERNATIVE_SEPARATOR Parse=ParseTime STEPS_LEAST=MIN_STEPS_PER_RANGE "
            "STEPS_US=DRAW_STEPS_US Span=TimeRange When=StartTime parse_span=parse_time_range "
            "parse_when=parse_start_time"
        ),
    },
    "capgame.records.calendar": {
        "records.daily": (
            "FIRST=FIRST_DATE KEPT=DAILY_RESULTS_KEY Kept=DailyBest PROGRAMMES=ROTATIONS Programme=DailyRotation "
            "REVISIONS Tonight=DailyShift day_named=parse_shift_date editions keep=record_daily_result "
            "kept=daily_best last_days=recent_dates level_of=load_daily_level line=format_daily_share since today "
            "tonight=shift_for_date"
        ),
    },
    "capgame.records.capreplay": {
        "records.replay_file": (
            "ASKED=INPUT_KEYS BYTES_MAX CLAIMED=CLAIM_FORMATS CONTRACT=CONTRACT_FORMAT DIGEST=DIGEST_FORMAT "
            "ENDING=OUTCOME_FORMAT FORMAT=REPLAY_FORMAT KNOWN=KNOWN_KEYS LEVEL_BELOW=EMBEDDED_LEVEL_KEY MAGIC "
            "MOVES_MAX NEWER=NEWER_VERSION_ADVICE NUMBER=NUMBER_FORMAT PROBLEMS_MAX Replay SHAPES=VALUE_FORMATS "
            "SLUG=LEVEL_ID_FORMAT SUFFIX=REPLAY_SUFFIX Shape=ValueFormat TABLES=CLAIM_TABLES "
            "check_rules=check_rules_version check_value=check_replay_value claims_of=claims_of_result is_replay "
            "parse=parse_replay without_blanks=strip_leading_blanks write=format_replay"
        ),
    },
    "capgame.records.code": {
        "records.code_body": (
            "HASH_BYTES NUMBER_BYTES_MAX NUMBER_MAX OUTCOMES Reader=ByteReader STARS=STAR_VALUES Unfit=MalformedCode "
            "WAYS=REWIND_FLAGS number=encode_varint read_body write_body"
        ),
        "records.share_code": (
            "BYTES_MAX=CONTENT_BYTES_MAX FORMAT=RUN_CODE_FORMAT PREFIX=RUN_CODE_PREFIX TEXT_MAX=CODE_TEXT_MAX "
            "WEEK=WEEK_CODE_FORMAT codes_in=find_codes decode=decode_run encode=encode_run framed=encode_frame "
            "is_code=contains_code read=read_replay_or_code unframed=decode_frame"
        ),
    },
    "capgame.records.deeds": {
        "records.achievements": (
            "DEEDS=ACHIEVEMENTS Deed=Achievement Evidence=RunEvidence HAIR=NARROW_BUDGET_SHARE IN_A_ROW=STREAK_NIGHTS"
            " LATE_US=LONG_WAIT_US MANY=MANY_VERBS_MIN done=new_achievements"
        ),
    },
    "capgame.records.extraction": {
        "submissions.extraction": "extract_recordings",
        "submissions.recording": "Recording assign_unique_names",
    },
    "capgame.records.progress": {
        "records.progress": "Apart=TemporaryProgress Best=LevelStats",
        "records.puzzle_progress": (
            "BEST=BEST_SCRIPT_KEY SCRIPT=DRAFT_SCRIPT_KEY STARS=STAR_KEYS keep=record_puzzle_stars "
            "note_price=update_puzzle_entry of=puzzle_entry won=puzzle_stars"
        ),
        "records.save_entries": (
            "ALL_STARS CHAIR=PUZZLES_KEY CHALLENGES=CHALLENGES_KEY DEEDS=ACHIEVEMENTS_KEY Entry=SaveEntry "
            "FEWEST=FEWEST_MOVES_KEY MISSED=WRONG_GUESS_KEY ONE_GO=NO_REWIND_KEY PLAYER=PLAYER_KEY "
            "TRIES=RECENT_RUNS_KEY TRIES_MOST=RECENT_RUNS_MAX Try=RecentRun fewest=fewest_moves "
            "fewest_run=fewest_moves_run in_one_go=best_without_rewind note=update_run_history tries=recent_runs"
        ),
        "records.save_file": (
            "BYTES_MAX=SAVE_BYTES_MAX COUNTS=COUNTER_KEYS Change=SaveChange Document=SaveDocument FILE=SAVE_FILE_NAME"
            " FORM=SAVE_FORMAT IN_A_RUN=RUN_COUNTER_KEYS OPENED=OPENED_KEY OPEN_ONCE=LEGACY_OPENED_LEVELS SaveFile "
            "Unsaved=InMemorySave document_in=parse_save is_newer=is_from_newer_version is_sound=is_valid_save "
            "read_bytes=read_save_bytes text_of=format_save"
        ),
        "records.save_merge": "join=merge_saves",
    },
    "capgame.records.ranking": {
        "submissions.ranking": (
            "AttackSummary JUDGED_EVENTS_MAX JUDGE_TIMEOUT_S JudgedRecording JudgingTimeout RankingEntry "
            "judge_recording judge_recordings rank_recordings"
        )
    },
    "capgame.records.recording": {"submissions.recording": "Recording assign_unique_names"},
    "capgame.records.senders": {
        "submissions.senders": "LEADING_JUNK NAME_LENGTH_MAX SEARCHED_LINE_MAX TRAILING_JUNK guess_sender last_author"
    },
    "capgame.records.sharing": {
        "records.homepage": "GIT_SECONDS=GIT_TIMEOUT_S homepage=find_homepage homepage_of",
        "records.links": (
            "BEHIND=TRAILING_PUNCTUATION Link=ShareLink NAMES=LINK_PARAMETERS link_in=find_link_fragment "
            "read_link=parse_link_fragment without_address=strip_trailing_url"
        ),
        "records.share_text": (
            "ENDINGS=OUTCOME_LABELS OUTCOMES=OUTCOME_BY_SHARED_WORD SPARK=SPARKLINE_GLYPHS SPARKS=SPARKLINE_WIDTH "
            "STARS_MOST=STARS_MAX WRITTEN=SHARED_OUTCOME_WORDS came=format_outcome stars=format_stars "
            "told=format_share_text where=homepage_lines with_what_was_said=add_header_claims"
        ),
    },
    "capgame.records.verification": {
        "submissions.extraction": "recordings=extract_recordings",
        "submissions.recording": "Recording told_apart=assign_unique_names",
        "submissions.ranking": (
            "Attacked=AttackSummary EVENTS_MOST=JUDGED_EVENTS_MAX Judged=JudgedRecording Overdue=JudgingTimeout "
            "Place=RankingEntry SECONDS_MOST=JUDGE_TIMEOUT_S judge=judge_recording judge_all=judge_recordings "
            "ranked=rank_recordings"
        ),
        "submissions.senders": (
            "BEFORE=LEADING_JUNK BEHIND=TRAILING_JUNK LINE_MOST=SEARCHED_LINE_MAX WHO_MOST=NAME_LENGTH_MAX "
            "last_author whose=guess_sender"
        ),
        "records.verification": (
            "DIGESTS=DIGEST_KEYS FORMAT=UNVERIFIED_FORMAT OF_MESSAGES=MESSAGE_DIGEST_KEYS "
            "SHOWN_MAX=DIFFERENCES_SHOWN_MAX Verification=VerifiedRun level_of=load_replay_level"
        ),
    },
    "capgame.sim.clients": {
        "history.operation": "Completion FAIL INFO OK Operation",
        "sim.clients": "Attempt=RequestAttempt Clients=RequestClients Habits=ClientBehavior Pending=PendingOperation",
        "sim.cluster": "Cluster endpoint=client_endpoint",
        "sim.group": (
            "Arrival Asker=OperationSource Counters=IdCounters Group=ClientGroup Recorder=OperationRecorder "
            "SHED=SHED_REASON"
        ),
        "sim.requests": "Ok Read Refused Request Write",
        "sim.rng": "below=random_below happens=chance",
        "sim.timeline": "ARRIVAL=RANK_ARRIVAL Owner=EventOwner TIMER=RANK_TIMER Timeline",
        "sim.timeouts": "Awaited=Expirable Timeouts=TimeoutQueue",
        "values.sequential": "READS=READ_OPERATIONS",
    },
    "capgame.sim.cluster": {
        "sim.auditor": "Auditor Finals=FinalValues NAME=AUDITOR_ENDPOINT ONE_WAY_US",
        "sim.capacity": "ANY_SPEED=UNLIMITED_CAPACITY Capacity",
        "sim.cluster": "CONSOLE=CONSOLE_ENDPOINT Reign=Leadership endpoint=client_endpoint",
        "sim.geography": (
            "Geography Monitor=MonitorConfig distance_us=one_way_delay_us own_seats=dedicated_sites "
            "quorum_of=monitor_quorum seat_of=site_endpoint seats_of=monitor_endpoints"
        ),
        "sim.incarnation": "Incarnation",
        "sim.machine": "Machine",
        "sim.network": "Endpoint Link Network",
        "sim.requests": "CLIENT=CLIENT_PREFIX MONITOR=MONITOR_PREFIX Ok Read",
        "sim.timeline": "Timeline",
        "values.quorum": "majority",
        "values.sequential": "Register Sequential=SequentialSpec",
    },
    "capgame.sim.hardware": {
        "sim.clock": "Clock=MachineClock MILLION SLOWEST_PPM=MIN_DRIFT_PPM TrueTime=TimeSource",
        "sim.disk": "Disk DiskLog IN_LINE=MAX_QUEUED_SYNCS Undo=UndoAction",
    },
    "capgame.sim.live": {
        "sim.live": "host=host_timeline run=run_live",
        "sim.timeline": "Cancelled Task Timeline",
        "sim.trace": "Trace",
    },
    "capgame.sim.machine": {
        "sim.capacity": (
            "ANY_SPEED=UNLIMITED_CAPACITY BILLION Capacity Home=QueueRecipient Item=QueuedWork "
            "KNOCKS_US=ARRIVAL_WINDOW_US Knock=WorkArrival QUEUE_US=DEFAULT_QUEUE_US Queue=ServiceQueue "
            "SLOW_SERVICE_US service_of=service_time_us"
        ),
        "sim.clock": "Clock=MachineClock",
        "sim.disk": "Disk",
        "sim.incarnation": "Incarnation",
        "sim.load": "Load=BackgroundLoad",
        "sim.machine": "SYNC_US=DISK_SYNC_US",
        "sim.network": "Envelope Take=MessageSink",
        "sim.requests": "Read Refused Reply Write",
        "sim.rng": "Draw=UniformSource exponential_us",
        "sim.stream": "Segment=StreamSegment",
        "sim.timeline": "Owner=EventOwner TIMER=RANK_TIMER Timeline",
    },
    "capgame.sim.monitor": {
        "sim.cluster": "Cluster",
        "sim.geography": "Monitor=MonitorConfig quorum_of=monitor_quorum seats_of=monitor_endpoints",
        "sim.handlers": "Part=NodeComponent on",
        "sim.machine": "Machine",
        "sim.monitor": (
            "FRESH_US=REPORT_TTL_US LOOK_US=PING_INTERVAL_US MonitorSeat=SiteMonitor Report=MonitorReport "
            "Sighting=PingResult Site=MonitorNode console_seat=console_monitor"
        ),
        "sim.node": "Node",
        "sim.requests": "Ping Vitals",
    },
    "capgame.sim.network": {
        "sim.network": (
            "Alike=ImpairmentGroup BUFFER_US=MAX_QUEUE_DELAY_US Flight=MessageInFlight NO_TROUBLE=NO_IMPAIRMENT "
            "Take=MessageSink Trouble=LinkImpairment Watcher=MessageObserver"
        ),
        "sim.rng": "below=random_below happens=chance",
        "sim.stream": (
            "End=StreamEndpoint RESEND_US=MIN_RESEND_US RESEND_US_MAX=MAX_RESEND_US Segment=StreamSegment "
            "Stream=ReliableStream Taken=StreamAck WINDOW=WINDOW_SEGMENTS"
        ),
        "sim.timeline": "MESSAGE=RANK_MESSAGE Timeline",
    },
    "capgame.sim.node": {
        "sim.alarm": "Alarm",
        "sim.call": "Call=PendingCall NoQuorum",
        "sim.cluster": "Cluster Reign=Leadership",
        "sim.handlers": (
            "Bound=BoundHandler Handlers=HandlerTable Hearer=HandlerOwner Part=NodeComponent Role "
            "bind=bind_handlers handlers_of=collect_handlers on"
        ),
        "sim.machine": "Machine",
        "sim.network": "Link",
        "sim.node": "Office=LeaderTerm Parcel=OutgoingMessage Weights=MessageWeights",
        "sim.requests": "Ping Read Refused Reply Request Unsure Vitals Write",
        "sim.rng": "Draw=UniformSource",
        "sim.stream": "Segment=StreamSegment Stream=ReliableStream Taken=StreamAck",
        "sim.timeline": "Owner=EventOwner Scope=TaskScope TIMER=RANK_TIMER Task",
        "sim.timeouts": "Timeouts=TimeoutQueue",
        "sim.waiting": "Goal=WatermarkGoal Room=WaitQueue",
    },
    "capgame.sim.requests": {
        "sim.requests": "CLIENT=CLIENT_PREFIX MONITOR=MONITOR_PREFIX describe=format_message",
    },
    "capgame.sim.stepped": {
        "sim.stepped": "run=run_headless step=run_stepped",
        "sim.timeline": "Cancelled Task Timeline",
    },
    "capgame.sim.timeline": {
        "errors": "SimulationError",
        "sim.requests": "describe=format_message",
        "sim.rng": "Draw=UniformSource Streams=RandomStreams below=random_below exponential_us happens=chance",
        "sim.timeline": (
            "ARRIVAL=RANK_ARRIVAL Action=EventAction FAULT=RANK_FAULT FAULT_END=RANK_FAULT_END MESSAGE=RANK_MESSAGE "
            "MOVE=RANK_MOVE Owner=EventOwner SECOND=RANK_SECOND Scope=TaskScope TIMER=RANK_TIMER"
        ),
        "sim.trace": "Trace",
    },
    "capgame.sim.waiting": {
        "sim.timeline": "Task",
        "sim.waiting": "Goal=WatermarkGoal Room=WaitQueue",
    },
    "capgame.sim.workers": {
        "history.operation": "Completion Operation",
        "sim.clients": "Habits=ClientBehavior",
        "sim.cluster": "Cluster",
        "sim.group": (
            "Arrival Asker=OperationSource Counters=IdCounters Group=ClientGroup Recorder=OperationRecorder "
            "SHED=SHED_REASON"
        ),
        "sim.requests": "Ok Refused Reply Write",
        "sim.timeline": "Owner=EventOwner TIMER=RANK_TIMER",
        "sim.workers": (
            "HELD=LOCK_TIMEOUT_REASON NOTHING=EMPTY_REPLY PATIENCE_US=REPLY_TIMEOUT_US POLL_US=ACQUIRE_RETRY_US "
            "Worker=LockWorker Workers=LockWorkers"
        ),
    },
    "capgame.strategies": {
        "strategies.registry": "Registry=StrategyRegistry SHIPPED=BUILTIN_STRATEGIES STRATEGIES",
        "strategies.strategy": "Strategy",
    },
    "capgame.strategies.causal": {
        "i18n.messages": "later=tr_lazy say=tr",
        "sim.call": "NoQuorum",
        "sim.cluster": "Cluster",
        "sim.geography": "Geography",
        "sim.handlers": "Part=NodeComponent on",
        "sim.machine": "Machine SYNC_US=DISK_SYNC_US",
        "sim.node": "Weights=MessageWeights",
        "sim.requests": "Ok Read Refused Reply Unsure Write",
        "strategies.causal.clocks": "Clocks=ClockSkewGuard",
        "strategies.causal.dependencies": "DependencyChecks=DependencyChecker LOCAL_US=LOCAL_TIMEOUT_US",
        "strategies.causal.knobs": "DEPENDENCY_WAIT GET_TRANSACTIONS KNOBS REPLICATION TRANSACTION_COST",
        "strategies.causal.messages": (
            "Context=SessionContext Get=OwnerGet GetVersion=OwnerGetVersion NOTHING=UNWRITTEN Put=OwnerPut "
            "Shown=DependencyCheckReply Shows=DependencyCheck Stored=StoredVersion Time=TimeReply "
            "WhatTime=TimeRequest latest=latest_per_key"
        ),
        "strategies.causal.placement": "Placement=OwnerPlacement",
        "strategies.causal.replication": "Replication=CausalReplication",
        "strategies.causal.sessions": "Sessions=SessionHandler",
        "strategies.causal.store": "StorageServer Store=CausalStore",
        "strategies.causal.strategy": "Causal",
        "strategies.gossip.gossiper": "PROBES=GOSSIP_PROBES",
        "strategies.gossip.log": "DeltaLog",
        "strategies.gossip.messages": "Heard=GossipAck",
        "strategies.gossip.strategy": "GossipStrategy",
        "strategies.knob": "Sin=FailureMode",
        "strategies.latency": "GoodDay=BaselineLatency between_us=round_trip_us",
        "strategies.strategy": "Scenario=FuzzScenario Snapshot=NodeStatus Strategy",
        "values.sequential": "CAS Feed Lock Register Sequential=SequentialSpec State",
        "values.version": "BEFORE_ALL=MIN_TIMESTAMP Stamp=HybridTimestamp",
    },
    "capgame.strategies.causal.store": {
        "i18n.messages": "later=tr_lazy",
        "sim.call": "NoQuorum",
        "sim.handlers": "Part=NodeComponent on",
        "strategies.causal.clocks": "CLOCKS_US=CLOCK_POLL_US Clocks=ClockSkewGuard",
        "strategies.causal.dependencies": (
            "DependencyChecks=DependencyChecker LOCAL_US=LOCAL_TIMEOUT_US SOON_US=FIRST_CHECK_TIMEOUT_US"
        ),
        "strategies.causal.knobs": "CLOCK_BOUND DEPENDENCY_WAIT GET_TRANSACTIONS KNOBS REPLICATION TRANSACTION_COST",
        "strategies.causal.messages": (
            "Context=SessionContext Dependencies Done=OwnerPutReply Get=OwnerGet GetVersion=OwnerGetVersion "
            "NOTHING=UNWRITTEN Put=OwnerPut Shown=DependencyCheckReply Shows=DependencyCheck Stored=StoredVersion "
            "Time=TimeReply WhatTime=TimeRequest latest=latest_per_key"
        ),
        "strategies.causal.placement": "Placement=OwnerPlacement",
        "strategies.causal.replication": "Replication=CausalReplication",
        "strategies.causal.store": "Store=CausalStore",
        "strategies.gossip.gossiper": "Gossiper",
        "strategies.gossip.log": "DeltaLog Entry=DeltaEntry",
        "strategies.gossip.messages": "Delta Gossip=DeltaBatch Whole=FullState",
        "strategies.gossip.states": "States=KeyStates",
        "strategies.knob": (
            "ANY=ANY_VALUE Count Duration Interval OFF Risk Sin=FailureMode Switch declare=declare_knobs"
        ),
        "strategies.strategy": "Strategy",
        "values.ring": "place=ring_position",
        "values.sequential": "ACL Feed POSTS",
        "values.version": "BEFORE_ALL=MIN_TIMESTAMP Stamp=HybridTimestamp",
    },
    "capgame.strategies.chain": {
        "i18n.messages": "later=tr_lazy say=tr",
        "sim.call": "NoQuorum",
        "sim.cluster": "Cluster",
        "sim.geography": "Geography",
        "sim.handlers": "Part=NodeComponent Role on",
        "sim.machine": "Machine SYNC_US=DISK_SYNC_US",
        "sim.node": "Weights=MessageWeights",
        "sim.requests": "Read Refused Reply Request Write",
        "strategies.chain.admin": (
            "Managers=ManagersByNode force=force_chain moot=noop_reason move_outcome operate=apply_move "
            "proposer=choose_proposer reconfigure"
        ),
        "strategies.chain.configuration": (
            "Configuration=ChainConfiguration Names=NodeNames shorten=remove_unreachable"
        ),
        "strategies.chain.detector": "BEAT_US=HEARTBEAT_US FailureDetector=ChainFailureDetector",
        "strategies.chain.extension": "Extension=ChainExtension",
        "strategies.chain.forecast": "asked=baseline_latency when_cut=partition_outcome",
        "strategies.chain.knobs": "DETECT KNOBS READS",
        "strategies.chain.log": "CommittedLog",
        "strategies.chain.manager": (
            "Manager=ChainManager ORDER_US=ORDER_TIMEOUT_US Order=ReconfigureOrder PATIENCE_US=PROPOSAL_DELAY_US"
        ),
        "strategies.chain.messages": (
            "Accept Accepted Ask=CatchUpRequest Beat=ChainHeartbeat Committed=CommitAck Decided=BallotValue Prepare "
            "Promise State=StateTransfer Told=CommitQueryReply Update=ChainUpdate Which=CommitQuery"
        ),
        "strategies.chain.propagation": "Propagation=UpdatePropagation",
        "strategies.chain.register": "ConfigurationRegister ROUND_US=ROUND_TIMEOUT_US",
        "strategies.chain.roles": (
            "ASK_US=CATCH_UP_RETRY_US Alone=SoleMember FORWARD_US=FORWARD_TIMEOUT_US Forwarding=ChainForwarding Head "
            "Member=ChainMember Middle Outside=NonMember TAIL_US=TAIL_TIMEOUT_US Tail"
        ),
        "strategies.chain.strategy": "Chain MANY_OPEN=MIN_BACKLOG_SHOWN",
        "strategies.knob": "Sin=FailureMode",
        "strategies.latency": "GoodDay=BaselineLatency between_us=round_trip_us",
        "strategies.locks": "on_terms=with_lease_terms",
        "strategies.strategy": "Snapshot=NodeStatus Strategy",
        "values.sequential": "KeyState=State QUESTIONS=READ_OPERATIONS Sequential=SequentialSpec",
        "values.version": "Version",
    },
    "capgame.strategies.chain.membership": {
        "i18n.messages": "later=tr_lazy",
        "sim.call": "NoQuorum",
        "sim.handlers": "Part=NodeComponent on",
        "sim.node": "Node",
        "strategies.chain.configuration": "Configuration=ChainConfiguration",
        "strategies.chain.detector": (
            "BEAT_US=HEARTBEAT_US FailureDetector=ChainFailureDetector LEASE_US SILENCE_US=DEFAULT_SILENCE_US"
        ),
        "strategies.chain.knobs": "DETECT KNOBS READS",
        "strategies.chain.messages": "Accept Accepted Beat=ChainHeartbeat Decided=BallotValue Prepare Promise",
        "strategies.chain.register": "ConfigurationRegister ROUND_US=ROUND_TIMEOUT_US",
        "strategies.knob": "ANY=ANY_VALUE Choice Interval Risk Sin=FailureMode declare=declare_knobs",
        "strategies.locks": "LOCK_KNOBS",
        "strategies.strategy": "Strategy",
        "values.quorum": "held_by_majority=majority_position majority",
        "values.version": "NEVER=ZERO_VERSION Version",
    },
    "capgame.strategies.chain.messages": {
        "strategies.chain.configuration": (
            "Configuration=ChainConfiguration FORCED_EPOCHS=FORCED_EPOCH_GAP Names=NodeNames shorten=remove_unreachable"
        ),
        "strategies.chain.messages": (
            "Ask=CatchUpRequest Beat=ChainHeartbeat Committed=CommitAck Decided=BallotValue State=StateTransfer "
            "Told=CommitQueryReply Update=ChainUpdate Which=CommitQuery"
        ),
        "strategies.state_machine": "Image=StateSnapshot",
        "values.log": "Entry=LogEntry",
        "values.version": "Version",
    },
    "capgame.strategies.chain.propagation": {
        "i18n.messages": "listed=join_names say=tr",
        "sim.cluster": "Cluster",
        "sim.handlers": "Part=NodeComponent on",
        "sim.node": "Node",
        "sim.requests": "Read Write",
        "sim.waiting": "Watermark",
        "strategies.chain.admin": "move_outcome",
        "strategies.chain.configuration": "Configuration=ChainConfiguration",
        "strategies.chain.detector": "FailureDetector=ChainFailureDetector LEASE_US",
        "strategies.chain.extension": "Extension=ChainExtension STATES_MOST=MAX_TRANSFERS_IN_FLIGHT",
        "strategies.chain.log": "CommittedLog",
        "strategies.chain.messages": (
            "Ask=CatchUpRequest Committed=CommitAck State=StateTransfer Told=CommitQueryReply Update=ChainUpdate "
            "Which=CommitQuery"
        ),
        "strategies.chain.propagation": "Propagation=UpdatePropagation",
        "strategies.chain.register": "ConfigurationRegister",
        "strategies.state_machine": "Image=StateSnapshot StateMachine",
        "strategies.strategy": "Strategy",
        "values.log": "Entry=LogEntry Log=TermLog",
    },
    "capgame.strategies.crdt": {
        "i18n.messages": "later=tr_lazy say=tr",
        "sim.cluster": "Cluster",
        "sim.handlers": "on",
        "sim.machine": "Machine",
        "sim.requests": "Ok Read Refused Reply Write",
        "strategies.crdt_types": (
            "Change=KeyUpdate Shape=CrdtMapping Sum=OperationSum shape_of=crdt_mapping_for splits=has_concurrent_values"
        ),
        "strategies.gossip.gossiper": "Gossiper INTERVAL=GOSSIP_INTERVAL PROBES=GOSSIP_PROBES",
        "strategies.gossip.log": "DeltaLog",
        "strategies.gossip.messages": "Delta Heard=GossipAck",
        "strategies.gossip.states": "Answers=ReplyCache States=KeyStates",
        "strategies.gossip.strategy": "GossipStrategy",
        "strategies.knob": "Choice Risk Sin=FailureMode declare=declare_knobs",
        "strategies.strategy": "Snapshot=NodeStatus Strategy",
        "values.crdt": "MVRegister ORSet PNCounter Stamped=LWWRegister",
        "values.sequential": (
            "ABSENT Answer=StepResult Bank CART_ADD CAS Cart Counter Feed REMOVE RESERVE Register "
            "Sequential=SequentialSpec State Tickets"
        ),
        "values.vector": "total=total_count",
    },
    "capgame.strategies.escrow": {
        "i18n.messages": "later=tr_lazy say=tr",
        "sim.call": "NoQuorum",
        "sim.cluster": "Cluster",
        "sim.handlers": "Part=NodeComponent on",
        "sim.machine": "Machine",
        "sim.node": "Weights=MessageWeights",
        "sim.requests": "Ok Read Refused Reply Unsure Vitals Write",
        "strategies.escrow.cancellations": "Cancellations TakeBack=CancelSale Taken=CancelSaleReply",
        "strategies.escrow.holdings": (
            "Ask=RightsRequest Given=RightsGrant Holdings=RightsHolder SILENCE_US=SKIP_SILENT_PEER_US"
        ),
        "strategies.escrow.knobs": "ASK_FOR KNOBS SHARES STAND_IN_LIMIT",
        "strategies.escrow.stocks": "Sales=TicketIndex Stock Stocks=StockStates first_shares=initial_shares",
        "strategies.escrow.strategy": "Escrow",
        "strategies.gossip.gossiper": "Gossiper INTERVAL=GOSSIP_INTERVAL PROBES=GOSSIP_PROBES boot_of=actor_boot",
        "strategies.gossip.log": "DeltaLog",
        "strategies.gossip.messages": "Delta Heard=GossipAck",
        "strategies.gossip.states": "Answers=ReplyCache States=KeyStates",
        "strategies.gossip.strategy": "GossipStrategy",
        "strategies.knob": "ANY=ANY_VALUE Count Duration Risk Shares Sin=FailureMode declare=declare_knobs",
        "strategies.strategy": "Snapshot=NodeStatus Strategy",
        "values.crdt": "Dotted=DotStore ORSet",
        "values.rights": "Rights=EscrowRights divide=apportion",
        "values.sequential": (
            "ABSENT Answer=StepResult Bank CANCEL Counter INSUFFICIENT RESERVE SOLD_OUT Sequential=SequentialSpec "
            "State Tickets"
        ),
        "values.vector": "Dot",
    },
    "capgame.strategies.gossip": {
        "i18n.messages": "later=tr_lazy say=tr",
        "sim.alarm": "Alarm",
        "sim.cluster": "Cluster",
        "sim.disk": "Disk",
        "sim.geography": "Geography",
        "sim.handlers": "Part=NodeComponent on",
        "sim.machine": "SYNC_US=DISK_SYNC_US",
        "sim.node": "Node",
        "strategies.gossip.gossiper": (
            "AGAIN_US=MAX_RESEND_US ASK_AGAIN_US=FULL_STATE_RETRY_US BATCH=MAX_BATCH_DELTAS Gossiper "
            "INTERVAL=GOSSIP_INTERVAL Known=PeerAck PROBES=GOSSIP_PROBES REMEMBERED=MAX_DELTA_BACKLOG "
            "Sent=UnackedBatch boot_of=actor_boot"
        ),
        "strategies.gossip.log": "DeltaLog Entry=DeltaEntry",
        "strategies.gossip.messages": "Delta Gossip=DeltaBatch Heard=GossipAck Pull=FullStateRequest Whole=FullState",
        "strategies.gossip.states": "Answers=ReplyCache States=KeyStates",
        "strategies.gossip.strategy": "GossipStrategy",
        "strategies.knob": "ANY=ANY_VALUE Duration Risk Sin=FailureMode",
        "strategies.latency": "GoodDay=BaselineLatency between_us=round_trip_us",
        "strategies.strategy": "Strategy",
        "values.sequential": "Answer=StepResult",
        "values.vector": "UNSEEN=EMPTY_VECTOR Vector=VersionVector count_of=actor_count join=join_vectors",
    },
    "capgame.strategies.knob": {
        "errors": "BadInput Problem nearest=suggest_name",
        "i18n.messages": "say=tr",
        "strategies.knob": (
            "ANY=ANY_VALUE FEW=MAX_SINGLE_STEPS KnobOf=TypedKnob LADDER=DURATION_STEPS SWITCH=SWITCH_VALUES "
            "Sin=FailureMode Value=KnobValue declare=declare_knobs"
        ),
        "values.units": "parse_duration show_duration=format_duration whole_number=parse_whole_number",
    },
    "capgame.strategies.majority": {
        "i18n.messages": "later=tr_lazy say=tr",
        "sim.call": "NoQuorum",
        "sim.cluster": "Cluster",
        "sim.geography": "Geography",
        "sim.handlers": "Part=NodeComponent on",
        "sim.machine": "Machine SYNC_US=DISK_SYNC_US",
        "sim.node": "Weights=MessageWeights",
        "sim.requests": "Ok Read Refused Reply Unsure Write",
        "strategies.knob": "ANY=ANY_VALUE Duration Risk Sin=FailureMode Switch declare=declare_knobs",
        "strategies.latency": "GoodDay=BaselineLatency majority_us=majority_round_trip_us",
        "strategies.majority.messages": (
            "Ack=StoreAck Forgot=RecoveryRequest Get=QueryRegister Put=StoreRegister Reminder=RecoveryResponse "
            "Told=VersionedValue"
        ),
        "strategies.majority.recovery": (
            "ASK_AGAIN_US=RECOVERY_RETRY_US NOTHING=UNWRITTEN Recovery=WipeRecovery Registers=RegisterStore "
            "WIPED=WIPE_VECTOR_KEY"
        ),
        "strategies.majority.strategy": "Majority TIMEOUT WRITE_BACK has_forgotten=any_ack_predates_wipe",
        "strategies.strategy": "Snapshot=NodeStatus Strategy",
        "values.sequential": "CAS Lock Register Sequential=SequentialSpec State",
        "values.units": "SECOND_US",
        "values.vector": "UNSEEN=EMPTY_VECTOR Vector=VersionVector count_of=actor_count join=join_vectors",
        "values.version": "NEVER=ZERO_VERSION Version",
    },
    "capgame.strategies.primary_backup": {
        "i18n.messages": "later=tr_lazy say=tr",
        "sim.cluster": "Cluster",
        "sim.geography": "Geography",
        "sim.handlers": "Role on",
        "sim.machine": "Machine SYNC_US=DISK_SYNC_US",
        "sim.node": "Node Weights=MessageWeights",
        "sim.requests": "Read Refused Reply Request Vitals Write",
        "strategies.knob": "Sin=FailureMode",
        "strategies.latency": "GoodDay=BaselineLatency between_us=round_trip_us nearest_us=nearest_replies_us",
        "strategies.primary_backup.admin": (
            "ALL=ALL_KEYS REPLAY copies_up=running_replicas debts=count_missing_writes force=force_primary "
            "moot=noop_reason move_outcome operate=apply_move promote reconcile repair repair_goal "
            "serving=serving_primary stale_plan=apply_stale_plan"
        ),
        "strategies.primary_backup.backup": "Backup",
        "strategies.primary_backup.failover": "FailoverController FailoverSite=FailoverNode",
        "strategies.primary_backup.forecast": (
            "asked=baseline_latency first_primary=initial_primary when_cut=partition_outcome"
        ),
        "strategies.primary_backup.knobs": (
            "DETECT FAILOVER FALLBACK KNOBS LEASE PLAN_FENCE PRIMARY READS RECOVERY_BLOCK claims=claimed_model "
            "waits_for=required_acks"
        ),
        "strategies.primary_backup.messages": (
            "Alone=FallbackRequest Appoint=Promote Appointed=PromoteReply Beat=WitnessHeartbeat Blank=WipedNotice "
            "Confirmed=ConfirmEpochReply Copied=ResyncAck Deposed Elect=FailoverRequest FORWARD_US=FORWARD_TIMEOUT_US"
            " Held=ShipAck Lack=ShipReject Leave=FenceEpoch Left=FenceEpochReply Noted=FallbackEndAck "
            "Ship=ShipEntries Thrown=DiscardedWrite Together=FallbackEnd Vote=WitnessVote"
        ),
        "strategies.primary_backup.primary": "Primary",
        "strategies.primary_backup.replica": "Copy=ReplicaState",
        "strategies.primary_backup.shipping": "REREAD=REREAD_COST",
        "strategies.primary_backup.strategy": "PrimaryBackup",
        "strategies.primary_backup.witness": "Witness=WitnessNode",
        "strategies.strategy": "Scenario=FuzzScenario Snapshot=NodeStatus Strategy",
        "values.log": "Log=TermLog",
        "values.sequential": "CART_ADD REMOVE Sequential=SequentialSpec State",
    },
    "capgame.strategies.primary_backup.failover": {
        "sim.call": "NoQuorum",
        "sim.cluster": "Cluster",
        "sim.machine": "Machine",
        "sim.monitor": "MonitorSeat=SiteMonitor",
        "sim.node": "Node",
        "sim.requests": "CLIENT=CLIENT_PREFIX Ok Read Reply Request Write describe=format_message",
        "strategies.primary_backup.directory": (
            "Directory=LeaseDirectory FirstSeen=LeaseObservation Kept=StoredLease Lease NOBODYS=NO_LEASE "
            "ONE_WAY_US=LOCAL_ONE_WAY_US ProductDirectory WAIT_US=DIRECTORY_TIMEOUT_US"
        ),
        "strategies.primary_backup.failover": (
            "FailoverSite=FailoverNode Position=LogPosition REACH_US=REPLY_TIMEOUT_US"
        ),
        "strategies.primary_backup.knobs": (
            "FAILOVER FAILOVER_SCOPE FENCING LEASE RECOVERY_BLOCK WITNESS_VOTE waits_for=required_acks"
        ),
        "strategies.primary_backup.messages": (
            "Appoint=Promote Appointed=PromoteReply Blank=WipedNotice Elect=FailoverRequest Leave=FenceEpoch "
            "Left=FenceEpochReply Vote=WitnessVote"
        ),
        "values.quorum": "majority",
        "values.sequential": "CAS",
    },
    "capgame.strategies.primary_backup.knobs": {
        "i18n.messages": "later=tr_lazy",
        "strategies.knob": (
            "ANY=ANY_VALUE Choice Count Duration NodeName Risk Sin=FailureMode Switch declare=declare_knobs"
        ),
        "strategies.locks": "LEASE_KNOBS TOKENS",
        "strategies.primary_backup.knobs": "claims=claimed_model waits_for=required_acks",
    },
    "capgame.strategies.primary_backup.primary": {
        "i18n.messages": "listed=join_names say=tr",
        "sim.call": "NoQuorum",
        "sim.handlers": "Role on",
        "sim.requests": "Read Refused Reply Unsure Write",
        "sim.waiting": "Watermark",
        "strategies.locks": "on_terms=with_lease_terms",
        "strategies.primary_backup.directory": "Directory=LeaseDirectory Lease",
        "strategies.primary_backup.fallback": (
            "Fallback=AsyncFallback PATIENCE_US=FALLBACK_AFTER_US REACH_US=WITNESS_TIMEOUT_US"
        ),
        "strategies.primary_backup.knobs": (
            "FAILSAFE FALLBACK LEASE LEASE_LENGTH READS REPLICATION WITNESS_VOTE waits_for=required_acks"
        ),
        "strategies.primary_backup.lease": "ASK_US=FAILSAFE_TIMEOUT_US LeaseKeeper",
        "strategies.primary_backup.messages": (
            "Alone=FallbackRequest Beat=WitnessHeartbeat Blank=WipedNotice Confirm=ConfirmEpoch Copied=ResyncAck "
            "FORWARD_US=FORWARD_TIMEOUT_US Held=ShipAck Lack=ShipReject Noted=FallbackEndAck Owed=RecoveryTarget "
            "Together=FallbackEnd Vote=WitnessVote Vouch=FailsafeRequest"
        ),
        "strategies.primary_backup.primary": "BEAT_US=HEARTBEAT_US",
        "strategies.primary_backup.replica": "Copy=ReplicaState",
        "strategies.primary_backup.shipping": "Shipping=LogShipping",
        "values.log": "Entry=LogEntry",
        "values.quorum": "majority",
    },
    "capgame.strategies.primary_backup.shipping": {
        "sim.handlers": "Part=NodeComponent on",
        "sim.requests": "Write",
        "strategies.primary_backup.knobs": (
            "FAILSAFE FENCING LEASE_LENGTH PRIMARY RESYNC_SLOTS waits_for=required_acks"
        ),
        "strategies.primary_backup.messages": (
            "Alone=FallbackRequest Appoint=Promote Appointed=PromoteReply Beat=WitnessHeartbeat Blank=WipedNotice "
            "Confirm=ConfirmEpoch Confirmed=ConfirmEpochReply Copied=ResyncAck Deposed Elect=FailoverRequest "
            "FORWARD_US=FORWARD_TIMEOUT_US Held=ShipAck Lack=ShipReject Leave=FenceEpoch Left=FenceEpochReply "
            "Noted=FallbackEndAck Owed=RecoveryTarget Ship=ShipEntries Thrown=DiscardedWrite Together=FallbackEnd "
            "Vote=WitnessVote Vouch=FailsafeRequest"
        ),
        "strategies.primary_backup.replica": "AppliedLog Copy=ReplicaState",
        "strategies.primary_backup.shipping": (
            "BATCH=MAX_BATCH_ENTRIES CONNECTED_US=DISCONNECT_AFTER_US PACED=RESYNC_GAIN_ENTRIES REREAD=REREAD_COST "
            "Shipping=LogShipping"
        ),
        "strategies.state_machine": "StateMachine",
        "strategies.strategy": "Strategy",
        "values.log": "Entry=LogEntry Log=TermLog",
    },
    "capgame.strategies.quorum": {
        "i18n.messages": "later=tr_lazy say=tr",
        "sim.cluster": "Cluster",
        "sim.geography": "Geography",
        "sim.handlers": "Part=NodeComponent on",
        "sim.machine": "Machine SYNC_US=DISK_SYNC_US",
        "strategies.knob": "Sin=FailureMode",
        "strategies.latency": "GoodDay=BaselineLatency between_us=round_trip_us mean=mean_latency",
        "strategies.quorum.admin": (
            "ALL=ALL_KEYS APART_US=MAX_HARMLESS_SKEW_US Coordinators=CoordinatorsByNode clocks_disagree "
            "moot=reconcile_noop_reason reconcile repair serving=serving_coordinators"
        ),
        "strategies.quorum.anti_entropy": "AntiEntropy fingerprint",
        "strategies.quorum.conflict": (
            "LWW MERGE is_set=is_set_type state_of=visible_state why_not=why_cannot_reconcile"
        ),
        "strategies.quorum.coordinator": "Coordinator",
        "strategies.quorum.detector": "BEAT_US=HEARTBEAT_US FailureDetector=QuorumFailureDetector",
        "strategies.quorum.forecast": (
            "SAMPLE=SAMPLE_KEYS homes=sample_home_sets serves=side_can_serve takes_us=operation_latency_us"
        ),
        "strategies.quorum.handoff": "HintedHandoff",
        "strategies.quorum.knobs": "ANTI_ENTROPY_EVERY CONFLICT HANDOFF_EVERY KNOBS N R READ_REPAIR SLOPPY W",
        "strategies.quorum.messages": (
            "Ack=ReplicaAck Beat=QuorumHeartbeat Compare=MerkleDigests Get=ReplicaGet Hint=HintedPut Mend=ReadRepair "
            "Put=ReplicaPut Swap=BucketExchange Told=ReplicaGetReply Want=HintRequest"
        ),
        "strategies.quorum.placement": "Placement=RingPlacement ring_of=build_ring",
        "strategies.quorum.polls": "Polls=PollTracker",
        "strategies.quorum.replica": "Replica=QuorumReplica",
        "strategies.quorum.store": "Store=VersionStore",
        "strategies.quorum.strategy": "Quorum SOON_US=PROMPT_REPAIR_US",
        "strategies.strategy": "Snapshot=NodeStatus Strategy",
        "values.merkle": "LEAVES=LEAF_LEVEL Tree=MerkleTree",
        "values.sequential": "Feed Lock Register Sequential=SequentialSpec State",
        "values.siblings": "Cell=VersionSet NOTHING=EMPTY_VERSION_SET",
        "values.units": "SECOND_US",
    },
    "capgame.strategies.quorum.coordinator": {
        "sim.geography": "Geography",
        "sim.handlers": "Part=NodeComponent on",
        "sim.requests": "Ok Read Refused Reply Unsure Write",
        "sim.waiting": "Room=WaitQueue",
        "strategies.knob": "Count",
        "strategies.quorum.conflict": "MERGE state_of=visible_state union=sibling_union",
        "strategies.quorum.coordinator": "Cells=KeyVersions TOO_FEW=TOO_FEW_REPLICAS",
        "strategies.quorum.detector": "FailureDetector=QuorumFailureDetector",
        "strategies.quorum.handoff": "HintedHandoff",
        "strategies.quorum.knobs": "N R READ_REPAIR SLOPPY TIMEOUT W",
        "strategies.quorum.messages": (
            "Ack=ReplicaAck Get=ReplicaGet Hint=HintedPut Mend=ReadRepair Put=ReplicaPut Told=ReplicaGetReply"
        ),
        "strategies.quorum.placement": "Placement=RingPlacement ring_of=build_ring",
        "strategies.quorum.polls": "AtEnd=PollCallback Poll=ReplicaPoll Polls=PollTracker",
        "strategies.quorum.replica": "Replica=QuorumReplica",
        "strategies.quorum.store": "Store=VersionStore",
        "strategies.strategy": "Strategy",
        "values.ring": "Ring=HashRing",
        "values.sequential": "Answer=StepResult CAS State",
        "values.siblings": (
            "Cell=VersionSet NOTHING=EMPTY_VERSION_SET latest=last_written overwrite=write_version "
            "settle=collapse_versions"
        ),
    },
    "capgame.strategies.quorum.knobs": {
        "i18n.messages": "later=tr_lazy say=tr",
        "strategies.knob": (
            "ANY=ANY_VALUE Choice Count Duration Interval OFF Risk Sin=FailureMode Switch declare=declare_knobs"
        ),
        "strategies.quorum.conflict": (
            "LWW MERGE REPLAY SETS=SET_TYPES SIBLINGS is_set=is_set_type state_of=visible_state union=sibling_union "
            "why_not=why_cannot_reconcile"
        ),
        "values.sequential": "Cart Sequential=SequentialSpec State Tickets",
        "values.siblings": "Cell=VersionSet",
        "values.units": "MINUTE_US SECOND_US",
    },
    "capgame.strategies.quorum.store": {
        "sim.handlers": "Part=NodeComponent on",
        "strategies.quorum.conflict": "LWW",
        "strategies.quorum.detector": (
            "BEAT_US=HEARTBEAT_US FailureDetector=QuorumFailureDetector SILENCE_US=SUSPECT_AFTER_US"
        ),
        "strategies.quorum.handoff": "BATCH=HINTS_PER_HEARTBEAT Errand=HintKey HintedHandoff",
        "strategies.quorum.knobs": "CONFLICT GRACE",
        "strategies.quorum.messages": (
            "Ack=ReplicaAck Beat=QuorumHeartbeat Compare=MerkleDigests Get=ReplicaGet Hint=HintedPut Mend=ReadRepair "
            "Put=ReplicaPut Swap=BucketExchange Told=ReplicaGetReply Want=HintRequest"
        ),
        "strategies.quorum.store": "Store=VersionStore",
        "strategies.strategy": "Strategy",
        "values.merkle": "Digests=LevelDigests",
        "values.siblings": "Cell=VersionSet NOTHING=EMPTY_VERSION_SET merge=merge_versions",
        "values.vector": "Vector=VersionVector covers=covers_dot total=total_count",
    },
    "capgame.strategies.raft": {
        "i18n.messages": "later=tr_lazy say=tr",
        "sim.cluster": "Cluster",
        "sim.geography": "Geography",
        "sim.handlers": "Part=NodeComponent on",
        "sim.machine": "Machine SYNC_US=DISK_SYNC_US",
        "sim.node": "Weights=MessageWeights",
        "sim.requests": "Ok Read Refused Reply Request Unsure Write",
        "strategies.knob": "Sin=FailureMode",
        "strategies.latency": "GoodDay=BaselineLatency between_us=round_trip_us majority_us=majority_round_trip_us",
        "strategies.raft.admin": (
            "CHANGING=CHANGE_IN_PROGRESS force=force_new_cluster leading=current_leader moot=noop_reason "
            "operate=apply_move reconfigure transfer=transfer_leadership"
        ),
        "strategies.raft.election": "Candidate Follower",
        "strategies.raft.forecast": "asked=baseline_latency when_cut=partition_outcome",
        "strategies.raft.forwarding": (
            "FORWARD_US=FORWARD_TIMEOUT_US Forwarding=LeaderForwarding SEARCH_US=SEARCH_TIMEOUT_US"
        ),
        "strategies.raft.knobs": "CHECK_QUORUM ELECTION_TIMEOUT KNOBS LEADER READS",
        "strategies.raft.leader": "Leader",
        "strategies.raft.messages": (
            "Append=AppendEntries Appended=AppendEntriesReply Blank=WipedReply Confirm=ConfirmLeadership "
            "Confirmed=ConfirmLeadershipReply Install=InstallSnapshot Saved=RaftSnapshot TimeoutNow Vote=RequestVote "
            "Voted=RequestVoteReply Welcome=Readmit Welcomed=ReadmitReply"
        ),
        "strategies.raft.server": "Roles=RoleFactories Server=RaftServer",
        "strategies.raft.strategy": "Raft",
        "strategies.strategy": "Scenario=FuzzScenario Snapshot=NodeStatus Strategy",
        "values.quorum": "Membership",
        "values.sequential": "QUESTIONS=READ_OPERATIONS Sequential=SequentialSpec State",
    },
    "capgame.strategies.raft.knobs": {
        "i18n.messages": "later=tr_lazy",
        "strategies.knob": (
            "ANY=ANY_VALUE Choice Count Duration NodeName Risk Sin=FailureMode Switch declare=declare_knobs"
        ),
        "strategies.locks": "LOCK_KNOBS",
    },
    "capgame.strategies.raft.leader": {
        "i18n.messages": "say=tr",
        "sim.alarm": "Alarm",
        "sim.handlers": "on",
        "sim.requests": "Read Refused Reply Write",
        "sim.waiting": "Watermark",
        "strategies.locks": "on_terms=with_lease_terms",
        "strategies.raft.authority": (
            "ACKNOWLEDGED=LAST_ACKED_SEND_TIME Authority=LeaderAuthority HEARD=LAST_REPLY_TIME "
            "SHARED_US=CONFIRM_BATCH_US"
        ),
        "strategies.raft.knobs": "CHECK_QUORUM READS",
        "strategies.raft.leader": "Rejoin=PendingRejoin",
        "strategies.raft.messages": (
            "Append=AppendEntries Appended=AppendEntriesReply Blank=WipedReply Confirm=ConfirmLeadership "
            "Confirmed=ConfirmLeadershipReply Install=InstallSnapshot TimeoutNow Vote=RequestVote "
            "Voted=RequestVoteReply Welcome=Readmit Welcomed=ReadmitReply"
        ),
        "strategies.raft.reconfiguration": "CATCH_UP_US=CATCH_UP_TIMEOUT_US Reconfiguration",
        "strategies.raft.replication": (
            "BATCH=MAX_BATCH_ENTRIES FEW=MAX_PROMPT_BACKLOG MATCH=MATCH_INDEX PROMPT=RESPONSIVE_HEARTBEATS "
            "Progress=PeerProgress Replication=LogReplication"
        ),
        "strategies.raft.server": "RaftRole Server=RaftServer",
        "values.log": "Entry=LogEntry",
        "values.quorum": "Membership",
    },
    "capgame.strategies.raft.messages": {
        "strategies.raft.messages": (
            "Append=AppendEntries Appended=AppendEntriesReply Blank=WipedReply Confirm=ConfirmLeadership "
            "Confirmed=ConfirmLeadershipReply Install=InstallSnapshot Saved=RaftSnapshot Vote=RequestVote "
            "Voted=RequestVoteReply Welcome=Readmit Welcomed=ReadmitReply"
        ),
        "strategies.state_machine": "Image=StateSnapshot",
        "values.log": "Entry=LogEntry",
        "values.quorum": "Membership",
    },
    "capgame.strategies.raft.server": {
        "sim.alarm": "Alarm",
        "sim.call": "NoQuorum",
        "sim.handlers": "Part=NodeComponent Role on",
        "sim.waiting": "Watermark",
        "strategies.raft.election": "Candidate Follower",
        "strategies.raft.knobs": "CHECK_QUORUM ELECTION_TIMEOUT LEADER PRE_VOTE READS SNAPSHOT_EVERY",
        "strategies.raft.log": "ReplicatedLog",
        "strategies.raft.membership": "ANYBODYS=UNKNOWN_ORIGIN MembershipHistory",
        "strategies.raft.messages": (
            "Append=AppendEntries Appended=AppendEntriesReply Blank=WipedReply Confirm=ConfirmLeadership "
            "Confirmed=ConfirmLeadershipReply Install=InstallSnapshot Saved=RaftSnapshot TimeoutNow Vote=RequestVote "
            "Voted=RequestVoteReply Welcome=Readmit Welcomed=ReadmitReply"
        ),
        "strategies.raft.server": "Roles=RoleFactories Server=RaftServer",
        "strategies.state_machine": "StateMachine",
        "strategies.strategy": "Strategy",
        "values.log": "Entry=LogEntry Log=TermLog",
        "values.quorum": "Membership",
    },
    "capgame.strategies.state_machine": {
        "sim.requests": "Ok Read Write",
        "strategies.state_machine": "Image=StateSnapshot",
        "values.log": "Entry=LogEntry",
        "values.sequential": "Answer=StepResult Sequential=SequentialSpec State perform=apply_operation",
    },
    "capgame.strategies.strategy": {
        "i18n.messages": "later=tr_lazy say=tr",
        "sim.cluster": "Cluster",
        "sim.geography": "Geography",
        "sim.handlers": "on",
        "sim.machine": "Machine",
        "sim.monitor": "Site=MonitorNode",
        "sim.node": "Node",
        "sim.requests": "Ok Refused Reply Vitals Write",
        "strategies.knob": "ANY=ANY_VALUE Duration Knob KnobOf=TypedKnob Risk Sin=FailureMode Switch",
        "strategies.latency": (
            "GoodDay=BaselineLatency between_us=round_trip_us majority_us=majority_round_trip_us mean=mean_latency "
            "nearest_us=nearest_replies_us"
        ),
        "strategies.locks": (
            "FENCING LEASE_KNOBS LOCK_DELAY LOCK_KNOBS TOKENS TTL checks_tokens on_terms=with_lease_terms "
            "token_switch=token_knob_name"
        ),
        "strategies.resource": "Resource=ProtectedResource",
        "strategies.strategy": "Scenario=FuzzScenario Snapshot=NodeStatus",
        "values.sequential": "ACQUIRE Lock Sequential=SequentialSpec State Terms=LeaseTerms",
    },
    "capgame.strategies.user_strategies": {
        "errors": "BadInput Problem",
        "i18n.messages": "say=tr",
        "strategies.registry": "STRATEGIES",
        "strategies.strategy": "Strategy",
        "strategies.user_strategies": "load_once=load_strategies_once",
    },
    "capgame.telling": {},
    "capgame.telling.shift_view": {
        "views.shift.view": (
            "AttentionView BudgetView CutView FaultSpan FlightView GroupView Headline KnobView MoveMark NodeView "
            "ProductView RegionView Resync=ResyncProgress SeatView=MonitorSiteView SecondView ShiftView "
            "Suggestion=KeySuggestion Thing=WorkloadRow Things=WorkloadPanel VerbView"
        ),
    },
    "capgame.values.cart": {
        "values.sequential": "ADD=CART_ADD",
    },
    "capgame.values.counter": {
        "values.sequential": "READ=COUNTER_READ",
    },
    "capgame.values.feed": {
        "values.sequential": "READ=FEED_READ",
    },
    "capgame.values.hybrid": {
        "values.version": "NEVER=MIN_TIMESTAMP",
    },
    "capgame.values.lattices": {
        "values.crdt": (
            "Context=DotContext Dotted=DotStore MVRegister ORSet PNCounter Stamped=LWWRegister seen=context_from_dots"
        ),
        "values.rights": "Granted=GrantTotals Rights=EscrowRights Way=GrantRoute divide=apportion",
        "values.vector": (
            "Dot UNSEEN=EMPTY_VECTOR Vector=VersionVector count_of=actor_count covers=covers_dot extend=add_dot "
            "join=join_vectors total=total_count"
        ),
    },
    "capgame.values.lock": {
        "values.sequential": "ABSENT=NOT_HELD",
    },
    "capgame.values.log": {
        "values.log": "Entry=LogEntry Log=TermLog Storage=LogStorage parting=first_divergence",
    },
    "capgame.values.quorum": {
        "values.merkle": (
            "BARE=EMPTY_BRANCH_DIGEST Digests=LevelDigests FANOUT LEAVES=LEAF_LEVEL Tree=MerkleTree "
            "bucket=bucket_index digest=text_digest"
        ),
        "values.quorum": "held_by_majority=majority_position",
        "values.ring": "Ring=HashRing TOKENS=TOKENS_PER_NODE place=ring_position",
    },
    "capgame.values.sequential": {
        "values.sequential": (
            "Answer=StepResult BLIND=BLIND_UPDATES ERRANDS=COMPOSITE_OPERATIONS Held=LockState INITIAL=INITIAL_VALUE "
            "READS=READ_OPERATIONS Sequential=SequentialSpec Terms=LeaseTerms perform=apply_operation"
        ),
    },
    "capgame.values.siblings": {
        "values.siblings": "Version=Sibling",
    },
    "capgame.values.units": {
        "errors": "BadInput Problem",
        "i18n.messages": "listed=join_names say=tr",
        "values.page_instants": (
            "EXAMPLE=PAGE_INSTANT_EXAMPLE is_paged=starts_with_page_instant on_night=resolve_page_instant"
        ),
        "values.seed": (
            "ALIKE=LOOKALIKE_CHARACTERS ALPHABET=SEED_ALPHABET CONSONANTS DIGITS LENGTH_MAX=MAX_SEED_LENGTH "
            "SAYABLE=PRONOUNCEABLE_SEED_COUNT SEEDS=SEED_COUNT VOWELS canonical=canonical_seed "
            "plain_name=normalize_name sayable=pronounceable_seed seed_of_name=seed_from_name spell=seed_from_number"
        ),
        "values.units": (
            "clock=format_clock milliseconds=format_bare_ms seconds=format_bare_seconds show_amount=format_amount "
            "show_count=format_count show_duration=format_duration show_ms=format_ms show_rate=format_rate "
            "show_seconds=format_seconds show_share=format_share show_tenths=format_tenths "
            "whole_number=parse_whole_number"
        ),
    },
    "capgame.values.version": {
        "values.siblings": (
            "Cell=VersionSet NOTHING=EMPTY_VERSION_SET Sibling latest=last_written merge=merge_versions "
            "overwrite=write_version settle=collapse_versions"
        ),
        "values.vector": (
            "Dot UNSEEN=EMPTY_VECTOR Vector=VersionVector count_of=actor_count covers=covers_dot extend=add_dot "
            "join=join_vectors"
        ),
        "values.version": "BEFORE_ALL=MIN_TIMESTAMP NEVER=ZERO_VERSION Stamp=HybridTimestamp",
    },
    "capgame.week": {
        "week.desk": "Desk",
    },
    "capgame.words": {
        "i18n.catalogues": (
            "ENGLISH FOLDER=CATALOGUE_FOLDER MADE_UP=PSEUDO_LANGUAGE PROSE catalogue languages "
            "names_in=placeholders_in plural=plural_rule translation"
        ),
        "i18n.locales": "VARIABLE=LANGUAGE_VARIABLE language_named=find_language language_of_locale=locale_language",
        "i18n.messages": (
            "around=tr_around as_sentence begun=tr_capitalized capital=capitalize clauses=join_clauses "
            "each=join_with_and joined=join_sentences later=tr_lazy listed=join_names own_name=native_name "
            "phrase=punctuate prose=tr_prose say=tr speak=set_language speaking=using_language "
            "spoken=current_language term=tr_term together=group_names"
        ),
        "i18n.reasons": "known_reason=parse_reason reason=tr_reason",
    },
    "capgame.workloads.lock": {
        "workloads.lock": "StepsReferee=LockStepsChecker",
    },
    "capgame.workloads.register": {
        "workloads.feed": "FeedWorkload",
        "workloads.register_checks": (
            "REAL_TIME=TOTAL_ORDER_MODELS REFEREES=CHECKER_PATHS SETTLE_STEPS=SETTLE_SEARCH_STEPS "
            "finish_registers=final_register_anomalies register_referee=create_register_checker"
        ),
    },
    "capgame.workloads.workload": {
        "workloads.arrivals": (
            "DRAWS=DRAW_RANGE MILLI MILLION NEVER Shares=OperationShares Steps=RateSteps arrivals=draw_arrivals"
        ),
        "workloads.base": "Demand=WorkloadConfig Parameter=WorkloadParameter Words=WorkloadVocabulary Workload",
    },
}

# Modules of the first releases, by the module into which 1f3bce3e merged them. Each has all the names of that module.
_MERGED = {
    "capgame.sim.clients": ("sim.group sim.timeouts"),
    "capgame.sim.cluster": ("sim.auditor sim.geography"),
    "capgame.sim.hardware": ("sim.clock sim.disk"),
    "capgame.sim.machine": ("sim.capacity sim.incarnation sim.load"),
    "capgame.sim.network": ("sim.stream"),
    "capgame.sim.node": ("sim.alarm sim.call sim.handlers"),
    "capgame.sim.stepped": ("sim.run"),
    "capgame.sim.timeline": ("sim.streams sim.trace"),
    "capgame.strategies.causal": ("strategies.causal.causal strategies.causal.sessions"),
    "capgame.strategies.causal.store": (
        "strategies.causal.clocks strategies.causal.dependencies strategies.causal.knobs "
        "strategies.causal.messages strategies.causal.placement strategies.causal.replication "
        "strategies.causal.server"
    ),
    "capgame.strategies.chain": (
        "strategies.chain.admin strategies.chain.chain strategies.chain.forecast strategies.chain.manager "
        "strategies.chain.roles"
    ),
    "capgame.strategies.chain.membership": (
        "strategies.chain.detector strategies.chain.knobs strategies.chain.register"
    ),
    "capgame.strategies.chain.messages": ("strategies.chain.configuration"),
    "capgame.strategies.chain.propagation": ("strategies.chain.extension strategies.chain.log"),
    "capgame.strategies.crdt": ("strategies.crdt_types"),
    "capgame.strategies.escrow": (
        "strategies.escrow.cancellations strategies.escrow.escrow strategies.escrow.holdings "
        "strategies.escrow.knobs strategies.escrow.stocks"
    ),
    "capgame.strategies.gossip": (
        "strategies.gossip.answers strategies.gossip.gossiper strategies.gossip.log strategies.gossip.messages "
        "strategies.gossip.states strategies.gossip.strategy"
    ),
    "capgame.strategies.majority": (
        "strategies.majority.majority strategies.majority.messages strategies.majority.recovery"
    ),
    "capgame.strategies.primary_backup": (
        "strategies.primary_backup.admin strategies.primary_backup.backup strategies.primary_backup.forecast "
        "strategies.primary_backup.replica strategies.primary_backup.witness"
    ),
    "capgame.strategies.primary_backup.failover": (
        "strategies.primary_backup.directory strategies.primary_backup.product_directory"
    ),
    "capgame.strategies.primary_backup.primary": ("strategies.primary_backup.fallback strategies.primary_backup.lease"),
    "capgame.strategies.primary_backup.shipping": (
        "strategies.primary_backup.copy strategies.primary_backup.log strategies.primary_backup.messages"
    ),
    "capgame.strategies.quorum": (
        "strategies.quorum.admin strategies.quorum.anti_entropy strategies.quorum.forecast strategies.quorum.quorum"
    ),
    "capgame.strategies.quorum.coordinator": (
        "strategies.quorum.placement strategies.quorum.polls strategies.quorum.replica"
    ),
    "capgame.strategies.quorum.knobs": ("strategies.quorum.conflict"),
    "capgame.strategies.quorum.store": (
        "strategies.quorum.detector strategies.quorum.handoff strategies.quorum.messages"
    ),
    "capgame.strategies.raft": (
        "strategies.raft.admin strategies.raft.forecast strategies.raft.forwarding strategies.raft.raft"
    ),
    "capgame.strategies.raft.leader": (
        "strategies.raft.authority strategies.raft.progress strategies.raft.reconfiguration strategies.raft.replication"
    ),
    "capgame.strategies.raft.server": ("strategies.raft.candidate strategies.raft.log strategies.raft.membership"),
    "capgame.strategies.strategy": ("strategies.good_day strategies.locking strategies.resource"),
    "capgame.values.lattices": ("values.crdt values.rights values.vector"),
    "capgame.values.quorum": ("values.membership values.merkle values.ring"),
    "capgame.values.sequential": (
        "values.bank values.cart values.counter values.feed values.lock values.register values.tickets"
    ),
    "capgame.values.units": ("values.paged values.seed values.seed_of_name"),
    "capgame.values.version": ("values.hybrid values.siblings"),
}
MERGED_INTO = {f"capgame.{old}": module for module, olds in _MERGED.items() for old in olds.split()}

"""What released members and keywords are called now. When you rename one, add it here, and `@aliased` to its owner."""

# PACKAGE.CLASS -> `old=new` for each member, with its renamed keywords in brackets. A function has only the brackets.
RENAMED: dict[str, str] = {
    "checkers.OfflineZones": "told_apart=is_applicable",
    "checkers.ValueSpec": "said=description __new__(said=description) _replace(said=description)",
    "checkers.disambiguate_times": "(said=text)",
    "checkers.make_anomaly": "(said=message)",
    "checkers.sensitivity_notes": "(said=given_options)",
    "checkers.with_node_context": "(said=text)",
    "checkers.with_undated_form": "(said=text)",
    "checkers.without_timestamps": "(said=text)",
    "errors.CapgameError": "__init__(told=message)",
    "game.HeadlessRun": "setting=config __init__(setting=config)",
    "game.Meters": "look=update",
    "game.MoveHandler": "validate(setting=config)",
    "game.MoveResult": "told=display_text",
    "game.MoveTracker": "tell_ends=report_progress",
    "game.Operator": "expect=extend(setting=config) setting=config __init__(setting=config)",
    "game.RequestSender": "obstacle=why_not_addable",
    "game.RunChoices": "setting=config",
    "game.RunConfig": "told_knobs=knob_texts",
    "game.Service": (
        "__init__(setting=config) crews=worker_groups holder=lock_holder hinted=hinted_keys "
        "only_in_hints=losses_without_hints is_stranded=needs_promotion tell=notify growth=log_growth "
        "snapshots=statuses leader_named=leader_name left_out=removed_nodes hurt=has_failing_clients "
        "charged=recent_charges bears=tolerates_anomalies network_brings=is_connected setting=config "
        "finals=final_values flights=recent_messages findings=probe_reports measured=reported_links "
        "follow_up=move_tracker"
    ),
    "game.Session": (
        "__init__(setting=config) show_for=show_service_for rest=quiesce expect=extend(setting=config) "
        "obstacle=why_not_extendable(setting=config) led_by=service_for_role set_right_at=clock_reset_at "
        "is_news=should_report beyond_repair=unreachable_peers setting=config board=legal_moves "
        "ledger=delayed_tallies diagnosis=discovery"
    ),
    "game.TuneHandler": "validate(setting=config)",
    "game.allowed_moves": "(setting=config)",
    "game.build_move_script": "(setting=config)",
    "game.check_move": "(setting=config)",
    "game.has_fog": "(setting=config)",
    "game.is_verb_useful": "(setting=config)",
    "game.offered_moves": "(setting=config)",
    "game.supports_verb": "(setting=config)",
    "game.why_inapplicable": "(setting=config)",
    "game.with_requests": "(setting=config)",
    "history.TransactionResults": "learn(told=reported) expect_on_logs(told=reported)",
    "history.is_same_step": "(told=reported)",
    "history.merge_partial_result": "(told=reported)",
    "history.result_matches_request": "(told=reported)",
    "i18n.join_clauses": "(told=clauses)",
    "moves.complete_command": "(board=legal_moves)",
    "moves.enumerate_moves": "(board=legal_moves)",
    "moves.is_free_form": "(board=legal_moves)",
    "moves.parse_legal_move": "(board=legal_moves)",
    "moves.suggest_arguments": "(board=legal_moves)",
    "moves.validate_move": "(board=legal_moves)",
    "nemesis.DegradedLinks": "said=clause __new__(said=clause) _replace(said=clause)",
    "nemesis.FaultSpec": "bears=explains_anomalies __init__(bears=explains_anomalies)",
    "records.Achievement": "told=description",
    "submissions.Recording": "said=sender __init__(said=sender)",
    "sim.Machine": "fill=set_disk_full forget_syncs=set_disk_lies tend=update_receiver",
    "strategies.AntiEntropy": "hear_compare=on_digests(told=message)",
    "strategies.Backup": "copy=replica",
    "strategies.Candidate": "poll=request_votes count=count_vote rivalled=has_rival",
    "strategies.ChainExtension": "take_state=on_state_transfer(told=transfer)",
    "strategies.ClockSkewGuard": "learn_time=on_time_reply(told=reply)",
    "strategies.DeltaLog": "begin_anew(told=sent_upto)",
    "strategies.Gossiper": (
        "hear=on_batch(told=batch) answer=acknowledge(told=message) new=unseen_deltas(told=batch) "
        "weighs=count_news(told=message) hear_everything=on_full_state(told=message) told=sent_upto"
    ),
    "strategies.Leader": (
        "begin_anew=reset_lease leave=step_down peer=progress_of confirm=on_confirm_reply appended=on_append_reply "
        "learn=update_progress agree=record_match is_settled=has_committed_in_term way_to_read=read_method "
        "blank=on_wiped_reply invite=readmit welcomed=on_readmit_reply returning=rejoining first=noop_index "
        "beat=heartbeat_timer"
    ),
    "strategies.LeaderAuthority": (
        "deserted=has_lost_quorum hear=record_reply confirmed=confirm_leadership ask=start_round leased=has_lease "
        "sure=lease_allowed"
    ),
    "strategies.LogReplication": (
        "gather=update_targets meet=reset_progress distrust=set_wiped held=majority_value agree=record_match "
        "count=advance_commit audience=targets"
    ),
    "strategies.LogShipping": (
        "added=ship_new_entry at_once=synchronous_backups hear_held=record_ack hear_lack=rewind hurry=prioritize"
    ),
    "strategies.Majority": "state_of=state_or_initial(told=versioned) tell=store_at_majority(told=versioned)",
    "strategies.PeerProgress": "agreed=matched_at back=rewound_at told=sent_at heard=replied_at",
    "strategies.PollTracker": "hear_told=on_get_reply(told=reply)",
    "strategies.Primary": (
        "serves=can_serve beat_to_witnesses=heartbeat_witnesses add=append hear_held=on_ship_ack "
        "hear_lack=on_ship_reject hear_blank=on_wiped_notice count=update_safe_index protected=replicated_index "
        "acknowledges=acknowledgeable_index waits_for=awaited_backups enough=missing_acks be_confirmed=confirm_epoch "
        "safe=safe_index first=first_index copy=replica"
    ),
    "strategies.PrimaryBackup": "copy=_replica",
    "strategies.RaftServer": (
        "heed_timeout=reload_timeout counts=is_voter promise=save_vote rest=reset_election_timer foreign=is_foreign "
        "electable=is_up_to_date led=has_recent_leader report=send_append_reply welcome=on_readmit "
        "heard=leader_heard_at alarm=election_timer beat_us=heartbeat_us"
    ),
    "strategies.Reconfiguration": "hear=record_match go_on=advance",
    "strategies.RegisterStore": "keep=store_if_newer(told=versioned)",
    "strategies.ReplicaState": (
        "take_office=become_primary deposed=on_deposed appoint=on_promote vouch=on_failsafe_request "
        "hear_owed=on_recovery_target"
    ),
    "strategies.UpdatePropagation": (
        "update=on_update(told=update) take_whole=replace_log(told=update) has_lost=would_lose_commits(told=update) "
        "committed=on_commit_ack(told=ack)"
    ),
    "strategies.WipeRecovery": "recall=on_recovery_response(told=response)",
    "week.Debt": "told=description",
}

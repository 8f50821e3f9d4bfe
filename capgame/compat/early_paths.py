"""Where the releases `bfe882b` and `3483796` had the names that `1f3bce3e` promised."""

# The early module, the module in `1f3bce3e`, and the names. `table.py` leads on from there.
_ROWS = """
checkers.bank checkers.bank_referee Account BankReferee check finish is_foreign opening_of postings
checkers.bank_ending checkers.bank_referee finish
checkers.books checkers.sums Found Kinds Posting Reason bounds disagreement imbalance
checkers.budget checkers.verdict Budget Spent
checkers.calls checkers.verdict Call known
checkers.causal checkers.causal_referee CausalReferee charge_for check concluded replayed
checkers.claims checkers.sums Broken Claims Ledger Mark beginning is_number
checkers.counter checkers.counter_referee CounterReferee check finish
checkers.culprit checkers.witness with_one_culprit
checkers.decimals checkers.sums exact in_decimals
checkers.deeds checkers.picture fate label short_label
checkers.describe checkers.picture describe fate label short_label
checkers.events checkers.verdict events
checkers.eventual checkers.causal_referee EventualReferee
checkers.feed checkers.register_referee FeedReferee all_as_registers as_answered as_registers checked
checkers.feed checkers.register_referee finals_as_registers is_feed register_by_register
checkers.fewest checkers.sums at_least exactly
checkers.fewest_charges checkers.witness fewest_charges fewest_that_hit
checkers.in_real_time checkers.sequential_consistency explained_in_real_time
checkers.interleave checkers.sequential_consistency Interleaving
checkers.jepsen.mutexes checkers.lock_referee Held mutex
checkers.keys checkers.verdict by_key
checkers.live checkers.verdict KeyReferee Referee charge charges happened judge refuted unlimited
checkers.lock checkers.lock_referee Grants LockReferee check
checkers.objects checkers.model Misfit ObjectType Takes misfit
checkers.otherwise checkers.model otherwise
checkers.phrases checkers.sentence act by_node did ended explained first from_node history holding instant listed named
checkers.phrases checkers.sentence no_context noun plainly shown spelt version who
checkers.readded checkers.set judge_once
checkers.reel checkers.explain Event Reel Rows keys_of
checkers.register checkers.register_referee RegisterReferee
checkers.register_search checkers.register_referee begin makes nature needs step
checkers.resold checkers.tickets_referee Sale Sold sale_by_sale
checkers.retrial checkers.cas_register Retrial
checkers.saturation checkers.sequential_consistency Saturation
checkers.search checkers.order_search Nature Search nothing the_same
checkers.sequential checkers.sequential_consistency SequentialReferee finish interleaves
checkers.sessions checkers.causal_referee SessionsReferee
checkers.short_proofs checkers.sequential_consistency or_short_proof
checkers.slice checkers.picture Bar Fate Happening Lane Slice slice_of
checkers.snapshots checkers.bank_referee Snapshots balances_of is_snapshot
checkers.spacetime checkers.picture Bar Fate Happening Lane Slice slice_of
checkers.story checkers.explain How Story Told story
checkers.tally checkers.explain bank_entries counter_entries tallied
checkers.tickets checkers.tickets_referee Event TicketsReferee check finish seats_of
checkers.transactions.judge checkers.transactions list_append rw_register
checkers.transactions.levels checkers.transactions asked_level impossible is_level strongest_left weakest
checkers.transactions.tell checkers.transactions Told
checkers.zones checkers.register_referee KeyZones Outline Zone outlines
history.formats.clients history.source Clients
history.formats.dialect history.source Dialect
history.formats.edn history.edn Open Reader order spell
history.formats.entry history.source Entry
history.formats.in_order history.read Clock
history.formats.jepsen_edn history.json_lines dialect entries
history.formats.jepsen_log history.json_lines entries
history.formats.json_lines history.json_lines Decoder Twice dialect entries
history.formats.json_shape history.json_lines JsonShapes
history.formats.packing history.source Readable encoding unpacked
history.formats.pair history.read Pairing pair
history.formats.source history.source Source
history.formats.steps history.edn StepReader
history.formats.values history.values is_pair may_be_keyed may_be_versioned
history.literal history.operation Literal
history.record history.operation Completed History Invoked Note value_at
history.recorded history.operation About Recorded Remark
levels.author.cursor levels.guide Place instant_at place_of
levels.author.guide levels.guide Help help_at
levels.author.manuscript levels.open_file Manuscript
levels.author.open_file levels.open_file OpenFile
levels.author.proof levels.guide Mistake Proof proof
levels.cached levels.catalogue keep known
levels.cluster levels.cluster_key Cluster RateStep Region read_capacity read_clients read_node read_nodes read_region
levels.cluster levels.cluster_key read_seat read_shard read_site read_table read_witness
levels.cluster levels.value_types read_distinct
levels.demand levels.workload_key keys_of read_workload
levels.editor levels.guide editor_schema
levels.faults levels.faults_key read_fault
levels.fields levels.value_types choose count length length_within named names_in one_of parsed read_slug
levels.figures levels.open_file Figure write_figures
levels.findings levels.diagnostics Notes located node_at not_a_text path_of problems_of refuse
levels.load levels.reading hash_of
levels.load levels.catalogue load_bytes load_file load_text read_file
levels.matches levels.checks object_of
levels.model levels.file_model Keys model_of read_keys
levels.monitor levels.cluster_key MonitorKeys make_monitor read_seat read_site
levels.night levels.level as_written is_open night
levels.offers levels.rules Offer check_knobs knob_names knob_shapes offer_shape preset_shape read_live_knob
levels.offers levels.rules read_offered_knob read_offers texts
levels.pager levels.level PageCall opens pages rings
levels.patterns levels.key decimal length lengths whole_number
levels.plays levels.level Play read_claim read_knobs read_move read_offer_name
levels.quoting levels.diagnostics quote_this quoted
levels.reference levels.guide rows table
levels.relative_times levels.checks check_after_faults check_after_pages
levels.rewrite levels.open_file rewritten
levels.schema levels.file_model Keys
levels.schema levels.cluster_key MonitorKeys
levels.script levels.faults_key read_fault
levels.shapes levels.key among either fault keyed knob knobs matching steps time whole
levels.spelling levels.open_file Line block flow
levels.template levels.catalogue begin id_for
levels.validate levels.products named_twice placed read_checked read_level read_plays read_together
levels.work levels.reading check_work events_of operations_of
levels.workload levels.workload_key Takes WorkloadSpec keys_of read_spec read_workload workload_rows workload_shape
levels.yaml_tree levels.names Mapping Mark Scalar Sequence place scalar
levels.yaml_tree levels.yaml_reader Reader read_yaml
moves.legal moves Board check complete every is_written spelt suggest
moves.move moves Move MoveFate
moves.parse moves parse_move parse_now parse_script parse_timed
moves.verbs moves Again Argument Duty Reach
nemesis.afflict nemesis.script Affliction Afflictions Body
nemesis.chance nemesis.words Chance Span When parse_span parse_when
nemesis.check nemesis.fault check_cut check_machines check_node
nemesis.fault nemesis.words Fault Flap
nemesis.night nemesis.script draw_faults draw_time undrawn
nemesis.parse nemesis.fault parse_fault
nemesis.parse_open nemesis.fault parse_open_fault
nemesis.resolve nemesis.cuts choose choose_machines expand resolve
nemesis.shapes nemesis.script Shape shape
nemesis.spell nemesis.sentences spell spell_option
nemesis.tokens nemesis.cuts Reader Token
nemesis.topology nemesis.cuts Topology
nemesis.words nemesis.sentences label plainly sentence
play.acts levels.acts Act act_of
play.alone game.headless ending
play.as_json game.result as_json from_json
play.board game.console board check_move has_verb in_fog in_vain leaves_no_primary nobody_knows offered sees_use
play.ceilings game.refusals Asked Ceiling Ceilings Stretch ceilings majority_sides one_history sides
play.claims game.headless Claims World decided
play.command game.headless rerun rerun_of rerun_play
play.conclude game.conclusion conclude
play.deeds.deeds records.deeds Deed done
play.deeds.evidence records.deeds Evidence
play.effects game.console Effects
play.fate game.refusals Fate fate
play.fog game.session Ledger
play.frontier game.headless Frontier LeftAlone frontier left_alone
play.headless game.headless Run ignore run_level script_of
play.introduced levels.acts Novelty NoveltyKind introduced things
play.judge game.judge Charge Judge
play.keep.chat records.sharing came stars told where with_what_was_said
play.keep.code records.code codes_in decode encode is_code read
play.keep.code_body records.code Reader Unfit number read_body write_body
play.keep.homepage records.sharing homepage homepage_of
play.keep.join records.progress join
play.keep.past_runs records.progress Try fewest fewest_run note tries
play.keep.ranking records.verification Judged Overdue Place judge judge_all ranked
play.keep.recordings records.verification Recording recordings told_apart
play.keep.replay records.capreplay Replay Shape check_rules check_value claims_of is_replay parse without_blanks write
play.keep.replay game.headless knobs_of
play.keep.save records.progress Apart Best BestRun Progress
play.keep.save_file records.progress SaveFile Unsaved document_in is_newer is_sound read_bytes text_of
play.keep.sender records.verification last_author whose
play.keep.unverified records.verification Unverified
play.keep.verify records.verification Verification level_of verify
play.log game.judge Log LogLine
play.meters game.judge Meters Second
play.opening levels.acts Career left_off next_level opened_by
play.operator game.console Answer Operator Record
play.pager levels.level PageCall pages
play.par levels.acts par
play.postmortem.other_strategy levels.acts winning
play.projection game.conclusion Ahead Loss Projection project
play.reach game.refusals Reach Segment reaches
play.refusals game.refusals Cause causes lateness told
play.result game.result CeilingShares Half LevelPlayed MoveMade OneSecond ProductResult Result Truth Uptime WrongAnswer
play.result game.result brief worst_of
play.score game.result Budget Outcome Tally amount amounts counted_in lost_write_price number offered_value points score
play.score game.result share two_to
play.script game.headless script_of
play.service game.service Service
play.session game.session Session
play.setting game.setting Setting choose find_offer geography habits_of part_of there_is topology workload_of
play.settle game.session Audit Settling
play.sweep game.grid Point Swept nights points sweep values
play.tonight records.calendar Kept Programme Tonight day_named keep kept last_days level_of line today tonight
play.views.code records.sharing stars
play.views.home levels.acts next_level place_of
play.views.plan values.units show_ms
play.views.shift game.judge LogLine
play.windows game.judge Burn GroupWindow Known Lately
sim.monitor sim.cluster distance_us own_seats seat_of
sim.run sim.live host
soak.load strategies.user_strategies load_strategies
soak.spell levels.open_file Line
strategies.chain.agreement strategies.chain.membership ROUND_US
strategies.chain.console strategies.chain force operate reconfigure
strategies.chain.watch strategies.chain.membership BEAT_US LEASE_US
strategies.chain.watch strategies.chain ORDER_US Order PATIENCE_US
strategies.primary_backup.console strategies.primary_backup ALL REPLAY copies_up debts force operate promote reconcile
strategies.primary_backup.console strategies.primary_backup repair serving stale_plan
strategies.primary_backup.lease_keeper strategies.primary_backup.primary ASK_US LeaseKeeper
strategies.primary_backup.offices strategies.primary_backup.shipping Alone Appoint Appointed Beat Confirm Confirmed
strategies.primary_backup.offices strategies.primary_backup.shipping Deposed Elect Leave Left Noted Together Vote Vouch
strategies.quorum.health strategies.quorum.store BEAT_US SILENCE_US
strategies.quorum.hints strategies.quorum.store BATCH Errand
strategies.quorum.on_paper strategies.quorum SAMPLE homes serves takes_us
strategies.quorum.on_paper strategies.quorum.coordinator ring_of
strategies.quorum.operator strategies.quorum ALL reconcile repair
strategies.raft.console strategies.raft force leading operate reconfigure transfer
strategies.raft.replica strategies.raft FORWARD_US SEARCH_US
values.units checkers.sentence told_apart
workloads.arrivals workloads.workload arrivals
workloads.judges workloads.register finish_registers register_referee
workloads.workload checkers.verdict Referee
"""
EARLY_PATHS = [
    (f"capgame.{early}", f"capgame.{later}", names)
    for early, later, *names in map(str.split, _ROWS.strip().splitlines())
]

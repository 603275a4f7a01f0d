//! The items that release 6a8c008 added to the other crates.

functions! { folkmoot_localnet::ChainFile: open(_), check(_), chain_id(_), height(_), time_nanos(_), prefix(_), module_address(_, _),
operators(_), accounts(_), balances(_, _), codes(_), code_name(_, _), contracts(_), contract_history(_, _), contract_state(_, _) }
variants! { folkmoot_localnet::FileError: Io(_), Sqlite(_), Json(_), InUse, Invalid(_) }
variants! { folkmoot_localnet::ReplayError: Malformed(_), Diverged { height, reason }, Storage(_) }
fields! { folkmoot_localnet::Hosted: operators }
functions! { folkmoot_localnet::Caller: new_contracts(_), public_routes(_) }
functions! { folkmoot_localnet::Handle: resumed_at(_) }
functions! { folkmoot_localnet: spawn_with(_, _) }
names! { folkmoot_localnet: Replay, ReplayedBlock, replay, Options, Upgrade }
variants! { folkmoot_audit::AuditError: Chain(_), NotInBox(_), NotVoting(_), NoTellers, Changing(_), MissingProofs { seat, height },
ChainChanged { before, now, height } }
functions! { folkmoot_audit: read_ceremony(_, _), read_paper(_, _, _, _, _), read_record(_, _, _) }
names! { folkmoot_audit: read_evidence, BOOTH_WASM, VOTER_WASM, BOOTH_JS, BOOTH_HTML }
variants! { folkmoot_backup::Reason: Passphrase, Backups, UnknownFile, UnknownTable }
variants! { folkmoot_backup::Decryption: None, Passphrase(_), IdentityFile(_) }
variants! { folkmoot_backup::Encryption: None, Passphrase(_), Recipients(_) }
variants! { folkmoot_backup::BackupError: Io { path, source }, Config(_), NothingToSave { home, database }, MissingChain(_), Exists(_),
InUse(_), NotEmpty { home, name }, NotABackup(_), Damaged(_), NewerFormat { found, limit }, Encrypted, WrongBackupKey, Recipient(_),
Encrypt(_), WrongPassphrase, Keystore(_), Sqlite { path, source }, Corrupt { path, finding }, Pages(_), Postgres(_), Migration(_),
HiddenRows(_), TableNotEmpty(_), NoPostgres, NoDestination, DestinationInUse(_), SqliteMigration { path, source }, Interrupted(_) }
variants! { folkmoot_backup::Keys: None, Opened { except }, Unchecked, Locked { folder } }
functions! { folkmoot_backup::Layout: read(_, _) }
functions! { folkmoot_backup::Manifest: has(_, _), names(_, _) }
variants! { folkmoot_backup::Part: Chain, Relayer, Journal, Pages, Commons, Postgres, Keys, LockedKeys, Settings }
functions! { folkmoot_backup::Part: of(_) }
functions! { folkmoot_backup: backup(_, _, _, _), backup_if_due(_, _, _), keep_daily(_, _, _), move_to_postgres(_), restore(_, _, _, _) }
names! { folkmoot_backup: Backup, LeftOut, Entry, Postgres, MovedFile, RestoreOptions, Restored }
fields! { folkmoot_booth::CeremonyRecord: ballot_box, group, group_name, proposal, view, members }
functions! { folkmoot_booth::CeremonyRecord: fingerprint(_) }
fields! { folkmoot_booth::ElectionCount: result, stv }
fields! { folkmoot_booth::StvCount: candidates, count }
variants! { folkmoot_booth::BoothError: Format(_), Version { supported, found }, Inconsistent(_), Miscount { what, stated, found }, Ballot {
seat, reason }, OtherKey, NotACandidate(_), MarkedTwice(_), Selection(_), NotATeller(_), WrongCode, Waiting { step }, KeyReady,
CeremonyChanged { before, now }, NotSecret, StillOpen { seconds }, TooFewBallots { min, found }, NoShareNeeded, OtherSum { before, now },
Encryption(_), Count(_) }
functions! { folkmoot_booth::BoothError: code(_) }
fields! { folkmoot_booth::Member: seat, name, wallets, signatures }
fields! { folkmoot_booth::Delegation: seat, to }
fields! { folkmoot_booth::Evidence: proofs, number, expires, signatures }
fields! { folkmoot_booth::Record: version, chain, time, group, group_name, proposal, title, display_title, vote, ceremony, electorate,
delegations, ballots, result }
functions! { folkmoot_booth::Record: from_json(_), find_ballot(_, _) }
fields! { folkmoot_booth::RecordedBallot: seat, cast_by, revision, height, content, evidence }
functions! { folkmoot_booth::RecordedBallot: new(_, _) }
fields! { folkmoot_booth::Prepared: request, seat, fingerprint, warnings, memory }
fields! { folkmoot_booth::Verified: ballots, totals, election, fingerprint, warnings }
fields! { folkmoot_booth::BallotPaper: group_name, title, names, question, ceremony, seat, revision }
functions! { folkmoot_booth::BallotPaper: check(_) }
fields! { folkmoot_booth::EncryptedBallot: request, tracking_code }
variants! { folkmoot_booth::Selection: Yes, No, Abstain, Candidates(_) }
variants! { folkmoot_booth::Warning: CompareFingerprint { fingerprint }, FirstUse { members }, NewVoters { seats }, ChangedWallets { seats
}, UnlistedWallets { seats }, UnlistedProxies { seats }, FewKnownVoters { known }, ClockBehind { seconds }, ChainChanged { before, now } }
functions! { folkmoot_booth: count_election(_, _), tracking_code(_), key_step(_, _, _, _), share(_, _, _, _), verify(_), encrypt(_, _, _),
next_revision(_, _) }
names! { folkmoot_booth: Result, TellerCode, Memory, RECORD_VERSION }
functions! { folkmoot_chain::BlockFeed: writer_blocked(_) }
functions! { folkmoot_chain::BlockSubscription: subscribe(_, _), by_hand() }
functions! { folkmoot_chain::LagTimer: observe(_, _, _), is_running(_), has_expired(_, _, _) }
fields! { folkmoot_chain::PollConfig: poll, most }
functions! { folkmoot_chain::ChainError: is_unknown_query(_) }
functions! { folkmoot_chain::Refusal: is_fee_too_low(_) }
functions! { folkmoot_chain::FeeMarket: new(_, _), price(_) }
functions! { folkmoot_chain::Client: wait_for_block(_, _), describe_node(_), count_with(_, _, _, _) }
variants! { folkmoot_chain::TxOutcome: Included(_), Pending, Lost }
functions! { folkmoot_chain::BlockView: follows(_, _) }
functions! { folkmoot_chain::Status: is_starting(_), is_below(_, _) }
fields! { folkmoot_chain::GasPriceTooHigh: price, most }
fields! { folkmoot_chain::PendingTx: hash, from_height, timeout_height, place, fee, payer }
functions! { folkmoot_chain::Writer: jobs_blocked_after(_, _) }
functions! { folkmoot_chain: no_connection(_), no_scheme(_) }
names! { folkmoot_chain: KnownBlocks, from_value_lenient, tx_outcome, Retention, BroadcastHook, SimulationCheck }
names! { folkmoot_chain::clock: wait_for }
functions! { folkmoot_chain::private_files: create_folder(_), create(_, _), replace(_, _), sync_folder(_), parent(_) }
variants! { folkmoot::CliError: NotAMember { wallet, group }, RelayerRefused { url, status, problem } }
functions! { folkmoot_client::Client: aggregate_with_decisions(_, _), governance_events(_, _) }
functions! { folkmoot_commons::Aggregate: effective_amount(_) }
functions! { folkmoot_commons::Resource: time_zone(_), price(_, _) }
functions! { folkmoot_commons::Period: bookable_part(_, _) }
functions! { folkmoot_commons::Recurrence: always(_) }
functions! { folkmoot_commons::Matches: found(_, _) }
functions! { folkmoot_commons::Scan: as_of(_, _), run(_) }
functions! { folkmoot_commons::Search: prepare(_, _, _, _) }
functions! { folkmoot_commons::State: evict(_, _), retire(_, _, _), finished_disputes(_), with_archive(_), load(_, _, _),
archive_failures(_), has_all_in_memory(_, _), len(_), in_memory(_), in_memory_of(_, _), get_in_memory(_, _), of_after(_, _, _),
unavailable(_, _, _) }
functions! { folkmoot_commons: adoption_command(_, _) }
names! { folkmoot_commons: Rule, Body, Kind, Status, GovernanceModel, Fact, ValueFlows, Access, Unit, Permission, Role, DECISION_PERIOD,
Archive, Uuid }
fields! { folkmoot_commons::wire::AggregateWithDecisions: aggregate, decisions }
fields! { folkmoot_commons::wire::Decision: cooperative, state, proposal_id, proposal_status }
fields! { folkmoot_commons::wire::GovernanceEvent: event_id, event_type, aggregate_id, related_aggregate_id, timestamp, group, data }
functions! { folkmoot_commons::wire::GovernanceEvent: is_selected_by(_) }
fields! { folkmoot_commons::wire::GovernanceEvents: items, next }
fields! { folkmoot_commons::wire::LoggedGovernanceEvent: position, hash, event }
names! { folkmoot_commons::wire: DecisionState }
names! { folkmoot_daemon::api: SignedReceipt, ReceiptProof }
functions! { folkmoot_daemon::config::ConfigFile: read(_) }
functions! { folkmoot_daemon::config::Options: read(_, _) }
functions! { folkmoot_daemon::config::Config: relayer_database(_) }
names! { folkmoot_daemon::config: GROUP_SETTINGS, SETTINGS, UncheckedConfig, UncheckedGroup }
functions! { folkmoot_daemon::relay::Hosting: new(_, _) }
functions! { folkmoot_daemon::relay::Relay: addresses(_), is_leader(_), idle(_) }
functions! { folkmoot_daemon::relay: start_hosted(_, _, _, _, _), start_with_options(_, _, _, _), effective_storage(_) }
names! { folkmoot_daemon::relay: Mismatch, order_events }
functions! { folkmoot_database::Database: open(_, _), source(_), dialect(_), writer(_), readers(_), begin_write(_), begin_write_with(_, _),
begin_read(_), close(_) }
variants! { folkmoot_database::Dialect: Sqlite, Postgres }
functions! { folkmoot_database::Dialect: json_strings(_, _), json_rows(_, _) }
functions! { folkmoot_database::AdvisoryLock: new(_, _), try_hold(_) }
fields! { folkmoot_database::Schema: sqlite, postgres, pragmas, lock_table }
functions! { folkmoot_database::Schema: with_migrations_table(_, _), migrate(_, _, _) }
variants! { folkmoot_database::Source: File(_), Memory, Postgres(_) }
functions! { folkmoot_database::Source: dialect(_), name(_), check_pooling(_), has_rows(_, _), connect(_, _), pool(_, _, _) }
functions! { folkmoot_database::Transaction: begin(_, _), connection(_), commit(_), roll_back(_), release(_) }
functions! { folkmoot_database: is_transient(_), execute(_, _) }
functions! { folkmoot_ecdsa: recover(_, _, _), verify(_, _, _), verify_low_s(_, _, _) }
functions! { folkmoot_embedded: ballot_box_code(), chain_options(), upgrade_state(_) }
names! { folkmoot_embedded: GROUP_WASM, BALLOT_BOX_WASM, BALLOT_BOX_NAME }
fields! { folkmoot_engine::Context: client, store, accounts, clock, peers, metrics, pulse, rolls, faults }
functions! { folkmoot_engine::Context: record_fee(_, _, _, _, _), over_budget(_, _, _, _, _), mark_paid(_, _), contract(_, _), stamp(_),
own_writer(_, _), any_writer(_, _), height(_), already(_), call(_, _, _, _), venture(_, _, _, _, _, _), has_paid_for(_, _), write(_, _, _,
_, _), write_unless(_, _, _, _, _) }
fields! { folkmoot_engine::Survey: view, due, unread }
functions! { folkmoot_engine::Engine: open(_, _, _, _), handle(_), start_height(_), spawn(_, _) }
variants! { folkmoot_engine::EngineError: Chain(_), OtherChain { expected, found }, Store(_), Signer(_), Peers(_), Unreadable(_), Stopped }
functions! { folkmoot_engine::Handle: context(_), is_leader(_), is_shared(_), stop_token(_), operate(_, _, _), is_dropped(_, _), host(_, _),
ballots_stored(_, _, _, _), orders_stored(_), nudge(_), settle(_), idle(_) }
fields! { folkmoot_engine::Fees: gas_price, max_gas_price, gas_price_percent, max_gas, budget, granter }
functions! { folkmoot_engine::Fees: at(_) }
fields! { folkmoot_engine::PeerAddresses: own, others }
fields! { folkmoot_engine::Settings: nodes, requests_per_second, chain_id, prefix, fees, gas_percent, database, poll_interval, websocket,
start_height, peers, skip, dropped, proposal_id }
fields! { folkmoot_engine::SigningKeys: groups, carrier, former }
functions! { folkmoot_engine::TaskGroup: new(_), run(_) }
functions! { folkmoot_engine: survey(_, _, _), heard(_), next_ballot(_, _), proposal_of(_, _, _) }
names! { folkmoot_engine: BlockHistory, ProposalIdFn }
functions! { folkmoot_engine::accounts::Accounts: operated(_), own(_, _), carrier(_), prices(_), gas_percent(_), budget(_), payers(_),
granter_of(_, _), denom(_), former(_), signer(_, _) }
names! { folkmoot_engine::accounts: CARRY_ORDERS, FeePayers }
functions! { folkmoot_engine::contract::Roster: of(_, _), seat(_, _), seat_ids(_), seat_of(_, _) }
functions! { folkmoot_engine::contract::Rosters: of(_, _) }
names! { folkmoot_engine::contract: Listed, Mismatch, Contract }
variants! { folkmoot_engine::faults::FaultPoint: BallotKept, Claimed, Signed, Included, Performed, BlockRead }
names! { folkmoot_engine::faults: Faults, NoFaults }
fields! { folkmoot_engine::health::Health: ready, node, database, chain, groups, fees }
functions! { folkmoot_engine::health::Health: troubles(_) }
fields! { folkmoot_engine::health::Part: ready, detail }
functions! { folkmoot_engine::health: examine(_) }
variants! { folkmoot_engine::intake::Ballots: One(_), Several { ballots } }
functions! { folkmoot_engine::intake::BatchWriterTask: run(_, _) }
variants! { folkmoot_engine::intake::Orders: One(_), Several { orders } }
functions! { folkmoot_engine::intake::SignedReceipt: check(_) }
variants! { folkmoot_engine::intake::Found: Local(_), Peer(_) }
fields! { folkmoot_engine::intake::IntakeSettings: max_acts_per_day, requests_per_second, signs_receipts }
functions! { folkmoot_engine::intake::Intake: submit_ballots(_, _, _, _, _), draft_transaction(_, _), send_transaction(_, _, _),
submit_orders(_, _, _, _), find_receipt(_, _, _), sponsor_call(_, _, _, _), sponsor_of(_, _), sponsor(_, _, _, _), new(_, _) }
functions! { folkmoot_engine::intake: parse_ballots(_), parse_orders(_) }
names! { folkmoot_engine::intake: Batch, parse_json }
functions! { folkmoot_engine::intake::problems: starting(), refused(_), node_error(_), store_error(_) }
variants! { folkmoot_engine::jobs::JobError: Retry(_), Fail(_) }
functions! { folkmoot_engine::jobs::JobError: is_retry(_) }
variants! { folkmoot_engine::jobs::Reason: Write(_), Chain(_), Store(_), NoAccount { group }, NotDone(_), InVain { what, foreseen }, Answer
{ hash, reason } }
fields! { folkmoot_engine::jobs::Done: height }
variants! { folkmoot_engine::jobs::ReceiptResult: Cast { seat, height }, Refused { reason, height } }
functions! { folkmoot_engine::jobs::ReceiptResult: text(_), of_text(_) }
functions! { folkmoot_engine::jobs: performer(_), signers(_) }
names! { folkmoot_engine::jobs: Perform }
fields! { folkmoot_engine::metrics::DutyLabels: kind }
fields! { folkmoot_engine::metrics::AccountLabels: address, denom }
fields! { folkmoot_engine::metrics::SpentLabels: group, kind }
fields! { folkmoot_engine::metrics::OutcomeLabels: outcome }
fields! { folkmoot_engine::metrics::RefusalLabels: reason }
fields! { folkmoot_engine::metrics::RequestLabels: node, method }
fields! { folkmoot_engine::orders::OrderOutcome: said, opened }
functions! { folkmoot_engine::orders::OrderOutcome: of_text(_) }
functions! { folkmoot_engine::orders: order_events(_, _, _, _) }
functions! { folkmoot_engine::peers::Peers: longest_wait(_), forward(_, _, _, _), receipt(_, _, _) }
functions! { folkmoot_engine::peers: ballots_path(_, _), orders_path(_), is_late(_) }
names! { folkmoot_engine::rate_limit: KeyedLimit }
fields! { folkmoot_engine::status::Rollback: from, to, at }
fields! { folkmoot_engine::status::ChainStatus: started, next_height, chain_time, trail, set_back, blindness, block_time, followed, unread,
newer }
fields! { folkmoot_engine::status::ChainPosition: next_height, time, block_time }
functions! { folkmoot_engine::status::SharedStatus: now(_), follows(_, _), groups(_), rollback(_), moment(_), stands_still(_, _),
chain_time(_) }
names! { folkmoot_engine::status: LAG_TOLERANCE }
functions! { folkmoot_engine::traces: about(_, _, _) }
functions! { folkmoot_founding::StandardBox: new(_), is_code(_, _), address_for(_, _), runs_at(_, _, _), find(_, _) }
functions! { folkmoot_founding::Founding: batches_with_bylaws(_, _, _), with_invitations(_, _, _), with_invitations_and_bylaws(_, _, _, _) }
functions! { folkmoot_founding: all_groups(_), is_ballot_box(_, _) }
names! { folkmoot_founding: CodeInfo, FOUNDING_WAIT }
variants! { folkmoot_http::ApiError: Relayer(_), Commons(_), Page(_, _) }
names! { folkmoot_http: PROBLEM_JSON }
variants! { folkmoot_hub::Download: Record, Results, Trail }
functions! { folkmoot_hub::Download: sign(_, _, _, _, _) }
functions! { folkmoot_hub::DownloadSignature: take(_), covers(_, _) }
variants! { folkmoot_hub::Filter: Kind(_, _), WithPayments }
functions! { folkmoot_hub::Hub: check_batch_size(_), decisions(_, _), proposals_about(_, _, _), signed_results(_, _, _), receipt(_, _),
governance_events(_, _, _), governance_after(_, _), set_provider_options(_, _), client_id(_, _), register(_, _), refusal_page(_, _, _),
check_ready(_), ready(_), newest(_, _, _, _), set_cache_size(_, _), signed_trail(_, _, _) }
functions! { folkmoot_hub: schema() }
names! { folkmoot_hub: RefusalQuery, Location, ProviderOptions }
variants! { folkmoot_input::AmountError: Malformed, TooPrecise, TooLarge, Ambiguous { thousands, decimal } }
functions! { folkmoot_input::AmountFormat: new(_, _, _), read(_, _), read_signed(_, _) }
variants! { folkmoot_input::DecodeError: NotText, Encoding { line } }
functions! { folkmoot_input: currencies_of_symbol(_), clean(_), decode(_) }
names! { folkmoot_input: Decoded, read_file }
variants! { folkmoot_input::blt::BltError: Empty, Unfinished, MissingNames { candidates, found }, Line { line, problem } }
variants! { folkmoot_input::blt::Problem: Header, Count(_), Candidate { candidates, found }, Repeated(_), EqualRanks(_), UnfinishedBallot,
Withdrawal(_), UnknownOption, LateBallot, OpenQuote, OpenComment, EmptyName(_), NameOrder { expected, found } }
functions! { folkmoot_input::blt: parse(_) }
names! { folkmoot_input::blt: Candidate, Ballot, Election }
variants! { folkmoot_input::document::Format: Json, Toml }
functions! { folkmoot_input::document::Document: check_member_names(_), parse(_, _), cleaned(_, _), value(_), locate(_, _) }
functions! { folkmoot_input::document::DocumentError: key(_) }
names! { folkmoot_input::document: parse, from_value }
functions! { folkmoot_input::members::MemberList: row_count(_), members(_), take_invitees(_), take_without_email(_), parse(_) }
variants! { folkmoot_input::members::Column: Heading(_), Number(_) }
variants! { folkmoot_input::members::Fault: OpenQuote, Commented, AboveHeadings, NeedsHeadings, ExtraCells, Name, EmailWithoutName,
LongName(_), HiddenInName, ErrorAsName(_), EmailInName, NoWallet, Wallet(_), Duplicate { first }, Standing(_), Weight(_), SecondTable {
name, wallet }, StandingWithoutHeading { column, value } }
variants! { folkmoot_input::members::Notice: SkippedLines(_), SkippedWallets(_), IgnoredColumns(_), IgnoredStanding { line, column, value },
ReadAsStanding(_), ReadAsWeight(_), JoinedNames(_), RepeatedNames(_), UnusedEmails }
functions! { folkmoot_input::members: has_email(_), has_full_email(_), split_wallets(_) }
names! { folkmoot_input::members: Member, Problem }
functions! { folkmoot_input::statement::Statement: parse(_, _, _) }
variants! { folkmoot_input::statement::StatementError: Headings, Empty, Cells { line }, Date { line, cell }, Amount { line, cell } }
names! { folkmoot_input::statement: Transaction }
functions! { folkmoot_journal::Record: is_from_ballot_box(_), check_result(_) }
functions! { folkmoot_journal::JournalError: is_database_unavailable(_) }
fields! { folkmoot_journal::CheckReport: events, hash, groups, unread, incomplete, differences }
functions! { folkmoot_journal::Follower: is_ahead_of_node(_), accept_rollback(_), resume(_, _, _, _), snapshot(_), events_since_snapshot(_)
}
functions! { folkmoot_journal::Snapshot: read(_), write(_, _) }
functions! { folkmoot_journal::InboxItem: deadline(_, _), subject(_), proposal(_) }
variants! { folkmoot_journal::RecoveryNeed: Own(_), Approve(_), Settle(_), Complete(_) }
variants! { folkmoot_journal::SeatEffect: Change, Recovery, Handover, Removal }
variants! { folkmoot_journal::Topic: Matter(_), SeatProposal(_, _), WalletRemoval(_), Offer(_), PayOut(_), RecoveryPlan, Recovery(_),
Approval(_), Candidacy(_), KeyStep(_), Count(_) }
functions! { folkmoot_journal::Topic: as_str(_) }
functions! { folkmoot_journal::History: entries(_), latest_movements(_), pending_entries(_), has_unexplained(_) }
functions! { folkmoot_journal::Seats: keys(_, _), all_keys(_), departure(_, _) }
functions! { folkmoot_journal::Proposal: formalities(_), uses_box(_), is_in_notice(_), closes_at(_), box_vote(_), box_ballots(_),
box_ballot(_, _), election_result(_), tellers(_) }
functions! { folkmoot_journal::Treasury: transferred(_) }
functions! { folkmoot_journal::Group: recoveries_for(_, _), asks_to_approve(_, _, _, _), recovery_notice(_), approvers(_, _, _),
is_frozen(_, _, _), unfinished(_), approved(_), changed_since(_, _), latest_opened(_), decided_since(_, _), changed_from_height(_, _),
elections(_), rolled_up(_), has_proposed_purpose(_), runoff_of(_, _), batches(_), is_open(_, _, _), membership_officers(_, _),
has_valid_root(_, _), claims(_, _), invitation_of(_, _), reveal(_, _), reveal_like(_, _), on_chain(_), bylaws(_), ceremony(_), holders_of(_,
_, _), ballots(_, _), ballot(_, _, _), ballot_transaction(_, _, _), recent_news(_, _, _, _) }
functions! { folkmoot_journal::Model: inbox(_, _) }
variants! { folkmoot_journal::NewsKind: Opened(_), Closing(_), Decided(_), Vetoed(_), OfficeEnding(_, _) }
functions! { folkmoot_journal::Location: has_journal(_), source(_) }
functions! { folkmoot_journal::SqlStore: open(_) }
functions! { folkmoot_journal: freezes_seat(_, _, _, _), reveal_proposal(_, _), schema() }
names! { folkmoot_journal: GroupCache, MovementCache, Approvers, RecordedEntry, BoxBallotSummary, PrivateTexts, Departure }
names! { folkmoot_journal::names: PROPOSAL_CREATED, VOTE_CAST, CONSENSUS_REACHED, PROPOSAL_REJECTED, COINS_MOVED, COINS_UNEXPLAINED,
CONTENT_SEEN, GROUP_FOLLOWED, BLOCKS_MISSING, CHAIN_SET_BACK, DIFFERENCE_FOUND, REBUILD_REQUESTED }
functions! { folkmoot_pages::DatabaseError: is_transient(_) }
fields! { folkmoot_pages::MailSettings: server, from }
functions! { folkmoot_pages::ClientQueues: enter(_, _) }
functions! { folkmoot_pages::ChainEndpoints: new(_, _) }
functions! { folkmoot_pages::Pages: add_demo_comment(_, _, _, _, _, _), send_mail(_), prune_sessions(_), close_streams(_), set_host(_, _),
receive_demo_visits(_), suggest_chain(_, _) }
variants! { folkmoot_pages::PlaygroundCommand: Seat(_, _), Forward(_), Mine(_), Coins(_) }
functions! { folkmoot_pages: schema(), record_restore(_, _, _), restore_sql(_, _) }
names! { folkmoot_pages: Host, ClientAddr, ClientTurn, QueueFull, DemoVisits, PlaygroundCommands }
functions! { folkmoot_plan::DutyTracker: note(_, _, _), forget(_, _), progress(_, _), iter(_), admits(_, _, _, _, _), is_backing_off(_, _) }
fields! { folkmoot_plan::DelegatedSeat: seat, weight, before }
names! { folkmoot_plan: MAX_BALLOTS_PER_BATCH, Kind }
functions! { folkmoot_presets::Preset: has_bylaws(_), bylaws(_, _, _) }
functions! { folkmoot_presets: default_bylaws(_, _) }
names! { folkmoot_protocol::election: blank_ballots }
fields! { folkmoot_protocol::intake::Call: from, sender, group, message, funds }
fields! { folkmoot_protocol::intake::BallotForm: message, chain, group_name, title, content_hash, seat, signatures, wallet, choice, reason,
revision, expires }
functions! { folkmoot_protocol::intake::BallotForm: unsigned(_, _) }
fields! { folkmoot_protocol::intake::BallotRequest: choice, wallet, reason, expires }
fields! { folkmoot_protocol::intake::Message: typed_data, text, challenge, digest }
fields! { folkmoot_protocol::intake::OrderForm: message, chain, group_name, title, signatures, order, payment_format }
functions! { folkmoot_protocol::intake::OrderForm: unsigned(_, _) }
fields! { folkmoot_protocol::intake::OrderRequest: wallet, act, expires, number }
fields! { folkmoot_protocol::intake::UnsignedOrder: seat, act, content_hash, number, expires }
fields! { folkmoot_protocol::intake::Problem: code, title, status, detail, more }
functions! { folkmoot_protocol::intake::Problem: from_parts(_, _, _), titled(_, _), after(_, _), retry_after(_), unreadable_request(_),
unreadable_response(_) }
fields! { folkmoot_protocol::intake::OpenedProposal: group, proposal, id }
fields! { folkmoot_protocol::intake::Receipt: receipt, state, group, proposal, opened, seat, wallet, tx, height, reason, received_at,
updated_at, proof }
fields! { folkmoot_protocol::intake::ReceiptProof: chain_id, block_hash, signed }
variants! { folkmoot_protocol::intake::ReceiptState: Received, Carried, Refused, Other(_) }
functions! { folkmoot_protocol::intake::ReceiptState: as_str(_) }
variants! { folkmoot_protocol::intake::Accepted: Receipt(_), Results(_) }
variants! { folkmoot_protocol::intake::Submission: Ballot { proposal, ballot }, Order(_) }
functions! { folkmoot_protocol::intake::Submission: with_signatures(_, _), expires(_), path(_, _) }
fields! { folkmoot_protocol::intake::Submitted: receipt }
variants! { folkmoot_protocol::intake::Taken: Receipt(_), Problem(_) }
functions! { folkmoot_protocol::intake: require_defaulted_fields(_) }
names! { folkmoot_protocol::intake: JsonTransport, Code, Service }
functions! { folkmoot_protocol::intake::paths: ballot_form(_, _), order_form(_), receipt(_) }
functions! { folkmoot_protocol::minutes: signed_text(_, _, _, _) }
functions! { folkmoot_protocol::procedure: effective_procedure(_, _, _, _) }
functions! { folkmoot_protocol::reader::BoxReader: new(_, _, _), vote(_, _), ballots(_, _), first_ballots(_, _, _), ballot(_, _, _),
winners(_, _), ceremony(_, _) }
variants! { folkmoot_protocol::reader::Listed: Known(_), Newer(_) }
functions! { folkmoot_protocol::reader::Listed: proposal(_) }
variants! { folkmoot_protocol::reader::Mismatch: Older { version }, Newer { version } }
functions! { folkmoot_protocol::reader::Mismatch: remedy(_) }
names! { folkmoot_protocol::reader: QueryError, GroupReader }
functions! { folkmoot_protocol::reference::Reference: of(_, _), parse(_), from_hex(_), from_bytes(_), from_address(_), hex(_), address(_, _)
}
fields! { folkmoot_protocol::site::SignInChallenge: challenge, text }
fields! { folkmoot_protocol::site::PersonalData: key, groups }
fields! { folkmoot_protocol::site::MemberData: group, address, member_number, name_on_chain, joined, left, names, email, reasons,
bank_details }
fields! { folkmoot_protocol::site::BankDetails: current, changes_at, announced }
fields! { folkmoot_protocol::site::BooksStatus: to_confirm, to_pay, debts, bank }
fields! { folkmoot_protocol::site::BooksItem: id, heading, details }
fields! { folkmoot_protocol::site::BankComparison: agrees, summary, missing, unexplained, absent }
fields! { folkmoot_protocol::site::StoredList: spec, hides_names }
fields! { folkmoot_protocol::site::Unclaimed: can_mail, invitees }
fields! { folkmoot_protocol::site::UnclaimedInvitee: place, name, email, needs_link }
fields! { folkmoot_protocol::site::DraftInvitations: revision, root, links }
fields! { folkmoot_protocol::site::InvitationLink: name, email, link, expires }
fields! { folkmoot_protocol::site::JoinQueue: link, requests }
fields! { folkmoot_protocol::site::Applicant: id, name, email }
fields! { folkmoot_site::Contracts: group, ballot_box, group_wasm, ballot_box_wasm }
variants! { folkmoot_site::SiteError: File { path, reason }, AlreadyRunning(_), HomeInUse(_), ChainMissing(_), NoPassphrase { keys, file },
PublicUrl { given }, AddressFixed { fixed, given, file }, Moved { height, file }, Chain(_), Node(_), Config(_), Keystore(_), Signer(_),
Relay(_) }
functions! { folkmoot_site::SiteHome: new(_), home(_), is_site(_), settings_file(_), chain_file(_), passphrase_file(_), setup_link_file(_),
running(_), lock(_), passphrase(_, _) }
functions! { folkmoot_site::ServeOptions: relayer_config(_, _) }
functions! { folkmoot_site::Site: start(_, _, _), running(_), chain(_), setup_link(_) }
functions! { folkmoot_site::Settings: read(_), write(_, _), relayer_config(_, _, _) }
functions! { folkmoot_site::SetupLink: renew(_, _), url(_) }
names! { folkmoot_site: Running, OPERATOR_KEY, RELAYER_KEY }
fields! { folkmoot_site::genesis::LeftOut: address, coins, module }
variants! { folkmoot_site::genesis::GenesisError: Running(_), Exists(_), Validators { path, reason }, Template { path, reason }, Journal(_),
JournalBehind { journal, chain }, SecretVote { group, proposal }, Chain(_), Site(_) }
functions! { folkmoot_site::genesis: export(_, _, _, _, _) }
names! { folkmoot_site::genesis: Moved }
fields! { folkmoot_store::VoterKey: group, proposal, seat }
fields! { folkmoot_store::FailedAttempt: not_before, error, paid, foreseen }
functions! { folkmoot_store::StoreError: is_locked(_) }
functions! { folkmoot_store::SqlStore: connect(_), open(_), existing(_), in_memory(), chain_id(_), leader_lock(_), close(_) }
functions! { folkmoot_store: schema() }
names! { folkmoot_store: AdvisoryLock, Source }
fields! { folkmoot_stories::ChainConfig: nodes, purse, prefix, denom, gas_price, code_id, time, edition }
functions! { folkmoot_stories::ChainConfig: cost(_, _) }
variants! { folkmoot_stories::BallotOutcome: Counted, Refused(_) }
functions! { folkmoot_stories::Story: all(), varies(_), play(_, _, _), chapter(_, _), is_lasting(_, _) }
names! { folkmoot_stories: UnknownStory, Reporter }
names! { folkmoot_stories::commons: STORY }
functions! { folkmoot_stories::election: play(_, _) }
names! { folkmoot_stories::election: STORY }
names! { folkmoot_stories::fellowship: STORY }
functions! { folkmoot_stories::food_coop::FoodCoop: create(_, _, _), serve(_) }
names! { folkmoot_stories::joint_venture: STORY }
names! { folkmoot_stories::two_houses: STORY }
functions! { folkmoot_wallets::Assertion: new(_, _), message(_), answer(_, _) }
functions! { folkmoot_wallets::InvitationKey: derive(_, _), from_link(_), link(_, _, _), public_key(_), sign(_, _) }
variants! { folkmoot_wallets::NormalizeError: Wallet(_), Bytes { part }, Missing { part }, OtherKey { kind }, Der { bytes }, OtherChallenge
{ found, expected }, Proof(_) }
functions! { folkmoot_wallets::SignInService: new(_, _, _), challenge(_, _, _, _), account_and_nonce(_), verify(_, _, _, _, _),
is_own_origin(_, _) }
functions! { folkmoot_wallets: normalize_signature(_, _, _, _), normalize_text_signature(_, _, _), unchecked_proof(_, _),
check_and_mark_signature(_, _, _) }
functions! { folkmoot_words::Denomination: of_books(_) }
functions! { folkmoot_words::Words: action_summary(_, _), departure(_, _, _, _), pending_change(_, _), recovery_plan(_, _), recovery(_, _),
bylaws(_, _), voting_method(_, _), reason_for_members(_, _), plain_contract_error(_, _), day(_, _, _), time_of_day(_, _), moment(_, _, _),
full_date(_, _), full_moment(_, _), time_left(_, _, _), money(_, _), price(_, _, _, _), required_share(_, _), procedure_heading(_, _, _),
list_notice(_, _), list_without_email(_, _), example_amount(_), minor_units(_, _, _), parse_coin(_, _, _), parse_money(_, _, _, _),
decimal_mark(_), percentage(_, _, _), preset_text(_, _), preset_label(_, _), quoted_name(_, _), is_skipped_time(_, _) }
functions! { folkmoot_words: is_nobody(_), nobody(_), spreadsheet_time(_) }
names! { folkmoot_words: TimeZone, csv_with_columns }

//! Items of the relayer, web app and command-line crates.

functions! { folkmoot: main() }
names! { folkmoot: Cli, Report }
functions! { folkmoot::CliError: chain(_), json(_) }
variants! { folkmoot::CliError: Commons(_), Founding(_), Journal(_), Parse(_), File { path, source }, Content { path, what, reason },
Chain(_), Write(_), Keystore(_), Signer(_), Config(_), Home(_), GasPrice(_), Store(_), Log(_), Action(_), Json(_), Stdout(_), Closed,
Failed(_), Refused(_), Other { what, source } }
functions! { folkmoot::Output: stdout(_), to(_, _), is_json(_), line(_, _) }
functions! { folkmoot::demo: run(_, _) }
names! { folkmoot::demo: Args }
functions! { folkmoot_daemon::api: openapi() }
names! { folkmoot_daemon::api: MAX_BODY }
functions! { folkmoot_daemon::api::Problem: kind(_) }
functions! { folkmoot_daemon::config: example(_) }
names! { folkmoot_daemon::config: PREFIX, MAX_GROUPS, HOME_VARIABLE }
variants! { folkmoot_daemon::config::Absent: Refused, Nothing, Default }
fields! { folkmoot_daemon::config::Commons: network, federation, admins, auditors, provider, grpc_listen, broker, former_keys }
fields! { folkmoot_daemon::config::Config: nodes, requests_per_second, chain_id, prefix, fees, keystore, passphrase_file, database, pages,
commons, postgres, tls, listen, admin_listen, limits, poll_interval, websocket, start_height, peers, groups, carrier, skip, log_format,
collector, log }
functions! { folkmoot_daemon::config::Config: journal(_), commons_database(_), journal_reads(_), read(_, _), inside(_, _, _) }
variants! { folkmoot_daemon::config::ConfigError: File { path, source }, Home(_), Shape(_), Value { key, value, expected } }
fields! { folkmoot_daemon::config::Fees: gas_price, max_gas_price, gas_price_percent, max_gas, budget, granter }
functions! { folkmoot_daemon::config::Fees: at(_) }
fields! { folkmoot_daemon::config::GroupAccount: address, key, account }
functions! { folkmoot_daemon::config::Home: find(_), folder(_), config(_), keystore(_), place(_, _) }
variants! { folkmoot_daemon::config::HomeError: Unknown, Left { left, home, command } }
fields! { folkmoot_daemon::config::Known: values, groups }
functions! { folkmoot_daemon::config::Known: text(_, _, _) }
fields! { folkmoot_daemon::config::Limits: proxies, proxy_header, max_requests_per_minute, max_acts_per_day, max_connections,
max_requests_at_once, client_timeout }
functions! { folkmoot_daemon::config::Limits: is_proxy(_, _) }
variants! { folkmoot_daemon::config::ProxyHeader: XForwardedFor, Forwarded }
functions! { folkmoot_daemon::config::Secret: reveal(_) }
fields! { folkmoot_daemon::config::Setting: key, help, absent, value }
fields! { folkmoot_daemon::config::Site: denominations, code_id, founders, dropped, mail }
fields! { folkmoot_daemon::config::Tls: identity, authorities }
functions! { folkmoot_daemon::duty: performer(_) }
names! { folkmoot_daemon::duty: Faults, NoFaults, Perform }
fields! { folkmoot_daemon::duty::Context: client, store, accounts, clock, peers, metrics, pulse, rolls, faults }
functions! { folkmoot_daemon::duty::Context: contract(_, _), stamp(_), height(_), already(_), own_writer(_, _), any_writer(_, _),
call(_, _, _, _), venture(_, _, _, _, _, _), has_paid_for(_, _), write(_, _, _, _, _), write_unless(_, _, _, _, _) }
fields! { folkmoot_daemon::duty::Done: height }
functions! { folkmoot_daemon::duty::DutyError: is_retry(_) }
variants! { folkmoot_daemon::duty::DutyError: Retry(_), Fail(_) }
variants! { folkmoot_daemon::duty::Point: BallotKept, Claimed, Signed, Included, Performed, BlockRead }
variants! { folkmoot_daemon::duty::Reason: Write(_), Chain(_), Store(_), NoAccount { group }, NotDone(_), InVain { what, foreseen },
Answer { hash, reason } }
functions! { folkmoot_daemon::health: examine(_) }
fields! { folkmoot_daemon::health::Health: ready, node, database, chain, groups, fees }
functions! { folkmoot_daemon::health::Health: troubles(_) }
fields! { folkmoot_daemon::health::Part: ready, detail }
functions! { folkmoot_daemon::log: filter(_), start(_, _, _) }
variants! { folkmoot_daemon::log::LogError: Format(_), Filter { filter, reason }, Started }
variants! { folkmoot_daemon::log::LogFormat: Text, Json }
fields! { folkmoot_daemon::metrics::AccountLabels: address, denom }
fields! { folkmoot_daemon::metrics::DutyLabels: kind }
fields! { folkmoot_daemon::metrics::OutcomeLabels: outcome }
fields! { folkmoot_daemon::metrics::RefusalLabels: reason }
fields! { folkmoot_daemon::metrics::RequestLabels: node, method }
fields! { folkmoot_daemon::metrics::SpentLabels: group, kind }
names! { folkmoot_daemon::peers: Peers }
fields! { folkmoot_daemon::peers::PeerAddresses: own, others }
functions! { folkmoot_daemon::relay: proposal_of(_, _, _), heard(_), next_ballot(_, _), start(_, _, _), start_with(_, _, _, _),
survey(_, _, _) }
names! { folkmoot_daemon::relay: Payers, Trail }
functions! { folkmoot_daemon::relay::Accounts: operated(_), own(_, _), carrier(_), prices(_), budget(_), payers(_), granter_of(_, _),
denom(_) }
functions! { folkmoot_daemon::relay::Contract: new(_, _), client(_), address(_), group(_), charter(_), seats(_), uplinks(_), houses(_),
reviewed(_), vetoes_about(_, _), holds_by_veto(_, _), notice(_, _, _), proposals(_, _), proposal(_, _), asks(_, _), seat(_, _),
seat_of(_, _), weight(_, _, _), ballot(_, _, _), ballots(_, _), mirror_of(_, _, _) }
fields! { folkmoot_daemon::relay::Heartbeat: started, next_height, chain_time, trail, set_back, blindness, block_time, followed, unread,
newer }
fields! { folkmoot_daemon::relay::Moment: next_height, time, block_time }
functions! { folkmoot_daemon::relay::Pulse: now(_), follows(_, _), groups(_), moment(_), stands_still(_, _), chain_time(_) }
functions! { folkmoot_daemon::relay::Relay: api_url(_), admin_url(_), pages(_), commons(_), refresh_pages(_), store(_), metrics(_),
operate(_, _, _), nudge(_), settle(_), stop(_), ended(_), stopper(_) }
variants! { folkmoot_daemon::relay::RelayError: Chain(_), OtherChain { expected, found }, Store(_), Keystore(_), Signer(_), Peers(_),
Journal(_), Pages(_), Commons(_), Config(_), Listen { address, source }, Unseen(_), Ended(_) }
functions! { folkmoot_daemon::relay::Roll: of(_, _), seat(_, _), seat_of(_, _) }
functions! { folkmoot_daemon::relay::Rolls: of(_, _) }
fields! { folkmoot_daemon::relay::Serving: hub, grpc, publisher }
fields! { folkmoot_daemon::relay::SetBack: from, to, at }
functions! { folkmoot_daemon::relay::Signers: of_keystore(_, _), address(_, _, _), carrier(_, _), with_group(_, _, _), with_carrier(_, _),
with_former(_, _) }
fields! { folkmoot_daemon::relay::Survey: view, due, unread }
functions! { folkmoot_daemon::traces::Traces: to(_), end(_) }
functions! { folkmoot_journal: events_of(_, _, _), dues(_, _, _, _), hash_of(_, _, _), verify(_) }
names! { folkmoot_journal: Hash, Store }
fields! { folkmoot_journal::About: group, charter, earlier_charters, uplinks, houses, reviewed, subgroups, representatives, roles,
delegations, documents }
functions! { folkmoot_journal::About: kept(_, _), charter_of(_, _) }
fields! { folkmoot_journal::Checked: events, hash, groups, unread, incomplete, differences }
fields! { folkmoot_journal::Difference: group, path, kept, found }
fields! { folkmoot_journal::Due: seat, name, paid, short, last_paid_at }
fields! { folkmoot_journal::Dues: seats, from_others }
functions! { folkmoot_journal::Dues: settled(_), short(_) }
fields! { folkmoot_journal::Entry: position, body, hash }
functions! { folkmoot_journal::Entry: behind(_, _), event(_) }
fields! { folkmoot_journal::Event: key, stream, name, contract_name, at, height, place, data }
functions! { folkmoot_journal::Event: text(_, _), kind(_), proposal(_) }
functions! { folkmoot_journal::Follower: open(_, _, _), without(_, _), model(_), catch_up(_, _), rebuild(_, _), check(_, _) }
fields! { folkmoot_journal::Group: state, history }
functions! { folkmoot_journal::Group: address(_), name(_), common_fund(_, _), proposals(_), proposal(_, _), timeline(_, _),
mirror_of(_, _, _), notice(_, _, _), vetoes(_, _, _), news(_, _, _), successions(_), former_voters(_, _) }
variants! { folkmoot_journal::Happening: Opened(_), Closing(_), Decided(_), Vetoed(_), OfficeEnding(_, _) }
functions! { folkmoot_journal::History: apply(_, _), balance(_, _) }
variants! { folkmoot_journal::JournalError: Open { path, source }, Database(_), Form(_), Altered { position }, OtherChain { kept, found },
NoBlock { height }, Chain(_) }
functions! { folkmoot_journal::Location: open(_) }
variants! { folkmoot_journal::Location: Sqlite(_), Postgres(_) }
functions! { folkmoot_journal::Matter: as_str(_) }
variants! { folkmoot_journal::Matter: Vote(_), Amend(_), Objection(_), Notice(_), Nomination(_), Wallet }
fields! { folkmoot_journal::Model: now, position, groups, unread }
functions! { folkmoot_journal::Model: group(_, _), original(_, _, _), content(_, _, _), seats_of(_, _), needs(_, _), read(_, _, _, _) }
fields! { folkmoot_journal::Movement: at, height, tx, is_incoming, other, coin, cause, proposal, balance }
fields! { folkmoot_journal::Need: group, seat, matter, until }
functions! { folkmoot_journal::Need: subject(_) }
fields! { folkmoot_journal::News: group, what, at }
functions! { folkmoot_journal::News: key(_) }
fields! { folkmoot_journal::Notice: view, concerns }
functions! { folkmoot_journal::Notice: is_open(_) }
fields! { folkmoot_journal::Place: tx, message, sender }
fields! { folkmoot_journal::Proposal: view, content, versions, electorate, ballots, objections, asks, receipt }
functions! { folkmoot_journal::Proposal: ballot(_, _), silent(_), waits_for(_, _), has_objection_of(_, _), is_undecided(_), until(_),
mirrors(_) }
fields! { folkmoot_journal::Record: receipt, title, version, content, rule, ballots }
functions! { folkmoot_journal::Record: of(_, _, _), check(_) }
variants! { folkmoot_journal::RecordError: Content(_), Doubled(_), Uncountable(_), Tally, Outcome { computed, told } }
fields! { folkmoot_journal::Row: part, body }
functions! { folkmoot_journal::SeatSet: contains(_, _), iter(_) }
functions! { folkmoot_journal::Seats: all(_), held(_), get(_, _), last_of(_, _), of(_, _) }
functions! { folkmoot_journal::SqliteStore: open(_) }
fields! { folkmoot_journal::State: about, seats, treasury, notices, proposals, unreadable }
fields! { folkmoot_journal::Step: kind, at, height, place }
functions! { folkmoot_journal::Step: decides(_) }
fields! { folkmoot_journal::Succession: proposal, at, height }
fields! { folkmoot_journal::Timeline: steps, ballots, contents }
fields! { folkmoot_journal::Treasury: sums, stakes, cycles, claims }
names! { folkmoot_pages: Intake, Wishes, Upload, TalkError, Visitor, ANYBODY }
fields! { folkmoot_pages::Call: from, sender, group, message, funds }
functions! { folkmoot_pages::Mail: new(_, _) }
variants! { folkmoot_pages::MailError: Server, Sender }
functions! { folkmoot_pages::Pages: url(_), open_playground(_, _) }
functions! { folkmoot_pages::Refusal: of_problem(_) }
fields! { folkmoot_pages::Settings: origin, chain_id, prefix, denom, denominations, talk, founders, mail, max_streams }
variants! { folkmoot_pages::Wish: Seat(_, _), Forward(_), Mine(_), Coins(_) }
functions! { folkmoot_plan: assess(_, _), assess_with(_, _, _), plan(_, _, _), due(_, _, _) }
names! { folkmoot_plan: MAX_CARRIED, KeyError, URGENT_BEFORE, URGENT_WAIT }
fields! { folkmoot_plan::Announced: members, from }
fields! { folkmoot_plan::Assessment: tally, rounds, outcome, status, ripe, may_resolve, to_refer }
fields! { folkmoot_plan::Ballot: seat, weight, choice, before, carries }
functions! { folkmoot_plan::Book: note(_, _, _), forget(_, _), progress(_, _), iter(_), admits(_, _, _, _, _), is_backing_off(_, _) }
fields! { folkmoot_plan::Carries: seat, weight, before }
functions! { folkmoot_plan::Duty: group(_), proposal(_), needs_no_note(_), key(_, _) }
variants! { folkmoot_plan::Duty: FanOut { group, proposal }, RollUp { group, mirror, urgent }, MoveOn { group, proposal },
Refer { group, proposal }, Execute { group, proposal }, ReportVeto { group, proposal }, RefreshWeight { group, seat },
CountAbsent { group, proposal, seats }, CarryBallots { group, proposal, receipts, then_roll_up },
RefuseBallots { group, proposal, refused } }
fields! { folkmoot_plan::Group: address, height, own_account, core_seats, by_members, cap, seats, proposals, ballots }
fields! { folkmoot_plan::GroupSeat: seat, group, weight, announced }
fields! { folkmoot_plan::Key: chain, group, subject, kind }
functions! { folkmoot_plan::Key: without_chain(_), on(_, _) }
fields! { folkmoot_plan::Mirror: group, proposal, deadline, rolled_up }
fields! { folkmoot_plan::Now: chain, clock }
variants! { folkmoot_plan::Progress: Running, BackingOff { since, until }, Stuck { since, until, foreseen }, Done { height },
GivenUp { height } }
fields! { folkmoot_plan::Proposal: proposal, height, as_of, rounds, facts, mirror, proposer, concerned, early_finish, translation,
group_electorate, asked, ask_until, to_ask, absent, holds }
functions! { folkmoot_plan::Proposal: voter(_, _) }
variants! { folkmoot_plan::Refused: Expired { expires, now }, NotOpen { status } }
fields! { folkmoot_plan::View: chain, carrier, groups }
fields! { folkmoot_plan::WaitingBallot: receipt, proposal, ballot, expires }
names! { folkmoot_store: BallotRepository, CursorRepository, DutyRepository, GroupRepository, OrderRepository, MAX_PAGE, Page, DAY,
PaymentRepository, Store, Repository, SkipRepository }
fields! { folkmoot_store::Ballot: receipt, group, proposal, seat, wallet, payload, state, result, tx, received_at, updated_at }
fields! { folkmoot_store::BallotFilter: state, group, proposal }
functions! { folkmoot_store::BallotState: name(_), of_name(_) }
variants! { folkmoot_store::BallotState: Received, Carried, Refused }
fields! { folkmoot_store::Duty: key, kind, group, proposal, state, attempts, failures, foreseen, not_before, last_error, tx, created_at,
updated_at }
fields! { folkmoot_store::DutyFilter: state, group, kind, proposal }
functions! { folkmoot_store::DutyState: name(_), of_name(_) }
variants! { folkmoot_store::DutyState: Planned, Running, Done, Failed }
fields! { folkmoot_store::Group: address, knowledge }
functions! { folkmoot_store::Lock: take(_, _) }
fields! { folkmoot_store::NewBallot: receipt, group, proposal, seat, wallet, payload }
fields! { folkmoot_store::NewDuty: key, kind, group, proposal, not_before }
fields! { folkmoot_store::NewOrder: receipt, group, seat, wallet, payload, expires }
fields! { folkmoot_store::SignedOrder: mark, receipt, group, seat, wallet, payload, expires, state, result, tx, received_at, updated_at }
variants! { folkmoot_store::Order: OldestFirst, NewestFirst }
fields! { folkmoot_store::PageRequest: after, limit, order }
functions! { folkmoot_store::PageRequest: first(_), latest(_), after(_, _) }
fields! { folkmoot_store::Payment: hash, place, group, kind, payer, amount, timeout_height }
variants! { folkmoot_store::Planned: New, Known(_) }
functions! { folkmoot_store::ReceiptId: of(_, _), as_str(_) }
variants! { folkmoot_store::Received: New, Known(_) }
fields! { folkmoot_store::Setback: not_before, error, paid, foreseen }
fields! { folkmoot_store::SignedTx: hash, from_height, timeout_height, place }
fields! { folkmoot_store::Spent: group, kind, amount }
functions! { folkmoot_store::SqliteStore: open(_), in_memory(), close(_), chain_id(_) }
variants! { folkmoot_store::StoreError: Open { path, source }, Migrate { path, source }, Lock { path, source }, InUse { path, holder },
Full { path, free, needed }, Database(_), OtherChain { stored, asked }, Conflict { what, id, expected, found }, Unknown { what, id },
Value { what, value, expected } }
fields! { folkmoot_store::Waiting: group, proposal, ballots, since, mark }
names! { folkmoot_stories: StoryResult, Host, Teller, UnknownTale, TimeScaleError }
functions! { folkmoot_stories::Account: named(_, _), of(_, _, _), signer(_), secret(_, _) }
variants! { folkmoot_stories::Carried: Counted, Refused(_) }
variants! { folkmoot_stories::HostError: Refused(_), Broken(_) }
functions! { folkmoot_stories::InProcess: new() }
functions! { folkmoot_stories::Message: call(_, _) }
variants! { folkmoot_stories::Message: Call { group, msg, amount }, Send { to, amount }, Found { address, salt, msg } }
fields! { folkmoot_stories::Outcome: height, events, answers }
functions! { folkmoot_stories::Outcome: attribute(_, _, _) }
functions! { folkmoot_stories::Percent: of(_, _), share(_) }
functions! { folkmoot_stories::Person: cosmos(_, _), ethereum(_, _), account(_), wallet(_), own_account(_), seat(_), seat_as(_, _),
sign(_, _, _) }
fields! { folkmoot_stories::Place: nodes, purse, prefix, denom, gas_price, code_id, time, edition }
functions! { folkmoot_stories::Place: cost(_, _) }
functions! { folkmoot_stories::Recorder: into_steps(_) }
functions! { folkmoot_stories::Rpc: embedded(), connect(_), node_url(_), api_url(_), use_services(_, _), hub(_), open_pages(_) }
fields! { folkmoot_stories::Services: postgres, broker, oidc_issuer, admin_listen }
fields! { folkmoot_stories::Setting: chain_id, prefix, denom, code_id, checksum, time, edition, pocket_money }
variants! { folkmoot_stories::Signed: Member(_), GroupAccount(_), Members { by_transaction, by_signed_ballot }, Founder(_) }
fields! { folkmoot_stories::Step: step, told, day, at, group, proposal, signed_by, share_percent, quorum_percent, yes, no, blocks,
electorate, outcome, before_deadline, deadline, signal, amount, treasuries, sums }
variants! { folkmoot_stories::StoryError: Commons(_), Differs { what, expected, found }, NotRefused { what, reason }, Host { what, source },
Answer { what, reason }, Untold { reason }, Missing { what } }
functions! { folkmoot_stories::Tale: all(), play(_, _, _), chapter(_, _), is_lasting(_, _), varies(_) }
functions! { folkmoot_stories::TimeScale: new(_), on_chain(_, _), in_story(_, _), charter(_, _) }
fields! { folkmoot_stories::Treasuries: committee, oem, swim_buddies, caterer }
functions! { folkmoot_stories::commons: play(_, _) }
names! { folkmoot_stories::commons: TALE }
functions! { folkmoot_stories::fellowship: play(_, _) }
names! { folkmoot_stories::fellowship: TALE }
functions! { folkmoot_stories::joint_venture: play(_, _) }
names! { folkmoot_stories::joint_venture: TALE }
functions! { folkmoot_stories::playground: serve(_, _) }
functions! { folkmoot_stories::two_houses: play(_, _) }
names! { folkmoot_stories::two_houses: TALE }
functions! { folkmoot_stories::variations: all(), a_group_asked_too_late_stands_as_not_asked(_), nobody_asked_is_no_quorum(_),
signals_are_carried_through_three_levels(_), a_circle_of_groups_is_refused(_), a_group_that_leaves_mid_vote_counts_as_not_cast(_),
a_late_roll_up_is_recorded_and_not_counted(_), members_make_every_call_without_a_relayer(_),
a_relayer_can_neither_forge_nor_double_a_vote(_), strangers_can_neither_ask_a_group_nor_seat_it(_), a_period_too_short_is_refused(_),
a_disaster_leaves_the_groups_own_treasuries_alone(_), a_rejection_waits_until_its_signal_is_final(_) }
names! { folkmoot_stories::variations: Row, ROWS }
functions! { folkmoot_stories::variations::Variation: play(_, _) }

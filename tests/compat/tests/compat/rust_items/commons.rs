//! Items of the commons crates.

functions! { folkmoot_client::Client: new(_, _), with_token(_, _), challenge(_, _), token(_, _), me(_), enrol(_, _, _), personal(_, _),
erase(_, _), reserve(_, _, _, _), search(_, _), availability(_, _, _), aggregate(_, _), aggregates(_, _), events(_, _), report(_),
propose(_, _), vote(_, _, _), proposals(_, _), results(_, _), request(_, _, _) }
functions! { folkmoot_commons: authorize(_, _, _), decide(_, _, _), replay(_, _), due(_, _), carrying(_, _) }
names! { folkmoot_commons: Nothing, Degrees, Undo, MAX_NAME, MAX_TEXT, MAX_LIST, DECIDING }
fields! { folkmoot_commons::Actor: cooperative, member }
functions! { folkmoot_commons::Actor: server(_), event_id(_, _) }
fields! { folkmoot_commons::Aggregate: head, body }
functions! { folkmoot_commons::Aggregate: slot(_), is_open_dispute(_) }
fields! { folkmoot_commons::AidAcceptance: cooperative }
fields! { folkmoot_commons::AidOffer: help, amount }
fields! { folkmoot_commons::AidRequest: need, description }
fields! { folkmoot_commons::Annulment: dispute }
fields! { folkmoot_commons::Arrangements: server, stewards, mandate }
fields! { folkmoot_commons::Booking: request, cost_model, confirmers, damage }
functions! { folkmoot_commons::Booking: deposit(_) }
fields! { folkmoot_commons::BookingRequest: resource_id, period, purpose, shares, meets_requirements, hold, exchange_id, series_id }
fields! { folkmoot_commons::Caller: wallet, actor, roles }
functions! { folkmoot_commons::Caller: cooperative(_), may(_, _), may_everywhere(_, _), needs(_, _), acting(_), is_among(_, _, _),
sees(_, _), find(_, _, _) }
fields! { folkmoot_commons::Cancellation: notice_hours, fee_percent }
fields! { folkmoot_commons::Caveats: until, cost_model }
fields! { folkmoot_commons::Command: event_id, key_hash, aggregate_id, expected_version, actor, fact, proofs, seal }
functions! { folkmoot_commons::Command: new(_, _, _, _), home(_, _), statement(_), caveats(_, _, _), text_to_seal(_, _), sealed_text(_) }
fields! { folkmoot_commons::Complaint: about, reason, against, public, evidence }
fields! { folkmoot_commons::Cooperative: registration, proposed, mandates }
fields! { folkmoot_commons::Correction: version, reason, amount, minutes }
fields! { folkmoot_commons::CostModel: rate, per, deposit, cancellation }
functions! { folkmoot_commons::CostModel: price(_, _) }
functions! { folkmoot_commons::Currency: decimals(_), cents(_, _) }
fields! { folkmoot_commons::Days: start_date, end_date }
fields! { folkmoot_commons::Decided: event, aggregate }
fields! { folkmoot_commons::Dispute: complaint, resolution }
fields! { folkmoot_commons::Enrolment: seat }
fields! { folkmoot_commons::Event: event_id, key_hash, aggregate_id, version, timestamp, fact, valueflows, initiator, home, participants,
public, amount, governance_approval, seal }
functions! { folkmoot_commons::Event: command(_), unproven(_) }
fields! { folkmoot_commons::Exchange: proposal, deposit, steps_done }
fields! { folkmoot_commons::ExchangeProposal: resource_id, requesting_cooperative, offering_cooperative, requested_period, exchange_terms,
purpose, insurance_arranged, steps }
fields! { folkmoot_commons::ExchangeTerms: cost_sharing_amount, barter_offered, labor_exchange_hours }
fields! { folkmoot_commons::Found: items, next, total, types, owners, access }
fields! { folkmoot_commons::Head: id, version, title, status, initiator, created_at, home, participants, public, amount, awaiting, motion,
lapses_at, proofs, paid }
functions! { folkmoot_commons::Head: owed(_) }
fields! { folkmoot_commons::Investment: proposal, tranches_paid }
fields! { folkmoot_commons::InvestmentProposal: title, description, recipient, shares, tranches }
fields! { folkmoot_commons::Labour: work, beneficiary, date, minutes }
fields! { folkmoot_commons::Location: address, latitude, longitude }
fields! { folkmoot_commons::Member: seat, roles, profile }
functions! { folkmoot_commons::Member: id(_, _) }
fields! { folkmoot_commons::Money: cents, currency }
functions! { folkmoot_commons::Money: split(_, _) }
fields! { folkmoot_commons::Motion: document, title, text, sha256, moved_at, deciders, payments }
fields! { folkmoot_commons::MutualAid: request, offers, helper }
fields! { folkmoot_commons::Payment: from, to, amount }
fields! { folkmoot_commons::Period: start, end }
functions! { folkmoot_commons::Period: overlaps(_, _), check(_) }
fields! { folkmoot_commons::Profile: ciphertext }
fields! { folkmoot_commons::Proof: cooperative, group, proposal, version, content_hash, document, document_version, sha256, height }
fields! { folkmoot_commons::Recurrence: start, end, time_zone, rrule }
functions! { folkmoot_commons::Recurrence: of(_, _, _), all(_) }
fields! { folkmoot_commons::Refusal: rule, detail }
fields! { folkmoot_commons::Registration: legal_name, domain, governance_model, group, tender, arrangements }
functions! { folkmoot_commons::Registration: check_unique(_, _, _) }
functions! { folkmoot_commons::Report: add(_, _) }
fields! { folkmoot_commons::Resolution: agreement, annul }
fields! { folkmoot_commons::Resource: name, resource_type, description, location, availability_schedule, access_model, cost_model,
requirements, photos }
fields! { folkmoot_commons::Return: damage }
fields! { folkmoot_commons::Roles: roles }
fields! { folkmoot_commons::Seal: group, charter_version, account, signature, caveats }
fields! { folkmoot_commons::Search: q, resource_type, owner, access, latitude, longitude, within_km, free_from, free_until, max_cost, after,
limit }
functions! { folkmoot_commons::Search: run(_, _, _, _) }
fields! { folkmoot_commons::Share: cooperative, weight }
functions! { folkmoot_commons::Share: of(_, _) }
functions! { folkmoot_commons::State: put(_, _), undo(_, _), all(_), of(_, _), get(_, _), place(_, _), pending(_), cooperatives(_),
cooperative(_, _), group_of(_, _), booked(_, _), disputes(_, _), held_by(_, _) }
fields! { folkmoot_commons::StepDone: step }
fields! { folkmoot_commons::Tender: currency, denom, units_per_cent }
functions! { folkmoot_commons::wire: page_size(_) }
fields! { folkmoot_commons::wire::Accepted: success, event_id, aggregate_id, events, requires_voting, to_sign }
fields! { folkmoot_commons::wire::AggregateQuery: kind, status, after, limit }
fields! { folkmoot_commons::wire::Aggregates: items, next }
fields! { folkmoot_commons::wire::Challenge: text }
fields! { folkmoot_commons::wire::Claimant: wallet }
fields! { folkmoot_commons::wire::EventQuery: event_type, aggregate_id, after, limit }
fields! { folkmoot_commons::wire::Events: items, next }
fields! { folkmoot_commons::wire::GovernanceRules: model, quorum_threshold, approval_threshold, voting_period_hours,
delegate_voting_allowed, rule }
variants! { folkmoot_commons::wire::Grant: Wallet { text, signature, cooperative, bind }, RefreshToken { refresh_token } }
fields! { folkmoot_commons::wire::Logged: position, hash, event }
fields! { folkmoot_commons::wire::NewProposal: aggregate_id, title, description, signed }
fields! { folkmoot_commons::wire::NewVote: vote_type, reasoning, signed }
fields! { folkmoot_commons::wire::Personal: email, skills }
functions! { folkmoot_commons::wire::Personal: check(_) }
fields! { folkmoot_commons::wire::Problem: kind, title, status, detail }
fields! { folkmoot_commons::wire::Request: aggregate_id, expected_version, fact }
functions! { folkmoot_commons::wire::Request: about(_, _) }
fields! { folkmoot_commons::wire::Reservation: period, series, purpose, shares, meets_requirements, hold, wait, exchange_id }
functions! { folkmoot_commons::wire::Reservation: of(_), requests(_, _, _) }
fields! { folkmoot_commons::wire::Results: id, group, proposal, title, description, initiator_id, related_event_id, voting_rules, status,
outcome, created_at, deadline, electorate, votes }
fields! { folkmoot_commons::wire::Series: rrule, time_zone }
fields! { folkmoot_commons::wire::Signature: signature, expires }
fields! { folkmoot_commons::wire::Signing: text, typed_data, expires, receipt }
fields! { folkmoot_commons::wire::ToSign: cooperative, group, act }
fields! { folkmoot_commons::wire::Tokens: access_token, expires_in, refresh_token }
fields! { folkmoot_commons::wire::Vote: seat, voter_id, vote_type, reasoning, vote_weight, cast_at }
functions! { folkmoot_gateway: schemas() }
names! { folkmoot_gateway: routes }
functions! { folkmoot_gateway::grpc: serve(_, _, _, _) }
names! { folkmoot_gateway::topics: Address, TOPICS }
functions! { folkmoot_gateway::topics::Publisher: new(_, _), run(_), publish(_) }
functions! { folkmoot_hub: verify(_, _, _), migrate(_, _), is_loopback(_), proposal_id(_, _), cited(_) }
names! { folkmoot_hub: Relayer, Claims }
fields! { folkmoot_hub::Checkpoint: server, log, position, hash, seals }
functions! { folkmoot_hub::Checkpoint: statement(_) }
variants! { folkmoot_hub::DatabaseError: Sql(_), Form(_), Shortened(_) }
fields! { folkmoot_hub::Entry: position, id, event_type, body, hash }
functions! { folkmoot_hub::Entry: event(_) }
fields! { folkmoot_hub::Feed: entries, checkpoint }
variants! { folkmoot_hub::FeedEntry: Event(_), Withheld(_) }
fields! { folkmoot_hub::FeedRequest: server, after, at, seals }
functions! { folkmoot_hub::FeedRequest: statement(_) }
functions! { folkmoot_hub::Hub: note(_, _, _, _), keep_refusals(_), refusals(_, _), proposal_for(_, _, _), deciding(_, _, _), to_sign(_, _),
holds(_, _, _), fulfils(_, _, _, _), checkpoints(_), conclude(_), reserve(_, _, _, _, _), submit_all(_, _, _), feed(_, _),
take_forwarded(_, _), is_of_the_network(_, _), cooperative_of(_, _), results(_, _, _), proposals(_, _, _, _), propose(_, _, _),
vote(_, _, _, _), open(_, _, _, _, _), now(_), serves(_, _, _), run(_), settle(_), groups_of(_, _), caller(_, _, _), authenticate(_, _),
challenge(_, _), grant(_, _), authorization_endpoint(_), redeem(_, _, _, _, _), federated(_, _), bind(_, _, _), enrol(_, _, _, _),
personal(_, _, _), erase(_, _, _), aggregate(_, _, _), aggregates(_, _, _), search(_, _, _), availability(_, _, _, _), events(_, _, _),
trails(_, _, _), stream(_, _, _, _), report(_, _), position(_), journal_position(_), log_after(_, _), bookmark(_, _),
set_bookmark(_, _, _) }
functions! { folkmoot_hub::Metrics: text(_) }
functions! { folkmoot_hub::OpenError: is_retry(_) }
variants! { folkmoot_hub::OpenError: Database(_), Journal(_), Connections(_) }
fields! { folkmoot_hub::Provider: issuer, audience }
fields! { folkmoot_hub::Refused: at, wallet, action, rule, detail }
fields! { folkmoot_hub::Settings: network, origin, prefix, database, journal, peers, admins, auditors, provider, authorities,
former_accounts }
fields! { folkmoot_hub::Verified: events, hash, checkpoints }
variants! { folkmoot_hub::VerifyError: Database(_), Journal(_), Altered(_), Refused(_, _), Snapshot(_), Checkpoint(_, _),
Stranger { account, group }, Dismissed, Unsigned(_) }

//! The entry points of the rules: turns a command into an event, and verifies an event by replaying it.

use chrono::{DateTime, Datelike, Utc};
use folkmoot_detail::detail;

use super::context::{Context, Mode};
use super::{dispute, overlap, resource_changes};
use crate::limits::check_input;
use crate::{
    Aggregate, Body, Booking, Command, Cooperative, Dispute, Event, Exchange, Fact, Head,
    Investment, MAX_LIST, Member, MutualAid, Permission, Refusal, Return, Rule, State, Status,
    ValueFlows, ensure,
};

/// The result of an accepted command.
#[derive(Clone, Debug)]
pub struct Decided {
    /// The event to append to the log.
    pub event: Event,
    /// The aggregate after the event. Store it with [`State::put`].
    pub aggregate: Aggregate,
}

/// Applies the rules to a command, on the home server of its aggregate.
///
/// The caller must check the actor's roles with [`authorize`](crate::authorize), and verify the command's proofs on
/// chain.
///
/// # Errors
/// The command breaks a rule.
pub fn decide(state: &State, command: &Command, now: DateTime<Utc>) -> Result<Decided, Refusal> {
    let decided = execute(state, command, now, Mode::Command)?;
    overlap::check_exchanges(state, command, &decided.aggregate)?;
    resource_changes::check(state, command, &decided.aggregate, now)?;
    // Replay skips these checks. They depend on data that only the home server has, or on the order in which it
    // arrived.
    if let Fact::BookingRequested(request) = &command.fact {
        ensure!(
            state
                .next_in_line(request.resource_id, request.period)
                .is_none(),
            Taken,
            "somebody-waiting",
            title = decided.aggregate.head.title,
            period = request.period.in_zone(state.zone(request.resource_id))
        );
    }
    if let Fact::BookingQueued(request) = &command.fact {
        ensure!(
            state.waiting(request.resource_id).count() < MAX_LIST,
            Taken,
            "waiting-list-full",
            max_list = MAX_LIST
        );
    }
    // Leaving out the damage is more often an oversight than a denial.
    if let Fact::BookingReturned(Return { damage: None }) = command.fact
        && let Some(before) = state.get(command.aggregate_id)
        && let Some(named) = before.booking().and_then(|booking| booking.damage)
    {
        return Err(Rule::Invalid.because(detail!("damage-already-reported", named)));
    }
    if let Some(booking) = decided
        .aggregate
        .booking()
        .filter(|_| decided.event.version == 1)
    {
        let head = decided.aggregate.head.clone();
        booking.check_series(Context {
            mode: Mode::Command,
            state,
            command,
            now,
            head,
        })?;
    }
    check_disputes(state, command, &decided.aggregate)?;
    Ok(decided)
}

/// An open dispute suspends its agreement. For an exchange, it also suspends the bookings that have not begun.
fn check_disputes(state: &State, command: &Command, after: &Aggregate) -> Result<(), Refusal> {
    let (head, request) = (&after.head, after.booking().map(|booking| &booking.request));
    let is_by_owner = command.actor.cooperative == head.home;
    let exchange = match command.fact {
        // A payment has already happened on chain, and a hold must not outlast its deadline.
        Fact::PaymentMade(_)
        | Fact::Corrected(_)
        | Fact::Annulled(_)
        | Fact::Lapsed(_)
        | Fact::BookingOffered(_) => return Ok(()),
        // A dispute must not keep owners from their resource, or from claiming a fee before the booking lapses.
        Fact::BookingCancelled(_) if is_by_owner => return Ok(()),
        Fact::Withdrawn(_) if after.exchange().is_some() && is_by_owner => return Ok(()),
        Fact::BookingCancelled(_) | Fact::BookingReturned(_) => None,
        // A resource that has changed hands must be returnable.
        Fact::BookingHandedOver(_) if head.status == Status::InUse && !is_by_owner => None,
        _ => request.and_then(|request| state.get(request.exchange_id?)),
    };
    if let Some(Head { id, status, .. }) = exchange.map(|one| &one.head) {
        ensure!(
            *status != Status::Annulled,
            Unproven,
            "exchange-not-approved",
            id,
            status
        );
    }
    let mut concerned = state.get(head.id).into_iter().chain(exchange);
    match concerned.find_map(|one| state.held_by(one)) {
        Some(dispute) => Err(Rule::Disputed.because(detail!(
            "suspended-by-dispute",
            title = format!("{:?}", head.title),
            dispute
        ))),
        None => Ok(()),
    }
}

/// Verifies an event that is stored or that another server wrote, by recomputing it from its command.
///
/// # Errors
/// The rules refuse the command, or produce a different event.
pub fn replay(state: &State, event: &Event) -> Result<Decided, Refusal> {
    replay_as(Mode::Replay, state, event).or_else(|refusal| match event.fact {
        Fact::BookingRequested(_) | Fact::BookingQueued(_) | Fact::BookingCancelled(_) => {
            replay_as(Mode::ReplayLegacy, state, event).or(Err(refusal))
        }
        _ => Err(refusal),
    })
}

fn replay_as(mode: Mode, state: &State, event: &Event) -> Result<Decided, Refusal> {
    let mut decided = execute(state, &event.command(), event.timestamp, mode)?;
    // Accept the ValueFlows type of the fact as well as that of its outcome. No rule depends on it.
    if event.valueflows == event.fact.valueflows() {
        decided.event.valueflows = event.valueflows;
    }
    ensure!(
        decided.event == *event,
        Invalid,
        "event-differs",
        event = event.event_id
    );
    Ok(decided)
}

fn execute(
    state: &State,
    command: &Command,
    now: DateTime<Utc>,
    mode: Mode,
) -> Result<Decided, Refusal> {
    let Command {
        aggregate_id: id,
        fact,
        ..
    } = command;
    check_form(state, command, now)?;
    command.check_caveats(state, now)?;
    let before = state.get(*id);
    let mut ctx = Context {
        mode,
        state,
        command,
        now,
        head: before.map_or_else(|| initial_head(command, now), |one| one.head.clone()),
    };
    if let Some(expected) = command.expected_version {
        ensure!(
            expected == ctx.head.version,
            Stale,
            "version-differs",
            id,
            version = ctx.head.version,
            expected
        );
    }
    let body = match before {
        None => create(&mut ctx)?,
        Some(before) => apply(&mut ctx, before.body.clone())?,
    };
    check_actor(&ctx)?;
    let head = Head {
        version: ctx.head.version + 1,
        ..ctx.head
    };
    let event = build_event(command, now, &head);
    // An event between cooperatives needs proof of a decision by every cooperative that it affects.
    if let Some(lacking) = event.unproven().filter(|_| event.participants.len() > 1) {
        ensure!(
            !matches!(event.valueflows, ValueFlows::Commitment | ValueFlows::Event),
            Unproven,
            "decision-missing",
            fact = fact.name(),
            lacking
        );
    }
    Ok(Decided {
        event,
        aggregate: Aggregate { head, body },
    })
}

/// Only the home server concludes a dealing. A server can also raise a dispute or assign roles, and nothing else.
fn check_actor(ctx: &Context<'_>) -> Result<(), Refusal> {
    let Command { actor, fact, .. } = ctx.command;
    match fact.permission() {
        Permission::Conclude => ensure!(
            actor.member.is_none() && actor.cooperative == ctx.head.home,
            Forbidden,
            "home-server-only",
            cooperative = ctx.name_of(ctx.head.home),
            fact = fact.name()
        ),
        _ => ensure!(
            actor.member.is_some()
                || matches!(fact, Fact::DisputeRaised(_) | Fact::RolesAssigned(_)),
            Forbidden,
            "members-only",
            fact = fact.name()
        ),
    }
    Ok(())
}

/// Checks that apply to every command, whatever its source.
fn check_form(state: &State, command: &Command, now: DateTime<Utc>) -> Result<(), Refusal> {
    let Command {
        event_id,
        aggregate_id,
        actor,
        fact,
        ..
    } = command;
    // This check comes first, so that no other error reveals a hidden aggregate.
    if state
        .get(*aggregate_id)
        .is_some_and(|one| !one.head.public && !one.head.participants.contains(&actor.cooperative))
    {
        return Err(Rule::Unknown.because(detail!("no-aggregate", id = aggregate_id)));
    }
    let is_own = match fact {
        // The actor's cooperative has this same id, so it can't be derived. Its UUID version keeps it apart from
        // derived ids.
        Fact::CooperativeProposed(_) => event_id.get_version() != Some(uuid::Version::Sha1),
        _ => *event_id == actor.id_of(command.key_hash),
    };
    ensure!(is_own, Invalid, "event-id-differs", event_id);
    ensure!(
        (2000..=9999).contains(&now.year()),
        Invalid,
        "time-out-of-range",
        now
    );
    match (fact, actor.member) {
        (Fact::ProfileChanged(_), None) => {}
        (Fact::DisputeRaised(complaint), None) => ensure!(
            !complaint.evidence.concat().contains('\0'),
            Invalid,
            "evidence-with-null"
        ),
        _ => check_input(fact)?,
    }
    Ok(())
}

fn build_event(command: &Command, now: DateTime<Utc>, head: &Head) -> Event {
    Event {
        event_id: command.event_id,
        key_hash: command.key_hash,
        aggregate_id: head.id,
        version: head.version,
        timestamp: now,
        fact: command.fact.clone(),
        valueflows: match (&command.fact, head.status) {
            // A request that needs no confirmation is binding immediately.
            (Fact::BookingRequested(_), Status::Confirmed) => ValueFlows::Commitment,
            (fact, _) => fact.valueflows(),
        },
        initiator: command.actor,
        home: head.home,
        participants: head.participants.clone(),
        public: head.public,
        amount: match &command.fact {
            Fact::Corrected(correction) => correction.amount,
            Fact::PaymentMade(_) => head.paid.last().map(|payment| payment.amount),
            _ => head.amount,
        },
        governance_approval: head.proofs.clone(),
        seal: command.seal.clone(),
    }
}

fn initial_head(command: &Command, now: DateTime<Utc>) -> Head {
    Head {
        id: command.aggregate_id,
        version: 0,
        title: String::new(),
        status: Status::Active,
        initiator: command.actor,
        created_at: now,
        home: command.actor.cooperative,
        participants: vec![command.actor.cooperative],
        public: false,
        amount: None,
        awaiting: Vec::new(),
        motion: None,
        lapses_at: None,
        proofs: Vec::new(),
        paid: Vec::new(),
    }
}

fn create(ctx: &mut Context<'_>) -> Result<Body, Refusal> {
    let command = ctx.command;
    // Ids are derived, so that nobody can take an id that someone else will need.
    let id = match &command.fact {
        Fact::MemberRegistered(enrolment) => Member::id(ctx.acting_cooperative(), enrolment.seat),
        _ => command.event_id,
    };
    Ok(match &command.fact {
        _ if id != command.aggregate_id => {
            return Err(Rule::Unknown.because(detail!("no-aggregate", id = command.aggregate_id)));
        }
        Fact::CooperativeProposed(data) => Body::Cooperative(Cooperative::create(ctx, data)?),
        Fact::MemberRegistered(data) => Body::Member(Member::create(ctx, data)?),
        Fact::ResourceRegistered(data) => Body::Resource(data.create(ctx)?),
        Fact::BookingRequested(data) | Fact::BookingQueued(data) => {
            Body::Booking(Booking::create(ctx, data)?)
        }
        Fact::ExchangeProposed(data) => Body::Exchange(Exchange::create(ctx, data)?),
        Fact::AidRequested(data) => Body::MutualAid(MutualAid::create(ctx, data)?),
        Fact::LabourRecorded(data) => Body::Labour(data.create(ctx)?),
        Fact::InvestmentProposed(data) => Body::Investment(Investment::create(ctx, data)?),
        Fact::DisputeRaised(data) => Body::Dispute(Dispute::create(ctx, data)?),
        other => {
            return Err(Rule::Invalid.because(detail!("aggregate-id-missing", fact = other.name())));
        }
    })
}

fn apply(ctx: &mut Context<'_>, mut body: Body) -> Result<Body, Refusal> {
    let fact = &ctx.command.fact;
    if !matches!(fact, Fact::AidOffered(_)) {
        ctx.require_actor_in(&ctx.head.participants)?;
    }
    let is_over = ctx.head.lapses_at.is_some_and(|at| at <= ctx.now);
    match fact {
        Fact::Lapsed(_) if !is_over => return Err(ctx.out_of_turn()),
        Fact::BookingConfirmed(_) | Fact::BookingOffered(_) => {
            ensure!(!is_over, OutOfTurn, "hold-expired", title = ctx.head.title)
        }
        _ => {}
    }
    match (fact, &mut body) {
        (Fact::Corrected(correction), body) => correction.record(ctx, body),
        (Fact::Annulled(annulment), _) => dispute::annul(ctx, annulment),
        (_, Body::Cooperative(one)) => one.apply(ctx),
        (_, Body::Member(one)) => one.apply(ctx),
        (_, Body::Resource(one)) => one.apply(ctx),
        (_, Body::Booking(one)) => one.apply(ctx),
        (_, Body::Exchange(one)) => one.apply(ctx),
        (_, Body::MutualAid(one)) => one.apply(ctx),
        (_, Body::Labour(one)) => one.apply(ctx),
        (_, Body::Investment(one)) => one.apply(ctx),
        (_, Body::Dispute(one)) => one.apply(ctx),
    }?;
    Ok(body)
}

//! Commands that a server issues by itself, as a result of deadlines, confirmations and decisions.

use chrono::{DateTime, Utc};

use crate::{
    Actor, Aggregate, Annulment, Body, Command, Fact, Head, Kind, Nothing, Proof, State, Status,
};

/// Returns the commands that are due and need no chain query. Only the server of a command's actor may execute it.
pub fn due(state: &State, now: DateTime<Utc>) -> impl Iterator<Item = Command> {
    state.pending().filter_map(move |aggregate| {
        let head = &aggregate.head;
        let fact = match (&aggregate.body, head.status) {
            _ if head.lapses_at.is_some_and(|at| at <= now) => Fact::Lapsed,
            (Body::Booking(booking), Status::Waiting)
                if state.next_in_line(booking.request.resource_id, booking.request.period)
                    == Some(head.id) =>
            {
                Fact::BookingOffered
            }
            _ if !head.awaiting.is_empty()
                || head.motion.is_some()
                || state.held_by(aggregate).is_some() =>
            {
                return None;
            }
            (Body::Exchange(_), Status::Approved) => Fact::ExchangeExecuted,
            (Body::Exchange(_), Status::Executed) => Fact::ExchangeSettled,
            (Body::Dispute(dispute), _)
                if dispute.resolution.as_ref().is_some_and(|one| one.annul) =>
            {
                let subject = state
                    .get(dispute.complaint.about)
                    .filter(|subject| dispute.annuls(head, subject))?;
                return Some(server_command(
                    &subject.head,
                    Fact::Annulled(Annulment { dispute: head.id }),
                ));
            }
            _ => return None,
        };
        Some(server_command(head, fact(Nothing {})))
    })
}

/// Builds the command that records the adoption of an aggregate's motion.
pub fn adoption_command(aggregate: &Aggregate, proofs: Vec<Proof>) -> Command {
    let fact = match (aggregate.kind(), aggregate.head.status) {
        (Kind::Cooperative, _) => Fact::CooperativeRegistered,
        (Kind::Dispute, _) => Fact::DisputeResolved,
        (Kind::Exchange, Status::Proposed) => Fact::ExchangeApproved,
        (Kind::MutualAid, Status::Proposed) => Fact::AidApproved,
        (Kind::Investment, Status::Proposed) => Fact::InvestmentApproved,
        _ => Fact::PaymentMade,
    };
    Command {
        proofs,
        ..server_command(&aggregate.head, fact(Nothing {}))
    }
}

fn server_command(head: &Head, fact: Fact) -> Command {
    let key = format!("{} {} {}", head.id, head.version, fact.name());
    Command {
        expected_version: Some(head.version),
        ..Command::new(Actor::server(head.home), &key, Some(head.id), fact)
    }
}

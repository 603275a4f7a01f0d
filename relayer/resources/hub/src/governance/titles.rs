//! Titles for the proposals that decide motions.
//!
//! A title is public, so it includes nothing that a member wrote. [`Motion::title`] can't be reworded, because it is in
//! snapshots that must match their replayed events.

use folkmoot_commons::{Aggregate, Kind, Motion, Status};
use uuid::Uuid;

/// Returns a title such as "Pay 30.00 EUR for a booking (ref. 84dda834)". The reference is the start of the
/// aggregate's id.
pub(super) fn proposal_title(about: &Aggregate, motion: &Motion, decider: Uuid) -> String {
    let subject = match about.kind() {
        Kind::Cooperative if about.head.status == Status::Proposed => {
            return "Start sharing resources with other groups".to_owned();
        }
        Kind::Cooperative => return "Change our arrangements for shared resources".to_owned(),
        Kind::Booking => "a booking",
        Kind::Exchange => "an exchange",
        Kind::MutualAid => "mutual aid",
        Kind::Labour => "work",
        Kind::Investment => "a joint investment",
        Kind::Dispute => "the resolution of a dispute",
        Kind::Member | Kind::Resource => "an agreement",
    };
    let mut payments = motion.payments.iter().filter(|one| one.from == decider);
    let action = match (payments.next(), payments.next()) {
        (None, _) => "Approve".to_owned(),
        (Some(only), None) => format!("Pay {} for", only.amount),
        (Some(_), Some(_)) => "Pay for".to_owned(),
    };
    let id = about.head.id.to_string();
    format!("{action} {subject} (ref. {id:.8})")
}

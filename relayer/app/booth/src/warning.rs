//! Findings that have both an innocent and a dishonest explanation.

use folkmoot_rules::SeatId;
use folkmoot_wire::Encode;
use serde::{Deserialize, Serialize};

/// Something that a person must judge. If these were errors, one voter could prevent a count.
#[derive(Serialize, Encode, Deserialize, Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[serde(rename_all = "snake_case")]
#[expect(missing_docs, reason = "each message documents its variant")]
pub enum Warning {
    #[error(
        "check, in person or by phone, that every other teller sees the fingerprint {fingerprint}"
    )]
    CompareFingerprint { fingerprint: String },
    #[error(
        "this device hasn't seen the group's members before; check that the group really has these {members} members"
    )]
    FirstUse { members: u32 },
    #[error("these seats voted, and are new to this device: {}; check that they are real members", list(.seats))]
    NewVoters { seats: Vec<SeatId> },
    #[error("these seats signed with keys that are new to this device: {}; check that they changed their keys", list(.seats))]
    ChangedWallets { seats: Vec<SeatId> },
    #[error("these seats signed with keys that they don't have now: {}; check that they changed keys or left after voting", list(.seats))]
    UnlistedWallets { seats: Vec<SeatId> },
    #[error("these seats' ballots were cast by a member who isn't their delegate now: {}; check that they had delegated", list(.seats))]
    UnlistedProxies { seats: Vec<SeatId> },
    #[error(
        "the number of voters with keys that this device knows is only {known}; if the other ballots are fake, counting may reveal their votes"
    )]
    FewKnownVoters { known: u32 },
    #[error(
        "by this device's clock, voting is open for another {seconds} seconds; check that it has really ended"
    )]
    ClockBehind { seconds: u64 },
    #[error(
        "the chain's ID changed from {before} to {now} after voting began; check that the group really moved"
    )]
    ChainChanged { before: String, now: String },
    #[error(
        "this result is right only under earlier counting rules, which asked less support of a winner; check that the vote began in an earlier ballot box"
    )]
    EarlierRules {},
}

fn list(seats: &[SeatId]) -> String {
    seats
        .iter()
        .map(SeatId::to_string)
        .collect::<Vec<_>>()
        .join(", ")
}

/// Keeps a list sorted and free of repeats.
pub(crate) fn add_seat(seats: &mut Vec<SeatId>, seat: SeatId) {
    if let Err(index) = seats.binary_search(&seat) {
        seats.insert(index, seat);
    }
}

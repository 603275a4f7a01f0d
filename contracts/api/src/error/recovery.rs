//! Errors about recovering a seat and changing its keys.

use folkmoot_rules::SeatId;
use thiserror::Error;

/// The reason that a step of a recovery, or a change to a seat's keys, is rejected.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Error, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RecoveryError {
    #[error("a recovery plan has no guardians or 2 to {limit}, not {found}")]
    GuardianCount { limit: usize, found: usize },
    #[error("seat {seat} can't be a guardian: guardians are other members, each named once")]
    Guardian { seat: SeatId },
    #[error("no change of the recovery plan of seat {seat} is announced")]
    NoPlanChange { seat: SeatId },
    #[error("seat {by} is not a guardian of seat {seat}")]
    NotGuardian { by: SeatId, seat: SeatId },
    #[error("{key} is not the recovery code of seat {seat}")]
    NotCode { key: String, seat: SeatId },
    #[error("no recovery of seat {seat} is announced")]
    NotAnnounced { seat: SeatId },
    #[error("{key} is not the new wallet of seat {seat}")]
    NotNewWallet { key: String, seat: SeatId },
    #[error("the notice of the recovery ends at {from} (unix seconds), it is {now}")]
    TooEarly { from: u64, now: u64 },
    #[error("the recovery of seat {seat} is contested: a decision must settle it")]
    Contested { seat: SeatId },
    #[error("a decision has upheld the recovery of seat {seat}")]
    Upheld { seat: SeatId },
    #[error("the recovery of seat {seat} was not contested before this proposal opened")]
    NotContested { seat: SeatId },
    #[error("the guardians or the recovery code of seat {seat} must name {wallet} first")]
    NotEndorsed { seat: SeatId, wallet: String },
    #[error("seat {seat} got another holder after this proposal opened")]
    OtherHolder { seat: SeatId },
    #[error("seat {seat} is being recovered: its money and wallets are frozen")]
    Frozen { seat: SeatId },
    #[error("{key} is being removed from its seat and can't begin a change")]
    Dropping { key: String },
    #[error(
        "seat {seat} owns {coins}, which will be paid to {address}: if the member has only lost a key, recover the seat instead"
    )]
    StakeLeaves {
        seat: SeatId,
        coins: String,
        address: String,
    },
    #[error(
        "seat {seat} owns {coins} and has no pay-out address, so that money will be locked: if the member has only lost a key, recover the seat instead"
    )]
    StakeLocked { seat: SeatId, coins: String },
    #[error("the recovery code of seat {seat} is suspended and can't start a recovery")]
    Suspended { seat: SeatId },
    #[error("that wallet is already the only wallet of seat {seat}")]
    OnlyWallet { seat: SeatId },
    #[error("a recovery of seat {seat} is newer than this proposal")]
    Newer { seat: SeatId },
}

//! Errors about recovering a seat and changing its keys.

use folkmoot_rules::SeatId;
use folkmoot_wire::Coded;
use thiserror::Error;

/// The reason that a step of a recovery, or a change to a seat's keys, is rejected.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Error, Coded, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RecoveryError {
    #[code("recovery.wrong_guardian_count")]
    #[error("a recovery plan has no guardians or 2 to {limit}, not {found}")]
    GuardianCount { limit: usize, found: usize },
    #[code("recovery.guardian_not_eligible")]
    #[error("seat {seat} can't be a guardian: guardians are other members, each named once")]
    Guardian { seat: SeatId },
    #[code("recovery.no_plan_change")]
    #[error("no change of the recovery plan of seat {seat} is announced")]
    NoPlanChange { seat: SeatId },
    #[code("recovery.not_guardian")]
    #[error("seat {by} is not a guardian of seat {seat}")]
    NotGuardian { by: SeatId, seat: SeatId },
    #[code("recovery.wrong_code")]
    #[error("{key} is not the recovery code of seat {seat}")]
    NotCode { key: String, seat: SeatId },
    #[code("recovery.not_announced")]
    #[error("no recovery of seat {seat} is announced")]
    NotAnnounced { seat: SeatId },
    #[code("recovery.not_new_wallet")]
    #[error("{key} is not the new wallet of seat {seat}")]
    NotNewWallet { key: String, seat: SeatId },
    #[code("recovery.too_early")]
    #[error("the notice of the recovery ends at {from} (unix seconds), it is {now}")]
    TooEarly { from: u64, now: u64 },
    #[code("recovery.contested")]
    #[error("the recovery of seat {seat} is contested: a decision must settle it")]
    Contested { seat: SeatId },
    #[code("recovery.already_upheld")]
    #[error("a decision has upheld the recovery of seat {seat}")]
    Upheld { seat: SeatId },
    #[code("recovery.not_contested")]
    #[error("the recovery of seat {seat} was not contested before this proposal opened")]
    NotContested { seat: SeatId },
    #[code("recovery.not_endorsed")]
    #[error("the guardians or the recovery code of seat {seat} must name {wallet} first")]
    NotEndorsed { seat: SeatId, wallet: String },
    #[code("recovery.holder_changed")]
    #[error("seat {seat} got another holder after this proposal opened")]
    OtherHolder { seat: SeatId },
    #[code("recovery.seat_frozen")]
    #[error("seat {seat} is being recovered: its money and wallets are frozen")]
    Frozen { seat: SeatId },
    #[code("recovery.wallet_being_removed")]
    #[error("{key} is being removed from its seat and can't begin a change")]
    Dropping { key: String },
    #[code("recovery.stake_will_be_paid_out")]
    #[error(
        "seat {seat} owns {coins}, which will be paid to {address}: if the member has only lost a key, recover the seat instead"
    )]
    StakeLeaves {
        seat: SeatId,
        coins: String,
        address: String,
    },
    #[code("recovery.stake_will_be_locked")]
    #[error(
        "seat {seat} owns {coins} and has no pay-out address, so that money will be locked: if the member has only lost a key, recover the seat instead"
    )]
    StakeLocked { seat: SeatId, coins: String },
    #[code("recovery.code_suspended")]
    #[error("the recovery code of seat {seat} is suspended and can't start a recovery")]
    Suspended { seat: SeatId },
    #[code("recovery.already_only_wallet")]
    #[error("that wallet is already the only wallet of seat {seat}")]
    OnlyWallet { seat: SeatId },
    #[code("recovery.newer_than_proposal")]
    #[error("a recovery of seat {seat} is newer than this proposal")]
    Newer { seat: SeatId },
    #[code("recovery.not_delegate")]
    #[error("seat {seat} is not the seat of a voting delegate in a federation")]
    NotDelegate { seat: SeatId },
    #[code("recovery.may_not_hand_over")]
    #[error(
        "only its delegate or two elected officers can hand over seat {seat}, with wallets that aren't being removed"
    )]
    MayNotHandOver { seat: SeatId },
    #[code("recovery.handover_must_wait")]
    #[error("a handover has to wait until the recovery or handover of seat {seat} has ended")]
    HandoverMustWait { seat: SeatId },
}

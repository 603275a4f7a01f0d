//! Events about recovering a seat.

use folkmoot_wire::Event;

use crate::msg::{Initiator, SeatId};

/// A step in the recovery of a seat. The fields are the event's attributes.
#[expect(missing_docs, reason = "the fields have the names of the messages")]
#[derive(Event, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum RecoveryEvent<'a> {
    /// A seat announced new guardians or a new recovery code.
    RecoveryPlanAnnounced { seat: SeatId, from: u64 },
    /// The announced change of a recovery plan was cancelled.
    RecoveryPlanKept { seat: SeatId },
    /// A member approved a new wallet for another member's seat.
    RecoveryApproved {
        seat: SeatId,
        by: SeatId,
        wallet: &'a str,
    },
    /// A recovery's notice period began.
    RecoveryAnnounced {
        seat: SeatId,
        wallet: &'a str,
        initiator: Initiator,
        from: u64,
    },
    /// A wallet of the seat contested the recovery, or another initiator named a different wallet.
    RecoveryContested { seat: SeatId },
    /// A decision settled a contested recovery in favour of this wallet.
    RecoveryUpheld { seat: SeatId, wallet: &'a str },
    /// A recovery ended, and the seat keeps its wallets.
    RecoveryEnded { seat: SeatId },
    /// This wallet replaced all wallets of the seat.
    SeatRecovered { seat: SeatId, wallet: &'a str },
    /// A party named a wallet in a recovery that goes on.
    RecoveryWalletNamed {
        seat: SeatId,
        wallet: &'a str,
        initiator: Initiator,
    },
    /// An officer approved a successor's wallet for a delegate's seat.
    HandoverApproved {
        seat: SeatId,
        by: SeatId,
        wallet: &'a str,
    },
    /// A delegate's successor took over the seat with this wallet. The seat's offices and delegations ended.
    SeatHandedOver { seat: SeatId, wallet: &'a str },
}

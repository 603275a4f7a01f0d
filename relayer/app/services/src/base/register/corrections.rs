//! The names that members have given themselves, in place of their names on the chain.
//!
//! A correction is stored as a name of its member's seat, so it is exported, archived and erased like any other. The chain
//! never refers to it, so its salt needn't be secret, and says which name it corrects. A decision that gives the seat
//! another name therefore overrides it.
//!
//! The names of a federation's delegates aren't on the chain either, and are stored in the same way under [`DELEGATES`].

use folkmoot_protocol::reference::Reference;
use folkmoot_rules::SeatId;

use super::private_text::{PrivateText, TextKind};
use crate::base::secret::id_of;

/// Starts the salt. A random salt has only hex digits.
pub(super) const MARK: &str = "own-";
/// No seat has this number. Each of its corrections is for a delegate's tenure, instead of a name on the chain.
pub(super) const DELEGATES: SeatId = SeatId(u32::MAX);
const TARGET_DIGITS: usize = 16;
const NUMBER_DIGITS: usize = 6;

#[derive(Clone)]
pub struct Correction {
    pub(super) seat: SeatId,
    /// Orders a seat's corrections.
    pub(super) number: u32,
    pub(super) text: Reference,
    /// The start of the hash of the name on the chain.
    target: String,
}

impl Correction {
    /// Returns `None` for any other name. Texts from other sites have no seat.
    pub(super) fn parse(seat: u32, salt: &str, text: Reference) -> Option<Self> {
        let (target, rest) = salt.strip_prefix(MARK)?.split_at_checked(TARGET_DIGITS)?;
        let number = rest.get(..NUMBER_DIGITS)?.parse().ok()?;
        (seat > 0).then(|| Self {
            seat: SeatId(seat),
            number,
            text,
            target: target.to_owned(),
        })
    }

    pub(super) fn corrects(&self, on_chain: &str) -> bool {
        id_of(on_chain).starts_with(&self.target)
    }
}

pub(super) fn text(seat: SeatId, on_chain: &str, number: u32, name: &str) -> PrivateText {
    let target = id_of(on_chain);
    let mark = format!("{MARK}{target:.TARGET_DIGITS$}{number:0NUMBER_DIGITS$}");
    let text = PrivateText::new(TextKind::Name, name.to_owned());
    text.of_seat(seat.0).marked(&mark)
}

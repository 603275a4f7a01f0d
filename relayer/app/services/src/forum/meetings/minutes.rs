//! A meeting's stored minutes, and their signatures.

use folkmoot_api::msg::WalletSignature;
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use super::room::types::RoomMinutes;
use crate::base::posts::post::Author;

#[derive(Serialize, Deserialize)]
pub struct Signature {
    pub seat: SeatId,
    /// The exact text that was signed.
    pub message: String,
    pub signatures: Vec<WalletSignature>,
    /// Whether it came from an archive, so that this site never verified it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub imported: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Office {
    Chair,
    Secretary,
}

impl Office {
    /// Returns the name of the group's matching role. It is part of the signed text, so it can never change.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Chair => "chair",
            Self::Secretary => "secretary",
        }
    }
}

pub struct Minutes {
    /// Stored as it was written, and never generated again, because signatures cover its hash.
    pub text: String,
    /// The part of the text that a member wrote.
    pub notes: String,
    /// Each office, with the member who held it at the meeting.
    pub signers: [(Office, Author); 2],
    /// Unix seconds.
    pub written_at: u64,
    /// The number of motions and run-offs whose result is in the text. Earlier releases didn't store it.
    pub(super) decided_motions: Option<usize>,
    pub(super) room: Option<RoomMinutes>,
    /// Where the check codes begin in the text, in bytes. Up to release 0.1.3, each code is under its item.
    pub codes_start: Option<usize>,
}

impl Minutes {
    /// Returns where the closing notes begin in the text, with their heading, whatever that heading says.
    pub fn notes_start(&self) -> Option<usize> {
        let end = self.codes_start.unwrap_or(self.text.len());
        let without_codes = self.text.get(..end)?.trim_end();
        let before = without_codes.strip_suffix(self.notes.trim_end())?;
        before
            .trim_end()
            .rfind("\n\n")
            .filter(|_| !self.notes.is_empty())
    }
}

//! The reasons for which an oversight group can veto.

use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The reason for a veto. Only these three are allowed.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Ground {
    /// The decision conflicts with the reviewed group's purpose.
    MisalignedWithPurpose,
    /// The decision breaks an agreement.
    BreachOfAgreement,
    /// The reviewed group has been taken over, or intends harm.
    CaptureOrMalice,
}

impl Ground {
    /// Returns the name used in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::MisalignedWithPurpose => "misaligned_with_purpose",
            Self::BreachOfAgreement => "breach_of_agreement",
            Self::CaptureOrMalice => "capture_or_malice",
        }
    }
}

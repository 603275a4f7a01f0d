//! A member's standing.

use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A member's level of participation. Only core seats vote, except in decisions reserved for a role or the representatives.
#[derive(
    Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, Default, PartialEq, Eq,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Standing {
    /// A full member, who votes and proposes. This is the default.
    #[default]
    Core,
    /// Works with the group, but has no vote.
    Contributor,
    /// Follows the group's work, but has no vote.
    Observer,
}

impl Standing {
    /// Returns true for the standing that votes, which is the default.
    #[must_use]
    pub const fn is_core(&self) -> bool {
        matches!(self, Self::Core)
    }

    /// Returns the name used in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Core => "core",
            Self::Contributor => "contributor",
            Self::Observer => "observer",
        }
    }
}

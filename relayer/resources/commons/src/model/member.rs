//! Members: the holders of a cooperative's seats. Other cooperatives can't read them.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::Role;

/// Identifies the seat that registers as a member.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Enrolment {
    /// The seat's number in the cooperative's group.
    pub seat: u32,
}

/// Personal data, encrypted with a key for this member only. Destroying the key erases the data and keeps every hash
/// valid.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Profile {
    /// Nonce and ciphertext, in base64.
    pub ciphertext: String,
}

/// The roles that a steward assigns to a member.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Roles {
    /// `member`, `coordinator`, both or none.
    pub roles: BTreeSet<Role>,
}

/// The registered holder of a seat.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Member {
    /// The seat's number in the cooperative's group.
    pub seat: u32,
    /// The roles assigned to the member.
    pub roles: BTreeSet<Role>,
    /// Absent if it was never set or has been erased.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub profile: Option<Profile>,
}

impl Member {
    /// Derives the id of a seat's member. It stays the same when the seat's wallets change.
    pub fn id(cooperative: Uuid, seat: u32) -> Uuid {
        Uuid::new_v5(&cooperative, format!("seat {seat}").as_bytes())
    }
}

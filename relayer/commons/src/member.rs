//! The holder of a seat. Only their own cooperative reads of them.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::step::Step;
use crate::{Fact, Refusal, Role, ensure};

/// Which seat takes part.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Enrolment {
    /// Its number in the cooperative's group.
    pub seat: u32,
}

/// Personal data, under a key of that member alone. Once the key is destroyed nobody reads it, and every hash still holds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Profile {
    /// Nonce and ciphertext, in base64.
    pub ciphertext: String,
}

/// The roles that a steward gives.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Roles {
    /// `member`, `coordinator`, both or none.
    pub roles: BTreeSet<Role>,
}

/// The holder of a seat.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Member {
    /// The seat.
    pub seat: u32,
    /// What they were given.
    pub roles: BTreeSet<Role>,
    /// What they tell of themselves.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub profile: Option<Profile>,
}

impl Member {
    /// The id of a seat's member, which outlasts a change of wallets.
    pub fn id(cooperative: Uuid, seat: u32) -> Uuid {
        Uuid::new_v5(&cooperative, format!("seat {seat}").as_bytes())
    }

    pub(crate) fn open(
        step: &mut Step<'_>,
        Enrolment { seat }: &Enrolment,
    ) -> Result<Self, Refusal> {
        step.head.title = format!(
            "{seat}@{}",
            step.state.cooperative(step.side())?.registration.domain
        );
        Ok(Self {
            seat: *seat,
            roles: [Role::Member].into(),
            profile: None,
        })
    }

    pub(crate) fn advance(&mut self, step: &Step<'_>) -> Result<(), Refusal> {
        match &step.command.fact {
            Fact::ProfileChanged(profile) => self.profile = Some(profile.clone()),
            Fact::MemberErased(_) => self.profile = None,
            Fact::RolesAssigned(Roles { roles }) => {
                for role in roles {
                    ensure!(
                        matches!(role, Role::Member | Role::Coordinator),
                        Invalid,
                        "the role {role} can't be given, only member and coordinator"
                    );
                }
                self.roles.clone_from(roles);
            }
            _ => return Err(step.out_of_turn()),
        }
        Ok(())
    }
}

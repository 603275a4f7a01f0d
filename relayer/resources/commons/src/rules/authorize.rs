//! Checks a caller's roles before a command or a read.

use std::collections::BTreeSet;

use folkmoot_detail::detail;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::{
    Actor, Aggregate, Command, Fact, Kind, Permission, Refusal, Role, Rule, State, ensure,
};

/// A signed-in user.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Caller {
    /// The wallet that the user signed in with.
    pub wallet: String,
    /// The identity for the user's commands. Absent if the wallet has no seat in a registered cooperative.
    pub actor: Option<Actor>,
    /// The roles that determine the user's permissions.
    pub roles: BTreeSet<Role>,
}

impl Caller {
    /// Returns the cooperative that the caller acts for, if any.
    pub fn cooperative(&self) -> Option<Uuid> {
        self.actor.map(|actor| actor.cooperative)
    }

    /// Whether any of the caller's roles grants the permission.
    pub fn may(&self, permission: Permission) -> bool {
        permission
            .roles()
            .iter()
            .any(|role| self.roles.contains(role))
    }

    /// Whether a network-wide role grants the caller the permission in every cooperative.
    pub fn may_everywhere(&self, permission: Permission) -> bool {
        permission
            .roles()
            .iter()
            .any(|role| role.is_network_wide() && self.roles.contains(role))
    }

    /// Like [`Caller::may`], but explains a missing permission.
    ///
    /// # Errors
    /// None of the caller's roles grants the permission.
    pub fn needs(&self, permission: Permission) -> Result<(), Refusal> {
        let roles = || {
            permission
                .roles()
                .iter()
                .map(|role| role.as_str())
                .collect::<Vec<_>>()
                .join(", ")
        };
        ensure!(
            permission != Permission::Conclude,
            Forbidden,
            "server-event-only"
        );
        ensure!(
            permission != Permission::TakePart || self.roles != [Role::Guest].into(),
            Forbidden,
            "guest-must-enrol",
            wallet = self.wallet
        );
        ensure!(
            self.may(permission),
            Forbidden,
            "permission-missing",
            permission,
            roles = roles(),
            wallet = self.wallet
        );
        Ok(())
    }

    /// Returns the identity for the caller's commands.
    ///
    /// # Errors
    /// The caller has no seat in a registered cooperative.
    pub fn acting(&self) -> Result<Actor, Refusal> {
        self.actor.ok_or_else(|| {
            Rule::Forbidden.because(detail!("no-registered-seat", wallet = self.wallet))
        })
    }

    /// Whether the caller may read an aggregate or event with this visibility and these participants.
    pub fn is_among(&self, is_public: bool, participants: &[Uuid]) -> bool {
        self.cooperative()
            .is_some_and(|own| is_public || participants.contains(&own))
            || self.may_everywhere(Permission::Read)
    }

    /// Whether the caller may read an aggregate. Anyone with a seat may read cooperatives, because they may have to
    /// vote on one.
    pub fn sees(&self, aggregate: &Aggregate) -> bool {
        self.is_among(aggregate.head.public, &aggregate.head.participants)
            || aggregate.kind() == Kind::Cooperative && self.may(Permission::Read)
    }

    /// Looks up an aggregate that the caller may read.
    ///
    /// # Errors
    /// The aggregate doesn't exist or is hidden from the caller. Both cases give the same error.
    pub fn find<'s>(&self, state: &'s State, id: Uuid) -> Result<&'s Aggregate, Refusal> {
        self.needs(Permission::Read)?;
        state
            .get(id)
            .filter(|aggregate| self.sees(aggregate))
            .ok_or_else(|| Rule::Unknown.because(detail!("no-aggregate", id)))
    }
}

/// Checks that a caller's roles allow a command. The caller's own server does this before it executes or forwards the
/// command.
///
/// # Errors
/// The caller lacks the permission, or may not read the aggregate.
pub fn authorize(state: &State, caller: &Caller, command: &Command) -> Result<(), Refusal> {
    let permission = command.fact.permission();
    if let Fact::DisputeRaised(complaint) = &command.fact {
        caller.find(state, complaint.about)?;
    }
    if command.aggregate_id == command.event_id {
        return caller.needs(permission);
    }
    let about = caller.find(state, command.aggregate_id)?;
    let is_theirs = about.head.initiator == command.actor
        && (about.kind().is_dealing() || about.kind() == Kind::Dispute);
    caller.needs(match permission {
        Permission::Represent if is_theirs => Permission::TakePart,
        other => other,
    })
}

//! Who may do what: one table.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::state::unknown;
use crate::{Actor, Aggregate, Command, Fact, Kind, Refusal, Rule, State, ensure};

crate::words! {
    /// What somebody is. The first four hold in one cooperative, the last two in all that a server has.
    Role {
        /// Has a seat in a group.
        Guest = "guest",
        /// Has registered as a member.
        Member = "member",
        /// Looks after the cooperative's resources and dealings.
        Coordinator = "coordinator",
        /// Was named by the group's decision.
        Steward = "steward",
        /// Was named by the server's operator, to read.
        Auditor = "auditor",
        /// Was named by the server's operator, to help out.
        NetworkAdmin = "network_admin",
    }
}

crate::words! {
    /// What somebody may do.
    Permission {
        /// Read what is public and what affects their cooperative.
        Read = "read",
        /// Propose that their group takes part, and register as its member.
        Apply = "apply",
        /// Book, propose, ask, offer help, record labour, dispute; and see through what they began.
        TakePart = "take_part",
        /// Register and revise resources.
        Offer = "offer",
        /// Confirm, cancel, correct and withdraw for their cooperative.
        Represent = "represent",
        /// Give roles, and read and erase members' profiles.
        AssignRoles = "assign_roles",
        /// Read what was refused.
        Audit = "audit",
        /// Record what follows from decisions and time. Only a server does.
        Conclude = "conclude",
    }
}

impl Permission {
    /// The roles that have it.
    pub const fn roles(self) -> &'static [Role] {
        use Role::{Auditor, Coordinator, Guest, Member, NetworkAdmin, Steward};
        match self {
            Self::Read => &[Guest, Member, Coordinator, Steward, Auditor, NetworkAdmin],
            Self::Apply => &[Guest, Member, Coordinator, Steward],
            Self::TakePart => &[Member, Coordinator, Steward],
            Self::Offer | Self::Represent => &[Coordinator, Steward],
            Self::AssignRoles => &[Steward, NetworkAdmin],
            Self::Audit => &[Steward, Auditor, NetworkAdmin],
            Self::Conclude => &[],
        }
    }
}

impl Role {
    /// Whether it holds beyond one cooperative.
    pub const fn is_network_wide(self) -> bool {
        matches!(self, Self::Auditor | Self::NetworkAdmin)
    }
}

/// Somebody who has signed in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Caller {
    /// The wallet that proved it.
    pub wallet: String,
    /// As whom they act; none without a seat in a registered cooperative.
    pub actor: Option<Actor>,
    /// What they are.
    pub roles: BTreeSet<Role>,
}

impl Caller {
    /// Their cooperative.
    pub fn cooperative(&self) -> Option<Uuid> {
        self.actor.map(|actor| actor.cooperative)
    }

    /// Whether one of their roles has a permission.
    pub fn may(&self, permission: Permission) -> bool {
        permission
            .roles()
            .iter()
            .any(|role| self.roles.contains(role))
    }

    /// Whether they have it in every cooperative.
    pub fn may_everywhere(&self, permission: Permission) -> bool {
        permission
            .roles()
            .iter()
            .any(|role| role.is_network_wide() && self.roles.contains(role))
    }

    /// The same as [`Caller::may`].
    ///
    /// # Errors
    /// They may not.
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
            "only a server records this, once the decisions or confirmations are there"
        );
        ensure!(
            permission != Permission::TakePart || self.roles != [Role::Guest].into(),
            Forbidden,
            "{} is a guest; become a member on the page Profile, or by `folkmoot coop enrol`",
            self.wallet
        );
        ensure!(
            self.may(permission),
            Forbidden,
            "the permission {permission} needs one of the roles {}, and {} has none of them",
            roles(),
            self.wallet
        );
        Ok(())
    }

    /// As whom they act.
    ///
    /// # Errors
    /// They belong to no cooperative.
    pub fn acting(&self) -> Result<Actor, Refusal> {
        self.actor.ok_or_else(|| {
            Rule::Forbidden.because(format!(
                "{} has no seat in a registered cooperative of this server",
                self.wallet
            ))
        })
    }

    /// Whether they may read what has these readers.
    pub fn is_among(&self, is_public: bool, participants: &[Uuid]) -> bool {
        self.cooperative()
            .is_some_and(|own| is_public || participants.contains(&own))
            || self.may_everywhere(Permission::Read)
    }

    /// Whether they may read an aggregate. Whoever has a seat reads cooperatives: they may have to vote on one.
    pub fn sees(&self, one: &Aggregate) -> bool {
        self.is_among(one.head.public, &one.head.participants)
            || one.kind() == Kind::Cooperative && self.may(Permission::Read)
    }

    /// An aggregate that they may read.
    ///
    /// # Errors
    /// There is none; or not for them, which sounds the same.
    pub fn find<'s>(&self, state: &'s State, id: Uuid) -> Result<&'s Aggregate, Refusal> {
        self.needs(Permission::Read)?;
        state
            .get(id)
            .filter(|one| self.sees(one))
            .ok_or_else(|| unknown("aggregate", id))
    }
}

/// Whether a caller's roles allow a command. Their own server says so, before it writes the command or sends it on.
///
/// # Errors
/// They lack the permission, or may not know of the aggregate.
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

//! Roles, permissions, and the table that connects them.

use crate::error::string_enum;

string_enum! {
    /// A caller's role. The first four apply within one cooperative, and the last two to every cooperative on a server.
    Role {
        /// Has a seat in a group.
        Guest = "guest",
        /// Has registered as a member.
        Member = "member",
        /// Manages the cooperative's resources and agreements.
        Coordinator = "coordinator",
        /// Appointed by a decision of the group.
        Steward = "steward",
        /// Appointed by the server's operator, with read-only access.
        Auditor = "auditor",
        /// Appointed by the server's operator to support all cooperatives.
        NetworkAdmin = "network_admin",
    }
}

string_enum! {
    /// A class of actions that a role can allow.
    Permission {
        /// Read public aggregates, and those that affect the caller's cooperative.
        Read = "read",
        /// Propose that the caller's group joins the commons, and register as its member.
        Apply = "apply",
        /// Book, propose, ask for or offer help, record labour, raise disputes, and complete what the caller started.
        TakePart = "take_part",
        /// Register and revise resources.
        Offer = "offer",
        /// Confirm, cancel, correct and withdraw on behalf of the caller's cooperative.
        Represent = "represent",
        /// Assign roles, and read and erase members' profiles.
        AssignRoles = "assign_roles",
        /// Read the log of refused requests.
        Audit = "audit",
        /// Record the consequences of decisions and deadlines. Only a server can do this.
        Conclude = "conclude",
    }
}

impl Permission {
    /// Returns the roles that grant this permission.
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
    /// Whether the role applies to every cooperative on the server.
    pub const fn is_network_wide(self) -> bool {
        matches!(self, Self::Auditor | Self::NetworkAdmin)
    }
}

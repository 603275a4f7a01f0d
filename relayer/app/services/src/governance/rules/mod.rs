//! A group's rules as one table of who decides what, and the edits that change it.
//!
//! The same [`Edit`]s prepare the rules of a new group, or become one proposal in an existing group.

mod advice;
mod edit;
mod joint_rule;
mod low_shares;
mod matter;
mod proposal;
mod room_elections;
pub mod routes;
mod rulebook;
mod table;
mod typed_shares;

pub use advice::{VoterCount, suggested_people_per_year, warnings};
pub use edit::{AnyTwo, Edit, ProcedureEdit};
pub use joint_rule::{JointRule, ordinary_rule};
pub use low_shares::{LowShare, is_below_half, is_below_one_percent, low_share_warnings};
pub use matter::Matter;
pub use proposal::{actions, has_earlier_contract, propose, show};
pub use rulebook::Rulebook;
pub use table::{RuleId, RuleRow, rows};
pub use typed_shares::parse_share;

//! Special rules: different votes for particular matters, and the decisions that a board or an officer makes.
//!
//! They are stored beside the charter, and changed by [`RuleChange::SpecialRules`](crate::changes::RuleChange). A role
//! that a special rule names as its voters is called an *office*. All of this needs contract 0.4.2 or later.

mod check;
mod members;
mod offices;
mod record;
#[doc(hidden)]
pub mod rounds;

use folkmoot_rules::Seconds;

pub use check::is_unlimited_role;
pub use members::{AppliedRule, can_choose_rule, simple_majority};
pub use offices::{OfficeView, Usage};
pub use record::{Calling, SpecialRule, SpecialRules, Topic};

/// The most special rules of a group, and the most entries in each of their lists.
pub const MAX_RULES: usize = 20;
/// The lowest number of members that can replace a quorum.
pub const MIN_QUORUM_CAP: u32 = 10;
/// How long an office's decision about membership waits for an appeal.
pub const APPEAL_WAIT: Seconds = Seconds::days(7);
/// The longest vote on a recall, in a group that has an office.
pub const MAX_RECALL_PERIOD: Seconds = Seconds::days(60);
/// The period of `people_per_year`, and the longest term for which an office fills its own vacancy.
pub const YEAR: Seconds = Seconds::days(365);

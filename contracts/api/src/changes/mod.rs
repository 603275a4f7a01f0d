//! Changes to named rules and bylaws. Unlike whole replacements, two such changes both apply unless they disagree about
//! the same rule.

mod bylaws;
mod error;
mod rules;
mod special_rules;
mod value;

pub use bylaws::{Bylaw, BylawChange, merge_bylaws};
pub use error::ChangeError;
pub use rules::{ProcedureSetting, RuleChange, apply_rules, merge_rules, quorum_of, with_quorum};
pub use special_rules::merge_special_rules;

//! Applies the [special rules](crate::special_rules) to proposals. [`selection`] finds a proposal's voters and vote,
//! [`applied`] reads and records the result, and [`appeals`] lets the members overturn an office's decision.

pub(crate) mod appeals;
pub(crate) mod applied;
pub(crate) mod selection;

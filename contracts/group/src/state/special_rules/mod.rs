//! Special rules, and the limits on boards and officers. [`crate::proposals::special_rule`] applies them to proposals.
//!
//! - [`rules_store`] stores and changes the rules.
//! - [`limits`] counts what each office has used, and [`powers`] checks whom its decisions affect.
//! - [`history`] remembers the members' recalls and elections.

pub(crate) mod history;
pub(crate) mod limits;
pub(crate) mod powers;
pub(crate) mod rules_store;

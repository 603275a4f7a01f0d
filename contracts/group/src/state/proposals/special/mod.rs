//! [`applied`] records which special rule decides a proposal, and [`appeals`] lets the members overturn an office's decision.

pub(crate) mod appeals;
pub(crate) mod applied;

//! Proposals and their ballots. [`proposal_store`] stores a [`proposal`], and [`status`] computes its outcome from the
//! ballots and the block time. Only this folder and the handlers of proposals write a proposal's fields. Others use its
//! [`accessors`].

pub(crate) mod accessors;
pub(crate) mod content;
pub(crate) mod content_hash;
pub(crate) mod cutoff;
pub(crate) mod equal_votes;
pub(crate) mod motions;
pub(crate) mod proposal;
pub(crate) mod proposal_store;
pub(crate) mod recusal;
pub(crate) mod special;
pub(crate) mod state;
pub(crate) mod status;
pub(crate) mod unfinished;
pub(crate) mod versions;
pub(crate) mod voting_start;

//! Exchanges groups, posts and books with partners' sites, and checks their votes.

pub mod link_vectors;
pub mod remote;
pub mod trust;

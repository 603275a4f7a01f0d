//! The page on which a member signs what any feature has prepared, and the receipt that follows.

pub(crate) mod receipt;
pub(crate) mod sign;
mod summary;

//! The records of both sides of a review.

pub(crate) mod review_store;
pub(crate) mod watched;

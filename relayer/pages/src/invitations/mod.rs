//! The pages for inviting people and for joining. [`folkmoot_services::invitations`] does the work.

mod amounts;
pub(crate) mod batch;
pub(crate) mod founded;
pub(crate) mod issue;
pub(crate) mod join;
pub(crate) mod order;
pub(crate) mod overview;
pub(crate) mod print;
pub(crate) mod propose;
pub(crate) mod requests;
mod review;

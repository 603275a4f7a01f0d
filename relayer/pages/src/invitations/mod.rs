//! Invitations, from a pasted list to a member with a passkey. `docs/concepts/invitations.md` says whom they trust.
//!
//! A [`list`] of people is stored, and the group approves a batch that names its hash. The inviter then signs the root of
//! some new [`keys`]. Once the chain has that root, the secrets are mailed or printed, and forgotten.

pub(crate) mod batch;
pub(crate) mod founded;
pub(crate) mod join;
mod keys;
mod list;
mod mail;
pub(crate) mod overview;
pub(crate) mod print;
mod propose;
pub(crate) mod requests;

use folkmoot_journal::Group;
use folkmoot_words::say;

pub(crate) use batch::SEED_COOKIE;
pub(crate) use list::{Invitee, NewList, Person, forget_unclaimed};

use crate::request::RequestContext;

/// Explains why a new group can't make proposals yet, while that is so.
pub(crate) fn waiting_notice(req: &RequestContext, group: &Group) -> Option<String> {
    let batch = group.batches().first()?;
    let day = req.words.day(batch.waits_until(req.now())?, req.now());
    let (joined, count) = (batch.claimed, batch.spec.count);
    Some(say!(
        req.words,
        "waiting-for-founders",
        joined = joined,
        count = count,
        day = day
    ))
}

//! The pages for inviting people and for joining. [`folkmoot_services::invitations`] does the work.

pub(crate) mod batch;
mod former_json;
pub(crate) mod founded;
pub(crate) mod issue;
pub(crate) mod join;
pub(crate) mod joined;
mod mail;
pub(crate) mod order;
pub(crate) mod overview;
pub(crate) mod print;
mod propose;
pub(crate) mod requests;
mod review;

use folkmoot_journal::Group;
use folkmoot_words::say;

pub(crate) use folkmoot_services::founding::Person;
pub(crate) use folkmoot_services::invitations::Invitee;
pub(crate) use issue::SEED_COOKIE;

use crate::request::RequestContext;

/// Explains why a new group can't make proposals yet, while that is so.
pub(crate) fn waiting_notice(req: &RequestContext, group: &Group) -> Option<String> {
    let batch = group.batches().first()?;
    let day = req.words.day(batch.waits_until(req.now())?, req.now());
    Some(say!(
        req.words,
        "waiting-for-founders",
        joined = batch.claimed,
        count = batch.spec.count,
        day = day
    ))
}

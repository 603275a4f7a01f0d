//! The notice of a group that is waiting for its founding members.

use folkmoot_journal::Group;
use folkmoot_words::say;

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

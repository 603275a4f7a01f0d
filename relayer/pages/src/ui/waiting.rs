//! The notice of a group that is waiting for its founding members.

use folkmoot_api::books::is_booked;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::request::RequestContext;

/// Explains why a new group can't make proposals yet, or never will.
pub(crate) fn waiting_notice(req: &RequestContext, group: &Group) -> Option<String> {
    if let Some(at) = group.founding().abandoned_at {
        return Some(req.words.abandoned(at));
    }
    if let Some(absent) = &group.founding().absent {
        let names = absent
            .groups
            .iter()
            .map(|seat| req.member_name(group, *seat));
        let awaited = req.words.absent_voters(absent, names.collect());
        // Only coins can be contributed, and most groups on a site have none.
        let mut sums = group.state.treasury.sums.iter();
        return Some(
            if sums.any(|sum| !is_booked(&sum.balance) && !sum.balance.amount.is_zero()) {
                format!("{awaited} {}", req.words.waiting_contributions(absent))
            } else {
                awaited
            },
        );
    }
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

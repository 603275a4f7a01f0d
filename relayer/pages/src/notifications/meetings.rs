//! Mails each meeting's notice by itself, with its place and agenda.

use folkmoot_journal::Group;
use folkmoot_services::discussion::attendee;
use folkmoot_services::meetings::{self, Meeting};
use folkmoot_services::oversight::overseen_by;
use folkmoot_services::permissions::Operation;
use folkmoot_services::subscriptions::mail::Subscription;
use folkmoot_services::subscriptions::mailed::{self, Mailed};

use crate::discussion::meeting::notice;
use crate::error::Refusal;
use crate::mail::{Failure, Round};
use crate::paths;
use crate::request::RequestContext;
use crate::token::random_token;

/// Sends the notices that a subscriber hasn't had. Returns false if one must be retried.
///
/// A notice can be a legal requirement, so a subscriber who chose the daily summary gets it too.
pub(super) async fn send_notices(
    reader: &RequestContext,
    to: &Subscription,
    round: &mut Round<'_>,
) -> Result<bool, Refusal> {
    let db = &reader.site.db;
    for (group, meeting) in coming(reader, to).await? {
        // The inbox's item has this key, so the next mail of news leaves it out.
        let key = meeting.notice_key();
        let earlier = Mailed::load(db, &to.wallet).await?;
        let is_news = !meeting.is_cancelled || earlier.has_any(&meeting.notice_prefix());
        let id = match earlier.pending_id_of(&key) {
            Some(id) => id.to_owned(),
            None if is_news && earlier.is_new(&key, 0) => random_token(),
            None => continue,
        };
        if !round.admits(&to.address) {
            return Ok(false);
        }
        let heading = notice::heading(reader, &meeting);
        let subject = format!("{}: {heading}", reader.words.foreign(group.name()));
        let body = format!(
            "{heading}\n\n{}\n",
            notice::text(reader, group, meeting.id).await?
        );
        let lines = [(body, paths::meeting(group.address(), meeting.id))];
        let letter = reader
            .site
            .letter_to(to, &reader.words, subject, &lines)
            .with_id(&id);
        mailed::mark_pending(
            db,
            &to.wallet,
            &id,
            std::slice::from_ref(&key),
            reader.now(),
        )
        .await?;
        match round.attempt(&letter).await {
            Ok(()) => {}
            Err(Failure::Rejected) => {
                mailed::mark_rejected(db, &to.wallet, &key, reader.now()).await?
            }
            Err(_) => return Ok(false),
        }
        mailed::mark_sent(db, &to.wallet, &id).await?;
    }
    Ok(true)
}

/// Returns the meetings that haven't begun, in the groups that a subscription covers and in those that they oversee.
async fn coming<'r>(
    reader: &'r RequestContext,
    to: &Subscription,
) -> Result<Vec<(&'r Group, Meeting)>, Refusal> {
    let mut groups = Vec::new();
    for membership in reader.memberships() {
        if to.groups.covers(&reader.model, membership.home.address()) {
            groups.push(membership.group());
            if membership.is_direct() {
                groups.extend(overseen_by(&reader.model, membership.group()));
            }
        }
    }
    groups.retain(|group| attendee(reader.services(), group, Operation::ReadDiscussion).is_ok());
    let mut found = Vec::new();
    for group in groups {
        for meeting in meetings::list(reader.services(), group).await? {
            if !meeting.has_begun(reader.services()) {
                found.push((group, meeting));
            }
        }
    }
    Ok(found)
}

//! Keeps a member from seeing an earlier state on one process than she has just seen on another.
//!
//! A short-lived cookie has the height of the last page, and the address of any group that was created for it.

use std::time::Duration;

use folkmoot_database::Dialect;
use folkmoot_runtime::Site;

use super::context::RequestContext;
use super::cookies::SEEN_COOKIE;
use super::sent_to::SentTo;
use super::values::value;

/// Another process looks for new groups every two seconds, and then has to read them.
const TIMEOUT: Duration = Duration::from_secs(6);

/// Returns the height and the new group's address, which may be empty.
fn parse(cookie: &str) -> Option<(u64, &str)> {
    let (height, group) = cookie.split_once('-')?;
    Some((height.parse().ok()?, group))
}

fn may_have_other_processes(site: &Site) -> bool {
    site.db.dialect() == Dialect::Postgres
}

impl SentTo<'_> {
    /// Waits briefly until this process has read what the browser has seen.
    pub(crate) async fn wait_for_seen(self) {
        if !may_have_other_processes(self.site) {
            return;
        }
        let cookies = self.cookies();
        if let Some((height, group)) = parse(value(&cookies, SEEN_COOKIE)) {
            self.site
                .model_once(TIMEOUT, |model| {
                    model.now.height.0 >= height
                        && (group.is_empty() || model.group(group).is_some())
                })
                .await;
        }
    }
}

impl RequestContext {
    /// Returns the cookie for this response, if it has changed. It names only what this process has, so a wait that
    /// timed out isn't repeated.
    pub(crate) fn seen_cookie(&self) -> Option<(&'static str, String)> {
        let is_anonymous = self.wallet.is_none() && self.posted.is_empty();
        if is_anonymous || !may_have_other_processes(&self.site) {
            return None;
        }
        let model = self.site.model.borrow().clone();
        let mut addresses = model.groups.keys().map(String::as_str);
        let created = addresses.find(|address| self.chain.group(address).is_none());
        let earlier = parse(self.cookie(SEEN_COOKIE)).map(|(_, group)| group);
        let earlier = earlier.filter(|group| model.group(group).is_some());
        // Only the visitor's own form can have created a group for her.
        let group = created.filter(|_| !self.posted.is_empty()).or(earlier);
        let seen = format!("{}-{}", model.now.height.0, group.unwrap_or_default());
        (seen != self.cookie(SEEN_COOKIE)).then_some((SEEN_COOKIE, seen))
    }
}

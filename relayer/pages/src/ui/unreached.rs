//! Names the members whom a meeting's notice or an announcement hasn't reached.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::subscriptions::reach::Unreached;
use folkmoot_words::say;

use super::page::Page;

/// The most names in each list. The page's export has them all.
const MAX_NAMED: usize = 200;

#[derive(Template)]
#[template(path = "components/unreached.html")]
pub(crate) struct UnreachedMembers {
    /// Each list's heading and names.
    lists: Vec<(String, String)>,
    note: Option<String>,
}

impl askama::filters::HtmlSafe for UnreachedMembers {}

impl UnreachedMembers {
    pub(crate) fn new(page: &mut Page<'_>, group: &Group, found: &Unreached) -> Self {
        let req = page.req;
        let everybody = found.without_mail.iter().chain(&found.waiting);
        page.export("unreached", ["member"], everybody, |seat| {
            [req.seat_link(group, *seat)]
        });
        let list = |heading: &str, seats: &[SeatId]| {
            let named = seats.iter().take(MAX_NAMED);
            let names = req
                .words
                .list(named.map(|seat| req.member_name(group, *seat)));
            (!seats.is_empty()).then(|| (say!(req.words, heading, count = seats.len()), names))
        };
        let mut lists = Vec::from_iter(list("notice-on-paper", &found.without_mail));
        lists.extend(list("notice-waiting", &found.waiting));
        let note = match lists.is_empty() {
            true => Some(req.t("notice-reached-all")),
            false => (!found.waiting.is_empty()).then(|| req.t("notice-waiting-advice")),
        };
        Self { lists, note }
    }
}

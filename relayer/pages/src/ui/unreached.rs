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
    /// Says which partners of a joint group the lists cover.
    scope: Option<String>,
}

impl askama::filters::HtmlSafe for UnreachedMembers {}

impl UnreachedMembers {
    pub(crate) fn new(page: &mut Page<'_>, group: &Group, found: &Unreached) -> Self {
        let req = page.req;
        let partners = found.partners.iter();
        let partners = Vec::from_iter(
            partners.filter_map(|(address, found)| Some((req.model.group(address)?, found))),
        );
        let mut without_mail = Vec::new();
        let mut waiting = Vec::new();
        for &(home, found) in [(group, found)].iter().chain(&partners) {
            without_mail.extend(found.without_mail.iter().map(|seat| (home, *seat)));
            waiting.extend(found.waiting.iter().map(|seat| (home, *seat)));
        }
        let everybody = without_mail.iter().chain(&waiting);
        page.export("unreached", ["member"], everybody, |(home, seat)| {
            [req.seat_link(home, *seat)]
        });
        let list = |heading: &str, seats: &[(&Group, SeatId)]| {
            let named = seats.iter().take(MAX_NAMED);
            let names = req
                .words
                .list(named.map(|(home, seat)| req.member_name(home, *seat)));
            (!seats.is_empty()).then(|| (say!(req.words, heading, count = seats.len()), names))
        };
        let mut lists = Vec::from_iter(list("notice-on-paper", &without_mail));
        lists.extend(list("notice-waiting", &waiting));
        let note = match lists.is_empty() {
            true => Some(req.t("notice-reached-all")),
            false => (!waiting.is_empty()).then(|| req.t("notice-waiting-advice")),
        };
        let names = req.words.list(
            partners
                .iter()
                .map(|(home, _)| req.words.foreign(home.name())),
        );
        let scope =
            (!partners.is_empty()).then(|| say!(req.words, "notice-own-partner", groups = names));
        Self { lists, note, scope }
    }
}

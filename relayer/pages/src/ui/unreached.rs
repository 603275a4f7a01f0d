//! Names the members whom a meeting's notice or an announcement hasn't reached.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::register::members::MemberList;
use folkmoot_services::subscriptions::reach::Unreached;
use folkmoot_words::say;

use super::page::Page;
use super::text::Text;
use crate::paths;

/// The most names in each list. The page's export has them all.
const MAX_NAMED: usize = 200;

#[derive(Template)]
#[template(path = "components/unreached.html")]
pub(crate) struct UnreachedMembers {
    /// Each of the two lists has a heading and names.
    on_paper: Option<(String, String)>,
    waiting: Option<(String, String)>,
    note: Option<String>,
    /// Says which partners of a joint group the lists cover.
    scope: Option<String>,
    unconfirmed: Option<String>,
    letters: Option<Text>,
}

impl askama::filters::HtmlSafe for UnreachedMembers {}

impl UnreachedMembers {
    pub(crate) fn of_meeting(
        page: &mut Page<'_>,
        group: &Group,
        id: i64,
        found: &Unreached,
    ) -> Self {
        Self::new(page, group, &paths::meeting(group.address(), id), found)
    }

    /// `path` is the page of the meeting or the announcement. The letters for these members are below it.
    pub(crate) fn new(page: &mut Page<'_>, group: &Group, path: &str, found: &Unreached) -> Self {
        let req = page.req;
        let groups = found.by_group(&req.model, group);
        let partners = &groups[1..];
        let mut without_mail = Vec::new();
        let mut waiting = Vec::new();
        for &(home, found) in &groups {
            without_mail.extend(found.without_mail.iter().map(|seat| (home, *seat)));
            waiting.extend(found.waiting.iter().map(|seat| (home, *seat)));
        }
        if !req.site.outbox.is_enabled() {
            without_mail.append(&mut waiting);
        }
        let name = |home: &Group, number: SeatId| match home.state.seats.get(number) {
            Some(_) => req.member_name(home, number),
            None => MemberList::of(req.services(), home).label(&req.words, number),
        };
        let everybody = without_mail.iter().chain(&waiting);
        page.export(
            "unreached",
            ["member"],
            everybody,
            |(home, seat)| match home.state.seats.get(*seat) {
                Some(_) => [req.seat_link(home, *seat)],
                None => [name(home, *seat).into()],
            },
        );
        let list = |heading: &str, seats: &[(&Group, SeatId)]| {
            let named = seats.iter().take(MAX_NAMED);
            let names = req.words.list(named.map(|(home, seat)| name(home, *seat)));
            (!seats.is_empty()).then(|| (say!(req.words, heading, count = seats.len()), names))
        };
        let reached_all = without_mail.is_empty() && waiting.is_empty();
        let counts = groups
            .iter()
            .map(|(home, _)| MemberList::of(req.services(), home).counts());
        let count: usize = counts.map(|counts| counts.unconfirmed).sum();
        let unconfirmed = (count > 0).then(|| say!(req.words, "notice-unconfirmed", count = count));
        let note = if reached_all {
            unconfirmed.is_none().then(|| req.t("notice-reached-all"))
        } else {
            (!waiting.is_empty()).then(|| req.t("notice-waiting-advice"))
        };
        let names = req.words.list(
            partners
                .iter()
                .map(|(home, _)| req.words.foreign(home.name())),
        );
        let scope =
            (!partners.is_empty()).then(|| say!(req.words, "notice-own-partner", groups = names));
        Self {
            letters: (!reached_all).then(|| req.link("letters-open", format!("{path}/letters"))),
            on_paper: list("notice-on-paper", &without_mail),
            waiting: list("notice-waiting", &waiting),
            note,
            scope,
            unconfirmed,
        }
    }
}

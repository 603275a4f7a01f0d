//! The inbox's items about roles: a member's turn, terms that end soon, and vacancies.

use folkmoot_api::msg::{RoleView, SeatView};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::turns::{self, Ending};
use folkmoot_services::updates::RECENT;
use folkmoot_words::say;

use super::item::Item;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::Link;

/// One role, as one member sees it.
struct RoleNews<'a> {
    req: &'a RequestContext,
    group: &'a Group,
    role: &'a RoleView,
    member: SeatId,
}

pub(super) fn items(req: &RequestContext, group: &Group, seat: &SeatView) -> Vec<Item> {
    let mut all = Vec::new();
    // A member who is alone has nobody to take turns with.
    if group.state.seats.held_count() < 2 {
        return all;
    }
    for role in &group.state.about.roles {
        let news = RoleNews {
            req,
            group,
            role,
            member: seat.seat,
        };
        let mut successor = turns::successor(group, role, req.now());
        if role.vacancies > 0 {
            all.extend(match successor.take() {
                Some(next) if next == seat.seat => Some(news.own_turn()),
                next => news.vacancy(next),
            });
        }
        for ending in turns::endings(role, req.now()) {
            all.extend(news.ending(&ending, successor.take()));
        }
    }
    all
}

impl RoleNews<'_> {
    fn name(&self) -> String {
        self.req.words.preset_label(&self.role.role.name)
    }

    fn key(&self, what: &str, at: u64) -> String {
        let role = hex::encode(&self.role.role.name);
        format!("role/{}/{role}/{what}/{at}", self.group.address())
    }

    fn link(&self, label: String) -> Link {
        let href = paths::below(self.group.address(), "roles");
        Link { label, href }
    }

    fn update(&self, what: &str, label: String, at: u64) -> Item {
        let key = self.key(what, at);
        Item::update(self.req, self.group, key, self.link(label), at)
    }

    fn own_turn(&self) -> Item {
        let (req, group) = (self.req, self.group);
        let since = turns::vacancy(group, self.role, req.now()).map(|vacancy| vacancy.since);
        let label = say!(req.words, "turn-has-come", role = self.name());
        let key = self.key("turn", since.unwrap_or_default());
        let mut item = Item::titled_task(req, group, key, self.link(label));
        item.since = since;
        item
    }

    fn vacancy(&self, successor: Option<SeatId>) -> Option<Item> {
        let (req, now) = (self.req, self.req.now());
        let vacancy = turns::vacancy(self.group, self.role, now)?;
        let at = vacancy.announced_at;
        let next = successor.map(|next| req.member_name(self.group, next));
        let label = say!(
            req.words,
            next.as_ref().map_or("term-vacant", |_| "term-vacant-next"),
            name = req.member_name(self.group, vacancy.former_holder),
            role = self.name(),
            next = next.clone().unwrap_or_default()
        );
        (at..RECENT.after(at))
            .contains(&now)
            .then(|| self.update("vacant", label, at))
    }

    /// The holder has a reminder of their own among the news.
    fn ending(&self, ending: &Ending, successor: Option<SeatId>) -> Option<Item> {
        let req = self.req;
        let message = match successor {
            _ if ending.holder == self.member => return None,
            Some(next) if next == self.member => "turn-begins",
            Some(_) => "term-ends-next",
            None => "term-ends",
        };
        let next = successor.map(|next| req.member_name(self.group, next));
        let label = say!(
            req.words,
            message,
            name = req.member_name(self.group, ending.holder),
            role = self.name(),
            at = req.words.full_moment(ending.until),
            next = next.unwrap_or_default()
        );
        let what = format!("{message}/{}", ending.holder);
        Some(self.update(&what, label, ending.announced_at))
    }
}

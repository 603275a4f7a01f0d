//! Notices about roles: a member's turn, terms that end soon or are overdue, and vacancies.

use folkmoot_api::msg::{RoleView, SeatView};
use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, Seconds};
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::member_names::member_name;
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::paths;
use crate::signing::deciding::offices;
use crate::signing::terms;
use crate::signing::turns::{self, Ending};

/// How often the members hear that a successor is overdue.
const OVERDUE_INTERVAL: Seconds = Seconds::days(28);

/// One role, as one member sees it.
struct RoleNews<'a> {
    cx: Context<'a>,
    group: &'a Group,
    role: &'a RoleView,
    member: SeatId,
}

pub(super) fn notices(cx: Context<'_>, group: &Group, seat: &SeatView) -> Vec<Notice> {
    let mut all = Vec::new();
    // A member who is alone has nobody to take turns with.
    if group.state.seats.held_count() < 2 {
        return all;
    }
    for role in &group.state.about.roles {
        let news = RoleNews {
            cx,
            group,
            role,
            member: seat.seat,
        };
        let mut successor = turns::successor(group, role, cx.now());
        if role.vacancies > 0 {
            all.extend(match successor.take() {
                Some(next) if next == seat.seat => Some(news.own_turn()),
                next => news.vacancy(next),
            });
        }
        if terms::pending_choice(group, &role.role.name).is_none() {
            all.extend(news.election());
        }
        for ending in turns::endings(cx, role) {
            all.extend(news.ending(&ending, successor.take()));
        }
    }
    all
}

impl RoleNews<'_> {
    fn name(&self) -> String {
        self.cx.words.preset_label(&self.role.role.name)
    }

    fn key(&self, what: &str, at: u64) -> String {
        let role = hex::encode(&self.role.role.name);
        format!("role/{}/{role}/{what}/{at}", self.group.address())
    }

    fn path(&self) -> String {
        paths::below(self.group.address(), "roles")
    }

    fn update(&self, what: &str, label: String, at: u64) -> Notice {
        let key = self.key(what, at);
        Notice::update(self.cx, self.group, key, label, self.path(), at)
    }

    fn own_turn(&self) -> Notice {
        let (cx, group) = (self.cx, self.group);
        let since = turns::vacancy(group, self.role, cx.now()).map(|vacancy| vacancy.since);
        let label = say!(cx.words, "turn-has-come", role = self.name());
        let key = self.key("turn", since.unwrap_or_default());
        let mut notice = Notice::task(cx, group, key, label, self.path());
        notice.since = since;
        notice
    }

    fn vacancy(&self, successor: Option<SeatId>) -> Option<Notice> {
        let (cx, now) = (self.cx, self.cx.now());
        let vacancy = turns::vacancy(self.group, self.role, now)?;
        let at = vacancy.announced_at;
        cx.note_deadline(at);
        let next = successor.map(|next| member_name(cx.words, self.group, next));
        let label = say!(
            cx.words,
            next.as_ref().map_or("term-vacant", |_| "term-vacant-next"),
            name = member_name(cx.words, self.group, vacancy.former_holder),
            role = self.name(),
            places = self.role.role.places,
            next = next.clone().unwrap_or_default()
        );
        (at..RECENT.after(at))
            .contains(&now)
            .then(|| self.update("vacant", label, at))
    }

    /// Asks for an election in good time, and again every four weeks while a holder stays on without one.
    fn election(&self) -> Option<Notice> {
        let cx = self.cx;
        let mut due: Vec<_> = self.role.holders.iter().collect();
        due.retain(|holder| {
            terms::due_from(self.role, holder).is_some_and(|at| cx.has_reached(at))
        });
        let first = due.iter().min_by_key(|holder| holder.until)?;
        let until = first.until?;
        let (message, at) = if cx.has_reached(until) {
            let latest = cx.now() - (cx.now() - until) % OVERDUE_INTERVAL.0;
            cx.note_deadline(OVERDUE_INTERVAL.after(latest));
            ("term-overdue", latest)
        } else {
            ("term-due", terms::due_from(self.role, first)?)
        };
        let names = due
            .iter()
            .map(|holder| member_name(cx.words, self.group, holder.seat));
        let label = say!(
            cx.words,
            message,
            names = cx.words.list(names),
            role = self.name(),
            at = cx.words.full_moment(until)
        );
        let mut notice = self.update(message, label, at);
        let mut rules = self.group.offices().iter();
        let office = rules.find(|view| view.office == self.role.role.name);
        notice
            .details
            .extend(office.and_then(|view| offices::inability(cx.words, view)));
        Some(notice)
    }

    /// The holder has a reminder of their own among the news.
    fn ending(&self, ending: &Ending, successor: Option<SeatId>) -> Option<Notice> {
        let cx = self.cx;
        let message = match successor {
            _ if ending.holder == self.member => return None,
            Some(next) if next == self.member => "turn-begins",
            Some(_) => "term-ends-next",
            None if self.group.special_rules().holds_over(&self.role.role.name) => {
                "term-ends-stays"
            }
            None => "term-ends",
        };
        let next = successor.map(|next| member_name(cx.words, self.group, next));
        let label = say!(
            cx.words,
            message,
            name = member_name(cx.words, self.group, ending.holder),
            role = self.name(),
            places = self.role.role.places,
            at = cx.words.full_moment(ending.until),
            next = next.unwrap_or_default()
        );
        let what = format!("{message}/{}", ending.holder);
        Some(self.update(&what, label, ending.announced_at))
    }
}

//! The fields for choosing members. A small group's members are listed, and a large group's are found by name.

use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, visible};
use folkmoot_services::meetings::person_name;
use folkmoot_services::member_names;
use folkmoot_services::members::namesakes_address;
use folkmoot_services::query::simplified;
use folkmoot_services::register::members::{Entry, MemberList};
use folkmoot_words::say;

use super::components::{MemberOption, MemberSearch};
use super::form::{Control, Form, Layout};
use crate::query::Query;
use crate::request::RequestContext;

/// The most members that a picker lists.
const MAX_LISTED: usize = 100;
/// The most matches that a search shows.
const MAX_MATCHES: usize = 10;
/// A search shows the closest of this many matches.
const MAX_COMPARED: usize = 500;
/// The query parameters with which `assets/picker.js` asks a page for matches: the field's name, and the typed text.
const SEARCHED_FIELD: &str = "find-in";
const SEARCHED_TEXT: &str = "find";

#[derive(Clone, Copy)]
struct Person<'a> {
    /// For a member without a seat, the number on the member list.
    seat: SeatId,
    name: &'a str,
}

/// Where a field finds its members, with the test of those whom it allows.
enum Source<'a> {
    Seats(&'a dyn Fn(&SeatView) -> bool),
    /// The list with the people who could attend a meeting at a Unix time.
    List(&'a MemberList<'a>, u64, &'a dyn Fn(SeatId) -> bool),
}

fn from_seat<'a>(seat: &'a SeatView, may_be: &dyn Fn(&SeatView) -> bool) -> Option<Person<'a>> {
    (seat.left_at.is_none() && may_be(seat)).then_some(Person {
        seat: seat.seat,
        name: &seat.name,
    })
}

fn from_entry<'a>(
    entry: &Entry<'a>,
    at: u64,
    may_be: &dyn Fn(SeatId) -> bool,
) -> Option<Person<'a>> {
    (entry.may_attend(at) && may_be(entry.account)).then_some(Person {
        seat: entry.account,
        name: entry.name,
    })
}

/// The members among whom a field chooses.
struct Choices<'a> {
    req: &'a RequestContext,
    group: &'a Group,
    source: Source<'a>,
}

impl<'a> Choices<'a> {
    /// Returns `None` if the group has too many members to list.
    fn listed(&self) -> Option<Vec<Person<'a>>> {
        let seats = &self.group.state.seats;
        match self.source {
            Source::Seats(may_be) => (seats.held_count() <= MAX_LISTED).then(|| {
                seats
                    .held()
                    .filter_map(|seat| from_seat(seat, may_be))
                    .collect()
            }),
            Source::List(list, at, may_be) => (list.counts().members <= MAX_LISTED).then(|| {
                // A co-op is listed only with its latest seat.
                let former = list
                    .former()
                    .filter(|entry| list.account(entry.account) == entry.account);
                let mut all: Vec<_> = list
                    .members()
                    .chain(former)
                    .filter_map(|entry| from_entry(&entry, at, may_be))
                    .collect();
                all.sort_by_cached_key(|person| simplified(person.name));
                all
            }),
        }
    }

    fn by_number(&self, number: &str) -> Option<Person<'a>> {
        let number = number.parse().ok()?;
        match self.source {
            Source::Seats(may_be) => from_seat(self.group.state.seats.get(number)?, may_be),
            Source::List(list, at, may_be) => from_entry(&list.get(number)?, at, may_be),
        }
    }

    /// Finds a member by number, or members by parts of their names. The shortest names are closest, and come first.
    fn matching(&self, typed: &str) -> Vec<Person<'a>> {
        let query = Query::new(typed);
        if query.is_empty() || typed.parse::<SeatId>().is_ok() {
            return self.by_number(typed).into_iter().collect();
        }
        let mut found: Vec<_> = match self.source {
            Source::Seats(may_be) => member_names::search(self.group, &query)
                .filter_map(|seat| from_seat(seat, may_be))
                .take(MAX_COMPARED)
                .collect(),
            Source::List(list, at, may_be) => list
                .search(&query)
                .filter_map(|entry| from_entry(&entry, at, may_be))
                .take(MAX_COMPARED)
                .collect(),
        };
        found.sort_by_key(|person| (person.name.len(), person.name));
        found
    }

    fn label(&self, person: &Person<'_>) -> String {
        let req = self.req;
        let name = match self.source {
            Source::Seats(_) => req.name_with_delegate(self.group, person.seat),
            Source::List(_, at, _) => person_name(req.services(), self.group, person.seat, at),
        };
        match namesakes_address(self.req.services(), self.group, person.seat) {
            Some(address) => format!("{name}, {address}"),
            None => name,
        }
    }

    fn option(&self, field: String, person: &Person<'_>, is_checked: bool) -> MemberOption {
        MemberOption {
            field,
            value: person.seat.to_string(),
            label: self.label(person),
            is_checked,
        }
    }

    /// Says how many members match, or what to type.
    fn status(&self, typed: &str, count: usize) -> String {
        match count {
            _ if typed.is_empty() => self.req.t("picker-prompt"),
            0 => self.req.t("picker-no-match"),
            1..=MAX_MATCHES => say!(self.req.words, "picker-matches", count = count),
            _ => self.req.t("picker-many-matches"),
        }
    }
}

impl Form<'_> {
    pub(crate) fn seat(
        &mut self,
        group: &Group,
        may_be: impl Fn(&SeatView) -> bool,
    ) -> Option<SeatId> {
        self.seat_in("seat", group, may_be)
    }

    /// Chooses somebody who can be given an office.
    pub(crate) fn serving_seat(&mut self, group: &Group) -> Option<SeatId> {
        let req = self.req;
        self.seat(group, |seat| req.can_serve(group, seat))
    }

    /// Like [`Form::seat`], with another name for the field. The field always accepts a member's number.
    pub(crate) fn seat_in(
        &mut self,
        name: &'static str,
        group: &Group,
        may_be: impl Fn(&SeatView) -> bool,
    ) -> Option<SeatId> {
        let req = self.req;
        let source = Source::Seats(&may_be);
        self.pick_one(name, &Choices { req, group, source })
    }

    /// Like [`Form::seat_in`], among everybody on the member list. Only the group's own members may see it.
    pub(crate) fn listed_member(
        &mut self,
        name: &'static str,
        group: &Group,
        may_be: impl Fn(SeatId) -> bool,
    ) -> Option<SeatId> {
        // A seat that ended in the latest block still counts at that block's time.
        let after_now = self.req.now() + 1;
        self.attendee(name, group, after_now, may_be)
    }

    /// Like [`Form::listed_member`], and includes the people who have left since a meeting began at the Unix time `at`.
    pub(crate) fn attendee(
        &mut self,
        name: &'static str,
        group: &Group,
        at: u64,
        may_be: impl Fn(SeatId) -> bool,
    ) -> Option<SeatId> {
        let req = self.req;
        let list = MemberList::of(req.services(), group);
        let source = Source::List(&list, at, &may_be);
        self.pick_one(name, &Choices { req, group, source })
    }

    fn pick_one(&mut self, name: &'static str, choices: &Choices<'_>) -> Option<SeatId> {
        let Some(listed) = choices.listed() else {
            return self.search_for_one(name, choices);
        };
        let options = listed
            .iter()
            .map(|person| (person.seat, person.seat.to_string(), choices.label(person)));
        let seat = self.choice(name, options);
        self.lay_out(Layout::People);
        seat
    }

    /// A choice of any number of the group's members. Each is posted as `{name}-{number}`.
    pub(crate) fn any_seats(
        &mut self,
        name: &'static str,
        group: &Group,
        may_be: impl Fn(&SeatView) -> bool,
    ) -> Vec<SeatId> {
        let req = self.req;
        let source = Source::Seats(&may_be);
        self.pick_several(name, &Choices { req, group, source })
    }

    /// Like [`Form::attendee`], for any number of members.
    pub(crate) fn attendees(
        &mut self,
        name: &'static str,
        group: &Group,
        at: u64,
        may_be: impl Fn(SeatId) -> bool,
    ) -> Vec<SeatId> {
        let req = self.req;
        let list = MemberList::of(req.services(), group);
        let source = Source::List(&list, at, &may_be);
        self.pick_several(name, &Choices { req, group, source })
    }

    fn pick_several(&mut self, name: &'static str, choices: &Choices<'_>) -> Vec<SeatId> {
        let Some(listed) = choices.listed() else {
            return self.search_for_several(name, choices);
        };
        if listed.is_empty() {
            return Vec::new();
        }
        let options = listed.iter().map(|person| {
            (
                person.seat,
                person.seat.to_string(),
                choices.label(person),
                false,
            )
        });
        let chosen = self.checkboxes(name, options);
        self.lay_out(Layout::People);
        chosen
    }

    /// Like [`Form::any_seats`], among a few members.
    pub(crate) fn seats(
        &mut self,
        name: &'static str,
        group: &Group,
        all: &[SeatId],
        preset: &[SeatId],
    ) -> Vec<SeatId> {
        let req = self.req;
        let mut held: Vec<_> = all
            .iter()
            .filter_map(|seat| group.state.seats.get(*seat))
            .collect();
        held.retain(|seat| seat.left_at.is_none());
        if held.is_empty() {
            return Vec::new();
        }
        held.sort_by_key(|seat| seat.seat);
        let options = held.into_iter().map(|SeatView { seat, .. }| {
            let label = req.member_name(group, *seat);
            (*seat, seat.to_string(), label, preset.contains(seat))
        });
        let chosen = self.checkboxes(name, options);
        self.lay_out(Layout::People);
        chosen
    }

    /// Returns the text in a search field, or the text for which the script asks.
    fn sought(&self, name: &str) -> String {
        if !self.is_sent() && self.req.query_param(SEARCHED_FIELD) == name {
            self.req.query_param(SEARCHED_TEXT).trim().to_owned()
        } else {
            self.text(name)
        }
    }

    /// The typed text chooses a member if it matches only one. Otherwise the radio buttons `{name}-match` do.
    fn search_for_one(&mut self, name: &'static str, choices: &Choices<'_>) -> Option<SeatId> {
        let req = self.req;
        let typed = self.sought(name);
        let radios = format!("{name}-match");
        let query = Query::new(&typed);
        // A button that stayed checked while the visitor typed another name doesn't count.
        let found = match choices.by_number(self.raw(&radios)) {
            Some(picked) if !query.is_empty() && query.matches(&[picked.name]) => vec![picked],
            _ => choices.matching(&typed),
        };
        let chosen = match found[..] {
            [only] => Ok(only),
            [] => Err(req.t("picker-no-match")),
            _ => Err(req.t("fault-several-members")),
        };
        let shown = found.iter().take(MAX_MATCHES);
        let search = MemberSearch {
            // A number from a link or from saved settings is shown as a name.
            text: (chosen.as_ref())
                .map_or_else(|_| typed.clone(), |seat| visible(seat.name, false)),
            options: shown
                .map(|seat| choices.option(radios.clone(), seat, chosen.is_ok()))
                .collect(),
            // The field's error says that nobody matches.
            status: if self.is_sent() && found.is_empty() && !typed.is_empty() {
                String::new()
            } else {
                choices.status(&typed, found.len())
            },
            button: None,
        };
        self.field(name, Control::Members(search), |_| {
            chosen.map(|seat| seat.seat)
        })
    }

    /// Lists the chosen members, followed by the other matches.
    fn search_for_several(&mut self, name: &'static str, choices: &Choices<'_>) -> Vec<SeatId> {
        let prefix = format!("{name}-");
        let checked = self.values().iter().filter(|(_, value)| !value.is_empty());
        let numbers = checked.filter_map(|(field, _)| field.strip_prefix(&prefix));
        let mut chosen: Vec<_> = numbers
            .filter_map(|number| choices.by_number(number))
            .take(MAX_LISTED)
            .collect();
        chosen.sort_by_key(|seat| seat.seat);
        chosen.dedup_by_key(|seat| seat.seat);
        let is_chosen = |seat: &Person<'_>| chosen.iter().any(|other| other.seat == seat.seat);
        let typed = self.sought(name);
        let found = choices.matching(&typed);
        let others = found
            .iter()
            .take(MAX_MATCHES)
            .filter(|seat| !is_chosen(seat));
        let options = chosen
            .iter()
            .chain(others)
            .map(|seat| choices.option(format!("{prefix}{}", seat.seat), seat, is_chosen(seat)));
        let search = MemberSearch {
            options: options.collect(),
            status: choices.status(&typed, found.len()),
            text: typed,
            button: Some(self.req.t("search-members")),
        };
        self.optional(|form| form.field(name, Control::Members(search), |_| Ok(())));
        self.describe_as(name);
        chosen.iter().map(|seat| seat.seat).collect()
    }
}

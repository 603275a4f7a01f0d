//! The fields for choosing members. A small group's members are listed, and a large group's are found by name.

use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, visible};
use folkmoot_services::member_names;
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

/// The members among whom a field chooses.
struct Choices<'a, F> {
    req: &'a RequestContext,
    group: &'a Group,
    may_be: F,
}

impl<'a, F: Fn(&SeatView) -> bool> Choices<'a, F> {
    fn allows(&self, seat: &SeatView) -> bool {
        seat.left_at.is_none() && (self.may_be)(seat)
    }

    /// Returns `None` if the group has too many members to list.
    fn listed(&self) -> Option<Vec<&'a SeatView>> {
        let held = Vec::from_iter(self.group.state.seats.held().take(MAX_LISTED + 1));
        (held.len() <= MAX_LISTED)
            .then(|| held.into_iter().filter(|seat| self.allows(seat)).collect())
    }

    fn by_number(&self, number: &str) -> Option<&'a SeatView> {
        let seat = self.group.state.seats.get(number.parse().ok()?);
        seat.filter(|seat| self.allows(seat))
    }

    /// Finds a member by number, or members by parts of their names. The shortest names are closest, and come first.
    fn matching(&self, typed: &str) -> Vec<&'a SeatView> {
        let query = Query::new(typed);
        if query.is_empty() || typed.parse::<SeatId>().is_ok() {
            return Vec::from_iter(self.by_number(typed));
        }
        let found = member_names::search(self.group, &query).filter(|seat| self.allows(seat));
        let mut found = Vec::from_iter(found.take(MAX_COMPARED));
        found.sort_by_key(|seat| (seat.name.len(), &seat.name));
        found
    }

    fn option(&self, field: String, seat: &SeatView, is_checked: bool) -> MemberOption {
        MemberOption {
            field,
            value: seat.seat.to_string(),
            label: self.req.member_name(self.group, seat.seat),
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

    /// Like [`Form::seat`], with another name for the field. The field always accepts a member's number.
    pub(crate) fn seat_in(
        &mut self,
        name: &'static str,
        group: &Group,
        may_be: impl Fn(&SeatView) -> bool,
    ) -> Option<SeatId> {
        let req = self.req;
        let choices = Choices { req, group, may_be };
        let Some(listed) = choices.listed() else {
            return self.search_for_one(name, &choices);
        };
        let options = listed.into_iter().map(|seat| {
            let label = req.member_name(group, seat.seat);
            (seat.seat, seat.seat.to_string(), label)
        });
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
        let choices = Choices { req, group, may_be };
        let Some(listed) = choices.listed() else {
            return self.search_for_several(name, &choices);
        };
        let all = Vec::from_iter(listed.into_iter().map(|seat| seat.seat));
        self.seats(name, group, &all, &[])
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
        let mut held = Vec::from_iter(all.iter().filter_map(|seat| group.state.seats.get(*seat)));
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
        match !self.is_sent() && self.req.query_param(SEARCHED_FIELD) == name {
            true => self.req.query_param(SEARCHED_TEXT).trim().to_owned(),
            false => self.text(name),
        }
    }

    /// The typed text chooses a member if it matches only one. Otherwise the radio buttons `{name}-match` do.
    fn search_for_one(
        &mut self,
        name: &'static str,
        choices: &Choices<'_, impl Fn(&SeatView) -> bool>,
    ) -> Option<SeatId> {
        let req = self.req;
        let typed = self.sought(name);
        let radios = format!("{name}-match");
        let query = Query::new(&typed);
        // A button that stayed checked while the visitor typed another name doesn't count.
        let found = match choices.by_number(self.raw(&radios)) {
            Some(picked) if !query.is_empty() && query.matches(&[&picked.name]) => vec![picked],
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
                .map_or_else(|_| typed.clone(), |seat| visible(&seat.name, false)),
            options: Vec::from_iter(
                shown.map(|seat| choices.option(radios.clone(), seat, chosen.is_ok())),
            ),
            // The field's error says that nobody matches.
            status: match self.is_sent() && found.is_empty() && !typed.is_empty() {
                true => String::new(),
                false => choices.status(&typed, found.len()),
            },
            button: None,
        };
        self.field(name, Control::Members(search), |_| {
            chosen.map(|seat| seat.seat)
        })
    }

    /// Lists the chosen members, followed by the other matches.
    fn search_for_several(
        &mut self,
        name: &'static str,
        choices: &Choices<'_, impl Fn(&SeatView) -> bool>,
    ) -> Vec<SeatId> {
        let prefix = format!("{name}-");
        let checked = self.values().iter().filter(|(_, value)| !value.is_empty());
        let numbers = checked.filter_map(|(field, _)| field.strip_prefix(&prefix));
        let mut chosen = Vec::from_iter(
            numbers
                .filter_map(|number| choices.by_number(number))
                .take(MAX_LISTED),
        );
        chosen.sort_by_key(|seat| seat.seat);
        chosen.dedup_by_key(|seat| seat.seat);
        let is_chosen = |seat: &SeatView| chosen.iter().any(|other| other.seat == seat.seat);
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

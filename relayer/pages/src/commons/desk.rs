//! The context that every page of the commons works with, and helpers for displaying its data.

use chrono::{DateTime, Utc};
use folkmoot_api::msg::ProposalSpec;
use folkmoot_commons::wire::{Personal, Request, Reservation};
use folkmoot_commons::{
    Aggregate, Caller, Currency, ExchangeProposal, Head, Kind, Money, Period, Status, Uuid,
};
use folkmoot_hub::Hub;
use folkmoot_words::spreadsheet_time;

use crate::ui::{Form, Page, Text};
use crate::visit::Visit;

const SECTIONS: [&str; 10] = [
    "find",
    "bookings",
    "exchanges",
    "aid",
    "labour",
    "investments",
    "costs",
    "disputes",
    "network",
    "profile",
];

pub(super) struct Desk<'v> {
    pub visit: &'v Visit,
    pub hub: &'v Hub,
    pub caller: Caller,
    pub page: Page<'v>,
    pub wish: Option<Wish>,
}

/// The command that a submitted form asks for.
pub(super) enum Wish {
    Record(Box<Request>),
    Reserve(Uuid, Reservation),
    Enrol(Personal),
    Erase(Uuid),
    /// Open a proposal in the group with this address.
    Propose(String, ProposalSpec),
}

impl Wish {
    pub fn record(request: impl Into<Request>) -> Self {
        Self::Record(Box::new(request.into()))
    }
}

pub(super) fn path(below: impl std::fmt::Display) -> String {
    format!("/commons/{below}")
}

impl<'v> Desk<'v> {
    /// Starts a page whose title is the message `page-{name}`.
    pub fn section(&mut self, name: &str) {
        self.begin(self.visit.words.term("page", name));
    }

    pub fn begin(&mut self, title: String) {
        let visit = self.visit;
        self.page = Page::new(visit, title);
        if self.caller.is_among(true, &[]) {
            let own = self
                .caller
                .cooperative()
                .map_or_else(|| visit.say("page-commons"), |id| visit.aggregate_link(id));
            self.page.sections = Some((
                own.text,
                SECTIONS
                    .map(|name| visit.link(&format!("page-{name}"), path(name)))
                    .into(),
            ));
        }
        if !visit.asked("recorded").is_empty() && visit.posted.is_empty() {
            self.page
                .text(visit.say("commons-recorded").styled("badge good"));
        }
    }

    /// Adds a form, and saves its command if it was submitted without errors.
    pub fn ask(&mut self, name: &'static str, fields: impl FnOnce(&mut Form<'v>) -> Option<Wish>) {
        let form = self.form(name, fields);
        self.page.form(form);
    }

    /// Like [`Self::ask`], for a rarely used form. It stays collapsed until it is submitted.
    pub fn ask_aside(
        &mut self,
        name: &'static str,
        fields: impl FnOnce(&mut Form<'v>) -> Option<Wish>,
    ) {
        match self.form(name, fields) {
            form if form.is_sent() => self.page.form(form),
            form => self
                .page
                .fold(&format!("aside-{name}"), |page| page.form(form)),
        }
    }

    fn form(
        &mut self,
        name: &'static str,
        fields: impl FnOnce(&mut Form<'v>) -> Option<Wish>,
    ) -> Form<'v> {
        let mut form = Form::new(self.visit, name).keyed();
        let wish = fields(&mut form);
        self.wish = form.taken(wish).or(self.wish.take());
        form
    }

    /// Returns the aggregates of a kind that the caller may read, newest first.
    pub fn all(&self, kind: Kind) -> Vec<Aggregate> {
        self.hub.read(|state| {
            state
                .of(kind)
                .rev()
                .filter(|one| self.caller.sees(one))
                .cloned()
                .collect()
        })
    }
}

impl Visit {
    pub(super) fn in_commons<T>(
        &self,
        look: impl FnOnce(&folkmoot_commons::State) -> Option<T>,
    ) -> Option<T> {
        self.site.hub.as_ref()?.read(look)
    }

    /// Links to an aggregate by its title. This doesn't check permissions, so call it only for aggregates that the
    /// visitor may read.
    pub(super) fn aggregate_link(&self, id: Uuid) -> Text {
        let title = self.in_commons(|state| {
            let one = state.get(id)?;
            let seat = || {
                self.model
                    .group(state.group_of(one.head.home)?)?
                    .state
                    .seats
                    .get(folkmoot_rules::SeatId(one.member()?.seat))
            };
            Some(
                self.words
                    .foreign(seat().map_or(&one.head.title, |seat| &seat.name)),
            )
        });
        title.map_or_else(|| Text::code(id), |title| Text::link(title, path(id)))
    }

    pub(super) fn cooperatives(&self, ids: &[Uuid]) -> Text {
        ids.iter()
            .map(|id| self.aggregate_link(*id).text)
            .collect::<Vec<_>>()
            .join(", ")
            .into()
    }

    pub(super) fn currency_of(&self, cooperative: Uuid) -> Option<Currency> {
        self.in_commons(|state| {
            Some(
                state
                    .cooperative(cooperative)
                    .ok()?
                    .registration
                    .tender
                    .currency,
            )
        })
    }

    pub(super) fn money(&self, amount: impl Into<Option<Money>>) -> Text {
        let Some(amount) = amount.into() else {
            return Text::default();
        };
        let (plain, mark) = (amount.to_string(), self.words.decimal_mark());
        Text::from(plain.replace('.', &mark.to_string()))
            .valued(plain)
            .exported("value", super::fields::figure(Some(amount)))
            .exported("currency", amount.currency)
            .exported("minor_units", amount.cents)
            .styled("figure")
    }

    pub(super) fn time(&self, at: DateTime<Utc>) -> Text {
        self.instant(at.timestamp().cast_unsigned())
    }

    pub(super) fn period(&self, Period { start, end }: Period) -> Text {
        let utc = |at: DateTime<Utc>| spreadsheet_time(at.timestamp().cast_unsigned());
        Text::from(format!(
            "{} – {}",
            self.time(start).text,
            self.time(end).text
        ))
        .exported("utc", utc(start))
        .exported("end_utc", utc(end))
    }

    /// Shows the days that an exchange holds. They are days in the resource's time zone, whatever the visitor's is.
    pub(super) fn exchange_days(&self, proposal: &ExchangeProposal) -> Text {
        let Some(days) = proposal.requested_period else {
            return self.say("commons-no-days");
        };
        let id = proposal.resource_id;
        let zone = self.in_commons(|state| state.get(id)?.resource()?.time_zone());
        Text::from(format!("{} – {}", days.start_date, days.end_date))
            .noted(zone.unwrap_or("UTC").to_owned())
            .exported("date", days.start_date)
            .exported("end_date", days.end_date)
    }

    pub(super) fn stage(&self, Head { status, .. }: &Head) -> Text {
        Text::from(self.words.term("stands", status.as_str()))
            .valued(status.to_string())
            .styled(match status {
                Status::Active
                | Status::Confirmed
                | Status::Settled
                | Status::Fulfilled
                | Status::Resolved => "badge good",
                Status::Cancelled | Status::Withdrawn | Status::Lapsed | Status::Annulled => {
                    "badge"
                }
                _ => "badge open",
            })
    }
}

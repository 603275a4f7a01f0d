//! Displays the aggregates, amounts, periods and statuses of the commons.

use chrono::{DateTime, NaiveDate, Utc};
use folkmoot_commons::{
    Aggregate, Body, Currency, ExchangeProposal, Head, Money, Period, Resource, Status, Unit, Uuid,
};
use folkmoot_words::{Words, say, spreadsheet_time};
use jiff::{Timestamp, ZonedDateTime};

use super::context::path;
use crate::request::RequestContext;
use crate::ui::{Chip, Link, ProposalCard, Text, Tone};

pub(super) fn unix(at: DateTime<Utc>) -> u64 {
    at.timestamp().cast_unsigned()
}

impl RequestContext {
    pub(super) fn read_commons<T>(
        &self,
        look: impl FnOnce(&folkmoot_commons::State) -> Option<T>,
    ) -> Option<T> {
        self.site.commons()?.read(look)
    }

    /// Links to an aggregate by its title. This doesn't check permissions, so call it only for aggregates that the
    /// visitor may read.
    pub(super) fn aggregate_link(&self, id: Uuid) -> Text {
        let title = self.read_commons(|state| {
            let one = state.get(id)?;
            let group = state.group_of(id).and_then(|group| self.chain.group(group));
            if let Some(renaming) = group.and_then(|group| group.renaming()) {
                return Some(self.words.foreign(&renaming.title));
            }
            let seat = || {
                self.model
                    .group(state.group_of(one.head.home)?)?
                    .state
                    .seats
                    .get(folkmoot_rules::SeatId(one.member()?.seat))
            };
            Some(seat().map_or_else(
                || self.title_of(&one.head),
                |seat| self.words.foreign(&seat.name),
            ))
        });
        title.map_or_else(|| Text::code(id), |title| Text::link(title, path(id)))
    }

    /// Like [`Self::aggregate_link`], without looking the aggregate up again. Not for members, whose names are on the chain.
    pub(super) fn head_link(&self, head: &Head) -> Text {
        Text::link(self.title_of(head), path(head.id))
    }

    /// A dispute that a server has raised names a group by its address.
    fn title_of(&self, head: &Head) -> String {
        if head.initiator.member.is_some() {
            return self.words.foreign(&head.title);
        }
        let words = head.title.split(' ');
        let named = words.map(|word| self.chain.group(word).map_or(word, |group| group.name()));
        self.words.foreign(&named.collect::<Vec<_>>().join(" "))
    }

    pub(super) fn group_of_cooperative(&self, id: Uuid) -> Option<String> {
        self.read_commons(|state| state.group_of(id).map(str::to_owned))
    }

    pub(super) fn cooperatives(&self, ids: &[Uuid]) -> Text {
        ids.iter()
            .map(|id| self.aggregate_link(*id).text)
            .collect::<Vec<_>>()
            .join(", ")
            .into()
    }

    pub(super) fn currency_of(&self, cooperative: Uuid) -> Option<Currency> {
        self.read_commons(|state| {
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
        let (cents, decimals) = (amount.cents, amount.currency.decimals());
        Text::from(self.words.price(cents, decimals, amount.currency.into()))
            .valued(amount.to_string())
            .exported("value", Words::default().minor_units(cents, decimals))
            .exported("currency", amount.currency)
            .exported("minor_units", cents)
            .styled("figure")
    }

    /// Formats an amount as exports have it in running text, such as `25.00 EUR`.
    pub(super) fn exact_money(&self, Money { cents, currency }: Money) -> String {
        let number = self.words.minor_units(cents, currency.decimals());
        format!("{number} {currency}")
    }

    /// Shows a resource's price with its unit, such as `€12.50 an hour`.
    pub(super) fn rate(&self, resource: &Resource) -> Text {
        let Some(cost) = resource.cost_model else {
            return self.say("commons-free");
        };
        let per = match (cost.per, resource.time_zone()) {
            (Unit::Day, None) => "24-hours",
            (per, _) => per.as_str(),
        };
        let (per, rate) = (self.words.term("per", per), self.money(cost.rate));
        let text = Text {
            exports: rate.exports,
            ..format!("{} {per}", rate.text).into()
        };
        text.valued(format!("{} {per}", self.exact_money(cost.rate)))
            .exported("per", cost.per.as_str())
    }

    pub(super) fn time(&self, at: DateTime<Utc>) -> Text {
        self.instant(unix(at))
    }

    pub(super) fn date(&self, at: DateTime<Utc>) -> String {
        self.words.day(unix(at), self.now())
    }

    /// Shows a date that is the same in every time zone.
    pub(super) fn calendar_date(&self, date: NaiveDate) -> Text {
        match self.words.read_date(&date.to_string()) {
            Some(start) => Text::of(date).shown_as(self.words.full_date(start)),
            None => Text::of(date),
        }
    }

    /// Formats the time of day without a zone, for places that name the zone once.
    pub(super) fn clock_time(&self, at: DateTime<Utc>) -> String {
        let time = self.words.time_of_day(unix(at));
        time.trim_end_matches(" UTC").to_owned()
    }

    pub(super) fn local(&self, at: DateTime<Utc>) -> ZonedDateTime {
        Timestamp::from_second(at.timestamp())
            .unwrap_or_default()
            .to_zoned_datetime(self.words.zone.clone())
    }

    /// Formats a minute for a field or an address. It has an offset only in the hour that repeats when the clocks go back.
    pub(super) fn field_value(&self, at: DateTime<Utc>) -> String {
        let local = self.local(at);
        let plain = local.strftime("%FT%R").to_string();
        if self.words.read_date(&plain) == Some(unix(at)) {
            plain
        } else {
            local.strftime("%FT%R%:z").to_string()
        }
    }

    pub(super) fn period(&self, Period { start, end }: Period) -> Text {
        let until = if self.local(start).date() == self.local(end).date() {
            self.words.time_of_day(unix(end))
        } else {
            self.time(end).text
        };
        let from = self.time(start).text;
        let from = from.trim_end_matches(" UTC").to_owned();
        let [first, last] = [start, end].map(|at| self.words.instant(unix(at)));
        Text::from(say!(self.words, "share-period", start = from, end = until))
            .valued(format!("{first} – {last}"))
            .exported("utc", spreadsheet_time(unix(start)))
            .exported("end_utc", spreadsheet_time(unix(end)))
    }

    /// Shows the days that an exchange holds. They are days in the resource's time zone, whatever the visitor's is.
    pub(super) fn exchange_days(&self, proposal: &ExchangeProposal) -> Text {
        let Some(days) = proposal.requested_period else {
            return self.say("commons-no-days");
        };
        let id = proposal.resource_id;
        let zone = self.read_commons(|state| state.get(id)?.resource()?.time_zone());
        let [first, last] =
            [days.start_date, days.end_date].map(|day| self.calendar_date(day).text);
        let zone = zone.unwrap_or("UTC");
        Text::from(format!("{first} – {last}"))
            .noted(zone.to_owned())
            .valued(format!("{} – {}; {zone}", days.start_date, days.end_date))
            .exported("date", days.start_date)
            .exported("end_date", days.end_date)
    }

    /// The status as a cell of a table or an export.
    pub(super) fn aggregate_status(&self, Head { status, .. }: &Head) -> Text {
        Text::from(self.words.term("stands", status.as_str())).valued(status.to_string())
    }

    pub(super) fn status_of(&self, head: &Head) -> Chip {
        let tone = match head.status {
            Status::Active
            | Status::Confirmed
            | Status::Settled
            | Status::Fulfilled
            | Status::Resolved => Tone::Good,
            Status::Cancelled | Status::Withdrawn | Status::Lapsed | Status::Annulled => {
                Tone::Neutral
            }
            _ => Tone::Warn,
        };
        Chip::new(self.aggregate_status(head).text, tone)
    }

    /// Returns when an agreement takes place and what it is worth, as far as its kind has either.
    pub(super) fn time_and_amount(&self, one: &Aggregate) -> (Text, Text) {
        let amount = self.money(one.effective_amount());
        match &one.body {
            Body::Booking(booking) => (self.period(booking.request.period), amount),
            Body::Exchange(exchange) => (self.exchange_days(&exchange.proposal), amount),
            Body::Labour(labour) => (
                self.calendar_date(labour.date)
                    .exported("date", labour.date),
                Text::from(say!(
                    self.words,
                    "commons-minutes",
                    minutes = labour.minutes
                ))
                .exported("minutes", labour.minutes),
            ),
            _ => (self.time(one.head.created_at), amount),
        }
    }

    /// Shows an agreement as a row of a list.
    pub(super) fn aggregate_card(&self, one: &Aggregate) -> ProposalCard {
        let (when, amount) = self.time_and_amount(one);
        let details = [when.text, when.note, amount.text].into_iter();
        ProposalCard {
            avatar: None,
            title: Link {
                label: self.title_of(&one.head),
                href: path(one.head.id),
            },
            details: details.filter(|detail| !detail.is_empty()).collect(),
            bar: None,
            chip: Some(self.status_of(&one.head)),
            action: None,
        }
    }
}

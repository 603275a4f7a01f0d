//! Displays the aggregates, amounts, periods and statuses of the commons.

use chrono::{DateTime, Utc};
use folkmoot_commons::{Currency, ExchangeProposal, Head, Money, Period, Status, Uuid};
use folkmoot_words::{Words, spreadsheet_time};

use super::context::path;
use crate::request::RequestContext;
use crate::ui::Text;

impl RequestContext {
    pub(super) fn read_commons<T>(
        &self,
        look: impl FnOnce(&folkmoot_commons::State) -> Option<T>,
    ) -> Option<T> {
        self.site.hub.as_ref()?.read(look)
    }

    /// Links to an aggregate by its title. This doesn't check permissions, so call it only for aggregates that the
    /// visitor may read.
    pub(super) fn aggregate_link(&self, id: Uuid) -> Text {
        let title = self.read_commons(|state| {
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

    /// Like [`Self::aggregate_link`], without looking the aggregate up again. Not for members, whose names are on the chain.
    pub(super) fn link_to(&self, head: &Head) -> Text {
        Text::link(self.words.foreign(&head.title), path(head.id))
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
        let number = |words: &Words| words.minor_units(amount.cents, amount.currency.decimals());
        Text::from(format!("{} {}", number(&self.words), amount.currency))
            .valued(amount.to_string())
            .exported("value", number(&Words::default()))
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
        let zone = self.read_commons(|state| state.get(id)?.resource()?.time_zone());
        Text::from(format!("{} – {}", days.start_date, days.end_date))
            .noted(zone.unwrap_or("UTC").to_owned())
            .exported("date", days.start_date)
            .exported("end_date", days.end_date)
    }

    pub(super) fn aggregate_status(&self, Head { status, .. }: &Head) -> Text {
        Text::from(self.words.term("stands", status.as_str()))
            .valued(status.to_string())
            .styled(match status {
                Status::Active
                | Status::Confirmed
                | Status::Settled
                | Status::Fulfilled
                | Status::Resolved => "pill good",
                Status::Cancelled | Status::Withdrawn | Status::Lapsed | Status::Annulled => "pill",
                _ => "pill warn",
            })
    }
}

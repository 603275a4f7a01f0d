//! The pages of a group's books. [`folkmoot_services::books`] does the work, and checks permissions.

pub(crate) mod accounts;
pub(crate) mod actions;
pub(crate) mod balances;
pub(crate) mod bank_account;
pub(crate) mod bank_details;
pub(crate) mod cancelling;
mod checks;
pub(crate) mod decisions;
mod export;
pub(crate) mod former;
mod forms;
pub(crate) mod fund;
pub(crate) mod funding;
pub(crate) mod opening;
mod orders;
pub(crate) mod parts;
pub(crate) mod report;
pub(crate) mod request;
mod row;
pub(crate) mod screen;
pub(crate) mod statement;
pub(crate) mod statement_row;
pub(crate) mod transfers;
mod work;

use folkmoot_journal::Group;
use folkmoot_services::books;
pub(crate) use folkmoot_services::books::{Line, Payment, latest_lines};
pub(crate) use work::Work;

use crate::request::RequestContext;

impl RequestContext {
    /// Returns the denomination of a group's books, if it keeps any.
    pub(crate) fn books_denom(&self, group: &Group) -> Option<String> {
        books::denom(self.services(), group)
    }

    /// Formats an amount of a currency such as `EUR`, given in its smallest unit.
    pub(crate) fn price(&self, units: i64, currency: &str) -> String {
        let denom = folkmoot_api::books::denom(currency);
        self.words.price(
            units,
            self.words.decimals(&denom),
            &self.words.denomination(&denom),
        )
    }

    /// Formats a day that is written as `2027-01-04`, with its year.
    fn full_day(&self, day: &str) -> String {
        self.words
            .full_date(self.words.read_date(day).unwrap_or_default())
    }

    /// Returns the denomination in which a group usually counts.
    pub(crate) fn usual_denom(&self, group: &Group) -> String {
        (self.books_denom(group)).unwrap_or_else(|| self.site.settings.denom.clone())
    }
}

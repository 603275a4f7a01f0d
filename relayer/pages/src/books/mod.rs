//! The pages of a group's books. [`folkmoot_services::books`] does the work, and checks permissions.

pub(crate) mod actions;
pub(crate) mod bank_details;
pub(crate) mod decisions;
mod forms;
pub(crate) mod funding;
mod links;
mod orders;
pub(crate) mod request;
pub(crate) mod screen;
mod unpaid;
mod work;

use folkmoot_journal::Group;
use folkmoot_services::books;
pub(crate) use folkmoot_services::books::{Line, Payment, consequences, latest_lines};
pub(crate) use links::{receipt_link, tasks};
pub(crate) use unpaid::Unpaid;
pub(crate) use work::Work;

use crate::request::RequestContext;

impl RequestContext {
    /// Returns the denomination of a group's books, if it keeps any.
    pub(crate) fn books_denom(&self, group: &Group) -> Option<String> {
        books::denom(self.services(), group)
    }

    /// Returns the denomination in which a group usually counts.
    pub(crate) fn usual_denom(&self, group: &Group) -> String {
        (self.books_denom(group)).unwrap_or_else(|| self.site.settings.denom.clone())
    }
}

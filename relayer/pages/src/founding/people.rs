//! The founding members, with the dates and amounts that their list gives.

use std::collections::HashMap;

use folkmoot_input::AmountFormat;
use folkmoot_input::members::{Member, days_in, order_of_days};
use folkmoot_input::statement::DateOrder;
use folkmoot_services::founding::{Listed, PersonDetails, read_joining_date};
use folkmoot_words::say;
use jiff::civil::Date;

use crate::books::accounts::fields::amount;
use crate::request::RequestContext;
use crate::ui::Form;

/// The most rows that are reported at once.
const MAX_ERRORS: usize = 20;

pub(super) struct FoundingMember {
    /// A founder who isn't in the list has a row with only a name.
    pub(super) row: Member,
    /// The name, with the address or the row if somebody else has the same name.
    pub(super) label: String,
    pub(super) term_end: Option<Date>,
    pub(super) details: PersonDetails,
}

#[derive(Default)]
pub(super) struct FoundingMembers {
    pub(super) all: Vec<FoundingMember>,
    /// Asks about a date that could start with the day or the month.
    pub(super) date_question: Option<String>,
    pub(super) asks_share_value: bool,
}

/// How one list writes its dates and amounts.
struct Notation<'a> {
    req: &'a RequestContext,
    order: DateOrder,
    /// `None` if the group keeps no books.
    denom: Option<&'a str>,
    /// The value of one share, if the list counts them.
    share_value: Option<u64>,
}

impl FoundingMembers {
    /// Reports unreadable cells as errors of the list.
    pub(super) fn read(
        form: &mut Form<'_>,
        rows: Vec<(Listed, Member)>,
        denom: Option<&str>,
    ) -> Self {
        let req = form.req;
        let mut members = Self {
            asks_share_value: denom.is_some()
                && rows.iter().any(|(_, row)| row.details.may_count_shares),
            ..Self::default()
        };
        let order = members.date_order(form, &rows);
        let share_value = denom
            .filter(|_| members.asks_share_value)
            .and_then(|denom| amount(form, "share-value", denom));
        let Some(order) = order.filter(|_| share_value.is_some() || !members.asks_share_value)
        else {
            return members;
        };
        let notation = Notation {
            req,
            order,
            denom,
            share_value,
        };
        let mut errors = Vec::new();
        for (person, row) in rows {
            match notation.member(person, &row) {
                Ok(member) => members.all.push(member),
                Err(fault) => {
                    let name = req.words.quoted(&row.name);
                    errors.push(say!(
                        req.words,
                        "fault-in-row",
                        row = row.line,
                        line = name,
                        fault = fault
                    ));
                }
            }
        }
        errors.truncate(MAX_ERRORS);
        form.add_error("members", errors.join("\n"));
        members.label_namesakes();
        members
    }

    fn date_order(&mut self, form: &mut Form<'_>, rows: &[(Listed, Member)]) -> Option<DateOrder> {
        let words = &form.req.words;
        let cells = rows.iter().flat_map(|(_, row)| {
            [
                row.details.term_end.as_deref(),
                row.details.joined.as_deref(),
            ]
        });
        match order_of_days(&Vec::from_iter(cells.flatten())) {
            Ok(order) => Some(order),
            Err(cell) => {
                self.date_question =
                    Some(say!(words, "wizard-date-order", cell = words.quoted(cell)));
                let options = [
                    (DateOrder::DayFirst, "day"),
                    (DateOrder::MonthFirst, "month"),
                ];
                form.choice(
                    "list-dates",
                    options.map(|(order, name)| (order, name.to_owned(), String::new())),
                )
            }
        }
    }

    fn label_namesakes(&mut self) {
        let mut counts: HashMap<String, usize> = HashMap::new();
        for member in &self.all {
            *counts.entry(member.label.clone()).or_default() += 1;
        }
        for member in &mut self.all {
            if counts[&member.label] > 1 {
                let row = &member.row;
                let distinction = row.email.clone().unwrap_or_else(|| row.line.to_string());
                member.label = format!("{} ({distinction})", row.name);
            }
        }
    }
}

impl Notation<'_> {
    fn member(&self, person: Listed, row: &Member) -> Result<FoundingMember, String> {
        let cells = &row.details;
        let term = cells
            .term_end
            .as_deref()
            .map(|cell| self.days(cell))
            .transpose()?;
        Ok(FoundingMember {
            label: row.name.clone(),
            term_end: term.map(|(_, last)| last),
            details: PersonDetails {
                person,
                offices: Vec::new(),
                joined_on: cells
                    .joined
                    .as_deref()
                    .map(|cell| read_joining_date(self.req.services(), cell, self.order))
                    .transpose()?,
                share: cells
                    .share
                    .as_deref()
                    .map_or(Ok(0), |cell| self.share(cell))?,
                owed: cells
                    .owed
                    .as_deref()
                    .map_or(Ok(0), |cell| self.amount(cell))?,
            },
            row: row.clone(),
        })
    }

    fn days(&self, cell: &str) -> Result<(Date, Date), String> {
        let words = &self.req.words;
        days_in(cell, self.order)
            .ok_or_else(|| say!(words, "fault-listed-day", cell = words.quoted(cell)))
    }

    fn share(&self, cell: &str) -> Result<i64, String> {
        let units = match self.share_value {
            Some(value) => {
                let total = self.amount(cell)?.checked_mul(value.cast_signed());
                total.ok_or_else(|| self.req.t("fault-amount-large"))? / self.amount("1")?
            }
            None => self.amount(cell)?,
        };
        match units {
            0.. => Ok(units),
            _ => Err(self.req.t("problem-negative-share")),
        }
    }

    fn amount(&self, cell: &str) -> Result<i64, String> {
        let words = &self.req.words;
        let denom = self
            .denom
            .ok_or_else(|| self.req.t("fault-amounts-need-books"))?;
        let currency = words.denomination(denom);
        let decimals = words.decimals(denom);
        let read = AmountFormat::new(&currency, decimals, words.decimal_mark()).read_cell(cell);
        // The stricter reader words the error.
        read.or_else(|_| words.parse_money(cell, &currency, decimals))
            .map_err(|fault| {
                say!(
                    words,
                    "fault-listed-amount",
                    cell = words.quoted(cell),
                    currency = currency,
                    fault = fault
                )
            })
    }
}

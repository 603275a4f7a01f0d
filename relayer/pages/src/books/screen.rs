//! The bookkeeping screen: entries to confirm, payments to make, the bank's statement, and the bookkeeper's export.

use std::collections::HashMap;

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_protocol::site::{BankComparison, BooksItem, BooksStatus};

use super::debts::{self, Debt};
use super::income::{self, Pending, date_of};
use super::lines::{ENTRY, Line, in_force, itemise};
use super::payments::{self, Due, Made};
use super::statement;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page, Text};

#[derive(Template)]
#[template(path = "screens/books.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    pending: Vec<Pending<'a>>,
    due: Vec<Due<'a>>,
    debts: Vec<Debt<'a>>,
    bank: Option<BankComparison>,
    /// `None` unless the visitor keeps the books.
    forms: Option<Forms<'a>>,
}

struct Forms<'a> {
    income: Form<'a>,
    import: Form<'a>,
    /// Records all the income that only the bank shows.
    record_missing: Form<'a>,
    reverse: Option<Form<'a>>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, mut page) = (req.group()?, Page::named(req, "books"));
    let (own, denom) = (req.member_of(group)?, super::require_books(req, group)?);
    let (lines, made) = (itemise(req, group), payments::made(req, group).await?);
    export(&mut page, group, &denom, &lines, &made);
    let (lines, is_keeper, mut due) = (
        in_force(lines),
        super::is_keeper(req, group, own),
        Vec::new(),
    );
    for line in lines
        .iter()
        .filter(|line| payments::is_due(&line.movement, line.repeat, &made))
    {
        due.push(payments::due(&mut page, group, own, line).await?);
    }
    let comparison = statement::compare(req, group, &denom, &lines, &made).await?;
    let mut forms = None;
    if is_keeper {
        let record_missing = Form::new(req, "record-missing");
        let missing = comparison.as_ref().map(|one| &one.missing);
        if let Some(income) =
            missing.filter(|one| record_missing.is_sent() && !one.items.is_empty())
        {
            page.attempt(income.record(req, group, &denom).await);
        }
        forms = Some(Forms {
            income: income::form(&mut page, group, &denom).await,
            import: statement::import_form(&mut page, group, &denom).await,
            record_missing,
            reverse: income::reversal_form(&mut page, group, &denom, &lines).await,
        });
    }
    if !req.query_param("paid").is_empty() {
        page.success(req.t("marked-paid"));
    }
    let bank = comparison.map(|mut found| {
        if !is_keeper {
            found.missing.items.clear();
            found.unexplained.clear();
        }
        let missing = found.missing.items.iter();
        BankComparison {
            agrees: found.agrees,
            summary: found.summary,
            missing: missing
                .map(|item| item.in_words(req, group, &denom))
                .collect(),
            unexplained: found.unexplained,
            absent: found.absent,
        }
    });
    let pending = income::to_confirm(&mut page, group, own).await;
    let debts = debts::list(&mut page, group, is_keeper).await;
    let screen = Screen {
        req,
        debts,
        pending,
        due,
        bank,
        forms,
    };
    if req.wants_json() && req.posted.is_empty() {
        return Ok(screen.into_json());
    }
    page.screen(&screen);
    page.finish()
}

impl Screen<'_> {
    /// Returns the screen's contents for `folkmoot books status`.
    fn into_json(self) -> Answer {
        let to_confirm = self.pending.into_iter().map(|one| BooksItem {
            id: one.reference,
            heading: one.heading,
            details: one.items,
        });
        let to_pay = self.due.into_iter().map(|one| {
            let links = one.links.into_iter().map(|link| link.text);
            BooksItem {
                id: one.key,
                heading: one.heading,
                details: links.chain(one.bank_details).chain(one.warning).collect(),
            }
        });
        let status = BooksStatus {
            to_confirm: to_confirm.collect(),
            to_pay: to_pay.collect(),
            debts: self.debts.into_iter().map(|one| one.text).collect(),
            bank: self.bank,
        };
        Answer::json(status)
    }
}

fn export(
    page: &mut Page<'_>,
    group: &Group,
    denom: &str,
    lines: &[Line<'_>],
    made: &HashMap<String, Made>,
) {
    let req = page.req;
    let columns = [
        "date",
        "type",
        "who",
        "description",
        "in",
        "out",
        "currency",
        "paid",
        "reference",
        "proposal",
    ];
    let own = lines
        .iter()
        .filter(|line| line.movement.coin.denom == denom);
    page.export(
        "books",
        columns,
        own,
        |Line {
             movement,
             party,
             description,
             repeat,
             ..
         }| {
            let amount = |is_it: bool| {
                Some(req.amount(&movement.coin))
                    .filter(|_| is_it)
                    .unwrap_or_default()
            };
            let kind = match (movement.is_incoming, movement.cause == ENTRY) {
                (true, _) => "income",
                (false, true) => "reversal",
                (false, false) => "payment",
            };
            let made = made.get(&payments::key(movement, *repeat));
            let who = party
                .clone()
                .unwrap_or_else(|| req.address_link(group, &movement.other).text);
            [
                Text::of(date_of(req, movement.at)),
                Text::of(kind),
                who.into(),
                description.clone().unwrap_or_default().into(),
                amount(movement.is_incoming),
                amount(!movement.is_incoming),
                req.words.denomination(denom).into(),
                made.map(|made| Text::of(date_of(req, made.at)))
                    .unwrap_or_default(),
                made.map(|made| Text::of(&made.reference))
                    .unwrap_or_default(),
                movement.proposal.map(Text::of).unwrap_or_default(),
            ]
        },
    );
}

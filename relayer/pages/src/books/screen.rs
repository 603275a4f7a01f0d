//! The bookkeeping screen: the outstanding work, income, the bank's statement, and the bookkeeper's export.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::books::{self, LedgerKind, LedgerRow, Reconciliation, Status};
use folkmoot_words::say;

use super::income;
use super::work::Work;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page, Text};

const COLUMNS: [&str; 10] = [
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

#[derive(Template)]
#[template(path = "screens/books.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    lead: String,
    work: Work<'a>,
    /// False for a joint group, whose money is on its account holder's statement.
    has_account: bool,
    /// A sentence for each joint group whose money is in this account.
    held: Vec<String>,
    bank: Option<Reconciliation>,
    /// `None` unless the visitor keeps the books.
    forms: Option<Forms<'a>>,
}

struct Forms<'a> {
    income: Form<'a>,
    import: Form<'a>,
    record_missing: Form<'a>,
    reverse: Option<Form<'a>>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "books");
    if req.query_param("table") == "books" {
        let rows = books::ledger(req.services(), group).await?;
        page.export("books", COLUMNS, rows, |row| cells(req, group, row));
        return page.finish();
    }
    let status = books::status(req.services(), group).await?;
    if req.wants_json() && req.posted.is_empty() {
        return Ok(Answer::json(books::released_status(&req.words, &status)));
    }
    if !group.history.movements.is_empty() {
        page.offer_export("books");
    }
    let forms = Forms {
        income: income::form(&mut page, group, &req.usual_denom(group)).await,
        import: income::import_form(&mut page, group).await,
        record_missing: income::missing_form(&mut page, group).await,
        reverse: income::reversal_form(&mut page, group).await,
    };
    let screen = Screen {
        req,
        work: Work::new(&mut page, group, &status).await,
        lead: match &status.joint {
            Some(joint) => say!(
                req.words,
                "books-lead-joint",
                group = req.words.quoted(&joint.account_holder.name)
            ),
            None => req.t("books-lead"),
        },
        has_account: status.joint.is_none(),
        held: held(req, &status),
        forms: status.may_record.then_some(forms),
        bank: status.bank,
    };
    page.screen(&screen);
    page.finish()
}

fn held(req: &RequestContext, status: &Status) -> Vec<String> {
    let words = &req.words;
    let sentences = status.held.iter().map(|held| {
        say!(
            words,
            "books-held",
            amount = words.money(&held.money.coin()),
            venture = words.quoted(&held.venture.name)
        )
    });
    sentences.collect()
}

fn cells(req: &RequestContext, group: &Group, row: LedgerRow) -> [Text; 10] {
    let coin = row.money.coin();
    let day = |at| Text::of(books::date_of(req.services(), at));
    let amount_if = |applies: bool| match applies {
        true => req.amount(&coin),
        false => Text::default(),
    };
    [
        day(row.at),
        Text::of(match row.kind {
            LedgerKind::Income => "income",
            LedgerKind::Reversal => "reversal",
            LedgerKind::Payment => "payment",
        }),
        match req.read_address(&row.party) {
            Ok(address) => req.address_link(group, &address).text.into(),
            Err(_) => row.party.into(),
        },
        row.description.into(),
        amount_if(row.is_incoming),
        amount_if(!row.is_incoming),
        req.words.denomination(&coin.denom).into(),
        row.paid_at.map(day).unwrap_or_default(),
        row.bank_reference.into(),
        row.proposal.map(Text::of).unwrap_or_default(),
    ]
}

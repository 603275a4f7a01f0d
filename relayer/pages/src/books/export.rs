//! The downloads for a bookkeeper.

use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_services::books::bank_ledger::{self, BankLedgerRow};
use folkmoot_services::books::{self, Category, LEDGER_COLUMNS, LedgerRow};

use crate::request::{Reply, RequestContext};
use crate::ui::{Page, Text};

/// The columns that the ledger also has are in the same places, so that one set of import rules reads both files.
const BANK_COLUMNS: [&str; 9] = [
    "date",
    "type",
    "who",
    "description",
    "in",
    "out",
    "currency",
    "books",
    "reference",
];

pub(super) async fn ledger(req: &RequestContext, group: &Group) -> Reply {
    let rows = books::ledger(req.services(), group).await?;
    let mut page = Page::named(req, "books");
    let rows = rows.into_iter().flat_map(LedgerRow::split);
    page.export("books", LEDGER_COLUMNS, rows, |(row, category)| {
        with_category(cells(req, group, row), category)
    });
    page.finish()
}

pub(super) async fn bank_account(req: &RequestContext, group: &Group) -> Reply {
    let rows = bank_ledger::rows(req.services(), group).await?;
    let mut page = Page::named(req, "books");
    let rows = rows.into_iter().flat_map(split);
    page.export("bank", BANK_COLUMNS, rows, |(row, category)| {
        with_category(bank_cells(req, group, row), Some(category))
    });
    page.finish()
}

fn split(mut whole: BankLedgerRow) -> impl Iterator<Item = (BankLedgerRow, Category)> {
    std::mem::take(&mut whole.parts)
        .into_iter()
        .map(move |part| {
            let mut row = whole.clone();
            row.money.amount = part.amount.into();
            row.party = part.member.unwrap_or(row.party);
            (row, part.category)
        })
}

/// The category comes last, so that bookkeepers' import rules find the other columns in their places.
fn with_category<const N: usize>(mut cells: [Text; N], category: Option<Category>) -> [Text; N] {
    if let Some(last) = cells.last_mut() {
        *last =
            std::mem::take(last).exported(Text::CATEGORY, category.map_or("", Category::as_str));
    }
    cells
}

fn in_and_out(req: &RequestContext, coin: &Coin, is_incoming: bool) -> [Text; 2] {
    if is_incoming {
        [req.amount(coin), Text::default()]
    } else {
        [Text::default(), req.amount(coin)]
    }
}

fn cells(req: &RequestContext, group: &Group, row: LedgerRow) -> [Text; 10] {
    let coin = row.money.coin();
    let [received, paid] = in_and_out(req, &coin, row.is_incoming);
    [
        row.date.into(),
        Text::of(row.kind.as_str()),
        match req.read_address(&row.party) {
            Ok(address) => req.address_link(group, &address).text.into(),
            Err(_) => row.party.into(),
        },
        row.description.into(),
        received,
        paid,
        req.words.denomination(&coin.denom).into(),
        row.paid_on.unwrap_or_default().into(),
        row.bank_reference.into(),
        row.proposal.map(Text::of).unwrap_or_default(),
    ]
}

fn bank_cells(req: &RequestContext, group: &Group, row: BankLedgerRow) -> [Text; 9] {
    let coin = row.money.coin();
    let [received, paid] = in_and_out(req, &coin, row.is_incoming);
    let kind = if row.books.address == group.address() {
        "own"
    } else {
        "held"
    };
    [
        row.date.into(),
        Text::of(kind),
        row.party.into(),
        row.description.into(),
        received,
        paid,
        req.words.denomination(&coin.denom).into(),
        row.books.name.into(),
        row.bank_reference.into(),
    ]
}

//! The downloads for a bookkeeper.

use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_services::books::bank_ledger::{self, BankLedgerRow};
use folkmoot_services::books::{self, LEDGER_COLUMNS, LedgerRow};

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
    page.export("books", LEDGER_COLUMNS, rows, |row| cells(req, group, row));
    page.finish()
}

pub(super) async fn bank_account(req: &RequestContext, group: &Group) -> Reply {
    let rows = bank_ledger::rows(req.services(), group).await?;
    let mut page = Page::named(req, "books");
    page.export("bank", BANK_COLUMNS, rows, |row| {
        bank_cells(req, group, row)
    });
    page.finish()
}

fn in_and_out(req: &RequestContext, coin: &Coin, is_incoming: bool) -> [Text; 2] {
    match is_incoming {
        true => [req.amount(coin), Text::default()],
        false => [Text::default(), req.amount(coin)],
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
    let kind = match row.books.address == group.address() {
        true => "own",
        false => "held",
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

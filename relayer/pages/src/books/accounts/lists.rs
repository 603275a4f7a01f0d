//! The list of all accounts, and the register of share capital.

use std::collections::BTreeSet;

use askama::Template;
use cosmwasm_std::Coin;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::books::accounts::{Directory, DuesAccounts, Fund, account_path};
use folkmoot_services::books::unreadable;
use folkmoot_services::books::{self, funding};
use folkmoot_services::permissions::Operation;
use folkmoot_services::query::Query;
use folkmoot_words::{Words, say};

use super::card::AccountCard;
use super::corrections::{Corrections, Folds, report_outcome};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, Page, Table, Text};

#[derive(Template)]
#[template(path = "screens/member_accounts.html")]
struct Accounts<'a> {
    req: &'a RequestContext,
    filter: Form<'a>,
    table: Table,
}

#[derive(Template)]
#[template(path = "screens/share_capital.html")]
struct Capital<'a> {
    req: &'a RequestContext,
    own: Vec<AccountCard<'a>>,
    /// The total and the register, for an officer.
    register: Option<(String, Table)>,
    payments: Text,
    folds: Folds<'a>,
    stakes: Option<Form<'a>>,
}

/// Links a name to its account. Exports have the number too.
pub(super) fn name_cell(
    req: &RequestContext,
    group: &Group,
    directory: &Directory<'_>,
    number: SeatId,
) -> Text {
    let exported = format!(
        "{} ({number})",
        req.words.foreign(directory.plain_name(number))
    );
    Text::link(directory.name(number), account_path(group, number)).valued(exported)
}

/// Shows an amount with its currency. Exports have the bare number. A payment in advance is negative.
fn amount_cell(req: &RequestContext, units: i64, denom: &str) -> Text {
    let currency = folkmoot_api::books::currency(denom).unwrap_or_default();
    Text::from(req.price(units, currency))
        .valued(Words::default().minor_units(units, req.words.decimals(denom)))
        .exported("minor_units", units)
        .styled("figure")
}

pub(super) fn dues_table(
    page: &mut Page<'_>,
    id: &'static str,
    group: &Group,
    accounts: &DuesAccounts<'_>,
    numbers: &BTreeSet<SeatId>,
) -> Table {
    let req = page.req;
    let denom = req.usual_denom(group);
    let columns = ["member", "dues-paid", "dues-short", "dues-reference"];
    let rows = accounts
        .directory
        .first_by_name(numbers, page.rows_needed(id));
    page.counted_table(id, columns, numbers.len(), rows, |number| {
        let account = accounts.account(number);
        let paid = Coin::new(account.paid, &denom);
        let note = account.unconfirmed.map(|units| {
            let amount = req.words.money(&Coin::new(units.unsigned_abs(), &denom));
            format!("{}: {amount}", req.t("to-confirm"))
        });
        [
            name_cell(req, group, &accounts.directory, number).noted(note.unwrap_or_default()),
            Text {
                text: req.words.money(&paid),
                ..req.amount(&paid)
            },
            amount_cell(req, accounts.owed(number), &denom),
            Text::of(books::printed_reference(&account.reference)).styled("unbroken"),
        ]
    })
}

pub(crate) async fn all(req: &RequestContext) -> Reply {
    let cx = req.services();
    let group = req.group()?;
    let mut page = Page::named(req, "member-accounts");
    let mut filter = Form::filter(req);
    let search = filter.line("search", MAX_NAME).unwrap_or_default();
    page.check(&filter);
    let table = if cx.may(group, Operation::ReadArrears) {
        let accounts = DuesAccounts::of_all(cx, group).await?;
        dues_table(
            &mut page,
            "member-accounts",
            group,
            &accounts,
            &BTreeSet::from_iter(accounts.search(&search)),
        )
    } else {
        // During a vacancy, a voter can ask for a correction without seeing the account.
        books::require_statement(cx, group)?;
        let directory = Directory::new(cx, group);
        let query = Query::new(&search);
        let found = directory
            .all()
            .into_iter()
            .filter(|(_, name)| query.matches(&[*name]));
        let found: BTreeSet<_> = found.map(|(number, _)| number).collect();
        let rows = directory.first_by_name(&found, page.rows_needed("member-accounts"));
        page.counted_table("member-accounts", ["member"], found.len(), rows, |number| {
            [name_cell(req, group, &directory, number)]
        })
    };
    if let Some(warning) = unreadable::warning(req.services(), group.address()).await? {
        page.warning(warning);
    }
    page.screen(&Accounts { req, filter, table });
    page.finish()
}

fn register(
    page: &mut Page<'_>,
    group: &Group,
    accounts: &DuesAccounts<'_>,
    denom: &str,
) -> (String, Table) {
    let req = page.req;
    let currency = folkmoot_api::books::currency(denom).unwrap_or_default();
    let (holders, total) = accounts.shareholders();
    let holders = BTreeSet::from_iter(holders);
    let rows = accounts
        .directory
        .first_by_name(&holders, page.rows_needed("capital"));
    let columns = ["member", "capital"];
    let table = page.counted_table("capital", columns, holders.len(), rows, |number| {
        let capital = accounts.account(number).capital.unwrap_or_default();
        let amount = amount_cell(req, capital, denom);
        [name_cell(req, group, &accounts.directory, number), amount]
    });
    (
        say!(
            req.words,
            "capital-held",
            amount = req.price(total, currency)
        ),
        table,
    )
}

async fn stakes_switch<'a>(page: &mut Page<'a>, group: &Group) -> Result<Form<'a>, Refusal> {
    let req = page.req;
    let is_on = funding::offers_stakes(req.services(), group).await?;
    let form = Form::new(req, if is_on { "stakes-off" } else { "stakes-on" });
    if form.is_sent() {
        let result = funding::switch_stakes(req.services(), group, !is_on).await;
        page.redirect_after(result.map(|()| paths::below(group.address(), "treasury")));
    }
    Ok(form)
}

pub(crate) async fn capital(req: &RequestContext) -> Reply {
    let cx = req.services();
    let group = req.group()?;
    let denom = books::require_running(cx, group)?;
    let mut page = Page::named(req, "capital");
    report_outcome(&mut page);
    let mut screen = Capital {
        req,
        own: AccountCard::own(req, group).await?,
        register: None,
        payments: req.link(
            "page-member-payments",
            paths::below(group.address(), "dues/payments"),
        ),
        folds: Folds::default(),
        stakes: None,
    };
    if let Some(mut corrections) = Corrections::new(req, group, None).await? {
        corrections.add_list("opening-capital", group, Fund::Capital, &denom);
        screen.folds = corrections.handle(&mut page, group).await;
        if !funding::uses_stakes(group) {
            screen.stakes = Some(stakes_switch(&mut page, group).await?);
        }
    }
    if cx.may(group, Operation::ReadArrears) {
        let accounts = DuesAccounts::of_all(cx, group).await?;
        screen.register = Some(register(&mut page, group, &accounts, &denom));
    }
    if let Some(warning) = unreadable::warning(req.services(), group.address()).await? {
        page.warning(warning);
    }
    page.screen(&screen);
    page.finish()
}

//! The `books` commands on a site without the REST routes.

use std::path::Path;

use folkmoot_api::books::Entry;
use folkmoot_api::msg::{ExecuteMsg, SeatId};
use folkmoot_protocol::site::{BankDetails, BooksStatus};
use folkmoot_services::books::Payee;
use folkmoot_words::spreadsheet_time;

use super::browser::read_json;
use crate::signing::web_app::WebApp;
use crate::{CliError, Output};

fn page(group: &str) -> String {
    format!("/groups/{group}/books")
}

pub async fn status(app: &WebApp, group: &str) -> Result<BooksStatus, CliError> {
    read_json(app.get(&format!("{}?format=json", page(group))).await?).await
}

pub async fn export(app: &WebApp, group: &str, output: &mut Output) -> Result<(), CliError> {
    app.print_table(&page(group), "books", output).await
}

pub async fn mark_paid(
    app: &WebApp,
    group: &str,
    id: &str,
    reference: &str,
) -> Result<(), CliError> {
    let form = format!("mark-paid{id}");
    let fields = [("form", form.as_str()), ("bank-reference", reference)];
    app.submit(&page(group), &fields, None).await.map(drop)
}

pub async fn import(app: &WebApp, group: &str, file: &Path) -> Result<(), CliError> {
    let fields = [("form", "import-statement")];
    app.submit(&page(group), &fields, Some(file))
        .await
        .map(drop)
}

pub struct IncomeForm<'a> {
    /// As it was typed.
    pub amount: &'a str,
    pub description: &'a str,
    pub payer: Option<SeatId>,
    /// In Unix seconds.
    pub at: u64,
}

/// Stores the details of income, and returns the entry that refers to them.
pub async fn record_income(
    app: &WebApp,
    group: &str,
    income: IncomeForm<'_>,
) -> Result<Entry, CliError> {
    let payer = income
        .payer
        .map(|seat| seat.to_string())
        .unwrap_or_default();
    let time = spreadsheet_time(income.at);
    let fields = [
        ("form", "record-income"),
        ("amount", income.amount),
        ("income-for", income.description),
        ("payer", payer.as_str()),
        ("date", time.split(' ').next().unwrap_or_default()),
    ];
    let path = format!("{}?format=json", page(group));
    read_json(app.post(&path, &fields, None).await?).await
}

pub struct PaymentForm<'a> {
    pub payee: &'a Payee,
    /// As it was typed.
    pub amount: &'a str,
    pub description: &'a str,
    pub receipt: Option<&'a Path>,
}

/// Stores a request for a payment, and returns the proposal that the site has drafted.
pub async fn request_payment(
    app: &WebApp,
    group: &str,
    payment: PaymentForm<'_>,
) -> Result<ExecuteMsg, CliError> {
    let (kind, field, value) = match payment.payee {
        Payee::Me => ("me", "seat", String::new()),
        Payee::Member(seat) => ("member", "seat", seat.to_string()),
        Payee::Supplier { name, .. } => ("supplier", "supplier", name.clone()),
        Payee::Group(address) => ("group", "group", address.clone()),
    };
    let bank_details = match payment.payee {
        Payee::Supplier { bank_details, .. } => bank_details.as_str(),
        Payee::Me | Payee::Member(_) | Payee::Group(_) => "",
    };
    let fields = [
        ("form", "review"),
        ("title", payment.description),
        ("amount", payment.amount),
        (field, value.as_str()),
        ("supplier-bank", bank_details),
    ];
    let page = format!("/groups/{group}/payments/new?payee={kind}&format=json");
    read_json(app.post(&page, &fields, payment.receipt).await?).await
}

fn bank_details_page(group: &str) -> String {
    format!("/groups/{group}/bank-details")
}

pub async fn bank_details(app: &WebApp, group: &str) -> Result<BankDetails, CliError> {
    let path = format!("{}?format=json", bank_details_page(group));
    read_json(app.get(&path).await?).await
}

pub async fn keep_bank_details(app: &WebApp, group: &str) -> Result<(), CliError> {
    let fields = [("form", "keep-bank-details")];
    app.submit(&bank_details_page(group), &fields, None)
        .await
        .map(drop)
}

/// `sign` checks the site's message, and returns its signature. Returns the page for any further signatures.
pub async fn change_bank_details(
    app: &WebApp,
    group: &str,
    details: &str,
    sign: impl AsyncFnOnce(&str) -> Result<String, CliError>,
) -> Result<Option<String>, CliError> {
    let fields = [("form", "review"), ("bank-details", details)];
    let sign_page = app.submit(&bank_details_page(group), &fields, None).await?;
    let text: String = read_json(app.get(&format!("{sign_page}?format=json")).await?).await?;
    let signature = sign(&text).await?;
    let fields = [("form", "sign"), ("signature", signature.as_str())];
    let next = app.submit(&sign_page, &fields, None).await?;
    Ok((next == sign_page).then_some(next))
}

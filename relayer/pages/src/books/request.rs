//! The form with which any member asks for a payment from the books, and the download of its receipt.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::limits::{MAX_NAME, MAX_TITLE};
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, SeatView, Text as Written};
use folkmoot_journal::Group;
use folkmoot_services::seal::seal;
use folkmoot_words::say;

use super::bank_details::{self, MAX_DETAILS};
use super::records::{Party, Payment};
use crate::discussion::files::MAX_FILE;
use crate::error::Refusal;
use crate::register::{PrivateText, TextKind};
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Buttons, Form, FormScreen, Notice, Page, Text};
use crate::{paths, signing};

/// The most that a group's receipts can take together, in bytes of base64.
const MAX_RECEIPTS: i64 = 500_000_000;
/// The longest explanation, in bytes.
const MAX_TEXT: usize = 4_000;
/// The values of the query parameter `payee`.
const PAYEES: [&str; 4] = ["me", "member", "supplier", "group"];

struct Request {
    payment: Payment,
    amount: Coin,
    text: Option<String>,
    /// The role whose allowance pays, instead of a vote.
    role: Option<String>,
    file_name: Option<String>,
    /// A group that is paid at its own address, so that it can see the debt. Such a payment has no private record.
    to_group: Option<String>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, words) = (req.group()?, &req.words);
    let (own, denom) = (req.member_of(group)?, super::require_books(req, group)?);
    let mut page = Page::new(req, req.t("money-request"));
    let payee = PAYEES
        .into_iter()
        .find(|one| *one == req.query_param("payee"))
        .unwrap_or(PAYEES[0]);
    let mut form = Form::new(req, "review").prefilled();
    let request = read(&mut form, group, own, &denom, payee);
    if let Some(request) = form.submitted(request) {
        page.attempt(request.submit(req, group).await);
    }
    if payee == "me" && bank_details::load(req, group, own).await?.current.is_none() {
        let link = req.link(
            "add-bank-details",
            paths::below(group.address(), "bank-details"),
        );
        page.notice(Notice::Warning(
            req.t("bank-details-missing"),
            Buttons::new([link]),
        ));
    }
    let mut screen = FormScreen::new(form).intro([req.t("request-about")]);
    let tab = |one| {
        (
            Text::link(words.term("payee", one), page.url_with(&[("payee", one)])),
            one == payee,
        )
    };
    screen.tabs = PAYEES.map(tab).into();
    screen.show_on(&mut page);
    page.finish()
}

fn read(
    form: &mut Form<'_>,
    group: &Group,
    own: &SeatView,
    denom: &str,
    payee: &str,
) -> Option<Request> {
    let description = form.line("title", MAX_TITLE);
    form.describe_as("payment-for");
    let amount = form
        .booked_amount(denom)
        .map(|units| Coin::new(units, denom));
    let to_group = (payee == "group").then(|| read_group(form, group, denom));
    let (payee, bank_details) = match payee {
        "group" => (
            to_group
                .flatten()
                .map(|other| Party::Named(other.name().to_owned())),
            None,
        ),
        "member" => (form.seat(group, |_| true).map(Party::Member), None),
        "supplier" => (
            form.line("supplier", MAX_NAME).map(Party::Named),
            form.optional(|form| form.lines("supplier-bank", MAX_DETAILS)),
        ),
        _ => (Some(Party::Member(own.seat)), None),
    };
    let file_name = to_group.is_none().then(|| read_receipt(form)).flatten();
    let text = form.optional(|form| form.lines("text", MAX_TEXT));
    let role = read_allowance(form, group, own, denom, amount.as_ref());
    Some(Request {
        payment: Payment {
            payee: payee?,
            description: description?,
            bank_details: bank_details.unwrap_or_default(),
            receipt: None,
        },
        amount: amount?,
        text,
        role,
        file_name,
        to_group: to_group.flatten().map(|other| other.address().to_owned()),
    })
}

/// Returns the name of the attached file, if there is one.
fn read_receipt(form: &mut Form<'_>) -> Option<String> {
    let file_name = form.optional(|form| form.file(MAX_TITLE));
    form.describe_as("receipt");
    let bytes = form.req.file.len() as u64;
    if file_name.is_some() && !(1..=MAX_FILE).contains(&bytes) {
        let error = say!(
            form.req.words,
            "fault-file-size",
            bytes = bytes,
            limit = MAX_FILE
        );
        form.add_error("file", error);
    }
    file_name
}

fn read_group<'a>(form: &mut Form<'a>, own: &Group, denom: &str) -> Option<&'a Group> {
    let (req, address) = (form.req, form.other_group(own)?);
    let found = req
        .chain
        .group(&address)
        .filter(|_| address != own.address());
    let found = found.filter(|other| req.books_denom(other).as_deref() == Some(denom));
    if found.is_none() {
        let currency = req.words.denomination(denom);
        form.add_error(
            "group",
            say!(req.words, "fault-payee-books", currency = currency),
        );
    }
    found
}

/// Reads the role whose allowance pays, if the member holds one that could.
fn read_allowance(
    form: &mut Form<'_>,
    group: &Group,
    own: &SeatView,
    denom: &str,
    amount: Option<&Coin>,
) -> Option<String> {
    let (req, words) = (form.req, &form.req.words);
    let roles = group.state.about.roles.iter();
    let held = roles.filter(|one| {
        group
            .holders_of(&one.role.name, req.now())
            .contains(&own.seat)
    });
    let allowances = held.filter_map(|one| Some((&one.role.name, &one.allowance.as_ref()?.left)));
    let allowances = Vec::from_iter(allowances.filter(|(_, left)| left.denom == denom).map(
        |(role, left)| {
            let label = say!(
                words,
                "from-allowance",
                role = words.quoted_name(role),
                left = words.money(left)
            );
            ((role, left), role.clone(), label)
        },
    ));
    let allowance =
        (!allowances.is_empty()).then(|| form.optional(|form| form.choice("pay-from", allowances)));
    let (role, left) = allowance.flatten().unzip();
    if let Some((left, amount)) = left
        .zip(amount)
        .filter(|(left, amount)| amount.amount > left.amount)
    {
        form.add_error(
            "amount",
            say!(
                words,
                "fault-overspent",
                left = words.money(left),
                needed = words.money(amount)
            ),
        );
    }
    role.cloned()
}

impl Request {
    /// Stores the record and its receipt, and prepares the proposal or the payment from an allowance.
    async fn submit(self, req: &RequestContext, group: &Group) -> Reply {
        let Self {
            mut payment,
            amount,
            text,
            role,
            file_name,
            to_group,
        } = self;
        let (wallet, mut texts) = (
            req.wallet.as_ref().ok_or_else(Refusal::members_only)?,
            Vec::new(),
        );
        if let Some(name) = file_name {
            check_room(req, group).await?;
            let file = PrivateText::new(TextKind::File, BASE64_STANDARD.encode(&req.file));
            payment.receipt = Some((name, file.reference()));
            texts.push(file);
        }
        let to = to_group.unwrap_or_else(|| {
            let record = PrivateText::record(&payment);
            let address = record.reference().address(&req.site.settings.prefix);
            texts.push(record);
            address.unwrap_or_default()
        });
        req.keep_private(group.address(), &texts).await?;
        let Some(role) = role else {
            let proposal = ProposalSpec {
                title: payment.description,
                text: text.map_or(Written::None, Written::Stored),
                actions: vec![Action::Spend {
                    to,
                    amount: vec![amount],
                    cycle: None,
                }],
                parties: Vec::new(),
            };
            let mut act = ExecuteMsg::Propose { proposal };
            if req.wants_json() {
                seal(req.services(), group, &mut act).await?;
                return Ok(Answer::json(act));
            }
            let name = "page-propose".to_owned();
            return signing::order(req, group, wallet, act, name, Vec::new()).await;
        };
        let summary = vec![
            ("payment-for", req.words.foreign(&payment.description)),
            ("amount", req.words.money(&amount)),
            ("to", payment.payee.name(req, group)),
        ];
        let act = ExecuteMsg::SpendAllowance {
            role,
            to,
            amount,
            reason: payment.description,
        };
        signing::order(
            req,
            group,
            wallet,
            act,
            "act-spend-allowance".to_owned(),
            summary,
        )
        .await
    }
}

async fn check_room(req: &RequestContext, group: &Group) -> Result<(), Refusal> {
    let used = sqlx::query_scalar(
        "SELECT CAST(coalesce(sum(length(body)), 0) AS BIGINT) FROM private_texts WHERE grp = $1 AND kind = 'file'",
    );
    let used: i64 = used
        .bind(group.address())
        .fetch_one(req.site.db.readers())
        .await?;
    match used < MAX_RECEIPTS {
        true => Ok(()),
        false => {
            Err(Refusal::conflict("receipts-of-group").because(format!("{used} > {MAX_RECEIPTS}")))
        }
    }
}

/// Serves a receipt to those who may read the group's register.
pub(crate) async fn receipt(req: &RequestContext) -> Reply {
    let group = req.group()?.address();
    req.readable.get(group).ok_or_else(Refusal::members_only)?;
    let found = sqlx::query_scalar(
        "SELECT body FROM private_texts WHERE grp = $1 AND hash = $2 AND kind = 'file'",
    );
    let found: Option<String> = found
        .bind(group)
        .bind(req.segment("id"))
        .fetch_optional(req.site.db.readers())
        .await?;
    let content = found.and_then(|body| BASE64_STANDARD.decode(body).ok());
    let content = content.ok_or_else(|| Refusal::missing("no-such-path"))?;
    Ok(Answer::Download(
        req.query_param("name").to_owned(),
        content,
    ))
}

//! The pages on which the treasurer says whose each payment is.

use askama::Template;
use cosmwasm_std::Coin;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use folkmoot_services::books::accounts::{
    self, AccountAmount, AccountChange, Directory, Fund, MemberPayment, NewCorrection,
    PaymentCredit,
};
use folkmoot_services::paging::PageQuery;
use folkmoot_services::permissions::Operation;
use folkmoot_words::say;
use serde_json::json;

use super::corrections::{finish, report_outcome};
use super::fields;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, Page, Text};

/// The field with the answer of the button that was pressed, as JSON.
const ANSWER: &str = "credit";

#[derive(Template)]
#[template(path = "screens/member_payments.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    title: String,
    rows: Vec<Row>,
    /// The value of the button that accepts all the suggestions on the page.
    accept_all: Option<String>,
    /// Set on a payment's own page.
    form: Option<Form<'a>>,
    links: Vec<Text>,
}

struct Row {
    href: String,
    description: String,
    details: String,
    amount: String,
    question: Option<String>,
    /// The value and the label of each button.
    answers: Vec<(String, String)>,
}

fn rows(req: &RequestContext, group: &Group, payments: &[MemberPayment]) -> Vec<Row> {
    let words = &req.words;
    let directory = Directory::new(req.services(), group);
    let denom = req.usual_denom(group);
    let money = |amount: i64| words.money(&Coin::new(amount.unsigned_abs(), &denom));
    let list = |parts: &[AccountAmount]| match parts {
        [] => req.t("dues-part-none"),
        _ => words.list(parts.iter().map(|part| {
            let name = directory.name(part.account);
            say!(
                words,
                "dues-part",
                name = name,
                amount = money(part.amount),
                fund = part.fund.as_str()
            )
        })),
    };
    let may_answer = req.services().may(group, Operation::KeepBooks);
    let mut rows = Vec::new();
    for payment in payments {
        let mut answers = Vec::new();
        for parts in [payment.suggested.clone(), payment.parts.clone(), Vec::new()] {
            let label = say!(words, "dues-count-as", parts = list(&parts));
            let credit = PaymentCredit {
                id: payment.id.clone(),
                parts,
            };
            let answer = (json!([credit]).to_string(), label);
            if may_answer && payment.question.is_some() && !answers.contains(&answer) {
                answers.push(answer);
            }
        }
        let sign = if payment.amount > 0 { '+' } else { '−' };
        rows.push(Row {
            href: paths::below(group.address(), &format!("dues/payments/{}", payment.id)),
            description: if payment.description.is_empty() {
                req.t("statement-no-description")
            } else {
                words.foreign(&payment.description)
            },
            details: format!("{} · {}", req.full_day(&payment.date), list(&payment.parts)),
            amount: format!("{sign}{}", money(payment.amount)),
            question: payment.question.clone(),
            answers,
        });
    }
    rows
}

async fn save(page: &mut Page<'_>, group: &Group, credits: Vec<PaymentCredit>, reason: String) {
    let req = page.req;
    let new = NewCorrection {
        change: AccountChange::Credit(credits),
        reason,
        version: None,
    };
    let result = accounts::correct(req.services(), group, new).await;
    finish(page, result, "corrected");
}

/// Starts a page, and handles a button that was pressed on it.
async fn start<'a>(req: &'a RequestContext, group: &Group, name: &str) -> (Page<'a>, Screen<'a>) {
    let mut page = Page::named(req, name);
    report_outcome(&mut page);
    if let Ok(credits) = serde_json::from_slice(req.form_value(ANSWER).as_bytes()) {
        save(&mut page, group, credits, String::new()).await;
    }
    let screen = Screen {
        req,
        title: req.words.term("page", name),
        rows: Vec::new(),
        accept_all: None,
        form: None,
        links: vec![req.link("page-dues", paths::below(group.address(), "dues"))],
    };
    (page, screen)
}

async fn show_page(req: &RequestContext, name: &str, only_questions: bool) -> Reply {
    let group = req.group()?;
    let (mut page, mut screen) = start(req, group, name).await;
    let query = PageQuery {
        cursor: req.query.get("cursor").cloned(),
        limit: None,
    };
    let found = accounts::payments_page(req.services(), group, only_questions, &query).await?;
    screen.rows = rows(req, group, &found.items);
    if only_questions && found.items.len() > 1 && req.services().may(group, Operation::KeepBooks) {
        let credits = found.items.into_iter().map(|payment| PaymentCredit {
            id: payment.id,
            parts: payment.suggested,
        });
        screen.accept_all = Some(json!(credits.collect::<Vec<_>>()).to_string());
    }
    if let Some(cursor) = &found.next {
        let href = paths::with(req.uri.path(), &[("cursor", cursor.as_str())]);
        screen
            .links
            .insert(0, req.link("dues-older-payments", href));
    }
    page.screen(&screen);
    page.finish()
}

pub(crate) async fn review(req: &RequestContext) -> Reply {
    show_page(req, "payments-to-review", true).await
}

pub(crate) async fn list(req: &RequestContext) -> Reply {
    show_page(req, "member-payments", false).await
}

fn read_parts(form: &mut Form<'_>, group: &Group, payment: &MemberPayment) -> Vec<AccountAmount> {
    let req = form.req;
    let directory = Directory::new(req.services(), group);
    let denom = req.usual_denom(group);
    let current = if payment.parts.is_empty() {
        &payment.suggested
    } else {
        &payment.parts
    };
    let mut parts = Vec::new();
    for fund in [Fund::Dues, Fund::Capital] {
        let lines = current.iter().filter(|part| part.fund == fund).map(|part| {
            let amount = req.words.amount(part.amount.unsigned_abs(), &denom);
            format!(
                "{} ({}): {amount}",
                directory.plain_name(part.account),
                part.account
            )
        });
        form.preset(
            fields::parts_field(fund),
            lines.collect::<Vec<_>>().join("\n"),
        );
        parts.extend(
            form.optional(|form| fields::parts(form, &directory, fund, &denom))
                .unwrap_or_default(),
        );
    }
    parts
}

pub(crate) async fn split(req: &RequestContext) -> Reply {
    let cx = req.services();
    let group = req.group()?;
    let payment = accounts::payment(cx, group, req.segment("id")).await?;
    let (mut page, mut screen) = start(req, group, "member-payment").await;
    let mut form = Form::new(req, "split-payment");
    let parts = read_parts(&mut form, group, &payment);
    let reason = if payment.parts.is_empty() {
        form.optional(|form| form.line("correction-reason", MAX_TITLE))
    } else {
        form.line("correction-reason", MAX_TITLE)
    };
    page.check(&form);
    if let Some(parts) = form.submitted(Some(parts)) {
        let credit = PaymentCredit {
            id: payment.id.clone(),
            parts,
        };
        save(&mut page, group, vec![credit], reason.unwrap_or_default()).await;
    }
    screen.rows = rows(req, group, &[payment]);
    screen.form = cx.may(group, Operation::KeepBooks).then_some(form);
    page.screen(&screen);
    page.finish()
}

//! Each partner's balance with a venture, as a short sum.

use askama::Template;
use folkmoot_services::books::joint_steps::{self, PartnerBalance, VentureBalances};
use folkmoot_words::say;

use super::actions::sign_entry;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page, Table};

const CORRECT: &str = "correct-books";
/// The partner's address follows this in a form's ID.
const CONFIRM: &str = "confirm-debt";
const COLUMNS: [&str; 4] = ["when", "former-purpose", "amount", "late-ratio"];

#[derive(Template)]
#[template(path = "screens/balances.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    title: String,
    view: &'a VentureBalances,
    correct: Option<Form<'a>>,
    sums: Vec<Sum<'a>>,
    late_entries: Table,
    back: String,
}

struct Sum<'a> {
    partner: &'a PartnerBalance,
    /// Each label with its amount.
    lines: Vec<(String, String)>,
    total: String,
    confirm: Option<Form<'a>>,
}

impl<'a> Sum<'a> {
    fn new(req: &'a RequestContext, partner: &'a PartnerBalance, currency: &str) -> Self {
        let lines = partner
            .lines
            .iter()
            .map(|line| (line.label.clone(), req.price(line.amount, currency)));
        Self {
            partner,
            lines: lines.collect(),
            total: req.price(partner.part.saturating_add(partner.owed), currency),
            confirm: partner
                .may_confirm
                .then(|| Form::about(req, CONFIRM, &partner.group.address)),
        }
    }
}

async fn submit(req: &RequestContext, venture: &str) -> Reply {
    let cx = req.services();
    let here = Answer::redirect(req.uri.path());
    if let Some(partner) = req.form_value("form").strip_prefix(CONFIRM) {
        joint_steps::confirm_debt(cx, req.group()?, venture, partner).await?;
        return Ok(here);
    }
    let draft = joint_steps::correct_books(cx, cx.group(venture)?, &req.csrf).await?;
    Ok(sign_entry(req, draft, "submit-correct-books")
        .await?
        .unwrap_or(here))
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let venture = req.segment("id");
    let view = joint_steps::view(req.services(), group, venture).await?;
    let title = say!(
        req.words,
        "balance-title",
        venture = req.words.quoted(&view.venture.name)
    );
    let mut page = Page::new(req, title.clone());
    if !req.form_value("form").is_empty() {
        page.attempt(Box::pin(submit(req, venture)).await);
    }
    let late_entries = page.table("late-entries", COLUMNS, &view.late_entries, |entry| {
        [
            req.full_day(&entry.date).into(),
            req.words.foreign(&entry.description).into(),
            req.price(entry.amount, &view.currency).into(),
            entry.ratio.clone().into(),
        ]
    });
    let may_correct = view
        .correction
        .as_ref()
        .is_some_and(|correction| correction.may_record);
    page.screen(&Screen {
        req,
        title,
        view: &view,
        correct: may_correct.then(|| Form::about(req, CORRECT, "")),
        sums: view
            .partners
            .iter()
            .map(|partner| Sum::new(req, partner, &view.currency))
            .collect(),
        late_entries,
        back: paths::below(group.address(), "books"),
    });
    page.finish()
}

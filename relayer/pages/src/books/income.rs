//! The forms that record income, reverse it, and import a bank statement.

use cosmwasm_std::Uint128;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use folkmoot_services::Error;
use folkmoot_services::books::{self, DraftEntry, NewIncome, UNREADABLE_STATEMENT};
use folkmoot_words::say;

use super::orders::{entry_summary, sign};
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Control, Form, Page};

async fn sign_entry(req: &RequestContext, draft: Result<DraftEntry, Error>) -> Reply {
    let draft = draft?;
    if req.wants_json() {
        return Ok(Answer::json(draft.entry));
    }
    let name = match draft.entry.reversal {
        true => "submit-reverse",
        false => "submit-record-income",
    };
    let summary = entry_summary(req, &draft.entry.amount, &draft.details);
    sign(req, Ok(draft.order), name, summary).await
}

/// Handles and returns the form for one sum of income.
pub(super) async fn form<'a>(page: &mut Page<'a>, group: &Group, denom: &str) -> Form<'a> {
    let req = page.req;
    let cx = req.services();
    let mut form = Form::new(req, "record-income");
    let amount = form.booked_amount(denom);
    let description = form.line("income-for", MAX_TITLE);
    let payer = match group.joint_books() {
        Some(_) => None,
        None => form.optional(|form| form.seat_in("payer", group, |_| true)),
    };
    form.preset("date", books::date_of(cx, req.now()));
    let date = form.field("date", Control::Date, |text| {
        let date = books::past_date(cx, text).map(|date| date.to_string());
        date.ok_or_else(|| req.t("fault-past-day"))
    });
    if let Some((amount, description)) = form.submitted(amount.zip(description)) {
        let income = NewIncome {
            amount,
            description,
            payer,
            date,
        };
        let draft = books::record_income(cx, group, income, &req.csrf).await;
        page.attempt(sign_entry(req, draft).await);
    }
    page.check(&form);
    form
}

/// Handles and returns the form that reverses one item of income. Returns `None` if there is none to reverse.
pub(super) async fn reversal_form<'a>(page: &mut Page<'a>, group: &Group) -> Option<Form<'a>> {
    let req = page.req;
    let items = books::reversible(req.services(), group);
    items.first()?;
    let mut form = Form::new(req, "reverse");
    let chosen = form.choice(
        "reversed",
        items.into_iter().map(|(id, label)| (id.clone(), id, label)),
    );
    if let Some(id) = form.submitted(chosen) {
        let draft = books::reverse_income(req.services(), group, &id, &req.csrf).await;
        page.attempt(sign_entry(req, draft).await);
    }
    page.check(&form);
    Some(form)
}

/// Handles and returns the form that records all the income that only the bank shows.
pub(super) async fn missing_form<'a>(page: &mut Page<'a>, group: &Group) -> Form<'a> {
    let req = page.req;
    let form = Form::new(req, "record-missing");
    if form.is_sent() {
        let draft = books::record_missing(req.services(), group, &req.csrf).await;
        page.attempt(sign_entry(req, draft).await);
    }
    form
}

/// Handles and returns the form that replaces the stored statement.
pub(super) async fn import_form<'a>(page: &mut Page<'a>, group: &Group) -> Form<'a> {
    let req = page.req;
    let mut form = Form::new(req, "import-statement");
    let name = form.file(MAX_TITLE);
    form.describe_as("statement");
    if form.submitted(name).is_some() {
        match books::import_statement(req.services(), group, &req.file).await {
            Ok(()) => page.attempt(Ok(Answer::redirect(format!("{}#bank", req.uri.path())))),
            Err(error) if error.code == UNREADABLE_STATEMENT => {
                form.add_error("file", error.detail)
            }
            Err(error) => page.refusal(&error.into()),
        }
    }
    page.check(&form);
    form
}

impl Form<'_> {
    /// An amount above zero in the currency of the books. Returns it in the smallest unit.
    pub(super) fn booked_amount(&mut self, denom: &str) -> Option<u64> {
        let words = &self.req.words;
        let amount = self.field("amount", Control::Number, |text| {
            let units = Uint128::try_from(words.parse_coin(text, denom)?.amount).ok();
            match units.and_then(|units| i64::try_from(units.u128()).ok()) {
                Some(0) => Err(say!(words, "fault-zero")),
                Some(units) => Ok(units.cast_unsigned()),
                None => Err(say!(words, "fault-amount-large")),
            }
        });
        self.in_unit(words.denomination(denom));
        amount
    }
}

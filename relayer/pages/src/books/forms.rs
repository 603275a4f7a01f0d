//! The forms of the books. Each function returns a form with the input that it has parsed, and changes nothing.

use cosmwasm_std::Uint128;
use folkmoot_api::limits::{MAX_NAME, MAX_TITLE};
use folkmoot_journal::Group;
use folkmoot_services::books::{self, Debt, DebtStep, EntryToConfirm, NewCharge, NewIncome};
use folkmoot_services::secret::id_of;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Control, Form};
use folkmoot_services::discussion::files::MAX_FILE;

pub(super) const RECORD_INCOME: &str = "record-income";
pub(super) const FIGURES_CHECKED: &str = "figures-checked";
pub(super) const REVERSE: &str = "reverse";
pub(super) const RECORD_MISSING: &str = "record-missing";
pub(super) const RECORD_CHARGE: &str = "record-charge";
/// The payment's ID follows this in the form's ID.
pub(super) const RETURN_PAYMENT: &str = "return-payment";
pub(super) const IMPORT_STATEMENT: &str = "import-statement";
/// The payment's ID follows this in the form's ID.
pub(super) const MARK_PAID: &str = "mark-paid";
pub(super) const DISCARD_ENTRY: &str = "discard-entry";
pub(super) const DISCARD_REASON: &str = "discard-reason";

/// With `asks_about_debt`, the treasurer can say that the income isn't another group's payment.
pub(super) fn income<'a>(
    req: &'a RequestContext,
    group: &Group,
    lacks_opening: bool,
    asks_about_debt: bool,
) -> (Form<'a>, Option<NewIncome>) {
    let mut form = Form::new(req, RECORD_INCOME);
    let amount = form.booked_amount(&req.usual_denom(group));
    let description = form.line("income-for", MAX_TITLE);
    let payer = match group.joint_books() {
        Some(_) => None,
        None => form.optional(|form| form.listed_member("payer", group, |_| true)),
    };
    let date = past_day(&mut form);
    let opening = opening(&mut form, group, lacks_opening);
    let label = req.t("income-is-unrelated");
    let answer = asks_about_debt.then(|| (true, "yes".to_owned(), label, false));
    let unrelated = form.checkboxes("other-income", answer).contains(&true);
    let submitted = form.submitted(amount.zip(description));
    let income = submitted.map(|(amount, description)| NewIncome {
        amount,
        description,
        payer,
        date,
        opening,
        unrelated,
    });
    (form, income)
}

/// Asks whether the entry is the opening balance. Without a tick, its description decides.
fn opening(form: &mut Form<'_>, group: &Group, lacks_opening: bool) -> Option<bool> {
    if group.joint_books().is_some() {
        return None;
    }
    if !lacks_opening {
        return Some(false);
    }
    let label = form.req.t("opening-entry-tick");
    form.checkboxes("first-entry", [(true, "opening".to_owned(), label, false)])
        .pop()
}

pub(super) fn past_day(form: &mut Form<'_>) -> Option<String> {
    let req = form.req;
    let cx = req.services();
    form.preset("date", books::date_of(cx, req.now()));
    form.field("date", Control::Date, |text| {
        let date = books::past_date(cx, text).map(|date| date.to_string());
        date.ok_or_else(|| req.t("fault-past-day"))
    })
}

pub(super) fn charge<'a>(req: &'a RequestContext, group: &Group) -> (Form<'a>, Option<NewCharge>) {
    let mut form = Form::new(req, RECORD_CHARGE);
    let amount = form.booked_amount(&req.usual_denom(group));
    let description = form.line("income-for", MAX_TITLE);
    let date = past_day(&mut form);
    let submitted = form.submitted(amount.zip(description));
    let charge = submitted.map(|(amount, description)| NewCharge {
        amount,
        description,
        date,
    });
    (form, charge)
}

/// The input is the ID of the income to reverse, which needn't be among the listed `items`. Returns `None` if there is
/// nothing to choose.
pub(super) fn reversal<'a>(
    req: &'a RequestContext,
    group: &Group,
    mut items: Vec<(String, String)>,
) -> Option<(Form<'a>, Option<String>)> {
    let posted = req.form_value("reversed").trim();
    if !posted.is_empty() && items.iter().all(|(id, _)| id != posted) {
        items.extend(books::reversible(req.services(), group).find(|(id, _)| id == posted));
    }
    items.first()?;
    let mut form = Form::new(req, REVERSE);
    let chosen = form.choice(
        "reversed",
        items.into_iter().map(|(id, label)| (id.clone(), id, label)),
    );
    let chosen = form.submitted(chosen);
    Some((form, chosen))
}

/// The input is the content of the bank's file.
pub(super) fn statement(req: &RequestContext) -> (Form<'_>, Option<&[u8]>) {
    let mut form = Form::new(req, IMPORT_STATEMENT);
    let name = form.file(MAX_TITLE);
    form.describe_as("statement");
    form.limit_file_size(MAX_FILE);
    let content = form.submitted(name).map(|_| &req.file[..]);
    (form, content)
}

/// The input is the bank's reference for the transfer.
pub(super) fn mark_paid<'a>(req: &'a RequestContext, payment: &str) -> (Form<'a>, Option<String>) {
    let mut form = Form::about(req, MARK_PAID, payment);
    let reference = form.line("bank-reference", MAX_NAME);
    let reference = form.submitted(reference);
    (form, reference)
}

fn entry_id(entry: &EntryToConfirm) -> String {
    format!("{}-{}", entry.height, id_of(&entry.id))
}

/// Refuses a reason that comes with the Confirm button, which the Enter key in its field also presses. The member could
/// have meant either.
pub(super) fn check_discard_reason(req: &RequestContext, reason: &str) -> Result<(), Refusal> {
    if !reason.is_empty() && !req.form_value("button").starts_with("discard-") {
        return Err(Refusal::conflict("confirm-with-reason"));
    }
    Ok(())
}

/// Has a second button that discards the entry.
pub(super) fn confirm<'a>(req: &'a RequestContext, entry: &EntryToConfirm) -> Form<'a> {
    let mut form = Form::about(req, "confirm-entry", entry_id(entry));
    form.optional(|form| form.line(DISCARD_REASON, MAX_TITLE));
    form.button(DISCARD_ENTRY);
    if entry.needs_decision {
        form.relabel(req.t("books-put-to-vote"));
    }
    form
}

pub(super) fn discard<'a>(req: &'a RequestContext, entry: &EntryToConfirm) -> Form<'a> {
    Form::about(req, DISCARD_ENTRY, entry_id(entry))
}

pub(super) fn debt<'a>(req: &'a RequestContext, debt: &Debt) -> Form<'a> {
    match debt.step {
        Some(DebtStep::Pay) => Form::about(req, "pay-share", &debt.id),
        Some(DebtStep::Receive) | None => Form::about(req, "record-received", &debt.id),
    }
}

pub(super) fn handover<'a>(req: &'a RequestContext, id: &str) -> Form<'a> {
    Form::about(req, "accept-handover", id)
}

impl Form<'_> {
    /// A text that says where to send money. A mistyped IBAN in it is an error.
    pub(super) fn bank_details(&mut self, name: &'static str) -> Option<String> {
        let details = self.lines(name, books::MAX_DETAILS)?;
        if let Some(fault) = books::iban_fault(self.req.services(), &details) {
            self.add_error(name, fault);
        }
        Some(details)
    }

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

/// Returns the keys of the label of a debt's step, and of its note. The button and the signing page share the label.
pub(super) fn debt_wording(debt: &Debt) -> (&'static str, Option<&'static str>) {
    if debt.is_reversal {
        return ("submit-reverse", None);
    }
    match debt.step {
        Some(DebtStep::Pay) if debt.needs_transfer => {
            let note = debt.progress.is_empty().then_some("books-transfer-to");
            ("submit-mark-paid", note)
        }
        Some(DebtStep::Pay) => ("submit-pay-share", Some("books-same-account")),
        _ if !debt.needs_transfer => ("books-record-own", Some("books-same-account")),
        _ if debt.is_written_off => ("adjustment-close-debt", Some("adjustment-close-debt-about")),
        _ => ("submit-record-received", None),
    }
}

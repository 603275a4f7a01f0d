//! The outstanding work in a group's books, as cards with their forms.

use askama::Template;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_journal::Group;
use folkmoot_services::books::{
    self, AccountHandover, Debt, DebtStep, EntryToConfirm, PaymentToMake, RequestToPayIn, Status,
};
use folkmoot_words::say;

use super::links::receipt_link;
use super::orders::{entry_summary, sign};
use crate::paths;
use crate::request::{Answer, RequestContext};
use crate::token::id_of;
use crate::ui::{Buttons, Form, Page, Text};

#[derive(Template)]
#[template(path = "screens/books_work.html")]
pub(crate) struct Work<'a> {
    req: &'a RequestContext,
    to_confirm: Vec<Card<'a>>,
    /// Says who confirms an entry.
    confirming: String,
    to_pay: Vec<Card<'a>>,
    requests: Vec<Card<'a>>,
    debts: Vec<Card<'a>>,
}

#[derive(Default, Template)]
#[template(path = "screens/books_card.html")]
struct Card<'a> {
    heading: String,
    items: Vec<String>,
    lines: Vec<Text>,
    note: Option<String>,
    bank_details: Option<String>,
    warning: Option<String>,
    /// Whether the step is waiting for the visitor.
    is_own: bool,
    form: Option<Form<'a>>,
    buttons: Buttons,
}

impl askama::filters::HtmlSafe for Work<'_> {}
impl askama::filters::HtmlSafe for Card<'_> {}

impl<'a> Work<'a> {
    /// Handles any of the cards' forms that was sent.
    pub(crate) async fn new(page: &mut Page<'a>, group: &Group, status: &Status) -> Self {
        let req = page.req;
        let mut work = Self {
            req,
            to_confirm: Vec::new(),
            confirming: req.t(match status.joint {
                Some(_) => "to-confirm-joint",
                None => "to-confirm-about",
            }),
            to_pay: Vec::new(),
            requests: Vec::new(),
            debts: Vec::new(),
        };
        for entry in &status.to_confirm {
            work.to_confirm.push(entry_card(page, group, entry).await);
        }
        for payment in &status.to_pay {
            work.to_pay.push(payment_card(page, group, payment).await);
        }
        for request in &status.share_requests {
            work.requests.push(request_card(req, request));
        }
        for debt in &status.debts {
            let card = debt_card(page, group, debt).await;
            match debt.step {
                Some(DebtStep::Pay) => work.to_pay.push(card),
                // It is already among the entries to confirm.
                None if debt.is_recorded && debt.payee.address == group.address() => {}
                _ => work.debts.push(card),
            }
        }
        for handover in &status.handovers {
            let card = handover_card(page, group, handover).await;
            match handover.from.address == group.address() {
                true => work.to_pay.push(card),
                false => work.debts.push(card),
            }
        }
        if !req.query_param("paid").is_empty() {
            page.success(req.t("marked-paid"));
        }
        work
    }
}

async fn entry_card<'a>(page: &mut Page<'a>, group: &Group, entry: &EntryToConfirm) -> Card<'a> {
    let req = page.req;
    let id = format!("{}-{}", entry.height, id_of(&entry.id));
    let mut confirm = Form::about(req, "confirm-entry", &id);
    let discard = Form::about(req, "discard-entry", &id);
    confirm.button("discard-entry");
    if entry.needs_decision {
        confirm.relabel(req.t("books-put-to-vote"));
    }
    let summary = entry_summary(req, &entry.money.coin(), &entry.details);
    if confirm.is_sent() && req.form_value("button") != "discard-entry" {
        let order = books::confirm_entry(req.services(), group, &entry.id);
        page.attempt(sign(req, order, "submit-confirm-entry", summary).await);
    } else if confirm.is_sent() || discard.is_sent() {
        let order = books::discard_entry(req.services(), group, &entry.id);
        page.attempt(sign(req, order, "submit-discard-entry", summary).await);
    }
    Card {
        heading: entry.heading.clone(),
        items: entry.details.clone(),
        note: entry.needs_decision.then(|| req.t("books-sole-partner")),
        is_own: entry.may_confirm,
        form: match entry.may_confirm {
            true => Some(confirm),
            false => entry.may_discard.then_some(discard),
        },
        ..Card::default()
    }
}

async fn payment_card<'a>(page: &mut Page<'a>, group: &Group, payment: &PaymentToMake) -> Card<'a> {
    let req = page.req;
    let words = &req.words;
    let mut form = Form::about(req, "mark-paid", &payment.id);
    let reference = form.line("bank-reference", MAX_NAME);
    if let Some(reference) = form.submitted(reference) {
        match books::mark_paid(req.services(), group, &payment.id, &reference).await {
            Ok(()) => page.attempt(Ok(Answer::redirect(format!("{}?paid=yes", req.uri.path())))),
            Err(error) => page.refusal(&error.into()),
        }
    }
    page.check(&form);
    let payer = &payment.payer.address;
    let proposal = payment
        .proposal
        .filter(|_| req.model.group(payer).is_some());
    let href = proposal.map(|id| paths::proposal(payer, id));
    let mut lines = vec![Text::link(
        words.foreign(&payment.description),
        href.unwrap_or_default(),
    )];
    lines.extend(
        payment
            .receipt
            .iter()
            .map(|file| receipt_link(req, payer, file)),
    );
    Card {
        heading: payment.heading.clone(),
        lines,
        note: (payment.payer != payment.account_holder).then(|| {
            say!(
                words,
                "books-paid-for",
                venture = words.quoted(&payment.payer.name),
                group = words.quoted(&payment.account_holder.name)
            )
        }),
        bank_details: payment.bank_details.clone(),
        warning: payment.warning.clone(),
        is_own: payment.may_pay,
        form: payment.may_pay.then_some(form),
        ..Card::default()
    }
}

async fn debt_card<'a>(page: &mut Page<'a>, group: &Group, debt: &Debt) -> Card<'a> {
    let req = page.req;
    let pays = debt.step == Some(DebtStep::Pay);
    let (label, note) = match (pays, debt.needs_transfer) {
        (true, true) => ("submit-mark-paid", Some("books-transfer-to")),
        (true, false) => ("submit-pay-share", Some("books-same-account")),
        (false, true) => ("submit-record-received", None),
        (false, false) => ("books-record-own", Some("books-same-account")),
    };
    let kind = if pays { "pay-share" } else { "record-received" };
    let mut form = Form::about(req, kind, &debt.id);
    form.relabel(req.t(label));
    if form.is_sent() {
        let order = books::record_debt(req.services(), group, &debt.id);
        let summary = entry_summary(req, &debt.money.coin(), std::slice::from_ref(&debt.heading));
        let name = if pays {
            "submit-pay-share"
        } else {
            "submit-record-income"
        };
        page.attempt(sign(req, order, name, summary).await);
    }
    let note = debt.is_recorded.then_some("books-debt-recorded").or(note);
    let holder = req.words.quoted(&debt.account_holder.name);
    Card {
        heading: debt.heading.clone(),
        note: note.map(|key| say!(req.words, key, group = holder)),
        is_own: pays,
        form: debt.step.map(|_| form),
        ..Card::default()
    }
}

async fn handover_card<'a>(
    page: &mut Page<'a>,
    group: &Group,
    handover: &AccountHandover,
) -> Card<'a> {
    let req = page.req;
    let form = Form::about(req, "accept-handover", &handover.id);
    if form.is_sent() {
        let order = books::accept_handover(req.services(), group, &handover.id);
        let summary = entry_summary(
            req,
            &handover.money.coin(),
            std::slice::from_ref(&handover.heading),
        );
        page.attempt(sign(req, order, "need-accept-handover", summary).await);
    }
    Card {
        heading: handover.heading.clone(),
        note: Some(req.t("books-handover-about")),
        is_own: handover.may_accept,
        form: handover.may_accept.then_some(form),
        ..Card::default()
    }
}

fn request_card<'a>(req: &RequestContext, request: &RequestToPayIn) -> Card<'a> {
    let partner = &request.partner.address;
    let form = paths::with(
        &paths::below(partner, "books/pay-in"),
        &[("venture", &request.venture.address)],
    );
    let links = [
        request
            .may_propose
            .then(|| req.link("books-put-to-vote", form)),
        request
            .proposal
            .map(|id| req.link("to-the-proposal", paths::proposal(partner, id))),
    ];
    Card {
        heading: request.heading.clone(),
        buttons: Buttons::new(links.into_iter().flatten()),
        ..Card::default()
    }
}

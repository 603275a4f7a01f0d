//! The outstanding work in a group's books, as cards with their forms.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::books::{
    AccountHandover, Debt, DebtStep, EntryToConfirm, ObligationView, PaymentToMake,
    PaymentToReturn, RequestToPayIn, Status, obligation_path,
};
use folkmoot_words::say;

use super::checks::ToCheck;
use super::forms;
use crate::describe::receipts::{Photo, receipt_link};
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Buttons, Form, Page, Pager, PaymentDetails, Text};

#[derive(Template)]
#[template(path = "screens/books_work.html")]
pub(crate) struct Work<'a> {
    req: &'a RequestContext,
    settlements: Vec<String>,
    to_confirm: Vec<Card<'a>>,
    /// Says who confirms an entry.
    confirming: String,
    to_check: ToCheck<'a>,
    to_pay: Vec<Card<'a>>,
    to_pay_pager: Pager,
    to_return: Vec<Card<'a>>,
    requests: Vec<Card<'a>>,
    debts: Vec<Card<'a>>,
    differences: Vec<Card<'a>>,
    balances: Vec<Card<'a>>,
}

#[derive(Default, Template)]
#[template(path = "screens/books_card.html")]
struct Card<'a> {
    heading: String,
    items: Vec<String>,
    lines: Vec<Text>,
    photo: Option<Photo>,
    note: Option<String>,
    bank_details: Option<PaymentDetails>,
    warning: Option<String>,
    /// Whether the step is waiting for the visitor.
    is_own: bool,
    form: Option<Form<'a>>,
    buttons: Buttons,
    /// Leads to the ways of cancelling a payment.
    cancel: Option<Text>,
    /// Leads to the obligation's own page.
    transfers: Option<Text>,
}

impl askama::filters::HtmlSafe for Work<'_> {}
impl askama::filters::HtmlSafe for Card<'_> {}

impl<'a> Work<'a> {
    pub(crate) fn new(page: &mut Page<'a>, group: &Group, status: &Status) -> Self {
        let req = page.req;
        let (payments, to_pay_pager) =
            page.paginate_cards("to-pay", status.to_pay.iter().collect::<Vec<_>>());
        let mut work = Self {
            req,
            settlements: status.settlements.clone(),
            to_confirm: Vec::new(),
            confirming: req.t(match status.joint {
                Some(_) => "to-confirm-joint",
                None => "to-confirm-about",
            }),
            to_check: ToCheck::new(req, &status.to_check),
            to_pay: Vec::new(),
            to_pay_pager,
            to_return: status
                .to_return
                .iter()
                .map(|payment| return_card(req, group, payment))
                .collect(),
            requests: Vec::new(),
            debts: Vec::new(),
            differences: difference_cards(req, group, status, false),
            balances: difference_cards(req, group, status, true),
        };

        for entry in &status.to_confirm {
            let mut card = entry_card(req, entry);
            card.transfers = entry
                .obligation
                .as_ref()
                .map(|id| transfers_link(req, group, id));
            work.to_confirm.push(card);
        }
        for payment in payments {
            work.to_pay.push(payment_card(page, group, payment));
        }
        for request in &status.share_requests {
            work.requests.push(request_card(req, request));
        }
        let differs = |id: &str| status.differences.iter().any(|view| view.id == id);
        for debt in &status.debts {
            let card = debt_card(req, group, debt);
            match debt.step {
                Some(DebtStep::Pay) => work.to_pay.push(card),
                None if differs(&debt.id) => {}
                // It is already among the entries to confirm.
                None if debt.is_recorded && debt.payee.address == group.address() => {}
                _ => work.debts.push(card),
            }
        }
        for handover in &status.handovers {
            let card = handover_card(req, group, handover);
            if differs(&handover.id) && !handover.may_accept {
                continue;
            }
            if handover.from.address == group.address() {
                work.to_pay.push(card);
            } else {
                work.debts.push(card);
            }
        }
        if !req.query_param("paid").is_empty() {
            page.success(req.t("marked-paid"));
        }
        if !req.query_param("cancelled").is_empty() {
            page.success(req.t("payment-cancelled"));
        }
        work
    }
}

fn entry_card<'a>(req: &'a RequestContext, entry: &EntryToConfirm) -> Card<'a> {
    Card {
        heading: entry.heading.clone(),
        items: entry.details.clone(),
        note: entry.needs_decision.then(|| req.t("books-sole-partner")),
        is_own: entry.may_confirm,
        form: if entry.may_confirm {
            Some(forms::confirm(req, entry))
        } else {
            entry.may_discard.then(|| forms::discard(req, entry))
        },
        ..Card::default()
    }
}

fn payment_card<'a>(page: &mut Page<'a>, group: &Group, payment: &PaymentToMake) -> Card<'a> {
    let req = page.req;
    let words = &req.words;
    let (form, _) = forms::mark_paid(req, &payment.id);
    if payment.may_pay {
        page.check(&form);
    }
    let payer = &payment.payer.address;
    let proposal = payment
        .proposal
        .filter(|_| req.model.group(payer).is_some());
    let href = proposal.map(|id| paths::proposal(payer, id));
    let description = proposal
        .and_then(|id| {
            let group = req.model.group(payer)?;
            let decision = group.proposal(id)?;
            (decision.view.title == payment.description)
                .then(|| req.proposal_title(group, decision))
        })
        .unwrap_or_else(|| words.foreign(&payment.description));
    let mut lines = vec![Text::link(description, href.unwrap_or_default())];
    lines.extend(
        payment
            .receipt
            .iter()
            .map(|file| receipt_link(req, payer, file)),
    );
    Card {
        heading: payment.heading.clone(),
        lines,
        items: payment.progress.clone(),
        transfers: payment
            .may_pay
            .then(|| transfers_link(req, group, &payment.id)),
        note: (payment.payer != payment.account_holder).then(|| {
            say!(
                words,
                "books-paid-for",
                venture = words.quoted(&payment.payer.name),
                group = words.quoted(&payment.account_holder.name)
            )
        }),
        bank_details: payment
            .bank_details
            .as_deref()
            .map(|text| req.payment_details(text)),
        warning: payment.warning.clone(),
        is_own: payment.may_pay,
        form: payment.may_pay.then_some(form),
        photo: payment
            .receipt
            .as_ref()
            .and_then(|file| Photo::of(req, payer, file)),
        cancel: (payment.may_cancel || payment.may_propose_cancelling)
            .then(|| req.link("page-cancel-payment", cancel_path(group, &payment.id))),
        ..Card::default()
    }
}

fn transfers_link(req: &RequestContext, group: &Group, id: &str) -> Text {
    req.link("transfers-other-amount", obligation_path(group, id))
}

fn difference_card<'a>(req: &RequestContext, group: &Group, view: &ObligationView) -> Card<'a> {
    Card {
        heading: view.heading.clone(),
        items: view.progress.clone(),
        warning: view.warning.clone(),
        bank_details: view
            .bank_details
            .as_deref()
            .map(|text| req.payment_details(text)),
        is_own: view.sides.iter().any(|side| side.may_record),
        buttons: Buttons::new([req.link("transfers-open", obligation_path(group, &view.id))]),
        ..Card::default()
    }
}

fn cancel_path(group: &Group, payment: &str) -> String {
    paths::with(
        &paths::below(group.address(), "payments/cancel"),
        &[("id", payment)],
    )
}

fn return_card<'a>(req: &'a RequestContext, group: &Group, payment: &PaymentToReturn) -> Card<'a> {
    let vote = req.link("books-put-to-vote", cancel_path(group, &payment.id));
    let takes_entry = payment.may_return && !payment.needs_decision;
    Card {
        heading: payment.heading.clone(),
        note: payment
            .needs_decision
            .then(|| req.t("problem-return-needs-decision")),
        is_own: payment.may_return,
        form: takes_entry.then(|| Form::about(req, forms::RETURN_PAYMENT, &payment.id)),
        buttons: Buttons::new(payment.needs_decision.then_some(vote)),
        ..Card::default()
    }
}

fn debt_card<'a>(req: &'a RequestContext, group: &Group, debt: &Debt) -> Card<'a> {
    let (label, note) = forms::debt_wording(debt);
    let mut form = forms::debt(req, debt);
    form.relabel(req.t(label));
    let note = debt.is_recorded.then_some("books-debt-recorded").or(note);
    let holder = req.words.quoted(&debt.account_holder.name);
    Card {
        heading: debt.heading.clone(),
        items: debt.progress.clone(),
        transfers: debt
            .needs_transfer
            .then(|| transfers_link(req, group, &debt.id)),
        note: note.map(|key| say!(req.words, key, group = holder)),
        warning: debt.warning.clone(),
        bank_details: debt
            .bank_details
            .as_deref()
            .map(|text| req.payment_details(text)),
        is_own: debt.step == Some(DebtStep::Pay),
        form: debt.step.map(|_| form),
        ..Card::default()
    }
}

fn handover_card<'a>(
    req: &'a RequestContext,
    group: &Group,
    handover: &AccountHandover,
) -> Card<'a> {
    let form = forms::handover(req, &handover.id);
    Card {
        heading: handover.heading.clone(),
        items: handover.progress.clone(),
        transfers: Some(transfers_link(req, group, &handover.id)),
        note: Some(req.t("books-handover-about")),
        warning: handover.warning.clone(),
        bank_details: handover
            .bank_details
            .as_deref()
            .map(|text| req.payment_details(text)),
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

fn difference_cards<'a>(
    req: &'a RequestContext,
    group: &Group,
    status: &Status,
    are_balances: bool,
) -> Vec<Card<'a>> {
    let views = status
        .differences
        .iter()
        .filter(|view| view.is_balance == are_balances);
    views
        .map(|view| difference_card(req, group, view))
        .collect()
}

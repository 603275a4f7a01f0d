//! The outstanding work in a group's books, as lists of rows.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::books::{
    AccountHandover, Debt, DebtStep, EntryToConfirm, ObligationView, PaymentToMake,
    PaymentToReturn, RequestToPayIn, Status, obligation_path,
};
use folkmoot_words::say;

use super::row::{Row, is_wanted};
use super::{checks, forms};
use crate::describe::receipts::{Photo, receipt_link};
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Buttons, Form, Page, Pager, PaymentDetails, Text};

#[derive(Template)]
#[template(path = "screens/books_work.html")]
pub(crate) struct Work<'a> {
    settlements: Vec<String>,
    /// None of them is empty.
    sections: Vec<Section<'a>>,
    pub(super) has_payments: bool,
}

struct Section<'a> {
    id: &'static str,
    heading: String,
    rows: Vec<Row<'a>>,
    pager: Pager,
}

impl askama::filters::HtmlSafe for Work<'_> {}

impl<'a> Section<'a> {
    fn new(
        req: &RequestContext,
        id: &'static str,
        heading: &str,
        rows: impl IntoIterator<Item = Row<'a>>,
    ) -> Self {
        Self {
            id,
            heading: req.t(heading),
            rows: rows.into_iter().collect(),
            pager: Pager::default(),
        }
    }
}

impl<'a> Work<'a> {
    pub(crate) fn new(page: &mut Page<'a>, group: &Group, status: &Status) -> Self {
        let req = page.req;
        let mut to_pay = payments(page, group, status);
        let mut debts = Section::new(req, "debts", "debts", []);
        add_debts(req, group, status, &mut to_pay.rows, &mut debts.rows);
        let has_payments = !to_pay.rows.is_empty();
        let entries = status.to_confirm.iter();
        let entries = entries.map(|entry| entry_row(req, group, status, entry));
        let requests = status.share_requests.iter();
        let requests = requests.map(|request| request_row(req, request));
        let differences = difference_rows(req, group, status, false);
        let balances = difference_rows(req, group, status, true);
        let to_check = status.to_check.iter();
        let to_check = to_check.map(|payment| checks::row(req, payment));
        let to_return = status.to_return.iter();
        let to_return = to_return.map(|payment| return_row(req, group, payment));
        let mut sections = vec![
            Section::new(req, "to-confirm", "to-confirm", entries),
            Section::new(req, "share-requests", "books-requests", requests),
            Section::new(req, "differences", "transfers-differences", differences),
            Section::new(req, "balances", "balance-to-settle", balances),
            Section::new(req, "to-check", "to-check", to_check),
            to_pay,
            Section::new(req, "to-return", "to-return", to_return),
            debts,
        ];
        sections.retain(|section| !section.rows.is_empty());
        open_only_task(&mut sections);
        if !req.query_param("paid").is_empty() {
            page.success(req.t("marked-paid"));
        }
        if !req.query_param("cancelled").is_empty() {
            page.success(req.t("payment-cancelled"));
        }
        Self {
            settlements: status.settlements.clone(),
            sections,
            has_payments,
        }
    }
}

/// Opens the visitor's task if there is no other to choose from.
fn open_only_task(sections: &mut [Section<'_>]) {
    let rows = sections.iter_mut().flat_map(|section| &mut section.rows);
    let mut own = rows.filter(|row| row.is_own);
    if let (Some(only), None) = (own.next(), own.next()) {
        only.is_open = true;
    }
}

fn payments<'a>(page: &mut Page<'a>, group: &Group, status: &Status) -> Section<'a> {
    let req = page.req;
    let all: Vec<_> = status.to_pay.iter().collect();
    let (mut shown, pager) = page.paginate_cards("to-pay", all);
    // A task can lead to a payment on another page of the list.
    if !shown.iter().any(|payment| is_wanted(req, &payment.id)) {
        let mut all = status.to_pay.iter();
        shown.extend(all.find(|payment| is_wanted(req, &payment.id)));
    }
    let rows = shown.into_iter();
    let rows = rows.map(|payment| payment_row(page, group, payment));
    Section {
        pager,
        ..Section::new(req, "to-pay", "to-pay", rows)
    }
}

/// Gives each debt and handover one row, unless another list has it.
fn add_debts<'a>(
    req: &'a RequestContext,
    group: &Group,
    status: &Status,
    to_pay: &mut Vec<Row<'a>>,
    others: &mut Vec<Row<'a>>,
) {
    let differs = |id: &str| status.differences.iter().any(|view| view.id == id);
    for debt in &status.debts {
        match debt.step {
            Some(DebtStep::Pay) => to_pay.push(debt_row(req, group, debt)),
            None if differs(&debt.id) || status.is_listed_to_pay(debt) => {}
            // It is already among the entries to confirm.
            None if debt.is_recorded && debt.payee.address == group.address() => {}
            _ => others.push(debt_row(req, group, debt)),
        }
    }
    for handover in &status.handovers {
        if differs(&handover.id) && !handover.may_accept {
            continue;
        }
        let row = handover_row(req, group, handover);
        if handover.from.address == group.address() {
            to_pay.push(row);
        } else {
            others.push(row);
        }
    }
}

fn transfers_link(req: &RequestContext, group: &Group, id: &str) -> Text {
    req.link("transfers-other-amount", obligation_path(group, id))
}

fn bank_details(req: &RequestContext, text: Option<&str>) -> Option<PaymentDetails> {
    text.map(|text| req.payment_details(text))
}

fn cancel_path(group: &Group, payment: &str) -> String {
    paths::with(
        &paths::below(group.address(), "payments/cancel"),
        &[("id", payment)],
    )
}

fn entry_row<'a>(
    req: &'a RequestContext,
    group: &Group,
    status: &Status,
    entry: &EntryToConfirm,
) -> Row<'a> {
    let note = match status.joint {
        _ if entry.needs_decision => "books-sole-partner",
        Some(_) => "to-confirm-joint",
        None => "to-confirm-about",
    };
    let obligation = entry.obligation.iter();
    Row {
        items: entry.details.clone(),
        note: Some(req.t(note)),
        is_own: entry.may_confirm,
        form: if entry.may_confirm {
            Some(forms::confirm(req, entry))
        } else {
            entry.may_discard.then(|| forms::discard(req, entry))
        },
        links: obligation
            .map(|id| transfers_link(req, group, id))
            .collect(),
        ..Row::new(req, &entry.id, entry.heading.clone())
    }
}

/// A proposal's stored title can be in another language than the reader's.
fn payment_title(req: &RequestContext, payment: &PaymentToMake) -> String {
    let payer = req.model.group(&payment.payer.address);
    let decision = payer.and_then(|payer| Some((payer, payer.proposal(payment.proposal?)?)));
    match decision {
        Some((payer, decision)) if decision.view.title == payment.description => {
            req.proposal_title(payer, decision)
        }
        _ if payment.description.is_empty() => req.t("payment-transfer"),
        _ => req.words.foreign(&payment.description),
    }
}

fn payment_row<'a>(page: &mut Page<'a>, group: &Group, payment: &PaymentToMake) -> Row<'a> {
    let req = page.req;
    let words = &req.words;
    let (form, _) = forms::mark_paid(req, &payment.id);
    let mut row = Row::new(req, &payment.id, payment_title(req, payment));
    row.subtitle.push(words.foreign(&payment.payee));
    if payment.payer != payment.account_holder {
        row.subtitle.push(words.foreign(&payment.payer.name));
        row.note = Some(say!(
            words,
            "books-paid-for",
            venture = words.quoted(&payment.payer.name),
            group = words.quoted(&payment.account_holder.name)
        ));
    }
    if payment.lacks_bank_details {
        row.subtitle.push(req.t("books-lacks-bank-details"));
    }
    if let Some(path) = &payment.path {
        row.links.push(Text::link(row.title.clone(), path.clone()));
    }
    if let Some(file) = &payment.receipt {
        let payer = &payment.payer.address;
        row.links.push(receipt_link(req, payer, file));
        row.photo = Photo::of(req, payer, file);
    }
    if payment.may_pay {
        page.check(&form);
        row.form = Some(form);
        row.action = req.t("books-pay");
        row.links.push(transfers_link(req, group, &payment.id));
    }
    if payment.may_cancel || payment.may_propose_cancelling {
        let path = cancel_path(group, &payment.id);
        row.links.push(req.link("page-cancel-payment", path));
    }
    Row {
        amount: Some(words.money(&payment.money.coin())),
        instruction: Some(payment.heading.clone()),
        items: payment.progress.clone(),
        bank_details: bank_details(req, payment.bank_details.as_deref()),
        warning: payment.warning.clone(),
        is_own: payment.may_pay,
        ..row
    }
}

fn difference_rows<'a>(
    req: &RequestContext,
    group: &Group,
    status: &Status,
    are_balances: bool,
) -> Vec<Row<'a>> {
    let row = |view: &ObligationView| Row {
        items: view.progress.clone(),
        warning: view.warning.clone(),
        bank_details: bank_details(req, view.bank_details.as_deref()),
        is_open: true,
        is_own: view.sides.iter().any(|side| side.may_record),
        buttons: Buttons::new([req.link("transfers-open", obligation_path(group, &view.id))]),
        ..Row::new(req, &view.id, view.heading.clone())
    };
    let views = status.differences.iter();
    let wanted = views.filter(|view| view.is_balance == are_balances);
    wanted.map(row).collect()
}

fn return_row<'a>(req: &'a RequestContext, group: &Group, payment: &PaymentToReturn) -> Row<'a> {
    let vote = req.link("books-put-to-vote", cancel_path(group, &payment.id));
    let takes_entry = payment.may_return && !payment.needs_decision;
    Row {
        note: Some(req.t(if payment.needs_decision {
            "problem-return-needs-decision"
        } else {
            "to-return-about"
        })),
        is_own: payment.may_return,
        form: takes_entry.then(|| Form::about(req, forms::RETURN_PAYMENT, &payment.id)),
        buttons: Buttons::new(payment.needs_decision.then_some(vote)),
        ..Row::new(req, &payment.id, payment.heading.clone())
    }
}

fn debt_row<'a>(req: &'a RequestContext, group: &Group, debt: &Debt) -> Row<'a> {
    let (label, note) = forms::debt_wording(debt);
    let mut form = forms::debt(req, debt);
    form.relabel(req.t(label));
    let note = debt.is_recorded.then_some("books-debt-recorded").or(note);
    let holder = req.words.quoted(&debt.account_holder.name);
    let mut row = Row::new(req, &debt.id, debt.heading.clone());
    if let Some(purpose) = &debt.purpose {
        let title = req.words.foreign(&purpose.title);
        let path = purpose.path.clone();
        row.links
            .extend(path.map(|path| Text::link(title.clone(), path)));
        row.subtitle.push(title);
    }
    if debt.needs_transfer {
        row.links.push(transfers_link(req, group, &debt.id));
    }
    Row {
        items: debt.progress.clone(),
        note: note.map(|key| say!(req.words, key, group = holder)),
        warning: debt.warning.clone(),
        bank_details: bank_details(req, debt.bank_details.as_deref()),
        is_own: debt.step.is_some(),
        form: debt.step.map(|_| form),
        ..row
    }
}

fn handover_row<'a>(req: &'a RequestContext, group: &Group, handover: &AccountHandover) -> Row<'a> {
    let form = forms::handover(req, &handover.id);
    Row {
        items: handover.progress.clone(),
        links: vec![transfers_link(req, group, &handover.id)],
        note: Some(req.t("books-handover-about")),
        warning: handover.warning.clone(),
        bank_details: bank_details(req, handover.bank_details.as_deref()),
        is_own: handover.may_accept,
        form: handover.may_accept.then_some(form),
        ..Row::new(req, &handover.id, handover.heading.clone())
    }
}

fn request_row<'a>(req: &RequestContext, request: &RequestToPayIn) -> Row<'a> {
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
    let buttons = Buttons::new(links.into_iter().flatten());
    Row {
        note: Some(req.t("books-requests-about")),
        is_open: !buttons.is_empty(),
        buttons,
        ..Row::new(req, partner, request.heading.clone())
    }
}

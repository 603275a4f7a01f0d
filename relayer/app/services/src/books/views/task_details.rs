//! The titles, references and links of the tasks in the books.

use folkmoot_api::books::Entry;
use folkmoot_journal::Group;
use folkmoot_rules::Status;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::membership::group_in_seat;
use crate::base::notices::notice::Notice;
use crate::books::common::dues_reference;
use crate::books::common::input::date_of;
use crate::books::common::names::short_id;
use crate::books::ledger::purpose;
use crate::books::ledger::records::Income;
use crate::books::obligations::obligation::Debtor;

/// Returns the value of the query parameter `open` that opens the row with this ID on a page of the books.
pub fn row_name(id: &str) -> String {
    short_id(id)
}

/// Says what a waiting entry is for, unless it has several items.
pub(super) fn entry_title(cx: Context<'_>, books: &Group, entry: &Entry) -> Option<String> {
    let Some(record) = Income::find(cx, books, &entry.reference, &entry.amount) else {
        let found = purpose::of_entry(cx, books, &entry.reference, &entry.amount);
        return found.map(|found| found.title);
    };
    match record.items.as_slice() {
        [only] => Some(only.shown_description(cx, books, &record.kind)),
        _ => None,
    }
}

/// A new charge or a returned payment makes a new task, which is mailed again.
pub(super) fn reminder_id(member: &Debtor) -> String {
    let due_from = member.due_from.as_deref().unwrap_or_default();
    let returned = member.returned.as_deref().unwrap_or_default();
    format!("{due_from}{returned}")
}

/// The bank account is left to the page, so that members don't learn to trust an account in an email.
pub(super) fn add_how_to_pay(cx: Context<'_>, member: &Debtor, task: &mut Notice) {
    let words = cx.words;
    let reference = format!(
        "{}: {}",
        say!(words, "col-dues-reference"),
        dues_reference::printed(&member.reference)
    );
    task.details.push(reference.clone());
    task.mail.facts.push(reference);
    if let Some(at) = member
        .due_from
        .as_deref()
        .and_then(|day| words.read_date(day))
    {
        task.mail
            .facts
            .push(say!(words, "mail-due-from", day = words.full_date(at)));
    }
}

/// Warns of a payment that a member group has approved since its last charge. Its title has the dues' reference.
pub(super) fn approved_payment(
    cx: Context<'_>,
    creditor: &Group,
    member: &Debtor,
) -> Option<String> {
    let debtor = group_in_seat(cx.model, creditor.state.seats.get(member.account)?)?;
    let payment = debtor.proposals().rfind(|proposal| {
        proposal.view.status == Status::Executed && proposal.view.title.contains(&member.reference)
    })?;
    let requested = date_of(cx, payment.view.opened_at).to_string();
    let is_current = requested.as_str() >= member.due_from.as_deref()?;
    is_current.then(|| {
        say!(
            cx.words,
            "dues-payment-approved",
            group = cx.words.foreign(creditor.name())
        )
    })
}

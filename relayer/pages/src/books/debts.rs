//! Payments between groups. Each is a debt until the payee's books have an entry that refers to it.

use folkmoot_api::books::Entry;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::{Group, Movement};
use folkmoot_services::ledger_cache::PaymentPosition;
use folkmoot_words::say;

use super::lines::count_repeats;
use super::payments;
use super::records::describe;
use crate::request::RequestContext;
use crate::signing;
use crate::ui::{Form, Page};

pub(super) struct Debt<'a> {
    pub(super) text: String,
    /// Lets the payee's treasurer record it.
    pub(super) form: Option<Form<'a>>,
}

/// Returns the entry with which the payee confirms a payment.
fn receipt(payer: &Group, payment: &Movement, repeat: usize) -> Entry {
    let proposal = payment.proposal.map_or(0, |id| id.0);
    let first = format!("{}/{}/{proposal}", payer.address(), payment.height);
    Entry {
        amount: payment.coin.clone(),
        reference: match repeat {
            0 => first,
            _ => format!("{first}/{repeat}"),
        },
        reversal: false,
    }
}

fn sort_by_payee(movements: &[Movement]) -> Vec<PaymentPosition> {
    let mut positions: Vec<_> = count_repeats(movements)
        .enumerate()
        .filter(|(_, (movement, _))| payments::is_payment(movement))
        .map(|(index, (_, repeat))| PaymentPosition { index, repeat })
        .collect();
    positions.sort_by_key(|position| &movements[position.index].other);
    positions
}

/// Returns the payments that a payee hasn't confirmed, oldest first, each with the entry that would confirm it.
fn unconfirmed<'a>(
    req: &RequestContext,
    payer: &'a Group,
    payee: &Group,
) -> Vec<(&'a Movement, Entry)> {
    let (paid, received) = (&payer.history.movements, &payee.history.movements);
    let positions = req.site.ledgers.by_payee.get(payer, sort_by_payee);
    let first = positions.partition_point(|one| paid[one.index].other.as_str() < payee.address());
    let own = positions[first..]
        .iter()
        .map(|position| (&paid[position.index], position.repeat))
        .take_while(|(payment, _)| payment.other == payee.address());
    own.filter_map(|(payment, repeat)| {
        let entry = receipt(payer, payment, repeat);
        // A confirmation can only follow its payment, and usually does so soon.
        let start = received.partition_point(|one| one.height < payment.height);
        let is_confirmed = received[start..]
            .iter()
            .any(|one| one.is_incoming && one.other == entry.reference && one.coin == entry.amount);
        (!is_confirmed && req.books_denom(payee)? == entry.amount.denom).then_some((payment, entry))
    })
    .collect()
}

/// Lists what a group owes and is owed, and handles the forms.
pub(super) async fn list<'a>(page: &mut Page<'a>, group: &Group, is_keeper: bool) -> Vec<Debt<'a>> {
    let (req, words, mut all) = (page.req, &page.req.words, Vec::new());
    let text = |key, payment: &Movement, other: &Group| {
        let (amount, day) = (words.money(&payment.coin), words.day(payment.at, req.now()));
        say!(
            words,
            key,
            amount = amount,
            group = words.quoted(other.name()),
            day = day
        )
    };
    let mut due = Vec::new();
    for other in req.chain.groups.values() {
        for (payment, _) in unconfirmed(req, group, other) {
            all.push(Debt {
                text: text("debt-owed", payment, other),
                form: None,
            });
        }
        for (payment, entry) in unconfirmed(req, other, group) {
            due.push((text("debt-due", payment, other), entry));
        }
    }
    for (text, entry) in due {
        let is_recorded = group
            .history
            .pending_entries()
            .any(|one| one.entry == entry);
        let id = crate::token::id_of(&format!("{} {}", entry.reference, entry.amount));
        let form = (is_keeper && !is_recorded).then(|| Form::about(req, "record-received", id));
        if let Some(wallet) = req
            .wallet
            .as_ref()
            .filter(|_| form.as_ref().is_some_and(Form::is_sent))
        {
            let summary = vec![
                ("amount", words.money(&entry.amount)),
                ("entries", describe(req, &entry.reference)),
            ];
            let (act, name) = (
                ExecuteMsg::RecordEntry(entry),
                "submit-record-income".to_owned(),
            );
            page.attempt(signing::order(req, group, wallet, act, name, summary).await);
        }
        all.push(Debt { text, form });
    }
    all
}

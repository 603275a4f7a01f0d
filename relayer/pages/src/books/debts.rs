//! Payments between groups. Each is a debt until the payee's books have an entry that refers to it.

use folkmoot_api::books::{Entry, is_booked};
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::{Group, Movement};
use folkmoot_words::say;

use super::lines::with_repeats;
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

/// Returns a group's payments that their payees haven't confirmed, each with its payee and the entry that would.
fn unconfirmed<'a>(
    req: &'a RequestContext,
    payer: &'a Group,
) -> impl Iterator<Item = (&'a Movement, &'a Group, Entry)> {
    let all = with_repeats(payer).filter(|(one, _)| payments::is_payment(one));
    all.filter_map(move |(payment, repeat)| {
        let payee = req.chain.group(&payment.other)?;
        let entry = receipt(payer, payment, repeat);
        // A confirmation can only follow its payment, and usually does so soon.
        let movements = &payee.history.movements;
        let start = movements.partition_point(|one| one.height < payment.height);
        let mut received = movements[start..].iter().filter(|one| one.is_incoming);
        let is_confirmed =
            received.any(|one| one.other == entry.reference && one.coin == entry.amount);
        (!is_confirmed && req.books_denom(payee)? == entry.amount.denom)
            .then_some((payment, payee, entry))
    })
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
    for (payment, payee, _) in unconfirmed(req, group) {
        all.push(Debt {
            text: text("debt-owed", payment, payee),
            form: None,
        });
    }
    let mut due = Vec::new();
    for payer in req.chain.groups.values() {
        if payer
            .state
            .treasury
            .sums
            .iter()
            .any(|sum| is_booked(&sum.balance))
        {
            let own =
                unconfirmed(req, payer).filter(|(_, payee, _)| payee.address() == group.address());
            due.extend(own.map(|(payment, _, entry)| (text("debt-due", payment, payer), entry)));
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

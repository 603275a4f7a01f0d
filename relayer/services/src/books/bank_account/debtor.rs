//! Tells the treasurer of a group that owes money where to send it.

use folkmoot_journal::Group;
use folkmoot_words::say;

use super::published::{PayTo, pay_to};
use crate::books::access::keeper;
use crate::books::obligation::Obligation;
use crate::context::Context;
use crate::error::Error;
use crate::permissions::Operation;

/// In characters. Two names then fit the 35 that many banks allow for a reference.
const MAX_NAME: usize = 16;

/// Returns the creditor's account and a reference, if the caller is to pay another group or to return an excess.
pub(in crate::books) async fn for_debtor(
    cx: Context<'_>,
    obligation: &Obligation<'_>,
) -> Result<Option<PayTo>, Error> {
    let (debtor, creditor) = match obligation.sides.as_slice() {
        [payer, payee] if payer.owed() > 0 => (payer, payee),
        [payer, payee] if payee.owed() < 0 => (payee, payer),
        _ => return Ok(None),
    };
    if obligation.is_withheld() || keeper(cx, debtor.bank, Operation::MarkPaid).is_none() {
        return Ok(None);
    }
    let mut account = pay_to(cx, creditor.bank).await?;
    // Names are the same on every site and after a restore, unlike addresses and IDs.
    let reference = format!(
        "{} / {}",
        short_name(debtor.group),
        short_name(creditor.group)
    );
    let label = say!(cx.words, "col-dues-reference");
    account.text = format!("{}\n{label}: {reference}", account.text);
    Ok(Some(account))
}

fn short_name(group: &Group) -> String {
    let name = String::from_iter(group.name().chars().take(MAX_NAME));
    name.trim_end().to_owned()
}

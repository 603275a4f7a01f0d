//! Tells the treasurer of a group that owes money where to send it.

use folkmoot_journal::{Group, home_number};
use folkmoot_words::say;

use super::obligation::Obligation;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::Notice;
use crate::base::paths;
use crate::base::permissions::Operation;
use crate::base::secret::id_of;
use crate::books::bank_account::published::{PayTo, pay_to};
use crate::books::common::access::keeper;
use crate::books::common::custody::is_same;
use crate::books::common::names::quoted;
use crate::books::history::key::Key;

/// In characters. Two names and the code then fit the 35 that many banks allow for a reference.
const MAX_NAME: usize = 12;
const CODE_LENGTH: usize = 6;

/// Returns the creditor's account and a reference, if the caller is to pay another group or to return an excess.
pub(crate) async fn for_debtor(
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
    let reference = reference(obligation).unwrap_or_default();
    let label = say!(cx.words, "col-dues-reference");
    account.text = format!("{}\n{label}: {reference}", account.text);
    Ok(Some(account))
}

/// Notifies a treasurer that a group that she must pay is changing its account. Her bank may have the old one saved.
pub(crate) fn of_creditors(cx: Context<'_>, home: &Group, open: &[Obligation<'_>]) -> Vec<Notice> {
    let all = open.iter().filter_map(|obligation| {
        let account = obligation.pay_to.as_ref()?;
        let warning = account.warning.clone()?;
        let at = account.change_at?;
        let creditor = obligation
            .sides
            .iter()
            .find(|side| !is_same(side.bank, home))?
            .bank;
        let key = format!(
            "account/creditor/{}/{}/{at}",
            home.address(),
            creditor.address()
        );
        let title = say!(
            cx.words,
            "update-creditor-account",
            group = quoted(cx, creditor)
        );
        let path = paths::below(home.address(), "books");
        let mut notice = Notice::update(cx, home, key, title, path, at.min(cx.now()));
        notice.details.push(warning);
        Some(notice.urgent(say!(cx.words, "mail-subject-bank-account")))
    });
    all.collect()
}

/// Returns the reference for a transfer between two groups. It uses no address, so it is the same on every site.
/// It has the founding names, so that renaming a group changes no reference.
pub(crate) fn reference(obligation: &Obligation<'_>) -> Option<String> {
    let [payer, payee] = obligation.sides.as_slice() else {
        return None;
    };
    Some(format!(
        "{} / {} {}",
        short_name(payer.group),
        short_name(payee.group),
        code(obligation)?
    ))
}

/// Returns the end of the reference, by which a statement's row is recognised.
pub(crate) fn code(obligation: &Obligation<'_>) -> Option<String> {
    let [payer, payee] = obligation.sides.as_slice() else {
        return None;
    };
    let key = Key::parse(&obligation.key)?;
    let portable = Key {
        payee: payee.group.founding_name(),
        proposal: key.proposal.map(home_number),
        ..key
    };
    let mut code = id_of(&format!("{} {portable}", payer.group.founding_name())).to_uppercase();
    code.truncate(CODE_LENGTH);
    Some(code)
}

fn short_name(group: &Group) -> String {
    let name: String = group.founding_name().chars().take(MAX_NAME).collect();
    name.trim_end().to_owned()
}

//! Lets two members confirm a payment that another site reports, and tells the group about it.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_journal::Group;
use folkmoot_protocol::site_api::{Done, Route};
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::paths;
use crate::base::permissions::Operation;
use crate::books::common::access::{denom, keeper, require_books};
use crate::books::common::bodies::BooksItemId;
use crate::books::common::custody::{joint_groups, with_held};
use crate::books::common::names::{member_names, quoted};
use crate::books::common::second_member::{self, Endorsements};
use crate::books::debts::list as obligations;
pub use crate::books::joint::confirmation::PaymentToCheck;
use crate::books::joint::confirmation::{SUBJECT, subject};
use crate::books::obligations::obligation::Obligation;

pub const CONFIRM_PAYMENT: Route<BooksItemId, Done> = Route::post(
    "/api/v1/groups/{group}/books/to-check/confirm",
    "confirmPayment",
    "Confirm a payment that a joint group's site reports",
)
.session_only();

pub const OBJECT_TO_PAYMENT: Route<BooksItemId, Done> = Route::post(
    "/api/v1/groups/{group}/books/to-check/object",
    "objectToPayment",
    "Object to a payment that a joint group's site reports",
)
.session_only();

fn parse_subject<'a>(cx: Context<'a>, subject: &str) -> Option<(&'a Group, Coin)> {
    let mut parts = subject.strip_prefix(SUBJECT)?.split('-');
    let payer = cx.chain.group(parts.next()?)?;
    let amount: Uint256 = parts.next()?.parse().ok()?;
    Some((payer, Coin::new(amount, denom(cx, payer)?)))
}

/// Returns the payments in a group's books that wait for two members.
async fn waiting(cx: Context<'_>, group: &Group) -> Result<Vec<PaymentToCheck>, Error> {
    require_books(cx, group)?;
    let readable = &cx.readable.including_former();
    let cx = Context { readable, ..cx };
    let open = obligations::open(cx, group).await?.into_iter();
    Ok(open
        .filter_map(|obligation| obligation.check.to_check)
        .collect())
}

/// Returns the account holder of a payment that is waiting in a group's books.
async fn holder_of<'a>(cx: Context<'a>, group: &Group, id: &str) -> Result<&'a Group, Error> {
    let waiting = waiting(cx, group).await?;
    let payment = waiting.iter().find(|payment| payment.id == id);
    let payment = payment.ok_or_else(|| Error::missing("not-waiting"))?;
    cx.group(&payment.account_holder.address)
}

/// `group` is the payer or its account holder.
pub async fn confirm(cx: Context<'_>, group: &Group, id: &str) -> Result<(), Error> {
    let holder = holder_of(cx, group, id).await?;
    second_member::endorse(cx, holder, &subject(id)).await?;
    Ok(())
}

/// Also takes back the caller's own confirmation.
pub async fn object(cx: Context<'_>, group: &Group, id: &str) -> Result<(), Error> {
    let holder = holder_of(cx, group, id).await?;
    second_member::object(cx, holder, &subject(id)).await
}

/// Whether another site can report payments that this group must make.
pub(crate) fn pays_for_other_site(cx: Context<'_>, holder: &Group) -> bool {
    let copies = joint_groups(cx.chain).filter(|joint| joint.remote().is_some());
    let mut debts = copies.flat_map(|joint| &joint.history.settlements().debts);
    with_held(cx.chain, holder)
        .iter()
        .any(|payer| payer.remote().is_some())
        || debts.any(|debt| debt.debtor == holder.address())
}

/// Asks the treasurer and then a second member to check each payment, and tells every member once they have.
pub(crate) async fn notices(
    cx: Context<'_>,
    holder: &Group,
    open: &[Obligation<'_>],
) -> Result<Vec<Notice>, Error> {
    let words = cx.words;
    if !pays_for_other_site(cx, holder) || !cx.may(holder, Operation::ReadBooks) {
        return Ok(Vec::new());
    }
    let path = paths::below(holder.address(), "books");
    let mut all = Vec::new();
    for obligation in open {
        let Some(payment) = &obligation.check.to_check else {
            continue;
        };
        let answers = Endorsements::load(cx, holder, &subject(&payment.id)).await?;
        let is_asked = if answers.is_empty() {
            payment.may_object && keeper(cx, holder, Operation::MarkPaid).is_some()
        } else {
            answers.asks(cx, answers.answered_at().unwrap_or_default())
        };
        if is_asked {
            let amount = words.money(&payment.money.coin());
            let mut notice = Notice::need(
                cx,
                holder,
                "check-payment",
                &payment.id,
                amount,
                path.clone(),
            );
            notice.mail.facts.push(payment.heading.clone());
            all.push(notice);
        }
    }
    let since = cx.now().saturating_sub(RECENT.0);
    for subject in second_member::subjects_since(cx.db, holder, since).await? {
        let Some((payer, amount)) = parse_subject(cx, &subject) else {
            continue;
        };
        let answers = Endorsements::load(cx, holder, &subject).await?;
        if let Some(at) = answers
            .agreed_at()
            .filter(|at| (since..=cx.now()).contains(at))
        {
            let title = say!(
                words,
                "update-payment-confirmed",
                names = member_names(words, holder, &answers.endorsers()),
                amount = words.money(&amount),
                venture = quoted(cx, payer)
            );
            all.push(Notice::update(cx, holder, subject, title, path.clone(), at));
        }
    }
    Ok(all)
}

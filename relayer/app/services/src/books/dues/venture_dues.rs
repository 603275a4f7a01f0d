//! The dues that a venture owes to the groups that it has joined. Votes that change its partners name them.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::people::succession::Succession;
use crate::books::account_lines::directory::accounts_of_group;
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::received;
use crate::books::balances::types::UnpaidDues;
use crate::books::common::access::denom;

/// Returns nothing for a group that isn't a venture on this site. It checks no permission.
pub(crate) async fn unpaid_by(cx: Context<'_>, venture: &Group) -> Result<Vec<UnpaidDues>, Error> {
    let mut all = Vec::new();
    if venture.accounts().is_none() || venture.remote().is_some() {
        return Ok(all);
    }
    for (creditor, account) in accounts_of_group(cx, venture) {
        if let Ok(owed @ 1..) = u64::try_from(owed(cx, creditor, account).await?) {
            all.push(UnpaidDues {
                creditor: creditor.name().to_owned(),
                owed,
                denom: denom(cx, creditor).unwrap_or_default(),
            });
        }
    }
    Ok(all)
}

async fn owed(cx: Context<'_>, creditor: &Group, account: SeatId) -> Result<i64, Error> {
    if creditor.remote().is_some() {
        let views = received::all(cx, creditor).await?;
        let own = views.iter().find(|view| view.account == account);
        return Ok(own.map_or(0, |view| view.owed));
    }
    if Succession::of(creditor).is_replaced(account) {
        return Ok(0);
    }
    let ledger = load(cx, creditor, Purpose::Balances).await?;
    Ok(ledger.balance(account).owed())
}

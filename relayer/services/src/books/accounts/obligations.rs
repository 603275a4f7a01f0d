//! Each account's dues as an obligation: its charges are the amount, and its payments are the transfers.

use std::collections::BTreeSet;

use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::directory::{accounts_of_group, own_accounts};
use super::ledger::Ledger;
use super::load::{Purpose, load};
use super::received;
use super::types::{Fund, MemberAccount};
use crate::books::access::denom;
use crate::books::names::member_name;
use crate::books::obligation::Obligation;
use crate::books::obligation_types::{ObligationKind, Role};
use crate::books::side::Side;
use crate::books::transfers::{Transfer, TransferKind};
use crate::context::Context;
use crate::error::Error;
use crate::permissions::Operation;

/// The start of an obligation's key. The account's number follows.
const KEY: &str = "dues/";

struct Dues {
    account: SeatId,
    /// The Unix time of the account's first line.
    since: u64,
    charged: i64,
    /// The Unix time and the amount of each payment. A returned payment is negative.
    payments: Vec<(u64, i64)>,
}

impl Dues {
    fn of(cx: Context<'_>, ledger: &Ledger, account: SeatId) -> Self {
        let mut payments = Vec::new();
        for item in ledger.items_of(account) {
            for part in ledger.parts(item) {
                if ledger.has_dues() && part.account == account && part.fund == Fund::Dues {
                    let at = cx.words.read_date(&item.date.to_string());
                    payments.push((at.unwrap_or_default(), part.amount));
                }
            }
        }
        Self {
            account,
            since: ledger.lines_of(account).first().map_or(0, |line| line.at),
            charged: ledger.balance(account).due,
            payments,
        }
    }

    fn received(cx: Context<'_>, view: &MemberAccount) -> Self {
        let mut dues = Self {
            account: view.account,
            since: cx.now(),
            charged: 0,
            payments: Vec::new(),
        };
        for line in view.lines.iter().filter(|line| line.fund == Fund::Dues) {
            let at = cx.words.read_date(&line.date).unwrap_or_default();
            dues.since = dues.since.min(at);
            match line.payment {
                Some(_) => dues.payments.push((at, line.amount.saturating_neg())),
                None => dues.charged = dues.charged.saturating_add(line.amount),
            }
        }
        dues
    }

    /// A member has no side, so the obligation is filed under the group that she owes.
    fn owed_to<'a>(self, cx: Context<'_>, group: &'a Group) -> Obligation<'a> {
        let key = format!("{KEY}{}", self.account);
        let transfers =
            Vec::from_iter(
                (0..)
                    .zip(self.payments)
                    .map(|(number, (at, amount))| Transfer {
                        number,
                        kind: TransferKind::Moved,
                        amount,
                        ..Transfer::mark(group.address(), &key, false, at)
                    }),
            );
        let amount = Coin::new(
            self.charged.max(0).unsigned_abs(),
            denom(cx, group).unwrap_or_default(),
        );
        let mut dues = Obligation::new(ObligationKind::Dues, group, key, amount, self.since);
        dues.sides.push(Side::new(
            cx,
            Role::Payee,
            (group, group),
            self.charged,
            transfers,
        ));
        dues
    }
}

/// Returns the dues that a group is owed and that it owes, as far as the caller may read them.
pub(in crate::books) async fn visible_dues<'a>(
    cx: Context<'a>,
    group: &'a Group,
) -> Result<Vec<Obligation<'a>>, Error> {
    let mut all = Vec::new();
    for dues in kept_by(cx, group).await? {
        all.push(dues.owed_to(cx, group));
    }
    for (parent, account) in accounts_of_group(cx, group) {
        let parent = cx.model.group(parent.address()).unwrap_or(parent);
        let kept = kept_by(cx, parent).await?;
        let own = kept.into_iter().find(|dues| dues.account == account);
        all.extend(own.map(|dues| dues.owed_to(cx, parent)));
    }
    Ok(all)
}

/// Returns the caller's own dues. An officer also gets those of every account that isn't settled.
async fn kept_by(cx: Context<'_>, group: &Group) -> Result<Vec<Dues>, Error> {
    if group.remote().is_some() {
        let views = received::own(cx, group).await?;
        return Ok(views.iter().map(|view| Dues::received(cx, view)).collect());
    }
    let ledger = load(cx, group, Purpose::Balances).await?;
    let mut accounts = BTreeSet::from_iter(own_accounts(cx, group));
    accounts.retain(|account| ledger.balance(*account).due != 0);
    if cx.may(group, Operation::ReadArrears) {
        let all = ledger.accounts.keys().copied();
        accounts.extend(all.filter(|account| ledger.balance(*account).owed() != 0));
    }
    Ok(accounts
        .into_iter()
        .map(|account| Dues::of(cx, &ledger, account))
        .collect())
}

/// Names the member who owes an obligation, if it is dues.
pub(in crate::books) fn debtor_name(
    cx: Context<'_>,
    obligation: &Obligation<'_>,
) -> Option<String> {
    let number = obligation.key.strip_prefix(KEY)?.parse().ok()?;
    Some(member_name(cx.words, obligation.payer, SeatId(number)))
}

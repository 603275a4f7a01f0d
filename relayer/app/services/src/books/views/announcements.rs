//! Announces the money that has left the books without a vote. That is what keeps two members from hiding a payment.

use std::collections::BTreeMap;

use folkmoot_journal::{Group, Movement};
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::paths;
use crate::books::common::access::require_books;
use crate::books::debts::list::difference_entries;
use crate::books::history::movements::{self, ENTRY};
use crate::books::ledger::records::{EntryKind, Income, describe};

/// The most items of one entry that an announcement names.
const MAX_ITEMS: usize = 3;

fn recently_taken_out<'g>(cx: Context<'_>, group: &'g Group) -> Vec<(usize, &'g Movement)> {
    let latest = movements::newest_first(group);
    let recent = latest.take_while(|(_, movement)| RECENT.after(movement.at) > cx.now());
    let taken_out = recent.filter(|(_, movement)| !movement.is_incoming && movement.cause == ENTRY);
    taken_out.collect()
}

/// Returns the recent charges and reversals, newest first. A reversal lowers the balance just as a charge does.
pub async fn announcements(cx: Context<'_>, group: &Group) -> Result<Vec<Notice>, Error> {
    let taken_out = recently_taken_out(cx, group);
    let differences = if taken_out.is_empty() {
        BTreeMap::new()
    } else {
        Box::pin(difference_entries(cx, group)).await?
    };
    let all = taken_out.into_iter().filter_map(|(index, movement)| {
        require_books(cx, group).ok()?;
        let record = Income::find(cx, group, &movement.other, &movement.coin);
        let key = match record.as_ref().map(|record| &record.kind) {
            _ if differences.contains_key(&movement.other) => "update-difference",
            Some(EntryKind::Charge) => "update-charge",
            _ => "update-reversal",
        };
        let mut reasons: Vec<String> = match record {
            Some(record) => {
                let items = record.items.iter();
                items
                    .map(|item| item.shown_description(cx, group, &record.kind))
                    .collect()
            }
            None => vec![describe(cx, &movement.other)],
        };
        if reasons.len() > MAX_ITEMS {
            reasons.truncate(MAX_ITEMS);
            reasons.push("…".to_owned());
        }
        let amount = cx.words.money(&movement.coin);
        let reason = cx.words.quoted(&reasons.join(", "));
        let title = say!(cx.words, key, amount = amount, reason = reason);
        let key = format!("charge/{}/{index}", group.address());
        let path = paths::below(group.address(), "treasury#movements");
        Some(Notice::update(cx, group, key, title, path, movement.at))
    });
    Ok(all.chain(shared_costs(cx, group)).collect())
}

/// Announces the payments that the treasurer has approved within the group's limit.
fn shared_costs(cx: Context<'_>, group: &Group) -> Vec<Notice> {
    let latest = group.paid_costs().iter().enumerate().rev();
    let recent = latest.take_while(|(_, cost)| RECENT.after(cost.at) > cx.now());
    let all = recent.filter_map(|(index, cost)| {
        require_books(cx, group).ok()?;
        let payee = cx
            .chain
            .group(&cost.to)
            .map_or(cost.to.as_str(), Group::name);
        let title = say!(
            cx.words,
            "update-shared-cost",
            amount = cx.words.money(&cost.amount),
            group = cx.words.quoted(payee)
        );
        let key = format!("shared-cost/{}/{index}", group.address());
        let path = paths::below(group.address(), "treasury#movements");
        Some(Notice::update(cx, group, key, title, path, cost.at))
    });
    all.collect()
}

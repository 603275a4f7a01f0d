//! Describes obligations and their transfers to members.

use folkmoot_journal::Group;
use folkmoot_words::say;

use super::after_restore::Repeats;
use super::list as obligations;
use super::transfer_steps::Target;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::member_names::member_name;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::paths;
use crate::base::people::invited;
use crate::books::accounts::Directory;
use crate::books::bank_transfers::side::Side;
use crate::books::bank_transfers::transfers::{Transfer, TransferKind};
use crate::books::bank_transfers::types::{
    EarlierTransfer, ObligationKind, ObligationView, Role, SideView, TransferRow,
};
use crate::books::common::access::require_books;
use crate::books::common::input::date_of;
use crate::books::common::names::{named, quoted};
use crate::books::common::second_member::Endorsements;
use crate::books::common::time_zone;
use crate::books::ledger::lines;
use crate::books::ledger::records::Payment;
use crate::books::obligations::debtor;
use crate::books::obligations::obligation::Obligation;

/// Returns the path of an obligation's page in a group's books.
pub fn obligation_path(group: &Group, id: &str) -> String {
    paths::with(
        &paths::below(group.address(), "payments/transfers"),
        &[("id", id)],
    )
}

/// Names the payer and the payee for a sentence.
pub(crate) fn parties(
    cx: Context<'_>,
    directory: &Directory<'_>,
    obligation: &Obligation<'_>,
) -> (String, String) {
    if let Some(handover) = &obligation.handover {
        return (quoted(cx, handover.from_bank), quoted(cx, handover.to_bank));
    }
    let payer = obligation.payer;
    if let Some(member) = &obligation.member {
        let name = match invited::invitation(member.account) {
            Some(_) if directory.is_of(payer) => directory.name(member.account),
            Some(_) => Directory::new(cx, payer).name(member.account),
            None => member_name(cx.words, payer, member.account),
        };
        return (name, cx.words.foreign(payer.name()));
    }
    let address = obligation.payee_address();
    let payee = match (cx.chain.group(address), obligation.position) {
        (Some(payee), _) => Some(quoted(cx, payee)),
        (None, Some(position)) => lines::payment(cx, payer, position).party,
        (None, None) => {
            Payment::find(cx, payer, address).map(|record| record.payee.name(cx, payer))
        }
    };
    (
        quoted(cx, obligation.debtor()),
        payee.unwrap_or_else(|| say!(cx.words, "transfer-unknown-payee")),
    )
}

pub(crate) fn heading(
    cx: Context<'_>,
    directory: &Directory<'_>,
    obligation: &Obligation<'_>,
) -> String {
    let words = cx.words;
    let (payer, payee) = parties(cx, directory, obligation);
    say!(
        words,
        match obligation.kind {
            _ if obligation.own_adjustment().is_some() => "balance-own-heading",
            _ if obligation.is_balance => "balance-heading",
            ObligationKind::Claim
                if obligation.debtor().address() == obligation.payee_address() =>
                "parts-cost-heading",
            ObligationKind::Claim => "parts-claim-heading",
            ObligationKind::Dues => "dues-obligation",
            _ => "transfer-heading",
        },
        amount = words.money(&obligation.amount),
        payer = payer,
        payee = payee,
        day = words.day(obligation.at, cx.now())
    )
}

/// Explains an obligation that is unusual.
fn notes(cx: Context<'_>, obligation: &Obligation<'_>) -> Vec<String> {
    let words = cx.words;
    let note = match obligation.kind {
        ObligationKind::Lost => Some("transfer-is-lost"),
        ObligationKind::Claim => None,
        _ if obligation
            .between
            .as_ref()
            .is_some_and(|share| share.disputed_mark().is_some())
            && obligation.is_open() =>
        {
            Some("parts-mark-disputed")
        }
        _ if obligation.is_cancelled && obligation.awaited_entry().is_some() => {
            Some("transfer-cancelled-by-payer")
        }
        _ => obligation.is_cancelled.then_some("payment-cancelled"),
    };
    let mut all: Vec<_> = note.map(|key| say!(words, key)).into_iter().collect();
    all.extend(obligation.explanation.clone());
    all
}

/// Says what each side has recorded, and what is left. Empty until a treasurer has recorded anything.
pub(crate) fn progress(cx: Context<'_>, obligation: &Obligation<'_>) -> Vec<String> {
    let words = cx.words;
    let mut all = notes(cx, obligation);
    for side in obligation.sides.iter().filter(|side| {
        side.next_number > 0 && (side.is_stated || side.due != 0 || !obligation.is_balance)
    }) {
        let mut parts = vec![match side.role {
            Role::Payer => ("transfer-says-paid", side.paid()),
            Role::Payee => ("transfer-says-arrived", side.paid()),
        }];
        match side.owed() {
            1.. if side.role == Role::Payer => {
                parts.push(("transfer-still-owed", obligation.to_pay()));
            }
            1.. => parts.push(("transfer-still-owed", side.owed())),
            ..=-1 if obligation.kind != ObligationKind::Lost => {
                parts.push(("transfer-owed-back", side.owed()))
            }
            _ => {}
        }
        let written_off = side.sum(TransferKind::WrittenOff);
        let is_settled = side.settlement().is_some();
        let is_voting = Target {
            cx,
            obligation,
            side,
        }
        .is_write_off_proposed();
        parts.extend((written_off != 0).then_some(("transfer-has-written-off", written_off)));
        parts.extend(
            (is_voting && cx.member_of(side.bank).is_ok()).then_some(("transfer-is-voting", 0)),
        );
        parts.extend((is_settled && side.is_ended).then_some(("transfer-is-settled", 0)));
        parts.extend((is_settled && !side.is_ended).then_some(("transfer-awaits-second", 0)));
        parts.extend((side.to_enter() != 0).then_some(("transfer-to-enter", side.to_enter())));
        let sentences = parts.into_iter().map(|(key, amount)| {
            say!(
                words,
                key,
                group = quoted(cx, side.bank),
                amount = words.money(&obligation.coin(amount))
            )
        });
        all.push(sentences.collect::<Vec<_>>().join(" "));
    }
    let has_arrived = obligation
        .side(Role::Payee)
        .is_some_and(|side| side.is_stated && side.owed() <= 0);
    if has_arrived && obligation.awaited_entry().is_some() {
        all.push(say!(words, "transfer-needs-entry"));
    }
    all
}

fn row_view(target: Target<'_>, row: &Transfer) -> TransferRow {
    let Target {
        cx,
        obligation,
        side,
    } = target;
    let words = cx.words;
    let (key, amount) = match row.kind {
        TransferKind::Cancelled => ("cancelled-payment", 0),
        TransferKind::Settled => ("transfer-row-settled", 0),
        TransferKind::WrittenOff => ("transfer-row-written-off", row.amount),
        TransferKind::Entered => ("transfer-row-entered", row.amount),
        TransferKind::Carried if row.amount < 0 => ("transfer-row-carried-out", row.amount),
        TransferKind::Carried => ("transfer-row-carried-in", row.amount),
        _ if row.moved() < 0 => ("transfer-row-back", row.moved()),
        _ if side.role == Role::Payer => ("transfer-row-paid", row.moved()),
        _ => ("transfer-row-arrived", row.moved()),
    };
    let mut parts = vec![
        say!(words, key, amount = words.money(&obligation.coin(amount))),
        words.day(row.at, cx.now()),
    ];
    if !row.reference.is_empty() && (row.moved() != 0 || row.kind == TransferKind::Settled) {
        parts.push(words.foreign(&row.reference));
    }
    if obligation.between.is_some()
        && side
            .implied()
            .is_some_and(|implied| implied.number == row.number)
    {
        parts.push(say!(words, "transfer-row-from-entry"));
    }
    TransferRow {
        number: row.number,
        heading: parts.join(" · "),
        moved: row.moved(),
        date: date_of(cx, row.at).to_string(),
        may_take_back: target.may_take_back(row),
    }
}

pub(crate) async fn may_confirm_settlement(
    cx: Context<'_>,
    side: &Side<'_>,
) -> Result<bool, Error> {
    Ok(match side.settlement().filter(|_| !side.is_ended) {
        Some(row) => Endorsements::load(cx, side.bank, &row.subject())
            .await?
            .may_endorse(cx),
        None => false,
    })
}

/// The rows of a page share `directory`, because naming one invited person reads every list of invitations.
pub(crate) async fn view(
    repeats: &Repeats<'_>,
    directory: &Directory<'_>,
    obligation: &Obligation<'_>,
) -> Result<ObligationView, Error> {
    let cx = repeats.cx;
    let mut sides = Vec::new();
    for side in &obligation.sides {
        let may_confirm_settlement = may_confirm_settlement(cx, side).await?;
        let target = Target {
            cx,
            obligation,
            side,
        };
        // A payment of dues counts only once it is in the books.
        let may_record = target.is_treasurer() && obligation.kind != ObligationKind::Dues;
        let earlier = target
            .earlier(repeats.list)
            .into_iter()
            .map(|other| EarlierTransfer {
                id: other.obligation.id(),
                heading: heading(cx, directory, other.obligation),
            });
        sides.push(SideView {
            role: side.role,
            account_holder: named(side.bank),
            version: side.next_number,
            paid: side.paid(),
            owed: side.owed(),
            to_enter: side.signed(side.to_enter()),
            rows: side
                .rows
                .iter()
                .filter(|row| row.kind != TransferKind::Agreed)
                .map(|row| row_view(target, row))
                .collect(),
            earlier: earlier.collect(),
            set_off: target.opposite_debt(repeats.list).map(|(_, amount)| amount),
            may_record,
            may_settle: may_record && target.can_settle(),
            may_confirm_settlement,
            may_propose_paying: may_record && target.can_propose_paying(),
            may_write_off: may_record && target.can_write_off(),
        });
    }
    Ok(ObligationView {
        id: obligation.id(),
        kind: obligation.kind,
        heading: heading(cx, directory, obligation),
        money: (&obligation.amount).into(),
        payer: named(obligation.payer),
        is_open: obligation.is_open(),
        is_balance: obligation.is_balance,
        bank_details: obligation.bank_details(),
        reference: debtor::reference(obligation),
        progress: progress(cx, obligation),
        warning: repeats.warning(obligation),
        sides,
    })
}

pub async fn obligation_view(
    cx: Context<'_>,
    group: &Group,
    id: &str,
) -> Result<ObligationView, Error> {
    require_books(cx, group)?;
    let readable = &cx.readable.including_former();
    let words = &time_zone::words(cx, group).await?;
    let cx = Context {
        readable,
        words,
        ..cx
    };
    let list = obligations::with_dues(cx, group, id, 1).await?;
    let repeats = Repeats::among(cx, &list).await?;
    let directory = Directory::new(cx, group);
    view(&repeats, &directory, obligations::find(&list, group, id)?).await
}

/// Returns a page of the obligations that involve the bank, newest first. Dues come last, as there can be thousands.
pub async fn obligations_page(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<ObligationView>, Error> {
    require_books(cx, group)?;
    let page = PageRequest::<String>::new(query)?;
    let readable = &cx.readable.including_former();
    let words = &time_zone::words(cx, group).await?;
    let cx = Context {
        readable,
        words,
        ..cx
    };
    // The list needs the cursor's own account, a page of others, and one more to show that another page follows.
    let cursor = page.after.as_deref().unwrap_or_default();
    let list = obligations::with_dues(cx, group, cursor, page.limit + 2).await?;
    let mut sorted = Vec::new();
    for (index, obligation) in list.iter().enumerate() {
        let at = match obligation.kind {
            ObligationKind::Dues => 0,
            _ => obligation.at,
        };
        let cursor = format!("{at:012}-{}", obligation.id());
        let needs_bank = obligation.is_cancelled
            || obligation
                .sides
                .iter()
                .any(|side| side.due != 0 || side.is_stated || side.to_enter() != 0);
        if needs_bank && page.after.as_ref().is_none_or(|after| cursor < *after) {
            sorted.push((cursor, index));
        }
    }
    sorted.sort_unstable();
    let found = page.take(sorted.into_iter().rev(), |(cursor, _)| cursor.clone());
    let repeats = Repeats::among(cx, &list).await?;
    let directory = Directory::new(cx, group);
    let mut items = Vec::new();
    for (_, index) in &found.items {
        items.push(view(&repeats, &directory, &list[*index]).await?);
    }
    Ok(Paged {
        items,
        next: found.next,
    })
}

//! Shows each partner's balance as a short sum, with the entries behind it.

use folkmoot_api::accounts::Exit;
use folkmoot_journal::Group;
use folkmoot_words::say;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::corrections;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::balances::load::balances_of;
use crate::books::balances::notes::{self, money, name};
use crate::books::balances::types::{Balances, Standing};
use crate::books::balances::upgrade::has_confirmed;
use crate::books::balances::{parts, sides};
use crate::books::bank_transfers::transfer_cache::transfers_of;
use crate::books::bank_transfers::transfers::{TransferKind, Transfers};
use crate::books::common::access::{acts_for, not_the_treasurer, require_books};
use crate::books::common::custody::is_same;
use crate::books::common::names::{named, partner_named};
use crate::books::common::types::{Money, NamedGroup};
use crate::books::debts::transfer_steps::Target;
use crate::books::history::amounts::{signed, total};
use crate::books::history::periods;
use crate::books::history::timeline::has_balances;
use crate::books::obligations::obligation::Obligation;

/// Amounts are in the currency's smallest unit.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct VentureBalances {
    pub venture: NamedGroup,
    /// Such as `EUR`.
    pub currency: String,
    /// A former partner gets only its own.
    pub partners: Vec<PartnerBalance>,
    pub late_entries: Vec<LateEntry>,
    /// A sentence for each entry that was discarded or lapsed. It changes no balance.
    pub uncounted: Vec<String>,
    /// A sentence for each partner whose site must be upgraded before money can cross.
    pub warnings: Vec<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub correction: Option<BooksCorrection>,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct PartnerBalance {
    pub group: NamedGroup,
    /// Says who has to pay, if anybody does.
    pub heading: String,
    /// They add up to `part` plus `owed`.
    pub lines: Vec<BalanceLine>,
    /// The amount that it would get back on leaving. That isn't payable yet.
    pub part: i64,
    /// The amount that has yet to be transferred to it. Negative if it owes money.
    pub owed: i64,
    /// A debt that only an upgrade created. It counts once both treasurers have confirmed it.
    pub unconfirmed: i64,
    pub may_confirm: bool,
    pub notes: Vec<String>,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct BalanceLine {
    pub label: String,
    pub amount: i64,
}

/// Money that was recorded after the end of its period.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct LateEntry {
    /// The day to which it belongs, such as `2027-01-04`.
    pub date: String,
    pub description: String,
    /// Negative for a cost.
    pub amount: i64,
    /// The partners of that day, each with its fraction.
    pub ratio: String,
}

/// The entry that the account holder should record next.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct BooksCorrection {
    pub heading: String,
    /// Negative if it lowers the balance.
    pub amount: i64,
    pub may_record: bool,
}

/// Returns a venture whose balances a group's members may read. The group may be the venture itself.
fn find<'a>(cx: Context<'a>, group: &Group, venture: &str) -> Result<&'a Group, Error> {
    require_books(cx, group)?;
    let joint = cx.chain.group(venture).filter(|joint| {
        let mut all = periods::settled(joint).chain(periods::live(joint));
        has_balances(joint)
            && (is_same(joint, group)
                || all.any(|period| period.partner(group.address()).is_some()))
    });
    joint.ok_or_else(|| Error::missing("no-books"))
}

/// Returns the sides on which the caller has yet to confirm a debt.
fn to_confirm<'a>(cx: Context<'a>, obligation: &'a Obligation<'a>) -> Vec<Target<'a>> {
    let targets = obligation.sides.iter().map(|side| Target {
        cx,
        obligation,
        side,
    });
    targets
        .filter(|target| target.is_treasurer() && !has_confirmed(target.side))
        .collect()
}

/// `parts` has a current partner's part according to the contract, and its fair part.
fn sum(cx: Context<'_>, standing: &Standing, parts: Option<(i64, i64)>) -> Vec<BalanceLine> {
    let (booked_part, part) = parts.unwrap_or_default();
    let refunds =
        total([standing.booked_refunds, standing.adjustment]).saturating_sub(standing.borne);
    let lines = [
        ("balance-line-part", booked_part, parts.is_some()),
        (
            "balance-line-refund",
            standing.booked_refunds,
            standing.has_left,
        ),
        (
            "balance-line-late",
            total([standing.adjustment, part - booked_part]),
            true,
        ),
        ("balance-line-borne", standing.borne.saturating_neg(), false),
        (
            "balance-line-received",
            standing.owed.saturating_sub(refunds),
            standing.has_left,
        ),
    ];
    let shown = lines
        .into_iter()
        .filter(|(_, amount, is_needed)| *is_needed || *amount != 0);
    shown
        .map(|(label, amount, _)| BalanceLine {
            label: say!(cx.words, label),
            amount,
        })
        .collect()
}

fn describe(
    cx: Context<'_>,
    joint: &Group,
    balances: &Balances,
    standing: &Standing,
    transfers: &Transfers,
) -> PartnerBalance {
    let words = cx.words;
    let group = standing.group.as_str();
    let is_current = periods::live(joint)
        .any(|period| period.shared_out.is_none() && period.partner(group).is_some());
    let (booked_part, part) = if is_current {
        (
            signed(parts::refund(joint, group, Exit::Left)),
            signed(parts::fair_refund(joint, balances, group, Exit::Left)),
        )
    } else {
        (0, 0)
    };
    let sentence = |message: &str, amount| {
        say!(
            words,
            message,
            group = name(cx, joint, group),
            amount = money(cx, joint, amount)
        )
    };
    let mut notes: Vec<_> = notes::on_old_claims(cx, joint, standing)
        .into_iter()
        .collect();
    notes.extend(notes::on_unconfirmed(cx, joint, balances, group));
    let confirmation = standing
        .confirmation
        .as_ref()
        .map(|claim| sides::of_claim(cx, joint, claim, transfers));
    PartnerBalance {
        group: partner_named(cx, joint, group),
        heading: match standing.owed {
            1.. => sentence("balance-is-owed", standing.owed),
            ..0 => sentence("balance-owes", standing.owed),
            0 if is_current => sentence("balance-stays", part),
            0 => sentence("balance-is-even", 0),
        },
        lines: sum(cx, standing, is_current.then_some((booked_part, part))),
        part,
        owed: standing.owed,
        unconfirmed: standing.unconfirmed,
        may_confirm: confirmation.is_some_and(|debt| !to_confirm(cx, &debt).is_empty()),
        notes,
    }
}

fn correction(cx: Context<'_>, joint: &Group, balances: &Balances) -> Option<BooksCorrection> {
    let entry = corrections::next_entry(cx, joint, balances)?;
    let amount = total(
        entry
            .items
            .iter()
            .map(|item| item.amount.try_into().unwrap_or(i64::MAX)),
    );
    let (message, amount) = if !entry.is_correction() {
        ("balance-charge-follows", -amount)
    } else if entry.lowers_balance() {
        ("balance-correct-down", -amount)
    } else {
        ("balance-correct-up", amount)
    };
    Some(BooksCorrection {
        heading: say!(cx.words, message, amount = money(cx, joint, amount)),
        amount,
        may_record: acts_for(cx, joint),
    })
}

pub async fn view(cx: Context<'_>, group: &Group, venture: &str) -> Result<VentureBalances, Error> {
    let joint = find(cx, group, venture)?;
    let mut balances = Balances::clone(&*balances_of(cx, joint).await?);
    let transfers = transfers_of(cx, joint).await?;
    let reads_all = is_same(joint, group)
        || joint
            .accounts()
            .is_some_and(|accounts| accounts.current.partner(group.address()).is_some());
    if !reads_all {
        balances.keep_own(group.address(), false);
    }
    balances.partners.sort_by_key(|standing| {
        let seat = joint.state.seats.last_of(&standing.group);
        (
            standing.group != group.address(),
            seat.map(|seat| seat.seat),
        )
    });
    let late = balances.items.iter().filter(|item| item.counts());
    let late_entries = late.map(|item| LateEntry {
        date: item.date.clone(),
        description: item.description.clone(),
        amount: item.amount,
        ratio: notes::fractions(cx, joint, &item.ratio),
    });
    Ok(VentureBalances {
        venture: named(joint),
        currency: Money::from(&sides::coin(cx, joint, 0)).currency,
        partners: balances
            .partners
            .iter()
            .map(|standing| describe(cx, joint, &balances, standing, &transfers))
            .collect(),
        late_entries: late_entries.collect(),
        uncounted: balances
            .items
            .iter()
            .filter_map(|item| notes::on_uncounted(cx, joint, item))
            .collect(),
        warnings: crate::links::releases::outdated_partners(cx, joint),
        correction: correction(cx, joint, &balances).filter(|_| reads_all),
    })
}

/// Confirms a debt that only the upgrade created, as the treasurer of that partner or of the account holder.
pub async fn confirm_debt(
    cx: Context<'_>,
    group: &Group,
    venture: &str,
    partner: &str,
) -> Result<(), Error> {
    let joint = find(cx, group, venture)?;
    let balances = balances_of(cx, joint).await?;
    let claim = balances
        .standing(partner)
        .and_then(|standing| standing.confirmation.as_ref());
    let claim = claim.ok_or_else(|| Error::missing("not-waiting"))?;
    let transfers = transfers_of(cx, joint).await?;
    let debt = sides::of_claim(cx, joint, claim, &transfers);
    let target = to_confirm(cx, &debt)
        .pop()
        .ok_or_else(|| not_the_treasurer(cx, group))?;
    target.add(TransferKind::Agreed, 0, "").await
}

//! The history of a joint group's books, as far as its movements and entries don't show it.

use cosmwasm_std::Coin;
use folkmoot_api::accounts::Period;
use serde::{Deserialize, Serialize};

use crate::event::Event;

/// The passing of a joint group's money to another partner.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HolderChange {
    pub from: String,
    pub to: String,
    /// The balance to transfer.
    pub amount: Coin,
    pub at: u64,
    pub height: u64,
    /// The number of earlier movements. The refund to the old holder is among them, though it is in the same block.
    pub movements_before: usize,
}

impl HolderChange {
    pub(super) fn of(event: &Event, movements_before: usize) -> Option<Self> {
        Some(Self {
            from: event.text("from").to_owned(),
            to: event.text("to").to_owned(),
            amount: event.number("amount")?,
            at: event.at,
            height: event.height,
            movements_before,
        })
    }
}

/// The results of a joint group's settlements, oldest first.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settlements {
    /// The last period of closed books appears again each time that it shares out late income.
    pub periods: Vec<SettledPeriod>,
    pub debts: Vec<DirectDebt>,
    /// The height at which each period ended, including those that are still waiting.
    pub ended_heights: Vec<u64>,
    /// The reference of each accepted handover, and the height of its acceptance.
    pub accepted: Vec<(String, u64)>,
    /// The acceptances that left some of a handover owed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub handover_parts: Vec<HandoverPart>,
    /// The reference of each approved share, and the height of its approval.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub share_references: Vec<(String, u64)>,
}

/// Part of a handover, which the account holder at that height has received.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandoverPart {
    pub reference: String,
    pub amount: Coin,
    pub height: u64,
}

/// One partner's claim on another, for money of a period that was settled without it. If both are the same, it is a cost
/// that the account holder must enter in its own books.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LateClaim {
    pub debtor: String,
    pub creditor: String,
    pub amount: Coin,
    /// The amount of the entry that it arises from. `at` and `height` are that entry's too.
    pub whole: Coin,
    /// Whether that entry never counted.
    pub is_disputed: bool,
    pub at: u64,
    pub height: u64,
    /// Distinguishes it from the other claims of the same block.
    pub suffix: String,
}

/// A period's final figures.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettledPeriod {
    pub period: Period,
    /// The group that pays its refunds.
    pub account_holder: String,
    pub at: u64,
    pub height: u64,
}

/// Money that one group owes another outside the joint balance. If both are the same, nothing is owed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DirectDebt {
    pub kind: DirectDebtKind,
    pub debtor: String,
    pub creditor: String,
    pub amount: Coin,
    /// The reference of the share or handover.
    pub reference: String,
    /// The position among the movements of the refund that the debtor pays. An overpayment has none.
    pub refund: Option<usize>,
    pub at: u64,
    pub height: u64,
}

/// The origin of a [`DirectDebt`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DirectDebtKind {
    Share,
    Handover,
    Overpayment,
}

impl Settlements {
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    pub(super) fn apply(&mut self, event: &Event, movements_before: usize) {
        match event.name.as_str() {
            "period_ended" => self.ended_heights.push(event.height),
            "handover_accepted" => self
                .accepted
                .push((event.text("reference").to_owned(), event.height)),
            "share_promised" => self
                .share_references
                .push((event.text("reference").to_owned(), event.height)),
            "handover_reduced" => self.handover_parts.extend(HandoverPart::of(event)),
            "period_settled" => self.periods.extend(SettledPeriod::of(event)),
            _ => self.debts.extend(DirectDebt::of(event, movements_before)),
        }
    }

    pub(super) fn roll_back(&mut self, to: u64) {
        self.periods.retain(|period| period.height <= to);
        self.accepted.retain(|(_, height)| *height <= to);
        self.handover_parts.retain(|part| part.height <= to);
        self.share_references.retain(|(_, height)| *height <= to);
        self.debts.retain(|debt| debt.height <= to);
        self.ended_heights.retain(|height| *height <= to);
    }
}

impl HandoverPart {
    fn of(event: &Event) -> Option<Self> {
        Some(Self {
            reference: event.text("reference").to_owned(),
            amount: event.number("amount")?,
            height: event.height,
        })
    }
}

impl SettledPeriod {
    fn of(event: &Event) -> Option<Self> {
        Some(Self {
            period: serde_json::from_slice(event.text("period").as_bytes()).ok()?,
            account_holder: event.text("account_holder").to_owned(),
            at: event.at,
            height: event.height,
        })
    }
}

impl DirectDebt {
    fn of(event: &Event, movements_before: usize) -> Option<Self> {
        let (kind, refund) = match event.number::<bool>("is_share") {
            // The share's own movement comes before the refund.
            Some(true) => (DirectDebtKind::Share, Some(movements_before + 1)),
            Some(false) => (DirectDebtKind::Handover, Some(movements_before)),
            None => (DirectDebtKind::Overpayment, None),
        };
        let (debtor, creditor) = match kind {
            DirectDebtKind::Overpayment => ("account_holder", "group"),
            _ => ("debtor", "creditor"),
        };
        Some(Self {
            kind,
            debtor: event.text(debtor).to_owned(),
            creditor: event.text(creditor).to_owned(),
            amount: event.number("amount")?,
            reference: event.text("reference").to_owned(),
            refund,
            at: event.at,
            height: event.height,
        })
    }
}

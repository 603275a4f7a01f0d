//! The private records behind payments and entries. They are stored as JSON, and their hashes are on the chain.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::action::Action;
use folkmoot_api::msg::SeatView;
use folkmoot_journal::{Group, Model};
use folkmoot_rules::{SeatId, Status};
use folkmoot_words::say;
use serde::{Deserialize, Serialize};

use crate::base::context::Context;
use crate::base::permissions::Operation;
use crate::base::register::Reference;
use crate::base::register::members::{self, MemberList};
use crate::books::common::dues_reference;
use crate::books::common::types::ReceiptFile;

/// The descriptions by which releases up to 0.1.2 marked an opening balance.
const RELEASED_OPENINGS: [&str; 2] = ["Opening balance", "Saldo inicial"];

/// A record that is never sent to another site.
#[derive(Serialize, Deserialize)]
pub(crate) struct PayeeSeat {
    pub(crate) payee_seat: SeatId,
}

/// A payer or a payee. A member is named by number, so that erasing their name leaves the books whole.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Party {
    Member(SeatId),
    Named(String),
    /// A member of one of a joint group's partners.
    PartnerMember {
        /// The address of the group in which they have the seat.
        home: String,
        /// 0 if `private_seat` is set. Release 0.1.1 requires the field.
        seat: SeatId,
        /// A record of its own, so that it can be erased.
        name: Reference,
        /// The record with their seat, which only their own site has.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        private_seat: Option<Reference>,
    },
}

impl Party {
    /// Returns the name for a sentence.
    pub fn name(&self, cx: Context<'_>, group: &Group) -> String {
        let name = self.plain_name(cx, group);
        match self {
            Self::Member(_) => name,
            // Quotation marks keep a supplier from being mistaken for a member of the same name.
            Self::Named(_) => cx.words.quoted(&name),
            Self::PartnerMember { home, .. } => {
                let home = cx.chain.group_known_as(home).map_or("", Group::name);
                format!("{} ({})", cx.words.foreign(&name), cx.words.foreign(home))
            }
        }
    }

    pub(crate) fn plain_name(&self, cx: Context<'_>, group: &Group) -> String {
        match self {
            Self::Member(number) => members::name(cx, group, *number),
            Self::Named(name) => name.clone(),
            Self::PartnerMember { name, .. } => cx
                .record(group.address(), *name)
                .unwrap_or_else(|| say!(cx.words, "payee-erased")),
        }
    }

    /// Returns the group and the seat whose bank details apply.
    pub(crate) fn member<'a>(
        &self,
        cx: Context<'a>,
        payer: &'a Group,
    ) -> Option<(&'a Group, &'a SeatView)> {
        let (home, seat) = match self {
            Self::Member(number) => (payer, MemberList::of(cx, payer).index.current(*number)),
            Self::Named(_) => return None,
            Self::PartnerMember {
                home,
                seat,
                private_seat,
                ..
            } => {
                // A record from an imported archive could name any group on the site.
                let home = cx
                    .chain
                    .group(home)
                    .filter(|home| has_taken_part(cx.chain, home, payer))?;
                match private_seat {
                    Some(reference) => {
                        let record: PayeeSeat = cx.record(payer.address(), *reference)?;
                        (home, record.payee_seat)
                    }
                    None => (home, *seat),
                }
            }
        };
        Some((home, home.state.seats.get(seat)?))
    }
}

/// Whether a group has ever decided to join a joint group, or one of that group's partners at any depth.
fn has_taken_part(chain: &Model, home: &Group, joint: &Group) -> bool {
    let mut seen = vec![home.address()];
    let mut waiting = vec![home];
    while let Some(partner) = waiting.pop() {
        let executed = partner
            .proposals()
            .filter(|proposal| proposal.view.status == Status::Executed);
        for action in executed.flat_map(|proposal| &proposal.content.actions) {
            if let Action::Join { group, .. } = action
                && !seen.contains(&group.as_str())
            {
                seen.push(group);
                waiting.extend(chain.group(group));
            }
        }
    }
    seen.contains(&joint.address())
}

/// A request for payment. The action that pays it has the record's hash as its payee's address.
#[derive(Serialize, Deserialize)]
pub struct Payment {
    pub payee: Party,
    pub(crate) description: String,
    /// Where to pay somebody who isn't a member. A member signs their own.
    pub(crate) bank_details: String,
    /// A member's bank details, for an account holder on another site. A record of its own, so that it can be erased.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) member_details: Option<Reference>,
    /// The receipt's file name, and its content.
    pub receipt: Option<(String, Reference)>,
    /// The start of the receipt's unsalted hash, by which a repeated receipt is recognised.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) receipt_digest: Option<String>,
    /// Whether it writes off or approves another obligation, and so needs no transfer of its own.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_write_off: bool,
}

impl Payment {
    pub fn find(cx: Context<'_>, group: &Group, address: &str) -> Option<Self> {
        cx.record(group.address(), Reference::from_address(address)?)
    }

    pub fn receipt_file(&self) -> Option<ReceiptFile> {
        let (name, file) = self.receipt.clone()?;
        Some(ReceiptFile {
            id: file.hex(),
            name,
        })
    }
}

/// An entry, and an item's place in it.
pub(crate) type ItemId = (Reference, usize);

/// Returns the ID by which forms and routes name an item.
pub(crate) fn public_id((entry, place): ItemId) -> String {
    format!("{}-{place}", entry.hex())
}

/// The kind of an entry's items.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum EntryKind {
    #[default]
    Income,
    /// Money that the bank has taken without a transfer: its own fees, and direct debits.
    Charge,
    /// The money of the cancelled payment with this key.
    Return(String),
}

impl EntryKind {
    pub(crate) fn is_income(&self) -> bool {
        *self == Self::Income
    }
}

/// The details of an entry: one sum of income, or all that a bank statement added.
#[derive(Serialize, Deserialize)]
pub(crate) struct Income {
    pub(crate) items: Vec<IncomeItem>,
    /// For a reversal, the entry and the item that it takes back.
    pub(crate) reverses: Option<ItemId>,
    #[serde(default, skip_serializing_if = "EntryKind::is_income")]
    pub(crate) kind: EntryKind,
    /// For an account holder's advance, the charges that it makes room for.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) charges_to_follow: Vec<IncomeItem>,
    /// Set if those are the reversal of this item of income.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) reversal_to_follow: Option<ItemId>,
}

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct IncomeItem {
    /// Such as `2027-01-04`.
    pub(crate) date: String,
    /// In the currency's smallest unit.
    pub(crate) amount: u64,
    pub(crate) payer: Option<SeatId>,
    pub(crate) description: String,
    /// Whether it was copied from a bank statement.
    #[serde(default)]
    pub(crate) is_imported: bool,
    /// Whether the bank's wording may name a member. Release 0.1.1 never set it beside a `payer`, which tells its credits
    /// by name alone from those that the treasurer chose.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) may_be_dues: bool,
    /// Whether it is the money with which the books began. Without it, [`RELEASED_OPENINGS`] decides.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) opening: Option<bool>,
    /// Whether it only brings joint books to the money that is free. Nothing moves at the bank.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_correction: bool,
}

impl IncomeItem {
    /// Whether it may be a member's payment, or its return.
    pub(crate) fn concerns_member(&self, group: &Group) -> bool {
        self.payer.is_some()
            || self.may_be_dues
            || !dues_reference::find(group.address(), &self.description).is_empty()
    }

    /// Whether the payer and the description are kept from the caller, who could otherwise work out who owes dues.
    pub(crate) fn is_confidential(&self, cx: Context<'_>, group: &Group) -> bool {
        let is_own = || {
            cx.member_of(group).is_ok_and(|own| {
                Some(own.seat) == self.payer.map(|payer| members::account(cx, group, payer))
            })
        };
        self.concerns_member(group) && !is_own() && !cx.may(group, Operation::ReadArrears)
    }

    /// Returns the description as the caller may see it.
    pub(crate) fn shown_description(
        &self,
        cx: Context<'_>,
        group: &Group,
        kind: &EntryKind,
    ) -> String {
        match kind {
            _ if !self.is_confidential(cx, group) => self.description.clone(),
            EntryKind::Income => say!(cx.words, "income-from-member"),
            EntryKind::Charge | EntryKind::Return(_) => say!(cx.words, "dues-charge-hidden"),
        }
    }

    /// Whether it brought the money that was in the bank into new books, so that no statement has a row for it.
    pub(crate) fn is_opening_balance(&self) -> bool {
        self.opening.unwrap_or_else(|| {
            RELEASED_OPENINGS
                .iter()
                .any(|wording| wording.eq_ignore_ascii_case(&self.description))
        })
    }

    /// Stores the flag only where it is needed, to keep records short.
    pub(crate) fn with_opening(mut self, is_opening: bool) -> Self {
        if is_opening || self.is_opening_balance() {
            self.opening = Some(is_opening);
        }
        self
    }

    pub(crate) fn in_words(
        &self,
        cx: Context<'_>,
        group: &Group,
        denom: &str,
        kind: &EntryKind,
    ) -> String {
        let payer = self.payer.filter(|_| !self.is_confidential(cx, group));
        let description = self.shown_description(cx, group, kind);
        self.summary(cx, group, denom, payer, &description)
    }

    /// Includes a confidential payer and description, for a caller who has the bank's statement anyway.
    pub(crate) fn in_full(&self, cx: Context<'_>, group: &Group, denom: &str) -> String {
        self.summary(cx, group, denom, self.payer, &self.description)
    }

    fn summary(
        &self,
        cx: Context<'_>,
        group: &Group,
        denom: &str,
        payer: Option<SeatId>,
        description: &str,
    ) -> String {
        let words = cx.words;
        let description = words.foreign(description);
        let parts = [
            Some(words.money(&Coin::new(self.amount, denom))),
            payer.map(|number| members::name(cx, group, number)),
            Some(description).filter(|text| !text.is_empty()),
            words
                .read_date(&self.date)
                .map(|at| words.day(at, cx.now())),
        ];
        parts.into_iter().flatten().collect::<Vec<_>>().join(" · ")
    }
}

impl Income {
    pub(crate) const fn of(kind: EntryKind, items: Vec<IncomeItem>) -> Self {
        Self {
            items,
            reverses: None,
            kind,
            charges_to_follow: Vec::new(),
            reversal_to_follow: None,
        }
    }

    pub(crate) fn is_correction(&self) -> bool {
        self.items.iter().any(|item| item.is_correction)
    }

    /// True for a charge and for the reversal of income.
    pub(crate) fn lowers_balance(&self) -> bool {
        (self.kind == EntryKind::Charge) != self.reverses.is_some()
    }

    pub(crate) fn in_words(&self, cx: Context<'_>, group: &Group, denom: &str) -> Vec<String> {
        self.items
            .iter()
            .map(|item| item.in_words(cx, group, denom, &self.kind))
            .collect()
    }

    /// Returns an entry's record, unless its items don't add up to the amount on the chain.
    pub(crate) fn find(
        cx: Context<'_>,
        group: &Group,
        reference: &str,
        amount: &Coin,
    ) -> Option<Self> {
        let income: Self = cx.record(group.address(), Reference::parse(reference)?)?;
        (income.total() == amount.amount).then_some(income)
    }

    pub(crate) fn total(&self) -> Uint256 {
        self.items
            .iter()
            .map(|item| Uint256::from(item.amount))
            .sum()
    }
}

/// Whether a record of a group's own books says which member has paid. Its hash covers all its items, so another site
/// can't be sent only the others. Joint books have no dues, and their partners confirm every entry.
pub(crate) fn names_payer(group: &Group, record: &str) -> bool {
    let concerns_member =
        |income: Income| income.items.iter().any(|item| item.concerns_member(group));
    group.joint_books().is_none()
        && serde_json::from_slice(record.as_bytes()).is_ok_and(concerns_member)
}

/// The group whose payment an entry confirms.
pub(crate) enum Payer<'a> {
    Known(&'a Group),
    /// A group that only another site knows.
    Unknown,
}

/// Returns `None` unless the entry confirms a group's payment. Such an entry's reference begins with that group's
/// address, which may have another chain's prefix.
pub(crate) fn payer_of<'a>(cx: Context<'a>, reference: &str) -> Option<Payer<'a>> {
    let (address, _) = reference.split_once('/')?;
    match cx.chain.group(address) {
        Some(group) => Some(Payer::Known(group)),
        // A contract's address has 32 bytes, like a record's.
        None => Reference::from_address(address).map(|_| Payer::Unknown),
    }
}

/// Describes an entry that has no private record.
pub(crate) fn describe(cx: Context<'_>, reference: &str) -> String {
    match payer_of(cx, reference) {
        Some(Payer::Known(group)) => say!(
            cx.words,
            "payment-from-group",
            group = cx.words.quoted(group.name())
        ),
        Some(Payer::Unknown) => say!(cx.words, "payment-from-unknown-group"),
        None => cx.resolver().shown(reference),
    }
}

//! The private records behind payments and entries. They are stored as JSON, and their hashes are on the chain.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use serde::{Deserialize, Serialize};

use crate::paths;
use crate::register::Reference;
use crate::request::RequestContext;
use crate::ui::Text;

/// A payer or a payee. A member is named by number, so that erasing their name leaves the books whole.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Party {
    Member(SeatId),
    Named(String),
}

impl Party {
    pub(crate) fn name(&self, req: &RequestContext, group: &Group) -> String {
        match self {
            Self::Member(seat) => req.member_name(group, *seat),
            // Quotation marks keep a supplier from being mistaken for a member of the same name.
            Self::Named(name) => req.words.quoted(name),
        }
    }
}

/// A request for payment. The action that pays it has the record's hash as its payee's address.
#[derive(Serialize, Deserialize)]
pub(crate) struct Payment {
    pub(crate) payee: Party,
    pub(super) description: String,
    /// Where to pay somebody who isn't a member. A member signs their own.
    pub(super) bank_details: String,
    /// The receipt's file name, and its content.
    pub(crate) receipt: Option<(String, Reference)>,
}

impl Payment {
    pub(crate) fn find(req: &RequestContext, group: &Group, address: &str) -> Option<Self> {
        req.record(group.address(), Reference::from_address(address)?)
    }

    pub(crate) fn receipt_link(&self, req: &RequestContext, group: &Group) -> Option<Text> {
        let (name, file) = self.receipt.as_ref()?;
        let path = paths::below(
            group.address(),
            &format!("payments/receipts/{}", file.hex()),
        );
        let label = say!(req.words, "receipt-file", name = req.words.foreign(name));
        Some(Text::link(label, paths::with(&path, &[("name", name)])))
    }
}

/// The details of an entry: one sum of income, or all that a bank statement added.
#[derive(Serialize, Deserialize)]
pub(super) struct Income {
    pub(super) items: Vec<IncomeItem>,
    /// For a reversal, the entry and the item that it takes back.
    pub(super) reverses: Option<(Reference, usize)>,
}

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct IncomeItem {
    /// Such as `2027-01-04`.
    pub(super) date: String,
    /// In the currency's smallest unit.
    pub(super) amount: u64,
    pub(super) payer: Option<SeatId>,
    pub(super) description: String,
    /// Whether it was copied from a bank statement.
    #[serde(default)]
    pub(super) is_imported: bool,
}

impl Income {
    /// Returns an entry's record, unless its items don't add up to the amount on the chain.
    pub(super) fn find(
        req: &RequestContext,
        group: &Group,
        reference: &str,
        amount: &Coin,
    ) -> Option<Self> {
        let income: Self = req.record(group.address(), Reference::parse(reference)?)?;
        (income.total() == amount.amount).then_some(income)
    }

    pub(super) fn total(&self) -> Uint256 {
        self.items
            .iter()
            .map(|item| Uint256::from(item.amount))
            .sum()
    }
}

/// Describes an entry that has no private record. One that confirms another group's payment begins with that group's address.
pub(super) fn describe(req: &RequestContext, reference: &str) -> String {
    let payer = reference
        .split_once('/')
        .and_then(|(address, _)| req.chain.group(address));
    match payer {
        Some(group) => say!(
            req.words,
            "payment-from-group",
            group = req.words.quoted(group.name())
        ),
        None => req.resolver().shown(reference),
    }
}

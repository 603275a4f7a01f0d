//! The items that two sites share, and the attachments that carry them.
//!
//! An item has a key, and a later item replaces an earlier one with the same key. Addresses are those of the sender's
//! site, except where noted.

use std::collections::BTreeMap;

use folkmoot_api::accounts::Accounts;
use folkmoot_api::joint_books::JointBooks;
use folkmoot_api::msg::{ContentView, SeatView, TreasurySum};
use folkmoot_api::silence::Silence;
use folkmoot_api::special_rules::SpecialRules;
use folkmoot_journal::{About, BooksHistory, LateClaim, Notice, Proposal, Settlements, Step};
use folkmoot_protocol::links::Attachment;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::base::posts::post::Kind;
use crate::books::accounts::SharedDues;
use crate::books::balances::types::Balances;
use crate::books::bank_transfers::transfers::TransferKind;
use crate::governance::ventures::forwarding::items::SharedAnswer;
use crate::links::json::from_json;

/// The largest item, in bytes of JSON. The largest file fits.
pub(super) const MAX_ITEM_BYTES: usize = 4_000_000;
pub(super) const POST_KEY: &str = "post/";
pub(super) const TEXT_KEY: &str = "text/";

/// Whether an item has figures or bank details, which a site below the minimum release would misread.
pub(super) fn is_about_money(key: &str) -> bool {
    let kind = key.split('/').next();
    matches!(
        kind,
        Some("books" | "parts" | "transfers" | "account" | "dues")
    )
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Item {
    Group(Box<GroupSummary>),
    Proposal(Box<ProposalSummary>),
    Books {
        group: String,
        history: BooksHistory,
    },
    Text(SharedText),
    Post(Box<SharedPost>),
    Paid(PaidMark),
    Account(SharedAccount),
    Transfers(SharedTransfers),
    Parts(Box<SharedParts>),
    Dues(SharedDues),
    Answer(Box<SharedAnswer>),
}

/// A group without its people.
#[derive(Serialize, Deserialize)]
pub(super) struct GroupSummary {
    pub(super) about: About,
    /// The seats that groups hold.
    pub(super) partners: Vec<SeatView>,
    pub(super) joint_books: Option<JointBooks>,
    pub(super) sums: Vec<TreasurySum>,
    /// An oversight group's reviews of the receiving group.
    pub(super) notices: Vec<Notice>,
    pub(super) privacy: String,
    pub(super) currency: String,
    /// Set if the group is on a third site.
    pub(super) relayed: Option<Relayed>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) silent: Vec<Silence>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) refused_share_at: Option<u64>,
    /// Only for a joint group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) special_rules: Option<SpecialRules>,
    /// For release 0.1.4, which checks it before special rules are proposed.
    #[serde(default)]
    pub(super) reads_special_rules: bool,
    /// For release 0.1.4, which gives a partner without it debts with fixed amounts.
    #[serde(default)]
    pub(super) reads_balances: bool,
    /// Whether the group's site, and every site on the way, has the minimum release. No earlier one passes it on.
    #[serde(default)]
    pub(super) reads_handover: bool,
    /// A joint group's roles that have a holder.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) filled_roles: Vec<String>,
}

#[derive(Serialize, Deserialize)]
pub(super) struct Relayed {
    pub(super) site: String,
    pub(super) home_address: String,
    /// The sender's address for each group address on the group's own chain.
    pub(super) addresses: BTreeMap<String, String>,
}

/// The contents are exactly as their hashes cover them, so they have the addresses of the group's own chain.
#[derive(Serialize, Deserialize)]
pub(super) struct ProposalSummary {
    pub(super) group: String,
    pub(super) proposal: Proposal,
    /// The earlier versions, by content hash.
    pub(super) earlier: BTreeMap<String, ContentView>,
    pub(super) steps: Vec<Step>,
}

/// The group that a text, a post or a mark belongs to.
#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Place {
    /// A group that the sender shares, by the sender's address.
    Sender(String),
    /// A group that the receiver shares, by the receiver's address.
    Receiver(String),
}

/// The receiver computes the reference, so a changed text resolves nothing.
#[derive(Serialize, Deserialize)]
pub(super) struct SharedText {
    pub(super) group: Place,
    pub(super) kind: String,
    pub(super) salt: String,
    pub(super) body: String,
    pub(super) at: u64,
}

#[derive(Serialize, Deserialize)]
pub(super) struct SharedPost {
    pub(super) group: Place,
    pub(super) thread: Thread,
    /// Identifies the thread's proposal, because a restored group reuses numbers.
    pub(super) opening: String,
    /// When the group was founded, in Unix seconds.
    pub(super) founded_at: i64,
    pub(super) kind: Kind,
    pub(super) at: u64,
    pub(super) text: String,
    #[serde(default)]
    pub(super) is_announcement: bool,
    /// The key of the post that this one replies to.
    pub(super) reply_to: Option<String>,
    pub(super) author: SharedAuthor,
    /// A poll's choices, a group's answers, a meeting's plan, or a file's size and hash.
    #[serde(default, skip_serializing_if = "Value::is_null")]
    pub(super) details: Value,
    /// A file's bytes, in base64. A site that had no room for them passes the post on without them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) content: Option<String>,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Thread {
    Named(String),
    /// The replies to the post with this key.
    Under(String),
    /// The answers to the poll with this key. The post has those of all members of its author's group.
    Answers(String),
}

#[derive(Serialize, Deserialize)]
pub(super) struct SharedAuthor {
    pub(super) group: String,
    /// Tells the group's authors apart. It isn't the member's number, which would reveal her open ballots.
    pub(super) number: u32,
    /// Empty once it has been erased.
    pub(super) name: String,
}

/// The account holder's mark that it has made one of a joint group's payments. This site only receives marks.
#[derive(Serialize, Deserialize)]
pub(super) struct PaidMark {
    pub(super) group: Place,
    /// The payment's key, with the addresses of the site that shares the group.
    pub(super) payment: String,
    pub(super) reference: String,
    pub(super) at: u64,
    /// Whether the payee cancelled the payment instead.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) cancelled: bool,
}

/// All the rows of one side of an obligation. They replace those that the receiver has.
#[derive(Serialize, Deserialize)]
pub(super) struct SharedTransfers {
    pub(super) payer: Place,
    /// The obligation's key on the sender's site.
    pub(super) key: String,
    /// Replaces the payee in the key, if that is a group.
    pub(super) payee: Option<Place>,
    /// For the payee's side, the sender's address for the group that has the bank account.
    pub(super) receiver: Option<String>,
    pub(super) rows: Vec<SharedRow>,
}

#[derive(Serialize, Deserialize)]
pub(super) struct SharedRow {
    pub(super) number: u32,
    pub(super) kind: TransferKind,
    pub(super) amount: i64,
    pub(super) at: u64,
    pub(super) reference: String,
}

#[derive(Serialize, Deserialize)]
pub(super) struct SharedAccount {
    /// The sender's address for the group.
    pub(super) group: String,
    pub(super) details: String,
    /// When another account replaces it, in Unix seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) changes_at: Option<u64>,
}

#[derive(Serialize, Deserialize)]
pub(super) struct SharedParts {
    pub(super) group: String,
    pub(super) accounts: Accounts,
    pub(super) settlements: Settlements,
    /// Empty, except in an item from release 0.1.2, which has these in place of `balances`.
    pub(super) claims: Vec<LateClaim>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) balances: Option<Balances>,
}

/// One attachment. Its variant is the attachment's kind.
#[derive(Serialize, Deserialize)]
#[serde(tag = "kind", content = "body", rename_all = "snake_case")]
pub(super) enum Piece {
    /// Starts each page. After a restore, the sender sends everything again in a new generation.
    Generation {
        generation: u64,
    },
    Item {
        key: String,
        item: Value,
    },
    /// Part of the JSON of an item that is too large for a page. `data` is in base64, and `offset` counts its characters.
    Part {
        key: String,
        offset: usize,
        data: String,
        is_last: bool,
    },
    Removed {
        key: String,
    },
    /// Takes the place of an item that exceeds [`MAX_ITEM_BYTES`], so that both sites report it.
    TooLarge {
        key: String,
    },
    /// The receiver now has every item apart from receipts, so those of other generations no longer exist.
    Complete {},
    /// Ends each page for a site below the minimum release. Such a site doesn't know the kind, so it asks its host to
    /// upgrade.
    NeedsRelease {
        release: String,
    },
}

impl Piece {
    pub(super) fn into_attachment(self) -> Attachment {
        let mut tagged = json!(self);
        Attachment {
            kind: tagged["kind"].as_str().unwrap_or_default().to_owned(),
            body: tagged["body"].take(),
        }
    }

    /// Returns `None` for an unknown kind, and for a malformed body.
    pub(super) fn parse(attachment: Attachment) -> Option<Self> {
        let Attachment { kind, body } = attachment;
        from_json(&json!({ "kind": kind, "body": body }).to_string())
    }
}

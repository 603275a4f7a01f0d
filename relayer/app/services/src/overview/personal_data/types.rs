//! The file in which a member downloads their data. Its times are in RFC 3339 format.

use std::collections::BTreeMap;

use folkmoot_api::msg::StakeView;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::base::api_tokens::routes::ApiToken;
use crate::base::register::members::ListChange;
use crate::base::register::unsigned::UnsignedText;
use crate::books::accounts::{AccountAmount, AccountLine};
use crate::books::funding::OwnMoney;

/// Formats a Unix timestamp in seconds as RFC 3339.
pub fn rfc3339(at: u64) -> String {
    let time = jiff::Timestamp::from_second(at.cast_signed());
    time.map(|time| time.to_string()).unwrap_or_default()
}

/// The personal data that a site holds about the owner of a key.
#[derive(Serialize, Deserialize, JsonSchema)]
pub struct OwnData {
    pub key: String,
    /// One item for each membership. Somebody who left a group and came back has several.
    pub groups: Vec<MembershipData>,
    /// The browsers that are signed in with the key.
    pub sessions: Vec<OwnSession>,
    /// The key's tokens for scripts, without their secrets. Their times are in Unix seconds.
    pub tokens: Vec<ApiToken>,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct MembershipData {
    /// The group's name.
    pub group: String,
    /// The group's address.
    pub address: String,
    pub member_number: u32,
    /// A reference, unless the group is public.
    pub name_on_chain: String,
    pub joined: String,
    /// The day on which the member joined the organisation, if that was recorded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub member_since: Option<String>,
    pub left: Option<String>,
    /// Current, former and proposed names.
    pub names: Vec<String>,
    /// The address in the register. It is empty once it has been erased.
    pub email: Option<String>,
    /// Private reasons for votes, objections, concerns and statements as a candidate.
    pub reasons: Vec<String>,
    pub bank_details: Vec<String>,
    pub proposals: Vec<OwnProposal>,
    /// Comments, questions, drafts and files, in the group and in its joint groups.
    pub posts: Vec<OwnPost>,
    /// Each has the poll's question as its `text`.
    pub poll_answers: Vec<OwnPost>,
    /// The payments, the income and the lines of the bank statement that name the member.
    pub books: Vec<BooksMention>,
    /// The member's stake in the books, and the amount that the group owes them. It is left out without books.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub money: Option<OwnMoney>,
    /// The member's stakes in every denomination, as the chain has them. It is left out if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub stakes: Vec<StakeView>,
    /// The member's dues and share capital. It is left out if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub account: Vec<AccountLine>,
    /// The share and the arrears in the founder's list, until the treasurer has entered them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub account_drafts: Vec<AccountAmount>,
    /// The changes that officers made to the member's entry before they signed in.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub list_changes: Vec<ListChange>,
    /// The names under which the member's address has asked to join.
    pub join_requests: Vec<String>,
    /// The host's labels of the links with which the member created the group.
    pub founder_links: Vec<String>,
    pub subscriptions: Vec<OwnSubscription>,
    /// Whether the member has private calendar and feed links for the group.
    pub has_private_links: bool,
    /// The fields of the forms that the member sent for signing in the last day.
    pub signing_requests: Vec<BTreeMap<String, String>>,
    /// The texts and files that the member prepared for a signature, and that nobody else can read yet.
    #[serde(default)]
    pub unsigned: Vec<UnsignedText>,
    /// The member's profile for shared resources.
    pub commons: Option<CommonsProfile>,
    /// The shared resources that the member has asked to book. It is left out if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub bookings: Vec<OwnBooking>,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct OwnBooking {
    /// The resource's current name.
    pub resource: String,
    pub start: String,
    pub end: String,
    pub purpose: String,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct OwnProposal {
    pub number: u64,
    pub title: String,
    /// Empty if the description is only in the proposal's transaction.
    pub text: String,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct OwnPost {
    pub group: String,
    pub thread: String,
    pub at: String,
    /// For a file, its name.
    pub text: String,
    pub details: Option<Value>,
    /// For a file, the address at which its author can download it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub download: Option<String>,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct BooksMention {
    pub kind: BooksMentionKind,
    /// The day of the income or the transaction, or of the request for payment, such as `2027-01-04`.
    pub date: String,
    pub description: String,
    /// In the currency's smallest unit. It is `null` for a request that is only a draft.
    pub amount: Option<i64>,
}

#[derive(Clone, Copy, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum BooksMentionKind {
    Payment,
    Income,
    BankStatement,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct OwnSubscription {
    pub email: String,
    /// Replaces `email` once it is confirmed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub new_email: Option<String>,
    pub language: String,
    pub time_zone: String,
    pub is_digest: bool,
    /// Whether mail may name amounts and payees.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_details: bool,
    /// When each item of recent news was mailed.
    pub mailed: Vec<String>,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct OwnSession {
    pub signed_in: String,
    /// The browser and operating system, if they are known.
    pub device: Value,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct CommonsProfile {
    pub email: Option<String>,
    pub skills: Vec<String>,
    /// The member's linked accounts at the identity provider.
    pub accounts: Vec<String>,
}

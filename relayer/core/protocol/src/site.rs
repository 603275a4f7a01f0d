//! The JSON with which the web app's pages respond to the command line, for data that isn't on the chain.

#![expect(missing_docs, reason = "most fields are explained by their names")]

use cosmwasm_std::HexBinary;
use folkmoot_api::invitation::BatchSpec;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The message to sign in order to sign in.
#[derive(Serialize, Deserialize, JsonSchema)]
pub struct SignInChallenge {
    /// The token to send back with the signature.
    pub challenge: String,
    pub text: String,
}

/// The personal data that a site holds about the owner of a key.
#[derive(Serialize, Deserialize)]
pub(crate) struct PersonalData {
    pub key: String,
    pub groups: Vec<MemberData>,
}

/// The personal data of one membership. Times are in RFC 3339 format.
#[derive(Serialize, Deserialize)]
pub(crate) struct MemberData {
    /// The group's name.
    pub group: String,
    /// The group's address.
    pub address: String,
    pub member_number: u32,
    pub name_on_chain: String,
    pub joined: String,
    pub left: Option<String>,
    pub names: Vec<String>,
    pub email: Option<String>,
    pub reasons: Vec<String>,
    pub bank_details: Vec<String>,
}

/// Where a member is repaid.
#[derive(Default, Serialize, Deserialize)]
pub struct BankDetails {
    /// Empty if the member has erased them.
    pub current: Option<String>,
    /// When the announced change takes effect, in Unix seconds.
    pub changes_at: Option<u64>,
    pub announced: String,
}

/// The outstanding work in a group's books.
#[derive(Serialize, Deserialize)]
pub struct BooksStatus {
    pub to_confirm: Vec<BooksItem>,
    pub to_pay: Vec<BooksItem>,
    pub debts: Vec<String>,
    pub bank: Option<BankComparison>,
}

/// An entry to confirm or a payment to make.
#[derive(Serialize, Deserialize)]
pub struct BooksItem {
    pub id: String,
    pub heading: String,
    pub details: Vec<String>,
}

/// The differences between the books and the bank's statement.
#[derive(Serialize, Deserialize)]
pub struct BankComparison {
    pub agrees: bool,
    pub summary: String,
    /// Income that only the bank shows. Empty unless the member keeps the books.
    pub missing: Vec<String>,
    /// Payments that only the bank shows. Empty unless the member keeps the books.
    pub unexplained: Vec<String>,
    /// Entries that only the books show.
    pub absent: Vec<String>,
}

/// A list of people that the site has stored, and that the group has yet to approve.
#[derive(Serialize, Deserialize)]
pub struct StoredList {
    pub spec: BatchSpec,
    pub hides_names: bool,
}

/// The people in a batch who haven't joined.
#[derive(Serialize, Deserialize)]
pub(crate) struct Unclaimed {
    pub can_mail: bool,
    pub invitees: Vec<UnclaimedInvitee>,
}

#[derive(Serialize, Deserialize)]
pub(crate) struct UnclaimedInvitee {
    pub place: u32,
    pub name: String,
    pub email: String,
    pub needs_link: bool,
}

/// Invitations that will work once the inviter has signed their root.
#[derive(Serialize, Deserialize)]
pub struct DraftInvitations {
    pub revision: u32,
    pub root: HexBinary,
    /// Empty unless the inviter asked to print them.
    pub links: Vec<InvitationLink>,
}

#[derive(Serialize, Deserialize)]
pub struct InvitationLink {
    pub name: String,
    pub email: String,
    /// Contains the invitation's secret.
    pub link: String,
    /// In Unix seconds.
    pub expires: u64,
}

/// The people who have asked to join a group, oldest request first.
#[derive(Serialize, Deserialize)]
pub struct JoinQueue {
    /// The link for asking to join, while it is turned on.
    pub link: Option<String>,
    pub requests: Vec<Applicant>,
}

#[derive(Serialize, Deserialize)]
pub struct Applicant {
    /// The name of the form field that selects this request.
    pub id: String,
    pub name: String,
    pub email: String,
}

//! Data that isn't on the chain, in the forms that the web app, its services and the command line share.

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

/// Where a member is repaid.
#[derive(Default, Serialize, Deserialize)]
pub struct BankDetails {
    /// Empty if the member has erased them.
    pub current: Option<String>,
    /// When the announced change takes effect, in Unix seconds.
    pub changes_at: Option<u64>,
    pub announced: String,
}

/// A list of people that the site has stored, and that the group has yet to approve.
#[derive(Serialize, Deserialize)]
pub struct StoredList {
    pub spec: BatchSpec,
    pub hides_names: bool,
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

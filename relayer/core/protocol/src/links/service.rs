//! The interface through which the services use links.

use std::collections::BTreeSet;

use async_trait::async_trait;
use cosmwasm_std::HexBinary;
use folkmoot_api::msg::ProposalId;
use folkmoot_proxy::msg::Subject;
use folkmoot_proxy::statement::{Answer, Signature, SignedStatement};
use folkmoot_proxy::terms::{Party, Terms};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::error::LinkError;
use super::status::LinkStatus;

/// What the host allows, by the settings file and by [`Links::set_enabled`] and [`Links::set_blocked`] together.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct FederationPolicy {
    pub enabled: bool,
    /// Host names, in lower case, each with its port if it has one. A name without a port blocks every port.
    pub blocked: BTreeSet<String>,
}

/// How far the local group's statement about a subject has got.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    pub statement: HexBinary,
    /// In Unix seconds.
    pub stored_at: u64,
    /// `None` until the partner has answered.
    pub answer: Option<Answer>,
}

/// The relayer's links. `proxy` is the address of a link's proxy on this chain. The caller checks permissions.
#[async_trait]
pub trait Links: Send + Sync {
    /// Returns the checksum that a group's charter must list in `trusted_code` before it can link with a new proxy.
    fn proxy_checksum(&self) -> HexBinary;

    /// Returns this site's half of the terms, and changes nothing. Each pairing needs its own `salt`, of any length.
    ///
    /// `group` can be the address of a joint group that this site has yet to found.
    async fn party(&self, group: &str, name: &str, salt: &[u8]) -> Result<Party, LinkError>;

    /// Creates this site's proxy unless it exists, and serves the link. `salt` is the one that [`Self::party`] got.
    ///
    /// The group needn't exist yet, and neither need the partner's proxy.
    async fn create(&self, terms: &Terms, salt: &[u8]) -> Result<LinkStatus, LinkError>;

    /// Returns every link, from memory.
    fn statuses(&self) -> Vec<LinkStatus>;

    /// Returns one link, from memory.
    fn status(&self, proxy: &str) -> Option<LinkStatus>;

    /// Returns `None` if the local group has sent nothing about the subject.
    async fn progress(&self, proxy: &str, subject: Subject) -> Result<Option<Progress>, LinkError>;

    /// Returns one of this site's statements as the partner gets it, or `None` if there is no such statement.
    async fn signed(&self, proxy: &str, number: u64) -> Result<Option<SignedStatement>, LinkError>;

    /// Reports that a link may have new attachments. It is cheap, and returns at once.
    fn wake(&self, proxy: &str);

    /// Does the link's upkeep, and exchanges messages until neither site has anything new, without waiting for a back-off.
    async fn sync_now(&self, proxy: &str) -> Result<LinkStatus, LinkError>;

    /// Ends a partner's silence, because the record of its vote on this question has ballots that missed the quorum.
    async fn report_turnout(
        &self,
        proxy: &str,
        question: HexBinary,
        mirror: ProposalId,
    ) -> Result<(), LinkError>;

    /// Starts a new epoch, which ends a conflict that this site caused.
    async fn start_epoch(&self, proxy: &str) -> Result<LinkStatus, LinkError>;

    /// Asks the partner to end the link, with keys that it saw replaced in the last 7 days. This is for stolen keys.
    async fn revoke(&self, proxy: &str) -> Result<(), LinkError>;

    fn policy(&self) -> FederationPolicy;

    /// Switches all links off or on. Statements wait meanwhile. Fails to switch on what the settings file switches off.
    async fn set_enabled(&self, enabled: bool) -> Result<(), LinkError>;

    /// Blocks or unblocks a site, given its URL or host name. Fails to unblock what the settings file blocks.
    async fn set_blocked(&self, site: &str, blocked: bool) -> Result<(), LinkError>;

    /// Checks that federation is on, and that a site's URL is well formed and not blocked. It makes no connection.
    fn check_site(&self, url: &str) -> Result<(), LinkError>;

    /// Sends a request through the guarded client, after [`Self::check_site`]. It is a POST if there is a body.
    ///
    /// `path` starts with a slash.
    async fn request(&self, url: &str, path: &str, body: Option<Value>)
    -> Result<Value, LinkError>;

    /// Signs a text with the group's account. See [`wallet_signature`](super::wallet_signature) for checking it.
    async fn sign(&self, group: &str, text: &str) -> Result<Signature, LinkError>;
}

//! The interface through which the web app reaches the relayer.

use std::sync::Arc;

use async_trait::async_trait;
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::founding::SetUp;
use folkmoot_api::invitation::{BatchSpec, InvitationClaim};
use folkmoot_api::joint_books::BooksTerms;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::clock::{Clock, SystemClock, Uptime};
use folkmoot_chain::{Client, Signer};
use folkmoot_founding::{CodeInfo, Founding};
use folkmoot_protocol::intake::Service;
use folkmoot_protocol::links::Links;
use folkmoot_rules::SeatId;
use serde_json::Value;

use crate::Call;
use crate::error::Refusal;

/// The relayer, as the web app uses it: for queries, signed messages and the creation of groups.
#[async_trait]
pub trait Intake: Send + Sync {
    /// Returns the service that takes signed ballots and orders.
    fn service(&self) -> Box<dyn Service + '_>;

    /// Sends a permissionless message at a seat's request and the group's expense. Returns the block height.
    async fn call(&self, group: &str, seat: SeatId, message: &ExecuteMsg) -> Result<u64, Refusal>;

    /// Builds the amino document that a Cosmos wallet signs to send the call itself.
    async fn draft(&self, call: Call<'_>) -> Result<Value, Refusal>;

    /// Broadcasts a drafted call with the wallet's signed response. Returns the block height and the transaction hash.
    async fn send(&self, call: Call<'_>, answer: &Value) -> Result<(u64, String), Refusal>;

    /// Returns the account that creates groups, and the contract code that they run.
    async fn founder(&self) -> Result<(String, CodeInfo), Refusal>;

    /// Creates a group unless it already exists, and starts relaying for it.
    async fn found(&self, founding: &Founding) -> Result<(), Refusal>;

    /// Like [`Self::found`], and approves the invitations of the founding members. The default implementation refuses.
    async fn found_with_invitations(
        &self,
        _founding: &Founding,
        _invitations: BatchSpec,
        _wait_until: u64,
    ) -> Result<(), Refusal> {
        Err(Refusal::missing("no-such-path"))
    }

    /// Like [`Self::found`], and sets the group's first bylaws. `invitations` has the last two arguments of
    /// [`Self::found_with_invitations`]. The default implementation refuses.
    async fn found_with_bylaws(
        &self,
        _founding: &Founding,
        _bylaws: &Bylaws,
        _invitations: Option<(BatchSpec, u64)>,
    ) -> Result<(), Refusal> {
        Err(Refusal::missing("no-such-path"))
    }

    /// Like [`Self::found`], with the arguments of [`Founding::with_set_up`]. The default implementation refuses.
    async fn found_with_set_up(
        &self,
        _founding: &Founding,
        _invitations: Option<(BatchSpec, u64)>,
        _bylaws: Option<&Bylaws>,
        _set_up: SetUp,
    ) -> Result<(), Refusal> {
        Err(Refusal::missing("no-such-path"))
    }

    /// Like [`Self::found`], with the arguments of [`Founding::with_venture_terms`]. The default implementation refuses.
    async fn found_venture(
        &self,
        _founding: &Founding,
        _terms: BooksTerms,
        _agree_by: u64,
    ) -> Result<(), Refusal> {
        Err(Refusal::missing("no-such-path"))
    }

    /// Returns the address of the standard ballot box, and deploys it at the host's expense if the chain has none. The
    /// default implementation refuses.
    async fn ballot_box(&self) -> Result<String, Refusal> {
        Err(Refusal::missing("no-such-path"))
    }

    /// Whether a contract is the standard ballot box, which nobody can alter. The default implementation refuses.
    async fn is_standard_box(&self, _address: &str) -> Result<bool, Refusal> {
        Err(Refusal::missing("no-such-path"))
    }

    /// Whether groups keep their code until they vote to upgrade, as they do on a network.
    async fn upgrades_by_vote(&self) -> Result<bool, Refusal> {
        Ok(false)
    }

    /// Returns the code id of this release's group contract, and uploads it if the chain lacks it.
    async fn current_code(&self) -> Result<u64, Refusal> {
        Err(Refusal::missing("no-such-path"))
    }

    /// Whether a code id runs this release's group contract.
    async fn is_current_code(&self, _id: u64) -> Result<bool, Refusal> {
        Err(Refusal::missing("no-such-path"))
    }

    /// Like [`Self::ballot_box`], but never settles for an earlier release's box.
    async fn current_ballot_box(&self) -> Result<String, Refusal> {
        Err(Refusal::missing("no-such-path"))
    }

    /// Whether a contract is the standard ballot box of an earlier release.
    async fn is_earlier_box(&self, _address: &str) -> Result<bool, Refusal> {
        Ok(false)
    }

    /// Returns the relayer's links with groups on other sites. By default there are none.
    fn links(&self) -> Option<&dyn Links> {
        None
    }

    /// Returns a client for records that the journal doesn't keep, such as encrypted ballots. By default there is none.
    fn chain(&self) -> Option<&Client> {
        None
    }

    /// Submits a claim whose signature the caller has verified, and returns the block height. A claim can succeed only
    /// once, so it needn't count against a seat's quota.
    async fn claim_invitation(&self, group: &str, claim: InvitationClaim) -> Result<u64, Refusal> {
        let claim = ExecuteMsg::ClaimInvitation(claim.into());
        self.call(group, SeatId(0), &claim).await
    }

    /// Returns the relayer's wall clock in Unix seconds.
    fn now(&self) -> u64;

    /// How the site's own chain is running, and when it wasn't.
    fn uptime(&self) -> Uptime {
        Uptime::default()
    }

    /// Returns the clock by which mail and pairings wait.
    fn clock(&self) -> Arc<dyn Clock> {
        Arc::new(SystemClock)
    }

    /// The key of a group's account, for signing downloads. By default there is none, and downloads are unsigned.
    fn group_signer(&self, _group: &str) -> Option<Arc<dyn Signer>> {
        None
    }
}

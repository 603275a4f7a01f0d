//! The services that all parts of the engine share.

use std::sync::Arc;

use folkmoot_chain::clock::Clock;
use folkmoot_chain::{Client, Included, WriteError, Writer};
use folkmoot_store::Store;

use crate::accounts::Accounts;
use crate::contract::{Contract, Rosters};
use crate::faults::Faults;
use crate::jobs::{JobError, Reason};
use crate::metrics::Metrics;
use crate::peers::Peers;
use crate::status::SharedStatus;

/// The services that jobs, health checks and the API share. Cloning it is cheap.
#[derive(Clone)]
pub struct Context {
    /// The chain client.
    pub client: Client,
    /// The relayer's database.
    pub store: Arc<dyn Store>,
    /// The accounts that sign transactions.
    pub accounts: Accounts,
    /// The local clock.
    pub clock: Arc<dyn Clock>,
    /// Other relayers that serve the same groups.
    pub peers: Peers,
    /// The Prometheus metrics.
    pub metrics: Metrics,
    /// The latest known status of the chain.
    pub pulse: Arc<SharedStatus>,
    /// The members of the followed groups.
    pub rolls: Rosters,
    /// Hooks at which tests simulate a crash.
    pub faults: Arc<dyn Faults>,
    pub(crate) sharing: Sharing,
}

/// Which messages may share a transaction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Sharing {
    /// Any that are waiting, which saves fees and blocks.
    AcrossGroups,
    /// Only one group's ballots. A site shows a transaction only to those who may read every group that it touches.
    OnlyBallots,
}

impl Sharing {
    /// Returns the size of a batch whose items can each reach another group.
    pub(crate) const fn batch_size(self, most: usize) -> usize {
        match self {
            Self::AcrossGroups => most,
            Self::OnlyBallots => 1,
        }
    }
}

impl Context {
    /// Returns a client for a group's contract.
    pub fn contract<'a>(&'a self, address: &'a str) -> Contract<'a> {
        Contract::new(&self.client, address)
    }

    /// Returns the Unix timestamp for a record that will be deleted by age. It is never before the chain's time, so a
    /// slow local clock can't expire the record early.
    pub fn stamp(&self) -> u64 {
        self.clock.now().max(self.pulse.chain_time())
    }

    /// Whether a group is followed. That begins as soon as an account signs for it, although the status shows it only
    /// after the scheduler's next round.
    pub fn follows(&self, group: &str) -> bool {
        if self.pulse.follows(group) {
            return true;
        }
        self.accounts.own(group).is_some() && !self.pulse.now().unread.contains_key(group)
    }

    /// Returns the writer of a group's own account.
    pub(crate) fn own_writer(&self, group: &str) -> Result<Writer, JobError> {
        let writer = self.accounts.own(group);
        writer.ok_or_else(|| no_account(group))
    }

    /// Returns a writer for messages that anyone may send: the group's own account, or else the carrier.
    pub(crate) fn any_writer(&self, group: &str) -> Result<Writer, JobError> {
        let writer = self.accounts.own(group).or_else(|| self.accounts.carrier());
        writer.ok_or_else(|| no_account(group))
    }

    /// Like [`Self::any_writer`], but the carrier takes over while only it can pay.
    pub(crate) fn paying_writer(&self, group: &str) -> Result<Writer, JobError> {
        let writer = self.any_writer(group)?;
        let now = self.stamp();
        let can_pay = |writer: &Writer| self.accounts.trouble(writer.address(), now).is_none();
        if can_pay(&writer) {
            return Ok(writer);
        }
        Ok(self.accounts.carrier().filter(can_pay).unwrap_or(writer))
    }

    /// Remembers whether the chain took the fee of an account's transaction.
    pub(crate) fn note_fee_result(&self, writer: &Writer, written: &Result<Included, WriteError>) {
        let refused = match written {
            Ok(_) => None,
            Err(error) if error.is_unpaid() => Some((self.stamp(), error.to_string())),
            Err(_) => return,
        };
        (self.accounts.payers()).record_fee_result(writer.address(), refused);
    }
}

fn no_account(group: &str) -> JobError {
    JobError::Fail(Reason::NoAccount {
        group: group.to_owned(),
    })
}

//! Connects the commons to the proposals and votes on chain.

mod content;
mod events;
mod motions;
mod proofs;
mod proposal_index;
mod proposals;
mod settlement;
mod titles;
mod voting;

use std::sync::Arc;

use folkmoot_journal::{GroupCache, Store};

use self::events::GovernanceLog;
use self::voting::Voting;
use crate::chain::{ChainReader, GroupAccounts};
use crate::event_store::EventStore;
use crate::relayer::Relayer;

pub use content::cited;
pub(crate) use content::{adopted_motion, sets_payment_limit};
pub(crate) use motions::Motions;
pub use motions::Settlement;
pub(crate) use proofs::Proofs;
pub(crate) use proposals::Proposals;
pub use proposals::proposal_id;
pub use settlement::SettledCost;
pub(crate) use settlement::short_hash;

/// The governance components, wired together.
pub(crate) struct Governance {
    pub motions: Arc<Motions>,
    pub proofs: Arc<Proofs>,
    pub proposals: Arc<Proposals>,
    pub voting: Voting,
    pub log: GovernanceLog,
}

impl Governance {
    pub fn new(
        origin: &str,
        chain: &Arc<ChainReader>,
        accounts: &Arc<GroupAccounts>,
        store: &Arc<EventStore>,
        journal: &Arc<dyn Store>,
        relayer: &Arc<dyn Relayer>,
    ) -> Self {
        let indexes = Arc::new(GroupCache::default());
        let motions = Arc::new(Motions::new(origin, chain, store, &indexes));
        let proposals = Arc::new(Proposals::new(chain, accounts, store, &indexes, relayer));
        Self {
            proofs: Arc::new(Proofs::new(chain, store, &motions)),
            voting: Voting::new(store, &motions, &proposals, relayer),
            log: GovernanceLog::new(chain, journal, relayer),
            motions,
            proposals,
        }
    }
}

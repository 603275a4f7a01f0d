//! Raises disputes on the server's own initiative, when the log disagrees with the chain or a peer.

use std::sync::Arc;

use folkmoot_commons::{Actor, Aggregate, Command, Complaint, Fact, MAX_NAME, Refusal, Rule};
use folkmoot_detail::detail;
use tracing::warn;
use uuid::Uuid;

use crate::chain::GroupAccounts;
use crate::event_store::EventStore;
use crate::hash::digest;

pub(crate) struct Disputes {
    accounts: Arc<GroupAccounts>,
    store: Arc<EventStore>,
}

impl Disputes {
    pub fn new(accounts: &Arc<GroupAccounts>, store: &Arc<EventStore>) -> Self {
        Self {
            accounts: Arc::clone(accounts),
            store: Arc::clone(store),
        }
    }

    /// Raises a dispute, unless one exists for the same aggregate and first piece of evidence.
    pub async fn raise(
        &self,
        about: Uuid,
        reason: &str,
        mut against: Vec<Uuid>,
        evidence: Vec<String>,
    ) -> Result<(), Refusal> {
        let raiser = self.store.read(|state| {
            against.retain(|id| state.cooperative(*id).is_ok());
            against
                .iter()
                .copied()
                .chain(state.cooperatives().map(|(id, _)| id))
                .find(|id| self.accounts.serves(state, *id))
        });
        let raiser = raiser.ok_or_else(|| {
            Rule::Unavailable.because(detail!("nobody-to-dispute", error = reason))
        })?;
        let reason = folkmoot_rules::visible(reason, false);
        let reason = reason[..reason.floor_char_boundary(MAX_NAME)].to_owned();
        let key = format!(
            "dispute {about} {}",
            digest(evidence.first().map_or("", String::as_str))
        );
        let command = Command::new(
            Actor::server(raiser),
            &key,
            None,
            Fact::DisputeRaised(Complaint {
                about,
                reason,
                against,
                public: self.store.try_read(|state| {
                    Ok(state.get(about).and_then(Aggregate::mutual_aid).is_some())
                })?,
                evidence,
            }),
        );
        if self
            .store
            .try_read(|state| Ok(state.get(command.event_id).is_none()))?
        {
            warn!(dispute = %command.event_id, %about, "found a discrepancy");
            self.store.append(vec![command]).await?;
        }
        Ok(())
    }
}

//! Creates groups, and deploys the contracts that they share, at the host's expense.

mod ballot_boxes;
mod creation;
mod group_code;
mod ventures;

use std::num::NonZeroU32;
use std::sync::Arc;
use std::time::Duration;

pub use ballot_boxes::BallotBoxes;
pub use creation::Created;
use folkmoot_detail::detail;
use folkmoot_engine::intake::problems::{busy, node_error, refused, starting};
use folkmoot_engine::rate_limit::KeyedLimit;
use folkmoot_founding::Founding;
use folkmoot_journal::Model;
use folkmoot_protocol::intake::Problem;
use folkmoot_services::founding::Sponsor;
pub use group_code::GroupCode;

use crate::site::Site;

/// With this many groups, a site stops adding more.
pub(crate) const MAX_HOSTED: usize = 200;
/// All this work shares one group's daily budget, under this name.
const BUDGET: &str = "foundings";
const STEPS_PER_MINUTE: NonZeroU32 = NonZeroU32::new(60).unwrap();

/// This limit is separate from that of other requests to the node, so that strangers can't crowd out founders.
pub(crate) fn rate_limit() -> KeyedLimit<()> {
    KeyedLimit::new(STEPS_PER_MINUTE, Duration::from_secs(60))
}

impl Site {
    /// Returns the account that creates groups, and the contract code that they run.
    pub async fn sponsor(&self) -> Result<Sponsor, Problem> {
        let context = self.engine.context();
        self.foundings
            .take(&(), 1)
            .map_err(|_| busy(&context.metrics))?;
        let groups = context.accounts.operated().len();
        if groups >= MAX_HOSTED {
            return Err(refused(detail!(
                "too-many-groups",
                groups,
                max_groups = MAX_HOSTED
            )));
        }
        let id = self.settings.code_id.unwrap_or_default();
        let code = Box::pin(self.client.code_info(id))
            .await
            .map_err(node_error)?;
        let code = code.ok_or_else(|| refused(detail!("code-id-unknown", id)))?;
        let account = self.intake.sponsor_of(BUDGET)?.address().to_owned();
        Ok(Sponsor { account, code })
    }

    /// Creates a group unless it exists, starts relaying for it, and waits for a model that has it.
    pub async fn found(&self, founding: &Founding) -> Result<Arc<Model>, Problem> {
        let address = Box::pin(self.instantiate(founding)).await?;
        Ok(self.model_with(&address).await)
    }

    async fn instantiate(&self, founding: &Founding) -> Result<String, Problem> {
        let writer = self.intake.sponsor_of(BUDGET)?;
        let address = founding.address().map_err(refused)?;
        let messages = founding.messages().map_err(refused)?;
        if self.engine.is_dropped(&address) {
            return Err(refused(detail!("group-dropped", group = address)));
        }
        let existing = self.client.contract_info(&address).await;
        if existing.map_err(node_error)?.is_none() {
            self.intake.sponsor(&writer, BUDGET, messages).await?;
        }
        self.engine.host(&address).await.map_err(|_| starting())?;
        Ok(address)
    }
}

//! Creates the group that a founder has described, for the wizard and the REST API.

use folkmoot_mail::confirmation::subscribe_founder;
use folkmoot_protocol::intake::Problem;
use folkmoot_services::Error;
use folkmoot_services::founding::{Permission, Sealed, authorize, links};
use folkmoot_services::subscriptions::devices;

use crate::error::OperationError;
use crate::visit::Visit;

pub struct Created {
    pub address: String,
    /// Whether the founder was mailed a link to confirm their address. `None` if no such mail was needed.
    pub confirmation_sent: Option<bool>,
}

impl Visit {
    /// Checks that the visitor is a founder, or that `secret` belongs to a founder's link.
    pub async fn permission_to_found(&self, secret: Option<&str>) -> Result<Permission, Error> {
        authorize(self.context(), &self.site.founders(), secret).await
    }

    /// Stores the group's register and creates the group, unless an earlier request has.
    pub async fn create_group(
        &self,
        sealed: &Sealed,
        permission: &Permission,
    ) -> Result<Created, OperationError> {
        let mut created = Created {
            address: sealed.planned.address()?,
            confirmation_sent: None,
        };
        let (site, address) = (&self.site, &created.address);
        // Storing the register again would restore names that members have erased.
        if self.chain.group(address).is_some() {
            return Ok(created);
        }
        let founding = sealed.founding(self.ballot_box_for(sealed).await?, self.now());
        sealed.store(self.context(), permission).await?;
        if let Err(problem) = site.found(&founding).await {
            // After a server error, the transaction may still reach a block. The node is asked, because a concurrent
            // request may have created the group a moment ago.
            if problem.status < 500 && matches!(site.client.contract_info(address).await, Ok(None))
            {
                links::release(&site.db, address).await?;
            }
            return Err(problem.into());
        }
        if let Some((wallet, email)) = self.signed_in().zip(sealed.founder_email.as_ref()) {
            // The group exists either way, and the founder can subscribe later.
            drop(devices::take_over(self.context()).await);
            let sent = subscribe_founder(&**site, wallet, email, address, &self.words).await;
            created.confirmation_sent = match sent {
                Ok(is_sent) => is_sent.then_some(true),
                Err(_) => Some(false),
            };
        }
        Ok(created)
    }

    /// A chain may forbid deploying the ballot box. The group then starts without bylaws, which its rules page says.
    async fn ballot_box_for(&self, sealed: &Sealed) -> Result<Option<String>, Problem> {
        if sealed.bylaws.is_none() {
            return Ok(None);
        }
        match Box::pin(self.site.boxes.ensure()).await {
            Ok(address) => Ok(Some(address)),
            Err(problem) if problem.status >= 500 => Err(problem),
            Err(problem) => {
                tracing::warn!(
                    reason = problem.detail.as_str(),
                    "a new group has no bylaws: the ballot box couldn't be deployed"
                );
                Ok(None)
            }
        }
    }
}

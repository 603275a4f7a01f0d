//! Gives the ventures service access to the site and its relayer.

use std::sync::Arc;

use async_trait::async_trait;
use folkmoot_chain::Client;
use folkmoot_founding::Founding;
use folkmoot_journal::Model;
use folkmoot_services::founding::Sponsor;
use folkmoot_services::founding::links::partners_may_found;
use folkmoot_services::ventures::Host;

use crate::error::OperationError;
use crate::site::Site;

#[async_trait]
impl Host for Site {
    type Error = OperationError;

    fn origin(&self) -> &str {
        &self.settings.origin
    }

    fn relays_for(&self, group: &str) -> bool {
        self.group_signer(group).is_some()
    }

    fn lets_partners_found(&self) -> bool {
        partners_may_found(&self.founders())
    }

    fn lets_ventures_share(&self) -> bool {
        self.network().is_none()
    }

    fn chain(&self) -> &Client {
        &self.client
    }

    fn wake_pairings(&self) {
        self.pairing_news.notify_one();
    }

    async fn sponsor(&self) -> Result<Sponsor, OperationError> {
        Ok(Self::sponsor(self).await?)
    }

    async fn found(&self, founding: &Founding) -> Result<Arc<Model>, OperationError> {
        Ok(Self::found(self, founding).await?)
    }
}

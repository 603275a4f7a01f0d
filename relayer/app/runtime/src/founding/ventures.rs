//! Gives the ventures service access to the site and its relayer.

use std::sync::Arc;

use async_trait::async_trait;
use folkmoot_api::joint_books::BooksTerms;
use folkmoot_chain::Client;
use folkmoot_founding::Founding;
use folkmoot_journal::Model;
use folkmoot_services::founding::Sponsor;
use folkmoot_services::founding::links::partners_may_found;
use folkmoot_services::ventures::Host;

use crate::error::Refusal;
use crate::site::Site;

#[async_trait]
impl Host for Site {
    type Error = Refusal;

    fn origin(&self) -> &str {
        &self.settings.origin
    }

    fn relays_for(&self, group: &str) -> bool {
        self.intake.group_signer(group).is_some()
    }

    fn lets_partners_found(&self) -> bool {
        partners_may_found(&self.founders())
    }

    fn lets_ventures_share(&self) -> bool {
        self.hub.is_none() && self.on_demand.get().is_some()
    }

    fn chain(&self) -> Option<&Client> {
        self.intake.chain()
    }

    fn wake_pairings(&self) {
        self.pairing_news.notify_one();
    }

    async fn sponsor(&self) -> Result<Sponsor, Refusal> {
        let (account, code) = self.intake.founder().await?;
        Ok(Sponsor { account, code })
    }

    async fn found_venture(
        &self,
        founding: &Founding,
        books: Option<BooksTerms>,
        agree_by: u64,
    ) -> Result<Arc<Model>, Refusal> {
        match books {
            Some(terms) => self.intake.found_venture(founding, terms, agree_by).await?,
            None => self.intake.found(founding).await?,
        }
        let address = founding.address().unwrap_or_default();
        Ok(self.model_with(&address).await)
    }
}

//! Gives the ventures service access to the site and its engine.

use std::sync::Arc;

use async_trait::async_trait;
use folkmoot_api::joint_books::BooksTerms;
use folkmoot_chain::Client;
use folkmoot_founding::Founding;
use folkmoot_journal::Model;
use folkmoot_services::Error;
use folkmoot_services::founding::Sponsor;
use folkmoot_services::ventures::Host;

use super::{DefaultSite, ORIGIN};

#[async_trait]
impl Host for DefaultSite {
    type Error = Error;

    fn origin(&self) -> &str {
        ORIGIN
    }

    fn relays_for(&self, group: &str) -> bool {
        let accounts = &self.relayer.engine.context().accounts;
        accounts.own(group).is_some()
    }

    fn lets_partners_found(&self) -> bool {
        false
    }

    fn chain(&self) -> Option<&Client> {
        Some(&self.world.client)
    }

    /// A site without a server has no pairings with other sites.
    fn wake_pairings(&self) {}

    async fn sponsor(&self) -> Result<Sponsor, Error> {
        Ok(Sponsor {
            account: self.world.address("carrier"),
            code: self.world.client.code_info(1).await.unwrap().unwrap(),
        })
    }

    async fn found_venture(
        &self,
        founding: &Founding,
        books: Option<BooksTerms>,
        agree_by: u64,
    ) -> Result<Arc<Model>, Error> {
        let messages = match books {
            Some(terms) => founding.with_venture_terms(terms, agree_by).unwrap(),
            None => {
                let batches = founding.batches(None).unwrap().into_iter();
                batches.flat_map(|batch| batch.messages).collect()
            }
        };
        let address = founding.address().unwrap();
        if !self.relays_for(&address) {
            self.create(&address, messages).await;
        }
        Ok(self.site.chain().await)
    }
}

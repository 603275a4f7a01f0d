//! Lets the demo's story call the services as its members, who have no browser to sign in with.

use folkmoot_services::{Context, Error, ventures};
use folkmoot_words::Words;

use crate::error::Refusal;
use crate::request::RequestContext;
use crate::site::Pages;

/// A member's view of the site at one block.
pub struct DemoMember(RequestContext);

impl DemoMember {
    /// Returns the context in which the member is the caller.
    pub fn services(&self) -> Context<'_> {
        self.0.services()
    }

    /// Returns the site, as the operations on ventures need it.
    pub fn site(&self) -> &impl ventures::Host<Error = Refusal> {
        &*self.0.site
    }
}

impl Pages {
    /// Fails unless the playground is open.
    pub async fn demo_member(&self, wallet: &str) -> Result<DemoMember, Error> {
        if self.0.playground.get().is_none() {
            return Err(Error::forbidden("refused").because("this site is not a demo"));
        }
        let req = RequestContext::on_behalf_of(&self.0, wallet, &Words::default()).await;
        req.map(DemoMember)
            .map_err(|refusal| Error::try_later().because(refusal.detail))
    }
}

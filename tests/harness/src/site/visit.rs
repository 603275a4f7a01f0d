//! A caller's view of a site, for calling its operations.

use std::ops::{Deref, DerefMut};
use std::sync::Arc;

use folkmoot_journal::Group;
use folkmoot_services::Context;
use folkmoot_words::Words;

/// A visit whose wall clock is the chain's, because the relayer's clock stands still.
pub struct Visit(folkmoot_runtime::Visit);

impl Deref for Visit {
    type Target = folkmoot_runtime::Visit;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl DerefMut for Visit {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}

impl Visit {
    /// Catches up with the chain, and returns the view of a signed-in wallet or of an anonymous visitor.
    pub async fn of(site: &Arc<folkmoot_runtime::Site>, wallet: Option<&str>) -> Self {
        Box::pin(site.indexer.catch_up()).await.unwrap();
        let mut visit = site.public_visit(&Words::default());
        visit.words.isolates = false;
        visit.load(wallet, None).await.unwrap();
        Self(visit)
    }

    /// Returns the first two arguments of most operations. The caller must be allowed to read the group.
    pub fn in_group(&self, address: &str) -> (Context<'_>, &Group) {
        let cx = self.context();
        (cx, cx.group(address).unwrap())
    }

    pub fn context(&self) -> Context<'_> {
        Context {
            clock: self.now(),
            ..self.0.context()
        }
    }
}

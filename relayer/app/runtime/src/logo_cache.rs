//! Remembers which groups have a logo, so that pages can show logos without a query.

use std::collections::HashMap;
use std::sync::Arc;

use folkmoot_database::Database;
use folkmoot_journal::Group;
use folkmoot_services::Error;
use folkmoot_services::discussion::{Post, logos};
use folkmoot_services::last_refresh::LastRefresh;
use tokio::sync::watch;

/// How long it may take until a logo that another process has stored appears, in seconds.
const MAX_AGE: u64 = 30;

#[derive(Default)]
pub struct LogoCache {
    /// The logo's post, by the group's address.
    posts: watch::Sender<HashMap<String, Arc<Post>>>,
    last_refresh: LastRefresh,
}

impl LogoCache {
    /// Returns the ID of the group's logo.
    pub fn id(&self, group: &Group) -> Option<i64> {
        self.post(group).map(|post| post.id)
    }

    fn post(&self, group: &Group) -> Option<Arc<Post>> {
        let post = self.posts.borrow().get(group.address()).cloned();
        post.filter(|post| post.belongs_to(group))
    }

    pub async fn refresh(&self, db: &Database) -> Result<(), Error> {
        let posts = logos::all(db).await?.into_iter();
        let posts = posts.map(|post| (post.group.clone(), Arc::new(post)));
        self.posts.send_replace(posts.collect());
        Ok(())
    }

    /// Refreshes an old cache in the background, so that a slow database delays no page.
    pub fn refresh_if_old(self: &Arc<Self>, db: &Database, now: u64) {
        if self.last_refresh.claim(now, MAX_AGE) {
            let (cache, db) = (Arc::clone(self), db.clone());
            tokio::spawn(async move { drop(cache.refresh(&db).await) });
        }
    }
}

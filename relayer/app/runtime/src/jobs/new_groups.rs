//! Gives a site's new groups their default level of privacy.

use std::sync::Arc;

use folkmoot_services::register::store_default_levels;

use crate::site::Site;

pub(super) async fn watch(site: Arc<Site>) {
    let mut model = site.model.clone();
    let mut stored_count = 0;
    loop {
        let chain = Arc::clone(&model.borrow_and_update());
        if chain.groups.len() != stored_count {
            match store_default_levels(&site.registers, &site.db, &chain).await {
                Ok(()) => stored_count = chain.groups.len(),
                Err(error) => tracing::warn!(%error, "can't store a new group's level of privacy"),
            }
        }
        drop(chain);
        if model.changed().await.is_err() {
            return;
        }
    }
}

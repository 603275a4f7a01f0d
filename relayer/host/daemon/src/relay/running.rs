//! Controls a running relayer and its site.

use std::fmt;
use std::ops::Deref;
use std::sync::Arc;

use folkmoot_runtime::Site;
use folkmoot_server::Relayer;
use tokio::sync::watch;

use super::{RelayError, Serving};
use crate::webhooks::Urls;

/// A running [`Relayer`] with the parts that its configuration adds. Dropping it aborts all its tasks at once.
pub struct Relay {
    pub(super) relayer: Relayer,
    pub(super) site: Option<Arc<Site>>,
    pub(super) commons: Option<Serving>,
    pub(super) webhooks: watch::Sender<Urls>,
}

impl Deref for Relay {
    type Target = Relayer;

    fn deref(&self) -> &Relayer {
        &self.relayer
    }
}

impl fmt::Debug for Relay {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.relayer.fmt(f)
    }
}

impl Relay {
    /// Returns the site behind the web app, if that is enabled.
    pub const fn site(&self) -> Option<&Arc<Site>> {
        self.site.as_ref()
    }

    /// Returns the commons services, if they are enabled.
    pub const fn commons(&self) -> Option<&Serving> {
        self.commons.as_ref()
    }

    /// Returns when the web app shows everything that is on chain now.
    ///
    /// # Errors
    /// The node or the journal is unavailable.
    pub async fn refresh_pages(&self) -> Result<(), RelayError> {
        match &self.site {
            // Boxed, or every caller's future would contain this large one.
            Some(site) => Ok(Box::pin(site.indexer.catch_up()).await?),
            None => Ok(()),
        }
    }

    /// See [`Relayer::stop`].
    pub async fn stop(self) -> Result<(), RelayError> {
        Ok(self.relayer.stop().await?)
    }

    /// See [`Relayer::ended`].
    pub async fn ended(self) -> Result<(), RelayError> {
        Ok(self.relayer.ended().await?)
    }
}

//! Opens the two ways into an engine: the intake for members, and the links for other sites.

use std::sync::Arc;

use folkmoot_store::LinkStore;

use crate::handle::Handle;
use crate::intake::Intake;
use crate::links::signals::LinkSignals;
use crate::links::{Transport, TransportSettings};
use crate::site::SiteHooks;

/// Lets a site connect to an engine while it is being built, because each needs the other.
pub struct Connector {
    pub(crate) engine: Handle,
    pub(crate) intake: Intake,
    pub(crate) link_store: LinkStore,
    pub(crate) link_signals: LinkSignals,
    pub(crate) link_settings: TransportSettings,
}

/// An engine's intake and links. Clones share them.
#[derive(Clone)]
pub struct Connection {
    /// Accepts members' signed ballots and orders.
    pub intake: Intake,
    /// Exchanges statements with other sites. Call [`Transport::load`] before using it.
    pub links: Transport,
}

impl Connector {
    /// Returns the engine that this connects to.
    pub const fn engine(&self) -> &Handle {
        &self.engine
    }

    /// Connects a site, or only a server.
    pub fn connect(self, site: Option<Arc<dyn SiteHooks>>) -> Connection {
        Connection {
            intake: self.intake.for_site(site.clone()),
            links: Transport::new(
                self.engine,
                self.link_store,
                self.link_signals,
                self.link_settings,
                site,
            ),
        }
    }
}

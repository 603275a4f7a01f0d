//! Starts a relayer as `folkmoot relay` does, which can have the web app.

use folkmoot_daemon::config::Config;
use folkmoot_daemon::relay::{Environment, Relay, start};

use super::World;
use super::relayer::{POLL_INTERVAL, no_fees};

impl World {
    /// Returns a configuration whose database is in the world's folder.
    pub fn config(&self, database: &str) -> Config {
        let nodes = [self.chain.rpc_url()];
        Config {
            chain_id: Some(self.chain.chain_id().to_owned()),
            database: self.file(database),
            poll_interval: POLL_INTERVAL,
            websocket: false,
            ..Config::inside(&nodes, self.folder.path(), no_fees()).unwrap()
        }
    }

    /// Like `relay`, but starts the daemon with the given configuration.
    pub async fn relay_from(&self, config: &Config, groups: &[(&str, &str)]) -> Relay {
        let environment = Environment::new(self.clock.clone());
        let starting = start(config, Self::signers(groups), environment);
        starting.await.unwrap()
    }
}

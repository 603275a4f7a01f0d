//! The single-node wasmd network that the benchmark runs on.

use std::path::Path;

use anyhow::{Context, Result};
use folkmoot_chain::LocalSigner;
use folkmoot_wasmd::{Account, Description, Network as Running, Options};
use tempfile::TempDir;

pub struct Network {
    pub description: Description,
    /// A temporary network and its folder, which are stopped and deleted on drop.
    _own: Option<(Running, TempDir)>,
}

impl Network {
    /// Starts the network in `home` and leaves it running, or starts a temporary one.
    pub fn of(home: Option<&Path>) -> Result<Self> {
        if let Some(home) = home {
            let running = Running::start(&Options::new(home))?;
            let description = running.description().clone();
            running.detach();
            return Ok(Self {
                description,
                _own: None,
            });
        }
        let folder = tempfile::tempdir()?;
        let running = Running::start(&Options::new(folder.path()))?;
        Ok(Self {
            description: running.description().clone(),
            _own: Some((running, folder)),
        })
    }

    /// The node's RPC URL.
    pub fn node(&self) -> Result<&str> {
        let node = self.description.nodes.first();
        Ok(&node.context("a network without nodes")?.rpc)
    }

    /// The key of a funded account.
    pub fn funder(&self) -> Result<LocalSigner> {
        self.signer(self.description.accounts.first())
    }

    /// The key of the account that holds the stake, and so can pin codes.
    pub fn validator(&self) -> Result<LocalSigner> {
        self.signer(self.description.validators.first())
    }

    fn signer(&self, account: Option<&Account>) -> Result<LocalSigner> {
        let account = account.context("a network without accounts")?;
        let words = self.description.mnemonic.as_str().into();
        Ok(LocalSigner::from_mnemonic_at(&words, &account.path)?)
    }
}

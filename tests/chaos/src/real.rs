//! A wasmd network that all runs share, as an alternative to one embedded chain per run.

use std::path::Path;
use std::sync::{Arc, Mutex};

use anyhow::{Context, Result};
use folkmoot_chain::clock::SystemClock;
use folkmoot_chain::{Client, Job, LocalSigner, Writer, WriterConfig, gzipped, store_code};
use folkmoot_wasmd::Description;
use sha2::{Digest, Sha256};

use crate::chain_params::{DENOM, GAS_PRICE, PREFIX};

/// A network of real nodes with the group contract's code uploaded.
#[derive(Debug)]
pub struct Real {
    /// The nodes' RPC addresses.
    pub nodes: Vec<String>,
    /// The code ID and checksum.
    pub code: (u64, [u8; 32]),
    /// The length of a simulated day, in seconds.
    pub day: u64,
    /// Funded accounts. Each run takes one.
    purses: Mutex<Vec<LocalSigner>>,
}

impl Real {
    /// Uploads the group contract's code to a network.
    ///
    /// # Errors
    /// Fails if the wasm file can't be read or the upload fails.
    pub async fn on(network: &Description, wasm: &Path, day: u64) -> Result<Self> {
        let wasm = std::fs::read(wasm).with_context(|| wasm.display().to_string())?;
        let checksum = Sha256::digest(&wasm).into();
        let nodes: Vec<String> = network.nodes.iter().map(|node| node.rpc.clone()).collect();
        let signers = network.accounts.iter().map(|account| {
            let words = network.mnemonic.as_str().into();
            LocalSigner::from_mnemonic_at(&words, &account.path)
        });
        let mut purses: Vec<LocalSigner> = signers.collect::<Result<_, _>>()?;
        let first = purses.pop().context("a network without accounts")?;
        let config = WriterConfig::new(PREFIX, format!("{GAS_PRICE}{DENOM}").parse()?);
        let client = Client::connect_any(&nodes).await?;
        let writer = Writer::spawn(client, Arc::new(first), Arc::new(SystemClock), config)?;
        let store = store_code(writer.address(), gzipped(&wasm)?);
        let stored = writer.write(Job::of(vec![store])).await?;
        let code = stored.attribute("store_code", "code_id");
        let code = code.context("a stored code without a number")?.parse()?;
        Ok(Self {
            nodes,
            code: (code, checksum),
            day,
            purses: Mutex::new(purses),
        })
    }

    /// Takes a funded account that no other run uses.
    pub(crate) fn purse(&self) -> LocalSigner {
        let purse = self.purses.lock().unwrap().pop();
        purse.expect("fewer runs than accounts")
    }
}

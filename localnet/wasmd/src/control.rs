//! Inspects, stops and resets the network in a folder, even if another process started it.

use std::path::{Path, PathBuf};
use std::process::Child;

use serde::Serialize;

use crate::error::Error;
use crate::folder::{self, Folder};
use crate::network::Network;
use crate::process;
use crate::rpc::{self, Progress};

/// The current state of a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct NodeStatus {
    /// The JSON-RPC URL.
    pub rpc: String,
    /// The process id, if the node is running.
    pub pid: Option<u32>,
    /// The sync status, if the node responds.
    pub progress: Option<Progress>,
    /// The path of the log file.
    pub log: PathBuf,
}

impl Network {
    /// Returns the status of each node of the network in `home`.
    ///
    /// # Errors
    /// The folder has no network.
    pub fn status(home: &Path) -> Result<Vec<NodeStatus>, Error> {
        let description = folder::description(home)?;
        let description = description.ok_or_else(|| Error::Nothing(home.to_owned()))?;
        let nodes = description.nodes.iter().map(|node| {
            let pid = process::running(node);
            NodeStatus {
                rpc: node.rpc.clone(),
                pid,
                progress: pid.and_then(|_| rpc::progress(node.ports.rpc).ok()),
                log: node.log.clone(),
            }
        });
        Ok(nodes.collect())
    }

    /// Stops the network in `home`. Does nothing if no network is running there.
    ///
    /// # Errors
    /// Another process has locked the folder, or a node can't be signalled.
    pub fn stop_at(home: &Path) -> Result<(), Error> {
        let folder = match Folder::lock_existing(home) {
            Err(Error::Nothing(_)) => return Ok(()),
            taken => taken?,
        };
        stop_in(&folder)
    }

    /// Stops the network in `home` and deletes its chain, so that the next start creates a new one.
    ///
    /// # Errors
    /// The same as [`Network::stop_at`], or the files can't be removed.
    pub fn reset(home: &Path) -> Result<(), Error> {
        let folder = match Folder::lock_existing(home) {
            Err(Error::Nothing(_)) => return Ok(()),
            taken => taken?,
        };
        stop_in(&folder)?;
        folder.empty()
    }
}

fn stop_in(folder: &Folder) -> Result<(), Error> {
    let Some(mut description) = folder::description(&folder.path)? else {
        return Ok(());
    };
    let mut children: Vec<Option<Child>> = description.nodes.iter().map(|_| None).collect();
    process::stop_all(&mut description, &mut children)?;
    folder.save_description(&description)
}

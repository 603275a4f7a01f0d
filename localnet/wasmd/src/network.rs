//! Starts and stops a network and its individual nodes.

use std::path::{Path, PathBuf};
use std::process::Child;
use std::thread;
use std::time::{Duration, Instant};

use crate::binary;
use crate::config;
use crate::error::Error;
use crate::folder::{self, Description, Folder, NodeDescription};
use crate::genesis;
use crate::ports::{self, Ports};
use crate::process;
use crate::rpc::{self, Progress};

/// How long a node may take to respond or reach a block. Four nodes may share two cores with a compiler.
const STARTUP_TIMEOUT: Duration = Duration::from_secs(120);
const POLL_INTERVAL: Duration = Duration::from_millis(50);
const MAX_VALIDATORS: usize = 7;
/// Another process may take a port between our choosing it and the node listening on it.
const ATTEMPTS: usize = 3;

/// The settings for [`Network::start`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Options {
    /// The number of nodes, from 1 to 7. Every node is a validator.
    pub validators: usize,
    /// The folder for the network's files.
    pub home: PathBuf,
}

impl Options {
    /// A network of one validator in `home`.
    pub fn new(home: impl Into<PathBuf>) -> Self {
        Self {
            validators: 1,
            home: home.into(),
        }
    }

    /// Sets the number of validators.
    #[must_use]
    pub fn validators(self, validators: usize) -> Self {
        Self { validators, ..self }
    }
}

/// A condition to wait for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Until {
    Answer,
    NextBlock,
}

impl Until {
    fn description(self) -> &'static str {
        match self {
            Self::Answer => "answering",
            Self::NextBlock => "at its next block",
        }
    }
}

/// A running network. Dropping it stops it.
#[derive(Debug)]
pub struct Network {
    folder: Folder,
    wasmd: PathBuf,
    description: Description,
    /// The nodes that this process started, which it must reap.
    children: Vec<Option<Child>>,
    detached: bool,
}

impl Network {
    /// Starts the network in a folder, and returns once every node has a new block.
    ///
    /// An empty folder gets a new network. A stopped network resumes, on its old ports if they are free. A running
    /// network is adopted.
    ///
    /// # Errors
    /// The folder has unrelated files, or a network of another size or wasmd version, or a node fails to start.
    pub fn start(options: &Options) -> Result<Self, Error> {
        let count = options.validators;
        if !(1..=MAX_VALIDATORS).contains(&count) {
            return Err(Error::Validators(count));
        }
        let wasmd = binary::wasmd()?;
        let folder = Folder::lock(&options.home)?;
        let description = match folder::description(&folder.path)? {
            Some(there) if there.nodes.len() != count => {
                return Err(Error::OtherSize {
                    home: folder.path.clone(),
                    there: there.nodes.len(),
                    asked: count,
                });
            }
            Some(there) => {
                same_version(&folder, &there, &wasmd)?;
                there
            }
            None => {
                folder.empty()?;
                genesis::create(&folder, &wasmd, count)?
            }
        };
        let mut network = Self {
            folder,
            wasmd,
            description,
            children: (0..count).map(|_| None).collect(),
            detached: false,
        };
        network.start_all()?;
        Ok(network)
    }

    /// Creates the nodes of a network whose genesis file comes from elsewhere, without starting them. Gas is free.
    ///
    /// Pass the file to [`Network::install_genesis`], then start each node with [`Network::restart`].
    ///
    /// # Errors
    /// The folder is not empty, or wasmd fails.
    pub fn without_genesis(options: &Options) -> Result<Self, Error> {
        let count = options.validators;
        if !(1..=MAX_VALIDATORS).contains(&count) {
            return Err(Error::Validators(count));
        }
        let wasmd = binary::wasmd()?;
        let folder = Folder::lock(&options.home)?;
        if folder::description(&folder.path)?.is_some() {
            return Err(Error::Foreign(folder.path.clone()));
        }
        let mut network = Self {
            description: genesis::init_nodes(&folder, &wasmd, count)?,
            folder,
            wasmd,
            children: (0..count).map(|_| None).collect(),
            detached: false,
        };
        network.configure()?;
        Ok(network)
    }

    /// Gives every node this genesis file. Call it before the first node starts.
    ///
    /// # Errors
    /// The file is not a genesis file, or can't be copied.
    pub fn install_genesis(&mut self, file: &Path) -> Result<(), Error> {
        genesis::install(&mut self.description, file)
    }

    /// A node's public consensus key in Base64, as `wasmd comet show-validator` prints it.
    ///
    /// # Errors
    /// There is no such node, or its key file can't be read.
    pub fn consensus_key(&self, index: usize) -> Result<String, Error> {
        genesis::consensus_key(&self.node(index)?.home)
    }

    /// The chain's settings, nodes and accounts.
    pub fn description(&self) -> &Description {
        &self.description
    }

    /// The nodes, in index order.
    pub fn nodes(&self) -> &[NodeDescription] {
        &self.description.nodes
    }

    /// Queries a node's sync status.
    ///
    /// # Errors
    /// The node does not respond.
    pub fn progress(&self, index: usize) -> Result<Progress, Error> {
        rpc::progress(self.node(index)?.ports.rpc)
    }

    /// Kills a node with SIGKILL, to simulate a crash.
    ///
    /// # Errors
    /// There is no such node, or it can't be signalled.
    pub fn kill(&mut self, index: usize) -> Result<(), Error> {
        self.terminate(index, process::Signal::Kill)
    }

    /// Restarts a node on the same ports, and returns once it responds. It may still have to catch up.
    ///
    /// # Errors
    /// There is no such node, or it fails to start.
    pub fn restart(&mut self, index: usize) -> Result<(), Error> {
        self.terminate(index, process::Signal::Terminate)?;
        self.launch(index)?;
        self.wait(index, Until::Answer)
    }

    /// Shuts all nodes down gracefully.
    ///
    /// # Errors
    /// A node can't be signalled.
    pub fn stop(mut self) -> Result<(), Error> {
        self.detached = true;
        self.stop_all()
    }

    /// Leaves the nodes running.
    pub fn detach(mut self) {
        self.detached = true;
    }

    fn start_all(&mut self) -> Result<(), Error> {
        let running = |node| process::running(node).is_some();
        if self.nodes().iter().all(running) {
            return Ok(());
        }
        let mut attempt = 1;
        loop {
            self.configure()?;
            match self.start_once() {
                Err(Error::Ended { tail, .. })
                    if attempt < ATTEMPTS && tail.contains("address already in use") =>
                {
                    self.stop_all()?;
                    attempt += 1;
                }
                done => return done,
            }
        }
    }

    fn start_once(&mut self) -> Result<(), Error> {
        for index in 0..self.nodes().len() {
            if process::running(&self.description.nodes[index]).is_none() {
                self.launch(index)?;
            }
        }
        (0..self.nodes().len()).try_for_each(|index| self.wait(index, Until::NextBlock))
    }

    /// Chooses ports and writes every node's configuration. If any node is running, no port changes.
    fn configure(&mut self) -> Result<(), Error> {
        let before: Vec<Ports> = self.nodes().iter().map(|node| node.ports).collect();
        let some_run = self
            .nodes()
            .iter()
            .any(|node| process::running(node).is_some());
        let ports = if some_run {
            before
        } else {
            ports::choose(before.len(), &before)?
        };
        let gas_price = format!("{}{}", self.description.gas_price, self.description.denom);
        for (node, ports) in self.description.nodes.iter_mut().zip(ports) {
            node.ports = ports;
            node.rpc = format!("http://127.0.0.1:{}", ports.rpc);
            node.grpc = format!("127.0.0.1:{}", ports.grpc);
        }
        for node in self.nodes() {
            let others = self.nodes().iter().filter(|other| other.peer != node.peer);
            let peers: Vec<String> = others
                .map(|other| format!("{}@127.0.0.1:{}", other.peer, other.ports.p2p))
                .collect();
            config::write(&node.home, node.ports, &peers.join(","), &gas_price)?;
        }
        Ok(())
    }

    fn launch(&mut self, index: usize) -> Result<(), Error> {
        let node = self.node(index)?;
        let child = process::start(&self.wasmd, &node.home, &node.log)?;
        let node = &mut self.description.nodes[index];
        node.pid = Some(child.id());
        node.started = process::started(child.id());
        self.children[index] = Some(child);
        self.folder.save_description(&self.description)
    }

    fn wait(&self, index: usize, until: Until) -> Result<(), Error> {
        let node = self.node(index)?;
        let (log, tail) = (node.log.clone(), || process::tail(&node.log));
        let from = Instant::now();
        // A resumed network already has blocks, so wait for the height to increase.
        let mut first = None;
        loop {
            if let Ok(progress) = rpc::progress(node.ports.rpc) {
                let first = *first.get_or_insert(progress.height);
                if until == Until::Answer || progress.height > first {
                    return Ok(());
                }
            }
            if process::running(node).is_none() {
                return Err(Error::Ended {
                    index,
                    tail: tail(),
                    log,
                });
            }
            if from.elapsed() > STARTUP_TIMEOUT {
                return Err(Error::Late {
                    index,
                    state: until.description(),
                    seconds: STARTUP_TIMEOUT.as_secs(),
                    tail: tail(),
                    log,
                });
            }
            thread::sleep(POLL_INTERVAL);
        }
    }

    fn terminate(&mut self, index: usize, signal: process::Signal) -> Result<(), Error> {
        let node = self.node(index)?.clone();
        process::terminate(&node, self.children[index].take(), signal)?;
        let node = &mut self.description.nodes[index];
        node.pid = None;
        node.started = None;
        self.folder.save_description(&self.description)
    }

    fn stop_all(&mut self) -> Result<(), Error> {
        process::stop_all(&mut self.description, &mut self.children)?;
        self.folder.save_description(&self.description)
    }

    fn node(&self, index: usize) -> Result<&NodeDescription, Error> {
        let count = self.description.nodes.len();
        let node = self.description.nodes.get(index);
        node.ok_or(Error::NoNode { index, count })
    }
}

/// A chain can't resume on another version of wasmd, whose state would differ.
fn same_version(folder: &Folder, there: &Description, wasmd: &Path) -> Result<(), Error> {
    let asked = binary::version(wasmd)?;
    if there.version == asked {
        return Ok(());
    }
    Err(Error::OtherVersion {
        home: folder.path.clone(),
        there: there.version.clone(),
        asked,
    })
}

impl Drop for Network {
    fn drop(&mut self) {
        if !self.detached {
            // `drop` has no way to report a failure.
            let _ = self.stop_all();
        }
    }
}

//! Connects a demo site to the story that plays its members.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use folkmoot_api::wallet::Wallet;
use folkmoot_rules::{ProposalId, Seconds};
use tokio::sync::{mpsc, oneshot};

/// A command that a visitor can give to a demo site.
#[derive(Debug, Clone)]
pub enum PlaygroundCommand {
    /// Give this name and wallet a seat in a group that has an open proposal.
    Seat(String, Wallet),
    /// Advance the chain's clock.
    Forward(Seconds),
    /// Produce this many blocks.
    Mine(u64),
    /// Send coins to this address.
    Coins(String),
}

type PlaygroundRequest = (PlaygroundCommand, oneshot::Sender<Result<(), String>>);

/// Receives playground commands, each with a channel for reporting success or an error.
pub type PlaygroundCommands = mpsc::Receiver<PlaygroundRequest>;

type DemoVisit = oneshot::Sender<Result<String, String>>;

/// Receives a channel for each visitor who enters the demo. Reply with an error, or with the Ethereum private key, in
/// hexadecimal, of the member whom the visitor becomes.
pub type DemoVisits = mpsc::Receiver<DemoVisit>;

/// One visitor's tasks. Each is a proposal, with its group's address.
#[derive(Debug, Clone)]
pub struct DemoTasks {
    /// The visitor's own group's vote on a joint decision.
    pub joint_vote: Option<(String, ProposalId)>,
    /// A team's payment, which the visitor can stop.
    pub payment: (String, ProposalId),
}

/// One of the [`DemoTasks`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DemoTask {
    /// The deciding vote on a joint decision.
    JointVote,
    /// The review of a team's payment.
    Payment,
}

/// A visitor's request to do a task again.
#[derive(Debug)]
pub struct DemoRepeat {
    /// Identifies the visitor.
    pub wallet: String,
    /// The task that needs a new proposal.
    pub task: DemoTask,
    /// Reports that the visitor's [`DemoTasks`] have the new proposal.
    pub reply_to: oneshot::Sender<Result<(), String>>,
}

/// Receives the visitors who want to repeat a task.
pub type DemoRepeats = mpsc::Receiver<DemoRepeat>;

/// The site's side of a demo.
pub struct Demo {
    pub commands: mpsc::Sender<PlaygroundRequest>,
    /// If the story has dropped its end, a visitor gets a new key, and a seat through [`PlaygroundCommand::Seat`].
    pub visits: mpsc::Sender<DemoVisit>,
    pub repeats: mpsc::Sender<DemoRepeat>,
    /// By wallet.
    tasks: Mutex<HashMap<String, DemoTasks>>,
}

/// The story's side of a demo.
pub struct DemoRequests {
    pub commands: PlaygroundCommands,
    pub visits: DemoVisits,
    pub repeats: DemoRepeats,
}

impl Demo {
    pub fn new() -> (Arc<Self>, DemoRequests) {
        let (commands, visits, repeats) = (mpsc::channel(1), mpsc::channel(1), mpsc::channel(1));
        let demo = Self {
            commands: commands.0,
            visits: visits.0,
            repeats: repeats.0,
            tasks: Mutex::default(),
        };
        let requests = DemoRequests {
            commands: commands.1,
            visits: visits.1,
            repeats: repeats.1,
        };
        (Arc::new(demo), requests)
    }

    pub fn tasks_of(&self, wallet: &str) -> Option<DemoTasks> {
        self.tasks().get(wallet).cloned()
    }

    /// Shows these tasks to a visitor.
    pub fn assign(&self, wallet: &str, tasks: DemoTasks) {
        self.tasks().insert(wallet.to_owned(), tasks);
    }

    fn tasks(&self) -> MutexGuard<'_, HashMap<String, DemoTasks>> {
        self.tasks.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

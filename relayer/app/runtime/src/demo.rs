//! The tasks that the demo's story has prepared for its visitors.

use std::collections::HashMap;
use std::sync::{Mutex, OnceLock, PoisonError};

use folkmoot_rules::ProposalId;
use tokio::sync::{mpsc, oneshot};

use super::Pages;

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

#[derive(Default)]
pub(crate) struct DemoTour {
    by_wallet: Mutex<HashMap<String, DemoTasks>>,
    pub(crate) repeats: OnceLock<mpsc::Sender<DemoRepeat>>,
}

impl DemoTour {
    pub(crate) fn tasks_of(&self, wallet: &str) -> Option<DemoTasks> {
        self.repeats.get()?;
        let all = self.by_wallet.lock();
        let all = all.unwrap_or_else(PoisonError::into_inner);
        all.get(wallet).cloned()
    }
}

impl Pages {
    /// Receives the visitors who want to repeat a task. Only the first caller receives them.
    pub fn receive_demo_repeats(&self) -> mpsc::Receiver<DemoRepeat> {
        let (sender, repeats) = mpsc::channel(1);
        self.0.demo_tour.repeats.get_or_init(|| sender);
        repeats
    }

    /// Returns what [`Pages::set_demo_tasks`] was last given for a wallet.
    pub fn demo_tasks(&self, wallet: &str) -> Option<DemoTasks> {
        self.0.demo_tour.tasks_of(wallet)
    }

    /// Shows these tasks to a visitor of the demo.
    pub fn set_demo_tasks(&self, wallet: &str, tasks: DemoTasks) {
        let all = self.0.demo_tour.by_wallet.lock();
        let mut all = all.unwrap_or_else(PoisonError::into_inner);
        all.insert(wallet.to_owned(), tasks);
    }
}

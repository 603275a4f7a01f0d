//! Reports a job that has missed its deadline: in the database, the log and the metrics.

use folkmoot_plan::Key;
use folkmoot_rules::{Outcome, ProposalId};
use folkmoot_store::{JobOutcome, NewJob, StoreError};
use tracing::warn;

use crate::context::Context;

pub(crate) struct MissedJob {
    pub key: String,
    pub kind: &'static str,
    pub group: String,
    pub proposal: Option<u64>,
    /// Says which group lost what.
    pub sentence: String,
}

impl MissedJob {
    /// The subject of `key` must be a proposal.
    pub(crate) fn new(key: &Key, sentence: String) -> Self {
        Self {
            key: key.to_string(),
            kind: key.kind.as_str(),
            group: key.group.clone(),
            proposal: Some(key.subject),
            sentence,
        }
    }

    /// Stores the job as missed, even if it was never tried. A later report replaces the sentence, but doesn't count again.
    pub(crate) async fn report(&self, context: &Context) -> Result<(), StoreError> {
        let now = context.stamp();
        let job = NewJob {
            key: self.key.clone(),
            kind: self.kind.to_owned(),
            group: self.group.clone(),
            proposal: self.proposal,
            not_before: now,
        };
        let mut store = context.store.begin().await?;
        store.jobs().plan(job, now).await?;
        store.jobs().miss(&self.key, &self.sentence, now).await?;
        store.save().await?;
        warn!(job = self.key, "{}", self.sentence);
        context.count_losses().await
    }
}

impl Context {
    /// Sets the metrics of missed deadlines from the database, so that neither a restart nor a change of leader ends an
    /// alert.
    pub async fn count_losses(&self) -> Result<(), StoreError> {
        self.metrics.set_missed(&self.missed_since(0).await?);
        Ok(())
    }

    pub(crate) async fn missed_since(&self, time: u64) -> Result<Vec<JobOutcome>, StoreError> {
        let mut store = self.store.read_latest().await?;
        let missed = store.jobs().missed_since(time).await?;
        store.cancel().await?;
        Ok(missed)
    }
}

/// Says how a proposal ended, and how it `would` have ended with the lost votes, if that is known.
pub(crate) fn effect(outcome: Outcome, would: Option<Outcome>, votes: usize) -> String {
    let words = |outcome| match outcome {
        Outcome::Undecided => ("is still open", "stayed open"),
        Outcome::Passed => ("passed", "passed"),
        Outcome::Rejected => ("was rejected", "been rejected"),
        Outcome::NoQuorum => ("had no quorum", "had no quorum"),
        Outcome::Blocked => ("was blocked", "been blocked"),
    };
    let lost = if votes == 1 {
        "that vote"
    } else {
        "those votes"
    };
    let (result, _) = words(outcome);
    match would.filter(|_| outcome != Outcome::Undecided) {
        None => format!("the proposal {result}"),
        Some(same) if same == outcome => {
            format!("the proposal {result}, and {lost} would not have changed that")
        }
        Some(other) => format!(
            "the proposal {result}, but would have {} with {lost}",
            words(other).1
        ),
    }
}

/// Returns a group's name, or its address if the relayer hasn't read the group.
pub(crate) fn group_name(context: &Context, group: &str) -> String {
    let roster = context.rolls.of(group);
    roster.map_or_else(|| group.to_owned(), |roster| roster.name.clone())
}

/// Names a proposal like `Market Stall #1`.
pub(crate) fn proposal_name(context: &Context, group: &str, proposal: ProposalId) -> String {
    format!("{} #{proposal}", group_name(context, group))
}

//! Reports a job that has missed its deadline: in the database, the log and the metrics.

use folkmoot_plan::Key;
use folkmoot_rules::ProposalId;
use folkmoot_store::{NewJob, StoreError};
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
        let is_new = store.jobs().miss(&self.key, &self.sentence, now).await?;
        store.save().await?;
        warn!(job = self.key, "{}", self.sentence);
        if is_new {
            let clock = context.clock.now();
            context.metrics.job_missed(&self.group, self.kind, clock);
        }
        Ok(())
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

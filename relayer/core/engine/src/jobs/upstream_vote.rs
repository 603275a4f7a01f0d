//! Reports a group's vote in a joint group as one sentence.

use folkmoot_api::msg::{Origin, ProposalView, Verdict};
use folkmoot_chain::Event;
use folkmoot_plan::Key;
use folkmoot_rules::{ProposalId, UpstreamBallot};
use folkmoot_store::StoreError;
use serde_json::Value;
use tracing::{info, warn};

use super::events::events_of;
use super::missed::{group_name, proposal_name};
use crate::context::Context;

/// A vote that has been rolled up.
pub(crate) struct UpstreamVote {
    joint_group: String,
    proposal: ProposalId,
    /// As the event `rolled_up` words it.
    ballot: String,
    verdict: Verdict,
    signer: String,
}

impl UpstreamVote {
    /// Finds the vote of the roll-up `key` in a transaction that this relayer sent.
    pub(crate) fn in_own_transaction(
        context: &Context,
        key: &Key,
        events: &[Event],
    ) -> Option<Self> {
        let mirror = key.subject.to_string();
        let event = events_of(events, &key.group, "rolled_up")
            .find(|event| event.attribute("mirror") == Some(&mirror))?;
        Some(Self {
            joint_group: event.attribute("group")?.to_owned(),
            proposal: event.attribute("proposal")?.parse().ok()?,
            ballot: event.attribute("ballot")?.to_owned(),
            verdict: serde_json::from_value(Value::from(event.attribute("verdict")?)).ok()?,
            signer: context.accounts.own(&key.group)?.address().to_owned(),
        })
    }

    /// Reads the vote from its mirror, which doesn't record the signer's address.
    pub(super) fn of_mirror(view: &ProposalView) -> Option<Self> {
        let (Origin::Mirror {
            group, proposal, ..
        }
        | Origin::Review {
            group, proposal, ..
        }) = &view.origin
        else {
            return None;
        };
        let vote = view.roll_up.as_ref()?;
        let ballot = match vote.ballot {
            UpstreamBallot::Signal(signal) => signal.as_str(),
            UpstreamBallot::Split(_) | UpstreamBallot::SplitAs { .. } => "split",
        };
        let signer = if vote.by_group_account {
            "the group's account"
        } else {
            "another account"
        };
        Some(Self {
            joint_group: group.clone(),
            proposal: *proposal,
            ballot: ballot.to_owned(),
            verdict: vote.verdict,
            signer: signer.to_owned(),
        })
    }

    pub(super) fn signed_by(mut self, address: &str) -> Self {
        address.clone_into(&mut self.signer);
        self
    }

    /// Returns a sentence like `Bakery voted yes in Market Stall #1: counted, signed by wasm1…`.
    fn sentence(&self, context: &Context, group: &str) -> String {
        let voted = match self.ballot.as_str() {
            "abstain" => "abstained".to_owned(),
            "not_cast" => "cast no vote".to_owned(),
            "split" => "split its vote".to_owned(),
            choice => format!("voted {choice}"),
        };
        let verdict = match self.verdict {
            Verdict::Counted => "counted",
            Verdict::Late => "not counted because it missed the deadline",
            Verdict::Superseded => "not counted because that vote had already ended",
            Verdict::Moot => "not counted because the group has no vote there",
        };
        let group = group_name(context, group);
        let joint = proposal_name(context, &self.joint_group, self.proposal);
        format!(
            "{group} {voted} in {joint}: {verdict}, signed by {}",
            self.signer
        )
    }

    /// Logs, counts and stores the outcome of the roll-up `key`. The scheduler decides whether a late vote is a loss.
    pub(crate) async fn report(&self, context: &Context, key: &Key, height: u64) {
        let sentence = self.sentence(context, &key.group);
        info!(height, "{sentence}");
        if self.verdict != Verdict::Late {
            context.metrics.job_done(key.kind.as_str());
        }
        if let Err(error) = describe(context, key, &sentence).await {
            warn!(%error, "can't record that {sentence}");
        }
    }
}

async fn describe(context: &Context, key: &Key, sentence: &str) -> Result<(), StoreError> {
    let mut store = context.store.begin_light().await?;
    store.jobs().describe(&key.to_string(), sentence).await?;
    store.save().await
}

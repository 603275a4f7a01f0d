//! Records what follows from time and decisions, and holds what was recorded against the chain.

use std::collections::BTreeMap;

use folkmoot_commons::{
    Actor, Aggregate, Command, Complaint, DECIDING, Fact, Kind, MAX_NAME, Proof, Refusal, Rule,
    Status, carrying, due,
};
use folkmoot_rules::ProposalId;
use tracing::{debug, warn};
use uuid::Uuid;

use crate::Hub;
use crate::log::digest;

impl Hub {
    /// Records all that is due.
    ///
    /// # Errors
    /// The database or the node is gone.
    pub async fn conclude(&self) -> Result<(), Refusal> {
        self.book.write(Vec::new()).await?;
        self.measure()?;
        // decisions first, so that nothing lapses that was decided while the server was away
        for one in self.ripe() {
            if let Some(proofs) = self.proofs_of(&one).await? {
                self.attempt(carrying(&one, proofs)).await?;
            }
        }
        let (now, mut has_moved) = (self.now()?, true);
        while std::mem::take(&mut has_moved) {
            let commands: Vec<_> = self.read(|state| {
                due(state, now)
                    .filter(|one| self.serves(state, one.actor.cooperative))
                    .collect()
            });
            for command in commands {
                has_moved |= self.attempt(command).await?;
            }
        }
        Ok(())
    }

    /// Those of its own whose motion all deciders seem to have adopted.
    fn ripe(&self) -> Vec<Aggregate> {
        self.read(|state| {
            let is_ripe = |one: &&Aggregate| {
                one.head.motion.as_ref().is_some_and(|motion| {
                    let mut groups = motion.deciders.iter().filter_map(|id| state.group_of(*id));
                    self.may_have_adopted(&self.settings.network, motion)
                        || groups.all(|group| self.may_have_adopted(group, motion))
                })
            };
            state
                .pending()
                .filter(is_ripe)
                .filter(|one| self.serves(state, one.head.home))
                .cloned()
                .collect()
        })
    }

    async fn proofs_of(&self, one: &Aggregate) -> Result<Option<Vec<Proof>>, Refusal> {
        let Some(motion) = &one.head.motion else {
            return Ok(None);
        };
        let found = motion
            .deciders
            .iter()
            .map(|decider| self.find_proof(motion, *decider));
        Ok(futures::future::try_join_all(found)
            .await?
            .into_iter()
            .collect())
    }

    /// Says whether it was written. Somebody may have been faster, or a dispute holds it.
    async fn attempt(&self, command: Command) -> Result<bool, Refusal> {
        match self.write(vec![command]).await {
            Err(refusal) if refusal.rule == Rule::Unavailable => Err(refusal),
            written => Ok(written
                .inspect_err(|refusal| debug!(rule = %refusal.rule, "not concluded"))
                .is_ok()),
        }
    }

    fn measure(&self) -> Result<(), Refusal> {
        let now = self.now()?;
        self.read(|state| {
            let open = state
                .of(Kind::Dispute)
                .filter(|one| matches!(one.head.status, Status::Open | Status::Proposed));
            self.metrics.disputes_open.set(open.count() as i64);
            let first = state
                .pending()
                .filter(|one| one.head.motion.is_some())
                .filter_map(|one| one.head.lapses_at)
                .min();
            self.metrics
                .oldest_motion
                .set(first.map_or(0, |lapses| (DECIDING - (lapses - now)).num_seconds()));
        });
        Ok(())
    }

    /// Holds every proof against the chain, forgets what is not to be kept, and signs a checkpoint.
    pub(crate) async fn reconcile(&self) -> Result<(), Refusal> {
        for (proof, about) in self.doubtful() {
            if !self.holds(&proof, None).await? {
                let reason = format!(
                    "The chain no longer has decision {} of group {}",
                    proof.proposal, proof.group
                );
                let against = self
                    .read(|state| state.get(about).map(|one| one.head.participants.clone()))
                    .unwrap_or_default();
                self.raise(
                    about,
                    &reason,
                    against,
                    vec![serde_json::json!(proof).to_string()],
                )
                .await?;
            }
        }
        self.forget().await?;
        self.keep_checkpoints().await
    }

    /// Proofs that the journal does not bear out, each with the first aggregate of this server's concern that rests on it.
    fn doubtful(&self) -> BTreeMap<Proof, Uuid> {
        let model = self.model();
        let is_borne_out = |proof: &Proof| {
            let proposal = model
                .group(&proof.group)
                .and_then(|group| group.proposal(ProposalId(proof.proposal)));
            proposal.is_some_and(|one| {
                one.view.status == folkmoot_rules::Status::Executed
                    && one.view.content_hash.to_hex() == proof.content_hash
            })
        };
        self.read(|state| {
            let own = state
                .all()
                .iter()
                .rev()
                .map(|one| &one.head)
                .filter(|head| {
                    !head.proofs.is_empty()
                        && head.participants.iter().any(|id| self.serves(state, *id))
                });
            let all: BTreeMap<&Proof, Uuid> = own
                .flat_map(|head| head.proofs.iter().map(|proof| (proof, head.id)))
                .collect();
            all.into_iter()
                .filter(|(proof, _)| !is_borne_out(proof))
                .map(|(proof, about)| (proof.clone(), about))
                .collect()
        })
    }

    /// Raises a dispute, once for the same first piece of evidence.
    pub(crate) async fn raise(
        &self,
        about: Uuid,
        reason: &str,
        mut against: Vec<Uuid>,
        evidence: Vec<String>,
    ) -> Result<(), Refusal> {
        let raiser = self.read(|state| {
            against.retain(|id| state.cooperative(*id).is_ok());
            against
                .iter()
                .copied()
                .chain(state.cooperatives().map(|(id, _)| id))
                .find(|id| self.serves(state, *id))
        });
        let raiser = raiser.ok_or_else(|| {
            Rule::Unavailable.because(format!(
                "no cooperative is registered here that could raise a dispute: {reason}"
            ))
        })?;
        let reason = folkmoot_rules::visible(reason, false);
        let reason = reason[..reason.floor_char_boundary(MAX_NAME)].to_owned();
        let key = format!(
            "dispute {about} {}",
            digest(evidence.first().map_or("", String::as_str))
        );
        let command = Command::new(
            Actor::server(raiser),
            &key,
            None,
            Fact::DisputeRaised(Complaint {
                about,
                reason,
                against,
                public: self
                    .read(|state| state.get(about).and_then(Aggregate::mutual_aid).is_some()),
                evidence,
            }),
        );
        if self.read(|state| state.get(command.event_id).is_none()) {
            warn!(dispute = %command.event_id, %about, "a difference was found");
            self.write(vec![command]).await?;
        }
        Ok(())
    }
}

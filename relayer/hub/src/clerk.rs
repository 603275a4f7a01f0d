//! Records what follows from time and decisions, and holds what was recorded against the chain.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_commons::{
    Actor, Aggregate, Command, Complaint, Fact, Head, Kind, MAX_NAME, Motion, Proof, Refusal, Rule,
    carrying, due,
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
        self.book.catch_up().await?;
        self.measure()?;
        self.follow_successions().await?;
        // decisions first, so that nothing lapses that was decided while the server was away
        for id in self.ripe() {
            while self.carry(id).await? {}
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

    /// Those of its own whose motion a decider seems to have adopted.
    fn ripe(&self) -> Vec<Uuid> {
        let adopted = std::cell::LazyCell::new(|| self.adopted());
        self.read(|state| {
            let is_ripe = |motion: &Motion| {
                let has = |group: &str| {
                    adopted
                        .get(group)
                        .is_none_or(|hashes| hashes.contains(&motion.sha256))
                };
                let mut groups = motion.deciders.iter().filter_map(|id| state.group_of(*id));
                match motion.payments.is_empty() {
                    true => has(&self.settings.network) || groups.all(has),
                    false => groups.any(has),
                }
            };
            let heads = state.pending().map(|one| &one.head);
            heads
                .filter(|head| {
                    head.motion.as_deref().is_some_and(is_ripe) && self.serves(state, head.home)
                })
                .map(|head| head.id)
                .collect()
        })
    }

    /// Records that all have adopted an aggregate's motion, or that one has paid. Says whether it did.
    async fn carry(&self, id: Uuid) -> Result<bool, Refusal> {
        let one = self.read(|state| state.get(id).cloned());
        let Some((one, motion)) = one
            .as_ref()
            .and_then(|one| Some((one, one.head.motion.as_ref()?)))
        else {
            return Ok(false);
        };
        let found = motion
            .deciders
            .iter()
            .map(|decider| self.find_proof(motion, *decider));
        let proofs = futures::future::try_join_all(found).await?;
        // whether they are enough is for the rules to say
        let is_carried = self
            .attempt(carrying(one, proofs.into_iter().flatten().collect()))
            .await?;
        if is_carried {
            self.metrics
                .deciding
                .observe((self.now()? - motion.moved_at).as_seconds_f64());
        }
        Ok(is_carried)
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
            let open = state.of(Kind::Dispute).filter(|one| one.is_open_dispute());
            self.metrics.disputes_open.set(open.count() as i64);
            let first = state
                .pending()
                .filter_map(|one| Some(one.head.motion.as_ref()?.moved_at))
                .min();
            self.metrics
                .oldest_motion
                .set(first.map_or(0, |first| (now - first).num_seconds()));
        });
        Ok(())
    }

    /// Holds every proof against the chain, forgets what is not to be kept, and signs a checkpoint.
    pub(crate) async fn reconcile(&self) -> Result<(), Refusal> {
        self.check_proofs().await?;
        self.dispute_stray_payments().await?;
        self.forget().await?;
        self.rewrap().await?;
        self.keep_checkpoints().await
    }

    async fn check_proofs(&self) -> Result<(), Refusal> {
        let mut lost = BTreeSet::new();
        for (proof, about) in self.doubtful() {
            if self.holds(&proof, None).await? {
                continue;
            }
            if let Some(Head {
                id, participants, ..
            }) = about.and_then(|id| self.read(|state| Some(state.get(id)?.head.clone())))
            {
                let reason = format!(
                    "The chain no longer has decision {} of group {}",
                    proof.proposal, proof.group
                );
                let evidence = vec![serde_json::json!(proof).to_string()];
                self.raise(id, &reason, participants, evidence).await?;
            }
            lost.insert(proof);
        }
        self.lost.send_replace(lost);
        Ok(())
    }

    /// Proofs that the journal does not bear out, each with the first aggregate of this server's concern that rests on it. For
    /// another cooperative's mandate there may be none yet.
    fn doubtful(&self) -> BTreeMap<Proof, Option<Uuid>> {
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
            let mandates = state
                .of(Kind::Cooperative)
                .filter_map(|one| one.head.proofs.last());
            let mut all: BTreeMap<&Proof, _> = mandates.map(|proof| (proof, None)).collect();
            all.extend(own.flat_map(|head| head.proofs.iter().map(|proof| (proof, Some(head.id)))));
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

//! Records the events that follow from decisions and deadlines.

use folkmoot_commons::{Command, Kind, Motion, Refusal, Rule, State, adoption_command, due};
use tracing::debug;
use uuid::Uuid;

use super::Reconciler;
use crate::governance::short_hash;

impl Reconciler {
    /// Records the events that are due because a group has decided or a deadline has passed.
    pub async fn conclude(&self) -> Result<(), Refusal> {
        self.store.catch_up().await?;
        self.store.retire(State::finished_disputes);
        self.update_metrics()?;
        self.members.reset_transferred_seats().await?;
        self.review_held_days()?;
        // Record decisions before deadlines, so that nothing lapses that was decided while the server was down.
        for id in self.apparently_adopted() {
            while self.record_decisions(id).await? {}
        }
        let (now, mut has_moved) = (self.chain.now()?, true);
        while std::mem::take(&mut has_moved) {
            let commands: Vec<_> = self.store.read(|state| {
                due(state, now)
                    .filter(|one| self.accounts.serves(state, one.actor.cooperative))
                    .collect()
            });
            for command in commands {
                has_moved |= self.try_append(command).await?;
            }
        }
        Ok(())
    }

    /// Returns this server's pending aggregates whose motion appears to be adopted. The caller must still verify that
    /// on chain.
    fn apparently_adopted(&self) -> Vec<Uuid> {
        let adopted = std::cell::LazyCell::new(|| self.proofs.adopted_hashes());
        self.store.read(|state| {
            let is_adopted = |motion: &Motion| {
                let has = |group: &str| {
                    adopted
                        .get(group)
                        .is_none_or(|hashes| hashes.contains(short_hash(&motion.sha256)))
                };
                let mut groups = motion.deciders.iter().filter_map(|id| state.group_of(*id));
                if motion.payments.is_empty() {
                    self.chain.configured().is_some_and(has) || groups.all(has)
                } else {
                    groups.any(has)
                }
            };
            let heads = state.pending().map(|one| &one.head);
            heads
                .filter(|head| {
                    head.motion.as_deref().is_some_and(is_adopted)
                        && self.accounts.serves(state, head.home)
                })
                .map(|head| head.id)
                .collect()
        })
    }

    /// Records that all deciders have adopted an aggregate's motion, or that one has paid. Returns whether it wrote an
    /// event.
    async fn record_decisions(&self, id: Uuid) -> Result<bool, Refusal> {
        let one = self.store.read(|state| state.get(id).cloned());
        let Some((one, motion)) = one
            .as_ref()
            .and_then(|one| Some((one, one.head.motion.as_ref()?)))
        else {
            return Ok(false);
        };
        let found = motion
            .deciders
            .iter()
            .map(|decider| self.proofs.find(motion, *decider));
        let proofs = futures::future::try_join_all(found).await?;
        // The rules decide whether these proofs are enough.
        let is_recorded = self
            .try_append(adoption_command(
                one,
                proofs.into_iter().flatten().collect(),
            ))
            .await?;
        if is_recorded {
            self.decision_time
                .observe((self.chain.now()? - motion.moved_at).as_seconds_f64());
        }
        Ok(is_recorded)
    }

    /// Appends a command. Returns false if it is refused, for example because another process was faster or a dispute
    /// blocks it.
    async fn try_append(&self, command: Command) -> Result<bool, Refusal> {
        match self.store.append(vec![command]).await {
            Err(refusal) if refusal.rule == Rule::Unavailable => Err(refusal),
            written => Ok(written
                .inspect_err(|refusal| debug!(rule = %refusal.rule, "not concluded"))
                .is_ok()),
        }
    }

    fn update_metrics(&self) -> Result<(), Refusal> {
        let now = self.chain.now()?;
        self.store.read(|state| {
            let disputes = state.in_memory_of(Kind::Dispute);
            let open = disputes.filter(|one| one.is_open_dispute());
            self.disputes_open.set(open.count() as i64);
            let first = state
                .pending()
                .filter_map(|one| Some(one.head.motion.as_ref()?.moved_at))
                .min();
            self.oldest_motion
                .set(first.map_or(0, |first| (now - first).num_seconds()));
        });
        Ok(())
    }
}

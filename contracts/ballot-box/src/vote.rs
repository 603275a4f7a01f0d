//! Loads a vote, and computes its stage.

use cosmwasm_std::{Deps, Env, Storage};
use folkmoot_api::ballot_box::{SecretQuestion, VoteStage};
use folkmoot_api::bylaws::Election;
use folkmoot_api::limits::MIN_SECRET_BALLOTS;
use folkmoot_encryption::{JointKey, Marks, Question};
use folkmoot_rules::{ProposalId, SeatId};

use crate::error::{BoxError, Result};
use crate::state::{BALLOTS, CANDIDATES, JOINT_KEYS, Scope, TALLIES, Tally, VOTES, Vote};
use crate::{group, winners};

/// A vote in memory. Consecutive requests share it, so that a batch reads, decompresses and writes the sum only once.
pub struct LoadedVote<'a> {
    pub env: &'a Env,
    pub group: &'a str,
    pub proposal: ProposalId,
    pub scope: Scope,
    pub settings: Vote,
    pub tally: Tally,
    /// The parsed question and the running sum, once a request has needed them.
    secret: Option<(Question, Marks)>,
    settings_changed: bool,
    /// Whether so few people cast the secret ballots, proxies included, that the sum would reveal their choices.
    has_too_few_people: bool,
}

impl<'a> LoadedVote<'a> {
    pub fn load(deps: Deps, env: &'a Env, group: &'a str, proposal: ProposalId) -> Result<Self> {
        let scope = Scope::new(group, proposal);
        let stored = VOTES.load(deps.storage, scope)?;
        let mut vote = Self {
            env,
            group,
            proposal,
            scope,
            settings_changed: stored.is_none(),
            settings: stored.map_or_else(|| group::vote(deps, env, group, proposal), Ok)?,
            tally: TALLIES.load(deps.storage, scope)?.unwrap_or_default(),
            secret: None,
            has_too_few_people: false,
        };
        if vote.tally.turnout == 0 && !vote.settings_changed {
            vote.follow(group::vote(deps, env, group, proposal)?);
        }
        if vote.tally.turnout == 0 && vote.stage() != VoteStage::Notice {
            vote.settings.candidates = vote.prepare_paper(deps.storage)?;
            vote.settings.question = vote.question(deps.storage)?;
            vote.settings_changed = true;
        }
        if matches!(vote.stage(), VoteStage::Counting | VoteStage::NotCounted) {
            vote.has_too_few_people = !has_enough_people(deps.storage, scope)?;
        }
        Ok(vote)
    }

    /// Takes over what can change until the first ballot: the times, the wording, the tellers and the officers who vote.
    fn follow(&mut self, current: Vote) {
        let settings = &mut self.settings;
        settings.formalities = current.formalities;
        settings.deadline = current.deadline;
        settings.content_hash = current.content_hash;
        settings.voters = current.voters;
        settings.quorum = current.quorum;
    }

    pub fn save(mut self, storage: &mut dyn Storage) {
        if self.settings_changed {
            VOTES.save(storage, self.scope, &self.settings);
        }
        if let Some((_, sum)) = &self.secret {
            self.tally.sum = sum.to_bytes().into();
        }
        if self.tally.turnout > 0 {
            TALLIES.save(storage, self.scope, &self.tally);
        }
    }

    pub fn stage(&self) -> VoteStage {
        let (now, formalities) = (self.env.block.time.seconds(), &self.settings.formalities);
        if now < formalities.opens_at {
            VoteStage::Notice
        } else if now < formalities.closes_at {
            VoteStage::Voting
        } else if self.tally.turnout < self.settings.min_ballots() || self.has_too_few_people {
            VoteStage::TooFewBallots
        } else if !formalities.secret || !self.tally.totals.is_empty() {
            VoteStage::Counted
        } else if now < self.settings.deadline {
            VoteStage::Counting
        } else {
            VoteStage::NotCounted
        }
    }

    pub fn check_stage(&self, allowed: VoteStage) -> Result<()> {
        match self.stage() {
            now if now == allowed => Ok(()),
            now => Err(BoxError::Stage {
                allowed: when(allowed),
                now: when(now),
            }),
        }
    }

    pub fn election(&self) -> Result<&Election> {
        let election = self.settings.formalities.election.as_ref();
        election.ok_or(BoxError::NoElection)
    }

    pub fn make_secret(&mut self) {
        let formalities = &mut self.settings.formalities;
        formalities.secret = true;
        self.settings.deadline = formalities.counting.after(formalities.closes_at);
        self.settings_changed = true;
    }

    /// Returns a secret vote's question, and the sum of its ballots.
    pub fn secret(&mut self) -> Result<&mut (Question, Marks)> {
        let parsed = match self.secret.take() {
            Some(parsed) => parsed,
            None => {
                let asked = self.settings.question.as_ref().ok_or(BoxError::NotSecret)?;
                let question =
                    Question::new(asked.id(), &asked.key, asked.marks(), asked.max_marks)?;
                match self.tally.turnout {
                    0 => (question, Marks::zero(asked.marks())),
                    _ => (question, Marks::from_bytes(&self.tally.sum)?),
                }
            }
        };
        Ok(self.secret.insert(parsed))
    }

    /// Returns the scope of the key ceremony that this vote relies on, and its key.
    pub fn joint_key(&self, storage: &dyn Storage) -> Result<(Scope, JointKey)> {
        let appointed_by = self
            .settings
            .formalities
            .tellers
            .ok_or(BoxError::NotSecret)?;
        let scope = Scope::new(self.group, appointed_by);
        let key = JOINT_KEYS
            .load(storage, scope)?
            .ok_or(BoxError::NoCeremony(appointed_by))?;
        Ok((scope, JointKey::from_bytes(&key)?))
    }

    /// Returns the scope of the candidates' statements. A run-off uses those of the first election.
    pub fn candidates_scope(&self) -> Scope {
        let first = self.settings.formalities.runoff_of;
        first.map_or(self.scope, |first| Scope::new(self.group, first))
    }

    pub fn has_no_candidates(&self) -> bool {
        self.election().is_ok() && self.settings.candidates.is_empty()
    }

    /// Returns the candidates for the ballot paper. A run-off also takes over the counting rules of its election.
    fn prepare_paper(&mut self, storage: &dyn Storage) -> Result<Vec<SeatId>> {
        let scope = self.candidates_scope();
        if let Some(first) = self.settings.formalities.runoff_of {
            let settings = VOTES
                .load(storage, scope)?
                .ok_or(BoxError::OtherBox(first))?;
            self.settings.since_third_edition = settings.since_third_edition;
            let tally = TALLIES.load(storage, scope)?.unwrap_or_default();
            return Ok(winners::count(storage, scope, &settings, &tally)?.tied);
        }
        let all = CANDIDATES.all(storage, scope)?.into_iter();
        Ok(all
            .filter(|one| one.statement.is_some())
            .map(|one| one.seat)
            .collect())
    }

    fn question(&self, storage: &dyn Storage) -> Result<Option<SecretQuestion>> {
        let settings = &self.settings;
        if !settings.formalities.secret || self.has_no_candidates() {
            return Ok(None);
        }
        Ok(Some(SecretQuestion {
            chain: self.env.block.chain_id.clone(),
            group: self.group.into(),
            proposal: self.proposal,
            content_hash: settings.content_hash.clone(),
            key: self.joint_key(storage)?.1.public_key().into(),
            candidates: settings.candidates.clone(),
            max_marks: u8::try_from(settings.max_marks()).unwrap_or(u8::MAX),
            voters: settings.voters,
            min_ballots: settings.min_ballots(),
            closes_at: settings.formalities.closes_at,
        }))
    }
}

/// The cap on proxies bounds the number of ballots that this reads.
fn has_enough_people(storage: &dyn Storage, scope: Scope) -> Result<bool> {
    let mut people = Vec::new();
    for ballot in BALLOTS.range(storage, scope, 0) {
        let cast_by = ballot?.cast_by;
        if !people.contains(&cast_by) {
            people.push(cast_by);
        }
        if people.len() >= MIN_SECRET_BALLOTS as usize {
            return Ok(true);
        }
    }
    Ok(false)
}

const fn when(stage: VoteStage) -> &'static str {
    match stage {
        VoteStage::Notice => "during the notice period",
        VoteStage::Voting => "while voting is open",
        VoteStage::Counting => "during the counting period",
        VoteStage::Counted => "after the count",
        VoteStage::TooFewBallots => "after a vote with too few ballots",
        VoteStage::NotCounted => "after the tellers have missed their deadline",
    }
}

//! Counts a joint decision again, from the votes that a partner's site can confirm.

use cosmwasm_std::HexBinary;
use folkmoot_api::action::Bill;
use folkmoot_api::charter::{Basis, CharterSpec, ElectorateKind};
use folkmoot_api::msg::Cast;
use folkmoot_journal::hash_of;
use folkmoot_rules::{Electorate, Fallback, Outcome, ProposalId, Tally, UpstreamBallot, outcome};

use super::items::{Decision, DecisionVoter};
use super::record::add;
use super::roster::{Established, Partner};
use super::signed::Vote;

/// This site's own vote on a decision, from its own chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OwnVote {
    pub content_hash: HexBinary,
    pub deadline: u64,
    pub is_fallback: bool,
    pub opened_at: u64,
    /// `None` unless the joint group counted it.
    pub ballot: Option<UpstreamBallot>,
}

/// A decision that has passed the check.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Confirmed {
    /// The same for every report of the same votes, so that they approve nothing twice.
    pub id: String,
}

struct Count<'a> {
    known: &'a Established,
    decision: &'a Decision,
    content_hash: HexBinary,
    own: Option<&'a OwnVote>,
    opened_at: u64,
    /// The deadline in the first question that was read. A vote with another deadline is from another decision.
    deadline: Option<u64>,
}

/// Checks that the partners' votes pass a decision under the established rules. `own` has this site's mirrors with the
/// proposal's number, newest first.
pub fn confirm(
    known: &Established,
    decision: &Decision,
    own: &[OwnVote],
    now: u64,
) -> Result<Confirmed, String> {
    let content_hash = hash_of(decision.version, &decision.title, &decision.content);
    let content_hash = HexBinary::from(content_hash.ok_or("its content is invalid")?);
    let own = own
        .iter()
        .find(|own| own.content_hash == content_hash && own.is_fallback == decision.is_fallback);
    let mut count = Count {
        known,
        decision,
        content_hash,
        own,
        opened_at: own.map_or(now, |own| own.opened_at),
        deadline: own.map(|own| own.deadline),
    };
    let former = known.former_charter.as_ref();
    let former = former.filter(|(_, until)| own.is_some() && count.opened_at <= *until);
    let mut result = count.passes(&known.charter);
    if let (Err(_), Some((charter, _))) = (&result, former) {
        result = count.passes(charter);
    }
    result?;
    let (proposal, hash) = (decision.proposal, count.content_hash.to_hex());
    let deadline = count.deadline.unwrap_or_default();
    Ok(Confirmed {
        id: format!("{proposal}-{deadline}-{hash}"),
    })
}

impl Count<'_> {
    fn passes(&mut self, charter: &CharterSpec) -> Result<(), String> {
        let actions = &self.decision.content.actions;
        let bill = Bill::of(actions).map_err(|error| error.to_string())?;
        let (first, others) = charter
            .procedure_indexes(actions, &bill)
            .map_err(|error| error.to_string())?;
        let first = charter.procedures.get(first as usize);
        let procedure = charter
            .combine(first.ok_or("the rules have no procedure for it")?, &others)
            .map_err(|error| error.to_string())?;
        let only_groups = match procedure.electorate {
            ElectorateKind::CoreSeats => false,
            ElectorateKind::GroupSeats => true,
            // The partners have left such decisions to people on the joint group's site.
            ElectorateKind::Representatives | ElectorateKind::Role(_) => return Ok(()),
        };
        let round = procedure.round().ok_or("its procedure has no vote")?;
        let fallback = round.resolving.map(|resolving| resolving.fallback);
        let rule = match (self.decision.is_fallback, fallback) {
            (false, _) => round.rule,
            (true, Some(Fallback::Rule { rule, .. })) => rule,
            (true, _) => return Err("its procedure has no fallback vote".to_owned()),
        };
        let mut electorate = Electorate::default();
        let mut tally = Tally::default();
        let known = self.known;
        let partners = known.partners.iter().filter(|partner| partner.is_admitted);
        for partner in partners.filter(|partner| partner.group.is_some() || !only_groups) {
            let Some((weight, cast)) = self.ballot(partner, charter) else {
                continue;
            };
            electorate.weight = electorate
                .weight
                .checked_add(weight)
                .ok_or("its weights are too large")?;
            electorate.seats += 1;
            if let Some(cast) = cast {
                add(&mut tally, &rule, &cast, weight).map_err(|error| error.to_string())?;
            }
        }
        match outcome(&rule, &electorate, &tally) {
            Outcome::Passed => Ok(()),
            Outcome::Blocked if fallback == Some(Fallback::Escalate) => Err(
                "it was blocked, and this site can't check the review that overruled the block"
                    .to_owned(),
            ),
            other => Err(format!(
                "the votes that can be confirmed give the result {other}"
            )),
        }
    }

    /// Returns a partner's weight and confirmed vote, or `None` if it had no vote. A partner that should have had one
    /// stays in the electorate, although the joint group's site leaves it out.
    fn ballot(&mut self, partner: &Partner, charter: &CharterSpec) -> Option<(u64, Option<Cast>)> {
        let decision = self.decision;
        let mut voters = decision.voters.iter();
        let reported = voters.find(|voter| voter.seat == partner.seat);
        let is_own = partner.group.as_ref() == Some(&self.known.own);
        let was_there = partner
            .votes_since
            .is_some_and(|since| since < self.opened_at);
        // Only this site's own mirror proves that a vote opened before the partner lost its seat.
        let has_lost_vote = partner
            .votes_until
            .is_some_and(|until| self.own.is_none() || until < self.opened_at);
        if !is_own && (has_lost_vote || partner.votes_since.is_none()) {
            return None;
        }
        let had_vote = is_own || (was_there && partner.votes_until.is_none());
        if reported.is_none() && !had_vote {
            return None;
        }
        let weight = match charter.weighting.basis {
            Basis::Equal => 1,
            _ => reported.map_or(1, |voter| voter.weight.max(1)),
        };
        let weight = weight.min(charter.weighting.cap.unwrap_or(u64::MAX));
        let cast = match (is_own, &partner.link) {
            (true, _) => self.own.and_then(|own| own.ballot).map(upstream),
            (false, Some(_)) => reported.and_then(|voter| self.signed_vote(partner, voter)),
            (false, None) => reported.and_then(|voter| voter.cast.clone()),
        };
        Some((weight, cast))
    }

    fn signed_vote(&mut self, partner: &Partner, voter: &DecisionVoter) -> Option<Cast> {
        let evidence = voter.signed.as_ref()?;
        let vote = Vote::read(evidence.question.as_ref()?, &evidence.signed.statement).ok()?;
        let is_valid = vote.proposal == self.decision.proposal
            && vote.content_hash == self.content_hash
            && vote.is_fallback == self.decision.is_fallback
            && partner
                .link
                .as_ref()?
                .has_signed(&evidence.signed, self.opened_at)
            && *self.deadline.get_or_insert(vote.deadline) == vote.deadline;
        is_valid.then(|| upstream(vote.ballot))
    }
}

const fn upstream(ballot: UpstreamBallot) -> Cast {
    Cast::Upstream {
        ballot,
        mirror: ProposalId(0),
        by_group_account: false,
    }
}

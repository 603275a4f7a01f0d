//! Counts a joint decision again, from the votes that a partner's site can confirm.
//!
//! The joint group's host could hide a No. A result therefore counts only if it also holds with a No in place of each
//! vote that is missing from another site.

use cosmwasm_std::HexBinary;
use folkmoot_api::action::{Action, Bill};
use folkmoot_api::charter::{Basis, CharterSpec, ElectorateKind, Round};
use folkmoot_api::msg::Cast;
use folkmoot_journal::hash_of;
use folkmoot_rules::{
    Electorate, Fallback, Outcome, ProposalId, Rule, Signal, Tally, UpstreamBallot, outcome,
    upstream_ballot,
};

use super::items::{Decision, DecisionVoter, Mirror};
use super::record::add;
use super::reviews::Reviews;
use super::roster::{Established, Partner};
use super::signed::{VoteKind, vote_of};
use crate::ventures::agreed::member_cap;

/// The vote of this site's group, from its own chain. In a federation, it is the vote of the joint group below.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OwnVote {
    pub content_hash: HexBinary,
    /// `None` in a federation, whose question this site hasn't seen.
    pub deadline: Option<u64>,
    pub is_fallback: bool,
    /// 1 for the asking group's own proposal, and one more for each federation that it came through.
    pub depth: u8,
    pub opened_at: u64,
    pub members: u64,
    /// `None` unless it was cast in time.
    pub ballot: Option<UpstreamBallot>,
}

/// A joint group's question to its partners, and the answers that its site reports.
struct Question<'a> {
    proposal: ProposalId,
    content_hash: &'a HexBinary,
    is_fallback: bool,
    depth: u8,
    actions: &'a [Action],
    voters: &'a [DecisionVoter],
}

struct Count<'a> {
    known: &'a Established,
    question: Question<'a>,
    own: Option<&'a OwnVote>,
    opened_at: u64,
    /// The deadline in the first question that was read. A vote with another deadline is from another decision.
    deadline: Option<u64>,
}

#[derive(Default)]
struct Totals {
    electorate: Electorate,
    confirmed: Tally,
    /// Has a No for each missing vote.
    worst: Tally,
}

impl Decision {
    pub fn content_hash(&self) -> Option<HexBinary> {
        hash_of(self.version, &self.title, &self.content).map(HexBinary::from)
    }
}

/// Checks that the partners' votes pass a decision under the established rules. `own` has this site's mirrors with the
/// proposal's number, newest first.
pub fn confirm(
    known: &Established,
    decision: &Decision,
    own: &[OwnVote],
    now: u64,
) -> Result<(), String> {
    let content_hash = decision.content_hash().ok_or("its content is invalid")?;
    let question = Question {
        proposal: decision.proposal,
        content_hash: &content_hash,
        is_fallback: decision.is_fallback,
        depth: 1,
        actions: &decision.content.actions,
        voters: &decision.voters,
    };
    let mut count = Count::new(known, question, own, now);
    let result = count.passes(decision, &known.charter);
    match count.former_charter() {
        Some(former) if result.is_err() => count.passes(decision, former),
        _ => result,
    }
}

/// Computes a joint group's vote on a federation's decision from its partners' votes. `depth` is that of its question to
/// them, and `own` has this site's mirrors of that question.
pub fn roll_up(
    known: &Established,
    (mirror, depth): (&Mirror, u8),
    decision: &Decision,
    own: &[OwnVote],
    now: u64,
) -> Option<OwnVote> {
    let content_hash = decision.content_hash()?;
    let question = Question {
        proposal: mirror.proposal,
        content_hash: &content_hash,
        is_fallback: mirror.is_fallback,
        depth,
        actions: &[],
        voters: &mirror.voters,
    };
    let mut count = Count::new(known, question, own, now);
    let charter = count.former_charter().unwrap_or(&known.charter);
    let policy = &charter.upstream;
    let rule = count.rule(&policy.round).ok()?;
    let totals = count.totals(charter, &rule, false).ok()?;
    let ballot = |tally: &Tally| {
        let outcome = outcome(&rule, &totals.electorate, tally);
        upstream_ballot(
            &rule,
            &policy.translation,
            &totals.electorate,
            tally,
            outcome,
        )
        .ok()
    };
    let confirmed = ballot(&totals.confirmed);
    Some(OwnVote {
        content_hash: content_hash.clone(),
        deadline: None,
        is_fallback: decision.is_fallback,
        depth: depth.saturating_sub(1),
        opened_at: count.opened_at,
        members: totals.electorate.seats.into(),
        ballot: confirmed.filter(|_| confirmed == ballot(&totals.worst)),
    })
}

impl<'a> Count<'a> {
    fn new(known: &'a Established, question: Question<'a>, own: &'a [OwnVote], now: u64) -> Self {
        let own = own.iter().find(|own| {
            own.content_hash == *question.content_hash
                && own.is_fallback == question.is_fallback
                && own.depth == question.depth
        });
        Self {
            known,
            question,
            own,
            opened_at: own.map_or(now, |own| own.opened_at),
            deadline: own.and_then(|own| own.deadline),
        }
    }

    /// Returns the charter before the latest change, if this site's own mirror opened under it.
    fn former_charter(&self) -> Option<&'a CharterSpec> {
        let (charter, until) = self.known.former_charter.as_ref()?;
        (self.own?.opened_at <= *until).then_some(charter)
    }

    fn passes(&mut self, decision: &Decision, charter: &CharterSpec) -> Result<(), String> {
        let actions = self.question.actions;
        let bill = Bill::of(actions).map_err(|error| error.to_string())?;
        let (first, others) = charter
            .procedure_indexes(actions, &bill)
            .map_err(|error| error.to_string())?;
        let first = charter.procedures.get(first as usize);
        let procedure = charter
            .combine(first.ok_or("the rules have no procedure for it")?, &others)
            .map_err(|error| error.to_string())?;
        let reviews = Reviews {
            known: self.known,
            decision,
            content_hash: self.question.content_hash,
            opened_at: self.opened_at,
        };
        reviews.check(charter, &procedure)?;
        let only_groups = match procedure.electorate {
            ElectorateKind::CoreSeats => false,
            ElectorateKind::GroupSeats => true,
            // The partners have left such decisions to people on the joint group's site.
            ElectorateKind::Representatives | ElectorateKind::Role(_) => return Ok(()),
        };
        let round = procedure.round().ok_or("its procedure has no vote")?;
        let rule = self.rule(round)?;
        let totals = self.totals(charter, &rule, only_groups)?;
        let fallback = round.resolving.map(|resolving| resolving.fallback);
        // Only a confirmed block leads to an escalation.
        let is_blocked = totals.confirmed.seats.block > 0;
        for tally in [&totals.confirmed, &totals.worst] {
            match outcome(&rule, &totals.electorate, tally) {
                Outcome::Passed => {}
                Outcome::Blocked | Outcome::Rejected
                    if is_blocked && fallback == Some(Fallback::Escalate) =>
                {
                    return reviews.check_escalation(&procedure);
                }
                other if *tally == totals.confirmed => {
                    return Err(format!(
                        "the votes that can be confirmed give the result {other}"
                    ));
                }
                _ => return Err("a missing vote could change its result".to_owned()),
            }
        }
        Ok(())
    }

    fn rule(&self, round: &Round) -> Result<Rule, String> {
        let fallback = round.resolving.map(|resolving| resolving.fallback);
        match (self.question.is_fallback, fallback) {
            (false, _) => Ok(round.rule),
            (true, Some(Fallback::Rule { rule, .. })) => Ok(rule),
            (true, _) => Err("its procedure has no fallback vote".to_owned()),
        }
    }

    fn totals(
        &mut self,
        charter: &CharterSpec,
        rule: &Rule,
        only_groups: bool,
    ) -> Result<Totals, String> {
        let mut totals = Totals::default();
        let known = self.known;
        let partners = known.partners.iter().filter(|partner| partner.is_admitted);
        for partner in partners.filter(|partner| partner.group.is_some() || !only_groups) {
            let Some((weight, cast)) = self.ballot(partner, charter) else {
                continue;
            };
            let electorate = &mut totals.electorate;
            let sum = electorate.weight.checked_add(weight);
            electorate.weight = sum.ok_or("its weights are too large")?;
            electorate.seats += 1;
            let no = upstream(UpstreamBallot::Signal(Signal::No));
            let worst = cast.clone().or(self.could_be_hidden(partner).then_some(no));
            for (tally, cast) in [(&mut totals.confirmed, cast), (&mut totals.worst, worst)] {
                if let Some(cast) = cast {
                    add(tally, rule, &cast, weight).map_err(|error| error.to_string())?;
                }
            }
        }
        Ok(totals)
    }

    fn is_own(&self, partner: &Partner) -> bool {
        partner.group.as_ref() == Some(&self.known.own)
    }

    /// A third site may be gone permanently, so its silence doesn't prevent its own removal.
    fn could_be_hidden(&self, partner: &Partner) -> bool {
        let removal = Action::RemoveSeat { seat: partner.seat };
        let is_leaving = partner.has_left || self.question.actions.contains(&removal);
        self.is_own(partner) || (partner.is_elsewhere && !is_leaving)
    }

    /// Returns a partner's weight and confirmed vote, or `None` if it had no vote. A partner that should have had one
    /// stays in the electorate, although the joint group's site leaves it out.
    fn ballot(&mut self, partner: &Partner, charter: &CharterSpec) -> Option<(u64, Option<Cast>)> {
        let voters = self.question.voters;
        let reported = voters.iter().find(|voter| voter.seat == partner.seat);
        let is_own = self.is_own(partner);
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
        let claimed = reported.map(|voter| voter.weight);
        let weight = match charter.weighting.basis {
            Basis::Equal => 1,
            Basis::Fixed => partner.fixed_weight.unwrap_or(1),
            Basis::ByMembers => self.members(partner, claimed),
            Basis::ByContribution => claimed.unwrap_or(1),
        };
        let weight = weight.max(1).min(charter.weighting.cap.unwrap_or(u64::MAX));
        let cast = match (is_own, partner.is_elsewhere) {
            (true, _) => self.own.and_then(|own| own.ballot).map(upstream),
            (false, true) => reported.and_then(|voter| self.signed_vote(partner, voter)),
            (false, false) => reported.and_then(|voter| voter.cast.clone()),
        };
        Some((weight, cast))
    }

    /// Keeps a claimed size within the cap, and lets it fall only as far as the partner itself has reported.
    fn members(&self, partner: &Partner, claimed: Option<u64>) -> u64 {
        let agreed = partner.members.unwrap_or(1);
        let own_word = match (self.is_own(partner), partner.is_elsewhere) {
            (true, _) => self.own.map(|own| own.members),
            (false, true) => partner.signed_members,
            (false, false) => claimed,
        };
        let least = own_word.unwrap_or(agreed).min(agreed);
        claimed.unwrap_or(agreed).clamp(least, member_cap(agreed))
    }

    fn signed_vote(&mut self, partner: &Partner, voter: &DecisionVoter) -> Option<Cast> {
        let evidence = voter.signed.as_ref()?;
        let vote = vote_of(evidence)?;
        let link = partner.link.as_ref()?;
        let question = &self.question;
        let is_valid = vote.kind == VoteKind::Joint
            && vote.proposal == question.proposal
            && vote.content_hash == *question.content_hash
            && vote.is_fallback == question.is_fallback
            && vote.depth == question.depth
            && link.has_signed(&evidence.signed, self.opened_at)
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

//! Computes a proposal's status by passing its rules, its ballots and the block time to the pure rules crate.

use cosmwasm_std::{Addr, Env, Storage};
use folkmoot_api::special_rules::AppliedRule;
use folkmoot_rules::{
    self as rules, BallotOptions, Ended, Facts, Judged, Later, Moment, Outcome, Phase, Review,
    ReviewFacts, ReviewMode, Rounds, Rule, Seconds, Stand, Status, Tally, Translation,
    ask_deadline,
};

use crate::charter::{Delegating, LaterStage, Refer, Round, UPSTREAM};
use crate::error::{ContractError, ProposalError};
use crate::msg::{Height, ProposalId};
use crate::state::charter::Charter;
use crate::state::charter::charter_store::charter_with_current_accounts_and_sunset;
use crate::state::proposals::motions::amendment_round;
use crate::state::proposals::proposal::{Proposal, StoredOrigin};
use crate::state::proposals::recusal;

/// The rules that a proposal opened under.
pub struct Terms {
    /// The procedure's name, or `upstream` for a mirror.
    pub name: String,
    /// The deciding round.
    pub round: Round,
    /// The stages after the deciding round.
    pub stages: Vec<LaterStage>,
    /// How long the proposal can be executed after its last stage.
    pub execution_window: Seconds,
    /// The time reserved for relaying asks and votes between groups.
    pub relay_buffer: Seconds,
    /// For a mirror, how the outcome becomes the group's vote.
    pub translation: Option<Translation>,
    /// The rounds in which delegated votes count.
    pub delegation: Delegating,
    /// The group accounts of the current charter, regardless of the charter that the proposal opened under.
    group_accounts: Vec<String>,
    /// The sunset of the current charter, regardless of the charter that the proposal opened under.
    sunset: Option<u64>,
}

impl Terms {
    /// Replaces the vote with a special rule's. Blocks go to an oversight group only if that vote says so.
    fn use_round_of_special_rule(&mut self, applied: &AppliedRule) {
        self.round = applied.round.clone();
        drop_unused_escalation(&mut self.stages, &self.round);
        if applied.office.is_some() {
            self.delegation = Delegating::Nowhere;
        }
    }

    /// Combines a review stage with its progress. A decision lapses if the overseer isn't asked in time: within the asking
    /// period if the overseer must approve, and within the execution window if it only gets a review request.
    pub(crate) fn review_with_progress(
        &self,
        refer: &Refer,
        facts: Option<&ReviewFacts>,
    ) -> Review {
        let facts = facts.copied().unwrap_or_default();
        Review {
            mode: refer.mode,
            window: refer.window,
            min_height_delta: refer.min_height_delta,
            ask_within: match refer.mode {
                ReviewMode::Ratify | ReviewMode::Escalate if !facts.asleep => {
                    Seconds(ask_deadline(0, self.relay_buffer))
                }
                _ => self.execution_window,
            },
            facts,
        }
    }

    /// Returns the total duration of the delay stages.
    pub(crate) fn total_delay(&self) -> Seconds {
        let delays = self.stages.iter().map(|stage| match stage {
            LaterStage::Delay { duration } => *duration,
            LaterStage::Refer(_) => Seconds::ZERO,
        });
        delays.fold(Seconds::ZERO, Seconds::saturating_add)
    }

    /// Whether the sender is a group account, whose signature marks a result as the group's own.
    pub(crate) fn is_group_account(&self, sender: &Addr) -> bool {
        self.group_accounts
            .iter()
            .any(|account| account == sender.as_str())
    }
}

/// Removes the stage that decides a blocked proposal, unless the round falls back to it.
#[inline(never)]
pub(crate) fn drop_unused_escalation(stages: &mut Vec<LaterStage>, round: &Round) {
    let fallback = round.resolving.map(|resolving| resolving.fallback);
    if !matches!(fallback, Some(rules::Fallback::Escalate))
        && matches!(stages.first(), Some(LaterStage::Refer(refer)) if refer.mode == ReviewMode::Escalate)
    {
        stages.remove(0);
    }
}

/// A proposal's status at one moment.
pub struct Assessment {
    pub terms: Terms,
    /// The facts that determine the rounds. Group seats that were not asked in time count as not cast.
    pub rounds: Rounds,
    /// The current phase, or the phase in which the proposal was decided.
    pub phase: Phase,
    /// When that phase ends or ended, in Unix seconds.
    pub ends: u64,
    /// The deadline for asking group seats in that phase, in Unix seconds.
    pub ask_until: u64,
    /// The rule of that phase.
    pub rule: Rule,
    /// The tally of that phase.
    pub tally: Tally,
    /// Undecided as long as a missing ballot or a block could change the result.
    pub outcome: Outcome,
    pub status: Status,
    /// The start of each later stage that has begun, in Unix seconds.
    pub begun: Vec<u64>,
    /// The facts that determine the stages after the rounds, with the deadline of that phase.
    pub facts: Facts,
    /// Whether a mirror's vote is final, or a proposal may advance before its deadline.
    pub ripe: bool,
    /// Whether everybody has answered and blocks remain, so that the resolving phase may begin early.
    pub may_resolve: bool,
}

impl Assessment {
    /// Fails unless the proposal is open.
    pub(crate) const fn check_open(&self, id: ProposalId) -> Result<(), ProposalError> {
        match self.status {
            Status::Open => Ok(()),
            status => Err(ProposalError::NotOpen {
                proposal: id,
                status: status.as_str(),
            }),
        }
    }
}

/// Reads the rules of a proposal from the charter that it opened under.
pub(crate) fn load_terms(
    storage: &dyn Storage,
    proposal: &Proposal,
) -> Result<Terms, ContractError> {
    let (opened_under, group_accounts, sunset) =
        charter_with_current_accounts_and_sunset(storage, proposal.charter)?;
    terms_under_charter(&opened_under, group_accounts, sunset, proposal)
}

/// Like [`load_terms`], with the charter already loaded. `group_accounts` and `sunset` are those of the current charter.
pub(crate) fn terms_under_charter(
    opened_under: &Charter,
    group_accounts: Vec<String>,
    sunset: Option<u64>,
    proposal: &Proposal,
) -> Result<Terms, ContractError> {
    let spec = opened_under.spec();
    let relay_buffer = spec.relay_buffer;
    let execution_window = spec.execution_window;
    let procedure = match &proposal.origin {
        StoredOrigin::Own { procedure, .. } | StoredOrigin::Outside { procedure, .. } => {
            Some(opened_under.combined_procedure(*procedure, &proposal.combined_with)?)
        }
        StoredOrigin::Mirror { .. } | StoredOrigin::Review { .. } => None,
    };
    let mut terms = match procedure {
        Some((procedure, round)) => Terms {
            name: procedure.name.clone(),
            round: match proposal.parties.as_slice() {
                [] => round,
                _ => unanimous_round_for_parties(opened_under.last_procedure()?.1),
            },
            stages: proposal.path.clone().unwrap_or_else(|| procedure.later()),
            execution_window,
            relay_buffer,
            translation: None,
            delegation: spec.delegation,
            group_accounts,
            sunset,
        },
        None => Terms {
            name: UPSTREAM.into(),
            round: spec.upstream.round.clone(),
            stages: Vec::new(),
            execution_window,
            relay_buffer,
            // Only a yes ratifies, so a review mirror has no translation and need not wait for one to become certain.
            translation: (!matches!(proposal.origin, StoredOrigin::Review { .. }))
                .then_some(spec.upstream.translation),
            delegation: spec.delegation,
            group_accounts,
            // A mirror belongs to the parent group's decision, so its vote is rolled up even after this group's sunset.
            sunset: None,
        },
    };
    if let Some(applied) = &proposal.special {
        terms.use_round_of_special_rule(applied);
    }
    terms.round.early_finish &=
        !proposal.uses_ballot_box() && proposal.groups_excluded_for_silence().is_empty();
    if proposal.is_mirror() {
        let granted = Seconds(proposal.deadline.saturating_sub(proposal.opened_at));
        terms.round.period = terms.round.period.max(granted);
    }
    amendment_round::adapt_round_for_amendment(&mut terms.round, proposal);
    recusal::tighten_rule_if_recusal_is_decisive(&mut terms.round, proposal);
    Ok(terms)
}

/// Returns the round for a proposal between parties: every party must vote yes, within the last procedure's period.
fn unanimous_round_for_parties(last: &Round) -> Round {
    Round {
        early_finish: last.early_finish,
        revoting: last.revoting,
        ..Round::new(Rule::unanimity(), last.period)
    }
}

/// Computes a proposal's current status.
pub(crate) fn assess(
    storage: &dyn Storage,
    env: &Env,
    proposal: &Proposal,
) -> Result<Box<Assessment>, ContractError> {
    assess_with_terms(load_terms(storage, proposal)?, env, proposal)
}

/// Computes a proposal's current status under terms that are already loaded.
pub(crate) fn assess_with_terms(
    terms: Terms,
    env: &Env,
    proposal: &Proposal,
) -> Result<Box<Assessment>, ContractError> {
    let now = env.block.time.seconds();
    let (rounds, asking) = collect_round_facts(&terms, proposal, now)?;
    let Judged {
        stand,
        course,
        facts,
    } = rules::judge(
        &rounds,
        terms.round.early_finish,
        terms.translation.as_ref(),
        collect_stage_facts(proposal, &terms),
        block_moment(env),
    );
    let Stand {
        phase,
        ends,
        rule,
        tally,
        outcome,
        ripe,
        may_resolve,
        ..
    } = stand;
    Ok(Box::new(Assessment {
        terms,
        rounds,
        phase,
        ends,
        ask_until: match phase {
            Phase::Fallback => asking.fallback,
            Phase::Deciding | Phase::Resolving => asking.version,
        },
        rule,
        tally,
        outcome,
        status: course.status,
        begun: course.begun,
        facts,
        ripe,
        may_resolve,
    }))
}

/// Returns the current block's time and height.
pub(crate) fn block_moment(env: &Env) -> Moment {
    Moment {
        at: env.block.time.seconds(),
        height: Height(env.block.height),
    }
}

/// The deadlines for asking group seats in the deciding round and the fallback round, in Unix seconds.
struct FanOutDeadlines {
    version: u64,
    fallback: u64,
}

/// Collects the facts that determine the rounds. Group seats that were not asked in time count as not cast, unless the
/// proposal was decided before that deadline.
fn collect_round_facts(
    terms: &Terms,
    proposal: &Proposal,
    now: u64,
) -> Result<(Rounds, FanOutDeadlines), ContractError> {
    let at = proposal.progress.moved.map_or(now, |moved| moved.at);
    let after = &proposal.contested;
    let Round {
        rule, resolving, ..
    } = terms.round;
    let closed = after.closed_at.unwrap_or(proposal.deadline);
    let fallback_begins = resolving.map_or(closed, |resolving| resolving.period.after(closed));
    let asking = FanOutDeadlines {
        version: ask_deadline(proposal.opened_at, terms.relay_buffer),
        fallback: ask_deadline(fallback_begins, terms.relay_buffer),
    };
    let (mut tally, mut fallback) = (proposal.tally, after.fallback.tally);
    if at >= asking.version {
        tally.add_unasked(proposal.groups, proposal.progress.asked)?;
    }
    if at >= asking.fallback {
        fallback.add_unasked(proposal.groups, after.fallback.asked)?;
    }
    let rounds = Rounds {
        rule,
        resolving,
        electorate: proposal.electorate,
        deadline: proposal.deadline,
        closed_at: after.closed_at,
        resolved_at: after.resolved_at,
        tally,
        fallback,
    };
    Ok((rounds, asking))
}

fn collect_stage_facts(proposal: &Proposal, terms: &Terms) -> Facts {
    Facts {
        deadline: proposal.deadline,
        later: later_stages(proposal, terms),
        execution_window: terms.execution_window,
        moved: proposal.progress.moved,
        ended: proposal.progress.ended,
        failed_attempts: proposal.progress.failed_attempts,
        is_mirror: proposal.is_mirror(),
        sunset: terms.sunset,
    }
}

/// Returns the stages after the deciding round, with the progress of each review.
fn later_stages(proposal: &Proposal, terms: &Terms) -> Vec<Later> {
    let mut courses = proposal.progress.reviews.iter();
    let stages = terms.stages.iter().map(|stage| match stage {
        LaterStage::Delay { duration } => Later::Delay(*duration),
        LaterStage::Refer(refer) => Later::Refer(terms.review_with_progress(refer, courses.next())),
    });
    stages.collect()
}

/// Whether the proposal ended before anything was decided.
pub(crate) fn ended_before_decision(proposal: &Proposal) -> bool {
    let ended = proposal.progress.ended;
    ended.is_some_and(Ended::is_taken_back)
}

/// Works out the phase for ballots when the record alone [doesn't determine it](Proposal::phase_from_record_alone).
pub(crate) fn assess_ballot_phase(
    storage: &dyn Storage,
    env: &Env,
    id: ProposalId,
    proposal: &Proposal,
) -> Result<Phase, ContractError> {
    let progress = &proposal.progress;
    let status = match (progress.ended, progress.moved) {
        (Some(_), _) => "ended",
        (None, Some(_)) => "decided",
        (None, None) if proposal.ballot_options == BallotOptions::Vote => "past its deadline",
        (None, None) => {
            let assessment = assess(storage, env, proposal)?;
            match assessment.status {
                Status::Open | Status::Resolving { .. } => return Ok(assessment.phase),
                _ => "past its deadline",
            }
        }
    };
    Err(ProposalError::NotOpen {
        proposal: id,
        status,
    }
    .into())
}

//! Predicts a proposal's status at a given time, with the same functions that the contract uses.

use std::collections::BTreeMap;

use folkmoot_rules::{
    Counted, Height, Moment, Outcome, Phase, Rounds, SeatId, Status, Tally, TallyError, judge,
    reached,
};

use crate::{Ballot, Proposal};

/// A proposal's predicted tally, outcome and status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Assessment {
    /// The tally, in which group seats that weren't asked in time count as not cast.
    pub tally: Tally,
    /// The proposal's rounds, updated with this tally.
    pub rounds: Rounds,
    /// The outcome, which stays undecided while a missing ballot could change it.
    pub outcome: Outcome,
    /// The status that the contract would report.
    pub status: Status,
    /// Whether a mirror's vote is final, or a proposal can advance.
    pub ripe: bool,
    /// Whether everyone has responded and objections (blocks) remain, so that advancing starts the resolution phase.
    pub may_resolve: bool,
    /// Whether an oversight group still has to be notified. One that didn't respond may have been unreachable.
    pub to_refer: bool,
}

/// Assesses a proposal at chain time `now`, in Unix seconds.
#[must_use]
pub fn assess(proposal: &Proposal, now: u64) -> Assessment {
    of_tally(proposal, counted(proposal, now), now)
}

/// Assesses a proposal as if these ballots had been counted, in this order.
///
/// # Errors
/// Fails if a ballot replaces one that was never counted.
pub fn assess_with(
    proposal: &Proposal,
    ballots: &[&Ballot],
    now: u64,
) -> Result<Assessment, TallyError> {
    let tally = count(proposal, counted(proposal, now), ballots)?;
    Ok(of_tally(proposal, tally, now))
}

/// Returns the outcome that a closed vote would have had at its `deadline`, with these ballots and with whatever `add`
/// adds to the tally. Returns `None` if they can't be counted, or if the proposal would have gone on to another phase.
pub fn outcome_with(
    proposal: &Proposal,
    deadline: u64,
    ballots: &[&Ballot],
    add: impl FnOnce(&mut Tally) -> Result<(), TallyError>,
) -> Option<Outcome> {
    let mut open = proposal.clone();
    open.facts.moved = None;
    open.facts.ended = None;
    open.as_of = deadline.saturating_sub(1);
    let mut tally = count(&open, open.tally(), ballots).ok()?;
    add(&mut tally).ok()?;
    let outcome = of_tally(&open, tally, deadline).outcome;
    (outcome != Outcome::Undecided).then_some(outcome)
}

fn of_tally(proposal: &Proposal, tally: Tally, now: u64) -> Assessment {
    let rounds = match phase(proposal) {
        Phase::Fallback => Rounds {
            fallback: tally,
            ..proposal.rounds
        },
        Phase::Deciding | Phase::Resolving => Rounds {
            tally,
            ..proposal.rounds
        },
    };
    let judged = judge(
        &rounds,
        proposal.early_finish,
        proposal.translation.as_ref(),
        proposal.facts.clone(),
        moment(now),
    );
    let stand = judged.stand;
    Assessment {
        tally: stand.tally,
        rounds,
        outcome: stand.outcome,
        to_refer: judged.course.is_untold(&judged.facts),
        status: judged.course.status,
        ripe: stand.ripe,
        may_resolve: stand.may_resolve,
    }
}

/// Returns the phase that was running when the proposal was read, or the phase in which it was decided.
fn phase(proposal: &Proposal) -> Phase {
    let moved = proposal.facts.moved;
    let at = moved.map_or(proposal.as_of, |moved| moved.at);
    reached(&proposal.rounds, at).phase
}

/// The planner considers only time, not block heights. If a window still needs more blocks, the contract reports that
/// when the job checks it.
const fn moment(at: u64) -> Moment {
    Moment {
        at,
        height: Height(u64::MAX),
    }
}

/// Returns the current tally, adding the unasked group seats if their deadline has passed since the proposal was read.
fn counted(proposal: &Proposal, now: u64) -> Tally {
    let mut tally = proposal.tally();
    let passed_since = proposal.as_of < proposal.ask_until && now >= proposal.ask_until;
    if passed_since {
        // This can't fail for a tally that the contract produced. If it does, the contract's rejection has the last
        // word.
        let _ = tally.add_unasked(proposal.group_electorate, proposal.asked);
    }
    tally
}

/// Adds ballots to a tally, in order. A delegate's ballot also counts for each delegated seat that hasn't voted itself.
fn count(proposal: &Proposal, mut tally: Tally, ballots: &[&Ballot]) -> Result<Tally, TallyError> {
    let mut latest: BTreeMap<SeatId, Counted> = BTreeMap::new();
    let mut cast = |seat, on_chain: Option<Counted>, now: Counted| {
        let before = latest.get(&seat).copied().or(on_chain);
        if now.carried && before.is_some_and(|before| !before.carried) {
            return Ok(());
        }
        latest.insert(seat, now);
        tally.cast(proposal.voter(seat), before, now)
    };
    for ballot in ballots {
        let own = Counted::own(ballot.choice, ballot.weight);
        cast(ballot.seat, ballot.before, own)?;
        for one in &ballot.carries {
            let carried = Counted::carried(ballot.choice, one.weight);
            cast(one.seat, one.before, carried)?;
        }
    }
    Ok(tally)
}

impl Proposal {
    /// Returns the tally of the phase in which the proposal was read.
    fn tally(&self) -> Tally {
        match phase(self) {
            Phase::Fallback => self.rounds.fallback,
            Phase::Deciding | Phase::Resolving => self.rounds.tally,
        }
    }
}

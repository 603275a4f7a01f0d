//! Opens proposals, and finds the procedure that decides them.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage};
use folkmoot_api::meetings::{MeetingSpec, Motion};
use folkmoot_rules::{BallotOptions, Choice, Rule, Tally};

use crate::action::{Action, ActionKind, Bill};
use crate::actions::action_list::check_actions;
use crate::actions::{apply, motion_amendments, preflight};
use crate::ballots::vote;
use crate::charter::{CharterError, LaterStage, reviewed_by};
use crate::error::{BylawsError, ContractError, ProposalError, SpecialRuleError};
use crate::events::Event;
use crate::joint_voting::parties;
use crate::msg::{Height, ProposalId, ProposalSpec, ProposeUnder, SeatId};
use crate::optimistic_approval::{repeats, veto};
use crate::proposals::action_checks::check_actions_can_be_combined;
use crate::proposals::procedure::SelectedProcedure;
use crate::proposals::proposer::{Electors, Proposer, procedure_electors};
use crate::proposals::rescind::{Target, check_rescindable};
use crate::proposals::special_rule::RuleSelection;
use crate::proposals::{formalities, newcomers, silent_removal};
use crate::state::charter::Charter;
use crate::state::charter::agreed::agreed_periods;
use crate::state::charter::charter_store::{
    Version, charter_at, charter_in_force, charter_version,
};
use crate::state::checks::check_title;
use crate::state::joint_books::books_store::check_not_forming;
use crate::state::joint_books::payments;
use crate::state::lifecycle::group::Group;
use crate::state::permission::Caller;
use crate::state::proposals::content::{hash_content, to_stored_text};
use crate::state::proposals::content_hash::ContentHash;
use crate::state::proposals::motions::schedule;
use crate::state::proposals::proposal::{Contested, Progress, Proposal, StoredOrigin, Title};
use crate::state::proposals::proposal_store;
use crate::state::proposals::special::{appeals, applied};
use crate::state::response::Response;
use crate::state::seats::registry;
use crate::treasury::deposits;
use crate::wallet::compact;

/// Message: opens a proposal for the sender's seat, or for a sender who pays a deposit. With a meeting, it is a motion.
/// `rule` names an office's special rule, or a stricter one of the members.
///
/// # Errors
/// The content is invalid, the actions fall under different procedures, the sender may not propose under the procedure,
/// or the electorate is empty.
#[inline(never)]
pub fn propose(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    spec: ProposalSpec,
    meeting: Option<MeetingSpec>,
    rule: Option<&str>,
) -> Result<Response, ContractError> {
    check_not_forming(deps.storage)?;
    let group = Group::require_active_and_seal(&mut deps, env)?;
    check_title(&spec.title)?;
    if meeting.is_none() && rule.is_none() && motion_amendments::contains_amendment(&spec.actions) {
        return motion_amendments::open_amendment(deps, env, info, caller, spec);
    }
    let actions = &spec.actions;
    let bill = Bill::of(actions)?;
    let mut selected = select_procedure(deps.storage, env, None, actions, &bill)?;
    let request = RuleSelection {
        storage: deps.storage,
        env,
        caller: &caller,
        spec: &spec,
        chosen: rule,
        height: Height(env.block.height),
        id: None,
        may_be_handover: true,
    };
    request.adapt_procedure_to_special_rules(&mut selected)?;
    let proposer = selected.authorise_proposer(deps.storage, env, info, &caller, actions)?;
    check_actions(deps.as_ref(), env, actions)?;
    let text = to_stored_text(spec.text)?;
    let content_hash = hash_content(1, &spec.title, text.as_ref(), actions)?;
    let mut parties = spec.parties;
    parties.sort_unstable();
    parties::check_actions_concern_only_parties(deps.storage, &parties, actions)?;
    let electors = party_or_procedure_electors(deps.storage, env, &selected, &parties, actions)?;
    let mut warnings = apply::preflight_warnings(deps.as_ref(), env, &parties, actions)?;
    let heading = Heading {
        title: spec.title,
        content_hash,
    };
    let storage = &mut *deps.storage;
    let mut proposal = build_proposal(
        storage, env, heading, &proposer, &selected, electors, actions,
    );
    proposal.parties = parties;
    let motion =
        schedule_vote_or_motion(storage, &group, &mut proposal, &selected, actions, meeting)?;
    silent_removal::exclude_from_electorate(deps.as_ref(), env, &mut proposal, actions)?;
    repeats::warn_of_veto(deps.storage, &proposal, actions, &mut warnings)?;
    let id = proposal_store::insert(deps.storage, &proposal);
    let response = veto::hold_target_decision_if_veto(&mut deps, env, id, &proposal, actions)?;
    proposal_store::save_content(deps.storage, id, text.as_ref(), actions);
    payments::index_if_joint_payment(deps.storage, env, id, actions)?;
    let response = add_opened_event(response, id, &proposal, &proposer);
    applied::track_affected_seats_and_roles(deps.storage, env, id, &proposal, actions)?;
    let response =
        link_appeal_motion_and_mirrors(deps.storage, env, response, id, &proposal, motion)?;
    let response = preflight::add_warnings(response, id, &warnings);
    match proposer {
        Proposer::Seat(_) => Ok(response),
        Proposer::Outside(by, deposit) => {
            deposits::reserve_deposit(deps.storage, response, id, &by, &deposit)
        }
    }
}

/// Holds the decision that a new proposal appeals against, stores its meeting, and asks the silent groups that it removes.
fn link_appeal_motion_and_mirrors(
    storage: &mut dyn Storage,
    env: &Env,
    mut response: Response,
    id: ProposalId,
    proposal: &Proposal,
    motion: Option<Motion>,
) -> Result<Response, ContractError> {
    response = appeals::hold_decision_during_appeal(storage, env, response, id, proposal)?;
    response = schedule::save_new_motion(storage, response, id, proposal, motion);
    silent_removal::open_mirrors_in_silent_groups(storage, env, response, id, proposal)
}

/// Message: opens a proposal, and casts the sender's Yes.
///
/// # Errors
/// The proposal can't open, or the sender can't vote on it at once.
#[inline(never)]
pub(crate) fn propose_and_vote(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    msg: ProposeUnder,
) -> Result<Response, ContractError> {
    let (seat, holder) = caller.seat(info)?;
    // A member group votes only through its mirror. The representative's group and the parent both check that.
    if holder.is_group() || msg.group.is_some() {
        return Err(SpecialRuleError::UpstreamVote.into());
    }
    let (spec, meeting) = (msg.proposal, msg.meeting);
    let rule = Some(msg.rule.as_str()).filter(|name| !name.is_empty());
    let proposer = Caller::Seat(seat, holder);
    let opened = propose(deps.branch(), env, info, proposer, spec, meeting, rule)?;
    let voter = Caller::Seat(seat, registry::load(deps.storage, seat)?);
    let id = proposal_store::last_id(deps.storage);
    let voted = vote::vote(deps, env, info, voter, id, Choice::Yes, None)?;
    Ok(opened.add_events(voted.into_inner().events))
}

/// Only the parties vote on an agreement between them.
fn party_or_procedure_electors(
    storage: &dyn Storage,
    env: &Env,
    selected: &SelectedProcedure,
    parties: &[SeatId],
    actions: &[Action],
) -> Result<Electors, ContractError> {
    if parties.is_empty() {
        procedure_electors(storage, env, &selected.procedure, actions)
    } else {
        parties::electors(storage, parties, Height(env.block.height))
    }
}

fn add_opened_event(
    response: Response,
    id: ProposalId,
    proposal: &Proposal,
    proposer: &Proposer,
) -> Response {
    response.add_event(Event::ProposalOpened {
        proposal: id,
        seat: match proposer {
            Proposer::Seat(seat) => Some(*seat),
            Proposer::Outside(..) => None,
        },
        deadline: proposal.deadline,
        content_hash: &proposal.content_hash.to_string(),
    })
}

/// Sets the formalities and the voting times of a new proposal. Returns its motion, if it has a meeting.
fn schedule_vote_or_motion(
    storage: &dyn Storage,
    group: &Group,
    proposal: &mut Proposal,
    selected: &SelectedProcedure,
    actions: &[Action],
    meeting: Option<MeetingSpec>,
) -> Result<Option<Motion>, ContractError> {
    if !proposal.parties.is_empty() {
        proposal.apply_party_rules(&selected.charter)?;
    }
    if proposal.deciding_office().is_some() && meeting.is_some() {
        return Err(SpecialRuleError::NoMeeting.into());
    }
    let plan = |meeting| {
        schedule::check_meeting_and_set_deadline(
            storage,
            proposal,
            &selected.round,
            actions,
            meeting,
        )
    };
    let motion = meeting.map(plan).transpose()?;
    let opens_at = meeting.map(|meeting| meeting.opens_at);
    // Consent can't be secret. The formalities of the usual vote show whether choosing it would take that right away.
    let options = proposal.ballot_options;
    if selected.is_consent_chosen {
        proposal.ballot_options = BallotOptions::Vote;
    }
    formalities::set_formalities_and_voting_times(
        storage,
        proposal,
        actions,
        group.sunset,
        opens_at,
    )?;
    proposal.ballot_options = options;
    if selected.is_consent_chosen
        && proposal
            .formalities()
            .is_some_and(|usual| usual.tellers.is_some())
    {
        return Err(SpecialRuleError::PreventsSecrecy.into());
    }
    proposal.deadline = group.cap_at_sunset(proposal.deadline);
    Ok(motion)
}

/// The parts of a proposal's record that identify its content.
struct Heading {
    title: Title,
    content_hash: ContentHash,
}

/// Builds the record of a proposal that opens now.
fn build_proposal(
    storage: &dyn Storage,
    env: &Env,
    Heading {
        title,
        content_hash,
    }: Heading,
    proposer: &Proposer,
    selected: &SelectedProcedure,
    electors: Electors,
    actions: &[Action],
) -> Box<Proposal> {
    let (index, round) = (selected.index, &selected.round);
    let now = env.block.time.seconds();
    Box::new(Proposal {
        title,
        version: 1,
        content_hash,
        origin: match proposer {
            Proposer::Seat(seat) => StoredOrigin::Own {
                seat: *seat,
                procedure: index,
            },
            Proposer::Outside(by, _) => StoredOrigin::Outside {
                by: compact(by.as_str()),
                procedure: index,
            },
        },
        charter: selected.version,
        opened_at: now,
        opened_height: Height(env.block.height),
        deadline: round.period.after(now),
        kind: electors.kind,
        revoting: round.revoting,
        acts: !actions.is_empty(),
        electorate: electors.all,
        groups: electors.groups,
        parties: Vec::new(),
        ballot_options: round.rule.ballot_options(),
        concerned: seats_with_binding_block(&round.rule, actions),
        path: selected.stages_with_adjusted_delays(
            stages_with_added_or_skipped_reviews(storage, selected, actions),
            actions,
        ),
        voters: electors.voters,
        newcomers_from: newcomers::first_expected_seat_id(storage, actions),
        formalities: None,
        combined_with: selected.combined_with.clone(),
        special: selected.applied.clone(),
        is_handover: selected.is_handover,
        progress: Progress::default(),
        tally: Tally::default(),
        contested: Contested::default(),
    })
}

impl Proposal {
    /// Switches the proposal to the rule for parties, with the period of the charter's last procedure.
    fn apply_party_rules(&mut self, charter: &Charter) -> Result<(), CharterError> {
        let (_, round) = charter.last_procedure()?;
        self.deadline = round.period.after(self.opened_at);
        self.revoting = round.revoting;
        self.ballot_options = BallotOptions::Vote;
        self.concerned = Vec::new();
        Ok(())
    }
}

/// Under a consent rule, returns the seats that the proposal removes or changes. Their blocks are never overridden.
pub(crate) fn seats_with_binding_block(rule: &Rule, actions: &[Action]) -> Vec<SeatId> {
    let Rule::Consent(_) = rule else {
        return Vec::new();
    };
    let seats = actions.iter().filter_map(|action| match action {
        Action::RemoveSeat { seat } | Action::ChangeSeat { seat, .. } => Some(*seat),
        _ => None,
    });
    seats.collect()
}

/// Returns the stages after the deciding round if they differ from the procedure's. A rescission skips all reviews, and
/// a change to the rules goes through every overseer.
fn stages_with_added_or_skipped_reviews(
    storage: &dyn Storage,
    SelectedProcedure {
        charter, procedure, ..
    }: &SelectedProcedure,
    actions: &[Action],
) -> Option<Vec<LaterStage>> {
    if let [Action::Rescind { .. }] = actions {
        procedure.refers().next()?;
        let mut path = procedure.later();
        path.retain(|stage| !matches!(stage, LaterStage::Refer(_)));
        return Some(path);
    }
    if charter.spec().has_houses() {
        return charter
            .spec()
            .guarded_path(procedure, actions, &agreed_periods(storage));
    }
    None
}

/// Returns the stages after the deciding round of an amended proposal. These are the stages under its original charter,
/// plus the reviews that the current charter requires for the new actions, which no overseer could have foreseen.
pub(crate) fn stages_after_amendment(
    storage: &dyn Storage,
    selected: &SelectedProcedure,
    actions: &[Action],
    bill: &Bill,
) -> Option<Vec<LaterStage>> {
    let path = stages_with_added_or_skipped_reviews(storage, selected, actions);
    let (current, charter) = charter_in_force(storage);
    let is_rescission = matches!(actions, [Action::Rescind { .. }]);
    if is_rescission || current == selected.version || !charter.spec().has_houses() {
        return path;
    }
    let reviews = charter
        .spec()
        .reviews_of(actions, bill, &agreed_periods(storage));
    if reviews.is_empty() {
        return path;
    }
    let path = path.unwrap_or_else(|| selected.procedure.later());
    Some(reviewed_by(path, reviews))
}

/// Finds the procedure that decides all the actions. The charter version defaults to the one in force at the start of
/// the block, so that the rules and the electorate come from the same instant.
pub(crate) fn select_procedure(
    storage: &dyn Storage,
    env: &Env,
    version: Option<u32>,
    actions: &[Action],
    bill: &Bill,
) -> Result<SelectedProcedure, ContractError> {
    if let [Action::Rescind { proposal }] = actions {
        return procedure_for_rescinding(storage, env, *proposal);
    }
    if motion_amendments::contains_amendment(actions) {
        return Err(BylawsError::AmendmentAlone.into());
    }
    check_actions_can_be_combined(actions)?;
    let opened_under = match version {
        Some(version) => charter_version(storage, Some(version))?,
        None => charter_at_block_start(storage, env)?,
    };
    let (index, combined_with) = opened_under
        .charter
        .spec()
        .procedure_indexes(actions, bill)?;
    SelectedProcedure::load(storage, opened_under, index, combined_with)
}

/// Returns the charter that was in force at the start of this block. Fails if the group wasn't founded by then.
fn charter_at_block_start(storage: &dyn Storage, env: &Env) -> Result<Version, ContractError> {
    let height = Height(env.block.height);
    match charter_at(storage, height) {
        Some((version, _)) => Ok(version),
        None => Err(ProposalError::EmptyElectorate { height }.into()),
    }
}

/// Returns the procedure for rescinding a decision: the one that made the decision, under the same charter version.
/// A waiting motion is rescinded by the members, under the last procedure of the current charter.
fn procedure_for_rescinding(
    storage: &dyn Storage,
    env: &Env,
    id: ProposalId,
) -> Result<SelectedProcedure, ContractError> {
    let target = proposal_store::load(storage, id)?;
    let is_waiting = target.is_in_notice(env.block.time.seconds());
    if check_rescindable(storage, env, id, &target, is_waiting)? == Target::Motion {
        // The motion's own rules may be months old, or leave it to an office.
        let current = charter_at_block_start(storage, env)?;
        let last = current.charter.spec().procedures.len().saturating_sub(1);
        let index = u32::try_from(last).unwrap_or(u32::MAX);
        return SelectedProcedure::load(storage, current, index, Vec::new());
    }
    if target.deciding_office().is_some() && !target.is_mirror() {
        // The voters who could recall the office's holders can also overturn their decision.
        let current = charter_at_block_start(storage, env)?;
        let recalling =
            (current.charter.spec()).procedure_for(Some(ActionKind::Seats), &Bill::default());
        let index = recalling.and_then(|(index, _)| u32::try_from(index).ok());
        return SelectedProcedure::load(storage, current, index.unwrap_or(u32::MAX), Vec::new());
    }
    match target.origin {
        StoredOrigin::Own { procedure, .. } | StoredOrigin::Outside { procedure, .. } => {
            let version = charter_version(storage, Some(target.charter))?;
            SelectedProcedure::load(storage, version, procedure, target.combined_with)
        }
        StoredOrigin::Mirror { .. } | StoredOrigin::Review { .. } => {
            Err(ProposalError::Mirror { proposal: id }.into())
        }
    }
}

//! Builds the proposal with which a group agrees to a plan.

use cosmwasm_std::HexBinary;
use folkmoot_api::action::{Action, Bill};
use folkmoot_api::charter::{CharterSpec, Round};
use folkmoot_api::joint_books::ShareRequest;
use folkmoot_api::msg::{ProposalSpec, SeatSpec, SeatView, Text};
use folkmoot_api::wallet::Holder;
use folkmoot_detail::detail;
use folkmoot_journal::{Group, Model};
use folkmoot_presets::deciding;
use folkmoot_protocol::changes::charter_action;
use folkmoot_protocol::reader::Feature;
use folkmoot_protocol::site_api::ventures::PartnerState;
use folkmoot_rules::{SeatId, Seconds};
use folkmoot_words::{Words, say};

use super::access;
use super::creation::{Member, ensure_venture};
use super::host::Host;
use super::oversight::Sides;
use super::pairing::site::links_of;
use super::progress::{NEWCOMER, Progress, Step, outstanding};
use super::terms::proposal_text;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::books::joint_steps::figures::require_free_shares;
use crate::links::oversight_rules::rules_to_amend;
use crate::links::ventures::plan::{INVITER, Plan};

/// The least time for a question and its answer to cross between two sites.
const MIN_REMOTE_BUFFER: Seconds = Seconds::days(1);

/// Returns a group's proposal to join, pay in and name its representative, who is the caller by default. For a joint group
/// that has invited a partner, returns the next proposal that the admission needs.
pub async fn proposal<H: Host>(
    cx: Context<'_>,
    host: &H,
    group: &Group,
    id: &str,
    representative: Option<SeatId>,
) -> Result<ProposalSpec, H::Error> {
    cx.require(group, Operation::AgreeToPlan)?;
    let mut plan = access::plan(cx, id).await?;
    let number = plan
        .number_of(group.address())
        .ok_or_else(|| Error::missing("plan-unknown"))?;
    check_turn(&Progress::of(&plan, cx.chain), number)?;
    // The contract refuses the characters that isolate right-to-left text.
    let words = Words {
        isolates: false,
        ..cx.words.clone()
    };
    if group.remote().is_some() {
        return Ok(forwarded_proposal(&words, cx.chain, &plan)?);
    }
    let chain = ensure_venture(cx, host, &mut plan).await?;
    let steps = outstanding(&plan, &chain, number, group);
    let mut actions = actions_for(&plan, &chain, number, &steps)?;
    let untrusted = untrusted_proxy(cx, &plan, group)?;
    let (key, named) = if let Some(sides) = Sides::of(&plan, cx.chain) {
        let has_funders = plan.oversight.is_some_and(|terms| terms.has_funders);
        if has_funders && steps.contains(&Step::AppointOverseer) {
            actions.extend(sides.admissions(cx).await?);
        }
        keep_one_decision(group, untrusted.as_ref(), &mut actions);
        if steps.contains(&Step::Oversee) {
            ("oversight-title-oversee", sides.team.name)
        } else {
            ("oversight-title-appoint", sides.overseer.name)
        }
    } else if plan.is_admission() && number == INVITER {
        let newcomer = Member::of(&plan, &chain, NEWCOMER).ok_or_else(Error::try_later)?;
        let charter = rules_for(&plan, group, &newcomer);
        // Admitting the group by a decision would leave its delegate with a second vote.
        actions.retain(|_| plan.delegate().is_none());
        actions = next_admission_actions(group, charter, untrusted.as_ref(), actions);
        (admission_title_key(&actions)?, newcomer.name)
    } else {
        if steps.contains(&Step::Join) {
            actions.extend(appointment(cx, group, representative)?);
        }
        keep_one_decision(group, untrusted.as_ref(), &mut actions);
        if steps.contains(&Step::Join) {
            ("forming-title-join", plan.name.as_str())
        } else {
            ("forming-title-pay", plan.name.as_str())
        }
    };
    Box::pin(require_free_shares(cx, group, &actions)).await?;
    let title = match actions.as_slice() {
        [Action::ChangeRules { .. }] if untrusted.is_some() => say!(words, "pairing-title-trust"),
        _ => say!(words, key, group = named),
    };
    Ok(ProposalSpec {
        title,
        text: Text::Stored(proposal_text(&words, &chain, &plan)),
        actions,
        parties: Vec::new(),
    })
}

fn admission_title_key(actions: &[Action]) -> Result<&'static str, Error> {
    match actions {
        [] => Err(Error::conflict("plan-needs-offer")),
        [Action::AmendCharter { .. }] => Ok("forming-title-more-time"),
        [Action::RequestShares { .. }] => Ok("forming-title-request"),
        _ => Ok("forming-title-admit"),
    }
}

/// Returns the seat that the plan's delegate offers in `group`. Returns `None` if the next step is a [`proposal`], as when
/// the federation must first allow longer votes.
pub fn seat_offer(cx: Context<'_>, group: &Group, plan: &Plan) -> Result<Option<SeatSpec>, Error> {
    if plan.delegate().is_none() || plan.inviter() != group.address() {
        return Ok(None);
    }
    access::require_inviter(cx, plan)?;
    check_turn(&Progress::of(plan, cx.chain), INVITER)?;
    let coop = Member::of(plan, cx.chain, NEWCOMER).ok_or_else(Error::try_later)?;
    let has_time = rules_for(plan, group, &coop) == group.state.about.charter.charter;
    let is_trusted = untrusted_proxy(cx, plan, group)?.is_none();
    Ok((has_time && is_trusted).then(|| coop.seat()))
}

fn actions_for(
    plan: &Plan,
    chain: &Model,
    number: usize,
    steps: &[Step],
) -> Result<Vec<Action>, Error> {
    let actions = steps.iter().map(|step| action(plan, chain, number, *step));
    actions.collect::<Option<_>>().ok_or_else(Error::try_later)
}

/// Returns the actions with which an invited joint group agrees, for a member on another site to propose.
pub(super) fn joining_actions(
    cx: Context<'_>,
    chain: &Model,
    plan: &Plan,
    number: usize,
    joint: &Group,
) -> Result<Vec<Action>, Error> {
    let steps = outstanding(plan, chain, number, joint);
    let mut actions = actions_for(plan, chain, number, &steps)?;
    let untrusted = untrusted_proxy(cx, plan, joint)?;
    keep_one_decision(joint, untrusted.as_ref(), &mut actions);
    Ok(actions)
}

fn forwarded_proposal(words: &Words, chain: &Model, plan: &Plan) -> Result<ProposalSpec, Error> {
    let forwarded = plan
        .forwarded()
        .ok_or_else(|| Error::forbidden("plan-other-host"))?;
    let name = plan.name.as_str();
    let title = match forwarded.actions.as_slice() {
        [] => return Err(Error::conflict("plan-waiting")),
        [Action::ChangeRules { .. }] => say!(words, "pairing-title-trust"),
        [Action::PayShare { .. }] => say!(words, "forming-title-pay", group = name),
        _ => say!(words, "forming-title-join", group = name),
    };
    Ok(ProposalSpec {
        title,
        text: Text::Stored(proposal_text(words, chain, plan)),
        actions: forwarded.actions.clone(),
        parties: Vec::new(),
    })
}

/// Returns the proxy's checksum, if the group must add it to its rules before it can link.
fn untrusted_proxy(
    cx: Context<'_>,
    plan: &Plan,
    group: &Group,
) -> Result<Option<HexBinary>, Error> {
    if !plan.links_with_proxy() {
        return Ok(None);
    }
    let checksum = links_of(cx)?.proxy_checksum();
    let trusted = &group.state.about.charter.charter.trusted_code;
    Ok((!trusted.contains(&checksum)).then_some(checksum))
}

fn trust(group: &Group, checksum: &HexBinary) -> Action {
    let about = &group.state.about;
    let mut charter = rules_to_amend(group);
    charter.trusted_code.push(checksum.clone());
    charter_action(&about.group, &about.charter, charter)
}

/// Puts trusting the proxy first. Parts that the rules give to different voters, such as a board, need a decision each.
fn keep_one_decision(group: &Group, untrusted: Option<&HexBinary>, actions: &mut Vec<Action>) {
    if let Some(checksum) = untrusted {
        let trust = trust(group, checksum);
        // A second change of the rules must be a named one, and can follow only a change of the trusted code alone.
        let is_only_trust =
            matches!(&trust, Action::ChangeRules { changes, .. } if changes.len() == 1);
        actions.retain(|action| match action {
            Action::AmendCharter { .. } => false,
            Action::ChangeRules { .. } => is_only_trust,
            _ => true,
        });
        actions.insert(0, trust);
    }
    let charter = &group.state.about.charter.charter;
    while actions.len() > 1 && matches!(charter.combined_procedure(actions), Some(Err(_))) {
        actions.pop();
    }
}

fn check_turn(progress: &Progress, number: usize) -> Result<(), Error> {
    match progress.state_of(number) {
        _ if progress.can_propose(number) => Ok(()),
        Some(PartnerState::Voting | PartnerState::Agreed) => {
            Err(Error::conflict("plan-put-to-vote"))
        }
        _ if progress.is_open() => Err(Error::conflict("plan-waiting")),
        _ => Err(Error::conflict("plan-ended")),
    }
}

fn action(plan: &Plan, chain: &Model, number: usize, step: Step) -> Option<Action> {
    let venture = plan.venture_in(chain);
    let sides = Sides::of(plan, chain);
    let newcomer = plan.partners.get(NEWCOMER)?;
    Some(match step {
        Step::Oversee => sides?.offer(),
        Step::AppointOverseer => sides?.appointment(),
        Step::AddReviews => {
            sides?.rule_change(plan.oversight?.review_period, plan.small_payments.as_ref())?
        }
        Step::Join if plan.original.is_some() => Action::Join {
            group: plan.venture.clone()?,
            lead_time: plan.link_with(INVITER)?.terms.period,
        },
        Step::Join => {
            let group = venture?.address().to_owned();
            let seat = venture?.state.seats.last_of(plan.address_of(number)?)?;
            let Holder::Group { lead_time, .. } = seat.holder else {
                return None;
            };
            Action::Join { group, lead_time }
        }
        Step::PayShare => Action::PayShare {
            group: plan.venture.clone()?,
            amount: plan.share_of(number)?,
        },
        Step::Admit => Action::AdmitSeat {
            seat: Member::of(plan, chain, NEWCOMER)?.seat(),
        },
        Step::RequestShare => {
            // Before contract 0.4.3, a request replaces all earlier ones, so repeat those that are still open.
            // Another site may run such a contract.
            let repeats =
                venture?.remote().is_some() || !venture?.has(Feature::AddingShareRequests);
            let partners = venture?.joint_books()?.partners.iter();
            let asked = partners.filter(|partner| repeats && !partner.requested.is_zero());
            let mut shares: Vec<_> = asked
                .map(|partner| ShareRequest::new(&partner.group, partner.requested.u128()))
                .collect();
            shares.push(ShareRequest::new(
                newcomer.group.as_deref()?,
                newcomer.share.u128(),
            ));
            Action::RequestShares {
                denom: plan.denom.clone()?,
                shares,
            }
        }
    })
}

/// Only a person can be a representative, so a group of groups has none.
pub fn can_represent(seat: &SeatView) -> bool {
    seat.left_at.is_none() && seat.standing.is_core() && !seat.holder.is_group()
}

fn appointment(
    cx: Context<'_>,
    group: &Group,
    chosen: Option<SeatId>,
) -> Result<Option<Action>, Error> {
    let own = cx.member_of(group).ok().filter(|own| can_represent(own));
    let Some(seat) = chosen.or(own.map(|own| own.seat)) else {
        return Ok(None);
    };
    if !group.state.seats.get(seat).is_some_and(can_represent) {
        let detail = detail!("representative-without-vote", member = seat);
        return Err(Error::invalid("plan-terms").because(detail));
    }
    let is_sitting = group.state.about.representatives.contains(&seat);
    Ok((!is_sitting).then(|| Action::appoint(seat)))
}

/// Puts longer voting periods first if the newcomer needs them, and keeps the actions that one procedure can decide.
fn next_admission_actions(
    joint: &Group,
    mut charter: CharterSpec,
    untrusted: Option<&HexBinary>,
    mut actions: Vec<Action>,
) -> Vec<Action> {
    let current = &joint.state.about.charter;
    if charter != current.charter {
        charter.trusted_code.extend(untrusted.cloned());
        actions.insert(
            0,
            Action::AmendCharter {
                version: current.version,
                charter: Box::new(charter),
            },
        );
    } else if untrusted.is_some() {
        keep_one_decision(joint, untrusted, &mut actions);
        return actions;
    }
    let procedure = |action: &Action| {
        let found = current
            .charter
            .procedure_for(action.kind(), &Bill::default());
        found.map(|(index, _)| index)
    };
    let first = actions.first().and_then(procedure);
    actions
        .into_iter()
        .take_while(|action| procedure(action) == first)
        .collect()
}

/// Returns a joint group's rules with enough time for a newcomer's votes.
fn rules_for(plan: &Plan, joint: &Group, newcomer: &Member<'_>) -> CharterSpec {
    let mut charter = joint.state.about.charter.charter.clone();
    let mut lead_time = newcomer.lead_time;
    if plan.crosses_sites() && charter.relay_buffer < MIN_REMOTE_BUFFER {
        charter.relay_buffer = MIN_REMOTE_BUFFER;
        for seat in joint.state.seats.held_by_groups() {
            if let Holder::Group {
                lead_time: other, ..
            } = seat.holder
            {
                lead_time = lead_time.max(other);
            }
        }
    }
    let needed = lead_time.saturating_add(charter.relay_buffer);
    let lengthen = |round: &mut Round| round.period = round.period.max(needed);
    let joint = charter
        .procedures
        .iter_mut()
        .filter(|procedure| !procedure.electorate.is_office());
    joint.filter_map(deciding).for_each(lengthen);
    lengthen(&mut charter.upstream.round);
    charter
}

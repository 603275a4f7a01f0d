//! Turns the pending edits into the fewest proposals that the groups' rules allow.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_api::charter::{AgreedFigures, CharterSpec};
use folkmoot_api::limits::{MAX_ACTIONS, MAX_TITLE};
use folkmoot_api::msg::LinkState;
use folkmoot_api::wallet::Holder;
use folkmoot_protocol::changes::charter_action;
use folkmoot_rules::ProposalId;

use super::chain_state::{ChainState, GroupState};
use super::edit::{Detail, Edit, Key, Value};
use super::edit_checks::next_rules;
use super::manifest::GroupRecord;
use super::members::Member;
use super::rules::RuleKey;
use super::snapshot::Snapshot;
use crate::chain::session::Session;
use crate::commands::first_bylaws::first_bylaws;
use crate::{CliError, display};

/// A title of more bytes names only the first change, because lists show titles on one line.
const READABLE_TITLE: usize = 80;

/// A proposal that a group has to pass, so that it matches the file.
#[derive(Debug, Clone)]
pub struct Decision {
    pub group: String,
    pub address: String,
    pub title: String,
    pub actions: Vec<Action>,
    /// The proposal, if it is open already.
    pub proposal: Option<ProposalId>,
}

/// An action, with its part of a proposal's title.
struct Part {
    action: Action,
    title: Option<String>,
}

impl Part {
    const fn new(action: Action, title: String) -> Self {
        Self {
            action,
            title: Some(title),
        }
    }
}

/// Returns the decisions that can be made now, in the order of the groups.
pub async fn pending_decisions(
    session: &Session,
    records: &[GroupRecord],
    chain: &mut ChainState<'_>,
) -> Result<Vec<Decision>, CliError> {
    let mut by_decider: BTreeMap<(String, Option<ProposalId>), Vec<Part>> = BTreeMap::new();
    for record in records
        .iter()
        .filter(|record| record.pending().next().is_some())
    {
        let (Some(file), Some(state)) = (&record.file, chain.founded(&record.address).await?)
        else {
            continue;
        };
        let mut batches: BTreeMap<(String, Option<ProposalId>), Vec<&Edit>> = BTreeMap::new();
        for edit in record.pending() {
            let decider = file.decider(&record.address, &edit.key).to_owned();
            batches
                .entry((decider, edit.proposal))
                .or_default()
                .push(edit);
        }
        for (key, edits) in batches {
            let mut parts = parts(&edits, record, file, &state, chain)?;
            if edits.iter().any(|edit| edit.key == Key::Bylaws) {
                let bylaws = first_bylaws(session, &state.charter.charter).await?;
                parts.push(Part::new(
                    Action::AdoptBylaws(Box::new(bylaws)),
                    "Adopt election rules".to_owned(),
                ));
            }
            by_decider.entry(key).or_default().extend(parts);
        }
    }
    let mut decisions = Vec::new();
    for ((address, proposal), parts) in by_decider {
        let decider = chain.founded(&address).await?;
        let charter = decider.as_ref().map(|decider| &decider.charter.charter);
        for parts in into_proposals(parts, charter.filter(|_| proposal.is_none())) {
            decisions.push(Decision {
                group: chain.name(&address).to_owned(),
                address: address.clone(),
                title: title(&parts),
                actions: parts.into_iter().map(|part| part.action).collect(),
                proposal,
            });
        }
    }
    decisions.sort_by_key(|decision| {
        let place = records
            .iter()
            .position(|record| record.address == decision.address);
        place.unwrap_or(records.len())
    });
    Ok(decisions)
}

/// Adds each action to the first proposal in which the charter lets one vote decide it.
fn into_proposals(mut parts: Vec<Part>, charter: Option<&CharterSpec>) -> Vec<Vec<Part>> {
    let has_member_limit = charter.is_some_and(|charter| charter.core_limit.is_some());
    parts.sort_by_key(|part| rank(&part.action, has_member_limit));
    let mut proposals: Vec<Vec<Part>> = Vec::new();
    for part in parts {
        let has_room = |proposal: &&mut Vec<Part>| {
            let together = proposal.iter().chain([&part]);
            let actions: Vec<Action> = together.map(|part| part.action.clone()).collect();
            let combined = charter.and_then(|charter| charter.combined_procedure(&actions));
            actions.len() <= MAX_ACTIONS && !matches!(combined, Some(Err(_)))
        };
        match proposals.iter_mut().find(has_room) {
            Some(proposal) => proposal.push(part),
            None => proposals.push(vec![part]),
        }
    }
    proposals
}

/// Orders the actions so that each finds what it needs. Members are removed last, so that a group always has some,
/// unless a limit requires that they make room first.
const fn rank(action: &Action, has_member_limit: bool) -> u8 {
    match action {
        Action::AppointHouse { .. } => 0,
        Action::ChangeRules { .. } | Action::AmendCharter { .. } => 1,
        Action::RemoveSeat { .. } if has_member_limit => 2,
        Action::ChangeSeat { .. } => 3,
        Action::AdmitSeat { .. } => 4,
        Action::Join { .. } => 5,
        Action::Appoint { .. } => 8,
        Action::RemoveSeat { .. } => 7,
        _ => 6,
    }
}

fn title(parts: &[Part]) -> String {
    let titles: Vec<&str> = parts
        .iter()
        .filter_map(|part| part.title.as_deref())
        .collect();
    let whole = titles.join("; ");
    if (1..=READABLE_TITLE).contains(&whole.len()) {
        return whole;
    }
    let summary = match titles.as_slice() {
        [] | [_] => whole,
        [first, others @ ..] => {
            let others = display::count(others.len() as u128, "other change");
            format!("{first}, and {others}")
        }
    };
    if (1..=MAX_TITLE).contains(&summary.len()) {
        return summary;
    }
    "Follow the federation's plan".to_owned()
}

/// Returns the actions for some edits of one group. An edit that has to wait for another gets none yet.
fn parts(
    edits: &[&Edit],
    record: &GroupRecord,
    file: &Snapshot,
    state: &GroupState,
    chain: &ChainState<'_>,
) -> Result<Vec<Part>, CliError> {
    let mut parts = Vec::new();
    let mut details: BTreeMap<u32, Vec<Detail>> = BTreeMap::new();
    for edit in edits {
        match edit.key {
            Key::Member { id, detail } => details.entry(id).or_default().push(detail),
            _ => parts.extend(oversight_part(edit, record, state, chain)),
        }
    }
    let current = &state.charter.charter;
    let next = next_rules(edits, file, state)?;
    for (id, details) in details {
        let Some(member) = file.member(id) else {
            continue;
        };
        let is_admission = member.is_listed && details.contains(&Detail::Seat);
        if is_admission && allows(current, member) {
            let seat = member.spec.clone();
            parts.push(Part::new(
                Action::AdmitSeat { seat },
                format!("Admit {}", member.spec.name),
            ));
        }
        if let Holder::Group { lead_time, .. } = member.spec.holder
            && details.contains(&Detail::Join)
        {
            let group = record.address.clone();
            parts.push(Part::new(
                Action::Join { group, lead_time },
                format!("Join {}", record.name),
            ));
        }
        parts.extend(seat_parts(member, &details, state));
    }
    if next != *current {
        let action = charter_action(&state.view, &state.charter, next);
        let title = rules_title(edits).map(str::to_owned);
        parts.push(Part { action, title });
    }
    Ok(parts)
}

/// False while a member group's lead time needs longer voting periods than the charter has.
fn allows(charter: &CharterSpec, member: &Member) -> bool {
    let Holder::Group { lead_time, .. } = member.spec.holder else {
        return true;
    };
    let agreed = AgreedFigures {
        max_lead_time_below: Some(lead_time),
        ..AgreedFigures::default()
    };
    charter.fits(&agreed).is_ok()
}

/// Returns `None` if the rules only get the reviews of an oversight group that the same proposal appoints.
fn rules_title(edits: &[&Edit]) -> Option<&'static str> {
    let appoints = edits
        .iter()
        .any(|edit| matches!(edit.key, Key::Overseer(_)) && edit.to.is_some());
    let mut rules = edits
        .iter()
        .filter(|edit| matches!(edit.key, Key::Rules(_)));
    if appoints && rules.clone().all(|edit| edit.overseer().is_some()) {
        return None;
    }
    if rules.all(|edit| matches!(edit.key, Key::Rules(RuleKey::Account(_)))) {
        return Some("Change the relayer's account");
    }
    Some("Change the rules")
}

fn oversight_part(
    edit: &Edit,
    record: &GroupRecord,
    state: &GroupState,
    chain: &ChainState<'_>,
) -> Option<Part> {
    let own = &record.name;
    Some(match (&edit.key, &edit.to) {
        (Key::Overseer(address), Some(Value::ResponseTime(time))) => Part::new(
            Action::AppointHouse {
                group: address.clone(),
                response_time: *time,
            },
            format!("Ask {} to review our decisions", chain.name(address)),
        ),
        (Key::Overseer(address), None) => {
            // Only the oversight group can end a link that it has accepted.
            let mut offers = state
                .houses
                .iter()
                .filter(|link| link.state == LinkState::Offered);
            let offer = offers.find(|link| link.group == *address)?;
            Part::new(
                Action::DismissHouse {
                    group: offer.group.clone(),
                },
                format!("Withdraw our request to {}", chain.name(address)),
            )
        }
        (Key::Acceptance(_), Some(Value::ResponseTime(time))) => Part::new(
            Action::BecomeHouse {
                group: record.address.clone(),
                response_time: *time,
            },
            format!("Review the decisions of {own}"),
        ),
        (Key::Acceptance(_), None) => Part::new(
            Action::EndReview {
                group: record.address.clone(),
            },
            format!("Stop reviewing the decisions of {own}"),
        ),
        _ => return None,
    })
}

/// Returns the actions about a member who has a seat.
fn seat_parts(member: &Member, details: &[Detail], state: &GroupState) -> Vec<Part> {
    let Some(seat) = member.seat.and_then(|seat| state.seats.get(&seat)) else {
        return Vec::new();
    };
    let spec = &member.spec;
    let name = &spec.name;
    if !member.is_listed {
        return vec![Part::new(
            Action::RemoveSeat { seat: seat.seat },
            format!("Remove {name}"),
        )];
    }
    let is_edited = |detail| details.contains(&detail);
    let mut parts = Vec::new();
    let weight = spec.weight.unwrap_or(1);
    let mut edited = vec![
        Detail::Name,
        Detail::Holder,
        Detail::Standing,
        Detail::Weight,
    ];
    edited.retain(|detail| is_edited(*detail));
    let title = match edited.as_slice() {
        [] => None,
        [Detail::Name] => Some(format!("Correct the name of {name}")),
        [Detail::Holder] => Some(format!("Change the wallet of {name}")),
        [Detail::Weight] => Some(format!("Give {name} {}", display::count(weight, "vote"))),
        _ => Some(format!("Change the membership of {name}")),
    };
    if let Some(title) = title {
        let change = Action::ChangeSeat {
            seat: seat.seat,
            revision: seat.revision,
            name: is_edited(Detail::Name).then(|| name.clone()),
            standing: is_edited(Detail::Standing).then_some(spec.standing),
            holder: is_edited(Detail::Holder).then(|| spec.holder.clone()),
            weight: is_edited(Detail::Weight).then_some(weight),
        };
        parts.push(Part::new(change, title));
    }
    if is_edited(Detail::Representative) {
        parts.push(if member.is_representative {
            Part::new(Action::appoint(seat.seat), format!("{name} speaks for us"))
        } else {
            Part::new(
                Action::release(seat.seat),
                format!("{name} no longer speaks for us"),
            )
        });
    }
    parts
}

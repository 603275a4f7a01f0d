//! The steps of a deployment that need a vote: accepting a seat in a joint group, appointing representatives, and
//! agreeing on oversight.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_api::msg::LinkState;
use folkmoot_protocol::reference::Reference;

use super::federation::Federation;
use super::group::Group;
use crate::CliError;
use crate::chain::reader::Reader;
use crate::chain::session::Session;

/// A proposal that a group has to pass to complete the deployment.
#[derive(Debug, Clone)]
pub struct Decision {
    pub group: String,
    pub address: String,
    pub title: String,
    pub actions: Vec<Action>,
}

/// Returns the decisions that the groups still have to make.
pub async fn pending_decisions(
    session: &Session,
    federation: &Federation,
    addresses: &BTreeMap<String, String>,
) -> Result<Vec<Decision>, CliError> {
    let mut decisions = Vec::new();
    for group in &federation.groups {
        let Some(address) = addresses.get(&group.name) else {
            continue;
        };
        let decision = |title: String, actions| Decision {
            group: group.name.clone(),
            address: address.clone(),
            title: fit_title(title),
            actions,
        };
        let (names, joins) = joins(session, federation, addresses, &group.name).await?;
        if !joins.is_empty() {
            decisions.push(decision(format!("Join {}", names.join(", ")), joins));
        }
        let reader = Reader::new(&session.client, address);
        let (names, appointments) = appointments(&reader, group).await?;
        let verb = if names.len() == 1 { "speaks" } else { "speak" };
        if !appointments.is_empty() {
            let title = format!("{} {verb} for us", names.join(", "));
            decisions.push(decision(title, appointments));
        }
        decisions.extend(oversight(session, addresses, group, address).await?);
    }
    Ok(decisions)
}

/// Returns the decisions that a group and its oversight group still have to make.
async fn oversight(
    session: &Session,
    addresses: &BTreeMap<String, String>,
    group: &Group,
    address: &str,
) -> Result<Vec<Decision>, CliError> {
    let Some(oversight) = &group.oversight else {
        return Ok(Vec::new());
    };
    let overseer_address = oversight.address(addresses);
    let reviewed = Reader::new(&session.client, address);
    let overseer = Reader::new(&session.client, overseer_address);
    let overseer_name = overseer.group().await?.name;
    let appointment = Decision {
        group: group.name.clone(),
        address: address.to_owned(),
        title: fit_title(format!("Ask {overseer_name} to review our decisions")),
        actions: oversight.appointment(&reviewed, overseer_address).await?,
    };
    let acceptance = Decision {
        group: overseer_name,
        address: overseer_address.to_owned(),
        title: fit_title(format!("Review the decisions of {}", group.name)),
        actions: oversight.acceptance(&overseer, address).await?,
    };
    let mut decisions = vec![appointment, acceptance];
    decisions.retain(|decision| !decision.actions.is_empty());
    Ok(decisions)
}

/// Replaces a title that is too long for the contract.
fn fit_title(title: String) -> String {
    match title.len() {
        0..=MAX_TITLE => title,
        _ => "As the federation was deployed".to_owned(),
    }
}

async fn joins(
    session: &Session,
    federation: &Federation,
    addresses: &BTreeMap<String, String>,
    name: &str,
) -> Result<(Vec<String>, Vec<Action>), CliError> {
    let (mut names, mut joins) = (vec![], vec![]);
    for above in &federation.groups {
        let Some((_, lead_time)) = above.member_groups().find(|(member, _)| *member == name) else {
            continue;
        };
        let (Some(own), Some(address)) = (addresses.get(name), addresses.get(&above.name)) else {
            continue;
        };
        let seat = Reader::new(&session.client, address).seat_of(own).await?;
        // There is nothing to accept if the seat was removed or never offered.
        if seat.is_some_and(|seat| seat.link == Some(LinkState::Offered)) {
            names.push(above.name.clone());
            joins.push(Action::Join {
                group: address.clone(),
                lead_time,
            });
        }
    }
    Ok((names, joins))
}

async fn appointments(
    reader: &Reader<'_>,
    group: &Group,
) -> Result<(Vec<String>, Vec<Action>), CliError> {
    if group.representatives.is_empty() {
        return Ok((vec![], vec![]));
    }
    let appointed = reader.representatives().await?;
    let seats = reader.seats().await?;
    // A private group's names aren't on the chain, but its first seats are in the file's order.
    let missing = seats.iter().filter_map(|seat| {
        let name = match Reference::parse(&seat.name) {
            Some(_) => {
                &group
                    .seats
                    .get((seat.seat.0 as usize).checked_sub(1)?)?
                    .name
            }
            None => &seat.name,
        };
        let is_missing = group.representatives.contains(name)
            && seat.left_at.is_none()
            && !appointed.iter().any(|other| other.seat == seat.seat);
        is_missing.then(|| (name.clone(), Action::appoint(seat.seat)))
    });
    Ok(missing.unzip())
}

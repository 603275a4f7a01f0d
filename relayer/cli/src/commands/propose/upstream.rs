//! Finds the way from a member's group to a joint group that may be several levels above it.

use std::collections::{BTreeSet, VecDeque};

use folkmoot_api::msg::{LinkState, Origin, ProposalSpec, ProposalView, SeatView, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_services::membership::request_to_propose;

use crate::chain::reader::{Reader, query_each};
use crate::{CliError, display};

/// The groups through which a member reaches a joint group.
#[derive(Debug)]
pub struct Route {
    /// The group in which she has a seat.
    pub own: String,
    /// The joint groups between her group and the target, lowest first.
    between: Vec<String>,
    target: String,
    pub is_representative: bool,
}

impl Route {
    /// Searches upwards from a group that the member has named. If no way leads to `target`, the route has one step, so
    /// that the contract explains what is missing.
    pub async fn from_group(
        own: &Reader<'_>,
        target: &str,
        wallet: &str,
    ) -> Result<Self, CliError> {
        Ok(Self {
            own: own.address().to_owned(),
            between: groups_between(own, target).await?,
            target: target.to_owned(),
            is_representative: is_representative(own, wallet).await?,
        })
    }

    /// Searches downwards for the nearest group in which the wallet can propose. A group that it represents comes first.
    ///
    /// # Errors
    /// Several groups are equally suitable.
    pub async fn find(target: &Reader<'_>, wallet: &str) -> Result<Option<Self>, CliError> {
        let mut seen = BTreeSet::from([target.address().to_owned()]);
        // Each path starts at the lowest group, and leaves out the target.
        let mut level = vec![Vec::<String>::new()];
        while !level.is_empty() {
            let mut below = Vec::new();
            for path in &level {
                let joint = path.first().map_or(target.address(), String::as_str);
                for member in member_groups(&target.of(joint)).await? {
                    if seen.insert(member.clone()) {
                        below.push([vec![member], path.clone()].concat());
                    }
                }
            }
            let routes = query_each(target.client(), &below, async |client, path| {
                Self::along(&Reader::new(client, target.address()), path, wallet).await
            });
            let mut routes: Vec<Self> = routes.await?.into_iter().flatten().collect();
            if routes.iter().any(|route| route.is_representative) {
                routes.retain(|route| route.is_representative);
            }
            if routes.len() > 1 {
                return Err(ambiguity(target, &routes).await?);
            }
            if let Some(only) = routes.pop() {
                return Ok(Some(only));
            }
            level = below;
        }
        Ok(None)
    }

    /// Returns `None` unless the wallet votes in the path's lowest group, or represents it.
    async fn along(
        target: &Reader<'_>,
        path: &[String],
        wallet: &str,
    ) -> Result<Option<Self>, CliError> {
        let Some((own, between)) = path.split_first() else {
            return Ok(None);
        };
        let reader = target.of(own);
        let Some(seat) = if_readable(reader.seat_of(wallet).await)?.flatten() else {
            return Ok(None);
        };
        let is_representative = is_representative(&reader, wallet).await?;
        Ok(
            (is_representative || seat.standing == Standing::Core).then(|| Self {
                own: own.clone(),
                between: between.to_vec(),
                target: target.address().to_owned(),
                is_representative,
            }),
        )
    }

    /// Returns the nearest joint group, and the proposal to open there. Each group in between votes on passing it on.
    pub fn first_step(&self, mut proposal: ProposalSpec) -> (String, ProposalSpec) {
        let mut target = self.target.clone();
        for between in self.between.iter().rev() {
            proposal = request_to_propose(&target, proposal);
            target = between.clone();
        }
        (target, proposal)
    }
}

/// Returns the member group that opened a joint proposal, if the wallet belongs to that group.
///
/// # Errors
/// A member group opened the proposal, and the wallet has a seat neither there nor in the joint group.
pub async fn proposing_group(
    joint: &Reader<'_>,
    proposal: &ProposalView,
    wallet: &str,
) -> Result<Option<String>, CliError> {
    let Origin::Own { seat } = proposal.origin else {
        return Ok(None);
    };
    let proposer = joint.seat(seat).await?;
    let Holder::Group { address, .. } = proposer.holder else {
        return Ok(None);
    };
    let own = if_readable(joint.of(&address).seat_of(wallet).await)?.flatten();
    if own.is_none() && joint.seat_of(wallet).await?.is_none() {
        return Err(CliError::refused(format!(
            "{} opened this proposal, so only that group can change it. You are not one of its members",
            display::line(&proposer.name)
        )));
    }
    Ok(own.map(|_| address))
}

pub async fn is_representative(group: &Reader<'_>, wallet: &str) -> Result<bool, CliError> {
    let own = group.require_seat(wallet).await?.seat;
    let representatives = group.representatives().await?;
    Ok(representatives.iter().any(|seat| seat.seat == own))
}

async fn groups_between(own: &Reader<'_>, target: &str) -> Result<Vec<String>, CliError> {
    let mut seen = BTreeSet::new();
    let mut waiting = VecDeque::from([Vec::<String>::new()]);
    while let Some(path) = waiting.pop_front() {
        let last = path.last().map_or(own.address(), String::as_str);
        let links = own.of(last).uplinks().await?;
        for link in links {
            if link.group == target {
                return Ok(path);
            }
            if seen.insert(link.group.clone()) {
                waiting.push_back([path.clone(), vec![link.group]].concat());
            }
        }
    }
    Ok(Vec::new())
}

/// Lists the groups that have joined `joint`. It doesn't read the seats of a group that has only people.
pub async fn member_groups(joint: &Reader<'_>) -> Result<Vec<String>, CliError> {
    let view = if_readable(joint.group().await)?;
    if view.is_none_or(|view| view.max_lead_time.is_none()) {
        return Ok(Vec::new());
    }
    let has_joined =
        |seat: &SeatView| seat.left_at.is_none() && seat.link == Some(LinkState::Linked);
    let seats = joint.seats().await?.into_iter().filter(has_joined);
    let groups = seats.filter_map(|seat| match seat.holder {
        Holder::Group { address, .. } => Some(address),
        _ => None,
    });
    Ok(groups.collect())
}

/// Returns `None` for a group that is private or on another site, where the member can't have a seat to use.
pub fn if_readable<T>(answer: Result<T, CliError>) -> Result<Option<T>, CliError> {
    match answer {
        Ok(answer) => Ok(Some(answer)),
        Err(CliError::Chain(error)) if error.is_retry() => Err(CliError::Chain(error)),
        Err(_) => Ok(None),
    }
}

async fn ambiguity(target: &Reader<'_>, routes: &[Route]) -> Result<CliError, CliError> {
    let mut lines = vec![format!(
        "you belong to {} through several groups, so choose one:",
        display::line(&target.name().await?)
    )];
    for route in routes {
        let name = display::line(&target.of(&route.own).name().await?);
        lines.push(format!("--through {} for {name}", route.own));
    }
    Ok(CliError::refused(lines.join("\n")))
}

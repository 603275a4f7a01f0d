//! Sets up a members-only group of 200 with dues, whose members have passkeys.

use std::sync::Arc;

use folkmoot_group::msg::{ProposalView, QueryMsg};

use super::voter::Voter;
use crate::common::Failure;
use crate::group_size::bulk::Bulk;
use crate::group_size::site::Site;
use crate::group_size::{member, setup};
use crate::subscribers::Population;

const MEMBERS: usize = 200;
/// Only half of the members vote, so that no proposal is decided early.
pub const MAX_VOTERS: usize = MEMBERS / 2;

/// Creates a group with open proposals, and returns it with all of its members.
pub async fn found(
    site: &Site,
    bulk: &mut Bulk,
    template: &str,
    proposals: usize,
) -> Result<(Population, Vec<Voter>), Failure> {
    bulk.instantiate(template, |_| {}).await?;
    let members = (1..=MEMBERS).map(|seat| Voter::new(site, &bulk.group, seat));
    let mut members: Vec<_> = members.collect();
    bulk.found_with_wallets(template, members.iter().map(Voter::wallet).collect())
        .await?;
    let mut club = Population {
        address: bulk.group.clone(),
        keys: members.iter().map(Voter::key).collect(),
        proposals: Vec::new(),
    };
    for _ in 0..proposals {
        club.proposals
            .push(bulk.propose(vec![Vec::new()], 0).await?);
    }
    site.catch_up().await?;
    let mut officer = member::visitor(site, 0).await;
    members[0].sign_in(&mut officer).await?;
    setup::set_dues(&mut officer, &club.address).await;
    Ok((club, members))
}

/// Signs in the last members of a group. The first members also have accounts, unlike most people.
pub async fn sign_in(
    site: &Site,
    mut members: Vec<Voter>,
    count: usize,
) -> Result<Vec<Arc<Voter>>, Failure> {
    let mut browser = member::visitor(site, 0).await;
    let mut voters = Vec::new();
    for mut voter in members.split_off(MEMBERS - count.clamp(1, MAX_VOTERS)) {
        voter.sign_in(&mut browser).await?;
        voters.push(Arc::new(voter));
    }
    Ok(voters)
}

/// Returns how many ballots the chain has counted on a group's proposals.
pub async fn counted_ballots(site: &Site, club: &Population) -> Result<u128, Failure> {
    let client = site.client().await?;
    let mut counted = 0;
    for &proposal in &club.proposals {
        let query = QueryMsg::ProposalView { proposal };
        let view: ProposalView = client.smart(&club.address, &query).await?;
        let seats = view.tally.seats;
        counted += seats.yes + seats.no + seats.abstain;
    }
    Ok(counted)
}

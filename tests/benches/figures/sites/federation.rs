//! A joint venture on the first of several sites, formed with partner links as members would form it.

use std::path::Path;
use std::time::Duration;

use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_group::msg::{
    BallotView, Cast, ExecuteMsg, GroupView, LinkState, ProposalId, ProposalSpec, ProposalView,
    QueryMsg, SeatId, SeatView, Text,
};
use folkmoot_rules::Signal;
use futures::future::try_join_all;
use harness::builders::ethereum;
use tempfile::TempDir;

use super::partner::Partner;
use super::wait::eventually;
use crate::common::Failure;
use crate::group_size::data;

const NAME: &str = "Federation";
const MAX_SITES: usize = 20;
/// Every group needs members on both sides of a vote.
const MIN_MEMBERS: usize = 5;
/// A measurement ends when a poll sees the vote, so this is short.
const VOTE_POLL: Duration = Duration::from_millis(10);

pub struct Federation {
    /// In the order of their seats in the joint group.
    pub partners: Vec<Partner>,
    pub joint: String,
    /// The members' keys, in the order of their seats.
    pub keys: Vec<EthereumSigner>,
    /// Comes last, so that the sites stop before it is deleted.
    _folder: TempDir,
}

impl Federation {
    /// Starts a site for each size, with a group of that many members.
    pub async fn start(binary: &Path, sizes: &[usize]) -> Result<Self, Failure> {
        if !(2..=MAX_SITES).contains(&sizes.len()) || sizes.iter().any(|size| *size < MIN_MEMBERS) {
            let limits = format!("2 to {MAX_SITES} sites with at least {MIN_MEMBERS} voters each");
            return Err(format!("expected {limits}, got {sizes:?}").into());
        }
        let folder = tempfile::tempdir()?;
        let homes = (0..sizes.len()).map(|site| folder.path().join(site.to_string()));
        let homes: Vec<_> = homes.collect();
        let starts = homes.iter().zip(sizes);
        let starts = starts.map(|(home, members)| Partner::start(binary, home, *members));
        let partners = try_join_all(starts).await?;
        let joint = form(&partners).await?;
        let most = sizes.iter().copied().max().unwrap_or_default();
        let keys = (1..=most).map(|member| ethereum(&data::key_name(member)));
        Ok(Self {
            partners,
            joint,
            keys: keys.collect(),
            _folder: folder,
        })
    }

    /// Opens a joint proposal for the first group, and returns its number.
    pub async fn propose(&self, nth: usize) -> Result<ProposalId, Failure> {
        let bulk = &self.partners[0].bulk;
        let proposal = ProposalSpec {
            title: data::title(nth),
            text: Text::Stored(data::text(nth)),
            actions: Vec::new(),
            parties: Vec::new(),
        };
        let group = self.joint.clone();
        bulk.send_public(&[ExecuteMsg::ProposeUpstream { group, proposal }])
            .await?;
        let view: GroupView = bulk.client.smart(&self.joint, &QueryMsg::Group {}).await?;
        Ok(ProposalId(view.proposals))
    }

    pub async fn view(&self, proposal: ProposalId) -> Result<ProposalView, Failure> {
        let query = QueryMsg::ProposalView { proposal };
        Ok(self.partners[0]
            .bulk
            .client
            .smart(&self.joint, &query)
            .await?)
    }

    /// Waits until the joint group has counted a site's vote, and fails if that isn't the expected one.
    pub async fn wait_for_vote(
        &self,
        proposal: ProposalId,
        site: usize,
        expected: Signal,
    ) -> Result<(), Failure> {
        let seat = SeatId(u32::try_from(site)? + 1);
        let query = QueryMsg::Ballot { proposal, seat };
        let client = &self.partners[0].bulk.client;
        let look = async || Ok(client.smart(&self.joint, &query).await?);
        let counted: BallotView = eventually("a group's vote was counted", VOTE_POLL, look).await?;
        match counted.cast {
            Cast::Upstream { ballot, .. } if ballot.signal() == expected => Ok(()),
            cast => Err(format!("site {site} voted {cast:?}, not {expected:?}").into()),
        }
    }
}

/// Returns the joint group's address, once every partner has joined.
async fn form(partners: &[Partner]) -> Result<String, Failure> {
    let (host, others) = partners.split_first().ok_or("no site")?;
    let names: Vec<_> = (1..partners.len())
        .map(|site| format!("Cooperative {site}"))
        .collect();
    let mut start = vec!["venture", "start", host.group(), "--name", NAME];
    start.extend(names.iter().flat_map(|name| ["--partner", name.as_str()]));
    let plan = host.run(&start).await?;
    for (number, partner) in others.iter().enumerate() {
        let link = plan["links"][number]["link"].as_str().ok_or("no link")?;
        partner
            .run(&["venture", "accept", partner.group(), link])
            .await?;
    }
    try_join_all(partners.iter().map(|partner| partner.join(NAME))).await?;
    let plan = host.run(&["venture", "list"]).await?;
    let joint = plan["venture"].as_str().ok_or("no venture")?;
    for seat in (1..).map(SeatId).take(partners.len()) {
        eventually("a partner joined", Duration::from_millis(200), async || {
            let view: SeatView = host
                .bulk
                .client
                .smart(joint, &QueryMsg::Seat { seat })
                .await?;
            Ok((view.link == Some(LinkState::Linked)).then_some(()))
        })
        .await?;
    }
    try_join_all(partners.iter().map(|partner| partner.site.catch_up())).await?;
    Ok(joint.to_owned())
}

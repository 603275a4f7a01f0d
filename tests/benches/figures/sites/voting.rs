//! One group's vote on a joint decision. Its members are evenly divided, so that the last ballot decides.

use std::time::Duration;

use folkmoot_group::msg::{ProposalId, ProposalView, QueryMsg, SignedBallot, UplinkView};
use folkmoot_rules::Choice;
use futures::future::try_join_all;

use super::federation::Federation;
use super::partner::Partner;
use super::wait::eventually;
use crate::common::{Failure, ballot, pick, varied_vote};

/// For each site.
const CONNECTIONS: usize = 8;
const POLL: Duration = Duration::from_millis(50);

pub struct Vote<'a> {
    partner: &'a Partner,
    mirror: ProposalId,
    http: reqwest::Client,
    /// In random order. One in ten abstains, and one in five has a reason.
    others: Vec<SignedBallot>,
    last: SignedBallot,
}

impl<'a> Vote<'a> {
    /// Waits until a site has opened its vote, and signs every member's ballot.
    pub async fn prepare(
        federation: &'a Federation,
        site: usize,
        proposal: ProposalId,
        last_choice: Choice,
    ) -> Result<Self, Failure> {
        let partner = &federation.partners[site];
        let view = mirror(partner, proposal).await?;
        let salt = proposal.0 * 100 + site as u64 * 4;
        let mut voters: Vec<_> = (0..partner.members).collect();
        voters.sort_by_key(|voter| pick(*voter, salt, usize::MAX));
        let last_voter = voters.pop().ok_or("no voter")?;
        let on_each_side = voters.len() * 9 / 20;
        let sign = |voter: usize, choice: Choice| {
            let (_, reason) = varied_vote(voter, salt);
            let key = &federation.keys[voter];
            ballot(
                &partner.bulk.client,
                partner.group(),
                &view,
                key,
                choice,
                &reason,
            )
        };
        let choices = [Choice::Yes, Choice::No]
            .into_iter()
            .cycle()
            .take(2 * on_each_side);
        let choices = choices.chain(std::iter::repeat(Choice::Abstain));
        let mut cast: Vec<_> = voters.into_iter().zip(choices).collect();
        cast.sort_by_key(|(voter, _)| pick(*voter, salt + 3, usize::MAX));
        let others = cast.into_iter().map(|(voter, choice)| sign(voter, choice));
        Ok(Self {
            partner,
            mirror: view.proposal,
            http: harness::http::client(),
            others: others.collect::<Result<_, _>>()?,
            last: sign(last_voter, last_choice)?,
        })
    }

    pub async fn post_others(&self) -> Result<(), Failure> {
        let lanes = (0..CONNECTIONS).map(|lane| async move {
            for ballot in self.others.iter().skip(lane).step_by(CONNECTIONS) {
                self.post(ballot).await?;
            }
            Ok::<(), Failure>(())
        });
        try_join_all(lanes).await.map(drop)
    }

    pub async fn post_last(&self) -> Result<(), Failure> {
        self.post(&self.last).await
    }

    async fn post(&self, ballot: &SignedBallot) -> Result<(), Failure> {
        let (site, group) = (self.partner.site.origin(), self.partner.group());
        let url = format!(
            "{site}/api/v1/groups/{group}/proposals/{}/ballots",
            self.mirror
        );
        let response = self.http.post(url).json(ballot).send().await?;
        if !response.status().is_success() {
            return Err(format!("a ballot was refused: {}", response.text().await?).into());
        }
        Ok(())
    }

    /// Returns the yes, no and abstain votes that the group's chain has counted.
    async fn counted(&self) -> Result<[u128; 3], Failure> {
        let query = QueryMsg::ProposalView {
            proposal: self.mirror,
        };
        let client = &self.partner.bulk.client;
        let view: ProposalView = client.smart(self.partner.group(), &query).await?;
        let seats = view.tally.seats;
        Ok([seats.yes, seats.no, seats.abstain])
    }

    pub async fn wait_for_others(&self) -> Result<(), Failure> {
        eventually("the ballots were counted", POLL, async || {
            let counted: u128 = self.counted().await?.iter().sum();
            Ok((counted == self.others.len() as u128).then_some(()))
        })
        .await
    }

    /// Fails unless the chain has counted exactly the ballots that were signed.
    pub async fn check_tally(&self) -> Result<(), Failure> {
        let all = || self.others.iter().chain([&self.last]);
        let expected = [Choice::Yes, Choice::No, Choice::Abstain]
            .map(|choice| all().filter(|ballot| ballot.choice == choice).count() as u128);
        match self.counted().await? {
            counted if counted == expected => Ok(()),
            counted => Err(format!("the chain counted {counted:?}, not {expected:?}").into()),
        }
    }
}

/// The group knows the joint group by its address, or by its proxy's.
async fn mirror(partner: &Partner, proposal: ProposalId) -> Result<ProposalView, Failure> {
    let (client, group) = (&partner.bulk.client, partner.group());
    let uplinks = QueryMsg::Uplinks {
        start_after: None,
        limit: None,
    };
    let mut uplinks: Vec<UplinkView> = client.smart(group, &uplinks).await?;
    let query = QueryMsg::MirrorOf {
        group: uplinks.pop().ok_or("the group has joined nothing")?.group,
        proposal,
    };
    let look = async || Ok(client.smart(group, &query).await?);
    eventually("the group's vote opened", POLL, look).await
}

//! Sets up a federation: three groups of three members, which are the members of a joint group.

use anyhow::{Context, Result, ensure};
use cosmos_sdk_proto::Any;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, ProposalView, SeatSpec, Standing, Text};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_chain::TxResult;
use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_rules::{Choice, ProposalId, Status};

use super::accounts;
use super::chain::Sender;
use super::groups::{Founder, Group, INTERNAL, JOINT, charter};
use super::lifecycle::Fixture;

/// The number of members who vote in each group.
const ACTING: usize = 2;
/// The joint group's initial balance.
const TREASURY: u128 = 100_000;

/// A member group of the joint group.
pub struct MemberGroup<'m> {
    pub(super) group: Group,
    members: &'m [Member],
}

/// A member. One without a wallet votes by transaction, and any other by signed ballot.
pub struct Member {
    /// Sends transactions.
    pub account: Option<Sender>,
    /// Signs ballots.
    pub wallet: Option<EthereumSigner>,
}

/// The joint group and its three member groups.
pub struct Federation<'m> {
    pub(super) children: Vec<MemberGroup<'m>>,
    pub(super) joint: Group,
}

impl Member {
    fn seat(&self, number: usize) -> SeatSpec {
        let account = self
            .account
            .as_ref()
            .map(|own| Wallet::Cosmos(own.address.clone()));
        let wallet = self
            .wallet
            .as_ref()
            .map(|own| Wallet::Ethereum(own.address()));
        accounts::seat(number, account.into_iter().chain(wallet).collect())
    }
}

impl MemberGroup<'_> {
    /// The member who opens proposals.
    pub(super) fn representative(&self) -> Result<&Sender> {
        let with_account = self
            .members
            .iter()
            .find_map(|member| member.account.as_ref());
        with_account.context("a member has to have an account")
    }

    fn acting(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().take(ACTING)
    }
}

impl<'m> Federation<'m> {
    /// Creates the four groups, and has each member group join the joint group.
    pub async fn create(
        name: &str,
        founder: &Founder<'_>,
        fixture: &Fixture<'_>,
        members: &'m [Vec<Member>],
    ) -> Result<Self> {
        let account = &fixture.relayer.address;
        let mut children = vec![];
        for (number, members) in members.iter().enumerate() {
            let seats = members.iter().enumerate();
            let seats = seats
                .map(|(number, member)| member.seat(number + 1))
                .collect();
            let name = format!("{name} {number}");
            let (group, _) = founder
                .found(&name, charter(INTERNAL, account), seats)
                .await?;
            children.push(MemberGroup { group, members });
        }
        let seats = children.iter().enumerate().map(|(number, child)| SeatSpec {
            name: format!("group {number}"),
            holder: Holder::Group {
                address: child.group.address.clone(),
                lead_time: INTERNAL,
            },
            standing: Standing::Core,
            weight: None,
        });
        let (joint, _) = founder
            .found(name, charter(JOINT, account), seats.collect())
            .await?;
        let federation = Self { children, joint };
        federation.join(fixture).await?;
        let funding = federation
            .joint
            .contribute(account, TREASURY, &fixture.chain.denom)?;
        let what = "filling the joint treasury";
        fixture
            .chain
            .send_and_wait(fixture.relayer, what, vec![funding])
            .await?;
        Ok(federation)
    }

    /// Has each member group vote to join, with its first member as representative.
    async fn join(&self, fixture: &Fixture<'_>) -> Result<()> {
        let spec = ProposalSpec {
            title: "Join".to_owned(),
            text: Text::None,
            actions: vec![
                Action::Join {
                    group: self.joint.address.clone(),
                    lead_time: INTERNAL,
                },
                Action::appoint(1),
            ],
            parties: vec![],
        };
        for child in &self.children {
            let by = child.representative()?;
            let propose = ExecuteMsg::Propose {
                proposal: spec.clone(),
            };
            let propose = child.group.call(&by.address, &propose)?;
            fixture
                .chain
                .send_and_wait(by, "proposing to join", vec![propose])
                .await?;
            let proposal_view = child.group.proposal(fixture.chain, ProposalId(1)).await?;
            self.vote(fixture, child, &proposal_view).await?;
            let execute = ExecuteMsg::Execute {
                proposal: ProposalId(1),
            };
            let execute = child.group.call(&fixture.relayer.address, &execute)?;
            fixture
                .chain
                .send_and_wait(fixture.relayer, "joining", vec![execute])
                .await?;
            let view = child.group.proposal(fixture.chain, ProposalId(1)).await?;
            let failure = view.failure.unwrap_or_default();
            ensure!(
                view.status == Status::Executed,
                "joining is {:?}: {failure}",
                view.status
            );
        }
        Ok(())
    }

    /// Has two members vote, by transaction or signed ballot, and returns the transaction results.
    pub(super) async fn vote(
        &self,
        fixture: &Fixture<'_>,
        child: &MemberGroup<'_>,
        proposal_view: &ProposalView,
    ) -> Result<Vec<TxResult>> {
        let mut sent = vec![];
        for member in child.acting() {
            let Member {
                account: Some(voter),
                wallet: None,
            } = member
            else {
                continue;
            };
            let vote = ExecuteMsg::Vote {
                proposal: proposal_view.proposal,
                choice: Choice::Yes,
                reason: None,
            };
            let vote = child.group.call(&voter.address, &vote)?;
            sent.push(
                fixture
                    .chain
                    .send(voter, "voting in a group of three", vec![vote])
                    .await?,
            );
        }
        if sent.is_empty() {
            let carry = ballots(fixture, child, proposal_view)?;
            sent.push(
                fixture
                    .chain
                    .send(fixture.relayer, "carrying ballots", vec![carry])
                    .await?,
            );
        }
        fixture.chain.all(&sent).await
    }
}

/// Builds the message that submits the voting members' signed ballots.
pub(super) fn ballots(
    fixture: &Fixture<'_>,
    child: &MemberGroup<'_>,
    proposal_view: &ProposalView,
) -> Result<Any> {
    let mut ballots = vec![];
    for signer in child.acting().filter_map(|member| member.wallet.as_ref()) {
        let chain_id = fixture.chain.client.chain_id();
        ballots.push(accounts::ballot(
            signer,
            chain_id,
            &child.group.address,
            proposal_view,
        )?);
    }
    let proposal = proposal_view.proposal;
    let cast = ExecuteMsg::CastBallots { proposal, ballots };
    child.group.call(&fixture.relayer.address, &cast)
}

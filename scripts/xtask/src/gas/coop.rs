//! A group with bylaws and a ballot box. Members act by orders with EIP-712 signatures, which a relayer submits.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use cosmwasm_std::{Empty, HexBinary};
use folkmoot_api::action::Action;
use folkmoot_api::ballot_box::{BoxQuery, Request, VoteStage, VoteView};
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::limits::MAX_BATCH;
use folkmoot_api::msg::{ExecuteMsg, OrderPlace, ProposalSpec, SignedOrder, Text};
use folkmoot_api::wallet::Wallet;
use folkmoot_chain::{Node, TxResult, attribute, instantiate2};
use folkmoot_rules::{ProposalId, Ratio, SeatId, Seconds};
use folkmoot_wallets::sign_eip712;
use serde_json::{from_value, json};

use super::accounts;
use super::groups::{Code, Founder, Group, charter};

/// The benchmark waits for this period in real time, as it does for the voting period.
const NOTICE: Seconds = Seconds(10);
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// Enough polls for five minutes.
const MAX_POLLS: usize = 1_500;

pub struct Coop<'a> {
    pub founder: &'a Founder<'a>,
    pub group: Group,
    pub ballot_box: String,
    name: &'static str,
    members: u32,
    /// The number of the last order.
    orders: u64,
}

impl<'a> Coop<'a> {
    /// Creates a group whose board has this many places, and a ballot box for it.
    pub async fn create(
        founder: &'a Founder<'a>,
        box_code: &Code,
        name: &'static str,
        members: u32,
        places: u32,
        voting: Seconds,
    ) -> Result<Self> {
        let (funder, salt) = (
            founder.funder,
            format!("{name} box, {}, {}", founder.pinned, box_code.id),
        );
        let create = instantiate2(
            &funder.address,
            None,
            box_code.id,
            name,
            &Empty {},
            vec![],
            salt.as_bytes(),
        )?;
        let result = founder
            .chain
            .send_and_wait(funder, "creating the ballot box", vec![create])
            .await?;
        let ballot_box = attribute(&result.events, "instantiate", "_contract_address")
            .context("the event has no address")?;
        let mut seats = vec![];
        for member in 1..=members as usize {
            let wallet = Wallet::Ethereum(accounts::ethereum(name, member)?.address());
            seats.push(accounts::seat(member, vec![wallet]));
        }
        let mut charter = charter(voting, &funder.address);
        charter
            .roles
            .push(from_value(json!({ "name": "board", "places": places }))?);
        let group = founder.found_large(name, charter, seats).await?;
        Ok(Self {
            founder,
            group,
            ballot_box: ballot_box.to_owned(),
            name,
            members,
            orders: 0,
        })
    }

    /// Returns bylaws under which nothing is secret.
    pub fn bylaws(&self) -> Result<Bylaws> {
        Ok(Bylaws {
            ballot_box: self.ballot_box.clone(),
            notice: NOTICE,
            notice_for: vec![],
            counting: Seconds::days(1),
            secret_for: vec![],
            secret_elections: false,
            secret_upstream: false,
            secret_on_demand: None,
            min_support: Ratio::new(1, 10)?,
            max_proxies: 2,
            recusal: true,
        })
    }

    /// Passes and executes a proposal by open ballot.
    pub async fn decide(&mut self, actions: Vec<Action>) -> Result<ProposalId> {
        let (chain, proposal) = (self.founder.chain, self.propose(actions).await?);
        let (view, mut ballots) = (self.group.proposal(chain, proposal).await?, vec![]);
        for member in 1..=self.members as usize / 2 + 1 {
            let key = accounts::ethereum(self.name, member)?;
            ballots.push(accounts::ballot(
                &key,
                chain.client.chain_id(),
                &self.group.address,
                &view,
            )?);
        }
        for ballots in ballots.chunks(MAX_BATCH).map(Vec::from) {
            self.call(&ExecuteMsg::CastBallots { proposal, ballots })
                .await?;
        }
        self.call(&ExecuteMsg::Execute { proposal }).await?;
        Ok(proposal)
    }

    pub async fn wait_for(&self, proposal: ProposalId, stage: VoteStage) -> Result<VoteView> {
        let query = BoxQuery::Vote {
            group: self.group.address.clone(),
            proposal,
        };
        for _ in 0..MAX_POLLS {
            let vote: VoteView = self
                .founder
                .chain
                .client
                .smart(&self.ballot_box, &query)
                .await?;
            if vote.stage == stage {
                return Ok(vote);
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        anyhow::bail!("vote {proposal} did not reach the stage {stage:?} within five minutes")
    }

    /// Opens a proposal. All have the group's name as their title.
    pub async fn propose(&mut self, actions: Vec<Action>) -> Result<ProposalId> {
        let proposal = ProposalSpec {
            title: self.name.to_owned(),
            text: Text::None,
            actions,
            parties: vec![],
        };
        let result = self
            .carry(None, vec![(1, ExecuteMsg::Propose { proposal })])
            .await?;
        let number = attribute(&result.events, "wasm-proposal_opened", "proposal");
        Ok(number.context("the event has no proposal id")?.parse()?)
    }

    pub async fn request(
        &mut self,
        proposal: ProposalId,
        requests: Vec<(u32, Request)>,
    ) -> Result<TxResult> {
        let view = self.group.proposal(self.founder.chain, proposal).await?;
        let acts = requests
            .into_iter()
            .map(|(member, request)| (member, ExecuteMsg::BallotBox { proposal, request }));
        self.carry(Some(view.content_hash), acts.collect()).await
    }

    /// Signs each member's order, and submits them in one transaction.
    async fn carry(
        &mut self,
        content_hash: Option<HexBinary>,
        acts: Vec<(u32, ExecuteMsg)>,
    ) -> Result<TxResult> {
        let client = &self.founder.chain.client;
        let place = OrderPlace {
            chain: client.chain_id(),
            group: &self.group.address,
            group_name: self.name,
            subject: self.name,
        };
        let (expires, mut orders) = (Seconds::days(1).after(client.status().await?.time), vec![]);
        for (member, act) in acts {
            self.orders += 1;
            let mut order = SignedOrder {
                seat: SeatId(member),
                act: Box::new(act),
                content_hash: content_hash.clone(),
                number: self.orders,
                expires,
                signatures: vec![],
            };
            let digest = order
                .fields(&order.act_json()?, &place)
                .context("no act")?
                .eip712_digest();
            order.signatures.push(sign_eip712(
                &accounts::ethereum(self.name, member as usize)?,
                &digest,
            )?);
            orders.push(order);
        }
        let result = self.call(&ExecuteMsg::CarryOrders { orders }).await?;
        let refused = attribute(&result.events, "wasm-order_refused", "reason");
        ensure!(refused.is_none(), "an order was refused: {refused:?}");
        Ok(result)
    }

    pub async fn call(&self, msg: &ExecuteMsg) -> Result<TxResult> {
        let Founder { chain, funder, .. } = self.founder;
        let call = self.group.call(&funder.address, msg)?;
        chain.send_and_wait(funder, self.name, vec![call]).await
    }
}

//! Measures secret ballots and their count. Each step is an order with an EIP-712 signature, which a relayer submits.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use cosmwasm_std::{Empty, HexBinary};
use folkmoot_api::action::{Action, ActionKind};
use folkmoot_api::ballot_box::{BoxQuery, Request, VoteStage, VoteView};
use folkmoot_api::bylaws::{Bylaws, Election, Method, Tellers};
use folkmoot_api::msg::{ExecuteMsg, OrderPlace, ProposalSpec, SignedOrder, Text};
use folkmoot_api::wallet::Wallet;
use folkmoot_audit::{read_ceremony, read_paper, read_record};
use folkmoot_booth::{Memory, Selection, TellerCode, encrypt, key_step, share};
use folkmoot_chain::{Node, TxResult, attribute, instantiate2};
use folkmoot_rules::{ProposalId, Ratio, SeatId, Seconds};
use folkmoot_wallets::sign_eip712;
use serde_json::{from_value, json};

use super::accounts;
use super::groups::{Code, Founder, Group, charter};
use super::operation::{Operation, Question};
use super::rows::Rows;

const NAME: &str = "secret ballots";
/// Every member stands in the election, and all vote in one batch.
const MEMBERS: u8 = 10;
const TELLERS: u8 = 5;
const THRESHOLD: u8 = 3;
/// The benchmark waits for these two periods in real time.
const NOTICE: Seconds = Seconds(10);
const VOTING: Seconds = Seconds(20);
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// Enough polls for one minute.
const MAX_POLLS: usize = 300;

struct Coop<'a> {
    founder: &'a Founder<'a>,
    group: Group,
    ballot_box: String,
    /// The number of the last order.
    orders: u64,
}

/// Measures a yes/no/abstain vote and an election, in a new group with a new ballot box.
pub async fn measure(founder: &Founder<'_>, box_code: &Code, rows: &mut Rows) -> Result<()> {
    let mut coop = Coop::create(founder, box_code).await?;
    coop.appoint_tellers().await?;
    let motion = coop.propose(vec![]).await?;
    let totals = coop
        .decide(motion, Question::YesNo, &Selection::Yes, rows)
        .await?;
    ensure!(totals == [10, 0], "the vote's totals are {totals:?}");

    let election = Election {
        role: "board".to_owned(),
        places: 3,
        method: Method::UpTo(3),
        outgoing: vec![],
    };
    let election = coop
        .propose(vec![Action::Elect(Box::new(election))])
        .await?;
    let candidacies = (1..=MEMBERS).map(|member| (member, Request::Stand(String::new())));
    coop.request(election, candidacies.collect()).await?;
    let marks = Selection::Candidates([1, 2, 3].map(seat).to_vec());
    let totals = coop
        .decide(election, Question::ThreeOfTen, &marks, rows)
        .await?;
    ensure!(
        totals == [10, 10, 10, 0, 0, 0, 0, 0, 0, 0],
        "the election's totals are {totals:?}"
    );
    Ok(())
}

fn seat(member: u8) -> SeatId {
    SeatId(member.into())
}

fn code(teller: u8) -> TellerCode {
    TellerCode::from_entropy([teller; 16])
}

impl<'a> Coop<'a> {
    async fn create(founder: &'a Founder<'a>, box_code: &Code) -> Result<Self> {
        let (funder, salt) = (
            founder.funder,
            format!("{}, {}", founder.pinned, box_code.id),
        );
        let create = instantiate2(
            &funder.address,
            None,
            box_code.id,
            NAME,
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
        for member in 1..=MEMBERS.into() {
            let wallet = Wallet::Ethereum(accounts::ethereum(NAME, member)?.address());
            seats.push(accounts::seat(member, vec![wallet]));
        }
        let mut charter = charter(VOTING, &funder.address);
        charter
            .roles
            .push(from_value(json!({ "name": "board", "places": 3 }))?);
        let (group, _) = founder.found(NAME, charter, seats).await?;
        Ok(Self {
            founder,
            group,
            ballot_box: ballot_box.to_owned(),
            orders: 0,
        })
    }

    /// Adopts bylaws, appoints the tellers and holds their key ceremony.
    async fn appoint_tellers(&mut self) -> Result<()> {
        let bylaws = Bylaws {
            ballot_box: self.ballot_box.clone(),
            notice: NOTICE,
            notice_for: vec![],
            counting: Seconds::days(1),
            secret_for: vec![ActionKind::Statement],
            secret_elections: true,
            secret_upstream: false,
            secret_on_demand: None,
            min_support: Ratio::new(1, 10)?,
            max_proxies: 2,
            recusal: true,
        };
        let tellers = Tellers {
            seats: (1..=TELLERS).map(seat).collect(),
            threshold: THRESHOLD,
        };
        let proposal = self
            .propose(vec![
                Action::AdoptBylaws(Box::new(bylaws)),
                Action::AppointTellers(tellers),
            ])
            .await?;
        let chain = self.founder.chain;
        let (view, mut ballots) = (self.group.proposal(chain, proposal).await?, vec![]);
        for member in 1..=MEMBERS.into() {
            let key = accounts::ethereum(NAME, member)?;
            ballots.push(accounts::ballot(
                &key,
                chain.client.chain_id(),
                &self.group.address,
                &view,
            )?);
        }
        self.call(&ExecuteMsg::CastBallots { proposal, ballots })
            .await?;
        self.call(&ExecuteMsg::Execute { proposal }).await?;
        for _ in 0..3 {
            let (ceremony, mut steps) = (
                read_ceremony(&chain.client, &self.group.address).await?,
                vec![],
            );
            for teller in 1..=TELLERS {
                let step = key_step(&ceremony, seat(teller), &code(teller), &Memory::default())?;
                steps.push((teller, step.request));
            }
            self.request(proposal, steps).await?;
        }
        Ok(())
    }

    /// Measures a vote's first batch of ballots, and the share that completes its count. Returns the totals.
    async fn decide(
        &mut self,
        id: ProposalId,
        question: Question,
        selection: &Selection,
        rows: &mut Rows,
    ) -> Result<Vec<u64>> {
        let (client, group) = (&self.founder.chain.client, self.group.address.clone());
        self.wait_for(id, VoteStage::Voting).await?;
        let (mut paper, mut ballots) = (
            read_paper(client, &group, id, seat(1), seat(1)).await?,
            vec![],
        );
        for member in 1..=MEMBERS {
            paper.seat = seat(member);
            ballots.push((member, encrypt(&paper, selection, [member; 32])?.request));
        }
        let result = self.request(id, ballots).await?;
        let gas = result.gas_used.div_ceil(MEMBERS.into());
        rows.record_gas(
            Operation::SecretBallot(question, MEMBERS.into()),
            gas,
            vec![result.hash],
        );

        self.wait_for(id, VoteStage::Counting).await?;
        let record = read_record(client, &group, id).await?;
        for teller in 1..=THRESHOLD {
            let prepared = share(&record, &code(teller), &Memory::default(), record.time)?;
            let result = self.request(id, vec![(teller, prepared.request)]).await?;
            if teller == THRESHOLD {
                rows.record(Operation::LastShare(question), &result);
            }
        }
        Ok(self.wait_for(id, VoteStage::Counted).await?.totals)
    }

    async fn wait_for(&self, proposal: ProposalId, stage: VoteStage) -> Result<VoteView> {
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
        anyhow::bail!("secret vote {proposal} did not reach the stage {stage:?} within a minute")
    }

    /// Opens a proposal. All have the group's name as their title.
    async fn propose(&mut self, actions: Vec<Action>) -> Result<ProposalId> {
        let proposal = ProposalSpec {
            title: NAME.to_owned(),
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

    async fn request(
        &mut self,
        proposal: ProposalId,
        requests: Vec<(u8, Request)>,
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
        acts: Vec<(u8, ExecuteMsg)>,
    ) -> Result<TxResult> {
        let client = &self.founder.chain.client;
        let place = OrderPlace {
            chain: client.chain_id(),
            group: &self.group.address,
            group_name: NAME,
            subject: NAME,
        };
        let (expires, mut orders) = (Seconds::days(1).after(client.status().await?.time), vec![]);
        for (member, act) in acts {
            self.orders += 1;
            let mut order = SignedOrder {
                seat: seat(member),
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
                &accounts::ethereum(NAME, member.into())?,
                &digest,
            )?);
            orders.push(order);
        }
        let result = self.call(&ExecuteMsg::CarryOrders { orders }).await?;
        let refused = attribute(&result.events, "wasm-order_refused", "reason");
        ensure!(refused.is_none(), "an order was refused: {refused:?}");
        Ok(result)
    }

    async fn call(&self, msg: &ExecuteMsg) -> Result<TxResult> {
        let Founder { chain, funder, .. } = self.founder;
        let call = self.group.call(&funder.address, msg)?;
        chain
            .send_and_wait(funder, "a step of a secret vote", vec![call])
            .await
    }
}

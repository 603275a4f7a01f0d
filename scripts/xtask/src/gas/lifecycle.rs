//! Measures a proposal's lifecycle in a single group: opening, voting and executing.

use anyhow::{Context, Result, ensure};
use cosmos_sdk_proto::Any;
use folkmoot_api::action::Action;
use folkmoot_api::limits::MAX_BATCH;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, ProposalView, SeatSpec, SignedBallot, Text};
use folkmoot_api::wallet::Wallet;
use folkmoot_chain::attribute;
use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_rules::{Choice, Status};

use super::accounts;
use super::chain::{Chain, Sender, Sent};
use super::groups::Group;
use super::operation::{Operation, Size, TEXTS};
use super::rows::Rows;
use super::vote_order::{turn, voters};

/// The amount that each proposal pays.
pub const PRICE: u128 = 500;
/// The sizes of the measured batches. Remaining ballots go in batches of the maximum size.
const BATCHES: [usize; 3] = [1, 10, 50];

/// A member, with either an account or an Ethereum wallet.
pub enum Member {
    /// Votes by transaction.
    Account(Sender),
    /// Signs ballots, which the relayer submits.
    Wallet(EthereumSigner),
}

impl Member {
    pub fn seat(&self, number: usize) -> SeatSpec {
        let wallet = match self {
            Self::Account(sender) => Wallet::Cosmos(sender.address.clone()),
            Self::Wallet(signer) => Wallet::Ethereum(signer.address()),
        };
        accounts::seat(number, vec![wallet])
    }
}

/// A group and its members, in voting order.
pub struct VotingGroup<'m> {
    pub group: Group,
    pub members: &'m [Member],
}

/// The chain and accounts that all measurements share.
pub struct Fixture<'c> {
    pub chain: &'c Chain,
    /// Submits signed ballots.
    pub relayer: &'c Sender,
    /// Receives the proposals' payments.
    pub payee: &'c str,
}

/// A broadcast transaction, the operation that it measures, and the number of ballots that share its gas.
type Measured = (Sent, Option<Operation>, u64);

impl Fixture<'_> {
    /// The standard proposal: one payment, with this text.
    pub fn proposal(&self, text: Text) -> ProposalSpec {
        ProposalSpec {
            title: "T".to_owned(),
            text,
            actions: vec![Action::Spend {
                to: self.payee.to_owned(),
                amount: cosmwasm_std::coins(PRICE, &self.chain.denom),
                cycle: None,
            }],
            parties: vec![],
        }
    }

    /// Measures the lifecycle for every text size in every group.
    pub async fn measure_lifecycles(
        &self,
        assemblies: &[VotingGroup<'_>],
        rows: &mut Rows,
    ) -> Result<()> {
        let paid_before = self.chain.balance(self.payee).await?;
        let opened = self.opened(assemblies, rows).await?;
        let mut sent = vec![];
        for ((assembly, size), proposal_view) in &opened {
            self.votes(assembly, *size, proposal_view, &mut sent)
                .await?;
        }
        for ((assembly, size), proposal_view) in &opened {
            let execute = ExecuteMsg::Execute {
                proposal: proposal_view.proposal,
            };
            let by = assembly.first()?;
            sent.push(
                self.call(by, assembly, Operation::Execute(*size), &execute)
                    .await?,
            );
        }
        self.wait_and_record(sent, rows).await?;
        for ((assembly, size), proposal_view) in &opened {
            let view = assembly
                .group
                .proposal(self.chain, proposal_view.proposal)
                .await?;
            ensure!(
                view.status == Status::Executed,
                "{size}: it is {:?}",
                view.status
            );
        }
        let paid = self.chain.balance(self.payee).await? - paid_before;
        let expected = PRICE * u128::try_from(opened.len())?;
        ensure!(paid == expected, "{paid} were paid, expected {expected}");
        Ok(())
    }

    /// Opens a proposal of each size in each group.
    async fn opened<'a, 'm>(
        &self,
        assemblies: &'a [VotingGroup<'m>],
        rows: &mut Rows,
    ) -> Result<Vec<((&'a VotingGroup<'m>, Size), ProposalView)>> {
        let mut sent = vec![];
        let mut sizes = vec![];
        for assembly in assemblies {
            for text in TEXTS {
                let size = Size {
                    members: assembly.members.len(),
                    text,
                };
                let msg = ExecuteMsg::Propose {
                    proposal: self.proposal(stored(text)),
                };
                let by = assembly.first()?;
                sent.push(
                    self.call(by, assembly, Operation::Propose(size), &msg)
                        .await?,
                );
                sizes.push((assembly, size));
            }
        }
        let results = self.wait_and_record(sent, rows).await?;
        let mut opened = vec![];
        for (at, result) in sizes.into_iter().zip(results) {
            let number = attribute(&result.events, "wasm-proposal_opened", "proposal");
            let number = number.context("the event has no proposal id")?.parse()?;
            opened.push((at, at.0.group.proposal(self.chain, number).await?));
        }
        Ok(opened)
    }

    /// Opens proposals whose text is only in the transaction.
    pub async fn carried(&self, assembly: &VotingGroup<'_>, rows: &mut Rows) -> Result<()> {
        let mut sent = vec![];
        for text in TEXTS.into_iter().filter(|text| *text > 0) {
            let size = Size {
                members: assembly.members.len(),
                text,
            };
            let proposal = self.proposal(Text::Carried(letters(text)));
            let msg = ExecuteMsg::Propose { proposal };
            let by = assembly.first()?;
            sent.push(
                self.call(by, assembly, Operation::ProposeCarried(size), &msg)
                    .await?,
            );
        }
        self.wait_and_record(sent, rows).await?;
        Ok(())
    }

    /// Sends all votes on one proposal, in order.
    async fn votes(
        &self,
        assembly: &VotingGroup<'_>,
        size: Size,
        proposal_view: &ProposalView,
        sent: &mut Vec<Measured>,
    ) -> Result<()> {
        let mut waiting = vec![];
        let mut sizes = BATCHES.into_iter().filter(|_| size.text == 0);
        let voting = voters(assembly.members.len());
        for (place, member) in assembly.members.iter().take(voting).enumerate() {
            match member {
                Member::Wallet(signer) => {
                    let chain_id = self.chain.client.chain_id();
                    let group = &assembly.group.address;
                    waiting.push(accounts::ballot(signer, chain_id, group, proposal_view)?);
                }
                Member::Account(voter) => {
                    self.submit_ballots(assembly, proposal_view, &mut waiting, &mut sizes, sent)
                        .await?;
                    let vote = ExecuteMsg::Vote {
                        proposal: proposal_view.proposal,
                        choice: Choice::Yes,
                        reason: None,
                    };
                    let turn = turn(place, assembly.members.len());
                    let call = assembly.group.call(&voter.address, &vote)?;
                    let operation = turn.map(|turn| Operation::Vote(turn, size));
                    sent.push(self.send(voter, operation, 1, call).await?);
                }
            }
        }
        ensure!(
            waiting.is_empty(),
            "the last to vote has to have an account"
        );
        Ok(())
    }

    /// Submits the pending signed ballots.
    async fn submit_ballots(
        &self,
        assembly: &VotingGroup<'_>,
        proposal_view: &ProposalView,
        waiting: &mut Vec<SignedBallot>,
        sizes: &mut impl Iterator<Item = usize>,
        sent: &mut Vec<Measured>,
    ) -> Result<()> {
        while !waiting.is_empty() {
            let measured = sizes.next();
            let count = measured.unwrap_or(MAX_BATCH).min(waiting.len());
            let ballots = waiting.drain(..count).collect();
            let proposal = proposal_view.proposal;
            let cast = ExecuteMsg::CastBallots { proposal, ballots };
            let call = assembly.group.call(&self.relayer.address, &cast)?;
            let operation = measured.map(Operation::Ballot);
            let share = u64::try_from(count)?;
            sent.push(self.send(self.relayer, operation, share, call).await?);
        }
        Ok(())
    }

    async fn call(
        &self,
        by: &Sender,
        assembly: &VotingGroup<'_>,
        operation: Operation,
        msg: &ExecuteMsg,
    ) -> Result<Measured> {
        let call = assembly.group.call(&by.address, msg)?;
        self.send(by, Some(operation), 1, call).await
    }

    async fn send(
        &self,
        by: &Sender,
        operation: Option<Operation>,
        share: u64,
        call: Any,
    ) -> Result<Measured> {
        let what = operation.map_or_else(
            || "a vote that is not measured".to_owned(),
            |operation| operation.to_string(),
        );
        Ok((
            self.chain.send(by, &what, vec![call]).await?,
            operation,
            share,
        ))
    }

    /// Waits for the transactions, and records their gas.
    async fn wait_and_record(
        &self,
        sent: Vec<Measured>,
        rows: &mut Rows,
    ) -> Result<Vec<folkmoot_chain::TxResult>> {
        let mut results = Vec::with_capacity(sent.len());
        for (sent, operation, share) in sent {
            let result = self.chain.included(&sent).await?;
            if let Some(operation) = operation {
                let gas = result.gas_used.div_ceil(share);
                rows.record_gas(operation, gas, vec![result.hash]);
            }
            results.push(result);
        }
        Ok(results)
    }
}

impl VotingGroup<'_> {
    /// The first member, who has an account.
    fn first(&self) -> Result<&Sender> {
        match self.members.first() {
            Some(Member::Account(sender)) => Ok(sender),
            _ => anyhow::bail!("the first member has to have an account"),
        }
    }
}

fn stored(text: usize) -> Text {
    if text == 0 {
        Text::None
    } else {
        Text::Stored(letters(text))
    }
}

/// A text of `text` kB, in ASCII.
fn letters(text: usize) -> String {
    const LINE: &str = "The quick brown fox jumps over the lazy dog and then it rests. ";
    LINE.chars().cycle().take(text * 1_000).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_has_as_many_bytes_as_it_is_called() {
        assert_eq!(letters(25).len(), 25_000);
        assert!(letters(25).is_ascii());
    }
}

//! Creates and calls the benchmark's groups.

use anyhow::{Context, Result};
use bech32::{Bech32, Hrp};
use cosmos_sdk_proto::Any;
use cosmwasm_std::instantiate2_address;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::limits::MAX_SEATS_A_MESSAGE;
use folkmoot_api::msg::{ExecuteMsg, InstantiateMsg, ProposalView, QueryMsg, SeatSpec};
use folkmoot_chain::{TxResult, coin, execute, instantiate2};
use folkmoot_rules::{ProposalId, Rule, Seconds};
use serde::de::DeserializeOwned;

use super::chain::{Chain, Sender};

/// A member group's voting period, for mirrors and for its own proposals.
pub const INTERNAL: Seconds = Seconds::days(3);
/// The time reserved for rolling votes up.
const BUFFER: Seconds = Seconds::days(4);
/// The joint group's voting period.
pub const JOINT: Seconds = Seconds::days(7);

/// The stored group contract.
pub struct Code {
    pub id: u64,
    pub checksum: [u8; 32],
}

/// Creates groups.
pub struct Founder<'c> {
    pub chain: &'c Chain,
    pub code: &'c Code,
    /// The account that pays for creating them.
    pub funder: &'c Sender,
    /// Whether the code has been pinned yet.
    pub pinned: bool,
}

#[derive(Clone)]
pub struct Group {
    pub address: String,
}

/// The charter of the measured groups: a simple majority, with a quorum of half.
pub fn charter(period: Seconds, group_account: &str) -> CharterSpec {
    CharterSpec {
        relay_buffer: BUFFER,
        group_accounts: vec![group_account.to_owned()],
        ..CharterSpec::simple(Rule::majority(), period)
    }
}

impl Founder<'_> {
    /// Creates a group in one message.
    pub async fn found(
        &self,
        name: &str,
        charter: CharterSpec,
        seats: Vec<SeatSpec>,
    ) -> Result<(Group, TxResult)> {
        let (group, message) = self.founding(name, charter, seats, true)?;
        let sent = self
            .chain
            .send(self.funder, &format!("founding {name}"), vec![message])
            .await?;
        Ok((group, self.chain.included(&sent).await?))
    }

    /// Creates a group with more seats than fit in one message.
    pub async fn found_large(
        &self,
        name: &str,
        charter: CharterSpec,
        seats: Vec<SeatSpec>,
    ) -> Result<Group> {
        let (group, message) = self.founding(name, charter, vec![], false)?;
        let mut sent = vec![self.chain.send(self.funder, name, vec![message]).await?];
        for seats in seats.chunks(MAX_SEATS_A_MESSAGE) {
            let seats = ExecuteMsg::AddSeats {
                seats: seats.to_vec(),
            };
            let add = group.call(&self.funder.address, &seats)?;
            let what = format!("adding seats to {name}");
            sent.push(self.chain.send_large(self.funder, &what, vec![add]).await?);
        }
        let founded = group.call(&self.funder.address, &ExecuteMsg::Found {})?;
        let what = format!("completing {name}");
        sent.push(self.chain.send(self.funder, &what, vec![founded]).await?);
        self.chain.all(&sent).await?;
        Ok(group)
    }

    /// Builds the instantiate message. It predicts the group's address, because the group is its own admin.
    fn founding(
        &self,
        name: &str,
        charter: CharterSpec,
        seats: Vec<SeatSpec>,
        founded: bool,
    ) -> Result<(Group, Any)> {
        // The salt gives a new address in each round, and in each run on a reused chain.
        let salt = format!("{name}, {}, {}", self.pinned, self.code.id);
        let (_, creator) = bech32::decode(&self.funder.address)?;
        let address = instantiate2_address(&self.code.checksum, &creator.into(), salt.as_bytes())?;
        let prefix = Hrp::parse(&self.chain.prefix)?;
        let address = bech32::encode::<Bech32>(prefix, address.as_slice())?;
        let msg = InstantiateMsg {
            name: name.to_owned(),
            charter,
            seats,
            founded,
        };
        let (from, admin) = (&self.funder.address, Some(address.as_str()));
        let message = instantiate2(
            from,
            admin,
            self.code.id,
            name,
            &msg,
            vec![],
            salt.as_bytes(),
        )?;
        Ok((Group { address }, message))
    }
}

impl Group {
    /// Builds an execute message from `by`.
    pub fn call(&self, by: &str, msg: &ExecuteMsg) -> Result<Any> {
        Ok(execute(by, &self.address, msg, vec![])?)
    }

    /// Builds a contribution to the group's common fund.
    pub fn contribute(&self, by: &str, amount: u128, denom: &str) -> Result<Any> {
        let funding = ExecuteMsg::Contribute {};
        Ok(execute(
            by,
            &self.address,
            &funding,
            vec![coin(amount, denom)],
        )?)
    }

    /// Queries the group.
    pub async fn query<T: DeserializeOwned>(&self, chain: &Chain, query: &QueryMsg) -> Result<T> {
        let answer = chain.client.smart(&self.address, query).await;
        answer.with_context(|| format!("{query:?}"))
    }

    pub async fn proposal(&self, chain: &Chain, proposal: ProposalId) -> Result<ProposalView> {
        self.query(chain, &QueryMsg::ProposalView { proposal })
            .await
    }
}

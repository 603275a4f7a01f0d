//! Helpers that act directly on the chain: time, rollbacks, accounts, groups and votes.

use std::collections::BTreeMap;

use cosmos_sdk_proto::cosmos::base::query::v1beta1::PageRequest;
use cosmos_sdk_proto::cosmos::feegrant::v1beta1::{
    BasicAllowance, MsgGrantAllowance, MsgRevokeAllowance,
};
use cosmos_sdk_proto::cosmwasm::wasm::v1::{
    QueryAllContractStateRequest, QueryAllContractStateResponse,
};
use cosmos_sdk_proto::{Any, Timestamp};
use cosmwasm_std::{CanonicalAddr, instantiate2_address};
use folkmoot_chain::{Included, Job, Node, WriteError, execute, instantiate2, send};
use folkmoot_engine::contract::Contract;
use folkmoot_group::action::Action;
use folkmoot_group::charter::CharterSpec;
use folkmoot_group::msg::{
    ExecuteMsg, InstantiateMsg, ProposalSpec, ProposalView, SeatSpec, SignedBallot, Text,
    WalletSignature,
};
use folkmoot_group::wallet::Wallet;
use folkmoot_rules::{BallotFields, Choice, ProposalId};
use serde_json::{Value, json};

use super::World;
use crate::builders::{DENOM, ethereum};

impl World {
    pub fn address(&self, name: &str) -> String {
        self.writers[name].address().to_owned()
    }

    /// Counts the events on the chain, by kind, contract, proposal or mirror, and seat.
    pub async fn event_counts(&self) -> BTreeMap<String, u32> {
        let mut found = BTreeMap::new();
        let height = self.client.status().await.unwrap().height;
        for height in 1..=height {
            let block = self.client.block(height).await.unwrap().unwrap();
            for event in block
                .txs
                .iter()
                .filter(|tx| tx.code == 0)
                .flat_map(|tx| &tx.events)
            {
                let part = |key| event.attribute(key).unwrap_or_default();
                let about = format!(
                    "{} {} {}{} {}",
                    event.kind,
                    part("_contract_address"),
                    part("mirror"),
                    part("proposal"),
                    part("seat")
                );
                *found.entry(about).or_default() += 1;
            }
        }
        found
    }

    pub async fn set_gas_price(&self, price: &str) {
        self.rpc("folkmoot_set_gas_price", json!({ "price": price }))
            .await;
    }

    pub async fn now(&self) -> u64 {
        self.client.status().await.unwrap().time
    }

    /// Advances the chain's time and produces a block. The relayers' clock doesn't move.
    pub async fn advance(&self, seconds: u64) {
        self.rpc("folkmoot_advance_time", json!({ "seconds": seconds }))
            .await;
    }

    /// Returns the number of transactions in the mempool.
    pub async fn unconfirmed(&self) -> u64 {
        let mempool = self.rpc("num_unconfirmed_txs", json!({})).await;
        mempool["total"].as_str().unwrap().parse().unwrap()
    }

    /// Takes a snapshot of the chain, for `roll_back`.
    pub async fn snapshot(&self) -> Value {
        self.rpc("folkmoot_snapshot", json!({})).await
    }

    /// Rolls the chain back to a snapshot, and produces a new block on top of it.
    pub async fn roll_back(&self, snapshot: Value) {
        self.rpc("folkmoot_revert", snapshot).await;
        self.client.set_back_to(0);
        self.advance(7).await;
    }

    async fn rpc(&self, method: &str, params: Value) -> Value {
        let call = json!({"jsonrpc": "2.0", "id": 1, "method": method, "params": params});
        let answer = self.http.post(self.chain.rpc_url()).json(&call).send();
        let answer: Value = answer.await.unwrap().json().await.unwrap();
        assert!(answer.get("error").is_none(), "{answer}");
        answer["result"].clone()
    }

    /// Creates a group that is its own admin, with `<name>'s relayer` as its group account. Returns its address.
    pub async fn create_group(
        &self,
        name: &str,
        charter: CharterSpec,
        seats: Vec<SeatSpec>,
    ) -> String {
        self.instantiate_group(name, charter, seats, true).await
    }

    /// Like `create_group`. Unless `founded` is set, the founder must still send `found`.
    pub async fn instantiate_group(
        &self,
        name: &str,
        mut charter: CharterSpec,
        seats: Vec<SeatSpec>,
        founded: bool,
    ) -> String {
        charter
            .group_accounts
            .push(self.address(&format!("{name}'s relayer")));
        let founder = &self.writers["founder"];
        let (_, creator) = bech32::decode(founder.address()).unwrap();
        let checksum = self.chain.codes()[0].2;
        let creator = CanonicalAddr::from(creator);
        let address = instantiate2_address(&checksum, &creator, name.as_bytes()).unwrap();
        let prefix = bech32::Hrp::parse("wasm").unwrap();
        let address = bech32::encode::<bech32::Bech32>(prefix, &address).unwrap();
        let message = InstantiateMsg {
            name: name.to_owned(),
            charter,
            seats,
            founded,
        };
        let admin = Some(address.as_str());
        let salt = name.as_bytes();
        let founding =
            instantiate2(founder.address(), admin, 1, name, &message, vec![], salt).unwrap();
        founder.write(Job::of(vec![founding])).await.unwrap();
        address
    }

    /// Sends messages in one transaction, which must succeed.
    pub async fn transact(&self, by: &str, messages: Vec<Any>) {
        self.writers[by].write(Job::of(messages)).await.unwrap();
    }

    /// Sends a message to a group's contract, in a transaction signed by `by`.
    pub async fn call(
        &self,
        by: &str,
        group: &str,
        message: &ExecuteMsg,
    ) -> Result<Included, WriteError> {
        let writer = &self.writers[by];
        let call = execute(writer.address(), group, message, vec![]).unwrap();
        writer.write(Job::of(vec![call])).await
    }

    /// Like `call`, for a message that `ExecuteMsg` doesn't have.
    pub async fn call_json(
        &self,
        by: &str,
        group: &str,
        message: &Value,
    ) -> Result<Included, WriteError> {
        let writer = &self.writers[by];
        let call = execute(writer.address(), group, message, vec![]).unwrap();
        writer.write(Job::of(vec![call])).await
    }

    /// Contributes the founder's coins to a group's common fund.
    pub async fn contribute(&self, group: &str, amount: u128) {
        let writer = &self.writers["founder"];
        let funds = vec![folkmoot_chain::coin(amount, DENOM)];
        let gift = execute(writer.address(), group, &ExecuteMsg::Contribute {}, funds).unwrap();
        writer.write(Job::of(vec![gift])).await.unwrap();
    }

    /// Sends the founder's coins to an address by bank transfer.
    pub async fn send(&self, to: &str, amount: u128) {
        let writer = &self.writers["founder"];
        let funds = vec![folkmoot_chain::coin(amount, DENOM)];
        let message = send(writer.address(), to, funds);
        writer.write(Job::of(vec![message])).await.unwrap();
    }

    /// Transfers the whole balance of one named account to another.
    pub async fn send_all(&self, from: &str, to: &str) {
        let writer = &self.writers[from];
        let all = self.balance(writer.address()).await;
        let funds = vec![folkmoot_chain::coin(all, DENOM)];
        let message = send(writer.address(), &self.address(to), funds);
        writer.write(Job::of(vec![message])).await.unwrap();
    }

    /// Gives `grantee` an unlimited fee allowance from `granter`.
    pub async fn grant_fees(&self, granter: &str, grantee: &str) {
        self.grant_fees_within(granter, grantee, None, None).await;
    }

    /// Like `grant_fees`, up to an amount and until a Unix time.
    pub async fn grant_fees_within(
        &self,
        granter: &str,
        grantee: &str,
        limit: Option<u128>,
        expires: Option<u64>,
    ) {
        let allowance = BasicAllowance {
            spend_limit: Vec::from_iter(limit.map(|limit| folkmoot_chain::coin(limit, DENOM))),
            expiration: expires.map(|time| Timestamp {
                seconds: time.cast_signed(),
                nanos: 0,
            }),
        };
        let grant = MsgGrantAllowance {
            granter: self.address(granter),
            grantee: self.address(grantee),
            allowance: Some(Any::from_msg(&allowance).unwrap()),
        };
        self.transact(granter, vec![Any::from_msg(&grant).unwrap()])
            .await;
    }

    pub async fn revoke_fees(&self, granter: &str, grantee: &str) {
        let revocation = MsgRevokeAllowance {
            granter: self.address(granter),
            grantee: self.address(grantee),
        };
        self.transact(granter, vec![Any::from_msg(&revocation).unwrap()])
            .await;
    }

    pub fn contract<'a>(&'a self, group: &'a str) -> Contract<'a> {
        Contract::new(&self.client, group)
    }

    pub async fn proposal(&self, group: &str, id: ProposalId) -> ProposalView {
        self.contract(group).proposal(id).await.unwrap()
    }

    /// Opens a proposal and returns its number.
    pub async fn propose(
        &self,
        by: &str,
        group: &str,
        title: &str,
        actions: Vec<Action>,
    ) -> ProposalId {
        let proposal = ProposalSpec {
            title: title.to_owned(),
            text: Text::None,
            actions,
            parties: vec![],
        };
        let message = ExecuteMsg::Propose { proposal };
        self.call(by, group, &message).await.unwrap();
        ProposalId(self.contract(group).group().await.unwrap().proposals)
    }

    pub async fn vote(&self, by: &str, group: &str, proposal: ProposalId, choice: Choice) {
        let message = ExecuteMsg::Vote {
            proposal,
            choice,
            reason: None,
        };
        self.call(by, group, &message).await.unwrap();
    }

    /// Signs a ballot with the Ethereum wallet of `by`, without submitting it.
    pub async fn ballot(
        &self,
        by: &str,
        group: &str,
        proposal: ProposalId,
        choice: Choice,
    ) -> SignedBallot {
        let view = self.proposal(group, proposal).await;
        self.ballot_on(&view, by, group, choice, 1, view.deadline)
    }

    pub fn ballot_on(
        &self,
        view: &ProposalView,
        by: &str,
        group: &str,
        choice: Choice,
        revision: u32,
        expires: u64,
    ) -> SignedBallot {
        let wallet = ethereum(by);
        let fields = BallotFields {
            chain: self.chain.chain_id(),
            group,
            proposal: view.proposal,
            title: &view.title,
            content_hash: view.content_hash.as_slice().try_into().unwrap(),
            choice: choice.as_str(),
            reason: "",
            revision,
            expires,
        };
        let signature = wallet.sign_digest(&fields.eip712_digest()).unwrap();
        SignedBallot {
            choice,
            reason: String::new(),
            revision,
            expires,
            signatures: vec![WalletSignature {
                wallet: Wallet::Ethereum(wallet.address()),
                signature: signature.to_vec().into(),
            }],
        }
    }

    /// Returns every key and value that a contract stores, as text.
    pub async fn raw_state(&self, contract: &str) -> String {
        let request = QueryAllContractStateRequest {
            address: contract.to_owned(),
            pagination: Some(PageRequest {
                limit: 100_000,
                ..PageRequest::default()
            }),
        };
        let path = "/cosmwasm.wasm.v1.Query/AllContractState";
        let state: QueryAllContractStateResponse = self.client.query(path, &request).await.unwrap();
        assert!(state.pagination.is_none_or(|page| page.next_key.is_empty()));
        let bytes = state
            .models
            .into_iter()
            .flat_map(|one| [one.key, one.value]);
        String::from_utf8_lossy(&bytes.flatten().collect::<Vec<_>>()).into_owned()
    }

    /// Returns the number of transactions that a named account has sent.
    pub async fn transactions(&self, name: &str) -> u64 {
        let account = self.client.account(&self.address(name)).await.unwrap();
        account.map_or(0, |account| account.sequence)
    }

    pub async fn balance(&self, address: &str) -> u128 {
        self.client.balance(address, DENOM).await.unwrap()
    }
}

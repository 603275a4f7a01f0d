//! Sets up joint ventures of five groups each for the relayer benchmarks.

use std::path::Path;
use std::time::Duration;

use cosmrs::Any;
use cosmwasm_std::testing::MockApi;
use cosmwasm_std::{Api, CanonicalAddr, instantiate2_address};
use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_chain::{
    Account, BlockView, Client, Draft, LocalSigner, Node, Signer, execute, instantiate2,
};
use folkmoot_embedded::group_code;
use folkmoot_group::action::Action;
use folkmoot_group::charter::{CharterSpec, Stage};
use folkmoot_group::msg::{ExecuteMsg, InstantiateMsg, ProposalSpec, SeatSpec, Text};
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_localnet::{BlockMode, Config, Handle, spawn};
use folkmoot_rules::{Choice, ProposalId, Rule, Seconds};

use crate::common::{Failure, digits};
use crate::process::accounts;

/// The number of member groups in a joint venture.
pub const MEMBERS: usize = 5;
const PEOPLE: usize = 3;
const MESSAGES_A_TRANSACTION: usize = 100;
const LEAD_TIME: Seconds = Seconds::days(3);

/// The member groups, the joint ventures, and three people who have a seat in every member group.
pub struct Town {
    pub groups: Vec<String>,
    pub joint: Vec<String>,
    people: Vec<Person>,
    setup: Config,
}

/// An account that tracks its own sequence, so that it can send transactions without waiting for blocks.
struct Person {
    signer: LocalSigner,
    address: String,
    /// The wallet that signs ballots for the relayer to submit.
    wallet: EthereumSigner,
    account: Option<Account>,
}

impl Person {
    fn new(number: usize) -> Result<Self, Failure> {
        let signer = LocalSigner::from_hex(&digits(number).into())?;
        Ok(Self {
            address: signer.address("wasm")?,
            signer,
            wallet: EthereumSigner::from_hex(&digits(number).into())?,
            account: None,
        })
    }

    async fn send(&mut self, client: &Client, messages: Vec<Any>) -> Result<(), Failure> {
        for part in messages.chunks(MESSAGES_A_TRANSACTION) {
            let account = match self.account {
                Some(account) => account,
                None => client.account(&self.address).await?.ok_or("no account")?,
            };
            let draft = Draft {
                messages: part.to_vec(),
                memo: String::new(),
                timeout_height: 0,
                gas_limit: 900_000_000,
                fee: vec![],
                granter: None,
                chain_id: client.chain_id().to_owned(),
                account,
            };
            let signed = draft.sign(&self.signer).await?;
            client.broadcast(signed.bytes).await?;
            self.account = Some(Account {
                sequence: account.sequence + 1,
                ..account
            });
        }
        Ok(())
    }

    fn call(&self, group: &str, message: &ExecuteMsg) -> Result<Any, Failure> {
        Ok(execute(&self.address, group, message, vec![])?)
    }
}

impl Town {
    /// Creates `joint` joint ventures with their member groups, then stops the chain. [`Self::goes_on`] restarts it.
    pub async fn found(folder: &Path, joint: usize) -> Result<Self, Failure> {
        let people: Vec<Person> = (0..PEOPLE).map(Person::new).collect::<Result<_, _>>()?;
        let count = joint * (MEMBERS + 1);
        let accounts = accounts(count)?;
        let funded = people.iter().map(|one| &one.address).chain(&accounts);
        let setup = Config {
            codes: vec![group_code()],
            state: Some(folder.join("chain.json")),
            extra_balances: funded.map(|one| (one.clone(), 1_000_000_000)).collect(),
            ..Config::default()
        };
        let chain = spawn(setup.clone()).await?;
        let client = Client::connect(&chain.rpc_url()).await?;
        let mut town = Self {
            groups: Vec::new(),
            joint: Vec::new(),
            people,
            setup,
        };
        let (members, own) = accounts.split_at(joint * MEMBERS);
        let seats = town.people.iter().map(seat_of_a_person).collect::<Vec<_>>();
        let all = members.iter().map(|account| (account, seats.clone()));
        town.groups = town
            .found_all(&chain, &client, "cell", all.collect())
            .await?;
        let seats = town.groups.chunks(MEMBERS).map(|groups| {
            let seats = groups.iter().map(|group| seat_of_a_group(group));
            seats.collect::<Vec<_>>()
        });
        let all = own.iter().zip(seats).collect();
        town.joint = town.found_all(&chain, &client, "venture", all).await?;
        let join = |group: String| Action::Join {
            group,
            lead_time: LEAD_TIME,
        };
        let above = town
            .joint
            .iter()
            .flat_map(|joint| vec![joint.clone(); MEMBERS]);
        let decisions = town
            .groups
            .clone()
            .into_iter()
            .zip(above.map(join))
            .collect();
        town.decide(&client, ProposalId(1), decisions).await?;
        chain.shutdown().await?;
        Ok(town)
    }

    /// Restarts the chain with this block interval.
    pub async fn goes_on(&self, interval: Duration) -> Result<Handle, Failure> {
        let setup = Config {
            block: BlockMode::Interval(interval),
            ..self.setup.clone()
        };
        Ok(spawn(setup).await?)
    }

    /// All groups, in the order of the relayer's accounts.
    pub fn all(&self) -> Vec<String> {
        [self.groups.clone(), self.joint.clone()].concat()
    }

    async fn found_all(
        &mut self,
        chain: &Handle,
        client: &Client,
        name: &str,
        all: Vec<(&String, Vec<SeatSpec>)>,
    ) -> Result<Vec<String>, Failure> {
        let code = chain.codes().first().ok_or("no code")?;
        let founder = self.people.first_mut().ok_or("no people")?;
        let api = MockApi::default().with_prefix("wasm");
        let creator = api.addr_canonicalize(&founder.address);
        let creator: CanonicalAddr = creator.map_err(|error| error.to_string())?;
        let (mut found, mut messages) = (Vec::new(), Vec::new());
        for (number, (account, seats)) in all.into_iter().enumerate() {
            let name = format!("{name} {number}");
            let address = instantiate2_address(&code.2, &creator, name.as_bytes())?;
            let address = api.addr_humanize(&address);
            let address = address.map_err(|error| error.to_string())?.into_string();
            let message = InstantiateMsg {
                name: name.clone(),
                charter: charter(account, seats.len() == MEMBERS),
                seats,
                founded: true,
            };
            let (from, admin) = (&founder.address, Some(address.as_str()));
            let salt = name.as_bytes();
            messages.push(instantiate2(
                from,
                admin,
                code.0,
                &name,
                &message,
                vec![],
                salt,
            )?);
            found.push(address);
        }
        founder.send(client, messages).await?;
        Ok(found)
    }

    /// Proposes, passes and executes one action in each group. `proposal` must be the next ID in all of them.
    pub async fn decide(
        &mut self,
        client: &Client,
        proposal: ProposalId,
        decisions: Vec<(String, Action)>,
    ) -> Result<(), Failure> {
        let [first, second, _] = self.people.as_mut_slice() else {
            return Err("too few people".into());
        };
        let vote = ExecuteMsg::Vote {
            proposal,
            choice: Choice::Yes,
            reason: None,
        };
        let (mut of_first, mut of_second) = (Vec::new(), Vec::new());
        for (group, action) in decisions {
            let spec = ProposalSpec {
                title: "A decision".to_owned(),
                text: Text::None,
                actions: vec![action],
                parties: vec![],
            };
            of_first.push(first.call(&group, &ExecuteMsg::Propose { proposal: spec })?);
            of_first.push(first.call(&group, &vote)?);
            of_second.push(second.call(&group, &vote)?);
            of_second.push(second.call(&group, &ExecuteMsg::Execute { proposal })?);
        }
        first.send(client, of_first).await?;
        second.send(client, of_second).await
    }

    /// Opens a proposal in each member group.
    pub async fn propose(&mut self, client: &Client) -> Result<(), Failure> {
        let person = self.people.first_mut().ok_or("no people")?;
        let proposal = ProposalSpec {
            title: "A barbecue".to_owned(),
            text: Text::None,
            actions: vec![],
            parties: vec![],
        };
        let message = ExecuteMsg::Propose { proposal };
        let calls = self.groups.iter().map(|group| person.call(group, &message));
        let calls = calls.collect::<Result<_, _>>()?;
        person.send(client, calls).await
    }

    /// The wallets with which people sign ballots.
    pub fn wallets(&self) -> Vec<EthereumSigner> {
        let wallets = self.people.iter().map(|person| person.wallet.clone());
        wallets.collect()
    }

    /// Has one person vote yes on each of these proposals.
    pub async fn agree(
        &mut self,
        client: &Client,
        person: usize,
        proposals: &[(String, ProposalId)],
    ) -> Result<(), Failure> {
        let person = self.people.get_mut(person).ok_or("no such person")?;
        let votes = proposals.iter().map(|(group, proposal)| {
            let vote = ExecuteMsg::Vote {
                proposal: *proposal,
                choice: Choice::Yes,
                reason: None,
            };
            person.call(group, &vote)
        });
        let votes = votes.collect::<Result<_, _>>()?;
        person.send(client, votes).await
    }
}

fn charter(account: &str, is_joint: bool) -> CharterSpec {
    let days = if is_joint { 7 } else { 3 };
    let mut charter = CharterSpec::simple(Rule::majority(), Seconds::days(days));
    charter.group_accounts.push(account.to_owned());
    for procedure in &mut charter.procedures {
        if let (true, Some(Stage::Decide(round))) = (is_joint, procedure.stages.first_mut()) {
            // Keep the joint proposal open, so that only the roll-ups are measured.
            round.early_finish = false;
        }
    }
    charter
}

fn seat_of_a_person(person: &Person) -> SeatSpec {
    SeatSpec {
        name: person.address.clone(),
        holder: Holder::person(vec![
            Wallet::Cosmos(person.address.clone()),
            Wallet::Ethereum(person.wallet.address()),
        ]),
        standing: Default::default(),
        weight: None,
    }
}

fn seat_of_a_group(address: &str) -> SeatSpec {
    SeatSpec {
        name: address.to_owned(),
        holder: Holder::Group {
            address: address.to_owned(),
            lead_time: LEAD_TIME,
        },
        standing: Default::default(),
        weight: None,
    }
}

/// Counts the roll-ups in a block.
pub fn rolled_up(block: &BlockView) -> usize {
    let events = block.txs.iter().filter(|tx| tx.code == 0);
    let events = events.flat_map(|tx| &tx.events);
    events
        .filter(|event| event.kind == "wasm-rolled_up")
        .count()
}

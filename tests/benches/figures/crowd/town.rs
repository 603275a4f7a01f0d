//! The load test's groups: a club whose members have Ethereum wallets, and an assembly in which the club has a seat.

use std::time::Duration;

use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_chain::{Client, LocalSigner, Signer, execute, instantiate};
use folkmoot_engine::contract::Contract;
use folkmoot_group::action::Action;
use folkmoot_group::charter::CharterSpec;
use folkmoot_group::msg::{ExecuteMsg, InstantiateMsg, ProposalSpec, ProposalView, SeatSpec, Text};
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_localnet::Handle;
use folkmoot_rules::{ProposalId, Rule, Seconds};
use tokio::time::sleep;

use crate::common::{Failure, config, digits, seat, send, yes};
use crate::process::accounts;

/// The time that the assembly gives the club to vote.
const LEAD_TIME: Seconds = Seconds::days(3);
/// The interval for polling the chain.
const LOOK: Duration = Duration::from_millis(10);

pub struct Town {
    chain: Handle,
    pub client: Client,
    founder: LocalSigner,
    /// The club's three members other than the founder.
    pub members: Vec<EthereumSigner>,
    pub club: String,
    assembly: String,
}

impl Town {
    pub async fn found() -> Result<Self, Failure> {
        let founder = LocalSigner::from_hex(&digits(0).into())?;
        let from = founder.address("wasm")?;
        let mut accounts = accounts(1)?;
        accounts.push(from.clone());
        let chain = folkmoot_localnet::spawn(config(&accounts)).await?;
        let members = (100..103).map(|index| EthereumSigner::from_hex(&digits(index).into()));
        let mut town = Self {
            client: Client::connect(&chain.rpc_url()).await?,
            chain,
            founder,
            members: members.collect::<Result<_, _>>()?,
            club: String::new(),
            assembly: String::new(),
        };
        let signers = town.members.iter().map(EthereumSigner::address);
        let founder = seat(&Wallet::Cosmos(from));
        let mut seats = vec![founder.clone()];
        seats.extend(signers.map(|address| seat(&Wallet::Ethereum(address))));
        town.club = town.group("Club", 3, seats).await?;
        let holder = Holder::Group {
            address: town.club.clone(),
            lead_time: LEAD_TIME,
        };
        let club = SeatSpec {
            name: "Club".to_owned(),
            holder,
            ..founder.clone()
        };
        town.assembly = town.group("Assembly", 7, vec![founder, club]).await?;
        town.join().await?;
        Ok(town)
    }

    pub fn node(&self) -> String {
        self.chain.rpc_url()
    }

    /// Creates a group that decides by majority within `days`.
    async fn group(&self, name: &str, days: u32, seats: Vec<SeatSpec>) -> Result<String, Failure> {
        let mut charter = CharterSpec::simple(Rule::majority(), Seconds::days(days));
        charter.group_accounts = accounts(1)?;
        let group = InstantiateMsg {
            name: name.to_owned(),
            charter,
            seats,
            founded: true,
        };
        let code = self.chain.codes().first().ok_or("no code")?.0;
        let from = self.founder.address("wasm")?;
        let founding = instantiate(&from, None, code, name, &group, vec![])?;
        send(&self.client, &self.founder, founding).await?;
        let mut groups = self.client.contracts_by_code(code).await?;
        Ok(groups.pop().ok_or("no contract")?)
    }

    async fn call(&self, group: &str, message: &ExecuteMsg) -> Result<(), Failure> {
        let call = execute(&self.founder.address("wasm")?, group, message, vec![])?;
        send(&self.client, &self.founder, call).await
    }

    /// Opens a proposal as the founder.
    async fn open(
        &self,
        group: &str,
        title: &str,
        actions: Vec<Action>,
    ) -> Result<ProposalId, Failure> {
        let proposal = ProposalSpec {
            title: title.to_owned(),
            text: Text::None,
            actions,
            parties: vec![],
        };
        self.call(group, &ExecuteMsg::Propose { proposal }).await?;
        let group = Contract::new(&self.client, group).group().await?;
        Ok(ProposalId(group.proposals))
    }

    /// Passes and executes the club's proposal to join the assembly.
    async fn join(&self) -> Result<(), Failure> {
        let club = &self.club;
        let join = Action::Join {
            group: self.assembly.clone(),
            lead_time: LEAD_TIME,
        };
        let proposal = self.open(club, "Join the assembly", vec![join]).await?;
        let view = Contract::new(&self.client, club).proposal(proposal).await?;
        let ballots = self.members.iter();
        let ballots = ballots.map(|member| yes(&self.client, club, &view, member));
        let cast = ExecuteMsg::CastBallots {
            proposal,
            ballots: ballots.collect::<Result<_, _>>()?,
        };
        self.call(club, &cast).await?;
        self.call(club, &ExecuteMsg::Execute { proposal }).await
    }

    /// Opens a proposal in the assembly, and waits for the relayer to fan it out. Returns its ID and the club's mirror.
    pub async fn ask(&self) -> Result<(ProposalId, ProposalView), Failure> {
        let above = self.open(&self.assembly, "A barbecue", vec![]).await?;
        let club = Contract::new(&self.client, &self.club);
        loop {
            if let Some(mirror) = club.mirror_of(&self.assembly, above).await? {
                return Ok((above, mirror));
            }
            sleep(LOOK).await;
        }
    }

    /// Waits until the assembly has counted the club's vote.
    pub async fn answered(&self, above: ProposalId) -> Result<(), Failure> {
        let assembly = Contract::new(&self.client, &self.assembly);
        while assembly.proposal(above).await?.tally.seats.yes == 0 {
            sleep(LOOK).await;
        }
        Ok(())
    }

    /// Opens a proposal in the club that nobody votes on, as a target for the junk requests.
    pub async fn open_question(&self) -> Result<ProposalView, Failure> {
        let question = self.open(&self.club, "A tent", vec![]).await?;
        let club = Contract::new(&self.client, &self.club);
        Ok(club.proposal(question).await?)
    }

    pub async fn end(self) -> Result<(), Failure> {
        Ok(self.chain.shutdown().await?)
    }
}

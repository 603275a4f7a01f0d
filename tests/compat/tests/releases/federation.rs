//! A federation driven by messages that every release understands.
//!
//! Ann and Ben are the Bakery, Cleo and Dan the Mill. The Market seats Ann, Ben, Cleo and both groups.

use std::sync::Arc;

use cosmwasm_std::testing::MockApi;
use cosmwasm_std::{Api, HexBinary, instantiate2_address};
use folkmoot_chain::clock::SystemClock;
use folkmoot_chain::{
    Client, Included, Job, LocalSigner, Writer, WriterConfig, coin, execute, instantiate2, send,
};
use folkmoot_group::charter::CharterSpec;
use folkmoot_rules::{Rule, Seconds};
use serde_json::{Value, json};

pub const ANN: usize = 0;
pub const BEN: usize = 1;
pub const CLEO: usize = 2;
pub const DAN: usize = 3;
const LEAD_TIME: Seconds = Seconds::days(3);
const DENOM: &str = "ustake";

/// A chain and the four people on it.
pub struct People {
    pub client: Client,
    pub writers: Vec<Writer>,
    /// The checksums that new groups trust besides their own.
    pub trusted: Vec<HexBinary>,
}

pub struct Federation {
    pub bakery: String,
    pub mill: String,
    pub market: String,
}

impl People {
    /// `accounts` are mnemonics with derivation paths.
    pub async fn connect(rpc: &str, accounts: impl Iterator<Item = (&str, &str)>) -> Self {
        let client = Client::connect(rpc).await.unwrap();
        let writers = accounts.take(4).map(|(mnemonic, path)| {
            let signer = LocalSigner::from_mnemonic_at(&mnemonic.into(), path).unwrap();
            let config = WriterConfig::new("wasm", "0.025ustake".parse().unwrap());
            Writer::spawn(
                client.clone(),
                Arc::new(signer),
                Arc::new(SystemClock),
                config,
            )
            .unwrap()
        });
        Self {
            writers: writers.collect(),
            client,
            trusted: Vec::new(),
        }
    }

    pub async fn call(&self, who: usize, group: &str, msg: Value) -> Included {
        let writer = &self.writers[who];
        let msg = execute(writer.address(), group, &msg, vec![]).unwrap();
        writer.write(Job::of(vec![msg])).await.unwrap()
    }

    pub async fn ask(&self, group: &str, query: Value) -> Value {
        self.client.smart(group, &query).await.unwrap()
    }

    pub async fn status(&self, group: &str, proposal: u64) -> Value {
        let view = self.ask(group, json!({"proposal_view": {"proposal": proposal}}));
        view.await["status"].take()
    }

    /// Creates a group from `code`, with seats for `people` followed by `others`.
    pub async fn found(
        &self,
        code: u64,
        name: &str,
        people: &[usize],
        others: Vec<Value>,
    ) -> String {
        self.begin(code, name, people, others, true).await
    }

    /// Like [`Self::found`], but if `founded` is false, the founder can still add seats.
    pub async fn begin(
        &self,
        code: u64,
        name: &str,
        people: &[usize],
        others: Vec<Value>,
        founded: bool,
    ) -> String {
        let founder = &self.writers[ANN];
        let api = MockApi::default().with_prefix("wasm");
        let checksum = self.client.code_info(code).await.unwrap().unwrap().checksum;
        let creator = api.addr_canonicalize(founder.address()).unwrap();
        let address = instantiate2_address(&checksum.0, &creator, name.as_bytes()).unwrap();
        let address = api.addr_humanize(&address).unwrap().into_string();

        let period = Seconds::days(if others.is_empty() { 3 } else { 7 });
        let mut charter = CharterSpec::simple(Rule::majority_of_all(), period);
        charter.trusted_code.clone_from(&self.trusted);
        let people = people.iter().map(|who| {
            let wallets = json!([{"cosmos": self.writers[*who].address()}]);
            json!({"name": (["Ann", "Ben", "Cleo", "Dan"][*who]), "holder": {"keys": {"wallets": wallets}}})
        });
        let seats: Vec<_> = people.chain(others).collect();
        let msg = json!({"name": name, "charter": charter, "seats": seats, "founded": founded});
        let (sender, admin, salt) = (founder.address(), Some(address.as_str()), name.as_bytes());
        let msg = instantiate2(sender, admin, code, name, &msg, vec![], salt).unwrap();
        founder.write(Job::of(vec![msg])).await.unwrap();
        address
    }

    /// The first voter proposes, and the voters vote yes. Returns the proposal's number.
    pub async fn propose(&self, group: &str, voters: &[usize], action: Value) -> u64 {
        let proposal = json!({"title": "A decision", "actions": [action]});
        self.call(voters[0], group, json!({"propose": {"proposal": proposal}}))
            .await;
        let proposal = self.ask(group, json!({"group": {}})).await["proposals"].take();
        let proposal = proposal.as_u64().unwrap();
        self.vote(group, proposal, voters).await;
        proposal
    }

    pub async fn vote(&self, group: &str, proposal: u64, voters: &[usize]) {
        for who in voters {
            self.call(
                *who,
                group,
                json!({"vote": {"proposal": proposal, "choice": "yes"}}),
            )
            .await;
        }
    }

    pub async fn execute(&self, group: &str, proposal: u64) -> Included {
        self.call(ANN, group, json!({"execute": {"proposal": proposal}}))
            .await
    }

    pub async fn join(&self, group: &str, voters: &[usize], above: &str) {
        let join = json!({"join": {"group": above, "lead_time": LEAD_TIME}});
        let proposal = self.propose(group, voters, join).await;
        self.execute(group, proposal).await;
        let uplinks = self.ask(group, json!({"uplinks": {}})).await;
        assert_eq!(uplinks[0]["state"], "linked", "{uplinks}");
    }

    /// The voters vote yes on their group's mirror of a joint proposal, and the result is rolled up.
    pub async fn answer(&self, group: &str, voters: &[usize], joint: (&str, u64)) {
        let mirror = self.mirror(group, joint).await;
        self.vote(group, mirror, voters).await;
        self.call(ANN, group, json!({"roll_up": {"mirror": mirror}}))
            .await;
    }

    async fn mirror(&self, group: &str, (above, proposal): (&str, u64)) -> u64 {
        let query = json!({"mirror_of": {"group": above, "proposal": proposal}});
        let mirror = self.ask(group, query).await;
        mirror["proposal"].as_u64().unwrap()
    }

    /// Has Ann propose and vote for a payment of 700 in a joint group, and fans it out to the member groups.
    pub async fn propose_payment(&self, group: &str) -> u64 {
        let amount = json!([{"denom": DENOM, "amount": "700"}]);
        let spend = json!({"spend": {"to": payee(), "amount": amount}});
        let proposal = self.propose(group, &[ANN], spend).await;
        self.call(ANN, group, json!({"fan_out": {"proposal": proposal}}))
            .await;
        proposal
    }

    pub async fn paid(&self) -> u128 {
        self.client.balance(&payee(), DENOM).await.unwrap()
    }
}

pub fn group_seat(name: &str, address: &str) -> Value {
    json!({"name": name, "holder": {"group": {"address": address, "lead_time": LEAD_TIME}}})
}

fn payee() -> String {
    MockApi::default()
        .with_prefix("wasm")
        .addr_make("the miller")
        .into_string()
}

impl Federation {
    /// Founds the three groups on a code, and leaves the Market's proposal 1 waiting for Dan's vote in the Mill. The chain
    /// files of the releases end here.
    pub async fn start(people: &People, code: u64) -> Self {
        let bakery = people.found(code, "Bakery", &[ANN, BEN], vec![]).await;
        let mill = people.found(code, "Mill", &[CLEO, DAN], vec![]).await;
        let groups = vec![group_seat("Bakery", &bakery), group_seat("Mill", &mill)];
        let market = people
            .found(code, "Market", &[ANN, BEN, CLEO], groups)
            .await;
        people.join(&bakery, &[ANN, BEN], &market).await;
        people.join(&mill, &[CLEO, DAN], &market).await;
        let ann = &people.writers[ANN];
        let gift = send(ann.address(), &market, vec![coin(5_000, DENOM)]);
        ann.write(Job::of(vec![gift])).await.unwrap();

        let joint = (market.as_str(), people.propose_payment(&market).await);
        people.answer(&bakery, &[ANN, BEN], joint).await;
        people
            .vote(&mill, people.mirror(&mill, joint).await, &[CLEO])
            .await;
        Self {
            bakery,
            mill,
            market,
        }
    }

    /// Dan casts the missing vote, and the Market pays.
    pub async fn finish(&self, people: &People) {
        assert_eq!(people.status(&self.market, 1).await, "open");
        assert_eq!(people.paid().await, 0);
        people.answer(&self.mill, &[DAN], (&self.market, 1)).await;
        people.execute(&self.market, 1).await;
        assert_eq!(people.status(&self.market, 1).await, "executed");
        assert_eq!(people.paid().await, 700);
    }
}

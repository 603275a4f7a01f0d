//! Helpers that start relayers and call their REST API.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_engine::faults::{Faults, NoFaults};
use folkmoot_engine::{Fees, Settings, Signers};
use folkmoot_rules::{Choice, ProposalId};
use folkmoot_server::{Config, Relayer, start};
use folkmoot_store::Source;
use serde_json::Value;

use super::World;
use crate::builders::{DENOM, account};

pub(super) const POLL_INTERVAL: Duration = Duration::from_millis(10);

pub(super) fn no_fees() -> Fees {
    Fees::at(format!("0{DENOM}").parse().unwrap())
}

impl World {
    /// Returns the path of a file in the world's folder.
    pub fn file(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// Returns the settings of a relayer whose database is in the world's folder.
    pub fn relayer_config(&self, database: &str) -> Config {
        let database = Source::File(self.file(database));
        Config::new(Settings {
            chain_id: Some(self.chain.chain_id().to_owned()),
            poll_interval: POLL_INTERVAL,
            ..Settings::new(&self.chain.rpc_url(), "wasm", no_fees(), database)
        })
    }

    /// Starts a relayer for `groups`, given as names and addresses. It signs for other groups with the carrier's
    /// account.
    pub async fn relay(&self, groups: &[(&str, &str)]) -> Relayer {
        self.relay_with("relay.db", groups, Arc::new(NoFaults))
            .await
    }

    pub async fn relay_with(
        &self,
        database: &str,
        groups: &[(&str, &str)],
        faults: Arc<dyn Faults>,
    ) -> Relayer {
        let config = self.relayer_config(database);
        let starting = start(&config, Self::signers(groups), self.clock.clone(), faults);
        starting.await.unwrap()
    }

    /// Like `relay`, but with the given settings.
    pub async fn relayer_from(&self, config: &Config, groups: &[(&str, &str)]) -> Relayer {
        self.relayer_signing(config, Self::signers(groups)).await
    }

    pub async fn relayer_signing(&self, config: &Config, signers: Signers) -> Relayer {
        let starting = start(config, signers, self.clock.clone(), Arc::new(NoFaults));
        starting.await.unwrap()
    }

    /// Returns the keys of the carrier and of `groups`, which are given as names and addresses.
    pub fn signers(groups: &[(&str, &str)]) -> Signers {
        let mut signers = Signers::default().with_carrier(Arc::new(account("carrier")));
        for (name, address) in groups {
            let signer = Arc::new(account(&format!("{name}'s relayer")));
            signers = signers.with_group(address, signer);
        }
        signers
    }

    /// Returns whether any file in the world's folder contains `text`.
    pub fn has_on_disk(&self, text: &str) -> bool {
        let files = std::fs::read_dir(self.folder.path()).unwrap();
        let mut files = files
            .flatten()
            .filter_map(|file| std::fs::read(file.path()).ok());
        files.any(|bytes| String::from_utf8_lossy(&bytes).contains(text))
    }

    /// Waits until the relayer reports that it is ready.
    pub async fn ready(&self, relay: &Relayer) {
        self.probe(relay, 200).await;
    }

    /// Waits until the relayer reports that it is not ready, and returns the reasons.
    pub async fn not_ready(&self, relay: &Relayer) -> Value {
        self.probe(relay, 503).await
    }

    /// Polls `/readyz` until it has the expected status. The relayer only rereads the chain when its clock allows.
    async fn probe(&self, relay: &Relayer, expected: u16) -> Value {
        let mut last = Value::Null;
        for _ in 0..1_000 {
            let (status, answer) = self.get(relay, "/readyz").await;
            if status == expected {
                return answer;
            }
            last = answer;
        }
        panic!("/readyz never said {expected}, but {last}");
    }

    /// Posts one ballot or a batch to the relayer. Returns the status and the body.
    pub async fn submit(
        &self,
        relay: &Relayer,
        group: &str,
        proposal: ProposalId,
        body: &Value,
    ) -> (u16, Value) {
        let path = format!("/api/v1/groups/{group}/proposals/{proposal}/ballots");
        self.post(relay, &path, body).await
    }

    pub async fn post(&self, relay: &Relayer, path: &str, body: &Value) -> (u16, Value) {
        let url = format!("{}{path}", relay.api_url());
        let answer = self.http.post(url).json(body).send().await.unwrap();
        let status = answer.status().as_u16();
        (status, answer.json().await.unwrap())
    }

    /// Requests the data that a wallet must sign to vote.
    pub async fn ballot_form(
        &self,
        relay: &Relayer,
        group: &str,
        proposal: ProposalId,
        wanted: &Value,
    ) -> (u16, Value) {
        let path = format!("/api/v1/groups/{group}/proposals/{proposal}/ballot-form");
        self.post(relay, &path, wanted).await
    }

    /// Sends a GET to the public port if the path starts with `/api/`, and otherwise to the admin port.
    pub async fn get(&self, relay: &Relayer, path: &str) -> (u16, Value) {
        let url = if path.starts_with("/api/") {
            relay.api_url()
        } else {
            relay.admin_url()
        };
        let url = format!("{url}{path}");
        let answer = self.http.get(url).send().await.unwrap();
        let status = answer.status().as_u16();
        (status, answer.json().await.unwrap())
    }

    /// Scrapes the metrics, and returns the value of a series such as `height` or `spendable{group="…"}`.
    pub async fn metric(&self, relay: &Relayer, series: &str) -> Option<f64> {
        let url = format!("{}/metrics", relay.admin_url());
        let answer = self.http.get(url).send().await.unwrap();
        let text = answer.text().await.unwrap();
        let start = format!("folkmoot_{series} ");
        let value = text.lines().find_map(|line| line.strip_prefix(&start));
        value.map(|value| value.parse().unwrap())
    }

    /// Signs a ballot, submits it to the relayer, and returns the receipt's id.
    pub async fn cast(
        &self,
        relay: &Relayer,
        by: &str,
        group: &str,
        proposal: ProposalId,
        choice: Choice,
    ) -> String {
        let ballot = self.ballot(by, group, proposal, choice).await;
        let body = serde_json::to_value(ballot).unwrap();
        let (status, answer) = self.submit(relay, group, proposal, &body).await;
        assert_eq!(status, 202, "{answer}");
        answer["receipt"].as_str().unwrap().to_owned()
    }

    pub async fn receipt(&self, relay: &Relayer, receipt: &str) -> Value {
        let (status, answer) = self
            .get(relay, &format!("/api/v1/receipts/{receipt}"))
            .await;
        assert_eq!(status, 200, "{answer}");
        answer
    }

    /// Advances the relayers' clock a second at a time until the condition holds. Panics after 2,000 steps.
    pub async fn until(&self, what: &str, condition: impl AsyncFn() -> bool) {
        for _ in 0..2_000 {
            if condition().await {
                return;
            }
            self.clock.advance(Duration::from_secs(1));
            // Let the chain's and the database's threads run.
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        panic!("waited in vain until {what}");
    }

    /// Waits until a receipt has left the state `received`, and returns it.
    pub async fn final_receipt(&self, relay: &Relayer, receipt: &str) -> Value {
        let has_ended = async || self.receipt(relay, receipt).await["state"] != "received";
        self.until("a receipt ends", has_ended).await;
        self.receipt(relay, receipt).await
    }
}

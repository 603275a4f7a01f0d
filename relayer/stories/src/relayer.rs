//! A relayer in this process, as `folkmoot relay` runs it: with a keystore, a database and an API of its own.

use folkmoot_rules::ProposalId;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::SystemClock;
use folkmoot_chain::keystore::{KeyKind, KeyName, KeySource, Keystore};
use folkmoot_chain::{LocalSigner, Signer, http};
use folkmoot_daemon::config::{Commons, Config, Fees, Secret, Site};
use folkmoot_daemon::relay::{self, Relay, Signers};
use folkmoot_group::msg::SignedBallot;
use folkmoot_pages::{ANYBODY, Pages};
use folkmoot_store::BallotState;
use rand::RngCore;
use rand::rngs::OsRng;
use secrecy::SecretString;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use tempfile::TempDir;

use super::host::{Carried, HostError, Setting};
use super::people::Account;
use super::place::Place;

/// From one look for a new block to the next, if nothing wakes it before.
const POLL: Duration = Duration::from_millis(100);
/// How often a ballot is looked for: a minute.
const LOOKS: usize = 600;
/// How long an answer may take: a relayer that is busy says so before.
const ANSWER: Duration = Duration::from_secs(60);
/// The passphrase is random and gone with the story, so stretching it would only cost time.
const WORK_FACTOR: u8 = 2;

/// A relayer and all that is its own; it ends and its folder goes with it.
pub(super) struct Relayer {
    config: Config,
    keystore: Keystore,
    http: reqwest::Client,
    /// None while it is stopped.
    running: Option<Relay>,
    carrier: Option<LocalSigner>,
    groups: Vec<(String, KeyName)>,
    edition: String,
    pub(super) services: Services,
    _folder: TempDir,
}

/// What the API answers to a ballot.
#[derive(Deserialize)]
struct Accepted {
    receipt: String,
}

/// What it says of the ballot later.
#[derive(Deserialize)]
struct Receipt {
    state: BallotState,
    reason: Option<String>,
}

/// A problem document, as far as a story reads it.
#[derive(Deserialize)]
struct Problem {
    title: String,
    #[serde(default)]
    detail: String,
}

/// The URLs of what the commons run on. Without any they are in SQLite.
#[derive(Clone, Default)]
pub struct Services {
    /// An empty database.
    pub postgres: Option<String>,
    /// NATS or Kafka.
    pub broker: Option<String>,
    /// An identity provider.
    pub oidc_issuer: Option<String>,
    /// Where Prometheus looks for the metrics.
    pub admin_listen: Option<std::net::SocketAddr>,
}

impl Relayer {
    /// Starts one for a chain, that reads blocks from this height on.
    pub(super) async fn start(
        place: &Place,
        height: u64,
        setting: &Setting,
    ) -> Result<Self, HostError> {
        let folder = tempfile::tempdir().map_err(broken)?;
        let keys = folder.path().join("keys");
        let mut secret = [0; 32];
        OsRng.try_fill_bytes(&mut secret).map_err(broken)?;
        let passphrase = SecretString::from(hex::encode(secret));
        let keystore = Keystore::open(&keys, passphrase).map_err(broken)?;
        let fees = Fees::at(place.gas_price.clone());
        let config = Config::inside(&place.nodes, folder.path(), fees).map_err(broken)?;
        let config = Config {
            chain_id: Some(setting.chain_id.clone()),
            prefix: setting.prefix.clone(),
            keystore: keys,
            poll_interval: POLL,
            websocket: false,
            start_height: Some(height),
            ..config
        };
        let mut relayer = Self {
            config,
            keystore: keystore.with_work_factor(WORK_FACTOR),
            http: http(ANSWER).map_err(broken)?,
            running: None,
            carrier: None,
            groups: vec![],
            edition: setting.edition.clone(),
            services: Services::default(),
            _folder: folder,
        };
        relayer.resume().await?;
        Ok(relayer)
    }

    /// Where its API is, while it runs.
    pub(super) fn api_url(&self) -> Option<String> {
        self.running.as_ref().map(Relay::api_url)
    }

    /// Whether it runs.
    pub(super) fn runs(&self) -> bool {
        self.running.is_some()
    }

    /// Lets it work on, with what it remembers.
    pub(super) async fn resume(&mut self) -> Result<(), HostError> {
        if self.running.is_some() {
            return Ok(());
        }
        let mut signers = Signers::default();
        if let Some(carrier) = self.carrier.clone() {
            signers = signers.with_carrier(Arc::new(carrier));
        }
        for (group, key) in &self.groups {
            signers = signers.with_group(group, Arc::new(self.load(key)?));
        }
        let started = relay::start(&self.config, signers, Arc::new(SystemClock)).await;
        self.running = Some(started.map_err(broken)?);
        Ok(())
    }

    /// Stops it.
    pub(super) async fn pause(&mut self) -> Result<(), HostError> {
        match self.running.take() {
            Some(running) => running.stop().await.map_err(broken),
            None => Ok(()),
        }
    }

    /// From now on it operates a group's account. The key goes into the keystore, encrypted, and is read from there.
    pub(super) async fn operate(
        &mut self,
        group: &str,
        account: &Account,
    ) -> Result<(), HostError> {
        let name: KeyName = format!("group-{}", self.groups.len())
            .parse()
            .map_err(broken)?;
        let secret = KeySource::Hex(Account::secret(&account.name, &self.edition)?);
        self.keystore
            .import(&name, KeyKind::Cosmos, secret)
            .map_err(broken)?;
        let signer = self.load(&name)?;
        let address = signer.address(&self.config.prefix).map_err(broken)?;
        if address != account.address {
            return Err(broken(format!(
                "the key of {} is another account's",
                account.name
            )));
        }
        self.groups.push((group.to_owned(), name));
        match &self.running {
            Some(running) => running
                .operate(group, Arc::new(signer))
                .await
                .map_err(broken),
            None => Ok(()),
        }
    }

    /// Starts it again with pages, at the same address. With a carrier, anybody may found groups of this code there, and
    /// the coins are play money: each is a euro, unless the story has said what they are.
    pub(super) async fn open_pages(
        &mut self,
        carrier: Option<LocalSigner>,
        code_id: u64,
        denom: &str,
    ) -> Result<Pages, HostError> {
        let site = self.config.pages.get_or_insert_default();
        if carrier.is_some() {
            (site.code_id, site.founders) = (Some(code_id), vec![ANYBODY.to_owned()]);
            if site.denominations.is_empty() {
                site.denominations
                    .push(format!("{denom}:0:EUR").parse().map_err(broken)?);
            }
        }
        self.carrier = carrier;
        self.restart().await?;
        self.running
            .as_ref()
            .and_then(Relay::pages)
            .cloned()
            .ok_or_else(|| broken("the relayer has no pages"))
    }

    /// Starts it again with the commons of a network, where a coin is a cent.
    pub(super) async fn open_commons(
        &mut self,
        network: &str,
        denom: &str,
    ) -> Result<Arc<folkmoot_hub::Hub>, HostError> {
        let Services {
            postgres,
            broker,
            oidc_issuer,
            admin_listen,
        } = self.services.clone();
        self.config.admin_listen = admin_listen.unwrap_or(self.config.admin_listen);
        let provider = oidc_issuer.map(|issuer| folkmoot_hub::Provider {
            issuer,
            audience: "folkmoot".to_owned(),
        });
        self.config.pages = Some(Site {
            denominations: vec![format!("{denom}:2:EUR").parse().map_err(broken)?],
            ..Site::default()
        });
        self.config.postgres = postgres.map(Secret);
        self.config.commons = Some(Commons {
            network: network.to_owned(),
            provider,
            broker: broker.map(Secret),
            ..Commons::default()
        });
        self.restart().await?;
        self.hub()
            .ok_or_else(|| broken("the relayer has no commons"))
    }

    pub(super) fn hub(&self) -> Option<Arc<folkmoot_hub::Hub>> {
        Some(Arc::clone(&self.running.as_ref()?.commons()?.hub))
    }

    /// At the same address, with its configuration as it is now.
    async fn restart(&mut self) -> Result<(), HostError> {
        let listen = self
            .api_url()
            .and_then(|url| url.trim_start_matches("http://").parse().ok());
        self.pause().await?;
        self.config.listen = listen.unwrap_or(self.config.listen);
        self.resume().await?;
        self.settle().await
    }

    fn load(&self, name: &KeyName) -> Result<LocalSigner, HostError> {
        self.keystore.load(name).map_err(broken)
    }

    /// Until it has read all blocks and nothing is due; at once where it is stopped.
    pub(super) async fn settle(&self) -> Result<(), HostError> {
        match &self.running {
            Some(running) => {
                running.settle().await.map_err(broken)?;
                running.refresh_pages().await.map_err(broken)
            }
            None => Ok(()),
        }
    }

    /// Hands ballots in over the API, and waits until they are carried.
    pub(super) async fn carry(
        &self,
        group: &str,
        proposal: ProposalId,
        ballots: &[SignedBallot],
    ) -> Result<Vec<Carried>, HostError> {
        let api = self
            .api_url()
            .ok_or_else(|| broken("the relayer is stopped"))?;
        let url = format!("{api}/api/v1/groups/{group}/proposals/{proposal}/ballots");
        // one after the other, so that they count in the story's order
        let mut handed_in: Vec<Result<Accepted, String>> = vec![];
        for ballot in ballots {
            handed_in.push(self.ask(self.http.post(&url).json(ballot)).await?);
        }
        self.settle().await?;
        let mut carried = vec![];
        for receipt in handed_in {
            carried.push(match receipt {
                Err(refused) => Carried::Refused(refused),
                Ok(Accepted { receipt }) => self.carried(&api, &receipt).await?,
            });
        }
        Ok(carried)
    }

    /// What became of a ballot. One whose carrying failed is tried again after a while, so it is waited for.
    async fn carried(&self, api: &str, receipt: &str) -> Result<Carried, HostError> {
        let url = format!("{api}/api/v1/receipts/{receipt}");
        for _ in 0..LOOKS {
            let found: Receipt = self.ask(self.http.get(&url)).await?.map_err(broken)?;
            match found.state {
                BallotState::Carried => return Ok(Carried::Counted),
                BallotState::Refused => {
                    return Ok(Carried::Refused(found.reason.unwrap_or_default()));
                }
                BallotState::Received => tokio::time::sleep(POLL).await,
            }
            self.settle().await?;
        }
        Err(broken(format!(
            "ballot {receipt} is not carried after {LOOKS} looks"
        )))
    }

    /// What the API answers, or its refusal in words.
    async fn ask<T: DeserializeOwned>(
        &self,
        request: reqwest::RequestBuilder,
    ) -> Result<Result<T, String>, HostError> {
        let answer = request.send().await.map_err(broken)?;
        if answer.status().is_success() {
            return answer.json().await.map(Ok).map_err(broken);
        }
        let Problem { title, detail } = answer.json().await.map_err(broken)?;
        Ok(Err(format!("{title}: {detail}")))
    }
}

fn broken(error: impl std::fmt::Display) -> HostError {
    HostError::Broken(error.to_string())
}

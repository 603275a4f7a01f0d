//! Runs the real relayer in this process, with its own keystore, database and API.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_api::msg::SignedBallot;
use folkmoot_chain::clock::SystemClock;
use folkmoot_chain::keystore::{KeyKind, KeyName, KeySource, Keystore};
use folkmoot_chain::{LocalSigner, Signer, http};
use folkmoot_daemon::config::{Commons, Config, Fees, Provider, Secret, Site};
use folkmoot_daemon::relay::{self, Relay, Signers};
use folkmoot_protocol::intake::{Problem, Receipt, ReceiptState, Submitted};
use folkmoot_rules::ProposalId;
use folkmoot_runtime::ChainEndpoints;
use folkmoot_runtime::demo::{Demo, DemoRequests};
use folkmoot_services::founding::links::ANYBODY;
use rand::RngCore;
use rand::rngs::OsRng;
use secrecy::SecretString;
use serde::de::DeserializeOwned;
use tempfile::TempDir;

use super::chain_config::ChainConfig;
use super::{Account, BallotOutcome, Setting};
use crate::error::{HostError, broken};

/// The interval between polls for a new block or a ballot's receipt.
const POLL: Duration = Duration::from_millis(100);
/// The number of times a receipt is polled (one minute).
const MAX_POLLS: usize = 600;
/// The HTTP timeout. A busy relayer responds with an error before it expires.
const HTTP_TIMEOUT: Duration = Duration::from_secs(60);
/// The passphrase is random and discarded after the story, so stretching it would only cost time.
const WORK_FACTOR: u8 = 2;

/// A relayer with a temporary folder. Dropping it stops the relayer and deletes the folder.
pub(super) struct Relayer {
    config: Config,
    keystore: Keystore,
    http: reqwest::Client,
    /// `None` while the relayer is stopped.
    running: Option<Relay>,
    carrier: Option<LocalSigner>,
    demo: Option<Arc<Demo>>,
    groups: Vec<(String, KeyName)>,
    edition: String,
    pub(super) services: Services,
    _folder: TempDir,
}

/// External services for the commons server. Without any, it stores its data in SQLite.
#[derive(Clone, Default)]
pub struct Services {
    /// The URL of an empty PostgreSQL database.
    pub postgres: Option<String>,
    /// The URL of a NATS or Kafka broker.
    pub broker: Option<String>,
    /// The issuer URL of an identity provider.
    pub oidc_issuer: Option<String>,
    /// The address on which to serve Prometheus metrics.
    pub admin_listen: Option<std::net::SocketAddr>,
}

impl Relayer {
    /// Starts a relayer that reads blocks from `height` on.
    pub(super) async fn start(
        chain_config: &ChainConfig,
        height: u64,
        setting: &Setting,
    ) -> Result<Self, HostError> {
        let folder = tempfile::tempdir().map_err(broken)?;
        let keys = folder.path().join("keys");
        let mut secret = [0; 32];
        OsRng.try_fill_bytes(&mut secret).map_err(broken)?;
        let passphrase = SecretString::from(hex::encode(secret));
        let keystore = Keystore::open(&keys, passphrase).map_err(broken)?;
        let fees = Fees::at(chain_config.gas_price.clone());
        let config = Config::inside(&chain_config.nodes, folder.path(), fees).map_err(broken)?;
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
            http: http(HTTP_TIMEOUT).map_err(broken)?,
            running: None,
            carrier: None,
            demo: None,
            groups: vec![],
            edition: setting.edition.clone(),
            services: Services::default(),
            _folder: folder,
        };
        relayer.resume().await?;
        Ok(relayer)
    }

    /// Returns the API's URL, or `None` while the relayer is stopped.
    pub(super) fn api_url(&self) -> Option<String> {
        self.running.as_ref().map(|relay| relay.api_url())
    }

    /// Takes effect at the next restart.
    pub(super) fn publish_by_address(&mut self) {
        self.config.peers.own = self.api_url().unwrap_or_default();
    }

    pub(super) fn is_running(&self) -> bool {
        self.running.is_some()
    }

    /// Starts the relayer with its existing database, unless it is already running.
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
        let environment = relay::Environment {
            demo: self.demo.clone(),
            ..relay::Environment::new(Arc::new(SystemClock))
        };
        let started = relay::start(&self.config, signers, environment).await;
        self.running = Some(started.map_err(broken)?);
        Ok(())
    }

    /// Stops the relayer and keeps its data.
    pub(super) async fn pause(&mut self) -> Result<(), HostError> {
        match self.running.take() {
            Some(running) => running.stop().await.map_err(broken),
            None => Ok(()),
        }
    }

    /// Has the relayer operate a group's account. The key is imported into the encrypted keystore and loaded from
    /// there.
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
                "the key of {} belongs to a different account",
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

    /// Restarts the relayer with the web app. If there is a `carrier` account to pay the fees, the site is a demo in which
    /// anyone may create groups, and each coin is shown as a euro unless the story has already set a currency.
    pub(super) async fn open_pages(
        &mut self,
        carrier: Option<LocalSigner>,
        code_id: u64,
        denom: &str,
        node: &str,
    ) -> Result<(Arc<folkmoot_runtime::Site>, Option<DemoRequests>), HostError> {
        let site = self.config.pages.get_or_insert_default();
        if carrier.is_some() {
            self.config.endpoints = Some(ChainEndpoints::new(node, node));
            (site.code_id, site.founders) = (Some(code_id), vec![ANYBODY.to_owned()]);
            if site.denominations.is_empty() {
                site.denominations
                    .push(format!("{denom}:0:EUR").parse().map_err(broken)?);
            }
        }
        let (demo, requests) = carrier.is_some().then(Demo::new).unzip();
        (self.carrier, self.demo) = (carrier, demo);
        self.restart().await?;
        let site = self.running.as_ref().and_then(Relay::site).cloned();
        Ok((
            site.ok_or_else(|| broken("the web app did not start"))?,
            requests,
        ))
    }

    /// Restarts the relayer with the commons server for a network. Each coin is shown as a cent.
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
        let provider = oidc_issuer.map(|issuer| Provider {
            issuer,
            audience: "folkmoot".to_owned(),
            ..Provider::default()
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
            .ok_or_else(|| broken("the shared resources service did not start"))
    }

    pub(super) fn hub(&self) -> Option<Arc<folkmoot_hub::Hub>> {
        Some(Arc::clone(&self.running.as_ref()?.commons()?.hub))
    }

    /// Restarts the relayer at the same address with the current configuration.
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

    /// Waits until the relayer has read every block and no job is due. Returns immediately if it is stopped.
    pub(super) async fn settle(&self) -> Result<(), HostError> {
        match &self.running {
            Some(running) => {
                running.settle().await.map_err(broken)?;
                running.refresh_pages().await.map_err(broken)
            }
            None => Ok(()),
        }
    }

    /// Submits ballots through the API, and waits for their results.
    pub(super) async fn carry(
        &self,
        group: &str,
        proposal: ProposalId,
        ballots: &[SignedBallot],
    ) -> Result<Vec<BallotOutcome>, HostError> {
        let api = self
            .api_url()
            .ok_or_else(|| broken("the server is stopped"))?;
        let url = format!("{api}/api/v1/groups/{group}/proposals/{proposal}/ballots");
        // Send them one at a time, so that they are counted in the story's order.
        let mut submitted: Vec<Result<Submitted, String>> = vec![];
        for ballot in ballots {
            submitted.push(self.send(self.http.post(&url).json(ballot)).await?);
        }
        self.settle().await?;
        let mut carried = vec![];
        for receipt in submitted {
            carried.push(match receipt {
                Err(refused) => BallotOutcome::Refused(refused),
                Ok(Submitted { receipt }) => self.await_receipt(&api, &receipt).await?,
            });
        }
        Ok(carried)
    }

    /// Polls a ballot's receipt until it is final. This can take a while, because the relayer retries failed
    /// submissions.
    async fn await_receipt(&self, api: &str, receipt: &str) -> Result<BallotOutcome, HostError> {
        let url = format!("{api}/api/v1/receipts/{receipt}");
        for _ in 0..MAX_POLLS {
            let found: Receipt = self.send(self.http.get(&url)).await?.map_err(broken)?;
            match found.state {
                ReceiptState::Carried => return Ok(BallotOutcome::Counted),
                ReceiptState::Refused => {
                    return Ok(BallotOutcome::Refused(found.reason.unwrap_or_default()));
                }
                ReceiptState::Received | ReceiptState::Other(_) => tokio::time::sleep(POLL).await,
            }
            self.settle().await?;
        }
        Err(broken(format!(
            "vote {receipt} was still pending after {MAX_POLLS} checks"
        )))
    }

    /// Sends a request. The inner error is the API's error message.
    async fn send<T: DeserializeOwned>(
        &self,
        request: reqwest::RequestBuilder,
    ) -> Result<Result<T, String>, HostError> {
        let answer = request.send().await.map_err(broken)?;
        if answer.status().is_success() {
            return answer.json().await.map(Ok).map_err(broken);
        }
        let Problem { title, detail, .. } = answer.json().await.map_err(broken)?;
        Ok(Err(format!("{title}: {}", detail.as_str())))
    }
}

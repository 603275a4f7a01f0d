//! Deploys and recognises the standard ballot box.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use folkmoot_chain::Client;
use folkmoot_engine::intake::Intake;
use folkmoot_engine::intake::problems::{node_error, refused};
use folkmoot_founding::{FoundingError, StandardBox};
use folkmoot_protocol::intake::Problem;
use tokio::sync::Mutex;

use super::BUDGET;

static STANDARD: LazyLock<StandardBox<'static>> =
    LazyLock::new(|| StandardBox::new(include_bytes!("../../files/folkmoot_ballot_box.wasm")));

pub struct BallotBoxes {
    client: Client,
    intake: Intake,
    /// Keeps two requests from both paying for an upload.
    deploying: Mutex<()>,
    /// A standard box can't change, so each address is checked only once.
    verified: Mutex<BTreeSet<String>>,
    /// Whether each box that a group has adopted is of an earlier release.
    earlier: Mutex<BTreeMap<String, bool>>,
}

impl BallotBoxes {
    pub(crate) fn new(client: Client, intake: Intake) -> Self {
        Self {
            client,
            intake,
            deploying: Mutex::default(),
            verified: Mutex::default(),
            earlier: Mutex::default(),
        }
    }

    /// Like [`Self::ensure_current`], but settles for an earlier release's box if the chain refuses the upload.
    pub async fn ensure(&self) -> Result<String, Problem> {
        match self.ensure_current().await {
            Ok(address) => Ok(address),
            Err(problem) => STANDARD
                .find(&self.client)
                .await
                .map_err(node_error)?
                .ok_or(problem),
        }
    }

    /// Returns the address of this release's box. It is deployed if the chain lacks it.
    pub async fn ensure_current(&self) -> Result<String, Problem> {
        let (client, intake) = (&self.client, &self.intake);
        let writer = &match intake.sponsor_of(BUDGET) {
            Ok(writer) => writer,
            Err(problem) => {
                return STANDARD
                    .find_current(client)
                    .await
                    .map_err(node_error)?
                    .ok_or(problem);
            }
        };
        let _deploying = self.deploying.lock().await;
        let send = |message| async move {
            let sent = intake.sponsor(writer, BUDGET, vec![message]).await;
            sent.map(drop).map_err(DeployError)
        };
        let address = STANDARD
            .ensure_current(client, writer.address(), send)
            .await;
        address.map_err(|DeployError(problem)| problem)
    }

    /// Whether a contract is the standard ballot box of an earlier release.
    pub async fn is_earlier(&self, address: &str) -> Result<bool, Problem> {
        if let Some(known) = self.earlier.lock().await.get(address) {
            return Ok(*known);
        }
        let is_earlier = STANDARD
            .is_earlier_at(&self.client, address)
            .await
            .map_err(node_error)?;
        self.earlier
            .lock()
            .await
            .insert(address.to_owned(), is_earlier);
        Ok(is_earlier)
    }

    /// Whether a contract is the standard ballot box, which nobody can alter.
    pub async fn is_standard(&self, address: &str) -> Result<bool, Problem> {
        if self.verified.lock().await.contains(address) {
            return Ok(true);
        }
        let is_standard = STANDARD
            .runs_at(&self.client, address)
            .await
            .map_err(node_error)?;
        if is_standard {
            self.verified.lock().await.insert(address.to_owned());
        }
        Ok(is_standard)
    }
}

struct DeployError(Problem);

impl From<FoundingError> for DeployError {
    fn from(error: FoundingError) -> Self {
        Self(match error {
            FoundingError::Chain(error) => node_error(error),
            FoundingError::Refused(reason) => refused(reason),
        })
    }
}

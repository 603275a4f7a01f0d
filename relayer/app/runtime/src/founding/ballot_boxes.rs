//! Deploys and recognises the standard ballot box for the web app.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use folkmoot_chain::Client;
use folkmoot_engine::intake::Intake;
use folkmoot_engine::intake::problems::{node_error, refused};
use folkmoot_founding::{FoundingError, StandardBox};
use folkmoot_protocol::intake::Problem;
use tokio::sync::Mutex;

static STANDARD: LazyLock<StandardBox<'static>> =
    LazyLock::new(|| StandardBox::new(include_bytes!("../../files/folkmoot_ballot_box.wasm")));

#[derive(Default)]
pub(super) struct BallotBoxes {
    /// Keeps two requests from both paying for an upload.
    deploying: Mutex<()>,
    /// A standard box can't change, so each address is checked only once.
    verified: Mutex<BTreeSet<String>>,
    /// Whether each box that a group has adopted is of an earlier release.
    earlier: Mutex<BTreeMap<String, bool>>,
}

impl BallotBoxes {
    /// Like [`Self::ensure_current`], but settles for an earlier release's box if the chain refuses the upload.
    pub(super) async fn ensure(
        &self,
        client: &Client,
        intake: &Intake,
        budget: &str,
    ) -> Result<String, Problem> {
        match self.ensure_current(client, intake, budget).await {
            Ok(address) => Ok(address),
            Err(problem) => STANDARD
                .find(client)
                .await
                .map_err(node_error)?
                .ok_or(problem),
        }
    }

    /// Returns the address of this release's box. Deploying it is charged to the daily budget with this name.
    pub(super) async fn ensure_current(
        &self,
        client: &Client,
        intake: &Intake,
        budget: &str,
    ) -> Result<String, Problem> {
        let writer = &match intake.sponsor_of(budget) {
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
            let sent = intake.sponsor(writer, budget, vec![message]).await;
            sent.map(drop).map_err(DeployError)
        };
        let address = STANDARD
            .ensure_current(client, writer.address(), send)
            .await;
        address.map_err(|DeployError(problem)| problem)
    }

    pub(super) async fn is_earlier(&self, client: &Client, address: &str) -> Result<bool, Problem> {
        if let Some(known) = self.earlier.lock().await.get(address) {
            return Ok(*known);
        }
        let is_earlier = STANDARD
            .is_earlier_at(client, address)
            .await
            .map_err(node_error)?;
        self.earlier
            .lock()
            .await
            .insert(address.to_owned(), is_earlier);
        Ok(is_earlier)
    }

    pub(super) async fn is_standard(
        &self,
        client: &Client,
        address: &str,
    ) -> Result<bool, Problem> {
        if self.verified.lock().await.contains(address) {
            return Ok(true);
        }
        let is_standard = STANDARD
            .runs_at(client, address)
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

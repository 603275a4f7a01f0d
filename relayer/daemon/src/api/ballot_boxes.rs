//! Deploys and recognises the standard ballot box for the web app.

use std::collections::BTreeSet;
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
}

impl BallotBoxes {
    /// Returns the standard box's address. Deploying it is charged to the daily budget with this name.
    pub(super) async fn ensure(
        &self,
        client: &Client,
        intake: &Intake,
        budget: &str,
    ) -> Result<String, Problem> {
        let writer = &match intake.sponsor_of(budget) {
            Ok(writer) => writer,
            Err(problem) => {
                return STANDARD
                    .find(client)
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
        let address = STANDARD.ensure(client, writer.address(), send).await;
        address.map_err(|DeployError(problem)| problem)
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
            FoundingError::Refused(reason) => refused(&reason),
        })
    }
}

//! Finds and uploads this release's group contract, so that older groups can vote to upgrade to it.

use std::sync::LazyLock;

use folkmoot_chain::{Access, Checksum, Client, gzipped, store_code};
use folkmoot_engine::intake::Intake;
use folkmoot_engine::intake::problems::{node_error, refused};
use folkmoot_protocol::intake::Problem;
use sha2::{Digest, Sha256};
use tokio::sync::{Mutex, OnceCell};

use super::BUDGET;

static WASM: &[u8] = include_bytes!("../../files/folkmoot_group.wasm");
static CHECKSUM: LazyLock<Checksum> = LazyLock::new(|| Checksum(Sha256::digest(WASM).into()));
/// In every release, the embedded chain reports the hash of this text as the checksum of code 1.
const NATIVE_CODE: &str = "folkmoot-group 0.2.0";

pub struct GroupCode {
    client: Client,
    intake: Intake,
    /// The code id that the host has configured.
    configured: Option<u64>,
    /// Keeps two requests from both paying for an upload.
    uploading: Mutex<()>,
    is_native: OnceCell<bool>,
}

impl GroupCode {
    pub(crate) fn new(client: Client, intake: Intake, configured: Option<u64>) -> Self {
        Self {
            client,
            intake,
            configured,
            uploading: Mutex::default(),
            is_native: OnceCell::new(),
        }
    }

    /// Whether groups keep their code until they vote to upgrade. The embedded chain runs its binary's contracts under
    /// every code id instead.
    pub async fn upgrades_by_vote(&self) -> Result<bool, Problem> {
        let native = Checksum(Sha256::digest(NATIVE_CODE).into());
        let read = || has_checksum(&self.client, 1, native);
        Ok(!*self.is_native.get_or_try_init(read).await?)
    }

    /// Whether a code id runs this release's group contract.
    pub async fn is_current(&self, id: u64) -> Result<bool, Problem> {
        Ok(!self.upgrades_by_vote().await? || has_checksum(&self.client, id, *CHECKSUM).await?)
    }

    /// Returns the contract's code id, and uploads it if the chain lacks it.
    ///
    /// The code id that the host configured comes first, because a stranger's upload may forbid migrating to it.
    pub async fn ensure(&self) -> Result<u64, Problem> {
        let (client, intake) = (&self.client, &self.intake);
        if let Some(id) = self.configured
            && has_checksum(client, id, *CHECKSUM).await?
        {
            return Ok(id);
        }
        let _uploading = self.uploading.lock().await;
        if let Some(id) = find(client).await? {
            return Ok(id);
        }
        let writer = intake.sponsor_of(BUDGET)?;
        let upload = store_code(writer.address(), gzipped(WASM).map_err(node_error)?);
        intake.sponsor(&writer, BUDGET, vec![upload]).await?;
        find(client).await?.ok_or_else(|| {
            refused("the group contract was uploaded, but the node doesn't list it yet: try again")
        })
    }
}

async fn has_checksum(client: &Client, id: u64, checksum: Checksum) -> Result<bool, Problem> {
    let code = Box::pin(client.code_info(id)).await.map_err(node_error)?;
    Ok(code.is_some_and(|code| code.checksum == checksum))
}

/// Prefers a copy that everybody may use, because each group migrates itself.
async fn find(client: &Client) -> Result<Option<u64>, Problem> {
    let codes = client.codes_with_access().await.map_err(node_error)?;
    let mut copies = codes.iter().filter(|(code, _)| code.checksum == *CHECKSUM);
    let first = copies.clone().next();
    let open = copies.find(|(_, access)| *access == Access::Everybody);
    Ok(open.or(first).map(|(code, _)| code.id))
}

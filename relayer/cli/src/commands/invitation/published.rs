//! The public part of each invitation, in the format that the web app serves. A link can't contain it, because every proof
//! changes when one invitation is resent or revoked.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use cosmwasm_std::HexBinary;
use folkmoot_api::invitation::Invitation;
use serde::{Deserialize, Serialize};

use super::list::{InvitationList, Revision};
use crate::{CliError, input};

const REQUEST_TIMEOUT: Duration = Duration::from_secs(15);

/// The contract checks all of this.
#[derive(Serialize, Deserialize)]
pub struct Published {
    pub chain: String,
    pub group: String,
    pub batch: u32,
    pub invitation: Invitation,
    pub proof: Vec<HexBinary>,
}

impl Published {
    /// Reads the invitation at a link's page, or else from a copy of the inviter's public folder.
    pub async fn read(page: &str, folder: Option<&Path>) -> Result<Self, CliError> {
        let text = match folder {
            Some(folder) => input::read_exact(&folder.join("join").join(file_name(page)))?,
            None if page.starts_with('/') => {
                return Err(CliError::refused(
                    "this link names no site: ask the inviter for the folder `public`, and pass it with --from",
                ));
            }
            None => fetch(page).await.map_err(|error| {
                CliError::other("the link's site can't be reached", error.without_url())
            })?,
        };
        let closed =
            "this invitation is used, expired or withdrawn: ask the person who invited you";
        serde_json::from_slice(text.as_bytes()).map_err(|_| CliError::refused(closed))
    }
}

async fn fetch(page: &str) -> reqwest::Result<String> {
    let request = folkmoot_outbound::tls::http_client()
        .build()?
        .get(format!("{page}?format=json"));
    request.timeout(REQUEST_TIMEOUT).send().await?.text().await
}

/// Drops any folders from a link or a token.
fn file_name(text: &str) -> &Path {
    Path::new(Path::new(text).file_name().unwrap_or_default())
}

pub fn public_folder(list: &InvitationList) -> PathBuf {
    list.folder.join("public")
}

/// Writes a file for each invitee. A revoked invitation becomes `null`, so that an upload overwrites its old file.
pub fn publish(
    list: &InvitationList,
    revision: &Revision,
    chain: &str,
    batch: u32,
) -> Result<(), CliError> {
    let folder = public_folder(list).join("join");
    fs::create_dir_all(&folder).map_err(CliError::file(&folder))?;
    let (tree, mut issued) = (
        revision.tree(),
        revision.issued.values().enumerate().peekable(),
    );
    for (place, invitee) in list.places() {
        let found = issued.next_if(|(_, invitation)| invitation.index == place);
        let published = found.map(|(position, invitation)| Published {
            chain: chain.to_owned(),
            group: list.group.clone(),
            batch,
            invitation: invitation.clone(),
            proof: tree.proof(position),
        });
        let text = serde_json::to_string(&published).map_err(CliError::Json)?;
        let path = folder.join(file_name(&invitee.token));
        fs::write(&path, text).map_err(CliError::file(&path))?;
    }
    Ok(())
}

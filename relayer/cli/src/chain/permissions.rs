//! Checks that a chain lets an account store code and create contracts, before anything is sent.

use folkmoot_chain::{Access, Client};

use super::code::Code;
use crate::output::print_stderr;
use crate::{CliError, display};

const WHY_EVERYBODY: &str = "groups create their own subgroups and upgrade themselves";

/// Fails if `founder` can't create a group from the code, and warns if only some accounts can.
pub async fn check_can_create(client: &Client, founder: &str, code: &Code) -> Result<(), CliError> {
    let access = match code {
        Code::Stored(code) => instantiate_access(client, code.id).await?,
        Code::Missing { .. } => check_can_upload(client, founder, "group contract").await?,
    };
    let Some(restriction) = restriction(&access) else {
        return Ok(());
    };
    let name = match code {
        Code::Stored(code) => format!("code {}", code.id),
        Code::Missing { .. } => "newly stored code".to_owned(),
    };
    if !access.allows(founder) {
        return Err(CliError::refused(format!(
            "{founder} may not create contracts from {name}: {restriction}. {}",
            how_to_open()
        )));
    }
    print_stderr(&format!(
        "warning: not everybody may create contracts from {name}: {restriction}. {}",
        how_to_open()
    ));
    Ok(())
}

/// Fails if `uploader` may not store code. Otherwise returns who may then instantiate it.
pub async fn check_can_upload(
    client: &Client,
    uploader: &str,
    contract: &str,
) -> Result<Access, CliError> {
    let rules = client.upload_rules(uploader).await?;
    match restriction(&rules.upload) {
        Some(restriction) if !rules.upload.allows(uploader) => Err(CliError::refused(format!(
            "chain {} lacks the {contract}, and {uploader} may not store code there: {restriction}. {}",
            client.chain_id(),
            how_to_get_stored()
        ))),
        _ => Ok(rules.instantiate),
    }
}

/// Returns who may create contracts from a stored code.
pub async fn instantiate_access(client: &Client, id: u64) -> Result<Access, CliError> {
    let mut codes = client.codes_with_access().await?.into_iter();
    let found = codes.find(|(code, _)| code.id == id);
    Ok(found.map_or(Access::Everybody, |(_, access)| access))
}

/// Says who may, unless everybody may.
pub fn restriction(access: &Access) -> Option<String> {
    const MAX_NAMED: usize = 3;
    let Access::Only(allowed) = access else {
        return None;
    };
    let who = match allowed.len() {
        0 => "the chain's governance".to_owned(),
        1..=MAX_NAMED => display::locale().list(allowed.iter().cloned()),
        count => format!("{count} chosen accounts"),
    };
    Some(format!("only {who} may"))
}

pub fn how_to_open() -> String {
    format!("Ask the chain's governance to allow everybody, because {WHY_EVERYBODY}")
}

pub fn how_to_get_stored() -> &'static str {
    "Ask the chain's governance to store the wasm files that `folkmoot example` lists, and to let everybody instantiate them"
}

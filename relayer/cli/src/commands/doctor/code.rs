//! Checks that the chain has the group contract, and lets everybody use it.

use folkmoot_chain::{Access, Client, CodeInfo};

use super::args::DoctorArgs;
use super::report::Check;
use crate::CliError;
use crate::chain::code::{group_code, is_released};
use crate::chain::permissions::{how_to_get_stored, how_to_open, restriction};

const NAME: &str = "group code";

pub(super) async fn code(client: &Client, args: &DoctorArgs) -> Check {
    let is_named = args.code.code.is_some() || args.code.wasm.is_some();
    let checked = match group_code(client, &args.code).await {
        Ok(code) if !is_named && !is_released(&code) => return unknown(&code),
        Ok(code) => stored(client, &code, args).await,
        Err(error) => missing(client, &error).await,
    };
    checked.unwrap_or_else(|error| Check::broken(NAME, error.chain(), "check the node"))
}

fn unknown(code: &CodeInfo) -> Check {
    Check::warning(
        NAME,
        format!(
            "the chain's only code, {} ({}), is no release of the group contract",
            code.id, code.checksum
        ),
        "`folkmoot deploy` stores the group contract; if this code is your own build of it, name it with --code",
    )
}

async fn stored(client: &Client, code: &CodeInfo, args: &DoctorArgs) -> Result<Check, CliError> {
    let mut copies = client.codes_with_access().await?;
    copies.retain(|(copy, _)| match args.code.code {
        Some(id) => copy.id == id,
        None => copy.checksum == code.checksum,
    });
    let found = format!("code {} ({})", code.id, code.checksum);
    let own = copies.iter().find(|(copy, _)| copy.id == code.id);
    let Some(restriction) = own.and_then(|(_, access)| restriction(access)) else {
        return Ok(Check::ok(NAME, found));
    };
    let open = copies
        .iter()
        .find(|(_, access)| *access == Access::Everybody);
    let fix = open.map_or_else(how_to_open, |(copy, _)| {
        format!(
            "new groups use its open copy: set FOLKMOOT_CODE={} so that other commands find them",
            copy.id
        )
    });
    let found = format!("{found} is stored, but {restriction} instantiate it");
    Ok(Check::warning(NAME, found, fix))
}

async fn missing(client: &Client, error: &CliError) -> Result<Check, CliError> {
    let rules = client.upload_rules("").await?;
    Ok(match restriction(&rules.upload) {
        Some(restriction) => Check::broken(
            NAME,
            format!("the chain lacks the group contract, and {restriction} store code"),
            how_to_get_stored(),
        ),
        None => {
            let fix = "store the group's code on the chain, or name it with --code";
            Check::broken(NAME, error.chain(), fix)
        }
    })
}

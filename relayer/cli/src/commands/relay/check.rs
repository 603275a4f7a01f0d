//! `folkmoot relay check`: checks everything that a relayer's configuration depends on, and suggests fixes.

pub(super) mod accounts;
mod budget;
mod grants;
mod groups;
mod nodes;
mod peers;
mod webhooks;

use folkmoot_daemon::config::Config;

use crate::commands::doctor::report::{Check, print_checks};
use crate::commands::doctor::{checks, disk};
use crate::{CliError, Output};

pub async fn run(config: &Config, output: &mut Output) -> Result<(), CliError> {
    let mut found: Vec<Check> = checks::missing_keys(config);
    found.extend(checks::relayer_passphrase(config));
    let client = nodes::check(config, &mut found).await;
    if let Some(client) = &client {
        found.push(checks::clock(client).await);
        let price = budget::price(config, client).await;
        let unreadable = groups::check(config, client, &price, &mut found).await;
        accounts::check(config, client, &price, &unreadable, &mut found).await;
    }
    found.extend(peers::check(config).await);
    found.extend(webhooks::check(config, client.as_ref()).await);
    let chain = client.as_ref().map(|client| client.chain_id());
    found.push(checks::database(config, chain).await);
    found.push(disk::check(&config.database));
    print_checks(found, output)
}

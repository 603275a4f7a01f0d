//! Checks that the relayer can read every group that it would follow, and all of their proposals.

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_chain::clock::SystemClock;
use folkmoot_chain::{Client, GasPrice};
use folkmoot_daemon::config::Config;
use folkmoot_daemon::relay::survey;
use folkmoot_engine::contract::Contract;

use crate::chain::reader::Reader;
use crate::commands::doctor::report::Check;
use crate::commands::relay::watch_only::watch_only_signers;
use crate::{CliError, display};

/// Returns a group's name and address, or only its address if the name can't be read.
pub async fn label(client: &Client, group: &str) -> String {
    match Reader::new(client, group).group().await {
        Ok(view) => format!("{} ({group})", display::line(&view.name)),
        Err(_) => group.to_owned(),
    }
}

/// Adds a failed check for each unreadable group, and returns their addresses. It also checks the budgets.
pub async fn check(
    config: &Config,
    client: &Client,
    price: &GasPrice,
    checks: &mut Vec<Check>,
) -> BTreeSet<String> {
    let seen = async {
        let seen = survey(config, watch_only_signers(config)?, Arc::new(SystemClock)).await;
        seen.map_err(|error| CliError::other("the groups can't be read", error))
    };
    let unread = match seen.await {
        Ok(seen) => {
            checks.extend(super::budget::check(config, client, &seen, price).await);
            seen.unread
        }
        Err(error) => {
            let remedy = "fix the other problems in this list, then check again";
            checks.push(Check::broken("group", error.chain(), remedy));
            return BTreeSet::new();
        }
    };
    let mut reported = BTreeSet::new();
    for (group, reason) in unread {
        let (found, remedy) = match client.contract_info(&group).await {
            // The check of the accounts reports a wrong address.
            Ok(None) => continue,
            Err(error) if !error.is_contract_error() => (error.to_string(), "check the node"),
            _ => match Contract::new(client, &group).mismatch().await {
                Some(mismatch) => (mismatch.to_string(), mismatch.remedy()),
                None => (
                    reason,
                    "check that this is a group's address, and update folkmoot on the relayer and on an embedded chain",
                ),
            },
        };
        let found = format!("{group} can't be read: {found}");
        checks.push(Check::broken("group", found, remedy));
        reported.insert(group);
    }
    reported
}

//! Checks the groups' webhooks, without sending anything to them.

use folkmoot_chain::Client;
use folkmoot_daemon::config::{Config, Secret};
use folkmoot_daemon::webhooks::{Endpoint, client};
use folkmoot_store::{SqlStore, WebhookRecord};

use super::groups::label;
use crate::commands::doctor::report::Check;

const NAME: &str = "webhook";
const BAD_URL: &str =
    "correct the group's `notify`, and list a receiver on a private network in `private_sites`";
const NO_DELIVERY: &str = "check that the receiver is running, and that the group's `notify` is its current URL. A receiver on a private network must be in `private_sites`";

pub async fn check(config: &Config, chain: Option<&Client>) -> Vec<Check> {
    if config.groups.iter().all(|group| group.notify.is_none()) {
        return Vec::new();
    }
    let records = stored(config).await.unwrap_or_default();
    let mut checks = Vec::new();
    for group in &config.groups {
        let Some(url) = &group.notify else {
            continue;
        };
        let name = match chain {
            Some(chain) => label(chain, &group.address).await,
            None => group.address.clone(),
        };
        let record = records.iter().find(|record| record.group == group.address);
        checks.push(check_one(config, &name, url, record));
    }
    checks
}

/// Another check reports a database that can't be read.
async fn stored(config: &Config) -> Option<Vec<WebhookRecord>> {
    let source = config.relayer_database().ok()?;
    let store = SqlStore::existing(source).await.ok()??;
    store.webhooks().list().await.ok()
}

fn check_one(config: &Config, group: &str, url: &Secret, record: Option<&WebhookRecord>) -> Check {
    if let Err(error) = check_url(config, url) {
        return Check::broken(NAME, format!("{group} can't be notified: {error}"), BAD_URL);
    }
    match record {
        Some(WebhookRecord {
            failure: Some(failure),
            waiting,
            ..
        }) => {
            let found = format!("{group} can't be notified: {failure}. Events waiting: {waiting}");
            Check::broken(NAME, found, NO_DELIVERY)
        }
        _ => Check::ok(
            NAME,
            format!("{group} has a webhook, and no attempt is failing"),
        ),
    }
}

fn check_url(config: &Config, url: &Secret) -> Result<(), Box<dyn std::error::Error>> {
    Ok(Endpoint::of(url)?.check(&client(config)?)?)
}

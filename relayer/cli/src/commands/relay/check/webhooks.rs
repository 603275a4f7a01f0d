//! Checks the groups' webhooks, without sending anything to them.

use folkmoot_daemon::config::{Config, Secret};
use folkmoot_daemon::webhooks::{Endpoint, client};
use folkmoot_store::{SqlStore, WebhookRecord};

use crate::commands::doctor::report::Check;

const NAME: &str = "webhook";
const REMEDY: &str =
    "correct the group's `notify`, and list a receiver on a private network in `private_sites`";

pub async fn check(config: &Config) -> Vec<Check> {
    if config.groups.iter().all(|group| group.notify.is_none()) {
        return Vec::new();
    }
    let records = stored(config).await.unwrap_or_default();
    let checks = config.groups.iter().filter_map(|group| {
        let record = records.iter().find(|record| record.group == group.address);
        Some(check_one(
            config,
            &group.address,
            group.notify.as_ref()?,
            record,
        ))
    });
    checks.collect()
}

/// Another check reports a database that can't be read.
async fn stored(config: &Config) -> Option<Vec<WebhookRecord>> {
    let source = config.relayer_database().ok()?;
    let store = SqlStore::existing(source).await.ok()??;
    store.webhooks().list().await.ok()
}

fn check_one(config: &Config, group: &str, url: &Secret, record: Option<&WebhookRecord>) -> Check {
    if let Err(error) = check_url(config, url) {
        return Check::broken(NAME, format!("{group} can't be notified: {error}"), REMEDY);
    }
    match record {
        Some(WebhookRecord {
            failure: Some(failure),
            waiting,
            ..
        }) => {
            let found = format!("{group} can't be notified: {failure}. Events waiting: {waiting}");
            Check::broken(NAME, found, REMEDY)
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

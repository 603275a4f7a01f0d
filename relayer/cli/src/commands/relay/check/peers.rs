//! Checks that the other relayers in `peers` are running.

use std::time::Duration;

use folkmoot_daemon::config::Config;

use crate::commands::doctor::report::Check;

const TIMEOUT: Duration = Duration::from_secs(5);

pub async fn check(config: &Config) -> Vec<Check> {
    let mut checks = Vec::new();
    for peer in &config.peers.others {
        checks.push(match probe(peer).await {
            Ok(()) => Check::ok("peer", format!("{peer} answers")),
            Err(error) => Check::warning(
                "peer",
                format!("{peer} doesn't answer: {}", error.without_url()),
                "notify its operator, or correct its address in `peers`",
            ),
        });
    }
    checks
}

async fn probe(peer: &str) -> Result<(), reqwest::Error> {
    let request = folkmoot_chain::http(TIMEOUT)?.get(format!("{peer}/healthz"));
    request.send().await?.error_for_status().map(drop)
}

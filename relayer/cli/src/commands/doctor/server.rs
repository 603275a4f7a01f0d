//! Asks a running site or relayer for the results of its own health checks.

use std::time::Duration;

use folkmoot_services::health::Report;
use serde::Deserialize;

use super::report::Check;

const TIMEOUT: Duration = Duration::from_secs(20);

#[derive(Deserialize)]
struct Readiness {
    #[serde(default)]
    checks: Vec<Report>,
}

/// Returns the checks in `/readyz` at the operator's address.
pub async fn checks(admin_url: &str) -> Result<Vec<Check>, reqwest::Error> {
    let reports = reports(admin_url).await?;
    Ok(reports.into_iter().map(Check::from).collect())
}

/// Like [`checks`], as the server words them.
pub async fn reports(admin_url: &str) -> Result<Vec<Report>, reqwest::Error> {
    let client = folkmoot_outbound::tls::http_client()
        .no_proxy()
        .timeout(TIMEOUT);
    let request = client.build()?.get(format!("{admin_url}/readyz"));
    let readiness: Readiness = request.send().await?.json().await?;
    Ok(readiness.checks)
}

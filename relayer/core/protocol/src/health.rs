//! The results of a site's health checks, as `/readyz` reports them.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// How serious a check's result is, in rising order.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "HealthLevel")]
pub enum Level {
    /// Nothing needs doing.
    Ok = 0,
    /// The host should act, but members can use the site.
    Warning = 1,
    /// The site can't do its work, so `/readyz` answers 503.
    Failing = 2,
}

/// The result of one health check, in words.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "HealthCheck")]
pub struct Report {
    /// Identifies the check, such as `clock`, `databases`, `mail` or `backups`.
    pub name: String,
    /// Only `failing` makes the site unready.
    pub level: Level,
    /// What the check found.
    pub found: String,
    /// What the host should do, unless the level is `ok`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub remedy: Option<String>,
}

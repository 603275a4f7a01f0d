//! The result of a check, and the report that lists them.

use folkmoot_services::health::{self, Level};
use serde::Serialize;

use crate::output::{Report, bad, good, warn};
use crate::{CliError, Output};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Health {
    Well,
    Look,
    Broken,
}

#[derive(Debug, Serialize)]
pub struct Check {
    name: String,
    health: Health,
    found: String,
    /// The suggested fix.
    #[serde(skip_serializing_if = "Option::is_none")]
    mend: Option<String>,
}

#[derive(Debug, Serialize)]
struct CheckReport {
    well: bool,
    checks: Vec<Check>,
}

impl Check {
    pub fn name(&self) -> &str {
        &self.name
    }

    pub fn ok(name: &'static str, found: impl Into<String>) -> Self {
        Self {
            name: name.to_owned(),
            health: Health::Well,
            found: found.into(),
            mend: None,
        }
    }

    pub fn broken(name: &'static str, found: impl Into<String>, fix: impl Into<String>) -> Self {
        Self {
            name: name.to_owned(),
            health: Health::Broken,
            found: found.into(),
            mend: Some(fix.into()),
        }
    }

    pub fn warning(name: &'static str, found: impl Into<String>, fix: impl Into<String>) -> Self {
        Self {
            health: Health::Look,
            ..Self::broken(name, found, fix)
        }
    }
}

impl From<health::Report> for Check {
    fn from(report: health::Report) -> Self {
        Self {
            name: report.name,
            health: match report.level {
                Level::Ok => Health::Well,
                Level::Warning => Health::Look,
                Level::Failing => Health::Broken,
            },
            found: report.found,
            mend: report.remedy,
        }
    }
}

/// Prints the checks, and fails if any of them is broken.
pub fn print_checks(checks: Vec<Check>, output: &mut Output) -> Result<(), CliError> {
    let well = checks.iter().all(|check| check.health != Health::Broken);
    output.print(&CheckReport { well, checks })?;
    if well {
        Ok(())
    } else {
        Err(CliError::Failed("at least one check failed".to_owned()))
    }
}

impl Report for CheckReport {
    fn words(&self) -> String {
        let mut lines = Vec::new();
        for check in &self.checks {
            let mark = match check.health {
                Health::Well => good("ok    "),
                Health::Look => warn("warn  "),
                Health::Broken => bad("broken"),
            };
            lines.push(format!("{mark}  {}: {}", check.name, check.found));
            lines.extend(check.mend.iter().map(|fix| format!("        → {fix}")));
        }
        lines.join("\n")
    }
}

//! `folkmoot relay move-to-postgres`.

use folkmoot_backup::{Layout, MovedFile};
use serde::Serialize;

use super::config::ConfigArgs;
use crate::output::{Report, good};
use crate::{CliError, Output};

#[derive(Serialize)]
struct Moved {
    moved: Vec<MovedFile>,
}

pub async fn run(args: &ConfigArgs, output: &mut Output) -> Result<(), CliError> {
    let layout = Layout::read(&args.home.find()?, args.config.as_deref())?;
    let moved = folkmoot_backup::move_to_postgres(&layout).await;
    let moved = moved.map_err(|error| CliError::other("the move failed", error))?;
    output.print(&Moved { moved })
}

impl Report for Moved {
    fn words(&self) -> String {
        if self.moved.is_empty() {
            return "There are no SQLite databases to move.".to_owned();
        }
        let mut lines = vec![format!(
            "{} These files are no longer used:",
            good("Moved to PostgreSQL.")
        )];
        for file in &self.moved {
            lines.push(format!(
                "  {} ({} rows)",
                file.renamed_to.display(),
                file.rows
            ));
        }
        lines.push("They contain members' data, so delete them once the site works.".to_owned());
        lines.join("\n")
    }
}

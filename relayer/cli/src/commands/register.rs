//! `folkmoot register`.

use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use folkmoot_rules::visible;
use folkmoot_services::archive::routes as archive_routes;
use folkmoot_services::personal_data::register::{COLUMNS, RegisterEntry};
use folkmoot_services::personal_data::rfc3339;
use folkmoot_services::personal_data::routes::{ERASE, EXPORT, Erasure, REGISTER};
use folkmoot_words::{csv_with_columns, spreadsheet_time};
use serde::Serialize;
use serde_json::{Value, json};

use crate::archive_file::{NewArchive, import_body};
use crate::output::{Report, sanitize};
use crate::signing::web_app::{OnSite, SignInArgs, WebApp};
use crate::{CliError, Output, input};

/// Export or move a group's private list of members, or export or erase your own data
#[derive(Args, Debug)]
#[command(
    after_help = "The register is kept on the group's site. These commands sign in there with your key.\n\nExample:\n  folkmoot register export wasm1… --relayer https://vote.example.org"
)]
pub struct RegisterArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// As the secretary, print the members' names, email addresses and dates as CSV
    #[command(after_help = "Example:\n  folkmoot register export wasm1… > register.csv")]
    Export(OnSite),
    /// As the secretary, save the register and the discussion for another host
    #[command(after_help = "Example:\n  folkmoot register archive wasm1… archive.json")]
    Archive {
        #[command(flatten)]
        site: OnSite,
        /// The file to create
        file: PathBuf,
    },
    /// As the secretary, upload an archive to the group's new host. This can be done only once
    #[command(
        after_help = "Example:\n  folkmoot register import wasm1… archive.json --relayer https://new.example.org"
    )]
    Import {
        #[command(flatten)]
        site: OnSite,
        /// The archive, from `register archive` or the web app
        file: PathBuf,
        /// Accept an archive that lacks some private texts, as it does after a member has erased their data
        #[arg(long)]
        allow_missing: bool,
    },
    /// Print your data in all of the site's groups, as JSON
    #[command(after_help = "Example:\n  folkmoot register my-data")]
    MyData(Box<SignInArgs>),
    /// Permanently erase your name, email address, bank details and comments in a group
    #[command(after_help = "Example:\n  folkmoot register erase wasm1…")]
    Erase {
        #[command(flatten)]
        site: OnSite,
        /// Don't ask for confirmation
        #[arg(long)]
        yes: bool,
    },
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum Done {
    Saved(PathBuf),
    Imported(PathBuf),
    /// Member numbers. Somebody who left and came back has several.
    Erased(Vec<u32>),
}

pub async fn run(args: RegisterArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Export(site) => {
            let work = async |app: &WebApp| export(app, &site.group, output).await;
            WebApp::with(&site.sign_in, work).await
        }
        Command::Archive { site, file } => {
            let work = async |app: &WebApp| archive(app, &site.group, &file).await;
            site.report(output, work).await
        }
        Command::Import {
            site,
            file,
            allow_missing,
        } => {
            let work = async |app: &WebApp| import(app, &site.group, &file, allow_missing).await;
            site.report(output, work).await
        }
        Command::MyData(sign_in) => {
            let data = WebApp::with(&sign_in, my_data).await?;
            if output.is_json() {
                output.object(&data)
            } else {
                output.line(&sanitize(&format!("{data:#}")))
            }
        }
        Command::Erase { site, yes } => {
            if !yes && !input::confirm("Erase your data from this group permanently?")? {
                return Err(CliError::refused("nothing was erased: confirm with --yes"));
            }
            let work = async |app: &WebApp| erase(app, &site.group).await;
            site.report(output, work).await
        }
    }
}

async fn export(app: &WebApp, group: &str, output: &mut Output) -> Result<(), CliError> {
    let entries = app.list(&REGISTER, &[group]).await?;
    if !output.is_json() {
        let rows = sanitize(csv(&entries).trim_start_matches('\u{feff}').trim_end());
        // The byte order mark tells a spreadsheet that this is UTF-8.
        return output.line(&format!("\u{feff}{rows}"));
    }
    for entry in &entries {
        let row: Value = COLUMNS.into_iter().zip(cells(entry)).collect();
        output.object(&row)?;
    }
    Ok(())
}

fn cells(entry: &RegisterEntry) -> [String; 6] {
    [
        entry.number.to_string(),
        visible(&entry.name, false),
        entry.email.clone(),
        entry.standing.as_str().to_owned(),
        rfc3339(entry.joined_at),
        entry.left_at.map(rfc3339).unwrap_or_default(),
    ]
}

/// Writes the same table as the web app, which repeats each time in a format for spreadsheets.
fn csv(entries: &[RegisterEntry]) -> String {
    let has_departures = entries.iter().any(|entry| entry.left_at.is_some());
    let mut columns = Vec::from(COLUMNS.map(str::to_owned));
    columns.push("joined_utc".to_owned());
    let has_earlier_dates = entries.iter().any(|entry| entry.member_since.is_some());
    columns.extend(has_earlier_dates.then(|| "joined_organisation".to_owned()));
    columns.extend(has_departures.then(|| "left_utc".to_owned()));
    let rows = entries.iter().map(|entry| {
        let mut row = Vec::from(cells(entry));
        row.push(spreadsheet_time(entry.joined_at));
        row.extend(has_earlier_dates.then(|| entry.member_since.clone().unwrap_or_default()));
        let left = entry.left_at.map(spreadsheet_time).unwrap_or_default();
        row.extend(has_departures.then_some(left));
        row
    });
    csv_with_columns(columns, rows)
}

async fn my_data(app: &WebApp) -> Result<Value, CliError> {
    Ok(json!(app.call(&EXPORT, &[], &()).await?))
}

async fn archive(app: &WebApp, group: &str, path: &Path) -> Result<Done, CliError> {
    let mut file = NewArchive::create(path)?;
    let mut response = app
        .transfer(archive_routes::EXPORT.info, &[group], None)
        .await?;
    let interrupted =
        |error: reqwest::Error| CliError::other("the download was interrupted", error);
    while let Some(chunk) = response.chunk().await.map_err(interrupted)? {
        file.write(&chunk)?;
    }
    file.finish()?;
    Ok(Done::Saved(path.to_owned()))
}

async fn import(
    app: &WebApp,
    group: &str,
    path: &Path,
    allow_missing: bool,
) -> Result<Done, CliError> {
    // This is checked before a large file is uploaded.
    let status = app.call(&archive_routes::STATUS, &[group], &()).await?;
    if !status.host_allows_import {
        return Err(CliError::refused(format!(
            "the site's host must allow the import: ask them to add {} to the site's `founders`",
            app.wallet()?
        )));
    }
    let body = import_body(path, allow_missing)?;
    app.transfer(archive_routes::IMPORT.info, &[group], Some(body))
        .await?;
    Ok(Done::Imported(path.to_owned()))
}

async fn erase(app: &WebApp, group: &str) -> Result<Done, CliError> {
    let erased = app.call(&ERASE, &[group], &Erasure {}).await?;
    Ok(Done::Erased(erased.member_numbers))
}

impl Report for Done {
    fn words(&self) -> String {
        match self {
            Self::Saved(file) => format!(
                "Saved {}. It contains personal data, so keep it private.",
                file.display()
            ),
            Self::Imported(file) => format!(
                "Imported {}. It contains personal data, so delete it once you have checked the new site.",
                file.display()
            ),
            Self::Erased(_) => {
                "Your data has been erased from the site. Anything on the chain stays there, and so do the group's proposals, books and minutes."
                    .to_owned()
            }
        }
    }
}

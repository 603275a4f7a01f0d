//! `folkmoot register`.

use std::io::Write;
use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use folkmoot_protocol::site::PersonalData;
use serde::Serialize;

use crate::output::{Report, sanitize};
use crate::signing::web_app::{OnSite, SignInArgs, WebApp, read_data, read_json};
use crate::{CliError, Output, input};

const MY_DATA: &str = "/my-data?format=json";

/// Export or move a group's private member register, or export or erase your own data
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
            let page = format!("/groups/{}/privacy", site.group);
            let work = async |app: &WebApp| app.print_table(&page, "register", output).await;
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
            let data: serde_json::Value = WebApp::with(&sign_in, async |app| {
                read_json(app.get(MY_DATA).await?).await
            })
            .await?;
            match output.is_json() {
                true => output.object(&data),
                false => output.line(&sanitize(&format!("{data:#}"))),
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

async fn archive(app: &WebApp, group: &str, path: &Path) -> Result<Done, CliError> {
    let text = read_data(
        app.get(&format!("/groups/{group}/move?download=archive"))
            .await?,
    )
    .await?;
    // Only its owner can read a temporary file.
    let write = || {
        let mut file = tempfile::NamedTempFile::new_in(path.parent().unwrap_or(Path::new(".")))?;
        file.write_all(text.as_bytes())?;
        file.persist_noclobber(path)
            .map(drop)
            .map_err(|error| error.error)
    };
    write().map_err(CliError::file(path))?;
    Ok(Done::Saved(path.to_owned()))
}

async fn import(
    app: &WebApp,
    group: &str,
    path: &Path,
    allow_missing: bool,
) -> Result<Done, CliError> {
    let page = format!("/groups/{group}/move");
    let is_allowed: bool = read_json(app.get(&format!("{page}?format=json")).await?).await?;
    if !is_allowed {
        return Err(CliError::refused(format!(
            "the site's host must allow the import: ask them to add {} to the site's `founders`",
            app.wallet()?
        )));
    }
    let mut fields = vec![("form", "import-group")];
    fields.extend(allow_missing.then_some(("button", "import-anyway")));
    app.submit(&page, &fields, Some(path)).await?;
    Ok(Done::Imported(path.to_owned()))
}

async fn erase(app: &WebApp, group: &str) -> Result<Done, CliError> {
    let PersonalData { groups, .. } = read_json(app.get(MY_DATA).await?).await?;
    let own = groups.iter().filter(|one| one.address == group);
    let seats = Vec::from_iter(own.map(|one| one.member_number));
    if seats.is_empty() {
        return Err(CliError::refused(format!(
            "the site has no membership of your key in group {group}"
        )));
    }
    for seat in &seats {
        let form = format!("erase-data{group}-{seat}");
        app.submit("/my-data", &[("form", form.as_str())], None)
            .await?;
    }
    Ok(Done::Erased(seats))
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
                "Your data has been erased from the site. Anything on the chain stays there."
                    .to_owned()
            }
        }
    }
}
